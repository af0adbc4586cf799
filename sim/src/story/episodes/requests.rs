//! Follows the clients' requests through the trace, until each client has an answer or gives up.
//!
//! Records don't name the contents of entries. But each record names its cause, and so a chain leads from the request over
//! its packets to the entry. Where the chain is in doubt, the request gets no entry, and its sentences have no meter.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Event, Instant, NodeId};

use super::LINES_KEPT;
use super::ended::EpisodeEnd;
use super::proposal::Proposal;
use super::reach::Reach;
use super::request::Pending;
use super::servers::Servers;
use crate::model::address::ClientId;
use crate::model::command::Command;
use crate::model::op::Op;
use crate::model::packet::{PacketId, PacketKind};
use crate::model::request::{Answer, Request, RequestId};
use crate::model::setup::Setup;
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::timeline::Timeline;
use crate::world::World;

/// This many requests are constant traffic, if each follows the previous one within [`STREAM_GAP`].
const STREAM_MIN: u32 = 3;

/// A visitor who watches each write and reads its result leaves about twice as much simulated time between two writes.
const STREAM_GAP: Duration = Duration::from_millis(80);

#[derive(Clone, Debug)]
pub(super) struct Requests {
    /// The requests whose clients wait, oldest first.
    pub(super) pending: Vec<Pending>,
    /// The first record of the latest request, and its time.
    pub(super) last_began: RecordId,
    last_at: Instant,
    /// The number of requests that have followed each other closely.
    burst: u32,
    /// Whether further requests follow at the current moment, and whether they do so even without answers.
    pub(super) has_more: bool,
    is_unstoppable: bool,
    /// The server that has the latest request, unless its client only passes by in search of the leader.
    pub(super) last_server: Option<NodeId>,
    /// The number of the world's requests that the trace has passed.
    passed: usize,
    /// Whether some host handles several inputs at once. Then the cause of an entry is only the last of them.
    pub(super) batches: bool,
    /// The clients with an open session. For the others that need one, a request begins with another entry.
    in_session: Vec<ClientId>,
    /// The packets that carry a write, or send it to another server.
    packets: Sorted<PacketId, RequestId>,
    /// The latest record of a chain. Its effects follow at once.
    link: Option<Link>,
}

#[derive(Clone, Copy, Debug)]
struct Link {
    record: RecordId,
    request: RequestId,
}

impl Default for Requests {
    fn default() -> Self {
        Self {
            pending: Vec::new(),
            last_began: RecordId(0),
            last_at: Instant::ZERO,
            burst: 0,
            has_more: false,
            is_unstoppable: false,
            last_server: None,
            passed: 0,
            batches: false,
            in_session: Vec::new(),
            packets: Sorted::new(),
            link: None,
        }
    }
}

impl Requests {
    /// Forgets the requests so far, so that none of them gets a sentence.
    pub(super) fn forget(&mut self) {
        self.pending.clear();
        (self.last_began, self.burst, self.last_server) = (RecordId(0), 0, None);
    }

    pub(super) fn new(setup: &Setup) -> Self {
        let batches = setup.hosts.iter().any(|host| !host.turn_max.is_zero() || host.blocks_on_writes);
        Self { batches, ..Self::default() }
    }

    /// Reads a record. Returns the episode that it ends.
    pub(super) fn read(&mut self, record: &Record, servers: &mut Servers, timeline: &Timeline) -> Option<EpisodeEnd> {
        let world = timeline.world();
        let caused = self.follow_chain(record, world).and_then(|request| self.find_mut(request));

        match (&record.what, caused) {
            (TraceEvent::Node { server, event: Event::Appended { last, .. } }, Some(pending)) => {
                servers.set_leader(*server, last.term);
                pending.proposals.push(Proposal::new(*last, *server));
            }
            (TraceEvent::Sent { from, what, .. }, Some(pending))
                if what.kind == (PacketKind::Answer { done: false }) =>
            {
                pending.successor = from.server().and_then(|server| servers.successor(server));
            }
            (TraceEvent::Node { .. }, _) => self.follow_entries(record, servers, timeline),
            (TraceEvent::Answered { request, answer, .. }, _) => {
                return self.end(*request, Some(answer), record, world);
            }
            (TraceEvent::TimedOut { request, .. }, _) => return self.end(*request, None, record, world),
            _ => {}
        }
        None
    }

    /// Asks the current world about the latest requests.
    pub(super) fn assess(&mut self, servers: &Servers, timeline: &Timeline) {
        let world = timeline.world();
        for pending in self.pending.iter_mut().rev().take(LINES_KEPT) {
            if let Some(now) = find(world, pending.request.id) {
                pending.assess(now, servers, timeline);
            }
        }

        let is_burst = self.burst >= STREAM_MIN && world.last_event_at().since(self.last_at) <= STREAM_GAP;
        self.has_more = is_burst || world.clients.have_more_requests();
        self.is_unstoppable = is_burst || world.clients.send_by_clock();

        let last = self.passed.checked_sub(1).and_then(|place| world.requests().get(place));
        self.last_server = last.filter(|it| it.direct || servers.leads(it.server).is_some()).map(|it| it.server);
    }

