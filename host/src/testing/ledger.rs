//! Notes each applied command, and checks all results against these notes.
//!
//! The indexes put the commands of a history into one order. The results are linearizable if each command has at most one
//! index, each result is that of its index, and no call comes before one that had ended when it began.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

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
    pub(super) state: String,
}

struct Applied {
    server: MachineId,
    ticket: Ticket,
    answer: String,
    past: u64,
    /// For each program, the first server that ran it here, and its state.
    states: BTreeMap<&'static str, (MachineId, String)>,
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
    /// The commands at which all programs panic.
    pub(super) panics: BTreeSet<Ticket>,
    pub(super) failure: Option<String>,
}

thread_local! {
    static LEDGER: RefCell<Ledger> = RefCell::default();
}

pub(super) fn ledger<T>(act: impl FnOnce(&mut Ledger) -> T) -> T {
    LEDGER.with_borrow_mut(act)
}

/// Returns both texts near their first difference.
fn difference(one: &str, other: &str) -> String {
    let same = one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let near = |text: &str| text.chars().skip(same.saturating_sub(60)).take(120).collect::<String>();
    format!("\n    {}\n    {}", near(one), near(other))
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

    /// Notes that the server of the running thread has applied a command.
    pub(super) fn applied(&mut self, ticket: Ticket, at: At, answer: String, seen: Seen) {
        let (server, index) = (simulated::with(|world| world.here()), at.index);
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
        } else if known.answer != answer {
            let answers = difference(&known.answer, &answer);
            Some(format!("S{other} and S{server} give different answers to the command at index {index}:{answers}"))
        } else {
            known.compare(server, index, seen)
        };
        problem.into_iter().for_each(|problem| self.fail(problem));
    }

    /// Checks the answer to a command that began when the floor of its history was `floor`.
    pub(super) fn answered(&mut self, history: usize, floor: u64, ticket: Ticket, (index, answer): (u64, String)) {
        let history = &mut self.histories[history];
        history.floor = history.floor.max(index);
        match history.applied.get(&index) {
            Some(known) if known.ticket == ticket && known.answer == answer && index > floor => {}
            Some(known) if known.ticket == ticket && known.answer == answer => {
                self.fail(format!("a command has the index {index}, but began after the answer for {floor}"));
            }
            _ => self
                .fail(format!("a client gets the answer {answer} for index {index}, which isn't that of its command")),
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
            format!("S{other} and S{server} have different states")
        };
        (*state != seen.state).then(|| format!("{who} after index {index}:{}", difference(state, &seen.state)))
    }
}
