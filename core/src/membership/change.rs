//! Membership changes: one voter at a time (§4.1 of the dissertation), or through a joint membership (§6).

use alloc::vec::Vec;
use core::fmt;

use bytes::Bytes;

use super::{CONTEXT_MAX, Membership, context_too_long, has, not_member};
use crate::types::NodeId;

/// The way from one membership to the next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub enum Transition {
    /// Directly if at most one voter changes (§4.1 of the dissertation). Otherwise through a joint membership that the
    /// leader leaves automatically (§6).
    #[default]
    Auto,
    /// Through a joint membership that the leader leaves automatically when it is committed.
    Joint,
    /// Through a joint membership that lasts until [`Node::leave_joint`](crate::Node::leave_joint).
    JointUntilLeft,
}

/// One part of a membership change.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Change {
    /// Adds the server as a voter, or makes a learner a voter.
    AddVoter(NodeId),
    /// Adds the server as a learner, or makes a voter a learner. A learner gets the log and does not vote.
    AddLearner(NodeId),
    /// Removes the server from the cluster.
    Remove(NodeId),
    /// Sets the member's [context](Membership::context), which has at most [`CONTEXT_MAX`] bytes. An empty context
    /// removes the old one. Set the context in the same step as [`AddLearner`](Self::AddLearner), and every server that
    /// learns of the new member also learns its address.
    SetContext(NodeId, Bytes),
}

impl Change {
    /// Returns the server that this change affects.
    #[must_use]
    pub const fn node(&self) -> NodeId {
        match self {
            Self::AddVoter(node) | Self::AddLearner(node) | Self::Remove(node) | Self::SetContext(node, _) => *node,
        }
    }
}

/// Why a membership change is invalid.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum ChangeError {
    /// No voter would be left.
    NoVotersLeft,
    /// More than one voter would change at once, which is safe only through a joint membership (§4.1 of the
    /// dissertation).
    NeedsJoint {
        /// The number of voters that would change.
        changed: usize,
    },
    /// The membership is already joint. The cluster must leave it before the next change.
    AlreadyJoint,
    /// The membership is not joint, so the cluster cannot leave it.
    NotJoint,
    /// A context was given for a server that is not a member after the changes.
    NotMember {
        /// The server.
        node: NodeId,
    },
    /// A context is longer than [`CONTEXT_MAX`].
    ContextTooLong {
        /// The server with this context.
        node: NodeId,
        /// The length of the context, in bytes.
        given: usize,
    },
}

impl fmt::Display for ChangeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoVotersLeft => write!(f, "the change would leave 0 voters, but the cluster needs at least 1"),
            Self::NeedsJoint { changed } => {
                write!(f, "the change affects {changed} voters, but only a joint membership can change more than 1")
            }
            Self::AlreadyJoint => write!(f, "the cluster must leave its joint membership before the next change"),
            Self::NotJoint => write!(f, "the cluster has no joint membership to leave"),
            Self::NotMember { node } => not_member(f, *node),
            Self::ContextTooLong { node, given } => context_too_long(f, *node, *given),
        }
    }
}

impl core::error::Error for ChangeError {}

impl Membership {
    /// Returns this membership after `changes`. At most one voter may change (§4.1 of the dissertation).
    ///
    /// # Errors
    ///
    /// If the membership is joint, more than one voter would change, no voter would be left, or a context is invalid.
    pub fn simple(&self, changes: &[Change]) -> Result<Self, ChangeError> {
        if self.is_joint() {
            return Err(ChangeError::AlreadyJoint);
        }
        let changed = self.apply(changes)?;
        let differ = |one: &[NodeId], other: &[NodeId]| one.iter().filter(|&&node| !has(other, node)).count();
        let count = differ(&self.voters, &changed.voters) + differ(&changed.voters, &self.voters);
        if count > 1 { Err(ChangeError::NeedsJoint { changed: count }) } else { Ok(changed) }
    }

    /// Returns the joint membership between this membership and the one after `changes` (§6). The leader leaves
    /// it automatically, unless `transition` is [`JointUntilLeft`](Transition::JointUntilLeft).
    ///
    /// # Errors
    ///
    /// If the membership is already joint, has no voters or would have none, or if a context is invalid.
    pub fn enter_joint(&self, changes: &[Change], transition: Transition) -> Result<Self, ChangeError> {
        if self.is_joint() {
            return Err(ChangeError::AlreadyJoint);
        }
        if self.voters.is_empty() {
            return Err(ChangeError::NoVotersLeft);
        }
        let auto_leave = transition != Transition::JointUntilLeft;
        let mut joint = Self { outgoing: self.voters.clone(), auto_leave, ..self.clone() };
        joint = joint.apply(changes)?;
        Ok(joint)
    }

