//! The leader's entries: the commands of clients with the time of the cluster, and the switch to a new version.

use std::time::Duration;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, Request};
use raftarium_core::{Instant, NodeId, Payload, ProposeError};

use super::{Origin, Server};
use crate::clock::TOLERANCE;
use crate::encoding;
use crate::machine::StateMachine;
use crate::net::request::Reply;
use crate::state::control::{self, Control};
use crate::sys::Locked;

/// The facts about another server count for this long. Its program may have changed since then.
pub(super) const FRESH: Duration = Duration::from_secs(1);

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

    /// Whether the cluster has had no command so far. Then it begins with the version of its first leader.
    fn is_new_cluster(&self) -> bool {
        let log = self.node.log();
        let has_commands = || log.entries().iter().any(|entry| matches!(entry.payload, Payload::Command(_)));
        M::VERSION > 0 && log.base().index.0 == 0 && !has_commands()
    }

    /// Appends an entry of the library, if this server leads.
    pub(super) fn propose_control(&mut self, control: Control) {
        let now = self.clock.now();
        let envelope = Envelope { at: self.stamp(now), request: control.request() };
        // The next look tries again.
        let _ = self.node.propose(now, envelope.encode().into());
    }

    /// Returns the version of a server's program. Earlier releases don't tell it.
    pub(super) fn version_of(&self, id: NodeId) -> Option<u32> {
        if id == self.node.id() { Some(M::VERSION) } else { self.links.about(id, FRESH).map(|about| about.version) }
    }

    /// Whether another server has recently said that it applies no more entries.
    pub(super) fn has_halted(&self, id: NodeId) -> bool {
        self.links.about(id, FRESH).is_some_and(|about| about.is_halted)
    }

    /// Switches to the newest version that all voters have.
    pub(super) fn raise_version(&mut self) {
        let (membership, version) = (self.node.membership(), self.shared.version());
        if !self.node.is_leader() || version >= M::VERSION || self.switch > self.node.applied_index() {
            return;
        }
        let voters = membership.all().into_iter().filter(|id| membership.is_voter(*id));
        let common = voters.map(|id| self.version_of(id).unwrap_or(0)).min().unwrap_or(0).min(M::VERSION);
        if common > version {
            tracing::info!("all voters have version {common}, so {} switches the cluster to it", self.node.id());
            self.propose_control(Control::Version(common));
            self.switch = self.node.log().last().index;
        }
    }
}
