//! The rules that a board can break. Each check returns a [`Flaw`] with the values that contradict each other, and
//! `words.rs` explains it.

mod words;

use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, NodeId, Term};

use super::answer::Place;
use super::board::{Board, Server, id_of};
use super::history::{Leader, Obstacle};
use crate::model::address::position;
use crate::outlook::log::{Log, majority};
use crate::outlook::plan::Plan;

/// The reason why a board can't arise.
pub(crate) enum Flaw {
    /// An entry has a lower term than the entry before it.
    FallingTerms { server: NodeId, earlier: EntryId, later: EntryId },
    /// A server's term is lower than the term of its last entry.
    TermBehindLog { server: NodeId, term: Term, last: EntryId },
    /// Two logs have a common entry, but differ before it.
    DifferentPrefixes { servers: [NodeId; 2], common: EntryId, different: [EntryId; 2] },
    /// Two copies of an entry have different commands.
    DifferentCommands { servers: [NodeId; 2], entry: EntryId },
    /// The entries of a term begin at different indexes in two logs.
    DifferentStarts { servers: [NodeId; 2], term: Term, starts: [LogIndex; 2] },
    /// Two servers lead the same term.
    TwoLeaders { servers: [NodeId; 2], term: Term },
    /// A leader is in term 0, or has voted for another server.
    NeverCampaigned { leader: NodeId, term: Term },
    /// A leader lacks an entry of its own term.
    LeaderLacksEntry { leader: NodeId, entry: EntryId, holder: NodeId },
    /// The plan elects a leader without an entry that `server` has committed.
    UnsafeCommit { server: NodeId, entry: EntryId, plan: Plan },
    /// A committed entry is on no majority.
    TooFewCopies { server: NodeId, entry: EntryId, copies: usize },
    /// A server has an entry of a term in which no candidate can have got more than `votes`.
    TooFewVotes { server: NodeId, entry: EntryId, votes: usize },
    /// Nobody can have won the election of a term.
    NoElection(Obstacle),
}

impl Flaw {
    /// Whether the flaw depends on the whole cluster and its quorums, and not only on the rows that it names.
    pub(super) const fn counts_servers(&self) -> bool {
        matches!(
            self,
            Self::UnsafeCommit { .. } | Self::TooFewCopies { .. } | Self::TooFewVotes { .. } | Self::NoElection(_)
        )
    }

    /// Returns the row that is most likely wrong. `None` if no single row causes the flaw.
    pub(super) fn row(&self, board: &Board) -> Option<usize> {
        match *self {
            Self::FallingTerms { server, .. }
            | Self::TermBehindLog { server, .. }
            | Self::NeverCampaigned { leader: server, .. }
            | Self::LeaderLacksEntry { holder: server, .. } => Some(position(server)),
            Self::DifferentPrefixes { servers, .. }
            | Self::DifferentCommands { servers, .. }
            | Self::DifferentStarts { servers, .. }
            | Self::TwoLeaders { servers, .. } => {
                // Questions take the leader's log as given.
                let rows = servers.into_iter().map(position);
                rows.max_by_key(|&row| (!board.servers[row].is_marked_leader(), conflicts(board, row)))
            }
            Self::UnsafeCommit { .. } | Self::TooFewCopies { .. } | Self::TooFewVotes { .. } | Self::NoElection(_) => {
                None
            }
        }
    }

    /// Returns the entries of the board that show the flaw.
    pub(crate) fn places(&self, board: &Board) -> Vec<Place> {
        match *self {
            Self::FallingTerms { server, earlier, later } => places(&[server], &[earlier.index, later.index]),
            Self::TermBehindLog { server, last: entry, .. }
            | Self::LeaderLacksEntry { holder: server, entry, .. }
            | Self::TooFewCopies { server, entry, .. }
            | Self::TooFewVotes { server, entry, .. }
            | Self::UnsafeCommit { server, entry, .. } => places(&[server], &[entry.index]),
            Self::DifferentPrefixes { servers, common, different } => {
                places(&servers, &[different[0].index, common.index])
            }
            Self::DifferentCommands { servers, entry } => places(&servers, &[entry.index]),
            Self::DifferentStarts { servers, starts, .. } => {
                servers.into_iter().zip(starts).map(|(id, index)| Place { server: position(id), index }).collect()
            }
            Self::TwoLeaders { .. } | Self::NeverCampaigned { .. } => Vec::new(),
            Self::NoElection(ref obstacle) => places_of_election(board, obstacle),
        }
    }
}

/// Counts the logs that contradict the log of a row.
fn conflicts(board: &Board, row: usize) -> usize {
    let own = (id_of(row), &board.servers[row]);
    let pairs = (0..).map(id_of).zip(&board.servers).map(|other| [own, other]);
    pairs.filter(|&pair| unmatched(pair).is_some() || two_starts(pair).is_some()).count()
}

/// Returns the same indexes in the log of each server.
fn places(servers: &[NodeId], indexes: &[LogIndex]) -> Vec<Place> {
    let mut places = Vec::new();
    for &server in servers {
        places.extend(indexes.iter().map(|&index| Place { server: position(server), index }));
    }
    places
}

/// Returns all copies of the leader's first entry, and of the entries that kept the voters from electing it.
fn places_of_election(board: &Board, obstacle: &Obstacle) -> Vec<Place> {
    let mut places = Vec::new();
    for (server, stated) in board.servers.iter().enumerate() {
        for (entry, _) in stated.entries() {
            if entry == first_entry(obstacle) || obstacle.newer.contains(&entry) {
                places.push(Place { server, index: entry.index });
            }
        }
    }
    places
}

