//! The simulated environment of the servers: the network, disks and clients.

use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{
    Address, Answer, ClientId, Command, KeyOutput, LinkSettings, LossReason, Op, RequestStatus, Setup, Timeline,
    TraceEvent,
};

use crate::fixture::{after, count, leader, server};

fn put(client: u32, server: Option<NodeId>) -> Command {
    Command::Request { client: ClientId(client), server, op: Op::Put { key: "x".into(), value: "1".into() } }
}

fn losses(timeline: &Timeline, wanted: LossReason) -> usize {
    count(timeline, |what| matches!(what, TraceEvent::Lost { reason, .. } if *reason == wanted))
}

#[test]
fn a_cut_loses_all_messages_in_one_direction() {
    let mut timeline = after(Setup { servers: 2, ..Setup::default() }, 2_000);
    let from = leader(&timeline);
    let to = NodeId(3 - from.0);
    while timeline.view().packets.iter().all(|packet| packet.from != Address::Server(from)) {
        timeline.step_forward();
    }
    timeline.dispatch(Command::Cut { from, to, both: false }).unwrap();
    assert!(losses(&timeline, LossReason::Cut) > 0, "what was on the link");
    assert!(timeline.view().packets.iter().any(|packet| packet.lost.is_some()), "is seen to be lost");
    timeline.advance(Duration::from_secs(2));
    let view = timeline.view();
    assert_eq!(view.cuts.len(), 1);
    let delivered =
        |what: &TraceEvent| matches!(what, TraceEvent::Delivered { to: Address::Server(id), .. } if *id == from);
    let cut_at = Instant::from_millis(2_100);
    let later = timeline.records().iter().filter(|record| record.at > cut_at);
    assert!(later.filter(|record| delivered(&record.what)).count() > 0, "the other direction works");

    timeline.dispatch(Command::Heal { from, to, both: true }).unwrap();
    assert_eq!(timeline.view().cuts, []);
}

#[test]
fn random_loss_occurs_at_the_configured_rate() {
    let link = LinkSettings { loss_ppm: 250_000, ..LinkSettings::default() };
    let timeline = after(Setup { link, ..Setup::default() }, 60_000);
    let sent = timeline.records().iter().filter(|record| matches!(record.what, TraceEvent::Sent { .. })).count();
    let lost = losses(&timeline, LossReason::Chance);
    assert!(sent > 5_000 && (20..=30).contains(&(lost * 100 / sent)), "{lost} of {sent}");
    assert_eq!(losses(&after(Setup::default(), 5_000), LossReason::Chance), 0);
}

#[test]
fn a_client_finds_the_leader_by_itself() {
    let mut timeline = after(Setup::default(), 2_000);
    timeline.dispatch(put(1, None)).unwrap();
    timeline.advance(Duration::from_secs(1));
    let request = timeline.view().requests.remove(0);
    assert!(matches!(request.status, RequestStatus::Answered { answer: Answer::Committed { .. }, .. }));
    assert_eq!(request.server, leader(&timeline));

    timeline.dispatch(Command::Crash { server: request.server }).unwrap();
    timeline.dispatch(put(1, None)).unwrap();
    timeline.advance(Duration::from_secs(2));
    let request = timeline.view().requests.remove(1);
    assert!(matches!(request.status, RequestStatus::Answered { answer: Answer::Committed { .. }, .. }), "{request:?}");
}

#[test]
fn a_request_to_a_chosen_server_follows_no_redirect() {
    let mut timeline = after(Setup::default(), 2_000);
    let leader = leader(&timeline);
    let follower = NodeId(leader.0 % 5 + 1);
    let down = NodeId(follower.0 % 5 + 1);
    timeline.dispatch(Command::Crash { server: down }).unwrap();
    timeline.dispatch(put(1, Some(follower))).unwrap();
    timeline.dispatch(put(2, Some(down))).unwrap();
    timeline.advance(Duration::from_millis(100));
    let answers: Vec<_> = timeline.view().requests.into_iter().map(|request| request.status).collect();
    let answered = |status: &RequestStatus| match status {
        RequestStatus::Answered { answer, .. } => answer.clone(),
        RequestStatus::Waiting | RequestStatus::Unknown { .. } => panic!("{status:?}"),
    };
    assert_eq!(answered(&answers[0]), Answer::NotLeader { server: follower, leader: Some(leader) });
    assert_eq!(answered(&answers[1]), Answer::Down { server: down });
}

