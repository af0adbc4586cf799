//! Sends messages, requests and answers to the other servers, with threads and [links](super::link) for each. A message that
//! cannot be sent is dropped. Raft repeats it if it matters, and a queue of old messages would only delay the new ones.

use std::collections::BTreeMap;
use std::io;
use std::net::ToSocketAddrs;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use raftarium_core::{AppendRequest, Body, EntryId, LogIndex, Message, NodeId, Payload};

use super::connection::{Connection, Hello, IDLE_MAX, Purpose};
use super::keys::Identity;
use super::link::{About, Digests, Fate, Link, Load, PART, RECEIPT_AFTER};
use super::release::{NoReceipt, Refusals, Release, TooOld, is_caused_by};
use super::request::Parcel;
use super::sealed::{self, SealedMembership};
use crate::address::{Address, Addresses};
use crate::clock::Clock;
use crate::peer::Peer;
use crate::storage::terms::Terms;
use crate::sys::channel::{self, Receiver, RecvTimeoutError, Sender};
use crate::sys::{self, Locked, system};

/// The number of bytes that wait for the thread of a slow link. Each load counts as at least [`LOAD_MIN`].
const QUEUE_MAX: u64 = 64 << 20;
const LOAD_MIN: u64 = 64;
/// The number of bytes above which a frame gets no more parcels.
const PARCELS_MAX: u64 = 256 << 10;
/// The number of bytes up to which the caller may send a load itself.
const DIRECT_MAX: u64 = 4 << 10;
/// The shortest time between two urgent heartbeats.
const BEAT: Duration = Duration::from_millis(20);
/// The time between two attempts to bring sealed memberships to a server, to find it at a new address, or to see
/// whether a refused server has been upgraded.
const ATTEMPT: Duration = Duration::from_millis(500);

/// Each lane to a server has its own link.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Lane {
    Messages,
    /// Heartbeats and votes, while large messages fill their usual lane.
    Urgent,
    Parcels,
}

struct Queue {
    loads: Sender<(Load, u64)>,
    backlog: Arc<Backlog>,
    /// The time of the last urgent heartbeat.
    beat: Option<Clock>,
}

/// The bytes that have not arrived so far.
#[derive(Default)]
struct Backlog {
    queued: AtomicU64,
    in_flight: AtomicU64,
    /// Whether the link has failed, and has carried nothing since.
    is_broken: AtomicBool,
    /// The link and its edition, while its thread waits for a load.
    parked: Mutex<Option<(Link, u64)>>,
}

impl Backlog {
    fn is_long(&self) -> bool {
        self.queued.load(Ordering::Relaxed) + self.in_flight.load(Ordering::Relaxed) > 2 * PART as u64
    }

    /// Sends a load on the caller's thread, which saves the time to wake another one. Like [`Link::offer`].
    fn offer(&self, load: &Load, edition: u64) -> Option<bool> {
        let mut parked = self.parked.locked();
        let is_free = self.queued.load(Ordering::Acquire) == 0;
        let (link, _) = parked.as_mut().filter(|(_, carried)| is_free && *carried == edition)?;
        link.offer(load).inspect_err(|_| *parked = None).ok()?
    }
}

pub(crate) struct Links {
    common: Arc<Common>,
    routes: Mutex<Routes>,
    terms: Mutex<Terms>,
}

struct Routes {
    addresses: Addresses,
    queues: BTreeMap<(NodeId, Lane), Queue>,
}

/// The data of all threads.
struct Common {
    identity: Identity,
    /// The last facts about each server, and their age.
    abouts: Mutex<BTreeMap<NodeId, (About, Clock)>>,
    refusals: Refusals,
    memberships: Mutex<Vec<SealedMembership>>,
    skips: Mutex<Vec<(LogIndex, Fate)>>,
    /// Grows with each change of the sealed memberships or the skips.
    edition: AtomicU64,
    /// The last server that was sought at a new address, the start of the search, and its success.
    sought: Mutex<Option<(NodeId, Address, Clock, bool)>>,
}

impl Common {
    /// Opens a link, and notes whether the release of the other side is refused.
    fn open_link(&self, address: &Address, to: NodeId) -> io::Result<Link> {
        let link = Link::open(address, to, &self.identity);
        match &link {
            Ok(_) => self.refusals.remove(to),
            Err(error) if is_caused_by::<TooOld>(error) => self.refuse(to),
            Err(_) => {}
        }
        link
    }

    fn refuse(&self, server: NodeId) {
        self.abouts.locked().remove(&server);
        self.refusals.add(self.identity.id(), server);
    }
}

