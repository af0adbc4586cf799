//! Faults of disks, processes and clocks.

use std::time::Duration;

use raftarium_sim::core::{LogIndex, Mistake, Mistakes, NodeId, Role, Settings, Term};
use raftarium_sim::{
    ClientId, Command, DiskSettings, LinkSettings, Op, PacketClass, RequestStatus, Setup, Timeline, TraceEvent,
};

use crate::fixture::{act, after, count, leader, ms, server};

fn with_disk(choose: impl FnOnce(&mut DiskSettings)) -> Setup {
    let mut setup = Setup::default();
    choose(&mut setup.disk);
    setup
}

/// Sends a client's put request, and waits half a second.
fn ask(timeline: &mut Timeline, client: u32, value: &str) {
    let op = Op::Put { key: "x".into(), value: value.into() };
    act(timeline, Command::Request { client: ClientId(client), server: None, op });
    timeline.advance(ms(500));
}

/// Like [`ask`], and checks that the client was answered.
fn put(timeline: &mut Timeline, value: &str) {
    ask(timeline, 1, value);
    let last = timeline.view().requests.pop().expect("it was asked");
    assert!(matches!(last.status, RequestStatus::Answered { .. }), "{last:?}");
}

fn refused(timeline: &Timeline) -> usize {
    count(timeline, |what| matches!(what, TraceEvent::StartRefused { .. }))
}

#[test]
fn only_a_power_failure_loses_the_disk_cache() {
    let slow_sync = |disk: &mut DiskSettings| {
        (disk.write_min, disk.write_max, disk.sync_min, disk.sync_max) = (ms(1), ms(1), ms(60), ms(60));
    };
    for (power, expected) in [(true, 0), (false, 1)] {
        let mut timeline = after(with_disk(slow_sync), 3_000);
        let id = leader(&timeline);
        let before = server(&timeline, id).log.len();
        let op = Op::Put { key: "x".into(), value: "1".into() };
        act(&mut timeline, Command::Request { client: ClientId(1), server: Some(id), op });
        while server(&timeline, id).writes == 0 {
            timeline.step_forward();
        }
        timeline.advance(ms(10));
        assert_eq!(server(&timeline, id).writes, 1, "written, and not durable");
        act(&mut timeline, if power { Command::Crash { server: id } } else { Command::Kill { server: id } });
        assert_eq!(server(&timeline, id).log.len() - before, expected);
    }
}

#[test]
fn a_restarted_server_drops_a_torn_write() {
    let torn = |disk: &mut DiskSettings| {
        (disk.write_min, disk.write_max, disk.torn_ppm) = (ms(5), ms(30), 1_000_000);
    };
    let mut dropped = 0;
    for seed in 0..20 {
        let mut timeline = after(Setup { seed, ..with_disk(torn) }, 1_000);
        for _ in 0..20 {
            let id = leader(&timeline);
            let op = Op::Put { key: "x".into(), value: "1".into() };
            let _ = timeline.dispatch(Command::Request { client: ClientId(1), server: None, op });
            timeline.advance(ms(40));
            act(&mut timeline, Command::Crash { server: id });
            timeline.advance(ms(100));
            act(&mut timeline, Command::Restart { server: id });
            timeline.advance(ms(900));
        }
        dropped += count(&timeline, |what| matches!(what, TraceEvent::TornWriteDropped { .. }));
        assert_eq!((refused(&timeline), timeline.view().violations), (0, vec![]), "seed {seed}");
    }
    assert!(dropped > 10, "{dropped}");
}

#[test]
fn a_lying_disk_loses_synced_data_in_a_power_failure() {
    let mut timeline = after(with_disk(|disk| disk.lies = true), 1_000);
    put(&mut timeline, "1");
    let id = leader(&timeline);
    assert!(server(&timeline, id).log.iter().all(|entry| entry.durable));
    act(&mut timeline, Command::Crash { server: id });
    assert_eq!((server(&timeline, id).log.len(), server(&timeline, id).term), (0, Term(0)), "nothing was durable");

    // If only the process ends, the cache survives.
    let mut timeline = after(with_disk(|disk| disk.lies = true), 1_000);
    put(&mut timeline, "1");
    let before = server(&timeline, id).log.len();
    act(&mut timeline, Command::Kill { server: id });
    assert_eq!(server(&timeline, id).log.len(), before);
}

