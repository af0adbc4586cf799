//! The messages, disk writes and events of a period, for the space–time diagram.
//!
//! Each period is read from the trace when it is needed, so nothing is stored.

pub(crate) mod words;

use raftarium_sim::core::{EntryId, Event, Instant, LogIndex, NodeId, Term};
use raftarium_sim::{
    Address, Glimpse, LossReason, PacketId, PacketView, Record, RecordId, RequestId, Rule, TraceEvent, View,
};

pub(crate) use words::{line_words, summary};

/// A message, drawn as a line between two lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MessageLine {
    pub(crate) id: PacketId,
    /// The record of type [`TraceEvent::Sent`].
    pub(crate) record: RecordId,
    pub(crate) from: Address,
    pub(crate) to: Address,
    pub(crate) what: Glimpse,
    pub(crate) sent: Instant,
    pub(crate) end: LineEnd,
}

/// The end of a message's line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LineEnd {
    Arrived(Instant),
    Lost(Instant, LossReason),
    /// The message is in flight. It arrives at this time, unless a fault prevents it. `None` if it is held.
    UnderWay(Option<Instant>),
}

/// A disk write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Write {
    pub(crate) server: NodeId,
    pub(crate) began: Instant,
    /// When the write became durable, or when a crash ended it. `None` if it has not finished yet.
    pub(crate) durable: Option<Instant>,
}

/// An event that is marked on a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LaneEvent {
    pub(crate) at: Instant,
    pub(crate) server: NodeId,
    pub(crate) kind: MomentKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MomentKind {
    Election(Term),
    Leader(Term),
    Commit(EntryId),
    Crash,
    Start,
}

/// Entries that a server appended to its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Carried {
    pub(crate) server: NodeId,
    pub(crate) first: LogIndex,
    pub(crate) last: EntryId,
    /// The record that caused the append.
    cause: Option<RecordId>,
}

/// The contents of a period.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct PeriodContents {
    /// The messages, in the order in which they were sent.
    pub(crate) lines: Vec<MessageLine>,
    pub(crate) writes: Vec<Write>,
    pub(crate) moments: Vec<LaneEvent>,
    /// The broken rules, and when each was detected.
    pub(crate) violations: Vec<(Instant, Rule)>,
    carried: Vec<Carried>,
    /// The message that belongs to each delivery record.
    arrivals: Vec<(RecordId, PacketId)>,
}

impl PeriodContents {
    /// Reads the period between two times. No message was in flight for longer than `flight` microseconds, except those
    /// in `view`.
    pub(crate) fn read(records: &[Record], view: &View, from: Instant, to: Instant, flight: u64) -> Self {
        let early = Instant::from_micros(from.as_micros().saturating_sub(flight));
        let late = Instant::from_micros(to.as_micros().saturating_add(flight));
        let first = records.partition_point(|record| record.at < early);
        let until = records.partition_point(|record| record.at <= late);
        let mut scene = Self::default();
        for record in &records[first..until] {
            scene.take(record, record.at >= from && record.at <= to);
        }
        for packet in &view.packets {
            scene.still(packet, from, to);
        }
        scene.lines.retain(|line| line.sent <= to && line.until().is_none_or(|until| until >= from));
        scene.writes.retain(|write| write.began <= to && write.durable.is_none_or(|durable| durable >= from));
        scene
    }

    fn take(&mut self, record: &Record, seen: bool) {
        let at = record.at;
        match &record.what {
            TraceEvent::Sent { packet, from, to, what } => {
                let (id, from, to, what) = (*packet, *from, *to, *what);
                self.lines.push(MessageLine {
                    id,
                    record: record.id,
                    from,
                    to,
                    what,
                    sent: at,
                    end: LineEnd::UnderWay(None),
                });
            }
            TraceEvent::Doubled { packet, copy } => {
                if let Some(line) = self.line(*packet).copied() {
                    self.lines.push(MessageLine { id: *copy, end: LineEnd::UnderWay(None), ..line });
                }
            }
            TraceEvent::Delivered { packet, .. } => {
                self.arrivals.push((record.id, *packet));
                if let Some(line) = self.line_mut(*packet) {
                    line.end = LineEnd::Arrived(at);
                }
            }
            TraceEvent::Lost { packet, reason } => {
                if let Some(line) = self.line_mut(*packet) {
                    line.end = LineEnd::Lost(at, *reason);
                }
            }
            TraceEvent::WriteBegan { server, .. } | TraceEvent::SnapshotBegan { server, .. } => {
                self.writes.push(Write { server: *server, began: at, durable: None });
            }
            TraceEvent::WriteDurable { server, .. } | TraceEvent::SnapshotDurable { server, .. } => {
                let open = |write: &&mut Write| write.server == *server && write.durable.is_none();
                if let Some(write) = self.writes.iter_mut().find(open) {
                    write.durable = Some(at);
                }
            }
            TraceEvent::Crashed { server, .. } => {
                // The crash loses all unfinished writes.
                for write in self.writes.iter_mut().filter(|write| write.server == *server) {
                    write.durable = write.durable.or(Some(at));
                }
                self.mark(seen, at, *server, MomentKind::Crash);
            }
            TraceEvent::Started { server, .. } if at > Instant::ZERO => self.mark(seen, at, *server, MomentKind::Start),
            TraceEvent::Violated(violation) if seen => self.violations.push((at, violation.rule)),
            TraceEvent::Node { server, event } => match event {
                Event::ElectionStarted { term, .. } => self.mark(seen, at, *server, MomentKind::Election(*term)),
                Event::BecameLeader { term } => self.mark(seen, at, *server, MomentKind::Leader(*term)),
                Event::Committed { through } => self.mark(seen, at, *server, MomentKind::Commit(*through)),
                Event::Appended { first, last } => {
                    self.carried.push(Carried { server: *server, first: *first, last: *last, cause: record.cause });
                }
                _ => {}
            },
            _ => {}
        }
    }

