//! Explanations of states and events, in small examples.

mod elections;
mod entries;
mod facts;
mod others;
mod refusals;
mod sentences;
mod situations;
mod template;
mod truth;

use std::time::Duration;

use raftarium_sim::core::{
    Change, Event, Instant, LogIndex, Mistake, NodeId, Role, Settings, StepDownReason, Transition, VoteRefusal,
};
use raftarium_sim::swarm::{self, Profile};
use raftarium_sim::why::{Asks, CAUSES_MAX, Explanation, Question, Thing, questions, why};
use raftarium_sim::{
    BUDGET_MIN, ClientId, Command, DiskSettings, LinkSettings, Op, PacketAct, PacketClass, RequestId, Run, Setup,
    Timeline, TraceEvent, View,
};

use crate::fixture::{act, after, leader, ms, server};

/// Returns a run of `servers` after a second, when there is a leader.
fn settled(servers: u32, raft: Settings) -> Timeline {
    after(Setup { servers, raft, ..Setup::default() }, 1_000)
}

/// Returns settings without the features that protect a leader.
fn plain() -> Settings {
    Settings { pre_vote: false, check_quorum: false, leader_stickiness: false, ..Settings::default() }
}

fn others(timeline: &Timeline) -> Vec<NodeId> {
    let leads = leader(timeline);
    timeline.view().servers.iter().map(|server| server.id).filter(|id| *id != leads).collect()
}

fn put(timeline: &mut Timeline, server: NodeId, value: &str) {
    let op = Op::Put { key: "x".into(), value: value.into() };
    act(timeline, Command::Request { client: ClientId(1), server: Some(server), op });
}

fn last(timeline: &Timeline, id: NodeId) -> Thing {
    let index = server(timeline, id).log.last().expect("it has entries").id.index;
    Thing::Entry { server: id, index }
}

fn ask(timeline: &Timeline, asks: Asks, about: Thing) -> Explanation {
    let question = Question { asks, about };
    let explanation = why(timeline, question).unwrap_or_else(|error| panic!("{question}: {error}"));
    if std::env::var_os("TELL").is_some() {
        println!("{question}");
        for cause in &explanation.causes {
            println!(
                "    {:>12} {}  [{}]",
                cause.at.map(|at| at.to_string()).unwrap_or_default(),
                cause.words,
                cause.about
            );
        }
    }
    check(timeline, &explanation);
    explanation
}

/// Checks the properties of every explanation.
fn check(timeline: &Timeline, explanation: &Explanation) {
    let Explanation { question, causes, .. } = explanation;
    assert!((1..=CAUSES_MAX).contains(&causes.len()), "{question}: {causes:?}");
    for cause in causes {
        assert!(cause.words.ends_with('.') && cause.words.starts_with(char::is_uppercase), "{question}: {cause:?}");
        let Some(id) = cause.record else { continue };
        let found = timeline.recall(id.0..id.0 + 1);
        assert_eq!(found.first().map(|found| Some(found.at)), Some(cause.at), "{question}: {cause:?}");
        assert!(id.0 < timeline.view().records, "{question}: {cause:?} is still to come");
    }
}

/// Checks that the explanation has a cause with `words`, and that its record satisfies `shows`.
fn has(timeline: &Timeline, explanation: &Explanation, words: &str, shows: impl Fn(&TraceEvent) -> bool) {
    let found = explanation.causes.iter().find(|cause| cause.words.contains(words));
    let found = found.unwrap_or_else(|| panic!("“{words}” is not in {:#?}", explanation.causes));
    let record = found.record.unwrap_or_else(|| panic!("{found:?} leads nowhere"));
    let record = timeline.recall(record.0..record.0 + 1).remove(0);
    assert!(shows(&record.what), "{found:?} leads to {record:?}");
}

fn says(explanation: &Explanation, words: &str) {
    let found = explanation.causes.iter().any(|cause| cause.words.contains(words));
    assert!(found, "“{words}” is not in {:#?}", explanation.causes);
}

/// Returns the explanation, or `None` if the question does not apply.
fn ask_if(timeline: &Timeline, asks: Asks, about: Thing) -> Option<Explanation> {
    why(timeline, Question { asks, about }).is_ok().then(|| ask(timeline, asks, about))
}

fn not_so(timeline: &Timeline, asks: Asks, about: Thing, says: &str) {
    let error = why(timeline, Question { asks, about }).expect_err("it is otherwise").to_string();
    assert!(error.contains(says), "{error}");
}

