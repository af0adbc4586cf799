//! The displayed moment, and the actions that move it.
//!
//! The page stops the run for many reasons, for example to show a shared moment or a cause. The visitor's next action
//! then starts it again. Only a visitor who has pressed Pause or stepped holds the run, until it plays again.

use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::stage::pace::{Frame, Pace, Text};
use raftarium_sim::{RUN_END, RecordId, Timeline};

use crate::facts::digest::Digest;
use crate::facts::jump::Jump;
use crate::state::Operating;
use crate::state::{LiveRun, Speed};

/// The longest simulated time in which a jump looks for the next mark, and its steps.
const JUMP_MAX: Duration = Duration::from_secs(10);
const JUMP_STEP: Duration = Duration::from_millis(100);

/// The position in the run, and its movement.
#[derive(Clone, Copy)]
pub(crate) struct Playback {
    pub(crate) now: Instant,
    pub(crate) end: Instant,
    pub(crate) playing: bool,
    /// Whether the visitor has pressed Pause or stepped since the run last played.
    pub(crate) is_held: bool,
    /// Counts the visitor's actions on the cluster. Random and repeated faults don't count.
    pub(crate) actions: u32,
    pub(crate) speed: Speed,
    pub(crate) pace: Pace,
    /// The kind of marks to jump to.
    pub(crate) jump: Jump,
}

/// A movement in time, or a change of its speed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PlaybackAction {
    /// Advances playback by this much real time, in microseconds.
    Frame(u64),
    /// Stops the run until the next action, because the page has something to show.
    Pause,
    /// The visitor presses Play or Pause.
    PlayOrPause,
    StepForward,
    StepBack,
    Seek(Instant),
    /// Pauses, and goes to a time.
    PauseAt(Instant),
    /// Moves by this number of microseconds within the known part of the run.
    SeekBy(i64),
    SetSpeed(Speed),
    Faster,
    Slower,
    /// Chooses the kind of marks to jump to.
    SetJump(Jump),
    /// Goes to the next mark of the chosen kind.
    JumpForward,
    /// Goes to the previous mark of the chosen kind.
    JumpBack,
    /// Goes to the first difference between the two clusters.
    ToParting,
}

impl Playback {
    pub(super) fn of(timeline: &Timeline, playing: bool) -> Self {
        let (now, end) = (timeline.now(), timeline.end());
        Self {
            now,
            end,
            playing,
            is_held: false,
            actions: 0,
            pace: Pace::default(),
            speed: Speed::default(),
            jump: Jump::Any,
        }
    }

    /// Returns the playback of another run, with the choices that the visitor has made in this one.
    pub(super) const fn carried_to(self, fresh: Self) -> Self {
        Self { speed: self.speed, jump: self.jump, is_held: self.is_held, ..fresh }
    }

    /// Applies an action, which may move the timeline of `run`.
    ///
    /// # Errors
    ///
    /// If a jump finds no mark. The error is a sentence for the visitor.
    pub(super) fn apply(&mut self, action: &PlaybackAction, run: &mut LiveRun) -> Result<(), String> {
        match *action {
            // These involve other parts of the state, so `reduce` handles them.
            PlaybackAction::Frame(_) | PlaybackAction::ToParting => {}
            PlaybackAction::Pause => self.playing = false,
            PlaybackAction::PlayOrPause if self.playing => self.hold(),
            PlaybackAction::PlayOrPause => self.playing = true,
            PlaybackAction::StepForward => {
                self.hold();
                run.travel(|timeline| _ = timeline.step_forward());
            }
            PlaybackAction::StepBack => {
                self.hold();
                run.travel(|timeline| _ = timeline.step_back());
            }
            PlaybackAction::Seek(at) => self.seek(run, at),
            PlaybackAction::PauseAt(at) => {
                self.playing = false;
                self.seek(run, at);
            }
            PlaybackAction::SeekBy(by) => {
                let to = Instant::from_micros(self.now.as_micros().saturating_add_signed(by));
                self.seek(run, to.min(self.end));
            }
            PlaybackAction::SetSpeed(speed) => self.speed = speed,
            PlaybackAction::Faster => self.speed = self.speed.faster(),
            PlaybackAction::Slower => self.speed = self.speed.slower(),
            PlaybackAction::SetJump(jump) => self.jump = jump,
            PlaybackAction::JumpForward => {
                self.hold();
                let Some(at) = self.next_mark(run) else {
                    return Err(format!("No {} in the next {} seconds.", self.jump.name(), JUMP_MAX.as_secs()));
                };
                self.seek(run, at);
            }
            PlaybackAction::JumpBack => {
                self.hold();
                let Some(at) = self.jump.previous(&run.digest.marks, self.now) else {
                    return Err(format!("No earlier {} found.", self.jump.name()));
                };
                self.seek(run, at);
            }
        }
        Ok(())
    }

    /// Plays the results of the visitor's action, unless the visitor holds the run.
    pub(super) fn show_action(&mut self) {
        self.actions += 1;
        self.playing |= !self.is_held;
        self.pace.attend();
    }

    /// Returns the simulated time for a frame that takes `real` time, at the chosen speed. Lessons offer no choice, so
    /// they always play at "Auto".
    pub(super) fn frame(&mut self, run: &LiveRun, text: Text, real: Duration) -> Duration {
        match (self.speed, text) {
            (Speed::OneIn(parts), Text::Headline) => Duration::from_micros((real / parts).as_micros() as u64),
            _ => {
                let (now, version, is_operating) = (self.now, run.version, Operating::of(run).progress.is_running());
                let next_fault = run.next_fault(now.max(self.end));
                run.on_stage(|clusters| {
                    self.pace.advance(Frame { clusters, text, now, real, version, next_fault, is_operating })
                })
            }
        }
    }

    /// Whether the event of the displayed beat is still to come, or under way.
    pub(crate) fn awaits_event(&self) -> bool {
        self.pace.caption.awaits_event(self.now)
    }

    /// Whether "Auto" still leaves time to read a headline.
    pub(super) fn is_reading(&self, run: &LiveRun) -> bool {
        self.playing && self.speed == Speed::Auto && !run.on_stage(|clusters| self.pace.has_read(clusters))
    }

    const fn hold(&mut self) {
        self.playing = false;
        self.is_held = true;
    }

    /// Goes to another moment. Its traffic is new to the visitor, so the pace starts afresh.
    fn seek(&mut self, run: &mut LiveRun, at: Instant) {
        self.pace = Pace::default();
        run.travel(|timeline| timeline.seek(at));
    }

    /// Returns the time of the next mark. Simulates up to [`JUMP_MAX`] to find it.
    fn next_mark(&self, run: &LiveRun) -> Option<Instant> {
        // The search looks beyond the mark, so it uses a copy. If that time were known, the next command would start
        // a branch.
        let mut timeline = run.timeline.borrow().clone();
        let mut digest = Digest::clone(&run.digest);
        let mut unread = RecordId(run.read as u64);

        let limit = (self.now + JUMP_MAX).min(RUN_END);
        let mut reached = self.now;
        while self.jump.next(&digest.marks, self.now).is_none() && reached < limit {
            reached = reached + JUMP_STEP;
            timeline.seek(reached);
            let records = timeline.records_from(unread);
            digest.read_next(records, timeline.all_records());
            unread = records.last().map_or(unread, |last| RecordId(last.id.0 + 1));
        }
        self.jump.next(&digest.marks, self.now)
    }
}
