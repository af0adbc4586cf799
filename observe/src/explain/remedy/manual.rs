//! The remedy for input that shows too little for a plan: one check, and the maker's manual.

use super::check;
use super::cluster::{Cluster, Host, names};
use super::plan::Procedure;
use super::shell::Command;
use crate::explain::model::step::Step;
use crate::explain::model::system::System;

/// Returns a check that changes nothing, and then the way to the right steps.
pub(super) fn steps(cluster: &Cluster<'_>) -> Vec<Step> {
    let check = check::before(Procedure::Replace, cluster, &names(&cluster.affected()));
    let commands = check.commands.into_iter().map(Command::into_line).collect();

    let next = format!(
        "These logs show too little of the cluster for steps that change data or members. Run raftarium explain with \
         the whole logs of all servers. Or copy the data folders, and follow {}.",
        name(cluster)
    );
    vec![Step { commands, ..Step::new(&check.text) }, Step::new(&next)]
}

/// Returns the part of the maker's manual that replaces a member, or recovers a cluster.
pub(super) fn name(cluster: &Cluster<'_>) -> &'static str {
    match (&cluster.host, cluster.system) {
        (Host::K3s { .. }, _) => "the manual of k3s or RKE2 on resetting and restoring the cluster",
        (_, System::Etcd) => "the manual of etcd (“Runtime reconfiguration”), or of the program that manages it",
        (_, System::Consul) => "the manual of Consul on disaster recovery",
        (_, System::Vault) => "the manual of Vault on recovering from a lost quorum",
        (_, System::Nomad) => "the manual of Nomad on outage recovery",
        (_, System::Rqlite) => "the manual of rqlite on dealing with failure",
        (_, System::HashiCorp) => "the manual of the program that wrote these logs",
    }
}
