//! Each stored format has a sample, and a test that opens it in CI.
//!
//! `docs/formats.md` names a sample for each format, and `tests/released/README.md` names the tests of each sample.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use super::{sample, text};

const MANUAL: &str = "../../docs/formats.md";

/// The cells of a row, by the headings of their columns.
type Row<'a> = BTreeMap<&'a str, &'a str>;

/// Returns the rows of the first table that starts with this heading.
fn table<'a>(markdown: &'a str, first_heading: &str) -> Vec<Row<'a>> {
    let start = format!("| {first_heading} |");
    let mut lines = markdown.lines().skip_while(|line| !line.starts_with(&start));
    let headings = lines.next().unwrap_or_else(|| panic!("no table starts with {start}"));

    let rows = lines.skip(1).take_while(|line| line.starts_with('|'));
    rows.map(|row| cells(headings).zip(cells(row)).collect()).collect()
}

fn cells(line: &str) -> impl Iterator<Item = &str> {
    line.trim_matches('|').split('|').map(str::trim)
}

/// Returns the names in backticks, of which the cell must have at least one.
fn names(cell: &str) -> Vec<&str> {
    let names: Vec<_> = cell.split('`').skip(1).step_by(2).collect();
    assert!(!names.is_empty(), "the cell “{cell}” names no file");
    names
}

/// Returns the samples with this name, from the top folder and from the folders directly in it.
fn samples_called(name: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(sample("")).expect("the folder of the samples");
    let in_folders = entries.map(|entry| entry.expect("readable").path().join(name));
    in_folders.chain([sample(name)]).filter(|path| path.exists()).collect()
}

#[test]
fn each_stored_format_has_a_listed_sample() {
    let (manual, readme) = (text(MANUAL), text("README.md"));
    let formats = table(&manual, "data");
    assert!(formats.len() >= 43, "docs/formats.md has lost formats");

    let rows = table(&readme, "samples");
    let listed: Vec<_> = rows.iter().flat_map(|row| names(row["samples"])).map(sample).collect();
    for name in formats.iter().flat_map(|format| names(format["sample"])) {
        // The README can list a whole folder, such as `cluster` for `cluster/keys`.
        let is_listed = samples_called(name).iter().any(|path| listed.iter().any(|entry| path.starts_with(entry)));
        assert!(is_listed, "the sample {name} is missing, or tests/released/README.md does not list it");
    }
}

/// Whether CI runs this file of tests. It runs each Rust file, but a script only if its folder's `quick.txt` names it.
fn runs_in_ci(test: &str) -> bool {
    if test.ends_with(".rs") {
        return true;
    }

    let (folder, file) = test.rsplit_once('/').expect("a folder and a file");
    let list = text(&format!("../{folder}/quick.txt"));
    list.lines().filter_map(|line| line.split('#').next()).any(|name| name.trim() == file)
}

#[test]
fn a_test_in_ci_opens_each_listed_sample() {
    for row in table(&text("README.md"), "samples") {
        let in_ci = names(row["opened by"]).into_iter().filter(|test| runs_in_ci(test));
        let tests: String = in_ci.map(|test| text(&format!("../{test}"))).collect();
        assert!(!tests.is_empty(), "add {} to its folder's quick.txt, so that CI runs it", row["opened by"]);

        for name in names(row["samples"]) {
            assert!(sample(name).exists(), "the sample {name} is missing");
            assert!(tests.contains(&format!("\"{name}")), "{} does not open {name} in CI", row["opened by"]);
        }
    }
}

#[test]
fn ci_runs_the_tests_of_each_interface() {
    for row in table(&text("README.md"), "interface") {
        for test in names(row["test"]) {
            assert!(sample("..").join(test).is_file(), "{test} is missing");
            assert!(runs_in_ci(test), "add {test} to its folder's quick.txt, so that CI runs it");
        }
    }
}

#[test]
fn each_stored_format_belongs_to_a_release_or_to_this_version() {
    let manual = text(MANUAL);
    let mut known: Vec<_> = table(&manual, "release").iter().map(|row| row["release"]).collect();
    known.push(env!("CARGO_PKG_VERSION"));

    for format in table(&manual, "data") {
        assert!(known.contains(&format["since"]), "“{}” has the unknown release {}", format["data"], format["since"]);
    }
}
