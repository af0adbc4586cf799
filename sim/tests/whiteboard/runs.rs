//! The answers about running clusters, against the rest of their runs.

use core::time::Duration;
use std::collections::BTreeMap;

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_sim::core::{EntryId, Instant, LogIndex, Mistake, NodeId, Term};
use raftarium_sim::outlook::{self, Fate};
use raftarium_sim::swarm::{self, Profile};
use raftarium_sim::whiteboard::{Board, Members, read};
use raftarium_sim::{ClientId, Command, DiskSettings, Op, Run, Setup, Timeline};

use super::whiteboard;

/// The fate that each entry has got so far.
#[derive(Default)]
struct Claims {
    settled: BTreeMap<(LogIndex, Term), Fate>,
    counts: BTreeMap<String, u64>,
}

impl Claims {
    /// Checks the earlier claims against the present, and adds new ones.
    fn check(&mut self, timeline: &Timeline, case: &str) {
        let view = timeline.view();
        let entries = Vec::from_iter(view.servers.iter().flat_map(|server| &server.log));

        for (&(index, term), fate) in &self.settled {
            let id = EntryId::new(index, term);
            let is_committed = |same: bool| {
                entries.iter().any(|entry| entry.committed && entry.id.index == index && (entry.id == id) == same)
            };
            let exists = entries.iter().any(|entry| entry.id == id)
                || view.servers.iter().any(|server| server.base.index >= index);
            assert!(*fate != Fate::Safe || exists && !is_committed(false), "{case}: {id} was safe, at {}", view.now);
            assert!(*fate != Fate::Doomed || !is_committed(true), "{case}: {id} was doomed, at {}", view.now);
        }

        let ends = view
            .servers
            .iter()
            .flat_map(|server| [server.log.iter().find(|entry| !entry.committed), server.log.last()]);
        for entry in ends.flatten() {
            let (id, fate) = (entry.id, outlook::entry(timeline, entry.id).fate);
            *self.counts.entry(format!("{fate:?}{}", if entry.committed { ", committed" } else { "" })).or_default() +=
                1;
            assert!(
                !entry.committed || matches!(fate, Fate::Safe | Fate::Unknown),
                "{case}: {id} is {fate:?}, at {}",
                view.now
            );

            let earlier = self.settled.get(&(id.index, id.term));
            assert!(
                earlier.is_none_or(|earlier| *earlier == fate || fate == Fate::Unknown),
                "{case}: {id} was {earlier:?}, and is {fate:?} at {}",
                view.now
            );
            if matches!(fate, Fate::Safe | Fate::Doomed) {
                self.settled.insert((id.index, id.term), fate);
            }
        }
    }
}

fn check_moment(timeline: &Timeline, case: &str) {
    let Ok(board) = Board::of_moment(timeline) else { return };
    let text = board.to_string();
    assert_eq!(read(&text).expect("a board").servers, board.servers, "{case}\n{text}");

    let answer = whiteboard(&text).answer();
    assert_ne!(answer.possible, Some(false), "{case}: {}\n{text}", answer.origin.reason);
    assert!(answer.possible.is_some() || board.members != Members::Fixed || board.servers.len() > 3, "{case}\n{text}");
}

/// Returns a run with few entries, many elections, slow disks and late messages. Entries are often overwritten in it.
fn stormy(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let servers = random.choose(&[3, 4, 5, 5]);
    let disk = DiskSettings { write_max: Duration::from_millis(random.choose(&[1, 30])), ..DiskSettings::default() };
    let mut setup = Setup { seed, servers, disk, late_copies_ppm: 50_000, ..Setup::default() };
    (setup.raft.no_op_on_election, setup.raft.max_append_entries) = (random.one_in(3), 1);
    setup.link.loss_ppm = 200_000;

    let mut timeline = Timeline::new(setup).expect("a valid setup");
    for _ in 0..120 {
        let any = |random: &mut Random| NodeId(1 + random.below(servers.into()));
        let leads = |server: &NodeId| timeline.world().node(*server).is_some_and(|node| node.is_leader());
        let leaders = Vec::from_iter((1..=servers.into()).map(NodeId).filter(leads));
        let (server, client) = (any(&mut random), ClientId(1));

        let commands = match (random.below(10), random.pick(&leaders)) {
            (0..=3, Some(leader)) => {
                let write = Command::Request {
                    client,
                    server: Some(leader),
                    op: Op::Put { key: "x".into(), value: "1".into() },
                };
                vec![Command::Partition { groups: vec![vec![leader, server]] }, Command::GiveUp { client }, write]
            }
            (4, _) => vec![Command::Crash { server }],
            (5, _) => vec![Command::HealAll],
            (6 | 7, _) => vec![Command::Restart { server }, Command::Restart { server: any(&mut random) }],
            _ => vec![Command::TimeOut { server }],
        };
        // Some commands don't fit the state of their server.
        commands.into_iter().for_each(|command| _ = timeline.dispatch(command));
        timeline.advance(Duration::from_millis(1 + random.below(40)));
    }
    timeline.run()
}

