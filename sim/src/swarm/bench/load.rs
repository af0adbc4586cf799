//! Measures how many writes a cluster commits, and how long each of them takes.

use alloc::string::ToString;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Instant, NodeId};

use super::downtime::{DOWNTIME_MAX, until_led};
use crate::model::address::{Address, ClientId};
use crate::model::command::Command;
use crate::model::op::Op;
use crate::model::packet::{PacketId, PacketKind};
use crate::model::setup::{Setup, SetupError};
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::world::World;
use crate::world::driver::Driver;

/// The time between the first election and the first write.
const SETTLE: Duration = Duration::from_secs(1);
/// The shortest measurement.
const TIME_MIN: Duration = Duration::from_secs(1);
/// The longest measurement.
const TIME_MAX: Duration = Duration::from_secs(60);
/// The mean number of answers that each client gets, at least.
const ANSWERS: usize = 4;

/// A write, with the parts of its latency. They lie on the path that decided when the answer came.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Write {
    /// The time on the lines between the client and the leader, and between the leader and a follower.
    pub(super) network: Duration,
    /// The time of the disk write on the slowest server of the fastest majority.
    pub(super) disk: Duration,
    /// The time for which the entry waited: for an earlier message, an earlier write, or a busy process.
    pub(super) waiting: Duration,
}

impl Write {
    /// Returns the time from the request to its answer.
    pub(super) fn latency(&self) -> Duration {
        self.network + self.disk + self.waiting
    }
}

/// The step of a path from one record to the next.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PathStep {
    /// A server or a client takes a packet. It may have arrived earlier, while the process was busy.
    Taken {
        arrived: Instant,
    },
    /// A write is durable. The disk may have begun it late, because of an earlier one.
    Written {
        began: Instant,
    },
    /// A client makes a request.
    Asks(ClientId),
    /// The leader sends or writes entries. The path of a write through the cluster begins here.
    Begins,
    Other,
}

/// The records of a measurement.
struct Trace {
    leader: NodeId,
    first: u64,
    records: Vec<(Instant, Option<RecordId>, PathStep)>,
    /// The clients' current requests.
    requests: Sorted<ClientId, Request>,
    /// The arrival times of the packets on the lines.
    arrivals: Sorted<PacketId, Instant>,
    /// The packets that were sent in this step.
    sent: Vec<PacketId>,
    /// The end of the last write on each disk.
    written: Sorted<NodeId, Instant>,
}

/// The way of a request to the leader.
#[derive(Clone, Copy)]
struct Request {
    asked: Instant,
    arrived: Instant,
    taken: Instant,
}

impl Trace {
    fn at(&self, id: RecordId) -> Option<&(Instant, Option<RecordId>, PathStep)> {
        self.records.get(usize::try_from(id.0.checked_sub(self.first)?).ok()?)
    }

    fn note(&mut self, record: &Record) {
        if self.records.is_empty() {
            self.first = record.id.0;
        }
        let kind = match &record.what {
            TraceEvent::Commanded(Command::Request { client, .. }) => PathStep::Asks(*client),
            TraceEvent::Delivered { packet, .. } => {
                PathStep::Taken { arrived: self.arrivals.remove(packet).unwrap_or(record.at) }
            }
            TraceEvent::WriteDurable { server, .. } => {
                let ordered = record.cause.and_then(|cause| self.at(cause)).map_or(record.at, |&(at, ..)| at);
                let free = self.written.insert(*server, record.at);
                PathStep::Written { began: free.map_or(ordered, |free| free.max(ordered)) }
            }
            TraceEvent::WriteBegan { server, .. } if *server == self.leader => PathStep::Begins,
            TraceEvent::Sent { from: Address::Server(from), what, .. }
                if *from == self.leader && matches!(what.kind, PacketKind::Append { .. }) =>
            {
                PathStep::Begins
            }
            _ => PathStep::Other,
        };
        if let TraceEvent::Sent { packet, .. } = &record.what {
            self.sent.push(*packet);
        }
        self.records.push((record.at, record.cause, kind));
        if let PathStep::Taken { arrived } = kind {
            let asked = record.cause.and_then(|sent| self.at(self.at(sent)?.1?));
            if let Some(&(asked, _, PathStep::Asks(client))) = asked {
                self.requests.insert(client, Request { asked, arrived, taken: record.at });
            }
        }
    }

