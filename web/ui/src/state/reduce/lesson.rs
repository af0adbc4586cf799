//! Plays the beats of a lesson on the run.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::gallery::markup::plain;
use raftarium_sim::gallery::{Beat, Lesson, LessonKind};
use raftarium_sim::whiteboard::Board;
use raftarium_sim::{Record, RecordId, RequestStatus, Shared, Timeline, TraceEvent};

use crate::facts::names;
use crate::facts::tasks::Task;
use crate::state::learn::lesson::{Effect, Learning, Taught, Turn};
use crate::state::pace::caption::Caption;
use crate::state::{
    About, Action, Extras, Opened, PanelAction, Place, RunAction, Selection, Shelf, State, Table, Wanted,
};

/// The simulated time for which a settled cluster keeps running after its beat. That takes a minute.
const RUNNING_ON: Duration = Duration::from_secs(3);

impl State {
    /// Opens a lesson at a beat or at a time. A file without texts opens as a run in the lab.
    pub(crate) fn open_lesson(&mut self, opened: Opened) {
        let Opened { mut lesson, place, at, beat, title, next: next_title, own, recap } = opened;
        self.opening.wanted = None;
        let warning = own.as_ref().and_then(|_| warning(&lesson));
        let Some(path) = lesson.path.take().filter(|path| !path.beats.is_empty()) else {
            let at = Some(at.unwrap_or(lesson.at)).filter(|at| *at > Instant::ZERO);
            self.open_run(Shared { at, ..lesson.run.into() }.into(), Extras::default(), false);
            return self.place.set_note(warning.unwrap_or_default().into());
        };

        let beat = at.map_or(beat, |at| path.beats.iter().rposition(|beat| beat.since <= at).unwrap_or(0));
        let start = Taught::new(lesson, path, own);

        // A number beyond the last beat stands for the end of the lesson, which comes before its optional scenes.
        let mut taught = start.at(if beat < start.len() { beat } else { start.required_len().saturating_sub(1) });
        taught.place = place;
        taught.recap = recap;
        taught.short_title = title;
        taught.next_title = next_title;
        taught.warning = warning.map(Rc::from);
        self.open_beat(taught);

        if let Some(at) = at {
            self.playback.playing = false;
            self.go(|timeline| timeline.seek(at));
        }
    }

    pub(crate) fn turn(&mut self, turn: Turn) {
        let taught = self.place.lesson().cloned();
        match (turn, &taught) {
            (Turn::Lab, _) => self.leave_course(taught.as_ref()),
            (Turn::Task, Some(taught)) => self.begin_task(taught.number()),
            (_, Some(taught)) => self.carry_out(taught.turn(turn, &self.run.view, &self.visitor.progress)),
            (Turn::Next, None) => self.opening.wanted = Some(Rc::new(Wanted::new(Shelf::Lessons, "1"))),
            (Turn::Return, None) => self.return_to_lesson(),
            (_, None) => {}
        }
    }

    /// Handles a click on an object in a lesson.
    pub(crate) fn pick(&mut self, object: Selection) {
        let Some(taught) = self.place.lesson() else { return };
        self.carry_out(taught.pick(object, &self.run.view, &self.visitor.progress));
    }

    fn carry_out(&mut self, effect: Option<Effect>) {
        let (Some(effect), Some(before)) = (effect, self.place.lesson()) else { return };
        if let Effect::Open(next) = &effect
            && (next.feedback.is_some() || next.given != before.given)
        {
            next.record_answers(&mut self.visitor.progress);
        }

        match effect {
            Effect::Stay(next) => self.place = Place::learn(Learning::Lesson(next)),
            Effect::Open(next) => self.open_beat(next),
            Effect::Fetch(wanted) => super::questions::leave_story(self, wanted),
        }
    }

