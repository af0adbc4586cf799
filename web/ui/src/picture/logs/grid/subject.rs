//! Finds the entries that a beat is about. Logs that are too long for their frame scroll to them.

use raftarium_sim::View;
use raftarium_sim::gallery::Beat;

/// Returns the lowest index that a beat points at or names.
pub(crate) fn first_in_question(beat: &Beat, view: &View) -> Option<u64> {
    let pointed = beat.focus.iter().filter_map(|focus| Some(focus.entry?.0));
    let texts = std::iter::once(&beat.says).chain(beat.question.as_ref().map(|question| &question.text));
    pointed.chain(texts.flat_map(|text| named(text, view))).min()
}

/// Returns the indexes that a text names: as `entry 4` or `index 4`, or by a write such as `x=1`.
fn named(text: &str, view: &View) -> Vec<u64> {
    let words: Vec<&str> = text.split(|letter: char| !letter.is_alphanumeric() && letter != '=').collect();

    let is_noun = |word: &str| ["entry", "entries", "index"].iter().any(|noun| word.eq_ignore_ascii_case(noun));
    let numbers = words.windows(2).filter(|pair| is_noun(pair[0])).filter_map(|pair| pair[1].parse().ok());

    let writes = words.iter().filter(|word| word.contains('=')).filter_map(|word| {
        let mut entries = view.servers.iter().flat_map(|server| server.log.iter().rev());
        entries.find(|entry| entry.op.as_ref().is_some_and(|op| op.to_string() == *word))
    });
    numbers.chain(writes.map(|entry| entry.id.index.0)).collect()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use raftarium_sim::{ClientId, Op};

    use super::*;
    use crate::fixture;

    #[test]
    fn a_text_names_entries_by_their_indexes_and_their_writes() {
        let mut timeline = fixture::settled(3);
        let op = Op::Put { key: "x".into(), value: "7".into() };
        timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is idle");
        timeline.advance(Duration::from_millis(300));

        let text = "Entry 15 of term 8 is not at index 9. The entry has x=7, and no log has y=1.";
        assert_eq!(named(text, &timeline.view()), [15, 9, 2]);
    }
}
