//! Stories with partitions, reads, members and stalled disks.

use core::time::Duration;

use raftarium_kit::Random;
use raftarium_sim::Timeline;
use raftarium_sim::whiteboard::{Answer, Form, Outcome, Role, Subject, changes};

use super::proofs::check_promises;
use super::{logs, played, whiteboard};

/// S1 leads, and has committed x=1.
const LED: &str = "3 servers\nS1 wins\nS1 appends x=1\nS1 replicates to all";

fn after(steps: &str) -> String {
    format!("{LED}\n{}", steps.replace("; ", "\n"))
}

pub(super) fn last_words(answer: &Answer) -> String {
    answer.steps.last().expect("a step").sentences.join(" ")
}

fn commit_of_s1(steps: &str) -> u64 {
    played(&after(steps)).servers[0].state.commit.0
}

#[test]
fn a_partitioned_leader_commits_nothing_until_the_partition_heals() {
    let steps = "partition S1; S1 appends x=2; S1 replicates to all";
    let answer = played(&after(steps));

    assert_eq!(logs(&answer), [vec![1, 1], vec![1], vec![1]]);
    assert_eq!(Vec::from_iter(answer.servers.iter().map(|server| server.state.group)), [Some(0), Some(1), Some(1)]);
    assert_eq!([commit_of_s1(steps), commit_of_s1(&format!("{steps}; heal; S1 replicates to all"))], [1, 2]);
    check_promises(&after(steps));
}

#[test]
fn a_partition_loses_waiting_messages_and_lasts_in_the_lab() {
    let board = whiteboard(&after("S1 proposes x=2; partition S1 S2 | S3"));
    assert_eq!(Vec::from_iter(board.answer().messages.into_iter().map(|message| message.to)), ["S2"]);

    let shared = board.let_it_run().expect("a run");
    let mut timeline = Timeline::replay(shared.run).expect("a valid run");
    timeline.seek(shared.at.expect("a moment") + Duration::from_secs(1));
    assert_eq!(Vec::from_iter(timeline.view().servers.iter().map(|server| server.log.len())), [2, 2, 1]);
}

#[test]
fn a_read_gets_its_value_or_the_reason_why_not() {
    let cases = [
        ("S1 reads", "x is 1"),
        ("S2 reads x", "x is 1"),
        ("S1 reads y", "y has no value"),
        ("S1 appends x=2; S1 reads", "x is 1"),
        ("partition S1; S1 reads", "1 of the 2 confirmations"),
        ("partition S1; S2 reads", "gets no reply"),
        ("S2 wins; S2 reads", "no entry of its own term"),
        ("S2 wins with S3; S1 reads", "S1 no longer leads"),
        ("S2 restarts; S2 reads", "knows no leader"),
        ("S1 appends x=2; S1 replicates to S2; S3 reads", "not yet applied"),
    ];
    for (steps, words) in cases {
        let answer = played(&after(steps));
        assert!(last_words(&answer).contains(words), "{steps}: {}", last_words(&answer));
        assert_eq!(logs(&answer)[2], [1], "a read sends no entries");
    }
}

#[test]
fn an_added_server_counts_at_once_and_can_lead() {
    assert_eq!(commit_of_s1("S1 adds S4; S1 replicates to S2"), 1);
    assert_eq!(commit_of_s1("S1 adds S4; S1 replicates to S2 S4"), 2);
    assert_eq!(commit_of_s1("partition S3; S1 adds S4; S1 replicates to all"), 2);

    let answer = played(&after("S1 adds S4; S1 replicates to all; S4 wins"));
    assert_eq!(answer.servers[3].state.role, Role::Leader);
    assert_eq!(answer.servers[3].state.log[1].command, "+S4");
}

#[test]
fn a_removed_leader_does_not_count_itself_and_steps_down() {
    assert_eq!(commit_of_s1("S1 removes S1; S1 replicates to S2"), 1);

    let state = played(&after("S1 removes S1; S1 replicates to all")).servers.remove(0).state;
    assert_eq!((state.role, state.is_outside, state.commit.0), (Role::Follower, true, 2));
}

