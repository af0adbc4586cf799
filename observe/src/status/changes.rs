//! The steps of `raftarium advise` that change the members: a new cluster from survivors, and the replacement of members.
//!
//! They follow the makers' guides, and `etcd` and `hashicorp` have each program's part. A member that has lost entries or
//! votes must not take part under its old identity, so it leaves the cluster before it joins without data.

mod etcd;
mod hashicorp;

use std::collections::BTreeMap;

use super::text::plain;
use crate::explain::model::fault::{Fault, Health, Member, Situation};
use crate::explain::model::step::Step;
use crate::explain::model::system::System;
use crate::explain::remedy::check::{self, Check};
use crate::explain::remedy::cluster::{Cluster, name, names};
use crate::explain::remedy::hashicorp::tool;
use crate::explain::remedy::plan::Plan;
use crate::explain::remedy::shell::{Command, Word, sh};
use crate::explain::remedy::{self, etcd::etcdctl};

const FINAL_CHECK: &str =
    "Check that the cluster has your data and its servers, which can take a minute. Keep the copies until then.";

/// A program whose cluster [`recover`] can rebuild.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Software {
    /// etcd, with its v3 API.
    Etcd,
    /// The servers of Consul.
    Consul,
    /// Vault, with integrated storage.
    Vault,
    /// The servers of Nomad.
    Nomad,
}

/// A fault in the data of an etcd that has a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DataFault {
    /// The database has reached its quota, as the alarm NOSPACE says.
    Full,
    /// The members' data differs, as the alarm CORRUPT says.
    Differs,
}

/// A voter that still has its data. Unknown values are empty, and appear in the commands as words in capitals.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Survivor {
    /// Its name in the list of members.
    pub name: String,
    /// Its ID in Raft.
    pub id: String,
    /// Its address for other servers: `10.0.0.1:8300`, or etcd's peer URL.
    pub address: String,
    /// etcd's URL for clients.
    pub client_url: String,
}

/// Returns the steps that form a new cluster from the survivors, after a majority of the voters is gone for good.
///
/// The first survivor keeps its data, so put the one with the newest log first. Without a survivor, there are no steps.
///
/// ```
/// use raftarium_observe::{Software, Survivor, recover};
///
/// let mut survivor = Survivor::default();
/// survivor.name = "a".to_owned();
/// let steps = recover(Software::Nomad, &[survivor]);
/// assert!(steps.iter().flat_map(|step| &step.commands).any(|line| line.ends_with("server/raft/peers.json")));
/// ```
pub fn recover(software: Software, survivors: &[Survivor]) -> Vec<Step> {
    write(software, survivors, rebuild)
}

/// Returns the steps that remove the `damaged` voters, and let them join again without their data.
///
/// The other voters must be a majority. Unknown values appear in the commands as words in capitals.
pub fn replacement(software: Software, damaged: &[Survivor]) -> Vec<Step> {
    write(software, damaged, replace)
}

