//! Marks on the way to a commit: the copies of an entry, the moment of the commit, and entries that never commit.
//!
//! All marks follow from the run and the displayed moment, so they are the same after a pause or a jump in time.

mod doom;
mod fresh;
mod tally;

use std::ops::Range;

use raftarium_sim::core::{EntryId, Role};
use raftarium_sim::{EntryView, ServerView, View};

pub(crate) use doom::{Strays, doomed};
pub(crate) use fresh::just_committed;
pub(crate) use tally::{Copies, Tally};

use crate::facts::names;
use crate::picture::logs::grid::entry_at;
use crate::state::State;

/// The marks that need more than a view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Marks {
    /// The indexes that were committed a moment ago.
    pub(crate) fresh: Range<u64>,
    /// Entries that can never commit. The same holds for all later entries of a log with one of them.
    pub(crate) doomed: Vec<EntryId>,
}

/// The words after a row, about its last entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Remark {
    /// `None` if the entry was committed a while ago, or can never commit.
    pub(crate) tally: Option<Tally>,
    pub(crate) is_doomed: bool,
    pub(crate) long: String,
    pub(crate) short: String,
}

impl Marks {
    /// Returns the marks of the displayed moment. This is too slow for every frame.
    pub(crate) fn of(state: &State) -> Self {
        Self { fresh: just_committed(state), doomed: doomed(state, &Strays::of(state)) }
    }

    /// Returns the first index of a log from which no entry can commit.
    pub(crate) fn doomed_from(&self, server: &ServerView) -> Option<u64> {
        self.doomed.iter().filter(|id| holds(server, **id)).map(|id| id.index.0).min()
    }

    /// Returns the tally above a column. It belongs to the newest leader with an entry there.
    pub(crate) fn above(&self, view: &View, index: u64) -> Option<Tally> {
        let leaders = view.servers.iter().filter(|server| is_leader(server) && entry_at(server, index).is_some());
        let leader = leaders.max_by_key(|leader| leader.term)?;
        self.tally(view, leader, entry_at(leader, index)?)
    }

    /// Returns the remark after the row of a server. Of all servers with a doomed entry, only one gets it.
    pub(crate) fn after(&self, view: &View, server: &ServerView) -> Option<Remark> {
        let last = server.log.last()?;
        let Some(first) = self.doomed_from(server) else {
            return is_leader(server).then(|| self.of_leader(view, server, last))?;
        };

        let first = entry_at(server, first)?;
        let holders = view.servers.iter().filter(|other| holds(other, first.id));
        let speaker = holders.max_by_key(|other| (is_leader(other), other.log.last().map(|last| last.id.index)))?;
        let what = match first.op {
            _ if first.id != last.id => "these entries".to_owned(),
            Some(_) if !names::is_bare(first) => names::carried(first),
            _ => "this entry".to_owned(),
        };
        (speaker.id == server.id).then(|| Remark {
            tally: None,
            is_doomed: true,
            long: format!("{what} can never commit: too many logs are newer"),
            short: "can never commit".to_owned(),
        })
    }

    /// Returns the remark about a leader's last entry. A no-op is named, or it would pass for the first write.
    fn of_leader(&self, view: &View, leader: &ServerView, last: &EntryView) -> Option<Remark> {
        let tally = self.tally(view, leader, last);
        if last.id.term != leader.term || !names::is_no_op(last) {
            return tally.map(|tally| Remark {
                long: tally.long(leader.id),
                short: tally.short(),
                tally: Some(tally),
                is_doomed: false,
            });
        }

        let progress = tally.as_ref().map_or(String::new(), |tally| format!(" ({})", tally.short()));
        let long = format!("no write: this empty entry opens term {}{progress}", leader.term);
        Some(Remark { long, short: "empty entry".to_owned(), tally, is_doomed: false })
    }

    fn tally(&self, view: &View, leader: &ServerView, entry: &EntryView) -> Option<Tally> {
        let index = entry.id.index.0;
        let is_open = !entry.committed && self.doomed_from(leader).is_none_or(|first| index < first);
        (is_open || entry.committed && self.fresh.contains(&index)).then(|| Tally::of(view, leader, entry))?
    }
}

fn is_leader(server: &ServerView) -> bool {
    server.role == Some(Role::Leader)
}

fn holds(server: &ServerView, id: EntryId) -> bool {
    entry_at(server, id.index.0).is_some_and(|entry| entry.id == id)
}

#[cfg(test)]
mod tests;
