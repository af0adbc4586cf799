//! Carries out the lab's actions on the cluster: commands, undo and redo, repeated faults and plans.

#[cfg(test)]
mod tests;

use std::collections::VecDeque;
use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, MembershipChangeError, NodeId};
use raftarium_sim::outlook::split_vote;
use raftarium_sim::story::{Topic, commanded};
use raftarium_sim::swarm::Chaos;
use raftarium_sim::{ClientId, Command, CommandError, Op, Refusal, Retries, Timed, Timeline, World};

use crate::facts::aims::{self, Aim, Aimed};
use crate::facts::{names, newcomer};
use crate::forms::{Fault, Field, Form, Repeat, Sheet, repeat, settings};
use crate::state::lab::tools::Order;
use crate::state::{About, LiveRun, Operating, State};
use crate::widgets::{seconds, sentence};

/// A copy of the state, to which an action can return. A plain clone would share the timeline.
struct Checkpoint {
    state: State,
    timeline: Timeline,
}

/// The steps in which the run skips to its first leader, and their largest number. Consul's elections take up to 10 s.
const SKIP: Duration = Duration::from_millis(100);

const SKIPS_MAX: u32 = 110;

impl State {
    pub(crate) fn submit(&mut self, fields: &[Field]) {
        let Some(sheet) = self.panels.sheet.clone() else { return };
        if let Form::Repeat(fault) = sheet.form {
            match repeat::read(fault, fields) {
                Ok(repeat) => {
                    self.panels.sheet = None;
                    self.begin_repeat(repeat);
                }
                Err(why) => self.show_notice(About::Command, why),
            }
            return;
        }
        match self.run.with_world(|world| Sheet::commands(sheet.form, fields, &self.run.view, world)) {
            Ok(commands) => {
                if self.dispatch_all(commands) {
                    self.panels.sheet = None;
                }
            }
            Err(why) => self.show_notice(About::Command, why),
        }
    }

    /// Sends a request. Without a `server`, it goes to the latest leader. A client that retries finds the leader
    /// itself.
    pub(crate) fn ask(&mut self, client: ClientId, server: Option<NodeId>, op: Op, retries: Option<Retries>) {
        let usual_retries = self.run.with_world(|world| world.retries(client));
        let mut commands = Vec::new();

        // The run must contain a new choice of retries, or its link would play differently.
        if let Some(retries) = retries
            && usual_retries.is_some_and(|usual| usual != retries)
        {
            commands.push(Command::SetRetries { client, retries });
        }

        commands.push(Command::Request { client, server, op });

        // A client that never retries has only one try, so the page tells it who leads.
        if server.is_none() && retries.or(usual_retries) == Some(Retries::Never) {
            self.aim(Aim::Leader, &commands);
        } else {
            self.dispatch_all(commands);
        }
    }

    /// Executes an action that chooses its servers in each cluster, or tells why it is impossible.
    pub(crate) fn aim(&mut self, aim: Aim, pattern: &[Command]) {
        if let Err(why) = self.try_aim(aim, pattern) {
            self.show_notice(About::Command, why);
        }
    }

    fn try_aim(&mut self, aim: Aim, pattern: &[Command]) -> Result<(), String> {
        let resolve = |run: &LiveRun| run.with_world(|world| aims::resolve(aim, pattern, &run.view, world));
        let why = match resolve(&self.run) {
            Ok(resolved) if resolved.commands.is_empty() => return Ok(()),
            Ok(resolved) => {
                self.dispatch_aimed(aim, resolved.commands);
                return Ok(());
            }
            Err(why) => why,
        };

        // B gets its pattern from the commands of A, so only an action without a pattern can happen in B alone.
        if !pattern.is_empty() || self.run.other.as_ref().is_none_or(|other| resolve(&other.state.run).is_err()) {
            return Err(why);
        }
        self.act_only_in_second(aim, None);
        if aim == Aim::Heal { Ok(()) } else { Err(format!("Nothing happens in A. {why}")) }
    }

    /// Notes an action for which the first cluster has no command. Without a `command`, B chooses its own.
    fn act_only_in_second(&mut self, aim: Aim, command: Option<Command>) {
        self.in_both(|state| {
            let at = state.run.with_world(World::earliest_command);
            state.leave_future();
            state.go(|timeline| timeline.seek(at));
            state.note_aim(aim, at, command.map(|command| vec![Timed { at, command }]));
        });
    }

