//! A replicated counter. Three servers run in this process, each with its own file. They count to 3, start again from
//! their files, and continue to 6. To run the example, enter `cargo run -p raftarium-core --example counter`.

use std::collections::VecDeque;
use std::error::Error;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::{env, process, thread};

use raftarium_core::{Boot, Config, DurableState, Instant, Membership, Message, Node, NodeId, Output, Payload};

struct Server {
    node: Node,
    disk: DurableState,
    file: PathBuf,
    counter: u64,
}

impl Server {
    /// Starts a server from its file. Without a file, the server is new.
    fn start(id: NodeId, file: PathBuf) -> Result<Self, Box<dyn Error>> {
        let mut disk = DurableState::new(Membership::new([NodeId(1), NodeId(2), NodeId(3)])?);
        let mut boot = Boot(0);
        if file.try_exists()? {
            (boot, disk.hard_state, disk.entries) = postcard::from_bytes(&fs::read(&file)?)?;
        }
        boot.0 += 1;
        let node = Node::start(id, Config::default(), disk.clone(), boot, Instant::ZERO)?;
        // The counter is not in the file. The node hands out all committed commands again, and they restore it.
        let server = Server { node, disk, file, counter: 0 };
        server.save()?;
        Ok(server)
    }

    /// Writes a new file, and then replaces the old one. A crash leaves one of them intact.
    fn save(&self) -> Result<(), Box<dyn Error>> {
        let content = postcard::to_vec(&(self.node.boot(), self.disk.hard_state, &self.disk.entries))?;
        let new = self.file.with_extension("new");
        let mut file = File::create(&new)?;
        file.write_all(&content)?;
        file.sync_all()?;
        fs::rename(&new, &self.file)?;
        #[cfg(unix)] // The new name must also be on the disk. Windows has no call for this.
        File::open(self.file.parent().expect("the file is in a folder"))?.sync_all()?;
        Ok(())
    }

    /// Counts up if this server leads and has applied its whole log. Its counter is then up to date.
    fn count_up(&mut self, goal: u64, now: Instant) -> Result<(), Box<dyn Error>> {
        let status = self.node.status();
        if self.node.is_leader() && status.applied == status.last.index && self.counter < goal {
            println!("{} leads, and counts up from {}", self.node.id(), self.counter);
            self.node.propose(now, "count up".into())?;
        }
        Ok(())
    }

    /// Carries out the outputs of the node.
    fn run(&mut self, now: Instant, network: &mut VecDeque<Message>) -> Result<(), Box<dyn Error>> {
        while let Some(output) = self.node.poll() {
            match output {
                Output::Persist { id, write } => {
                    self.disk.apply(&write);
                    self.save()?;
                    self.node.persisted(now, id)?;
                }
                // The messages are delivered after this loop. By then, all writes are on the disk.
                Output::Send { message, .. } => network.push_back(message),
                Output::Apply { through, entries } => {
                    let commands = entries.iter().filter(|entry| matches!(entry.payload, Payload::Command(_)));
                    self.counter += commands.count() as u64;
                    self.node.applied(now, through)?;
                }
                _ => {} // This example needs no snapshots and no reads.
            }
        }
        Ok(())
    }
}

/// Starts the servers, and runs them until all of them have counted to `goal`.
fn count_to(goal: u64, folder: &Path) -> Result<(), Box<dyn Error>> {
    #[expect(clippy::disallowed_types, reason = "the core has no clock, so the host reads one")]
    let clock = std::time::Instant::now();
    let now = || Instant::ZERO + clock.elapsed();
    let mut network = VecDeque::new();
    let mut servers = Vec::new();
    for id in 1..=3 {
        servers.push(Server::start(NodeId(id), folder.join(format!("server{id}")))?);
    }
    while servers.iter().any(|server| server.counter < goal) {
        for server in &mut servers {
            server.node.wake(now());
            server.count_up(goal, now())?;
            server.run(now(), &mut network)?;
        }
        while let Some(message) = network.pop_front() {
            let receiver = servers.iter_mut().find(|server| server.node.id() == message.to).expect("a known server");
            receiver.node.receive(now(), message)?;
            receiver.run(now(), &mut network)?;
        }
        let deadlines = servers.iter().filter_map(|server| server.node.deadline());
        let next = deadlines.map(|deadline| deadline.at).min().expect("a voter always has a deadline");
        thread::sleep(next.since(now()));
    }
    println!("All servers have counted to {goal}.");
    Ok(())
}

fn main() -> Result<(), Box<dyn Error>> {
    let folder = env::temp_dir().join(format!("raftarium-counter-{}", process::id()));
    fs::create_dir(&folder)?;
    count_to(3, &folder)?;
    count_to(6, &folder)?;
    fs::remove_dir_all(&folder)?;
    Ok(())
}
