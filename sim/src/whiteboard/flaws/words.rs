//! Explains each [`Flaw`]: first what the board shows, and then the rule that forbids it.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::EntryId;

use super::{Flaw, first_entry};
use crate::model::naming::Naming;
use crate::model::order::Order;
use crate::model::text::{count, list, subject};
use crate::outlook::log::{Log, majority};
use crate::outlook::reasons::{VoterLogs, entry};
use crate::whiteboard::board::{Board, id_of};
use crate::whiteboard::history::Obstacle;

impl Flaw {
    /// Explains the flaw of a board in whole sentences, with the board's names.
    pub(crate) fn text(&self, board: &Board) -> String {
        let names = board.names();
        match *self {
            Self::FallingTerms { server, earlier, later } => format!(
                "{server} has {} after {}. A leader appends entries of its own term, and its log has no later term. \
                 So terms never decrease in a log (§5.1, §5.3).",
                entry(later),
                entry(earlier),
                server = names.of(server)
            ),
            Self::TermBehindLog { server, term, last } => format!(
                "{server} is in term {term}, but has {}. A server adopts the term of each leader that sends it \
                 entries (§5.1).",
                entry(last),
                server = names.of(server)
            ),
            Self::DifferentPrefixes { servers: [one, other], common, different: [own, others] } => format!(
                "{one} and {other} both have {}, but differ before it: index {} has term {} on {one}, and term {} on \
                 {other}. A follower accepts an entry only after the same entries as its leader (Log Matching, §5.3).",
                entry(common),
                own.index,
                own.term,
                others.term,
                one = names.of(one),
                other = names.of(other)
            ),
            Self::DifferentCommands { servers: [one, other], entry: id } => format!(
                "{one} and {other} have different commands in {}. A term has one leader, and it creates one entry for \
                 each index (Log Matching, §5.3).",
                entry(id),
                one = names.of(one),
                other = names.of(other)
            ),
            Self::DifferentStarts { servers: [one, other], term, starts: [own, others] } => format!(
                "The entries of term {term} begin at index {own} on {one}, and at index {others} on {other}. A term \
                 has only one leader (§5.2). It never changes its own entries, and a follower takes an entry only \
                 with all before it (§5.3).",
                one = names.of(one),
                other = names.of(other)
            ),
            Self::TwoLeaders { servers: [one, other], term } => format!(
                "{one} and {other} both lead term {term}. Each server has one vote in a term, and two majorities \
                 overlap (Election Safety, §5.2).",
                one = names.of(one),
                other = names.of(other)
            ),
            Self::NeverCampaigned { leader, term } => {
                format!(
                    "{} leads term {term}. But a candidate raises its term, and votes for itself (§5.2).",
                    names.of(leader)
                )
            }
            Self::LeaderLacksEntry { leader, entry: id, holder } => format!(
                "{leader} leads term {}, but lacks {}, which {holder} has. Only the leader of a term creates its \
                 entries, and it never deletes one (Leader Append-Only, §5.3).",
                id.term,
                entry(id),
                leader = names.of(leader),
                holder = names.of(holder)
            ),
            Self::UnsafeCommit { server, entry: id, ref plan } => {
                let ids = Vec::from_iter((0..board.servers.len()).map(id_of));
                format!(
                    "{server} has committed {}, but {} lacks it. {} Each later leader must have a committed entry \
                     (Leader Completeness, §5.4).",
                    entry(id),
                    names.of(ids[plan.victory().leader]),
                    VoterLogs { ids: &ids, logs: &board.logs(), naming: names.naming() }.way(plan),
                    server = names.of(server)
                )
            }
            Self::TooFewCopies { server, entry: id, copies } => format!(
                "{} has committed {}, but it is on only {copies} of the {} servers. A commit needs a majority, and no \
                 server deletes a committed entry (§5.3).",
                names.of(server),
                entry(id),
                board.servers.len()
            ),
            Self::TooFewVotes { server, entry: id, votes } => format!(
                "{} has {}, so that term had a leader. But with these terms and votes, no candidate got more than \
                 {votes} of the {} votes that a leader needs (§5.2).",
                names.of(server),
                entry(id),
                majority(board.servers.len())
            ),
            Self::NoElection(ref obstacle) => no_election(&board.logs(), obstacle, names.naming()),
        }
    }
}

/// Explains why nobody can have won an election.
fn no_election(logs: &[Log], obstacle: &Obstacle, names: Naming<'_>) -> String {
    let Obstacle { term, base, newer, absent } = obstacle;
    let first = first_entry(obstacle);
    let had = if *base == EntryId::ZERO { "was empty".into() } else { format!("ended with {}", entry(*base)) };
    let mut sentences = Vec::from([if logs.iter().any(|log| log.contains(first)) {
        format!("Only the leader of term {term} can have created {}. At its election, its log {had}.", entry(first))
    } else {
        format!("At the election of term {term}, the log of the leader {had}.")
    }]);

    if !newer.is_empty() {
        let mut newer = newer.clone();
        newer.order_by_key(|last| (last.term, last.index));
        let kinds = newer
            .chunk_by(|one, other| one == other)
            .map(|same| format!("{} with {}", count(same.len() as u64, "log", "logs"), entry(same[0])));
        sentences.push(format!(
            "At least {} of the {} servers had a newer log by then: {}. No later leader can have brought them these entries. \
             Such a server rejects the candidate (§5.4.1).",
            newer.len(),
            logs.len(),
            list(&Vec::from_iter(kinds))
        ));
    }
    if !absent.is_empty() {
        let absent = Vec::from_iter(absent.iter().map(|&server| id_of(server)));
        let are = subject(&names.each(&absent), "is", "are");
        sentences.push(format!("{are} still in an earlier term, or voted for another server in term {term} (§5.2)."));
    }
    let votes = logs.len() - newer.len() - absent.len();
    sentences.push(format!("That leaves {votes} of the {} votes that a leader needs.", majority(logs.len())));
    sentences.join(" ")
}
