//! Situations in which the obvious answer is wrong. Each one needs the cause that the trace shows.

use raftarium_sim::scenario::Scenario;

use super::*;

const fn s(id: u64) -> Thing {
    Thing::Server(NodeId(id))
}

/// Returns the moment `at` of a scenario, in milliseconds.
fn scenario(text: &str, at: u64) -> Timeline {
    let mut timeline = Scenario::from_json(text).expect("a valid file").play().expect("it plays").timeline;
    timeline.seek(Instant::from_millis(at));
    timeline
}

/// Returns the cluster of a new page after a second. S1 leads it.
fn page() -> Timeline {
    let timeline = settled(5, Setup::default().raft);
    assert_eq!(leader(&timeline), NodeId(1));
    timeline
}

fn slow_disk(timeline: &mut Timeline, server: NodeId, write: Duration) {
    let settings = DiskSettings { write_min: write, write_max: write, ..DiskSettings::default() };
    act(timeline, Command::SetDisk { server, settings });
}

fn never_says(explanation: &Explanation, words: &str) {
    let found = explanation.causes.iter().find(|cause| cause.words.contains(words));
    assert_eq!(found, None, "{explanation:?}");
}

#[test]
fn a_removed_server_is_a_candidate_because_nobody_sends_it_messages() {
    let timeline = scenario(include_str!("../../../static/scenarios/21-removed-server-plain.json"), 430);
    let explanation = ask(&timeline, Asks::Candidate, s(5));
    has(
        &timeline,
        &explanation,
        "S1 stopped sending messages to S5, because S5 was removed from the cluster",
        |what| matches!(what, TraceEvent::Node { event: Event::MembershipChanged { .. }, .. }),
    );
}

#[test]
fn a_server_leads_because_the_old_leader_stepped_down_for_its_term() {
    let mut timeline = page();
    act(&mut timeline, Command::Isolate { server: NodeId(3) });
    timeline.advance(ms(1_200));
    act(&mut timeline, Command::HealAll);
    while server(&timeline, NodeId(3)).role != Some(Role::Leader) {
        timeline.step_forward();
    }
    let explanation = ask(&timeline, Asks::Leads, s(3));
    has(&timeline, &explanation, "S1 steps down as leader: S3 is in a higher term.", |what| {
        matches!(what, TraceEvent::Node { event: Event::SteppedDown { .. }, .. })
    });
}

#[test]
fn a_leader_steps_down_because_a_cut_link_hid_it_from_another_server() {
    let mut timeline = page();
    slow_disk(&mut timeline, NodeId(1), ms(80));
    act(&mut timeline, Command::Cut { from: NodeId(1), to: NodeId(2), both: true });
    while server(&timeline, NodeId(2)).role != Some(Role::Leader) {
        timeline.step_forward();
    }
    while server(&timeline, NodeId(2)).role == Some(Role::Leader) {
        timeline.step_forward();
    }
    let explanation = ask(&timeline, Asks::SteppedDown, s(2));
    has(
        &timeline,
        &explanation,
        "S1 had heard nothing from S2, the leader of term 2: the network was cut.",
        is_command,
    );
}

#[test]
fn a_crashed_server_never_answers_an_earlier_request() {
    let timeline = scenario(include_str!("../../../static/scenarios/09-figure-8-e.json"), 280);
    let explanation = ask(&timeline, Asks::Unanswered, Thing::Request(RequestId(0)));
    has(&timeline, &explanation, "The crash erased who had asked, so S1 will never answer.", is_crash);
    says(&explanation, "S1, S2 and S3 have the request in the log, as entry 2. It is not committed.");
    never_says(&explanation, "answers when");
}

#[test]
fn the_majority_side_of_a_partition_decides_what_can_fail() {
    let mut timeline = page();
    act(&mut timeline, Command::Partition { groups: vec![vec![NodeId(1), NodeId(2)]] });
    let losses = |timeline: &Timeline| timeline.view().status().losses().to_string();
    assert_eq!(losses(&timeline), "You can't lose any server.");
    act(&mut timeline, Command::Crash { server: NodeId(3) });
    assert_eq!(losses(&timeline), "Writes have stopped, because no majority of the voters is reachable.");
}

