//! The remedies that only programs with HashiCorp's library need: for their gossip, their addresses and their IDs.

use super::cluster::{Cluster, names};
use super::plan::Plan;
use super::referral;
use super::shell::sh;
use crate::explain::model::fault::{Fault, Manner, Member};
use crate::explain::model::system::System;

/// The commands and settings of one program.
#[derive(Clone, Copy)]
pub(crate) struct Tool {
    /// Lists the members.
    pub(crate) list: &'static str,
    /// The place of a server's ID.
    pub(crate) id: &'static str,
    /// The setting with the address for other servers.
    advertise: &'static str,
}

pub(crate) fn tool(system: System) -> Option<Tool> {
    Some(match system {
        System::Consul => Tool {
            list: "consul operator raft list-peers -stale",
            id: "the setting node_id, or else the file node-id of the data folder",
            advertise: "advertise_addr",
        },
        System::Nomad => Tool {
            list: "nomad operator raft list-peers -stale",
            id: "the file server/node-id of the data folder",
            advertise: "advertise.rpc",
        },
        System::Vault => Tool {
            list: "vault operator raft list-peers",
            id: "the setting node_id, or else the file node-id of the data folder",
            advertise: "cluster_addr",
        },
        System::Rqlite => Tool { list: "curl HTTP_URL/nodes", id: "the flag -node-id", advertise: "-raft-adv-addr" },
        System::Etcd | System::HashiCorp => return None,
    })
}

/// Whether the servers find each other by gossip, which has its own list of addresses.
pub(super) fn has_gossip(cluster: &Cluster<'_>) -> bool {
    matches!(cluster.system, System::Consul | System::Nomad)
}

/// Adds the steps for servers that the gossip of Consul or Nomad refuses. Their data is intact.
pub(super) fn strangers(plan: &mut Plan<'_>) {
    let (members, settings, folder) = match plan.cluster.system {
        System::Consul => ("consul members", "encrypt and datacenter", "serf"),
        _ => ("nomad server members", "server.encrypt and region", "server"),
    };
    let check = "Check the gossip: ask each server for its members. If each lists all servers as alive, stop here.";
    plan.run(&[], check, [sh(members, &[])]);

    plan.say(format!("Compare {settings} on all servers. Don't change the data of Raft."));
    plan.say(format!(
        "If a server differs from the majority, correct its settings, and restart it. A saved key overrides the \
         setting, so rename the files *.keyring in its folder {folder} first."
    ));
    plan.say("If the refused server belongs to another cluster, take this cluster's addresses out of its retry_join.");
}

/// Adds the steps for members whose address, ID or name doesn't fit the list of members.
pub(super) fn address(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let moved = cluster.affected();
    let who = names(&moved);
    let Some(tool) = tool(cluster.system) else {
        return plan.say(format!("Give {who} the registered address and ID again, at which the others reach it."));
    };

    match cluster.manner {
        _ if cluster.has_twin => plan.say(format!(
            "Rename {who} or the server in the error, and restart the renamed one. Each needs a name of its own."
        )),
        Some(Manner::OtherId) => old_id(plan, tool, &format!("Give {who}")),
        _ if *cluster.fault == Fault::Misnamed => {
            plan.say(format!("Check that no two servers have the same {}. Correct a wrong one.", tool.advertise));
            old_id(plan, tool, &format!("Check the IDs of {who}. Give a server with a new one"));
        }
        _ => register(plan, tool, &moved),
    }
}

/// Adds the steps that undo a change of IDs. `give` begins the sentence.
fn old_id(plan: &mut Plan<'_>, tool: Tool, give: &str) {
    plan.say(format!(
        "{give} the old ID again, in {}. The log's line \"initial configuration\" has it beside the server's address.",
        tool.id
    ));
    plan.restart(&plan.cluster.affected(), " with the same data folder and address as before", "");
}

/// Adds the steps that bring new addresses into the list of members.
fn register(plan: &mut Plan<'_>, tool: Tool, moved: &[&Member]) {
    let cluster = plan.cluster;
    let who = names(moved);
    if *cluster.fault == Fault::Moved {
        let text = format!(
            "Give {who} the registered address again, unless it is gone or wrong. After a restart, you are done."
        );
        plan.run(moved, text, [sh("ip address", &[])]);
    }
    plan.say(format!("Set {} of {who} to a fixed address of the host that the others reach.", tool.advertise));

    let has_majority = cluster.has_majority(moved);
    if moved.is_empty() {
        // The logs don't show which entries are wrong.
    } else if has_majority && !has_gossip(cluster) {
        // Only a server that joins anew gets a new address in the list.
        plan.copy(moved);
        referral::replacement(plan, moved);
    } else if has_majority || cluster.serves {
        plan.restart(moved, "", "Take one server at a time.");
        plan.run(&[], "Check that the list of members shows the right addresses.", [sh(tool.list, &[])]);
    } else {
        plan.add(referral::last_resort(plan.cluster, &[]));
        plan.say("A new cluster needs the new addresses, so use them in the steps of advise or the manual.");
    }
}