fn is_appended(what: &TraceEvent) -> bool {
    matches!(what, TraceEvent::Node { event: Event::Appended { .. }, .. })
}

fn is_elected(what: &TraceEvent) -> bool {
    matches!(what, TraceEvent::Node { event: Event::BecameLeader { .. }, .. })
}

fn is_command(what: &TraceEvent) -> bool {
    matches!(what, TraceEvent::Commanded(_))
}

fn is_crash(what: &TraceEvent) -> bool {
    matches!(what, TraceEvent::Crashed { .. })
}

/// Isolates the leader and one follower from the other three servers. These two then get an entry that the others miss.
fn split(raft: Settings) -> (Timeline, NodeId, NodeId) {
    let mut timeline = settled(5, raft);
    let (old, beside) = (leader(&timeline), others(&timeline)[0]);
    act(&mut timeline, Command::Partition { groups: vec![vec![old, beside]] });
    put(&mut timeline, old, "1");
    timeline.advance(ms(100));
    (timeline, old, beside)
}

#[test]
fn an_entry_of_a_minority_leader_lacks_copies_and_is_replaced() {
    let (mut timeline, old, beside) = split(Settings::default());
    let entry = last(&timeline, old);
    let Thing::Entry { index, .. } = entry else { panic!("{entry}") };
    let mut both = [old, beside];
    both.sort_unstable();
    for about in [entry, Thing::Entry { server: beside, index }] {
        let explanation = ask(&timeline, Asks::NotCommitted, about);
        let names = raftarium_sim::story::list(&both);
        has(&timeline, &explanation, &format!("on 2 of 5 servers ({names}), less than a majority (§5.3)"), is_appended);
        has(&timeline, &explanation, "the network is cut there", is_command);
    }
    let waiting = ask(&timeline, Asks::Unanswered, Thing::Request(RequestId(0)));
    says(&waiting, "answers when it is committed");
    says(&waiting, "2 of 5 servers");

    timeline.advance(ms(1_500));
    let new = leader(&timeline);
    let explanation = ask(&timeline, Asks::NotCommitted, entry);
    has(&timeline, &explanation, "Another entry is committed at index 2", |what| {
        matches!(what, TraceEvent::Node { event: Event::Committed { .. }, .. })
    });
    has(&timeline, &explanation, &format!("{new} was elected leader"), is_elected);
    has(&timeline, &explanation, "the network is cut there", is_command);
    let unknown = ask(&timeline, Asks::Unanswered, Thing::Request(RequestId(0)));
    says(&unknown, "Another entry is committed");

    act(&mut timeline, Command::HealAll);
    timeline.advance(ms(1_000));
    let gone = ask(&timeline, Asks::Gone, entry);
    has(&timeline, &gone, "deletes entry 2", |what| {
        matches!(what, TraceEvent::Node { event: Event::Truncated { .. }, .. })
    });
    has(&timeline, &gone, "is elected leader", is_elected);
    has(&timeline, &gone, "Earlier, the entry was there", is_appended);
    not_so(&timeline, Asks::Gone, Thing::Entry { server: old, index: LogIndex(1) }, "has not lost an entry at index 1");
}

#[test]
fn an_entry_of_an_earlier_term_is_not_committed_by_counting_copies() {
    // All disks have an entry of an earlier term, but the leader has none of its own term: §5.4.2.
    let raft = Settings { no_op_on_election: false, ..Settings::default() };
    let mut timeline = settled(3, raft);
    let (old, rest) = (leader(&timeline), others(&timeline));
    for to in &rest {
        act(
            &mut timeline,
            Command::Filter { from: *to, to: old, both: false, classes: vec![PacketClass::AppendReply] },
        );
    }
    put(&mut timeline, old, "1");
    timeline.advance(ms(60));
    assert!(rest.iter().all(|id| server(&timeline, *id).log.iter().any(|entry| entry.durable)));
    act(&mut timeline, Command::Crash { server: old });
    timeline.advance(ms(1_500));
    let new = leader(&timeline);
    let entry = last(&timeline, new);
    let explanation = ask(&timeline, Asks::NotCommitted, entry);
    says(&explanation, "on 2 of 3 servers");
    says(&explanation, "a majority, but the entry is from term");
    has(&timeline, &explanation, "An entry of an earlier term is committed once", is_elected);
    says(&explanation, "(§5.4.2)");
}

