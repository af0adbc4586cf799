//! The headline follows the visitor's action, and "Why?" fits the situation.

use std::time::Duration;

use raftarium_sim::core::{Change, Mistake, Mistakes, NodeId, Transition};
use raftarium_sim::{ClientId, Command, Op, Pace, ReadBy, Setup};

use super::Watched;

const S1: NodeId = NodeId(1);
const S2: NodeId = NodeId(2);
const S3: NodeId = NodeId(3);
const S4: NodeId = NodeId(4);
const S5: NodeId = NodeId(5);

impl Watched {
    fn ask(&mut self, op: Op, millis: u64) {
        self.act(Command::Request { client: ClientId(1), server: Some(S1), op }, millis);
    }

    /// Returns a run in which the old leader S1 is on the smaller side of a partition, and S4 leads the other side.
    fn split() -> Self {
        let mut watched = Self::new(Setup::default());
        watched.act(Command::Partition { groups: vec![vec![S1, S2]] }, 1);
        watched.act(Command::TimeOut { server: S4 }, 200);
        watched
    }

    fn assert_headline(&self, text: &str, part_of_explanation: &str) {
        let headline = self.headline();
        assert_eq!(headline.text, text);

        let explanation = headline.explain(&self.timeline);
        assert!(headline.has_explanation() && explanation.contains(part_of_explanation), "{explanation}");
    }
}

fn put() -> Op {
    Op::Put { key: "x".into(), value: "1".into() }
}

#[test]
fn a_write_to_an_old_leader_is_doomed_as_soon_as_it_is_in_the_log() {
    let mut watched = Watched::split();

    watched.ask(put(), 50);
    watched.assert_headline(
        "x=1 can never commit, because the new leader S4 lacks it. The client still waits.",
        "can never be committed",
    );

    watched.act(Command::HealAll, 300);
    watched.assert_headline(
        "x=1 is not saved, and the client knows it. A later leader has replaced its entry.",
        "S1 deletes entry 2",
    );
}

#[test]
fn an_election_on_the_other_side_does_not_displace_a_stuck_write() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Partition { groups: vec![vec![S1, S2]] }, 1);
    watched.ask(put(), 50);
    watched.headlines.clear();

    watched.act(Command::TimeOut { server: S4 }, 200);

    let stuck = "S1 can’t reach a majority, so it can’t commit x=1.";
    assert_eq!(
        watched.headlines[..2],
        [
            format!("{stuck} Meanwhile, S4 asks for votes in term 2."),
            format!("{stuck} Meanwhile, S4 has a majority, and leads term 2.")
        ]
    );
    assert_eq!(watched.headline().meter.expect("S1 still counts").groups[0].counted, [S1, S2]);
}

#[test]
fn a_client_cannot_know_the_outcome_after_the_leader_has_crashed() {
    let mut watched = Watched::new(Setup::default());
    watched.ask(put(), 20);

    watched.act(Command::Crash { server: S1 }, 1);
    watched
        .assert_headline("The leader S1 crashes. The client can’t know what becomes of x=1.", "The last leader was S1");

    watched.wait(1_000);
    watched.assert_headline(
        "x=1 is committed, but the client doesn’t know it. It was committed together with the new leader’s entry 3.",
        "will never answer",
    );
    let meter = watched.headline().meter.expect("the new leader has counted");
    assert_eq!(meter.label, "copies of entry 3", "an entry of an earlier term is not counted itself");

    watched.wait(10_000);
    assert_eq!(watched.headline().lead(), "The client gives up, and can’t know whether x=1 took effect.");
}

#[test]
fn a_leader_refuses_writes_during_a_transfer() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Isolate { server: S5 }, 1);
    watched.act(Command::Transfer { server: S1, to: S5 }, 1);

    watched.ask(put(), 50);

    watched.assert_headline("S1 refuses x=1 while it hands its leadership over to S5.", "takes no writes meanwhile");
}

#[test]
fn a_wiped_server_gets_its_reason_and_its_remedy() {
    let mut watched = Watched::new(Setup::default());

    watched.at_once([Command::Crash { server: S3 }, Command::Wipe { server: S3 }], 1);
    watched.act(Command::Restart { server: S3 }, 100);

    let text = "S3 has lost entries that it had confirmed, so S1 no longer trusts it. Remove S3, and add a new server.";
    watched.assert_headline(text, "S3 has lost acknowledged entries");
}

#[test]
fn a_read_at_an_old_leader_waits_for_a_majority() {
    let mut watched = Watched::split();

    watched.ask(Op::Read { key: "x".into(), by: ReadBy::Index }, 50);

    watched.assert_headline("S1 can’t reach a majority, so it can’t answer the read of x.", "This read uses no entry");
}

#[test]
fn a_snapshot_stands_in_for_discarded_entries() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Crash { server: S4 }, 1);
    watched.ask(put(), 100);
    watched.act(Command::Compact { server: S1 }, 400);

    watched.act(Command::Restart { server: S4 }, 140);

    watched.assert_headline("S4 gets the leader’s snapshot in place of entries 1 to 2.", "has discarded the entries");
}

#[test]
fn a_change_of_the_members_needs_a_majority_like_a_write() {
    let mut watched = Watched::new(Setup { servers: 3, ..Setup::default() });
    watched.at_once([S2, S3].map(|server| Command::Crash { server }), 1);

    watched
        .act(Command::ChangeMembership { server: S1, changes: vec![Change::Remove(S3)], how: Transition::Auto }, 100);

    watched.assert_headline(
        "S1 removes S3, but can’t reach a majority to commit this change. The change needs 2 of 2 voters.",
        "S2 has crashed",
    );
}

#[test]
fn a_false_condition_changes_nothing() {
    let mut watched = Watched::new(Setup::default());
    watched.ask(put(), 100);

    watched.ask(Op::CompareAndSet { key: "x".into(), expected: None, value: "2".into() }, 100);

    assert_eq!(watched.headline().lead(), "“x=2 if unset” is committed, but x doesn’t change.");
}

#[test]
fn an_isolated_follower_does_not_bury_a_write() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Isolate { server: S5 }, 500);
    watched.headlines.clear();

    watched.ask(put(), 2_000);

    assert_eq!(watched.headlines.len(), 2, "{:?}", watched.headlines);
}

#[test]
fn constant_traffic_has_one_steady_sentence() {
    let mut watched = Watched::new(Setup::default());
    watched.headlines.clear();

    let pace = Pace::Every(Duration::from_millis(20));
    watched.act(Command::Requests { client: ClientId(1), server: None, ops: vec![put(); 50], pace }, 900);

    assert_eq!(watched.headlines, ["Requests keep coming, and S1 handles them in order."]);
}

#[test]
fn a_leader_without_the_commit_rule_is_not_said_to_wait_for_a_majority() {
    let mut watched = Watched::new(Setup::default());
    let mistakes = Mistakes::NONE.with(Mistake::CommitWithoutMajority);
    watched.act(Command::MakeMistakes { server: S1, mistakes }, 1);
    watched.act(Command::Isolate { server: S1 }, 1);
    watched.ask(put(), 1);

    assert_eq!(watched.headline().text, "S1 takes x=1, and answers the client without waiting for copies.");
}
