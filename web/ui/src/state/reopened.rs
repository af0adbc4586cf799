//! A run from a link or a file, and whether this version plays it differently.

use std::rc::Rc;

use raftarium_sim::core::Instant;
use raftarium_sim::{Comparison, Likeness, RunError, Stored};

use crate::state::LiveRun;
use crate::state::address::AHEAD_MAX;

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

impl LiveRun {
    /// Returns the run for a link or a file, with the time `at` and with its check.
    pub(crate) fn stored(&self, at: Option<Instant>) -> Stored {
        let (shared, check) = (self.shared(at), self.timeline.borrow().check());
        let mut stored = match &self.reopened {
            Some(it) => it.stored.continued(shared, check, || it.comparison.likeness == Likeness::Same),
            None => Stored::new(shared, check),
        };

        // A single cluster plays the same without them.
        stored.aims = if self.other.is_some() { self.aims.to_vec() } else { Vec::new() };
        stored
    }
}

#[cfg(test)]
mod tests {

    use raftarium_sim::RUN_END;

    use super::*;
    use crate::fixture::{after, at, crash, start};
    use crate::state::{About, Extras, NoticeAction, OpenAction, State};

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
        let again = opened(rewound.run.stored(Some(rewound.playback.now)));
        let later = after(opened(rewound.run.stored(None)), [at(4_000)]);
        let changed = after(opened(rewound.run.stored(None)), [at(100), crash(2), at(700)]);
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
        let mut stored = start().run.stored(None);
        stored.shared.at = Some(Instant::from_millis(3_600_000));

        let state = opened(stored);

        assert_eq!(state.playback.now, AHEAD_MAX);
        assert_eq!(state.notice.as_ref().map(|notice| notice.about), Some(About::Address));
        let first_kept = state.run.timeline.borrow().first_record();
        assert!(state.run.story().finished().any(|line| line.record < first_kept), "the first election is still told");
    }

    #[test]
    fn the_address_keeps_a_warning_until_the_run_changes() {
        let mut stored = after(start(), [at(1_000), crash(1), at(2_000)]).run.stored(None);
        stored.shared.run.setup.seed += 1;
        let state = opened(stored);
        assert!(state.run.warns);
        let state = after(state, [NoticeAction::DismissWarning.into(), at(5_000)]);
        assert_eq!((state.run.warns, of_address(&state).likeness), (false, Likeness::Different));
        assert_eq!(of_address(&after(state, [crash(2)])).likeness, Likeness::Same);
    }
}
