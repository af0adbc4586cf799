//! Prints a plan as commands for a shell.

use raftarium_ops::Step;
use raftarium_sim::core::NodeId;

use super::before_step::BeforeStep;
use super::cluster::{Cluster, System};
use super::{consul, etcd};
use crate::error::Error;
use crate::text::plain;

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

const NO_SCRIPT: &str = "--for: only etcd and consul have scripts for a plan. Leave out --for to get the order of the \
                         steps. To replace a damaged server, name it only with --down, and keep --for";

/// Returns the functions that the commands call.
pub(super) fn functions(system: System) -> String {
    let own = match system {
        System::Etcd => etcd::FUNCTIONS,
        System::Consul => consul::FUNCTIONS,
        System::Nomad | System::Vault => "",
    };
    format!("{own}\n{FUNCTIONS}")
}

/// Checks that each new server has an address of its own.
///
/// # Errors
///
/// If a member still has this address when the server joins.
pub(super) fn check_addresses(cluster: &Cluster, steps: &[Step]) -> Result<(), Error> {
    let mut members = [&cluster.voters[..], &cluster.learners].concat();
    let addresses =
        |id| cluster.server(id).address.split(',').map(|one| one.trim_end_matches('/')).filter(|one| !one.is_empty());
    for &step in steps {
        match step {
            Step::Remove(old) => members.retain(|id| *id != old),
            Step::AddLearner(new) => {
                if let Some(&owner) =
                    members.iter().find(|&&id| addresses(id).any(|one| addresses(new).any(|own| own == one)))
                {
                    let (address, owner) = (plain(&cluster.server(new).address), cluster.name(owner));
                    return Err(Error::Usage(format!(
                        "--address: {owner} has the address {address} already. To give it a new disk, stop it, and use --replace {owner}={owner}"
                    )));
                }
                members.push(new);
            }
            _ => {}
        }
    }
    Ok(())
}

/// Returns the commands for each of these steps.
///
/// # Errors
///
/// If the address of a new server is missing, or we have no commands for this system.
pub(super) fn commands(cluster: &Cluster, system: System, steps: &[Step]) -> Result<Vec<Vec<String>>, Error> {
    let helps = |id: &NodeId| !cluster.server(*id).is_down && cluster.server(*id).lacks == 0;
    let mut voters: Vec<NodeId> = cluster.voters.iter().copied().filter(helps).collect();
    let leaves = |id: &NodeId| steps.iter().any(|step| *step == Step::Remove(*id) || *step == Step::Demote(*id));
    let stay: Vec<NodeId> = voters.iter().copied().filter(|id| !leaves(id)).collect();
    let (mut all, mut count): (Vec<Vec<String>>, _) = (Vec::new(), cluster.voters.len());
    for &step in steps {
        let before = BeforeStep { cluster, all: count, voters: voters.clone(), stay: stay.clone() };
        let commands = match system {
            System::Etcd => etcd::commands(&before, step)?,
            System::Consul => consul::commands(&before, step),
            System::Nomad | System::Vault => return Err(Error::Usage(NO_SCRIPT.to_owned())),
        };
        all.push(all.is_empty().then(|| "begin".to_owned()).into_iter().chain(commands).collect());
        match step {
            Step::Promote(id) => {
                voters.push(id);
                count += 1;
            }
            Step::Remove(id) | Step::Demote(id) => {
                voters.retain(|voter| *voter != id);
                count -= usize::from(cluster.voters.contains(&id));
            }
            Step::CatchUp(id) if cluster.voters.contains(&id) && !voters.contains(&id) => voters.push(id),
            _ => {}
        }
    }
    Ok(all)
}