    /// Returns the membership that follows this joint one. Outgoing voters that are not voters of the new half have
    /// left or are learners.
    ///
    /// # Errors
    ///
    /// If the membership is not joint.
    pub fn leave_joint(&self) -> Result<Self, ChangeError> {
        if !self.is_joint() {
            return Err(ChangeError::NotJoint);
        }
        let mut left = self.clone();
        for node in core::mem::take(&mut left.learners_next) {
            insert(&mut left.learners, node);
        }
        left.outgoing.clear();
        left.auto_leave = false;
        left.drop_contexts();
        Ok(left)
    }

    fn apply(&self, changes: &[Change]) -> Result<Self, ChangeError> {
        let mut changed = self.clone();
        for change in changes {
            match *change {
                Change::AddVoter(node) => {
                    remove(&mut changed.learners, node);
                    remove(&mut changed.learners_next, node);
                    insert(&mut changed.voters, node);
                }
                Change::AddLearner(node) => {
                    remove(&mut changed.voters, node);
                    // A server cannot be a voter and a learner at once. An outgoing voter becomes a learner when the
                    // cluster leaves the joint membership.
                    let list =
                        if has(&changed.outgoing, node) { &mut changed.learners_next } else { &mut changed.learners };
                    insert(list, node);
                }
                Change::Remove(node) => {
                    for list in [&mut changed.voters, &mut changed.learners, &mut changed.learners_next] {
                        remove(list, node);
                    }
                }
                Change::SetContext(node, ref context) if context.len() > CONTEXT_MAX => {
                    return Err(ChangeError::ContextTooLong { node, given: context.len() });
                }
                Change::SetContext(node, ref context) => changed.set_context(node, context.clone()),
            }
        }
        if changed.voters.is_empty() {
            return Err(ChangeError::NoVotersLeft);
        }
        let stays =
            |node| [&changed.voters, &changed.learners, &changed.learners_next].iter().any(|ids| has(ids, node));
        let gets_context = |change: &&Change| matches!(change, Change::SetContext(..));
        if let Some(node) = changes.iter().filter(gets_context).map(Change::node).find(|&node| !stays(node)) {
            return Err(ChangeError::NotMember { node });
        }
        changed.drop_contexts();
        Ok(changed)
    }
}

fn insert(sorted: &mut Vec<NodeId>, node: NodeId) {
    if let Err(position) = sorted.binary_search(&node) {
        sorted.insert(position, node);
    }
}

fn remove(sorted: &mut Vec<NodeId>, node: NodeId) {
    if let Ok(position) = sorted.binary_search(&node) {
        sorted.remove(position);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Change::{AddLearner, AddVoter, Remove};

    fn ids(ids: &[u64]) -> Vec<NodeId> {
        ids.iter().copied().map(NodeId).collect()
    }

    fn of(voters: &[u64]) -> Membership {
        Membership::new(ids(voters)).expect("voters")
    }

    #[test]
    fn a_simple_change_affects_at_most_one_voter() {
        let three = of(&[1, 2, 3]);
        for (changes, expected) in [
            (&[AddVoter(NodeId(4))][..], Ok(4)),
            (&[Remove(NodeId(3))][..], Ok(2)),
            (&[AddLearner(NodeId(3))][..], Ok(2)),
            (&[AddLearner(NodeId(4)), AddLearner(NodeId(5))][..], Ok(3)),
            (&[Remove(NodeId(3)), AddVoter(NodeId(4))][..], Err(ChangeError::NeedsJoint { changed: 2 })),
            (&[Remove(NodeId(1)), Remove(NodeId(2)), Remove(NodeId(3))][..], Err(ChangeError::NoVotersLeft)),
        ] {
            let changed = three.simple(changes).map(|membership| membership.voters().len());
            assert_eq!(changed, expected, "{changes:?}");
        }
    }

    #[test]
    fn a_joint_membership_has_two_halves_until_it_is_left() {
        let joint = of(&[1, 2, 3])
            .enter_joint(&[Remove(NodeId(1)), AddLearner(NodeId(2)), AddVoter(NodeId(4))], Transition::Joint);
        let joint = joint.expect("voters are left");
        assert_eq!((joint.voters(), joint.outgoing()), (&ids(&[3, 4])[..], &ids(&[1, 2, 3])[..]));
        assert_eq!((joint.learners(), joint.learners_next()), (&[][..], &ids(&[2])[..]));
        assert!(joint.is_joint() && joint.auto_leave() && joint.is_valid());
        assert_eq!(joint.enter_joint(&[], Transition::Joint), Err(ChangeError::AlreadyJoint));
        assert_eq!(joint.simple(&[]), Err(ChangeError::AlreadyJoint));
        let left = joint.leave_joint().expect("it is joint");
        assert_eq!((left.voters(), left.learners()), (&ids(&[3, 4])[..], &ids(&[2])[..]));
        assert!(!left.is_joint() && left.is_valid());
        assert_eq!(left.leave_joint(), Err(ChangeError::NotJoint));
    }
}
