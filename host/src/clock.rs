//! The two clocks of a host. Do not confuse them.

use std::time::Duration;

use raftarium_core::Instant;

use crate::sys::system;

/// The monotonic clock, for all timers of a node. It never goes back, and its times mean nothing to other processes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Clock(Duration);

impl Clock {
    pub(crate) fn start() -> Self {
        Self(system().now())
    }

    pub(crate) fn elapsed(self) -> Duration {
        system().now().saturating_sub(self.0)
    }

    pub(crate) fn now(self) -> Instant {
        instant(self.elapsed())
    }

    /// Returns the wall-clock time, for log entries. It means the same on all machines, but may go back.
    pub(crate) fn wall() -> Instant {
        instant(system().wall())
    }
}

fn instant(since_start: Duration) -> Instant {
    Instant::from_micros(u64::try_from(since_start.as_micros()).unwrap_or(u64::MAX))
}

/// The clock that a leader writes into the log. It never falls behind the time that the cluster knows.
#[derive(Debug, Default)]
pub(crate) struct LeaderClock {
    last: Instant,
    /// The monotonic time at which `last` was returned.
    at: Instant,
}

impl LeaderClock {
    /// Returns the wall clock. It can be behind `seen` or an earlier result. Then the time advances from there at 15/16 of the
    /// real speed, until both agree. So times to live keep their length, and a wrong clock does no lasting harm.
    pub(crate) fn now(&mut self, clock: &Clock, seen: Instant) -> Instant {
        self.next(clock.now(), Clock::wall(), seen)
    }

    fn next(&mut self, now: Instant, wall: Instant, seen: Instant) -> Instant {
        let passed = now.since(self.at) * 15 / 16;
        let next = wall.max(seen).max(if self.last == Instant::ZERO { wall } else { self.last + passed });
        (self.last, self.at) = (next, now);
        next
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_of_a_leader_never_goes_back_and_never_stands_still() {
        let [second, minute] = [1, 60].map(Duration::from_secs);
        let (start, mut clock) = (Instant::from_micros(1_000_000_000), LeaderClock::default());
        assert_eq!(clock.next(Instant::ZERO, start, Instant::ZERO), start);
        // The previous leader's clock was a minute ahead.
        let seen = start + minute;
        assert_eq!(clock.next(Instant::ZERO, start, seen), seen);
        let later = clock.next(Instant::ZERO + second * 16, start + second * 16, seen);
        assert_eq!(later, seen + second * 15);
        // After 16 minutes, both clocks agree.
        let after = minute * 20;
        assert_eq!(clock.next(Instant::ZERO + after, start + after, seen), start + after);
    }
}
