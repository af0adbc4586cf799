//! Each fault and each repair says whether writes can commit, and the meter shows the count behind it. The page's random visits
//! try these claims in copies of their runs.

use raftarium_sim::core::{Change, Mistakes, NodeId, Settings, Transition};
use raftarium_sim::story::Meter;
use raftarium_sim::{ClientId, Command, DiskSettings, LinkSettings, Op, Pace, Setup};

use super::Watched;

impl Watched {
    fn meter(&self) -> Meter {
        self.story.meter(&self.timeline.view(), &self.headline()).expect("a simulated run has a meter")
    }

    /// Returns the label of the meter, and the numbers of its servers.
    fn count(&self) -> (String, Vec<u64>) {
        let meter = self.meter();
        (meter.label, meter.groups[0].counted.iter().map(|id| id.0).collect())
    }
}

fn crash(id: u64) -> Command {
    Command::Crash { server: NodeId(id) }
}

fn restart(id: u64) -> Command {
    Command::Restart { server: NodeId(id) }
}

fn pause(id: u64) -> Command {
    Command::Pause { server: NodeId(id) }
}

fn split(ids: &[u64]) -> Command {
    Command::Partition { groups: vec![ids.iter().copied().map(NodeId).collect()] }
}

fn stall(id: u64) -> Command {
    Command::SetDisk { server: NodeId(id), settings: DiskSettings { stalled: true, ..Default::default() } }
}

fn remove(id: u64) -> Command {
    Command::ChangeMembership { server: NodeId(1), changes: vec![Change::Remove(NodeId(id))], how: Transition::Auto }
}

fn put() -> Op {
    Op::Put { key: "x".into(), value: "1".into() }
}

fn write() -> Command {
    Command::Request { client: ClientId(1), server: None, op: put() }
}

fn cut_one_way(from: u64, to: u64) -> Command {
    Command::Cut { from: NodeId(from), to: NodeId(to), both: false }
}

#[test]
fn one_rule_words_crashes_pauses_cuts_and_their_repairs() {
    // Each case has its actions, and the sentence after the last one. S1 leads.
    let cases = [
        (vec![vec![crash(5)]], "S5 crashes. S1 reaches a majority, so writes can commit."),
        (
            vec![vec![crash(5)], vec![pause(4)], vec![crash(3)]],
            "S3 crashes, and no majority is left. S1 reaches only 2 of 5 voters, so no write can commit.",
        ),
        (
            vec![vec![crash(3), crash(4), crash(5)], vec![restart(3), restart(4), restart(5)]],
            "S3, S4 and S5 restart, so the majority is back. S1 reaches a majority, so writes can commit.",
        ),
        (vec![vec![pause(1)]], "The leader S1 is paused. Writes stop until the majority’s next election."),
        (vec![vec![split(&[1, 2])]], "The network splits. S1 reaches no majority, and can’t commit."),
        (
            vec![vec![crash(1)], vec![split(&[2, 3])]],
            "The network splits, and no majority is left. The largest group has only 2 of 5 voters, so no write can commit.",
        ),
        (
            vec![vec![crash(5), split(&[2, 3])], vec![Command::HealAll, restart(5)]],
            "All links are healed and S5 restarts. S1 reaches a majority, so writes can commit.",
        ),
        (
            vec![(1..=5).map(crash).collect()],
            "S1, S2, S3, S4 and S5 crash, and no majority is left. All servers are down, so no write can commit.",
        ),
        // S5 hears no heartbeats, but its requests for votes arrive, so the count doesn't decide.
        (
            vec![vec![cut_one_way(1, 5)]],
            "The link from S1 to S5 is cut. S1 reaches 4 of 5 voters, but S5’s elections may stop writes.",
        ),
        (vec![vec![stall(2)]], "The disk of S2 now finishes no writes. S1 reaches a majority, so writes can commit."),
        (
            vec![vec![stall(2)], vec![stall(3)], vec![stall(4)]],
            "The disk of S4 now finishes no writes, and no majority is left. \
             S1 reaches only 2 of 5 voters with working disks, so no write can commit.",
        ),
        (
            vec![vec![stall(1)]],
            "The disk of S1 now finishes no writes. S1 can’t write to its disk, so it answers no write.",
        ),
    ];

    for (actions, sentence) in cases {
        let mut watched = Watched::new(Setup::default());
        actions.into_iter().for_each(|action| watched.at_once(action, 1));
        assert_eq!(watched.headline().text, sentence);
    }
}

#[test]
fn a_leader_that_could_not_be_elected_again_gets_only_its_count() {
    let mistakes = Mistakes::NONE.with_votes_to_win(4).with_copies_to_commit(2);
    let mut watched = Watched::new(Setup { raft: Settings { mistakes, ..Setup::default().raft }, ..Setup::default() });

    watched.at_once([crash(3), crash(4), crash(5)], 1);

    assert_eq!(watched.headline().detail(), "S1 reaches 2 of 5 voters, which is a quorum.");
}

#[test]
fn a_write_to_a_cluster_that_is_down_says_so() {
    let mut watched = Watched::new(Setup::default());
    watched.at_once((1..=5).map(crash), 1);

    watched.act(write(), 50);

    assert_eq!(watched.headline().detail(), "All servers are down, so no write can commit.");
    assert_eq!(watched.count(), ("largest group".into(), vec![]));
}

