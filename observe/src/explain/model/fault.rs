//! The faults that a cause can name, and the state of the cluster that a remedy must heed.

use std::collections::{BTreeMap, BTreeSet};

use crate::explain::model::answer::Code;
use crate::explain::model::fact::Failure;
use crate::explain::model::incident::Settings;
use crate::explain::model::meaning::Meaning;
use crate::explain::model::system::System;
use crate::moment::Duration;

/// A fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// The slowest write took this long.
    SlowDisk(Duration),
    /// Committed writes wait for the database. Raft's timeouts play no part.
    SlowDatabase,
    DiskFull,
    /// Vault can't write its audit log, and refuses each request.
    AuditFull,
    DiskError,
    Quota,
    /// The leader stood still for this long.
    Stalled(Duration),
    /// Packets vanish between running servers.
    Blocked,
    /// A firewall or a proxy answers in the place of running servers.
    Intercepted,
    /// The timeouts contradict each other.
    BadTimeouts,
    NameResolution,
    /// A member is registered at a loopback address, or at 0.0.0.0.
    LocalAddress,
    /// A member has another address or port than the one at which it is registered.
    Moved,
    /// The servers run, and don't listen at the addresses that the others call.
    NotListening,
    /// The name of a member leads to another one.
    Misnamed,
    Certificate(Failure),
    /// The servers don't run.
    Down,
    /// The servers run, and wait to be unsealed.
    Sealed,
    /// So many servers are sealed that the others have no majority.
    TooManySealed,
    /// Files in the data folder are damaged.
    Damaged,
    /// The data folder was emptied, or replaced by an old copy.
    Forgot,
    /// A majority started with empty folders or cut logs, and leads without the data. Only the others have it.
    EmptyMajority,
    /// The server was forced to form a new cluster without the others.
    Forced,
    /// The servers belong to another cluster than the others, or each to its own.
    OtherCluster,
    /// The servers run a release that can't read the data.
    OtherVersion,
    /// The servers ask for votes that nobody needs.
    Disruptive,
    /// The others have removed the servers.
    Removed,
    PortTaken,
    Locked,
    NoPermission,
    /// The system can't run the program's file.
    NoProgram,
    BadSetting,
    /// Each start ends with an error that the catalogue lacks.
    FailsToStart,
    NoMemory,
    NoDescriptors,
    NoThreads,
    NoPorts,
    NoBuffers,
    /// The servers refuse further connections from an address.
    ConnectionLimit,
    /// A first start, a planned stop, or a handover.
    Planned,
    /// Servers started, or a minority was away and came back.
    Passed,
    Unknown,
}

/// How far a fault is from the symptoms. A deeper fault explains a shallower one on the same server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Depth {
    /// It names no fault.
    None,
    /// It often follows when another fault ends.
    Aftermath,
    /// Servers are away, silent or slow. Any fault on them looks like that.
    Symptom,
    /// It says in which way servers fail, and a more exact fault can be behind it.
    Condition,
    /// An operator can repair it.
    Named,
    /// Its servers also write the lines of other named faults. A full disk leaves damaged files, for example.
    Root,
}

/// The part of a cluster that a fault harms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hits {
    /// It only keeps a server from starting. A server that runs has overcome it.
    Start,
    /// The data of a server, which may go on for a while.
    Data,
    /// A server can't do its work.
    Server,
    /// Servers run, and can't talk to each other.
    Links,
    /// The whole cluster, however few servers have it.
    Cluster,
}

/// A row in the table of faults.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Kind {
    pub(crate) code: Code,
    pub(crate) depth: Depth,
    pub(crate) hits: Hits,
    /// Its words in a picture.
    pub(crate) label: &'static str,
}

