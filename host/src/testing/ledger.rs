//! Notes each applied command, and checks all results against these notes.
//!
//! The indexes put the commands of a history into one order. The results are linearizable if each command has at most one
//! index, each result is that of its index, and no call comes before one that had ended when it began.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use super::plain::Expected;
use crate::encoding::outline::Outline;
use crate::machine::At;
use crate::sys::simulated::{self, MachineId};

/// The number of a client's command.
pub(super) type Ticket = u64;

/// The state of a server after a command.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Seen {
    /// A hash of all commands and answers so far. It is the same in all versions of the state machine.
    pub(super) past: u64,
    /// The version of the program, as the name of its type.
    pub(super) program: &'static str,
    pub(super) state: Outline,
}

/// A command in a past.
#[derive(Clone, Copy)]
pub(super) struct Step {
    /// The hash of the past before it.
    pub(super) before: u64,
    pub(super) seed: u64,
    pub(super) program: usize,
    pub(super) at: At,
}

/// The way in which a program fails at a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Bug {
    Panics,
    Unreadable,
}

struct Applied {
    server: MachineId,
    ticket: Ticket,
    answer: Outline,
    past: u64,
    /// For each program, the first server that ran it here, and its state.
    states: BTreeMap<&'static str, (MachineId, Outline)>,
}

/// A restore or a recovery begins a new history.
#[derive(Default)]
struct History {
    applied: BTreeMap<u64, Applied>,
    indexes: BTreeMap<Ticket, u64>,
    /// The largest index that a client has seen.
    floor: u64,
    /// Earlier commands come from another history.
    first_ticket: Ticket,
    /// The server that a notice has called the leader of each term.
    leaders: BTreeMap<u64, MachineId>,
}

#[derive(Default)]
pub(super) struct Ledger {
    histories: Vec<History>,
    /// The history of each server. It is 0 unless the server is listed.
    servers: BTreeMap<MachineId, usize>,
    last_ticket: Ticket,
    refused: BTreeSet<Ticket>,
    sessions: BTreeSet<u64>,
    /// The last command of each past.
    steps: BTreeMap<u64, Step>,
    /// The pasts that each program has reached.
    reached: BTreeSet<(u64, &'static str)>,
    /// The commands at which programs fail: on one machine, or on all.
    pub(super) bugs: BTreeMap<(Ticket, Option<MachineId>), Bug>,
    pub(super) failure: Option<String>,
}

thread_local! {
    static LEDGER: RefCell<Ledger> = RefCell::default();
}

pub(super) fn ledger<T>(act: impl FnOnce(&mut Ledger) -> T) -> T {
    LEDGER.with_borrow_mut(act)
}

impl Ledger {
    pub(super) fn fail(&mut self, what: String) {
        if self.failure.is_none() {
            tracing::info!("this is the failure");
            self.failure = Some(what);
        }
    }

    /// Begins a new history, and returns its number.
    pub(super) fn begin(&mut self) -> usize {
        self.histories.push(History { first_ticket: self.last_ticket + 1, ..History::default() });
        self.histories.len() - 1
    }

    pub(super) fn assign(&mut self, server: MachineId) {
        self.servers.insert(server, self.histories.len() - 1);
    }

    pub(super) fn history_of(&self, server: MachineId) -> usize {
        self.servers.get(&server).copied().unwrap_or(0)
    }

    pub(super) const fn ticket(&mut self) -> Ticket {
        self.last_ticket += 1;
        self.last_ticket
    }

    pub(super) const fn tickets(&self) -> u64 {
        self.last_ticket
    }

    pub(super) fn floor(&self, history: usize) -> u64 {
        self.histories[history].floor
    }

    pub(super) fn is_applied(&self, ticket: Ticket) -> bool {
        self.histories.iter().any(|history| history.indexes.contains_key(&ticket))
    }

    /// Returns the bug that this command meets on the machine of the running thread.
    pub(super) fn bug(&self, ticket: Ticket) -> Option<Bug> {
        let here = simulated::with(|world| world.here());
        self.bugs.get(&(ticket, Some(here))).or_else(|| self.bugs.get(&(ticket, None))).copied()
    }

    /// Notes the last command of a past. Returns whether the program reaches this past for the first time.
    pub(super) fn add_step(&mut self, past: u64, step: Step, program: &'static str) -> bool {
        self.steps.insert(past, step);
        self.reached.insert((past, program))
    }

    /// Returns the commands that lead from one past to another. `None` if there are none.
    pub(super) fn steps(&self, from: u64, mut to: u64) -> Option<Vec<Step>> {
        let mut steps = vec![];
        while to != from {
            steps.push(*self.steps.get(&to)?);
            to = self.steps[&to].before;
        }
        steps.reverse();
        Some(steps)
    }

