//! Checks whether a command is possible.

use raftarium_core::{CampaignError, Instant, Node, NodeId};

use super::Names;
use crate::model::address::position;
use crate::model::command::Command;
use crate::model::command_error::{CommandError, Refusal};
use crate::model::setup::SERVERS_MAX;
use crate::world::World;
use crate::world::server::Server;

impl World {
    /// Checks whether `command` is possible now.
    ///
    /// # Errors
    ///
    /// If a name or a value is invalid, or the command does not fit the current state.
    pub fn check(&self, command: &Command) -> Result<(), CommandError> {
        if self.is_recorded() {
            return Err(CommandError::Recorded);
        }
        self.check_names(command)?;
        match command {
            Command::Crash { server } | Command::Kill { server } | Command::CrashAfter { server, outputs: _ } => {
                self.up(*server).map(|_| ())
            }
            Command::Restart { server } | Command::Wipe { server } => match self.up(*server) {
                Ok(_) => Err(CommandError::Up { server: *server }),
                Err(_) => Ok(()),
            },
            Command::Pause { server } => self.active(*server).map(|_| ()),
            Command::Resume { server } => match self.active(*server) {
                Err(CommandError::Paused { .. }) => Ok(()),
                Ok(_) => Err(CommandError::NotPaused { server: *server }),
                Err(error) => Err(error),
            },
            Command::ChangeMembership { server, .. }
            | Command::LeaveJoint { server }
            | Command::RequestSnapshot { server }
            | Command::Transfer { server, .. } => {
                let server = self.active(*server)?;
                let now = server.clock.read(self.now());
                let Some(node) = server.node() else { return Ok(()) };
                check_call(node, now, command).map_err(|reason| CommandError::Refused { server: server.id, reason })
            }
            Command::ForgetLeader { server } => self.active(*server).map(|_| ()),
            Command::Compact { server } => {
                let some = |node: &Node| {
                    let applied = node.applied_index();
                    applied > node.log().snapshot().index && node.membership_at(applied).is_some()
                };
                let possible = self.active(*server)?.node().is_some_and(some);
                if possible { Ok(()) } else { Err(CommandError::NothingToCompact { server: *server }) }
            }
            Command::AddServer if self.servers.len() >= usize::try_from(SERVERS_MAX).unwrap_or(usize::MAX) => {
                Err(CommandError::TooManyServers { max: SERVERS_MAX })
            }
            Command::FlipBit { server, index } => {
                let damaged = self.servers[position(*server)].disk.clone().flip(*index);
                if damaged { Ok(()) } else { Err(CommandError::NothingWritten { server: *server }) }
            }
            Command::TimeOut { server } => {
                let server_ = self.active(*server)?;
                let now = server_.clock.read(self.now());
                match server_.node().map_or(Ok(()), |node| node.check_campaign(now)) {
                    Ok(()) => Ok(()),
                    Err(CampaignError::AlreadyLeader { .. }) => Err(CommandError::AlreadyLeader { server: *server }),
                    Err(error) => Err(CommandError::CannotCampaign { server: *server, error }),
                }
            }
            Command::Request { client, .. } | Command::Requests { client, .. } if self.clients.is_busy(*client) => {
                Err(CommandError::ClientBusy { client: *client })
            }
            Command::Packet { packet, act: _ } if !self.environment.network.has(*packet) => {
                Err(CommandError::UnknownPacket { given: *packet })
            }
            Command::ChangeLocally { server, change } => {
                self.active(*server)?;
                self.effect(*server, change).map(|_| ())
            }
            Command::Attack { from, to, attack } => self.forged(*from, *to, *attack).map(|_| ()),
            _ => Ok(()),
        }
    }

    /// Checks the names and values in `command`, independent of the state of the servers.
    ///
    /// # Errors
    ///
    /// If a name or a value is invalid.
    #[doc(hidden)]
    pub fn check_names(&self, command: &Command) -> Result<(), CommandError> {
        self.names().check(command)
    }

    /// Returns the valid names.
    pub(crate) fn names(&self) -> Names {
        Names { servers: u32::try_from(self.servers.len()).unwrap_or(u32::MAX), clients: self.setup.clients }
    }

    /// Returns the server if it runs and is not paused.
    fn active(&self, id: NodeId) -> Result<&Server, CommandError> {
        let server = self.up(id)?;
        if server.paused { Err(CommandError::Paused { server: id }) } else { Ok(server) }
    }

    fn up(&self, id: NodeId) -> Result<&Server, CommandError> {
        let server = &self.servers[position(id)];
        if server.node().is_some() { Ok(server) } else { Err(CommandError::Down { server: id }) }
    }
}

/// Checks whether `node` would accept the call that `command` stands for.
fn check_call(node: &Node, now: Instant, command: &Command) -> Result<(), Refusal> {
    match command {
        Command::ChangeMembership { changes, how, .. } => {
            node.check_change(now, changes, *how).map(drop).map_err(Refusal::Membership)
        }
        Command::LeaveJoint { .. } => node.check_leave_joint().map(drop).map_err(Refusal::Membership),
        Command::RequestSnapshot { .. } => node.check_snapshot_request().map_err(Refusal::Snapshot),
        Command::Transfer { to, .. } => node.check_transfer(*to).map_err(Refusal::Transfer),
        _ => Ok(()),
    }
}
