//! Runs clusters like a user does, with a process for each server and each client. The chaos run and the tests need
//! this. All functions panic if a process does not do its part.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Write};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{ChildStdin, ChildStdout, Command, Output, Stdio};

use raftarium_core::{ClusterId, NodeId};
pub use raftarium_kit::until;
use raftarium_kit::{Folder, Process, free_address, output};

use crate::keys::Identity;

/// Runs a program that must end by itself.
pub fn output_at_end(mut command: Command) -> Output {
    output(&mut command)
}

/// The servers 1 to 3, and a fourth that may join.
#[derive(Debug)]
pub struct Cluster {
    program: PathBuf,
    /// The folder of all files.
    pub dir: PathBuf,
    servers: BTreeMap<NodeId, SocketAddr>,
    /// Other addresses at which clients and the other servers reach a server: names, or relays.
    pub detours: BTreeMap<u64, String>,
    running: BTreeMap<u64, Process>,
    /// The number of entries after which a server takes a snapshot.
    pub snapshot_after: u32,
    /// The shell command that runs before each process, for example `ulimit -n 60`. It needs `sh`.
    pub prepare: Option<&'static str>,
    /// The id of the cluster.
    pub number: u64,
    /// Removes `dir` after the servers have ended.
    _folder: Folder,
}

impl Cluster {
    /// Creates the files of three servers in a new folder.
    #[must_use]
    pub fn new(program: &Path, name: &str, snapshot_after: u32) -> Self {
        let folder = Folder::new(name);
        let cluster = Self {
            program: program.into(),
            dir: folder.to_path_buf(),
            servers: (1..=4).map(|id| (NodeId(id), free_address())).collect(),
            detours: BTreeMap::new(),
            running: BTreeMap::new(),
            snapshot_after,
            prepare: None,
            number: 0,
            _folder: folder,
        };
        for id in 1..=3 {
            cluster.say(&["init", &id.to_string()]);
        }
        cluster
    }

    /// Returns the address of a server.
    #[must_use]
    pub fn address(&self, id: u64) -> SocketAddr {
        self.servers[&NodeId(id)]
    }

    /// Returns the identity of a server, or of the clients for 0.
    #[must_use]
    pub fn identity(&self, id: u64) -> Identity {
        Identity::new(&self.dir, ClusterId(self.number), NodeId(id))
    }

    /// Returns a command of the program. Another `--servers` option replaces the one in it.
    #[must_use]
    pub fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(&self.program);
        if let Some(prepare) = self.prepare {
            command = Command::new("sh");
            command.args(["-c", &format!("{prepare}; exec \"$0\" \"$@\"")]).arg(&self.program);
        }

