//! Accepts connections from other servers, from operators, and from the clients of services that use [`Connection`]. Each
//! connection has a thread.
//!
//! Anybody can open connections and send nothing, so their number is limited. Above the limit, a new connection closes
//! the one that has been silent for longest. The server never closes connections of peers, or of clients that wait for
//! an answer, for this reason.

use std::collections::BTreeSet;
use std::io;
use std::net::{SocketAddr, ToSocketAddrs};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;

use raftarium_core::{Message, NodeId};
use raftarium_secure::Refusal;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::Result;
use crate::address::Address;
use crate::admin::orders;
use crate::clock::Clock;
use crate::machine::StateMachine;
use crate::net::connection::{Connection, Hello, encode};
use crate::net::keys::{CLIENT, Identity};
use crate::net::links::Parcel;
use crate::raft::Raft;
use crate::server::Input;
use crate::sys::channel::Sender;
use crate::sys::{self, Listener, Locked, Stream, Thread, system};

/// The number of connections above which a new one closes a silent one, if the system allows more than twice as many files.
const CONNECTIONS_MAX: usize = 100;
/// The pause of the listener when the system has no more files or threads.
const PAUSE: Duration = Duration::from_millis(10);

#[derive(Debug)]
struct Accepted {
    stream: Arc<dyn Stream>,
    /// The time since which the server has waited for the other side, in microseconds. [`BUSY`] for peers, and while a
    /// client waits for the server.
    silent_since: AtomicU64,
}

const BUSY: u64 = u64::MAX;
/// The end of the threads when the server stops.
const STOPS: &str = "the server has stopped";

/// Listens on all addresses of a name, because others may choose any of them. The name can also have addresses that this
/// machine lacks, for example the one of a router.
pub(crate) fn bind(address: &Address) -> io::Result<Vec<Box<dyn Listener>>> {
    let (mut listeners, mut missing) = (vec![], io::Error::other(format!("{address}: the name has no address")));
    for address in address.to_socket_addrs()?.collect::<BTreeSet<_>>() {
        match system().bind(address) {
            Ok(listener) => listeners.push(listener),
            Err(error) => {
                let error = io::Error::new(error.kind(), format!("{address}: {error}"));
                if error.kind() == io::ErrorKind::AddrInUse {
                    return Err(error);
                }
                missing = error;
            }
        }
    }
    if listeners.is_empty() { Err(missing) } else { Ok(listeners) }
}

/// Serves the connection of a client until it ends.
pub type Serve<M> = Arc<dyn Fn(&Raft<M>, &Client<'_>) + Send + Sync>;

/// The connection of a client. The server may close it while it waits for a request and too many others are open.
#[derive(Debug)]
pub struct Client<'a> {
    connection: &'a Connection,
    accepted: &'a Accepted,
    identity: &'a Identity,
    clock: Clock,
}

impl Client<'_> {
    /// Waits for the next request.
    ///
    /// # Errors
    ///
    /// If the connection has ended, or the request is invalid.
    pub fn receive<T: DeserializeOwned>(&self) -> io::Result<T> {
        self.accepted.silent_since.store(self.clock.now().as_micros(), Ordering::Relaxed);
        let request =
            self.connection.receive().inspect_err(|error| report(self.identity, self.connection.other, error));
        self.accepted.silent_since.store(BUSY, Ordering::Relaxed);
        request
    }

    /// Sends an answer.
    ///
    /// # Errors
    ///
    /// If the connection has ended, or the answer is too long.
    pub fn send<T: Serialize>(&self, answer: &T) -> io::Result<()> {
        self.connection.send(&encode(answer)?)
    }
}

/// The data of all connections.
struct Shared<M: StateMachine> {
    inputs: Sender<Input<M>>,
    identity: Identity,
    raft: Raft<M>,
    clients: Option<Serve<M>>,
    clock: Clock,
    open: Open,
    stops: AtomicBool,
}

/// The threads that accept connections.
pub(crate) struct Listening<M: StateMachine> {
    shared: Arc<Shared<M>>,
    threads: Vec<(SocketAddr, Thread<()>)>,
}

/// Accepts connections on new threads, and passes on all that arrives.
pub(crate) fn listen<M: StateMachine>(
    listeners: Vec<Box<dyn Listener>>,
    inputs: Sender<Input<M>>,
    raft: Raft<M>,
    identity: Identity,
    clients: Option<Serve<M>>,
) -> io::Result<Listening<M>> {
    let (clock, open, stops) = (Clock::start(), Open::default(), AtomicBool::new(false));
    let shared = Arc::new(Shared { inputs, identity, raft, clients, clock, open, stops });
    let mut threads = vec![];
    for listener in listeners {
        let (shared, address) = (Arc::clone(&shared), listener.address()?);
        let thread = sys::spawn("raft-accept", move || accept(&*listener, &shared))?;
        threads.push((address, thread));
    }
    Ok(Listening { shared, threads })
}

impl<M: StateMachine> Listening<M> {
    /// Closes all connections, and frees the addresses.
    pub(crate) fn close(self) {
        self.shared.stops.store(true, Ordering::Relaxed);
        for (address, thread) in self.threads {
            // The thread sees the end when somebody connects.
            let _ = system().connect(address, Duration::from_secs(1));
            thread.join();
        }
        for accepted in self.shared.open.locked().iter().filter_map(Weak::upgrade) {
            accepted.stream.close();
        }
    }
}