    /// Reads a message that is still in flight. If it was sent before the records that were read, adds its line, too.
    fn still(&mut self, packet: &PacketView, from: Instant, to: Instant) {
        let arrives = packet.held.is_none().then_some(packet.arrives);
        if let Some(line) = self.line_mut(packet.id) {
            if matches!(line.end, LineEnd::UnderWay(_)) {
                line.end = LineEnd::UnderWay(arrives);
            }
            return;
        }
        if packet.sent < from
            && packet.lost.is_none()
            && arrives.is_none_or(|arrives| arrives >= from)
            && packet.sent <= to
        {
            let PacketView { id, from, to, what, sent, .. } = *packet;
            let place = self.lines.partition_point(|line| line.id < id);
            let line =
                MessageLine { id, record: RecordId(u64::MAX), from, to, what, sent, end: LineEnd::UnderWay(arrives) };
            self.lines.insert(place, line);
        }
    }

    fn mark(&mut self, seen: bool, at: Instant, server: NodeId, kind: MomentKind) {
        if seen {
            self.moments.push(LaneEvent { at, server, kind });
        }
    }

    /// Returns the line of a message, if it is in this period.
    pub(crate) fn line(&self, id: PacketId) -> Option<&MessageLine> {
        // Messages are numbered in the order in which they are sent.
        self.lines.binary_search_by_key(&id, |line| line.id).ok().map(|at| &self.lines[at])
    }

    fn line_mut(&mut self, id: PacketId) -> Option<&mut MessageLine> {
        self.lines.binary_search_by_key(&id, |line| line.id).ok().map(|at| &mut self.lines[at])
    }

    /// Returns the entries that a message added to its receiver's log.
    pub(crate) fn brought(&self, id: PacketId) -> impl Iterator<Item = &Carried> {
        self.carried.iter().filter(move |carried| self.bringer(carried) == Some(id))
    }

    /// Returns the messages that added an entry at `index` to any log: the client's request to the leader, and the
    /// leader's messages to its followers.
    pub(crate) fn bringers(&self, index: LogIndex) -> impl Iterator<Item = PacketId> {
        let has = move |carried: &&Carried| carried.first <= index && index <= carried.last.index;
        self.carried.iter().filter(has).filter_map(|carried| self.bringer(carried))
    }

    fn bringer(&self, carried: &Carried) -> Option<PacketId> {
        let cause = carried.cause?;
        let found = self.arrivals.binary_search_by_key(&cause, |(record, _)| *record).ok()?;
        let (_, packet) = self.arrivals[found];
        self.line(packet).filter(|line| line.to.server() == Some(carried.server))?;
        Some(packet)
    }
}

impl MessageLine {
    /// Returns when the line ends. `None` if that is unknown.
    pub(crate) const fn until(&self) -> Option<Instant> {
        match self.end {
            LineEnd::Arrived(at) | LineEnd::Lost(at, _) => Some(at),
            LineEnd::UnderWay(arrives) => arrives,
        }
    }

    /// Returns the message in the form that the inspector needs. This also works after its end.
    pub(crate) fn as_view(&self) -> PacketView {
        let Self { id, from, to, what, sent, .. } = *self;
        let lost = match self.end {
            LineEnd::Lost(at, _) => Some(at),
            LineEnd::Arrived(_) | LineEnd::UnderWay(_) => None,
        };
        let arrives = self.until().unwrap_or(sent);
        PacketView { id, from, to, sent, arrives, lost, held: None, what, bytes: 0 }
    }
}

