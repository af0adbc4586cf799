//! Access to the current state, and searches back through the trace.
//!
//! Neither gets slower as the run grows. The view is only an outline, and entries are looked up in the world. A search for a
//! fault or an election reads the timeline's landmarks, and a search for another record ends at the [`HORIZON`].

use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::RefCell;
use core::ops::Range;

use raftarium_core::{Entry, EntryId, Event, Instant, LogIndex, Node, NodeId, Role, Term};

use super::{Cause, Thing};
use crate::model::address::Address;
use crate::model::command::Command;
use crate::model::fault::Concern;
use crate::model::naming::Naming;
use crate::model::reason;
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::story::sentence;
use crate::timeline::Timeline;
use crate::world::disk::entry_in;
use crate::world::server::Server;
use crate::world::view::{EntryView, ServerView, View};

/// The number of records to recompute if a search leaves the kept part of the trace.
const HORIZON: u64 = 32_768;

/// The maximum number of records between the arrival of a message and the receiver's first reaction.
const REACTION: u64 = 200;

/// The current state and the trace that led to it.
pub(super) struct Look<'a> {
    pub(super) timeline: &'a Timeline,
    /// The [outline](crate::World::outline) of the world. Its logs lack the older entries.
    pub(super) view: &'a View,
    /// The parts of the trace that were recomputed so far. None of them is empty.
    recalled: RefCell<Vec<Rc<Vec<Record>>>>,
}

/// A condition for the records in a search.
type Wanted<'a> = &'a dyn Fn(&Record) -> bool;

impl<'a> Look<'a> {
    pub(super) const fn new(timeline: &'a Timeline, view: &'a View) -> Self {
        Self { timeline, view, recalled: RefCell::new(Vec::new()) }
    }

