//! Applies each action to the state.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::{Command, CommandError, RUN_END, Record, RecordId, Timed, Timeline, TraceEvent, World};
use yew::Reducible;

use crate::facts::digest::Digest;
use crate::facts::names::LinkState;
use crate::state::learning::Learning;
use crate::state::news::{Sentence, Weight, weight};
use crate::state::teaching::Teaching;
use crate::state::{
    About, Action, Dialog, News, Notice, Panel, Selection, Shelf, State, last_run, recorded, set_latest,
};
use raftarium_sim::story::sentence_in;

/// The longest simulated time in which a jump looks for the next mark, and its steps.
const JUMP_MAX: Duration = Duration::from_secs(10);
const JUMP_STEP: Duration = Duration::from_millis(100);
/// Panels follow an action at once, and playback at this interval of real time. People read no faster, and a shorter
/// interval would cost frames.
const PANEL_INTERVAL: Duration = Duration::from_millis(100);

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        // Most movements of the pointer stay on the same object.
        if action == Action::Point(self.pointed) {
            return self;
        }
        if self.learning.is_some() && !action.fits_lessons() {
            let mut state = Self::clone(&self);
            state.version += 1;
            match action {
                action if state.attack().is_some() => state.act_in_attack(action),
                Action::Select(Selection::Server(server)) => state.answer_with(server),
                _ => return self,
            }
            state.update_panels();
            set_latest(&state);
            return Rc::new(state);
        }
        let mut state = Self::clone(&self);
        state.version += 1;
        let is_frame = matches!(action, Action::Frame(_));
        match action {
            action if action.needs_simulation() && state.with_world(World::is_recorded) => {
                state.complain(About::Command, recorded::UNCHANGED.to_owned());
            }
            Action::Frame(_) if state.is_covered() => return self,
            // The browser had already scheduled this frame when playback stopped.
            Action::Frame(_) if !state.playing => {}
            Action::Frame(real) => {
                let stop = state.next_stop();
                state.go_on(state.step(real));
                if state.now >= stop.unwrap_or_else(|| state.with_world(World::last_moment)) {
                    state.playing = false;
                }
                if !Rc::ptr_eq(&self.view, &state.view) || !state.playing {
                    state.judge_attack();
                }
                state.panels_age += Duration::from_micros(real);
            }

            Action::Pause => state.playing = false,
            Action::PlayOrPause => state.playing = !state.playing,
            Action::StepForward => {
                state.playing = false;
                state.leave_undone();
                state.go(|timeline| {
                    timeline.step_forward();
                });
            }
            Action::StepBack => {
                state.playing = false;
                state.go(|timeline| {
                    timeline.step_back();
                });
            }
            Action::Seek(at) => state.go(|timeline| timeline.seek(at)),
            Action::PauseAt(at) => {
                state.playing = false;
                state.go(|timeline| timeline.seek(at));
            }
            Action::SeekBy(by) => state.go(|timeline| {
                let to = timeline.now().as_micros().saturating_add_signed(by);
                timeline.seek(Instant::from_micros(to).min(timeline.end()));
            }),
            Action::SetSpeed(speed) => state.speed = speed,
            Action::Faster => state.speed = state.speed.faster(),
            Action::Slower => state.speed = state.speed.slower(),
            Action::Select(selection) => {
                // The answer to a question about something else would be in the way.
                if selection == Selection::Nothing || selection != state.selection {
                    state.why = None;
                }
                state.selection = selection;
                state.sheet = None;
                // The inspector takes the place of the panel.
                state.panel = state.panel.filter(|panel| selection == Selection::Nothing && *panel != Panel::Compare);
            }
            Action::Ask { client, server, op, retries } => state.ask(client, server, op, retries),
            Action::Point(pointed) => state.pointed = pointed,
            Action::Do(command) => _ = state.dispatch_all(vec![command]),
            Action::DoAll(commands) => _ = state.dispatch_all(commands),
            Action::Why(question) => state.ask_why(question, None),
            Action::WhyOf(record, at, question) => {
                state.go_to_record(Some(record), Some(at));
                state.ask_why(question, Some(record));
            }
            Action::Follow(cause) => state.follow(&cause),
            Action::WhyAgain => state.why_again(),
            Action::CloseWhy => state.why = None,
            Action::Fill(form) => state.fill(form),
            Action::Submit(fields) => state.submit(&fields),
            Action::CloseForm => state.sheet = None,
            Action::ShowMenu(menu) => state.menu = menu,
            Action::ShowPalette(open) => state.show_dialog(Dialog::Palette, open),
            Action::SetChaos(chaos) => state.set_chaos(chaos),
            Action::EndRepeat(fault) => state.end_repeat(fault),
            Action::SwitchBranch(id) => state.switch_branch(id),
            Action::RenameBranch(id, name) => state.rename_branch(id, &name),
            Action::DeleteBranch(id) => state.delete_branch(id),
            Action::Choose(open) => state.show_panel(Panel::Compare, open),
            Action::Compare(difference) => state.begin_comparing(difference),
            Action::LookInto(side) => state.side = side,
            Action::ToParting => state.go_to_parting(),
            Action::Keep(side) => state.keep(side),
            Action::Undo => state.undo(),
            Action::Redo => state.redo(),
            Action::NextMessage(forward) => state.select_next_message(forward),
            Action::CutOrHeal(from, to) => {
                let both = true;
                (state.selection, state.why) = (Selection::link(from, to), None);
                state.dispatch_all(vec![match LinkState::of(&state.view, from, to) {
                    LinkState::Connected => Command::Cut { from, to, both },
                    LinkState::CutThere | LinkState::CutBack | LinkState::Cut => Command::Heal { from, to, both },
                }]);
            }
            Action::Propose(server) => {
                (state.propose_to, state.ask_as) = ((Some(server), state.propose_to.1 + 1), None);
            }
            Action::AskAs(client) => {
                (state.propose_to, state.ask_as) = ((None, state.propose_to.1 + 1), Some(client));
            }
            Action::Begin(address) => {
                state.learning = None;
                let fresh = Self::new(address.setup(), state.playing);
                let compared = state.other.as_ref().map(|other| other.difference().clone());
                state.replace_by(fresh);
                // Continue the comparison with the new run.
                if let Some(difference) = compared {
                    state.begin_comparing(difference);
                }
            }
            Action::Open(stored, schedule) => {
                // A story that still loads must not replace the newer choice.
                state.wanted = None;
                state.open_run(*stored, schedule, state.playing);
            }
            Action::ReadRecording(request) => state.reading = request,
            Action::OpenForeign { name, file, checked } => state.open_foreign(&name, file, *checked),
            Action::OpenRecordings(files) => state.open_recordings(files),
            Action::Want(wanted) => state.wanted = Some(Rc::new(wanted)),
            Action::CannotFetch(why) => {
                state.wanted = None;
                state.learning = state.learning.take().filter(|learning| **learning != Learning::Loading);
                state.complain(About::Address, why);
            }
            Action::OpenLesson(opened) => state.open_lesson(*opened),
            Action::TakeOffer => state.take_offer(),
            Action::ShowSaving(open) => state.show_dialog(Dialog::Saving, open),
            // The library closes after a choice, while the story still loads.
            Action::ShowLibrary(None) => state.show_dialog(Dialog::Library(Shelf::Lessons), false),
            Action::ShowLibrary(shelf) => (state.dialog, state.wanted) = (shelf.map(Dialog::Library), None),
            Action::Tell(text) => {
                state.complain(About::Success, text.clone());
                state.news = Rc::new(News {
                    number: state.news.number + 1,
                    told: vec![Sentence { weight: Weight::First, text }],
                });
            }
            Action::Complain(about, text) => state.complain(about, text),
            Action::DismissNotice => state.notice = None,
            Action::DismissWarning => state.warns = false,
            Action::ShowSavedEvents(open) => state.show_dialog(Dialog::SavedEvents, open),
            Action::ShowEvents(open) => state.show_panel(Panel::Events, open),
            Action::ShowOperate(open) => {
                state.show_panel(Panel::Operate, open);
                if open {
                    (state.selection, state.sheet, state.why) = (Selection::Nothing, None, None);
                }
            }
            Action::Operate(order) => state.order(order),
            Action::ShowSpaceTime(open) => state.space_time_open = open,
            Action::ShowTable(table) => state.table = table,
            Action::SetJump(jump) => state.jump = jump,
            Action::JumpForward => state.jump_forward(),
            Action::JumpBack => state.jump_back(),
            Action::ShowYours(files) => {
                state.yours = files.map(Rc::new);
                state.playing = false;
                state.run_version += 1;
            }
            Action::ShowHelp(open) => state.show_dialog(Dialog::Help, open),
            Action::SetVoice(voice) => state.voice = voice,
            Action::SetEase(ease) => state.ease = ease,
            Action::Learn(turn) => state.turn(turn),
            Action::Attack(ploy) => state.plot(ploy),
            Action::OpenLevel(opened) => state.open_level(*opened),
            Action::ShowResult(open) => state.show_dialog(Dialog::Result, open),
            Action::ForgetExam => Rc::make_mut(&mut state.progress).forget_exam(),
            Action::Teach(open) => state.show_dialog(Dialog::Teaching(open.unwrap_or(Teaching::Class)), open.is_some()),
            Action::SetResults(text) => state.results = text.into(),
            Action::AddResults(text) => state.add_results(&text),
            Action::CloseTask => state.task = None,
        }
        state.task = state.task.map(|task| task.after(&state.view));
        if !is_frame || !state.playing || state.panels_age >= PANEL_INTERVAL {
            state.update_panels();
        }
        set_latest(&state);
        Rc::new(state)
    }
}

