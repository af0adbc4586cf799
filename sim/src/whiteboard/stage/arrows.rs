//! The messages of a step that matter, as arrows of a sequence diagram.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raftarium_core::{AppendReply, Body, Message, NodeId};

use super::Waiting;
use crate::explanations::figure;
use crate::model::address::position;
use crate::model::order::Order;
use crate::outlook::log::Log;
use crate::whiteboard::board::id_of;

/// An arrow already shows the sender, and the whiteboard uses neither parts of snapshots nor hints.
const HIDDEN_FIELDS: [&str; 5] = ["leaderId", "candidateId", "offset", "data", "may match up to"];

/// A message in a sequence diagram.
#[derive(Clone, Debug)]
pub(crate) struct Arrow {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) call: Call,
    pub(crate) is_reply: bool,
    pub(crate) is_lost: bool,
}

/// A message under the names of the paper. It displays as `RequestVote (term 2, lastLogIndex 1, lastLogTerm 1)`.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub(crate) name: &'static str,
    /// Each field with its value, such as `term 2`.
    pub(crate) fields: Vec<String>,
}

impl Call {
    pub(crate) fn of(message: &Message) -> Self {
        let Some(figure) = figure::describe(message) else {
            return Self { name: message.body.name(), fields: Vec::from([format!("term {}", message.term)]) };
        };

        let is_heartbeat = matches!(&message.body, Body::AppendRequest(request) if request.entries.is_empty());
        let mut fields = Vec::new();
        for (name, value) in figure.fields {
            if name == "entries" && is_heartbeat {
                fields.push("entries none".into());
            } else if !HIDDEN_FIELDS.contains(&name) {
                fields.push(format!("{name} {value}"));
            }
        }
        Self { name: figure.name, fields }
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({})", self.name, self.fields.join(", "))
    }
}

impl Arrow {
    pub(super) fn of(message: &Message) -> Option<Self> {
        let is_reply = matches!(message.body, Body::VoteReply(_) | Body::AppendReply(_) | Body::SnapshotReply(_));
        figure::describe(message).map(|_| Self {
            from: message.from,
            to: message.to,
            call: Call::of(message),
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
    entries.order_by_key(|entry| entry.id.index);
    entries.dedup_by_key(|entry| entry.id);

    let prev = leader.prefix(entries.first()?.id.index.prev()).last();
    let request = raftarium_core::AppendRequest { prev, entries, ..sent.clone().next_back()?.clone() };
    Some(Message { body: Body::AppendRequest(request), ..Message::clone(requests.last()?) })
}
