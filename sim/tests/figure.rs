//! The card for Figure 2, against the rules of the paper.

use std::collections::BTreeSet;

use raftarium_sim::core::{AppendReply, Body, Instant, Message, NodeId, random};
use raftarium_sim::figure::{Figure, figure};
use raftarium_sim::{ClientId, Command, Op, ServerView, Setup, Timeline, TraceEvent};

/// Returns the position of the deciding rule and its last word, as Figure 2 has them.
fn by_the_paper(message: &Message, server: &ServerView) -> Option<(usize, &'static str)> {
    let is_stale = message.term < server.term;
    match &message.body {
        Body::AppendRequest(_) | Body::VoteRequest(_) if is_stale => Some((0, "reject.")),
        Body::AppendRequest(request) => {
            let matches = request.prev.index.0 == 0 || server.log.iter().any(|entry| entry.id == request.prev);
            Some((1, if matches { "accept." } else { "reject." }))
        }
        Body::VoteRequest(_) if message.term == server.term && server.vote.is_some_and(|vote| vote != message.from) => {
            Some((1, "reject."))
        }
        Body::VoteRequest(request) => {
            let ours = server.log.last().map_or(server.base, |last| last.id);
            Some((
                2,
                if (request.last.term, request.last.index) >= (ours.term, ours.index) { "vote." } else { "reject." },
            ))
        }
        _ => None,
    }
}

fn stormy(seed: u64) -> Timeline {
    let mut timeline = Timeline::new(Setup { seed, ..Setup::default() }).expect("a valid setup");
    for step in 1..=24 {
        let server = NodeId(random::within(random::draw(&[seed, step]), 1, 5));
        let leader = timeline.world().leader().unwrap_or(server);
        let write = Op::Put { key: "x".into(), value: step.to_string() };
        let command = match step % 6 {
            0 => Command::HealAll,
            2 => Command::Partition { groups: vec![vec![leader]] },
            4 => Command::TimeOut { server },
            _ => Command::Request { client: ClientId(1 + step as u32 % 3), server: Some(leader), op: write },
        };
        // A leader refuses to time out.
        let _ = timeline.dispatch(command);
        timeline.seek(Instant::from_millis(step * 110));
    }
    timeline.seek(Instant::ZERO);
    timeline
}

#[test]
#[ignore = "slow"]
fn the_deciding_rule_is_that_of_the_paper_and_the_reply_agrees() {
    let mut seen = BTreeSet::new();
    for seed in 0..6 {
        let mut timeline = stormy(seed);
        while timeline.now() < Instant::from_millis(2_600) {
            let (before, count) = (timeline.world().clone(), timeline.records().len());
            assert!(timeline.step_forward());
            let Some(&TraceEvent::Delivered { packet, .. }) = timeline.records().get(count).map(|record| &record.what)
            else {
                continue;
            };
            let Some(message) = before.message(packet) else { continue };
            let receiver = &before.view().servers[message.to.0 as usize - 1];
            let Some((nth, word)) = by_the_paper(message, receiver) else { continue };
            // Most messages are heartbeats.
            if !seen.insert((message.body.name(), nth, word)) && word == "accept." && packet.0 % 16 != 0 {
                continue;
            }
            let Figure { rules, reply, .. } = figure(&timeline, packet).expect("a call of the paper");
            let deciding: Vec<_> = rules.iter().enumerate().filter(|(_, rule)| rule.decides).collect();
            let [(at, rule)] = deciding[..] else { panic!("seed {seed}: {rules:?}") };
            assert!(
                at == nth && rule.finds.as_ref().is_some_and(|finds| finds.ends_with(word)),
                "{message:?}: {rules:?}"
            );
            assert_eq!(rules.iter().all(|rule| rule.finds.is_some()), word != "reject." || at + 1 == rules.len());

            let (reply, now) =
                (reply.unwrap_or_else(|| panic!("seed {seed}: no reply to {message:?}")), timeline.now());
            timeline.seek(reply.sent);
            let is_yes = match &timeline.world().message(reply.id).expect("it is in flight").body {
                Body::AppendReply(reply) => matches!(reply, AppendReply::Accepted { .. }),
                Body::VoteReply(reply) => reply.granted,
                other => panic!("{other:?}"),
            };
            assert_eq!(is_yes, word != "reject.", "seed {seed}: {rules:?}");
            timeline.seek(now);
        }
    }
    assert_eq!(seen.len(), 7, "each outcome occurs: {seen:?}");
}

#[test]
fn a_message_in_flight_has_its_fields_and_no_verdict() {
    let mut timeline = Timeline::new(Setup::default()).expect("a valid setup");
    while timeline.view().packets.is_empty() {
        assert!(timeline.step_forward());
    }
    let packet = timeline.view().packets[0];
    let card = figure(&timeline, packet.id).expect("a request for a vote");
    let fields = [("term", "1"), ("candidateId", "S1"), ("lastLogIndex", "0"), ("lastLogTerm", "0")];
    assert_eq!(
        (card.name, card.fields),
        ("RequestVote", fields.map(|(name, value)| (name, value.to_owned())).to_vec())
    );
    assert_eq!((card.rules, card.reply), (vec![], None));

    timeline.seek(packet.arrives);
    let reply = figure(&timeline, packet.id).and_then(|card| card.reply).expect("a reply");
    timeline.seek(reply.arrives);
    let rules = figure(&timeline, reply.id).expect("a reply").rules;
    assert!(
        rules[3].decides && rules[3].finds.as_ref().is_some_and(|finds| finds.contains("of the 3 votes")),
        "{rules:?}"
    );
}
