//! Chooses the remedy for each fault, and has those for servers that are only away.

use super::cluster::{host_name, names};
use super::plan::Plan;
use super::{damage, etcd, hashicorp, machine, network, referral, timeouts};
use crate::explain::model::answer::Code;
use crate::explain::model::fault::{Fault, Health, Manner};
use crate::explain::model::system::System;

/// The logs can't tell a frozen server from a dead one.
pub(super) const RESUME: &str =
    "Look for a server that should run but doesn't answer: resume its machine or process, or check its network.";

/// The end of the warning after each recovery. The logs can lack some old servers.
const OLD_DATA: &str = "must not return with its data from before the recovery, and may only join with an empty data \
                        folder. Old data can form a second cluster, which loses confirmed writes.";

pub(super) fn advise(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let is_etcd = cluster.system == System::Etcd;
    let has_names = cluster.members.iter().any(|member| host_name(member).is_some());

    if !cluster.left_behind().is_empty() {
        let old = names(&cluster.left_behind());
        plan.say(format!("Keep {old} off, unless the recovery was a mistake. Such a server {OLD_DATA}"));
    }

    match *cluster.fault {
        // These steps compare the settings of all servers, because any of them can have the wrong key.
        Fault::OtherCluster if hashicorp::has_gossip(cluster) => hashicorp::strangers(plan),
        // A recovery has left the failed servers behind, but the reason for their failure still matters.
        Fault::Down if cluster.has_left && cluster.was_recovered() => down(plan),
        _ if cluster.has_left => left(plan),
        Fault::Unknown => {}
        Fault::Removed => plan.say("The server has joined again. Check that it runs, and has a vote."),
        Fault::Planned | Fault::Passed => planned(plan),
        Fault::Down if cluster.manner == Some(Manner::NeverJoined) => never_joined(plan),
        Fault::Down => down(plan),
        Fault::Sealed | Fault::TooManySealed => sealed(plan),

        Fault::Damaged if cluster.is_corrupt => etcd::corruption(plan),
        Fault::Damaged | Fault::Forgot | Fault::EmptyMajority | Fault::OtherCluster => damage::advise(plan),
        Fault::Forced => plan.say(format!(
            "Check that the cluster has the members that you want. Copy a data folder before you empty it. To add a \
             member, follow {}.",
            referral::manual(cluster)
        )),

        Fault::Moved if cluster.serves && cluster.affected().is_empty() => {
            plan.say("The cluster has a leader. Check that each server listens at its registered address.");
        }
        Fault::LocalAddress | Fault::Moved if is_etcd => etcd::address(plan),
        Fault::LocalAddress | Fault::Moved => hashicorp::address(plan),
        Fault::Blocked => network::blocked(plan),
        Fault::Intercepted => network::intercepted(plan),
        Fault::NotListening => network::not_listening(plan),
        Fault::NameResolution => network::unresolved(plan),
        Fault::Misnamed if is_etcd || has_names => network::misnamed(plan),
        Fault::Misnamed => hashicorp::address(plan),
        Fault::Certificate(failure) => network::certificate(plan, failure),

        Fault::BadTimeouts => timeouts::align(plan),
        Fault::Disruptive => timeouts::disruption(plan),

        Fault::Quota if is_etcd => etcd::quota(plan),
        Fault::SlowDisk(_) | Fault::SlowDatabase | Fault::Stalled(_) => machine::advise(plan),
        Fault::DiskFull | Fault::Quota | Fault::AuditFull | Fault::DiskError => machine::advise(plan),
        Fault::NoMemory | Fault::NoThreads | Fault::NoDescriptors => machine::advise(plan),
        Fault::NoPorts | Fault::NoBuffers | Fault::ConnectionLimit => machine::advise(plan),
        Fault::PortTaken | Fault::Locked | Fault::NoPermission | Fault::NoProgram => machine::advise(plan),
        Fault::OtherVersion | Fault::BadSetting | Fault::FailsToStart => machine::advise(plan),
    }

    if cluster.was_recovered() && cluster.left_behind().is_empty() {
        let keep = "A server that has worked in the cluster since the recovery keeps its current data folder.";
        plan.say(format!("{keep} Any other server {OLD_DATA}"));
    }
}

/// Adds the steps for a fault whose servers are no members any more. No step concerns these servers.
fn left(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    plan.say(format!(
        "The servers of this incident have left the cluster, so check that it still has enough voters. To add a \
         member, follow {}.",
        referral::manual(cluster)
    ));

    if hashicorp::has_gossip(cluster) && !cluster.was_recovered() && cluster.fault.code() != Code::NoFault {
        plan.say(
            "The autopilot also removes a server that fails. Such a server joins again when it runs without its fault. \
             Copy its data folder before you change it.",
        );
    }
}

fn planned(plan: &mut Plan<'_>) {
    let stopped = plan.cluster.those(|member| member.affected && member.health == Health::Down);
    if stopped.is_empty() {
        plan.say("There is nothing to do.");
    } else {
        plan.resume(&stopped, "Skip a server that runs again, or is meant to stay off.");
    }
}

fn down(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;

    // A kill leaves no line, so a server can be away although its log shows that it ran. A start doesn't help bad data.
    let away = cluster.those(|member| match member.health {
        Health::Down => true,
        Health::Runs | Health::Unknown => member.affected && !cluster.serves,
        Health::BadData => false,
    });
    if !away.is_empty() {
        plan.resume_unchanged(&away);
    } else if cluster.serves {
        plan.say(format!("The cluster has a leader. Check the health of {}.", cluster.everyone()));
    }

    let mut failed = [cluster.affected(), cluster.left_behind()].concat();
    failed.retain(|member| member.affected);
    let who = names(&failed);
    plan.say(match cluster.manner {
        Some(Manner::Stopped) => {
            format!("Find out who told {who} to stop: an operator, or an impatient liveness probe.")
        }
        _ => format!(
            "Find out why {who} stopped. Look for a crash, an impatient liveness probe, a limit of memory, and pauses \
             of the virtual machine."
        ),
    });
    if away.iter().any(|member| member.health != Health::Down) {
        plan.say(RESUME);
    }

    if !cluster.serves && cluster.left(&away) > 0 && !cluster.has_majority(&away) {
        plan.add(referral::last_resort(plan.cluster, &away));
    }
    if cluster.settings.voters == Some(2) {
        plan.say("Then run three servers: two tolerate no failure.");
    }
}

/// Adds the steps for a single server whose second voter never answered. The removal of that voter would need its vote.
fn never_joined(plan: &mut Plan<'_>) {
    if !plan.cluster.serves {
        plan.start(&plan.cluster.affected(), " at its registered address", "Its vote is needed, even to remove it.");
        plan.add(referral::last_resort(plan.cluster, &plan.cluster.affected()));
    }
    plan.say("Next time, add a server without a vote first: as a learner, or as a non-voter. Promote it when it runs.");
}

fn sealed(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let sealed = cluster.waiting();
    if !sealed.is_empty() || !cluster.serves {
        plan.unseal(&sealed, plan.condition(&sealed));
    }
    plan.say("Vault starts sealed. Unseal each member after a restart, or set up auto-unseal.");
}
