//! Starts, stops and watches the servers of one case.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Child;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use rustix::process::{Pid, Signal};
use serde_json::Value;

use crate::certificates::{self, Certificate};
use crate::client::Client;
use crate::http::Api;
use crate::machine::{Machine, ROOT};
use crate::network::Network;
use crate::plan::{self, Plan};
use crate::shell::{self, retry, sh, sleep};
use crate::systems::{System, config, vault};
use crate::truth::Journal;

const RESTART_DELAY: Duration = Duration::from_secs(5);

#[derive(Debug)]
enum State {
    /// The server was stopped on purpose, or has never run.
    Down,
    Running(Child),
    /// The server ended by itself.
    Exited(Instant),
}

#[derive(Debug)]
pub(crate) struct Server {
    pub(crate) machine: Machine,
    pub(crate) program: PathBuf,
    /// Settings that replace the usual ones at the next start.
    pub(crate) changes: Value,
    state: State,
}

#[derive(Debug)]
pub(crate) struct Cluster {
    pub(crate) plan: Plan,
    pub(crate) servers: Vec<Server>,
    pub(crate) network: Network,
    pub(crate) client: Client,
    pub(crate) journal: Journal,
    /// The key of an initialized Vault.
    pub(crate) unseal_key: Option<String>,
}

impl Cluster {
    /// Builds the machines. This process must have its own network and mount namespaces.
    pub(crate) fn new(plan: Plan) -> Result<Self> {
        // On some systems, /etc/resolv.conf is a link into /run, and a mount needs its target.
        let resolver = fs::canonicalize("/etc/resolv.conf").context("reading /etc/resolv.conf")?;
        sh(&format!("mount -t tmpfs run /run; mkdir -p {ROOT}/logs"))?;
        if let Some(folder) = resolver.parent().filter(|folder| folder.starts_with("/run")) {
            fs::create_dir_all(folder)?;
            fs::write(&resolver, "")?;
        }
        let (system, journal) = (plan.program.system, Journal::default());
        let network = Network::new(&plan.addresses, plan.client_address(), plan.seed)?;
        let mut servers = Vec::new();
        for (index, name) in plan.names.iter().enumerate() {
            let machine = Machine::new(index, name, system, plan.client_address())?;
            machine.set_address(plan.addresses[index])?;
            let program = plan.program.path.clone();
            servers.push(Server { machine, program, changes: Value::Null, state: State::Down });
        }
        let client = Client::new(system, network.clone(), journal.clone());
        let cluster = Self { plan, servers, network, client, journal, unseal_key: None };
        cluster.publish_names(&cluster.all())?;
        for server in cluster.all().into_iter().filter(|_| cluster.plan.settings.peer_tls) {
            certificates::issue(&cluster, server, Certificate::Valid)?;
        }
        Ok(cluster)
    }

    pub(crate) fn system(&self) -> System {
        self.plan.program.system
    }

    pub(crate) fn all(&self) -> Vec<usize> {
        (0..self.servers.len()).collect()
    }

    pub(crate) fn api(&self, server: usize) -> Api {
        self.client.api(server)
    }

    /// Returns the name or the address by which the others know a server.
    pub(crate) fn host(&self, server: usize) -> String {
        match self.plan.settings.domain {
            Some(domain) => format!("{}.{domain}", self.plan.names[server]),
            None => self.network.address(server).to_string(),
        }
    }

    pub(crate) fn log(&self, server: usize) -> String {
        format!("{ROOT}/logs/{}", self.plan.files[server])
    }

    pub(crate) fn note(&self, action: &str, server: usize) {
        self.journal.note(format!("{action} {}", self.plan.names[server]));
    }

    pub(crate) fn between(&mut self, low: f64, high: f64) -> f64 {
        plan::between(&mut self.plan.random, low, high)
    }

    /// Lets all machines resolve the names of these servers, and no others.
    pub(crate) fn publish_names(&self, known: &[usize]) -> Result<()> {
        self.publish_hosts(known.iter().map(|&server| (server, server)))
    }

