//! Plays the task of each lesson, as its hints say.

use std::rc::Rc;

use raftarium_sim::core::{Change, NodeId, Transition};
use raftarium_sim::{ClientId, Command, Op, ReadBy};

use super::*;
use crate::fixture::{after, request, start};
use crate::progress::Progress;
use crate::state::PlaceAction;

/// Commands, and the simulated milliseconds for which the learner then watches.
type Move = (Vec<Command>, u64);

/// A task with the moves that solve it.
struct Solution {
    lesson: u32,
    /// The stored progress of the learner.
    progress: &'static str,
    moves: Vec<Move>,
}

fn write(client: u32) -> Command {
    request(ClientId(client), Op::Put { key: "mine".into(), value: client.to_string() })
}

fn crash(ids: &[u64]) -> Vec<Command> {
    ids.iter().map(|id| Command::Crash { server: NodeId(*id) }).collect()
}

fn restart(ids: &[u64]) -> Vec<Command> {
    ids.iter().map(|id| Command::Restart { server: NodeId(*id) }).collect()
}

fn solutions() -> Vec<Solution> {
    let [one, two, five] = [1, 2, 5].map(NodeId);
    let cut = |server| vec![Command::Isolate { server }];
    let (put, heal) = (|| vec![write(1)], || vec![Command::HealAll]);
    let read = request(ClientId(1), Op::Read { key: "mine".into(), by: ReadBy::Index });
    let remove = Command::ChangeMembership { server: one, changes: vec![Change::Remove(two)], how: Transition::Auto };

    let usual = [
        vec![crash(&[4, 5]), put()],
        vec![crash(&[1])],
        vec![crash(&[2]), put(), restart(&[2])],
        vec![crash(&[5]), put(), [restart(&[5]), vec![Command::TimeOut { server: five }]].concat()],
        vec![cut(one), heal()],
        vec![crash(&[3, 4, 5]), put(), crash(&[1]), restart(&[3, 4])],
        vec![put(), crash(&[1, 2, 3, 4, 5]), restart(&[2, 3, 4])],
        vec![put(), vec![read]],
        vec![vec![remove], put()],
        vec![cut(two), heal()],
    ];
    let after_tour = [
        (
            1,
            vec![(crash(&[4, 5]), 100), (put(), 500), ([restart(&[4, 5]), crash(&[2, 3])].concat(), 500), (put(), 500)],
        ),
        (2, vec![([two, five].map(|server| Command::TimeOut { server }).into(), 1_500)]),
        (3, vec![(cut(one), 20), (put(), 1_000), (heal(), 500), (vec![write(2)], 1_000)]),
        (4, vec![(crash(&[5]), 100), (put(), 500), (crash(&[1]), 1_500), (restart(&[1, 5]), 1_000)]),
        (5, vec![([cut(one), cut(two), cut(five)].concat(), 100), (heal(), 1_500), (put(), 1_000)]),
    ];

    let unhurried = |moves: Vec<Vec<Command>>| moves.into_iter().map(|commands| (commands, 1_000)).collect();
    let usual = (1..).zip(usual).map(|(lesson, moves)| Solution { lesson, progress: "", moves: unhurried(moves) });
    usual.chain(after_tour.map(|(lesson, moves)| Solution { lesson, progress: "tour", moves })).collect()
}

fn open(lesson: u32, progress: &str) -> Rc<State> {
    let mut state = State::clone(&*start());
    state.visitor.progress = Rc::new(Progress::read(progress));
    after(Rc::new(state), [PlaceAction::GoTo(Station::Task(lesson)).into()])
}

/// Carries out the commands, and lets time pass in small steps.
fn play(state: Rc<State>, (commands, millis): &Move) -> Rc<State> {
    let mut state = State::clone(&after(state, commands.iter().map(|command| RunAction::Do(command.clone()).into())));
    for _ in 0..millis / 10 {
        state.go_on(std::time::Duration::from_millis(10));
        state.follow_task();
    }
    Rc::new(state)
}

fn task(state: &State) -> Task {
    state.place.task().expect("a task")
}

#[test]
fn each_task_ends_after_its_steps_and_not_before() {
    for Solution { lesson, progress, moves } in solutions() {
        let mut state = play(open(lesson, progress), &(Vec::new(), 500));
        assert_eq!((task(&state).lesson(), task(&state).position().0), (Some(lesson), 1));
        assert_eq!(state.run.view.servers[0].log.is_empty(), lesson < NO_OP_LESSON, "the no-op of task {lesson}");

        for next in &moves {
            assert!(!task(&state).is_done() && !state.visitor.progress.has_task(lesson), "task {lesson} {progress}");
            state = play(state, next);
        }
        assert!(task(&state).is_done(), "task {lesson} {progress}: {:?}", task(&state));
        assert!(Progress::read(&state.visitor.progress.to_text()).has_task(lesson));
    }
}

#[test]
fn a_learner_who_undoes_a_step_is_told_what_to_do() {
    for (lesson, servers, step) in [(1, &[4, 5][..], 1), (3, &[5], 2), (4, &[5], 2)] {
        let begun = play(open(lesson, ""), &(crash(servers), 100));
        assert_eq!(task(&begun).position().0, 2, "task {lesson}");

        let undone = task(&play(begun, &(restart(&[5]), 100)));
        assert_eq!((undone.position().0, undone.setback().is_some()), (step, true), "task {lesson}");
    }
}

#[test]
fn no_two_tasks_of_a_learner_have_the_same_solution() {
    let solves = |solution: &Solution, other: &Solution| {
        let end: Rc<State> = solution.moves.iter().fold(open(other.lesson, other.progress), play);
        task(&end).is_done()
    };

    let solutions = solutions();
    for (place, one) in solutions.iter().enumerate() {
        for other in solutions[..place].iter().filter(|other| other.lesson != one.lesson) {
            assert!(!solves(other, one) || !solves(one, other), "tasks {} and {}", other.lesson, one.lesson);
        }
    }
}

#[test]
fn a_task_leads_back_to_the_end_of_its_lesson_and_on_to_the_next_part() {
    let wanted = |turn| after(open(3, ""), [PlaceAction::Learn(turn).into()]).opening.wanted.clone().expect("a file");

    let (back, next) = (wanted(Turn::Back), wanted(Turn::Next));
    assert_eq!((back.shelf, &*back.name, back.beat), (Shelf::Lessons, "3", usize::MAX));
    assert_eq!((next.shelf, &*next.name), (Shelf::Attacks, "4"));
}

#[test]
fn two_clicks_a_second_apart_make_two_candidates() {
    let click = |server| Action::from(PanelAction::Select(Selection::Server(NodeId(server))));
    let seconds = |seconds: usize| vec![Action::from(PlaybackAction::Frame(100_000)); 10 * seconds];

    for (first, second) in [(2, 5), (3, 4), (5, 2), (4, 2)] {
        let moves = [seconds(first as usize), vec![click(first)], seconds(1), vec![click(second)], seconds(20)];
        assert!(task(&after(open(2, "tour"), moves.concat())).is_done(), "S{first} and S{second}");
    }
}
