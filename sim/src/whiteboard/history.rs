//! Searches for a run that leads from empty logs to the given ones.
//!
//! The search undoes one term after the other, from the last to the first. The leader of a term with entries is a server that
//! has all of them. Each server whose log is a prefix of the leader's may have got it in this term, and was empty before. An
//! empty log votes for everybody, so this is always the best choice. The only real choice is the leader of a term without
//! entries, which can spread older ones.
//!
//! The search leaves out entries that are gone. Such an entry can let a server win with a log that is too old otherwise. So
//! "impossible" needs a second, [lenient](Rules::Lenient) search to fail, which grants these victories.

use alloc::collections::BTreeSet;
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, Term};

use crate::model::order::Order;
use crate::outlook::log::{Log, majority};
use crate::outlook::plan::{Reign, Send};

/// The most states that one search visits. That takes about a tenth of a second in a browser. The figures of the paper need
/// fewer than a hundred.
const BUDGET: usize = 20_000;

/// The facts besides the logs.
pub(super) struct Facts {
    /// The last term in which each server can have done anything.
    pub(super) last_terms: Vec<Term>,
    pub(super) leaders: Vec<Leader>,
    /// With ballots, a failed search proves nothing, because the real leader of a term may have lost its entries.
    pub(super) ballots: Vec<Ballot>,
}

/// A vote that was cast.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Ballot {
    pub(super) voter: usize,
    pub(super) term: Term,
    pub(super) candidate: usize,
}

impl Ballot {
    /// Whether this vote keeps a server from voting for a candidate.
    pub(super) fn rules_out(self, voter: usize, term: Term, candidate: usize) -> bool {
        self.voter == voter && self.term == term && self.candidate != candidate
    }
}

/// A server that still leads.
#[derive(Clone, Debug)]
pub(super) struct Leader {
    pub(super) server: usize,
    pub(super) term: Term,
    /// The servers that have voted for somebody else in this term.
    pub(super) opponents: Vec<usize>,
}

pub(super) enum HistoryOutcome {
    /// The terms, from the first to the last. No history that the search knows has fewer.
    Found(Vec<Reign>),
    Impossible(Obstacle),
    Unknown,
}

/// An election that nobody can have won.
#[derive(Clone, Debug)]
pub(crate) struct Obstacle {
    pub(super) term: Term,
    /// The last entry of the winner's log at its election.
    pub(super) base: EntryId,
    /// The last entries of the newer logs at that time.
    pub(super) newer: Vec<EntryId>,
    /// The other servers whose terms or votes show that they haven't voted for the winner.
    pub(super) absent: Vec<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Rules {
    Strict,
    /// In a term without entries, each log can be spread while a server is still empty. That server may have led with a copy of
    /// the log and an entry that is gone.
    Lenient,
}

/// A state of the search.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Visit {
    term: Term,
    extra_terms: usize,
    logs: Vec<(LogIndex, Term)>,
}

struct HistorySearch<'a> {
    facts: &'a Facts,
    rules: Rules,
    visited: BTreeSet<Visit>,
    /// The obstacle that the search has come furthest to.
    obstacle: Option<Obstacle>,
}

/// The logs must [fit](Log::fits) each other, and each leader must have all entries of its term.
pub(super) fn search(logs: &[Log], facts: &Facts) -> HistoryOutcome {
    let new = |rules| HistorySearch { facts, rules, visited: BTreeSet::new(), obstacle: None };

    // Each term without entries empties at least one log.
    let mut strict = new(Rules::Strict);
    if let Some(reigns) = (0..logs.len()).find_map(|extra_terms| strict.undo(logs, Term::MAX, extra_terms)) {
        return HistoryOutcome::Found(reigns);
    }

    let mut lenient = new(Rules::Lenient);
    let is_refuted = lenient.undo(logs, Term::MAX, logs.len()).is_none() && lenient.visited.len() < BUDGET;
    strict.obstacle.filter(|_| is_refuted).map_or(HistoryOutcome::Unknown, HistoryOutcome::Impossible)
}