    /// Whether requests keep coming at the current moment.
    pub(super) fn is_stream(&self, reach: Reach<'_>) -> bool {
        self.has_more && self.holding_up(reach).is_none()
    }

    /// Returns the request behind which all further requests wait, because no client gets an answer.
    pub(super) fn holding_up(&self, reach: Reach<'_>) -> Option<&Pending> {
        let is_held_up = self.has_more && !self.is_unstoppable && self.pending.iter().all(|it| it.is_stuck(reach));
        self.pending.last().filter(|_| is_held_up)
    }

    /// Whether this leader gets requests, and not only some other server.
    pub(super) fn go_to(&self, server: NodeId) -> bool {
        self.last_server.is_none_or(|last| last == server) || self.pending.iter().any(|it| it.request.server == server)
    }

    fn follow_entries(&mut self, record: &Record, servers: &Servers, timeline: &Timeline) {
        for pending in &mut self.pending {
            for proposal in &mut pending.proposals {
                if proposal.read(record, servers, timeline) {
                    (pending.news, pending.at) = (record.id, record.at);
                }
            }
        }
    }

    fn end(
        &mut self,
        request: RequestId,
        answer: Option<&Answer>,
        record: &Record,
        world: &World,
    ) -> Option<EpisodeEnd> {
        let mut pending = match self.pending.binary_search_by_key(&request, |pending| pending.request.id) {
            Ok(place) => self.pending.remove(place),
            // An answer can still arrive after its client has given up.
            Err(_) => Pending::new(find(world, request)?, record.id, record.at),
        };
        pending.proposals.iter_mut().for_each(Proposal::finish);
        Some(EpisodeEnd::Answered { pending: Box::new(pending), answer: answer.cloned() })
    }

    fn find_mut(&mut self, request: RequestId) -> Option<&mut Pending> {
        let place = self.pending.binary_search_by_key(&request, |pending| pending.request.id).ok()?;
        self.pending.get_mut(place)
    }

    /// Returns the request that has caused an entry or a message.
    fn follow_chain(&mut self, record: &Record, world: &World) -> Option<RequestId> {
        let caused = self.link.filter(|link| Some(link.record) == record.cause).map(|link| link.request);
        let continued = match &record.what {
            TraceEvent::Commanded(Command::Request { client, .. }) | TraceEvent::Asked { client, .. } => {
                self.begin(record, *client, world)
            }
            TraceEvent::Retried { request, .. } => Some(*request),
            TraceEvent::SessionOpened { client, .. } => self.open_session(*client),
            TraceEvent::Answered { client, answer: Answer::SessionEnded { .. }, .. } => {
                self.in_session.retain(|other| other != client);
                None
            }
            TraceEvent::Delivered { packet, .. } | TraceEvent::Lost { packet, .. } => self.packets.remove(packet),
            TraceEvent::Sent { packet, what, .. } => {
                let request = find(world, caused?)?;
                if carries_requests(what.kind) && self.gets_an_entry(request) {
                    self.packets.insert(*packet, request.id);
                }
                return caused;
            }
            TraceEvent::Node { event: Event::Appended { .. }, .. } => return caused,
            _ => None,
        };

        self.link = Some(Link { record: record.id, request: continued? });
        None
    }

    fn begin(&mut self, record: &Record, client: ClientId, world: &World) -> Option<RequestId> {
        let is_it = |request: &&Request| request.asked == record.at && request.client == client;
        let request = (self.passed..).map_while(|place| world.requests().get(place)).find(is_it)?;

        self.passed = usize::try_from(request.id.0).ok()? + 1;
        self.pending.push(Pending::new(request, record.id, record.at));

        self.burst = if record.at.since(self.last_at) <= STREAM_GAP { self.burst + 1 } else { 1 };
        (self.last_began, self.last_at) = (record.id, record.at);
        Some(request.id)
    }

    /// Returns the request that the client now sends. `None` if it sends several.
    fn open_session(&mut self, client: ClientId) -> Option<RequestId> {
        self.in_session.push(client);

        let mut its = self.pending.iter().filter(|pending| pending.request.client == client);
        let first = its.next()?;
        its.next().is_none().then_some(first.request.id)
    }

    /// Whether the next entry that the request causes is known to be its write.
    fn gets_an_entry(&self, request: &Request) -> bool {
        let opens_session = request.sequence.is_some() && !self.in_session.contains(&request.client);
        !self.batches && !opens_session && !matches!(request.op, Op::Read { .. })
    }
}

const fn carries_requests(kind: PacketKind) -> bool {
    matches!(kind, PacketKind::Request | PacketKind::ProposalRequest | PacketKind::Answer { done: false })
}

fn find(world: &World, request: RequestId) -> Option<&Request> {
    world.requests().get(usize::try_from(request.0).ok()?)
}
