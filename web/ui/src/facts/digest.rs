//! The notable events of a trace, and the marks that people can jump to.

use std::mem::discriminant;
use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Event, Instant, LogIndex, NodeId, Role, Term};
use raftarium_sim::fault::{Fault, Turn};
use raftarium_sim::outlook::writes;
use raftarium_sim::story::{command_label, is_new_server, is_restart, is_welcome, list};
use raftarium_sim::why::Asks;
use raftarium_sim::{Command, Order, Record, RecordId, Setup, TraceEvent};

use crate::facts::chronicle::{Chronicle, Leader, Note, Tone};
use crate::facts::lives::Lives;
use crate::facts::sorts::Sort;

/// The commands of one action are a microsecond apart, so even an action for each server is over within this time.
const ONE_ACTION: Duration = Duration::from_micros(100);

/// A summary of a trace. It grows with the trace.
#[derive(Clone, Debug, PartialEq, Default)]
pub(crate) struct Digest {
    /// The notable records, oldest first.
    pub(crate) notable: Vec<RecordId>,
    /// The marks, oldest first.
    pub(crate) marks: Vec<Mark>,
    /// The role and the term of each server over time.
    pub(crate) lives: Lives,
    /// The leaders and the faults, for the time bar.
    pub(crate) chronicle: Rc<Chronicle>,
    /// The first record that makes each question about a server possible.
    firsts: Vec<(RecordId, NodeId, Asks)>,
    /// The settings at the start of the run. A command that restores them heals a fault.
    setup: Rc<Setup>,
    /// The end of the preparation, if the run has begun on a whiteboard.
    handover: Option<Instant>,
}

/// An event that people can jump to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Mark {
    pub(crate) record: RecordId,
    pub(crate) at: Instant,
    pub(crate) kind: MarkKind,
}

/// The event behind a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MarkKind {
    /// A server started an election.
    Election(Term),
    /// A server was elected leader.
    Leader(Term),
    /// A leader stepped down.
    SteppedDown(Term),
    /// The first server learned that an entry is committed.
    Commit(Term, LogIndex),
    /// A server crashed, or could not start.
    Crash,
    /// A fault was injected, such as a cut link.
    Fault,
    /// A server restarted, or a fault was healed.
    Mend,
    /// A rule was broken.
    Violation,
}

impl Digest {
    /// Returns an empty digest for a run with this setup.
    pub(crate) fn of(setup: &Setup) -> Self {
        Self { setup: Rc::new(setup.clone()), ..Self::default() }
    }

    /// Leaves out the commands with which a whiteboard has prepared the run up to `handover`, and their effects.
    pub(crate) const fn begin_at(&mut self, handover: Option<Instant>) {
        self.handover = handover;
    }

    /// Reads a whole trace.
    pub(crate) fn read(&mut self, records: &[Record]) {
        self.read_next(records, records);
    }

    /// Reads the `next` records of the trace `all`.
    pub(crate) fn read_next(&mut self, next: &[Record], all: &[Record]) {
        for record in next {
            self.lives.read(record);
            if Some(record.at) <= self.handover && !matches!(record.what, TraceEvent::Violated(_)) {
                if Some(record.at) == self.handover {
                    self.note_leader(record);
                }
                continue;
            }

            let kind = self.mark(record).filter(|_| !is_welcome(record, all));
            self.tell(record, kind, all);
            if let Some((server, asks)) = first(record)
                && !self.has_done(server, asks, record.id.0)
            {
                self.firsts.push((record.id, server, asks));
            }
            if is_notable(record) {
                self.notable.push(record.id);
            }
            if let Some(kind) = kind {
                self.marks.push(Mark { record: record.id, at: record.at, kind });
            }
        }
    }

    /// Whether the digest would keep any of `records`. Marks need no check of their own, because all marked records are
    /// notable.
    pub(crate) fn cares(records: &[Record]) -> bool {
        records.iter().any(|record| is_notable(record) || Lives::cares(record) || first(record).is_some())
    }

    /// Forgets everything after the first `records` records. An action in the past has replaced the others.
    pub(crate) fn forget_after(&mut self, records: usize) {
        let limit = RecordId(records as u64);
        self.lives.forget_after(limit);
        Rc::make_mut(&mut self.chronicle).forget_from(limit.0);
        self.firsts.truncate(self.firsts.partition_point(|(record, ..)| *record < limit));
        self.notable.truncate(self.notable.partition_point(|id| *id < limit));
        self.marks.truncate(self.marks.partition_point(|mark| mark.record < limit));
    }