#[test]
fn the_explanation_of_a_missing_copy_names_the_fault() {
    struct Case {
        name: &'static str,
        done: fn(NodeId, NodeId) -> Command,
        says: &'static str,
        shows: fn(&TraceEvent) -> bool,
    }
    let lossy = |to, from| {
        let settings = LinkSettings { loss_ppm: raftarium_sim::CERTAIN_PPM, ..LinkSettings::default() };
        Command::SetLink { from, to, both: false, settings }
    };
    let stalled =
        |server, _| Command::SetDisk { server, settings: DiskSettings { stalled: true, ..DiskSettings::default() } };
    let cases = [
        Case { name: "down", done: |server, _| Command::Crash { server }, says: "has crashed.", shows: is_crash },
        Case { name: "paused", done: |server, _| Command::Pause { server }, says: "is paused", shows: is_command },
        Case {
            name: "cut",
            done: |to, from| Command::Cut { from, to, both: false },
            says: "the network is cut there",
            shows: is_command,
        },
        Case {
            name: "cut back",
            done: |from, to| Command::Cut { from, to, both: false },
            says: "on disk, but cannot tell",
            shows: is_command,
        },
        Case {
            name: "clogged",
            done: |to, from| Command::Clog { from, to, both: false },
            says: "The network holds all messages",
            shows: is_command,
        },
        Case {
            name: "filtered",
            done: |to, from| Command::Filter { from, to, both: false, classes: vec![PacketClass::Append] },
            says: "The network blocks entries",
            shows: is_command,
        },
        Case { name: "stalled", done: stalled, says: "the disk is stalled", shows: is_command },
        Case {
            name: "lost",
            done: lossy,
            says: "it has not arrived",
            shows: |what| matches!(what, TraceEvent::Lost { .. }),
        },
    ];
    for Case { name, done, says, shows } in cases {
        let mut timeline = settled(3, plain());
        let (leads, rest) = (leader(&timeline), others(&timeline));
        for server in &rest {
            act(&mut timeline, done(*server, leads));
        }
        put(&mut timeline, leads, "1");
        timeline.advance(ms(60));
        assert_eq!(leader(&timeline), leads, "{name}");
        let explanation = ask(&timeline, Asks::NotCommitted, last(&timeline, leads));
        has(&timeline, &explanation, says, shows);
        let laggard = ask_if(&timeline, Asks::Lags, Thing::Server(rest[0]));
        assert_eq!(laggard.is_some(), !["cut back", "stalled"].contains(&name), "{name}");
    }
}

#[test]
fn explanations_follow_an_entry_from_the_network_to_the_disk() {
    let mut timeline = settled(3, Settings::default());
    let leads = leader(&timeline);
    put(&mut timeline, leads, "1");
    let (mut under_way, mut writing, mut answering, mut unapplied) = (0, 0, 0, 0);
    for _ in 0..60 {
        timeline.step_forward();
        let view = timeline.view();
        let Some(entry) = view.servers.iter().find(|one| one.id == leads).and_then(|one| one.log.last()).cloned()
        else {
            continue;
        };
        let about = Thing::Entry { server: leads, index: entry.id.index };
        if entry.op.is_some() && !entry.committed {
            let explanation = ask(&timeline, Asks::NotCommitted, about);
            let has = |words: &str| usize::from(explanation.causes.iter().any(|cause| cause.words.contains(words)));
            under_way += has("It is on its way to");
            writing += has("in memory, but not on disk yet");
            answering += has("and the reply arrives at");
        }
        if !entry.durable {
            says(&ask(&timeline, Asks::NotDurable, about), "in memory");
        }
        if !entry.applied {
            unapplied += 1;
            ask(&timeline, Asks::NotApplied, about);
        }
    }
    assert!(under_way > 0 && writing > 0 && answering > 0 && unapplied > 0, "{under_way} {writing} {answering}");
}

#[test]
fn the_explanation_names_the_missing_majority_of_a_joint_membership() {
    // S4 and S5 join without having answered the leader.
    let mut timeline = settled(3, Settings { changes_need_majority: false, ..plain() });
    let (leads, rest) = (leader(&timeline), others(&timeline));
    act(&mut timeline, Command::AddServer);
    act(&mut timeline, Command::AddServer);
    let changes = vec![
        Change::AddVoter(NodeId(4)),
        Change::AddVoter(NodeId(5)),
        Change::Remove(rest[0]),
        Change::Remove(rest[1]),
    ];
    act(&mut timeline, Command::Partition { groups: vec![vec![leads, NodeId(4), NodeId(5)]] });
    act(&mut timeline, Command::ChangeMembership { server: leads, changes, how: Transition::Joint });
    timeline.advance(ms(150));
    let explanation = ask(&timeline, Asks::NotCommitted, last(&timeline, leads));
    says(&explanation, "1 of 3 old and 3 of 3 new servers");
    says(&explanation, "each group needs a majority (§6)");
    has(&timeline, &explanation, "the network is cut there", is_command);
}

