//! Saving the whole state of a running node, and continuing from it.
//!
//! A node is a function of its inputs. With a checkpoint and the inputs after it, another program can repeat everything
//! that the node did.

use alloc::vec::Vec;
use core::fmt;

use super::Node;
use super::commit::Overtaken;
use super::poll::Outbox;
use super::role::State;
use super::snapshot::{AppliedBytes, Incoming};
use crate::config::Config;
use crate::membership::Membership;
use crate::output::HardState;
use crate::replica::buffers::BufferPool;
use crate::replica::durability::Durability;
use crate::replica::forwards::Forwards;
use crate::replica::log::{Entry, Log, Payload};
use crate::replica::persistent::PersistentState;
use crate::replica::proposals::Proposals;
use crate::replica::reads::Reads;
use crate::start::{DurableState, StartError};
use crate::time::{Instant, Wait};
use crate::types::{EntryId, LogIndex, NodeId, Term};

/// The state of a running node, without its settings and without the entries of its log.
///
/// Unlike a [`DurableState`], this includes timers, votes and the progress of followers. A node from
/// [`resume`](Self::resume) behaves exactly like the original. This is for recordings and debuggers: a server must
/// always [start](Node::start) from its disk.
///
/// The serialized form can change with each version of this crate.
#[derive(Clone, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub struct Checkpoint {
    id: NodeId,
    now: Instant,
    term: Term,
    vote: Option<NodeId>,
    base: EntryId,
    snapshot: EntryId,
    /// The membership at the base of the log. `None` for a server that had not joined by then.
    membership: Option<Membership>,
    durability: Durability,
    commit: LogIndex,
    state: State,
    attempt: u32,
    ballots: u64,
    removed: Option<EntryId>,
    shown: EntryId,
    proposals: Proposals,
    reads: Reads,
    forwards: Forwards,
    applying: LogIndex,
    applied: LogIndex,
    /// The two fields of [`Overtaken`].
    overtaken: (LogIndex, LogIndex),
    incoming: Option<Incoming>,
    snapshot_wanted: Option<Wait>,
    applied_bytes: AppliedBytes,
    snapshot_requested: bool,
    votes_withheld_until: Instant,
}

/// Why a [`Checkpoint`] cannot be resumed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum CheckpointError {
    /// The log or the membership is impossible.
    Log(StartError),
    /// Two parts of the state contradict each other, such as a commit index beyond the end of the log.
    Contradictory,
}

impl fmt::Display for CheckpointError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Log(error) => write!(f, "{error}"),
            Self::Contradictory => write!(f, "the parts of the checkpoint contradict each other"),
        }
    }
}

impl core::error::Error for CheckpointError {}

impl Node {
    /// Returns the state of this node. Save its [settings](Self::config) and the [entries](Log::entries) of its log,
    /// too.
    ///
    /// Returns `None` while the node has outputs. [Poll](Self::poll) it first until there are no more.
    #[must_use]
    pub fn checkpoint(&self) -> Option<Checkpoint> {
        let is_sending = matches!(&self.state, State::Leader(leader) if leader.sending_to.is_some());
        if !self.outbox.is_empty() || self.persistent.is_dirty() || is_sending || self.proposals.has_outcomes() {
            return None;
        }
        let log = self.persistent.log();
        Some(Checkpoint {
            id: self.id,
            now: self.now,
            term: self.current_term(),
            vote: self.persistent.voted_for(),
            base: log.base(),
            snapshot: log.snapshot(),
            membership: Some(self.persistent.memberships().at(log.base().index)).filter(|it| it.is_valid()).cloned(),
            durability: self.persistent.durability().clone(),
            commit: self.commit_index,
            state: self.state.clone(),
            attempt: self.election_attempts,
            ballots: self.election_round,
            removed: self.removed,
            shown: self.last_from_leader,
            proposals: self.proposals.clone(),
            reads: self.reads.clone(),
            forwards: self.forwards.clone(),
            applying: self.applying,
            applied: self.last_applied,
            overtaken: (self.overtaken.after, self.overtaken.through),
            incoming: self.incoming,
            snapshot_wanted: self.snapshot_wanted,
            applied_bytes: self.applied_bytes,
            snapshot_requested: self.snapshot_requested,
            votes_withheld_until: self.votes_withheld_until,
        })
    }
}

impl Checkpoint {
    /// Returns the server's id.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// Returns a node that continues from here, with these settings and these entries of the log.
    ///
    /// # Errors
    ///
    /// If the parts do not belong together.
    pub fn resume(self, config: Config, entries: Vec<Entry>) -> Result<Node, CheckpointError> {
        // A server that has joined may keep entries from before its first membership, but its snapshot has one.
        let mut covered = entries.iter().take_while(|entry| entry.id.index <= self.snapshot.index);
        let first = covered.find_map(|entry| match &entry.payload {
            Payload::Membership(membership) => Some(Membership::clone(membership)),
            Payload::NoOp | Payload::Command(_) => None,
        });
        let membership = self.membership.clone().or(first).unwrap_or_else(Membership::empty);
        let hard_state = HardState { term: self.term, vote: self.vote, commit: self.commit };
        let durable = DurableState {
            hard_state,
            base: self.base,
            membership,
            entries,
            applied: self.applied.max(self.base.index),
        };
        durable.check(config.rules()).map_err(CheckpointError::Log)?;
        let membership = self.membership.clone().unwrap_or_else(Membership::empty);
        let log = Log::resume(self.base, self.snapshot, durable.entries).ok_or(CheckpointError::Contradictory)?;
        if !self.is_consistent(&log) {
            return Err(CheckpointError::Contradictory);
        }
        Ok(Node {
            id: self.id,
            config,
            now: self.now,
            persistent: PersistentState::resume(self.term, self.vote, log, membership, self.durability),
            commit_index: self.commit,
            state: self.state,
            election_attempts: self.attempt,
            election_round: self.ballots,
            removed: self.removed,
            last_from_leader: self.shown,
            proposals: self.proposals,
            reads: self.reads,
            forwards: self.forwards,
            applying: self.applying,
            last_applied: self.applied,
            overtaken: Overtaken { after: self.overtaken.0, through: self.overtaken.1 },
            incoming: self.incoming,
            snapshot_wanted: self.snapshot_wanted,
            applied_bytes: self.applied_bytes,
            snapshot_requested: self.snapshot_requested,
            votes_withheld_until: self.votes_withheld_until,
            outbox: Outbox::default(),
            buffers: BufferPool::default(),
        })
    }

    /// Checks the relations that the methods of a node rely on.
    fn is_consistent(&self, log: &Log) -> bool {
        let last = log.last_index();
        let in_order = self.applied <= self.applying
            && self.applying <= self.commit
            && self.commit <= last
            && self.snapshot.index <= self.applied
            && self.overtaken.0 <= self.overtaken.1
            && self.overtaken.1 <= self.applying;
        let followers = match &self.state {
            State::Leader(leader) => leader.is_consistent(self.id, last),
            State::Follower(_) | State::PreCandidate(_) | State::Candidate(_) => true,
        };
        in_order && followers && self.durability.is_consistent(last) && self.proposals.is_consistent()
    }
}