fn no_safe_entry_is_lost_no_doomed_one_commits_and_no_state_is_impossible(part: Part) {
    let profiles = [
        Profile::Partitions,
        Profile::Crashes,
        Profile::SlowDisks,
        Profile::ByHand,
        Profile::Processes,
        Profile::Members,
    ];
    let mut counts = BTreeMap::<String, u64>::new();

    for seed in part.seeds(0..160, 8) {
        let (case, mut random) = (format!("RAFTARIUM_SEEDS={seed}"), Random::new(seed));
        let run = if seed % 4 < 3 {
            stormy(seed)
        } else {
            swarm::trial(seed, random.choose(&profiles), Duration::from_secs(3)).run
        };
        let mut timeline = Timeline::replay(run).expect("a valid run");

        let mut claims = Claims::default();
        while timeline.now() < Instant::from_millis(3_000) && timeline.step_forward() {
            if random.one_in(4) {
                claims.check(&timeline, &case);
            }
            if random.one_in(60) {
                check_moment(&timeline, &case);
            }
        }
        claims.counts.into_iter().for_each(|(fate, count)| *counts.entry(fate).or_default() += count);
    }
    println!("{counts:?}");
    assert!(
        ["Safe", "Open", "Doomed"].iter().all(|fate| counts.is_empty() || counts.contains_key(*fate)),
        "{counts:?}"
    );
}
test_in_two_parts!(no_safe_entry_is_lost_no_doomed_one_commits_and_no_state_is_impossible);

/// Returns a cluster in which S1 has just appended a write, and that entry.
fn after_a_write(setup: Setup) -> (Timeline, EntryId) {
    let mut timeline = Timeline::new(setup).expect("a valid setup");
    timeline.dispatch(Command::TimeOut { server: NodeId(1) }).expect("a follower");
    timeline.seek(Instant::from_millis(120));

    let write = Command::Request {
        client: ClientId(1),
        server: Some(NodeId(1)),
        op: Op::Put { key: "x".into(), value: "1".into() },
    };
    timeline.dispatch(write).expect("a free client");
    while timeline.view().servers[0].log.len() < 2 {
        timeline.step_forward();
    }
    (timeline, EntryId::new(LogIndex(2), Term(1)))
}

#[test]
fn an_entry_is_safe_once_a_majority_has_it_on_disk_and_before_the_leader_knows() {
    let (mut timeline, id) = after_a_write(Setup::default());
    let mut seen = Vec::new();
    while seen.last().is_none_or(|(_, _, committed)| !committed) {
        let view = timeline.view();
        let on_disk = view.servers.iter().filter(|server| server.log.get(1).is_some_and(|entry| entry.durable)).count();
        seen.push((on_disk >= 3, outlook::entry(&timeline, id).fate, view.servers[0].log[1].committed));
        timeline.step_forward();
    }

    seen.dedup();
    assert_eq!(seen, [(false, Fate::Open, false), (true, Fate::Safe, false), (true, Fate::Safe, true)]);
}

#[test]
fn nothing_is_claimed_if_a_rule_is_off_or_a_disk_lies() {
    let mut with_mistake = Setup::default();
    with_mistake.raft.mistakes = Mistake::SkipUpToDateCheck.into();
    let with_lies = Setup { disk: DiskSettings { lies: true, ..DiskSettings::default() }, ..Setup::default() };

    for (setup, words) in [(with_mistake, "rule"), (with_lies, "disk")] {
        let (mut timeline, id) = after_a_write(setup);
        timeline.advance(Duration::from_millis(100));

        let prospect = outlook::entry(&timeline, id);
        assert!(prospect.fate == Fate::Unknown && prospect.reason.contains(words), "{prospect:?}");
        assert_eq!(outlook::election(&timeline, NodeId(2)), None);
    }
}
