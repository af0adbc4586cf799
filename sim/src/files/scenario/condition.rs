//! Conditions on the state of a world. Scenarios wait for them and expect them.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::Role;
use serde::{Deserialize, Serialize};

use crate::model::crdt::Tickets;
use crate::model::key::KeyOutput;
use crate::model::name::Name;
use crate::model::packet::PacketClass;
use crate::model::rule::Rule;

/// A condition that a world meets or does not meet at a certain time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Condition {
    /// All of these conditions hold.
    All(Vec<Condition>),
    /// At least one of these conditions holds.
    Any(Vec<Condition>),
    /// This condition does not hold.
    Not(Box<Condition>),
    /// This server is the leader.
    Leads(Name),
    /// The number of leaders.
    Leaders(Number),
    /// This server is running.
    Up(Name),
    /// The role of a server.
    Role {
        /// The server.
        of: Name,
        /// The role.
        is: Role,
    },
    /// The terms of servers. For servers that are down, these are the durable terms.
    Term {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The term.
        is: Number,
    },
    /// The commit indexes of servers.
    Commit {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The commit index.
        is: Number,
    },
    /// The durable parts of the servers' logs.
    Durable {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The last durable index.
        is: Number,
    },
    /// The terms of the log entries of servers.
    Log {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The terms, starting with the first entry that the log still contains.
        terms: Vec<u64>,
    },
    /// The log lengths of servers, including entries that a snapshot covers.
    LogLength {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The number of entries.
        is: Number,
    },
    /// These servers have the same log, apart from entries that one of them has compacted. By default, all servers.
    SameLogs(Vec<Name>),
    /// These servers have the same state in their state machines. By default, all servers.
    SameStates(Vec<Name>),
    /// The value of a key on servers.
    Value {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The key.
        key: String,
        /// The value. `None` if the key has no value.
        is: Option<String>,
    },
    /// The beginning of a server's log, after its snapshot.
    Base {
        /// The server.
        of: Name,
        /// The last index that the snapshot covers.
        is: Number,
    },
    /// The membership of the cluster, as running servers know it.
    Members {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The voters.
        voters: Vec<Name>,
        /// The outgoing voters of a joint membership.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        outgoing: Vec<Name>,
        /// The learners.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        learners: Vec<Name>,
    },
    /// The servers that have granted their vote to a candidate in a term, over the whole run. The candidate's own vote
    /// does not count.
    Granted {
        /// The candidate.
        to: Name,
        /// The term.
        term: u64,
        /// The exact set of servers.
        by: Vec<Name>,
    },
    /// The servers that have refused their vote to a candidate in a term, over the whole run.
    Refused {
        /// The candidate.
        to: Name,
        /// The candidate's term.
        term: u64,
        /// The exact set of servers.
        by: Vec<Name>,
    },
    /// The terms in which a server became leader, over the whole run.
    Led {
        /// The server.
        of: Name,
        /// The exact list of terms.
        terms: Vec<u64>,
    },
    /// The number of times that an event happened.
    Count {
        /// The kind of event.
        what: EventKind,
        /// The server. By default, any server.
        #[serde(default)]
        of: Option<Name>,
        /// The name of the step from which to count. By default, from the beginning.
        #[serde(default)]
        since: Option<String>,
        /// The number of events.
        is: Number,
    },
    /// The number of packets that have arrived.
    Delivered {
        /// The kind of packet.
        kind: PacketClass,
        /// The sender. By default, any.
        #[serde(default)]
        from: Option<Name>,
        /// The receiver. By default, any.
        #[serde(default)]
        to: Option<Name>,
        /// The name of the step from which to count. By default, from the beginning.
        #[serde(default)]
        since: Option<String>,
        /// The number of packets.
        is: Number,
    },
    /// Such a packet is in flight.
    UnderWay(Packets),
    /// The outcome of a request, as far as the client knows.
    Request {
        /// The number of the request. 1 is the first request of the run.
        number: u32,
        /// The outcome.
        is: Fate,
        /// The result. By default, any.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        result: Option<Output>,
        /// The number of times that the client sent the request. By default, any.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        tries: Option<Number>,
        /// The last server that the client asked. By default, any.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        server: Option<Name>,
    },
    /// The number of open client sessions, as running servers know it.
    Sessions {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The number of sessions.
        is: Number,
    },
    /// The number of unsold tickets, as servers know it without asking others.
    Tickets {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The way of counting.
        from: Tickets,
        /// The number of tickets. It is negative if too many were sold.
        left: i64,
    },
    /// The value of a key in the map beside Raft.
    MergedValue {
        /// The servers. By default, all.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        of: Vec<Name>,
        /// The key.
        key: String,
        /// The value. `None` if the key has no value.
        is: Option<String>,
    },
    /// These servers have the same data beside Raft. By default, all servers.
    Merged(Vec<Name>),
    /// Only heartbeats and append replies are in flight, and no disk is writing.
    Quiet,
    /// Exactly these rules have been broken.
    Broken(Vec<Rule>),
}

