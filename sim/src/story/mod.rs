//! Describes events in words, for every frontend.

mod changes;
#[doc(hidden)]
pub mod conditions;
mod episodes;
pub(crate) mod links;
#[doc(hidden)]
pub mod packet;
#[doc(hidden)]
pub mod repair;
mod sentence;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::time::Duration;

use crate::checks::linear::numbered;
use crate::model::command::Command;
use crate::model::naming::Naming;
use crate::model::op::Op;
use crate::model::order::Order;
use crate::model::request::RequestId;
use crate::model::setup::{SERVERS_MAX, Setup};
use crate::model::text::shorten;
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::world::World;
pub(crate) use sentence::stepped_down;
pub use sentence::{sentence, sentence_in};

#[doc(hidden)]
pub use {
    crate::model::text::{commas, count, list, seconds, thousands},
    episodes::{Counts, Group, LINES_KEPT, Line, Meter, Story, Topic},
    sentence::{
        command_clause, command_label, commanded, is_new_server,
        late::{Ignored, ignored},
    },
};

/// The commands of one action are a microsecond apart, and a new server needs at most two for each other server.
pub(crate) const WELCOME: Duration = Duration::from_micros(2 * SERVERS_MAX as u64 + 2);

/// Whether the start of a server is a restart. The first start has no cause.
#[doc(hidden)]
#[must_use]
pub const fn is_restart(record: &Record) -> bool {
    record.cause.is_some()
}

/// Whether the record is an executed command.
#[doc(hidden)]
#[must_use]
pub const fn is_command(record: &Record) -> bool {
    matches!(record.what, TraceEvent::Commanded(_))
}

/// Whether the record is a command that may have begun a fault. The story of a broken rule leads back to these records.
#[doc(hidden)]
#[must_use]
pub fn is_fault(record: &Record, setup: &Setup) -> bool {
    matches!(&record.what, TraceEvent::Commanded(command) if command.describe().possible_fault(setup).is_some())
}

/// Whether the record is one of the commands with which the lab gives a new server the conditions of the others. Such a
/// command is no news of its own.
#[doc(hidden)]
#[must_use]
pub fn is_welcome(record: &Record, records: &[Record]) -> bool {
    let TraceEvent::Commanded(command @ (Command::Configure { .. } | Command::SetLink { .. } | Command::Cut { .. })) =
        &record.what
    else {
        return false;
    };
    let earlier = records[..records.partition_point(|other| other.id < record.id)].iter().rev();
    earlier.take_while(|other| record.at.since(other.at) <= WELCOME).any(|other| {
        matches!(other.what, TraceEvent::Started { server, .. } if command.describe().concern.names(server))
            && is_new_server(other, records)
    })
}

/// Returns the causes of a record together with all earlier faults, oldest first. The causes come from
/// [`Timeline::causes`](crate::Timeline::causes). They lack some faults that matter: a lost message causes no further
/// records.
#[doc(hidden)]
#[must_use]
pub fn chain<'a>(causes: &[&'a Record], records: &'a [Record], setup: &Setup) -> Vec<&'a Record> {
    let Some(last) = causes.first() else { return Vec::new() };
    let faults = records.iter().take_while(|record| record.id < last.id).filter(|record| is_fault(record, setup));
    let mut chain: Vec<&Record> = causes.iter().copied().chain(faults).collect();
    chain.order_by_key(|record| record.id);
    chain.dedup_by_key(|record| record.id);
    chain
}

/// Describes an operation: `put x=1`.
#[doc(hidden)]
#[must_use]
pub fn asked(op: &Op) -> String {
    match op {
        Op::Put { key, value } => format!("put {key}={}", shorten(value)),
        Op::CompareAndSet { key, expected: Some(expected), value } => {
            format!("set {key}={} if it is {}", shorten(value), shorten(expected))
        }
        Op::CompareAndSet { key, expected: None, value } => format!("set {key}={} if it has no value", shorten(value)),
        Op::Increment { .. } => format!("add {op}"),
        Op::Get { .. } | Op::Delete { .. } | Op::Read { .. } => op.to_string(),
    }
}

/// Describes the violation that `world` found after the record `after`, which is its
/// [`Violation::after`](crate::Violation::after). Where the story in the trace says `R3`, this text says `C5’s “read k1”`.
///
/// Returns `None` if the checks of this world found no violation there.
#[must_use]
pub fn violation_after(world: &World, after: RecordId) -> Option<String> {
    violation_with_names(world, after, Naming::IDS)
}

/// Like [`violation_after`], for servers that have names.
pub(crate) fn violation_with_names(world: &World, after: RecordId, names: Naming<'_>) -> Option<String> {
    let name = |id: RequestId| match world.requests().iter().find(|request| request.id == id) {
        Some(request) => format!("{}’s “{}”", request.client, asked(&request.op)),
        None => numbered(id),
    };
    Some(world.breach(after)?.text(names, &name))
}
