//! One order of the latest requests for a key, for a picture of the history.
//!
//! The full search finds the order, or the first answer that no order explains. This module only prepares its input and
//! trims its result. Many orders can explain the same answers, so it prefers the order of the log: that order agrees with
//! the data of the servers, and later answers leave it as it is. A request without an answer is in the order only if an
//! answer needs it.
//!
//! The work is bounded. In a long run, the history begins at one of the states that the check of the key has kept.

use alloc::string::String;
use alloc::vec::Vec;

use super::history::ClientHistory;
use super::search::{HistoryOp, Order, Placed, Search, Start, order_within, search_within};
use super::verdict::Verdict;
use crate::model::history::History;
use crate::model::key::{KeyOp, KeyOutput};
use crate::model::order::Order as _;
use crate::model::request::{Answer, Request, RequestId, RequestStatus};

/// The maximum number of steps in the search for one order. A picture waits for the result, and this many steps take a
/// few milliseconds. The order of the log needs one step for each request.
const STEPS_MAX: u32 = 4_096;
/// The check of a key can end, and then keeps no further requests. This many later requests are still searched.
const LATER_MAX: usize = 512;

/// The places of a request among all calls and returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Span {
    pub(crate) called: u64,
    /// The place of the result, or of the certain failure. `None` while the request may still take effect.
    pub(crate) ended: Option<u64>,
}

/// The result of the search for one key.
#[derive(Clone, Debug, Default)]
pub(crate) struct Linearization {
    pub(crate) key: String,
    pub(crate) finding: Finding,
    /// The searched operations, without those that have certainly failed. With a culprit, they end at its answer.
    pub(crate) ops: Vec<HistoryOp>,
    /// The value before the first operation.
    pub(crate) start: Option<String>,
    /// Whether no other value is possible there.
    pub(crate) is_start_certain: bool,
    /// An order that explains all answers, or all answers before that of the culprit.
    pub(crate) order: Vec<Placed>,
}

/// What the search has found out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Finding {
    Linearizable,
    /// No order explains the answer to this request, which returned at this place.
    Culprit {
        request: RequestId,
        place: u64,
    },
    #[default]
    CantTell,
}

impl Linearization {
    /// Searches the latest requests for `key`. `spans` has an item for each of the `requests`.
    pub(crate) fn of(key: &str, history: &ClientHistory, requests: &History<Request>, spans: &History<Span>) -> Self {
        let unknown = Self { key: key.into(), ..Self::default() };
        let Some((check, kept)) = history.kept(key) else { return unknown };

        // The check ignores some late answers, so the outcomes come from the requests. An entry of an initial log has no
        // request. An operation from before the start may have taken effect there, so it counts as unanswered.
        let mut ops = Vec::new();
        let mut next = 0;
        for (position, op) in kept.ops.into_iter().enumerate() {
            match requests.get(op.id.0 as usize) {
                Some(request) => {
                    next = op.id.0 as usize + 1;
                    let op = operation(request, spans[op.id.0 as usize]);
                    ops.extend(
                        op.map(|op| if position < kept.carried { HistoryOp { returned: None, ..op } } else { op }),
                    );
                }
                None => ops.push(HistoryOp { called: 0, ..op }),
            }
        }

        let end = if check.has_ended() { requests.len().min(next + LATER_MAX) } else { next };
        let later = (next..end).filter(|at| requests[*at].op.key() == key);
        ops.extend(later.filter_map(|at| operation(&requests[at], spans[at])));
        let unsearched = spans.get(end).filter(|_| check.has_ended());
        if let Some(span) = unsearched {
            ops = before(ops, span.called);
        }
        ops.order_by_key(|op| log_position(requests.get(op.id.0 as usize)));

        let is_start_certain = kept.starts.len() == 1;
        if let Some((start, order)) = explain(kept.starts, &ops) {
            // Then the order is true of a part of the history only.
            if unsearched.is_some() || check.verdict() == Verdict::Violated {
                return unknown;
            }
            return Self { finding: Finding::Linearizable, ops, start, is_start_certain, order, ..unknown };
        }

        let Search::Violated(witness) = search_within(kept.starts, &relevant(&ops), STEPS_MAX) else { return unknown };
        let earlier = explain(kept.starts, &before(ops.clone(), witness.place));
        let (start, order) = earlier.unwrap_or((witness.start, witness.order));
        let finding = Finding::Culprit { request: witness.culprit, place: witness.place };
        Self { finding, ops: before(ops, witness.place + 1), start, is_start_certain, order, ..unknown }
    }
}

