//! Streams of bytes between machines, like those of TCP. They have latency, bandwidth and buffers. Lost packets are sent
//! again after longer and longer pauses, and a stream can reset or fall silent.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::threads::{sleep, wait};
use super::{MachineId, World, is_running, now, with};
use crate::sys::{Listener, Stream};

/// The largest piece that travels at once.
const PACKET: usize = 16 << 10;
/// The bytes that the systems on both sides keep for a stream.
const BUFFER: usize = 512 << 10;
/// The first pause before a lost packet is sent again.
const RETRY: Duration = Duration::from_millis(200);

#[derive(Default)]
pub(crate) struct Network {
    pub(crate) latency: Duration,
    /// The bytes per second of each stream.
    pub(crate) bandwidth: Option<u64>,
    /// The pairs of machines between which all packets in this direction are lost.
    pub(crate) cuts: BTreeSet<(MachineId, MachineId)>,
    ports: BTreeMap<SocketAddr, Port>,
    /// Each direction of each connection, by the number of its bell.
    pipes: BTreeMap<u64, Pipe>,
}

struct Port {
    machine: MachineId,
    bell: u64,
    /// The pipes of connections that nobody has accepted so far.
    waiting: VecDeque<[u64; 2]>,
}

#[derive(Default)]
struct Pipe {
    ends: (MachineId, MachineId),
    /// The packets with their times of arrival. An empty one ends the stream.
    packets: VecDeque<(Duration, Vec<u8>)>,
    /// The number of packets at the front that have arrived.
    arrived: usize,
    bytes: usize,
    /// The time at which the last packet has left.
    free: Duration,
    retries: u32,
    /// The time from which on reads and writes fail.
    reset: Option<Duration>,
    is_silent: bool,
    has_writer: bool,
    has_reader: bool,
    /// The number of ends that are dropped.
    dropped: u8,
    /// The time for which the reader waits.
    timeout: Option<Duration>,
}

impl Network {
    fn of(&mut self, machine: MachineId) -> impl Iterator<Item = (&u64, &mut Pipe)> {
        self.pipes.iter_mut().filter(move |(_, pipe)| pipe.ends.0 == machine || pipe.ends.1 == machine)
    }

    /// The open connections of a machine fall silent, without an error.
    pub(crate) fn silence(&mut self, machine: MachineId) {
        self.of(machine).for_each(|(_, pipe)| pipe.is_silent = true);
    }

    /// The other ends learn of it only when they write.
    pub(super) fn lose_machine(&mut self, machine: MachineId) {
        self.of(machine).for_each(|(_, pipe)| pipe.is_silent |= pipe.ends.0 == machine);
    }

    fn pipe(&mut self, id: u64) -> &mut Pipe {
        self.pipes.get_mut(&id).expect("a pipe lives as long as its ends")
    }

    fn is_cut(&self, (one, other): (MachineId, MachineId)) -> bool {
        self.cuts.contains(&(one, other)) || self.cuts.contains(&(other, one))
    }
}

impl World {
    /// Connections without a packet in either direction for this time fall silent, as behind a firewall that forgets them.
    /// Returns the machines that have opened them.
    pub(crate) fn silence_idle(&mut self, time: Duration) -> Vec<MachineId> {
        // The two directions of a connection have successive numbers, and the direction of the opener comes first.
        let mut pipes = Vec::from_iter(self.network.pipes.values_mut());
        let mut openers = vec![];
        for both in pipes.chunks_mut(2) {
            if both.iter().any(|pipe| !pipe.is_silent) && both.iter().all(|pipe| pipe.free + time < self.now) {
                openers.push(both[0].ends.0);
                both.iter_mut().for_each(|pipe| pipe.is_silent = true);
            }
        }
        openers
    }

    /// Resets the open connections of a machine.
    pub(crate) fn reset(&mut self, machine: MachineId) {
        for (bell, pipe) in self.network.of(machine) {
            pipe.reset = Some(self.now);
            self.threads.ring(*bell);
        }
    }