    /// Whether the first `records` records make a question about a server possible.
    pub(crate) fn has_done(&self, server: NodeId, asks: Asks, records: u64) -> bool {
        self.firsts.iter().any(|(record, who, what)| record.0 < records && (*who, *what) == (server, asks))
    }

    /// Continues the chronicle.
    fn tell(&mut self, record: &Record, kind: Option<MarkKind>, all: &[Record]) {
        let (event, at) = (record.id.0, record.at);
        if Lives::cares(record) {
            self.note_leader(record);
        }
        if self.chronicle.leader().is_some_and(|leader| writes::affects(record, leader.server)) {
            Rc::make_mut(&mut self.chronicle).begin_stretch(event, at);
        }

        let tone = match kind {
            Some(MarkKind::Violation) => Tone::Broken,
            Some(MarkKind::Crash | MarkKind::Fault) => Tone::Fault,
            Some(MarkKind::Mend) => Tone::Mend,
            _ => return,
        };
        if let Some(words) = self.words(record, all) {
            Rc::make_mut(&mut self.chronicle).note(Note { event, at, tone, words: words.into() });
        }
    }

    /// Begins a reign if the leader has changed.
    fn note_leader(&mut self, record: &Record) {
        let leader = self.lives.leader();
        let leader = leader.map(|(server, term)| Leader { server, name: server.to_string().into(), term });
        if self.chronicle.is_empty() || self.chronicle.leader() != leader.as_ref() {
            Rc::make_mut(&mut self.chronicle).led_by(record.id.0, record.at, leader);
        }
    }

    /// Describes a fault, or its end, in a few words.
    fn words(&self, record: &Record, all: &[Record]) -> Option<String> {
        Some(match &record.what {
            TraceEvent::Crashed { .. } => together(record, all, ["crashes", "crash"]),
            TraceEvent::Started { server, .. } if is_new_server(record, all) => {
                format!("{server} starts with an empty disk")
            }
            TraceEvent::Started { .. } => together(record, all, ["restarts", "restart"]),
            TraceEvent::StartRefused { server, .. } | TraceEvent::StartImpossible { server, .. } => {
                format!("{server} does not start")
            }
            TraceEvent::DiskFull { server } => format!("The disk of {server} is full"),
            TraceEvent::Violated(violation) => format!("{} is broken", violation.rule.name()),
            TraceEvent::Commanded(command) => command_label(command, record, all, Some(&self.setup)),
            _ => return None,
        })
    }

    fn mark(&self, record: &Record) -> Option<MarkKind> {
        match &record.what {
            TraceEvent::Node { event: Event::ElectionStarted { term, .. }, .. } => Some(MarkKind::Election(*term)),
            TraceEvent::Node { event: Event::BecameLeader { term }, .. } => Some(MarkKind::Leader(*term)),
            TraceEvent::Node { event: Event::SteppedDown { was: Role::Leader, term, .. }, .. } => {
                Some(MarkKind::SteppedDown(*term))
            }
            TraceEvent::Node { event: Event::Committed { through }, .. } => {
                (through.index > self.committed()).then_some(MarkKind::Commit(through.term, through.index))
            }
            TraceEvent::Crashed { .. }
            | TraceEvent::StartRefused { .. }
            | TraceEvent::StartImpossible { .. }
            | TraceEvent::DiskFull { .. } => Some(MarkKind::Crash),
            TraceEvent::Started { .. } if is_restart(record) => Some(MarkKind::Mend),
            TraceEvent::Commanded(command) => self.mark_of(command),
            TraceEvent::Violated(_) => Some(MarkKind::Violation),
            _ => None,
        }
    }

    /// Returns the mark of a command that injects or heals a fault. Other commands have no mark, but their effects can
    /// have one.
    fn mark_of(&self, command: &Command) -> Option<MarkKind> {
        match command.describe().fault(&self.setup)? {
            (Fault::Crash | Fault::ComingCrash, _) | (Fault::Packet, Turn::Ends | Turn::BeginsOrEnds) => None,
            (_, Turn::Ends) => Some(MarkKind::Mend),
            (_, Turn::Begins | Turn::BeginsOrEnds) => Some(MarkKind::Fault),
        }
    }

    /// Returns the index of the last commit mark.
    fn committed(&self) -> LogIndex {
        let index = |mark: &Mark| match mark.kind {
            MarkKind::Commit(_, index) => Some(index),
            _ => None,
        };
        self.marks.iter().rev().find_map(index).unwrap_or(LogIndex::ZERO)
    }
}

