//! The cluster of a case, in the simulator.

use std::time::Duration;

use raftarium_observe::Code;
use raftarium_sim::core::{NodeId, Settings};
use raftarium_sim::{DURATION_MAX, HostSettings, LinkSettings, SERVERS_MAX, Setup};

use crate::forms::presets::preset;
use crate::widgets::count;
use crate::yours::length;
use crate::yours::replay::case::{Case, duration};

/// The simulated cluster, before any fault.
pub(super) struct ReplayedCluster {
    pub(super) setup: Setup,
    /// The servers of the logs that S1, S2 and so on stand for. The cluster can have more.
    places: Vec<usize>,
    pub(super) leader: NodeId,
    /// The longest election timeout that the program accepts.
    pub(super) timeout_max: Duration,
    /// The servers' names in the logs, as a sentence.
    pub(super) names: String,
    /// The origin of each number, as sentences.
    pub(super) notes: Vec<String>,
}

impl ReplayedCluster {
    pub(super) fn of(case: &Case) -> Option<Self> {
        let mut notes = Vec::new();
        let faulty: Vec<usize> = case.faults.iter().flat_map(|fault| &fault.servers).copied().collect();
        // Logs also name servers that don't vote.
        let mut places: Vec<usize> = Vec::new();
        for place in faulty.iter().copied().chain(case.leader).chain(case.successor).chain(0..case.names.len()) {
            if place < case.names.len() && !places.contains(&place) {
                places.push(place);
            }
        }
        let voters = case.settings.voters.unwrap_or(places.len());
        let servers = voters.min(SERVERS_MAX as usize);
        places.truncate(servers);
        places.sort_unstable();
        let names: Vec<String> =
            places.iter().zip(1..).map(|(place, number)| format!("S{number} is {}", case.names[*place])).collect();
        let names = names.join(", ") + ".";
        notes.push(format!("The cluster has {}: {names}", count(servers as u64, "voter", "voters")));
        if case.settings.voters.is_none() {
            notes.push("The logs don't show the number of voters, so every server that they name votes.".to_owned());
        }
        if servers < voters {
            notes.push(format!("Your cluster has {voters} voters, but the lab's limit is {servers}."));
        }

        let (program, version) = case.system.split_once(' ').unwrap_or((&case.system, ""));
        let raft = settings(case, program, version, &mut notes)?;
        // The first election must succeed, even with very short timeouts.
        let latency_max = LinkSettings::default().latency_max.min(raft.election_timeout_min / 20);
        let link = LinkSettings { latency_min: latency_max / 2, latency_max, ..LinkSettings::default() };
        // etcd sends no heartbeat while it writes. HashiCorp's servers do, unless the stall reaches the whole process.
        let blocks_on_writes =
            case.faults.iter().any(|fault| fault.code == Code::SlowDisk) && (program == "etcd" || case.lost_leader);
        let hosts = Vec::from_iter(blocks_on_writes.then(|| HostSettings { blocks_on_writes, ..Default::default() }));
        let setup = Setup {
            servers: servers as u32,
            clients: 1,
            raft,
            link,
            hosts,
            clients_follow_leader: true,
            ..Setup::default()
        };
        // `maxElectionMs` in etcd's embed/config.go. HashiCorp's own programs multiply 1 s by at most 10.
        let timeout_max = Duration::from_secs(if matches!(program, "Consul" | "Nomad" | "Vault") { 10 } else { 50 });
        let mut cluster = Self { setup, places, leader: NodeId(1), timeout_max, names, notes };

        cluster.leader = case.leader.and_then(|leader| cluster.id(leader)).unwrap_or_else(|| {
            // A fault that costs the leader most likely hit the leader. A disruptive server is never the leader.
            let hits_leader = case.lost_leader && case.faults.iter().all(|fault| fault.code != Code::DisruptiveMember);
            let fits = |id: &NodeId| faulty.iter().any(|place| cluster.id(*place) == Some(*id)) == hits_leader;
            let leader = cluster.all().find(fits).unwrap_or(NodeId(1));
            cluster.notes.push(format!("The logs don't show the leader before the fault, so {leader} leads."));
            leader
        });
        Some(cluster)
    }

    /// Returns the simulated server for a server of the logs.
    pub(super) fn id(&self, place: usize) -> Option<NodeId> {
        Some(NodeId(self.places.iter().position(|known| *known == place)? as u64 + 1))
    }

    pub(super) fn all(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=u64::from(self.setup.servers)).map(NodeId)
    }
}

/// Returns the settings in the logs, and the program's defaults for the others.
fn settings(case: &Case, program: &str, version: &str, notes: &mut Vec<String>) -> Option<Settings> {
    // Consul and Vault multiply the timeouts of their library by 5. Nomad and rqlite keep them, and they equal etcd's.
    let usual = (preset(if matches!(program, "Consul" | "Vault") { "consul" } else { "etcd" })?.of)(&Settings::plain());
    let is_old_etcd =
        program == "etcd" && ["2.", "3.0.", "3.1.", "3.2.", "3.3.", "3.4."].iter().any(|old| version.starts_with(old));
    let (heartbeat, election) = (case.settings.heartbeat.and_then(duration), case.settings.election.and_then(duration));
    let pre_vote = case.settings.pre_vote.unwrap_or(!is_old_etcd);
    let timeout = election.unwrap_or(usual.election_timeout_min);
    // HashiCorp's library has no setting for the interval. It is a tenth of the timeout.
    let interval = heartbeat.unwrap_or(if program == "etcd" { usual.heartbeat_interval } else { timeout / 10 });

    let values = [
        (heartbeat.is_some(), format!("a heartbeat every {}", length(interval))),
        (election.is_some(), format!("an election timeout of {}", length(timeout))),
        (case.settings.pre_vote.is_some(), format!("pre-vote {}", if pre_vote { "on" } else { "off" })),
    ];
    let defaults = format!("Not in the logs, so the default of {program}");
    for (origin, logged) in [("From the logs", true), (&defaults, false)] {
        let these: Vec<&str> = values.iter().filter(|value| value.0 == logged).map(|value| &*value.1).collect();
        if !these.is_empty() {
            notes.push(format!("{origin}: {}.", these.join(", ")));
        }
    }

    let election_timeout_min = timeout.clamp(Duration::from_millis(10), DURATION_MAX / 60);
    if election_timeout_min != timeout {
        notes.push(format!("The lab changes the election timeout to its limit of {}.", length(election_timeout_min)));
    }
    let heartbeat_interval = interval.clamp(election_timeout_min / 1000, election_timeout_min * 9 / 10);
    if heartbeat_interval != interval {
        notes.push(format!("The lab changes the heartbeat interval to its limit of {}.", length(heartbeat_interval)));
    }
    let election_timeout_max = 2 * election_timeout_min;
    // The client goes to the leader. Otherwise, it would measure the health of the server that forwards its writes.
    let usual = Settings { forward_proposals: false, ..usual };
    Some(Settings { heartbeat_interval, election_timeout_min, election_timeout_max, pre_vote, ..usual })
}
