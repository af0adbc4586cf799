//! Sends messages, requests and answers to the other servers, with threads and connections for each. A message that cannot be
//! sent is dropped. Raft repeats it if it matters, and a queue of old messages would only delay the new ones.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::net::ToSocketAddrs;
use std::sync::Mutex;
use std::time::Duration;

use raftarium_core::{Message, NodeId};
use serde::{Deserialize, Serialize};

use crate::address::{Address, Addresses};
use crate::net::connection::{Connection, Hello, IDLE_MAX, encode};
use crate::net::keys::Identity;
use crate::peer::Peer;
use crate::server::request::Request;
use crate::sys::channel::{self, Receiver, RecvTimeoutError, Sender};
use crate::sys::{self, Locked, system};

/// The number of messages that wait for the thread of a slow connection.
const QUEUE_MAX: usize = 1_024;

/// The number of bytes above which a frame gets no more parcels.
const PARCELS_MAX: usize = 256 << 10;

/// A request or an answer between two servers. A frame has a list of them.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Parcel {
    /// A request with a number, which the sender chooses.
    Request(u64, Request),
    /// The [encoded](postcard) answer to that request.
    Reply(u64, Vec<u8>),
}

impl Parcel {
    const fn len(&self) -> usize {
        match self {
            Self::Request(_, request) => request.len(),
            Self::Reply(_, reply) => reply.len(),
        }
    }
}

/// The content of a frame.
enum Load {
    Message(Message),
    Parcel(Parcel),
}

pub(crate) struct Links {
    identity: Identity,
    addresses: Mutex<Addresses>,
    /// The queues of the threads, by the server, the address and the kind of connection.
    queues: Mutex<BTreeMap<(NodeId, Address, bool), Sender<Load>>>,
}

impl Links {
    pub(crate) const fn new(identity: Identity, addresses: Addresses) -> Self {
        Self { identity, addresses: Mutex::new(addresses), queues: Mutex::new(BTreeMap::new()) }
    }

    /// Notes the address and the key of a server.
    pub(crate) fn meet(&self, server: NodeId, peer: &Peer) {
        self.addresses.locked().insert(server, peer.address.clone());
        self.identity.learn(server, peer.clone());
    }

    /// Returns the address of a server.
    pub(crate) fn address(&self, server: NodeId) -> Option<Address> {
        self.addresses.locked().get(&server).cloned()
    }

    pub(crate) fn send(&self, message: Message) {
        self.queue(message.to, Load::Message(message));
    }

    pub(crate) fn send_parcel(&self, to: NodeId, parcel: Parcel) {
        self.queue(to, Load::Parcel(parcel));
    }

    fn queue(&self, to: NodeId, load: Load) {
        let Some(address) = self.address(to) else { return };
        let hello = if matches!(load, Load::Message(_)) { Hello::Peer } else { Hello::Server };
        let mut queues = self.queues.locked();
        let queue = match queues.entry((to, address.clone(), matches!(load, Load::Message(_)))) {
            Entry::Occupied(queue) => queue.into_mut(),
            Entry::Vacant(place) => {
                let (queue, loads) = channel::bounded(QUEUE_MAX);
                let identity = self.identity.clone();
                let name = format!("raft-to-{to}");
                if sys::spawn(&name, move || deliver(to, hello, &address, &identity, &loads)).is_err() {
                    // The system has no more threads.
                    return;
                }
                place.insert(queue)
            }
        };
        // A full queue drops the message, like an overloaded network.
        let _ = queue.try_send(load);
    }
}

fn deliver(to: NodeId, hello: Hello, address: &Address, identity: &Identity, loads: &Receiver<Load>) {
    // The name of a server that has not started yet may be unknown. Each new connection looks it up again.
    if let Err(error) = address.to_socket_addrs() {
        tracing::warn!("{}: {error}; it tries again", identity.id());
    }
    let mut connection = None;
    let mut is_reached = true;
    loop {
        let frame = match loads.recv_timeout(IDLE_MAX / 2) {
            Ok(Load::Message(message)) => encode(&message),
            Ok(Load::Parcel(first)) => {
                let (mut bytes, mut parcels) = (first.len(), vec![first]);
                while bytes < PARCELS_MAX
                    && let Ok(Load::Parcel(next)) = loads.try_recv()
                {
                    bytes += next.len();
                    parcels.push(next);
                }
                encode(&parcels)
            }
            Err(RecvTimeoutError::Timeout) => {
                // Otherwise, the other side would close the connection, and the next message would be lost.
                connection = None;
                continue;
            }
            Err(RecvTimeoutError::Disconnected) => return,
        };
        // The leader refuses commands that are too long for a frame.
        let Ok(frame) = frame else { continue };
        let mut open = || Connection::open(address, to, identity, hello);
        let sent = match connection.take().map_or_else(&mut open, Ok) {
            Ok(open) => open.send(&frame).map(|()| open),
            Err(error) => Err(error),
        };
        match sent {
            Ok(open) => {
                if !is_reached {
                    tracing::info!("{} reaches {to} again", identity.id());
                }
                (connection, is_reached) = (Some(open), true);
            }
            Err(error) => {
                if is_reached {
                    tracing::warn!("{} cannot reach {to} at {address}: {error}", identity.id());
                }
                is_reached = false;
                system().sleep(Duration::from_millis(20));
                // Messages that arrived in the meantime are old.
                while loads.try_recv().is_ok() {}
            }
        }
    }
}