#[test]
fn lying_disks_on_a_majority_lose_committed_entries() {
    let mut timeline = after(with_disk(|disk| disk.lies = true), 1_000);
    put(&mut timeline, "1");
    let everyone = || (1..=5).map(NodeId);
    everyone().for_each(|server| act(&mut timeline, Command::Crash { server }));
    everyone().for_each(|server| act(&mut timeline, Command::Restart { server }));
    timeline.advance(ms(2_000));
    put(&mut timeline, "2");
    assert!(!timeline.view().violations.is_empty());
}

#[test]
fn a_server_starts_with_a_wiped_disk_but_not_with_a_corrupt_disk() {
    let mut timeline = after(Setup::default(), 1_000);
    put(&mut timeline, "1");
    let id = NodeId(leader(&timeline).0 % 5 + 1);
    act(&mut timeline, Command::FlipBit { server: id, index: Some(LogIndex(1)) });
    timeline.advance(ms(100));
    assert!(server(&timeline, id).role.is_some(), "as long as it runs, nobody reads the disk");
    act(&mut timeline, Command::Crash { server: id });
    act(&mut timeline, Command::Restart { server: id });
    timeline.advance(ms(100));
    let view = server(&timeline, id);
    assert_eq!((view.role, view.corruption.is_some(), refused(&timeline)), (None, true, 1));

    assert!(timeline.dispatch(Command::FlipBit { server: id, index: Some(LogIndex(99)) }).is_err());
    act(&mut timeline, Command::Wipe { server: id });
    assert_eq!((server(&timeline, id).log.len(), server(&timeline, id).corruption), (0, None));
    act(&mut timeline, Command::Restart { server: id });
    timeline.advance(ms(1_000));
    assert_eq!(server(&timeline, id).role, Some(Role::Follower));
}

#[test]
fn writes_to_a_stalled_disk_become_durable_when_the_stall_ends() {
    let mut timeline = after(Setup::default(), 1_000);
    let id = leader(&timeline);
    let stalled = DiskSettings { stalled: true, ..DiskSettings::default() };
    act(&mut timeline, Command::SetDisk { server: id, settings: stalled });
    ask(&mut timeline, 1, "1");
    let before = server(&timeline, id);
    assert!(before.writes > 0 && before.log.last().is_some_and(|entry| entry.committed && !entry.durable));
    act(&mut timeline, Command::SetDisk { server: id, settings: DiskSettings::default() });
    timeline.advance(ms(50));
    let now = server(&timeline, id);
    assert!(now.writes == 0 && now.log.iter().all(|entry| entry.durable));
}

#[test]
fn a_server_stops_on_a_full_disk_and_restarts_with_free_space() {
    let mut timeline = after(Setup::default(), 1_000);
    let id = leader(&timeline);
    let full = DiskSettings { full: true, ..DiskSettings::default() };
    act(&mut timeline, Command::SetDisk { server: id, settings: full });
    ask(&mut timeline, 1, "1");
    assert_eq!(count(&timeline, |what| matches!(what, TraceEvent::DiskFull { server } if *server == id)), 1);
    assert_eq!(server(&timeline, id).role, None);
    act(&mut timeline, Command::SetDisk { server: id, settings: DiskSettings::default() });
    act(&mut timeline, Command::Restart { server: id });
    timeline.advance(ms(500));
    assert_eq!(server(&timeline, id).role, Some(Role::Follower));
    assert_eq!(timeline.view().violations, []);
}