    pub(super) fn find(&self, id: NodeId) -> Option<&'a ServerView> {
        self.view.servers.iter().find(|server| server.id == id)
    }

    pub(super) fn node(&self, id: NodeId) -> Option<&Node> {
        self.machine(id)?.node()
    }

    /// Returns the whole log of a server.
    pub(super) fn log(&self, server: &ServerView) -> &[Entry] {
        self.machine(server.id).map_or(&[], Server::entries)
    }

    /// Returns the ID of a server's entry at an index.
    pub(super) fn id_at(&self, server: &ServerView, index: LogIndex) -> Option<EntryId> {
        entry_in(self.log(server), index).map(|entry| entry.id)
    }

    /// Whether an entry is in the log of a server.
    pub(super) fn has(&self, server: &ServerView, id: EntryId) -> bool {
        self.id_at(server, id.index) == Some(id)
    }

    /// Returns a server's entry at an index.
    pub(super) fn entry_at(&self, server: NodeId, index: LogIndex) -> Option<EntryView> {
        let server = self.machine(server)?;
        Some(self.timeline.world().entry_view(server, entry_in(server.entries(), index)?))
    }

    /// Returns a server's copy of an entry.
    pub(super) fn copy_of(&self, server: &ServerView, id: EntryId) -> Option<EntryView> {
        self.entry_at(server.id, id.index).filter(|own| own.id == id)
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
        let horizon = end.saturating_sub(HORIZON);
        while end > horizon {
            let piece = self.recall(end - 1..end);
            if let Some(found) = piece.iter().rev().skip_while(|record| record.id.0 >= end).find(before) {
                return Some(found.clone());
            }
            end = piece.first()?.id.0;
        }
        None
    }

    /// Returns the last `wanted` record up to the current moment. Only faults, elections and other landmarks may be wanted.
    pub(super) fn landmark(&self, wanted: Wanted<'_>) -> Option<Record> {
        self.landmark_before(RecordId(self.view.records), wanted)
    }

    /// Returns the last `wanted` landmark before `id`.
    pub(super) fn landmark_before(&self, id: RecordId, wanted: Wanted<'_>) -> Option<Record> {
        match self.timeline.last_landmark(id, wanted) {
            Ok(found) => found.cloned(),
            Err(_) => self.last_before(id, wanted),
        }
    }

    /// Returns a part of the trace that contains `places`. A search goes on with the records nearby, so the part also has
    /// those that the replay passes anyway.
    fn recall(&self, places: Range<u64>) -> Rc<Vec<Record>> {
        let has_all = |piece: &&Rc<Vec<Record>>| {
            piece[0].id.0 <= places.start && places.end <= piece[0].id.0 + piece.len() as u64
        };
        if let Some(piece) = self.recalled.borrow().iter().find(has_all) {
            return Rc::clone(piece);
        }

        let start = self.timeline.start_of_replay(RecordId(places.start)).max(places.start.saturating_sub(HORIZON));
        let piece = Rc::new(self.timeline.recall(start..places.end + REACTION));
        if !piece.is_empty() {
            self.recalled.borrow_mut().push(Rc::clone(&piece));
        }
        piece
    }

    /// Calls `see` with each record after `after` and before `before`, oldest first. Omits records that are too far back.
    pub(super) fn each(&self, after: RecordId, before: RecordId, see: &mut dyn FnMut(&Record)) {
        let least = before.0.saturating_sub(HORIZON);
        let places = (after.0 + 1).max(least)..before.0;
        let first = self.timeline.first_record().0;
        let kept = self.timeline.records();
        let place = |id: u64| usize::try_from(id.saturating_sub(first)).unwrap_or(usize::MAX).min(kept.len());
        if places.start >= first {
            kept[place(places.start)..place(places.end).max(place(places.start))].iter().for_each(see);
        } else if !places.is_empty() {
            self.recall(places.clone()).iter().filter(|record| places.contains(&record.id.0)).for_each(see);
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

    /// Returns the last `wanted` event of a server's node, among the landmarks.
    pub(super) fn last_event(&self, id: NodeId, wanted: &dyn Fn(&Event) -> bool) -> Option<Record> {
        self.event_before(RecordId(self.view.records), id, wanted)
    }

    pub(super) fn event_before(&self, before: RecordId, id: NodeId, wanted: &dyn Fn(&Event) -> bool) -> Option<Record> {
        self.landmark_before(before, &|record| event_of(record, id).is_some_and(wanted))
    }

    /// Returns the last `wanted` event of a server's node about its entries. These events are no landmarks.
    pub(super) fn last_log_event(&self, id: NodeId, wanted: &dyn Fn(&Event) -> bool) -> Option<Record> {
        self.log_event_before(RecordId(self.view.records), id, wanted)
    }

    pub(super) fn log_event_before(
        &self,
        before: RecordId,
        id: NodeId,
        wanted: &dyn Fn(&Event) -> bool,
    ) -> Option<Record> {
        self.last_before(before, &|record| event_of(record, id).is_some_and(wanted))
    }

    /// Returns the record that caused `record`.
    pub(super) fn cause_of(&self, record: &Record) -> Option<Record> {
        self.record(record.cause?)
    }

    pub(super) fn record(&self, id: RecordId) -> Option<Record> {
        if let Some(kept) = self.timeline.record(id) {
            return Some(kept.clone());
        }
        let piece = self.recall(id.0..id.0 + 1);
        piece.get(usize::try_from(id.0.checked_sub(piece.first()?.id.0)?).ok()?).cloned()
    }

    /// Returns a record and its chain of causes, as far as the caller reads it. Each heartbeat causes the next one, so a
    /// chain can be as long as the run, and ends at the horizon.
    pub(super) fn chain(&self, id: RecordId) -> impl Iterator<Item = Record> {
        let horizon = id.min(self.timeline.first_record()).0.saturating_sub(HORIZON);
        let mut next = Some(id);
        core::iter::from_fn(move || {
            let record = self.record(next.filter(|id| id.0 >= horizon)?)?;
            next = record.cause;
            Some(record)
        })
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
        let last = |id| self.landmark_before(id, &|record| about(record).is_some());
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
        self.landmark_before(id, &|record| about(record).is_some()).filter(|record| about(record) == Some(true))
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
        self.landmark_before(id, &|record| about(record).is_some()).filter(|record| about(record) == Some(true))
    }

    /// Returns the last `wanted` command that was carried out. It must not be for a client.
    pub(super) fn done(&self, wanted: &dyn Fn(&Command) -> bool) -> Option<Record> {
        self.landmark(&|record| commanded(record).is_some_and(wanted))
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

/// Returns the event in a record of the node of `id`.
fn event_of(record: &Record, id: NodeId) -> Option<&Event> {
    match &record.what {
        TraceEvent::Node { server, event } if *server == id => Some(event),
        _ => None,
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
    match command.describe().concern {
        Concern::Link { from, to, .. } => Thing::Link { from, to },
        Concern::Packet(packet) => Thing::Packet(packet),
        Concern::Server(server) => Thing::Server(server),
        Concern::Cluster | Concern::Client => Thing::Cluster,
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
