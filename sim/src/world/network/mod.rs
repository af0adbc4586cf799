//! The simulated network, which carries packets between servers and clients.

mod by_hand;
mod late;
mod link;

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::sorted::{Sorted, SortedSet};
use raftarium_core::{Entry, Instant, NodeId};

use crate::model::address::{Address, ClientId};
use crate::model::attack::Attack;
use crate::model::footprint::TEXT;
use crate::model::link::LinkSettings;
use crate::model::packet::{PacketClass, PacketId};
use crate::model::request::RequestId;
use crate::model::setup::Setup;
use crate::model::trace::{LossReason, RecordId};
use crate::world::packet::{Packet, PacketContent};
use crate::world::queue::{Due, Queue};
use crate::world::view::{CutView, LinkView};
use late::Late;
use link::Link;

/// Marks the numbers of servers that were added later, so that their links have random streams of their own.
const ADDED: u64 = 1 << 32;

/// All links, and the packets on them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Network {
    servers: usize,
    clients: usize,
    /// One link for each direction between two addresses, servers first; see [`Self::position`].
    links: Vec<Link>,
    /// Boxed because packets are large, and the map moves its values at every change.
    packets: Sorted<PacketId, Box<Packet>>,
    next_id: u64,
    /// The requests that the network has duplicated.
    doubled: SortedSet<RequestId>,
    late: Late,
}

/// The result of sending a packet.
pub(crate) struct Sent {
    pub(crate) lost: Option<LossReason>,
    /// The id of the copy, if the packet arrives twice.
    pub(crate) copy: Option<PacketId>,
}

impl Network {
    pub(crate) fn new(setup: &Setup) -> Self {
        let (servers, clients) = (u64::from(setup.servers), u64::from(setup.clients));
        let ends = servers + clients;
        let links = (0..ends).flat_map(|from| (0..ends).map(move |to| Link::new(setup, from, to))).collect();
        Self {
            servers: usize::try_from(servers).unwrap_or(0),
            clients: usize::try_from(clients).unwrap_or(0),
            links,
            packets: Sorted::new(),
            next_id: 1,
            doubled: SortedSet::new(),
            late: Late::new(setup),
        }
    }

    /// Continues with other random numbers.
    pub(crate) fn draw_anew(&mut self, seed: u64) {
        self.links.iter_mut().for_each(|link| link.draw_anew(seed));
        self.late.draw_anew(seed);
    }

    /// Makes each command in a packet larger by this number of bytes.
    pub(crate) fn add_command_bytes(&mut self, bytes: u64) {
        self.links.iter_mut().for_each(|link| link.command_bytes = bytes);
    }

    /// Returns the content of a packet that is under way.
    pub(crate) fn content(&self, id: PacketId) -> Option<&PacketContent> {
        self.packets.get(&id).map(|packet| &packet.content)
    }

    /// Returns the arrival time of a packet that is under way.
    pub(crate) fn arrives(&self, id: PacketId) -> Option<Instant> {
        self.packets.get(&id).map(|packet| packet.arrives)
    }

    /// Whether the network has duplicated a request.
    pub(crate) fn was_doubled(&self, request: RequestId) -> bool {
        self.doubled.contains(&request)
    }

    fn note_copy(&mut self, content: &PacketContent) {
        if let PacketContent::Request { request, .. } = content {
            self.doubled.insert(*request);
        }
    }

    /// Adds a server, with links to and from all addresses.
    pub(crate) fn add_server(&mut self, setup: &Setup) {
        let (old, new) = (self.servers + self.clients, self.servers);
        let mut links = core::mem::take(&mut self.links).into_iter();
        // Without the mark, the new server would have the number of an existing client.
        let name = |end: usize| end as u64 | if end == new { ADDED } else { 0 };
        for from in 0..=old {
            for to in 0..=old {
                let known = from != new && to != new;
                let link = known.then(|| links.next()).flatten();
                self.links.push(link.unwrap_or_else(|| Link::new(setup, name(from), name(to))));
            }
        }
        self.servers += 1;
    }

