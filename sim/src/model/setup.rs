//! The setup of a world: everything about a run that is chosen before it begins.

use alloc::vec::Vec;
use core::num::NonZeroU32;
use core::time::Duration;

use raftarium_core::sessions::SessionLimits;
use raftarium_core::{Config, ConfigError, Membership, MembershipError, NodeId, Settings, StartError};
use serde::{Deserialize, Serialize};

use crate::model::address::position;
use crate::model::disk::DiskSettings;
use crate::model::host::HostSettings;
use crate::model::initial::{self, Initial};
use crate::model::link::LinkSettings;
use crate::model::op::OpError;
use crate::model::request::Retries;
use crate::model::setup_file::World;

/// The maximum number of servers in a world.
pub const SERVERS_MAX: u32 = 51;
/// Stories switch elections off with a timeout of at least this length.
pub const NEVER: Duration = Duration::from_secs(10);
/// The maximum number of clients in a world.
pub const CLIENTS_MAX: u32 = 9;
/// The longest duration that a setting can have, such as a latency, a write or a client's timeout: one hour.
pub const DURATION_MAX: Duration = Duration::from_secs(60 * 60);
/// A probability of 100 %, in parts per million.
pub const CERTAIN_PPM: u32 = 1_000_000;

/// The setup of a world. Together with the commands, it determines everything that happens.
///
/// In files, a setup has the form of a [`World`].
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "World", into = "World")]
pub struct Setup {
    /// The seed of all random numbers in the run.
    pub seed: u64,
    /// The number of servers, from 1 to [`SERVERS_MAX`]. They are named S1, S2 and so on.
    pub servers: u32,
    /// The number of clients, from 1 to [`CLIENTS_MAX`]. They are named C1, C2 and so on.
    pub clients: u32,
    /// The settings of the servers. Their own seed is ignored, because the world derives one from its seed.
    pub raft: Settings,
    /// The initial settings of the links between servers. Links to clients always keep these settings.
    pub link: LinkSettings,
    /// The initial settings of all disks.
    pub disk: DiskSettings,
    /// The initial disk contents. Servers that are not listed start with an empty disk.
    pub initial: Vec<Initial>,
    /// How long a client waits for an answer before it gives up or retries. The timeout doubles with each retry, up to
    /// 64 times its initial value.
    pub request_timeout: Duration,
    /// The reaction of clients if no answer arrives in time.
    pub retries: Retries,
    /// The maximum number of sessions in the state machine. Opening one more ends the least recently used session.
    pub sessions_max: NonZeroU32,
    /// The settings of the hosts. The first applies to S1, the second to S2, and the list repeats after its end. If it
    /// is empty, every host has the default settings.
    pub hosts: Vec<HostSettings>,
    /// How many append requests and their answers arrive a second time, up to a minute later, in parts per million.
    /// Other messages between servers are copied 20 times as often, but at most half of them.
    pub late_copies_ppm: u32,
    /// Whether clients hear of each new leader. They then avoid a deposed one, and stop waiting for it one election timeout
    /// later. Requests to a chosen server are not affected.
    pub clients_follow_leader: bool,
}

fn sessions_max() -> NonZeroU32 {
    SessionLimits::default().sessions_max
}

impl Default for Setup {
    /// Returns a setup with five servers, three clients, and a network like one between nearby data centres. The
    /// servers run Raft as in the paper, without later extensions.
    fn default() -> Self {
        Self {
            seed: 42,
            servers: 5,
            clients: 3,
            raft: Settings::plain(),
            link: LinkSettings::default(),
            disk: DiskSettings::default(),
            initial: Vec::new(),
            request_timeout: Duration::from_secs(10),
            retries: Retries::Never,
            sessions_max: sessions_max(),
            hosts: Vec::new(),
            late_copies_ppm: 0,
            clients_follow_leader: false,
        }
    }
}

