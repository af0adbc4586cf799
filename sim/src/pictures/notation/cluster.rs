//! Describes the servers of a [`View`] as rows of a picture. Each place then adds the marks that it knows.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{LogIndex, Membership, NodeId, Role};

use super::{Cell, Row, Snapshot, Storage, Tile};
use crate::model::setup::Setup;
use crate::world::view::{EntryView, ServerView, View, entry_at};

/// Returns the log of a server at these indexes, with its role unless it is a follower.
#[must_use]
pub fn row(view: &View, server: &ServerView, indexes: &[LogIndex]) -> Row {
    let role = match server.role {
        Some(Role::Follower) => None,
        Some(Role::PreCandidate) => Some("pre-vote"),
        Some(Role::Candidate) => Some("candidate"),
        Some(Role::Leader) if view.is_old_leader(server) => Some("old leader"),
        Some(Role::Leader) => Some("leader"),
        None => Some("crashed"),
    };

    let compacted = indexes.partition_point(|index| *index <= server.base.index);
    let cells = indexes[compacted..].iter().map(|&index| Cell::new(index, entry_at(server, index).map(tile)));
    Row {
        number: server.id.0 as usize,
        name: server.id.to_string(),
        facts: Vec::from_iter(role.map(str::to_owned)),
        snapshot: (compacted > 0).then_some(Snapshot { last: server.base, columns: compacted }),
        cells: cells.collect(),
        ..Row::default()
    }
}

/// Returns an entry with all facts that a view has about it.
#[must_use]
pub fn tile(entry: &EntryView) -> Tile {
    Tile {
        term: entry.id.term,
        command: if entry.is_bare() { String::new() } else { carried(entry) },
        voters: entry.membership.as_ref().map(short_membership),
        commitment: entry.committed.into(),
        storage: if entry.durable { Storage::Disk } else { Storage::Memory },
        is_applied: entry.applied,
        ..Tile::default()
    }
}

/// Returns the content of an entry, in short: `x=1`, `no-op`, `members 1 2 3`.
#[must_use]
pub fn carried(entry: &EntryView) -> String {
    match (&entry.command, &entry.op, &entry.membership) {
        (Some(command), ..) => command.clone(),
        (None, Some(op), _) => op.to_string(),
        (None, None, Some(membership)) => members(membership),
        (None, None, None) => "no-op".to_owned(),
    }
}

/// Describes a membership: `members 1 2 3`, `members 1 2 4, still 1 2 3` while joint, `members 1 2, learner 3`.
#[must_use]
pub fn members(membership: &Membership) -> String {
    let numbers = |ids: &[NodeId]| ids.iter().map(|id| id.0.to_string()).collect::<Vec<_>>().join(" ");
    let mut text = format!("members {}", numbers(membership.voters()));
    if membership.is_joint() {
        text += &format!(", still {}", numbers(membership.outgoing()));
    }
    match membership.learners() {
        [] => {}
        [learner] => text += &format!(", learner {}", learner.0),
        learners => text += &format!(", learners {}", numbers(learners)),
    }
    text
}

/// Leaves only the terms and the commands of a row, because the marks would give away the answer to a question.
pub fn conceal_progress(row: &mut Row) {
    for tile in row.tiles_mut() {
        let Tile { term, command, voters, is_chosen, .. } = core::mem::take(tile);
        *tile = Tile { term, command, voters, is_chosen, ..Tile::default() };
    }
}

/// Returns the last index of a log.
#[must_use]
pub fn end_of(server: &ServerView) -> LogIndex {
    server.log.last().map_or(server.base, |entry| entry.id).index
}

/// Returns the last index of the longest log.
#[must_use]
pub fn last_index(view: &View) -> u64 {
    view.servers.iter().map(|server| end_of(server).0).max().unwrap_or(0)
}

/// Returns the voters in short: `S1–S3`, or `S1,2,5`.
#[must_use]
pub fn voters(membership: &Membership) -> String {
    short_list(membership.voters())
}

/// Returns some servers in short, like [`voters`].
#[must_use]
pub fn short_list(servers: &[NodeId]) -> String {
    match servers {
        all @ [first, .., last] if last.0.abs_diff(first.0) + 1 == all.len() as u64 => format!("{first}–{last}"),
        all => format!("S{}", Vec::from_iter(all.iter().map(|id| id.0.to_string())).join(",")),
    }
}

/// Returns the text of a membership in a cell: `S1–S3`, or `S4 learns` with a learner. The two lists of a joint
/// membership would not fit.
#[must_use]
pub fn short_membership(membership: &Membership) -> String {
    match membership.learners() {
        _ if membership.is_joint() => "old+new".to_owned(),
        [] => voters(membership),
        [learner] => format!("{learner} learns"),
        learners => format!("{} learn", short_list(learners)),
    }
}

/// Returns the members at the start of a run. `None` if the servers begin with different members.
#[must_use]
pub fn founders(setup: &Setup) -> Option<Membership> {
    let mut given = setup.initial.iter().filter_map(|disk| disk.membership.as_ref());
    match given.find(|members| !members.voters().is_empty()) {
        Some(first) => given.all(|other| other == first || other.voters().is_empty()).then(|| first.clone()),
        None => Membership::new((1..=u64::from(setup.servers)).map(NodeId)).ok(),
    }
}

/// Returns the [`change`] that an entry makes to the members. `None` for other entries, and if a snapshot hides the
/// earlier members.
#[must_use]
pub fn change_at(server: &ServerView, index: LogIndex, founders: Option<&Membership>) -> Option<String> {
    let after = entry_at(server, index)?.membership.as_ref()?;

    let mut earlier = server.log.iter().rev().filter(|entry| entry.id.index < index);
    let founders = if server.base.index == LogIndex::ZERO { founders } else { None };
    change(earlier.find_map(|entry| entry.membership.as_ref()).or(founders)?, after)
}

/// Returns the change from one membership to the next: `+S6`, `−S3` or `S6 learns`. The end of a joint membership tells
/// what the whole change has done. `None` for its beginning, and if the words would not fit into a cell.
#[must_use]
pub fn change(before: &Membership, after: &Membership) -> Option<String> {
    let old = if before.is_joint() { before.outgoing() } else { before.voters() };

    let added = after.voters().iter().filter(|id| !old.contains(id)).map(|id| format!("+{id}"));
    let learning = after.learners().iter().filter(|id| !before.is_learner(**id)).map(|id| format!("{id} learns"));
    let removed = before.all().into_iter().filter(|id| !after.has(*id)).map(|id| format!("−{id}"));

    let words = Vec::from_iter(added.chain(learning).chain(removed)).join(" ");
    (!after.is_joint() && (1..="S51 learns".len()).contains(&words.chars().count())).then_some(words)
}
