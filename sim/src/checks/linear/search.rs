//! The full search. It finds an order that explains a history, or else the first return that no order explains.
//!
//! The search tries every order that real time allows. It remembers each combination of completed operations and
//! resulting value, and tries none of them twice (Wing and Gong, 1993, with the cache of Lowe, 2017, and Porcupine).
//! It shares only the types of the operations with `KeyCheck`.

use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::model::key::{KeyOp, KeyOutput};
use crate::model::request::RequestId;

/// The maximum number of steps in the search for one order.
pub const SEARCH_STEPS_MAX: u32 = 200_000;

/// An operation in a history. Each call and each return has a place in the history. An operation comes before another
/// one if its return has a lower place than the other one's call.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct HistoryOp {
    /// The request.
    pub id: RequestId,
    /// The operation.
    pub op: KeyOp,
    /// The place of the call.
    pub called: u64,
    /// The place of the return, and the result. `None` if the operation has not returned. It may never have taken
    /// effect.
    pub returned: Option<(u64, KeyOutput)>,
}

/// A possible start of a history.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Start {
    /// The initial value of the key.
    pub value: Option<String>,
    /// The operations of the history that have already taken effect.
    pub done: Vec<RequestId>,
}

/// An operation at its position in an order.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Placed {
    /// The operation.
    pub id: RequestId,
    /// The result of the operation at this position.
    pub output: KeyOutput,
    /// The value after the operation.
    pub after: Option<String>,
}

/// The explanation of a violation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Witness {
    /// The first operation with a result that no order explains. The history before its return is linearizable.
    pub culprit: RequestId,
    /// The place of this return.
    pub place: u64,
    /// The initial value of the key.
    pub start: Option<String>,
    /// An order that explains all earlier returns. It contains the culprit only if other operations saw its effect. The
    /// `output` of the culprit is then the result that it should have returned.
    pub order: Vec<Placed>,
    /// Whether the search tried all other orders. If not, there were too many, and only `KeyCheck` has shown that
    /// no order explains the culprit.
    pub complete: bool,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Search {
    /// An order explains all returns.
    Linearizable {
        /// The initial value of the key.
        start: Option<String>,
        /// The order.
        order: Vec<Placed>,
    },
    /// No order explains all returns.
    Violated(Witness),
    /// The search reached [`SEARCH_STEPS_MAX`] and gave up.
    GaveUp,
}

struct GaveUp;

pub(super) type Order = Option<(Option<String>, Vec<Placed>)>;

/// Searches for an order that explains `ops`, the operations on one key, from any of `starts`.
#[must_use]
pub fn search(starts: &[Start], ops: &[HistoryOp]) -> Search {
    search_within(starts, ops, SEARCH_STEPS_MAX)
}

/// Works like [`search`], but gives up after `steps_max` steps in the search for one order.
pub(super) fn search_within(starts: &[Start], ops: &[HistoryOp], steps_max: u32) -> Search {
    find(starts, ops, steps_max).unwrap_or(Search::GaveUp)
}

/// Returns an order that explains `ops`, and the value before it. Unlike [`search`], it doesn't look for a culprit.
pub(super) fn order_within(starts: &[Start], ops: &[HistoryOp], steps_max: u32) -> Order {
    explain(starts, ops, u64::MAX, None, steps_max).ok().flatten()
}

fn find(starts: &[Start], ops: &[HistoryOp], steps_max: u32) -> Result<Search, GaveUp> {
    if starts.is_empty() {
        return Err(GaveUp);
    }
    let mut ends: Vec<u64> = ops.iter().filter_map(|op| op.returned.as_ref().map(|&(place, _)| place)).collect();
    ends.sort_unstable();
    if let Some((start, order)) = explain(starts, ops, u64::MAX, None, steps_max)? {
        return Ok(Search::Linearizable { start, order });
    }
    // Every earlier part of a linearizable history is linearizable, so a binary search finds the culprit.
    let (mut good, mut bad) = (0, ends.len().saturating_sub(1));
    while good < bad {
        let middle = good.midpoint(bad);
        match explain(starts, ops, ends[middle], None, steps_max)? {
            Some(_) => good = middle + 1,
            None => bad = middle,
        }
    }
    let place = ends.get(bad).copied().ok_or(GaveUp)?;
    let is_culprit = |op: &&HistoryOp| op.returned.as_ref().is_some_and(|&(end, _)| end == place);
    let culprit = ops.iter().find(is_culprit).map_or(RequestId(0), |op| op.id);
    witness(starts, ops, culprit, place, true, steps_max).map(Search::Violated)
}