/// Names all servers that crash or restart in the same action as the server of `record`, up to that server. Their notes
/// have the same place on the time bar, which therefore shows only the last note.
fn together(record: &Record, all: &[Record], [one, several]: [&str; 2]) -> String {
    let until_record = &all[..all.partition_point(|other| other.id <= record.id)];
    let in_action = until_record.iter().rev().take_while(|other| record.at.since(other.at) < ONE_ACTION);

    let mut servers = Vec::new();
    for other in in_action.filter(|other| discriminant(&other.what) == discriminant(&record.what)) {
        if let TraceEvent::Crashed { server, .. } | TraceEvent::Started { server, .. } = other.what
            && !is_new_server(other, all)
            && (is_restart(other) || matches!(other.what, TraceEvent::Crashed { .. }))
        {
            servers.push(server);
        }
    }
    servers.order_by_key(|server| *server);
    format!("{} {}", list(&servers), if servers.len() == 1 { one } else { several })
}

/// Returns the question that a record makes possible for the rest of the run.
const fn first(record: &Record) -> Option<(NodeId, Asks)> {
    let TraceEvent::Node { server, event } = &record.what else { return None };
    if matches!(event, Event::SteppedDown { was: Role::Leader, .. }) {
        Some((*server, Asks::SteppedDown))
    } else if matches!(event, Event::VoteRefused { .. } | Event::VoteIgnored { .. }) {
        Some((*server, Asks::VotedNo))
    } else {
        None
    }
}

