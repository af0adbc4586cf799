//! Compares the published crates with the last release, using cargo-semver-checks.
//!
//! The tool can allow only a whole kind of difference, such as all missing functions. So this step reads the tool's
//! report, and compares it with a list of the intended differences.

use std::process::Stdio;

use super::last_release;
use super::rust::PUBLISHED;
use crate::error::{Error, Result};
use crate::tools::Tools;
use crate::{say, workspace};

/// The intended differences. The opening comment of the file explains its lines.
const LIST: &str = "tests/released/programs/differences.txt";
/// The exit code of a comparison that is complete, and has found differences.
const FOUND_DIFFERENCES: i32 = 100;

pub(super) fn check(tools: &mut Tools) -> Result<()> {
    let problems = problems(&report(tools)?, &workspace::read(LIST)?);
    if problems.is_empty() {
        return Ok(());
    }
    Err(Error::Repository(format!("the crates don't fit {LIST}:\n{}", problems.join("\n"))))
}

/// Runs the tool, and returns its report.
fn report(tools: &mut Tools) -> Result<String> {
    let commit = last_release::commit()?;
    let mut command = tools.semver_checks()?;
    // A minor release may only add. By default, the version numbers would decide what is allowed.
    command.args(["semver-checks", "--color", "never", "--release-type", "minor", "--baseline-rev", &commit]);
    command.args(PUBLISHED.split_whitespace().flat_map(|package| ["--package", package]));
    // Otherwise, each version of each crate would compile its dependencies again.
    command.env("CARGO_BUILD_BUILD_DIR", workspace::root().join(workspace::build_folder()).join("semver-build"));

    say::note(format_args!("comparing the crates with {commit}"));
    let program = "cargo-semver-checks".to_owned();
    let output = command.stderr(Stdio::inherit()).output();
    let output = output.map_err(|source| Error::NotStarted { program: program.clone(), source })?;
    let report = String::from_utf8_lossy(&output.stdout).replace('\\', "/");

    // A report in another form must not pass as a report without differences.
    match output.status.code() {
        Some(0) => Ok(report),
        Some(FOUND_DIFFERENCES) if !differences(&report).is_empty() => Ok(report),
        _ => Err(Error::Failed { program, ending: format!("ended with {}, and reported `{report}`", output.status) }),
    }
}

/// An item that breaks a rule of the tool.
struct Difference<'a> {
    /// The name of the rule, such as `function_missing`.
    rule: &'a str,
    /// The tool's description, which names the item and ends with its source file.
    text: &'a str,
}

impl Difference<'_> {
    fn is_in(&self, place: &str) -> bool {
        self.text.contains(&format!("/{place}"))
    }

    /// Whether the description has this identifier outside the path of the source file.
    fn names(&self, name: &str) -> bool {
        let words = self.text.split(' ').filter(|word| !word.contains('/'));
        words.flat_map(|word| word.split(|c: char| !c.is_alphanumeric() && c != '_')).any(|word| word == name)
    }
}

/// Returns the differences in a report, which has a heading for each rule, and then an indented line for each item.
fn differences(report: &str) -> Vec<Difference<'_>> {
    let mut differences = Vec::new();
    for section in report.split("\n--- ").skip(1) {
        let rule = section.split([' ', ':']).nth(1).unwrap_or_default();
        let items = section.lines().skip_while(|line| *line != "Failed in:").filter_map(|line| line.strip_prefix("  "));
        differences.extend(items.map(|text| Difference { rule, text }));
    }
    differences
}

/// An intended difference: of the item with this name, or of all items in these places.
struct Intended<'a> {
    places: Vec<&'a str>,
    name: Option<&'a str>,
}

impl Intended<'_> {
    fn covers(&self, difference: &Difference) -> bool {
        self.places.iter().any(|place| difference.is_in(place))
            && self.name.is_none_or(|name| name.split("::").all(|part| difference.names(part)))
    }
}

fn intended(list: &str) -> Vec<Intended<'_>> {
    let mut intended = Vec::new();
    for line in list.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (places, names): (Vec<_>, Vec<_>) = line.split_whitespace().partition(|word| word.contains('/'));
        if names.is_empty() {
            intended.push(Intended { places, name: None });
        } else {
            intended.extend(names.into_iter().map(|name| Intended { places: places.clone(), name: Some(name) }));
        }
    }
    intended
}

/// Returns a line for each difference that the list lacks, and for each entry of the list without a difference.
fn problems(report: &str, list: &str) -> Vec<String> {
    let (differences, intended) = (differences(report), intended(list));

    let mut problems = Vec::new();
    for difference in &differences {
        if !intended.iter().any(|entry| entry.covers(difference)) {
            problems.push(format!("not in the list: {}: {}", difference.rule, difference.text));
        }
    }
    for entry in &intended {
        if !differences.iter().any(|difference| entry.covers(difference)) {
            let name = entry.name.unwrap_or("all");
            problems.push(format!("no longer needed: {name} in {}", entry.places.join(" ")));
        }
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    const REPORT: &str = "
--- failure function_missing: pub fn removed or renamed ---

Description:
A publicly-visible function cannot be imported by its prior path.
        ref: https://doc.rust-lang.org/cargo/reference/semver.html#item-remove

Failed in:
  function raftarium_sim::story::tell, previously in file /old/sim/src/words/story/mod.rs:12
  function raftarium_sim::levels::solve, previously in file /old/sim/src/files/levels/mod.rs:7

--- failure struct_now_doc_hidden: pub struct is now #[doc(hidden)] ---

Failed in:
  struct Level in file /new/sim/src/attacks/mod.rs:30
";
    const MODULE: &str = "# The attacks\n\nsim/src/files/levels/ sim/src/attacks/\n";

    #[test]
    fn the_list_must_have_exactly_the_differences() {
        let missing = "not in the list: function_missing: function raftarium_sim::story::tell, previously in file \
                       /old/sim/src/words/story/mod.rs:12";
        let cases: [(&str, &[&str]); 6] = [
            ("sim/src/words/ story::tell", &[]),
            ("", &[missing]),
            ("sim/src/words/ tell told", &["no longer needed: told in sim/src/words/"]),
            ("sim/src/words/ tell\ncore/src/", &["no longer needed: all in core/src/"]),
            ("core/src/ tell", &[missing, "no longer needed: tell in core/src/"]),
            ("sim/src/words/ words", &[missing, "no longer needed: words in sim/src/words/"]),
        ];
        for (lines, expected) in cases {
            assert_eq!(problems(REPORT, &format!("{MODULE}{lines}")), expected, "{lines}");
        }
    }
}
