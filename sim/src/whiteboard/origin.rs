//! Answers "Can these logs arise?", and finds the term of a leader that has none on the board.
//!
//! "Possible" needs a history with all stated facts, and "impossible" a rule that the written rows break. Everything
//! else is "can't tell".

use alloc::vec::Vec;

use raftarium_core::Term;

use super::board::{Board, Members, Server, id_of};
use super::flaws::{self, Flaw};
use super::history::{self, Facts, HistoryOutcome, Leader};
use super::past::{Missed, Past};
use crate::outlook::log::Log;
use crate::outlook::plan::Reign;

/// The size of the cluster in the paper's examples.
pub(super) const USUAL_SERVERS: usize = 5;

pub(super) struct Origin {
    pub(super) verdict: OriginVerdict,
    pub(super) leaders: Vec<Leader>,
    pub(super) past: Past,
}

pub(crate) enum OriginVerdict {
    Possible(Vec<Reign>),
    /// Nobody can have won some election, or committed some entry. Servers can still start with these logs.
    Impossible(Flaw),
    /// The logs or the facts contradict each other, so no run can begin with them.
    Contradictory(Flaw),
    Unknown(&'static str),
}

impl Origin {
    pub(super) fn of(board: &Board) -> Self {
        let origin = Self::with_marked_leaders(board);
        let crashed = Vec::from_iter(board.servers.iter().filter(|server| server.has_led));
        let is_refuted = matches!(origin.verdict, OriginVerdict::Impossible(_) | OriginVerdict::Contradictory(_));
        let is_settled = match origin.verdict {
            OriginVerdict::Possible(_) => true,
            _ if is_refuted => crashed.iter().all(|server| server.term.is_some()),
            // Without a history, the core can elect only one leader.
            _ => origin.leaders.len() < 2,
        };
        if is_settled || crashed.is_empty() {
            return origin;
        }

        // The search tries only a few terms for a crashed leader, so its failure proves nothing.
        let mut plain = board.clone();
        plain.servers.iter_mut().for_each(|server| server.has_led = false);
        let mut origin = Self::with_marked_leaders(&plain);
        if origin.history().is_some() {
            origin.verdict = OriginVerdict::Unknown(
                "The logs alone can arise, but the search has found no history in which the crashed server was the leader.",
            );
        }
        origin
    }

    fn with_marked_leaders(board: &Board) -> Self {
        if let Some(flaw) = flaws::in_logs(board) {
            return Self { verdict: OriginVerdict::Contradictory(flaw), leaders: Vec::new(), past: Past::default() };
        }

        // The earliest term in which the leader is the last one is best. An earlier term makes it a deposed leader.
        let logs = board.logs();
        let mut origins = Vec::new();
        for leaders in choices_of_leaders(board, &logs) {
            let origin = Self::with_leaders(board, &logs, leaders);
            if origin.history().is_some_and(|_| origin.leaders.iter().any(|leader| leader.term >= origin.last_term())) {
                return origin;
            }
            origins.push(origin);
        }

        let rank = |origin: &Self| match origin.verdict {
            OriginVerdict::Possible(_) => 0,
            OriginVerdict::Unknown(_) => 1,
            OriginVerdict::Impossible(_) | OriginVerdict::Contradictory(_) => 2,
        };
        origins.into_iter().min_by_key(rank).expect("there is always one choice")
    }

    fn with_leaders(board: &Board, logs: &[Log], leaders: Vec<Leader>) -> Self {
        let reigns = match history_of_logs(board, logs, &leaders) {
            Ok(reigns) => reigns,
            Err(verdict) => {
                let past = Past::new(board, &leaders, None);
                return Self { verdict: verdict.unless_in_doubt(board), leaders, past };
            }
        };

        let mut past = Past::new(board, &leaders, Some(reigns));
        let verdict = match past.complete(board, &leaders) {
            None => OriginVerdict::Possible(past.reigns.clone().unwrap_or_default()),
            Some(Missed::Vote) => OriginVerdict::Unknown(
                "The logs alone can arise, but the search has found no history with these votes.",
            ),
            Some(Missed::Commit) => OriginVerdict::Unknown(
                "The logs alone can arise, but the search has found no history with these commit indexes.",
            ),
        };
        Self { verdict, leaders, past }
    }

    /// Returns the flaws that remain after the first. Each one shows when the rows with the earlier flaws are left out.
    pub(super) fn further_flaws(board: &Board, first: &Flaw) -> Vec<Flaw> {
        let mut rest = board.clone();
        let mut flaws = Vec::new();
        while let Some(row) = flaws.last().unwrap_or(first).row(&rest) {
            rest.servers[row] = Server { is_unknown: true, ..Server::default() };
            match Self::of(&rest).verdict {
                OriginVerdict::Impossible(flaw) | OriginVerdict::Contradictory(flaw) => flaws.push(flaw),
                OriginVerdict::Possible(_) | OriginVerdict::Unknown(_) => break,
            }
        }
        flaws
    }

