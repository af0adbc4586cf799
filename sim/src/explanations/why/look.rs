//! Access to the current state, and searches back through the trace.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Event, Instant, Node, NodeId, Role, Term};

use super::{Cause, Thing};
use crate::model::address::Address;
use crate::model::command::Command;
use crate::model::naming::Naming;
use crate::model::reason;
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::story::sentence;
use crate::timeline::Timeline;
use crate::world::view::{ServerView, View};

/// The number of records to recompute at a time if a search leaves the kept part of the trace.
const PIECE: u64 = 4_096;
/// The maximum number of times to do so.
const PIECES: usize = 8;

/// The maximum number of records between the arrival of a message and the receiver's first reaction.
const REACTION: u64 = 200;

/// The current state and the trace that led to it.
pub(super) struct Look<'a> {
    pub(super) timeline: &'a Timeline,
    pub(super) view: &'a View,
}

/// A condition for the records in a search.
type Wanted<'a> = &'a dyn Fn(&Record) -> bool;

impl<'a> Look<'a> {
    pub(super) const fn new(timeline: &'a Timeline, view: &'a View) -> Self {
        Self { timeline, view }
    }

    pub(super) fn find(&self, id: NodeId) -> Option<&'a ServerView> {
        self.view.servers.iter().find(|server| server.id == id)
    }

    pub(super) fn node(&self, id: NodeId) -> Option<&Node> {
        self.machine(id)?.node()
    }

    /// Returns the leader with the highest term.
    pub(super) fn leader(&self) -> Option<&'a ServerView> {
        self.leaders().max_by_key(|server| server.term)
    }

    pub(super) fn leaders(&self) -> impl Iterator<Item = &'a ServerView> {
        self.view.servers.iter().filter(|server| server.role == Some(Role::Leader))
    }

    /// Returns the last `wanted` record up to the current moment.
    pub(super) fn last(&self, wanted: Wanted<'_>) -> Option<Record> {
        self.last_before(RecordId(self.view.records), wanted)
    }

    /// Returns the last `wanted` record before `id`.
    pub(super) fn last_before(&self, id: RecordId, wanted: Wanted<'_>) -> Option<Record> {
        let before = |record: &&Record| record.id < id && wanted(record);
        let (first, kept) = (self.timeline.first_record().0, self.timeline.records());
        let count = usize::try_from(id.0.saturating_sub(first)).unwrap_or(usize::MAX).min(kept.len());
        if let Some(found) = kept[..count].iter().rev().find(before) {
            return Some(found.clone());
        }
        let mut end = first.min(id.0);
        for _ in 0..PIECES {
            if end == 0 {
                break;
            }
            let start = end.saturating_sub(PIECE);
            let piece = self.timeline.recall(start..end);
            if let Some(found) = piece.into_iter().rev().find(|record| before(&record)) {
                return Some(found);
            }
            end = start;
        }
        None
    }

    /// Calls `see` with each record after `after` and before `before`, oldest first. Omits records that are too far back.
    pub(super) fn each(&self, after: RecordId, before: RecordId, see: &mut dyn FnMut(&Record)) {
        let least = before.0.saturating_sub(PIECE * PIECES as u64);
        let places = (after.0 + 1).max(least)..before.0;
        let first = self.timeline.first_record().0;
        let kept = self.timeline.records();
        let place = |id: u64| usize::try_from(id.saturating_sub(first)).unwrap_or(usize::MAX).min(kept.len());
        if places.start >= first {
            kept[place(places.start)..place(places.end).max(place(places.start))].iter().for_each(see);
        } else {
            self.timeline.recall(places).iter().for_each(see);
        }
    }

    /// Whether a server ignored or rejected the message that arrived in `arrival`.
    pub(super) fn is_ignored(&self, arrival: &Record) -> bool {
        let mut ignored = false;
        self.each(arrival.id, RecordId((arrival.id.0 + REACTION).min(self.view.records)), &mut |record| {
            ignored |= record.cause == Some(arrival.id)
                && matches!(
                    record.what,
                    TraceEvent::Rejected { .. } | TraceEvent::Node { event: Event::StaleIgnored { .. }, .. }
                );
        });
        ignored
    }

    /// Returns the last `wanted` event of a server's node.
    pub(super) fn last_event(&self, id: NodeId, wanted: &dyn Fn(&Event) -> bool) -> Option<Record> {
        self.last(
            &|record| matches!(&record.what, TraceEvent::Node { server, event } if *server == id && wanted(event)),
        )
    }

    pub(super) fn event_before(&self, before: RecordId, id: NodeId, wanted: &dyn Fn(&Event) -> bool) -> Option<Record> {
        let is_it = |record: &Record| matches!(&record.what, TraceEvent::Node { server, event } if *server == id && wanted(event));
        self.last_before(before, &is_it)
    }

    /// Returns the record that caused `record`.
    pub(super) fn cause_of(&self, record: &Record) -> Option<Record> {
        self.record(record.cause?)
    }

    pub(super) fn record(&self, id: RecordId) -> Option<Record> {
        if let Some(kept) = self.timeline.record(id) {
            return Some(kept.clone());
        }
        self.timeline.recall(id.0..id.0 + 1).into_iter().next()
    }

    /// Returns a record and its chain of causes back to the first one.
    pub(super) fn chain(&self, id: RecordId) -> Vec<Record> {
        self.timeline.all_causes(id)
    }

    /// Returns the sending of a packet, given the record of its arrival or loss.
    pub(super) fn sending_of(&self, record: &Record) -> Option<Record> {
        let sent = self.cause_of(record)?;
        matches!(sent.what, TraceEvent::Sent { .. }).then_some(sent)
    }

    /// Returns the record in which `leader` won the election of a term.
    pub(super) fn election_of(&self, leader: NodeId, of: Term) -> Option<Record> {
        self.last_event(leader, &|event| matches!(event, Event::BecameLeader { term } if *term == of))
    }

    pub(super) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.view.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to))
    }

    /// Returns the command that cut a link, if it is cut now.
    pub(super) fn cut_by(&self, from: NodeId, to: NodeId) -> Option<Record> {
        if !self.is_cut(from, to) {
            return None;
        }
        self.cut_before(RecordId(self.view.records), from, to)
    }

    /// Returns the command that cut a link, if it was cut right before `id`. Later commands may have cut it again.
    pub(super) fn cut_before(&self, id: RecordId, from: NodeId, to: NodeId) -> Option<Record> {
        let about = |record: &Record| commanded(record).and_then(|command| cuts(command, from, to));
        let last = |id| self.last_before(id, &|record| about(record).is_some());
        let mut found = None;
        let mut end = id;
        while let Some(cut) = last(end).filter(|record| about(record) == Some(true)) {
            end = cut.id;
            found = Some(cut);
        }
        found
    }

    /// Returns the crash of a server, if it was down right before `id`.
    pub(super) fn crash_before(&self, id: RecordId, server: NodeId) -> Option<Record> {
        let about = |record: &Record| {
            let starts = matches!(record.what, TraceEvent::Started { .. });
            let ends = matches!(record.what, TraceEvent::Crashed { .. });
            (record.what.server() == Some(server) && (starts || ends)).then_some(ends)
        };
        self.last_before(id, &|record| about(record).is_some()).filter(|record| about(record) == Some(true))
    }

    /// Returns the command that paused a server, if it was paused right before `id`.
    pub(super) fn pause_before(&self, id: RecordId, server: NodeId) -> Option<Record> {
        let about = |record: &Record| {
            let command = commanded(record);
            let pauses = matches!(command, Some(Command::Pause { server: which }) if *which == server);
            let goes_on = matches!(command, Some(Command::Resume { server: which }) if *which == server);
            let ends = matches!(&record.what, TraceEvent::Crashed { server: which, .. } if *which == server);
            (pauses || goes_on || ends).then_some(pauses)
        };
        self.last_before(id, &|record| about(record).is_some()).filter(|record| about(record) == Some(true))
    }

    /// Returns the last `wanted` command that was carried out.
    pub(super) fn done(&self, wanted: &dyn Fn(&Command) -> bool) -> Option<Record> {
        self.last(&|record| commanded(record).is_some_and(wanted))
    }

    /// Tells the decision in a record, with its compared values and the source of its rule.
    fn decision(&self, record: &Record) -> Option<String> {
        let TraceEvent::Node { server, event } = &record.what else { return None };
        let reason = self.timeline.reason(record.id).cloned().or_else(|| reason::in_event(event))?;
        Some(format!("{} ({}).", reason::clause(*server, event, Some(&reason), Naming::IDS)?, reason::section(&reason)))
    }

    /// Converts a record to a cause.
    pub(super) fn told(&self, record: &Record) -> Cause {
        let words = self.decision(record).unwrap_or_else(|| sentence(record, self.timeline.records()));
        Cause::new(words, about(record)).when(Some(record))
    }
}

