//! Each promised run is played on the core, and ends as promised.

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_sim::Timeline;
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::{Answer, EXAMPLES, EntryAnswer, Outcome, Role, Whiteboard, read};

use super::{check_history, logs, played, random_logs, text, whiteboard};

fn find<'a>(answer: &'a Answer, entry: &EntryAnswer) -> Option<&'a EntryAnswer> {
    answer.entries.iter().find(|other| (other.index, other.term) == (entry.index, entry.term))
}

/// Plays each proof of a board whose steps are all possible.
pub(super) fn check_promises(board: &str) {
    let answer = played(board);
    let mut tried = Vec::new();
    let mut after = |steps: &Vec<String>| {
        let place = tried.iter().position(|(known, _)| known == steps).unwrap_or_else(|| {
            tried.push((steps.clone(), played(&format!("{board}\n{}", steps.join("\n")))));
            tried.len() - 1
        });
        tried[place].1.clone()
    };

    for entry in &answer.entries {
        assert_eq!(entry.fate == Fate::Open, !entry.lost_by.is_empty(), "{entry:?}\n{board}");
        let can_commit = matches!(entry.fate, Fate::Open | Fate::Safe) && !entry.committed;
        assert_eq!(can_commit, !entry.committed_by.is_empty(), "{entry:?}\n{board}");

        assert!(entry.lost_by.is_empty() || find(&after(&entry.lost_by), entry).is_none(), "{entry:?}\n{board}");
        assert!(
            !can_commit || find(&after(&entry.committed_by), entry).is_some_and(|it| it.committed),
            "{entry:?}\n{board}"
        );
    }

    let can_play = answer.entries.iter().all(|entry| entry.fate != Fate::Unknown) && answer.possible == Some(true);
    for (place, server) in answer.servers.iter().enumerate() {
        let is_promised =
            !server.elected_by.is_empty() || can_play && server.can_win == Some(true) && !answer.entries.is_empty();
        if is_promised {
            let elected = after(&server.elected_by);
            assert_eq!(elected.servers[place].state.role, Role::Leader, "{server:?}\n{board}");
            assert_eq!(logs(&elected)[place], logs(&answer)[place], "{server:?}\n{board}");
        }
    }
}

fn random_board(random: &mut Random) -> String {
    let (servers, terms) = (random.choose(&[1, 2, 3, 3, 4, 5, 5, 7]), random.choose(&[2, 4, 7]));
    let fact = |random: &mut Random| match random.below(12) {
        0 => "down".into(),
        1 => "leader".into(),
        2 => format!("currentTerm {}", terms + random.below(3)),
        3 => format!("leader, currentTerm {}", 1 + random.below(terms + 1)),
        4 => format!("voted for S{}", 1 + random.index(servers)),
        _ => String::new(),
    };
    let logs = random_logs(random, servers, terms, 5);
    let row = |(row, log): (&str, &Vec<u64>)| {
        let commit = if random.one_in(8) { format!(", commit {}", random.index(log.len() + 1)) } else { String::new() };
        format!("{row} {}{commit}\n", fact(random))
    };
    text(&logs, "").lines().zip(&logs).map(row).collect()
}

fn random_step(random: &mut Random, answer: &Answer) -> String {
    let name = |random: &mut Random| random.choose(&answer.servers).name;
    let leaders = Vec::from_iter(answer.servers.iter().filter(|server| server.state.role == Role::Leader));
    let leader = random.pick(&leaders).map_or_else(|| name(random), |leader| leader.name.clone());

    match (random.below(14), random.pick(&answer.messages)) {
        (0..=4, Some(message)) => {
            format!("{} {}", random.choose(&["deliver", "deliver", "deliver", "drop", "copy", "delay"]), message.words)
        }
        (5, _) => {
            format!("{} {}", name(random), random.choose(&["crashes", "restarts", "times out", "takes a snapshot"]))
        }
        (6, _) => format!("{leader} {}", random.choose(&["appends 2 entries", "sends heartbeats"])),
        (7 | 8, _) => format!("{leader} proposes y=1"),
        (9, _) => format!("{leader} replicates to {} up to {}", name(random), 1 + random.below(4)),
        (10, _) => format!("{leader} replicates to {}", name(random)),
        _ => format!("{} wins with {} {}", name(random), name(random), name(random)),
    }
}

fn the_runs_of_random_boards_end_as_promised(part: Part) {
    for seed in part.seeds(0..800, 60) {
        let board = random_board(&mut Random::new(seed));
        check_history(&board);
        check_promises(&board);

        // The run begins with the stated facts.
        let (stated, answer) = (read(&board).expect("a board").elections(), played(&board));
        for (stated, server) in stated.iter().zip(&answer.servers) {
            let terms = |server: &raftarium_sim::whiteboard::ServerAnswer| {
                Vec::from_iter(server.state.log.iter().map(|cell| cell.term))
            };
            assert_eq!(
                (terms(stated), stated.state.role),
                (terms(server), server.state.role),
                "RAFTARIUM_SEEDS={seed}\n{board}"
            );
        }
    }
}
test_in_two_parts!(the_runs_of_random_boards_end_as_promised);