/// Returns the request whose answer broke linearizability: the last answer before the check detected the violation.
pub(crate) fn first_wrong(view: &View, records: &[Record]) -> Option<RequestId> {
    let found = view.violations.iter().find(|violation| violation.rule == Rule::Linearizability)?;
    let until = records.partition_point(|record| record.id <= found.after);
    records[..until].iter().rev().take_while(|record| record.at == found.at).find_map(|record| {
        let TraceEvent::Answered { request, .. } = record.what else { return None };
        Some(request)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::names::leader;
    use crate::fixture;
    use raftarium_sim::{ClientId, Command, Op, PacketKind, ReadBy, Timeline};

    fn ms(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    fn scene(timeline: &Timeline, from: Instant, to: Instant) -> PeriodContents {
        PeriodContents::read(timeline.all_records(), &timeline.view(), from, to, 200_000)
    }

    #[test]
    fn every_delivered_message_has_a_line() {
        let timeline = fixture::settled(5);
        let all = scene(&timeline, Instant::ZERO, ms(1_000));
        assert!(all.lines.windows(2).all(|pair| pair[0].id < pair[1].id));
        let arrived = all.lines.iter().filter(|line| matches!(line.end, LineEnd::Arrived(_))).count();
        let records = timeline.all_records().iter();
        assert_eq!(arrived, records.filter(|record| matches!(record.what, TraceEvent::Delivered { .. })).count());
        for line in all.lines.iter().filter(|line| matches!(line.end, LineEnd::UnderWay(_))) {
            let packet = timeline.view().packets.iter().find(|packet| packet.id == line.id).copied();
            assert_eq!(line.end, LineEnd::UnderWay(packet.map(|packet| packet.arrives)), "{line:?}");
        }
    }

    #[test]
    fn short_and_long_periods_agree() {
        let timeline = fixture::settled(5);
        let all = scene(&timeline, Instant::ZERO, ms(1_000));
        for from in (0..1_000).step_by(7) {
            let (from, to) = (ms(from), ms(from + 3));
            let seen: Vec<MessageLine> = scene(&timeline, from, to).lines;
            let overlaps = |line: &&MessageLine| line.sent <= to && line.until().is_none_or(|until| until >= from);
            let expected: Vec<MessageLine> = all.lines.iter().filter(overlaps).copied().collect();
            assert_eq!(seen, expected, "{from:?}");
        }
    }

    #[test]
    fn messages_on_a_cut_link_are_lost() {
        let mut timeline = fixture::settled(3);
        let leads = leader(&timeline.view()).expect("a leader after a second").id;
        timeline.dispatch(Command::Isolate { server: leads }).expect("the server exists");
        timeline.seek(ms(1_300));
        let cut = scene(&timeline, ms(1_000), ms(1_300));
        let lost = cut.lines.iter().filter(|line| matches!(line.end, LineEnd::Lost(_, LossReason::Cut)));
        assert!(lost.clone().count() > 1 && lost.clone().any(|line| line.from.server() == Some(leads)), "{cut:?}");
    }

    #[test]
    fn an_entry_and_the_messages_that_carried_it_are_linked() {
        let mut timeline = fixture::settled(3);
        let op = Op::Put { key: "x".into(), value: "1".into() };
        timeline.dispatch(Command::Request { client: ClientId(1), server: None, op }).expect("the client is idle");
        timeline.seek(ms(1_300));
        let scene = scene(&timeline, ms(900), ms(1_300));
        let index = timeline.view().servers[0].log.last().expect("the entry was appended").id.index;
        let bringers: Vec<PacketId> = scene.bringers(index).collect();
        let to_followers =
            |id: &&PacketId| matches!(scene.line(**id).expect("seen").what.kind, PacketKind::Append { .. });
        assert_eq!(bringers.iter().filter(to_followers).count(), 2, "one for each follower");
        for id in &bringers {
            assert!(scene.brought(*id).any(|carried| carried.first <= index && index <= carried.last.index));
        }
    }

    #[test]
    fn a_stale_read_is_the_first_wrong_answer() {
        let mut timeline = fixture::settled(5);
        let old = leader(&timeline.view()).expect("a leader after a second").id;
        let put = |value: &str| Op::Put { key: "x".into(), value: value.into() };
        timeline.dispatch(fixture::request(ClientId(1), put("1"))).expect("the client is idle");
        timeline.seek(ms(1_400));
        timeline.dispatch(Command::Isolate { server: old }).expect("the server exists");
        timeline.seek(ms(2_400));
        let new = leader(&timeline.view()).expect("the others elect a leader").id;
        assert_ne!(new, old);
        timeline.dispatch(fixture::request_to(ClientId(1), new, put("2"))).expect("the client is idle");
        timeline.seek(ms(2_900));
        assert_eq!(first_wrong(&timeline.view(), timeline.all_records()), None);
        let stale = Op::Read { key: "x".into(), by: ReadBy::Nothing };
        timeline.dispatch(fixture::request_to(ClientId(2), old, stale)).expect("the client is idle");
        timeline.seek(ms(3_400));
        let last = timeline.view().requests.last().expect("the request was sent").id;
        assert_eq!(first_wrong(&timeline.view(), timeline.all_records()), Some(last));
    }

    #[test]
    fn a_period_contains_writes_and_elections() {
        let timeline = fixture::settled(3);
        let all = scene(&timeline, Instant::ZERO, ms(1_000));
        assert!(all.writes.iter().any(|write| write.durable.is_some_and(|durable| durable > write.began)));
        let leads = |moment: &LaneEvent| matches!(moment.kind, MomentKind::Leader(_));
        let leader = leader(&timeline.view()).expect("a leader after a second").id;
        assert!(all.moments.iter().any(|moment| leads(moment) && moment.server == leader));
    }
}