/// Returns a request as an operation of the history. `None` if it has certainly failed.
fn operation(request: &Request, span: Span) -> Option<HistoryOp> {
    let returned = match span.ended {
        Some(place) => Some((place, request.result()?.clone())),
        None => None,
    };
    Some(HistoryOp { id: request.id, op: KeyOp::of(&request.op).1, called: span.called, returned })
}

/// Returns the position in the log that the answer to a request names. A read comes after the entry that it saw.
fn log_position(request: Option<&Request>) -> u64 {
    match request.map(|request| &request.status) {
        Some(RequestStatus::Answered { answer: Answer::Committed { entry, .. }, .. }) => 2 * entry.index.0,
        Some(RequestStatus::Answered { answer: Answer::Read { at, .. }, .. }) => 2 * at.0 + 1,
        _ => u64::MAX,
    }
}

/// Returns the history as it was just before `place`.
fn before(mut ops: Vec<HistoryOp>, place: u64) -> Vec<HistoryOp> {
    ops.retain(|op| op.called < place);
    for op in &mut ops {
        op.returned.take_if(|(end, _)| *end >= place);
    }
    ops
}

/// Leaves out the unanswered writes that no answer can depend on, because each of them doubles the number of orders.
fn relevant(ops: &[HistoryOp]) -> Vec<HistoryOp> {
    // A compare-and-set or an increment can depend on a value that no read has returned.
    let is_plain = ops.iter().all(|op| matches!(op.op, KeyOp::Get | KeyOp::Put { .. } | KeyOp::Delete));
    let is_read = |write: &HistoryOp| {
        let mut value = None;
        write.op.apply(&mut value);
        let seen = KeyOutput::Value(value);
        ops.iter().any(|op| op.returned.as_ref().is_some_and(|(_, output)| *output == seen))
    };
    ops.iter().filter(|op| op.returned.is_some() || !is_plain || is_read(op)).cloned().collect()
}

/// Searches for an order of `ops`, which are sorted by their positions in the log.
fn explain(starts: &[Start], ops: &[HistoryOp]) -> Order {
    let ops = relevant(ops);

    // The search tries the operations in the order of their calls, so later calls make it try the order of the log first.
    // An order that fits into these shorter requests also fits into the real ones.
    let mut shortened = Vec::new();
    let mut latest = 0;
    for op in &ops {
        if let Some((end, _)) = op.returned {
            latest = op.called.max(latest);
            shortened.push(HistoryOp { called: latest.min(end - 1), ..op.clone() });
        }
    }
    let answered = shortened.len();
    shortened.extend(ops.iter().filter(|op| op.returned.is_none()).cloned());

    let attempts = [&shortened[..answered], &shortened, &ops];
    let (start, order) = attempts.into_iter().find_map(|ops| order_within(starts, ops, STEPS_MAX))?;
    let order = without_needless(start.as_ref(), &order, &ops);
    Some((start, order))
}

/// Removes each unanswered operation without which the order still gives all answers. The search adds any that fits.
fn without_needless(start: Option<&String>, order: &[Placed], ops: &[HistoryOp]) -> Vec<Placed> {
    let mut kept = Vec::from_iter(order.iter().filter_map(|placed| ops.iter().find(|op| op.id == placed.id)));
    let mut order = order.to_vec();

    let mut position = kept.len();
    while position > 0 {
        position -= 1;
        if kept[position].returned.is_none() {
            let op = kept.remove(position);
            match execute(start, &kept) {
                Some(shorter) => order = shorter,
                None => kept.insert(position, op),
            }
        }
    }
    order
}

/// Executes the operations one after the other. `None` if one of them gives another answer than its client got.
fn execute(start: Option<&String>, ops: &[&HistoryOp]) -> Option<Vec<Placed>> {
    let mut value = start.cloned();
    let place = |op: &&HistoryOp| {
        let output = op.op.apply(&mut value);
        let fits = op.returned.as_ref().is_none_or(|(_, returned)| *returned == output);
        fits.then(|| Placed { id: op.id, output, after: value.clone() })
    };
    ops.iter().map(place).collect()
}