    /// Notes that the server of the running thread has applied a command. The first server of each program is checked against the
    /// plain state machine, and all others against that server.
    pub(super) fn applied(&mut self, ticket: Ticket, at: At, answer: Outline, seen: Seen, expected: Option<Expected>) {
        let (server, index) = (simulated::with(|world| world.here()), at.index);
        let both = || format!("S{server} and a plain state machine");
        if let Some(Expected { answer: right, .. }) = expected.as_ref().filter(|expected| expected.answer != answer) {
            let field = answer.instead_of(right);
            return self.fail(format!("{} give different answers to the command at index {index}: {field}", both()));
        }
        if let Some(Expected { state: right, .. }) = expected.as_ref().filter(|expected| expected.state != seen.state) {
            let field = seen.state.instead_of(right);
            return self.fail(format!("{} have different states after index {index}: {field}", both()));
        }

        let number = self.history_of(server);
        let is_new = ticket >= self.histories[number].first_ticket;
        if is_new && self.histories[..number].iter().any(|earlier| earlier.applied.contains_key(&index)) {
            return self.fail(format!("a new history repeats the index {index}"));
        }
        if self.refused.contains(&ticket) {
            return self.fail(format!("S{server} applies a command that was refused, at index {index}"));
        }
        let history = &mut self.histories[number];
        let first = *history.indexes.entry(ticket).or_insert(index);
        let new = || Applied { server, ticket, answer: answer.clone(), past: seen.past, states: BTreeMap::new() };
        let known = history.applied.entry(index).or_insert_with(new);
        let other = known.server;
        let problem = if first != index {
            Some(format!("a command is applied at index {first}, and again at {index}"))
        } else if known.ticket != ticket {
            Some(format!("S{other} and S{server} have different commands at index {index}"))
        } else if !known.answer.agrees_with(&answer) {
            let field = answer.instead_of(&known.answer);
            Some(format!("S{server} and S{other} give different answers to the command at index {index}: {field}"))
        } else {
            known.compare(server, index, seen)
        };
        problem.into_iter().for_each(|problem| self.fail(problem));
    }

    /// Checks the answer to a command that began when the floor of its history was `floor`.
    pub(super) fn answered(&mut self, history: usize, floor: u64, ticket: Ticket, (index, answer): (u64, Outline)) {
        let history = &mut self.histories[history];
        history.floor = history.floor.max(index);
        match history.applied.get(&index) {
            Some(known) if known.ticket == ticket && known.answer.agrees_with(&answer) && index > floor => {}
            Some(known) if known.ticket == ticket && known.answer.agrees_with(&answer) => {
                self.fail(format!("a command has the index {index}, but began after the answer for {floor}"));
            }
            Some(known) if known.ticket == ticket => {
                let field = answer.instead_of(&known.answer);
                self.fail(format!("a client gets another answer than `apply` has returned at index {index}: {field}"));
            }
            _ => self.fail(format!("a client gets an answer for index {index}, which isn't that of its command")),
        }
    }

    pub(super) fn refused(&mut self, history: usize, ticket: Ticket, why: &str) {
        self.refused.insert(ticket);
        if let Some(index) = self.histories[history].indexes.get(&ticket).copied() {
            self.fail(format!("the command at index {index} was applied, but its client is told: {why}"));
        }
    }

    /// Checks a read that began when the floor of its history was `floor`.
    pub(super) fn read(&mut self, server: MachineId, history: usize, floor: u64, index: u64, seen: Seen) {
        let history = &mut self.histories[history];
        let last = history.applied.range_mut(..=index).next_back();
        history.floor = history.floor.max(last.as_ref().map_or(0, |(index, _)| **index));
        let problem = match last {
            _ if index < floor => Some(format!("S{server} reads at index {index}, after an answer for {floor}")),
            // A new version can change the state without a command.
            Some((last, known)) if *last < index && known.past == seen.past => None,
            Some((last, known)) => known.compare(server, *last, seen),
            None => None,
        };
        problem.into_iter().for_each(|problem| self.fail(problem));
    }

    /// Checks that all notices name the same leader for a term.
    pub(super) fn noticed(&mut self, history: usize, term: u64, leader: MachineId) {
        let known = *self.histories[history].leaders.entry(term).or_insert(leader);
        if known != leader {
            self.fail(format!("notices name S{known} and S{leader} as the leader of term {term}"));
        }
    }

    pub(super) fn opened(&mut self, session: u64) {
        if !self.sessions.insert(session) {
            self.fail(format!("two clients get the session {session}"));
        }
    }

    /// Whether a state has all commands of a history up to `floor`.
    pub(super) fn includes(&self, history: usize, floor: u64, past: u64) -> bool {
        let mut applied = self.histories[history].applied.range(floor..).peekable();
        floor == 0 || applied.peek().is_none() || applied.any(|(_, applied)| applied.past == past)
    }
}

impl Applied {
    fn compare(&mut self, server: MachineId, index: u64, seen: Seen) -> Option<String> {
        if self.past != seen.past {
            return Some(format!("up to index {index}, S{server} has applied other commands than S{}", self.server));
        }
        let (other, state) = self.states.entry(seen.program).or_insert_with(|| (server, seen.state.clone()));
        let who = if *other == server {
            format!("S{server} has another state than before its restart")
        } else {
            format!("S{server} and S{other} have different states")
        };
        (*state != seen.state).then(|| format!("{who} after index {index}: {}", seen.state.instead_of(state)))
    }
}