/// Returns the explanation for `culprit`, the first operation that no order explains. It returned at `place`.
fn witness(
    starts: &[Start],
    ops: &[HistoryOp],
    culprit: RequestId,
    place: u64,
    complete: bool,
    steps_max: u32,
) -> Result<Witness, GaveUp> {
    let before = place.saturating_sub(1);
    let others = match explain(starts, ops, before, Some(culprit), steps_max)? {
        Some(order) => Some(order),
        None => explain(starts, ops, before, None, steps_max)?,
    };
    let (start, order) = others.unwrap_or_default();
    Ok(Witness { culprit, place, start, order, complete })
}

/// Explains the violation that the outcome of `culprit` revealed at `place`. If the full search gives up, the
/// explanation only has an order for the earlier returns. Returns `None` if the search for this order gives up, too.
pub(super) fn explanation(starts: &[Start], ops: &[HistoryOp], culprit: RequestId, place: u64) -> Option<Witness> {
    match search(starts, ops) {
        Search::Violated(witness) => Some(witness),
        Search::Linearizable { .. } => None,
        Search::GaveUp => witness(starts, ops, culprit, place, false, SEARCH_STEPS_MAX).ok(),
    }
}

/// Searches for an order that explains the history up to the place `until`, without the operation `left_out`.
fn explain(
    starts: &[Start],
    ops: &[HistoryOp],
    until: u64,
    left_out: Option<RequestId>,
    mut steps_left: u32,
) -> Result<Order, GaveUp> {
    for start in starts {
        let begun = |op: &&HistoryOp| op.called <= until && Some(op.id) != left_out && !start.done.contains(&op.id);
        let mut known: Vec<&HistoryOp> = ops.iter().filter(begun).collect();
        known.sort_by_key(|op| op.called);
        if let Some(order) = Attempt::new(start, &known, until).run(&mut steps_left)? {
            return Ok(Some((start.value.clone(), order)));
        }
    }
    Ok(None)
}

struct Attempt<'a> {
    /// Sorted by the places of their calls.
    ops: &'a [&'a HistoryOp],
    until: u64,
    value: Option<String>,
    placed: Vec<u64>,
    /// The operations in the current order, each with the value before it.
    stack: Vec<(usize, Option<String>, Placed)>,
    tried: BTreeSet<(Vec<u64>, Option<String>)>,
}

impl<'a> Attempt<'a> {
    fn new(start: &Start, ops: &'a [&'a HistoryOp], until: u64) -> Self {
        let placed = vec![0; ops.len().div_ceil(64)];
        Self { ops, until, value: start.value.clone(), placed, stack: Vec::new(), tried: BTreeSet::new() }
    }

    fn run(mut self, steps_left: &mut u32) -> Result<Option<Vec<Placed>>, GaveUp> {
        let mut from = 0;
        loop {
            // The first return of an operation without a position. Operations that were called after this return must
            // wait.
            let left = (0..self.ops.len()).filter(|&place| !self.is_placed(place));
            let Some(first) = left.filter_map(|place| self.end(place)).min() else {
                return Ok(Some(self.stack.into_iter().map(|(.., placed)| placed).collect()));
            };
            *steps_left = steps_left.checked_sub(1).ok_or(GaveUp)?;
            if self.place_one(from, first) {
                from = 0;
                continue;
            }
            let Some((place, value, _)) = self.stack.pop() else { return Ok(None) };
            self.placed[place / 64] &= !(1 << (place % 64));
            self.value = value;
            from = place + 1;
        }
    }

    /// Adds the next possible operation to the order, beginning with the operation at `from`. Returns false if there is
    /// none.
    fn place_one(&mut self, from: usize, first: u64) -> bool {
        for place in from..self.ops.len() {
            let op = self.ops[place];
            if op.called > first {
                return false;
            }
            if self.is_placed(place) {
                continue;
            }
            let mut after = self.value.clone();
            let output = op.op.apply(&mut after);
            let fits = match &op.returned {
                Some((end, returned)) if *end <= self.until => *returned == output,
                // The operation need not have taken effect. If it does not change the value, it can be left out.
                Some(_) | None => after != self.value,
            };
            if !fits {
                continue;
            }
            self.placed[place / 64] |= 1 << (place % 64);
            if self.tried.insert((self.placed.clone(), after.clone())) {
                let before = core::mem::replace(&mut self.value, after.clone());
                self.stack.push((place, before, Placed { id: op.id, output, after }));
                return true;
            }
            self.placed[place / 64] &= !(1 << (place % 64));
        }
        false
    }

    fn is_placed(&self, place: usize) -> bool {
        self.placed[place / 64] & (1 << (place % 64)) != 0
    }

    /// Returns the place of an operation's return, if the operation has returned by `until`.
    fn end(&self, place: usize) -> Option<u64> {
        self.ops[place].returned.as_ref().map(|&(end, _)| end).filter(|&end| end <= self.until)
    }
}