#[test]
fn a_heal_that_brings_a_higher_term_back_announces_the_election() {
    let mut watched = Watched::new(Setup { raft: Settings::plain(), ..Setup::default() });
    watched.act(split(&[5]), 1_000);
    let view = watched.timeline.view();
    assert!(view.servers[4].term > view.servers[0].term);

    watched.act(Command::HealAll, 1);

    assert_eq!(watched.headline().detail(), "A higher term forces an election. Then writes can commit.");
}

#[test]
fn a_removed_server_is_no_voter_although_its_own_list_has_it() {
    let mut watched = Watched::new(Setup::default());
    watched.act(remove(5), 200);
    assert!(watched.timeline.view().servers[4].membership.is_voter(NodeId(5)), "S5 never gets the entry");

    watched.act(crash(2), 1);
    assert_eq!(watched.headline().detail(), "S1 reaches a majority, so writes can commit.");

    let stopped = "The largest group has only 2 of 4 voters, so no write can commit.";
    watched.act(crash(1), 1);
    assert_eq!((watched.headline().detail().as_str(), watched.meter().groups[0].voters), (stopped, 4));

    watched.wait(1_000);
    assert_eq!(watched.headline().lead(), "S3 and S4 can’t reach a majority, so they lose every election.");

    watched.act(write(), 400);
    assert_eq!(watched.headline().text, format!("The client looks for a leader to take x=1. {stopped}"));
}

#[test]
fn a_server_that_has_missed_its_removal_loses_for_that_reason() {
    let mut watched = Watched::new(Setup::default());
    watched.act(split(&[5]), 1);
    watched.act(remove(5), 200);

    watched.at_once((1..=4).map(crash), 1);
    watched.wait(1_000);

    assert_eq!(watched.headline().lead(), "S5 is no longer a member, so it loses every election.");
}

#[test]
fn a_write_says_which_fault_stops_it() {
    let lossy = Command::SetAllLinks { settings: LinkSettings { loss_ppm: 900_000, ..LinkSettings::default() } };
    let cases = [
        (
            vec![stall(2), stall(3), stall(4)],
            400,
            "S1 can’t reach a majority with working disks, so it can’t commit x=1.",
        ),
        (vec![stall(1)], 400, "S1 can’t write to its disk, so the client gets no answer to x=1."),
        (vec![lossy], 1, "S1 reaches 5 of 5 voters, but lost messages may stop writes."),
    ];

    for (faults, millis, sentence) in cases {
        let mut watched = Watched::new(Setup::default());
        watched.at_once(faults, 1);
        watched.act(write(), millis);
        assert!(watched.headline().text.ends_with(sentence), "{}", watched.headline().text);
    }
}

#[test]
fn requests_that_wait_behind_a_stuck_one_are_no_traffic() {
    let mut watched = Watched::new(Setup::default());
    watched.act(split(&[1, 2]), 1);
    watched.act(Command::TimeOut { server: NodeId(4) }, 200);

    let queue = |client, server| Command::Requests {
        client: ClientId(client),
        server: Some(NodeId(server)),
        ops: vec![put(); 6],
        pace: Pace::Answered,
    };
    watched.at_once([queue(1, 1), queue(2, 4)], 600);

    assert_eq!(watched.headline().lead(), "x=1 can never commit, because the new leader S4 lacks it.");
}

#[test]
fn the_next_leader_ends_the_stop_of_writes() {
    let mut watched = Watched::new(Setup::default());
    watched.act(crash(1), 1);

    watched.act(Command::TimeOut { server: NodeId(3) }, 100);

    assert_eq!(watched.headline().text, "S3 has a majority, and leads term 2. Writes can commit again.");
}

#[test]
fn a_resumed_leader_steps_down_in_words() {
    let mut watched = Watched::new(Setup::default());
    watched.act(pause(1), 1);
    watched.act(Command::TimeOut { server: NodeId(3) }, 200);

    watched.act(Command::Resume { server: NodeId(1) }, 300);

    assert_eq!(watched.headline().lead(), "S1 hears of a higher term from S3, and steps down as leader.");
    assert_eq!(watched.count(), ("S3 reaches".into(), vec![3, 1, 2, 4, 5]));
}

#[test]
fn a_returning_server_deposes_the_leader_in_words_and_the_repair_is_not_told_again() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Isolate { server: NodeId(5) }, 1_000);
    watched.headlines.clear();

    watched.act(Command::HealAll, 2_000);

    let count = |start: &str| watched.headlines.iter().filter(|text| text.starts_with(start)).count();
    assert_eq!(
        (count("All links are healed"), count("S1 hears of a higher term from S5")),
        (1, 1),
        "{:?}",
        watched.headlines
    );
}

#[test]
fn the_meter_keeps_a_decisive_count_for_a_moment_and_then_shows_whom_the_leader_reaches() {
    let mut watched = Watched::new(Setup::default());

    watched.write(1, 1, "x");
    assert!(watched.meter().label == "copies" && watched.meter().is_enough());

    watched.wait(400);
    assert_eq!(watched.count(), ("S1 reaches".into(), vec![1, 2, 3, 4, 5]));
    assert_eq!(watched.headline().meter.expect("a lesson keeps this count").label, "copies");
}

#[test]
fn further_candidates_of_a_large_cluster_get_no_further_sentences() {
    for (seed, pre_vote) in [(1, false), (3, false), (3, true)] {
        let raft = Settings { pre_vote, ..Setup::default().raft };
        let watched = Watched::new(Setup { seed, servers: 51, raft, ..Setup::default() });

        let first_term = watched.headlines.iter().filter(|text| text.contains("term 1."));
        assert!(first_term.count() <= 5, "{:?}", watched.headlines);
    }
}
