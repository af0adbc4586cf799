//! The remedies that we have carried out on real, broken clusters. All others are marked as untried.
//!
//! "Trying a remedy" in `tests/outages/README.md` has the programs that repeat this. After a change to the commands of
//! a remedy, or to their order, run its case again or take it out of this list.

use super::cluster::{Cluster, Host};
use super::plan::Procedure;
use crate::explain::model::answer::Code;
use crate::explain::model::fault::{Fault, Manner};
use crate::explain::model::system::System;

/// Whether we have carried out the remedy that has these procedures.
pub(super) fn was_carried_out(cluster: &Cluster<'_>, procedures: &[Procedure]) -> bool {
    match procedures {
        _ if cluster.fault.code() == Code::NoFault => true,
        // No kubelet and no k3s have ever taken part.
        _ if cluster.host != Host::Plain => false,
        [] => has_advice(cluster),
        _ => procedures.iter().all(|procedure| has_procedure(cluster, *procedure)),
    }
}

fn has_procedure(cluster: &Cluster<'_>, procedure: Procedure) -> bool {
    match cluster.system {
        System::Etcd => matches!(procedure, Procedure::Replace | Procedure::Force),
        System::Consul | System::Vault | System::Nomad => true,
        System::Rqlite | System::HashiCorp => false,
    }
}

fn has_advice(cluster: &Cluster<'_>) -> bool {
    match (cluster.system, cluster.fault, cluster.manner) {
        (System::Etcd, ..) => true,
        (System::Rqlite | System::HashiCorp, ..) => false,
        (_, Fault::Down, Some(Manner::NeverJoined)) => false,
        (_, Fault::Down | Fault::PortTaken | Fault::BadSetting, _) => true,
        (_, Fault::Sealed | Fault::TooManySealed, None) => true,
        (System::Consul | System::Nomad, Fault::Forgot | Fault::OtherCluster, _) => true,
        (System::Vault | System::Nomad, Fault::Moved, Some(Manner::OtherId)) => true,
        _ => false,
    }
}
