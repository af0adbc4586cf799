//! Finds the entries that are wrong, or lost despite a promise.
//!
//! A correct cluster has none, so the search begins only after a safety rule is broken.

use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, LogIndex, Role};

use crate::model::trace::{Record, TraceEvent};
use crate::world::World;
use crate::world::view::{EntryView, ServerView, View, entry_at};

/// What the logs themselves no longer tell about a run with a broken rule.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Harm {
    /// The entries up to which the cluster has first committed, by rising index.
    promises: Vec<EntryId>,
}

impl Harm {
    /// Returns `None` while all safety rules hold.
    #[must_use]
    pub fn of(view: &View, records: &[Record]) -> Option<Self> {
        view.violations.first()?;

        let mut promises: Vec<EntryId> = Vec::new();
        for record in records.iter().take_while(|record| record.id.0 < view.records) {
            if let TraceEvent::Node { event: Event::Committed { through }, .. } = record.what
                && promises.last().is_none_or(|last| last.index < through.index)
            {
                promises.push(through);
            }
        }
        Some(Self { promises })
    }

    /// Whether this copy of an entry is wrong, or about to be lost although it is committed.
    #[must_use]
    pub fn touches(&self, view: &View, entry: &EntryView) -> bool {
        is_forged(view, entry) || entry.committed && (self.breaks_promise(entry.id) || is_abandoned(view, entry))
    }

    /// Returns the committed entries that no server of this whole `view` has any more, or in whose place another entry is committed.
    #[must_use]
    pub fn lost(&self, world: &World, view: &View) -> Vec<EntryView> {
        let is_gone = |id: EntryId| {
            let mut copies = view.servers.iter().filter_map(|server| entry_at(server, id.index));
            copies.any(|copy| copy.committed && copy.id != id) || !view.servers.iter().any(|server| has_id(server, id))
        };
        let (mut lost, mut first) = (Vec::new(), LogIndex(1));
        for &promise in &self.promises {
            if is_gone(promise) {
                lost.extend(world.entries_until(promise, first).into_iter().filter(|entry| is_gone(entry.id)));
            }
            first = promise.index.next();
        }
        lost
    }

    /// Whether the cluster has committed another entry at this index before.
    fn breaks_promise(&self, id: EntryId) -> bool {
        let at = self.promises.partition_point(|promise| promise.index < id.index);
        self.promises.get(at).is_some_and(|promise| promise.index == id.index && *promise != id)
    }
}

/// Whether the leader of the entry's term has never written it. Without exactly one such leader, the rarer of two
/// contents under one ID is the wrong one.
fn is_forged(view: &View, entry: &EntryView) -> bool {
    let mut authors = view.servers.iter().filter(|server| is_leader(server) && server.term == entry.id.term);
    if let (Some(author), None) = (authors.next(), authors.next()) {
        return lacks(author, entry);
    }

    let copies = view.servers.iter().filter_map(|server| entry_at(server, entry.id.index));
    let namesakes = copies.filter(|copy| copy.id == entry.id);
    2 * namesakes.clone().filter(|copy| is_same(copy, entry)).count() <= namesakes.count()
}

/// Whether the leader of the highest term lacks the entry, and will therefore overwrite it.
fn is_abandoned(view: &View, entry: &EntryView) -> bool {
    let highest = view.servers.iter().map(|server| server.term).max();
    view.servers.iter().any(|server| is_leader(server) && Some(server.term) == highest && !has_id(server, entry.id))
}

fn has_id(server: &ServerView, id: EntryId) -> bool {
    id.index <= server.base.index || entry_at(server, id.index).is_some_and(|entry| entry.id == id)
}

fn is_leader(server: &ServerView) -> bool {
    server.role == Some(Role::Leader)
}

fn lacks(server: &ServerView, entry: &EntryView) -> bool {
    entry.id.index > server.base.index && entry_at(server, entry.id.index).is_none_or(|own| !is_same(own, entry))
}

fn is_same(one: &EntryView, other: &EntryView) -> bool {
    one.id == other.id && one.op == other.op && one.membership == other.membership
}