    /// Sends a packet. A lost packet stays visible until its arrival time.
    pub(crate) fn send(
        &mut self,
        queue: &mut Queue,
        now: Instant,
        from: Address,
        to: Address,
        content: PacketContent,
        cause: RecordId,
    ) -> Sent {
        let link = self.link(from, to);
        let (arrives, lost) = link.carry(now, &content);
        let twice = lost.is_none() && link.doubles();
        let again = twice.then(|| link.carry(now, &content).0);
        let half_way = now + arrives.since(now) / 2;
        let copy_of = again.map(|_| content.clone());
        copy_of.iter().for_each(|content| self.note_copy(content));
        let lost_at = lost.is_some().then_some(half_way);
        self.put(queue, Packet::new(from, to, now, arrives, lost_at, cause, content));
        let copy = again
            .zip(copy_of)
            .map(|(arrives, content)| self.put(queue, Packet::new(from, to, now, arrives, None, cause, content)));
        Sent { lost, copy }
    }

    /// Puts a packet of a recording on its link. It disappears at `gone`, unless it is taken before.
    pub(crate) fn replay(&mut self, queue: &mut Queue, packet: Packet, gone: Instant) -> PacketId {
        let id = self.next_id();
        self.next_id += 1;
        let key = Some(queue.push(gone, Due::Arrival(id)));
        self.packets.insert(id, Box::new(Packet { id, key, ..packet }));
        id
    }

    /// Puts an attacker's packet on a link. The attacker is close to the receiver, so nothing holds the packet up.
    pub(crate) fn inject(
        &mut self,
        queue: &mut Queue,
        now: Instant,
        (from, to): (Address, Address),
        content: PacketContent,
        attack: Attack,
        cause: RecordId,
    ) {
        let arrives = now + self.link(from, to).settings.latency_min / 2;
        let packet = Packet::new(from, to, now, arrives, None, cause, content);
        self.put(queue, Packet { attack: Some(attack), ..packet });
    }

    /// Puts a packet on its link, and returns its id.
    fn put(&mut self, queue: &mut Queue, mut packet: Packet) -> PacketId {
        let id = self.next_id();
        self.next_id += 1;
        packet.id = id;
        if self.link(packet.from, packet.to).clogged && packet.lost.is_none() && !packet.late {
            packet.held = Some(packet.sent);
        } else {
            packet.key = Some(queue.push(packet.arrives, Due::Arrival(id)));
        }
        self.packets.insert(id, Box::new(packet));
        id
    }

    /// Estimates the size of a copy in bytes.
    pub(crate) fn copy_bytes(&self) -> usize {
        let entries: usize = self.packets.values().map(|packet| packet.content.entries()).sum();
        self.links.len() * size_of::<Link>()
            + self.packets.len() * (size_of::<Packet>() + 2 * TEXT)
            + entries * size_of::<Entry>()
    }

    /// Returns the id of the next packet.
    pub(crate) const fn next_id(&self) -> PacketId {
        PacketId(self.next_id)
    }

    /// Removes a packet at its arrival time.
    pub(crate) fn take(&mut self, id: PacketId) -> Option<Packet> {
        self.packets.remove(&id).map(|packet| *packet)
    }

    /// Returns the server that will receive the packet. `None` if the packet is lost or goes to a client.
    pub(crate) fn receiver(&self, id: PacketId) -> Option<NodeId> {
        self.packets.get(&id).filter(|packet| packet.lost.is_none())?.to.server()
    }

    /// Holds a packet that has arrived while its receiver takes no input.
    pub(crate) fn waits(&mut self, now: Instant, id: PacketId) {
        if let Some(packet) = self.packets.get_mut(&id) {
            packet.held = Some(now);
        }
    }

