//! Finds the uncommitted entries that are doomed or safe.
//!
//! Only the simulator's outlook decides this, and it is too slow for every frame. But the newest log can always win an
//! election, so only entries outside of it can be doomed. And while the leader of an entry counts its copies, the
//! meter shows that count instead of a fate. Most of the time, no entry is left to ask about.

use raftarium_sim::ServerView;
use raftarium_sim::core::{EntryId, LogIndex};
use raftarium_sim::outlook::Fate;

use super::{holds, is_leader};
use crate::common::staging::{Audience, Staging};
use crate::state::State;

/// The uncommitted entries whose fate is worth a question. Each list begins with its last entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Candidates {
    /// The entries that the newest log lacks: one list for each different end of a log.
    strays: Vec<Vec<EntryId>>,
    /// The entries of the newest log whose leader is gone.
    orphans: Vec<EntryId>,
}

/// The answers of the outlook.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Fates {
    /// The first doomed entry of each log that has one. All later entries of such a log are doomed, too.
    pub(crate) doomed: Vec<EntryId>,
    pub(crate) safe: Vec<EntryId>,
}

impl Candidates {
    pub(crate) fn of(state: &State) -> Self {
        let servers = &state.run.view.servers;
        let newest = servers.iter().max_by_key(|server| {
            let last = server.log.last().map_or(server.base, |last| last.id);
            (last.term, last.index)
        });
        let Some(newest) = newest else { return Self::default() };

        // A lesson asks its readers for the fate of an entry.
        if Staging::of(state).audience != Audience::Lab {
            return Self::default();
        }

        let mut strays = Vec::new();
        for server in servers {
            let tail = Vec::from_iter(uncommitted(server).take_while(|id| !holds(newest, *id)));
            if !tail.is_empty() && !strays.contains(&tail) {
                strays.push(tail);
            }
        }

        let is_orphan = |id: &EntryId| !servers.iter().any(|server| is_leader(server) && server.term == id.term);
        Self { strays, orphans: uncommitted(newest).filter(is_orphan).collect() }
    }
}

impl Fates {
    pub(crate) fn of(state: &State, candidates: &Candidates) -> Self {
        // A leader that lacks an entry also lacks those after it, so a binary search finds the border.
        let mut doomed = Vec::new();
        for tail in &candidates.strays {
            let count = tail.partition_point(|id| state.run.prospect(*id).fate == Fate::Doomed);
            doomed.extend(tail[..count].last());
        }

        let open = candidates.orphans.partition_point(|id| state.run.prospect(*id).fate != Fate::Safe);
        Self { doomed, safe: candidates.orphans[open..].to_vec() }
    }

    /// Returns the first index of a log from which no entry can commit.
    pub(crate) fn doomed_from(&self, server: &ServerView) -> Option<LogIndex> {
        self.doomed.iter().filter(|id| holds(server, **id)).map(|id| id.index).min()
    }

    /// Returns the fate of an entry in a server's log, if it is doomed or safe.
    pub(crate) fn of_entry(&self, server: &ServerView, id: EntryId) -> Option<Fate> {
        if self.doomed_from(server).is_some_and(|first| first <= id.index) {
            Some(Fate::Doomed)
        } else {
            self.safe.contains(&id).then_some(Fate::Safe)
        }
    }
}

/// Returns the uncommitted end of a log, from the last entry backwards.
fn uncommitted(server: &ServerView) -> impl Iterator<Item = EntryId> {
    server.log.iter().rev().take_while(|entry| !entry.committed).map(|entry| entry.id)
}
