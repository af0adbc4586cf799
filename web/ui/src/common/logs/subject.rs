//! Finds the entries that a beat or a repair is about. Logs that are too long for their frame scroll to them.
//!
//! Teachers write lessons in any language, so only the beat's `focus` and the notation in its text count: writes such
//! as `x=1`, and numbers. The focus and the writes are certain. A number is only a hint, and never hides them.

use raftarium_sim::View;
use raftarium_sim::core::NodeId;
use raftarium_sim::gallery::{Beat, markup};

use raftarium_sim::notation::cluster::last_index;
use raftarium_sim::story::repair::Repair;

/// Returns the lowest index that should be visible, in a frame with room for `fitting` columns.
pub(super) fn first_in_question(beat: &Beat, view: &View, fitting: u64) -> Option<u64> {
    let question = beat.question.as_ref().map_or("", |question| &question.text);
    let is_border = |letter: char| !letter.is_ascii_alphanumeric() && letter != '=';
    let text = markup::plain(&format!("{} {question}", beat.says));
    let words = Vec::from_iter(text.split(is_border));

    let mut certain = Vec::from_iter(beat.focus.iter().filter_map(|focus| Some(focus.entry?.0)));
    certain.extend(words.iter().filter_map(|word| index_of_write(word, view)));

    let lowest_hint = certain.iter().max().map_or(0, |last| last.saturating_sub(fitting)) + 1;
    let is_term = |position: usize| position > 0 && words[position - 1] == "term";
    let numbers = (0..words.len()).filter(|&at| !is_term(at)).filter_map(|at| words[at].parse::<u64>().ok());
    let hints = numbers.filter(|number| (lowest_hint..=last_index(view)).contains(number));
    hints.filter(|number| !has_other_meaning(*number, view)).chain(certain).min()
}

/// Returns the repaired follower whose row is most likely to fit into a frame together with the row of its leader.
pub(super) fn nearest_to_leader(repairs: &[Repair]) -> Option<NodeId> {
    Some(repairs.iter().min_by_key(|repair| repair.follower.0.abs_diff(repair.leader.0))?.follower)
}

fn index_of_write(word: &str, view: &View) -> Option<u64> {
    if !word.contains('=') {
        return None;
    }
    let mut entries = view.servers.iter().flat_map(|server| server.log.iter().rev());
    let entry = entries.find(|entry| entry.op.as_ref().is_some_and(|op| op.to_string() == word))?;
    Some(entry.id.index.0)
}

/// Whether a number more likely counts servers or names a current term, as in "3 of 5 servers are in term 2".
fn has_other_meaning(number: u64, view: &View) -> bool {
    let servers = view.servers.len() as u64;
    number == servers || number == servers / 2 + 1 || view.servers.iter().any(|server| server.term.0 == number)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use raftarium_sim::{ClientId, Op};

    use super::*;
    use crate::fixture;

    #[test]
    fn a_text_names_its_entries_in_any_language() {
        let mut timeline = fixture::settled(3);
        for index in 2..=12 {
            let op = Op::Put { key: "x".into(), value: index.to_string().as_str().into() };
            timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is idle");
            timeline.advance(Duration::from_millis(300));
        }
        let view = timeline.view();

        let cases = [
            ("Look at entry 4.", Some(4)),
            ("Eintrag 4 stammt aus Term 1.", Some(4)),
            ("请看第4条日志。", Some(4)),
            ("Entry 9 comes before x=11.", Some(9)),
            ("Entry 9 (term 4) is lost.", Some(9)),
            ("After 4 retries, the log has x=11.", Some(11)),
            ("2 of 3 servers wait 150 ms for y=1.", None),
        ];
        for (says, expected) in cases {
            let now = view.now;
            let beat = Beat {
                says: says.into(),
                from: now,
                until: now,
                since: now,
                focus: Vec::new(),
                panel: raftarium_sim::scenario::Panel::Logs,
                question: None,
            };
            assert_eq!(first_in_question(&beat, &view, 5), expected, "{says}");
        }
    }
}
