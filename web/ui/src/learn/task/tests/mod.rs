//! Compares what a task says with what the learner has really done.

mod learner;
mod plain;

use raftarium_kit::{Part, Random, test_in_two_parts};

use self::learner::Move::{Crashed, First, Last, Leader, Line, Link, Press, Server, Wait};
use self::learner::{FIRST_CHALLENGE, Learner, Move};
use crate::tasks::Control;

const WRITE: Move = Press(Control::Write);
const HEAL: Move = Press(Control::Heal);
/// A write is over after this time.
const MOMENT: Move = Wait(120);
/// An election is over after this time.
const WHILE: Move = Wait(900);

/// The moves of each task's hints. They fit any healthy cluster.
const SOLUTIONS: [&[Move]; 20] = [
    &[WRITE, MOMENT],
    &[First, Last, WRITE, MOMENT],
    &[Leader, WHILE],
    &[Last, WRITE, MOMENT, HEAL, MOMENT],
    &[Last, WRITE, MOMENT, Press(Control::RestartAsCandidate), MOMENT],
    &[Leader, WHILE, HEAL, MOMENT, WRITE, MOMENT],
    &[Last, Last, Last, WRITE, MOMENT, Leader, Crashed, Crashed, WHILE],
    &[WRITE, MOMENT, Server(1), Server(2), Server(3), Server(4), Server(5), HEAL, WHILE],
    &[WRITE, MOMENT, Press(Control::Read), MOMENT],
    &[Press(Control::RemoveFollower), WRITE, MOMENT],
    &[Last, WHILE, HEAL, WHILE],
    &[Last, Last, WRITE, MOMENT, HEAL, MOMENT, First, First, WRITE, MOMENT],
    &[First, Last, WHILE],
    &[Leader, WRITE, WHILE, HEAL, MOMENT, WRITE, MOMENT],
    &[Last, WRITE, MOMENT, Leader, WHILE, HEAL, MOMENT],
    &[Server(1), Server(2), Server(3), MOMENT, HEAL, WHILE, WRITE, MOMENT],
    &[Leader, WHILE, Crashed, MOMENT, Leader, WHILE],
    &[Last, Last, Last, WRITE, MOMENT],
    &[Server(4), MOMENT],
    &[Leader, WHILE],
];

/// Returns a learner after random moves. Blind moves rarely solve a long task, so most learners mix them with the moves
/// of the solution, of which they forget some.
fn after_random_moves(number: usize, seed: u64) -> (Learner, Vec<Move>) {
    let (mut learner, mut random) = (Learner::open(number), Random::new(seed));
    let blindness = [100, 50, 20][seed as usize % 3];
    let mut solution = SOLUTIONS[number].iter().cycle();

    let mut moves = Vec::new();
    for _ in 0..20 {
        if random.one_in(12) {
            solution.next();
        }
        let is_blind = random.percent(blindness);
        let next = if is_blind { learner.random_move(&mut random) } else { *solution.next().expect("a cycle") };
        let next = [next, Wait(random.choose(&[0, 0, 10, 30, 100]))];
        learner.play(&next);
        moves.extend(next);
    }
    (learner, moves)
}