/// Returns the steps that a procedure adds for these servers. Without a server, there are none.
fn write(software: Software, servers: &[Survivor], procedure: fn(&mut Plan<'_>)) -> Vec<Step> {
    if servers.is_empty() {
        return Vec::new();
    }

    let system = match software {
        Software::Etcd => System::Etcd,
        Software::Consul => System::Consul,
        Software::Vault => System::Vault,
        Software::Nomad => System::Nomad,
    };
    let mut situation = Situation::new(system, servers.iter().map(member).collect());
    situation.settings.voters = Some(servers.len());

    let cluster = Cluster::new(&Fault::Down, &situation);
    let mut plan = Plan::new(&cluster);
    procedure(&mut plan);
    plan.finish()
}

/// Builds a new cluster from the first member, and lets the others join it.
fn rebuild(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let all = cluster.those(|_| true);
    let Some((&kept, others)) = all.split_first() else { return };

    let stop = "If a majority of the voters has a leader and your data, stop here";
    plan.check(check::ask_each(cluster, "Check that the cluster is still down", stop));
    plan.say("Keep all other servers off. With their old data, they can form a second cluster.");
    if !others.is_empty() {
        plan.say(format!(
            "Choose the intact server with the highest Raft index. These steps take {}, which is a guess. If you \
             choose another, swap the names, addresses, IDs and folders in all commands.",
            name(kept)
        ));
    }
    plan.copy(&all);

    let list = match tool(cluster.system) {
        Some(tool) => {
            hashicorp::rebuild(plan, tool, kept, others);
            vec![sh(tool.list, &[])]
        }
        None => {
            etcd::rebuild(plan, kept, others);
            remedy::etcd::members(cluster, Some(kept)).into()
        }
    };

    plan.run(&[kept], FINAL_CHECK, list);
    plan.say("Add each further server as a new member, with an empty data folder.");
}

/// Replaces all members of the plan. The commands ask another server, which the plan doesn't know.
fn replace(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let damaged = cluster.those(|_| true);

    // Nothing changes until the others have shown that they can do without these servers.
    let text = format!(
        "Check that the cluster has a leader without {}: ask each server for its state. If it has none, stop here, and \
         add the other lost servers to --down.",
        names(&damaged)
    );
    plan.check(Check { text, commands: Vec::from_iter(check::state(cluster, None)) });
    plan.stop(&damaged, "A server that has lost its data folder needs no copy.");
    plan.copy(&damaged);

    renew(plan, &damaged);
    plan.run(&[], FINAL_CHECK, [list_members(cluster)]);
}

/// Removes stopped members from a cluster that has a leader, and lets them join without their data.
fn renew(plan: &mut Plan<'_>, damaged: &[&Member]) {
    let cluster = plan.cluster;

    // etcd adds no member while another one is away, so all are removed first.
    plan.run(&[], "Read the IDs in the list of members. Ask a server that runs.", [list_members(cluster)]);
    damaged.iter().for_each(|member| remove(plan, member));

    for member in damaged {
        if cluster.system == System::Etcd { etcd::rejoin(plan, member, &[]) } else { hashicorp::rejoin(plan, member) }
    }
}

fn list_members(cluster: &Cluster<'_>) -> Command {
    tool(cluster.system).map_or_else(|| etcdctl(cluster, None).and(" member list", &[]), |tool| sh(tool.list, &[]))
}

/// Adds the step that removes a member. The autopilot of Consul and Nomad can have done that by itself.
fn remove(plan: &mut Plan<'_>, member: &Member) {
    // An ID with other signs is more likely misread than real.
    let is_id = |id: &&str| id.chars().all(|sign| sign.is_ascii_alphanumeric() || "_-./:,".contains(sign));
    let id = Word::or(member.id.as_deref().filter(is_id), "MEMBER_ID");
    let command = match plan.cluster.system {
        System::Etcd => etcdctl(plan.cluster, None).and(" member remove {}", &[&id]),
        System::Consul => sh("consul operator raft remove-peer -id={}", &[&id]),
        System::Nomad => sh("nomad operator raft remove-peer -peer-id={}", &[&id]),
        _ => sh("vault operator raft remove-peer {}", &[&id]),
    };

    let name = name(member);
    let text = format!("Remove {name} from the cluster, if the list has it. Ask a server that runs.");
    plan.risk(&[member], text, [command], format!("the vote of {name}, until it joins again"));
}

/// Adds the step that moves these parts of a stopped member's data aside. The data folder itself stays, because it is
/// often a mount point. A server that has lost its disk lacks the parts.
fn move_aside(plan: &mut Plan<'_>, member: &Member, parts: &[Word]) {
    let (name, old) = (name(member), plan.cluster.data(member).plus(".old"));
    let moves = parts.iter().map(|part| sh("test ! -e {} || mv {} {}", &[part, part, &old]));
    let commands = [sh("mkdir {}", &[&old])].into_iter().chain(moves);

    let loses = format!("the old data of {name}. It gets the cluster's data when it joins");
    plan.risk(&[member], format!("On {name}, move the old data aside."), commands, loses);
}

/// Returns the steps against a fault in the data of etcd. The commands ask the first server.
///
/// Put a server that runs first. Others may be missing. Without any, there are no steps.
///
/// ```
/// use raftarium_observe::{DataFault, Survivor, repair};
///
/// let steps = repair(DataFault::Differs, &[Survivor::default()]);
/// assert!(steps[0].commands[0].ends_with("endpoint hashkv --cluster"));
/// ```
pub fn repair(fault: DataFault, servers: &[Survivor]) -> Vec<Step> {
    match fault {
        _ if servers.is_empty() => Vec::new(),
        DataFault::Full => {
            remedy::steps(&Fault::Quota, &Situation::new(System::Etcd, servers.iter().map(member).collect()))
        }
        DataFault::Differs => write(Software::Etcd, servers, etcd::corruption),
    }
}

fn member(survivor: &Survivor) -> Member {
    let settings = BTreeMap::from([
        ("name", survivor.name.clone()),
        ("initial-advertise-peer-urls", survivor.address.clone()),
        ("advertise-client-urls", survivor.client_url.clone()),
    ]);
    let (id, address) = (Some(survivor.id.clone()), Some(survivor.address.clone()));
    Member {
        name: plain(&survivor.name),
        id,
        address,
        settings,
        health: Health::Runs,
        is_sealed: false,
        is_voter: true,
        affected: false,
    }
}
