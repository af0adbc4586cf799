use raftarium_observe::{Log, explain};
use raftarium_sim::core::NodeId;

use super::case::Fault;
use super::*;

const fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

/// Returns three servers of etcd with its defaults in their logs. The leader `b` is lost.
fn case(code: Code, servers: &[usize], measured: Option<u64>, lasts: Option<u64>) -> Case {
    let mut settings = raftarium_observe::Settings::default();
    (settings.voters, settings.pre_vote) = (Some(3), Some(true));
    (settings.heartbeat, settings.election) = (Some(100_000), Some(1_000_000));
    Case {
        system: "etcd 3.5.16".to_owned(),
        settings,
        names: ["a", "b", "c"].map(String::from).into(),
        leader: Some(1),
        successor: None,
        effect: Effect::NoLeader,
        lost_leader: true,
        faults: vec![Fault { code, servers: servers.into(), measured: measured.map(ms), lasts: lasts.map(ms) }],
    }
}

/// Returns the commands of the fault, with their milliseconds since its start.
fn faults(replay: &Replay) -> Vec<(u128, Command)> {
    let Run { setup, commands } = &replay.run.run;
    let start = Instant::ZERO + setup.raft.election_timeout_min;
    let commands = commands.iter().filter(|it| {
        !matches!(it.command, Command::TimeOut { .. } | Command::Request { .. } | Command::Requests { .. })
    });
    commands.map(|it| (it.at.since(start).as_millis(), it.command.clone())).collect()
}

#[track_caller]
fn assert_notes(replay: &Replay, words: &str) {
    assert!(replay.notes.iter().any(|note| note.contains(words)), "{:#?}", replay.notes);
}

#[test]
fn a_stall_has_the_length_the_server_and_the_settings_of_the_logs() {
    let mut case = case(Code::LeaderStalled, &[1], Some(3_000), Some(1_200));
    (case.settings.voters, case.settings.heartbeat, case.settings.election) = (Some(5), Some(70_000), Some(700_000));
    let replay = build(&case).unwrap();
    let server = NodeId(2);
    assert_eq!(faults(&replay), [(0, Command::Pause { server }), (3_000, Command::Resume { server })]);
    let setup = &replay.run.run.setup;
    assert_eq!((setup.servers, setup.raft.heartbeat_interval, setup.raft.pre_vote), (5, ms(70), true));
    assert_eq!((setup.raft.election_timeout_min, setup.raft.election_timeout_max), (ms(700), ms(1_400)));
    assert_notes(&replay, "S2 is b");
    assert!(!replay.notes.concat().contains("default"));
}

#[test]
fn a_longer_timeout_is_no_remedy_for_a_stall_because_writes_wait_longer() {
    for code in [Code::LeaderStalled, Code::SlowDisk] {
        let replay = build(&case(code, &[1], Some(3_000), Some(10_000))).unwrap();
        assert_eq!(replay.better, None);
        assert_notes(&replay, "an election timeout of 6.0 s. It saves elections, but");
    }
}

#[test]
fn a_partition_cuts_off_both_servers_of_the_minority() {
    let mut case = case(Code::Network, &[0, 1], None, Some(8_000));
    case.settings.voters = Some(5);

    let groups = vec![vec![NodeId(1), NodeId(2)]];
    assert_eq!(faults(&build(&case).unwrap()), [(0, Command::Partition { groups }), (8_000, Command::HealAll)]);
}

#[test]
fn a_slow_disk_is_a_slow_disk() {
    let replay = build(&case(Code::SlowDisk, &[1], Some(3_000), Some(10_000))).unwrap();
    let [(0, Command::SetDisk { server, settings }), (7_000, Command::SetDisk { .. })] = faults(&replay)[..] else {
        panic!("{replay:?}")
    };
    assert_eq!((server, settings.sync_min, settings.sync_max), (NodeId(2), ms(3_000), ms(3_000)));
}

#[test]
fn latency_is_latency_and_a_longer_timeout_helps() {
    let replay = build(&case(Code::Timeouts, &[], Some(3_000), Some(60_000))).unwrap();
    let is_slow = |(at, command): &&(u128, Command)| {
        *at == 0 && matches!(command, Command::SetAllLinks { settings } if settings.latency_min == ms(1_500))
    };
    assert_eq!(faults(&replay).iter().filter(is_slow).count(), 1);
    let better = replay.better.as_ref().unwrap_or_else(|| panic!("{:#?}", replay.notes));
    assert_eq!(better.run(&replay.run.run).unwrap().setup.raft.election_timeout_min, ms(30_000));
}