fn done_never_appears_without_the_goal(part: Part) {
    let mut faults = Vec::new();
    for (number, solution) in SOLUTIONS.into_iter().enumerate() {
        let mut solved = 0;
        for seed in part.seeds(0..120, 12) {
            let (mut learner, moves) = after_random_moves(number, seed);
            solved += u32::from(learner.task().is_done());

            // Every other learner shows that no detour spoils a task.
            // An unlucky election can cost an attempt. The challenges have no Heal.
            if number < FIRST_CHALLENGE && seed.is_multiple_of(2) {
                for _ in 0..3 {
                    learner.play(&[&[HEAL, WHILE], solution].concat());
                }
                if !learner.task().is_done() {
                    faults.push(format!("task {number}, seed {seed}: the solution fails after {moves:?}"));
                }
            }
            if learner.task().is_done() && !plain::is_met(number, &learner) {
                faults.push(format!("task {number}, seed {seed}: done without its goal, after {moves:?}"));
            }
        }
        if solved == 0 {
            faults.push(format!("task {number}: no random moves solve it"));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
test_in_two_parts!(done_never_appears_without_the_goal);

#[test]
fn another_order_or_another_fault_solves_a_task_too() {
    let cases: [(usize, &[Move]); 10] = [
        (1, &[Last, Last, Last, WRITE, MOMENT, Crashed, MOMENT]),
        (2, &[Link(1, 2), WHILE]),
        (3, &[WRITE, Wait(10), Last, MOMENT, Crashed, MOMENT]),
        (3, &[Last, Last, Last, WRITE, MOMENT, HEAL, MOMENT]),
        (4, &[Line(5, 1), WRITE, WHILE, HEAL, WHILE]),
        (6, &[Line(1, 2), WRITE, Wait(40), Server(1), Server(5), HEAL, Server(1), Server(5), WHILE]),
        (10, &[Link(1, 3), WHILE]),
        (11, &[Server(4), Server(5), WRITE, MOMENT, Server(4), MOMENT, Server(3), WRITE, MOMENT]),
        (14, &[Line(5, 1), WRITE, WHILE, HEAL, WHILE, WHILE]),
        (17, &[Server(1), Server(2), Server(3), Server(4), WRITE, MOMENT, Server(1), WRITE, WHILE]),
    ];
    let fails = |(number, moves): &&(usize, &[Move])| {
        let mut learner = Learner::open(*number);
        learner.play(moves);
        !learner.task().is_done() || !plain::is_met(*number, &learner)
    };
    let failed = Vec::from_iter(cases.iter().filter(fails));
    assert!(failed.is_empty(), "{failed:?}");
}

#[test]
fn an_attempt_that_misses_the_goal_says_why_and_leads_to_the_right_hint() {
    let same_pair = [Server(4), Server(5), WRITE, MOMENT, HEAL, MOMENT, Server(4), Server(5), WRITE, MOMENT];
    let old_leader_repairs = [Server(5), WRITE, MOMENT, Server(5), MOMENT];

    // The task, the moves, the step after them, and a part of the reason.
    let cases: [(usize, &[Move], usize, &str); 19] = [
        (1, &[Last, WRITE, MOMENT], 1, "more than three"),
        (1, &[Last, Last, Last, WRITE, MOMENT], 2, "needs three"),
        (1, &[Last, Last, Last, WRITE, MOMENT, HEAL, MOMENT], 1, "more than three"),
        (2, &[Line(1, 1), Wait(20), HEAL, WHILE], 1, "heartbeats"),
        (3, &[Last, MOMENT, Crashed, WRITE, MOMENT], 2, "Every server"),
        (4, &old_leader_repairs, 1, "caught up"),
        (5, &[Leader, Wait(20), HEAL, WHILE], 1, "only one leader"),
        (6, &[Last, Last, Last, WRITE, MOMENT, HEAL, MOMENT], 1, "majority has stored"),
        (6, &[Last, Last, Last, WRITE, MOMENT, Leader, Server(2), Crashed, Crashed, Crashed, WHILE], 1, "lacked it"),
        (7, &[Server(1), Server(2), Server(3), Server(4), Server(5), MOMENT], 1, "No write"),
        (9, &[WRITE, MOMENT], 1, "five members"),
        (10, &[Leader, WHILE], 1, "Press Heal"),
        (10, &[Server(4), Server(5), WHILE, HEAL, WHILE], 1, "doesn't count"),
        (11, &same_pair, 2, "same pair"),
        (12, &[Last, MOMENT], 1, "no rival"),
        (13, &[Leader, WRITE, Wait(20), HEAL, MOMENT], 1, "have stored"),
        (13, &[Line(1, 2), WRITE, Wait(30)], 1, "A follower would"),
        (14, &old_leader_repairs, 1, "same leader"),
        (17, &[Server(1), Server(2), Server(3), Server(4), Server(5), WRITE, WHILE], 1, "fewer_crashes"),
    ];
    let mut faults = Vec::new();
    for (number, moves, step, reason) in cases {
        let mut learner = Learner::open(number);
        learner.play(moves);
        let task = learner.task();
        if task.position().0 != step || !task.setback().is_some_and(|says| says.contains(reason)) {
            faults.push(format!("{moves:?}: {task:?}"));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_reload_remembers_which_pair_was_down() {
    let mut learner = Learner::open(11);
    learner.play(&[Server(4), Server(5), WRITE, MOMENT, HEAL, MOMENT]);
    learner.reload();

    learner.play(&[Server(4), Server(5), WRITE, MOMENT]);
    assert!(!learner.task().is_done());
    learner.play(&[HEAL, MOMENT, Server(2), Server(3), WRITE, MOMENT]);
    assert!(learner.task().is_done());
}
