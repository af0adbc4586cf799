//! Servers whose disk has lost acknowledged entries. The leader detects them, and they return under a new id.

use crate::harness::{Cluster, accepted, accepted_in, at, disk_with, id, message, vote_reply};
use raftarium_core::{
    AppendReply, Body, Boot, Change, Config, DurableState, EntryId, Event, HardState, Instant, LogIndex,
    MembershipChangeError, Message, Node, ReadMode, StartError, Term, Transition,
};

fn is_loss(event: &Event) -> bool {
    matches!(event, Event::PeerLostData { .. })
}

fn rejected_in(round: u64, prev: u64, hint: EntryId) -> Message {
    message(2, 1, 2, Body::AppendReply(AppendReply::Rejected { prev: LogIndex(prev), hint, round }))
}

/// Returns S1 of three as the leader of term 2. Its log has the terms 1, 1 and 2, and S2 has acknowledged all of it in
/// round 1.
fn acknowledged() -> Cluster {
    let mut cluster = Cluster::alone_with(3, 1, &[1, 1], |settings| settings.no_op_on_election = false);
    cluster.campaign(1);
    cluster.receive(vote_reply(2, 1, 2, true)).expect("a vote");
    cluster.propose(1, "x").expect("the leader");
    cluster.receive(accepted(2, 1, 2, 2)).expect("an answer");
    cluster.time_out(1);
    cluster.receive(accepted_in(1, 2, 1, 2, 3)).expect("an answer");
    assert_eq!(cluster.commit(1), 3);
    cluster
}

#[test]
fn a_leader_reports_a_follower_that_lost_acknowledged_entries() {
    for (what, round, hint, lost) in [
        ("an answer to what was sent before", 1, EntryId::ZERO, false),
        ("an answer to what was sent after", 2, EntryId::ZERO, true),
        ("an answer that denies a part", 2, at(2, 1), true),
        ("an answer that denies nothing", 2, at(3, 2), false),
    ] {
        let mut cluster = acknowledged();
        cluster.time_out(1);
        for _ in 0..3 {
            cluster.receive(rejected_in(round, 3, hint)).expect("an answer");
        }
        assert_eq!(cluster.count_events(1, is_loss), usize::from(lost), "{what}: once, or not at all");
        let follower = &cluster.node(1).followers()[0];
        assert_eq!((follower.has_lost_data(), follower.matched()), (lost, LogIndex(3)), "{what}");
        cluster.propose(1, "y").expect("the leader");
        cluster.receive(accepted_in(round, 2, 1, 2, 4)).expect("an answer");
        assert_eq!(cluster.commit(1), if lost { 3 } else { 4 }, "{what}: its copies count no more");
    }
}

/// Returns the cluster of [`acknowledged`], after S2 has lost its log. S3 has all entries, and has answered round 1.
fn after_a_loss() -> Cluster {
    let mut cluster = acknowledged();
    let mut settings = cluster.node(1).config().settings().clone();
    settings.changes_need_majority = true;
    let config = Config::new(settings).expect("valid settings");
    cluster.step(1, |node, now| node.configure(now, config)).expect("it may change");
    cluster.receive(accepted_in(1, 3, 1, 2, 3)).expect("an answer");
    cluster.time_out(1);
    cluster.receive(rejected_in(2, 3, EntryId::ZERO)).expect("an answer");
    cluster
}

#[test]
fn a_change_does_not_count_on_a_follower_that_lost_entries() {
    let mut cluster = after_a_loss();
    let refused = cluster.change(1, &[Change::Remove(id(3))], Transition::Auto);
    assert_eq!(refused, Err(MembershipChangeError::WouldStop { answering: 1, needed: 2 }));
    cluster.change(1, &[Change::Remove(id(2))], Transition::Auto).expect("S3 keeps up");
}

/// The follower may also have forgotten that it voted for a newer leader.
#[test]
fn a_follower_that_lost_entries_confirms_no_read() {
    let mut cluster = after_a_loss();
    cluster.read(1, ReadMode::Quorum).expect("the leader");
    cluster.receive(rejected_in(9, 3, EntryId::ZERO)).expect("an answer");
    assert_eq!(cluster.server(1).reads.len(), 0);
    cluster.receive(accepted_in(9, 3, 1, 2, 3)).expect("an answer");
    assert_eq!(cluster.server(1).reads.len(), 1);
}

#[test]
fn a_server_refuses_a_log_that_lost_committed_or_applied_entries() {
    let start = |disk| Node::start(id(1), Config::default(), disk, Boot(2), Instant::ZERO).map(drop);
    let disk = |commit, applied, kept: &[u64]| DurableState {
        hard_state: HardState { term: Term(2), vote: None, commit: LogIndex(commit) },
        applied: LogIndex(applied),
        ..disk_with(3, 2, kept)
    };
    let (base, last) = (LogIndex(0), LogIndex(2));
    assert_eq!(start(disk(2, 2, &[1, 1])), Ok(()));
    let committed = StartError::CommitOutsideLog { commit: LogIndex(3), base, last };
    assert_eq!(start(disk(3, 0, &[1, 1])), Err(committed), "the hard state knows that it was committed");
    let applied = StartError::AppliedOutsideLog { applied: LogIndex(3), base, last };
    assert_eq!(start(disk(0, 3, &[1, 1])), Err(applied), "the state machine has it");
    let (commit, last) = (LogIndex(1), LogIndex(0));
    assert_eq!(start(disk(1, 0, &[])), Err(StartError::CommitOutsideLog { commit, base, last }), "no log at all");
}
