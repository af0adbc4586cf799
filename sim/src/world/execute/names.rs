//! Checks the names and values in commands.

use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;

use raftarium_core::sorted::SortedSet;
use raftarium_core::{Config, Instant, NodeId, Settings};

use crate::model::address::ClientId;
use crate::model::command::{Command, OPS_MAX, Pace, PacketAct, Timed};
use crate::model::command_error::CommandError;
use crate::model::crdt::LocalChange;
use crate::model::setup::{DURATION_MAX, SERVERS_MAX, micros};
use crate::world::clock::DRIFT_PPM_MAX;

/// The number of servers and clients. These define the valid names.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Names {
    pub(crate) servers: u32,
    pub(crate) clients: u32,
}

impl Names {
    /// Adds the servers that `commands` add until `at`.
    pub(crate) fn after(self, commands: &[Timed], at: Instant) -> Self {
        let adds = |timed: &&Timed| timed.at <= at && timed.command == Command::AddServer;
        let added = u32::try_from(commands.iter().filter(adds).count()).unwrap_or(u32::MAX);
        Self { servers: self.servers.saturating_add(added).min(SERVERS_MAX), ..self }
    }

    /// Checks the names and values in `command`, independent of the state of the world.
    pub(crate) fn check(self, command: &Command) -> Result<(), CommandError> {
        match command {
            Command::Crash { server }
            | Command::Restart { server }
            | Command::TimeOut { server }
            | Command::Isolate { server }
            | Command::Kill { server }
            | Command::CrashAfter { server, outputs: _ }
            | Command::Pause { server }
            | Command::Resume { server }
            | Command::Wipe { server }
            | Command::LeaveJoint { server }
            | Command::ForgetLeader { server }
            | Command::Compact { server }
            | Command::MakeMistakes { server, mistakes: _ }
            | Command::RequestSnapshot { server }
            | Command::FlipBit { server, index: _ } => self.known(*server),
            Command::Transfer { server, to } => {
                self.known(*server)?;
                self.known(*to)
            }
            Command::ChangeMembership { server, changes, how: _ } => {
                self.known(*server)?;
                changes.iter().try_for_each(|change| self.known(change.node()))
            }
            Command::SetDisk { server, settings } => {
                self.known(*server)?;
                settings.check().map_err(|error| CommandError::Setting(error.to_string()))
            }
            Command::SetClock { server, drift_ppm } => {
                self.known(*server)?;
                within("drift_ppm", i64::from(*drift_ppm), i64::from(DRIFT_PPM_MAX), " ppm")
            }
            Command::JumpClock { server, by_us } => {
                self.known(*server)?;
                within("by_us", *by_us, i64::try_from(micros(DURATION_MAX)).unwrap_or(i64::MAX), " µs")
            }
            Command::Configure { server, settings } => {
                self.known(*server)?;
                Config::new(Settings::clone(settings)).map_err(|error| CommandError::Setting(error.to_string()))?;
                Ok(())
            }
            Command::Request { client, server, op } => {
                self.known_client(*client, *server)?;
                Ok(op.check()?)
            }
            Command::Enqueue { client, server, op } => {
                // Every world has a first client.
                self.known_client(client.unwrap_or(ClientId(1)), *server)?;
                Ok(op.check()?)
            }
            Command::GiveUp { client } => self.known_client(*client, None),
            Command::Requests { client, server, ops, pace } => {
                self.known_client(*client, *server)?;
                if ops.is_empty() || ops.len() > OPS_MAX {
                    let given = ops.len();
                    return Err(CommandError::Setting(format!(
                        "there are {given} operations, but there must be 1 to {OPS_MAX}"
                    )));
                }
                match pace {
                    Pace::Every(given) if *given > DURATION_MAX => {
                        return Err(CommandError::DelayTooLong { given: *given, max: DURATION_MAX });
                    }
                    Pace::Every(_) | Pace::Answered => {}
                }
                ops.iter().try_for_each(|op| Ok(op.check()?))
            }
            Command::SetRetries { client, retries: _ } => self.known_client(*client, None),
            Command::Cut { from, to, both: _ }
            | Command::Heal { from, to, both: _ }
            | Command::Clog { from, to, both: _ }
            | Command::Unclog { from, to, both: _ }
            | Command::Filter { from, to, both: _, classes: _ }
            | Command::Attack { from, to, attack: _ } => self.known_link(*from, *to),
            Command::SetLink { from, to, both: _, settings } => {
                self.known_link(*from, *to)?;
                settings.check().map_err(|error| CommandError::Setting(error.to_string()))
            }
            Command::SetAllLinks { settings } => {
                settings.check().map_err(|error| CommandError::Setting(error.to_string()))
            }
            Command::Packet { packet: _, act: PacketAct::Delay(given) } | Command::Delay { by: given, .. }
                if *given > DURATION_MAX =>
            {
                Err(CommandError::DelayTooLong { given: *given, max: DURATION_MAX })
            }
            Command::Delay { from, to, .. } => self.known_link(*from, *to),
            Command::ChangeLocally { server, change } => {
                self.known(*server)?;
                if let LocalChange::Give { to, count: _ } = change {
                    self.known_link(*server, *to)?;
                }
                Ok(change.check()?)
            }
            Command::Partition { groups } => self.known_groups(groups),
            Command::HealAll | Command::AddServer | Command::Packet { .. } | Command::Protect { .. } => Ok(()),
        }
    }

    fn known(self, server: NodeId) -> Result<(), CommandError> {
        let servers = self.servers;
        if server.0 == 0 || server.0 > u64::from(servers) {
            return Err(CommandError::UnknownServer { given: server, servers });
        }
        Ok(())
    }

    fn known_client(self, client: ClientId, server: Option<NodeId>) -> Result<(), CommandError> {
        let clients = self.clients;
        if client.0 == 0 || client.0 > clients {
            return Err(CommandError::UnknownClient { given: client, clients });
        }
        server.map_or(Ok(()), |server| self.known(server))
    }

    fn known_link(self, from: NodeId, to: NodeId) -> Result<(), CommandError> {
        self.known(from)?;
        self.known(to)?;
        if from == to { Err(CommandError::SameEnds { server: from }) } else { Ok(()) }
    }

    fn known_groups(self, groups: &[Vec<NodeId>]) -> Result<(), CommandError> {
        let mut named = SortedSet::new();
        for group in groups {
            let mut members = SortedSet::new();
            for &server in group {
                self.known(server)?;
                if !members.insert(server) {
                    return Err(CommandError::Repeated { server });
                }
            }
            named.extend(members);
        }
        let rest = usize::from(u32::try_from(named.len()).is_ok_and(|named| named < self.servers));
        if groups.iter().any(Vec::is_empty) || groups.len() + rest < 2 {
            return Err(CommandError::OneGroup);
        }
        Ok(())
    }
}

/// Checks that `given` lies between -`max` and `max`.
fn within(name: &str, given: i64, max: i64, unit: &str) -> Result<(), CommandError> {
    if given.unsigned_abs() <= max.unsigned_abs() {
        return Ok(());
    }
    Err(CommandError::Setting(format!("{name} is {given}{unit}, but must be between -{max}{unit} and {max}{unit}")))
}
