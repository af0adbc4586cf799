//! Random runs in the lab, with their story and the answers to "Why?".

use std::time::Duration;

use raftarium_kit::Random;
use raftarium_sim::core::{LogIndex, NodeId};
use raftarium_sim::story::{Counts, Line, Meter, Story, Topic};
use raftarium_sim::why::{Asks, Question, Thing, why};
use raftarium_sim::{Command, Op, RecordId, Setup, Timeline, paper};

use super::Confirmed;
use super::shadow::{Raft, Shadow};

const ACTIONS: usize = 16;

pub(super) fn check(seed: u64, confirmed: &mut Confirmed) {
    let mut random = Random::new(seed);
    let raft = random.choose(&[Raft::Paper, Raft::Lab]);
    let mut timeline = Timeline::new(setup(seed, raft, &mut random)).expect("a valid setup");
    let mut shadow = Shadow::new(timeline.setup().servers.into(), raft);
    let mut story = Story::default();
    let mut read: Vec<Line> = Vec::new();

    for _ in 0..ACTIONS {
        for command in action(&mut random, &shadow) {
            // The world refuses a command that doesn't fit its state, such as the restart of a running server.
            _ = timeline.dispatch(command);
        }
        let until = timeline.now() + Duration::from_millis(random.choose(&[20, 40, 60, 120]));
        shadow.play(&mut timeline, until, confirmed);

        story.follow(&timeline);
        let running = story.running(&timeline.view(), usize::MAX);
        for line in story.finished().chain(&running) {
            if !read.contains(line) {
                check_line(line, &timeline, &shadow, confirmed);
                read.push(line.clone());
            }
        }
        check_answers(&timeline, &shadow, random.index(shadow.servers.len()), confirmed);
    }
}

fn setup(seed: u64, raft: Raft, random: &mut Random) -> Setup {
    let mut setup = Setup { seed, servers: random.choose(&[3, 3, 4, 5]), ..Setup::default() };
    if raft == Raft::Paper {
        setup.raft = paper::settings(setup.raft);
    }
    setup.raft.max_append_entries = random.choose(&[1, 64]);
    setup.link.loss_ppm = random.choose(&[0, 100_000]);
    setup.link.duplicate_ppm = random.choose(&[0, 100_000]);

    // In Figure 2, a write to the disk takes no time.
    setup.disk.write_min = Duration::ZERO;
    setup.disk.write_max = Duration::ZERO;
    setup
}

/// Returns the commands of something that a visitor does.
fn action(random: &mut Random, shadow: &Shadow) -> Vec<Command> {
    let ids = Vec::from_iter(shadow.servers.iter().map(|server| NodeId(server.id)));
    let server = random.choose(&ids);
    let leaders = Vec::from_iter(shadow.servers.iter().filter(|server| server.is_leader()));
    let leader = random.pick(&leaders).map(|leader| NodeId(leader.id));
    let write = Command::Enqueue { client: None, server: leader, op: Op::Put { key: "x".into(), value: "1".into() } };

    match (random.below(10), leader) {
        (0..=2, Some(_)) => vec![write],
        (3, Some(leader)) => {
            vec![Command::Isolate { server: leader }, write.clone(), write, Command::TimeOut { server }]
        }
        (4, Some(_)) => vec![Command::Crash { server }],
        (5..=7, _) => ids.iter().map(|&server| Command::Restart { server }).chain([Command::HealAll]).collect(),
        (8, _) => vec![Command::TimeOut { server }, Command::TimeOut { server: random.choose(&ids) }],
        _ => vec![Command::TimeOut { server }],
    }
}

/// Checks a line of the story against the decisions since the start of its episode.
fn check_line(line: &Line, timeline: &Timeline, shadow: &Shadow, confirmed: &mut Confirmed) {
    // A line can also tell what has led to its episode, such as the refusal before a follower catches up.
    let arrivals = line.decisions.iter().filter_map(|decision| timeline.record(decision.record)?.cause);
    let first = arrivals.fold(line.began, RecordId::min);

    let truth = [shadow.decided_since(first), shadow.present(), shadow.lost_elections()].concat();
    confirmed.check("story", &format!("{} {} {}", line.text, meter_in_words(line), line.reason), &truth);
}

/// Words the count of a meter as one of the claims that the model knows.
fn meter_in_words(line: &Line) -> String {
    let Some(meter @ Meter { by, term, groups, .. }) = &line.meter else { return String::new() };
    let count = format!("{} of {}", groups[0].counted.len(), groups[0].voters);
    match line.topic {
        Topic::Won => format!("{by} has {count} votes, a majority, so it leads term {term}."),
        Topic::Running if meter.counts == Counts::Votes => {
            format!("{by} wants to lead term {term}, and has {count} votes.")
        }
        Topic::Done => format!("It is confirmed on {count} servers, a majority, so {by} commits it."),
        _ => String::new(),
    }
}

/// Asks the questions about elections and logs for one server.
fn check_answers(timeline: &Timeline, shadow: &Shadow, position: usize, confirmed: &mut Confirmed) {
    let model = &shadow.servers[position];
    let server = NodeId(model.id);
    let last = LogIndex(model.last().index);
    let questions = [
        (Asks::NoLeader, Thing::Cluster),
        (if model.is_leader() { Asks::Leads } else { Asks::NotLeader }, Thing::Server(server)),
        (Asks::VotedNo, Thing::Server(server)),
        (Asks::Lags, Thing::Server(server)),
        (Asks::NotCommitted, Thing::Entry { server, index: last }),
        (Asks::Gone, Thing::Entry { server, index: last.next() }),
    ];

    let truth = [shadow.decided_since(RecordId(0)), shadow.present()].concat();
    for (asks, about) in questions {
        // A question has no answer if it assumes something false.
        let Ok(explanation) = why(timeline, Question { asks, about }) else { continue };
        for cause in &explanation.causes {
            confirmed.check("why", &cause.words, &truth);
        }
    }
}