    /// Opens the run of a beat, and plays the beat. Whatever the reader has skipped of the previous beat is not shown,
    /// because it would contradict the new caption.
    pub(super) fn open_beat(&mut self, mut taught: Taught) {
        let (Some(run), Some(&Beat { from, until, .. })) = (taught.run_of_beat(), taught.shown()) else { return };
        match Self::open(run, false) {
            Ok(mut fresh) => {
                // The run of an early beat lacks the later commands, which decide the table of the whole scene.
                fresh.panels.table = Table::of(&taught.scene().path.run);
                self.replace_by(fresh);
            }
            Err(error) => return self.complain(About::Address, format!("The lesson cannot be shown: {error}.")),
        }

        // The message of a card may have arrived by now, so look for it where the lesson asked for it.
        if let Some(asking) = taught.asking_beat() {
            self.go(|timeline| timeline.seek(asking.until));
        }
        taught.card = taught.first_card(&self.run.view);

        let mut ending = self.run.timeline.borrow().clone();
        ending.seek(from);
        self.playback.pace.caption = Caption::new(&plain(taught.caption()), &mut ending, until);
        taught.begin(&ending.view());
        let is_still = self.visitor.ease.still;
        taught.stop = if !is_still && taught.may_run_on() && is_settled(ending) { until + RUNNING_ON } else { until };

        let is_challenge = taught.challenge.is_some();
        self.go(|timeline| timeline.seek(if is_still || is_challenge { until } else { from }));
        self.playback.playing = !is_still && (is_challenge || self.playback.now < taught.stop);

        self.notice = None;
        taught.note_in(&mut self.visitor.progress);
        self.place = Place::learn(Learning::Lesson(taught));
    }

    /// Shows a moment of the current beat.
    pub(super) fn drag_beat(&mut self, at: Instant) {
        let beat = self.place.lesson().filter(|taught| taught.challenge.is_none()).and_then(Taught::shown);
        let Some(at) = beat.map(|beat| at.clamp(beat.from, beat.until)) else { return };

        self.playback.playing = false;
        self.playback.pace.attend();
        self.go(|timeline| timeline.seek(at));
    }

    /// Pauses the current beat, or plays the rest of it. A beat that has ended begins again.
    pub(super) fn play_or_pause_beat(&mut self) {
        let Some(taught) = self.place.lesson() else { return };
        if self.playback.playing || taught.challenge.is_some() || self.playback.now < taught.stop {
            self.playback.playing = !self.playback.playing;
        } else if let Some(from) = taught.shown().map(|beat| beat.from) {
            self.drag_beat(from);
            self.playback.playing = true;
        }
    }

    /// Lets the reader act on the cluster of a challenge. An impossible action does nothing, because its notice would
    /// be in English, and in words that the tour has not explained.
    pub(super) fn act_in_challenge(&mut self, challenge: Task, action: Action) {
        let action = match (action, challenge.click()) {
            (Action::Run(action), _) => action,
            (Action::Panel(PanelAction::Select(Selection::Server(server))), Some(click)) => {
                RunAction::Do(click.command(server, &self.run.view))
            }
            _ => return,
        };

        self.playback.is_held = false;
        self.reduce_run(action);
        self.notice = None;
    }

    /// Notes the reader's progress in a challenge.
    pub(super) fn follow_challenge(&mut self) {
        let Some(taught) = self.place.lesson() else { return };
        let challenge = taught.challenge.map(|challenge| challenge.after(&self.run.view));
        if challenge != taught.challenge {
            let mut taught = taught.clone();
            taught.challenge = challenge;
            self.place = Place::learn(Learning::Lesson(taught));
            self.panel_version = self.version;
        }
    }
}

/// Whether a server changes its role, its term, its log or its data.
const fn is_change(record: &Record) -> bool {
    matches!(record.what, TraceEvent::Node { .. } | TraceEvent::Applied { .. })
}

/// Whether a run would show nothing but heartbeats from now on. Only then does a caption stay true while it runs on.
fn is_settled(mut timeline: Timeline) -> bool {
    let before = timeline.view();
    let is_waiting = before.requests.iter().any(|request| request.status == RequestStatus::Waiting);
    if is_waiting || names::leader(&before).is_none() {
        return false;
    }

    timeline.advance(RUNNING_ON);
    !timeline.records_from(RecordId(before.records)).iter().any(is_change)
}

/// Returns a warning if the whiteboard proves that no run leads to the logs at the start. An exercise gets none,
/// because this may be its question.
fn warning(lesson: &Lesson) -> Option<String> {
    if lesson.kind == LessonKind::Course {
        return None;
    }

    let board = Board::of_moment(&Timeline::new(lesson.run.setup.clone()).ok()?).ok()?;
    board.flaw().map(|flaw| format!("These logs can't arise. {flaw}"))
}
