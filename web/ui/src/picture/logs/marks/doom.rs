//! Finds the entries that can never commit.
//!
//! Only the simulator's outlook decides this, and it is too slow for every frame. But the newest log can always win an
//! election, so only entries outside of it need the question. Most of the time, there are none.

use raftarium_sim::ServerView;
use raftarium_sim::core::EntryId;
use raftarium_sim::outlook::Fate;

use super::holds;
use crate::state::State;

/// The uncommitted entries that the newest log lacks: one list for each different end of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Strays(Vec<Vec<EntryId>>);

impl Strays {
    /// A lesson has none, because it asks its readers for the fate of an entry.
    pub(crate) fn of(state: &State) -> Self {
        let view = &state.run.view;
        let end = |server: &ServerView| server.log.last().map_or(server.base, |last| last.id);
        let newest = view.servers.iter().max_by_key(|server| (end(server).term, end(server).index));
        let Some(newest) = newest.filter(|_| !state.place.is_learn()) else { return Self::default() };

        let mut tails = Vec::new();
        for server in &view.servers {
            let strays = server.log.iter().rev().take_while(|entry| !entry.committed && !holds(newest, entry.id));
            let tail = Vec::from_iter(strays.map(|entry| entry.id));
            if !tail.is_empty() && !tails.contains(&tail) {
                tails.push(tail);
            }
        }
        Self(tails)
    }
}

/// Returns the first doomed entry of each log that has one.
pub(crate) fn doomed(state: &State, strays: &Strays) -> Vec<EntryId> {
    // Each list begins with the last entry. A leader that lacks an entry also lacks those after it.
    let first = |tail: &Vec<EntryId>| {
        let count = tail.partition_point(|id| state.prospect(*id).fate == Fate::Doomed);
        tail[..count].last().copied()
    };
    strays.0.iter().filter_map(first).collect()
}
