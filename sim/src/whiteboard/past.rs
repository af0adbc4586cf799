//! The history of a board, with its votes and commit indexes.
//!
//! [`history`] finds terms that lead to the logs. This module plays these terms on plain logs, and checks that each
//! stated vote can be cast and each stated entry committed on the way. It also supplies the votes that the board leaves
//! out: the leader of a term had voters, and they can't vote in that term again.
//!
//! Only one history is tried, so a missed fact means "can't tell", and never "impossible".

use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, Term};

use super::board::Board;
use super::changes;
use super::history::{self, Ballot, Facts, HistoryOutcome, Leader};
use crate::model::address::position;
use crate::model::order::Order;
use crate::outlook::log::{Log, majority};
use crate::outlook::plan::{Reign, Send};

/// What has happened before the first step.
#[derive(Default)]
pub(super) struct Past {
    /// The terms with a leader, each with the servers that did vote. `None` if no history leads to the logs.
    pub(super) reigns: Option<Vec<Reign>>,
    /// The term of each server, as stated or assumed.
    pub(super) terms: Vec<Term>,
    /// The stated votes, and the votes of their candidates for themselves.
    pub(super) ballots: Vec<Ballot>,
}

/// The kind of stated fact that a history doesn't lead to.
#[derive(Clone, Copy)]
pub(super) enum Missed {
    Vote,
    Commit,
}

impl Past {
    /// Assumes that each server without a stated term has heard of the last term.
    pub(super) fn new(board: &Board, leaders: &[Leader], reigns: Option<Vec<Reign>>) -> Self {
        let in_logs = board.servers.iter().map(|server| server.last().term);
        let in_history = reigns.iter().flatten().map(term_of);
        let newest =
            in_logs.chain(in_history).chain(leaders.iter().map(|leader| leader.term)).max().unwrap_or_default();

        let mut terms = Vec::from_iter(board.servers.iter().map(|server| server.term.unwrap_or(newest)));
        for leader in leaders {
            terms[leader.server] = leader.term;
        }

        let mut ballots = Vec::new();
        for (voter, server) in board.servers.iter().enumerate() {
            let Some(candidate) = server.vote.map(position) else { continue };
            let stated = Ballot { voter, term: terms[voter], candidate };
            for ballot in [stated, Ballot { voter: candidate, ..stated }] {
                if !ballots.contains(&ballot) {
                    ballots.push(ballot);
                }
            }
        }
        Self { reigns, terms, ballots }
    }

    /// Fits the history to the stated votes and commit indexes. After a miss, it still leads to the logs.
    pub(super) fn complete(&mut self, board: &Board, leaders: &[Leader]) -> Option<Missed> {
        let logs = board.logs();
        let mut reigns = self.reigns.take()?;
        let mut missed = None;

        if !self.ballots.is_empty() {
            let facts =
                Facts { last_terms: self.terms.clone(), leaders: leaders.into(), ballots: self.ballots.clone() };
            match history::search(&logs, &facts) {
                HistoryOutcome::Found(with_votes) => reigns = with_votes,
                HistoryOutcome::Impossible(_) | HistoryOutcome::Unknown => missed = Some(Missed::Vote),
            }
        }

        for (server, stated) in board.servers.iter().enumerate() {
            let entry = logs[server].prefix(stated.commit.unwrap_or_default()).last();
            if entry != EntryId::ZERO && !self.commit(&mut reigns, &logs, server, entry) {
                missed = Some(Missed::Commit);
            }
        }
        if !self.ballots.iter().all(|ballot| self.can_cast(&reigns, *ballot)) {
            missed = Some(Missed::Vote);
        }

        // If a changed rule asks for more votes, a bare majority could cause harm that this rule prevents.
        let votes = majority(logs.len()).max(changes::votes_to_win(board.changes, logs.len()));
        reigns.iter_mut().for_each(|reign| self.choose_voters(reign, votes));
        self.reigns = Some(reigns);
        missed
    }

