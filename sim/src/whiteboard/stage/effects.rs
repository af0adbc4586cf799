//! Tells the effects of a step: as sentences, and as the messages that matter.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{AppendReply, Body, EntryId, Message, NodeId};

use super::Waiting;
use crate::model::address::position;
use crate::model::text::{list, subject};
use crate::outlook::log::Log;
use crate::whiteboard::answer::{Cell, Role, State};
use crate::whiteboard::board::id_of;
use crate::words::figure;

#[derive(Clone, Debug, Default)]
pub(crate) struct Report {
    pub(crate) sentences: Vec<String>,
    pub(crate) arrows: Vec<Arrow>,
    /// A sentence that follows the changes of the servers.
    pub(super) remark: Option<String>,
    /// Whether the sentences name all changes of the servers.
    pub(super) is_complete: bool,
}

/// A message in a sequence diagram.
#[derive(Clone, Debug)]
pub(crate) struct Arrow {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) text: String,
    pub(crate) is_reply: bool,
    pub(crate) is_lost: bool,
}

/// Returns the name of a message with its fields: `RequestVote (term 2, lastLogIndex 1, lastLogTerm 1)`.
pub(crate) fn call(message: &Message) -> String {
    let Some(figure) = figure::describe(message) else { return message.body.name().into() };
    let is_shown =
        |(name, _): &&(&str, String)| !["leaderId", "candidateId", "offset", "data", "may match up to"].contains(name);
    let fields = figure.fields.iter().filter(is_shown).map(|(name, value)| format!("{name} {value}"));
    format!("{} ({})", figure.name, Vec::from_iter(fields).join(", ").replace("none: a heartbeat", "none"))
}

impl Arrow {
    pub(super) fn of(message: &Message) -> Option<Self> {
        let is_reply = matches!(message.body, Body::VoteReply(_) | Body::AppendReply(_) | Body::SnapshotReply(_));
        figure::describe(message).map(|_| Self {
            from: message.from,
            to: message.to,
            text: call(message),
            is_reply,
            is_lost: false,
        })
    }

    /// Returns, for each follower, one request with all its new entries, and its last reply. `before` has the earlier logs.
    pub(super) fn of_replication(delivered: &[Waiting], before: &[Log]) -> Vec<Self> {
        let messages = || delivered.iter().map(|waiting| &waiting.message);
        let mut arrows = Vec::new();
        for (follower, log) in (0..).map(id_of).zip(before) {
            let is_reply =
                |message: &&Message| message.from == follower && matches!(message.body, Body::AppendReply(_));
            let accepts = |message: &&Message| matches!(message.body, Body::AppendReply(AppendReply::Accepted { .. }));
            let Some(reply) = messages().filter(is_reply).rfind(accepts).or(messages().rfind(is_reply)) else {
                continue;
            };

            let requests = Vec::from_iter(messages().filter(|message| message.to == follower));
            let snapshot = requests.iter().copied().rfind(|message| matches!(message.body, Body::SnapshotChunk(_)));
            let entries = joined(&requests, log, &before[position(reply.to)], reply);
            let only = requests.last().copied().filter(|_| snapshot.is_none() && entries.is_none());
            arrows.extend([snapshot, entries.as_ref(), only, Some(reply)].into_iter().flatten().filter_map(Self::of));
        }
        arrows
    }
}

/// Joins the requests whose entries were new to a follower, and which it has accepted.
fn joined(requests: &[&Message], follower: &Log, leader: &Log, reply: &Message) -> Option<Message> {
    let Body::AppendReply(AppendReply::Accepted { matched, .. }) = reply.body else { return None };
    let sent = requests
        .iter()
        .filter_map(|message| if let Body::AppendRequest(request) = &message.body { Some(request) } else { None });
    let mut entries = Vec::from_iter(sent.clone().flat_map(|request| request.entries.iter().cloned()));
    entries.retain(|entry| entry.id.index <= matched && !follower.contains(entry.id));
    entries.sort_by_key(|entry| entry.id.index);
    entries.dedup_by_key(|entry| entry.id);

    let prev = leader.prefix(entries.first()?.id.index.prev()).last();
    let request = raftarium_core::AppendRequest { prev, entries, ..sent.clone().next_back()?.clone() };
    Some(Message { body: Body::AppendRequest(request), ..Message::clone(requests.last()?) })
}

fn id(cell: &Cell) -> EntryId {
    EntryId::new(cell.index, cell.term)
}

