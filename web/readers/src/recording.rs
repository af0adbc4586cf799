//! Checks the recorded run of another Raft, and describes one of its tests for the lab.

use std::collections::BTreeMap;

use raftarium_observe::check::{EntryId, Message, Names, Reader, Scene, Server, Test, Unread};
use serde::{Deserialize, Serialize};

use crate::Input;
use crate::tested::{self, Tested};

/// The largest number of messages in a test that the page shows.
const MESSAGES_MAX: usize = 200_000;
/// The number of bytes between two reports of the progress.
const PIECE: usize = 1 << 20;

/// A checked recording, with the steps of one test.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Checked {
    /// All tests.
    pub tests: Vec<Summary>,
    /// Remarks about the file.
    pub notes: Vec<String>,
    /// The place of the test that the other fields describe.
    pub shown: usize,
    /// The number of each server on the page, in the order of [`Server`].
    pub ids: Vec<u64>,
    /// The servers that have another name in the file: `S1 is alpha`.
    pub renamed: Vec<String>,
    /// The commands of the entries.
    pub commands: BTreeMap<EntryId, String>,
    /// All steps, in the order of time.
    pub scenes: Vec<Scene>,
    /// The first impossible step.
    pub broken: Option<Broken>,
    /// The test's own verdict and logs. With them, `broken` is `None`.
    pub tested: Option<Tested>,
    /// The lines that lead to this step, in words, by their numbers.
    pub calls: BTreeMap<usize, String>,
    /// The number of lines that only look wrong.
    pub doubts: usize,
    /// The fields of each message in each line, with one `name: value` per line of the text.
    pub fields: BTreeMap<Source, String>,
}

/// A message in a line of the recording.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Source {
    /// The number of the line.
    pub line: usize,
    /// The request or the reply.
    pub message: Message,
}

/// The result of a test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The name of the test.
    pub title: Option<String>,
    /// The name of the broken rule.
    pub broken: Option<String>,
    /// The first line that the check doesn't understand.
    pub unread: Option<Unread>,
}

/// The fields of [`raftarium_observe::check::Finding`] that the page shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(missing_docs, reason = "the original finding documents the fields")]
pub struct Broken {
    pub rule: String,
    pub line: usize,
    pub server: Server,
    pub clause: String,
    pub story: String,
    pub harm: String,
    pub mistake: Option<String>,
}

/// Checks all tests of a recording, and describes the `wanted` one. Without a wish, chooses the most telling one.
///
/// # Errors
///
/// A sentence that says why the page can't show the file or the test.
pub fn read(input: &impl Input, wanted: Option<usize>) -> Result<Checked, String> {
    check(input, wanted).map_err(|reason| match wanted {
        Some(place) => format!("Test {} cannot be shown: {reason}.", place + 1),
        None => format!("{} cannot be shown: {reason}.", input.name()),
    })
}

fn check(input: &impl Input, wanted: Option<usize>) -> Result<Checked, String> {
    let text = raftarium_observe::decode(input.bytes(0..input.size())?).map_err(|_| "the file is not in UTF-8")?;

    let (mut tests, mut summaries) = (Vec::new(), Vec::new());
    let mut take = |test: Test| {
        let broken = test.check().broken.map(|finding| finding.rule.name().to_owned());
        summaries.push(Summary { title: test.title().map(str::to_owned), broken, unread: test.unread().cloned() });
        tests.push(test);
    };
    let mut reader = Reader::new(Names::default());
    let mut done = 0;
    while done < text.len() {
        let end = end_of_line(&text, done + PIECE);
        reader.read(&text[done..end], &mut take);
        done = end;
        input.report_progress(input.size() * done as u64 / text.len() as u64);
    }
    let notes = reader.finish(&mut take).map_err(|error| error.to_string())?;

    let shown = wanted.or_else(|| most_telling(&tests, &summaries)).unwrap_or(0);
    let test = tests.into_iter().nth(shown).unwrap_or_default();
    can_be_shown(&test)?;

    let tested = if summaries.len() == 1 { tested::read(&text)? } else { None };
    let checked = describe(test, summaries, notes, shown);
    Ok(match tested {
        Some(_) => Checked { tested, broken: None, calls: BTreeMap::new(), doubts: 0, ..checked },
        None => checked,
    })
}

/// Returns the position after the first line break from `start` on, or the end of the text.
fn end_of_line(text: &str, start: usize) -> usize {
    let rest = text.as_bytes().get(start..).unwrap_or_default();
    rest.iter().position(|byte| *byte == b'\n').map_or(text.len(), |length| start + length + 1)
}

