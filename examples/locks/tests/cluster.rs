//! Runs the servers as processes, with the commands that every user has. All functions panic if a server does not do
//! its part.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::time::Duration;

use raftarium::Status;
use raftarium_kit::{Folder, LIMIT, Process, free_address, until_ok};

use crate::relay::Links;

/// A command that takes longer is repeated at another server.
const COMMAND_MAX: Duration = Duration::from_secs(20);
/// The seconds after which the autopilot replaces a server. All other faults are shorter.
const DEAD_AFTER: &str = "8";

struct Server {
    /// The address at which the server listens for others. They know only the address of its relay.
    listen: SocketAddr,
    /// The address for clients.
    service: SocketAddr,
    /// The line that other servers need.
    line: String,
    /// The program that runs the server, and all commands for its folder.
    program: PathBuf,
    process: Option<Process>,
    is_spare: bool,
}

/// A command that runs.
struct Running {
    name: String,
    process: Process,
}

impl Running {
    /// Waits for the end of the command. Returns its error output if it fails, or has not ended after this time.
    fn end(self, longest: Duration) -> Result<Output, String> {
        let (Ok(output) | Err(output)) = self.process.output_within(longest);
        let error = || format!("{}: {}: {}", self.name, output.status, String::from_utf8_lossy(&output.stderr));
        if output.status.success() { Ok(output) } else { Err(error()) }
    }
}

pub(crate) struct Cluster {
    /// The program of new servers.
    program: PathBuf,
    pub(crate) links: Links,
    servers: BTreeMap<u64, Server>,
    next: u64,
    dir: Folder,
}

impl Cluster {
    /// Creates three servers in a new folder, and starts them. They begin with the data of a backup, if there is one.
    pub(crate) fn new(program: &Path, name: &str, backup: Option<&str>) -> Self {
        let dir = Folder::new(&format!("locks-{name}"));
        let (links, servers) = (Links::default(), BTreeMap::new());
        let mut cluster = Self { program: program.into(), dir, links, servers, next: 1 };
        let ids = [1, 2, 3].map(|_| cluster.create_key());
        let lines: String = cluster.servers.values().map(|server| format!("{}\n", server.line)).collect();
        let lines = cluster.write("servers", &lines);
        for id in ids {
            match backup {
                None => cluster.run("create", id, &[&lines]),
                Some(backup) => cluster.run("restore", id, &[&lines, backup]),
            };
            cluster.start(id);
        }
        cluster
    }

    pub(crate) fn ids(&self) -> Vec<u64> {
        self.servers.keys().copied().collect()
    }

    /// Returns the addresses for clients.
    pub(crate) fn services(&self) -> Vec<SocketAddr> {
        self.servers.values().map(|server| server.service).collect()
    }

    pub(crate) fn folder(&self, id: u64) -> PathBuf {
        self.dir.join(format!("S{id}"))
    }

    /// Creates the key of a new server.
    fn create_key(&mut self) -> u64 {
        let (id, listen, service) = (self.next, free_address(), free_address());
        self.next += 1;
        let relay = self.links.relay(id, listen).to_string();
        let output = self.run("key", id, &[&id.to_string(), &relay, &service.to_string()]);
        let line = String::from_utf8(output.stdout).expect("text").trim().to_owned();
        let program = self.program.clone();
        self.servers.insert(id, Server { listen, service, line, program, process: None, is_spare: false });
        id
    }

    /// Writes the servers that the cluster knows to a file.
    fn members(&self) -> String {
        let running = self.servers.iter().filter(|(_, server)| server.process.is_some()).map(|(id, _)| *id);
        let mut running = running.cycle();
        let output = until_ok("a server lists the members", || {
            self.try_run("status", running.next().ok_or("no server runs")?, &["--servers"])
        });
        self.write("members", &String::from_utf8_lossy(&output.stdout))
    }

    fn write(&self, name: &str, text: &str) -> String {
        let path = self.dir.join(name);
        fs::write(&path, text).expect("the folder exists");
        path.to_str().expect("the tests choose the name").to_owned()
    }

    fn command(&self, word: &str, id: u64, words: &[&str]) -> Command {
        let program = self.servers.get(&id).map_or(&self.program, |server| &server.program);
        let mut command = Command::new(program);
        command.arg(word).arg(self.folder(id)).args(words);
        command
    }

    /// Runs a command that may fail.
    pub(crate) fn try_run(&self, word: &str, id: u64, words: &[&str]) -> Result<Output, String> {
        self.begin(word, id, words).end(COMMAND_MAX)
    }

    /// Asks a server for its status.
    pub(crate) fn status(&self, id: u64) -> Result<Status, String> {
        let output = self.try_run("status", id, &["--json"])?;
        Ok(serde_json::from_slice(&output.stdout).expect("a status"))
    }

    /// Starts a command.
    fn begin(&self, word: &str, id: u64, words: &[&str]) -> Running {
        let process = Process::spawn(self.command(word, id, words).stdout(Stdio::piped()).stderr(Stdio::piped()));
        Running { name: format!("{word} S{id} {words:?}"), process }
    }

    fn run(&self, word: &str, id: u64, words: &[&str]) -> Output {
        self.begin(word, id, words).end(LIMIT).unwrap_or_else(|error| panic!("{error}"))
    }

    /// Returns the last lines that a server wrote.
    fn log(&self, id: u64) -> String {
        let log = fs::read(self.dir.join(format!("S{id}.log"))).unwrap_or_default();
        let log = String::from_utf8_lossy(&log);
        let lines: Vec<_> = log.lines().collect();
        lines[lines.len().saturating_sub(20)..].join("\n")
    }