#[test]
fn a_power_failure_between_any_two_outputs_loses_no_committed_entry() {
    for outputs in 0..30 {
        let mut timeline = after(Setup::default(), 1_000);
        put(&mut timeline, "1");
        let id = leader(&timeline);
        act(&mut timeline, Command::CrashAfter { server: id, outputs });
        ask(&mut timeline, 2, "2");
        timeline.advance(ms(2_000));
        assert_eq!(server(&timeline, id).role, None, "{outputs}");
        act(&mut timeline, Command::Restart { server: id });
        timeline.advance(ms(2_000));
        let states: Vec<_> = timeline.view().servers.into_iter().map(|server| server.state).collect();
        let told = matches!(timeline.view().requests[1].status, RequestStatus::Answered { .. });
        let value = states[0][0].value.as_str();
        assert!(value == "2" || value == "1" && !told, "{outputs}: {value}");
        assert!(states.iter().all(|state| *state == states[0]), "{outputs}: {states:?}");
        assert_eq!(timeline.view().violations, [], "{outputs}");
    }
}

#[test]
fn a_paused_server_stops_working_and_keeps_its_state() {
    let mut timeline = after(Setup::default(), 1_000);
    let id = leader(&timeline);
    let term = server(&timeline, id).term;
    act(&mut timeline, Command::Pause { server: id });
    assert!(timeline.dispatch(Command::Pause { server: id }).is_err());
    assert!(timeline.dispatch(Command::TimeOut { server: id }).is_err());
    timeline.advance(ms(1_000));
    let (old, new) = (server(&timeline, id), leader(&timeline));
    assert!(old.paused && old.role == Some(Role::Leader) && old.term == term && new != id);
    assert!(timeline.view().packets.iter().any(|packet| packet.to == id.into() && packet.held.is_some()));
    act(&mut timeline, Command::Resume { server: id });
    timeline.advance(ms(100));
    let now = server(&timeline, id);
    assert!(!now.paused && now.role == Some(Role::Follower) && now.leader == Some(new));
    assert!(timeline.dispatch(Command::Resume { server: id }).is_err());

    act(&mut timeline, Command::Pause { server: id });
    timeline.advance(ms(100));
    act(&mut timeline, Command::Crash { server: id });
    assert!(!server(&timeline, id).paused);
    act(&mut timeline, Command::Restart { server: id });
    timeline.advance(ms(500));
    assert_eq!(server(&timeline, id).role, Some(Role::Follower));
    assert_eq!(timeline.view().violations, []);
}

#[test]
fn clock_drift_and_jumps_change_the_election_timeout() {
    let mut timeline = after(Setup::default(), 1_000);
    let id = NodeId(leader(&timeline).0 % 5 + 1);
    let wait = |timeline: &Timeline| {
        let deadline = server(timeline, id).deadline.expect("it waits for its leader");
        deadline.at.since(deadline.since)
    };
    let range = |factor: u64| ms(150 * factor / 2)..=ms(301 * factor / 2);
    assert!(range(2).contains(&wait(&timeline)));
    act(&mut timeline, Command::SetClock { server: id, drift_ppm: -500_000 });
    timeline.advance(ms(300));
    assert!(range(4).contains(&wait(&timeline)), "{:?}", wait(&timeline));
    assert_eq!(server(&timeline, id).clock.drift_ppm, -500_000);

    let term = server(&timeline, id).term;
    act(&mut timeline, Command::JumpClock { server: id, by_us: 1_000_000 });
    timeline.advance(ms(1));
    assert!(server(&timeline, id).term > term, "it takes the leader for lost");
    for (command, what) in [
        (Command::SetClock { server: id, drift_ppm: 500_001 }, "drift_ppm is 500001 ppm"),
        (Command::JumpClock { server: id, by_us: i64::MIN }, "by_us is -9223372036854775808 µs"),
    ] {
        let error = timeline.dispatch(command).expect_err(what).to_string();
        assert!(error.contains(what) && error.contains("but must be"), "{error}");
    }
}

