//! Refers the operator to the steps that change the members: those of `raftarium advise`, or else the maker's manual.

use super::cluster::{Cluster, Host, has, names};
use super::plan::Plan;
use super::shell::{Command, Word, sh};
use crate::explain::model::fault::Member;
use crate::explain::model::names::THIS_SERVER;
use crate::explain::model::step::Step;
use crate::explain::model::system::System;

/// Adds the way to replace servers, in a cluster that has a majority without them.
pub(super) fn replacement(plan: &mut Plan<'_>, bad: &[&Member]) {
    let cluster = plan.cluster;
    let who = if bad.is_empty() { "that server".to_owned() } else { names(bad) };

    // Logs can be older than the last change of the members.
    let ask = format!("Ask advise for the steps that replace {who}, and skip their copy. Name today's voters.");
    match advise(cluster, bad) {
        Some(command) => plan.run(&[], ask, [command]),
        None => plan.say(format!("To replace {who}, follow {}.", manual(cluster))),
    }
}

/// Returns the way to a new cluster, for the case that the `lost` servers never return.
pub(super) fn last_resort(cluster: &Cluster<'_>, lost: &[&Member]) -> Step {
    let copy = "If no majority can return, copy the data";

    // A sealed server isn't lost. If the logs show too few lost servers, only the operator knows which ones are gone.
    let lost = Vec::from_iter(lost.iter().copied().filter(|member| !member.is_sealed));
    let lost = if cluster.has_majority(&lost) { &[][..] } else { &lost };
    let step = match advise(cluster, lost) {
        _ if cluster.left(&[]) == 0 => Step::new(&format!(
            "These logs show no server with intact data. Copy the data folders. You need a backup, so follow {}.",
            manual(cluster)
        )),
        Some(command) => Step {
            commands: vec![command.into_line()],
            ..Step::new(&format!("{copy}, and run this with today's voters:"))
        },
        None => Step::new(&format!("{copy}, and follow {}.", manual(cluster))),
    };
    Step { is_last_resort: true, ..step }
}

/// Adds the way on, if a step that changes data or members would rest on a guess.
pub(super) fn unknown_setup(plan: &mut Plan<'_>) {
    plan.say(format!(
        "These logs show too little of the cluster for further steps. Run raftarium explain with the whole logs of all \
         servers. Or copy the data folders, and follow {}.",
        manual(plan.cluster)
    ));
}

/// Returns the command that asks `advise` about lost voters, if it has steps for this program. It needs no leader.
fn advise(cluster: &Cluster<'_>, lost: &[&Member]) -> Option<Command> {
    let program = Word::own(match (&cluster.host, cluster.system) {
        (Host::K3s { .. }, _) | (_, System::Rqlite | System::HashiCorp) => return None,
        (_, System::Etcd) => "etcd",
        (_, System::Consul) => "consul",
        (_, System::Vault) => "vault",
        (_, System::Nomad) => "nomad",
    });

    // A list that lacks a voter would give advise a wrong majority.
    let voters = cluster.those(|member| member.is_voter);
    let all = name_list(&voters).filter(|_| cluster.settings.voters == Some(voters.len()));
    let down = name_list(lost).filter(|_| lost.iter().all(|member| has(&voters, member)));

    let (all, down) =
        (all.unwrap_or_else(|| Word::own("ALL_VOTERS")), down.unwrap_or_else(|| Word::own("LOST_VOTERS")));
    Some(sh("raftarium advise --voters {} --down {} --for {}", &[&all, &down, &program]))
}

/// Returns the names with commas, unless `advise` would take one for several servers, or two for the same server.
fn name_list(members: &[&Member]) -> Option<Word> {
    let mut names = Vec::new();
    for Member { name, .. } in members {
        if name == THIS_SERVER || name.contains([',', '=']) || names.contains(&name.as_str()) {
            return None;
        }
        names.push(name.as_str());
    }
    Word::new(&names.join(","))
}

/// Returns the part of the maker's manual that replaces a member, or recovers a cluster.
pub(super) fn manual(cluster: &Cluster<'_>) -> &'static str {
    match (&cluster.host, cluster.system) {
        (Host::K3s { .. }, _) => "the manual of k3s or RKE2",
        (_, System::Etcd) => {
            "the manual of etcd (“Runtime reconfiguration” and “Disaster recovery”), or of the program that manages it"
        }
        (_, System::Consul) => "the manual of Consul on adding servers and on disaster recovery",
        (_, System::Vault) => "the manual of Vault on integrated storage",
        (_, System::Nomad) => "the manual of Nomad on outage recovery",
        (_, System::Rqlite) => "the manual of rqlite on clustering",
        (_, System::HashiCorp) => "the manual of the program that wrote these logs",
    }
}
