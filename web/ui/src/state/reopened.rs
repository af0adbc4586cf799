//! A run from a link or a file, and whether this version plays it differently.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::{Comparison, Likeness, RunError, Shared, Stored};

use crate::state::address::AHEAD_MAX;
use crate::state::{About, Extras, LiveRun, Scheduled, State};
use crate::widgets::seconds;

/// A long run is played in pieces of this length. The timeline keeps the records of a piece even with 51 servers.
const PIECE: Duration = Duration::from_secs(5);

/// The stored data of the displayed run.
#[derive(Debug)]
pub(crate) struct Reopened {
    pub(crate) stored: Stored,
    pub(crate) comparison: Comparison,
}

/// A trace is too long to compare in each frame.
impl PartialEq for Reopened {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Reopened {
    /// Compares the displayed run with the results in `stored`, if it has any, and notes the result in `run`.
    pub(super) fn compare(stored: Stored, run: &mut LiveRun) -> Result<(), RunError> {
        // A long run is not played a second time. After a reload, the timeline has already computed its check.
        let is_long = stored.check().is_some_and(|check| check.until() > AHEAD_MAX);
        let is_confirmed = is_long && stored.check() == run.timeline.borrow().check();

        if stored.has_results() && !is_confirmed {
            let comparison = stored.compare(AHEAD_MAX)?;
            run.warns = comparison.warns;
            run.reopened = Some(Rc::new(Self { stored, comparison }));
        }
        Ok(())
    }
}

impl State {
    /// Opens a stored run like [`State::open`], and compares it with its saved results.
    ///
    /// # Errors
    ///
    /// If a command of the run is invalid.
    fn reopen(stored: Stored, schedule: Vec<Scheduled>, playing: bool) -> Result<Self, RunError> {
        let at = stored.shared.at.map(|at| at.min(AHEAD_MAX));
        let first_piece = at.map(|at| at.min(Instant::ZERO + PIECE));
        let mut state = Self::open(Shared { at: first_piece, ..stored.shared.clone() }, playing)?;
        if let Some(at) = at.filter(|at| *at > state.playback.now) {
            state.replay_until(at);
        }

        Reopened::compare(stored, &mut state.run)?;
        state.run.schedule = Rc::new(schedule);
        Ok(state)
    }

    /// Plays the run up to `end`. The timeline drops old records, so the story and the time bar read them on the way.
    pub(super) fn replay_until(&mut self, end: Instant) {
        let mut next = self.playback.now + PIECE;
        while next < end {
            self.go(|timeline| timeline.seek(next));
            next = next + PIECE;
        }
        self.go(|timeline| timeline.seek(end));
    }

    /// Opens a run in the lab.
    pub(crate) fn open_run(&mut self, stored: Stored, Extras { schedule, viewpoint }: Extras, playing: bool) {
        let too_late = stored.shared.at.filter(|at| *at > AHEAD_MAX);
        match Self::reopen(stored, schedule, playing) {
            Ok(fresh) => {
                self.open_in_lab(fresh);
                self.take_viewpoint(viewpoint);
                if let Some(at) = too_late {
                    let (saved, limit) = (seconds(at), seconds(AHEAD_MAX));
                    let text =
                        format!("The run was saved at {saved}, but opens only up to {limit}. Play it to see the rest.");
                    self.complain(About::Address, text);
                }
            }
            Err(error) => self.complain(About::Address, format!("The run cannot be shown: {error}.")),
        }
    }

    /// Returns the run for a link or a file, with the time `at` and with its check.
    pub(crate) fn stored(&self, at: Option<Instant>) -> Stored {
        let (shared, check) = (self.shared(at), self.run.timeline.borrow().check());
        match &self.run.reopened {
            Some(it) => it.stored.continued(shared, check, || it.comparison.likeness == Likeness::Same),
            None => Stored::new(shared, check),
        }
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::NodeId;
    use raftarium_sim::{Command, RUN_END};

    use super::*;
    use crate::fixture::{after, at, start};
    use crate::state::{Action, NoticeAction, OpenAction, RunAction};

    fn crash(server: u64) -> Action {
        RunAction::Do(Command::Crash { server: NodeId(server) }).into()
    }

    fn opened(stored: Stored) -> Rc<State> {
        after(start(), [OpenAction::Open(Box::new(stored), Extras::default()).into()])
    }

    /// Returns the result for somebody who opens the address of `state`.
    fn of_address(state: &State) -> Comparison {
        let link = state.link(Some(state.playback.now)).expect("it is short");
        Stored::from_link(&link).expect("just written").compare(RUN_END).expect("a valid run")
    }

    #[test]
    fn the_address_checks_the_whole_known_run() {
        let rewound = after(start(), [at(1_000), crash(1), at(3_000), at(500)]);
        let again = opened(rewound.stored(Some(rewound.playback.now)));
        let later = after(opened(rewound.stored(None)), [at(4_000)]);
        let changed = after(opened(rewound.stored(None)), [at(100), crash(2), at(700)]);
        for (state, until) in [(rewound, "3.000"), (again, "3.000"), (later, "4.000"), (changed, "0.700")] {
            assert!(!state.run.warns);
            assert_eq!(
                of_address(&state).words,
                format!("This version plays the run as it was saved, up to {until} s.")
            );
        }
    }

    #[test]
    fn a_link_to_a_late_moment_keeps_its_story_and_tells_where_it_stops() {
        let mut stored = start().stored(None);
        stored.shared.at = Some(Instant::from_millis(3_600_000));

        let state = opened(stored);

        assert_eq!(state.playback.now, AHEAD_MAX);
        assert_eq!(state.notice.as_ref().map(|notice| notice.about), Some(About::Address));
        let first_kept = state.run.timeline.borrow().first_record();
        assert!(state.run.story().finished().any(|line| line.record < first_kept), "the first election is still told");
    }

    #[test]
    fn the_address_keeps_a_warning_until_the_run_changes() {
        let mut stored = after(start(), [at(1_000), crash(1), at(2_000)]).stored(None);
        stored.shared.run.setup.seed += 1;
        let state = opened(stored);
        assert!(state.run.warns);
        let state = after(state, [NoticeAction::DismissWarning.into(), at(5_000)]);
        assert_eq!((state.run.warns, of_address(&state).likeness), (false, Likeness::Different));
        assert_eq!(of_address(&after(state, [crash(2)])).likeness, Likeness::Same);
    }
}
