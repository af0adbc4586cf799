//! The countdowns beside a server: the time until its next timer expires, and a leader's lease.

use std::time::Duration;

use raftarium_sim::ServerView;
use raftarium_sim::core::{Instant, Timer};

/// The length of a full arc.
pub(crate) const WHOLE: u64 = 1_000;

/// The countdown of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Wait {
    pub(crate) timer: Timer,
    /// The remaining part. [`WHOLE`] stands for the full time.
    pub(crate) left: u64,
}

/// Returns the countdown of `server` at `now`. `None` if the server is down.
pub(crate) fn wait(server: &ServerView, now: Instant) -> Option<Wait> {
    let deadline = server.deadline?;
    let left = part(deadline.at.since(now), deadline.at.since(deadline.since));
    Some(Wait { timer: deadline.timer, left })
}

/// Returns the remaining part of a leader's lease at `now`, where [`WHOLE`] stands for the `longest` possible lease.
/// `None` without a lease.
pub(crate) fn lease(server: &ServerView, now: Instant, longest: Duration) -> Option<u64> {
    Some(part(server.lease?.since(now), longest)).filter(|left| *left > 0)
}

/// Returns the part of [`WHOLE`] that `left` is of `whole`.
pub(super) fn part(left: Duration, whole: Duration) -> u64 {
    let whole = micros(whole).max(1);
    micros(left).min(whole).saturating_mul(WHOLE) / whole
}

/// Every simulated time fits into 64 bits. Formatting larger numbers would need extra code.
fn micros(time: Duration) -> u64 {
    time.as_micros() as u64
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::names;
    use crate::fixture;
    use raftarium_sim::{Setup, Timeline};

    #[test]
    fn a_countdown_ends_at_zero() {
        let view = fixture::view(3);
        let server = &view.servers[0];
        let deadline = server.deadline.expect("the election timer runs");
        assert_eq!(wait(server, Instant::ZERO), Some(Wait { timer: Timer::Election, left: WHOLE }));
        assert_eq!(wait(server, deadline.at), Some(Wait { timer: Timer::Election, left: 0 }));
    }

    #[test]
    fn only_a_leader_has_a_lease() {
        let mut setup = Setup { servers: 3, ..Setup::default() };
        (setup.raft.leader_stickiness, setup.raft.leases) = (true, true);
        let longest = setup.raft.election_timeout_min;
        let mut timeline = Timeline::new(setup).expect("the settings are valid");
        timeline.seek(Instant::from_millis(2_000));
        let view = timeline.view();
        let leader = names::leader(&view).expect("a leader after two seconds");
        let left = lease(leader, view.now, longest).expect("a majority has answered");
        assert!((1..=WHOLE).contains(&left), "{left}");
        assert_eq!(lease(leader, view.now + longest, longest), None);
        assert!(view.servers.iter().filter(|server| server.id != leader.id).all(|server| server.lease.is_none()));
    }
}