impl State {
    fn update_panels(&mut self) {
        self.panel_version = self.version;
        self.panels_age = Duration::ZERO;
    }

    /// Returns the simulated time that passes in a frame of `real` microseconds.
    fn step(&self, real: u64) -> Duration {
        let simulated = self.simulated(real);
        self.next_stop().map_or(simulated, |stop| simulated.min(stop.since(self.now)))
    }

    /// Moves the timeline, and updates the state.
    pub(crate) fn go(&mut self, go: impl FnOnce(&mut Timeline)) {
        self.undone = false;
        let before = self.record_count();
        go(&mut self.timeline.borrow_mut());
        self.look(before);
    }

    /// Replaces the run, and keeps the settings of the page.
    pub(crate) fn replace_by(&mut self, fresh: Self) {
        let selection = if self.selection.exists(fresh.setup.servers) { self.selection } else { Selection::Nothing };
        *self = Self {
            version: self.version,
            run_version: self.run_version + 1,
            speed: self.speed,
            panel: self.panel.filter(|panel| *panel == Panel::Events),
            space_time_open: self.space_time_open,
            table: self.table.or_tickets(fresh.table),
            jump: self.jump,
            news: Rc::clone(&self.news),
            voice: self.voice,
            ease: self.ease,
            learning: self.learning.take(),
            progress: Rc::clone(&self.progress),
            results: self.results.clone(),
            propose_to: (None, self.propose_to.1),
            selection,
            ..fresh
        };
    }

