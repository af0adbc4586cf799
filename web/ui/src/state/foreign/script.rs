//! Converts the recording of another Raft to a script for the simulator's timeline.

pub(crate) mod tested;

use std::collections::BTreeMap;
use std::time::Duration;

use raftarium_observe::check::{self, Happening, Kind, Message, Picture, Scene, Server};
use raftarium_readers::recording::{Broken, Checked, Source};
use raftarium_sim::core::{
    ElectionReason, EntryId, Event, HardState, Instant, LogIndex, Membership, NodeId, Role, StepDownReason, Term,
};
use raftarium_sim::{
    Address, Glimpse, PacketId, PacketKind, PacketView, Record, RecordId, Rule, Script, Seen, TraceEvent, Violation,
};

use self::tested::Appended;
use crate::facts::numbering::Numbering;

/// The shortest time between two steps. The time bar can then stand between them.
const TICK: Duration = Duration::from_micros(2);
/// The time for which a message is visible if its arrival is not recorded.
const VISIBLE: Duration = Duration::from_millis(1);

/// The largest number of characters of a command.
const COMMAND_MAX: usize = 5;

/// A script that is being written.
pub(crate) struct Writer {
    pub(crate) script: Script,
    /// The time at which the server of each line acts.
    pub(crate) times: BTreeMap<usize, Instant>,
    /// The line and the message of each packet.
    pub(crate) sources: Vec<Source>,
    /// The command of each appended entry. Only a tested run has them.
    pub(crate) appended: Appended,
    ids: Vec<NodeId>,
    numbering: Numbering,
    line: usize,
    now: Instant,
    /// The last packet with each message, and the record of its sending.
    flying: BTreeMap<Message, (usize, RecordId)>,
    /// The last message that each server has received, by its record and its sender.
    inputs: BTreeMap<NodeId, (RecordId, NodeId)>,
}

fn entry(id: check::EntryId) -> EntryId {
    EntryId::new(LogIndex(id.index), Term(id.term))
}

/// Returns a command that fits beside the term of its entry.
fn short(command: &str) -> String {
    if command.chars().count() > COMMAND_MAX {
        format!("{command:.0$}…", COMMAND_MAX - 1)
    } else {
        command.to_owned()
    }
}

fn glimpse(message: Message) -> Glimpse {
    let kind = match (message.kind, message.accepts) {
        (Kind::Vote, None) => PacketKind::VoteRequest,
        (Kind::Vote, Some(granted)) => PacketKind::VoteReply { granted },
        (Kind::Snapshot, None) => PacketKind::Snapshot { done: true },
        (Kind::Snapshot, Some(_)) => PacketKind::SnapshotReply,
        (Kind::TimeoutNow, None) => PacketKind::TimeoutNow,
        (_, Some(accepted)) => PacketKind::AppendReply { accepted },
        (_, None) if message.count == 0 => PacketKind::Heartbeat,
        (_, None) => PacketKind::Append { entries: u32::try_from(message.count).unwrap_or(u32::MAX) },
    };
    Glimpse { kind, term: Some(Term(message.term)) }
}

impl Writer {
    /// Writes the script of the described test.
    pub(crate) fn of(test: &Checked) -> Self {
        match &test.tested {
            Some(tested) => Self::of_tested(test, tested),
            None => Self::of_checked(test),
        }
    }

    fn new(test: &Checked) -> Self {
        let ids = Vec::from_iter(test.ids.iter().copied().map(NodeId));
        let mut commands = BTreeMap::new();
        for (id, text) in &test.commands {
            commands.insert((LogIndex(id.index), Term(id.term)), short(text));
        }
        let script = Script { servers: vec![Vec::new(); ids.len()], commands, ..Script::default() };
        let (times, sources, appended, flying, inputs) = Default::default();
        let numbering = ids.iter().min().copied().map(Numbering).unwrap_or_default();
        Self { script, times, sources, appended, ids, numbering, line: 0, now: Instant::ZERO, flying, inputs }
    }