#[test]
fn a_new_leader_has_no_replies_yet() {
    let mut timeline = Timeline::new(Setup { raft: Settings::default(), ..Setup::default() }).expect("a valid setup");
    let leads = |timeline: &Timeline| timeline.view().servers.iter().any(|one| one.role == Some(Role::Leader));
    while !leads(&timeline) {
        timeline.step_forward();
    }
    let explanation = ask(&timeline, Asks::Leads, Thing::Server(leader(&timeline)));
    has(&timeline, &explanation, "None has arrived since its election.", is_elected);
}

#[test]
fn a_refusal_counts_only_in_its_round() {
    let timeline = scenario(include_str!("../../../static/scenarios/14-quorum-lost-prevote.json"), 900);
    let explanation = ask(&timeline, Asks::NotLeader, s(1));
    says(&explanation, "The vote request to S2 and S3 is on its way.");
    never_says(&explanation, "ignores");
}

#[test]
fn a_follower_cannot_lead_without_a_majority() {
    let mut timeline = page();
    (1..=3).for_each(|id| act(&mut timeline, Command::Crash { server: NodeId(id) }));
    let voted = |timeline: &Timeline| server(timeline, NodeId(4)).vote == Some(NodeId(5));
    while !voted(&timeline) {
        timeline.step_forward();
    }
    let explanation = ask(&timeline, Asks::NotLeader, s(4));
    let words = "S1, S2 and S3 are out of service, but an election needs the votes of 3 of 5 voters (§5.2).";
    has(&timeline, &explanation, words, is_crash);
    assert_eq!(explanation.causes[0].words, words);
}

#[test]
fn a_candidate_saves_its_vote_before_it_asks_others() {
    let mut timeline = page();
    slow_disk(&mut timeline, NodeId(2), ms(400));
    act(&mut timeline, Command::TimeOut { server: NodeId(2) });
    timeline.advance(ms(100));
    let explanation = ask(&timeline, Asks::Candidate, s(2));
    says(
        &explanation,
        "S2 has not asked S1, S3, S4 and S5 yet. It first saves its term and its vote on disk (Figure 2).",
    );
}

#[test]
fn a_crash_ends_the_leadership() {
    let timeline = scenario(include_str!("../../../static/scenarios/08-figure-8.json"), 319);
    let explanation = ask(&timeline, Asks::SteppedDown, s(5));
    has(&timeline, &explanation, "S5 led term 3 until it crashed.", is_crash);
}

#[test]
fn figure_7_has_a_log_that_is_too_old_and_entries_of_each_fate() {
    let timeline = scenario(include_str!("../../../static/scenarios/06-figure-7.json"), 10);
    let too_old = "S7 can't win an election now: S1, S2, S3, S4, S5 and S6 have newer logs, and the others are too few for a majority (§5.4.1).";
    says(&ask(&timeline, Asks::NotLeader, s(7)), too_old);

    let about = |server, index| {
        ask(&timeline, Asks::NotCommitted, Thing::Entry { server: NodeId(server), index: LogIndex(index) })
    };
    says(&about(1, 1), "The entry is safe all the same: no server without it can win an election (§5.4.1).");
    says(&about(1, 10), "The entry can still be lost: S2 can become leader without it (§5.4.1).");
    says(&about(7, 4), "The entry can never be committed: no server with it can win an election (§5.4.1).");
}

#[test]
fn a_server_that_lost_an_election_is_not_just_starting() {
    let mut timeline = scenario(include_str!("../../../static/scenarios/06-figure-7.json"), 1);
    act(&mut timeline, Command::TimeOut { server: NodeId(7) });
    timeline.advance(ms(40));

    let explanation = ask(&timeline, Asks::NotLeader, s(7));
    assert!(explanation.causes[0].words.ends_with("and lost it (§5.2)."), "{explanation:?}");
    assert!(explanation.causes[1].words.starts_with("S7 can't win an election now"), "{explanation:?}");
    never_says(&explanation, "has started as a follower");
}

#[test]
fn a_candidate_that_a_majority_refuses_has_lost() {
    let mut timeline = page();
    act(&mut timeline, Command::Crash { server: NodeId(5) });
    put(&mut timeline, NodeId(1), "1");
    timeline.advance(ms(100));
    act(&mut timeline, Command::Restart { server: NodeId(5) });
    act(&mut timeline, Command::TimeOut { server: NodeId(5) });
    timeline.advance(ms(45));

    let explanation = ask(&timeline, Asks::NotLeader, s(5));
    says(&explanation, "S5 has lost this election: without S1, S2, S3 and S4, it gets no majority (§5.2).");
    says(&explanation, "S5 can't win an election now");
}
