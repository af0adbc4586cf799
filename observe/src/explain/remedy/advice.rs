//! Chooses the remedy for each fault, and has those for servers that are only away.

use super::cluster::{host_name, names};
use super::plan::Plan;
use super::{etcd, hashicorp, machine, manual, network, recovery, timeouts};
use crate::explain::model::fault::{Fault, Health, Manner};
use crate::explain::model::system::System;

/// The logs can't tell a frozen server from a dead one.
pub(super) const RESUME: &str =
    "Look for a server that should run but doesn't answer: resume its machine or process, or check its network.";
pub(super) const AS_BEFORE: &str = "Use the same data folder and address as before. Skip a server that already runs.";

pub(super) fn advise(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let is_etcd = cluster.system == System::Etcd;
    let has_names = cluster.members.iter().any(|member| host_name(member).is_some());

    match *cluster.fault {
        Fault::Unknown => {}
        Fault::Planned | Fault::Passed => planned(plan),
        Fault::Down if cluster.manner == Some(Manner::NeverJoined) => never_joined(plan),
        Fault::Down => down(plan),
        Fault::Sealed | Fault::TooManySealed => sealed(plan),

        Fault::Damaged if cluster.is_corrupt => etcd::corruption(plan),
        Fault::OtherCluster if hashicorp::has_gossip(cluster) => hashicorp::strangers(plan),
        Fault::Damaged | Fault::Forgot | Fault::EmptyMajority => recovery::recover(plan),
        Fault::Forced | Fault::OtherCluster | Fault::Removed => recovery::recover(plan),

        Fault::Moved if cluster.serves && cluster.affected().is_empty() => {
            plan.say("The cluster has a leader again. Check that each server listens at its registered address.");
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
        plan.resume(&away, AS_BEFORE);
    } else if cluster.serves {
        plan.say("The cluster has a leader again. Check that all servers run.");
    }

    let who = names(&cluster.affected());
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
        manual::refer_to_advise(plan);
    }
    if cluster.settings.voters == Some(2) {
        plan.say("Then run three servers: two tolerate no failure.");
    }
}

/// Adds the steps for a single server whose second voter never answered. The removal of that voter would need its vote.
fn never_joined(plan: &mut Plan<'_>) {
    if !plan.cluster.serves {
        plan.start(&plan.cluster.affected(), " at its registered address", "Its vote is needed, even to remove it.");
        manual::refer_to_advise(plan);
    }
    plan.say("Next time, add a server without a vote first: as a learner, or as a non-voter. Promote it when it runs.");
}

fn sealed(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let sealed = cluster.waiting();
    if !sealed.is_empty() || !cluster.serves {
        plan.unseal(&sealed);
    }
    plan.say("Vault starts sealed. Unseal each server after a restart, or set up auto-unseal.");
}