    pub(crate) fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.packets.values().map(Box::as_ref)
    }

    /// Cuts one direction of a link. Returns the packets on it, which are lost.
    pub(crate) fn cut(&mut self, queue: &mut Queue, now: Instant, from: NodeId, to: NodeId) -> Vec<PacketId> {
        let ends = (Address::Server(from), Address::Server(to));
        if core::mem::replace(&mut self.link(ends.0, ends.1).cut, true) {
            return Vec::new();
        }
        let lost = self.on_link(ends);
        lost.iter().for_each(|&id| self.lose(queue, now, id));
        lost
    }

    pub(crate) fn heal(&mut self, from: NodeId, to: NodeId) {
        self.link(Address::Server(from), Address::Server(to)).cut = false;
    }

    pub(crate) fn set(&mut self, from: NodeId, to: NodeId, settings: LinkSettings) {
        self.link(Address::Server(from), Address::Server(to)).settings = settings;
    }

    /// Drops packets of these classes from now on, and no others.
    pub(crate) fn filter(&mut self, from: NodeId, to: NodeId, classes: &[PacketClass]) {
        self.link(Address::Server(from), Address::Server(to)).forbid(classes);
    }

    /// Delays packets of these classes on one direction of a link.
    pub(crate) fn delay_classes(&mut self, from: NodeId, to: NodeId, classes: &[PacketClass], by: Duration) {
        let link = self.link(Address::Server(from), Address::Server(to));
        (link.delayed, link.delay) = (classes.iter().copied().collect(), by);
    }

    /// Clogs one direction of a link. Its packets stay at their current position, and none is lost.
    pub(crate) fn clog(&mut self, queue: &mut Queue, now: Instant, from: NodeId, to: NodeId) {
        let ends = (Address::Server(from), Address::Server(to));
        if !core::mem::replace(&mut self.link(ends.0, ends.1).clogged, true) {
            self.on_link(ends).into_iter().for_each(|id| self.hold(queue, now, id));
        }
    }

    /// Unclogs one direction of a link, and releases its packets.
    pub(crate) fn unclog(&mut self, queue: &mut Queue, now: Instant, from: NodeId, to: NodeId) {
        let ends = (Address::Server(from), Address::Server(to));
        if core::mem::take(&mut self.link(ends.0, ends.1).clogged) {
            self.on_link(ends).into_iter().for_each(|id| self.release(queue, now, id));
        }
    }

    pub(crate) fn cuts(&self) -> impl Iterator<Item = CutView> {
        self.between_servers().filter(|(_, link)| link.cut).map(|((from, to), _)| CutView { from, to })
    }

    /// Returns the links between servers that are clogged, filtered or not set as `usual`.
    pub(crate) fn unusual(&self, usual: LinkSettings) -> impl Iterator<Item = LinkView> {
        let unusual = move |link: &Link| {
            link.clogged || !link.filtered.is_empty() || !link.delayed.is_empty() || link.settings != usual
        };
        self.between_servers().filter(move |(_, link)| unusual(link)).map(|((from, to), link)| {
            let Link { settings, clogged, filtered, .. } = link;
            LinkView {
                from,
                to,
                clogged: *clogged,
                filtered: filtered.iter().collect(),
                delayed: link.delayed.iter().collect(),
                delay: link.delay,
                settings: *settings,
            }
        })
    }

    fn between_servers(&self) -> impl Iterator<Item = ((NodeId, NodeId), &Link)> {
        let servers = 1..=self.servers as u64;
        let pairs = servers.clone().flat_map(move |from| servers.clone().map(move |to| (NodeId(from), NodeId(to))));
        pairs.map(|(from, to)| ((from, to), &self.links[self.position(Address::Server(from), Address::Server(to))]))
    }

    /// Returns the packets on a link, in the order in which they were sent. Lost packets and late copies are left out.
    fn on_link(&self, ends: (Address, Address)) -> Vec<PacketId> {
        let on_it = |packet: &&Packet| (packet.from, packet.to) == ends && packet.lost.is_none() && !packet.late;
        self.packets().filter(on_it).map(|packet| packet.id).collect()
    }

    fn link(&mut self, from: Address, to: Address) -> &mut Link {
        let position = self.position(from, to);
        &mut self.links[position]
    }

    /// Returns the position of a link in `links`. Both addresses must exist: a command with an unknown address is
    /// refused.
    fn position(&self, from: Address, to: Address) -> usize {
        let ends = self.servers + self.clients;
        let end = |address| match address {
            Address::Server(NodeId(id)) => usize::try_from(id).unwrap_or(0).saturating_sub(1),
            Address::Client(ClientId(id)) => self.servers + usize::try_from(id).unwrap_or(0).saturating_sub(1),
        };
        end(from) * ends + end(to)
    }
}
