//! Injects faults. Each function takes the cluster and the victims, and returns the way to heal the fault.

pub(crate) mod disk;
pub(crate) mod firewall;
pub(crate) mod host;
pub(crate) mod links;
pub(crate) mod maintenance;
pub(crate) mod planned;
pub(crate) mod process;
pub(crate) mod setup;

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Map, Value};

use crate::cluster::Cluster;
use crate::shell::{retry, sleep};

pub(crate) type Inject = fn(&mut Cluster, &[usize]) -> Result<Injected>;
type Heal = Box<dyn FnOnce(&mut Cluster, &[usize]) -> Result<()>>;

/// A fault that is in place.
#[derive(Default)]
pub(crate) struct Injected {
    /// `None` if the fault stays.
    pub(crate) heal: Option<Heal>,
    /// The fault's numbers, such as `delay_s`.
    pub(crate) size: Map<String, Value>,
}

impl Injected {
    fn healed_by(heal: impl FnOnce(&mut Cluster, &[usize]) -> Result<()> + 'static) -> Self {
        Self { heal: Some(Box::new(heal)), size: Map::new() }
    }

    /// Switches a fault on and off, for these numbers of seconds, until it is healed.
    fn in_turns(on: f64, off: f64, switch: impl Fn(bool) + Send + 'static) -> Self {
        let (healed, wait) = mpsc::channel::<()>();
        thread::spawn(move || {
            loop {
                switch(true);
                let result = wait.recv_timeout(Duration::from_secs_f64(on));
                switch(false);
                if result != Err(RecvTimeoutError::Timeout) {
                    break;
                }
                sleep(off);
            }
        });
        Self::healed_by(move |_, _| Ok(healed.send(())?))
    }

    fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.size.insert(name.to_owned(), value.into());
        self
    }
}

/// Checks that the fault ends the victims.
fn await_exit(cluster: &mut Cluster, victims: &[usize]) -> Result<()> {
    retry(12.0, || {
        ensure!(victims.iter().all(|&victim| !cluster.runs(victim)), "a victim runs in spite of the fault");
        Ok(())
    })
}
