//! Follows each [`Repair`] through the trace.
//!
//! A repair begins when a leader sends a request to a follower with a [gap](super::gaps), or at the latest when a follower
//! deletes entries or installs a snapshot. It is done when the follower has the log that its leader had at the beginning.
//! A crash, a cut or a new term ends it early. The results of repairs that run side by side are told together.

mod follower;
mod sending;

use alloc::vec::Vec;

use raftarium_core::{Event, Instant, LogIndex, NodeId, Term};

use self::sending::Sending;
use super::catch_up::CatchUp;
use super::gaps::Gaps;
use super::reach::Reach;
use super::servers::Servers;
use super::words::Decided;
use crate::model::command::Command;
use crate::model::packet::{PacketId, PacketKind};
use crate::model::trace::{LossReason, Record, RecordId, TraceEvent};
use crate::story::repair::{EntryCheck, Found, Pin, Repair, SnapshotStep};
use crate::timeline::Timeline;

/// The marks of a finished repair stay for this many heartbeats. At the speed "Auto", its sentence is read by then.
const HEARTBEATS_SHOWN: u32 = 6;

#[derive(Clone, Debug, Default)]
pub(super) struct Repairs {
    gaps: Gaps,
    /// The running and the recent repairs, in the order of their followers.
    pub(super) all: Vec<Tracked>,
    /// The results that wait for the other repairs of the same leader.
    pub(super) untold: Vec<CatchUp>,
    /// Whether a host handles several requests at once. Then the cause of an event is only the last of them.
    batches: bool,
}

/// A repair, with what only the story needs.
#[derive(Clone, Debug)]
pub(super) struct Tracked {
    /// Its pin is the latest step back. The true nextIndex comes from the view.
    pub(super) repair: Repair,
    pub(super) term: Term,
    /// The end of the leader's log at the beginning.
    target: LogIndex,
    /// The last entry that the follower has missed. It gets the later ones like all other followers.
    pub(super) missed: Option<LogIndex>,
    pub(super) began: RecordId,
    /// The latest record that has changed the follower's part, and its time.
    pub(super) news: RecordId,
    pub(super) at: Instant,
    /// The number of different checks that have failed.
    pub(super) rejections: u32,
    /// The latest rejection, deletion or installation.
    pub(super) decided: Option<Decided>,
    /// Whether the follower has led an earlier term until a request of this repair arrived.
    pub(super) has_stepped_down: bool,
    /// Whether the deleted entries are known to be uncommitted.
    pub(super) deletes_uncommitted: bool,
    /// Whether the leader has appended an entry since the repair was done.
    is_past: bool,
}

/// A record, and the run in which it is read. The servers have not read it yet.
#[derive(Clone, Copy)]
struct Moment<'a> {
    record: &'a Record,
    servers: &'a Servers,
    timeline: &'a Timeline,
}

impl Repairs {
    pub(super) fn new(batches: bool) -> Self {
        Self { batches, ..Self::default() }
    }

    /// Reads a record. `servers` must not have read it yet.
    pub(super) fn read(&mut self, record: &Record, servers: &Servers, timeline: &Timeline) {
        let moment = Moment { record, servers, timeline };
        match record.what {
            TraceEvent::Sent { .. } => _ = self.send(moment),
            TraceEvent::Lost { packet, reason } => _ = self.lose(packet, reason, moment),
            TraceEvent::Delivered { .. } => _ = self.deliver(moment),
            TraceEvent::Crashed { server, .. }
            | TraceEvent::DiskFull { server }
            | TraceEvent::Commanded(Command::Pause { server }) => self.remove(server),
            TraceEvent::Node { server, ref event } => {
                self.read_leader(server, event, moment);
                self.read_follower(server, event, moment);
            }
            _ => {}
        }
        self.gaps.read(record, servers, timeline);

        let heartbeat = servers.usual.heartbeat_interval;
        for place in (0..self.all.len()).rev() {
            let Tracked { ref repair, term, at, is_past, .. } = self.all[place];
            let shown = match (is_past, repair.deleted.len()) {
                (false, _) => HEARTBEATS_SHOWN,
                // In constant traffic, nobody would see the entries fall away otherwise.
                (true, 1..) => 1,
                (true, 0) => 0,
            };
            let is_over = if repair.is_done {
                record.at.since(at) >= heartbeat * shown
            } else {
                // The last request of a deposed leader can still replace entries, with several events.
                !self.gaps.leads(repair.leader, term)
                    && !matches!(record.what, TraceEvent::Node { event: Event::Truncated { .. }, .. })
            };
            if is_over || self.gaps.peer(repair.follower).term > term {
                self.remove(self.all[place].repair.follower);
            }
        }
    }

