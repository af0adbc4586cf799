//! Figure 2 or 13 of the paper for one message: its fields, and the receiver's rules with the real values in them.
//!
//! A copy of the receiver's node handles the message, and its events say which rule has decided.

mod call;
mod replies;
mod requests;

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};
use core::time::Duration;

use raftarium_core::{AppendReply, Ballot, Body, Entry, Instant, Message, Node, Rejection};

use self::call::Call;
use crate::model::naming::Naming;
use crate::model::packet::PacketId;
use crate::model::reason::Reason;
use crate::model::trace::{Record, TraceEvent};
use crate::timeline::Timeline;
use crate::world::World;
use crate::world::view::PacketView;

/// The longest time that a reply waits for the disk, before the search for it ends.
const REPLY_WITHIN: Duration = Duration::from_secs(2);

/// A message under the names of the paper.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Figure {
    /// The name of the call, such as `AppendEntries`.
    pub name: &'static str,
    /// The names and values of its fields.
    pub fields: Vec<(&'static str, String)>,
    /// The receiver's rules, in their order. Empty until the message has arrived.
    pub rules: Vec<Ruling>,
    /// The reply, if the receiver sends one.
    pub reply: Option<PacketView>,
    /// The figure of the paper that describes the call, such as `Figure 2`.
    pub source: &'static str,
}

/// A rule of the receiver.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Ruling {
    /// The rule as a question, such as "Is the term current?".
    pub asks: &'static str,
    /// The answer, with the real values. `None` if an earlier rule has ended the call.
    pub finds: Option<String>,
    /// Whether this rule has decided the outcome.
    pub decides: bool,
    /// The compared values that `finds` states.
    pub reason: Option<Reason>,
    /// Whether the receiver breaks this rule on purpose.
    pub is_off: bool,
}

impl Ruling {
    const fn unanswered(asks: &'static str) -> Self {
        Self { asks, finds: None, decides: false, reason: None, is_off: false }
    }
}

/// Describes a packet at the current moment. `None` if it is no call of the paper, or is neither in flight nor delivered.
#[must_use]
pub fn figure(timeline: &Timeline, packet: PacketId) -> Option<Figure> {
    if let Some(message) = timeline.world().message(packet) {
        return describe(message);
    }
    let is_it = |record: &&Record| matches!(record.what, TraceEvent::Delivered { packet: id, .. } if id == packet);
    let arrival = timeline.records().iter().rev().find(is_it)?;
    let world = timeline.world_before(arrival.id)?;
    let message = world.message(packet)?;
    let (mut node, now) = receiver(&world, message, arrival.at)?;

    // A server that resumes takes all waiting inputs in one step.
    for earlier in timeline.recall(world.record_count()..arrival.id.0) {
        repeat(&mut node, now, &world, &earlier);
    }

    let (mut figure, reply) = judge(&node, now, message, Naming::IDS)?;
    figure.reply = reply.and_then(|reply| sent_after(timeline, arrival, &reply));
    Some(figure)
}

/// Describes a message with the rules of its receiver, as if it arrived at `at`. Also returns the reply.
pub(crate) fn on_arrival(
    world: &World,
    message: &Message,
    at: Instant,
    names: Naming<'_>,
) -> Option<(Figure, Option<Message>)> {
    let (node, now) = receiver(world, message, at)?;
    judge(&node, now, message, names)
}

/// Returns a copy of the receiver's node without pending outputs, and the reading of its clock at `at`.
fn receiver(world: &World, message: &Message, at: Instant) -> Option<(Node, Instant)> {
    let server = world.servers().iter().find(|server| server.id == message.to)?;
    let mut node = server.node()?.clone();
    while node.poll().is_some() {}
    Some((node, server.time(at)))
}

/// Gives a node the input in a record. The original node has already refused the same invalid inputs.
fn repeat(node: &mut Node, now: Instant, world: &World, record: &Record) {
    match record.what {
        _ if record.what.server() != Some(node.id()) => {}
        TraceEvent::Delivered { packet, .. } => _ = world.message(packet).map(|it| node.receive(now, it.clone())),
        TraceEvent::WriteDurable { write, .. } => _ = node.persisted(now, write),
        TraceEvent::TimerFired { .. } => node.wake(now),
        _ => {}
    }
    while node.poll().is_some() {}
}