impl Links {
    pub(crate) fn new(identity: Identity, addresses: Addresses) -> Self {
        addresses.iter().for_each(|(id, address)| identity.learn(*id, address.clone().into()));
        let (abouts, refusals, memberships, skips, edition, sought) = Default::default();
        let common = Arc::new(Common { identity, abouts, refusals, memberships, skips, edition, sought });
        Self { common, routes: Routes { addresses, queues: BTreeMap::new() }.into(), terms: Mutex::default() }
    }

    pub(crate) fn identity(&self) -> &Identity {
        &self.common.identity
    }

    /// Notes the address and the key of a server.
    pub(crate) fn meet(&self, server: NodeId, peer: &Peer) {
        self.common.identity.learn(server, peer.clone());
        let mut routes = self.routes.locked();
        if routes.addresses.insert(server, peer.address.clone()).as_ref() != Some(&peer.address) {
            routes.queues.retain(|(to, _), _| *to != server);
        }
    }

    /// Returns the facts about a server, unless they are older than `age_max`. Its clock has advanced since then.
    pub(crate) fn about(&self, server: NodeId, age_max: Duration) -> Option<About> {
        let (about, age) = self.common.abouts.locked().get(&server).map(|(about, since)| (*about, since.elapsed()))?;
        (age <= age_max).then(|| About { wall: about.wall + age, ..about })
    }

    /// Finds out whether the release of a server that has connected is refused. `told` is the release that it has named.
    pub(crate) fn check_release(&self, server: NodeId, purpose: Purpose, told: Option<Release>) {
        match (purpose, told) {
            (_, Some(release)) if release >= Release::OLDEST => self.common.refusals.remove(server),
            (Purpose::Peer, None) => self.check_plain_peer(server),
            _ => self.common.refuse(server),
        }
    }

    /// Refuses a server that sends messages without a link if it also closes a link, as the releases before 0.1.2 do.
    fn check_plain_peer(&self, server: NodeId) {
        let Some(address) = self.routes.locked().addresses.get(&server).cloned() else { return };
        if self.common.open_link(&address, server).is_err_and(|error| is_caused_by::<NoReceipt>(&error)) {
            self.common.refuse(server);
        }
    }

    /// Returns the servers whose release is too old, and that have recently been running.
    pub(crate) fn refused(&self) -> Vec<NodeId> {
        self.common.refusals.current()
    }

    /// Whether the link for the messages to a server has failed, as it does when the server stops.
    pub(crate) fn is_broken(&self, server: NodeId) -> bool {
        let routes = self.routes.locked();
        routes
            .queues
            .get(&(server, Lane::Messages))
            .is_some_and(|queue| queue.backlog.is_broken.load(Ordering::Relaxed))
    }

    /// Whether many requests and replies are still on their way to a server.
    pub(crate) fn is_congested(&self, server: NodeId) -> bool {
        self.routes.locked().queues.get(&(server, Lane::Parcels)).is_some_and(|queue| queue.backlog.is_long())
    }

    /// Replaces the sealed memberships that all links carry.
    pub(crate) fn carry(&self, memberships: Vec<SealedMembership>) {
        *self.common.memberships.locked() = memberships;
        self.common.edition.fetch_add(1, Ordering::Relaxed);
    }

    /// Replaces the skipped entries that all links carry.
    pub(crate) fn carry_skips(&self, skips: Vec<(LogIndex, Fate)>) {
        *self.common.skips.locked() = skips;
        self.common.edition.fetch_add(1, Ordering::Relaxed);
    }

    /// Replaces the terms that travel with a snapshot.
    pub(crate) fn carry_terms(&self, terms: Terms) {
        *self.terms.locked() = terms;
    }

    /// Whether a server has just answered at a new address. If not, this begins another attempt.
    pub(crate) fn finds(&self, server: NodeId, peer: &Peer) -> bool {
        let mut sought = self.common.sought.locked();
        match sought.take().filter(|(id, address, ..)| (*id, address) == (server, &peer.address)) {
            Some((.., true)) => return true,
            Some(attempt) if attempt.2.elapsed() < ATTEMPT => *sought = Some(attempt),
            _ => {
                *sought = Some((server, peer.address.clone(), Clock::start(), false));
                let (common, peer) = (Arc::clone(&self.common), peer.clone());
                // Without a thread, the next attempt follows later.
                let _ = sys::spawn("raft-find", move || {
                    let (address, identity) = (peer.address.clone(), common.identity.knowing(server, peer));
                    if Connection::open(&address, server, &identity, Hello::Server).is_ok() {
                        *common.sought.locked() = Some((server, address, Clock::start(), true));
                    }
                });
            }
        }
        false
    }

