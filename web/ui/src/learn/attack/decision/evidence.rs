//! The origin of the compared values: logs side by side, or the servers that count.

use std::collections::BTreeSet;
use std::rc::Rc;

use raftarium_sim::core::{LogIndex, NodeId};
use raftarium_sim::levels::{Count, Decision, entry_at};
use raftarium_sim::notation::{self, Cell, Picture, Tile};
use raftarium_sim::{EntryView, Op};
use yew::prelude::*;

use super::shapes::{server, tile, vacancy};
use crate::picture::logs::{LogTable, legend};

/// The number of indexes that fit side by side.
const COLUMNS_MAX: usize = 5;

/// A row of entries.
pub(super) struct Row<'a> {
    pub(super) label: String,
    pub(super) entries: Vec<&'a EntryView>,
    /// The compared entries, which get a frame.
    pub(super) compared: Vec<LogIndex>,
    /// The entries that get erased without the rule.
    pub(super) endangered: Vec<LogIndex>,
}

impl<'a> Row<'a> {
    /// Returns the log of a server just before the decision.
    pub(super) fn of(decision: &'a Decision, id: NodeId, compared: Option<LogIndex>) -> Self {
        let entries = Vec::from_iter(server(decision, id).into_iter().flat_map(|server| &server.log));
        let is_lost = |entry: &&&EntryView| decision.stake.as_ref().is_some_and(|stake| stake.entry == entry.id);
        let endangered = entries.iter().filter(is_lost).map(|entry| entry.id.index).collect();
        Self { label: id.to_string(), entries, compared: Vec::from_iter(compared), endangered }
    }

    fn entry(&self, index: LogIndex) -> Option<&'a EntryView> {
        self.entries.iter().copied().find(|entry| entry.id.index == index)
    }

    fn tile(&self, index: LogIndex) -> Option<Tile> {
        let entry = self.entry(index)?;
        let repeats_previous = self.entry(index.prev()).is_some_and(|previous| previous.op == entry.op);
        let is_retry = repeats_previous && matches!(entry.op, Some(Op::Put { .. }));
        Some(Tile {
            note: is_retry.then_some("retry"),
            is_chosen: self.compared.contains(&index),
            is_harmed: self.endangered.contains(&index),
            ..tile(entry)
        })
    }
}

fn name(id: NodeId) -> Html {
    html! { <b translate="no">{ id.to_string() }</b> }
}

/// Returns the first index at which two servers have different entries.
pub(super) fn fork(decision: &Decision, one: NodeId, other: NodeId) -> Option<LogIndex> {
    let (one, other) = (server(decision, one)?, server(decision, other)?);
    let differs = |own: &&EntryView| entry_at(other, own.id.index).is_some_and(|theirs| theirs.id != own.id);
    one.log.iter().find(differs).map(|entry| entry.id.index)
}

/// Draws rows of entries below their indexes. `wanted` has the most important indexes first.
pub(super) fn logs(rows: &[Row], wanted: &[LogIndex]) -> Html {
    let indexes = columns(wanted.iter().copied().filter(|index| rows.iter().any(|row| row.entry(*index).is_some())));

    let mut picture = Picture::new(&indexes, Vec::new());
    for (number, row) in rows.iter().enumerate() {
        let cells = indexes.iter().map(|&index| Cell::new(index, row.tile(index))).collect();
        picture.rows.push(notation::Row { number, name: row.label.clone(), cells, ..notation::Row::default() });
    }

    let legend = legend(&picture.legend());
    html! { <div class="compared-logs"><LogTable picture={Rc::new(picture)} label="The compared logs" />{ legend }</div> }
}

/// Returns the first wanted indexes that fit, in order.
fn columns(wanted: impl Iterator<Item = LogIndex>) -> Vec<LogIndex> {
    let mut chosen = BTreeSet::new();
    for index in wanted {
        if chosen.len() < COLUMNS_MAX {
            chosen.insert(index);
        }
    }
    chosen.into_iter().collect()
}

/// Draws a place for each voter, with the counted ones first, and a bracket as wide as a majority, or as the
/// counted ones if they are one.
pub(super) fn count(count: &Count, draw: impl Fn(NodeId) -> Html) -> Html {
    let others = count.voters.iter().filter(|voter| !count.counted.contains(voter));
    let voters = Vec::from_iter(count.counted.iter().chain(others).copied());
    let (width, words) = match count.counted.len() {
        counted if counted >= count.needed() => (counted, "a majority, but not enough".to_owned()),
        _ => (count.needed(), format!("any {} are a majority", count.needed())),
    };

    html! {
        <table class="grounds">
            <tr>{ for voters.iter().map(|id| html! { <th>{ name(*id) }</th> }) }</tr>
            <tr>{ for voters.iter().map(|id| html! { <td>{ draw(*id) }</td> }) }</tr>
            <tr><td class="bracket" colspan={width.to_string()}><span>{ words }</span></td></tr>
        </table>
    }
}

/// Draws two lists of members, with a place for the vote of each member.
pub(super) fn lists(old: &Count, new: &Count, vote: &Html) -> Html {
    let all = BTreeSet::from_iter(old.voters.iter().chain(&new.voters));
    let row = |label: &'static str, origin: &'static str, count: &Count| {
        let place = |id: &&NodeId| match (count.counted.contains(id), count.voters.contains(id)) {
            (true, _) => html! { <td>{ vote.clone() }</td> },
            (false, true) => html! { <td>{ vacancy() }</td> },
            (false, false) => {
                html! { <td class="skipped">{ if old.voters.contains(id) { "removed" } else { "not yet" } }</td> }
            }
        };
        html! { <tr><th scope="row">{ label }<small>{ origin }</small></th>{ for all.iter().map(place) }</tr> }
    };

    html! {
        <table class="grounds">
            <tr><th>{ "members" }</th>{ for all.iter().map(|id| html! { <th>{ name(**id) }</th> }) }</tr>
            { row("old", "outdated", old) }{ row("new", "valid", new) }
        </table>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_most_important_indexes_get_a_column() {
        let columns = columns([4, 18, 4, 5, 17, 3, 16].into_iter().map(LogIndex));
        assert_eq!(columns, [3, 4, 5, 17, 18].map(LogIndex));
    }
}
