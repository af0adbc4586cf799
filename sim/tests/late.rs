//! Late and repeated messages of every kind. The marked rule and the sentence must fit the real effect on the receiver.

use std::collections::BTreeSet;
use std::num::{NonZeroU32, NonZeroU64};
use std::time::Duration;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::core::{AppendReply, Body, Event, Instant, Message, Node, NodeId, Progress, Role, Settings, random};
use raftarium_sim::figure::{Ruling, figure};
use raftarium_sim::story::{Ignored, ignored};
use raftarium_sim::{ClientId, Command, HostSettings, Op, PacketAct, PacketId, Setup, Timeline, TraceEvent};

const STEP: Duration = Duration::from_millis(10);

/// Returns a run with elections, conflicts and snapshots, in which many messages are late or arrive twice.
fn stormy(seed: u64) -> Timeline {
    let snapshot_after_entries = NonZeroU64::new(3);
    let raft = Settings { pre_vote: seed % 2 == 1, snapshot_after_entries, ..Settings::plain() };
    let hosts = vec![HostSettings { chunk_bytes: NonZeroU32::new(24).expect("not 0"), ..HostSettings::default() }];
    let mut timeline = Timeline::new(Setup { seed, raft, hosts, ..Setup::default() }).expect("a valid setup");

    for step in 0..260 {
        let draw = |purpose, low, high| random::within(random::draw(&[seed, step, purpose]), low, high);
        let server = NodeId(draw(0, 1, 5));
        let leader = timeline.world().leader().unwrap_or(server);
        let op = Op::Put { key: format!("k{}", step % 7), value: step.to_string() };
        let mut commands = match step % 65 {
            20 => vec![Command::Isolate { server: leader }],
            30 | 60 => vec![Command::TimeOut { server }],
            55 => vec![Command::HealAll],
            turn if turn % 4 == 1 => {
                let client = ClientId(1);
                vec![Command::GiveUp { client }, Command::Request { client, server: Some(leader), op }]
            }
            _ => Vec::new(),
        };

        let mut packets = timeline.world().view_of_last(0).packets;
        packets.retain(|packet| timeline.now().since(packet.sent) < STEP);
        for packet in packets.iter().filter(|packet| packet.what.term.is_some() && draw(packet.id.0 + 2, 0, 4) == 0) {
            let late = PacketAct::Delay(Duration::from_millis(draw(1, 1, 90)));
            commands.extend([PacketAct::Double, late].map(|act| Command::Packet { packet: packet.id, act }));
        }
        // A leader refuses to time out, and a packet can be gone.
        commands.into_iter().for_each(|command| _ = timeline.dispatch(command));
        timeline.advance(STEP);
    }
    timeline
}

/// The receiver of a message, before and after it.
struct Effect<'a> {
    message: &'a Message,
    before: &'a Node,
    after: &'a Node,
}

impl<'a> Effect<'a> {
    fn follower(&self, leader: &'a Node) -> Option<&'a Progress> {
        leader.followers().iter().find(|follower| follower.id() == self.message.from)
    }

    /// Returns the beginnings of the questions that can have decided, judging by the change of the receiver.
    fn deciding(&self) -> &'static [&'static str] {
        let Self { message, before, after } = *self;
        let (term, own) = (message.term, before.hard_state().term);
        let has_adopted = after.hard_state().term > own && after.role() == Role::Follower;
        let (known, now) = (self.follower(before), self.follower(after));

        match &message.body {
            Body::VoteReply(_) | Body::AppendReply(_) | Body::SnapshotReply(_) if has_adopted => &["Is the term"],
            Body::VoteReply(reply) if reply.pre_vote || term == own => {
                let has_counted = !before.votes().eq(after.votes()) || before.role() != after.role();
                let asks = before.role() == if reply.pre_vote { Role::PreCandidate } else { Role::Candidate };
                let is_known = asks && before.votes().any(|(voter, _)| voter == message.from);
                match (has_counted, is_known) {
                    (true, _) => &["Is the vote granted"],
                    (false, true) if reply.pre_vote => &["Is it the first reply", "Does this server still wait"],
                    (false, true) => &["Is it the first reply"],
                    (false, false) => &["Does this server still wait"],
                }
            }
            _ if term < own => &["Is the term"],
            Body::AppendReply(_) | Body::SnapshotReply(_) if !before.is_leader() => &["Does this server lead"],
            Body::AppendReply(AppendReply::Rejected { .. })
                if known.map(|it| (it.next(), it.state())) == now.map(|it| (it.next(), it.state())) =>
            {
                &["Does it answer the current request"]
            }
            Body::AppendReply(_) => &["Has the follower accepted"],
            Body::SnapshotReply(reply) if known.and_then(Progress::pending_snapshot) != Some(reply.last) => {
                &["Is it about the current snapshot"]
            }
            Body::SnapshotReply(_) => &["Does the follower need another part"],
            Body::SnapshotChunk(_) if after.log().snapshot() != before.log().snapshot() => &["Does the log have"],
            Body::SnapshotChunk(chunk) if after.hard_state().commit >= chunk.last.index => &["Does this server need"],
            Body::SnapshotChunk(chunk) if chunk.done => &["Is this the next part"],
            Body::SnapshotChunk(_) => &["Is this the next part", "Is the snapshot complete"],
            Body::AppendRequest(_) => &["Does the log match"],
            Body::VoteRequest(request) if request.ballot == raftarium_sim::core::Ballot::PreVote => {
                if term == own {
                    &["Is the term"]
                } else {
                    &["Is the candidate's log"]
                }
            }
            _ if after.hard_state().vote.is_some_and(|vote| vote != message.from) => &["Is the vote still free"],
            _ => &["Is the candidate's log"],
        }
    }