/// The connections of all listeners.
type Open = Mutex<Vec<Weak<Accepted>>>;

/// Returns the number of connections above which a new one closes a silent one. Half of the files that the system allows
/// remain for the server's own files and connections.
fn connections_max() -> usize {
    system().files_max().map_or(CONNECTIONS_MAX, |files| CONNECTIONS_MAX.min(files / 2))
}

fn accept<M: StateMachine>(listener: &dyn Listener, shared: &Arc<Shared<M>>) {
    let connections_max = connections_max();
    loop {
        let stream = listener.accept();
        if shared.stops.load(Ordering::Relaxed) {
            return;
        }
        let served = stream.and_then(|stream| {
            let silent_since = AtomicU64::new(shared.clock.now().as_micros());
            let accepted = Arc::new(Accepted { stream, silent_since });
            shared.open.locked().push(Arc::downgrade(&accepted));
            let shared = Arc::clone(shared);
            // An error means that the other side is gone.
            sys::spawn("raft-from", move || _ = serve(&accepted, &shared))
        });
        if served.is_err() {
            system().sleep(PAUSE);
        }
        let mut open = shared.open.locked();
        open.retain(|accepted| accepted.strong_count() > 0);
        if served.is_err() || open.len() > connections_max {
            close_longest_silent(&open);
        }
    }
}

fn close_longest_silent(open: &[Weak<Accepted>]) {
    let silent_since = |accepted: &Arc<Accepted>| accepted.silent_since.load(Ordering::Relaxed);
    let longest = open.iter().filter_map(Weak::upgrade).min_by_key(silent_since);
    if let Some(accepted) = longest.filter(|accepted| silent_since(accepted) != BUSY) {
        accepted.silent_since.store(BUSY, Ordering::Relaxed);
        // The thread of this connection gets an error and ends.
        accepted.stream.close();
    }
}

/// Returns why the encryption refused something, if that caused the error.
fn refusal(error: &io::Error) -> Option<&Refusal> {
    error.get_ref()?.downcast_ref()
}

/// Logs the end of a connection, if the encryption has ended it. Other errors mean that the other side is gone.
fn report(identity: &Identity, other: NodeId, error: &io::Error) {
    if refusal(error).is_some() {
        tracing::warn!("{}: a connection from {other} was closed: {error}", identity.id());
    }
}

fn serve<M: StateMachine>(accepted: &Accepted, shared: &Shared<M>) -> Result<()> {
    let Accepted { stream, silent_since } = accepted;
    let Shared { inputs, identity, raft, clients, clock, .. } = shared;
    let (connection, hello) = Connection::accept(Arc::clone(stream), identity).inspect_err(|error| {
        // Anybody can send something else than a greeting, so that would only fill the log.
        if refusal(error).is_some_and(|why| *why != Refusal::Malformed) {
            tracing::warn!("{}: a connection was refused: {error}", identity.id());
        }
    })?;
    let other = connection.other;
    let report = |error: &io::Error| report(identity, other, error);
    silent_since.store(BUSY, Ordering::Relaxed);
    // Otherwise, a client could depose the leader with a message of a higher term.
    if other == CLIENT && !matches!(hello, Hello::Client) {
        tracing::warn!("{}: a client's key is not valid for messages between servers", identity.id());
        return Ok(());
    }
    match hello {
        Hello::Peer => loop {
            let message: Message = connection.receive().inspect_err(report)?;
            if message.from != other {
                tracing::warn!("{}: {other} sent a message in the name of {}", identity.id(), message.from);
                return Ok(());
            }
            inputs.send(Input::Peer(message)).map_err(|_| STOPS)?;
        },
        Hello::Server => loop {
            let parcels: Vec<Parcel> = connection.receive().inspect_err(report)?;
            for parcel in parcels {
                inputs
                    .send(match parcel {
                        Parcel::Request(id, request) => Input::Request(other, id, request),
                        Parcel::Reply(id, reply) => Input::Reply(id, postcard::from_bytes(&reply)?),
                    })
                    .map_err(|_| STOPS)?;
            }
        },
        Hello::Operator => loop {
            let order = connection.receive().inspect_err(report)?;
            orders::carry_out(raft, order, |answer| connection.send(&encode(&answer)?))?;
        },
        Hello::Client => {
            if let Some(serve) = clients {
                serve(raft, &Client { connection: &connection, accepted, identity, clock: *clock });
            }
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_listens_on_all_addresses_of_its_name() {
        let name = "localhost:0".parse().expect("valid");
        let listeners = bind(&name).expect("free ports");
        for listener in &listeners {
            let address = listener.address().expect("it is bound");
            assert!(address.ip().is_loopback() && std::net::TcpStream::connect(address).is_ok(), "{address}");
            let error = bind(&address.into()).err().expect("in use");
            assert!(error.to_string().starts_with(&format!("{address}: ")), "{error}");
        }
        assert!(!listeners.is_empty());
    }
}