    pub(crate) fn start(&mut self, id: u64) {
        let log = File::options().create(true).append(true).open(self.dir.join(format!("S{id}.log")));
        let log = log.expect("the folder exists");
        let mut command = self.command("serve", id, &["--listen", &self.servers[&id].listen.to_string()]);
        command.args(["--autopilot", DEAD_AFTER]).args(self.servers[&id].is_spare.then_some("--spare"));
        command.stdout(log.try_clone().expect("an open file")).stderr(log);
        let server = self.servers.get_mut(&id).expect("it exists");
        assert!(server.process.is_none(), "S{id} runs");
        server.process = Some(Process::spawn(&mut command));
    }

    /// Starts a server with another program, which it keeps for later starts.
    pub(crate) fn start_with(&mut self, id: u64, program: &Path) {
        self.servers.get_mut(&id).expect("it exists").program = program.into();
        self.start(id);
    }

    /// Sends a signal to a server, for example `STOP`.
    pub(crate) fn signal(&self, id: u64, signal: &str) {
        self.servers[&id].process.as_ref().expect("it runs").signal(signal);
    }

    /// Kills a server without warning (SIGKILL).
    pub(crate) fn kill(&mut self, id: u64) {
        self.take(id).kill();
    }

    fn take(&mut self, id: u64) -> Process {
        self.servers.get_mut(&id).and_then(|server| server.process.take()).expect("it runs")
    }

    /// Asks a server to end, and waits until it has done so.
    pub(crate) fn stop(&mut self, id: u64) {
        // A process that has just started may not handle signals yet.
        until_ok(&format!("S{id} listens"), || TcpStream::connect(self.servers[&id].service));
        self.signal(id, "TERM");
        let status = self.take(id).wait();
        assert!(status.success(), "S{id} ended with {status}: {}", self.log(id));
    }

    /// Fails if a server has ended by itself.
    pub(crate) fn check(&mut self) {
        for id in self.ids() {
            let process = self.servers.get_mut(&id).and_then(|server| server.process.as_mut());
            if let Some(status) = process.and_then(Process::status) {
                panic!("S{id} ended by itself with {status}. Its last lines:\n{}", self.log(id));
            }
        }
    }

    /// Kills all servers, and calls a function with their folders. Then it starts them again.
    pub(crate) fn restart_with(&mut self, change: impl Fn(&Path)) {
        for id in self.ids() {
            self.kill(id);
            change(&self.folder(id));
        }
        self.ids().into_iter().for_each(|id| self.start(id));
    }

    /// Saves the state of the cluster to a file, and returns its path.
    pub(crate) fn back_up(&self, id: u64) -> String {
        let file = self.dir.join("backup");
        let _ = fs::remove_file(&file);
        let file = file.to_str().expect("the tests choose the name").to_owned();
        until_ok("the cluster makes a backup", || self.try_run("backup", id, &[&file]));
        file
    }

    /// Adds a spare, and lets a server die for good. `meanwhile` runs until the autopilot has replaced it.
    pub(crate) fn lose(&mut self, dead: u64, mut meanwhile: impl FnMut(&mut Self)) {
        let (members, spare) = (self.members(), self.create_key());
        self.run("join", spare, &[&members]);
        self.servers.get_mut(&spare).expect("it exists").is_spare = true;
        self.start(spare);
        let line = self.write("new", &format!("{}\n", self.servers[&spare].line));
        until_ok("the spare is a learner", || self.try_run("add", dead, &[&line, "--learner"]));
        self.kill(dead);
        self.servers.remove(&dead);
        fs::remove_dir_all(self.folder(dead)).expect("it exists");
        until_ok(&format!("the autopilot replaces S{dead} by S{spare}"), || {
            meanwhile(self);
            let members = self.status(spare)?.members;
            assert!(members.iter().filter(|member| member.is_voter).count() >= 3, "{members:?}");
            let ids = Vec::from_iter(members.iter().map(|member| member.id));
            if ids == self.ids() { Ok(()) } else { Err(format!("the members are {ids:?}")) }
        });
    }

    /// Replaces a server by a new one, and deletes the folder of the old one. `meanwhile` runs during the change.
    pub(crate) fn replace(&mut self, old: u64, meanwhile: impl FnOnce(&mut Self)) {
        let members = self.members();
        let new = self.create_key();
        self.run("join", new, &[&members]);
        self.start(new);
        let line = self.write("new", &format!("{}\n", self.servers[&new].line));
        let others: Vec<_> = self.ids().into_iter().filter(|id| ![old, new].contains(id)).collect();
        let words = [&old.to_string(), line.as_str()];
        let mut result = {
            let change = self.begin("replace", others[0], &words);
            meanwhile(self);
            change.end(COMMAND_MAX)
        };
        let mut others = others.into_iter().cycle();
        until_ok(&format!("S{new} replaces S{old}"), || {
            std::mem::replace(&mut result, Err(String::new())).or_else(|error| {
                if !error.is_empty() {
                    println!("another server gets this command, too: {error}");
                }
                self.try_run("replace", others.next().expect("a cycle"), &words)
            })
        });
        if self.servers[&old].process.is_some() {
            self.kill(old);
        }
        self.servers.remove(&old);
        fs::remove_dir_all(self.folder(old)).expect("it exists");
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        // The threads of a blocked link would wait forever.
        self.links.heal();
    }
}
