//! The answer to "Why did my cluster have no leader?".

use serde::{Deserialize, Serialize};

/// The kinds of causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Code {
    /// One write to the disk takes longer than the others wait for the leader.
    SlowDisk,
    /// No space is left.
    DiskFull,
    /// The leader itself was late or frozen.
    LeaderStalled,
    /// Packets are lost or blocked.
    Network,
    /// The name of a server isn't found.
    NameResolution,
    /// A member is registered where it isn't.
    WrongAddress,
    /// Servers refuse each other's certificates.
    Certificate,
    /// Too few servers run.
    NoMajority,
    /// A server forgot entries that it had confirmed.
    DataLost,
    /// A release can't read the data of another one.
    MixedVersions,
    /// The settings contradict each other.
    Timeouts,
    /// A server asks for votes that nobody needs.
    DisruptiveMember,
    /// A first start, a planned stop, or a handover.
    NoFault,
    /// The logs prove something, but not the cause.
    NotInLog,
    /// The database has reached its quota, so the leader refuses writes.
    Quota,
    /// Vault runs, and waits to be unsealed.
    Sealed,
    /// The servers belong to different clusters.
    OtherCluster,
    /// Somebody forced a server to form a new cluster without the others.
    ForcedCluster,
    /// The disk reports errors, or is read-only.
    DiskError,
    /// A server has no memory or no file descriptors left.
    OutOfResources,
    /// A server refuses to start: its port is taken, its folder is locked or closed to it, or a setting is wrong.
    CannotStart,
}

/// How sure an answer is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Certainty {
    /// The lines prove it.
    Proved,
    /// The lines fit, and another cause is possible.
    Likely,
    /// These logs can't show it.
    Unknown,
}

/// Whether the cluster worked in the time of its logs. `raftarium explain` turns it into its exit code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The logs end with a leader, and show no outage. Single servers can still have a fault.
    Worked,
    /// The logs show an outage, an alarm, differing data or a stopped cluster, or a fault and no working leader.
    Failed,
    /// The logs show neither a leader nor a fault, or writes may have failed although the cluster had a leader.
    Unknown,
}

/// What the logs show at their end. Unlike [`Outcome`], it ignores outages that are over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// A line shows a leader, and none shows that an outage goes on. Writes can still fail, for example on slow disks.
    Leader,
    /// The cluster has no leader or is stopped, its writes fail, or its servers have different data.
    Outage,
    /// The logs show neither, for example because they come only from servers that may be cut off from the others.
    Unknown,
}
