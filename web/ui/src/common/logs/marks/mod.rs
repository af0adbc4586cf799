//! The marks of the logs that need more than a view: arrivals, the moment of a commit, fates and harm.
//!
//! All marks follow from the run and the displayed moment, so they are the same after a pause or a jump in time.

mod fates;
mod fresh;
mod repairs;

use std::ops::Range;

use raftarium_sim::core::{EntryId, Membership, Role};
use raftarium_sim::levels::entry_at;
use raftarium_sim::notation::{Data, Harm, Remark, cluster};
use raftarium_sim::story::repair::Repair;
use raftarium_sim::{EntryView, ServerView, View, World};

pub(crate) use self::fates::{Candidates, Fates};
pub(crate) use self::fresh::{Arrival, just_arrived, just_committed};
use crate::common::staging::Staging;
use crate::facts::names;
use crate::state::State;

/// The marks of the displayed moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Marks {
    /// The indexes that were committed a moment ago.
    pub(crate) fresh: Range<u64>,
    pub(crate) arrivals: Vec<Arrival>,
    pub(crate) fates: Fates,
    pub(crate) harm: Option<Harm>,
    /// The members before the first change, if they are known.
    pub(crate) founders: Option<Membership>,
    /// The data of each server. A recording has none.
    pub(crate) data: Vec<Data>,
    pub(crate) repairs: Vec<Repair>,
}

impl Marks {
    /// Returns the marks of the displayed moment. This is too slow for every frame.
    pub(crate) fn of(state: &State) -> Self {
        Self::with_fates(state, Fates::of(state, &Candidates::of(state)))
    }

    /// Adds the other marks to `fates`, which take the most time.
    pub(super) fn with_fates(state: &State, fates: Fates) -> Self {
        Self {
            fresh: just_committed(state),
            arrivals: just_arrived(state),
            fates,
            harm: Harm::of(&state.run.view, &state.run.all_records()),
            founders: founders(state),
            data: data(state),
            repairs: repairs::shown(state),
        }
    }

    /// Returns the remark about the end of a server's log. A no-op is explained, or it would pass for the first write.
    pub(crate) fn after(&self, view: &View, server: &ServerView) -> Option<Remark> {
        if let Some(first) = self.fates.doomed_from(server) {
            return about_doom(view, server, entry_at(server, first)?);
        }

        let last = server.log.last()?;
        let opens_term = is_leader(server) && last.id.term == server.term && names::is_no_op(last);
        let opens = opens_term.then(|| format!("opens term {}", server.term))?;
        Some(remark(format!("an empty entry that {opens}"), &opens))
    }
}

/// Returns the data of each server. In a lesson, a change is news only in its own beat.
fn data(state: &State) -> Vec<Data> {
    let (servers, told) = (&state.run.view.servers, Staging::of(state).beat.map(|beat| beat.from));
    state.run.with_world(|world| servers.iter().filter_map(|server| Data::of(world, server.id, told)).collect())
}

/// Returns the members at the start. `None` for a recording, and if the servers begin with different members.
fn founders(state: &State) -> Option<Membership> {
    if state.run.with_world(World::is_recorded) {
        return None;
    }

    cluster::founders(&state.run.setup)
}

/// Returns the remark about the doomed entries from `first` on. Of all servers that have them, only one gets it.
fn about_doom(view: &View, server: &ServerView, first: &EntryView) -> Option<Remark> {
    let holders = view.servers.iter().filter(|other| holds(other, first.id));
    let speaker = holders.max_by_key(|other| (is_leader(other), other.log.last().map(|last| last.id.index)))?;
    if speaker.id != server.id {
        return None;
    }

    let subject = match &first.op {
        _ if first.id != server.log.last()?.id => "these entries".to_owned(),
        Some(_) if !first.is_bare() => names::carried(first),
        _ => "this entry".to_owned(),
    };
    Some(remark(format!("{subject} can never commit"), "doomed"))
}

fn remark(text: String, abridged: &str) -> Remark {
    Remark { text, abridged: Some(abridged.to_owned()), is_result: false }
}

fn is_leader(server: &ServerView) -> bool {
    server.role == Some(Role::Leader)
}

fn holds(server: &ServerView, id: EntryId) -> bool {
    entry_at(server, id.index).is_some_and(|entry| entry.id == id)
}

#[cfg(test)]
mod tests;
