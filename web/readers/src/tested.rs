//! Reads the additions of "Build" and `raftarium/testing` to a recording.
//! `docs/contributing/stored-data.md` describes them.
//!
//! Such a test owns its servers, so it knows more than the check: their timers, their crashes and their whole logs. The
//! check infers logs from the rules of Raft, which the tested program may break. So the additions replace its results.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The largest numbers of characters. Anybody can have written the file.
const TITLE_MAX: usize = 100;
const WORDS_MAX: usize = 1_000;
/// The longest log, as in `web/js/testing/raft/figure2.js`.
const LOG_MAX: usize = 2_000;

/// A run that a test has judged itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tested {
    /// The result of the test.
    pub verdict: Verdict,
    /// The additions to the other lines, by their numbers.
    pub steps: BTreeMap<usize, Step>,
}

/// The result of a test, in its own words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    /// The heading.
    pub title: String,
    /// The sentences below the heading.
    pub words: String,
    /// The line that the verdict is about.
    pub line: usize,
}

/// The additions to a line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Step {
    /// Whether the line's server crashes.
    pub crashes: bool,
    /// The change of its log.
    pub log: Option<LogChange>,
}

/// The difference between two logs of a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogChange {
    /// The number of entries that stay.
    pub keeps: usize,
    /// The entries that follow them now.
    pub appends: Vec<Entry>,
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The term.
    pub term: u64,
    /// The command, as a text for people.
    pub command: String,
}

#[derive(Deserialize)]
struct FirstLine {
    finding: Option<Verdict>,
}

/// Returns the additions. `None` if the first line has no verdict.
///
/// # Errors
///
/// The number of the first line with an invalid addition, and the reason.
pub(crate) fn read(text: &str) -> Result<Option<Tested>, String> {
    let mut lines = text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty());
    let first = lines.next().and_then(|(line, _)| serde_json::from_str::<FirstLine>(line).ok());
    let Some(Verdict { title, words, line }) = first.and_then(|first| first.finding) else { return Ok(None) };
    let verdict = Verdict { title: shorten(&title, TITLE_MAX), words: shorten(&words, WORDS_MAX), line };

    let mut steps = BTreeMap::new();
    for (text, number) in lines {
        let step: Step = serde_json::from_str(text).map_err(|_| format!("line {number} is damaged"))?;
        if step.log.as_ref().is_some_and(|log| log.keeps.saturating_add(log.appends.len()) > LOG_MAX) {
            return Err(format!("the log in line {number} has more than {LOG_MAX} entries"));
        }
        steps.insert(number, step);
    }
    Ok(Some(Tested { verdict, steps }))
}

fn shorten(text: &str, most: usize) -> String {
    if text.chars().count() > most { format!("{text:.0$}…", most - 1) } else { text.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_verdict_is_cut() {
        let long = "é".repeat(5_000);
        let text = format!(r#"{{"test":true,"finding":{{"title":"{long}","words":"{long}","line":2}}}}"#);
        let Verdict { title, words, .. } = read(&text).expect("it is valid").expect("a verdict").verdict;
        assert_eq!([title, words].map(|text| text.chars().count()), [TITLE_MAX, WORDS_MAX]);
    }

    #[test]
    fn a_wrong_log_is_refused() {
        let refusal = |line| read(&format!("{}\n{line}", r#"{"finding":{"title":"","words":"","line":2}}"#)).err();
        assert_eq!(refusal(r#"{"log":{"keeps":-1}}"#).as_deref(), Some("line 2 is damaged"));
        assert_eq!(
            refusal(r#"{"log":{"keeps":2001,"appends":[]}}"#).as_deref(),
            Some("the log in line 2 has more than 2000 entries")
        );
    }
}
