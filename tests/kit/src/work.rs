//! The cost of a computation.

use std::time::Duration;

/// Runs `work`, and returns the processor time that this thread needed for it. Other programs don't add to that time,
/// except on systems other than Unix.
///
/// Compare it only with another such time, for example to tell linear growth from quadratic growth.
pub fn processor_time(work: impl FnOnce()) -> Duration {
    let start = now();
    work();
    now() - start
}

#[cfg(unix)]
fn now() -> Duration {
    use rustix::time::{ClockId, clock_gettime};
    clock_gettime(ClockId::ThreadCPUTime).try_into().expect("the time is not negative")
}

#[cfg(not(unix))]
#[expect(clippy::disallowed_types, reason = "the standard library has no clock for a thread")]
fn now() -> Duration {
    use std::{sync::LazyLock, time::Instant};
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    START.elapsed()
}
