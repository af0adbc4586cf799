//! Writes the script of a run that "Build" or `raftarium/testing` has judged.
//!
//! Its program may break any rule, so nothing is inferred here: a server changes only in its own lines, and its first
//! line is its disk at the start. For the same reason, the sentences about its events give no causes.

use std::collections::BTreeMap;

use raftarium_observe::check::{Happening, Scene};
use raftarium_readers::recording::Checked;
use raftarium_readers::tested::{LogChange, Step, Tested};
use raftarium_sim::core::{EntryId, Event, Instant, LogIndex, NodeId, Role, Term};
use raftarium_sim::{Record, RecordId, Seen, TraceEvent, View};

use super::{TICK, VISIBLE, Writer, at, changes_of_role, last, new_commit, short};

/// The commands, by their server, their index, and the record from which on they stand there.
///
/// A script has one command for each index and term. In a wrong Raft, two servers can have different ones.
#[derive(Default)]
pub(crate) struct Appended(BTreeMap<(NodeId, LogIndex, RecordId), String>);

impl Appended {
    /// Gives each entry the command that it has on its server.
    pub(crate) fn correct(&self, view: &mut View) {
        for server in &mut view.servers {
            for entry in &mut server.log {
                let since = |record| (server.id, entry.id.index, RecordId(record));
                if let Some((_, command)) = self.0.range(since(0)..since(view.records)).next_back() {
                    entry.command = Some(command.clone());
                }
            }
        }
    }
}

/// Returns a sentence without a cause. `None` if the usual sentence has none either.
pub(crate) fn plain_sentence(record: &Record) -> Option<String> {
    let TraceEvent::Node { server, event } = &record.what else { return None };
    Some(match event {
        Event::ElectionStarted { term, .. } => format!("{server} becomes a candidate in term {term}."),
        Event::BecameLeader { term } => format!("{server} becomes a leader in term {term}."),
        Event::SteppedDown { .. } => format!("{server} becomes a follower."),
        Event::TermAdvanced { to, .. } => format!("{server} goes to term {to}."),
        Event::Truncated { first, .. } => format!("{server} deletes its log from entry {first} on."),
        Event::Committed { through } => format!("{server} sets its commitIndex to {}.", through.index),
        _ => return None,
    })
}

impl Writer {
    pub(super) fn of_tested(test: &Checked, tested: &Tested) -> Self {
        let mut writer = Self::new(test);
        writer.script.commands.clear();

        for line in test.scenes.chunk_by(|one, other| one.line == other.line) {
            let own = &line[line.len() - 1];
            writer.line = own.line;
            writer.play_line(line, tested.steps.get(&own.line).unwrap_or(&Step::default()));

            if own.line == tested.verdict.line {
                let what = format!("The test's verdict: {}", tested.verdict.title);
                writer.record(None, TraceEvent::Noted { server: writer.id(own.server), what });
            }
        }
        writer
    }

    /// Writes the scenes of a line. The last one has the variables of the line's server.
    fn play_line(&mut self, line: &[Scene], step: &Step) {
        let own = &line[line.len() - 1];
        let server = self.id(own.server);
        let place = self.numbering.place(server);
        let before = self.script.servers[place].last().map(|(_, seen)| seen.clone());

        let request = before.as_ref().and_then(|_| self.receive(line));
        let first = request.unwrap_or(self.next());
        self.times.insert(own.line, self.now);

        let mut seen = self.seen(&own.picture);
        seen.log = before.as_ref().map_or_else(|| vec![EntryId::ZERO], |before| before.log.clone());
        if let Some(change) = &step.log {
            self.change_log(server, &mut seen, change, first);
        }
        let was_down = before.as_ref().is_some_and(|before| before.role.is_none());
        if step.crashes || was_down && line[0].happening != Happening::Starts {
            seen.role = None;
        }
        seen.leader = match seen.role {
            Some(Role::Leader) => Some(server),
            Some(Role::Follower) => seen.leader.filter(|leader| *leader != server),
            _ => None,
        };

        self.record_step(server, &seen, step, request);
        if let Happening::Sends(reply) = own.happening {
            self.send(reply, request);
        }
        if before.as_ref() != Some(&seen) || step.log.is_some() {
            // A state appears with a record.
            if self.next() == first {
                self.record(None, TraceEvent::Noted { server, what: format!("{server} changes its variables.") });
            }
            self.script.servers[place].push((first, seen));
        }
    }

    /// Records the way from the last state of a server to `seen`.
    fn record_step(&mut self, server: NodeId, seen: &Seen, step: &Step, request: Option<RecordId>) {
        let started = TraceEvent::Started { server, hard_state: seen.hard_state, last: last(seen).index };
        let Some((since, before)) = self.script.servers[self.numbering.place(server)].last().cloned() else {
            self.record(None, started);
            return;
        };

        match (before.role, seen.role) {
            (None, None) => {}
            (None, Some(_)) => _ = self.record(Some(since), started),
            (Some(_), None) => _ = self.record(None, TraceEvent::Crashed { server, lost_writes: 0 }),
            (Some(_), Some(_)) => {
                for event in events(server, &before, seen, step) {
                    self.record(request, TraceEvent::Node { server, event });
                }
            }
        }
    }

    /// Goes to the time of a line. If it has a request, returns the record of its arrival.
    fn receive(&mut self, line: &[Scene]) -> Option<RecordId> {
        let time = Instant::ZERO + line[0].at;
        let request = line.iter().find_map(|scene| match scene.happening {
            Happening::Receives(request) => Some(request),
            _ => None,
        });

        self.now = (time + VISIBLE).max(self.now + TICK);
        let sent = request.map(|request| self.send(request, None));
        self.now = (time + 2 * VISIBLE).max(self.now + TICK);
        sent.map(|(packet, sent)| self.deliver(packet, sent))
    }

    fn change_log(&mut self, server: NodeId, seen: &mut Seen, change: &LogChange, since: RecordId) {
        let kept = at(seen, LogIndex(change.keeps as u64)).unwrap_or(last(seen));
        seen.log.retain(|end| end.index < kept.index);
        seen.log.push(kept);

        for entry in &change.appends {
            let id = EntryId::new(last(seen).index.next(), Term(entry.term));
            seen.log.pop_if(|end| end.term == id.term && end.index > LogIndex::ZERO);
            seen.log.push(id);

            self.script.commands.entry((id.index, id.term)).or_insert_with(|| short(&entry.command));
            self.appended.0.insert((server, id.index, since), short(&entry.command));
        }
    }
}

/// Returns the events of a running server. No sentence names the sender of its input, so the server stands in for it.
fn events(server: NodeId, old: &Seen, new: &Seen, step: &Step) -> Vec<Event> {
    let mut events = changes_of_role(server, old, new, server);

    let (from, to) = (old.hard_state.term, new.hard_state.term);
    if from != to && new.role == Some(Role::Follower) {
        let place = usize::from(matches!(events.first(), Some(Event::SteppedDown { .. })));
        events.insert(place, Event::TermAdvanced { from, to, by: server });
    }

    if let Some(change) = &step.log {
        let first = LogIndex(change.keeps as u64).next();
        if first <= last(old).index {
            events.push(Event::Truncated { first, last: last(old), by: at(new, first).unwrap_or(last(new)) });
        }
        if first <= last(new).index {
            events.push(Event::Appended { first, last: last(new) });
        }
    }

    events.extend(new_commit(old, new));
    events
}
