//! Moves and changes the run. The playback, the panels and the news follow it.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::stage::new_part;
use raftarium_sim::stage::pace::Text;
use raftarium_sim::story::{Line, Topic};
use raftarium_sim::{BranchError, BranchId, Command, CommandError, RecordId, Timed, Timeline, World};

use crate::browser::shape::shape;
use crate::state::lab::tools::Order;
use crate::state::news::{Sentence, Weight, is_step};
use crate::state::{About, Activity, News, PlaybackAction, RunAction, Selection, Side, State, last_run};
use crate::widgets::sentence;

impl State {
    pub(super) fn reduce_playback(&mut self, action: &PlaybackAction) {
        match action {
            // The browser had already scheduled this frame when playback stopped.
            PlaybackAction::Frame(_) if !self.playback.playing => return,
            PlaybackAction::Frame(real) => return self.play_frame(*real),
            PlaybackAction::ToParting => return self.go_to_parting(),
            PlaybackAction::StepForward | PlaybackAction::JumpForward => self.leave_undone(),
            _ => {}
        }

        let before = self.run.record_count();
        match self.playback.apply(action, &mut self.run) {
            Ok(()) => self.refresh(before),
            Err(why) => self.show_notice(About::Command, why),
        }
    }

    /// Plays a frame of `micros` real microseconds. Lessons and attacks stop by themselves.
    fn play_frame(&mut self, micros: u64) {
        let real = Duration::from_micros(micros);
        let stop = self.place.next_stop();
        let before = Rc::clone(&self.run.view);

        self.playback.pace.follow(usize::from(self.panels.side == Side::B));
        let step = match self.place.activity() {
            Activity::Exploring => self.playback.frame(&self.run, Text::Headline, real),
            Activity::Playing(_) => self.playback.frame(&self.run, Text::BelowGoal, real),
            Activity::Waiting | Activity::Watching(_) => self.playback.frame(&self.run, Text::Caption, real),
            Activity::Attacking(attack) => {
                // Only a sentence that the caption shows needs time to be read.
                let text = if attack.tells_story() { Text::BelowGoal } else { Text::Caption };
                attack.adjust(self.playback.frame(&self.run, text, real), self.playback.now, real)
            }
        };
        self.go_on(stop.map_or(step, |stop| step.min(stop.since(self.playback.now))));
        self.panels_age += real.min(super::FRAME_AGE_MAX);

        if self.playback.now >= stop.unwrap_or_else(|| self.run.with_world(World::last_moment)) {
            self.playback.playing = false;
        }
        if !Rc::ptr_eq(&before, &self.run.view) || !self.playback.playing {
            self.judge_attack();
        }
    }

    pub(super) fn reduce_run(&mut self, action: RunAction) {
        let acts_on_cluster = action.acts_on_cluster();
        let version = self.run.version;

        match action {
            RunAction::Ask { client, server, op, retries } => self.ask(client, server, op, retries),
            RunAction::Do(command) => _ = self.dispatch_all(vec![command]),
            RunAction::DoAll(commands) => _ = self.dispatch_all(commands),
            RunAction::Aim(aim, pattern) => self.aim(aim, &pattern),
            RunAction::CutOrHeal(from, to) => self.cut_or_heal(from, to),
            RunAction::SplitVote => self.split_vote(),
            RunAction::Submit(fields) => self.submit(&fields),
            RunAction::SetChaos(chaos) => self.set_chaos(chaos),
            RunAction::EndRepeat(fault) => self.end_repeat(fault),
            RunAction::Operate(order) => self.order(order),
            RunAction::Undo => self.undo_action_or_run(),
            RunAction::Redo => self.redo_action_or_run(),
            RunAction::SwitchBranch(id) => self.switch_branch(id),
            RunAction::RenameBranch(id, name) => self.rename_branch(id, &name),
            RunAction::DeleteBranch(id) => self.delete_branch(id),
            RunAction::Compare(difference) => self.begin_comparing(difference),
            RunAction::Keep(side) => self.keep(side),
        }

        // A refused action leaves the version as it was.
        if acts_on_cluster && self.run.version != version {
            self.playback.show_action();
            // An open reason would take the room of the results.
            self.panels.reason = None;
        }
    }

    fn cut_or_heal(&mut self, from: NodeId, to: NodeId) {
        (self.panels.selection, self.panels.why) = (Selection::link(from, to), None);
        self.dispatch_all(vec![self.run.cut_or_heal(from, to)]);
    }

    /// Moves the timeline, and updates the state.
    pub(crate) fn go(&mut self, go: impl FnOnce(&mut Timeline)) {
        let before = self.run.record_count();
        self.run.travel(go);
        self.refresh(before);
    }

    /// Executes a command now.
    ///
    /// # Errors
    ///
    /// If the command is refused. Then nothing has changed.
    pub(crate) fn try_dispatch(&mut self, command: Command) -> Result<(), CommandError> {
        let at = self.run.with_world(World::earliest_command);
        last_run::about_to(self.run.timeline.borrow().run(), Timed { at, command: command.clone() });
        self.change(at, |timeline| timeline.dispatch(command).map(|_| ()))
    }

    /// After the undo of an action, time goes on without it.
    pub(crate) fn leave_undone(&mut self) {
        if self.run.undone {
            self.leave_future();
        }
    }

    /// Starts a new branch here, if the run has a known future.
    pub(super) fn leave_future(&mut self) {
        let at = self.run.with_world(World::earliest_command);
        let left = self.change(at, |timeline| {
            timeline.leave_future();
            Ok(())
        });
        debug_assert_eq!(left, Ok(()));
    }