#[test]
fn a_running_server_applies_new_settings_at_once_except_leases() {
    let mut timeline = after(Setup::default(), 1_000);
    let id = NodeId(leader(&timeline).0 % 5 + 1);
    let slow = Settings { election_timeout_min: ms(2_000), election_timeout_max: ms(3_000), ..Settings::plain() };
    act(&mut timeline, Command::Configure { server: id, settings: Box::new(slow.clone()) });
    let wait = |timeline: &Timeline| {
        let deadline = server(timeline, id).deadline.expect("it waits for its leader");
        deadline.at.since(deadline.since)
    };
    assert!(wait(&timeline) >= ms(2_000));
    let leases = Settings { leases: true, leader_stickiness: true, ..Settings::plain() };
    act(&mut timeline, Command::Configure { server: id, settings: Box::new(leases) });
    timeline.advance(ms(100));
    assert!(wait(&timeline) >= ms(2_000), "not yet");
    act(&mut timeline, Command::Crash { server: id });
    act(&mut timeline, Command::Restart { server: id });
    timeline.advance(ms(100));
    assert!(wait(&timeline) <= ms(300));
}

fn mend_all(timeline: &mut Timeline) {
    for command in timeline.world().mends() {
        act(timeline, command);
    }
}

#[test]
fn mends_undo_all_current_faults() {
    let [one, two, three] = [NodeId(1), NodeId(2), NodeId(3)];
    let slow = LinkSettings { latency_max: Duration::from_millis(90), ..LinkSettings::default() };
    let (from, to, both) = (one, two, true);
    let faults = [
        Command::Cut { from, to, both },
        Command::Isolate { server: three },
        Command::Clog { from, to, both: false },
        Command::Filter { from, to, both, classes: vec![PacketClass::Heartbeat] },
        Command::SetLink { from, to, both, settings: slow },
        Command::SetDisk { server: one, settings: DiskSettings { stalled: true, ..DiskSettings::default() } },
        Command::SetClock { server: two, drift_ppm: -100_000 },
        Command::JumpClock { server: three, by_us: -300_000 },
        Command::Pause { server: two },
        Command::Crash { server: three },
    ];
    let mut timeline = Timeline::new(Setup::default()).expect("valid");
    timeline.advance(Duration::from_secs(1));
    assert_eq!(timeline.world().mends(), []);
    for fault in faults {
        act(&mut timeline, fault);
        timeline.advance(Duration::from_millis(20));
        assert_ne!(timeline.world().mends(), []);
    }
    mend_all(&mut timeline);
    mend_all(&mut timeline);
    assert_eq!(timeline.world().mends(), []);
    timeline.advance(Duration::from_secs(5));
    let view = timeline.view();
    assert!(view.servers.iter().all(|server| server.role.is_some() && server.term == view.servers[0].term));
}

/// A server that acknowledges entries before their term is durable can restart in a term before the end of its log.
#[test]
fn mistakes_outlive_a_crash_and_a_server_without_them_refuses_the_disk_that_they_left() {
    let mut setup = Setup { servers: 3, ..Setup::default() };
    (setup.raft.election_timeout_min, setup.raft.election_timeout_max) = (ms(60_000), ms(60_000));
    let mut timeline = after(setup, 1);
    let group = |ids: [u64; 2]| Command::Partition { groups: vec![ids.map(NodeId).to_vec()] };
    let elect = |timeline: &mut Timeline, server| {
        act(timeline, Command::TimeOut { server: NodeId(server) });
        timeline.advance(ms(100));
    };
    let id = NodeId(3);
    let mistakes = Mistake::AcknowledgeBeforeTermDurable.into();
    act(&mut timeline, Command::MakeMistakes { server: id, mistakes });
    act(&mut timeline, Command::Crash { server: id });
    act(&mut timeline, Command::Restart { server: id });
    elect(&mut timeline, 1);
    act(&mut timeline, group([1, 2]));
    elect(&mut timeline, 2);
    act(&mut timeline, group([2, 3]));
    timeline.advance(ms(500));
    act(&mut timeline, Command::Crash { server: id });
    for (mistakes, starts) in [(Mistakes::NONE, false), (mistakes, true)] {
        act(&mut timeline, Command::MakeMistakes { server: id, mistakes });
        act(&mut timeline, Command::Restart { server: id });
        assert_eq!(server(&timeline, id).role.is_some(), starts);
    }
    assert_eq!(count(&timeline, |what| matches!(what, TraceEvent::StartImpossible { .. })), 1);
}