    pub(crate) fn send(&self, message: Message) {
        let (to, mut routes) = (message.to, self.routes.locked());
        let mut lane = Lane::Messages;
        match (routes.queues.get_mut(&(to, lane)).filter(|queue| queue.backlog.is_long()), &message.body) {
            (Some(queue), Body::AppendRequest(request)) if queue.beat.is_none_or(|beat| beat.elapsed() > BEAT) => {
                queue.beat = Some(Clock::start());
                // It overtakes the entries, so it must fit to every log.
                let (prev, commit) = (EntryId::ZERO, LogIndex::ZERO);
                let body = Body::AppendRequest(AppendRequest { prev, entries: vec![], commit, round: request.round });
                self.queue(&mut routes, to, Lane::Urgent, Load::Message(Message { body, ..message }), 0);
            }
            (Some(_), Body::VoteRequest(_) | Body::VoteReply(_)) => lane = Lane::Urgent,
            _ => {}
        }
        let bytes = weight(&message.body);
        let load = match &message.body {
            // With the first chunk, the follower can refuse the snapshot. With the last one, it takes the terms over.
            Body::SnapshotChunk(chunk) if chunk.offset == 0 || chunk.done => {
                Load::Chunk(message, self.terms.locked().clone())
            }
            _ => Load::Message(message),
        };
        self.queue(&mut routes, to, lane, load, bytes);
    }

    /// Sends parcels. Neighbours for the same server wake its thread only once.
    pub(crate) fn send_parcels(&self, parcels: impl IntoIterator<Item = (NodeId, Parcel)>) {
        let (mut parcels, mut load, mut bytes) = (parcels.into_iter().peekable(), vec![], 0);
        while let Some((to, parcel)) = parcels.next() {
            bytes += parcel.len().max(LOAD_MIN as usize);
            load.push(parcel);
            if bytes >= PARCELS_MAX as usize / 16 || parcels.peek().is_none_or(|(next, _)| *next != to) {
                let load = Load::Parcels(std::mem::take(&mut load));
                self.queue(&mut self.routes.locked(), to, Lane::Parcels, load, std::mem::take(&mut bytes));
            }
        }
    }

    pub(crate) fn send_digests(&self, to: NodeId, digests: Digests) {
        self.queue(&mut self.routes.locked(), to, Lane::Messages, Load::Digests(digests), 0);
    }

    fn queue(&self, routes: &mut Routes, to: NodeId, lane: Lane, load: Load, bytes: usize) {
        if !routes.queues.contains_key(&(to, lane)) {
            let Some(address) = routes.addresses.get(&to).cloned() else { return };
            let ((loads, queue), backlog, common) =
                (channel::unbounded(), Arc::<Backlog>::default(), Arc::clone(&self.common));
            let mut writer = Writer {
                to,
                lane,
                address,
                common,
                backlog: Arc::clone(&backlog),
                link: None,
                edition: 0,
                posted: None,
            };
            if sys::spawn(&format!("raft-to-{to}"), move || writer.run(&queue)).is_err() {
                // The system has no more threads.
                return;
            }
            routes.queues.insert((to, lane), Queue { loads, backlog, beat: None });
        }
        let (queue, bytes) = (&routes.queues[&(to, lane)], LOAD_MIN.max(bytes as u64));
        let edition = self.common.edition.load(Ordering::Relaxed);
        let load = match (bytes <= DIRECT_MAX).then(|| queue.backlog.offer(&load, edition)).flatten() {
            Some(true) => return,
            // An empty load carries the rest.
            Some(false) => Load::Parcels(vec![]),
            None => load,
        };
        // A full queue drops the load, like an overloaded network.
        if queue.backlog.queued.load(Ordering::Relaxed) < QUEUE_MAX {
            queue.backlog.queued.fetch_add(bytes, Ordering::Relaxed);
            let _ = queue.loads.send((load, bytes));
        }
    }
}

/// Returns the approximate number of bytes in a message.
fn weight(body: &Body) -> usize {
    let length = |payload: &Payload| if let Payload::Command(bytes) = payload { bytes.len() } else { 0 };
    match body {
        Body::AppendRequest(request) => request.entries.iter().map(|entry| length(&entry.payload)).sum(),
        Body::SnapshotChunk(chunk) => chunk.data.len(),
        _ => 0,
    }
}

/// The thread of one lane.
struct Writer {
    to: NodeId,
    lane: Lane,
    address: Address,
    common: Arc<Common>,
    backlog: Arc<Backlog>,
    link: Option<Link>,
    /// The edition of the sealed memberships and skips that the link has carried.
    edition: u64,
    /// The time of the last sealed memberships without a link.
    posted: Option<Clock>,
}