    /// Executes the commands that the first cluster has for an aim. Returns whether it did.
    fn dispatch_aimed(&mut self, aim: Aim, commands: Vec<Command>) -> bool {
        self.in_both(|state| {
            let first = state.run.with_world(World::earliest_command);
            let is_done = state.dispatch_in_first(commands);
            if is_done {
                state.note_aim(aim, first, None);
            }
            is_done
        })
    }

    /// Notes that the commands from the time `first` up to now have an aim.
    fn note_aim(&mut self, aim: Aim, first: Instant, second: Option<Vec<Timed>>) {
        let aims = Rc::make_mut(&mut self.run.aims);
        let place = aims.partition_point(|aimed| aimed.first < first);
        aims.insert(place, Aimed { aim, first, last: self.playback.now, second });
    }

    /// Acts on the first cluster. The second cluster of a comparison follows when the action is complete.
    fn in_both<T>(&mut self, act: impl FnOnce(&mut Self) -> T) -> T {
        let other = self.run.other.take();
        let result = act(self);
        self.run.other = other;

        if let Some(failure) = self.lead_on() {
            self.show_notice(About::Command, failure);
        }
        result
    }

    /// Executes all commands in order, or none of them. Returns whether it did. A new server gets the settings and the
    /// network of the others. A busy client gives up its earlier requests before it sends a new one.
    pub(crate) fn dispatch_all(&mut self, commands: Vec<Command>) -> bool {
        // After "Crash the leader", a server can be down in B alone.
        if let [restart @ Command::Restart { .. }] = &commands[..] {
            let accepts = |run: &LiveRun| run.with_world(|world| world.check(restart).is_ok());
            if self.run.clusters().map(accepts).eq([false, true]) {
                self.act_only_in_second(Aim::Heal, Some(restart.clone()));
                return true;
            }
        }
        // The two clusters of a comparison can be split differently, so each chooses the side of a new server.
        if commands == [Command::AddServer] && self.run.other.is_some() {
            return self.dispatch_aimed(Aim::Leader, commands);
        }
        self.in_both(|state| state.dispatch_in_first(commands))
    }

    fn dispatch_in_first(&mut self, commands: Vec<Command>) -> bool {
        // A single command changes nothing if it is refused. Several commands need a way back.
        let before = (commands.len() > 1).then(|| self.checkpoint());
        let first = self.run.with_world(World::earliest_command);

        let mut todo = VecDeque::from(commands);
        let mut count = 0;
        let mut gave_up = None;
        while let Some(mut command) = todo.pop_front() {
            if let Err(CommandError::ClientBusy { client }) = self.run.with_world(|world| world.check(&command)) {
                todo.push_front(std::mem::replace(&mut command, Command::GiveUp { client }));
                gave_up = Some(client);
            }

            count += 1;
            let links = (command == Command::AddServer).then(|| newcomer::links(&self.run.view, self.run.setup.link));
            if let Err(error) = self.try_dispatch(command) {
                if let Some(before) = before {
                    self.roll_back(before);
                }
                self.show_notice(About::Command, self.refusal(&error));
                return false;
            }

            if let Some(links) = links {
                for command in self.run.with_world(settings::like_the_others).into_iter().chain(links).rev() {
                    todo.push_front(command);
                }
            }
        }

        // Undo takes the commands back together. The groups of later commands now belong to another branch.
        let together = Rc::make_mut(&mut self.run.together);
        together.retain(|(_, last)| *last < first);
        if count > 1 {
            together.push((first, self.playback.now));
        }

        if let Some(client) = gave_up {
            self.show_notice(About::Success, format!("Client {} gives up its earlier request.", client.0));
        }
        true
    }

    /// Says why a command is impossible, and what to do if time would help.
    fn refusal(&self, error: &CommandError) -> String {
        let what = match error {
            CommandError::Refused { reason: Refusal::Membership(MembershipChangeError::Pending { .. }), .. } => {
                "The previous change of the members"
            }
            CommandError::Refused {
                reason: Refusal::Membership(MembershipChangeError::TermNotCommitted { .. }),
                ..
            } if self.run.setup.raft.no_op_on_election => "The first entry of the new leader",
            _ => return sentence(&error.to_string()),
        };
        let wait = if self.playback.playing { "Wait until it is" } else { "Press Play until it is" };
        format!("{what} isn’t committed yet. {wait}, and then try again.")
    }