    /// Notes when the packets of this step will arrive.
    fn note_arrivals(&mut self, world: &World) {
        for packet in self.sent.drain(..) {
            self.arrivals.extend(world.arrives(packet).map(|at| (packet, at)));
        }
    }

    /// Follows the causes of an answer back to the moment at which the leader began to send or write the entry.
    fn write(&self, answer: RecordId, client: ClientId) -> Option<Write> {
        let Request { asked, arrived, taken } = *self.requests.get(&client)?;
        let mut write = Write { network: arrived.since(asked), waiting: taken.since(arrived), ..Write::default() };
        let (mut at, mut cause, mut kind) = *self.at(answer)?;
        while kind != PathStep::Begins && at > taken {
            let Some(&(before, next, above)) = cause.and_then(|cause| self.at(cause)) else { break };
            let before_it = before.max(taken);
            let all = at.since(before_it);
            match kind {
                PathStep::Taken { arrived } => {
                    let network = arrived.since(before_it);
                    (write.network, write.waiting) = (write.network + network, write.waiting + (all - network));
                }
                PathStep::Written { began } => {
                    let disk = at.since(began.max(before_it));
                    (write.disk, write.waiting) = (write.disk + disk, write.waiting + (all - disk));
                }
                PathStep::Asks(_) | PathStep::Begins | PathStep::Other => write.waiting += all,
            }
            (at, cause, kind) = (before, next, above);
        }
        write.waiting += at.since(taken);
        Some(write)
    }
}

/// Lets `clients` write, each as fast as it gets answers, until each of them has several answers. Returns the writes, and
/// the duration.
///
/// # Errors
///
/// If `setup` is invalid.
pub(super) fn writes(
    setup: Setup,
    clients: u32,
    command_bytes: u64,
    packet_time: Duration,
) -> Result<(Vec<Write>, Duration), SetupError> {
    let mut world = World::with_clients(setup, clients)?;
    world.add_costs(command_bytes, packet_time);
    let mut driver = Driver::go_on(world, Vec::new());
    let Some(leader) = until_led(&mut driver, None, Instant::ZERO + DOWNTIME_MAX) else {
        return Ok((Vec::new(), DOWNTIME_MAX));
    };
    driver.run_until(driver.world().now() + SETTLE, |_| ());
    let start = driver.world().now();
    let mut trace = Trace {
        leader,
        first: 0,
        records: Vec::new(),
        requests: Sorted::new(),
        arrivals: Sorted::new(),
        sent: Vec::new(),
        written: Sorted::new(),
    };
    let (mut writes, mut ready): (Vec<Write>, Vec<ClientId>) = (Vec::new(), (1..=clients).map(ClientId).collect());
    // The clients get their answers in turn, so the slowest ones have nearly as many as the others.
    let enough = |writes: &Vec<Write>| writes.len() >= usize::try_from(clients).unwrap_or(0) * ANSWERS;
    loop {
        for client in ready.drain(..) {
            let op = Op::Put { key: client.to_string(), value: "1".into() };
            // The last moment of a run takes no commands.
            let _ = driver
                .schedule(driver.world().earliest_command(), Command::Request { client, server: Some(leader), op });
        }
        let stepped = driver.step(start + TIME_MAX, |record| {
            trace.note(record);
            if let TraceEvent::Answered { client, answer, .. } = &record.what {
                writes.extend(trace.write(record.id, *client).filter(|_| answer.is_success()));
                ready.push(*client);
            }
        });
        trace.note_arrivals(driver.world());
        let took = driver.world().now().since(start);
        if !stepped || took >= TIME_MIN && enough(&writes) {
            return Ok((writes, took));
        }
    }
}
