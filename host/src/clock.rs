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

    /// Returns the wall-clock time. It means the same on all machines, but may jump.
    pub(crate) fn wall() -> Instant {
        instant(system().wall())
    }
}

/// A wall clock that ignores short errors. It follows a jump only after the jump has lasted.
#[derive(Debug, Default)]
pub(crate) struct SteadyClock {
    /// The wall clock minus the monotonic one, in microseconds.
    lead: Option<i64>,
    /// Another lead, and the monotonic time at which it was first seen.
    jump: Option<(i64, Instant)>,
}

/// Two clocks that differ by less agree.
pub(crate) const TOLERANCE: Duration = Duration::from_secs(1);
/// A jump that lasts this long is real.
const LASTING: Duration = Duration::from_secs(60);

impl SteadyClock {
    pub(crate) fn now(&mut self) -> Instant {
        self.next(instant(system().now()), Clock::wall())
    }

    fn next(&mut self, now: Instant, wall: Instant) -> Instant {
        let lead = wall.as_micros().cast_signed() - now.as_micros().cast_signed();
        let agrees = |other: i64| u128::from(other.abs_diff(lead)) <= TOLERANCE.as_micros();
        let (_, since) = *self.jump.insert(self.jump.filter(|(jump, _)| agrees(*jump)).unwrap_or((lead, now)));
        if self.lead.is_none_or(agrees) || now.since(since) >= LASTING {
            (self.lead, self.jump) = (Some(lead), None);
        }
        Instant::from_micros(now.as_micros().saturating_add_signed(self.lead.unwrap_or(lead)))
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
    /// real speed, until both agree. So times to live keep their length.
    pub(crate) fn next(&mut self, now: Instant, wall: Instant, seen: Instant) -> Instant {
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
    fn a_jump_of_the_clock_counts_only_after_a_minute() {
        let (mut clock, at) = (SteadyClock::default(), |seconds: u64| Instant::from_millis(seconds * 1_000));
        // The monotonic time, the wall clock, and the result.
        let readings =
            [(0, 500, 500), (1, 9_001, 501), (2, 502, 502), (70, 9_070, 570), (129, 9_129, 629), (130, 9_130, 9_130)];
        for (now, wall, steady) in readings {
            assert_eq!(clock.next(at(now), at(wall)), at(steady), "after {now} s");
        }
    }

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
