//! The most recent part of a key's history, kept to explain its answers or a violation.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

use super::online::KeyCheck;
use super::search::{HistoryOp, Start, Witness, explanation};
use crate::model::footprint::TEXT;
use crate::model::key::{KeyOp, KeyOutput};
use crate::model::request::RequestId;

/// The number of operations after which a new part can begin. It begins at the first call for which no other operation
/// is in progress.
const PART: usize = 64;
/// The maximum number of operations in a part. A part that grows larger is discarded.
const PART_MAX: usize = 1_024;

/// The last two parts of a key's history. With two parts, the recent operations are available even when a new part has
/// just begun.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Window {
    older: Arc<Part>,
    newer: Part,
    /// Whether the current part was discarded because it grew too large.
    lost: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Part {
    starts: Vec<Start>,
    /// The operations from earlier parts that can still take effect, followed by those of this part.
    ops: Vec<HistoryOp>,
    /// The number of operations from earlier parts.
    carried: usize,
}

/// The kept history of a key.
pub(super) struct Kept<'a> {
    pub(super) starts: &'a [Start],
    /// The operations from before the start that could still take effect, followed by all later ones.
    pub(super) ops: Vec<HistoryOp>,
    /// The number of operations from before the start.
    pub(super) carried: usize,
}

impl Part {
    fn new(starts: Vec<Start>, carried: Vec<HistoryOp>) -> Self {
        Self { starts, carried: carried.len(), ops: carried }
    }
}

impl Window {
    /// Creates the history of a key with the initial value `value`.
    pub(super) fn new(value: Option<String>) -> Self {
        let start = Start { value, done: Vec::new() };
        let part = || Part::new(vec![start.clone()], Vec::new());
        Self { older: Arc::new(part()), newer: part(), lost: false }
    }

    /// Estimates the size of a copy in bytes.
    pub(super) fn copy_bytes(&self) -> usize {
        let bytes = |part: &Part| part.ops.len() * (size_of::<HistoryOp>() + TEXT) + part.starts.len() * 2 * TEXT;
        bytes(&self.older) + bytes(&self.newer)
    }

    pub(super) fn called(&mut self, check: &KeyCheck, place: u64, id: RequestId, op: &KeyOp) {
        if check.is_quiet() && (self.lost || self.newer.ops.len() - self.newer.carried >= PART) {
            self.turn(check);
        }
        if self.newer.ops.len() >= PART_MAX {
            self.lost = true;
            self.newer.carried = 0;
            self.newer.ops.retain(|op| op.returned.is_none());
        }
        self.newer.ops.push(HistoryOp { id, op: op.clone(), called: place, returned: None });
    }

    pub(super) fn returned(&mut self, place: u64, id: RequestId, output: &KeyOutput) {
        self.each(id, |op| op.returned = Some((place, output.clone())));
    }

    pub(super) fn never(&mut self, id: RequestId) {
        for part in self.parts_with(id) {
            let carried = part.ops[..part.carried].iter().filter(|op| op.id == id).count();
            part.carried -= carried;
            part.ops.retain(|op| op.id != id);
        }
    }

    /// Explains the violation that the outcome of `culprit` revealed at `place`. Returns `None` if the search is too
    /// large or this part of the history was discarded.
    pub(super) fn explain(&self, culprit: RequestId, place: u64) -> Option<Witness> {
        let Kept { starts, ops, .. } = self.kept()?;
        explanation(starts, &ops, culprit, place)
    }

    /// Returns both parts as one history. `None` if the current part was discarded.
    pub(super) fn kept(&self) -> Option<Kept<'_>> {
        if self.lost {
            return None;
        }
        let mut ops = self.older.ops.clone();
        ops.extend_from_slice(&self.newer.ops[self.newer.carried..]);
        Some(Kept { starts: &self.older.starts, ops, carried: self.older.carried })
    }

    /// Begins a new part.
    fn turn(&mut self, check: &KeyCheck) {
        let starts = check.starts();
        let open = |op: &&HistoryOp| {
            op.returned.is_none() && op.op != KeyOp::Get && starts.iter().any(|start| !start.done.contains(&op.id))
        };
        let lost = core::mem::take(&mut self.lost);
        let carried: Vec<HistoryOp> = self.newer.ops.iter().filter(open).cloned().collect();
        let newer = Part::new(starts, carried);
        // A discarded part leaves a gap. The history before the gap cannot be joined to the new part, so both parts
        // start here.
        let before = core::mem::replace(&mut self.newer, newer);
        let begins_anew = || Part::new(self.newer.starts.clone(), self.newer.ops.clone());
        self.older = Arc::new(if lost { begins_anew() } else { before });
    }

    fn each(&mut self, id: RequestId, change: impl FnMut(&mut HistoryOp)) {
        let all = self.parts_with(id).flat_map(|part| &mut part.ops);
        all.filter(|op| op.id == id).for_each(change);
    }

    /// Returns the parts that can contain the operation `id`. Copies share the older part, so it is cloned only if it
    /// contains `id`.
    fn parts_with(&mut self, id: RequestId) -> impl Iterator<Item = &mut Part> {
        let older = self.older.ops.iter().any(|op| op.id == id).then(|| Arc::make_mut(&mut self.older));
        older.into_iter().chain([&mut self.newer])
    }
}