        command.args(words).arg("--dir").arg(&self.dir).args(["--servers", &self.list(&[1, 2, 3, 4])]);
        command.args(["--snapshot-after", &self.snapshot_after.to_string()]);
        command.args(["--cluster", &self.number.to_string()]);
        command
    }

    /// Returns the command that starts a server. The server knows only the first three addresses and its own.
    #[must_use]
    pub fn serve(&self, id: u64) -> Command {
        let mut command = self.command(&["serve", &id.to_string()]);
        command.args(["--servers", &format!("{},{id}={}", self.list(&[1, 2, 3]), self.address(id))]);
        command
    }

    fn list(&self, ids: &[u64]) -> String {
        let detour = |id| self.detours.get(&id).cloned();
        let address = |&id: &u64| format!("{id}={}", detour(id).unwrap_or_else(|| self.address(id).to_string()));
        ids.iter().map(address).collect::<Vec<_>>().join(",")
    }

    /// Runs a command that must succeed, and returns its output.
    pub fn say(&self, words: &[&str]) -> String {
        let output = output_at_end(self.command(words));
        assert!(output.status.success(), "{words:?}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    }

    /// Starts a server and waits until it serves.
    pub fn start(&mut self, id: u64) {
        self.start_with(id, Stdio::inherit());
    }

    /// Like [`start`](Self::start), but keeps the error output for [`log`](Self::log).
    pub fn start_with_log(&mut self, id: u64) {
        self.start_with(id, File::create(self.log_path(id)).expect("the folder exists").into());
    }

    fn start_with(&mut self, id: u64, errors: Stdio) {
        assert!(!self.running.contains_key(&id), "S{id} runs");
        let mut server = Process::spawn(self.serve(id).stdout(Stdio::piped()).stderr(errors));
        let mut line = String::new();
        server.stdout().read_line(&mut line).expect("it is text");
        self.running.insert(id, server);
        assert!(line.contains("serves at"), "S{id} says {line:?}");
    }

    /// Returns the error output of a server since [`start_with_log`](Self::start_with_log).
    #[must_use]
    pub fn log(&self, id: u64) -> String {
        fs::read_to_string(self.log_path(id)).expect("it was started with a log")
    }

    fn log_path(&self, id: u64) -> PathBuf {
        self.dir.join(format!("S{id}.errors"))
    }

    /// Kills a server without warning (SIGKILL).
    pub fn kill(&mut self, id: u64) {
        self.running.remove(&id).expect("it runs").kill();
    }

    /// Starts a server, kills it when it serves, and returns its error output.
    #[must_use]
    pub fn start_and_kill(&mut self, id: u64) -> String {
        self.start_with_log(id);
        self.kill(id);
        self.log(id)
    }

    /// Starts a server whose files cannot grow beyond 32 KiB. It must exit with an error, and not be killed by a
    /// signal. This needs `sh`.
    pub fn serve_with_full_disk(&mut self, id: u64) {
        let prepare = self.prepare.replace("trap '' XFSZ; ulimit -f 64");
        let output = output_at_end(self.serve(id));
        self.prepare = prepare;
        assert_eq!(output.status.code(), Some(1), "S{id}, with a full disk: {output:?}");
    }

    /// Sends a signal to a server, for example `STOP`.
    pub(crate) fn signal(&self, id: u64, signal: &str) {
        self.running[&id].signal(signal);
    }

    /// Starts the first three servers.
    pub fn start_all(&mut self) {
        (1..=3).for_each(|id| self.start(id));
    }

    /// Kills the first three servers.
    pub fn kill_all(&mut self) {
        (1..=3).for_each(|id| self.kill(id));
    }

    /// Whether a started server is still running.
    pub(crate) fn is_running(&mut self, id: u64) -> bool {
        self.running.get_mut(&id).expect("it was started").status().is_none()
    }

    /// Returns the state of a server, or `None` if the server does not answer.
    #[must_use]
    pub fn dump(&self, id: u64) -> Option<String> {
        let output = output_at_end(self.command(&["dump", &id.to_string()]));
        output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
    }

    /// Waits until one of the running servers leads.
    #[must_use]
    pub fn leader(&self) -> u64 {
        let leads = |id: &&u64| self.dump(**id).is_some_and(|dump| dump.starts_with("leads"));
        until("somebody leads", || self.running.keys().find(leads).copied())
    }

    /// Returns the path of a server's file.
    #[must_use]
    pub fn file(&self, id: u64, name: &str) -> PathBuf {
        self.dir.join(format!("S{id}")).join(name)
    }

    /// Returns the names of a server's snapshots.
    #[must_use]
    pub fn snapshots(&self, id: u64) -> Vec<String> {
        let files = fs::read_dir(self.file(id, "")).expect("its folder").map(|file| file.expect("a file").file_name());
        files.filter_map(|name| name.into_string().ok()).filter(|name| name.starts_with("snapshot-")).collect()
    }

    /// Starts a client.
    #[must_use]
    pub fn shell(&self) -> Shell {
        let mut process = Process::spawn(self.command(&["shell"]).stdin(Stdio::piped()).stdout(Stdio::piped()));
        Shell { input: process.stdin(), output: process.stdout(), process }
    }
}

/// A client with one session.
#[derive(Debug)]
pub struct Shell {
    process: Process,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
}

impl Shell {
    /// Sends a command and waits for the answer.
    pub fn say(&mut self, command: &str) -> String {
        writeln!(self.input, "{command}").expect("it reads");
        let mut line = String::new();
        self.output.read_line(&mut line).expect("it is text");
        assert!(line.ends_with('\n'), "{command}: it ended without an answer");
        line.trim().to_owned()
    }

    /// Ends the session and the process.
    pub fn close(mut self) {
        drop(self.input);
        assert!(self.process.wait().success());
    }
}