    /// Goes to the next mark, and pauses there. Simulates up to [`JUMP_MAX`] to find it.
    fn jump_forward(&mut self) {
        self.playing = false;
        self.leave_undone();
        let start = self.now;
        let limit = (start + JUMP_MAX).min(RUN_END);
        while self.jump.next(&self.digest.marks, start).is_none() && self.now < limit {
            let ahead = self.now + JUMP_STEP;
            self.go(|timeline| timeline.seek(ahead));
        }
        let found = self.jump.next(&self.digest.marks, start);
        self.go(|timeline| timeline.seek(found.unwrap_or(start)));
        if found.is_none() {
            let text = format!("No {} in the next {} seconds.", self.jump.name(), JUMP_MAX.as_secs());
            self.complain(About::Command, text);
        }
    }

    /// Goes to the previous mark, and pauses there.
    fn jump_back(&mut self) {
        self.playing = false;
        match self.jump.previous(&self.digest.marks, self.now) {
            Some(at) => self.go(|timeline| timeline.seek(at)),
            None => self.complain(About::Command, format!("No earlier {} found.", self.jump.name())),
        }
    }

    /// Executes a command now.
    ///
    /// # Errors
    ///
    /// If the command is refused. Then nothing has changed.
    pub(crate) fn try_dispatch(&mut self, command: Command) -> Result<(), CommandError> {
        let at = self.with_world(World::earliest_command);
        last_run::about_to(self.timeline.borrow().run(), Timed { at, command: command.clone() });
        self.change(at, |timeline| timeline.dispatch(command).map(|_| ()))
    }

