//! The repair of a log is told while it runs, and with its result. `web/ui/src/lab/visits/repair.rs` checks its picture.

use raftarium_sim::core::{Event, NodeId, Role};
use raftarium_sim::story::repair::Repair;
use raftarium_sim::{Address, ClientId, Command, LinkSettings, Op, PacketAct, PacketId, PacketKind};
use raftarium_sim::{Record, Setup, TraceEvent};

use super::Watched;

const S1: NodeId = NodeId(1);
const S2: NodeId = NodeId(2);
const S4: NodeId = NodeId(4);

impl Watched {
    /// Returns a run in which S1 and S2 have x=1 and y=1, while S4 leads the other side of a partition.
    fn with_leftovers(setup: Setup) -> Self {
        let mut watched = Self::new(setup);
        watched.act(Command::Partition { groups: vec![vec![S1, S2]] }, 1);
        watched.act(Command::TimeOut { server: S4 }, 200);
        watched.write(1, 1, "x");
        watched.write(2, 1, "y");
        watched
    }

    /// Returns the headlines that follow a command.
    fn told_after(&mut self, command: Command, millis: u64) -> Vec<String> {
        let known = self.headlines.len();
        self.act(command, millis);
        self.headlines[known..].to_vec()
    }

    fn repairs(&self) -> Vec<Repair> {
        self.story.repairs(&self.timeline.view())
    }
}

fn assert_in_order(told: &[String], parts: &[&str]) {
    let mut rest = told.iter();
    assert!(parts.iter().all(|part| rest.any(|text| text.contains(part))), "{told:#?}");
}

#[test]
fn a_conflict_without_a_rejection_is_told_once_for_both_followers() {
    let mut watched = Watched::with_leftovers(Setup::default());

    let told = watched.told_after(Command::HealAll, 150);

    let result = "S1 and S2 delete x=1 and y=1, because the leader S4 has another entry at index 2. \
                  They were not committed, and the leader’s entries take their place.";
    assert_in_order(&told, &["S4 repairs the logs of S1 and S2.", "agrees up to entry 1", result]);
    assert!(!told.iter().any(|text| text.contains("rejects")), "{told:#?}");
    assert!(matches!(&watched.repairs()[..], [one, two] if one.is_done && two.deleted.len() == 2));

    watched.wait(400);
    assert_eq!(watched.repairs(), []);
}

#[test]
fn each_step_of_a_search_is_told() {
    let mut setup = Setup::default();
    setup.raft.use_reject_hints = false;
    let mut watched = Watched::new(setup);
    watched.act(Command::Isolate { server: S1 }, 1);
    watched.write(1, 1, "x");
    watched.act(Command::Crash { server: S1 }, 1);
    watched.act(Command::TimeOut { server: S2 }, 100);
    watched.write(2, 2, "y");
    watched.act(Command::TimeOut { server: S4 }, 100);
    watched.act(Command::HealAll, 1);

    let told = watched.told_after(Command::Restart { server: S1 }, 200);

    let steps = [
        "S4 looks for the last entry that it shares with S1. S1 has no entry 3, so it rejects",
        "S1 has another term at index 2, so it rejects",
        "S1 deletes x=1, because the leader S4 has another entry at index 2. It was not committed",
    ];
    assert_in_order(&told, &steps);
}

#[test]
fn a_snapshot_tells_the_entries_that_it_deletes() {
    let mut watched = Watched::with_leftovers(Setup::default());
    watched.write(3, 4, "z");
    watched.act(Command::Compact { server: S4 }, 400);

    let told = watched.told_after(Command::HealAll, 1_000);

    assert_in_order(&told, &["It sends its snapshot", "the leader’s snapshot in place of entries 1 to 3."]);
    assert!(watched.finished().iter().any(|text| text.ends_with("deletes x=1 and y=1, which S4 doesn’t have.")));
}

#[test]
fn a_candidate_that_has_lost_is_repaired_by_the_winner() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Isolate { server: S2 }, 1);
    watched.write(1, 1, "x");
    watched.act(Command::TimeOut { server: S2 }, 1);
    watched.act(Command::TimeOut { server: S4 }, 60);
    let view = watched.timeline.view();
    assert_eq!((view.servers[1].role, view.servers[1].term), (Some(Role::Candidate), view.servers[3].term));

    let told = watched.told_after(Command::HealAll, 200);

    assert_in_order(&told, &["S2 catches up"]);
}

#[test]
fn a_crash_of_the_leader_ends_its_repairs() {
    let mut watched = Watched::with_leftovers(Setup::default());
    watched.act(Command::HealAll, 0);
    while watched.repairs().is_empty() {
        watched.wait(1);
    }

    watched.act(Command::Crash { server: S4 }, 0);
    watched.story.follow(&watched.timeline);

    assert_eq!(watched.repairs(), []);
}

#[test]
fn a_leader_does_not_repair_a_follower_that_it_distrusts() {
    let mut watched = Watched::new(Setup::default());
    watched.write(1, 1, "x");
    watched.act(Command::Crash { server: S2 }, 1);
    watched.act(Command::Wipe { server: S2 }, 1);

    let told = watched.told_after(Command::Restart { server: S2 }, 300);
    assert!(matches!(&told[..], [_, distrust] if distrust.contains("no longer trusts")), "{told:#?}");

    let told = watched.told_after(Command::TimeOut { server: S4 }, 200);
    assert_in_order(&told, &["S2 has no entry 2", "S2 catches up, and gets 2 missed entries"]);
}

#[test]
fn an_entry_that_a_command_loses_in_flight_is_repaired() {
    let faults: [fn(PacketId) -> Command; 2] =
        [|_| Command::Cut { from: S1, to: S2, both: true }, |packet| Command::Packet { packet, act: PacketAct::Drop }];
    for fault in faults {
        let mut watched = Watched::new(Setup::default());
        let op = Op::Put { key: "x".into(), value: "1".into() };
        watched.act(Command::Request { client: ClientId(1), server: Some(S1), op }, 0);
        let packet = loop {
            let mut packets = watched.timeline.view().packets.into_iter();
            match packets.find(|it| it.to == Address::Server(S2) && matches!(it.what.kind, PacketKind::Append { .. })) {
                Some(packet) => break packet.id,
                None => assert!(watched.timeline.step_forward()),
            }
        };

        watched.act(fault(packet), 0);
        watched.act(Command::HealAll, 200);

        assert!(matches!(&watched.repairs()[..], [Repair { follower: S2, is_done: true, .. }]));
    }
}

#[test]
fn writes_that_overtake_each_other_are_no_repair() {
    let mut watched = Watched::new(Setup::default());
    let settings = LinkSettings { overtaking_ppm: 1_000_000, ..LinkSettings::default() };
    watched.act(Command::SetAllLinks { settings }, 1);

    for client in (1..=3).cycle().take(30) {
        watched.act(
            Command::Enqueue { client: Some(ClientId(client)), server: Some(S1), op: Op::Get { key: "x".into() } },
            1,
        );
    }
    for _ in 0..400 {
        watched.wait(1);
        assert_eq!(watched.repairs(), []);
    }

    let is_rejection =
        |record: &Record| matches!(record.what, TraceEvent::Node { event: Event::AppendRefused { .. }, .. });
    assert!(watched.timeline.records().iter().any(is_rejection), "a request has overtaken another");
}
