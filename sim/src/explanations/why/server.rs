//! Explains why a server is down, paused or behind.

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, NodeId, Role};

use super::lack::lacks;
use super::look::Look;
use super::{Cause, NotSo, Thing, otherwise};
use crate::model::command::Command;
use crate::model::trace::{Record, TraceEvent};
use crate::story::count;
use crate::world::view::{ServerView, View, entry_at};

pub(super) fn down(look: &Look<'_>, server: &ServerView) -> Result<Vec<Cause>, NotSo> {
    if server.role.is_some() {
        return otherwise(format!("{} is running.", server.id));
    }
    Ok(stopped(look, server))
}

/// Explains why a server is down, and why it does not start.
pub(super) fn stopped(look: &Look<'_>, server: &ServerView) -> Vec<Cause> {
    let (id, about) = (server.id, Thing::Server(server.id));
    let ended = |record: &Record| {
        matches!(&record.what,
            TraceEvent::Crashed { server, .. }
            | TraceEvent::StartRefused { server, .. }
            | TraceEvent::StartImpossible { server, .. } if *server == id)
    };
    let Some(last) = look.landmark(&ended) else {
        return [Cause::new(format!("{id} has crashed."), about)].to_vec();
    };
    let mut causes = [look.told(&last)].to_vec();
    causes.extend(trigger(look, &last, id).map(|by| look.told(&by)));
    if let Some(corruption) = server.corruption
        && matches!(last.what, TraceEvent::Crashed { .. })
    {
        causes.push(Cause::new(format!("It does not start: {corruption}."), about));
    }
    if server.corruption.is_none() && matches!(last.what, TraceEvent::Crashed { .. }) {
        let words = format!(
            "It has not been restarted since. Its disk has {}.",
            count(look.log(server).len() as u64, "entry", "entries")
        );
        causes.push(Cause::new(words, about));
    }
    causes
}

/// Returns the command or the full disk that stopped a server.
pub(super) fn trigger(look: &Look<'_>, stop: &Record, id: NodeId) -> Option<Record> {
    let stops = |record: &Record| match &record.what {
        TraceEvent::Commanded(command) => match command {
            Command::Crash { server } | Command::Kill { server } | Command::Restart { server } => *server == id,
            Command::Wipe { server } => *server == id,
            _ => false,
        },
        TraceEvent::DiskFull { server } => *server == id,
        _ => false,
    };
    let by = look.chain(stop.id).skip(1).find(stops);
    // The chain of causes does not contain `CrashAfter`, because a later output of the server triggers the crash.
    let fused = |record: &Record| matches!(&record.what, TraceEvent::Commanded(Command::CrashAfter { server, .. }) if *server == id);
    by.or_else(|| look.landmark_before(stop.id, &fused))
}

/// Explains that a server is paused, if it is.
pub(super) fn paused(look: &Look<'_>, server: &ServerView) -> Option<Cause> {
    let id = server.id;
    let by = look.done(&|command| matches!(command, Command::Pause { server } if *server == id));
    let words = format!("{id} is paused. It will continue where it stopped.");
    server.paused.then(|| Cause::new(words, Thing::Server(id)).when(by.as_ref()))
}

/// Returns the ID of the last entry in the log, or in the snapshot if the log is empty.
pub(super) fn last_of(server: &ServerView) -> EntryId {
    server.log.last().map_or(server.base, |entry| entry.id)
}

/// Whether a server lacks entries of the latest leader, and is a member of that leader's cluster.
pub(super) fn is_behind(view: &View, server: &ServerView) -> bool {
    let leads = |other: &&ServerView| other.role == Some(Role::Leader) && other.id != server.id;
    let leader = view.servers.iter().filter(leads).max_by_key(|leader| leader.term);
    let has = |id: EntryId| id.index <= server.base.index || entry_at(server, id.index).is_some_and(|own| own.id == id);
    leader.is_some_and(|leader| {
        leader.term >= server.term
            && server.role != Some(Role::Leader)
            && leader.membership.has(server.id)
            && leader.log.iter().any(|entry| !has(entry.id))
    })
}

/// Returns the leader's first entry that a server does not have.
fn first_missing(look: &Look<'_>, leader: &ServerView, server: &ServerView) -> Option<EntryId> {
    // Both logs are ordered by index, so one pass compares them.
    let mut own = look.log(server).iter().map(|entry| entry.id);
    let mut needed = look.log(leader).iter().map(|entry| entry.id).filter(|id| id.index > server.base.index);
    needed.find(|id| own.find(|own| own.index >= id.index) != Some(*id))
}

pub(super) fn lags(look: &Look<'_>, server: &ServerView) -> Result<Vec<Cause>, NotSo> {
    let leader = look.leaders().filter(|leader| leader.id != server.id).max_by_key(|leader| leader.term);
    let Some(leader) = leader else { return otherwise("There is no leader to lag behind.") };
    let (id, leads) = (server.id, leader.id);
    if leader.term < server.term || server.role == Some(Role::Leader) {
        return otherwise(format!("{id} does not follow {leads}, the leader of term {}.", leader.term));
    }
    if !leader.membership.has(id) {
        return otherwise(format!(
            "{id} is not a member of the cluster of {leads}, the leader of term {}.",
            leader.term
        ));
    }
    let Some(missing) = first_missing(look, leader, server) else {
        return otherwise(format!("{id} has all entries of {leads}, the leader of term {}.", leader.term));
    };
    let (ours, theirs) = (last_of(server), last_of(leader));
    let behind = theirs.index.0.saturating_sub(ours.index.0);
    let words = if ours.index >= missing.index && ours.index > LogIndex::ZERO {
        format!(
            "From entry {} on, the log of {} differs from the log of {}, the leader of term {}.",
            missing.index, server.id, leader.id, leader.term
        )
    } else {
        format!(
            "The log of {} ends at {}, but the log of {}, the leader of term {}, ends at {}: {} missing.",
            server.id,
            ours.index,
            leader.id,
            leader.term,
            theirs.index,
            count(behind, "entry is", "entries are")
        )
    };
    let about = Thing::Entry { server: leader.id, index: missing.index };
    let appended = look.last_log_event(leader.id, &|event| {
        matches!(event, raftarium_core::Event::Appended { first, last }
            if (*first..=last.index).contains(&missing.index))
    });
    let mut causes = [Cause::new(words, about).when(appended.as_ref())].to_vec();
    causes.extend(lacks(look, leader, &[server.id], missing));
    if server.role.is_none() {
        causes.extend(stopped(look, server));
    }
    Ok(causes)
}