#[test]
fn a_follower_does_not_campaign_while_it_hears_from_a_leader() {
    let timeline = settled(3, plain());
    let (leads, follower) = (leader(&timeline), others(&timeline)[0]);
    let explanation = ask(&timeline, Asks::NotCandidate, Thing::Server(follower));
    has(&timeline, &explanation, &format!("has just heard from {leads}"), |what| {
        matches!(what, TraceEvent::Delivered { .. })
    });
    let until = server(&timeline, follower).deadline.expect("it waits").at;
    let timer = explanation.causes.iter().find(|cause| cause.words.contains("Its election timer expires at"));
    assert_eq!(timer.map(|cause| (cause.at, cause.record)), Some((Some(until), None)), "it is still to come");
    has(&timeline, &explanation, &format!("{leads} was elected leader"), is_elected);
    says(&ask(&timeline, Asks::NotCandidate, Thing::Server(leads)), "is already the leader");
    has(&timeline, &ask(&timeline, Asks::NotLeader, Thing::Server(follower)), "was elected leader", is_elected);
    let leads = ask(&timeline, Asks::Leads, Thing::Server(leads));
    has(&timeline, &leads, "a majority (§5.2)", is_elected);
    says(&leads, "because CheckQuorum is off (§5.1)");
}

#[test]
fn crashed_paused_and_non_voting_servers_do_not_campaign() {
    let mut timeline = settled(3, Settings::default());
    let rest = others(&timeline);
    act(&mut timeline, Command::Crash { server: rest[0] });
    act(&mut timeline, Command::Pause { server: rest[1] });
    act(&mut timeline, Command::AddServer);
    for (asks, id, words, shows) in [
        (Asks::NotCandidate, rest[0], "crashes.", is_crash as fn(&TraceEvent) -> bool),
        (Asks::Down, rest[0], "loses power", is_command),
        (Asks::NotLeader, rest[0], "crashes.", is_crash),
        (Asks::NotCandidate, rest[1], "is paused", is_command),
    ] {
        has(&timeline, &ask(&timeline, asks, Thing::Server(id)), words, shows);
    }
    says(&ask(&timeline, Asks::NotCandidate, Thing::Server(NodeId(4))), "only voters can become candidates");
    not_so(&timeline, Asks::Down, Thing::Server(rest[1]), "is running.");
    not_so(&timeline, Asks::Down, Thing::Server(NodeId(9)), "There is no S9");
    not_so(&timeline, Asks::Down, Thing::Cluster, "This question does not apply to the cluster.");
}

#[test]
fn a_voter_refuses_a_candidate_with_an_outdated_log() {
    let mut timeline = settled(3, plain());
    let (leads, rest) = (leader(&timeline), others(&timeline));
    act(&mut timeline, Command::Isolate { server: rest[0] });
    put(&mut timeline, leads, "1");
    timeline.advance(ms(500));
    act(&mut timeline, Command::Crash { server: leads });
    act(&mut timeline, Command::HealAll);
    act(&mut timeline, Command::TimeOut { server: rest[0] });
    timeline.advance(ms(30));
    let explanation = ask(&timeline, Asks::VotedNo, Thing::Server(rest[1]));
    has(&timeline, &explanation, "(§5.4.1)", |what| {
        matches!(what, TraceEvent::Node { event: Event::VoteRefused { reason: VoteRefusal::LogBehind { .. }, .. }, .. })
    });
    has(&timeline, &explanation, "appends entry 2", is_appended);
    has(&timeline, &explanation, "starts an election", |what| {
        matches!(what, TraceEvent::Node { event: Event::ElectionStarted { .. }, .. })
    });
    let candidate = ask(&timeline, Asks::Candidate, Thing::Server(rest[0]));
    says(&candidate, "does not vote for");
    has(&timeline, &candidate, "has crashed", is_crash);
    let none = ask(&timeline, Asks::NoLeader, Thing::Cluster);
    has(&timeline, &none, "The last leader was", is_elected);
    has(&timeline, &none, "crashes.", is_crash);
}

