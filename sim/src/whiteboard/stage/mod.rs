//! A simulated world in which nothing happens by itself.
//!
//! All links between servers are clogged, the timers are hours long, and disks are instant unless a step stalls them.
//! Each step becomes ordinary commands of the simulator, so the result is an ordinary run of the real core.

mod arrows;
pub(super) mod effects;
mod journal;
mod labels;
mod large;
mod members;
mod next_index;
mod partition;
mod poll;
mod read;
mod small;
mod start;
mod words;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{EntryId, Instant, Message, Mistakes, Node, NodeId, Settings, Term};

pub(super) use self::arrows::Call;
pub(super) use self::effects::Report;
use self::effects::{Decided, Disks, Effect};
pub(super) use self::journal::{Delivery, Guess};
use self::labels::Labels;
pub(super) use self::poll::{Poll, Response};
use super::answer::{Cell, Role, State};
use super::board::id_of;
use super::changes;
use super::names::Names;
use super::step::Step;
use crate::model::address::position;
use crate::model::command::{Command, PacketAct, Timed};
use crate::model::order::Order;
use crate::model::packet::PacketId;
use crate::model::paper;
use crate::model::run::Run;
use crate::model::trace::TraceEvent;
use crate::outlook::log::Log;
use crate::outlook::pending::Logs;
use crate::world::World;

/// The simulated time between two steps. It exceeds the latency, so the picture of a step shows no lost messages.
const PAUSE: Duration = Duration::from_millis(20);
/// The most commands of a run. The history of a full board needs about half of them.
const COMMANDS_MAX: usize = 100_000;

/// The reason why a step is impossible, in whole sentences.
pub(super) type Refusal = String;

#[derive(Clone)]
pub(super) struct ManualWorld {
    world: World,
    names: Names,
    commands: Vec<Timed>,
    /// The messages that only a line of their own delivers, in the order of their delays.
    delayed: Vec<PacketId>,
    labels: Labels,
    /// The changed rules, which all servers follow.
    changes: Mistakes,
    /// The sides of the partition, which together contain all servers. Empty without a partition.
    groups: Vec<Vec<NodeId>>,
    have_members_changed: bool,
    /// The decisions of the servers during the current step.
    decisions: Vec<Decided>,
    /// The deliveries of the current step. Only a rehearsal keeps them.
    journal: Option<Vec<Delivery>>,
}

/// A message between servers that waits for a step.
#[derive(Clone, Debug)]
pub(super) struct Waiting {
    pub(super) id: PacketId,
    pub(super) message: Message,
    pub(super) is_delayed: bool,
}

impl ManualWorld {
    pub(super) const fn world(&self) -> &World {
        &self.world
    }

    #[cfg(test)]
    pub(super) const fn names(&self) -> &Names {
        &self.names
    }

    pub(super) const fn changes(&self) -> Mistakes {
        self.changes
    }

    pub(super) fn commands(&self) -> &[Timed] {
        &self.commands
    }

    pub(super) fn run(&self) -> Run {
        Run { setup: self.world.setup().clone(), commands: self.commands.clone() }
    }

    /// Plays a step, or only lets the time of a note pass.
    pub(super) fn play_line(&mut self, step: Option<&Step>) -> Result<Report, Refusal> {
        step.map(|step| self.play(step)).unwrap_or_else(|| {
            self.pass(PAUSE);
            Ok(Report::default())
        })
    }

    /// Plays a step. After a refusal, the stage is of no further use.
    pub(super) fn play(&mut self, step: &Step) -> Result<Report, Refusal> {
        if let Some(server) = step.servers().into_iter().find(|server| !self.exists(*server)) {
            return Err(format!("{} doesn't exist yet. A leader must add it first.", self.names.of(server)));
        }

        let (before, violations) = (self.states(), self.world.violations().len());
        self.decisions.clear();

        let mut report = match step {
            Step::Wins { server, term, voters } => self.wins(*server, *term, voters.as_deref())?,
            Step::Appends { server, entries, command } => self.appends(*server, *entries, command)?,
            Step::Replicates { server, followers, through, resume } => {
                self.replicates(*server, followers.as_deref(), *through, *resume)?
            }
            Step::Proposes { server, command } => self.proposes(*server, command)?,
            Step::Does { server, what } => self.does(*server, *what)?,
            Step::Handles { how, messages } => self.handles(*how, *messages)?,
            Step::Partitions { groups } => self.partitions(groups)?,
            Step::Heals => self.heals()?,
            Step::Reads { server, key } => self.reads(*server, key)?,
            Step::Adds { server, member } => self.adds(*server, *member)?,
            Step::Removes { server, member } => self.removes(*server, *member)?,
        };
        self.pass(PAUSE);

        if !report.is_complete {
            let after = self.states();
            let disks = if self.has_lost_disk() {
                Disks::OneWasLost
            } else if self.changes.is_empty() {
                Disks::Intact
            } else {
                Disks::UnderChangedRules
            };
            report.effects.extend(effects::changes(&before, &after, &self.decisions));
            report.effects.extend(effects::losses(&before, &after, disks));
        }
        report.effects.extend(report.remark.take());

        // The checks report each pair of servers, but one example of a broken rule is enough for a reader.
        let mut told = Vec::new();
        for violation in &self.world.violations()[violations..] {
            if !told.contains(&violation.rule) {
                told.push(violation.rule);
                let breach = self.world.breach(violation.after).cloned();
                report.effects.extend(breach.map(|breach| Effect::Broken(violation.rule, breach)));
            }
        }
        Ok(report)
    }

