//! Settings of well-known systems.

use std::num::NonZeroU64;
use std::time::Duration;

use raftarium_sim::core::Settings;
use raftarium_sim::paper;

/// Settings for a whole cluster.
pub(crate) struct Preset {
    /// The identifier in forms.
    pub(crate) id: &'static str,
    pub(crate) name: &'static str,
    pub(crate) says: &'static str,
    /// Applies the preset to the current settings.
    pub(crate) of: fn(&Settings) -> Settings,
}

const fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

pub(crate) static PRESETS: [Preset; 4] = [
    Preset {
        id: "paper",
        name: "The paper’s Raft",
        says: "Figure 2 of the paper, without the no-op and later additions. Elections after 150 to 300 ms.",
        // The paper recommends these election timeouts in §9.3, and gives no heartbeat interval.
        of: |now| Settings {
            election_timeout_min: ms(150),
            election_timeout_max: ms(300),
            heartbeat_interval: ms(50),
            ..paper::settings(flags(now, [false; 6]))
        },
    },
    Preset {
        id: "etcd",
        name: "etcd’s defaults",
        says: "PreVote and CheckQuorum. A heartbeat every 100 ms, and elections after 1 to 1.9 s.",
        // `NewConfig` in server/embed/config.go: TickMs 100, ElectionMs 1000, PreVote, StrictReconfigCheck. `CheckQuorum` is
        // always on (server/etcdserver/raft.go), and also makes followers ignore candidates while they hear from a
        // leader. A timeout has 10 to 19 ticks (`resetRandomizedElectionTimeout` in raft.go).
        of: |now| Settings {
            heartbeat_interval: ms(100),
            election_timeout_min: ms(1_000),
            election_timeout_max: ms(1_900),
            changes_need_majority: true,
            ..flags(now, [true, true, true, false, true, true])
        },
    },
    Preset {
        id: "consul",
        name: "Consul’s defaults",
        says: "A heartbeat every 500 ms, and elections after 5 to 10 s.",
        // `DefaultConfig` in config.go of hashicorp/raft has a HeartbeatTimeout and an ElectionTimeout of 1 s. Consul
        // multiplies them by `raft_multiplier`, which is 5 (agent/config/default.go). `randomTimeout` waits up to twice as
        // long, and leaders send a heartbeat after a tenth of the timeout (replication.go). PreVote is on since version
        // 1.7. Followers of a leader refuse to vote (`requestVote` in raft.go). A leader without a majority steps down
        // after LeaderLeaseTimeout, which is 2.5 s; here, CheckQuorum waits for the shortest election timeout.
        of: |now| Settings {
            heartbeat_interval: ms(500),
            election_timeout_min: ms(5_000),
            election_timeout_max: ms(10_000),
            snapshot_after_entries: NonZeroU64::new(8_192),
            keep_compacted_entries: 10_240,
            ..flags(now, [true, true, true, false, true, true])
        },
    },
    Preset {
        id: "all",
        name: "Everything on",
        says: "All protections of a leader, and leases for fast reads. The timeouts stay.",
        of: |now| Settings { changes_need_majority: true, ..flags(now, [true; 6]) },
    },
];

/// Sets everything that has no number. Snapshots, priorities and backoff are as in the paper.
fn flags(now: &Settings, on: [bool; 6]) -> Settings {
    let [pre_vote, check_quorum, leader_stickiness, leases, use_reject_hints, forward_proposals] = on;
    Settings {
        pre_vote,
        check_quorum,
        leader_stickiness,
        leases,
        use_reject_hints,
        forward_proposals,
        no_op_on_election: true,
        changes_need_majority: false,
        backoff_doublings_max: 0,
        priority: 0,
        snapshot_after_entries: None,
        snapshot_after_bytes: None,
        keep_compacted_entries: 0,
        // The paper's Raft has its own value.
        max_uncommitted_bytes: Settings::plain().max_uncommitted_bytes,
        ..now.clone()
    }
}

/// Returns the preset with this identifier.
pub(crate) fn preset(id: &str) -> Option<&'static Preset> {
    PRESETS.iter().find(|preset| preset.id == id)
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::Config;

    use super::*;

    #[test]
    fn presets_are_valid_and_do_not_depend_on_the_settings_before() {
        for one in &PRESETS {
            let settings = (one.of)(&Settings::plain());
            assert!(Config::new(settings.clone()).is_ok(), "{}", one.name);
            for other in PRESETS.iter().filter(|_| one.id != "all") {
                assert_eq!((one.of)(&(other.of)(&Settings::default())), (one.of)(&Settings::default()), "{}", one.name);
            }
        }
    }

    #[test]
    fn only_the_paper_has_no_no_op() {
        for one in &PRESETS {
            assert_eq!((one.of)(&Settings::default()).no_op_on_election, one.id != "paper", "{}", one.name);
        }
    }

    #[test]
    fn the_paper_has_the_same_rules_as_the_whiteboard() {
        let settings = (preset("paper").expect("a preset").of)(&Settings::default());
        assert_eq!(settings, paper::settings(Settings::plain()));
    }

    #[test]
    fn etcd_and_consul_have_their_real_timeouts() {
        for (id, heartbeat, shortest, longest) in [("etcd", 100, 1_000, 1_900), ("consul", 500, 5_000, 10_000)] {
            let settings = (preset(id).expect("a preset").of)(&Settings::plain());
            let timeouts = (settings.heartbeat_interval, settings.election_timeout_min, settings.election_timeout_max);
            assert_eq!(timeouts, (ms(heartbeat), ms(shortest), ms(longest)));
            assert!(settings.pre_vote && settings.check_quorum && !settings.leases);
        }
    }
}