#[test]
fn a_voter_refuses_a_second_candidate_in_the_same_term() {
    let mut timeline = Timeline::new(Setup { servers: 5, raft: plain(), ..Setup::default() }).expect("a valid setup");
    for id in 1..=5 {
        act(&mut timeline, Command::TimeOut { server: NodeId(id) });
    }
    timeline.advance(ms(60));
    let mut met = 0;
    for id in (1..=5).map(NodeId) {
        let Some(explanation) = ask_if(&timeline, Asks::VotedNo, Thing::Server(id)) else { continue };
        has(&timeline, &explanation, "(§5.2)", |what| {
            matches!(
                what,
                TraceEvent::Node { event: Event::VoteRefused { reason: VoteRefusal::AlreadyVoted { .. }, .. }, .. }
            )
        });
        met += 1;
    }
    assert!(met >= 3, "{met} have voted for another");
}

#[test]
fn a_leader_steps_down_without_a_majority_or_for_a_higher_term() {
    let (mut timeline, old, _) = split(Settings::default());
    timeline.advance(ms(1_000));
    let explanation = ask(&timeline, Asks::SteppedDown, Thing::Server(old));
    has(&timeline, &explanation, "has not heard from a majority in time (§6.2 of the dissertation)", |what| {
        matches!(what, TraceEvent::Node { event: Event::SteppedDown { reason: StepDownReason::QuorumLost, .. }, .. })
    });
    has(&timeline, &explanation, "the network was cut", is_command);
    not_so(&timeline, Asks::SteppedDown, Thing::Server(leader(&timeline)), "has not stepped down");

    let (mut timeline, old, _) = split(plain());
    timeline.advance(ms(1_500));
    says(&ask(&timeline, Asks::Leads, Thing::Server(old)), "steps down when it learns about that term (§5.1)");
    act(&mut timeline, Command::HealAll);
    timeline.advance(ms(500));
    let explanation = ask(&timeline, Asks::SteppedDown, Thing::Server(old));
    has(&timeline, &explanation, "is in a higher term (§5.1)", |what| {
        matches!(
            what,
            TraceEvent::Node { event: Event::SteppedDown { reason: StepDownReason::HigherTerm { .. }, .. }, .. }
        )
    });
    has(&timeline, &explanation, "starts an election for term 2", |what| {
        matches!(what, TraceEvent::Node { event: Event::ElectionStarted { .. }, .. })
    });
    has(&timeline, &explanation, "the network was cut", is_command);
}

/// A user cuts each link separately. One sentence describes all cuts, and says that the other direction is open.
#[test]
fn one_sentence_explains_several_cuts_in_the_same_direction() {
    let mut timeline = settled(5, Settings::default());
    let (leads, rest) = (leader(&timeline), others(&timeline));
    for &from in &rest {
        act(&mut timeline, Command::Cut { from, to: leads, both: false });
    }
    while server(&timeline, leads).role == Some(Role::Leader) {
        timeline.step_forward();
    }
    let explanation = ask(&timeline, Asks::SteppedDown, Thing::Server(leads));
    says(&explanation, "1 of 5 voters had, including the leader, and 3 are needed");
    let all = raftarium_sim::story::list(&rest);
    has(
        &timeline,
        &explanation,
        &format!("Messages from {all} did not reach {leads}: the network was cut in this direction only."),
        is_command,
    );
    assert_eq!(explanation.causes.len(), 3, "{explanation:?}");
    for id in &rest {
        assert_eq!(server(&timeline, *id).role, Some(Role::Follower), "it went on following");
    }
    while server(&timeline, leads).role == Some(Role::Follower) {
        timeline.step_forward();
    }
    let candidate = ask(&timeline, Asks::Candidate, Thing::Server(leads));
    has(&timeline, &candidate, "steps down as leader", |what| {
        matches!(what, TraceEvent::Node { event: Event::SteppedDown { .. }, .. })
    });
}

