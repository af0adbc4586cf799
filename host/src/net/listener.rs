//! Accepts connections from other servers, from operators, and from the clients of services that use [`Connection`]. Each
//! connection has a thread.
//!
//! Anybody can open connections and send nothing, so their number is limited. Above the limit, a new connection closes the one
//! that has been silent for longest. Clients have a limit of their own, so that they never crowd out servers.

use std::collections::BTreeSet;
use std::io;
use std::net::{SocketAddr, ToSocketAddrs};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;

use raftarium_core::NodeId;
use raftarium_secure::Refusal;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::connection::{Connection, IDLE_MAX, Purpose, encode};
use super::keys::{CLIENT, Identity};
use super::link::{self, About, Load};
use super::release::Release;
use super::sealed;
use crate::address::Address;
use crate::clock::Clock;
use crate::sys::{self, Listener, Locked, Stream, Thread, system};

/// The number of connections above which a new one closes a silent one, if the system allows more than twice as many files.
const CONNECTIONS_MAX: usize = 100;
/// The pause of the listener when the system has no more files or threads.
const PAUSE: Duration = Duration::from_millis(10);
/// The time between two checks of a server that sends messages without a link. Its connection outlasts a single refusal.
const CHECK_AFTER: Duration = Duration::from_secs(2);

#[derive(Debug)]
struct Accepted {
    stream: Arc<dyn Stream>,
    /// The time since which the server has waited for the other side, in microseconds. [`BUSY`] for peers, and while a
    /// client waits for the server.
    silent_since: AtomicU64,
    is_client: AtomicBool,
}

const BUSY: u64 = u64::MAX;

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

/// Takes all that arrives.
pub(crate) trait Receiver: Send + Sync + 'static {
    /// Takes the load of a server. Sealed memberships can come from anybody. An error ends the connection.
    fn take(&self, from: NodeId, load: Load) -> io::Result<()>;
    /// Whether a server that has connected may send loads. `told` is the release that it has named.
    fn admits(&self, server: NodeId, purpose: Purpose, told: Option<Release>) -> bool;
    /// Returns the facts for other servers.
    fn about(&self) -> About;
    /// Carries out the next order of an operator.
    fn obey(&self, operator: &Connection) -> io::Result<()>;
    /// Serves a client until its connection ends.
    fn serve(&self, client: &Client<'_>);
}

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
struct Shared {
    receiver: Box<dyn Receiver>,
    identity: Identity,
    clock: Clock,
    open: Mutex<Vec<Weak<Accepted>>>,
    /// The number of connections above which a new one closes a silent one.
    open_max: usize,
    stops: AtomicBool,
}

/// The threads that accept connections.
pub(crate) struct Listening {
    shared: Arc<Shared>,
    threads: Vec<(SocketAddr, Thread<()>)>,
}

/// Accepts connections on new threads, and passes on all that arrives.
pub(crate) fn listen(
    listeners: Vec<Box<dyn Listener>>,
    identity: Identity,
    receiver: impl Receiver,
) -> io::Result<Listening> {
    let (receiver, clock, open, stops) = (Box::new(receiver), Clock::start(), Mutex::default(), AtomicBool::new(false));
    // The other files remain for new connections, and for the server itself.
    let open_max = system().files_max().map_or(CONNECTIONS_MAX, |files| CONNECTIONS_MAX.min(files / 2));
    let shared = Arc::new(Shared { receiver, identity, clock, open, open_max, stops });
    let mut threads = vec![];
    for listener in listeners {
        let (shared, address) = (Arc::clone(&shared), listener.address()?);
        threads.push((address, sys::spawn("raft-accept", move || accept(&*listener, &shared))?));
    }
    Ok(Listening { shared, threads })
}