    /// Lets the earliest possible leader commit an entry, so that `server` can know of it. Returns whether one can.
    ///
    /// The leader sends its own entry to all servers that have it in the end. This spoils no later election as long as
    /// each later leader has that entry, too.
    fn commit(&self, reigns: &mut [Reign], logs: &[Log], server: usize, entry: EntryId) -> bool {
        let leader_logs =
            Vec::from_iter(replay(reigns, logs.len()).zip(&*reigns).map(|(after, reign)| after[reign.leader].clone()));
        let heard = reigns.partition_point(|reign| term_of(reign) <= self.terms[server]);

        for (place, log) in leader_logs[..heard].iter().enumerate() {
            // A leader counts copies only for an entry of its own term (§5.4.2).
            let term = term_of(&reigns[place]);
            let counted = EntryId::new(entry.index.max(log.before(term).last().index.next()), term);
            let holders = Vec::from_iter((0..logs.len()).filter(|&holder| logs[holder].contains(counted)));

            let is_kept = log.contains(entry) && leader_logs[place..].iter().all(|later| later.contains(counted));
            // Only a follower can learn of a part of a commit.
            let can_learn = counted == entry || reigns[place..heard].iter().any(|reign| reign.leader != server);
            if is_kept && can_learn && holders.len() >= majority(logs.len()) {
                send_at_least(&mut reigns[place], &holders, counted.index);
                return true;
            }
        }
        false
    }

    /// Whether a vote can be cast at the beginning of its term.
    fn can_cast(&self, reigns: &[Reign], Ballot { voter, term, candidate }: Ballot) -> bool {
        let earlier = reigns.partition_point(|reign| term_of(reign) < term);
        let logs = replay(&reigns[..earlier], self.terms.len()).last();

        let has_campaigned = Term(0) < term && term <= self.terms[candidate];
        let is_only_vote = !self.ballots.iter().any(|other| other.rules_out(voter, term, candidate));
        has_campaigned && is_only_vote && logs.is_none_or(|logs| logs[voter].rank() <= logs[candidate].rank())
    }

    /// Keeps the stated voters of a leader, and as few others as it needs for `votes`. Each of these is an assumption.
    pub(super) fn choose_voters(&self, reign: &mut Reign, votes: usize) {
        let (term, candidate) = (term_of(reign), reign.leader);
        let is_stated = |voter: usize| self.ballots.contains(&Ballot { voter, term, candidate });
        let stated = reign.voters.iter().filter(|&&voter| is_stated(voter)).count();

        reign.voters.order_by_key(|&voter| (!is_stated(voter), self.terms[voter]));
        reign.voters.truncate(stated.max(votes - 1));
        reign.voters.sort_unstable();
    }

    /// Returns the vote that a server has cast in its current term.
    pub(super) fn vote(&self, server: usize) -> Option<usize> {
        let term = self.terms[server];
        if let Some(ballot) = self.ballots.iter().find(|ballot| ballot.voter == server && ballot.term == term) {
            return Some(ballot.candidate);
        }

        let reign = self.reigns.iter().flatten().find(|reign| term_of(reign) == term)?;
        elects(reign, server).then_some(reign.leader)
    }
}

/// Returns the term of a reign. In a history, each reign has one.
pub(super) fn term_of(reign: &Reign) -> Term {
    reign.term.unwrap_or_default()
}

/// Whether a server is the leader of a reign, or one of its voters.
pub(super) fn elects(reign: &Reign, server: usize) -> bool {
    reign.leader == server || reign.voters.contains(&server)
}

/// Plays a history from empty logs, and returns the logs after each term.
pub(super) fn replay(reigns: &[Reign], servers: usize) -> impl Iterator<Item = Vec<Log>> {
    let mut logs = alloc::vec![Log::default(); servers];
    reigns.iter().map(move |reign| {
        let last = LogIndex(logs[reign.leader].last().index.0 + reign.appends);
        logs[reign.leader].extend_to(EntryId::new(last, term_of(reign)));
        for send in &reign.sends {
            logs[send.to] = logs[reign.leader].prefix(send.through);
        }
        logs.clone()
    })
}

fn send_at_least(reign: &mut Reign, servers: &[usize], through: LogIndex) {
    for &to in servers {
        match reign.sends.iter_mut().find(|send| send.to == to) {
            Some(send) => send.through = send.through.max(through),
            None if to == reign.leader => {}
            None => reign.sends.push(Send { to, through }),
        }
    }
}