impl Fault {
    /// The table of faults.
    #[rustfmt::skip]
    pub(crate) fn kind(&self) -> Kind {
        let (code, depth, hits, label) = match self {
            Self::SlowDisk(_)     => (Code::SlowDisk,         Depth::Named,     Hits::Server,  "slow disk"),
            Self::SlowDatabase    => (Code::SlowDisk,         Depth::Named,     Hits::Server,  "slow database"),
            Self::DiskFull        => (Code::DiskFull,         Depth::Root,      Hits::Server,  "disk full"),
            Self::AuditFull       => (Code::DiskFull,         Depth::Named,     Hits::Cluster, "disk full"),
            Self::DiskError       => (Code::DiskError,        Depth::Root,      Hits::Server,  "disk error"),
            Self::Quota           => (Code::Quota,            Depth::Named,     Hits::Cluster, "quota reached"),
            Self::Stalled(_)      => (Code::LeaderStalled,    Depth::Symptom,   Hits::Server,  "stood still"),
            Self::Blocked         => (Code::Network,          Depth::Symptom,   Hits::Links,   "cut off"),
            Self::Intercepted     => (Code::Network,          Depth::Condition, Hits::Links,   "port rejected"),
            Self::BadTimeouts     => (Code::Timeouts,         Depth::Named,     Hits::Cluster, "wrong timeouts"),
            Self::NameResolution  => (Code::NameResolution,   Depth::Condition, Hits::Links,   "name not found"),
            Self::LocalAddress    => (Code::WrongAddress,     Depth::Named,     Hits::Links,   "wrong address"),
            Self::Moved           => (Code::WrongAddress,     Depth::Named,     Hits::Links,   "wrong address"),
            Self::NotListening    => (Code::WrongAddress,     Depth::Condition, Hits::Links,   "not reached"),
            Self::Misnamed        => (Code::WrongAddress,     Depth::Root,      Hits::Links,   "wrong address"),
            Self::Certificate(_)  => (Code::Certificate,      Depth::Named,     Hits::Links,   "certificate refused"),
            Self::Down            => (Code::NoMajority,       Depth::Symptom,   Hits::Server,  "doesn't run"),
            Self::Sealed          => (Code::Sealed,           Depth::Condition, Hits::Server,  "sealed"),
            Self::TooManySealed   => (Code::NoMajority,       Depth::Condition, Hits::Server,  "sealed"),
            Self::Damaged         => (Code::DataLost,         Depth::Named,     Hits::Data,    "data damaged"),
            Self::Forgot          => (Code::DataLost,         Depth::Named,     Hits::Data,    "data lost"),
            Self::EmptyMajority   => (Code::DataLost,         Depth::Root,      Hits::Cluster, "data lost"),
            Self::Forced          => (Code::ForcedCluster,    Depth::Root,      Hits::Cluster, "forced restart"),
            Self::OtherCluster    => (Code::OtherCluster,     Depth::Root,      Hits::Links,   "other cluster"),
            Self::OtherVersion    => (Code::MixedVersions,    Depth::Named,     Hits::Data,    "other release"),
            Self::Disruptive      => (Code::DisruptiveMember, Depth::Aftermath, Hits::Cluster, "newer term"),
            Self::Removed         => (Code::NotInLog,         Depth::None,      Hits::Server,  "removed"),
            Self::PortTaken       => (Code::CannotStart,      Depth::Named,     Hits::Start,   "port taken"),
            Self::Locked          => (Code::CannotStart,      Depth::Named,     Hits::Start,   "folder locked"),
            Self::NoPermission    => (Code::CannotStart,      Depth::Named,     Hits::Start,   "no permission"),
            Self::NoProgram       => (Code::CannotStart,      Depth::Named,     Hits::Start,   "program broken"),
            Self::BadSetting      => (Code::CannotStart,      Depth::Named,     Hits::Start,   "wrong setting"),
            Self::FailsToStart    => (Code::CannotStart,      Depth::Condition, Hits::Start,   "can't start"),
            Self::NoMemory        => (Code::OutOfResources,   Depth::Named,     Hits::Server,  "out of memory"),
            Self::NoDescriptors   => (Code::OutOfResources,   Depth::Named,     Hits::Server,  "no descriptors"),
            Self::NoThreads       => (Code::OutOfResources,   Depth::Named,     Hits::Server,  "no threads"),
            Self::NoPorts         => (Code::OutOfResources,   Depth::Named,     Hits::Links,   "no free port"),
            Self::NoBuffers       => (Code::OutOfResources,   Depth::Named,     Hits::Links,   "no buffers"),
            Self::ConnectionLimit => (Code::OutOfResources,   Depth::Named,     Hits::Links,   "connection limit"),
            Self::Planned         => (Code::NoFault,          Depth::None,      Hits::Server,  "stopped"),
            Self::Passed          => (Code::NoFault,          Depth::None,      Hits::Server,  "away"),
            Self::Unknown         => (Code::NotInLog,         Depth::None,      Hits::Server,  "trouble"),
        };
        Kind { code, depth, hits, label }
    }

    pub(crate) fn code(&self) -> Code {
        self.kind().code
    }