    /// Starts the timers and the network. Returns the moment after that.
    pub(super) fn let_it_run(&mut self) -> Result<Instant, Refusal> {
        let settings = Settings { mistakes: self.changes, ..paper::settings(Settings::plain()) };
        for server in self.ids() {
            self.command(Command::Configure { server, settings: settings.clone().into() })?;
        }
        self.pairs().try_for_each(|(from, to)| self.command(Command::Unclog { from, to, both: true }))?;
        Ok(self.world.now())
    }

    /// Returns the waiting messages, with the delayed ones last.
    pub(super) fn waiting(&self) -> Vec<Waiting> {
        let held = self.world.packets().filter(|packet| packet.held.is_some() && packet.lost.is_none());
        let with_message =
            |id| Some(Waiting { id, message: self.world.message(id)?.clone(), is_delayed: self.delayed.contains(&id) });
        let mut waiting = Vec::from_iter(held.filter_map(|packet| with_message(packet.id)));
        waiting.order_by_key(|waiting| self.delayed.iter().position(|id| *id == waiting.id));
        waiting
    }

    /// Returns the whole logs, with the entries that snapshots cover.
    pub(super) fn logs(&self) -> Vec<Log> {
        let logs = Logs::of(&self.world);
        self.world.servers().iter().map(|server| logs.current(server)).collect()
    }

    pub(super) fn states(&self) -> Vec<State> {
        let members = self.newest_members();
        let state = |(server, log): (_, Log)| {
            let view = self.world.server_view(server, 0);
            let cell = |id: EntryId| Cell {
                index: id.index,
                term: id.term,
                command: self.labels.on(server, id),
                // The checks know an entry by its index and term, so they can't tell which twin is committed.
                is_committed: id.index <= view.commit
                    || self.world.checks.is_committed(id) && !self.labels.has_twin(id),
                may_be_committed: false,
                is_in_snapshot: id.index <= view.base.index,
            };
            let role = match view.role {
                None => Role::Down,
                Some(raftarium_core::Role::Leader) => Role::Leader,
                Some(raftarium_core::Role::Follower) => Role::Follower,
                Some(raftarium_core::Role::Candidate | raftarium_core::Role::PreCandidate) => Role::Candidate,
            };
            let vote = view.vote.map(position);
            State {
                role,
                term: view.term,
                vote,
                commit: view.commit,
                log: log.entries().map(cell).collect(),
                group: self.group(view.id),
                is_outside: !members.contains(&view.id),
                is_stalled: view.disk.stalled,
            }
        };
        self.world.servers().iter().zip(self.logs()).map(state).collect()
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        (0..self.world.servers().len()).map(id_of)
    }

    fn pairs(&self) -> impl Iterator<Item = (NodeId, NodeId)> + use<> {
        let ids = self.ids();
        self.ids().flat_map(move |one| ids.clone().filter(move |other| one < *other).map(move |other| (one, other)))
    }

    fn exists(&self, server: NodeId) -> bool {
        position(server) < self.world.servers().len()
    }

    pub(super) fn has_lost_disk(&self) -> bool {
        self.commands.iter().any(|timed| matches!(timed.command, Command::Wipe { .. }))
    }

    pub(super) fn is_stalled(&self, server: NodeId) -> bool {
        self.world.servers()[position(server)].disk.settings().stalled
    }

    /// Whether a server holds messages back until its disk has saved its writes.
    fn waits_for_disk(&self, server: NodeId) -> bool {
        self.world.servers()[position(server)].held_messages().next().is_some()
    }

