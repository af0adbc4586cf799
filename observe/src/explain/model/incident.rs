//! One outage with its causes, as the report gives it.

use serde::{Deserialize, Serialize};

use crate::explain::model::answer::{Certainty, Code};
use crate::explain::model::quote::Quote;
use crate::explain::model::step::Step;
use crate::moment::{Duration, Moment};

/// Writes that fail for this long are an outage. Outages with a shorter pause are one.
pub(crate) const LASTING: Duration = Duration::seconds(3);

/// A time in which the cluster was in trouble.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Incident {
    /// The harm for clients.
    pub effect: Effect,
    /// The harm and its length: `No leader for 5.1 to 12.8 s`.
    pub headline: String,
    /// Whether the outage goes on at the end of the logs, or a server of the incident isn't back by then.
    #[serde(default)]
    pub lasts: bool,
    /// The start. `None` if it was before these logs.
    pub from: Option<Moment>,
    /// The end. `None` if it isn't in these logs.
    pub to: Option<Moment>,
    /// The trouble can have begun this early. Servers notice a lost leader late.
    pub earliest: Option<Moment>,
    /// The trouble had begun by this time.
    pub latest: Option<Moment>,
    /// The best cause. With two faults at once, the second one follows.
    pub causes: Vec<Diagnosis>,
    /// Another cause that fits almost as well.
    pub rival: Option<Rival>,
}

/// The harm of an incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Effect {
    /// Some servers were in trouble. The logs show no harm to the others.
    SomeServers,
    /// The cluster had no leader.
    NoLeader,
    /// Writes failed or waited for seconds, even with a leader.
    NoWrites,
    /// The servers don't share one history any more, so confirmed writes can be missing.
    Split,
}

/// A cause with its lines and its remedy.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Diagnosis {
    /// The kind of cause.
    pub code: Code,
    /// The cause in one or two sentences.
    pub text: String,
    /// How sure it is.
    pub certainty: Certainty,
    /// The places of the servers with the fault in [`Report::servers`](crate::Report::servers).
    pub servers: Vec<usize>,
    /// The size of the fault in microseconds: the slowest write, the stall, the round trip, or the time away.
    pub measured: Option<i64>,
    /// The lines that show the cause.
    pub lines: Vec<Quote>,
    /// The lines that contradict it.
    pub against: Vec<Quote>,
    /// The remedy, in the order of its steps.
    pub steps: Vec<Step>,
    /// The cause, for a picture.
    pub marks: Vec<Mark>,
    /// The logs or commands that would confirm the cause, unless it is proved.
    pub collect_next: Vec<String>,
}

/// A cause that came second.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Rival {
    /// The kind of cause.
    pub code: Code,
    /// The cause in one or two sentences.
    pub text: String,
    /// The log or command that would decide between the two.
    pub decides: String,
}

/// A fault on the lane of a server.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Mark {
    /// The place of the server in [`Report::servers`](crate::Report::servers).
    pub server: usize,
    /// The start.
    pub from: Moment,
    /// The end. It equals the start if the fault is an event.
    pub to: Moment,
    /// A few words: `write of 3.0 s`.
    pub label: String,
}

/// The settings that the logs show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Settings {
    /// The number of servers that vote.
    pub voters: Option<usize>,
    /// The interval of the heartbeats, in microseconds.
    pub heartbeat: Option<i64>,
    /// The shortest election timeout, in microseconds. The longest one is twice as long.
    pub election: Option<i64>,
    /// Whether servers ask before they begin an election.
    pub pre_vote: Option<bool>,
}
