//! Starts and ends a comparison, and keeps its second cluster at the same moment.

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::{Difference, DifferenceError, Lockstep, RUN_END};

use crate::state::{About, Other, Panel, Side, State, last_run};
use crate::widgets::{seconds, sentence};

/// The search for the first difference ends after this many steps.
const STEPS: u32 = 300;

const STEP: Duration = Duration::from_millis(100);

impl State {
    /// Adds a second cluster with one difference.
    ///
    /// # Errors
    ///
    /// If the difference is invalid for this run. Then nothing has changed.
    pub(crate) fn compare(&mut self, difference: Difference) -> Result<(), DifferenceError> {
        let (lockstep, timeline) = Lockstep::begin(&self.run.timeline.borrow(), difference)?;
        let mut state = Self::of(timeline, false);
        last_run::begin(self.run.timeline.borrow().run());
        state.playback.speed = self.playback.speed;
        self.run.other = Some(Rc::new(Other { state, lockstep }));
        (self.panels.side, self.panels.sheet, self.panels.why) = (Side::A, None, None);
        self.panels.show_panel(Panel::Compare, false);
        self.run.version += 1;
        Ok(())
    }

    pub(crate) fn begin_comparing(&mut self, difference: Difference) {
        match self.compare(difference) {
            Ok(()) => {
                self.notice = None;
                self.announce("The page shows two clusters. Every action applies to both.".to_owned());
            }
            Err(error) => self.complain(About::Command, sentence(&error.to_string())),
        }
    }

    /// Ends the comparison, and keeps one of the two clusters.
    pub(crate) fn keep(&mut self, side: Side) {
        let Some(other) = self.run.other.take() else { return };
        match side {
            Side::Only | Side::A => {}
            Side::B => {
                let (playing, note) = (self.playback.playing, self.place.note());
                // Back returns to the comparison, which still needs its timeline.
                let mut kept = other.state.clone();
                kept.run.timeline = Rc::new(RefCell::clone(&kept.run.timeline));
                self.replace_by(kept);
                self.playback.playing = playing;
                self.place.set_note(note);
                last_run::begin(self.run.timeline.borrow().run());
            }
        }
        (self.panels.side, self.panels.sheet, self.panels.why) = (Side::Only, None, None);
        self.run.version += 1;
    }

    /// Brings the second cluster to the same moment, with the same commands.
    pub(crate) fn lead_on(&mut self) {
        let Some(other) = self.run.other.take() else { return };
        let mut other = Rc::unwrap_or_clone(other);
        if let Some(refusal) = other.follow(self) {
            self.complain(About::Command, format!("The action failed in B: {refusal}."));
        }
        self.run.other = Some(Rc::new(other));
    }

    /// Goes to the first difference. It may be later than the known part of the run, so the search has a limit.
    pub(crate) fn go_to_parting(&mut self) {
        let parting =
            |state: &Self| state.run.other.as_ref().and_then(|other| other.parting()).map(|parting| parting.at);
        let here = self.playback.now;
        self.playback.playing = false;
        for _ in 0..STEPS {
            if parting(self).is_some() || self.playback.now >= RUN_END {
                break;
            }
            let next = self.playback.now + STEP;
            self.go(|timeline| timeline.seek(next));
        }
        let Some(at) = parting(self) else {
            let text = format!("There is no difference up to {}.", seconds(self.playback.now));
            self.go(|timeline| timeline.seek(here));
            return self.complain(About::Command, text);
        };
        self.go(|timeline| timeline.seek(at));
    }
}
