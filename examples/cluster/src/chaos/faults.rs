//! Random faults for the servers.

use std::collections::BTreeMap;
use std::fmt;
use std::io::Write;
use std::net::{SocketAddr, TcpStream};
use std::thread::{self, Scope};
use std::time::Duration;

use raftarium_core::{NodeId, random};
use raftarium_kit::Random;

use crate::clock::Clock;
use crate::connection::{Connection, Hello};
use crate::keys::Identity;
use crate::processes::Cluster;

pub(crate) struct Faults {
    random: Random,
    counts: BTreeMap<&'static str, u32>,
}

impl Faults {
    pub(crate) fn new(seed: u64) -> Self {
        Self { random: Random::chained(random::mix(seed)), counts: BTreeMap::new() }
    }

    fn pause(&mut self, milliseconds: u64) {
        thread::sleep(Duration::from_millis(self.random.below(milliseconds)));
    }

    /// Injects one fault, and heals it. Only a storm of connections may last longer.
    pub(crate) fn inject<'scope>(&mut self, cluster: &mut Cluster, scope: &'scope Scope<'scope, '_>) {
        let id = 1 + self.random.below(3);
        let kind = match self.random.below(20) {
            0..=5 => {
                cluster.kill(id);
                self.pause(1_500);
                cluster.start(id);
                "killed"
            }
            6..=11 => {
                cluster.signal(id, "STOP");
                self.pause(1_500);
                cluster.signal(id, "CONT");
                "paused"
            }
            12..=13 => {
                (1..=3).for_each(|id| cluster.signal(id, "STOP"));
                self.pause(1_500);
                for id in 1..=3 {
                    cluster.signal(id, "CONT");
                    self.pause(400);
                }
                "all paused"
            }
            14..=15 => {
                cluster.kill_all();
                cluster.start_all();
                "all killed"
            }
            16..=17 => {
                cluster.kill(id);
                cluster.serve_with_full_disk(id);
                cluster.start(id);
                "full disk"
            }
            _ => {
                let time = Duration::from_millis(500 + self.random.below(2_000));
                for id in 1..=3 {
                    let (server, identity) = (cluster.address(id), cluster.identity(0));
                    scope.spawn(move || storm(server, NodeId(id), &identity, time));
                }
                "connection storm"
            }
        };
        *self.counts.entry(kind).or_default() += 1;
        self.pause(700);
        for id in 1..=3 {
            assert!(cluster.is_running(id), "S{id} ended by itself, after: {kind}");
        }
    }
}

/// A connection that stays open until it is dropped.
#[expect(dead_code, reason = "nobody uses these connections")]
enum Opened {
    Silent(TcpStream),
    Named(Box<Connection>),
}

/// Opens connections as fast as possible. They stay silent, claim to be clients or peers, or send garbage.
fn storm(server: SocketAddr, id: NodeId, identity: &Identity, time: Duration) {
    let connect = || TcpStream::connect_timeout(&server, Duration::from_millis(100));
    let (clock, mut crowd) = (Clock::start(), vec![]);
    for number in 0_u64.. {
        if clock.elapsed() > time {
            return;
        }
        let opened = match number % 4 {
            0 => connect().map(Opened::Silent),
            1 => Connection::open(server, id, identity, Hello::Client).map(Box::new).map(Opened::Named),
            2 => Connection::open(server, id, identity, Hello::Peer).map(Box::new).map(Opened::Named),
            _ => connect().and_then(|mut stream| {
                stream.write_all(&random::mix(number).to_le_bytes())?;
                Ok(Opened::Silent(stream))
            }),
        };
        // A server that is down or busy may refuse the connection.
        crowd.extend(opened);
        if crowd.len() == 200 {
            crowd.clear();
        }
    }
}

impl fmt::Display for Faults {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let counts: Vec<_> = self.counts.iter().map(|(kind, count)| format!("{count} {kind}")).collect();
        f.write_str(&counts.join(", "))
    }
}