    /// Causes a split vote. Two clusters with the same leader get the same commands, if these split both votes.
    pub(crate) fn split_vote(&mut self) {
        let leader = |run: &LiveRun| names::leader(&run.view).map(|leader| leader.id);
        let alike = self.run.other.as_ref().map(|other| &other.state.run).filter(|it| leader(it) == leader(&self.run));
        let (found, fits_both) = self.run.with_world(|first| {
            match alike.and_then(|run| run.with_world(|second| split_vote::find(&[first, second]).ok())) {
                Some(found) => (Ok(found), true),
                None => (split_vote::find(&[first]), false),
            }
        });
        let found = match found {
            Ok(found) => found,
            Err(why) => return self.show_notice(About::Command, sentence(&why.to_string())),
        };

        // The search knows no later commands, so the wait must not run into them.
        self.leave_future();
        self.go_on(found.wait);
        self.in_both(|state| {
            let first = state.run.with_world(World::earliest_command);
            if state.dispatch_in_first(found.commands) {
                let same = state.commands_so_far().iter().filter(|timed| timed.at >= first).cloned().collect();
                state.note_aim(Aim::SplitVote, first, fits_both.then_some(same));
            }
        });
    }

    /// Advances the time. Random and repeated faults and the operator act only after the known part of the run, which
    /// stays as it is.
    pub(crate) fn go_on(&mut self, by: Duration) {
        self.leave_undone();
        let until = self.playback.now + by;
        let mut known = self.playback.now.max(self.playback.end);
        loop {
            let fault = self.run.chaos.map(|chaos| chaos.next_after(known));
            let (look, turn) = (self.run.journal.latest().next_look(known), self.run.next_turn(known));
            let next = fault.into_iter().chain(look).chain(turn).min();
            let Some(at) = next.filter(|at| *at <= until) else { break };
            self.go(|timeline| timeline.seek(at));
            if turn == Some(at) {
                self.take_turns(at);
            }
            if let Some(chaos) = self.run.chaos.filter(|_| fault == Some(at)) {
                let drawn = self.run.with_world(|world| chaos.draw(world));
                // `draw` returns only valid commands.
                let done = drawn.map(|command| self.try_dispatch(command));
                debug_assert!(!matches!(done, Some(Err(_))), "{done:?}");
            }
            // Like a person, the operator reads the result of one step before it takes the next one.
            if look == Some(at) && !self.playback.is_reading(&self.run) {
                self.operate();
            }
            // Several commands at one moment take a few microseconds.
            known = self.playback.now.max(at);
        }
        self.go(|timeline| timeline.seek(until));
    }

    pub(crate) fn set_chaos(&mut self, chaos: Option<Chaos>) {
        let before = std::mem::replace(&mut self.run.chaos, chaos);
        match (before, chaos) {
            (_, Some(_)) => self.playback.playing = true,
            (Some(_), None) => {
                let mends = self.run.timeline.borrow().world().mends();
                if mends.is_empty() {
                    self.heal_if_needed();
                } else {
                    self.dispatch_aimed(Aim::Heal, mends);
                }
            }
            (None, None) => {}
        }
    }

    /// Goes back to just before the last action. From there, time goes on without it, unless [`redo`](Self::redo)
    /// follows.
    pub(crate) fn undo(&mut self) {
        let now = self.playback.now;
        let done = self.run.action_times().into_iter().filter(|at| *at <= now && !self.run.turns.contains(at));
        let Some(last) = done.max() else {
            return self.show_notice(About::Command, "There is nothing to undo before this moment.".into());
        };
        let (first, _) = self.run.press_at(last);
        let words = self.action_in_words(first, last);
        let before = Instant::from_micros(first.as_micros().saturating_sub(1));
        self.run.forget_repeats_after(before);
        self.playback.playing = false;
        self.show_notice(About::Success, format!("Undone: {words}"));
        self.go(|timeline| {
            timeline.seek(before);
            // Nothing is earlier than the start, so take its events back, too.
            while first == Instant::ZERO && timeline.step_back() {}
        });
        self.run.undone = true;
    }

