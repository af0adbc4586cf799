//! The claims that are true according to the model.

use raftarium_sim::RecordId;

use super::claims::{self, CAMPAIGN, Claim, DEFEAT, FIGURE_8, SAME_TERM, SPLIT_VOTE, claim};
use super::model::{Outcome, Reason, Role, Server};
use super::shadow::Shadow;

impl Shadow {
    /// Returns the claims about the decisions from a record on.
    pub(super) fn decided_since(&self, first: RecordId) -> Vec<Claim> {
        let mut truth = Vec::new();
        for made in self.made.iter().filter(|made| made.arrival >= first) {
            truth.extend(made.claims.iter().cloned());
            truth.extend(claims::summary(&self.servers[made.server as usize - 1], &made.decision));
        }
        truth
    }

    /// Returns the claims about the present: the counts of votes and copies, and the comparisons of logs.
    pub(super) fn present(&self) -> Vec<Claim> {
        let mut truth = Vec::new();
        for server in &self.servers {
            truth.extend(match server.role {
                Role::Follower => self.of_follower(server),
                Role::Candidate => of_candidate(server),
                Role::Leader { .. } => self.of_leader(server),
            });
            for candidate in &self.servers {
                let reason =
                    Reason::LastEntries { candidate: candidate.id, theirs: candidate.last(), own: server.last() };
                truth.extend(claims::of_reason(server, &reason));
            }
        }
        truth
    }

    fn of_follower(&self, follower: &Server) -> Vec<Claim> {
        let mut truth = Vec::new();
        for (index, &term) in (1..).zip(&follower.log) {
            if self.servers.iter().any(|other| other.is_leader() && other.term_at(index) == Some(term)) {
                truth.push(claim(SAME_TERM, &[follower.id, index, term]));
            }
        }
        truth
    }

    fn of_leader(&self, leader: &Server) -> Vec<Claim> {
        let mut truth = Vec::new();
        for (index, &term) in (1..).zip(&leader.log) {
            truth.extend(claims::of_reason(leader, &leader.copies(index)));

            let holders = self.servers.iter().filter(|server| server.term_at(index) == Some(term));
            let holders = Vec::from_iter(holders.map(|server| server.id));
            if leader.is_majority(&holders) && term < leader.current_term && index > leader.commit_index {
                truth.push(claim(FIGURE_8, &[index, leader.id, term, leader.current_term]));
            }
        }
        truth
    }

    /// Returns the claims about the terms that nobody has won.
    pub(super) fn lost_elections(&self) -> Vec<Claim> {
        let mut truth = Vec::new();
        for server in &self.servers {
            for (&term, votes) in &server.votes {
                if self.made.iter().any(|made| made.decision.outcome == Outcome::Wins { term }) {
                    continue;
                }

                truth.push(claim(DEFEAT, &[server.id, votes.len() as u64, server.cluster_size, term]));
                if self.servers.iter().any(|rival| rival.id != server.id && rival.votes.contains_key(&term)) {
                    truth.push(claim(SPLIT_VOTE, &[term]));
                }
            }
        }
        truth
    }
}

fn of_candidate(candidate: &Server) -> Vec<Claim> {
    let voters = Vec::from_iter(candidate.votes[&candidate.current_term].iter().copied());
    let campaign =
        claim(CAMPAIGN, &[candidate.id, candidate.current_term, voters.len() as u64, candidate.cluster_size]);
    [vec![campaign], claims::of_reason(candidate, &Reason::Votes { voters })].concat()
}
