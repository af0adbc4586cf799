//! The moves inside a step, against a small model of Figure 2.

use std::fmt::Write;

use raftarium_kit::Random;
use raftarium_sim::story::repair::Found;
use raftarium_sim::whiteboard::moves::Move;
use raftarium_sim::whiteboard::{EXAMPLES, Outcome, Role, State, Whiteboard, read};

use super::{Terms, logs, random_logs, text, whiteboard};

const FIGURE_7: &str = "L: 1 1 1 4 4 5 5 6 6 6\nA: 1 1 1 4 4 5 5 6 6\nB: 1 1 1 4\nC: 1 1 1 4 4 5 5 6 6 6 6\n\
                        D: 1 1 1 4 4 5 5 6 6 6 7 7\nE: 1 1 1 4 4 4 4\nF: 1 1 1 2 2 2 3 3 3 3 3\n";

/// The index of each entry that a follower has checked, and whether it had that entry.
type Checks = Vec<(u64, bool)>;

fn checks(moves: &[Move], follower: usize) -> Checks {
    let marks = moves.iter().map(|shown| &shown.marks[follower]).filter(|marks| marks.leader.is_some());
    marks.filter_map(|marks| marks.check).map(|check| (check.index.0, check.found == Found::Equal)).collect()
}

fn terms(state: &State) -> Terms {
    state.log.iter().map(|cell| cell.term.0).collect()
}

/// Plays AppendEntries as in Figure 2, until the follower has the leader's log.
fn replicate(leader: &Terms, follower: &mut Terms, next: &mut usize) -> Checks {
    let mut checks = Vec::new();
    loop {
        let prev = *next - 1;
        let is_equal = prev == 0 || follower.get(prev - 1) == Some(&leader[prev - 1]);
        checks.push((prev as u64, is_equal));
        if is_equal {
            break;
        }
        *next -= 1;
    }

    if !follower.starts_with(leader) {
        follower.clone_from(leader);
    }
    *next = leader.len() + 1;
    checks
}

#[test]
fn a_replication_shows_exactly_the_checks_of_figure_2() {
    let (mut rejections, mut repeated) = (0, 0);
    for seed in 0..150 {
        let mut random = Random::new(seed);
        let mut model = random_logs(&mut random, 5, 5, 8);
        let leader = random.index(5);
        let mut board = format!("{}S{} wins term 9\n", text(&model, ""), leader + 1);
        if whiteboard(&board).answer().steps[0].outcome != Outcome::Played {
            continue;
        }

        let mut next = [model[leader].len() + 1; 5];
        let mut served = Vec::new();
        for _ in 0..4 {
            for _ in 0..random.index(3) {
                _ = writeln!(board, "S{} appends an entry", leader + 1);
                model[leader].push(9);
            }
            let followers = Vec::from_iter((0..5).filter(|server| *server != leader && random.percent(50)));
            if followers.is_empty() {
                continue;
            }
            let names = Vec::from_iter(followers.iter().map(|follower| format!("S{}", follower + 1)));
            _ = writeln!(board, "S{} replicates to {}", leader + 1, names.join(" "));

            let played = whiteboard(&board);
            let (moves, own) = (played.moves(), model[leader].clone());
            for &follower in &followers {
                let mut expected = replicate(&own, &mut model[follower], &mut next[follower]);
                let mut shown = checks(&moves, follower);
                rejections += expected.len() - 1;
                repeated += usize::from(served.contains(&follower));

                // A first request without a previous entry needs no move of its own.
                for checks in [&mut expected, &mut shown] {
                    checks.retain(|check| check.0 > 0);
                }
                assert_eq!(shown, expected, "S{}\n{board}", follower + 1);
                let pin = moves.last().and_then(|last| last.marks[follower].pin);
                assert_eq!(pin.map(|pin| pin.next.0), Some(next[follower] as u64), "{board}");
            }
            served.extend(followers);

            let states = Move::states(played.previous_states().expect("a step"), &moves);
            assert_eq!(Vec::from_iter(states.iter().map(terms)), model, "{board}");
            assert_eq!(logs(&played.answer()), model, "{board}");
        }
    }
    assert!(rejections > 200 && repeated > 100, "{rejections} rejections, {repeated} repeated replications");
}

