//! Addresses for servers that start later, or start again.

use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream, UdpSocket};
use std::ops::RangeInclusive;
use std::sync::Mutex;
use std::{fs, process};

use crate::{until_ok, wait_for};

/// The lowest port that [`free_address`] returns.
const FIRST_PORT: u16 = 20_000;
/// The number of ports that one reservation covers.
const BLOCK: u16 = 16;

/// The reservations of this program, and their unused ports.
static OWN: Mutex<(Vec<UdpSocket>, Vec<u16>)> = Mutex::new((Vec::new(), Vec::new()));

/// Returns a free TCP address on 127.0.0.1, which belongs to the caller until the program ends.
///
/// No other call returns it, even in another test program. The system does not assign its port to outgoing connections
/// or to listeners on port 0. Servers need many open files, so this function also raises their limit.
#[must_use]
pub fn free_address() -> SocketAddr {
    #[cfg(unix)]
    crate::system::allow_many_files();

    let (reservations, ports) = &mut *OWN.lock().expect("an earlier call found a port");
    loop {
        let Some(port) = ports.pop() else {
            let (reservation, first) = reserve();
            reservations.push(reservation);
            ports.extend(first..first + BLOCK);
            continue;
        };
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        if is_free(address) {
            return address;
        }
    }
}

/// Reserves the ports on 127.0.0.1 that a sample has stored, until the result is dropped. Waits while another program uses them.
///
/// They must be lower than the ports of [`free_address`].
#[must_use]
pub fn reserve_ports(ports: RangeInclusive<u16>) -> UdpSocket {
    assert!(*ports.end() < FIRST_PORT, "other tests may get these ports");
    let lock = until_ok("no other test has the ports", || UdpSocket::bind((Ipv4Addr::LOCALHOST, *ports.start())));
    for port in ports {
        wait_for(&format!("port {port} is free"), || is_free((Ipv4Addr::LOCALHOST, port).into()));
    }
    lock
}

fn is_free(address: SocketAddr) -> bool {
    let is_free = TcpListener::bind(address).is_ok();
    // After a fork, the child of another thread holds a copy of that listener for a moment. Windows doesn't
    // fork, and needs seconds to refuse a connection.
    if is_free && cfg!(unix) {
        wait_for("the probe of a port is closed", || TcpStream::connect(address).is_err());
    }
    is_free
}

/// Reserves a block of TCP ports, and returns the first. The UDP port of that number is the lock: only one program can
/// bind it, and the system releases it when the program ends.
fn reserve() -> (UdpSocket, u16) {
    let ephemeral = ephemeral_ports().unwrap_or(32_768..=u16::MAX);
    let mut blocks: Vec<u16> = (FIRST_PORT..u16::MAX - BLOCK).step_by(BLOCK.into()).collect();
    let is_outside = |first: &u16| first + BLOCK <= *ephemeral.start() || first > ephemeral.end();
    // Some systems assign all ports.
    if blocks.iter().any(is_outside) {
        blocks.retain(is_outside);
    }
    // Successive programs start at different blocks, away from the connections that are still closing.
    let start = process::id() as usize % blocks.len();
    blocks.rotate_left(start);
    let lock = |first| Some((UdpSocket::bind((Ipv4Addr::LOCALHOST, first)).ok()?, first));
    blocks.into_iter().find_map(lock).expect("a block of ports is free")
}

/// Returns the ports that Linux assigns by itself.
fn ephemeral_ports() -> Option<RangeInclusive<u16>> {
    let text = fs::read_to_string("/proc/sys/net/ipv4/ip_local_port_range").ok()?;
    let mut numbers = text.split_whitespace().map(|number| number.parse::<u16>().ok());
    Some(numbers.next()??..=numbers.next()??)
}