/// The reason why a [`Setup`] is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[non_exhaustive]
pub enum SetupError {
    /// A number is out of range.
    #[error("{name} is {given}{unit}, but must be between {min}{unit} and {max}{unit}")]
    OutOfRange {
        /// The setting.
        name: &'static str,
        /// The rejected value.
        given: u64,
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
        /// The unit of the three values, or an empty string for a count.
        unit: &'static str,
    },
    /// A setting of the servers is invalid.
    #[error("{0}")]
    Raft(ConfigError),
    /// An initial state belongs to a server that does not exist.
    #[error("there is an initial state for {given}, but the servers are S1 to S{servers}")]
    UnknownServer {
        /// The rejected value.
        given: NodeId,
        /// The number of servers.
        servers: u32,
    },
    /// A server has two initial states.
    #[error("{given} has two initial states, but can have only one")]
    RepeatedServer {
        /// The server.
        given: NodeId,
    },
    /// The initial log of a server contains an invalid operation.
    #[error("an entry in the initial log of {server} is invalid: {error}")]
    Op {
        /// The server.
        server: NodeId,
        /// The reason.
        error: OpError,
    },
    /// The initial state of a server contains an invalid membership.
    #[error("the initial membership of {server} is invalid: {error}")]
    Membership {
        /// The server.
        server: NodeId,
        /// The reason.
        error: MembershipError,
    },
    /// A server cannot start from its initial state, because no correct server leaves such a state behind.
    #[error("{server} cannot start from its initial state: {error}")]
    Start {
        /// The server.
        server: NodeId,
        /// The reason.
        error: StartError,
    },
}

impl From<ConfigError> for SetupError {
    fn from(error: ConfigError) -> Self {
        Self::Raft(error)
    }
}

impl Setup {
    /// Checks all settings.
    ///
    /// # Errors
    ///
    /// Names the first invalid setting, its value and the allowed values.
    pub fn check(&self) -> Result<(), SetupError> {
        count("servers", self.servers, SERVERS_MAX)?;
        count("clients", self.clients, CLIENTS_MAX)?;
        Config::new(self.raft.clone())?;
        self.link.check()?;
        self.disk.check()?;
        self.hosts.iter().try_for_each(HostSettings::check)?;
        if self.late_copies_ppm > CERTAIN_PPM {
            let (given, max) = (self.late_copies_ppm.into(), CERTAIN_PPM.into());
            return Err(SetupError::OutOfRange { name: "late_copies_ppm", given, min: 0, max, unit: "" });
        }
        between("request_timeout", self.request_timeout, Duration::from_micros(1), DURATION_MAX)?;
        initial::check(self)
    }

    /// Returns the host settings of a server.
    pub(crate) fn host_of(&self, server: NodeId) -> HostSettings {
        let place = position(server).checked_rem(self.hosts.len()).unwrap_or(0);
        self.hosts.get(place).copied().unwrap_or_default()
    }

    /// Returns the initial membership, which contains all servers. A server's initial state may override it.
    pub(crate) fn everyone(&self) -> Membership {
        Membership::new((1..=u64::from(self.servers)).map(NodeId)).unwrap_or_else(|_| Membership::empty())
    }
}

fn count(name: &'static str, given: u32, max: u32) -> Result<(), SetupError> {
    if (1..=max).contains(&given) {
        return Ok(());
    }
    Err(SetupError::OutOfRange { name, given: given.into(), min: 1, max: max.into(), unit: "" })
}

pub(crate) fn between(name: &'static str, given: Duration, min: Duration, max: Duration) -> Result<(), SetupError> {
    if (min..=max).contains(&given) {
        return Ok(());
    }
    Err(SetupError::OutOfRange { name, given: micros(given), min: micros(min), max: micros(max), unit: " µs" })
}

/// Returns the duration in whole microseconds, or [`u64::MAX`] if it is longer than that.
pub(crate) fn micros(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}
