//! Tests that press the lab's actions, and then read what the cluster has done.

mod comparison;
mod orders;
mod split_vote;

use raftarium_sim::core::{Event, NodeId, Term, VoteRefusal};
use raftarium_sim::{Record, TraceEvent};

/// A term in which a candidate lost its majority to rivals, and nobody won.
#[derive(Debug, PartialEq, Eq)]
struct SplitTerm {
    term: Term,
    /// The number of votes for each candidate.
    votes: Vec<usize>,
}

/// Returns the split votes in the trace of a cluster with so many voters.
fn split_votes(records: &[Record], voters: usize) -> Vec<SplitTerm> {
    struct Campaign {
        candidate: NodeId,
        term: Term,
        votes: usize,
        /// The number of voters that had already voted for a rival.
        lost: usize,
    }

    let mut campaigns: Vec<Campaign> = Vec::new();
    for record in records {
        let TraceEvent::Node { server, ref event } = record.what else { continue };
        match *event {
            Event::ElectionStarted { term, .. } => {
                campaigns.push(Campaign { candidate: server, term, votes: 1, lost: 0 });
            }
            Event::VoteGranted { to, term } => {
                let campaign = campaigns.iter_mut().rfind(|it| it.candidate == to && it.term == term);
                campaign.expect("a vote has a candidate").votes += 1;
            }
            Event::VoteRefused { to, reason: VoteRefusal::AlreadyVoted { .. } } => {
                campaigns.iter_mut().rfind(|it| it.candidate == to).expect("a refusal has a candidate").lost += 1;
            }
            _ => {}
        }
    }

    campaigns.sort_by_key(|campaign| campaign.term);
    let is_split = |rivals: &&[Campaign]| {
        rivals.len() > 1
            && rivals.iter().all(|it| it.votes <= voters / 2)
            && rivals.iter().any(|it| it.votes + it.lost > voters / 2)
    };
    let terms = campaigns.chunk_by(|one, other| one.term == other.term).filter(is_split);
    terms.map(|rivals| SplitTerm { term: rivals[0].term, votes: rivals.iter().map(|it| it.votes).collect() }).collect()
}