pub(super) const fn commanded(record: &Record) -> Option<&Command> {
    if let TraceEvent::Commanded(command) = &record.what { Some(command) } else { None }
}

/// Returns `true` if a command cuts this direction of a link, `false` if it heals it, and `None` otherwise.
fn cuts(command: &Command, a: NodeId, b: NodeId) -> Option<bool> {
    let hits = |from: NodeId, to: NodeId, both: bool| (from, to) == (a, b) || both && (to, from) == (a, b);
    match command {
        Command::Cut { from, to, both } => hits(*from, *to, *both).then_some(true),
        Command::Heal { from, to, both } => hits(*from, *to, *both).then_some(false),
        Command::HealAll => Some(false),
        Command::Isolate { server } => (*server == a || *server == b).then_some(true),
        Command::Partition { groups } => {
            let together = groups.iter().any(|group| group.contains(&a) && group.contains(&b));
            let grouped = |server| groups.iter().any(|group| group.contains(server));
            Some(!together && (grouped(&a) || grouped(&b)))
        }
        _ => None,
    }
}

/// Returns the subject to show for a record.
fn about(record: &Record) -> Thing {
    match &record.what {
        TraceEvent::Sent { packet, .. } | TraceEvent::Doubled { packet, .. } | TraceEvent::Lost { packet, .. } => {
            Thing::Packet(*packet)
        }
        TraceEvent::Delivered { to, .. } => Thing::of(*to),
        TraceEvent::Commanded(command) => about_command(command),
        TraceEvent::Node { server, event: Event::Appended { last, .. } } => {
            Thing::Entry { server: *server, index: last.index }
        }
        TraceEvent::Node { server, event: Event::Truncated { first, .. } } => {
            Thing::Entry { server: *server, index: *first }
        }
        TraceEvent::Answered { request, .. }
        | TraceEvent::Asked { request, .. }
        | TraceEvent::TimedOut { request, .. }
        | TraceEvent::Retried { request, .. } => Thing::Request(*request),
        _ => record.what.server().map_or(Thing::Cluster, Thing::Server),
    }
}