    /// Returns the fault that a line with this meaning reports.
    pub(crate) fn reported_by(meaning: Meaning) -> Option<Self> {
        Some(match meaning {
            Meaning::SlowDisk => Self::SlowDisk(Duration::ZERO),
            Meaning::DiskFull => Self::DiskFull,
            Meaning::DiskError => Self::DiskError,
            Meaning::Quota => Self::Quota,
            Meaning::Damaged | Meaning::Diverged => Self::Damaged,
            Meaning::Forgot => Self::Forgot,
            Meaning::OtherVersion => Self::OtherVersion,
            Meaning::OtherCluster => Self::OtherCluster,
            Meaning::Removed => Self::Removed,
            Meaning::Forced => Self::Forced,
            Meaning::Certificate => Self::Certificate(Failure::Certificate),
            Meaning::NameResolution => Self::NameResolution,
            Meaning::WrongAddress => Self::Moved,
            Meaning::BadTimeouts => Self::BadTimeouts,
            Meaning::BadSetting => Self::BadSetting,
            Meaning::PortTaken => Self::PortTaken,
            Meaning::Locked => Self::Locked,
            Meaning::NoPermission => Self::NoPermission,
            Meaning::NoProgram => Self::NoProgram,
            Meaning::NoMemory => Self::NoMemory,
            Meaning::NoDescriptors => Self::NoDescriptors,
            Meaning::NoThreads => Self::NoThreads,
            Meaning::NoPorts => Self::NoPorts,
            Meaning::NoBuffers => Self::NoBuffers,
            Meaning::ConnectionLimit => Self::ConnectionLimit,
            Meaning::Sealed => Self::Sealed,
            Meaning::Harmless | Meaning::Transient | Meaning::Clock => return None,
            Meaning::Effect | Meaning::WriteFails | Meaning::Slow => return None,
        })
    }
}

/// The state of a server at the end of the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Health {
    /// Lines show that it runs, and nothing speaks against its data.
    Runs,
    /// It doesn't run, or is sealed. Nothing speaks against its data.
    Down,
    /// Its data is damaged or lost, or belongs to another cluster.
    BadData,
    /// The logs don't say.
    Unknown,
}

/// A server, as a remedy needs it.
#[derive(Clone, Debug)]
pub(crate) struct Member {
    pub(crate) name: String,
    /// Its id in Raft: hexadecimal in etcd.
    pub(crate) id: Option<String>,
    /// The address at which it is registered: `10.0.0.1:2380`.
    pub(crate) address: Option<String>,
    /// The settings of its last start, under the names of etcd's flags: `name`, `data-dir`, `wal-dir`,
    /// `initial-advertise-peer-urls`, `listen-peer-urls`, `advertise-client-urls`, `initial-cluster`,
    /// `initial-cluster-token`, `quota-backend-bytes`. Lists have commas. The values come from a log, so they need quoting.
    pub(crate) settings: BTreeMap<&'static str, String>,
    pub(crate) health: Health,
    /// Whether it is down only for Raft: its program runs, and waits to be unsealed.
    pub(crate) is_sealed: bool,
    /// Whether it counts for the majority, as far as the logs show.
    pub(crate) is_voter: bool,
    /// Whether it has the fault.
    pub(crate) affected: bool,
}

/// The cluster at the end of the logs.
#[derive(Clone, Debug)]
pub(crate) struct Situation {
    pub(crate) system: System,
    /// `3.5.16`
    pub(crate) version: Option<String>,
    /// `voters` is `None` unless a line shows the number.
    pub(crate) settings: Settings,
    /// The members that the logs name. There can be more.
    pub(crate) members: Vec<Member>,
    /// Whether the input shows the voters, and the way in which etcd is run. Otherwise, a step that changes its
    /// data or its addresses would rest on a guess.
    pub(crate) shows_setup: bool,
    /// Whether lines show a leader at the end of the logs, and no open outage.
    pub(crate) serves: bool,
    /// Whether the cause is etcd's alarm CORRUPT. All servers log it, whichever has the bad data.
    pub(crate) is_corrupt: bool,
    /// Whether the cause is a server that runs under the ID or the name of another member.
    pub(crate) has_twin: bool,
    /// The hosts whose certificates were refused, if the logs name no server there.
    pub(crate) refused: BTreeSet<String>,
    pub(crate) manner: Option<Manner>,
    /// Whether all servers with the fault have left the cluster.
    pub(crate) has_left: bool,
    /// After a recovery, the old members that its list lacks. They aren't in `members`, so no step starts them.
    pub(crate) left_behind: Option<Vec<Member>>,
}

impl Situation {
    /// Returns a cluster that takes no writes, and of which only the members are known.
    pub(crate) fn new(system: System, members: Vec<Member>) -> Self {
        Self {
            system,
            version: None,
            settings: Settings::default(),
            members,
            shows_setup: true,
            serves: false,
            is_corrupt: false,
            has_twin: false,
            refused: BTreeSet::new(),
            manner: None,
            has_left: false,
            left_behind: None,
        }
    }
}

/// A detail of a fault that changes its remedy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Manner {
    /// The servers were added to a single one, and never answered.
    NeverJoined,
    /// Somebody told all of them to stop.
    Stopped,
    /// They were followers, and their leader went on.
    BesideLeader,
    /// They started with another ID than the one at which they are registered.
    OtherId,
    /// They defragmented their databases.
    Defragmented,
}
