//! Each stored format has a sample, and a test that opens it.

use super::{sample, text};

/// Returns the cells of the table whose first heading is `data`.
fn rows(markdown: &str) -> Vec<Vec<&str>> {
    let table = markdown.lines().skip_while(|line| !line.starts_with("| data |")).skip(2);
    let rows = table.take_while(|line| line.starts_with('|'));
    rows.map(|row| row.trim_matches('|').split('|').map(str::trim).collect()).collect()
}

/// Returns the names in backticks.
fn names(cell: &str) -> Vec<&str> {
    cell.split('`').skip(1).step_by(2).collect()
}

#[test]
fn each_stored_format_has_a_sample_and_a_test() {
    let (formats, samples) = (text("../../docs/formats.md"), text("README.md"));
    let (formats, samples) = (rows(&formats), rows(&samples));
    assert!(formats.len() >= 26, "docs/formats.md has lost formats, or its table has another form");
    for format in formats {
        let (data, version, release) = (format[0], format[2], format[3]);
        let row = samples.iter().find(|row| row[..2] == [data, version]);
        let row =
            row.unwrap_or_else(|| panic!("tests/released/README.md has no sample of “{data}”, version {version}"));
        assert_eq!(row[2], release, "the release of “{data}”, version {version}");

        let tests: String = names(row[4]).into_iter().map(|test| text(&format!("../{test}"))).collect();
        assert!(!names(row[3]).is_empty(), "“{data}” has no sample");
        for name in names(row[3]) {
            assert!(sample(name).exists(), "the sample {name} is missing");
            assert!(tests.contains(&format!("\"{name}")), "{} does not open {name}", row[4]);
        }
    }
}
