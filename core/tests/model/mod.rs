//! Random operations against models that are simple enough to verify by reading. They cover a follower's log and disk,
//! the membership in force, membership changes, majorities, and sessions.

mod changes;
mod follower;
mod host;
mod leaders;
mod quorums;
pub(crate) mod sessions;

use proptest::collection::vec;
use proptest::prelude::*;
use raftarium_kit::{Part, test_in_two_parts};

use crate::random::{config, config_of};

/// A follower's log, commit index, memberships and disk match the model. Messages of many terms arrive in any order
/// and may be repeated, and the follower may crash at any time.
fn a_follower_matches_the_model(part: Part) {
    proptest!(config_of(part, 1_000), |(joins in any::<bool>(), keep in 0..4_u32, steps in vec(host::step(), 1..150))| {
        host::run(joins, keep, &steps);
    });
}
test_in_two_parts!(a_follower_matches_the_model);

proptest! {
    #![proptest_config(config(2_000))]

    /// Memberships change and refuse changes like the model. Any majority of a membership overlaps any majority of the
    /// next.
    #[test]
    fn membership_changes_match_the_model(transitions in vec((vec(changes::change(), 0..5), changes::how()), 1..8)) {
        changes::follow(&transitions);
    }
}
