//! The remedies of `raftarium advise`, which has a list of members instead of logs. Only these change the members.

mod etcd;
mod hashicorp;

use std::collections::BTreeMap;

use super::check;
use super::cluster::{Cluster, name};
use super::hashicorp::tool;
use super::plan::Plan;
use super::shell::{Command, sh};
use crate::explain::model::fault::{Fault, Health, Member, Situation};
use crate::explain::model::step::Step;
use crate::explain::model::system::System;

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
    if survivors.is_empty() {
        return Vec::new();
    }

    let system = match software {
        Software::Etcd => System::Etcd,
        Software::Consul => System::Consul,
        Software::Vault => System::Vault,
        Software::Nomad => System::Nomad,
    };
    let mut situation = Situation::new(system, survivors.iter().map(member).collect());
    situation.settings.voters = Some(survivors.len());

    let cluster = Cluster::new(&Fault::Down, &situation);
    let mut plan = Plan::new(&cluster);
    rebuild(&mut plan);
    plan.finish()
}

/// Builds a new cluster from the first member, and lets the others join it.
fn rebuild(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let all = cluster.those(|_| true);
    let Some((&kept, others)) = all.split_first() else { return };

    plan.check(check::outage(cluster));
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
            super::etcd::members(cluster, Some(kept)).into()
        }
    };

    let text =
        "Check that the cluster has your data and its servers, which can take a minute. Keep the copies until then.";
    plan.run(&[kept], text, list);
    plan.say("Add each further server as a new member, with an empty data folder.");
}

/// Adds the step that moves a stopped member's data aside.
fn move_aside(plan: &mut Plan<'_>, member: &Member, command: Command) {
    let name = name(member);
    let loses = format!("the old data of {name}. It gets the cluster's data when it joins");
    plan.risk(&[member], format!("On {name}, move the old data aside."), [command], loses);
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
    if servers.is_empty() {
        return Vec::new();
    }

    let situation = Situation::new(System::Etcd, servers.iter().map(member).collect());
    match fault {
        DataFault::Full => super::steps(&Fault::Quota, &situation),
        DataFault::Differs => {
            let cluster = Cluster::new(&Fault::Damaged, &situation);
            let mut plan = Plan::new(&cluster);
            etcd::corruption(&mut plan);
            plan.finish()
        }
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
        name: survivor.name.clone(),
        id,
        address,
        settings,
        health: Health::Runs,
        is_sealed: false,
        is_voter: true,
        affected: false,
    }
}
