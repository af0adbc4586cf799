//! The procedures of Consul, Nomad and Vault, from their guides to outage recovery.

use serde_json::json;

use super::move_aside;
use crate::explain::model::fault::Member;
use crate::explain::model::system::System;
use crate::explain::remedy::cluster::{Cluster, name};
use crate::explain::remedy::hashicorp::Tool;
use crate::explain::remedy::plan::Plan;
use crate::explain::remedy::shell::{Word, sh};

/// Starts a new cluster from the data of `kept`, and lets the others join it.
pub(super) fn rebuild(plan: &mut Plan<'_>, tool: Tool, kept: &Member, others: &[&Member]) {
    force(plan, tool, kept);
    others.iter().for_each(|member| rejoin(plan, member));
}

/// Starts a stopped member as a cluster of one, with its own data.
fn force(plan: &mut Plan<'_>, tool: Tool, member: &Member) {
    let peers = Word::or(Some(&json!([peer(member)]).to_string()), "PEERS_JSON");

    let mut text = format!("On {}, write a new list of members.", name(member));
    if peers.raw().contains("ADDRESS_OF_") {
        text += " An address is the host with the port of Raft, and not the port for clients.";
    }
    if peers.raw().contains("ID_OF_") {
        text += &format!(" A server's ID is in {}.", tool.id);
    }
    let write = sh("echo {} > {}", &[&peers, &raft_folder(plan.cluster, member).plus("/peers.json")]);
    let loses = format!("the writes that never reached {}. Writes that weren't committed can appear", name(member));
    plan.risk(&[member], text, [write], loses);

    plan.start(&[member], "", "");
    plan.unseal(&[member], "");
    plan.run(&[member], "Wait until the cluster has a leader.", [sh(tool.list, &[])]);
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

/// Lets a stopped member join without its data.
pub(super) fn rejoin(plan: &mut Plan<'_>, member: &Member) {
    let cluster = plan.cluster;
    let raft = raft_folder(cluster, member);

    if cluster.system == System::Vault {
        move_aside(plan, member, &[raft, cluster.data(member).plus("/vault.db")]);
        plan.start(&[member], "", "Don't initialize it.");
        let join = "vault operator raft join LEADER_API_URL";
        plan.on(&[member], "join the cluster, unless retry_join does it.", &[join]);
        plan.unseal(&[member], "");
    } else {
        move_aside(plan, member, &[raft]);
        plan.start(&[member], "", "Its bootstrap_expect must not be 1.");
        let join =
            if cluster.system == System::Consul { "consul join OTHER_HOST" } else { "nomad server join OTHER_HOST" };
        plan.on(&[member], "join the other servers, unless retry_join does it.", &[join]);
    }
}

fn raft_folder(cluster: &Cluster<'_>, member: &Member) -> Word {
    cluster.data(member).plus(if cluster.system == System::Nomad { "/server/raft" } else { "/raft" })
}
