//! Forms, undo and redo, and random faults.

use std::cell::Ref;
use std::collections::VecDeque;
use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::story::commanded;
use raftarium_sim::swarm::Chaos;
use raftarium_sim::{ClientId, Command, CommandError, Op, Retries, Timed, World};

use crate::facts::forms::{Field, Form, Sheet, repeat, settings};
use crate::facts::names;
use crate::state::{About, Operating, Selection, State};
use crate::widgets::seconds;
use crate::widgets::sentence;

impl State {
    /// Returns the commands up to the displayed moment, oldest first.
    pub(crate) fn commands_so_far(&self) -> Ref<'_, [Timed]> {
        Ref::map(self.run.timeline.borrow(), |timeline| {
            let all = timeline.commands();
            &all[..all.partition_point(|timed| timed.at <= self.playback.now)]
        })
    }

    pub(crate) fn fill(&mut self, form: Form) {
        let sheet = self.with_world(|world| Sheet::new(form, &self.run.view, world));
        self.panels.sheet = Some(Rc::new(sheet));
        self.panels.panel = None;
    }

    pub(crate) fn submit(&mut self, fields: &[Field]) {
        let Some(sheet) = self.panels.sheet.clone() else { return };
        if let Form::Repeat(fault) = sheet.form {
            match repeat::read(fault, fields) {
                Ok(repeat) => {
                    self.panels.sheet = None;
                    self.begin_repeat(repeat);
                }
                Err(why) => self.complain(About::Command, why),
            }
            return;
        }
        match self.with_world(|world| Sheet::commands(sheet.form, fields, &self.run.view, world)) {
            Ok(commands) => {
                if self.dispatch_all(commands) {
                    self.panels.sheet = None;
                }
            }
            Err(why) => self.complain(About::Command, why),
        }
    }

    /// Sends a request. Without a `server`, it goes to the latest leader. A client that retries finds the leader
    /// itself.
    pub(crate) fn ask(&mut self, client: ClientId, server: Option<NodeId>, op: Op, retries: Option<Retries>) {
        let before = self.run.timeline.borrow().world().retries(client);
        let gives_up = retries.or(before) == Some(Retries::Never);
        let server = server.or_else(|| names::leader(&self.run.view).filter(|_| gives_up).map(|leader| leader.id));
        let changed = retries.filter(|retries| before.is_some_and(|before| before != *retries));
        let changed = changed.map(|retries| Command::SetRetries { client, retries });
        self.dispatch_all(changed.into_iter().chain([Command::Request { client, server, op }]).collect());
    }

    /// Executes all commands in order, or none of them. Returns whether it did. A new server gets the settings of the
    /// others. A busy client gives up its earlier requests before it sends a new one.
    pub(crate) fn dispatch_all(&mut self, commands: Vec<Command>) -> bool {
        let before = (commands.len() > 1).then(|| self.checkpoint());
        let first = self.with_world(World::earliest_command);
        let (mut todo, mut count) = (VecDeque::from(commands), 0);
        let mut gave_up = None;
        while let Some(mut command) = todo.pop_front() {
            if let Err(CommandError::ClientBusy { client }) = self.with_world(|world| world.check(&command)) {
                todo.push_front(std::mem::replace(&mut command, Command::GiveUp { client }));
                gave_up = Some(client);
            }

            count += 1;
            let adds = command == Command::AddServer;
            let Err(error) = self.try_dispatch(command) else {
                let rest = if adds { self.with_world(settings::like_the_others) } else { Vec::new() };
                rest.into_iter().rev().for_each(|command| todo.push_front(command));
                continue;
            };
            if let Some(before) = before {
                self.roll_back(before);
                // The second cluster has already executed some of the commands, so create it again.
                if let Some(other) = self.run.other.take() {
                    let _as_before = self.compare(other.difference().clone());
                }
            }
            self.complain(About::Command, sentence(&error.to_string()));
            return false;
        }
        // Later commands now belong to another branch.
        let together = Rc::make_mut(&mut self.run.together);
        together.retain(|(_, last)| *last < first);
        if count > 1 {
            together.push((first, self.playback.now));
        }

        if let Some(client) = gave_up {
            self.complain(About::Success, format!("{client} gives up its earlier request, and sends this one."));
        }
        true
    }

    /// Advances the time. Random and repeated faults and the operator act only after the known part of the run, which
    /// stays as it is.
    pub(crate) fn go_on(&mut self, by: Duration) {
        self.leave_undone();
        self.run.operating = Operating::of(&self.run);
        let until = self.playback.now + by;
        let mut known = self.playback.now.max(self.playback.end);
        loop {
            let fault = self.run.chaos.map(|chaos| chaos.next_after(known));
            let (look, turn) = (self.run.operating.next_look(known), self.next_turn(known));
            let next = fault.into_iter().chain(look).chain(turn).min();
            let Some(at) = next.filter(|at| *at <= until) else { break };
            self.go(|timeline| timeline.seek(at));
            if turn == Some(at) {
                self.take_turns(at);
            }
            if let Some(chaos) = self.run.chaos.filter(|_| fault == Some(at)) {
                let drawn = self.with_world(|world| chaos.draw(world));
                // `draw` returns only valid commands.
                let done = drawn.map(|command| self.try_dispatch(command));
                debug_assert!(!matches!(done, Some(Err(_))), "{done:?}");
            }
            if look == Some(at) {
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
                self.dispatch_all(mends);
            }
            (None, None) => {}
        }
    }

    /// Goes back to just before the last action. From there, time goes on without it, unless [`redo`](Self::redo)
    /// follows.
    pub(crate) fn undo(&mut self) {
        let now = self.playback.now;
        let last = {
            let timeline = self.run.timeline.borrow();
            let done = timeline.commands().iter().take_while(|timed| timed.at <= now);
            done.filter(|timed| !self.run.turns.contains(&timed.at))
                .last()
                .map(|timed| (timed.at, commanded(&timed.command)))
        };
        let Some((last, words)) = last else {
            return self.complain(About::Command, "There is nothing to undo before this moment.".into());
        };
        let (first, _) = self.press_at(last);
        let before = Instant::from_micros(first.as_micros().saturating_sub(1));
        self.forget_repeats_after(before);
        self.playback.playing = false;
        self.complain(About::Success, format!("Undone: {words}"));
        self.go(|timeline| {
            timeline.seek(before);
            // Nothing is earlier than the start, so take its events back, too.
            while first == Instant::ZERO && timeline.step_back() {}
        });
        self.run.undone = true;
    }

    /// Goes forward to just after the next action.
    pub(crate) fn redo(&mut self) {
        let now = self.playback.now;
        let next = {
            let timeline = self.run.timeline.borrow();
            let known = |at: &Instant| *at > now && *at <= timeline.end();
            timeline.commands().iter().map(|timed| timed.at).find(known)
        };
        let Some(next) = next else {
            let why = format!("There is nothing to redo after {}.", seconds(now));
            return self.complain(About::Command, why);
        };
        let (_, last) = self.press_at(next);
        self.playback.playing = false;
        self.notice = None;
        self.go(|timeline| timeline.seek(last));
    }

    /// Returns the first and the last time of the action with a command at `at`.
    fn press_at(&self, at: Instant) -> (Instant, Instant) {
        let here = |(first, last): &&(Instant, Instant)| (*first..=*last).contains(&at);
        self.run.together.iter().find(here).copied().unwrap_or((at, at))
    }

    /// Selects the next message in flight, or the previous one. After the last message, it continues with the first.
    pub(crate) fn select_next_message(&mut self, forward: bool) {
        let packets = &self.run.view.packets;
        let current = match self.panels.selection {
            Selection::Packet(packet) => packets.iter().position(|other| other.id == packet.id),
            Selection::Nothing | Selection::Server(_) | Selection::Link(..) | Selection::Entry(_) => None,
        };
        let count = packets.len();
        let next = match (current, forward) {
            (None, _) => 0,
            (Some(at), true) => at + 1,
            (Some(at), false) => at + count - 1,
        };
        match packets.get(next % count.max(1)).copied() {
            Some(packet) => {
                (self.panels.selection, self.panels.sheet, self.panels.panel, self.panels.why) =
                    (Selection::Packet(packet), None, None, None);
                self.notice = None;
            }
            None => self.complain(About::Command, "There are no messages in flight right now.".into()),
        }
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::{Change, Transition};

    use super::*;
    use crate::facts::forms::Value;
    use crate::facts::forms::presets::preset;
    use crate::facts::names::leader;
    use crate::fixture::{after, at, start};
    use crate::state::{Action, PanelAction, PlaybackAction, RunAction, Speed};

    fn settled() -> Rc<State> {
        after(start(), [PlaybackAction::SetSpeed(Speed::OneIn(20)).into(), at(1_000)])
    }

    fn commands(state: &State) -> usize {
        state.run.timeline.borrow().commands().len()
    }

    #[test]
    fn undo_and_redo_move_in_time_and_keep_all_commands() {
        let start = settled();
        let crashed = after(
            Rc::clone(&start),
            [
                RunAction::Do(Command::Crash { server: NodeId(2) }).into(),
                at(1_500),
                RunAction::Do(Command::Pause { server: NodeId(3) }).into(),
                at(2_000),
            ],
        );
        let once = after(Rc::clone(&crashed), [RunAction::Undo.into()]);
        assert!(!once.run.view.servers[2].paused && once.run.view.servers[1].role.is_none());
        let twice = after(once, [RunAction::Undo.into()]);
        assert!(twice.run.view.servers[1].role.is_some());
        assert_eq!(twice.playback.now, Instant::from_millis(1_000));
        let none = after(Rc::clone(&twice), [RunAction::Undo.into()]);
        assert!(none.notice.as_ref().is_some_and(|notice| notice.text.contains("nothing to undo")));
        assert_eq!(none.playback.now, twice.playback.now);
        let again = after(twice, [RunAction::Redo.into(), RunAction::Redo.into()]);
        assert!(again.run.view.servers[2].paused && again.run.view.servers[1].role.is_none());
        assert_eq!(commands(&again), 2);
        let end = after(again, [RunAction::Redo.into()]);
        assert!(end.notice.as_ref().is_some_and(|notice| notice.text.contains("nothing to redo")));
        assert_eq!(after(end, [at(2_000)]).run.view, crashed.run.view);
    }

    #[test]
    fn after_undo_time_goes_on_without_the_action() {
        let is_up = |state: &State, id: usize| state.run.view.servers[id - 1].role.is_some();
        let crash = |id| Action::from(RunAction::Do(Command::Crash { server: NodeId(id) }));
        for begin in [start(), settled()] {
            let later = |ms: u64| Action::from(PlaybackAction::Seek(begin.playback.now + Duration::from_millis(ms)));
            let ends = after(Rc::clone(&begin), [crash(2), later(500), crash(3), later(1_000)]);
            let undone = after(ends, [RunAction::Undo.into()]);
            assert!(!is_up(&undone, 2) && is_up(&undone, 3) && undone.run.branches.lanes.is_empty());
            let redone = after(undone, [RunAction::Redo.into()]);
            assert!(!is_up(&redone, 3));
            let on = after(
                redone,
                [
                    RunAction::Undo.into(),
                    PlaybackAction::PlayOrPause.into(),
                    PlaybackAction::Frame(90_000_000).into(),
                    PlaybackAction::Pause.into(),
                ],
            );
            assert!(!is_up(&on, 2) && is_up(&on, 3));
            assert_eq!((commands(&on), on.run.branches.lanes.len()), (1, 1), "the other future is still there");
            let twice = after(on, [RunAction::Undo.into(), PlaybackAction::StepForward.into(), later(2_000)]);
            assert!(is_up(&twice, 2) && is_up(&twice, 3));
        }
    }

    #[test]
    fn a_look_at_the_past_changes_nothing() {
        let crashed = after(settled(), [RunAction::Do(Command::Crash { server: NodeId(2) }).into(), at(2_000)]);
        let again = after(
            crashed,
            [
                RunAction::Undo.into(),
                at(500),
                PlaybackAction::PlayOrPause.into(),
                PlaybackAction::Frame(90_000_000).into(),
            ],
        );
        assert_eq!((commands(&again), again.run.branches.lanes.len()), (1, 0));
    }

    #[test]
    fn with_the_papers_raft_a_new_leader_appends_nothing() {
        let (state, paper) = (settled(), preset("paper").expect("a preset"));
        let changes = state.with_world(|world| settings::apply(paper, &state.run.view, world));
        let old = leader(&state.run.view).expect("a leader after a second");
        let (crash, entries) = (Command::Crash { server: old.id }, old.log.len());

        let state = after(state, [RunAction::DoAll(changes).into(), RunAction::Do(crash).into(), at(3_000)]);
        assert_eq!(leader(&state.run.view).expect("a new leader").log.len(), entries);
    }

    #[test]
    fn a_new_server_gets_the_settings_of_the_others() {
        let etcd = preset("etcd").expect("a preset");
        let changes = |state: &State| state.with_world(|world| settings::apply(etcd, &state.run.view, world));
        let state = settled();
        let state = after(
            Rc::clone(&state),
            [RunAction::DoAll(changes(&state)).into(), RunAction::Do(Command::AddServer).into()],
        );
        let of = |id| state.with_world(|world| world.settings(NodeId(id)).cloned()).expect("the server exists");
        let (new, old) = (of(6), of(1));
        assert_eq!((new.pre_vote, new.heartbeat_interval), (true, old.heartbeat_interval));
        let undone = after(state, [RunAction::Undo.into()]);
        assert_eq!(undone.run.view.servers.len(), 5);
    }

    #[test]
    fn two_actions_at_the_same_moment_are_undone_one_by_one() {
        let both = [
            RunAction::Do(Command::Crash { server: NodeId(2) }).into(),
            RunAction::Do(Command::Pause { server: NodeId(3) }).into(),
        ];
        let once = after(after(settled(), both), [RunAction::Undo.into()]);
        assert!(once.run.view.servers[1].role.is_none() && !once.run.view.servers[2].paused);
        let again = after(once, [RunAction::Redo.into()]);
        assert!(again.run.view.servers[2].paused);
    }

    #[test]
    fn all_commands_of_one_action_are_undone_together() {
        let state = settled();
        let leads = leader(&state.run.view).expect("a leader after a second").id;
        let changes = vec![Change::AddVoter(NodeId(6)), Change::Remove(NodeId(leads.0 % 5 + 1))];
        let change = Command::ChangeMembership { server: leads, changes, how: Transition::Auto };
        let replaced = after(Rc::clone(&state), [RunAction::DoAll(vec![Command::AddServer, change]).into()]);
        assert_eq!((replaced.run.view.servers.len(), commands(&replaced)), (6, 2));
        let undone = after(replaced, [RunAction::Undo.into()]);
        assert_eq!(undone.run.view, state.run.view);
    }

    #[test]
    fn either_all_commands_are_executed_or_none() {
        let mut state = State::clone(&settled());
        let hash = state.run.view.hash;
        let server = NodeId(1);
        assert!(!state.dispatch_all(vec![Command::Crash { server }, Command::AddServer, Command::Pause { server }]));
        assert_eq!((state.run.view.hash, state.run.view.servers.len(), commands(&state)), (hash, 5, 0));
        assert!(state.notice.as_ref().is_some_and(|notice| notice.text == "S1 has crashed; restart it first."));
        assert!(state.dispatch_all(vec![Command::Crash { server }, Command::AddServer]));
        assert_eq!(state.run.view.servers.len(), 6);
    }

    #[test]
    fn the_retry_setting_is_sent_only_when_it_changes() {
        let op = Op::Get { key: "x".into() };
        let ask = |client| {
            Action::from(RunAction::Ask { client, server: None, op: op.clone(), retries: Some(Retries::Session) })
        };
        let state = after(settled(), [ask(ClientId(1)), at(2_000), ask(ClientId(1)), ask(ClientId(2))]);
        assert_eq!(commands(&state), 5);
        assert_eq!(state.run.timeline.borrow().world().retries(ClientId(3)), Some(Retries::Never));
        let busy = after(Rc::clone(&state), [ask(ClientId(2))]);
        assert_eq!(commands(&busy), 7, "the client gives up, and asks again");
    }

    #[test]
    fn a_form_starts_with_the_current_values_and_reports_errors() {
        let state = after(settled(), [PanelAction::Fill(Form::Disk(Some(NodeId(2)))).into()]);
        let mut fields = state.panels.sheet.as_ref().expect("the form is open").fields.clone();
        let set = |fields: &mut Vec<Field>, text: &str| {
            fields[1].value = Value::Text { text: text.to_owned(), unit: "ms" };
        };
        set(&mut fields, "much");
        let wrong = after(Rc::clone(&state), [RunAction::Submit(fields.clone()).into()]);
        assert!(
            wrong.panels.sheet.is_some() && wrong.notice.as_ref().is_some_and(|notice| notice.text.contains("“much”"))
        );
        set(&mut fields, "40000000");
        let refused = after(wrong, [RunAction::Submit(fields.clone()).into()]);
        assert!(refused.panels.sheet.is_some() && refused.notice.is_some() && commands(&refused) == 0);
        set(&mut fields, "40");
        let done = after(refused, [RunAction::Submit(fields).into()]);
        assert!(done.panels.sheet.is_none() && done.notice.is_none());
        assert_eq!(done.run.view.servers[1].disk.write_max, Duration::from_millis(40));
    }

    #[test]
    fn chaos_does_not_depend_on_the_frame_rate_and_clears_its_faults_at_the_end() {
        let wild = || after(settled(), [RunAction::SetChaos(Some(Chaos::Wild)).into()]);
        let frames = |state: Rc<State>, micros: u64, count: usize| {
            after(state, (0..count).map(|_| PlaybackAction::Frame(micros).into()))
        };
        let (slow, fast) = (frames(wild(), 20_000, 3_000), frames(wild(), 600_000, 100));
        assert_eq!(slow.playback.now, fast.playback.now);
        assert_eq!(slow.run.timeline.borrow().run(), fast.run.timeline.borrow().run());
        assert!(commands(&slow) > 5);
        let calm = after(slow, [RunAction::SetChaos(None).into()]);
        assert!(calm.run.view.cuts.is_empty() && calm.run.view.servers.iter().all(|server| server.role.is_some()));
    }

    #[test]
    fn chaos_does_not_change_the_known_part_of_a_run() {
        let state =
            after(settled(), [RunAction::SetChaos(Some(Chaos::Wild)).into(), PlaybackAction::Frame(60_000_000).into()]);
        let (end, done) = (state.playback.end, commands(&state));
        let back = after(Rc::clone(&state), [at(1_100), PlaybackAction::Frame(20_000_000).into()]);
        assert_eq!((back.playback.end, commands(&back)), (end, done));
    }

    #[test]
    fn time_stops_while_the_palette_is_open() {
        let state = after(
            settled(),
            [
                PlaybackAction::PlayOrPause.into(),
                PanelAction::ShowPalette(true).into(),
                PlaybackAction::Frame(1_000_000).into(),
            ],
        );
        assert_eq!(state.playback.now, Instant::from_millis(1_000));
        let state = after(state, [PanelAction::ShowPalette(false).into(), PlaybackAction::Frame(1_000_000).into()]);
        assert!(state.playback.now > Instant::from_millis(1_000));
    }
}
