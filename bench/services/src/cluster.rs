//! Starts and ends the servers.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, thread};

/// The number of servers in a cluster.
const SERVERS: usize = 3;

/// The time in which a new cluster must elect a leader.
const ELECTION_MAX: Duration = Duration::from_secs(30);

/// A library with its server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    /// `raftarium`.
    Ours,
    /// openraft with RocksDB.
    Openraft,
    /// hashicorp/raft with BoltDB.
    Hashicorp,
    /// No library: only syncs and round trips.
    Bare,
}

impl System {
    /// Returns the system with this name.
    pub fn named(name: &str) -> Option<Self> {
        [Self::Ours, Self::Openraft, Self::Hashicorp, Self::Bare].into_iter().find(|system| system.name() == name)
    }

    /// Returns the name, which is also the end of its program's name.
    pub fn name(self) -> &'static str {
        match self {
            Self::Ours => "ours",
            Self::Openraft => "openraft",
            Self::Hashicorp => "hashicorp",
            Self::Bare => "bare",
        }
    }

    /// Returns a command for the server. Its program is next to this one.
    fn command(self) -> io::Result<Command> {
        let name = format!("service-{}{}", self.name(), env::consts::EXE_SUFFIX);
        Ok(Command::new(env::current_exe()?.with_file_name(name)))
    }
}

/// A running cluster. Dropping it ends the servers and deletes their data.
#[derive(Debug)]
pub struct Cluster {
    servers: Vec<Child>,
    clients: Vec<SocketAddr>,
    folder: PathBuf,
}

impl Cluster {
    /// Starts a cluster with its data in the new `folder`, and waits for a leader.
    ///
    /// # Errors
    ///
    /// If a server can't be started, or the cluster elects no leader in time.
    pub fn start(system: System, folder: &Path) -> io::Result<Self> {
        fs::create_dir_all(folder)?;
        let addresses = free_addresses(2 * SERVERS)?;
        let (raft, clients) = addresses.split_at(SERVERS);
        let mut cluster = Self { servers: Vec::new(), clients: clients.to_vec(), folder: folder.to_owned() };
        let data = |position: usize| folder.join(position.to_string());
        if system == System::Ours {
            create(raft, clients, folder, data)?;
        }
        for position in 0..SERVERS {
            let mut command = system.command()?;
            if system == System::Ours {
                command.arg("serve").arg(data(position));
            } else {
                command.arg(data(position)).arg(position.to_string());
                command.args(raft.iter().zip(clients).map(|(raft, clients)| format!("{raft},{clients}")));
            }
            let log = File::create(folder.join(format!("{position}.log")))?;
            // The servers end when this pipe closes, even if this process is killed.
            cluster.servers.push(command.stdin(Stdio::piped()).stdout(log.try_clone()?).stderr(log).spawn()?);
        }
        cluster.leader(ELECTION_MAX)?;
        Ok(cluster)
    }

    /// Returns the address at which the leader answers clients.
    ///
    /// # Errors
    ///
    /// If there is no leader for the time `patience`. The message has the log of a server.
    pub fn leader(&self, patience: Duration) -> io::Result<SocketAddr> {
        let start = Instant::now();
        while start.elapsed() < patience {
            if let Some(leader) = self.clients.iter().find(|&&address| leads(address).unwrap_or(false)) {
                return Ok(*leader);
            }
            thread::sleep(Duration::from_millis(20));
        }
        let log = fs::read_to_string(self.folder.join("0.log"))?;
        let end = log.lines().rev().take(20).collect::<Vec<_>>().into_iter().rev().collect::<Vec<_>>().join("\n");
        Err(io::Error::new(io::ErrorKind::TimedOut, format!("the cluster has no leader; a server wrote:\n{end}")))
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for server in &mut self.servers {
            // A server that has already ended can't be killed.
            let _ = server.kill();
            let _ = server.wait();
        }
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Creates the keys and the data folders of our servers.
fn create(
    raft: &[SocketAddr],
    clients: &[SocketAddr],
    folder: &Path,
    data: impl Fn(usize) -> PathBuf,
) -> io::Result<()> {
    let lines = folder.join("servers");
    let mut all = File::create(&lines)?;
    for (position, (raft, clients)) in raft.iter().zip(clients).enumerate() {
        let mut command = System::Ours.command()?;
        command.arg("key").arg(data(position)).arg((position + 1).to_string());
        let output = command.arg(raft.to_string()).arg(clients.to_string()).stderr(Stdio::inherit()).output()?;
        all.write_all(&output.stdout)?;
    }
    for position in 0..SERVERS {
        let status = System::Ours.command()?.arg("create").arg(data(position)).arg(&lines).status()?;
        if !status.success() {
            return Err(io::Error::other("our server could not create its data folder"));
        }
    }
    Ok(())
}

/// Returns free addresses of this machine.
fn free_addresses(count: usize) -> io::Result<Vec<SocketAddr>> {
    // All listeners stay open until the end, so each has its own port.
    let listeners: Vec<_> =
        (0..count).map(|_| TcpListener::bind((Ipv4Addr::LOCALHOST, 0))).collect::<Result<_, _>>()?;
    listeners.iter().map(TcpListener::local_addr).collect()
}

fn leads(address: SocketAddr) -> io::Result<bool> {
    let mut server = TcpStream::connect(address)?;
    server.set_read_timeout(Some(Duration::from_secs(1)))?;
    server.write_all(&0_u32.to_le_bytes())?;
    let mut answer = [0];
    server.read_exact(&mut answer)?;
    Ok(answer == [1])
}