#[test]
fn explanations_name_the_cause_of_each_sent_held_or_lost_message() {
    let mut timeline = settled(3, Settings::default());
    let leads = leader(&timeline);
    while timeline.view().packets.is_empty() {
        timeline.step_forward();
    }
    let packet = timeline.view().packets[0];
    let sent = ask(&timeline, Asks::Sent, Thing::Packet(packet.id));
    has(&timeline, &sent, "sends a heartbeat", |what| matches!(what, TraceEvent::Sent { .. }));
    not_so(&timeline, Asks::Lost, Thing::Packet(packet.id), "is not lost");
    not_so(&timeline, Asks::Held, Thing::Packet(packet.id), "is not held");
    act(&mut timeline, Command::Packet { packet: packet.id, act: PacketAct::Hold });
    has(&timeline, &ask(&timeline, Asks::Held, Thing::Packet(packet.id)), "", is_command);
    act(&mut timeline, Command::Packet { packet: packet.id, act: PacketAct::Drop });
    has(&timeline, &ask(&timeline, Asks::Lost, Thing::Packet(packet.id)), "is dropped", |what| {
        matches!(what, TraceEvent::Lost { .. })
    });

    let to = others(&timeline)[0];
    act(&mut timeline, Command::Cut { from: leads, to, both: false });
    timeline.advance(ms(100));
    let lost = |timeline: &Timeline| timeline.view().packets.into_iter().find(|packet| packet.lost.is_some());
    while lost(&timeline).is_none() {
        timeline.step_forward();
    }
    let lost = ask(&timeline, Asks::Lost, Thing::Packet(lost(&timeline).expect("just seen").id));
    has(&timeline, &lost, "the link is cut", |what| matches!(what, TraceEvent::Lost { .. }));
    has(&timeline, &lost, "is cut.", |_| true);
    let blocked = ask(&timeline, Asks::Blocked, Thing::Link { from: leads, to });
    has(&timeline, &blocked, "loses all messages", is_command);
    not_so(&timeline, Asks::Blocked, Thing::Link { from: to, to: leads }, "delivers all messages");
}

#[test]
fn the_explanation_of_a_refusal_names_the_leader_or_the_crash() {
    let mut timeline = settled(3, Settings::default());
    let (leads, rest) = (leader(&timeline), others(&timeline));
    put(&mut timeline, rest[0], "1");
    timeline.advance(ms(100));
    let about = Thing::Request(RequestId(0));
    let view = timeline.view();
    let asked = questions(&view, about);
    if asked.first() == Some(&Asks::Refused) {
        has(&timeline, &ask(&timeline, Asks::Refused, about), &format!("{leads} was elected"), is_elected);
    } else {
        not_so(&timeline, Asks::Refused, about, "The request succeeded.");
    }
    act(&mut timeline, Command::Crash { server: rest[0] });
    let op = Op::Put { key: "x".into(), value: "2".into() };
    act(&mut timeline, Command::Request { client: ClientId(2), server: Some(rest[0]), op });
    timeline.advance(ms(100));
    let down = ask(&timeline, Asks::Refused, Thing::Request(RequestId(1)));
    has(&timeline, &down, "has crashed", |what| matches!(what, TraceEvent::Answered { .. }));
    has(&timeline, &down, "crashes.", is_crash);
}

#[test]
fn the_explanation_of_a_broken_rule_names_its_causes() {
    let mut timeline = settled(3, plain());
    let (leads, rest) = (leader(&timeline), others(&timeline));
    for server in (1..=3).map(NodeId) {
        act(&mut timeline, Command::MakeMistakes { server, mistakes: Mistake::AcknowledgeBeforeFsync.into() });
    }
    let settings = DiskSettings { stalled: true, ..DiskSettings::default() };
    for server in rest.iter().chain([&leads]) {
        act(&mut timeline, Command::SetDisk { server: *server, settings });
    }
    put(&mut timeline, leads, "1");
    timeline.advance(ms(300));
    assert!(!timeline.view().violations.is_empty(), "what is committed is on no disk");
    let explanation = ask(&timeline, Asks::Broken, Thing::Violation(0));
    says(&explanation, "is broken");
    has(&timeline, &explanation, "disk of", is_command);
    has(&timeline, &explanation, "S1, S2 and S3 make a mistake on purpose. ", is_command);
    not_so(&timeline, Asks::Broken, Thing::Violation(99), "There is no broken rule 99");
}

#[test]
fn explanations_include_discarded_records() {
    let (mut timeline, old, _) = split(Settings::default());
    timeline.advance(ms(1_000));
    let before = ask(&timeline, Asks::SteppedDown, Thing::Server(old));
    act(&mut timeline, Command::HealAll);
    timeline.set_budget(BUDGET_MIN);
    timeline.advance(Duration::from_secs(30));
    assert!(timeline.first_record() > before.causes[0].record.expect("it has happened"), "it is kept no more");
    let after = ask(&timeline, Asks::SteppedDown, Thing::Server(old));
    assert_eq!(before.causes[0], after.causes[0]);
}
