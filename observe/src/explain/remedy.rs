//! Turns a fault and the state of the cluster into steps for the operator. It sees no log lines, only a `Situation`.
//!
//! `advice` chooses the steps. Faults of the `machine`, the `network` and the `timeouts` need no change of the members.
//! Bad data does: `recovery` replaces members, and `etcd`, `hashicorp` and `k3s` know the commands, which `shell`
//! quotes. `plan` collects the steps, puts a `check` and a copy before each loss, and asks `tried` whether we have ever
//! carried them out. If the input shows too little for a plan, `manual` names the maker's instead.
//!
//! No remedy for logs rebuilds a cluster, because logs don't reliably show today's members. Without a majority, a remedy
//! has only harmless steps, and then names `raftarium advise`. That command has a list of members, and gets its plan
//! from `survivors`.
//!
//! The first step makes sense without the others, because a short answer shows only this one. Stopping and starting a
//! server depends on the installation, so these steps have no command. Their first sentence has a fixed form:
//! `Stop a and b.`, `Start a.`, `Restart a with --flag=value.`

mod advice;
mod check;
mod cluster;
mod etcd;
mod hashicorp;
mod k3s;
mod machine;
mod manual;
mod network;
mod plan;
mod recovery;
mod shell;
pub(crate) mod survivors;
#[cfg(test)]
mod tests;
mod timeouts;
mod tried;

use crate::explain::model::fault::{Fault, Situation};
use crate::explain::model::step::Step;

/// Returns the steps against a fault.
pub(crate) fn steps(fault: &Fault, situation: &Situation) -> Vec<Step> {
    let cluster = cluster::Cluster::new(fault, situation);
    let mut plan = plan::Plan::new(&cluster);
    advice::advise(&mut plan);
    plan.finish()
}