    /// Changes the run from the moment `at` on.
    fn change(
        &mut self,
        at: Instant,
        change: impl FnOnce(&mut Timeline) -> Result<(), CommandError>,
    ) -> Result<(), CommandError> {
        let (before, here) = (self.run.record_count(), self.run.kept_here());
        let (now, end) = (self.playback.now, self.playback.end);
        let undoes_step = self.run.undone && self.run.journal.has_step_at(at);
        change(&mut self.run.timeline.borrow_mut())?;
        self.run.forget_aims(at, end);
        self.run.forget_work_after(now);
        if undoes_step {
            // The operator would take the step again at once.
            self.run.give_order(now, Order::Choose(None));
        }
        self.run.forget_future(at, before);
        let branched = self.run.keep_if_left(here);

        // An explanation of a later moment may no longer be true.
        self.panels.why = self.panels.why.take().filter(|told| told.explanation.at < at);
        self.notice = None;
        // The page now stores this run instead of the last one.
        self.opening.offer = None;
        if let Some(lab) = self.place.lab_mut() {
            lab.undone = None;
        }
        self.refresh(before);
        if branched {
            self.run.look_at_branches();

            // In a small window, the branches hang below the screen.
            let old =
                if shape().small { "Scroll down for the old one." } else { "The old one is still below the time bar." };
            self.show_notice(About::Success, format!("A new branch starts here. {old}"));
        }
        Ok(())
    }

    /// Updates the state from the timeline. `before` is the previous number of records: screen readers announce only
    /// later ones.
    pub(crate) fn refresh(&mut self, before: usize) {
        // Take a new view of the cluster, from which all pictures are drawn.
        let headline = Rc::clone(&self.run.headline.line);
        self.run.refresh();
        self.playback.now = self.run.timeline.borrow().now();
        self.playback.end = self.run.timeline.borrow().end();

        // Tell screen readers what has happened since the last view.
        let new = self.news_since(RecordId(before as u64), &headline);
        if !new.is_empty() {
            self.news = Rc::new(News { number: self.news.number + 1, told: new });
        }
        self.lead_on();
    }

    /// Returns the sentences for screen readers from the record `first` up to now. `before` was the headline then.
    fn news_since(&self, first: RecordId, before: &Line) -> Vec<Sentence> {
        let end = RecordId(self.run.record_count() as u64);
        if end <= first {
            return Vec::new();
        }

        // Screen readers also read each new caption, so the news must not repeat it.
        let headline = &self.run.headline.line;
        let caption_tells = match self.place.activity() {
            Activity::Exploring => false,
            // The text of a lesson tells what is under way. The tour tells everything, with the terms that it has explained.
            Activity::Watching(lesson) if lesson.tour().is_none() => headline.topic == Topic::Running,
            Activity::Waiting | Activity::Watching(_) | Activity::Playing(_) | Activity::Attacking(_) => {
                return Vec::new();
            }
        };
        let (story, timeline) = (self.run.story(), self.run.timeline.borrow());

        let mut news = Vec::new();
        if self.visitor.voice.says(Weight::Step) {
            let steps =
                timeline.records_from(first).iter().take_while(|record| record.id < end).filter(|it| is_step(it));
            let text = |record| self.run.sentence(record, timeline.all_records());
            news.extend(steps.map(|record| Sentence::of_step(&record.what, text(record))));
        }

        let broken = story.finished().filter(|line| line.topic == Topic::Broken && line.record >= first);
        news.extend(broken.map(|line| Sentence::new(Weight::First, line.text.clone())));

        let text = new_part(headline, before);
        if self.run.foreign.is_none() && !caption_tells && !text.is_empty() {
            news.push(Sentence::new(Weight::of(headline.topic), text));
        }

        news.retain(|sentence| self.visitor.voice.says(sentence.weight));
        news
    }

    pub(crate) fn switch_branch(&mut self, to: BranchId) {
        let left = self.run.kept_here();
        let switched = self.run.timeline.borrow_mut().switch(to);
        if let Err(error) = switched {
            return self.refuse_branch(&error);
        }
        if left.id == to {
            return;
        }

        self.run.restore_branch(to);
        (self.panels.sheet, self.panels.why, self.panels.reason) = (None, None, None);
        self.notice = None;
        self.run.version += 1;
        last_run::begin(self.run.timeline.borrow().run());
        self.run.keep_if_left(left);
        let before = self.run.record_count();
        self.refresh(before);
        self.run.look_at_branches();
        self.announce(format!("Now showing: {}.", self.run.branches.name));
    }

    pub(crate) fn rename_branch(&mut self, id: BranchId, name: &str) {
        let name = Some(name.trim()).filter(|name| !name.is_empty());
        let renamed = self.run.timeline.borrow_mut().rename(id, name);
        match renamed {
            Ok(()) => self.run.look_at_branches(),
            Err(error) => self.refuse_branch(&error),
        }
    }

    pub(crate) fn delete_branch(&mut self, id: BranchId) {
        let deleted = self.run.timeline.borrow_mut().delete(id);
        if let Err(error) = deleted {
            return self.refuse_branch(&error);
        }
        Rc::make_mut(&mut self.run.kept).retain(|kept| kept.id != id);
        self.run.look_at_branches();
    }

    fn refuse_branch(&mut self, error: &BranchError) {
        self.show_notice(About::Command, sentence(&error.to_string()));
    }
}