    /// After the undo of an action, time goes on without it.
    pub(crate) fn leave_undone(&mut self) {
        if !self.undone {
            return;
        }
        let at = self.with_world(World::earliest_command);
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
        let (before, here) = (self.record_count(), self.kept_here());
        change(&mut self.timeline.borrow_mut())?;
        self.undone = false;
        if self.turns.last().is_some_and(|last| *last >= at) {
            Rc::make_mut(&mut self.turns).retain(|turn| *turn < at);
        }
        let branched = self.keep_if_left(here);
        // An explanation of a later moment may no longer be true.
        self.why = self.why.take().filter(|told| told.explanation.at < at);
        if before < self.read {
            Rc::make_mut(&mut self.digest).forget_after(before);
            self.read = before;
        }
        self.run_version += 1;
        self.notice = None;
        // The page now stores this run instead of the last one.
        self.offer = None;
        self.look(before);
        if branched {
            self.look_at_branches();
            self.complain(About::Success, "A new branch starts here. The old one is still below the time bar.".into());
        }
        Ok(())
    }

    /// Updates the state from the timeline. `before` is the previous number of records: screen readers announce only
    /// later ones.
    pub(crate) fn look(&mut self, before: usize) {
        let timeline = self.timeline.borrow();
        self.now = timeline.now();
        self.end = timeline.end();
        let world = timeline.world();
        if (world.steps(), world.hash()) != (self.view.step, self.view.hash) {
            self.view = Rc::new(timeline.view());
        }
        let records = timeline.all_records();
        let from = |place: usize| RecordId(place as u64);
        let unread = timeline.records_from(from(self.read));
        if Digest::cares(unread) {
            Rc::make_mut(&mut self.digest).read_next(unread, records);
        }
        self.longest_flight = self.longest_flight.max(longest_flight(unread, records));
        self.read = unread.last().map_or(self.read, |last| last.id.0 as usize + 1);
        let happened = from(self.record_count());
        let new: Vec<Sentence> = timeline
            .records_from(from(before))
            .iter()
            .take_while(|record| record.id < happened)
            // An attack tells its damage in its own words.
            .filter(|record| self.attack().is_none() || !matches!(record.what, TraceEvent::Violated(_)))
            .filter_map(|record| {
                let weight = weight(record, &self.digest.marks).filter(|weight| self.voice.says(*weight))?;
                Some(Sentence { weight, text: sentence_in(record, records, &self.setup) })
            })
            .collect();
        drop(timeline);
        if !new.is_empty() {
            self.news = Rc::new(News { number: self.news.number + 1, told: new });
        }
        self.lead_on();
    }

    pub(crate) fn complain(&mut self, about: About, text: String) {
        self.notice = Some(Rc::new(Notice { about, text, number: self.version }));
    }
}