#[test]
fn the_lab_says_so_if_only_its_own_cluster_loses_the_leader() {
    let slow =
        Case { effect: Effect::NoWrites, lost_leader: false, ..case(Code::Timeouts, &[0, 2], Some(2_800), None) };
    let replay = build(&slow).unwrap();
    assert_notes(&replay, "also loses its leader, and yours didn't");
    assert_eq!(replay.better, None);
}

#[test]
fn pre_vote_is_shown_only_if_it_is_off_and_helps() {
    let without_pre_vote = |mut case: Case| {
        case.settings.pre_vote = Some(false);
        build(&case).unwrap()
    };
    let returns = case(Code::DisruptiveMember, &[0], Some(10_000), Some(1_000));
    assert_eq!(without_pre_vote(returns.clone()).better, "pre_vote:true".parse().ok());
    assert!(build(&returns).is_none(), "with pre-vote, the lab keeps its leader");
    let all_cut = without_pre_vote(case(Code::Network, &[], None, None));
    assert_eq!(all_cut.better, None);
    assert_notes(&all_cut, "pre-vote. It doesn't help");
}

#[test]
fn missing_numbers_are_the_programs_defaults() {
    let programs = [
        ("etcd 3.4.23", 1_000, false),
        ("etcd 3.5.16", 1_000, true),
        ("Vault 2.0.1", 5_000, true),
        ("Nomad", 1_000, true),
    ];
    for (system, timeout, pre_vote) in programs {
        let known = case(Code::NoMajority, &[0, 2], None, None);
        let case = Case { system: system.to_owned(), settings: Default::default(), leader: None, ..known };
        let replay = build(&case).unwrap();
        let raft = &replay.run.run.setup.raft;
        assert_eq!((raft.election_timeout_min, raft.heartbeat_interval), (ms(timeout), ms(timeout / 10)), "{system}");
        assert_eq!(raft.pre_vote, pre_vote, "{system}");
        assert_eq!(faults(&replay), [1, 3].map(|server| (0, Command::Kill { server: NodeId(server) })));
        for words in ["Not in the logs, so the default of", "number of voters", "the leader before"] {
            assert_notes(&replay, words);
        }
    }
}

#[test]
fn numbers_beyond_the_limits_are_changed_and_named() {
    let mut case = case(Code::LeaderStalled, &[1], Some(7_200_000), None);
    (case.settings.heartbeat, case.settings.election) = (Some(i64::MAX), Some(i64::MAX));
    case.faults[0].measured = Some(Duration::from_micros(i64::MAX.unsigned_abs()));
    case.settings.voters = Some(60);
    let cluster = ReplayedCluster::of(&case).unwrap();
    assert_eq!(cluster.setup.check(), Ok(()));
    for words in ["60 voters, but the lab's limit is 51", "election timeout to its limit", "interval to its limit"] {
        assert!(cluster.notes.concat().contains(words), "{:#?}", cluster.notes);
    }
    let replay = build(&self::case(Code::LeaderStalled, &[1], Some(7_200_000), None)).unwrap();
    assert_eq!(faults(&replay)[1].0, 120_000);
    assert_notes(&replay, "shortens 2.0 h to 2 min");
}

#[test]
fn two_faults_are_both_played() {
    let mut both = case(Code::NoMajority, &[0], None, None);
    both.faults.extend(case(Code::LeaderStalled, &[1], Some(5_000), None).faults);
    assert_eq!(build(&both).unwrap().says, "The lab stops S1. The lab freezes S2 for 5.0 s.");
}

#[test]
fn there_is_no_run_if_the_lab_lacks_the_fault_or_ends_otherwise() {
    for code in [Code::Quota, Code::DataLost, Code::OtherCluster, Code::ForcedCluster, Code::NotInLog] {
        assert!(build(&case(code, &[1], Some(3_000), Some(3_000))).is_none(), "{code:?}");
    }
    assert!(build(&case(Code::LeaderStalled, &[1], Some(300), Some(300))).is_none(), "too short for an election");
    assert!(build(&case(Code::SlowDisk, &[1], None, Some(3_000))).is_none(), "no length of a write");
}

#[test]
fn the_example_plays_its_write_of_three_seconds_on_its_leader() {
    let logs = crate::yours::EXAMPLE.map(|name| {
        let mut log = Log::new(name);
        log.read(&std::fs::read(format!("{}/../../static/outages/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap());
        log
    });
    let report = Report::from(explain(logs.into()).unwrap());
    let replay = replay(&report, &report.incidents[report.main]).unwrap();
    assert_eq!(replay.says, "A write to the disk of S3 takes 3.0 s.");
    assert_eq!(replay.run.run.commands[0].command, Command::TimeOut { server: NodeId(3) });
    assert_notes(&replay, "S3 is node-c");
}
