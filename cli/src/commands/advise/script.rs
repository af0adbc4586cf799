//! Prints a plan as commands for a shell.

use raftarium_ops::Step;
use raftarium_sim::core::NodeId;

use super::cluster::{Cluster, System};
use super::moment::Moment;
use super::{consul, etcd};
use crate::error::Error;

/// The functions for all systems.
const FUNCTIONS: &str = r#"# Reads a server, its hash and the start of its data from each line. Fails if
# data with the same start differs.
verdict() {
  awk '$2 == "" { unknown = unknown " " $1; next }
    ($3 in hash) && hash[$3] != $2 { differ = first[$3] " and " $1 }
    !($3 in hash) { hash[$3] = $2; first[$3] = $1; if (starts++) unknown = unknown " " $1 }
    END {
      if (differ) { print differ " have different data."; exit 1 }
      if (!NR) unknown = " the missing list of servers"
      if (unknown) print "Cannot tell whether all data is the same, because of" unknown "."
      else print "All servers have the same data." }'
}
# Asks you to do something on another machine.
ask() { printf '%s Then press Enter. ' "$1"; read -r _; }"#;

/// Returns the functions that the commands call.
pub(super) fn functions(system: System) -> String {
    let own = match system {
        System::Etcd => etcd::FUNCTIONS,
        System::Consul => consul::FUNCTIONS,
    };
    format!("{own}\n{FUNCTIONS}")
}

/// Returns the commands for each of these steps.
///
/// # Errors
///
/// If the address of a new server is missing.
pub(super) fn commands(cluster: &Cluster, system: System, steps: &[Step]) -> Result<Vec<Vec<String>>, Error> {
    let mut voters: Vec<NodeId> = cluster.voters.iter().copied().filter(|&id| !cluster.server(id).is_down).collect();
    let leaves = |id: &NodeId| steps.iter().any(|step| *step == Step::Remove(*id) || *step == Step::Demote(*id));
    let stay: Vec<NodeId> = voters.iter().copied().filter(|id| !leaves(id)).collect();
    let mut all = Vec::new();
    for &step in steps {
        let moment = Moment { cluster, voters: voters.clone(), stay: stay.clone() };
        all.push(match system {
            System::Etcd => etcd::commands(&moment, step)?,
            System::Consul => consul::commands(&moment, step),
        });
        match step {
            Step::Promote(id) => voters.push(id),
            Step::Remove(id) | Step::Demote(id) => voters.retain(|voter| *voter != id),
            Step::CatchUp(id) if cluster.voters.contains(&id) && !voters.contains(&id) => voters.push(id),
            _ => {}
        }
    }
    Ok(all)
}