/// Whether the record matters to a reader of the story. The other records are intermediate steps.
fn is_notable(record: &Record) -> bool {
    match &record.what {
        TraceEvent::Started { .. } => is_restart(record),
        TraceEvent::Node { event, .. } => !matches!(
            event,
            Event::TermAdvanced { .. }
                | Event::PreVoteGranted { .. }
                | Event::VoteCounted { .. }
                | Event::Appended { .. }
                | Event::Matched { .. }
                | Event::Backtracked { .. }
                | Event::PreVoteCounted { .. }
                | Event::ProposalForwarded { .. }
                | Event::StaleIgnored { .. }
        ),
        _ => Sort::of(record) != Sort::Messages,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use raftarium_sim::core::{Mistake, Mistakes, NodeId};
    use raftarium_sim::whiteboard::{Whiteboard, read};
    use raftarium_sim::{DiskSettings, LinkSettings, PacketClass, Timeline};

    #[test]
    fn an_election_is_marked_before_its_leader() {
        let timeline = fixture::settled(5);
        let mut digest = Digest::default();
        digest.read(timeline.all_records());
        let kinds: Vec<MarkKind> = digest.marks.iter().map(|mark| mark.kind).collect();
        assert!(matches!(kinds[..], [MarkKind::Election(_), ..]), "{kinds:?}");
        assert!(kinds.iter().any(|kind| matches!(kind, MarkKind::Leader(_))));
        assert!(kinds.iter().any(|kind| matches!(kind, MarkKind::Commit(_, LogIndex(1)))));
    }

    #[test]
    fn the_last_note_of_an_action_names_all_its_servers() {
        let mut timeline = fixture::settled(5);
        for command in [|server| Command::Crash { server }, |server| Command::Restart { server }] {
            for server in [2, 3, 5].map(NodeId) {
                timeline.dispatch(command(server)).expect("the server exists");
            }
            timeline.advance(Duration::from_millis(1));
        }
        let mut digest = Digest::default();
        digest.read(timeline.all_records());

        let notes = Vec::from_iter(digest.chronicle.notes().iter().map(|note| &*note.words));
        assert_eq!([notes[0], notes[2], notes[5]], ["S2 crashes", "S2, S3 and S5 crash", "S2, S3 and S5 restart"]);
    }

    #[test]
    fn the_preparation_of_a_whiteboard_has_no_marks() {
        let board = read("S1: 1 2 leader term 3\nS2: 1\nS3: 1 crashed").expect("a board");
        let shared = Whiteboard::new(board).let_it_run().expect("a run");
        let mut timeline = Timeline::replay(shared.run).expect("a valid run");
        timeline.seek(shared.at.expect("a moment"));
        timeline.dispatch(Command::Restart { server: NodeId(3) }).expect("the server exists");

        let mut digest = Digest::of(timeline.setup());
        digest.begin_at(timeline.handover());
        digest.read(timeline.all_records());

        assert_eq!(Vec::from_iter(digest.chronicle.notes().iter().map(|note| &*note.words)), ["S3 restarts"]);
        assert_eq!(Vec::from_iter(digest.marks.iter().map(|mark| mark.kind)), [MarkKind::Mend]);
        assert_eq!(digest.chronicle.leader().map(|leader| leader.server), Some(NodeId(1)));
    }

    #[test]
    fn each_index_has_one_commit_mark() {
        let timeline = fixture::settled(5);
        let mut digest = Digest::default();
        digest.read(timeline.all_records());
        let commits = digest.marks.iter().filter(|mark| matches!(mark.kind, MarkKind::Commit(_, LogIndex(1))));
        assert_eq!(commits.count(), 1);
    }

    #[test]
    fn restoring_the_first_settings_heals_a_fault() {
        let mut timeline = fixture::settled(3);
        let (server, setup) = (NodeId(2), timeline.setup().clone());
        let (from, to, both) = (NodeId(1), NodeId(2), true);
        let disk = |settings| Command::SetDisk { server, settings };
        let link = |settings| Command::SetLink { from, to, both, settings };
        let filter = |classes| Command::Filter { from, to, both, classes };
        let mistakes = |mistakes| Command::MakeMistakes { server, mistakes };
        let pairs = [
            (disk(DiskSettings { lies: true, ..setup.disk }), disk(setup.disk)),
            (link(LinkSettings { loss_ppm: 1, ..setup.link }), link(setup.link)),
            (
                Command::SetAllLinks { settings: LinkSettings { duplicate_ppm: 1, ..setup.link } },
                Command::SetAllLinks { settings: setup.link },
            ),
            (filter(vec![PacketClass::Append]), filter(vec![])),
            (Command::SetClock { server, drift_ppm: 5 }, Command::SetClock { server, drift_ppm: 0 }),
            (mistakes(Mistake::SkipUpToDateCheck.into()), mistakes(Mistakes::NONE)),
            (Command::Pause { server }, Command::Resume { server }),
        ];
        for command in pairs.iter().flat_map(|(fault, cure)| [fault, cure]) {
            timeline.dispatch(command.clone()).expect("there are three servers");
        }
        let mut digest = Digest::of(&setup);
        digest.read(timeline.all_records());
        let faults = |mark: &&Mark| matches!(mark.kind, MarkKind::Fault | MarkKind::Mend);
        let kinds: Vec<MarkKind> = digest.marks.iter().filter(faults).map(|mark| mark.kind).collect();
        assert_eq!(kinds, [MarkKind::Fault, MarkKind::Mend].repeat(pairs.len()));
    }

    #[test]
    fn a_new_server_starts_and_a_crashed_one_restarts() {
        let (mut timeline, server) = (fixture::settled(3), NodeId(2));
        for command in [Command::Crash { server }, Command::Restart { server }, Command::AddServer] {
            timeline.dispatch(command).expect("there are three servers");
            timeline.advance(Duration::from_millis(10));
        }
        let mut digest = Digest::default();
        digest.read(timeline.all_records());
        let words: Vec<&str> = digest.chronicle.notes().iter().map(|note| &*note.words).collect();
        assert!(words.contains(&"S2 restarts") && words.contains(&"S4 starts with an empty disk"), "{words:?}");
    }

    #[test]
    fn a_leader_that_steps_down_has_a_mark_and_a_question() {
        let mut timeline = fixture::settled(3);
        let leads = crate::facts::names::leader(&timeline.view()).expect("a leader after a second").id;
        let other = NodeId(leads.0 % 3 + 1);
        timeline.dispatch(Command::TimeOut { server: other }).expect("the server is a follower");
        let before = timeline.world().record_count();
        timeline.advance(Duration::from_millis(200));
        let mut digest = Digest::default();
        digest.read(timeline.all_records());
        assert!(digest.marks.iter().any(|mark| matches!(mark.kind, MarkKind::SteppedDown(_))));
        let now = timeline.world().record_count();
        let asked = |server, records| digest.has_done(server, Asks::SteppedDown, records);
        assert_eq!((asked(leads, before), asked(leads, now), asked(other, now)), (false, true, false));
    }

    #[test]
    fn forgotten_records_can_be_read_again() {
        let timeline = fixture::settled(5);
        let mut digest = Digest::default();
        digest.read(timeline.all_records());
        let whole = digest.clone();
        digest.forget_after(10);
        assert!(digest.marks.len() < whole.marks.len());
        digest.read(&timeline.all_records()[10..]);
        assert_eq!(digest, whole);
    }
}
