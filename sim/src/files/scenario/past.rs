//! Sums up the trace for the conditions that look back, such as `count` and `led`.
//!
//! A step checks its conditions after every event. A search through the whole trace at each check would take quadratic time, and
//! would miss the records that a long run has dropped. So each record is read once, and only its effect on the sums is kept.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::sorted::{Sorted, SortedSet};
use raftarium_core::{Event, NodeId, Term};

use super::condition::EventKind;
use crate::model::packet::{PacketClass, PacketId, PacketKind};
use crate::model::trace::{Record, TraceEvent};
use crate::timeline::Timeline;

/// The kind of a packet, with its ends. An end without a server is a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Route {
    pub(super) kind: PacketClass,
    pub(super) from: Option<NodeId>,
    pub(super) to: Option<NodeId>,
}

/// Something whose occurrences a condition can count.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Counted {
    Event(EventKind, NodeId),
    Delivery(Route),
}

/// The servers that have answered each candidate in one way, by the term and the candidate.
type Voters = Sorted<(Term, NodeId), SortedSet<NodeId>>;

/// The sums of a run that only moves forwards.
#[derive(Default)]
pub(super) struct Past {
    /// The number of records that were read.
    read: u64,
    counts: Sorted<Counted, u64>,
    /// The counts at the beginning of each named step.
    marks: Sorted<String, Sorted<Counted, u64>>,
    /// The packets that have not arrived.
    routes: Sorted<PacketId, Route>,
    pub(super) granted: Voters,
    pub(super) refused: Voters,
    /// The terms in which each server has become leader.
    pub(super) led: Sorted<NodeId, Vec<u64>>,
}

impl Past {
    /// Reads the records since the last call.
    pub(super) fn catch_up(&mut self, timeline: &Timeline) {
        let known = self.read.saturating_sub(timeline.first_record().0) as usize;
        for record in timeline.records().get(known..).unwrap_or_default() {
            self.add(record, timeline);
            self.read = record.id.0 + 1;
        }
    }

    /// Notes that the step with this name begins now.
    pub(super) fn mark(&mut self, step: &str) {
        self.marks.insert(step.into(), self.counts.clone());
    }

    /// Returns the number of wanted occurrences since a named step, or in the whole run.
    pub(super) fn count(&self, since: Option<&str>, is_wanted: &dyn Fn(Counted) -> bool) -> u64 {
        let sum = |counts: &Sorted<Counted, u64>| -> u64 {
            counts.iter().filter(|(counted, _)| is_wanted(**counted)).map(|(_, count)| count).sum()
        };
        sum(&self.counts) - since.and_then(|step| self.marks.get(step)).map_or(0, sum)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "conditions look at few kinds of records")]
    fn add(&mut self, record: &Record, timeline: &Timeline) {
        let counted = match record.what {
            TraceEvent::Sent { packet, from, to, what } => {
                self.routes.insert(packet, Route { kind: what.kind.class(), from: from.server(), to: to.server() });
                None
            }
            TraceEvent::Doubled { packet, copy } => {
                if let Some(&route) = self.routes.get(&packet) {
                    self.routes.insert(copy, route);
                }
                None
            }
            TraceEvent::Delivered { packet, .. } => self.routes.remove(&packet).map(Counted::Delivery),
            TraceEvent::Crashed { server, .. } => Some(Counted::Event(EventKind::Crashed, server)),
            TraceEvent::Node { server, ref event } => {
                match *event {
                    Event::BecameLeader { term } => self.led.entry(server).or_default().push(term.0),
                    Event::VoteGranted { to, term } => _ = self.granted.entry((term, to)).or_default().insert(server),
                    Event::VoteRefused { to, .. } if let Some(term) = requested_term(record, timeline) => {
                        self.refused.entry((term, to)).or_default().insert(server);
                    }
                    _ => {}
                }
                kind_of(event).map(|kind| Counted::Event(kind, server))
            }
            _ => None,
        };

        if let Some(counted) = counted {
            *self.counts.entry(counted).or_default() += 1;
        }
    }
}

/// Returns the term of the vote request that has caused a refusal, because the refusal lacks it. `None` for a pre-vote.
fn requested_term(refusal: &Record, timeline: &Timeline) -> Option<Term> {
    let mut causes = core::iter::successors(Some(refusal), |record| timeline.record(record.cause?));
    let request =
        causes.find_map(|cause| if let TraceEvent::Sent { what, .. } = cause.what { Some(what) } else { None })?;
    if request.kind == PacketKind::VoteRequest { request.term } else { None }
}

/// Returns the kind of an event that conditions can count.
#[expect(clippy::wildcard_enum_match_arm, reason = "of many events these few are counted")]
const fn kind_of(event: &Event) -> Option<EventKind> {
    Some(match event {
        Event::ElectionStarted { .. } => EventKind::ElectionStarted,
        Event::PreVoteStarted { .. } => EventKind::PreVoteStarted,
        Event::BecameLeader { .. } => EventKind::BecameLeader,
        Event::SteppedDown { .. } => EventKind::SteppedDown,
        Event::TermAdvanced { .. } => EventKind::TermAdvanced,
        Event::VoteGranted { .. } => EventKind::VoteGranted,
        Event::VoteRefused { .. } => EventKind::VoteRefused,
        Event::VoteIgnored { .. } => EventKind::VoteIgnored,
        Event::AppendRefused { .. } => EventKind::AppendRefused,
        Event::Truncated { .. } => EventKind::Truncated,
        Event::SnapshotInstalled { .. } => EventKind::SnapshotInstalled,
        Event::TransferStarted { .. } => EventKind::TransferStarted,
        Event::TransferEnded { .. } => EventKind::TransferEnded,
        _ => return None,
    })
}