/// Returns the first entry that the winner of an election creates.
fn first_entry(obstacle: &Obstacle) -> EntryId {
    EntryId::new(obstacle.base.index.next(), obstacle.term)
}

/// Checks that the logs fit each other and their servers' terms. No search and no run can begin without that.
pub(super) fn in_logs(board: &Board) -> Option<Flaw> {
    let servers = || (0..).map(id_of).zip(&board.servers);
    let pairs =
        || servers().flat_map(|one| servers().filter(move |other| one.0 < other.0).map(move |other| [one, other]));

    servers()
        .find_map(|(id, server)| falling_terms(id, server).or_else(|| term_behind_log(id, server)))
        .or_else(|| pairs().find_map(unmatched))
        .or_else(|| pairs().find_map(two_starts))
}

fn falling_terms(id: NodeId, server: &Server) -> Option<Flaw> {
    let mut earlier = EntryId::ZERO;
    for (later, _) in server.entries() {
        if later.term < earlier.term {
            return Some(Flaw::FallingTerms { server: id, earlier, later });
        }
        earlier = later;
    }
    None
}

fn term_behind_log(id: NodeId, server: &Server) -> Option<Flaw> {
    let term = server.term?;
    let last = server.last();
    (term < last.term).then_some(Flaw::TermBehindLog { server: id, term, last })
}

/// Checks Log Matching.
fn unmatched([(one, first), (other, second)]: [(NodeId, &Server); 2]) -> Option<Flaw> {
    let servers = [one, other];
    let mut difference = None;
    for ((id, own), (others_id, others)) in first.entries().zip(second.entries()) {
        if id != others_id {
            difference.get_or_insert([id, others_id]);
        } else if let Some(different) = difference {
            return Some(Flaw::DifferentPrefixes { servers, common: id, different });
        } else if own.command != others.command && !own.command.is_empty() && !others.command.is_empty() {
            return Some(Flaw::DifferentCommands { servers, entry: id });
        }
    }
    None
}

/// Checks that the entries of each term follow one log.
fn two_starts([(one, first), (other, second)]: [(NodeId, &Server); 2]) -> Option<Flaw> {
    let logs = [first.terms(), second.terms()];
    let has_term = |term| logs[1].ends().iter().any(|end| end.term == term);
    let differs = |term: &_| has_term(*term) && logs[0].before(*term) != logs[1].before(*term);
    let term = logs[0].ends().iter().map(|end| end.term).find(differs)?;

    let starts = logs.map(|log| log.before(term).last().index.next());
    Some(Flaw::DifferentStarts { servers: [one, other], term, starts })
}

/// Checks that each leader is the only one of its term, and has all its entries.
pub(super) fn in_leaders(logs: &[Log], leaders: &[Leader]) -> Option<Flaw> {
    for leader in leaders {
        let id = id_of(leader.server);
        let term = leader.term;

        if let Some(other) = leaders.iter().find(|other| other.term == term && other.server != leader.server) {
            return Some(Flaw::TwoLeaders { servers: [id, id_of(other.server)], term });
        }
        if term.0 == 0 || leader.opponents.contains(&leader.server) {
            return Some(Flaw::NeverCampaigned { leader: id, term });
        }

        for (holder, log) in logs.iter().enumerate() {
            if let Some(&entry) = log.ends().iter().find(|end| end.term == term)
                && !logs[leader.server].contains(entry)
            {
                return Some(Flaw::LeaderLacksEntry { leader: id, entry, holder: id_of(holder) });
            }
        }
    }
    None
}

/// Checks that no server can win without an entry that the board calls committed.
pub(super) fn in_commits(board: &Board, logs: &[Log]) -> Option<Flaw> {
    for (server, stated) in board.servers.iter().enumerate() {
        let Some(commit) = stated.commit else { continue };
        let entry = logs[server].prefix(commit).last();

        let without_it = (0..logs.len()).filter(|&other| !logs[other].contains(entry));
        if let Some(plan) = Plan::to_elect_any(logs, without_it) {
            return Some(Flaw::UnsafeCommit { server: id_of(server), entry, plan });
        }
    }
    None
}

/// Checks that a majority has each entry that the board calls committed.
pub(super) fn in_copies(board: &Board, logs: &[Log]) -> Option<Flaw> {
    for (server, stated) in board.servers.iter().enumerate() {
        let entry = logs[server].prefix(stated.commit.unwrap_or_default()).last();
        let copies = logs.iter().filter(|log| log.contains(entry)).count();
        if copies < majority(logs.len()) {
            return Some(Flaw::TooFewCopies { server: id_of(server), entry, copies });
        }
    }
    None
}

/// Checks that the stated votes leave a majority for some candidate in each term with entries.
pub(super) fn in_votes(board: &Board, logs: &[Log]) -> Option<Flaw> {
    for (server, log) in logs.iter().enumerate() {
        for &entry in log.ends() {
            let votes = (0..logs.len()).map(|candidate| possible_votes(board, id_of(candidate), entry.term)).max()?;
            if votes < majority(logs.len()) {
                return Some(Flaw::TooFewVotes { server: id_of(server), entry, votes });
            }
        }
    }
    None
}

/// Counts the servers whose stated terms and votes allow that they voted for a candidate.
fn possible_votes(board: &Board, candidate: NodeId, term: Term) -> usize {
    let may_have_voted = |voter: &&Server| match voter.term {
        Some(own) if own == term => voter.vote.is_none_or(|vote| vote == candidate),
        own => own.is_none_or(|own| own > term),
    };
    board.servers.iter().filter(may_have_voted).count()
}
