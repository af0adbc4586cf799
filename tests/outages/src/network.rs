//! Carries IP packets between the machines, and drops or delays them.
//!
//! Each machine has a TUN device, and threads move the packets. Unlike `netem`, this works with every kernel.

use std::net::{Ipv4Addr, UdpSocket};
use std::sync::{Arc, Mutex, MutexGuard, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use tun_tap::{Iface, Mode};

use crate::shell::sh;

const TCP: u8 = 6;

/// The quality of one direction between two servers.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Link {
    pub(crate) delay: Duration,
    /// The share of lost packets, from 0 to 1.
    pub(crate) loss: f64,
    /// TCP packets from or to this port are lost.
    pub(crate) blocked_port: Option<u16>,
    /// Packets with more bytes are lost.
    pub(crate) mtu: Option<usize>,
    /// The share of TCP packets whose data arrives changed, from 0 to 1.
    pub(crate) corruption: f64,
}

impl Link {
    pub(crate) const CUT: Self =
        Self { delay: Duration::ZERO, loss: 1.0, blocked_port: None, mtu: None, corruption: 0.0 };

    fn blocks(self, packet: &[u8]) -> bool {
        let header = usize::from(packet[0] & 0xf) * 4;
        let (Some(port), Some(ports)) = (self.blocked_port, packet.get(header..header + 4)) else { return false };
        packet[9] == TCP && [&ports[..2], &ports[2..]].contains(&port.to_be_bytes().as_slice())
    }
}

#[derive(Debug)]
struct Routes {
    /// The servers, and then the client.
    addresses: Vec<Ipv4Addr>,
    links: Vec<Vec<Link>>,
}

#[derive(Clone, Debug)]
pub(crate) struct Network(Arc<Mutex<Routes>>);

impl Network {
    /// Creates a device `tunN` for each server, and one for the client. The client's address also answers DNS queries.
    pub(crate) fn new(servers: &[Ipv4Addr], client: Ipv4Addr, seed: u64) -> Result<Self> {
        let addresses = [servers, &[client]].concat();
        let count = addresses.len();
        let network =
            Self(Arc::new(Mutex::new(Routes { addresses, links: vec![vec![Link::default(); count]; count] })));
        let open = |index| Iface::without_packet_info(&format!("tun{index}"), Mode::Tun).map(Arc::new);
        let devices = (0..count).map(open).collect::<Result<Vec<_>, _>>().context("opening /dev/net/tun")?;
        for from in 0..count {
            let (network, devices) = (network.clone(), devices.clone());
            thread::spawn(move || network.forward(from, &devices, seed));
        }
        sh(&format!("ip link set lo up; ip addr add {client}/24 dev tun{0}; ip link set tun{0} up", servers.len()))?;
        let resolver = UdpSocket::bind((client, 53))?;
        thread::spawn(move || deny_all_names(&resolver));
        Ok(network)
    }

    pub(crate) fn address(&self, server: usize) -> Ipv4Addr {
        self.routes().addresses[server]
    }

    pub(crate) fn set_address(&self, server: usize, address: Ipv4Addr) {
        self.routes().addresses[server] = address;
    }

    pub(crate) fn set_link(&self, from: usize, to: usize, link: Link) {
        self.routes().links[from][to] = link;
    }

    fn routes(&self) -> MutexGuard<'_, Routes> {
        self.0.lock().expect("no thread panics with the lock")
    }

    fn forward(&self, from: usize, devices: &[Arc<Iface>], seed: u64) {
        let (delayed, queue) = mpsc::channel::<(Instant, Arc<Iface>, Vec<u8>)>();
        thread::spawn(move || {
            for (due, device, packet) in queue {
                thread::sleep(due.saturating_duration_since(Instant::now()));
                _ = device.send(&packet);
            }
        });
        let mut random = fastrand::Rng::with_seed(seed + from as u64);
        let mut buffer = [0; 2048];
        while let Ok(length) = devices[from].recv(&mut buffer) {
            let packet = &mut buffer[..length];
            let Some((to, link)) = self.route(from, packet) else { continue };
            if random.f64() < link.loss || link.blocks(packet) || link.mtu.is_some_and(|mtu| length > mtu) {
                continue;
            }
            if link.corruption > 0.0 && random.f64() < link.corruption {
                corrupt(packet);
            }
            if link.delay.is_zero() {
                _ = devices[to].send(packet);
            } else {
                _ = delayed.send((Instant::now() + link.delay, devices[to].clone(), packet.to_vec()));
            }
        }
    }

    /// Returns the receiver of an IPv4 packet, and the link to it.
    fn route(&self, from: usize, packet: &[u8]) -> Option<(usize, Link)> {
        let target = packet.get(16..20).filter(|_| packet[0] >> 4 == 4)?;
        let routes = self.routes();
        let to = routes.addresses.iter().position(|address| address.octets() == target)?;
        Some((to, routes.links[from][to]))
    }
}

/// Swaps the last two 16-bit words of a TCP packet's data. The checksum is a sum of such words, so it still fits.
fn corrupt(packet: &mut [u8]) {
    let header = usize::from(packet[0] & 0xf) * 4;
    let Some(offset) = packet.get(header + 12).filter(|_| packet[9] == TCP) else { return };
    let start = header + usize::from(offset >> 4) * 4;
    if let Some(words) = packet.get_mut(start..).and_then(<[u8]>::last_chunk_mut::<4>) {
        words.rotate_left(2);
    }
}

/// Answers each DNS query with "no such host". The names that exist are in each machine's `/etc/hosts`.
fn deny_all_names(socket: &UdpSocket) {
    let mut message = [0; 512];
    while let Ok((length, sender)) = socket.recv_from(&mut message) {
        // The flags of an answer with recursion and the code NXDOMAIN (RFC 1035, 4.1.1).
        message[2..4].copy_from_slice(&[0x81, 0x83]);
        _ = socket.send_to(&message[..length], sender);
    }
}
