//! Landmarks: the rare records that shape a run, such as faults and elections.
//!
//! An explanation often names the last election, however long ago it was. The trace of a long run has dropped that record, and
//! a search would have to replay the whole run. Each branch therefore keeps its landmarks beside the trace.

use alloc::collections::VecDeque;

use raftarium_core::Event;

use super::Timeline;
use crate::model::reason::{Decision, Reason};
use crate::model::trace::{Record, RecordId, TraceEvent};

/// The landmarks of a branch after it has left its parent, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Landmarks {
    kept: VecDeque<Landmark>,
    /// Whether older ones were dropped.
    has_dropped: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Landmark {
    record: Record,
    reason: Option<Reason>,
}

/// A search has reached landmarks that the budget had no room for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Dropped;

impl Landmark {
    /// The memory for each landmark, including the spare room of its list.
    pub(super) const BYTES: usize = 2 * size_of::<Self>();

    /// `None` for a record that heartbeats, requests and replication produce all the time. `decisions` are those of its step.
    pub(super) fn of(record: &Record, decisions: &[Decision]) -> Option<Self> {
        let is_landmark = match &record.what {
            TraceEvent::Commanded(command) => !command.is_of_client(),
            TraceEvent::Started { .. }
            | TraceEvent::Crashed { .. }
            | TraceEvent::StartRefused { .. }
            | TraceEvent::StartImpossible { .. } => true,
            TraceEvent::Node { event, .. } => !matches!(
                event,
                Event::Appended { .. }
                    | Event::AppendRefused { .. }
                    | Event::Backtracked { .. }
                    | Event::Matched { .. }
                    | Event::Committed { .. }
                    | Event::Compacted { .. }
                    | Event::ProposalForwarded { .. }
                    | Event::StaleIgnored { .. }
            ),
            _ => false,
        };
        is_landmark.then(|| {
            let decision = decisions.iter().find(|decision| decision.record == record.id);
            Self { record: record.clone(), reason: decision.map(|decision| decision.reason.clone()) }
        })
    }

    pub(super) const fn id(&self) -> RecordId {
        self.record.id
    }
}

impl Landmarks {
    pub(super) fn len(&self) -> usize {
        self.kept.len()
    }

    pub(super) fn push(&mut self, landmark: Landmark) {
        self.kept.push_back(landmark);
    }

    /// Drops the older half.
    pub(super) fn halve(&mut self) {
        self.kept.drain(..self.kept.len().div_ceil(2));
        self.kept.shrink_to_fit();
        self.has_dropped = true;
    }

    /// Returns the landmarks before a position of the trace, latest first.
    fn before(&self, end: u64) -> impl Iterator<Item = &Landmark> {
        self.kept.range(..self.kept.partition_point(|landmark| landmark.id().0 < end)).rev()
    }
}

impl Timeline {
    /// Returns the last `wanted` landmark before `id`.
    pub(crate) fn last_landmark(
        &self,
        id: RecordId,
        wanted: &dyn Fn(&Record) -> bool,
    ) -> Result<Option<&Record>, Dropped> {
        Ok(self.find_landmark(id, wanted)?.map(|landmark| &landmark.record))
    }

    /// Returns the reason for the decision in a landmark.
    pub(super) fn reason_of_landmark(&self, id: RecordId) -> Option<&Reason> {
        let found = self.find_landmark(RecordId(id.0.saturating_add(1)), &|_| true).ok()??;
        found.reason.as_ref().filter(|_| found.id() == id)
    }

    fn find_landmark(&self, id: RecordId, wanted: &dyn Fn(&Record) -> bool) -> Result<Option<&Landmark>, Dropped> {
        let mut end = id.0;
        for (first, landmarks) in self.tree.landmarks_of_path() {
            if first >= end {
                continue;
            }
            if let Some(found) = landmarks.before(end).find(|landmark| wanted(&landmark.record)) {
                return Ok(Some(found));
            }
            if landmarks.has_dropped {
                return Err(Dropped);
            }
            end = first;
        }
        Ok(None)
    }
}
