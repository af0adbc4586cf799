//! Positions between the events of one moment. [`Timeline::seek`] always stops after the last of them.

use raftarium_core::Instant;

use super::Timeline;

/// Moving within a moment.
#[doc(hidden)]
impl Timeline {
    /// Returns the number of events and commands that have happened at the current time. `None` if all of them have.
    ///
    /// The number starts again at each time, so a new kind of event at another time doesn't change it.
    #[must_use]
    pub fn events_of_moment(&self) -> Option<u64> {
        let now = self.now();
        let command = self.commands.get(self.carried_out).map(|timed| timed.at);
        let has_more = command.into_iter().chain(self.world.next_event_at()).any(|at| at <= now);
        has_more.then(|| self.world.steps() - self.steps_before(now))
    }

    /// Goes to the time `at`, and stops after `events` of its events and commands. This reverses
    /// [`Self::events_of_moment`].
    ///
    /// Returns `false` if the moment has no such position. The timeline then stops after the whole moment.
    pub fn seek_event(&mut self, at: Instant, events: u64) -> bool {
        self.seek(at);
        let steps = self.steps_before(at).saturating_add(events);

        // Only an event moves the clock, so only the start has a position before its first event.
        let exists = steps <= self.world.steps() && (events > 0 || at == Instant::ZERO);
        if exists {
            self.seek_step(steps);
        }
        exists
    }

    /// Returns the number of steps before the time `at`.
    fn steps_before(&self, at: Instant) -> u64 {
        let kept = self.checkpoints.latest(self.tree.path(), |kept| kept.world.now() < at || kept.world.steps() == 0);
        let mut steps = kept.world.steps();
        self.go_on(kept, |world, _| {
            let is_before = world.now() < at;
            steps += u64::from(is_before);
            is_before
        });
        steps
    }
}