    /// Lets packets arrive. Returns whether a read would return at once, or else the time of the next packet.
    fn deliver(&mut self, id: u64) -> Result<(), Option<Duration>> {
        let (now, pipe) = (self.now, self.network.pipes.get_mut(&id).expect("a pipe lives as long as its ends"));
        while let Some((at, _)) = pipe.packets.get_mut(pipe.arrived).filter(|(at, _)| *at <= now && !pipe.is_silent) {
            if self.network.cuts.contains(&pipe.ends) {
                *at = now + RETRY * (1 << pipe.retries.min(9));
                pipe.retries += 1;
            } else {
                (pipe.arrived, pipe.retries) = (pipe.arrived + 1, 0);
            }
        }
        if pipe.arrived > 0 || !pipe.has_reader || pipe.reset.is_some_and(|at| at <= now) {
            return Ok(());
        }
        let next = pipe.packets.front().map(|(at, _)| *at).filter(|_| !pipe.is_silent);
        Err(next.into_iter().chain(pipe.reset).min())
    }

    fn send(&mut self, id: u64, bytes: &[u8]) {
        let Network { latency, bandwidth, .. } = self.network;
        let jitter = Duration::from_micros(self.dice.below(latency.as_micros() as u64 / 4 + 1));
        let pipe = self.network.pipe(id);
        let time = bandwidth.map_or(0, |bandwidth| bytes.len() as u64 * 1_000_000 / bandwidth);
        pipe.free = pipe.free.max(self.now) + Duration::from_micros(time);
        pipe.packets.push_back((pipe.free + latency + jitter, bytes.to_vec()));
        pipe.bytes += bytes.len();
        if pipe.packets.len() == 1 {
            self.threads.ring(id);
        }
    }

    fn close(&mut self, [incoming, outgoing]: [u64; 2]) {
        self.network.pipe(incoming).has_reader = false;
        if std::mem::take(&mut self.network.pipe(outgoing).has_writer) {
            self.send(outgoing, &[]);
        }
        [incoming, outgoing].into_iter().for_each(|bell| self.threads.ring(bell));
    }

    fn forget(&mut self, pipes: [u64; 2]) {
        self.close(pipes);
        for id in pipes {
            self.network.pipe(id).dropped += 1;
            if self.network.pipe(id).dropped == 2 {
                self.network.pipes.remove(&id);
            }
        }
    }
}

pub(super) fn bind(address: SocketAddr) -> io::Result<Box<dyn Listener>> {
    with(|world| {
        if world.network.ports.contains_key(&address) {
            return Err(ErrorKind::AddrInUse.into());
        }
        let (machine, bell) = (world.here(), world.threads.number());
        world.network.ports.insert(address, Port { machine, bell, waiting: VecDeque::new() });
        Ok(Box::new(Bound { address, bell }) as _)
    })
}

pub(super) fn connect(address: SocketAddr, longest: Duration) -> io::Result<Arc<dyn Stream>> {
    let (here, latency) = with(|world| (world.here(), world.network.latency));
    sleep(latency * 2);
    let connected = with(|world| {
        let (there, bell) = world.network.ports.get(&address).map(|port| (port.machine, port.bell))?;
        if world.network.is_cut((here, there)) {
            return Some(None);
        }
        let [up, down] = [(here, there), (there, here)].map(|ends| {
            let id = world.threads.number();
            world.network.pipes.insert(id, Pipe { ends, has_writer: true, has_reader: true, ..Pipe::default() });
            id
        });
        world.network.ports.get_mut(&address)?.waiting.push_back([up, down]);
        world.threads.ring(bell);
        Some(Some([down, up]))
    });
    let Some(pipes) = connected.ok_or(ErrorKind::ConnectionRefused)? else {
        sleep(longest);
        return Err(ErrorKind::TimedOut.into());
    };
    Ok(Arc::new(End(pipes)))
}

struct Bound {
    address: SocketAddr,
    bell: u64,
}

impl Listener for Bound {
    fn accept(&self) -> io::Result<Arc<dyn Stream>> {
        loop {
            if let Some(pipes) = with(|world| world.network.ports.get_mut(&self.address)?.waiting.pop_front()) {
                return Ok(Arc::new(End(pipes)));
            }
            if !wait(self.bell, None) {
                return Err(ErrorKind::Interrupted.into());
            }
        }
    }

    fn address(&self) -> io::Result<SocketAddr> {
        Ok(self.address)
    }
}