    /// Whether two rows that can't arise may be a part of a larger cluster. Exams often show a leader and one follower.
    pub(super) fn may_lack_rows(board: &Board) -> bool {
        if board.servers.len() != 2 {
            return false;
        }

        let mut larger = board.clone();
        larger.servers.resize(USUAL_SERVERS, Server { is_unknown: true, ..Server::default() });
        matches!(Self::of(&larger).verdict, OriginVerdict::Possible(_) | OriginVerdict::Unknown(_))
    }

    pub(super) fn history(&self) -> Option<&[Reign]> {
        if let OriginVerdict::Possible(reigns) = &self.verdict { Some(reigns) } else { None }
    }

    /// Returns the last term that has a leader, now or in the history.
    pub(super) fn last_term(&self) -> Term {
        let in_history = self.history().into_iter().flatten().filter_map(|reign| reign.term);
        self.leaders.iter().map(|leader| leader.term).chain(in_history).max().unwrap_or_default()
    }
}

impl OriginVerdict {
    /// Withdraws a verdict that counts servers, if the board doesn't show all logs or changes the rules.
    fn unless_in_doubt(self, board: &Board) -> Self {
        let (Self::Impossible(flaw) | Self::Contradictory(flaw)) = &self else { return self };
        if !flaw.counts_servers() {
            self
        } else if board.servers.iter().any(|server| server.is_unknown) {
            Self::Unknown("That depends on the logs that the text doesn't show. Write a row for each server.")
        } else if board.changes.is_empty() {
            self
        } else {
            Self::Unknown("They can't arise under Raft's own rules, and the search for a history knows no others.")
        }
    }
}

/// Returns terms that lead to the logs and the leaders, or else the verdict.
fn history_of_logs(board: &Board, logs: &[Log], leaders: &[Leader]) -> Result<Vec<Reign>, OriginVerdict> {
    if let Some(flaw) = flaws::in_leaders(logs, leaders) {
        return Err(OriginVerdict::Contradictory(flaw));
    }
    if let Some(flaw) = flaws::in_commits(board, logs).filter(|_| board.members != Members::Changing) {
        return Err(OriginVerdict::Contradictory(flaw));
    }
    if board.members != Members::Fixed {
        return Err(OriginVerdict::Unknown("Earlier elections had other members, and so other majorities."));
    }

    let mut last_terms = Vec::from_iter(board.servers.iter().map(|server| server.term.unwrap_or(Term::MAX)));
    leaders.iter().for_each(|leader| last_terms[leader.server] = leader.term);
    match history::search(logs, &Facts { last_terms, leaders: leaders.into(), ballots: Vec::new() }) {
        HistoryOutcome::Found(reigns) => match flaws::in_copies(board, logs).or_else(|| flaws::in_votes(board, logs)) {
            Some(flaw) => Err(OriginVerdict::Impossible(flaw)),
            None => Ok(reigns),
        },
        HistoryOutcome::Impossible(obstacle) => Err(OriginVerdict::Impossible(Flaw::NoElection(obstacle))),
        HistoryOutcome::Unknown => {
            Err(OriginVerdict::Unknown("The search has found no history, and no rule that forbids one."))
        }
    }
}

/// Returns the leaders with their terms. The last leader without a term has several choices, with the earliest term first.
fn choices_of_leaders(board: &Board, logs: &[Log]) -> Vec<Vec<Leader>> {
    let leader = |server: usize, term: Term| {
        let is_opposed = |other: &usize| {
            let voter = &board.servers[*other];
            voter.term.is_none_or(|own| own == term) && voter.vote.is_some_and(|vote| vote != id_of(server))
        };
        Leader { server, term, opponents: (0..logs.len()).filter(is_opposed).collect() }
    };

    // The last leader is a running one, if there is any. All others lead the term that they state, or that of their last entry.
    let leading = Vec::from_iter((0..logs.len()).filter(|&server| board.servers[server].is_marked_leader()));
    let running = Vec::from_iter(leading.iter().copied().filter(|&server| !board.servers[server].has_led));
    let last = match (&running[..], &leading[..]) {
        ([only], _) | ([], [only]) => Some(*only).filter(|only| board.servers[*only].term.is_none()),
        _ => None,
    };
    let own_term = |server: usize| board.servers[server].term.unwrap_or(logs[server].last().term);
    let all = |term_of_last| {
        let term = |server| if Some(server) == last { term_of_last } else { own_term(server) };
        Vec::from_iter(leading.iter().map(|&server| leader(server, term(server))))
    };
    let Some(last) = last else { return Vec::from([all(Term(0))]) };

    let newest = logs.iter().map(|log| log.last().term).max().unwrap_or_default();
    let has_newest = newest.0 > 0 && logs.iter().all(|log| log.rank() <= logs[last].rank());
    let terms = (newest.0 + u64::from(!has_newest)..).take(logs.len() + 1).map(Term);
    // A leader can have crashed long ago.
    let long_ago = board.servers[last].has_led.then(|| own_term(last));
    terms.chain(long_ago).map(all).collect()
}
