//! Finds a simple reason why no order explains an answer. Each reason is a proof, so many violations have none.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use crate::checks::linear::{HistoryOp, Linearization};
use crate::model::key::{KeyOp, KeyOutput};
use crate::model::order::Order;
use crate::model::request::RequestId;

pub(super) enum Reason<'a> {
    /// The key had another `value` after the request `by`, which returned before the read began. No request can have
    /// brought back the value that the read returned.
    Overwritten { by: &'a HistoryOp, value: Option<String> },
    /// No writes overlap, so the key had this `value`, which gives the answer `right`.
    OnlyAnswer { value: Option<String>, right: KeyOutput },
}

impl<'a> Reason<'a> {
    pub(super) fn of(search: &'a Linearization, culprit: RequestId) -> Option<Self> {
        let culprit = search.ops.iter().find(|op| op.id == culprit)?;
        Self::overwritten(&search.ops, culprit).or_else(|| Self::only_answer(search, culprit))
    }

    fn overwritten(ops: &'a [HistoryOp], read: &HistoryOp) -> Option<Self> {
        let Some((_, KeyOutput::Value(stale))) = &read.returned else { return None };

        // An increment without an answer can have left any number.
        let may_write_it = |op: &&HistoryOp| match &op.op {
            KeyOp::Get => false,
            KeyOp::Put { value } | KeyOp::CompareAndSet { value, .. } => stale.as_ref() == Some(value),
            KeyOp::Delete => stale.is_none(),
            KeyOp::Increment { .. } => value_after(op).is_none_or(|known| known.value == *stale),
        };
        let last_chance = ops.iter().filter(may_write_it).map(end).max().unwrap_or(0);

        let between = ops.iter().filter(|op| op.called > last_chance && end(op) < read.called);
        let others = between.filter_map(|op| Some((op, value_after(op)?.value))).filter(|(_, value)| value != stale);
        others.min_by_key(|(op, _)| end(op)).map(|(by, value)| Self::Overwritten { by, value })
    }

    fn only_answer(search: &Linearization, culprit: &HistoryOp) -> Option<Self> {
        let mut turns = Vec::from_iter(search.ops.iter().filter(|op| op.op != KeyOp::Get || op.id == culprit.id));
        turns.order_by_key(|op| op.called);
        let is_sequential = turns.windows(2).all(|pair| end(pair[0]) < pair[1].called);
        if !is_sequential || !search.is_start_certain {
            return None;
        }

        let mut value = search.start.clone();
        for op in turns.iter().filter(|op| op.id != culprit.id) {
            op.op.apply(&mut value);
        }
        let right = culprit.op.apply(&mut value.clone());
        culprit.returned.as_ref().is_some_and(|(_, given)| *given != right).then_some(Self::OnlyAnswer { value, right })
    }
}

/// A value of the key that an answer proves.
struct Known {
    value: Option<String>,
}

/// Returns the value just after an operation, if its answer tells it.
fn value_after(op: &HistoryOp) -> Option<Known> {
    let value = match (&op.op, &op.returned.as_ref()?.1) {
        (KeyOp::Put { value }, _) | (KeyOp::CompareAndSet { value, .. }, KeyOutput::Swapped(true)) => {
            Some(value.clone())
        }
        (KeyOp::Delete, _) => None,
        (_, KeyOutput::Value(value)) => value.clone(),
        (_, KeyOutput::Number(sum)) => Some(sum.to_string()),
        _ => return None,
    };
    Some(Known { value })
}

/// Returns the last place at which an operation can take effect.
fn end(op: &HistoryOp) -> u64 {
    op.returned.as_ref().map_or(u64::MAX, |(place, _)| *place)
}