impl Writer {
    fn run(&mut self, loads: &Receiver<(Load, u64)>) {
        let (id, to) = (self.common.identity.id(), self.to);
        // The name of a server that has not started yet may be unknown. Each new connection looks it up again.
        if let Err(error) = self.address.to_socket_addrs() {
            tracing::warn!("{id}: {error}; it tries again");
        }
        // Each kind of error is logged once, until the link works again.
        let mut failures = vec![];
        while let Some((load, mut bytes)) = self.next(loads) {
            // The other side may have closed the old link.
            let was_open = self.link.is_some();
            let sent = self.send(&load).or_else(|error| if was_open { self.send(&load) } else { Err(error) });
            self.backlog.is_broken.store(sent.is_err(), Ordering::Relaxed);
            match sent {
                Ok(()) => {
                    if !std::mem::take(&mut failures).is_empty() {
                        tracing::info!("{id} reaches {to} again");
                    }
                }
                Err(error) => {
                    if self.common.refusals.current().contains(&to) {
                        system().sleep(ATTEMPT);
                    } else {
                        if !failures.contains(&error.kind()) {
                            failures.push(error.kind());
                            tracing::warn!("{id} cannot reach {to} at {}: {error}", self.address);
                        }
                        self.post_sealed();
                        system().sleep(Duration::from_millis(20));
                    }
                    // Loads that arrived in the meantime are old.
                    bytes += std::iter::from_fn(|| loads.try_recv().ok()).map(|(_, bytes)| bytes).sum::<u64>();
                }
            }
            self.report();
            self.backlog.queued.fetch_sub(bytes, Ordering::Release);
        }
    }

    /// Waits for the next load, and watches the link meanwhile. Returns `None` at the end of the lane.
    fn next(&mut self, loads: &Receiver<(Load, u64)>) -> Option<(Load, u64)> {
        let since = Clock::start();
        let (mut load, mut bytes) = loop {
            let Some(link) = self.link.take() else { break loads.recv().ok()? };
            *self.backlog.parked.locked() = Some((link, self.edition));
            let next = loads.recv_timeout(RECEIPT_AFTER);
            self.link = self.backlog.parked.locked().take().map(|(link, _)| link);
            match next {
                Ok(first) => break first,
                Err(RecvTimeoutError::Disconnected) => return None,
                Err(RecvTimeoutError::Timeout) => {
                    let broken = self.link.take_if(|link| link.idle().is_err());
                    self.backlog.is_broken.store(broken.is_some(), Ordering::Relaxed);
                    // The other side would close an idle link.
                    self.link.take_if(|_| since.elapsed() > IDLE_MAX / 2);
                }
            }
            self.report();
        };
        while let Load::Parcels(parcels) = &mut load
            && self.lane == Lane::Parcels
            && bytes < PARCELS_MAX
            && let Ok((Load::Parcels(more), length)) = loads.try_recv()
        {
            parcels.extend(more);
            bytes += length;
        }
        Some((load, bytes))
    }

    fn send(&mut self, load: &Load) -> io::Result<()> {
        let mut link = match self.link.take() {
            Some(link) => link,
            None => {
                self.edition = 0;
                self.common.open_link(&self.address, self.to)?
            }
        };
        // The answer to this load may need the facts of the first receipt.
        self.note(link.about.take());
        let edition = self.common.edition.load(Ordering::Relaxed);
        if std::mem::replace(&mut self.edition, edition) != edition {
            let (memberships, skips) = (self.common.memberships.locked().clone(), self.common.skips.locked().clone());
            if self.lane == Lane::Messages {
                link.send(&Load::Sealed(memberships))?;
            }
            if !skips.is_empty() {
                link.send(&Load::Skips(skips))?;
            }
        }
        link.send(load)?;
        self.link = Some(link);
        Ok(())
    }

    /// Passes the link's facts to the other threads.
    fn report(&mut self) {
        self.backlog.in_flight.store(self.link.as_ref().map_or(0, Link::in_flight), Ordering::Relaxed);
        let about = self.link.as_mut().and_then(|link| link.about.take());
        self.note(about);
    }

    fn note(&self, about: Option<About>) {
        if let Some(about) = about {
            self.common.abouts.locked().insert(self.to, (about, Clock::start()));
        }
    }

    /// The other side may refuse this server because it has missed a change of the members.
    fn post_sealed(&mut self) {
        if self.lane != Lane::Messages || self.posted.is_some_and(|posted| posted.elapsed() < ATTEMPT) {
            return;
        }
        let addressed = Vec::from_iter(
            self.common.memberships.locked().iter().filter(|membership| membership.to == self.to).cloned(),
        );
        if !addressed.is_empty() {
            // The link reports the same errors.
            let _ = sealed::post(&self.address, &addressed);
            self.posted = Some(Clock::start());
        }
    }
}