/// Returns the first test that breaks a rule, or else one with unread lines, or else one with messages.
fn most_telling(tests: &[Test], summaries: &[Summary]) -> Option<usize> {
    let broken = summaries.iter().position(|summary| summary.broken.is_some());
    broken
        .or_else(|| tests.iter().position(|test| test.unread().is_some() && test.messages() > 0))
        .or_else(|| tests.iter().position(|test| test.messages() > 0))
}

fn can_be_shown(test: &Test) -> Result<(), String> {
    match (test.unread(), test.messages()) {
        (Some(unread), 0) => Err(format!("line {}: {}", unread.line, unread.reason)),
        _ if test.names.is_empty() => Err("it has no messages".to_owned()),
        (_, messages) if messages > MESSAGES_MAX => {
            Err(format!("the test has {messages} messages, but the page shows at most {MESSAGES_MAX}"))
        }
        _ => Ok(()),
    }
}

fn describe(mut test: Test, tests: Vec<Summary>, notes: Vec<String>, shown: usize) -> Checked {
    // The sentences of the check must use the names on the page.
    let ids = ids(&test.names);
    let mut renamed = BTreeMap::new();
    for (name, id) in test.names.iter_mut().zip(&ids) {
        let original = std::mem::replace(name, format!("S{id}"));
        if !original.eq_ignore_ascii_case(name) {
            renamed.insert(id, format!("{name} is {original}"));
        }
    }
    let renamed = renamed.into_values().collect();

    let verdict = test.check();
    let lines = verdict.broken.iter().flat_map(|finding| [Some(finding.line), finding.cause, finding.contradicts]);
    let calls = lines.flatten().filter_map(|line| Some((line, test.quote(line)?))).collect();
    let broken = verdict.broken.map(|finding| Broken {
        rule: finding.rule.name().to_owned(),
        line: finding.line,
        server: finding.server,
        clause: finding.clause(),
        story: finding.story,
        harm: finding.harm,
        mistake: finding.mistake.map(str::to_owned),
    });

    let (mut scenes, mut fields) = (Vec::new(), BTreeMap::new());
    test.scenes(|scene| scenes.push(scene));
    test.all_fields(|line, message, values| {
        let lines: Vec<_> = values.iter().map(|(name, value)| format!("{name}: {value}")).collect();
        fields.insert(Source { line, message }, lines.join("\n"));
    });

    let (commands, doubts) = (test.commands, verdict.doubts.len());
    Checked { tests, notes, shown, ids, renamed, commands, scenes, broken, tested: None, calls, doubts, fields }
}

/// Numbers the servers in the order of their names: from 0 if the recording has an S0, and otherwise from 1.
fn ids(names: &[String]) -> Vec<u64> {
    let first = u64::from(!names.iter().any(|name| name == "S0"));
    let mut order: Vec<usize> = (0..names.len()).collect();
    order.sort_by_key(|&place| (names[place].len(), &names[place]));

    let mut ids = vec![0; names.len()];
    for (place, id) in order.into_iter().zip(first..) {
        ids[place] = id;
    }
    ids
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Text;

    const TWO_VOTES: &str = include_str!("../../../observe/tests/recordings/broken/forgotten-one-vote-per-term.jsonl");

    #[test]
    fn a_recording_of_several_pieces_keeps_its_lines() {
        let short = read(&Text { name: "run.jsonl", bytes: TWO_VOTES.as_bytes() }, None).expect("a recording");
        let padded = TWO_VOTES.replace('{', &format!("{{{}", " ".repeat(PIECE / 8)));
        assert!(padded.len() > 2 * PIECE);

        assert_eq!(read(&Text { name: "run.jsonl", bytes: padded.as_bytes() }, None).as_ref(), Ok(&short));
        assert_eq!(short.broken.map(|broken| broken.line), Some(7));
    }

    #[test]
    fn a_refusal_names_the_file_or_the_test() {
        let refusal = |bytes, wanted| read(&Text { name: "run.jsonl", bytes }, wanted).unwrap_err();
        assert_eq!(refusal(b"\xc3\x28", None), "run.jsonl cannot be shown: the file is not in UTF-8.");
        assert_eq!(refusal(TWO_VOTES.as_bytes(), Some(8)), "Test 9 cannot be shown: it has no messages.");
    }

    #[test]
    fn servers_are_numbered_in_the_order_of_their_names() {
        assert_eq!(ids(&["n10", "n2", "n1"].map(String::from)), [3, 2, 1]);
        assert_eq!(ids(&["S1", "S0"].map(String::from)), [1, 0]);
    }
}
