//! The leader's entries: the commands of clients with the time of the cluster, and the switch to a new version.

use std::time::Duration;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, Request};
use raftarium_core::{Instant, LogIndex, NodeId, Payload, ProposeError};

use super::{Origin, Server};
use crate::clock::TOLERANCE;
use crate::encoding::{self, Encoding};
use crate::machine::StateMachine;
use crate::net::link::About;
use crate::net::request::Reply;
use crate::state::control::{self, Control};
use crate::sys::Locked;

/// The facts about another server count for this long. Its program may have changed since then.
pub(super) const FRESH: Duration = Duration::from_secs(1);

/// The progress of this leader's switch to a new version.
#[derive(Default)]
pub(super) struct Switch {
    /// The last entry at the time when all voters had the version.
    after: Option<LogIndex>,
    /// The entry of the last switch.
    entry: LogIndex,
}

impl<M: StateMachine> Server<M> {
    /// Returns the time for new entries. One wrong clock can't push it ahead, because most clocks must have reached it.
    pub(super) fn stamp(&mut self, now: Instant) -> Instant {
        let own = self.shared.wall.locked().now();
        let others = self.node.membership().voters().iter().filter_map(|id| self.links.about(*id, Duration::MAX));
        let mut clocks: Vec<Instant> = others.map(|about| about.wall).chain([own]).collect();
        clocks.sort_unstable();
        self.leader_clock.next(now, own.min(clocks[(clocks.len() - 1) / 2] + TOLERANCE), self.shared.time())
    }

    /// Appends an encoded envelope, with the time `at`. Returns the reply, or `None` if it comes later.
    pub(super) fn propose(
        &mut self,
        now: Instant,
        at: Instant,
        envelope: Bytes,
        from: Origin,
    ) -> Option<Reply<M::Answer>> {
        let request = match Envelope::decode(envelope) {
            Ok(envelope) => envelope.request,
            Err(error) => return Some(Reply::Refused(error.to_string())),
        };
        if let (Origin::There(_), Request::Command { session, command, .. }) = (from, &request)
            && *session != control::SESSION
            && let Err(why) = encoding::decode::<M::Command>(command)
        {
            return Some(Reply::Refused(format!(
                "the leader {} can't read this command: {why}. A new command needs a new `VERSION`, and `needs`",
                self.node.id()
            )));
        }
        if let Request::Command { command, .. } = &request
            && Encoding::of(command) == Encoding::Exact
            && let Some(id) = self.earlier_release()
        {
            return Some(Reply::Refused(format!(
                "{id} runs an earlier release of Raftarium, which would change this command. Upgrade it first"
            )));
        }
        if let Some(index) = self.skips.awaited() {
            return Some(Reply::Again(format!("the leader waits until all members agree to skip entry {index}")));
        }

        if std::mem::take(&mut self.may_be_new) && self.is_new_cluster() {
            self.propose_control(Control::Version(M::VERSION));
        }
        match self.node.propose(now, Envelope { at, request }.encode().into()) {
            Ok(id) => {
                self.proposed.insert((id.index, id.term), from);
                None
            }
            Err(error @ ProposeError::CommandTooLarge { .. }) => Some(Reply::Refused(error.to_string())),
            Err(error) => Some(Reply::Again(error.to_string())),
        }
    }

    /// Returns a member that was last seen with release 0.1.2.
    fn earlier_release(&self) -> Option<NodeId> {
        let is_earlier =
            |id: &NodeId| self.links.about(*id, Duration::MAX).is_some_and(|about| !about.is_current_release);
        self.node.membership().all().into_iter().find(is_earlier)
    }

    /// Whether the cluster has had no command so far. Then it begins with the version of its first leader, unless a voter is known
    /// to have an earlier one.
    fn is_new_cluster(&self) -> bool {
        let log = self.node.log();
        let has_commands = || log.entries().iter().any(|entry| matches!(entry.payload, Payload::Command(_)));
        let is_older = |id: &NodeId| self.version_of(*id).is_some_and(|version| version < M::VERSION);
        M::VERSION > 0
            && log.base().index.0 == 0
            && !has_commands()
            && !self.node.membership().voters().iter().any(is_older)
    }

    /// Appends an entry of the library, if this server leads.
    pub(super) fn propose_control(&mut self, control: Control) {
        let now = self.clock.now();
        let envelope = Envelope { at: self.stamp(now), request: control.request() };
        // The next maintenance tries again.
        let _ = self.node.propose(now, envelope.encode().into());
    }

    /// Returns the time after which a silent server counts as dead. It misses at least four heartbeats in this time.
    pub(super) fn silence_max(&self) -> Duration {
        self.node.config().settings().election_timeout_min.max(FRESH)
    }

    /// Returns the version of a server's program. Earlier releases don't tell it.
    pub(super) fn version_of(&self, id: NodeId) -> Option<u32> {
        if id == self.node.id() { Some(M::VERSION) } else { self.links.about(id, FRESH).map(|about| about.version) }
    }

    /// Whether another server has recently said that it applies no more entries.
    pub(super) fn has_halted(&self, id: NodeId) -> bool {
        self.links.about(id, self.silence_max()).is_some_and(|about| about.is_halted)
    }

    /// Switches to the newest version that all voters have. There is no way back, so each of them must first have applied the
    /// log with its new program.
    pub(super) fn raise_version(&mut self) {
        let (membership, version, own) = (self.node.membership(), self.shared.version(), self.node.id());
        if !self.node.is_leader() || version >= M::VERSION || self.switch.entry > self.node.applied_index() {
            return;
        }

        let voters = Vec::from_iter(membership.all().into_iter().filter(|id| membership.is_voter(*id)));
        let common = voters.iter().map(|id| self.version_of(*id).unwrap_or(0)).min().unwrap_or(0).min(M::VERSION);
        if common <= version {
            return self.switch.after = None;
        }

        let last = self.node.log().last().index;
        let needed = *self.switch.after.get_or_insert(last);
        let is_fit = |about: About| !about.is_halted && (about.applied >= needed || !about.is_current_release);
        let about = |id: NodeId| if id == own { Some(self.shared.about(false)) } else { self.links.about(id, FRESH) };
        if voters.into_iter().all(|id| about(id).is_some_and(is_fit)) {
            tracing::info!("all voters have version {common}, so {own} switches the cluster to it");
            self.propose_control(Control::Version(common));
            self.switch = Switch { after: None, entry: self.node.log().last().index };
        }
    }
}