/// Describes a message with the rules of a node that has no pending outputs. Also returns the reply.
pub(crate) fn judge(
    before: &Node,
    now: Instant,
    message: &Message,
    names: Naming<'_>,
) -> Option<(Figure, Option<Message>)> {
    let figure = describe(message)?;
    let (rules, reply) = match Call::make(before, now, message, names) {
        Ok(call) => (call.rulings(), call.reply),
        Err(rejection) => {
            // Of the rejections that name a server, only this one can meet a message that a real server has sent here.
            let why = match rejection {
                Rejection::SecondLeader { term, other } => {
                    format!("{} claims to be the leader of term {term}, but this server is", names.of(other))
                }
                _ => rejection.to_string(),
            };
            let rule = Ruling::unanswered("Is the message valid?");
            (vec![Ruling { finds: Some(format!("No: {why}.")), decides: true, ..rule }], None)
        }
    };
    Some((Figure { rules, ..figure }, reply))
}

/// Finds the packet with `message`. It can leave after the current moment.
fn sent_after(timeline: &Timeline, arrival: &Record, message: &Message) -> Option<PacketView> {
    let mut found = None;
    timeline.replay_from(arrival.id, |world: &World, fresh| {
        let mut sent = fresh.iter().filter(|record| record.id > arrival.id).filter_map(|record| match record.what {
            TraceEvent::Sent { packet, .. } => Some(packet),
            _ => None,
        });
        let id = sent.find(|id| world.message(*id) == Some(message));
        found = id.and_then(|id| world.packets().find(|packet| packet.id == id));
        id.is_none() && world.now() < arrival.at + REPLY_WITHIN
    });
    found
}

/// Returns the name and the fields of a message. `None` if it is no call of the paper.
pub(crate) fn describe(message: &Message) -> Option<Figure> {
    let field = |name, value: &dyn ToString| (name, value.to_string());
    let (name, own) = match &message.body {
        Body::AppendRequest(request) => (
            "AppendEntries",
            vec![
                field("leaderId", &message.from),
                field("prevLogIndex", &request.prev.index),
                field("prevLogTerm", &request.prev.term),
                field("entries", &entries(&request.entries)),
                field("leaderCommit", &request.commit),
            ],
        ),
        Body::AppendReply(AppendReply::Accepted { matched, .. }) => {
            ("AppendEntries reply", vec![field("success", &true), field("matches up to", matched)])
        }
        Body::AppendReply(AppendReply::Rejected { hint, .. }) => {
            ("AppendEntries reply", vec![field("success", &false), field("may match up to", &hint.index)])
        }
        Body::VoteRequest(request) => (
            if request.ballot == Ballot::PreVote { "RequestVote, as a pre-vote" } else { "RequestVote" },
            vec![
                field("candidateId", &message.from),
                field("lastLogIndex", &request.last.index),
                field("lastLogTerm", &request.last.term),
            ],
        ),
        Body::VoteReply(reply) => (
            if reply.pre_vote { "RequestVote reply, as a pre-vote" } else { "RequestVote reply" },
            vec![field("voteGranted", &reply.granted)],
        ),
        Body::SnapshotReply(reply) => (
            "InstallSnapshot reply",
            vec![
                field("lastIncludedIndex", &reply.last.index),
                field("received", &format!("{} bytes", reply.received)),
            ],
        ),
        Body::SnapshotChunk(chunk) => (
            "InstallSnapshot",
            vec![
                field("leaderId", &message.from),
                field("lastIncludedIndex", &chunk.last.index),
                field("lastIncludedTerm", &chunk.last.term),
                field("offset", &chunk.offset),
                field("data", &format!("{} bytes", chunk.data.len())),
                field("done", &chunk.done),
            ],
        ),
        _ => return None,
    };
    let fields = [field("term", &message.term)].into_iter().chain(own).collect();
    let is_snapshot = matches!(message.body, Body::SnapshotChunk(_) | Body::SnapshotReply(_));
    let source = if is_snapshot { "Figure 13" } else { "Figure 2" };
    Some(Figure { name, source, fields, rules: Vec::new(), reply: None })
}

fn entries(entries: &[Entry]) -> String {
    match entries {
        [] => "none: a heartbeat".to_string(),
        [only] => only.id.to_string(),
        [first, .., last] => format!("{} to {}", first.id, last.id),
    }
}