impl HistorySearch<'_> {
    /// Returns the terms up to `latest` that lead to these logs. At most `extra_terms` of them may be without a trace.
    fn undo(&mut self, logs: &[Log], latest: Term, extra_terms: usize) -> Option<Vec<Reign>> {
        let led = self.facts.leaders.iter().map(|leader| leader.term).filter(|term| *term <= latest);
        let term = logs.iter().map(|log| log.last().term).chain(led).max().unwrap_or_default();
        if term == Term(0) {
            return Some(Vec::new());
        }

        let latest = latest.min(Term(term.0 + extra_terms as u64));
        let visit = Visit {
            term: latest,
            extra_terms,
            logs: logs.iter().map(|log| (log.last().index, log.last().term)).collect(),
        };
        if self.visited.len() >= BUDGET || !self.visited.insert(visit) {
            return None;
        }

        for leader in self.creators(logs, term) {
            if let Some(reigns) = self.undo_term(logs, term, leader, extra_terms) {
                return Some(reigns);
            }
        }

        for extra in (term.0 + 1..=latest.0).map(Term) {
            for leader in self.spreaders(logs, extra) {
                if let Some(reigns) = self.undo_term(logs, extra, leader, extra_terms - 1) {
                    return Some(reigns);
                }
            }
        }
        None
    }

    /// Returns the servers that are worth trying as the leader of the last term that has left a trace.
    fn creators(&self, logs: &[Log], term: Term) -> Vec<usize> {
        if let Some(leader) = self.facts.leaders.iter().find(|leader| leader.term == term) {
            return Vec::from([leader.server]);
        }

        // Only votes make a difference between servers with the same log.
        let newest = logs.iter().map(Log::rank).max();
        let choices = if self.facts.ballots.iter().any(|ballot| ballot.term == term) { logs.len() } else { 1 };
        (0..logs.len()).filter(|&server| Some(logs[server].rank()) == newest).take(choices).collect()
    }

    /// Returns the servers that are worth trying as the leader of a term without entries: one for each log.
    fn spreaders(&self, logs: &[Log], term: Term) -> Vec<usize> {
        let mut spreaders: Vec<usize> = Vec::new();
        let by_term = |server: &usize| !self.takes_part(*server, term);
        let mut servers = Vec::from_iter(0..logs.len());
        servers.order_by_key(by_term);

        for server in servers {
            let may_lead = self.takes_part(server, term) || self.is_lenient(logs);
            let is_new = spreaders.iter().all(|&other| logs[other] != logs[server]);
            if may_lead && is_new && !self.sends(logs, term, server).is_empty() {
                spreaders.push(server);
            }
        }
        spreaders
    }

    /// Undoes the term of a leader, and then the earlier ones.
    fn undo_term(&mut self, logs: &[Log], term: Term, leader: usize, extra_terms: usize) -> Option<Vec<Reign>> {
        let ballots = &self.facts.ballots;
        let is_free = |server: usize| !ballots.iter().any(|ballot| ballot.rules_out(server, term, leader));
        if !is_free(leader) {
            return None;
        }

        let sends = self.sends(logs, term, leader);
        let mut before = Vec::from(logs);
        before[leader] = logs[leader].before(term);
        sends.iter().for_each(|send| before[send.to] = Log::default());

        let known = self.facts.leaders.iter().find(|known| known.term == term);
        let may_vote = |server: usize| {
            self.takes_part(server, term)
                && is_free(server)
                && known.is_none_or(|known| !known.opponents.contains(&server))
        };
        let others = (0..logs.len()).filter(|&server| server != leader);
        let (newer, older): (Vec<_>, Vec<_>) =
            others.partition(|&server| before[server].rank() > before[leader].rank());
        let (voters, absent): (Vec<_>, Vec<_>) = older.into_iter().partition(|&server| may_vote(server));

        let appends = logs[leader].last().index.0 - before[leader].last().index.0;
        let has_trace = appends > 0 || known.is_some();
        if voters.len() + 1 < majority(logs.len()) && (has_trace || !self.is_lenient(logs)) {
            let newer = newer.iter().map(|&server| before[server].last()).collect();
            let obstacle = Obstacle { term, base: before[leader].last(), newer, absent };
            let distance = |obstacle: &Obstacle| (obstacle.term, obstacle.newer.len());
            if has_trace && self.obstacle.as_ref().is_none_or(|known| distance(&obstacle) < distance(known)) {
                self.obstacle = Some(obstacle);
            }
            return None;
        }

        let mut reigns = self.undo(&before, Term(term.0 - 1), extra_terms)?;
        reigns.push(Reign { leader, term: Some(term), voters, appends, sends });
        Some(reigns)
    }

    /// Returns the servers that can have got their whole log from this leader.
    fn sends(&self, logs: &[Log], term: Term, leader: usize) -> Vec<Send> {
        let follows = |&server: &usize| {
            server != leader
                && self.takes_part(server, term)
                && !logs[server].is_empty()
                && logs[leader].starts_with(&logs[server])
        };
        (0..logs.len()).filter(follows).map(|to| Send { to, through: logs[to].last().index }).collect()
    }

    fn takes_part(&self, server: usize, term: Term) -> bool {
        self.facts.last_terms[server] >= term
    }

    fn is_lenient(&self, logs: &[Log]) -> bool {
        self.rules == Rules::Lenient && logs.iter().any(Log::is_empty)
    }
}