fn about_command(command: &Command) -> Thing {
    match command {
        Command::Cut { from, to, .. }
        | Command::Heal { from, to, .. }
        | Command::SetLink { from, to, .. }
        | Command::Clog { from, to, .. }
        | Command::Unclog { from, to, .. }
        | Command::Filter { from, to, .. }
        | Command::Delay { from, to, .. }
        | Command::Attack { from, to, .. } => Thing::Link { from: *from, to: *to },
        Command::Packet { packet, .. } => Thing::Packet(*packet),
        Command::Crash { server }
        | Command::Restart { server }
        | Command::TimeOut { server }
        | Command::Isolate { server }
        | Command::Kill { server }
        | Command::CrashAfter { server, .. }
        | Command::Pause { server }
        | Command::Resume { server }
        | Command::Wipe { server }
        | Command::SetDisk { server, .. }
        | Command::FlipBit { server, .. }
        | Command::SetClock { server, .. }
        | Command::JumpClock { server, .. }
        | Command::Configure { server, .. }
        | Command::ChangeMembership { server, .. }
        | Command::LeaveJoint { server }
        | Command::Transfer { server, .. }
        | Command::ForgetLeader { server }
        | Command::Compact { server }
        | Command::RequestSnapshot { server }
        | Command::MakeMistakes { server, .. } => Thing::Server(*server),
        _ => Thing::Cluster,
    }
}

impl Cause {
    pub(super) fn new(words: impl Into<String>, about: Thing) -> Self {
        Self { words: words.into(), at: None, record: None, about }
    }

    /// Adds the record of the cause, if it is known, and its time.
    pub(super) fn when(self, record: Option<&Record>) -> Self {
        Self { at: record.map(|record| record.at).or(self.at), record: record.map(|record| record.id), ..self }
    }

    /// Sets the time of a cause that has no record.
    pub(super) fn at(self, at: Instant) -> Self {
        Self { at: Some(at), ..self }
    }
}

/// Whether `sending` is the sending of a packet by the server `whom`.
pub(super) fn is_from(sending: &Record, whom: NodeId) -> bool {
    matches!(&sending.what, TraceEvent::Sent { from: Address::Server(from), .. } if *from == whom)
}
