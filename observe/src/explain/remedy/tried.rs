//! The remedies that we have carried out on real, broken clusters. All others are marked as untried.
//!
//! "Trying a remedy" in `tests/outages/README.md` has the programs that repeat this. After a change to the commands of
//! a remedy, or to their order, run its case again or take it out of this list.

use super::cluster::{Cluster, Host};
use crate::explain::model::answer::Code;
use crate::explain::model::fault::{Fault, Manner};
use crate::explain::model::step::Step;
use crate::explain::model::system::System;

/// Whether we have carried out these steps against the cluster's fault.
pub(super) fn was_carried_out(cluster: &Cluster<'_>, steps: &[Step]) -> bool {
    match (cluster.system, cluster.fault, cluster.manner) {
        // These steps have nothing to carry out.
        _ if cluster.fault.code() == Code::NoFault || cluster.has_left => true,
        // No kubelet and no k3s have ever taken part, and no history was compacted.
        _ if cluster.host != Host::Plain || steps.iter().any(|step| step.loses.is_some()) => false,
        (System::Rqlite | System::HashiCorp, ..) => false,
        (System::Consul | System::Nomad, Fault::OtherCluster, _) => true,
        (System::Consul, Fault::Damaged, _) => false,
        (_, Fault::Damaged | Fault::Forgot, _) => !cluster.is_corrupt && !cluster.has_twin,
        (_, Fault::EmptyMajority | Fault::Forced | Fault::OtherCluster, _) => false,
        (System::Etcd, ..) => true,
        (_, Fault::Down, Some(Manner::NeverJoined)) => false,
        (_, Fault::Down | Fault::PortTaken | Fault::BadSetting, _) => true,
        (_, Fault::Sealed | Fault::TooManySealed, None) => true,
        (System::Vault | System::Nomad, Fault::Moved, Some(Manner::OtherId)) => true,
        (System::Vault, Fault::Moved, None) => true,
        _ => false,
    }
}