/// Returns `entry 2 of term 3`, or `entries 2 to 4 (terms 3 and 5)`.
fn span(cells: &[Cell]) -> String {
    let mut terms = Vec::from_iter(cells.iter().map(|cell| cell.term));
    terms.dedup();
    let terms = if terms.len() == 1 { format!("of term {}", terms[0]) } else { format!("(terms {})", list(&terms)) };
    match cells {
        [] => String::new(),
        [only] => format!("entry {} {terms}", only.index),
        [first, second] => format!("entries {} and {} {terms}", first.index, second.index),
        [first, .., last] => format!("entries {} to {} {terms}", first.index, last.index),
    }
}

/// Only with intact disks does the loss of an entry prove that it was never committed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Disks {
    Intact,
    OneWasLost,
}

/// A change that several servers can share.
#[derive(PartialEq, Eq)]
struct Change {
    /// The verb without its `s`.
    verb: &'static str,
    rest: String,
}

/// Describes the changes of logs, leaders and commit indexes.
pub(super) fn changes(before: &[State], after: &[State], disks: Disks) -> Vec<String> {
    let mut shared: Vec<(Change, Vec<NodeId>)> = Vec::new();
    for (server, (old, new)) in (0..).map(id_of).zip(before.iter().zip(after)) {
        for change in [term_change(old, new), log_change(old, new)].into_iter().flatten() {
            match shared.iter_mut().find(|(known, _)| *known == change) {
                Some((_, servers)) => servers.push(server),
                None => shared.push((change, Vec::from([server]))),
            }
        }
    }

    let told = |(change, servers): &(Change, Vec<NodeId>)| {
        format!("{} {}.", subject(servers, &format!("{}s", change.verb), change.verb), change.rest)
    };
    let commits =
        (0..).map(id_of).zip(before.iter().zip(after)).filter_map(|(server, (old, new))| commit(server, old, new));
    shared.iter().map(told).chain(commits).chain(losses(before, after, disks)).collect()
}

fn log_change(old: &State, new: &State) -> Option<Change> {
    let agreed = old.log.iter().zip(&new.log).take_while(|(old, new)| id(old) == id(new)).count();
    match (&old.log[agreed..], &new.log[agreed..]) {
        (_, []) => None,
        ([], added) => {
            Some(Change { verb: if new.role == Role::Leader { "create" } else { "append" }, rest: span(added) })
        }
        (lost, added) => Some(Change { verb: "replace", rest: format!("{} by {} (§5.3)", span(lost), span(added)) }),
    }
}

fn term_change(old: &State, new: &State) -> Option<Change> {
    let end = if old.role == Role::Leader {
        format!(", which ends the leadership of term {} (§5.1)", old.term)
    } else {
        String::new()
    };
    (new.term > old.term && new.role == Role::Follower)
        .then(|| Change { verb: "learn", rest: format!("of term {}{end}", new.term) })
}

fn commit(server: NodeId, old: &State, new: &State) -> Option<String> {
    let last = new
        .log
        .iter()
        .find(|cell| cell.index == new.commit)
        .filter(|_| new.role == Role::Leader && new.commit > old.commit)?;
    Some(format!(
        "{server} commits up to index {}: that entry is of its own term, and a majority has it (§5.4.2).",
        last.index
    ))
}

/// Names the entries whose last copy is gone.
fn losses(before: &[State], after: &[State], disks: Disks) -> Vec<String> {
    let survives =
        |cell: &&Cell| after.iter().any(|state| state.log.get(cell.index.0 as usize - 1).map(id) == Some(id(cell)));
    let all = Vec::from_iter(before.iter().map(|state| &state.log[state.log.iter().take_while(survives).count()..]));
    let is_part = |lost: &[Cell]| {
        all.iter()
            .any(|other| other.len() > lost.len() && other.iter().map(id).take(lost.len()).eq(lost.iter().map(id)))
    };

    let mut sentences: Vec<String> = Vec::new();
    for lost in all.iter().filter(|lost| !is_part(lost)) {
        let Some(first) = lost.first() else { continue };

        let remark = if first.is_committed {
            ""
        } else if disks == Disks::OneWasLost {
            " After the loss of a disk, this can happen to committed entries, too."
        } else if lost.len() == 1 {
            " It was never committed."
        } else {
            " They were never committed."
        };
        let sentence = format!("No server has {} any more.{remark}", span(lost));
        sentences.extend((!sentences.contains(&sentence)).then_some(sentence));
    }
    sentences
}