/// Returns the longest flight of all messages that arrived or got lost in `unread`, in microseconds.
fn longest_flight(unread: &[Record], records: &[Record]) -> u64 {
    let first = records.first().map_or(RecordId(0), |record| record.id);
    let flight = |record: &Record| {
        let (TraceEvent::Delivered { .. } | TraceEvent::Lost { .. }) = record.what else { return None };
        let sent = records.get(usize::try_from(record.cause?.0.checked_sub(first.0)?).ok()?)?;
        u64::try_from(record.at.since(sent.at).as_micros()).ok()
    };
    unread.iter().filter_map(flight).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::jump::Jump;
    use crate::facts::names::leader;
    use crate::fixture::{after, at, start};
    use crate::state::Pointed;
    use crate::state::address::{Address, Asked};
    use raftarium_sim::core::NodeId;
    use raftarium_sim::{ClientId, Op};

    fn crash(server: NodeId) -> Action {
        Action::Do(Command::Crash { server })
    }

    #[test]
    fn panels_follow_playback_ten_times_a_second() {
        for frame in [10_000, 20_000, 50_000, 100_000] {
            let (mut state, mut updates) = (after(start(), [Action::PlayOrPause]), 0);
            for _ in 0..1_000_000 / frame {
                state = after(state, [Action::Frame(frame)]);
                updates += u32::from(state.panel_version == state.version);
            }
            assert_eq!(updates, 10, "frames of {frame} µs");
        }
    }

    #[test]
    fn panels_follow_an_action_at_once() {
        let playing = || after(start(), [at(1_000), Action::Pause, Action::PlayOrPause, Action::Frame(10_000)]);
        assert_ne!(playing().panel_version, playing().version);

        for action in [crash(NodeId(1)), Action::Select(Selection::Server(NodeId(2))), Action::Faster, Action::Pause] {
            let state = after(playing(), [action.clone()]);
            assert_eq!(state.panel_version, state.version, "{action:?}");
        }
    }

    /// Someone may press a key several times before the page draws again.
    #[test]
    fn relative_steps_add_up() {
        let millis = |state: &State| state.now.as_micros() / 1_000;
        let state = after(start(), [at(2_000), Action::Seek(Instant::ZERO)]);
        let state = after(state, vec![Action::SeekBy(10_000); 17]);
        assert_eq!(millis(&state), 170);
        let state = after(state, vec![Action::SeekBy(-10_000); 5]);
        assert_eq!(millis(&state), 120);
        for (by, at) in [(i64::MAX, 2_000), (250_000, 2_000), (-250_000, 1_750), (i64::MIN, 0), (-10_000, 1_990)] {
            let there = after(Rc::clone(&state), [Action::SeekBy(i64::MAX), Action::SeekBy(by)]);
            assert_eq!(millis(&there), at, "{by}");
        }
    }

    #[test]
    fn frames_advance_time_at_the_chosen_speed() {
        let state = after(start(), [Action::PlayOrPause, Action::Frame(20_000), Action::Faster, Action::Frame(20_000)]);
        assert_eq!(state.now, Instant::from_micros(1_000 + 2_000));
        assert_eq!(state.end, state.now);
    }

    #[test]
    fn the_view_changes_only_with_the_world() {
        let before = start();
        let still = after(Rc::clone(&before), [Action::PlayOrPause, Action::Frame(20)]);
        assert!(Rc::ptr_eq(&before.view, &still.view));
        let moved = after(still, [at(1_000)]);
        assert!(!Rc::ptr_eq(&before.view, &moved.view));
    }

    #[test]
    fn events_are_announced_and_marked() {
        let state = after(start(), [at(1_000)]);
        assert!(state.news.told.iter().any(|told| told.text.contains("is elected leader")), "{:?}", state.news);
        assert!(!state.digest.marks.is_empty());
    }

    #[test]
    fn going_back_restores_the_view_and_announces_nothing() {
        let then = after(start(), [at(1_000)]);
        let back = after(Rc::clone(&then), [at(3_000), Action::Seek(then.now)]);
        assert_eq!(back.view, then.view);
        assert!(back.now < back.end);
        let again = after(Rc::clone(&back), [at(0)]);
        assert_eq!(again.news, back.news);
    }

    #[test]
    fn a_shared_run_opens_at_its_time() {
        let state = after(start(), [at(1_000), crash(NodeId(2)), at(2_000)]);
        let link = state.shared(Some(state.now)).to_link().expect("it is short");
        let Ok(Asked::Run(shared, _)) = crate::state::address::parse(&link) else { panic!("just written") };
        let opened = after(start(), [Action::PlayOrPause, Action::Open(shared, Vec::new())]);
        assert_eq!((opened.now, opened.playing), (state.now, false));
        assert_eq!(opened.view, state.view);
        assert_eq!(opened.digest, state.digest);
        assert_ne!(opened.run_version, start().run_version);
        assert_eq!(opened.shared(None), state.shared(None));
    }

    #[test]
    fn a_run_with_an_invalid_command_is_refused() {
        let before = after(start(), [at(1_000)]);
        let mut shared = before.shared(None);
        let command = Command::Crash { server: NodeId(99) };
        shared.run.commands.push(Timed { at: Instant::from_millis(5), command });
        let state = after(Rc::clone(&before), [Action::Open(Box::new(shared.into()), Vec::new())]);
        let notice = state.notice.as_ref().expect("a notice");
        assert!(notice.text.starts_with("The run cannot be shown: command 0: "), "{}", notice.text);
        assert_eq!((&state.view, state.run_version), (&before.view, before.run_version));
    }

    #[test]
    fn a_command_in_the_past_starts_a_new_future() {
        let state = after(start(), [at(2_000), at(1_000)]);
        let leads = leader(&state.view).expect("a leader after a second").id;
        let state = after(state, [crash(leads)]);
        assert!(state.now == state.end);
        assert!(state.digest.marks.iter().all(|mark| mark.at <= state.now));
        let restart = Action::Do(Command::Restart { server: leads });
        let state = after(state, [at(2_000), restart]);
        assert!(state.view.servers[leads.0 as usize - 1].role.is_some());
    }

    #[test]
    fn a_refused_command_shows_a_notice_and_changes_nothing() {
        let down = after(start(), [Action::Do(Command::Crash { server: NodeId(1) })]);
        let state = after(Rc::clone(&down), [Action::Do(Command::TimeOut { server: NodeId(1) })]);
        let notice = state.notice.as_ref().expect("a notice");
        assert_eq!((notice.about, notice.text.as_str()), (About::Command, "S1 is down; restart it first."));
        assert_eq!((state.view.hash, state.now), (down.view.hash, down.now));
    }

    #[test]
    fn a_link_is_cut_and_healed() {
        let cut = after(start(), [Action::CutOrHeal(NodeId(2), NodeId(1))]);
        assert_eq!(cut.view.cuts.len(), 2);
        assert_eq!(cut.selection, Selection::Link(NodeId(1), NodeId(2)));
        let healed = after(cut, [Action::CutOrHeal(NodeId(1), NodeId(2))]);
        assert!(healed.view.cuts.is_empty());
    }

    #[test]
    fn a_step_back_reverses_a_step_forward() {
        let state = after(start(), [at(1_000), Action::StepForward]);
        let hash = state.view.hash;
        let there_and_back = after(state, [Action::StepForward, Action::StepBack]);
        assert_eq!(there_and_back.view.hash, hash);
    }

    #[test]
    fn pointing_at_the_same_object_again_changes_nothing() {
        let state = after(start(), [Action::Point(Pointed::Server(NodeId(2)))]);
        let again = after(Rc::clone(&state), [Action::Point(Pointed::Server(NodeId(2)))]);
        assert!(Rc::ptr_eq(&state, &again));
        assert_eq!(state.lit(), ["server-2", "row-2"]);
    }

    #[test]
    fn the_longest_flight_is_measured() {
        let state = after(start(), [at(1_000)]);
        let records = state.all_records();
        let seen = records.iter().filter(|record| matches!(record.what, TraceEvent::Delivered { .. }));
        let flights = seen.map(|end| {
            let sent = end.cause.expect("it was sent");
            end.at.since(records[sent.0 as usize].at).as_micros() as u64
        });
        assert_eq!(Some(state.longest_flight), flights.max());
    }

    #[test]
    fn jumps_go_to_marks_and_report_when_there_is_none() {
        let state = after(start(), [at(2_000), Action::SetJump(Jump::Election), Action::JumpBack]);
        assert!(!state.playing && state.now < state.end);
        assert!(state.digest.marks.iter().any(|mark| mark.at == state.now));
        let next = after(start(), [Action::SetJump(Jump::Election), Action::JumpForward]);
        assert!(next.digest.marks.iter().any(|mark| mark.at == next.now), "the election is still in the future");
        let none = after(Rc::clone(&state), [Action::SetJump(Jump::Violation), Action::JumpForward]);
        assert_eq!(none.now, state.now);
        assert_eq!(
            none.notice.as_ref().map(|notice| notice.text.as_str()),
            Some("No violation in the next 10 seconds.")
        );
    }

    #[test]
    fn a_new_run_starts_at_zero_and_keeps_the_speed() {
        let state = after(start(), [at(1_000), Action::Faster, Action::Select(Selection::Server(NodeId(5)))]);
        let speed = state.speed;
        let fresh = after(state, [Action::Begin(Address { seed: 1, servers: 3 })]);
        assert_eq!((fresh.now, fresh.speed, fresh.selection), (Instant::ZERO, speed, Selection::Nothing));
        assert_eq!(fresh.view.servers.len(), 3);
    }

    #[test]
    fn the_run_in_a_crash_report_can_be_replayed() {
        let op = Op::Put { key: "x".into(), value: "1".into() };
        let ask = Action::Do(Command::Request { client: ClientId(1), server: None, op });
        let state = after(start(), [at(1_000), ask, at(2_000)]);
        let mut replayed = Timeline::replay(last_run::recall().expect("a run has started")).expect("the run is valid");
        replayed.seek(state.now);
        assert_eq!(replayed.hash(), state.view.hash);
    }
}
