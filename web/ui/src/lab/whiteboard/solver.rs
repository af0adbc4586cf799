//! Gets the answers from a worker, so that no search blocks typing.
//!
//! The worker stays for the next question. It has one question at a time, and then gets only the newest one.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use raftarium_sim::whiteboard::moves::Move;
use raftarium_sim::whiteboard::prediction::Asked;
use raftarium_sim::whiteboard::{Answer, Situations, State, Whiteboard, read};
use serde::{Deserialize, Serialize};
use yew::prelude::*;

use super::variables::{Table, table};
use crate::browser::worker::{self, Calculation};

/// The task that makes a worker answer whiteboards.
pub(crate) const TASK: &str = "whiteboard";
/// The first message of such a worker.
const READY: &str = "ready";

/// A readable text, and one of its steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Query {
    pub(super) text: String,
    pub(super) step: usize,
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Solution {
    pub(super) answer: Answer,
    pub(super) asked: Asked,
    pub(super) situations: Situations,
    /// The servers before the step. Empty at the start.
    pub(super) before: Vec<State>,
    pub(super) moves: Vec<Move>,
    pub(super) variables: Table,
}

/// The result of a query. It has no solution if the calculation has failed.
#[derive(Clone, PartialEq)]
pub(super) struct Reply {
    pub(super) query: Query,
    pub(super) solution: Option<Rc<Solution>>,
}

impl Query {
    pub(super) fn solve(&self) -> Option<Solution> {
        // The page stops at a line that was not understood, and marks its answers as holding for the logs as drawn.
        let mut board = read(&self.text).ok()?;
        board.unread.clear();
        // It also shows the situation below each verdict, and not inside it.
        board.is_prose_checked = true;

        let whiteboard = Whiteboard::at(board, self.step);
        let answer = whiteboard.answer();
        // The answer for an impossible step is about the moment before it.
        let before = if answer.step < self.step {
            answer.servers.iter().map(|server| server.state.clone()).collect()
        } else {
            whiteboard.previous_states().unwrap_or_default().into()
        };
        let asked = Asked::of(&whiteboard, &answer);
        Some(Solution {
            answer,
            asked,
            situations: whiteboard.situations(),
            before,
            moves: whiteboard.moves(),
            variables: table(&whiteboard),
        })
    }
}

/// Answers the queries of the page. Runs in the worker.
pub(crate) fn serve() {
    worker::listen(|message| {
        let solution = worker::decode::<Query>(message).and_then(|query| query.solve());
        worker::tell(&worker::encode(&solution));
    });
    worker::tell(READY);
}

enum Phase {
    Stopped,
    Starting,
    Idle,
    Solving(Query),
    /// No worker can start, so the page itself calculates after each key.
    Alone,
}

struct Solver {
    phase: Phase,
    /// The newest query that the worker hasn't got yet.
    waiting: Option<Query>,
    worker: Option<Calculation>,
    timeout: Option<Timeout>,
    onreply: Callback<Reply>,
}

/// Returns the newest reply, which may belong to an earlier query.
#[hook]
pub(super) fn use_reply(query: Option<Query>) -> Option<Reply> {
    let reply = use_state(|| None);
    let setter = reply.setter();
    let solver = use_mut_ref(|| Solver {
        phase: Phase::Stopped,
        waiting: None,
        worker: None,
        timeout: None,
        onreply: Callback::from(move |reply| setter.set(Some(reply))),
    });

    use_effect_with(query, move |query| {
        solver.borrow_mut().waiting = query.clone();
        proceed(&solver);
    });
    (*reply).clone()
}

/// Starts the worker, or passes the waiting query on.
fn proceed(shared: &Rc<RefCell<Solver>>) {
    let solver = &mut *shared.borrow_mut();
    if matches!(solver.phase, Phase::Stopped) && solver.waiting.is_some() {
        let shared = Rc::downgrade(shared);
        solver.worker = Calculation::start(TASK, move |message| hear(&shared, &message)).ok();
        solver.phase = if solver.worker.is_some() { Phase::Starting } else { Phase::Alone };
    }

    let is_free = matches!(solver.phase, Phase::Idle | Phase::Alone);
    let Some(query) = solver.waiting.take_if(|_| is_free) else { return };
    if let (Phase::Idle, Some(worker)) = (&solver.phase, &solver.worker) {
        worker.send(&worker::encode(&query));
        solver.phase = Phase::Solving(query);
    } else {
        let onreply = solver.onreply.clone();
        let solve = move || onreply.emit(Reply { solution: query.solve().map(Rc::new), query });
        solver.timeout = Some(Timeout::new(0, solve));
    }
}

/// Takes a message of the worker. An empty one reports a failure.
fn hear(shared: &Weak<RefCell<Solver>>, message: &str) {
    let Some(shared) = shared.upgrade() else { return };
    let mut solver = shared.borrow_mut();
    let next = match solver.phase {
        Phase::Starting if message != READY => Phase::Alone,
        _ if message.is_empty() => Phase::Stopped,
        _ => Phase::Idle,
    };
    let (ended, onreply) = (std::mem::replace(&mut solver.phase, next), solver.onreply.clone());
    drop(solver);

    proceed(&shared);
    if let Phase::Solving(query) = ended {
        let solution = worker::decode::<Option<Solution>>(message).flatten();
        onreply.emit(Reply { query, solution: solution.map(Rc::new) });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_solution_arrives_as_it_was_sent() {
        for example in raftarium_sim::whiteboard::EXAMPLES {
            let steps =
                Query { text: example.text.into(), step: 0 }.solve().map_or(0, |start| start.answer.steps.len());
            for step in [0, steps / 2, steps] {
                let solution = Query { text: example.text.into(), step }.solve();
                assert!(solution.is_some(), "{}", example.text);
                assert_eq!(worker::decode(&worker::encode(&solution)), Some(solution));
            }
        }
    }

    #[test]
    fn the_report_of_a_failure_is_no_solution() {
        assert_eq!(worker::decode::<Option<Solution>>(""), None);
    }
}