    /// Returns the number of copies that a leader needs, among the members that it knows.
    fn copies_to_commit(&self, leader: NodeId) -> usize {
        changes::copies_to_commit(self.changes, self.members(leader).len())
    }

    /// Lets a server follow the changed rules from now on.
    fn change_rules(&mut self, server: NodeId) -> Result<(), Refusal> {
        if self.world.settings(server).is_some_and(|settings| settings.mistakes != self.changes) {
            self.command(Command::MakeMistakes { server, mistakes: self.changes })?;
        }
        Ok(())
    }

    pub(super) fn is_up(&self, server: NodeId) -> bool {
        self.world.node(server).is_some()
    }

    pub(super) fn leads(&self, server: NodeId) -> bool {
        self.world.node(server).is_some_and(Node::is_leader)
    }

    /// Returns the term in memory, or on the disk after a crash.
    pub(super) fn term(&self, server: NodeId) -> Term {
        let server = &self.world.servers()[position(server)];
        server.node().map_or(server.disk.durable().hard_state, Node::hard_state).term
    }

    pub(super) fn last_term(&self) -> Term {
        self.ids().map(|server| self.term(server)).max().unwrap_or_default()
    }

    fn running(&self, server: NodeId) -> Result<&Node, Refusal> {
        self.world.node(server).ok_or_else(|| {
            format!("{server} has crashed. Write “{server} restarts” first.", server = self.names.of(server))
        })
    }

    fn leader(&self, server: NodeId) -> Result<&Node, Refusal> {
        let node = self.running(server)?;
        if node.is_leader() {
            Ok(node)
        } else {
            Err(format!("{} doesn't lead, and only a leader can do this (§5.3).", self.names.of(server)))
        }
    }

    /// Carries out a command, and the writes that follow from it.
    fn command(&mut self, command: Command) -> Result<(), Refusal> {
        if self.commands.len() >= COMMANDS_MAX {
            return Err(format!("The run has more than {COMMANDS_MAX} actions. Use fewer steps, or lower terms."));
        }
        self.world.check(&command).map_err(|error| words::impossible_command(&error, self.names.naming()))?;

        let at = self.world.earliest_command();
        self.world.execute(at, &command);
        self.collect_decisions();
        self.commands.push(Timed { at, command });
        self.pass(Duration::ZERO);
        Ok(())
    }

    fn pass(&mut self, time: Duration) {
        let until = self.world.now() + time;
        while self.world.next_event_at().is_some_and(|at| at <= until) {
            self.world.step();
            self.collect_decisions();
        }
        self.world.rest_until(until);
    }

    /// Keeps the decisions of the world's last event or command, and drops its other records.
    fn collect_decisions(&mut self) {
        for record in self.world.take_records() {
            if let TraceEvent::Node { server, event } = record.what
                && let Some(decision) = self.world.decisions().iter().find(|decision| decision.record == record.id)
            {
                self.decisions.push(Decided { server, event, reason: decision.reason.clone() });
            }
        }
    }

    /// Lets messages travel together, and waits until they have arrived.
    fn deliver(&mut self, messages: &[Waiting]) -> Result<(), Refusal> {
        let (delivery, earlier) = (self.begin_delivery(messages), self.decisions.len());
        self.act_on(messages, PacketAct::Release)?;
        let last = messages.iter().filter_map(|waiting| self.world.arrives(waiting.id)).max();
        self.pass(last.map_or(Duration::ZERO, |last| last.since(self.world.now())));

        if let Some((journal, delivery)) = self.journal.as_mut().zip(delivery) {
            journal.push(Delivery { decisions: self.decisions[earlier..].to_vec(), ..delivery });
        }
        Ok(())
    }

    fn act_on(&mut self, messages: &[Waiting], act: PacketAct) -> Result<(), Refusal> {
        messages.iter().try_for_each(|waiting| self.command(Command::Packet { packet: waiting.id, act }))
    }

    /// Does something, and loses the new messages that are left afterwards.
    fn without_leftovers<T>(&mut self, act: impl FnOnce(&mut Self) -> Result<T, Refusal>) -> Result<T, Refusal> {
        let last_old = self.world.packets().map(|packet| packet.id).max();
        let result = act(self)?;

        self.act_on(&self.waiting_after(last_old), PacketAct::Drop)?;
        Ok(result)
    }

    /// Returns the waiting messages that are newer than a packet.
    fn waiting_after(&self, last_old: Option<PacketId>) -> Vec<Waiting> {
        self.waiting().into_iter().filter(|waiting| Some(waiting.id) > last_old).collect()
    }
}