impl Listening {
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

fn accept(listener: &dyn Listener, shared: &Arc<Shared>) {
    loop {
        let stream = listener.accept();
        if shared.stops.load(Ordering::Relaxed) {
            return;
        }
        let served = stream.and_then(|stream| {
            let silent_since = AtomicU64::new(shared.clock.now().as_micros());
            let accepted = Arc::new(Accepted { stream, silent_since, is_client: false.into() });
            shared.open.locked().push(Arc::downgrade(&accepted));
            let shared = Arc::clone(shared);
            // An error means that the other side is gone.
            sys::spawn("raft-from", move || _ = serve(&accepted, &shared))
        });
        if served.is_err() {
            system().sleep(PAUSE);
        }
        let open = shared.open();
        let silent = open.iter().filter(|accepted| accepted.silent_since.load(Ordering::Relaxed) != BUSY).count();
        // A new connection is silent until it has shown its key. Some always get the time for that.
        if served.is_err() || open.len() > shared.open_max && silent > shared.open_max / 8 {
            close_longest_silent(&open);
        }
    }
}

impl Shared {
    fn open(&self) -> Vec<Arc<Accepted>> {
        let mut open = self.open.locked();
        open.retain(|accepted| accepted.strong_count() > 0);
        open.iter().filter_map(Weak::upgrade).collect()
    }

    /// Returns whether another client may connect.
    fn admit(&self, client: &Accepted) -> bool {
        let mut clients = self.open();
        clients.retain(|accepted| accepted.is_client.load(Ordering::Relaxed));
        client.is_client.store(true, Ordering::Relaxed);
        clients.len() < self.open_max || close_longest_silent(&clients)
    }
}

/// Returns false if none is silent.
fn close_longest_silent(open: &[Arc<Accepted>]) -> bool {
    let silent_since = |accepted: &&Arc<Accepted>| accepted.silent_since.load(Ordering::Relaxed);
    let longest = open.iter().min_by_key(silent_since).filter(|accepted| silent_since(accepted) != BUSY);
    if let Some(accepted) = longest {
        accepted.silent_since.store(BUSY, Ordering::Relaxed);
        // The thread of this connection gets an error and ends.
        accepted.stream.close();
    }
    longest.is_some()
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

fn serve(accepted: &Accepted, shared: &Shared) -> io::Result<()> {
    let Accepted { stream, silent_since, .. } = accepted;
    let Shared { receiver, identity, clock, .. } = shared;
    stream.set_timeout(IDLE_MAX)?;
    if let Some(memberships) = sealed::collect(stream)? {
        return receiver.take(CLIENT, Load::Sealed(memberships));
    }
    let (connection, purpose, release) = Connection::accept(Arc::clone(stream), identity).inspect_err(|error| {
        // Anybody can send something else than a greeting, so that would only fill the log.
        if refusal(error).is_some_and(|why| *why != Refusal::Malformed) {
            tracing::warn!("{}: a connection was refused: {error}", identity.id());
        }
    })?;
    let other = connection.other;
    silent_since.store(BUSY, Ordering::Relaxed);
    let take = |load| match load {
        Load::Message(message) | Load::Chunk(message, _) if message.from != other => {
            tracing::warn!("{}: {other} sent a message in the name of {}", identity.id(), message.from);
            Err(io::ErrorKind::InvalidData.into())
        }
        load => receiver.take(other, load),
    };
    let repeat = |step: &dyn Fn() -> io::Result<()>| loop {
        step()?;
    };
    let ignore = || connection.receive_with(|_| Ok(()));
    let served = match purpose {
        Purpose::Client => {
            if shared.admit(accepted) {
                receiver.serve(&Client { connection: &connection, accepted, identity, clock: *clock });
            }
            Ok(())
        }
        // Otherwise, a client could depose the leader with a message of a higher term.
        _ if other == CLIENT => {
            tracing::warn!("{}: a client's key is not valid for messages between servers", identity.id());
            Ok(())
        }
        // If the connection were closed, the refused server would open the next one at once, and fill its own log.
        Purpose::Link if !receiver.admits(other, purpose, release) => repeat(&ignore),
        Purpose::Link => link::receive(&connection, || receiver.about(), take),
        Purpose::Peer => repeat(&|| {
            let (is_admitted, checked) = (receiver.admits(other, purpose, release), Clock::start());
            while checked.elapsed() < CHECK_AFTER {
                if is_admitted { take(Load::Message(connection.receive()?))? } else { ignore()? }
            }
            Ok(())
        }),
        Purpose::Server => repeat(&ignore),
        Purpose::Operator => repeat(&|| receiver.obey(&connection)),
    };
    served.inspect_err(|error| report(identity, other, error))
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