fn random_steps_keep_each_answer(part: Part) {
    for seed in part.seeds(0..200, 3) {
        let mut random = Random::new(seed);
        let mut board = random_board(&mut random);
        let mut answer = played(&board);
        let mut earlier: Vec<EntryAnswer> = Vec::new();

        for _ in 0..if answer.possible == Some(true) { 30 } else { 0 } {
            let longer = format!("{board}\n{}", random_step(&mut random, &answer));
            let next = whiteboard(&longer).answer();
            if next.steps.last().is_some_and(|step| step.outcome == Outcome::Played) {
                super::assert_played(&next, &longer);
                earlier.extend(answer.entries);
                (answer, board) = (next, longer);
            }

            for entry in &earlier {
                let now = find(&answer, entry);
                assert!(
                    entry.fate != Fate::Safe || now.is_some_and(|now| now.fate == Fate::Safe),
                    "{entry:?}\n{now:?}\n{board}"
                );
                assert!(
                    entry.fate != Fate::Doomed || now.is_none_or(|now| now.fate == Fate::Doomed),
                    "{entry:?}\n{now:?}\n{board}"
                );
            }
        }
        check_promises(&board);
    }
}
test_in_two_parts!(random_steps_keep_each_answer);

#[test]
fn a_loser_can_win_after_other_leaders() {
    let board = "S1: 1 3\nS2: 2 4\nS3: 2 4\nS4: 1 1\nS5: 1 3";
    let answer = played(board);

    assert_eq!(answer.can_win, ["S1", "S2", "S3", "S5"]);
    assert_eq!(
        answer.servers[3].elected_by,
        ["S1 wins with S4 S5", "S1 replicates to S2 S3 up to 1", "S4 wins with S2 S3"]
    );
    check_promises(board);
}

#[test]
fn a_deposed_leader_can_make_an_entry_open() {
    let logs = "S1: 1 2 term 4\nS2: 1 2 term 4\nS3: 1 2 term 4\nS4: 1 term 3\nS5: 1 term 3";
    let fate = |board: &str| played(board).entries[1].fate;

    assert_eq!([fate(logs), fate(&format!("{logs}, leader"))], [Fate::Safe, Fate::Open]);
    check_promises(&format!("{logs}, leader"));
}

#[test]
fn each_example_is_an_ordinary_run_and_can_go_on() {
    for example in EXAMPLES {
        let board = whiteboard(example.text);
        let answer = board.answer();
        let terms = |timeline: &Timeline| {
            let view = timeline.view();
            Vec::from_iter(
                view.servers
                    .iter()
                    .map(|server| server.log.last().map_or(server.base, |last| last.id).index.0 as usize),
            )
        };

        check_history(example.text);
        let scenario = board.to_scenario().expect("a run");
        let timeline = scenario.play().unwrap_or_else(|failure| panic!("{}: {failure:?}", example.name)).timeline;
        assert_eq!(terms(&timeline), Vec::from_iter(logs(&answer).iter().map(Vec::len)), "{}", example.name);
        assert_eq!(scenario.steps.iter().filter(|step| step.say.is_some()).count(), answer.step + 1);

        let shared = board.let_it_run().expect("a run");
        let mut timeline = Timeline::replay(shared.run).expect("a valid run");
        timeline.seek(shared.at.expect("a moment") + core::time::Duration::from_secs(3));
        assert!(timeline.world().leader().is_some() && timeline.world().violations().is_empty(), "{}", example.name);
    }
}

#[test]
fn an_earlier_step_has_its_own_answers() {
    let figure = EXAMPLES.iter().find(|example| example.name == "figure-8").expect("an example").text;
    let at = |step| Whiteboard::at(read(figure).expect("a board"), step).answer();

    assert_eq!(logs(&at(11)), [vec![1, 2, 4], vec![1, 2], vec![1, 2], vec![1], vec![1, 3]]);
    assert_eq!((at(11).step, at(99).step, at(0).steps.len()), (11, 16, 16));
    assert_eq!(logs(&at(99)), vec![vec![1, 3]; 5]);
}

#[test]
fn nine_servers_with_thirty_entries_get_all_answers() {
    let mut found = 0;
    for seed in 0..6 {
        let board = text(&random_logs(&mut Random::new(seed), 9, 12, 30), "");
        let answer = played(&board);
        assert!(answer.entries.iter().all(|entry| entry.fate != Fate::Unknown));
        found += usize::from(answer.possible.is_some());
        check_history(&board);
    }
    assert_eq!(found, 6);
}
