//! Scripts for the simulated world. Each script sets up one situation, so it doesn't depend on what a seed draws. The seeds only
//! vary the order of the threads.

mod problems;
mod regressions;
mod releases;

use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::cluster::{Checked, Cluster, SOON, Shape};
use super::program::{Program, Version};
use super::story::Story;
use super::{Dice, Fault, allowed_faults};
use crate::machine::{At, StateMachine};
use crate::status::Status;
use crate::sys::simulated::{self, MachineId};

/// Three voters that take no snapshots by themselves.
const THREE: Shape = Shape { size: 3, latency: Duration::from_millis(2), snapshot_after: 10_000 };

#[derive(Default, Serialize, Deserialize)]
struct Sum(u64);

impl StateMachine for Sum {
    type Command = u64;
    type Answer = u64;

    fn apply(&mut self, number: u64, _: At) -> u64 {
        self.0 += number;
        self.0
    }
}

/// The servers of a script, by their roles at its start.
struct Roles {
    leader: MachineId,
    followers: Vec<MachineId>,
}

/// Runs a script in a new cluster that has elected a leader, and has no clients.
fn run<M: StateMachine<Command = u64>>(
    shape: Shape,
    script: impl Fn(&mut Cluster, Roles) -> Checked + Copy + Send + 'static,
) {
    for seed in 0..3 {
        let world = move || {
            let program: Arc<dyn Program> = Arc::new(Version::<M>::new(|dice| dice.below(9)));
            let mut cluster = Cluster::begin(Dice::new(seed), vec![program], shape)?;
            cluster.until(1, SOON, "know a leader", |status| status.leader.is_some())?;
            cluster.pass(Duration::from_secs(1))?;

            let leader = status(&cluster, 1).leader.expect("the leader stays");
            let followers = cluster.voters.iter().copied().filter(|id| *id != leader).collect();
            script(&mut cluster, Roles { leader, followers })?;
            cluster.pass(Duration::ZERO)
        };

        let story = Story::default();
        if let Err(what) = story.listen(|| simulated::run(seed, world)).flatten() {
            panic!("{}\n\nseed {seed}: {what}", story.lines().join("\n"));
        }
    }
}

fn status(cluster: &Cluster, id: MachineId) -> Status {
    cluster.status(id).expect("the server runs")
}

/// Applies a command at this server, and reads the state there.
fn write(cluster: &mut Cluster, id: MachineId) -> Checked {
    cluster.serves(id, simulated::now() + SOON)
}

#[test]
fn a_new_kind_of_fault_leaves_the_other_kinds_of_a_seed_unchanged() {
    let (new, earlier) = Fault::ALL.split_last().expect("there are faults");
    for seed in 0..1_000 {
        let mut now = allowed_faults(seed, Fault::ALL);
        now.retain(|fault| fault != new);

        // `earlier` is not the whole list, so it allows all its kinds if the seed draws none.
        let expected = if now.is_empty() { earlier } else { &now };
        assert_eq!(allowed_faults(seed, earlier), expected, "seed {seed}");
    }
}
