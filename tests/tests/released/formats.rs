//! Each stored format has a sample, and a test that opens it in CI.
//!
//! `docs/reference/formats.md` names a sample for each format, and `tests/released/README.md` names the tests of each
//! format's folder. A test opens a sample if it has its name, or a pattern that fits it, as a string.

use std::collections::BTreeMap;

use super::{fits, sample, samples, text};

const MANUAL: &str = "../../docs/reference/formats.md";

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

#[test]
fn each_stored_format_has_a_sample() {
    let manual = text(MANUAL);
    let formats = table(&manual, "format");
    assert!(formats.len() >= 62, "docs/reference/formats.md has lost formats");

    for name in formats.iter().flat_map(|format| names(format["sample"])) {
        assert!(sample("data").join(name).exists(), "the sample {name} is missing");
    }
}

/// Whether CI runs this file of tests. It runs each Rust file, but a script only if its folder's `quick.txt` names it.
fn runs_in_ci(test: &str) -> bool {
    if test.ends_with(".rs") {
        return true;
    }

    let (folder, file) = test.rsplit_once('/').expect("a folder and a file");
    let list = text(&format!("../../{folder}/quick.txt"));
    list.lines().filter_map(|line| line.split('#').next()).any(|name| name.trim() == file)
}

#[test]
fn ci_runs_each_listed_test() {
    for row in table(&text("README.md"), "folder") {
        for test in names(row["opened by"]) {
            assert!(sample("../..").join(test).is_file(), "{test} is missing");
            assert!(runs_in_ci(test), "add {test} to its folder's quick.txt, so that CI runs it");
        }
    }
}

/// Returns the files of a sample that no pattern fits. A pattern that fits a folder opens all of it.
fn unopened(name: &str, patterns: &[&str]) -> Vec<String> {
    // The Rust files are the programs that made the samples.
    if name.ends_with(".rs") || patterns.iter().any(|pattern| fits(pattern, name)) {
        Vec::new()
    } else if sample(name).is_dir() {
        samples(&format!("{name}/*")).iter().flat_map(|part| unopened(part, patterns)).collect()
    } else {
        vec![name.to_owned()]
    }
}

#[test]
fn a_listed_test_opens_each_sample() {
    let readme = text("README.md");
    let rows = table(&readme, "folder");

    for folder in samples("data/*") {
        let row = rows.iter().find(|row| names(row["folder"])[0] == folder);
        let row = row.unwrap_or_else(|| panic!("tests/released/README.md does not list {folder}"));

        let code: String = names(row["opened by"]).iter().map(|test| text(&format!("../../{test}"))).collect();
        let strings = code.split('"').map(|string| string.rsplit_once("released/").map_or(string, |(_, name)| name));
        let patterns = Vec::from_iter(strings.filter(|string| string.starts_with(&format!("{folder}/"))));

        let unopened = unopened(&folder, &patterns);
        assert!(unopened.is_empty(), "{unopened:?} must be opened by {}", row["opened by"]);
    }
}

/// Returns the releases that the manual names with a commit in parentheses, in the paragraph above its table.
fn releases(manual: &str) -> Vec<&str> {
    let lines = manual.lines().skip_while(|line| !line.starts_with("The releases and their commits are"));
    let words: Vec<_> = lines.take_while(|line| !line.is_empty()).flat_map(str::split_whitespace).collect();
    words.windows(2).filter(|pair| pair[1].starts_with("(`")).map(|pair| pair[0]).collect()
}

#[test]
fn each_stored_format_belongs_to_a_release_or_to_this_version() {
    let manual = text(MANUAL);
    let mut known = releases(&manual);
    known.push(env!("CARGO_PKG_VERSION"));

    for row in table(&manual, "format") {
        let release = row["first release"];
        assert!(known.contains(&release), "“{}” has the unknown release {release}", row["format"]);
    }
}
