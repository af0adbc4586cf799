//! Records as sentences.

use std::num::NonZeroU64;
use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId, Settings};
use raftarium_sim::story::{sentence, sentence_in};
use raftarium_sim::{ClientId, Command, DiskSettings, LinkSettings, Op, PacketClass, Setup, Timeline};

use crate::fixture::{after, leader};

/// Returns a run of `servers` after a second, when there is a leader.
fn settled(servers: u32) -> Timeline {
    after(Setup { servers, ..Setup::default() }, 1_000)
}

/// Returns a run with all settings that protect a leader. The leader is isolated, and misses so many entries that it
/// needs a snapshot.
fn eventful() -> Timeline {
    let (snapshot_after_entries, keep_compacted_entries) = (NonZeroU64::new(3), 0);
    let raft = Settings { snapshot_after_entries, keep_compacted_entries, ..Settings::default() };
    let mut timeline = Timeline::new(Setup { servers: 3, raft, ..Setup::default() }).expect("the setup is valid");
    let put = |timeline: &mut Timeline, count: u64| {
        for value in 1..=count {
            let op = Op::Put { key: "x".into(), value: value.to_string() };
            let server = timeline.world().leader();
            timeline.dispatch(Command::Request { client: ClientId(1), server, op }).expect("the client is free");
            timeline.advance(Duration::from_millis(500));
        }
    };
    timeline.seek(Instant::from_millis(1_000));
    put(&mut timeline, 2);
    let old: NodeId = leader(&timeline);
    timeline.dispatch(Command::Partition { groups: vec![vec![old]] }).expect("two groups");
    timeline.advance(Duration::from_secs(2));
    put(&mut timeline, 6);
    timeline.dispatch(Command::HealAll).expect("always possible");
    timeline.advance(Duration::from_secs(1));
    timeline
}

fn stories(timeline: &Timeline) -> Vec<String> {
    let records = timeline.all_records();
    records.iter().map(|record| sentence(record, records)).collect()
}

#[test]
fn every_record_of_a_run_is_a_sentence() {
    for timeline in [settled(5), eventful()] {
        for text in stories(&timeline) {
            assert!(text.ends_with('.') && text.starts_with(char::is_uppercase), "{text}");
            assert!(!text.contains("a message."), "the sending is known: {text}");
        }
    }
}

#[test]
fn pre_vote_check_quorum_and_snapshots_read_as_a_story() {
    let story = stories(&eventful());
    let expected = [
        "asks whether it could win term",
        "would vote for",
        "it has not heard from a majority in time.",
        "writes a snapshot up to entry",
        "deletes its log up to entry",
        "the leader’s snapshot up to entry",
        "sends the last part of a snapshot to",
    ];
    for expected in expected {
        assert!(story.iter().any(|line| line.contains(expected)), "{expected}");
    }
}

#[test]
fn an_election_reads_as_a_story() {
    let story = stories(&settled(3));
    for expected in ["has not heard from a leader in time", "votes for", "is elected leader of term", "is committed."] {
        assert!(story.iter().any(|line| line.contains(expected)), "{expected}");
    }
}

/// Returns the sentences of these commands, which a person gives one after the other.
fn told(setup: Setup, commands: Vec<Command>) -> Vec<String> {
    let mut timeline = Timeline::new(setup.clone()).expect("the setup is valid");
    for command in commands {
        timeline.dispatch(command).expect("the command is possible");
    }
    let records = timeline.all_records();
    let commanded = records.iter().filter(|record| raftarium_sim::story::is_command(record));
    commanded.map(|record| sentence_in(record, records, &setup)).collect()
}

#[test]
fn new_settings_of_a_server_are_named() {
    let ms = Duration::from_millis;
    let plain = Settings::plain();
    let slow = Settings { election_timeout_min: ms(1_000), election_timeout_max: ms(2_000), ..plain.clone() };
    let many =
        Settings { heartbeat_interval: ms(100), pre_vote: true, check_quorum: true, priority: 7, ..slow.clone() };
    let configure = |server, settings: &Settings| Command::Configure {
        server: NodeId(server),
        settings: Box::new(settings.clone()),
    };
    let commands = vec![
        configure(1, &slow),
        configure(2, &many),
        configure(1, &Settings { pre_vote: true, ..slow.clone() }),
        configure(1, &slow),
        configure(1, &slow),
    ];
    let expected = [
        "S1’s election timeout is now 1 to 2 s.",
        "S2 gets new settings: election timeout 1 to 2 s, heartbeat interval 100 ms, PreVote on, CheckQuorum on and priority 7.",
        "S1 turns PreVote on.",
        "S1 turns PreVote off.",
        "S1 keeps its settings.",
    ];
    assert_eq!(told(Setup::default(), commands), expected);
    let setup = Setup { raft: slow.clone(), ..Setup::default() };
    let faster = Settings { heartbeat_interval: ms(20), ..slow };
    assert_eq!(told(setup, vec![configure(3, &faster)]), ["S3’s heartbeat interval is now 20 ms."]);
}

#[test]
fn new_settings_of_disks_and_links_are_named() {
    let ms = Duration::from_millis;
    let (from, to) = (NodeId(1), NodeId(2));
    let (disk, link) = (DiskSettings::default(), LinkSettings::default());
    let slow = DiskSettings { sync_min: ms(400), sync_max: ms(400), ..disk };
    let stalled = DiskSettings { stalled: true, ..slow };
    let lossy = LinkSettings { loss_ppm: 100_000, ..link };
    let far = LinkSettings { latency_min: ms(60), latency_max: ms(120), ..lossy };
    let set_disk = |settings| Command::SetDisk { server: from, settings };
    let set_link = |both, settings| Command::SetLink { from, to, both, settings };
    let cases = [
        (set_disk(slow), "The disk of S1 now takes 400 ms for each sync."),
        (set_disk(stalled), "The disk of S1 now finishes no writes."),
        (set_disk(slow), "The disk of S1 now finishes its writes."),
        (set_disk(disk), "The disk of S1 works normally again."),
        (set_link(true, lossy), "The link between S1 and S2 now loses 10 % of all messages."),
        (set_link(false, far), "The link from S1 to S2 now delivers messages after 60 to 120 ms."),
        (
            Command::SetAllLinks { settings: far },
            "Each link now loses 10 % of all messages and delivers messages after 60 to 120 ms.",
        ),
        (Command::SetAllLinks { settings: link }, "Each link has its usual latency and loss again."),
        (
            Command::Filter { from, to, both: false, classes: vec![PacketClass::Heartbeat] },
            "The link from S1 to S2 blocks heartbeats.",
        ),
        (Command::SetClock { server: to, drift_ppm: -50_000 }, "The clock of S2 now runs 5 % too slowly."),
        (Command::JumpClock { server: to, by_us: 100_000 }, "The clock of S2 is set forward by 100 ms."),
    ];
    let (commands, sentences): (Vec<Command>, Vec<&str>) = cases.into_iter().unzip();
    assert_eq!(told(Setup::default(), commands), sentences);
}
