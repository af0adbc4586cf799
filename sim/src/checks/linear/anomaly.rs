//! The facts of an answer that is not linearizable, and their wording. With [`numbered`] requests, the text is part of
//! the trace and its hash.

use alloc::format;
use alloc::string::String;

use raftarium_core::LogIndex;

use super::search::{Placed, Witness};
use crate::model::key::{KeyOp, KeyOutput};
use crate::model::request::RequestId;
use crate::model::text::shorten;

/// What a sentence calls the requests.
pub(crate) type RequestNames<'a> = &'a dyn Fn(RequestId) -> String;

/// Calls a request by its number: `R3`.
pub(crate) fn numbered(request: RequestId) -> String {
    format!("R{}", request.0)
}

/// What is wrong with an answer. `index` is the place in the log that the answer names, and `floor` is the highest
/// index that was acknowledged before the call.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Anomaly {
    NotApplied { index: LogIndex },
    SharedEntry { index: LogIndex, other: RequestId },
    AppliedTwice { index: LogIndex, other: LogIndex },
    OtherOperation { index: LogIndex, key: String, op: KeyOp },
    AppliedEarly { index: LogIndex, floor: LogIndex },
    WrongOutput { index: LogIndex, given: KeyOutput, expected: KeyOutput },
    ReadAhead { index: LogIndex },
    StaleRead { index: LogIndex, floor: LogIndex },
    WrongRead { index: LogIndex, given: KeyOutput, expected: KeyOutput },
    NoOrder { key: String, witness: Option<Witness> },
}

impl Anomaly {
    /// Words what is wrong with the answer to `request`.
    pub(crate) fn text(&self, request: RequestId, name: RequestNames<'_>) -> String {
        let request = name(request);
        match self {
            Self::NotApplied { index } => {
                format!("{request} was answered with entry {index}, which no server has applied")
            }
            Self::SharedEntry { index, other } => {
                format!("{} and {request} were both answered with entry {index}", name(*other))
            }
            Self::AppliedTwice { index, other } => {
                format!("{request} was applied twice, as entry {other} and as entry {index}")
            }
            Self::OtherOperation { index, key, op } => {
                format!("{request} was answered with entry {index}, but that entry is “{op}” for {key}")
            }
            Self::AppliedEarly { index, floor } => format!(
                "{request} was applied as entry {index}, but entry {floor} was acknowledged before the client sent it"
            ),
            Self::WrongOutput { index, given, expected } => {
                format!("{request} got the answer {}, but entry {index} returns {}", shorten(given), shorten(expected))
            }
            Self::ReadAhead { index } => {
                format!("{request} read the data at index {index}, which no server has applied")
            }
            Self::StaleRead { index, floor } => format!(
                "{request} read the data at index {index}, but entry {floor} was acknowledged before the client sent it"
            ),
            Self::WrongRead { index, given, expected } => {
                format!("{request} read {}, but the value at index {index} is {}", shorten(given), shorten(expected))
            }
            Self::NoOrder { key, witness: None } => {
                format!("no order of the requests for {key} explains the answer to {request}")
            }
            Self::NoOrder { key, witness: Some(witness) } => explained(key, witness, name),
        }
    }
}

/// Describes a return that no order explains, and an order that explains the returns before it.
fn explained(key: &str, witness: &Witness, name: RequestNames<'_>) -> String {
    let is = |value: &Option<String>| value.as_ref().map_or("has no value".into(), |it| format!("is {}", shorten(it)));
    let mut steps = format!("first, {key} {}", is(&witness.start));
    let mut before = &witness.start;
    for Placed { id, output, after } in &witness.order {
        if *id == witness.culprit {
            steps += &format!("; {} should return {}", name(*id), shorten(output));
        } else if after != before {
            // The entries in the initial logs have the highest numbers.
            let by = if id.0 > u32::MAX / 2 { "an initial entry".into() } else { name(*id) };
            steps += &format!("; after {by}, {key} {}", is(after));
        }
        before = after;
    }
    let tried = if witness.complete { "" } else { " (not all orders were tried)" };
    format!(
        "no order of the requests for {key} explains the answer to {}{tried}. A possible order without it: {steps}",
        name(witness.culprit)
    )
}
