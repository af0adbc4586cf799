//! Figure 2 of the Raft paper, as plainly as possible. This file uses no code and no type of the product.
//!
//! A server only receives: it gets the timeouts, commands and messages that a real server has got, and returns its
//! decisions with the values that it has compared.

use std::collections::{BTreeMap, BTreeSet};

/// The place of an entry. The order of the fields is that of "more up-to-date" (§5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Entry {
    pub(super) term: u64,
    pub(super) index: u64,
}

pub(super) enum Rpc {
    RequestVote { last: Entry },
    Vote { granted: bool },
    AppendEntries { previous: Entry, terms: Vec<u64>, leader_commit: u64 },
    AppendReply { matched: Option<u64> },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Decision {
    pub(super) outcome: Outcome,
    pub(super) reason: Reason,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    GrantsVote { candidate: u64, term: u64 },
    RefusesVote { candidate: u64 },
    Wins { term: u64 },
    RefusesLeader { leader: u64 },
    RefusesEntries { leader: u64, after: u64 },
    Deletes { first: u64, last: u64 },
    Commits { index: u64 },
    LearnsCommit { index: u64 },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Reason {
    OldTerm { request: u64, own: u64 },
    HasVoted { candidate: u64 },
    LastEntries { candidate: u64, theirs: Entry, own: Entry },
    Votes { voters: Vec<u64> },
    ShortLog { wanted: u64, length: u64 },
    OtherTerm { index: u64, leaders: u64, own: u64 },
    Copies { entry: Entry, current_term: u64, holders: Vec<u64> },
    LeaderCommit { leader: u64, commit: u64, last_new: u64 },
    CommitInVote { sender: u64, entry: Entry },
}

#[derive(Default)]
pub(super) enum Role {
    #[default]
    Follower,
    Candidate,
    Leader {
        match_index: BTreeMap<u64, u64>,
    },
}

#[derive(Default)]
pub(super) struct Server {
    pub(super) id: u64,
    pub(super) cluster_size: u64,
    pub(super) current_term: u64,
    pub(super) voted_for: Option<u64>,
    /// The term of each entry.
    pub(super) log: Vec<u64>,
    pub(super) commit_index: u64,
    pub(super) role: Role,
    /// The votes that this server has received in each of its elections, by term.
    pub(super) votes: BTreeMap<u64, BTreeSet<u64>>,
}

impl Server {
    pub(super) fn last(&self) -> Entry {
        Entry { term: self.log.last().copied().unwrap_or(0), index: self.log.len() as u64 }
    }

    pub(super) fn term_at(&self, index: u64) -> Option<u64> {
        if index == 0 { Some(0) } else { self.log.get(index as usize - 1).copied() }
    }

    pub(super) const fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    pub(super) const fn is_majority(&self, servers: &[u64]) -> bool {
        2 * servers.len() as u64 > self.cluster_size
    }

    pub(super) fn time_out(&mut self) {
        self.current_term += 1;
        self.voted_for = Some(self.id);
        self.role = Role::Candidate;
        self.votes.insert(self.current_term, BTreeSet::from([self.id]));
    }

    pub(super) fn append_command(&mut self) {
        self.log.push(self.current_term);
    }

    pub(super) fn receive(&mut self, from: u64, term: u64, rpc: &Rpc) -> Vec<Decision> {
        if term > self.current_term {
            self.current_term = term;
            self.voted_for = None;
            self.role = Role::Follower;
        }

        if term < self.current_term {
            let outcome = match rpc {
                Rpc::RequestVote { .. } => Outcome::RefusesVote { candidate: from },
                Rpc::AppendEntries { .. } => Outcome::RefusesLeader { leader: from },
                Rpc::Vote { .. } | Rpc::AppendReply { .. } => return Vec::new(),
            };
            return vec![Decision { outcome, reason: Reason::OldTerm { request: term, own: self.current_term } }];
        }

        match rpc {
            Rpc::RequestVote { last } => vec![self.request_vote(from, *last)],
            Rpc::AppendEntries { previous, terms, leader_commit } => {
                self.append_entries(from, *previous, terms, *leader_commit)
            }
            Rpc::Vote { granted: true } => Vec::from_iter(self.count_vote(from)),
            Rpc::AppendReply { matched: Some(matched) } => Vec::from_iter(self.count_copy(from, *matched)),
            Rpc::Vote { granted: false } | Rpc::AppendReply { matched: None } => Vec::new(),
        }
    }

    fn request_vote(&mut self, candidate: u64, last: Entry) -> Decision {
        let refusal = Outcome::RefusesVote { candidate };
        if let Some(other) = self.voted_for
            && other != candidate
        {
            return Decision { outcome: refusal, reason: Reason::HasVoted { candidate: other } };
        }

        let reason = Reason::LastEntries { candidate, theirs: last, own: self.last() };
        if last < self.last() {
            return Decision { outcome: refusal, reason };
        }

        self.voted_for = Some(candidate);
        Decision { outcome: Outcome::GrantsVote { candidate, term: self.current_term }, reason }
    }

    fn count_vote(&mut self, voter: u64) -> Option<Decision> {
        let Role::Candidate = self.role else { return None };
        let votes = self.votes.entry(self.current_term).or_default();
        votes.insert(voter);
        let voters = Vec::from_iter(votes.iter().copied());
        if !self.is_majority(&voters) {
            return None;
        }

        self.role = Role::Leader { match_index: BTreeMap::new() };
        Some(Decision { outcome: Outcome::Wins { term: self.current_term }, reason: Reason::Votes { voters } })
    }

    fn append_entries(&mut self, leader: u64, previous: Entry, terms: &[u64], commit: u64) -> Vec<Decision> {
        self.role = Role::Follower;

        if self.term_at(previous.index) != Some(previous.term) {
            let outcome = Outcome::RefusesEntries { leader, after: previous.index };
            return vec![Decision { outcome, reason: self.compare(previous) }];
        }

        let mut decisions = Vec::new();
        for (index, &term) in (previous.index + 1..).zip(terms) {
            if self.term_at(index).is_some_and(|own| own != term) {
                let outcome = Outcome::Deletes { first: index, last: self.last().index };
                decisions.push(Decision { outcome, reason: self.compare(Entry { term, index }) });
                self.log.truncate(index as usize - 1);
            }
            if self.term_at(index).is_none() {
                self.log.push(term);
            }
        }

        let last_new = previous.index + terms.len() as u64;
        if commit.min(last_new) > self.commit_index {
            self.commit_index = commit.min(last_new);
            let outcome = Outcome::LearnsCommit { index: self.commit_index };
            decisions.push(Decision { outcome, reason: Reason::LeaderCommit { leader, commit, last_new } });
        }
        decisions
    }

    /// Tells why this log lacks an entry of the leader.
    fn compare(&self, leaders: Entry) -> Reason {
        match self.term_at(leaders.index) {
            Some(own) => Reason::OtherTerm { index: leaders.index, leaders: leaders.term, own },
            None => Reason::ShortLog { wanted: leaders.index, length: self.last().index },
        }
    }

    fn count_copy(&mut self, follower: u64, matched: u64) -> Option<Decision> {
        let Role::Leader { match_index } = &mut self.role else { return None };
        let known = match_index.entry(follower).or_default();
        *known = matched.max(*known);

        for index in (self.commit_index + 1..=self.last().index).rev() {
            if self.is_majority(&self.holders(index)) && self.term_at(index) == Some(self.current_term) {
                self.commit_index = index;
                return Some(Decision { outcome: Outcome::Commits { index }, reason: self.copies(index) });
            }
        }
        None
    }

    /// Returns the servers that store an entry, as far as this leader knows.
    fn holders(&self, index: u64) -> Vec<u64> {
        let Role::Leader { match_index } = &self.role else { return Vec::new() };
        (1..=self.cluster_size).filter(|id| *id == self.id || match_index.get(id) >= Some(&index)).collect()
    }

    pub(super) fn copies(&self, index: u64) -> Reason {
        let entry = Entry { term: self.log[index as usize - 1], index };
        Reason::Copies { entry, current_term: self.current_term, holders: self.holders(index) }
    }

    /// The only addition to Figure 2: unless a run uses the paper's Raft, a vote message names a committed entry.
    pub(super) fn learn_commit(&mut self, sender: u64, term: u64, entry: Entry) -> Option<Decision> {
        let stays_leader = self.is_leader() && term <= self.current_term;
        if stays_leader || entry.index <= self.commit_index || self.term_at(entry.index) != Some(entry.term) {
            return None;
        }

        self.commit_index = entry.index;
        let outcome = Outcome::LearnsCommit { index: entry.index };
        Some(Decision { outcome, reason: Reason::CommitInVote { sender, entry } })
    }
}
