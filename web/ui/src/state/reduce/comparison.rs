//! Starts and ends a comparison, and keeps its second cluster at the same moment.

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::{Difference, DifferenceError, RUN_END};

use crate::state::{About, Other, Panel, Side, State, last_run};
use crate::widgets::{seconds, sentence};

/// The search for the first difference ends after this many steps.
const STEPS: u32 = 300;

const STEP: Duration = Duration::from_millis(100);

impl State {
    /// Adds the second cluster of a stored comparison.
    ///
    /// # Errors
    ///
    /// If the difference is invalid for this run. Then nothing has changed.
    pub(crate) fn compare(&mut self, difference: Difference) -> Result<(), DifferenceError> {
        let other = Other::begin(&self.run, difference)?;
        self.show_second(other);
        Ok(())
    }

    fn show_second(&mut self, mut other: Other) {
        last_run::begin(self.run.timeline.borrow().run());
        other.state.playback.speed = self.playback.speed;
        self.run.other = Some(Rc::new(other));
        self.lead_on();
        (self.panels.side, self.panels.sheet, self.panels.why) = (Side::A, None, None);
        self.panels.reason = None;
        self.panels.show_panel(Panel::Compare, false);
        self.run.version += 1;
    }

    pub(crate) fn begin_comparing(&mut self, difference: Difference) {
        match Other::begin(&self.run, difference) {
            Ok(other) => {
                self.run.forget_second();
                self.show_second(other);
                self.notice = None;
                self.announce("The page shows two clusters. Every action applies to both.".to_owned());
            }
            Err(error) => self.show_notice(About::Command, sentence(&error.to_string())),
        }
    }

    /// Ends the comparison, and keeps one of the two clusters.
    pub(crate) fn keep(&mut self, side: Side) {
        let Some(other) = self.run.other.take() else { return };
        match side {
            Side::Only | Side::A => self.run.forget_second(),
            Side::B => {
                let (playing, note) = (self.playback.playing, self.place.note());
                // Back returns to the comparison, which still needs its timeline.
                let mut other = Rc::unwrap_or_clone(other);
                other.state.run.timeline = Rc::new(RefCell::clone(&other.state.run.timeline));

                // The run goes on alone, so it needs the later actions now.
                other.take_until(&mut self.run, RUN_END);
                other.follow(&mut self.run);
                self.replace_by(other.state);
                self.playback.playing = playing;
                self.place.set_note(note);
                last_run::begin(self.run.timeline.borrow().run());
            }
        }
        (self.panels.side, self.panels.sheet, self.panels.why) = (Side::Only, None, None);
        self.run.version += 1;
    }

    /// Brings the second cluster to the same moment. Returns a sentence if an action has failed there.
    pub(crate) fn lead_on(&mut self) -> Option<String> {
        let mut other = Rc::unwrap_or_clone(self.run.other.take()?);
        let failure = other.follow(&mut self.run);
        self.run.other = Some(Rc::new(other));
        failure
    }

    /// Goes to the first difference. It may be later than the known part of the run, so the search has a limit.
    pub(crate) fn go_to_parting(&mut self) {
        let parting = |state: &Self| state.run.other.as_ref().and_then(|other| other.parting());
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
            let text =
                format!("Up to {}, both clusters have the same elections and commits.", seconds(self.playback.now));
            self.go(|timeline| timeline.seek(here));
            return self.show_notice(About::Command, text);
        };
        self.go(|timeline| timeline.seek(at));
    }
}
