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

use crate::checks::linear::numbered;
use crate::model::command::Command;
use crate::model::naming::Naming;
use crate::model::op::Op;
use crate::model::order::Order;
use crate::model::request::RequestId;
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

/// Whether the command is a fault. The story of a broken rule leads back to its faults.
#[doc(hidden)]
#[must_use]
pub const fn is_fault(command: &Command) -> bool {
    matches!(
        command,
        Command::Crash { .. }
            | Command::Kill { .. }
            | Command::CrashAfter { .. }
            | Command::Pause { .. }
            | Command::Cut { .. }
            | Command::Partition { .. }
            | Command::Isolate { .. }
            | Command::Clog { .. }
            | Command::Filter { .. }
            | Command::Delay { .. }
            | Command::SetLink { .. }
            | Command::SetAllLinks { .. }
            | Command::Packet { .. }
            | Command::Wipe { .. }
            | Command::SetDisk { .. }
            | Command::FlipBit { .. }
            | Command::SetClock { .. }
            | Command::JumpClock { .. }
            | Command::MakeMistakes { .. }
    )
}

/// Returns the causes of a record together with all earlier faults, oldest first. The causes come from
/// [`Timeline::causes`](crate::Timeline::causes). They lack some faults that matter: a lost message causes no further
/// records.
#[doc(hidden)]
#[must_use]
pub fn chain<'a>(causes: &[&'a Record], records: &'a [Record]) -> Vec<&'a Record> {
    let Some(last) = causes.first() else { return Vec::new() };
    let is_fault = |record: &&Record| matches!(&record.what, TraceEvent::Commanded(command) if is_fault(command));
    let faults = records.iter().take_while(|record| record.id < last.id).filter(is_fault);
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