#[test]
fn a_request_may_still_get_an_answer_after_its_timeout() {
    let setup = Setup { request_timeout: Duration::from_millis(500), ..Setup::default() };
    let mut timeline = after(setup, 2_000);
    let old = leader(&timeline);
    timeline.dispatch(Command::Partition { groups: vec![vec![old]] }).unwrap();
    timeline.dispatch(put(1, Some(old))).unwrap();
    timeline.advance(Duration::from_secs(2));
    assert!(matches!(timeline.view().requests[0].status, RequestStatus::Unknown { .. }));
    timeline.dispatch(Command::HealAll).unwrap();
    timeline.advance(Duration::from_secs(2));
    let status = timeline.view().requests.remove(0).status;
    let RequestStatus::Answered { answer: Answer::Superseded { by, .. }, .. } = status else { panic!("{status:?}") };
    assert_eq!(by, server(&timeline, old).log[1].id.term, "the answer names the term of the entry in its place");
}

#[test]
fn a_request_does_not_change_the_random_election_timeouts() {
    let calm = after(Setup::default(), 1_000);
    let mut other = Timeline::new(Setup::default()).unwrap();
    // A request draws random numbers only from the links between its client and the servers.
    other.schedule(Instant::from_millis(1), put(1, Some(NodeId(1)))).unwrap();
    other.seek(Instant::from_millis(250));
    let votes = |timeline: &Timeline| {
        let of = |record: &raftarium_sim::Record| {
            let TraceEvent::TimerFired { server, timer } = record.what else { return None };
            Some((record.at, server, timer))
        };
        timeline.records().iter().filter_map(of).filter(|(at, ..)| *at <= Instant::from_millis(250)).collect::<Vec<_>>()
    };
    assert!(!votes(&other).is_empty());
    assert_eq!(votes(&other), votes(&calm));
}

#[test]
fn a_world_without_running_servers_has_no_events() {
    let mut timeline = after(Setup { servers: 3, ..Setup::default() }, 1_000);
    for server in (1..=3).map(NodeId) {
        timeline.dispatch(Command::Crash { server }).unwrap();
    }
    timeline.advance(Duration::from_secs(3600));
    assert!(timeline.world().next_event_at().is_none() && !timeline.step_forward());
    for server in (1..=3).map(NodeId) {
        timeline.dispatch(Command::Restart { server }).unwrap();
    }
    timeline.advance(Duration::from_secs(2));
    leader(&timeline);
}

#[test]
fn a_follower_answers_the_requests_that_it_forwards() {
    let mut setup = Setup { servers: 3, ..Setup::default() };
    setup.raft.forward_proposals = true;
    let mut timeline = after(setup.clone(), 1_000);
    let leader = leader(&timeline);
    let follower = NodeId(leader.0 % 3 + 1);
    let get = Command::Request { client: ClientId(1), server: Some(follower), op: Op::Get { key: "x".into() } };
    for (command, expected) in
        [(put(1, Some(follower)), KeyOutput::Done), (get, KeyOutput::Value(Some("1".to_owned())))]
    {
        timeline.dispatch(command).unwrap();
        timeline.advance(Duration::from_millis(300));
        let request = timeline.view().requests.pop().expect("just asked");
        let RequestStatus::Answered { answer: Answer::Committed { result, .. }, .. } = &request.status else {
            panic!("{request:?}");
        };
        assert_eq!((request.server, result), (follower, &expected));
    }

    // The server does not learn that a request was lost on its way, so the client times out.
    timeline.dispatch(Command::Cut { from: follower, to: leader, both: false }).unwrap();
    timeline.dispatch(put(1, Some(follower))).unwrap();
    timeline.advance(setup.request_timeout + Duration::from_millis(1));
    let request = timeline.view().requests.pop().expect("just asked");
    assert!(matches!(request.status, RequestStatus::Unknown { .. }), "{request:?}");
}

#[test]
fn a_view_shows_the_last_contact_with_each_follower() {
    let mut timeline = after(Setup { servers: 3, ..Setup::default() }, 1_000);
    let leader = leader(&timeline);
    let silent = NodeId(leader.0 % 3 + 1);
    timeline.dispatch(Command::Cut { from: silent, to: leader, both: false }).unwrap();
    let cut = timeline.now();
    timeline.advance(Duration::from_millis(140));
    let view = timeline.view();
    let followers = &view.servers.iter().find(|server| server.id == leader).expect("it is there").followers;
    for follower in followers {
        let at = follower.last_contact.expect("it has answered");
        assert_eq!(at <= cut, follower.id == silent, "{follower:?}");
    }
}
