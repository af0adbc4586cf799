//! Random faults for the servers and their links, and the work of an operator in the middle of them.

use std::collections::BTreeMap;
use std::fmt;
use std::thread;
use std::time::Duration;

use raftarium_kit::Random;

use crate::clients::Clients;
use crate::cluster::Cluster;
use crate::relay::Fault;

pub(crate) struct Faults<'a> {
    pub(crate) random: Random,
    pub(crate) cluster: &'a mut Cluster,
    pub(crate) clients: &'a Clients,
    pub(crate) counts: &'a mut BTreeMap<&'static str, usize>,
}

impl Faults<'_> {
    /// Injects one fault and heals it. Then, it waits until the clients get answers again.
    pub(crate) fn inject(&mut self) {
        let ids = self.cluster.ids();
        let id = self.random.choose(&ids);
        if self.random.percent(30) {
            self.disturb_links();
        }
        let kind = match self.random.below(100) {
            0..=24 => {
                self.cluster.kill(id);
                self.pause(1_500);
                self.cluster.start(id);
                "killed"
            }
            25..=39 => {
                self.cluster.signal(id, "STOP");
                self.pause(2_000);
                self.cluster.signal(id, "CONT");
                "paused"
            }
            40..=44 => {
                ids.iter().for_each(|id| self.cluster.signal(*id, "STOP"));
                self.pause(2_000);
                for id in ids {
                    self.cluster.signal(id, "CONT");
                    self.pause(400);
                }
                "all paused"
            }
            45..=49 => {
                ids.iter().for_each(|id| self.cluster.kill(*id));
                ids.iter().for_each(|id| self.cluster.start(*id));
                "all killed"
            }
            50..=72 => {
                self.disturb_links();
                self.pause(2_500);
                "links disturbed"
            }
            73..=80 => {
                self.cluster.stop(id);
                self.pause(500);
                self.cluster.start(id);
                "stopped"
            }
            81..=87 => {
                self.cluster.links.heal();
                self.cluster.back_up(id);
                "backups"
            }
            88..=93 => {
                self.lose(id);
                "died for good"
            }
            _ => {
                self.replace(id);
                "replaced"
            }
        };
        self.count(kind);
        self.cluster.links.heal();
        self.cluster.check();
        self.clients.wait_for_answers(kind);
        self.pause(700);
    }

    /// Lets a server die for good. While the autopilot waits, another one can crash.
    fn lose(&mut self, dead: u64) {
        self.cluster.links.heal();
        let mut crash = self.random.percent(50).then(|| Duration::from_millis(self.random.below(10_000)));
        let place = self.random.below(3) as usize;
        self.cluster.lose(dead, |cluster| {
            if let Some(delay) = crash.take() {
                thread::sleep(delay);
                let other = cluster.ids()[place];
                cluster.kill(other);
                cluster.start(other);
            }
            // Each look starts a process.
            thread::sleep(Duration::from_millis(200));
        });
        self.clients.meet(self.cluster);
    }

    /// Replaces a server, which may be down, while others have a fault.
    fn replace(&mut self, old: u64) {
        self.cluster.links.heal();
        if self.random.percent(50) {
            self.cluster.kill(old);
        }
        let others: Vec<_> = self.cluster.ids().into_iter().filter(|id| *id != old).collect();
        let other = self.random.choose(&others);
        let (fault, delay) = (self.random.below(4), Duration::from_millis(self.random.below(500)));
        self.cluster.replace(old, |cluster| {
            thread::sleep(delay);
            match fault {
                0 => {
                    cluster.kill(other);
                    cluster.start(other);
                }
                1 => {
                    cluster.signal(other, "STOP");
                    thread::sleep(delay * 4);
                    cluster.signal(other, "CONT");
                }
                2 => {
                    others.iter().for_each(|id| cluster.links.set(other, *id, Fault::Cut));
                    thread::sleep(delay * 4);
                    cluster.links.heal();
                }
                _ => {}
            }
        });
        self.clients.meet(self.cluster);
    }

    /// Cuts, blocks or slows some links. Links have two directions, with a fault each.
    fn disturb_links(&mut self) {
        let ids = self.cluster.ids();
        let alone = self.random.choose(&ids);
        let shape = self.random.below(4);
        let fault = match self.random.below(3) {
            0 => Fault::Cut,
            1 => Fault::Block,
            _ => Fault::Slow(Duration::from_millis(self.random.below(300))),
        };
        for &from in &ids {
            for &to in &ids {
                let is_hit = match shape {
                    0 => from == alone || to == alone,
                    1 => from == alone,
                    2 => to == alone,
                    _ => self.random.percent(50),
                };
                if is_hit && from != to {
                    self.cluster.links.set(from, to, fault);
                }
            }
        }
        self.count(match fault {
            Fault::Cut => "links cut",
            Fault::Block => "links blocked",
            Fault::Slow(_) => "links slowed",
        });
    }

    fn count(&mut self, kind: &'static str) {
        *self.counts.entry(kind).or_default() += 1;
    }

    fn pause(&mut self, milliseconds: u64) {
        thread::sleep(Duration::from_millis(self.random.below(milliseconds)));
    }
}

/// Describes the number of each fault.
pub(crate) struct Summary<'a>(pub(crate) &'a BTreeMap<&'static str, usize>);

impl fmt::Display for Summary<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let counts: Vec<_> = self.0.iter().map(|(kind, count)| format!("{count} {kind}")).collect();
        f.write_str(&counts.join(", "))
    }
}
