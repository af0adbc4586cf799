//! Answers "Can these logs arise?", and finds the term of a leader that has none on the board.

use alloc::vec::Vec;

use raftarium_core::Term;

use super::board::{Board, Members, Status, id_of};
use super::flaws::{self, Flaw};
use super::history::{self, Facts, Leader, Outcome};
use crate::outlook::log::Log;
use crate::outlook::plan::Reign;

pub(super) struct Origin {
    pub(super) verdict: Verdict,
    pub(super) leaders: Vec<Leader>,
}

pub(crate) enum Verdict {
    Possible(Vec<Reign>),
    /// Nobody can have won some election. Servers can still start with these logs.
    Impossible(Flaw),
    /// The logs or the facts contradict each other, so no run can begin with them.
    Contradictory(Flaw),
    Unknown(&'static str),
}

impl Origin {
    pub(super) fn of(board: &Board) -> Self {
        if let Some(flaw) = flaws::in_logs(board) {
            return Self { verdict: Verdict::Contradictory(flaw), leaders: Vec::new() };
        }

        // The earliest term in which the leader is the last one is best. An earlier term makes it a deposed leader.
        let logs = board.logs();
        let mut origins = Vec::new();
        for leaders in choices_of_leaders(board, &logs) {
            let origin = Self { verdict: judge(board, &logs, &leaders), leaders };
            if origin.history().is_some_and(|_| origin.leaders.iter().any(|leader| leader.term >= origin.last_term())) {
                return origin;
            }
            origins.push(origin);
        }

        let rank = |origin: &Self| match origin.verdict {
            Verdict::Possible(_) => 0,
            Verdict::Unknown(_) => 1,
            Verdict::Impossible(_) | Verdict::Contradictory(_) => 2,
        };
        origins.into_iter().min_by_key(rank).expect("there is always one choice")
    }

    pub(super) fn history(&self) -> Option<&[Reign]> {
        if let Verdict::Possible(reigns) = &self.verdict { Some(reigns) } else { None }
    }

    /// Returns the last term that has a leader, now or in the history.
    pub(super) fn last_term(&self) -> Term {
        let in_history = self.history().into_iter().flatten().filter_map(|reign| reign.term);
        self.leaders.iter().map(|leader| leader.term).chain(in_history).max().unwrap_or_default()
    }
}

fn judge(board: &Board, logs: &[Log], leaders: &[Leader]) -> Verdict {
    if let Some(flaw) = flaws::in_leaders(logs, leaders) {
        return Verdict::Contradictory(flaw);
    }
    if let Some(flaw) = flaws::in_commits(board, logs).filter(|_| board.members != Members::Changing) {
        return Verdict::Contradictory(flaw);
    }
    if board.members != Members::Fixed {
        return Verdict::Unknown("Earlier elections had other members, and so other majorities.");
    }

    let mut last_terms = Vec::from_iter(board.servers.iter().map(|server| server.term.unwrap_or(Term::MAX)));
    leaders.iter().for_each(|leader| last_terms[leader.server] = leader.term);
    match history::search(logs, &Facts { last_terms, leaders: leaders.into() }) {
        Outcome::Found(reigns) => Verdict::Possible(reigns),
        Outcome::Impossible(obstacle) => Verdict::Impossible(Flaw::NoElection(obstacle)),
        Outcome::Unknown => Verdict::Unknown("The search has found no history, and no rule that forbids one."),
    }
}

/// Returns the leaders with their terms. A single leader without a term has several choices, with the earliest term first.
fn choices_of_leaders(board: &Board, logs: &[Log]) -> Vec<Vec<Leader>> {
    let leader = |server: usize, term: Term| {
        let is_opposed = |other: &usize| {
            let voter = &board.servers[*other];
            voter.term.is_none_or(|own| own == term) && voter.vote.is_some_and(|vote| vote != id_of(server))
        };
        Leader { server, term, opponents: (0..logs.len()).filter(is_opposed).collect() }
    };

    let leading = Vec::from_iter((0..logs.len()).filter(|&server| board.servers[server].status == Status::Leader));
    match leading[..] {
        [only] if board.servers[only].term.is_none() => {
            let newest = logs.iter().map(|log| log.last().term).max().unwrap_or_default();
            let has_newest = newest.0 > 0 && logs.iter().all(|log| log.rank() <= logs[only].rank());
            let terms = (newest.0 + u64::from(!has_newest)..).take(logs.len() + 1);
            terms.map(|term| Vec::from([leader(only, Term(term))])).collect()
        }
        _ => {
            let term = |server: usize| board.servers[server].term.unwrap_or(logs[server].last().term);
            Vec::from([leading.iter().map(|&server| leader(server, term(server))).collect()])
        }
    }
}