impl Drop for Bound {
    fn drop(&mut self) {
        if is_running() {
            with(|world| {
                let waiting = world.network.ports.remove(&self.address).map(|port| port.waiting);
                waiting.into_iter().flatten().for_each(|pipes| world.forget(pipes));
            });
        }
    }
}

/// The incoming and the outgoing pipe.
#[derive(Debug)]
struct End([u64; 2]);

impl End {
    fn until(&self) -> Option<Duration> {
        with(|world| world.network.pipe(self.0[0]).timeout.map(|timeout| world.now + timeout))
    }

    /// Sends a packet. Returns false if the buffers are full.
    fn offer(&self, packet: &[u8]) -> io::Result<bool> {
        let [incoming, id] = self.0;
        with(|world| {
            let (now, answer) = (world.now, world.now + world.network.latency * 2);
            let ends = world.network.pipe(id).ends;
            let (is_cut, pipe) = (world.network.is_cut(ends), world.network.pipe(id));
            if world.threads.is_dead() || !pipe.has_writer || pipe.reset.is_some_and(|at| at <= now) {
                return Err(ErrorKind::BrokenPipe.into());
            }
            let has_room = pipe.bytes < BUFFER;
            // The other system answers with a reset, so only a later write fails.
            if !pipe.has_reader && !pipe.is_silent && !is_cut {
                [incoming, id].into_iter().for_each(|id| _ = world.network.pipe(id).reset.get_or_insert(answer));
                world.threads.ring(incoming);
                return Ok(true);
            }
            if has_room {
                world.send(id, packet);
            }
            Ok(has_room)
        })
    }

    /// Waits for a packet, and returns `take` of its pipe. Returns `None` at the end of the stream.
    fn receive<T>(&self, take: impl FnOnce(&mut Pipe) -> T) -> io::Result<Option<T>> {
        let (id, until) = (self.0[0], self.until());
        while let Err(next) = with(|world| world.deliver(id)) {
            if until.is_some_and(|until| until <= now()) {
                return Err(ErrorKind::WouldBlock.into());
            }
            wait(id, next.into_iter().chain(until).min());
        }
        with(|world| {
            world.threads.ring(id);
            match world.network.pipe(id) {
                pipe if !pipe.has_reader => Ok(None),
                pipe if pipe.arrived == 0 => Err(ErrorKind::ConnectionReset.into()),
                pipe if pipe.packets[0].1.is_empty() => Ok(None),
                pipe => Ok(Some(take(pipe))),
            }
        })
    }
}

impl Stream for End {
    fn read(&self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.receive(|pipe| {
            let packet = &mut pipe.packets[0].1;
            let count = packet.len().min(buffer.len());
            buffer[..count].copy_from_slice(&packet[..count]);
            packet.drain(..count);
            if packet.is_empty() {
                pipe.packets.pop_front();
                pipe.arrived -= 1;
            }
            pipe.bytes -= count;
            count
        });
        Ok(count?.unwrap_or(0))
    }

    fn write_all(&self, bytes: &[u8]) -> io::Result<()> {
        for packet in bytes.chunks(PACKET) {
            let until = self.until();
            while !self.offer(packet)? {
                if !wait(self.0[1], until) {
                    return Err(ErrorKind::WouldBlock.into());
                }
            }
        }
        Ok(())
    }

    fn write_now(&self, bytes: &[u8]) -> io::Result<usize> {
        // A system that is short of memory takes only a part.
        let most = with(|world| if world.dice.index(50) == 0 { world.dice.index(bytes.len() + 1) } else { PACKET });
        let packet = &bytes[..bytes.len().min(most).min(PACKET)];
        Ok(if !packet.is_empty() && self.offer(packet)? { packet.len() } else { 0 })
    }

    fn peek(&self) -> io::Result<Option<u8>> {
        self.receive(|pipe| pipe.packets[0].1[0])
    }

    fn is_readable(&self) -> bool {
        with(|world| world.deliver(self.0[0]).is_ok())
    }

    fn set_timeout(&self, longest: Duration) -> io::Result<()> {
        with(|world| world.network.pipe(self.0[0]).timeout = Some(longest));
        Ok(())
    }

    fn close(&self) {
        with(|world| world.close(self.0));
    }
}

impl Drop for End {
    fn drop(&mut self) {
        if is_running() {
            with(|world| world.forget(self.0));
        }
    }
}