    /// Writes the states that the check has inferred, and its finding.
    fn of_checked(test: &Checked) -> Self {
        let (mut writer, finding) = (Self::new(test), test.broken.as_ref());
        let all = Membership::new(writer.ids.iter().copied()).ok();
        for (states, server) in writer.numbering.ids(writer.ids.len()).enumerate() {
            let start = writer
                .record(None, TraceEvent::Started { server, hard_state: HardState::default(), last: LogIndex::ZERO });
            writer.script.servers[states]
                .push((start, Seen { role: Some(Role::Follower), membership: all.clone(), ..Seen::default() }));
        }
        for line in test.scenes.chunk_by(|one, other| one.line == other.line) {
            let mut broken = finding.filter(|finding| finding.line == line[0].line);
            let actor = broken.map(|finding| finding.server).filter(|it| line.iter().any(|scene| scene.server == *it));
            writer.line = line[0].line;
            let owner = line[line.len() - 1].server;
            for scene in line {
                // The line of a call does not tell when its request was sent.
                let delay = if scene.server == owner { 2 * VISIBLE } else { VISIBLE };
                writer.now = (Instant::ZERO + scene.at + delay).max(writer.now + TICK);
                writer.play(scene);
                if scene.server == actor.unwrap_or(owner) && scene.happening != Happening::Starts {
                    writer.times.entry(scene.line).or_insert(writer.now);
                    broken.take().into_iter().for_each(|finding| writer.violate(finding));
                }
            }
        }
        writer
    }

    fn id(&self, server: Server) -> NodeId {
        self.ids[usize::from(server.0)]
    }

    fn next(&self) -> RecordId {
        RecordId(self.script.records.len() as u64)
    }

    fn record(&mut self, cause: Option<RecordId>, what: TraceEvent) -> RecordId {
        let id = self.next();
        self.script.records.push(Record { id, at: self.now, cause, what });
        id
    }

    fn violate(&mut self, finding: &Broken) {
        let (server, after) = (self.id(finding.server), RecordId(self.next().0 - 1));
        let what = match Rule::ALL.into_iter().find(|rule| rule.name() == finding.rule) {
            Some(rule) => {
                // The simulator ends the story of a violation itself.
                let story = finding.clause.clone();
                TraceEvent::Violated(Violation { rule, at: self.now, after, servers: vec![server], story })
            }
            None => TraceEvent::Noted { server, what: finding.story.clone() },
        };
        self.record(Some(after), what);
    }

    fn send(&mut self, message: Message, cause: Option<RecordId>) -> (usize, RecordId) {
        let (from, to) = (Address::Server(self.id(message.from)), Address::Server(self.id(message.to)));
        let (place, what) = (self.script.packets.len(), glimpse(message));
        let id = PacketId(place as u64);
        self.sources.push(Source { line: self.line, message });
        self.script.packets.push(PacketView {
            id,
            from,
            to,
            sent: self.now,
            arrives: self.now + VISIBLE,
            lost: None,
            held: None,
            what,
            bytes: 0,
        });
        (place, self.record(cause, TraceEvent::Sent { packet: id, from, to, what }))
    }

    fn deliver(&mut self, place: usize, sent: RecordId) -> RecordId {
        let packet = &mut self.script.packets[place];
        packet.arrives = self.now;
        let what = TraceEvent::Delivered { packet: packet.id, to: packet.to };
        self.record(Some(sent), what)
    }

    fn seen(&self, picture: &Picture) -> Seen {
        let role = match picture.role {
            check::Role::Follower => Role::Follower,
            check::Role::PreCandidate => Role::PreCandidate,
            check::Role::Candidate => Role::Candidate,
            check::Role::Leader => Role::Leader,
        };
        let id = |server| self.id(server);
        Seen {
            role: Some(role),
            hard_state: HardState {
                term: Term(picture.term),
                vote: picture.vote.map(id),
                commit: LogIndex(picture.commit),
            },
            leader: picture.leader.map(id),
            applied: LogIndex(picture.applied),
            log: picture.log.iter().copied().map(entry).collect(),
            membership: Membership::new(picture.voters.iter().copied().map(id)).ok(),
        }
    }

