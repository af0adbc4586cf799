//! Turns a fault and the state of the cluster into steps for the operator. It sees no log lines, only a `Situation`.
//!
//! `advice` chooses the steps. The faults of the `machine`, the `network` and the `timeouts` have their own files, and so
//! has `damage` to the data. `etcd` and `hashicorp` have the steps for one kind of program, and `shell` quotes the
//! commands. `plan` collects the steps, `check` asks the running cluster, and `tried` knows whether we have ever carried
//! a remedy out.
//!
//! No remedy for logs adds or removes a member, or rebuilds a cluster, because logs don't reliably show today's members.
//! `referral` names `raftarium advise` instead, or else the maker's manual. That command's plans are in
//! `status::changes`, which builds them with the same `plan`.
//!
//! The first step makes sense without the others, because a short answer shows only this one. Stopping and starting a
//! server depends on the installation, so these steps have no command. Their first sentence has a fixed form:
//! `Stop a and b.`, `Start a.`, `Restart a with --flag=value.`

mod advice;
pub(crate) mod check;
pub(crate) mod cluster;
mod damage;
pub(crate) mod etcd;
pub(crate) mod hashicorp;
mod machine;
mod network;
pub(crate) mod plan;
mod referral;
pub(crate) mod shell;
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
    let steps = plan.finish();

    let untried = !tried::was_carried_out(&cluster, &steps);
    steps.into_iter().map(|step| Step { untried, ..step }).collect()
}

/// Returns the way to a new cluster, for one that has no leader.
pub(crate) fn last_resort(situation: &Situation) -> Step {
    let cluster = cluster::Cluster::new(&Fault::Down, situation);
    referral::last_resort(&cluster, &cluster.lost())
}