    /// Whether the stated reason for ignoring the message is true.
    fn confirms(&self, event: &Event, reason: Option<Ignored>) -> bool {
        let Self { message, before, after } = *self;
        let own = before.hard_state().term;
        let is_counted = before.votes().any(|(voter, _)| voter == message.from);
        match reason {
            Some(Ignored::OldTerm(stated)) => stated == own && message.term < own,
            Some(Ignored::AlreadyCounted) => is_counted,
            Some(Ignored::AlreadyWon | Ignored::EarlierRequest) => before.is_leader() && message.term == own,
            Some(Ignored::ElectionOver) => after.role() != Role::Candidate,
            Some(Ignored::PreVoteOver) => after.role() != Role::PreCandidate,
            Some(Ignored::OtherPreVote) => after.role() == Role::PreCandidate && before.votes().eq(after.votes()),
            Some(Ignored::NotLeader) => !after.is_leader(),
            Some(Ignored::NoVoter) => !before.membership().is_voter(message.from),
            Some(Ignored::NoMember) => !before.membership().has(message.from),
            Some(Ignored::SendsSnapshot) => self.follower(before).and_then(Progress::pending_snapshot).is_some(),
            Some(Ignored::NewerSnapshot) => matches!(message.body, Body::SnapshotChunk(_)) && message.term == own,
            None => match event {
                Event::StaleIgnored { .. } => false,
                Event::VoteCounted { .. } | Event::PreVoteCounted { .. } => !is_counted,
                _ => true,
            },
        }
    }
}

fn deciding_rule(timeline: &Timeline, packet: PacketId) -> (Ruling, Vec<Ruling>) {
    let rules = figure(timeline, packet).expect("a call of the paper").rules;
    let deciding = Vec::from_iter(rules.iter().filter(|rule| rule.decides).cloned());
    assert_eq!(deciding.len(), 1, "{rules:?}");
    (deciding[0].clone(), rules)
}

/// Checks the cards and sentences of a run. `seen` collects each kind of message with its deciding rule.
fn check(seed: u64, seen: &mut BTreeSet<(&'static str, &'static str)>) {
    let mut timeline = stormy(seed);
    let (end, mut checked) = (timeline.now(), Vec::new());
    timeline.seek(Instant::ZERO);

    while timeline.now() < end {
        let (world, count) = (timeline.world().clone(), timeline.records().len());
        assert!(timeline.step_forward());
        let new = &timeline.records()[count..];
        let Some(&TraceEvent::Delivered { packet, .. }) = new.first().map(|record| &record.what) else { continue };
        let Some(message) = world.message(packet) else { continue };
        let (Some(before), Some(after)) = (world.node(message.to), timeline.world().node(message.to)) else { continue };

        let effect = Effect { message, before, after };
        for record in new {
            let TraceEvent::Node { event, .. } = &record.what else { continue };
            let reason = ignored(record, timeline.records());
            assert!(effect.confirms(event, reason), "seed {seed}: {event:?} for {reason:?} about {message:?}");
        }

        // A card takes long, and most messages are alike.
        let kind = (message.body.name(), effect.deciding());
        if checked.iter().filter(|known| **known == kind).count() >= 3 {
            continue;
        }
        checked.push(kind);

        let (rule, rules) = deciding_rule(&timeline, packet);
        assert!(kind.1.iter().any(|asks| rule.asks.starts_with(asks)), "seed {seed}: {message:?}: {rules:?}");
        assert!(!rules.iter().any(|rule| rule.is_off), "seed {seed}: {rules:?}");
        if after.log().snapshot() != before.log().snapshot() {
            let deletes = format!("{rules:?}").contains("Delete entr");
            assert_eq!(deletes, !before.log().after_snapshot().is_empty(), "seed {seed}: {rules:?}");
        }
        seen.insert((kind.0, rule.asks));
    }
}

fn the_marked_rule_fits_the_effect_of_a_late_or_repeated_message(part: Part) {
    let mut seen = BTreeSet::new();
    let (seeds, least) = if matches!(part, Part::Quick) { (0..2, 16) } else { (2..14, 20) };
    seeds.for_each(|seed| check(seed, &mut seen));

    assert_eq!(BTreeSet::from_iter(seen.iter().map(|(message, _)| message)).len(), 6, "each kind of message occurs");
    assert!(seen.len() >= least, "{} rules decide: {seen:#?}", seen.len());
}
test_in_two_parts!(the_marked_rule_fits_the_effect_of_a_late_or_repeated_message);

#[test]
fn a_paused_candidate_counts_a_repeated_vote_once() {
    let mut timeline = Timeline::new(Setup::default()).expect("a valid setup");
    let is_vote =
        |timeline: &Timeline, id| matches!(timeline.world().message(id).map(|it| &it.body), Some(Body::VoteReply(_)));
    let vote = loop {
        assert!(timeline.step_forward());
        if let Some(vote) = timeline.view().packets.iter().find(|packet| is_vote(&timeline, packet.id)) {
            break vote.id;
        }
    };

    let server = NodeId(1);
    for command in [Command::Pause { server }, Command::Packet { packet: vote, act: PacketAct::Double }] {
        timeline.dispatch(command).expect("S1 runs, and the vote is in flight");
    }
    let copy = timeline.view().packets.last().expect("the copy").id;
    timeline.advance(Duration::from_millis(30));
    timeline.dispatch(Command::Resume { server }).expect("S1 is paused");

    assert_eq!(deciding_rule(&timeline, vote).0.asks, "Is the vote granted?");
    assert_ne!(deciding_rule(&timeline, copy).0.asks, "Is the vote granted?");
}
