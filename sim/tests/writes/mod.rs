//! Claims about losses and writes: examples here, and random runs in `truth.rs`.

mod faults;
mod oracle;
mod truth;

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Instant, Membership, NodeId, Settings};
use raftarium_sim::outlook::writes::{self, Attempt, Circumstances, Claim, Outcome, Search};
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::{ClientId, Command, DiskSettings, Op, PacketClass, Setup, Timeline};

use crate::fixture::{ms, settled};

const S1: NodeId = NodeId(1);
const S2: NodeId = NodeId(2);
const S3: NodeId = NodeId(3);

/// Returns the cluster of a new page after these commands. S1 leads before them.
fn after(servers: u32, commands: impl IntoIterator<Item = Command>) -> Timeline {
    let mut timeline = settled(Setup { servers, ..Setup::default() });
    assert_eq!(timeline.world().leader(), Some(S1));

    commands.into_iter().for_each(|command| _ = timeline.dispatch(command).expect("a possible command"));
    timeline
}

fn wipe(server: NodeId) -> Vec<Command> {
    vec![Command::Crash { server }, Command::Wipe { server }, Command::Restart { server }]
}

fn full_disk(server: NodeId) -> Command {
    Command::SetDisk { server, settings: DiskSettings { full: true, ..DiskSettings::default() } }
}

#[test]
fn a_claim_names_its_cause() {
    let crash = |server| Command::Crash { server };
    let filter = Command::Filter { from: S1, to: S3, both: false, classes: vec![PacketClass::Append] };
    let isolate = Command::Isolate { server: S1 };
    let waits = Settings { election_timeout_min: ms(60_000), election_timeout_max: ms(90_000), ..Settings::plain() };
    let configure = |server| Command::Configure { server, settings: Box::new(waits.clone()) };

    for (servers, commands, words) in [
        (1, vec![], "You can't lose any server."),
        (5, vec![], "You can lose any 2 servers."),
        (5, vec![crash(S1)], "You can lose any one server."),
        (3, vec![crash(S3)], "You can't lose any server."),
        (3, vec![crash(S2), crash(S3)], "Writes have stopped, because no majority of the voters is reachable."),
        (3, wipe(S3), "Writes need S2: S3 has lost its log."),
        (5, wipe(S3), "You can lose any one server: S3 has lost its log."),
        (3, [wipe(S3), vec![crash(S2)]].concat(), "Writes have stopped: S3 has lost its log."),
        (3, vec![full_disk(S3)], "Writes need S1 and S2: S3 has a full disk."),
        (3, vec![Command::Isolate { server: S3 }], "Writes need S1 and S2: S3 is cut off."),
        (3, vec![filter], "Writes need S2: the link from S1 to S3 blocks some kinds of messages."),
        (3, vec![configure(S2), configure(S3)], "Writes need S1: S2 and S3 have long election timers."),
        (3, vec![configure(S2), configure(S3), isolate], "Writes have stopped: S2 and S3 have long election timers."),
    ] {
        let timeline = after(servers, commands.clone());
        assert_eq!(Search::new(timeline.world()).finish().to_string(), words, "{commands:?}");
    }
}

#[test]
fn a_partition_is_told_with_all_its_cut_links_and_all_needed_servers() {
    for (servers, crashed) in [(5, None), (9, None), (7, Some(S2))] {
        let mut minority = Vec::from_iter((1..=servers).map(NodeId));
        let majority = minority.split_off(minority.len() / 2);
        let links = minority.len() * majority.len();

        let mut timeline = Timeline::new(Setup { servers: servers as u32, ..Setup::default() }).expect("a valid setup");
        timeline.dispatch(Command::Partition { groups: vec![minority] }).expect("the servers exist");
        if let Some(server) = crashed {
            timeline.dispatch(Command::Crash { server }).expect("the server runs");
        }
        timeline.advance(ms(1_000));

        let margin = Search::new(timeline.world()).finish();
        assert_eq!(margin.claim, Claim::Needs(majority));
        assert_eq!(margin.causes[0].words, format!("{links} links are cut"));
    }
}

#[test]
fn a_large_cluster_needs_little_work() {
    let mut timeline = Timeline::new(Setup { servers: 51, ..Setup::default() }).expect("a valid setup");
    timeline.seek(Instant::from_millis(400));

    let (mut search, mut pieces) = (Search::new(timeline.world()), 1);
    let margin = loop {
        match search.advance() {
            Some(margin) => break margin,
            None => pieces += 1,
        }
    };
    assert_eq!(margin.claim, Claim::Spare(25));
    assert!(pieces < 300, "{pieces} pieces");
}

#[test]
fn writes_leave_the_circumstances_as_they_are_and_faults_change_them() {
    let mut timeline = after(3, []);
    let first = Circumstances::of(timeline.world());

    let op = Op::Put { key: "x".into(), value: "1".into() };
    timeline.dispatch(Command::Request { client: ClientId(1), server: None, op }).expect("C1 is idle");
    timeline.advance(ms(200));
    assert_eq!(Circumstances::of(timeline.world()), first);

    timeline.dispatch(full_disk(S3)).expect("S3 exists");
    assert_ne!(Circumstances::of(timeline.world()), first);
}

#[test]
fn a_leader_in_a_minority_cannot_commit_although_the_cluster_can() {
    let timeline = after(3, [Command::Isolate { server: S1 }]);
    let isolated = timeline.records().iter().rfind(|record| writes::affects(record, S1)).expect("the command").id;

    assert_eq!(Attempt::through(&timeline, isolated, S1).expect("S1 leads").finish(), Outcome::Stops);
    assert_eq!(Attempt::without(Rc::new(timeline.world().clone()), vec![]).finish(), Outcome::GoesOn);
}

#[test]
fn a_leader_whose_last_follower_is_about_to_crash_is_not_healthy() {
    let timeline = after(3, [Command::Crash { server: S3 }, Command::CrashAfter { server: S2, outputs: 9 }]);
    let planned = timeline.records().iter().rfind(|record| writes::affects(record, S1)).expect("the command").id;
    assert_eq!(Attempt::through(&timeline, planned, S1).expect("S1 leads").finish(), Outcome::Falters);
}

#[test]
fn no_plan_waits_for_a_server_that_cannot_get_the_log() {
    let restart_all = Goal::Restarts(vec![S1, S2, S3]);
    let clog = Command::Clog { from: S1, to: S3, both: false };
    for (commands, obstacle) in [
        (vec![Command::Crash { server: S3 }], None),
        (wipe(S3), Some("S3 has lost its log")),
        (vec![full_disk(S3)], Some("S3 has a full disk")),
        (vec![Command::Isolate { server: S3 }], Some("S3 is cut off")),
        (vec![clog], Some("the link from S1 to S3 holds all messages")),
    ] {
        let found = restart_all.obstacle(after(3, commands).world());
        assert_eq!(found.as_ref().map(|found| found.words.as_str()), obstacle);
    }

    // The repair removes the useless server first.
    let timeline = after(3, [wipe(S3), vec![Command::AddServer]].concat());
    let replace = Goal::Members(Membership::new([S1, S2, NodeId(4)]).expect("voters"));
    let plan = replace.plan(&writes::status(timeline.world())).expect("S1 and S2 work");
    assert_eq!((plan.steps[0].to_string(), plan.spare), ("remove S3".into(), 0));
}