    /// Forgets the repairs so far. Each follower may lack any entry that its leader has now.
    pub(super) fn start_over(&mut self, servers: &Servers) {
        self.all.clear();
        self.untold.clear();
        self.gaps.open_all(servers);
    }

    /// Takes a result whose leader has no other repair left, or that has waited for a whole heartbeat.
    pub(super) fn take_result(&mut self, now: Instant, servers: &Servers) -> Option<CatchUp> {
        let is_due = |result: &CatchUp| {
            now.since(result.at()) >= servers.usual.heartbeat_interval
                || self.all.iter().all(|it| it.repair.is_done || it.repair.leader != result.leader())
        };
        Some(self.untold.remove(self.untold.iter().position(is_due)?))
    }

    /// Returns the repairs for the picture.
    pub(super) fn shown(&self, reach: Reach<'_>) -> Vec<Repair> {
        let pin = |it: &Tracked| {
            let leader = reach.leader(it.repair.leader).filter(|leader| leader.term == it.term && !it.is_past)?;
            let next = leader.followers.iter().find(|follower| follower.id == it.repair.follower)?.next;
            Some(it.repair.pin.filter(|pin| pin.next == next).unwrap_or(Pin { next, from: None }))
        };
        let repairs = self.all.iter().map(|it| Repair { pin: pin(it), ..it.repair.clone() });
        // A leader sends nothing more to a follower that it has removed.
        repairs.filter(|repair| repair.is_done || repair.pin.is_some()).collect()
    }

    fn send(&mut self, moment: Moment<'_>) -> Option<()> {
        let Sending { from, to, kind, term, .. } = Sending::of(moment.record).filter(|it| it.is_request())?;
        self.gaps.note_leader(from, term);

        let is_snapshot = matches!(kind, PacketKind::Snapshot { .. });
        let is_needed = self.gaps.lacks(from, to, moment.servers) || is_snapshot && self.find(to).is_none();
        if is_needed && self.gaps.can_repair(from, to, moment.servers) {
            self.begin(from, to, term, moment);
        }

        let tracked = self.running(from, to).filter(|it| is_snapshot && it.repair.snapshot.is_none())?;
        tracked.repair.snapshot = Some(SnapshotStep::Sending);
        tracked.note(moment.record);
        Some(())
    }

    fn lose(&mut self, packet: PacketId, reason: LossReason, moment: Moment<'_>) -> Option<()> {
        let Sending { from, to, kind, term, .. } =
            Sending::lost(packet, moment.record.id, moment.timeline).filter(|it| it.is_request())?;
        self.gaps.leads(from, term).then_some(())?;

        // After a single lost heartbeat, the entries in flight still arrive.
        let is_lasting = matches!(reason, LossReason::Cut | LossReason::ReceiverDown | LossReason::Filtered);
        if is_lasting || kind != PacketKind::Heartbeat {
            self.gaps.open(from, to, moment.servers);
        }
        if self.running(from, to).is_some_and(|it| is_lasting || it.news == it.began) {
            self.remove(to);
        }
        Some(())
    }

    /// Reads the arrival of a message. An accepted heartbeat has no event of its own.
    fn deliver(&mut self, Moment { record, timeline, .. }: Moment<'_>) -> Option<()> {
        let Sending { record: sent, from, to, kind, term } = Sending::before(record, timeline)?;
        if kind == (PacketKind::AppendReply { accepted: true }) && self.gaps.leads(to, term) {
            self.gaps.end_probe(to, from);
        }
        if kind != PacketKind::Heartbeat || self.batches || self.running(from, to)?.term != term {
            return None;
        }

        // The check is later news than the step-down that the same heartbeat causes.
        let mut last = record;
        for effect in timeline.records_from(record.id).iter().skip(1).take_while(|it| it.cause == Some(record.id)) {
            match effect.what {
                TraceEvent::Node { event: Event::AppendRefused { .. }, .. } | TraceEvent::Rejected { .. } => {
                    return None;
                }
                TraceEvent::Node { .. } => last = effect,
                _ => {}
            }
        }
        let index = self.gaps.probed(from, to, sent)?;
        self.running(from, to)?.check(EntryCheck { index, found: Found::Equal }, last);
        Some(())
    }

