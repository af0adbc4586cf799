//! The sentences about a change of the members, which is an entry of the log like a write (§6).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::quorum::majority;
use raftarium_core::{Instant, Membership, NodeId};

use super::Topic;
use super::proposal::Proposal;
use super::reach::Reach;
use super::words::Words;
use crate::explanations::why::{Asks, Thing};
use crate::model::text::list;
use crate::model::trace::RecordId;
use crate::outlook::Fate;

const NAME: &str = "The new list of members";

#[derive(Clone, Debug)]
pub(super) struct MemberChange {
    pub(super) began: RecordId,
    /// The latest record that is news about the change, and its time.
    pub(super) news: RecordId,
    pub(super) at: Instant,
    pub(super) proposal: Proposal,
    /// `None` if the kept part of the trace doesn't tell.
    pub(super) before: Option<Membership>,
    pub(super) after: Membership,
    pub(super) has_changed_quorums: bool,
}

impl MemberChange {
    pub(super) fn running(&self, reach: Reach<'_>) -> Words {
        let Proposal { leader, entry, .. } = self.proposal;
        let change = format!("{leader} {}", self.difference());
        let quorum = match self.has_changed_quorums {
            true => "a quorum",
            false if self.after.is_joint() => "both majorities",
            false => "a majority",
        };

        let text = match reach.leader(leader).filter(|leader| leader.term == entry.term) {
            _ if self.proposal.fate() == Fate::Doomed => "The change of the members can never commit.".into(),
            Some(leader) if reach.lacks_for_commit(leader).is_some() => {
                format!("{change}, but can’t reach {quorum} to commit this change.")
            }
            Some(_) => format!("{change}, and waits for {quorum} to confirm it."),
            None => "The change of the members has lost its leader, and isn’t committed.".into(),
        };

        // A membership takes effect as soon as it is in the log.
        let is_counted = self.proposal.meter().is_some() && !self.has_changed_quorums;
        let voters = if self.after.is_joint() { "" } else { " voters" };
        let majority = is_counted.then(|| format!("The change needs {}{voters}.", self.majority()));
        let mut words = Words::new(Topic::Running, text).with_detail(majority);
        self.proposal.explain(NAME, &mut words);
        if let Some(meter) = self.proposal.meter() {
            words.ask(Asks::NotCommitted, Thing::Entry { server: meter.by, index: entry.index });
        }
        words
    }

    pub(super) fn outcome(&self) -> Words {
        let change = format!("{} {}", self.proposal.leader, self.difference());
        let mut words = if self.proposal.commit.is_some() {
            let majority = (!self.has_changed_quorums).then(|| format!("A majority is now {}.", self.majority()));
            Words::new(Topic::Change, format!("{change}, and the change is committed.")).with_detail(majority)
        } else {
            Words::new(Topic::Change, format!("{change}, but a later leader goes on without this change."))
        };
        self.proposal.explain(NAME, &mut words);
        words
    }

    /// Returns `removes S2 and makes S6 a voter`.
    fn difference(&self) -> String {
        let before = self.before.as_ref().unwrap_or(&self.after);
        if before.is_joint() && !self.after.is_joint() {
            return "leaves the joint membership".into();
        }

        let mut changes = Vec::new();
        for server in before.all() {
            if member(before, server).is_some() && member(&self.after, server).is_none() {
                changes.push(format!("removes {server}"));
            }
        }
        for server in self.after.all() {
            match member(&self.after, server) {
                Some(new) if Some(new) == member(before, server) => {}
                Some(Member::Voter) => changes.push(format!("makes {server} a voter")),
                Some(Member::Learner) => changes.push(format!("makes {server} a learner")),
                None => {}
            }
        }
        if changes.is_empty() { "changes the membership".into() } else { list(&changes) }
    }

    fn majority(&self) -> String {
        let new = self.after.voters().len();
        match self.after.outgoing().len() {
            0 => format!("{} of {new}", majority(new)),
            old => format!("{} of {old} old and {} of {new} new voters", majority(old), majority(new)),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Member {
    Voter,
    Learner,
}

/// Returns what a server will be once the membership is no longer joint.
fn member(membership: &Membership, server: NodeId) -> Option<Member> {
    if membership.voters().contains(&server) {
        return Some(Member::Voter);
    }
    (membership.is_learner(server) || membership.learners_next().contains(&server)).then_some(Member::Learner)
}
