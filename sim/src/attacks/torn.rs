//! The receipt of a client, and the ways in which the cluster breaks its promise.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{EntryId, Role};

use super::receipts::has_write;
use crate::model::op::Op;
use crate::model::request::{Answer, Request, RequestStatus};
use crate::model::rule::Rule;
use crate::model::text::list;
use crate::world::view::{EntryView, ServerView, View};

/// A broken promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Torn {
    /// The damage, in one or two sentences.
    pub says: String,
    /// The confirmed write that is lost, such as `x=3`. `None` if something else went wrong.
    pub lost: Option<String>,
}

/// Returns the entries of a server that write data, newest first.
fn writes(server: &ServerView) -> impl Iterator<Item = &EntryView> {
    server.log.iter().rev().filter(|entry| entry.op.as_ref().is_some_and(is_write))
}

const fn is_write(op: &Op) -> bool {
    matches!(op, Op::Put { .. } | Op::Increment { .. } | Op::Delete { .. } | Op::CompareAndSet { .. })
}

/// Returns the confirmed writes with their entries, newest first.
pub(super) fn confirmed(view: &View) -> impl Iterator<Item = (&Request, EntryId)> {
    view.requests.iter().rev().filter_map(|request| match &request.status {
        RequestStatus::Answered { answer: Answer::Committed { entry, .. }, .. } if is_write(&request.op) => {
            Some((request, *entry))
        }
        _ => None,
    })
}

/// Returns the newest write that a client knows to be confirmed.
pub(super) fn receipt(view: &View) -> Option<&Request> {
    confirmed(view).map(|(request, _)| request).next()
}

/// Describes the newest confirmed write, such as `x=3`. If a client counts, this is the value that it expects.
#[must_use]
pub fn promise(view: &View) -> Option<String> {
    let newest = &receipt(view)?.op;
    let Op::Increment { key, .. } = newest else { return Some(newest.to_string()) };
    let parts = confirmed(view).filter_map(|(request, _)| match &request.op {
        Op::Increment { key: other, by } if other == key => Some(*by),
        _ => None,
    });
    Some(format!("{key}={}", parts.sum::<i64>()))
}

/// Describes the newest write in the log of a server, or the value of a counter. Empty without a write.
#[must_use]
pub fn holds(server: &ServerView) -> String {
    match writes(server).next().and_then(|entry| entry.op.as_ref()) {
        Some(Op::Increment { key, .. }) => {
            let value = server.state.iter().find(|pair| pair.key == *key).map_or("0", |pair| &pair.value);
            format!("{key}={value}")
        }
        Some(op) => op.to_string(),
        None => String::new(),
    }
}

/// Whether a client knows that this write is confirmed.
#[must_use]
pub fn is_confirmed(view: &View, write: &str) -> bool {
    confirmed(view).any(|(request, _)| request.op.to_string() == write)
}

/// Returns the first broken promise: a lost write, two leaders of one term, or wrong data.
#[must_use]
pub fn torn(view: &View) -> Option<Torn> {
    lost(view).or_else(|| broken(view))
}

/// Finds a leader that misses a confirmed write. If there are two, the one that reaches more servers comes first.
fn forgetful_leader(view: &View) -> Option<&ServerView> {
    let reaches = |leader: &&ServerView| {
        let is_cut = |other: &ServerView| view.cuts.iter().any(|cut| (cut.from, cut.to) == (leader.id, other.id));
        view.servers.iter().filter(|other| other.role.is_some() && !is_cut(other)).count()
    };
    let leaders = || view.servers.iter().filter(|server| server.role == Some(Role::Leader));
    let first = leaders().max_by_key(|leader| (reaches(leader), leader.term));
    first.into_iter().chain(leaders()).find(|leader| misses(view, leader).next().is_some())
}

fn lost(view: &View) -> Option<Torn> {
    let leader = forgetful_leader(view)?;
    let (id, write) = (leader.id, misses(view, leader).next()?.0.op.to_string());
    let says = format!("{id} leads now, and its log has no {write}. The client was told that {write} is safe.");
    Some(Torn { says, lost: Some(write) })
}

/// Returns the entries of the confirmed writes that a leader misses.
pub(super) fn lost_entries(view: &View) -> Vec<EntryId> {
    forgetful_leader(view).into_iter().flat_map(|leader| misses(view, leader)).map(|(_, entry)| entry).collect()
}

/// Returns the confirmed writes that a leader does not have, newest first. It will remove them from all logs.
///
/// A leader of an earlier term may miss newer writes, as long as it does not commit others in their place. It steps down
/// when it learns about the newer term.
fn misses<'a>(view: &'a View, leader: &'a ServerView) -> impl Iterator<Item = (&'a Request, EntryId)> {
    let is_newest = view.servers.iter().all(|server| server.term <= leader.term);
    let replaces = move |entry: EntryId| is_newest || entry.index <= leader.commit;
    // Earlier entries are in the snapshot.
    let has = |entry: EntryId, op: &Op| entry.index <= leader.base.index || has_write(leader, entry, op);
    confirmed(view).filter(move |(request, entry)| replaces(*entry) && !has(*entry, &request.op))
}

/// Names two different writes that two servers have applied in the same place of their logs.
fn disagreement(view: &View) -> Option<String> {
    let applied = |server: &ServerView| {
        let entries = server.log.iter().filter(|entry| entry.applied);
        entries.filter_map(|entry| Some((entry.id, entry.op.as_ref()?.to_string()))).collect::<Vec<_>>()
    };
    let all: Vec<_> = view.servers.iter().map(|server| (server.id, applied(server))).collect();
    all.iter().enumerate().find_map(|(at, (one, first))| {
        all[at + 1..].iter().find_map(|(other, second)| {
            let differs = |mine: &(EntryId, String)| {
                let theirs = second.iter().find(|theirs| theirs.0.index == mine.0.index && theirs.0 != mine.0)?;
                Some((mine.1.clone(), theirs.1.clone()))
            };
            let (mine, theirs) = first.iter().find_map(differs)?;
            Some(format!("{one} has {mine} where {other} has {theirs}. Both say that their write is saved."))
        })
    })
}

/// Finds a broken rule that people can notice.
fn broken(view: &View) -> Option<Torn> {
    let matters = |rule: &Rule| {
        matches!(
            rule,
            Rule::ElectionSafety
                | Rule::StateMachineSafety
                | Rule::EqualStates
                | Rule::Linearizability
                | Rule::ExactlyOnce
        )
    };
    let found = view.violations.iter().find(|violation| matters(&violation.rule))?;
    let mut servers = found.servers.clone();
    servers.dedup();
    let names = list(&servers);
    let says = match found.rule {
        Rule::ElectionSafety => {
            format!("{names} were both elected in the same term. Each of them commits other writes.")
        }
        Rule::StateMachineSafety | Rule::EqualStates if servers.len() == 1 => {
            format!("{names} has replaced a saved write with another one, after a restart.")
        }
        Rule::StateMachineSafety | Rule::EqualStates => {
            disagreement(view).unwrap_or_else(|| format!("{names} have committed different writes in the same place."))
        }
        Rule::ExactlyOnce => {
            "The client got no answer, and sent its request again. The servers have carried it out twice.".to_string()
        }
        _ => "A client got an answer that a single copy of the data could not have given.".to_string(),
    };
    Some(Torn { says, lost: None })
}