    fn read_leader(&mut self, leader: NodeId, event: &Event, moment: Moment<'_>) -> Option<()> {
        match *event {
            Event::Backtracked { peer, from, to } => {
                self.running(leader, peer)?.repair.pin = Some(Pin { next: to, from: (to < from).then_some(from) });
            }
            // The follower had the entries already.
            Event::Matched { peer, matched } if matched >= self.running(leader, peer)?.target => self.remove(peer),
            Event::PeerLostData { peer, .. } if self.running(leader, peer).is_some() => self.remove(peer),
            Event::Appended { .. } if moment.servers.leads(leader).is_some() => {
                for tracked in self.all.iter_mut().filter(|it| it.repair.leader == leader) {
                    tracked.is_past = tracked.repair.is_done;
                }
            }
            _ => {}
        }
        Some(())
    }

    /// Returns the running repair of this follower, or a new one. `None` if a later leader repairs it.
    fn begin(&mut self, leader: NodeId, follower: NodeId, term: Term, moment: Moment<'_>) -> Option<&mut Tracked> {
        let Moment { record, servers, .. } = moment;
        let is_message = matches!(record.what, TraceEvent::Sent { .. });
        if self.running(leader, follower).is_none() {
            if is_message && self.find(follower).is_some_and(|it| it.term > term) {
                return None;
            }
            self.remove(follower);

            let tracked = Tracked {
                repair: Repair::new(leader, follower),
                term,
                target: if self.gaps.leads(leader, term) { servers.last_index(leader) } else { LogIndex::ZERO },
                missed: self.gaps.link(leader, follower).and_then(|link| link.gap).map(|gap| gap.index),
                began: record.id,
                news: record.id,
                at: record.at,
                rejections: 0,
                decided: None,
                has_stepped_down: false,
                deletes_uncommitted: false,
                is_past: false,
            };
            self.all.insert(self.all.partition_point(|it| it.repair.follower < follower), tracked);
        }
        self.running(leader, follower)
    }

    /// Ends the repair of this follower. What it has replaced until then is still told.
    fn remove(&mut self, follower: NodeId) {
        let Some(place) = self.all.iter().position(|it| it.repair.follower == follower) else { return };
        let tracked = self.all.remove(place);
        if !tracked.repair.is_done && tracked.has_replaced() {
            self.keep_result(tracked);
        }
    }

    fn keep_result(&mut self, tracked: Tracked) {
        match self.untold.iter_mut().find(|result| result.leader() == tracked.repair.leader) {
            Some(result) => result.0.push(tracked),
            None => self.untold.push(CatchUp(Vec::from([tracked]))),
        }
    }

    fn find(&mut self, follower: NodeId) -> Option<&mut Tracked> {
        self.all.iter_mut().find(|it| it.repair.follower == follower)
    }

    fn running(&mut self, leader: NodeId, follower: NodeId) -> Option<&mut Tracked> {
        self.find(follower).filter(|it| it.repair.leader == leader && !it.repair.is_done)
    }
}

impl Tracked {
    /// Whether the follower has deleted entries, or installed a snapshot.
    pub(super) const fn has_replaced(&self) -> bool {
        self.repair.conflict.is_some() || matches!(self.repair.snapshot, Some(SnapshotStep::Installed(_)))
    }

    fn note(&mut self, record: &Record) {
        (self.news, self.at) = (record.id, record.at);
    }

    /// A repeated request is no news.
    fn check(&mut self, check: EntryCheck, record: &Record) {
        if self.repair.check.replace(check) != Some(check) {
            self.rejections += u32::from(check.found != Found::Equal);
            self.note(record);
        }
    }
}