#[test]
fn a_stalled_follower_acknowledges_nothing_and_loses_the_entry_in_a_crash() {
    let steps = "S2 stops saving; S1 appends x=2; S1 replicates to S2";
    assert_eq!([commit_of_s1(steps), commit_of_s1(&format!("{steps}; S2 saves; deliver all"))], [1, 2]);

    let answer = played(&after(&format!("{steps}; S2 restarts")));
    assert_eq!(logs(&answer)[1], [1]);
    assert!(!answer.servers[1].state.is_stalled && last_words(&answer).contains("had not saved: entry 2"));
}

#[test]
fn an_impossible_step_names_its_obstacle() {
    let cases = [
        ("partition S3; S3 wins", "the partition separates S3 from S1"),
        ("partition S3; S1 replicates to S3", "The partition separates S1 from S3"),
        ("partition S1 S2 S3", "needs two sides"),
        ("S1 adds S2", "is a member already"),
        ("S1 adds S4; S1 adds S5", "one at a time"),
        ("S1 adds S4; S4 wins", "hasn't got the entry"),
        ("S2 wins; S2 removes S3", "an entry of its own term 2"),
        ("S1 removes S3; S1 replicates to all; S2 wins with S3", "S3 is not among the members"),
        ("S3 stops saving; S2 wins with S3", "S3 waits until its disk"),
    ];
    for (steps, words) in cases {
        let answer = whiteboard(&after(steps)).answer();
        assert_eq!(answer.steps.last().map(|step| step.outcome), Some(Outcome::Impossible), "{steps}");
        assert!(last_words(&answer).contains(words), "{steps}: {}", last_words(&answer));
    }
}

fn random_step(random: &mut Random, answer: &Answer) -> String {
    let any = random.choose(&answer.servers).name;
    let leaders = Vec::from_iter(answer.servers.iter().filter(|server| server.state.role == Role::Leader));
    let leader = random.pick(&leaders).map_or(&any, |leader| &leader.name);

    match random.below(12) {
        0 => format!("partition {any}"),
        1 => random.choose(&["heal", "deliver all"]).into(),
        2 | 3 => format!("{any} wins"),
        4 | 5 => format!("{any} {}", random.choose(&["reads", "restarts", "stops saving", "saves", "times out"])),
        6 => format!("{leader} {}", random.choose(&["adds S4", "removes S1", "removes S2"])),
        7 | 8 => format!("{leader} {} x={}", random.choose(&["appends", "proposes"]), answer.step),
        9 => format!("{leader} replicates to {any}"),
        _ => format!("{leader} replicates to all"),
    }
}

#[test]
#[ignore = "slow"]
fn random_stories_end_under_each_changed_rule_and_break_nothing_without_one() {
    for seed in raftarium_kit::seeds(0..20) {
        let mut random = Random::new(seed);
        let change = changes::all_omissions().nth(seed as usize % 20).map_or("", |omission| omission.line);
        let mut board = format!("{change}\n{LED}");
        let mut answer = whiteboard(&board).answer();

        for _ in 0..25 {
            let longer = format!("{board}\n{}", random_step(&mut random, &answer));
            let next = whiteboard(&longer).answer();
            assert!(!last_words(&next).contains("actions"), "an exchange never ends:\n{longer}");
            if next.step == next.steps.len() {
                (board, answer) = (longer, next);
            }
        }
        let broken = whiteboard(&board).to_scenario().expect("a run").broken;
        assert!(broken.is_empty() || !change.is_empty(), "{broken:?}\n{board}");
    }
}

#[test]
fn a_follower_appends_only_the_entries_after_a_snapshot() {
    let told = |steps: &str| {
        let text = format!("S1: 1 1 1 leader commit 3\nS2: 1 1 1\nS3: 1\nS1 takes a snapshot\n{steps}");
        whiteboard(&text).write(Subject::All, Form::Plain)
    };

    let alone = told("S1 replicates to S3");
    assert!(alone.contains("S3 replaces its log") && !alone.contains("S3 appends"), "{alone}");
    let with_more = told("S1 appends x\nS1 replicates to S3");
    assert!(with_more.contains("S3 appends entry 4"), "{with_more}");
}