    fn play(&mut self, scene: &Scene) {
        let (server, first, seen) = (self.id(scene.server), self.next(), self.seen(&scene.picture));
        let place = self.numbering.place(server);
        let before = self.script.servers[place].last().map(|(_, seen)| seen.clone()).unwrap_or_default();
        if let Happening::Receives(message) = scene.happening {
            let (packet, sent) = self.flying.remove(&message).unwrap_or_else(|| self.send(message, None));
            let input = (self.deliver(packet, sent), self.id(message.from));
            self.inputs.insert(server, input);
        }
        let input = self.inputs.get(&server).copied();
        if scene.happening != Happening::Starts {
            for event in changes(server, &before, &seen, input.map_or(server, |(_, from)| from)) {
                let cause = input.map(|(record, _)| record).filter(|record| *record >= first);
                self.record(cause, TraceEvent::Node { server, event });
            }
        } else if before.hard_state.term > Term(0) {
            let crash = self.record(None, TraceEvent::Crashed { server, lost_writes: 0 });
            self.record(
                Some(crash),
                TraceEvent::Started { server, hard_state: seen.hard_state, last: last(&seen).index },
            );
        }
        if let Happening::Sends(message) = scene.happening {
            // A new leader has its votes, even if their arrival is not recorded.
            let latest = self.script.packets.iter_mut().rev().take(self.ids.len());
            for packet in latest.filter(|packet| packet.to == Address::Server(server)) {
                packet.arrives = packet.arrives.min(self.now);
            }
            let packet = self.send(message, message.accepts.and(input).map(|(record, _)| record));
            self.flying.insert(message, packet);
        }
        if seen != before {
            self.script.servers[place].push((first, seen));
        }
    }
}

fn last(seen: &Seen) -> EntryId {
    seen.log.last().copied().unwrap_or(EntryId::new(LogIndex::ZERO, Term(0)))
}

fn at(seen: &Seen, index: LogIndex) -> Option<EntryId> {
    seen.log.iter().find(|end| end.index >= index).map(|end| EntryId::new(index, end.term))
}

/// Returns the events between two states of a server. `from` has sent its last input.
fn changes(server: NodeId, old: &Seen, new: &Seen, from: NodeId) -> Vec<Event> {
    let mut events = changes_of_role(server, old, new, from);

    let shared =
        old.log.iter().rev().find_map(|end| Some(new.log.iter().rfind(|it| it.term == end.term)?.index.min(end.index)));
    let first = shared.or(new.log.first().map(|base| base.index)).unwrap_or(LogIndex::ZERO).next();
    if let Some(by) = at(new, first) {
        events.extend((first <= last(old).index).then(|| Event::Truncated { first, last: last(old), by }));
        events.push(Event::Appended { first, last: last(new) });
    }

    events.extend(new_commit(old, new));
    events
}

fn new_commit(old: &Seen, new: &Seen) -> Option<Event> {
    let commit = new.hard_state.commit;
    at(new, commit).filter(|_| commit > old.hard_state.commit).map(|through| Event::Committed { through })
}

/// Returns the events for another role, term, vote or leader.
fn changes_of_role(server: NodeId, old: &Seen, new: &Seen, from: NodeId) -> Vec<Event> {
    let (HardState { term, vote, .. }, mut events) = (new.hard_state, Vec::new());
    let is_later = term > old.hard_state.term;
    match (old.role, new.role) {
        (was, is) if was == is && !is_later => {}
        (_, Some(Role::Leader)) => events.push(Event::BecameLeader { term }),
        (_, Some(Role::Candidate)) => {
            events.push(Event::ElectionStarted { term, reason: ElectionReason::Timeout, attempt: 0 })
        }
        (Some(was @ (Role::Leader | Role::Candidate)), _) => {
            let reason = match new.leader.filter(|leader| *leader != server) {
                _ if is_later => StepDownReason::HigherTerm { from },
                Some(leader) => StepDownReason::LeaderFound { leader },
                None if was == Role::Candidate => StepDownReason::LeaderFound { leader: from },
                None => StepDownReason::QuorumLost,
            };
            events.push(Event::SteppedDown { was, term: old.hard_state.term, reason });
        }
        _ => {}
    }
    if is_later && new.role == Some(Role::Follower) && from != server {
        events.push(Event::TermAdvanced { from: old.hard_state.term, to: term, by: from });
    }
    let news = |now: Option<NodeId>, before| now.filter(|other| *other != server && (is_later || now != before));
    events.extend(news(vote, old.hard_state.vote).map(|to| Event::VoteGranted { to, term }));
    events.extend(news(new.leader, old.leader).map(|leader| Event::LeaderFound { leader, term }));
    events
}
