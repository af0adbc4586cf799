//! The simulator's commands for each kind of fault.

use std::time::Duration;

use raftarium_observe::{Code, Effect};
use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, DiskSettings, LinkSettings};

use crate::widgets::list;
use crate::yours::length;
use crate::yours::replay::case::{Case, Fault};
use crate::yours::replay::cluster::ReplayedCluster;

/// The longest fault. The lab plays no faster than real time.
const LONGEST: Duration = Duration::from_secs(120);

/// A fault in the simulator.
pub(super) struct Played {
    pub(super) begin: Vec<Command>,
    pub(super) end: Vec<Command>,
    /// The time between the two. `None` if the fault stays.
    pub(super) lasts: Option<Duration>,
    /// The fault as a sentence.
    pub(super) says: String,
}

/// Returns the commands for a fault, and adds each change to `notes`. `None` if the simulator has no such fault.
pub(super) fn played(fault: &Fault, case: &Case, cluster: &ReplayedCluster, notes: &mut Vec<String>) -> Option<Played> {
    let mut limited = |time: Duration| {
        if time > LONGEST {
            notes.push(format!("The lab shortens {} to {}.", length(time), length(LONGEST)));
        }
        time.min(LONGEST)
    };
    let named: Vec<NodeId> = fault.servers.iter().filter_map(|place| cluster.id(*place)).collect();
    let servers = match fault.code {
        // The logs measure only some links.
        Code::Timeouts => cluster.all().collect(),
        _ if !named.is_empty() => named,
        Code::LeaderStalled | Code::NoFault => vec![cluster.leader],
        Code::Network | Code::Certificate | Code::NameResolution => cluster.all().collect(),
        _ => return None,
    };
    let who = list(&servers);
    let each = |command: &dyn Fn(NodeId) -> Command| servers.iter().copied().map(command).collect::<Vec<_>>();
    let disks = |settings: DiskSettings| each(&|server| Command::SetDisk { server, settings });
    let restart = each(&|server| Command::Restart { server });
    // A few lines in quick succession don't measure the time away.
    let measured = fault.measured.filter(|away| !case.lost_leader || *away >= cluster.setup.raft.election_timeout_min);
    let away = fault.lasts.map(|lasts| measured.unwrap_or(lasts));
    let disk = cluster.setup.disk;

    let (begin, end, lasts, does) = match fault.code {
        Code::SlowDisk => {
            let write = limited(fault.measured?);
            let slow = disks(DiskSettings { sync_min: write, sync_max: write, ..disk });
            // The last slow write ends with the fault, so it begins earlier.
            let first_write = cluster.setup.raft.heartbeat_interval.max(4 * cluster.setup.link.latency_max);
            let lasts = fault.lasts.map(|lasts| limited(lasts).saturating_sub(write).max(first_write));
            let says = format!("A write to the disk of {who} takes {}.", length(write));
            return Some(Played { begin: slow, end: disks(disk), lasts, says });
        }
        Code::LeaderStalled => {
            let (pause, resume) =
                (each(&|server| Command::Pause { server }), each(&|server| Command::Resume { server }));
            (pause, resume, fault.measured.or(fault.lasts), format!("The lab freezes {who}"))
        }
        Code::DiskFull => {
            let full = disks(DiskSettings { full: true, ..disk });
            (full, [disks(disk), restart].concat(), away.and(measured), format!("The disk of {who} is full"))
        }
        Code::Timeouts => {
            let Some(round_trip) = fault.measured.map(&mut limited) else {
                let says = "The lab adds no fault to these settings.".to_owned();
                return Some(Played { begin: Vec::new(), end: Vec::new(), lasts: None, says });
            };
            let links = |settings: LinkSettings| vec![Command::SetAllLinks { settings }];
            let (link, way) = (cluster.setup.link, round_trip / 2);
            let slow = links(LinkSettings { latency_min: way, latency_max: way, ..link });
            (slow, links(link), fault.lasts, format!("A round trip between the servers takes {}", length(round_trip)))
        }
        // The servers of a minority still reach each other.
        Code::Network if servers.len() > 1 && 2 * servers.len() < cluster.all().count() => {
            let cut = vec![Command::Partition { groups: vec![servers.clone()] }];
            (cut, vec![Command::HealAll], away, format!("The lab cuts {who} off from the others"))
        }
        Code::Network | Code::DisruptiveMember | Code::Certificate | Code::NameResolution | Code::WrongAddress => {
            let cut = each(&|server| Command::Isolate { server });
            (cut, vec![Command::HealAll], away, format!("The lab cuts the links of {who}"))
        }
        Code::NoMajority
        | Code::Sealed
        | Code::CannotStart
        | Code::OutOfResources
        | Code::MixedVersions
        | Code::DiskError => (each(&|server| Command::Kill { server }), restart, away, format!("The lab stops {who}")),
        Code::NoFault => {
            let (server, to) = (cluster.id(case.leader?)?, cluster.id(case.successor?)?);
            let says = format!("{server} hands its leadership over to {to}.");
            let begin = vec![Command::Transfer { server, to }];
            return (server != to).then_some(Played { begin, end: Vec::new(), lasts: None, says });
        }
        _ => return None,
    };
    let lasts = lasts.map(limited);
    let has_cause = matches!(
        fault.code,
        Code::LeaderStalled
            | Code::DiskFull
            | Code::Timeouts
            | Code::Network
            | Code::DisruptiveMember
            | Code::NoMajority
    );
    if !has_cause {
        // A server that stops or can't connect, without any harm to the cluster, shows nothing of these causes.
        if case.effect == Effect::SomeServers {
            return None;
        }
        notes.push("The lab doesn't have the cause itself, so it plays its effect on the servers.".to_owned());
    }
    let says = lasts.map_or_else(|| format!("{does}."), |lasts| format!("{does} for {}.", length(lasts)));
    Some(Played { begin, end, lasts, says })
}