/// A number or a range of numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged, expecting = "a number, or {\"at_least\": …}, {\"at_most\": …} or both")]
pub enum Number {
    /// Exactly this number.
    Exactly(u64),
    /// Any number in this range.
    Range(Range),
}

/// A range of numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Range {
    /// The minimum.
    #[serde(default)]
    pub at_least: u64,
    /// The maximum.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_most: Option<u64>,
}

impl Number {
    /// Whether `number` matches.
    #[must_use]
    pub fn has(self, number: u64) -> bool {
        match self {
            Self::Exactly(wanted) => number == wanted,
            Self::Range(Range { at_least, at_most }) => {
                number >= at_least && at_most.is_none_or(|at_most| number <= at_most)
            }
        }
    }
}

/// A pattern for packets. With both ends given, it matches packets between two servers. A missing end also matches
/// clients.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Packets {
    /// The kind of packet.
    pub kind: PacketClass,
    /// The sender. By default, any.
    #[serde(default)]
    pub from: Option<Name>,
    /// The receiver. By default, any.
    #[serde(default)]
    pub to: Option<Name>,
}

/// A kind of event on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EventKind {
    /// The server became a candidate.
    ElectionStarted,
    /// The server started a pre-vote.
    PreVoteStarted,
    /// The server became leader.
    BecameLeader,
    /// The server gave up being a leader or a candidate.
    SteppedDown,
    /// The server learned of a higher term.
    TermAdvanced,
    /// The server granted a vote.
    VoteGranted,
    /// The server refused a vote.
    VoteRefused,
    /// The server ignored a vote request, because it hears from a leader.
    VoteIgnored,
    /// The server refused entries.
    AppendRefused,
    /// The server truncated its log.
    Truncated,
    /// The server installed a snapshot.
    SnapshotInstalled,
    /// The server crashed.
    Crashed,
    /// The leader started a leadership transfer.
    TransferStarted,
    /// The leader gave up a leadership transfer.
    TransferEnded,
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Output {
    /// A put or a delete was executed.
    Done,
    /// The value that a get or a read returned, or null if there was none.
    Value(Option<String>),
    /// Whether a compare-and-set found the expected value.
    Swapped(bool),
    /// The sum after an increment.
    Number(i64),
    /// An increment failed: the value is not a number, or the sum would be too large.
    NotANumber,
}

impl From<&KeyOutput> for Output {
    fn from(output: &KeyOutput) -> Self {
        match output {
            KeyOutput::Done => Self::Done,
            KeyOutput::Value(value) => Self::Value(value.clone()),
            KeyOutput::Swapped(swapped) => Self::Swapped(*swapped),
            KeyOutput::Number(number) => Self::Number(*number),
            KeyOutput::NotANumber => Self::NotANumber,
        }
    }
}

/// The outcome of a request, as far as the client knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    /// The client is waiting for an answer.
    Waiting,
    /// The client got no answer in time.
    Unknown,
    /// The request was executed.
    Done,
    /// Another entry was committed in its place.
    Superseded,
    /// The request was not executed and never will be. For example, the server was not the leader, was busy, or could
    /// not confirm a read.
    Refused,
    /// The client's session had ended. The request may or may not have been executed.
    SessionEnded,
}

impl Condition {
    /// Returns the name of a step that this condition counts from, if `known` does not contain it.
    pub(super) fn unknown_step(&self, known: &[&String]) -> Option<&str> {
        match self {
            Self::All(conditions) | Self::Any(conditions) => {
                conditions.iter().find_map(|condition| condition.unknown_step(known))
            }
            Self::Not(condition) => condition.unknown_step(known),
            Self::Count { since, .. } | Self::Delivered { since, .. } => {
                since.as_ref().filter(|name| !known.contains(name)).map(String::as_str)
            }
            _ => None,
        }
    }
}