    /// Describes the action with the commands from the time `first` to `last`. Only the story tells all of them together.
    fn action_in_words(&self, first: Instant, last: Instant) -> String {
        let story = self.run.story();
        let told = story.finished().rfind(|line| line.topic == Topic::Change && (first..=last).contains(&line.at));
        let command =
            || self.commands_so_far().iter().rfind(|timed| timed.at == last).map(|timed| commanded(&timed.command));
        told.map(|line| line.lead()).or_else(command).unwrap_or_else(|| "The last action in B.".to_owned())
    }

    /// Goes forward to just after the next action.
    pub(crate) fn redo(&mut self) {
        let now = self.playback.now;
        let next = self.run.action_times().into_iter().filter(|at| *at > now && *at <= self.playback.end).min();
        let Some(next) = next else {
            let why = format!("There is nothing to redo after {}.", seconds(now));
            return self.show_notice(About::Command, why);
        };
        let (_, last) = self.run.press_at(next);
        self.playback.playing = false;
        self.notice = None;
        self.go(|timeline| timeline.seek(last));
    }

    fn checkpoint(&self) -> Checkpoint {
        Checkpoint { state: self.clone(), timeline: self.run.timeline.borrow().clone() }
    }

    /// Returns to a checkpoint. The version goes on, so that the page is drawn again.
    fn roll_back(&mut self, Checkpoint { state, timeline }: Checkpoint) {
        *self = Self { version: self.version, ..state };
        *self.run.timeline.borrow_mut() = timeline;
    }

    /// Starts a fault that comes back. It takes the place of an earlier one at the same link or disk.
    pub(crate) fn begin_repeat(&mut self, repeat: Repeat) {
        self.run.add_repeat(repeat, self.playback.now);
        self.dispatch_all(repeat.fault.turn(true, &self.run.view).into_iter().collect());
        self.playback.playing = true;
    }

    /// Ends a repeated fault and repairs its damage. `None` ends all of them, and clears all other faults, too.
    pub(crate) fn end_repeat(&mut self, fault: Option<Fault>) {
        Rc::make_mut(&mut self.run.schedule).retain(|other| fault.is_some_and(|fault| other.repeat.fault != fault));
        match fault {
            Some(fault) => _ = self.dispatch_all(fault.turn(false, &self.run.view).into_iter().collect()),
            None => self.heal_if_needed(),
        }
    }

    fn heal_if_needed(&mut self) {
        let _has_no_faults = self.try_aim(Aim::Heal, &[]);
    }

    /// Starts and ends the repeated faults whose turn is now.
    pub(crate) fn take_turns(&mut self, at: Instant) {
        for scheduled in Rc::clone(&self.run.schedule).iter() {
            let Some(turn) = scheduled.command_at(at, &self.run.view) else { continue };
            let sent = self.run.with_world(World::earliest_command);
            // The link and the server exist, so the simulator accepts the command.
            let done = self.try_dispatch(turn);
            debug_assert_eq!(done, Ok(()));
            Rc::make_mut(&mut self.run.turns).push(sent);
        }
    }

    pub(crate) fn order(&mut self, order: Order) {
        if order == Order::AwaitLeader {
            return self.await_leader();
        }

        // The known future has happened without this order.
        if self.run.undone || self.playback.now < self.playback.end {
            self.leave_future();
        }
        self.run.give_order(self.playback.now, order);
        self.playback.playing |= Operating::of(&self.run).progress.is_running();
    }

    fn await_leader(&mut self) {
        for _ in 0..SKIPS_MAX {
            let status = self.run.view.status();
            if status.leader.is_some() || !status.works_without(|_| false) {
                return;
            }
            self.go_on(SKIP);

            // The first entry of a new leader needs time to commit.
            if self.run.view.status().leader.is_some() {
                self.go_on(SKIP);
            }
        }
    }

    /// Lets the operator or the autopilot take the next step.
    pub(crate) fn operate(&mut self) {
        let at = self.playback.now;
        let mut operating = Operating::clone(&self.run.journal.latest());
        let commands = operating.look(&self.run.timeline.borrow());

        self.in_both(|state| {
            for command in commands {
                // The cluster can change between the look and the command. The operator then looks again.
                let first = state.run.with_world(World::earliest_command);
                if state.try_dispatch(command).is_ok() {
                    state.note_aim(Aim::Leader, first, None);
                }
            }
        });
        Rc::make_mut(&mut self.run.journal).note_look(at, self.playback.now, operating);
    }
}