#[test]
fn a_repair_deletes_in_one_move_and_appends_in_the_next() {
    let text = "S1: 1 1 1 4 4 5 5 6 6 6 leader term 7\nS2: 1 1 1 4\nS3: 1 1 1 2 2 2 3 3 3 3 3\nS1 replicates to S3";
    let played = whiteboard(text);
    let (moves, before) = (played.moves(), played.previous_states().expect("a step"));
    assert_eq!(checks(&moves, 2), Vec::from_iter((3..=10).rev().map(|index| (index, index == 3))));

    let lengths = (1..=moves.len()).map(|shown| Move::states(before, &moves[..shown])[2].log.len());
    assert_eq!(Vec::from_iter(lengths), [11, 11, 11, 11, 11, 11, 11, 11, 11, 3, 10, 10]);
}

#[test]
fn a_commit_is_told_also_if_the_leader_does_not_know_it() {
    let text = "S1: 1 2 2 leader\nS2: 1 2 2\nS3: 1 2\nS4: 1\nS5: 1\nS1 replicates to S3";
    let whiteboard = whiteboard(text);
    assert_eq!(whiteboard.answer().servers[0].state.commit.0, 0);

    let last = whiteboard.moves().pop().expect("a move").sentence;
    assert!(last.contains("entry 3 of S1’s own term, so it is committed"), "{last}");
}

#[test]
fn an_election_shows_each_answer_also_if_it_is_impossible() {
    let (yes, no) = (Some(true), Some(false));
    let cases = [
        ("L wins", [yes, yes, yes, no, no, yes, yes]),
        ("L crashes\nA wins", [None, yes, yes, no, no, yes, yes]),
        ("L wins with A B E", [yes, yes, yes, no, no, yes, None]),
        ("partition A\nB wins", [no, None, yes, no, no, no, yes]),
    ];
    for (steps, expected) in cases {
        let moves = whiteboard(&format!("{FIGURE_7}{steps}")).moves();
        let last = moves.last().expect("an election has moves");
        assert_eq!(Vec::from_iter(last.marks.iter().map(|marks| marks.grants_vote)), expected, "{steps}");
        assert!(last.marks.iter().all(|marks| marks.remark.is_some()), "{steps}");
    }
}

#[test]
fn only_the_end_of_a_step_lacks_a_sentence() {
    let mut count = 0;
    for example in EXAMPLES {
        let board = read(example.text).expect("a board");
        for step in 0..=board.lines.len() {
            let moves = Whiteboard::at(board.clone(), step).moves();
            assert!(moves.iter().rev().skip(1).all(|shown| shown.sentence.ends_with('.')), "{} {step}", example.name);
            count += moves.len();
        }
    }
    assert!(count > 50, "{count} moves");
}

#[test]
fn the_moves_of_any_step_lead_to_its_logs() {
    const RULES: [&str; 5] =
        ["", "", "without the consistency check", "without keeping matching entries", "voters compare: length"];
    const STEPS: [&str; 16] = [
        "A wins",
        "A wins",
        "L appends x=1",
        "L appends 2 entries",
        "L proposes y=1",
        "L replicates to A",
        "L replicates to A with pipelining",
        "L replicates to all",
        "L replicates to all up to 2",
        "L takes a snapshot",
        "L adds S4",
        "A times out",
        "A stops saving",
        "A loses its disk",
        "deliver all",
        "deliver L -> A",
    ];

    let mut deletions = 0;
    for seed in 0..60 {
        let mut random = Random::new(seed);
        let mut board = format!("{}{}\n", text(&random_logs(&mut random, 3, 4, 6), ""), random.choose(&RULES));
        let mut leader = "S1".to_owned();
        for _ in 0..16 {
            let anyone = format!("S{}", 1 + random.index(3));
            let longer = format!("{board}{}\n", random.choose(&STEPS).replace('L', &leader).replace('A', &anyone));
            let played = whiteboard(&longer);
            let (moves, answer) = (played.moves(), played.answer());
            if answer.steps.last().is_none_or(|step| step.outcome != Outcome::Played) {
                continue;
            }

            if moves.len() > 1 {
                let states = Move::states(played.previous_states().expect("a step"), &moves);
                assert_eq!(Vec::from_iter(states.iter().map(terms)), logs(&answer), "{longer}");
            }
            deletions += moves.iter().flat_map(|shown| &shown.marks).filter(|it| it.deleted_from.is_some()).count();
            if let Some(server) = answer.servers.iter().find(|server| server.state.role == Role::Leader) {
                leader.clone_from(&server.name);
            }
            board = longer;
        }
    }
    assert!(deletions > 10, "{deletions} deletions");
}
