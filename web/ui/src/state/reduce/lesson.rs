//! Plays the beats of a lesson on the run.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, Mistakes};
use raftarium_sim::gallery::markup::plain;
use raftarium_sim::gallery::{Beat, Lesson, LessonKind};
use raftarium_sim::stage::pace::Caption;
use raftarium_sim::whiteboard::Board;
use raftarium_sim::{Record, RecordId, RequestStatus, Shared, Timeline, TraceEvent};

use crate::facts::names;
use crate::state::learn::lesson::{Effect, Learning, LessonState, Turn};
use crate::state::{About, Action, Extras, Opened, PanelAction, Place, PlaybackAction, State, Table};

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
        let start = LessonState::new(lesson, path, own);

        // A number beyond the last beat stands for the end of the lesson, which comes before its optional scenes.
        let mut lesson = start.at(if beat < start.len() { beat } else { start.required_len().saturating_sub(1) });
        lesson.place = place;
        lesson.recap = recap;
        lesson.short_title = title;
        lesson.next_title = next_title;
        lesson.warning = warning.map(Rc::from);
        self.open_beat(lesson);

        if let Some(at) = at {
            self.playback.playing = false;
            self.go(|timeline| timeline.seek(at));
        }
    }

    pub(crate) fn turn(&mut self, turn: Turn) {
        match (turn, self.place.learning().cloned().as_deref()) {
            (Turn::Lab, Some(learning)) => self.leave_course(learning),
            (_, Some(Learning::Lesson(lesson))) => {
                self.carry_out(lesson, lesson.turn(turn, &self.run.view, &self.visitor.progress));
            }
            (_, Some(Learning::Task { task, .. })) => self.turn_in_task(*task, turn),
            (Turn::Return, None) => self.return_to_lesson(),
            _ => {}
        }
    }

    /// Handles an action on the picture or the time of a beat. A click on an object gives an answer, or opens a card.
    pub(super) fn act_in_lesson(&mut self, lesson: &LessonState, action: Action) {
        match action {
            Action::Panel(PanelAction::Select(object)) => {
                if let Some(reason) = lesson.refusal_to_mark(object, &self.run.view) {
                    return self.show_notice(About::Command, reason.to_owned());
                }
                self.notice = None;
                self.carry_out(lesson, lesson.pick(object, &self.run.view, &self.visitor.progress));
            }
            Action::Playback(PlaybackAction::PauseAt(at)) => self.drag_beat(lesson, at),
            Action::Playback(PlaybackAction::PlayOrPause) => self.play_or_pause_beat(lesson),
            _ => {}
        }
    }

    fn carry_out(&mut self, before: &LessonState, effect: Option<Effect>) {
        let Some(effect) = effect else { return };
        if let Effect::Open(next) = &effect
            && (next.feedback.is_some() || next.given != before.given)
        {
            next.record_answers(&mut self.visitor.progress);
        }

        match effect {
            Effect::Stay(next) => self.place = Place::learn(Learning::Lesson(next)),
            Effect::Open(next) => self.open_beat(next),
            Effect::Fetch(wanted) => super::questions::leave_story(self, wanted),
            Effect::GoTo(station) => self.go_to_station(station),
        }
    }

    /// Opens the run of a beat, and plays the beat. Whatever the reader has skipped of the previous beat is not shown,
    /// because it would contradict the new caption.
    pub(super) fn open_beat(&mut self, mut lesson: LessonState) {
        let (Some(run), Some(&Beat { from, until, .. })) = (lesson.run_of_beat(), lesson.shown()) else { return };
        match Self::open(run, false) {
            Ok(mut fresh) => {
                // The run of an early beat lacks the later commands, which decide the table of the whole scene.
                fresh.panels.table = Table::of(&lesson.scene().path.run);
                self.replace_by(fresh);
            }
            Err(error) => return self.show_notice(About::Address, format!("The lesson cannot be shown: {error}.")),
        }

        // The message of a card may have arrived by now, so look for it where the lesson asked for it.
        if let Some(asking) = lesson.asking_beat() {
            self.go(|timeline| timeline.seek(asking.until));
        }
        lesson.card = lesson.first_card(&self.run.view);

        let mut ending = self.run.timeline.borrow().clone();
        ending.seek(from);
        self.playback.pace.caption = Caption::new(&plain(lesson.caption()), &mut ending, until);
        lesson.begin(&ending.view());
        let is_still = self.visitor.accessibility.still;
        lesson.stop = if !is_still && lesson.may_run_on() && is_settled(ending) { until + RUNNING_ON } else { until };

        let is_challenge = lesson.challenge.is_some();
        self.go(|timeline| timeline.seek(if is_still || is_challenge { until } else { from }));
        self.playback.playing = !is_still && (is_challenge || self.playback.now < lesson.stop);

        self.notice = None;
        lesson.note_in(&mut self.visitor.progress);
        self.place = Place::learn(Learning::Lesson(lesson));
    }

    /// Shows a moment of the current beat.
    fn drag_beat(&mut self, lesson: &LessonState, at: Instant) {
        let Some(at) = lesson.shown().map(|beat| at.clamp(beat.from, beat.until)) else { return };

        self.playback.playing = false;
        self.playback.pace.attend();
        self.go(|timeline| timeline.seek(at));
    }

    /// Pauses the current beat, or plays the rest of it. A beat that has ended begins again.
    fn play_or_pause_beat(&mut self, lesson: &LessonState) {
        if self.playback.playing || lesson.runs_on_at(self.playback.now) {
            self.playback.playing = !self.playback.playing;
        } else {
            self.drag_beat(lesson, Instant::ZERO);
            self.playback.playing = true;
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

    // The warning is about Raft's own rules, even if the lesson changes them.
    let mut board = Board::of_moment(&Timeline::new(lesson.run.setup.clone()).ok()?).ok()?;
    board.changes = Mistakes::NONE;
    board.flaw().map(|flaw| format!("These logs can't arise. {flaw}"))
}