    /// Lets all machines resolve the name of the first server of each pair to the address of the second.
    pub(crate) fn publish_hosts(&self, pairs: impl Iterator<Item = (usize, usize)>) -> Result<()> {
        let line = |(name, address)| format!("{} {}\n", self.network.address(address), self.host(name));
        let hosts = format!("127.0.0.1 localhost\n{}", pairs.map(line).collect::<String>());
        Ok(self.servers.iter().try_for_each(|server| fs::write(format!("{}/hosts", server.machine.folder), &hosts))?)
    }

    /// Starts the servers that don't run. Vault stays sealed.
    pub(crate) fn spawn(&mut self, servers: &[usize]) -> Result<()> {
        for &index in servers {
            if !self.runs(index) {
                let log = File::options().create(true).append(true).open(self.log(index))?;
                let mut command = self.servers[index].machine.command(&self.servers[index].program);
                command.args(config::arguments(self, index)?).stdout(log.try_clone()?).stderr(log);
                self.note("start", index);
                self.servers[index].state = State::Running(command.spawn()?);
            }
        }
        Ok(())
    }

    /// Starts the servers that don't run, and unseals Vault as far as the fault allows.
    pub(crate) fn start(&mut self, servers: &[usize]) -> Result<()> {
        self.spawn(servers)?;
        let mut sealed = if self.unseal_key.is_some() { servers.to_vec() } else { Vec::new() };
        _ = retry(10.0, || {
            sealed.retain(|&server| self.runs(server) && vault::unseal(self, server).is_err());
            ensure!(sealed.is_empty());
            Ok(())
        });
        Ok(())
    }

    /// Ends servers with a signal, and waits for them. Like systemd, it kills a server that takes too long.
    pub(crate) fn end(&mut self, servers: &[usize], signal: Signal) {
        let mut children = Vec::new();
        for &server in servers {
            if let State::Running(child) = std::mem::replace(&mut self.servers[server].state, State::Down) {
                self.note(if signal == Signal::KILL { "kill" } else { "stop" }, server);
                shell::signal(Pid::from_child(&child), signal);
                children.push((server, child));
            }
        }
        for (server, mut child) in children {
            if retry(12.0, || child.try_wait()?.context("it runs")).is_err() {
                self.note("kill, because it doesn't stop:", server);
                _ = child.kill();
                _ = child.wait();
            }
        }
    }

    pub(crate) fn pid(&self, server: usize) -> Result<Pid> {
        match &self.servers[server].state {
            State::Running(child) => Ok(Pid::from_child(child)),
            _ => anyhow::bail!("{} doesn't run", self.plan.names[server]),
        }
    }

    /// Returns whether a server runs, and notes its exit.
    pub(crate) fn runs(&mut self, server: usize) -> bool {
        let State::Running(child) = &mut self.servers[server].state else { return false };
        let Ok(Some(status)) = child.try_wait() else { return true };
        self.journal.note(format!("{} ended by itself ({status})", self.plan.names[server]));
        self.servers[server].state = State::Exited(Instant::now());
        false
    }

    /// Lets time pass, and restarts supervised servers.
    pub(crate) fn pass(&mut self, seconds: f64) -> Result<()> {
        let start = Instant::now();
        while start.elapsed().as_secs_f64() < seconds {
            for server in self.all() {
                self.runs(server);
                let due = matches!(self.servers[server].state, State::Exited(at) if at.elapsed() > RESTART_DELAY);
                if due && self.plan.settings.supervised {
                    self.start(&[server])?;
                }
            }
            sleep(0.1);
        }
        Ok(())
    }

    /// Returns the first of these servers that calls itself the leader.
    pub(crate) fn leader_among(&self, servers: &[usize]) -> Result<usize> {
        let leads = |server: &usize| self.system().leads(&self.api(*server)).unwrap_or(false);
        retry(15.0, || servers.iter().copied().find(leads).context("no server leads"))
    }

    /// Waits until these servers are the voters, and each takes a write.
    pub(crate) fn await_health(&self, servers: &[usize], seconds: f64) -> Result<()> {
        retry(seconds, || {
            servers.iter().try_for_each(|&server| self.system().write(&self.api(server), "health", "1"))?;
            let voters = self.system().voters(&self.api(servers[0]))?;
            ensure!(voters == servers.len(), "{voters} of {} servers vote", servers.len());
            Ok(())
        })
    }
}
