//! The procedures of programs with HashiCorp's library, from their guides to outage recovery.

use serde_json::json;

use super::cluster::{Cluster, name, names};
use super::manual;
use super::plan::{Plan, Procedure};
use super::recovery::{self, Program};
use super::shell::{Command, Word, sh};
use crate::explain::model::fault::{Fault, Manner, Member};
use crate::explain::model::system::System;

/// The commands, files and settings of one program.
#[derive(Clone, Copy)]
pub(super) struct Tool {
    state: &'static str,
    list: &'static str,
    /// Removes the member `{}`.
    remove: &'static str,
    /// The folder of Raft, inside the data folder.
    raft: &'static str,
    /// The place of a server's ID.
    id: &'static str,
    /// The setting with the address for other servers.
    advertise: &'static str,
}

pub(super) fn tool(system: System) -> Option<Tool> {
    Some(match system {
        System::Consul => Tool {
            state: "consul info",
            list: "consul operator raft list-peers -stale",
            remove: "consul operator raft remove-peer -id={}",
            raft: "/raft",
            id: "the setting node_id, or else the file node-id of the data folder",
            advertise: "advertise_addr",
        },
        System::Nomad => Tool {
            state: "nomad agent-info",
            list: "nomad operator raft list-peers -stale",
            remove: "nomad operator raft remove-peer -peer-id={}",
            raft: "/server/raft",
            id: "the file server/node-id of the data folder",
            advertise: "advertise.rpc",
        },
        System::Vault => Tool {
            state: "vault status",
            list: "vault operator raft list-peers",
            remove: "vault operator raft remove-peer {}",
            raft: "/raft",
            id: "the setting node_id, or else the file node-id of the data folder",
            advertise: "cluster_addr",
        },
        System::Rqlite => Tool {
            state: "curl HTTP_URL/status",
            list: "curl HTTP_URL/nodes",
            remove: "curl -XDELETE HTTP_URL/remove -d {}",
            raft: "/raft",
            id: "the flag -node-id",
            advertise: "-raft-adv-addr",
        },
        System::Etcd | System::HashiCorp => return None,
    })
}

/// Whether the servers find each other by gossip, which has its own list of addresses.
pub(super) fn has_gossip(cluster: &Cluster<'_>) -> bool {
    matches!(cluster.system, System::Consul | System::Nomad)
}

impl Program for Tool {
    fn state(&self, _: &Cluster<'_>, _: &Member) -> Command {
        sh(self.state, &[])
    }

    fn members(&self, _: &Cluster<'_>, _: Option<&Member>) -> Vec<Command> {
        vec![sh(self.list, &[])]
    }

    fn remove(&self, plan: &mut Plan<'_>, member: &Member, _: Option<&Member>) {
        let mut id = Word::or(member.id.as_deref(), "NODE_ID");
        if plan.cluster.system == System::Rqlite {
            id = Word::or(Some(&json!({ "id": id.raw() }).to_string()), "ID_AS_JSON");
        }

        let text = format!("Remove {} from the cluster, if the list has it. Ask a server that runs.", name(member));
        let loses = format!("the vote of {}, until it joins again", name(member));
        plan.risk(Procedure::Replace, &[member], text, [sh(self.remove, &[&id])], loses);
    }

    fn aside(&self, cluster: &Cluster<'_>, member: &Member) -> Vec<Command> {
        let data = cluster.data(member);
        let (raft, old) = (data.plus(self.raft), data.plus(".old"));
        vec![match cluster.system {
            System::Vault => sh("mkdir {} && mv {} {} {}", &[&old, &raft, &data.plus("/vault.db"), &old]),
            System::Rqlite => sh("mkdir {} && mv {}/* {}", &[&old, &data, &old]),
            _ => sh("mkdir {} && mv {} {}", &[&old, &raft, &old]),
        }]
    }

    fn join(&self, plan: &mut Plan<'_>, member: &Member, _: &[Option<&Member>]) {
        match plan.cluster.system {
            System::Vault => {
                plan.start(&[member], "", "Don't initialize it.");
                let action = "join the cluster, unless retry_join does it.";
                plan.on(&[member], action, &["vault operator raft join LEADER_API_URL"]);
                plan.unseal(&[member]);
            }
            System::Rqlite => {
                let note = "That is the leader's address of Raft, and before rqlite 8 its HTTP_URL.";
                plan.start(&[member], " with -join=LEADER_ADDRESS", note);
            }
            _ => {
                plan.start(&[member], "", "Its bootstrap_expect must not be 1.");
                join_gossip(plan, member);
            }
        }
    }
}

impl Tool {
    /// Starts a stopped member as a cluster of one, with its own data.
    pub(super) fn force(&self, plan: &mut Plan<'_>, member: &Member) {
        let peers = Word::or(Some(&json!([peer(member)]).to_string()), "PEERS_JSON");

        let mut text = format!("On {}, write a new list of members.", name(member));
        if peers.raw().contains("ADDRESS_OF_") {
            text += " An address is the host with the port of Raft, and not the port for clients.";
        }
        if peers.raw().contains("ID_OF_") {
            text += &format!(" A server's ID is in {}.", self.id);
        }
        let write = sh("echo {} > {}", &[&peers, &plan.cluster.data(member).plus(self.raft).plus("/peers.json")]);
        let loses = format!("the writes that never reached {}. Writes that weren't committed can appear", name(member));
        plan.risk(Procedure::Force, &[member], text, [write], loses);

        plan.resume(&[member], "");
        recovery::show_members(plan, Some(member), "Wait until the cluster has a leader.");
    }
}

/// Returns a member's entry in peers.json. The word for a missing value has the member's name in it.
fn peer(member: &Member) -> serde_json::Value {
    let known_or = |value: Option<&str>, missing: &str| {
        let word = value.and_then(Word::new).unwrap_or_else(|| Word::label(&format!("{missing}_OF_{}", member.name)));
        word.raw().replace('"', "?")
    };

    let (id, address) = (known_or(member.id.as_deref(), "ID"), known_or(member.address.as_deref(), "ADDRESS"));
    json!({ "id": id, "address": address, "non_voter": false })
}

fn join_gossip(plan: &mut Plan<'_>, member: &Member) {
    let join =
        if plan.cluster.system == System::Consul { "consul join OTHER_HOST" } else { "nomad server join OTHER_HOST" };
    plan.on(&[member], "join the other servers, unless retry_join does it.", &[join]);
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
        recovery::replace(plan, moved);
    } else if has_majority || cluster.serves {
        plan.restart(moved, "", "Take one server at a time.");
        recovery::show_members(plan, None, "Check that the list of members shows the right addresses.");
    } else {
        manual::refer_to_advise(plan);
        plan.say("A new cluster needs the new addresses, so correct them in the list of members first.");
    }
}
