//! Follows a client's write through the trace, until a leader appends it.
//!
//! Records don't name the contents of entries. But each record names its cause, and so a chain leads from the request over
//! its packets to the entry. Where the chain is in doubt, the request gets no entry, and its answer ends the sentence.

use alloc::vec::Vec;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Event, Instant};

use crate::model::address::ClientId;
use crate::model::command::Command;
use crate::model::op::Op;
use crate::model::packet::{PacketId, PacketKind};
use crate::model::request::{Answer, Request, RequestId};
use crate::model::setup::Setup;
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    /// The requests that have neither an entry nor an outcome, oldest first.
    pub(super) waiting: Vec<Waiting>,
    /// The number of the world's requests that the trace has passed.
    passed: usize,
    /// Whether some host handles several inputs at once. Then the cause of an entry is only the last of them.
    batches: bool,
    /// The clients with an open session. For the others that need one, a request begins with another entry.
    in_session: Vec<ClientId>,
    /// The packets that carry a write, or send it to another server.
    packets: Sorted<PacketId, RequestId>,
    /// The latest record of a chain. Its effects follow at once.
    link: Option<Link>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Waiting {
    pub(super) request: RequestId,
    pub(super) began: RecordId,
    pub(super) at: Instant,
    client: ClientId,
}

#[derive(Clone, Copy, Debug)]
struct Link {
    record: RecordId,
    request: RequestId,
}

impl Requests {
    pub(super) fn new(setup: &Setup) -> Self {
        let batches = setup.hosts.iter().any(|host| !host.turn_max.is_zero() || host.blocks_on_writes);
        Self { batches, ..Self::default() }
    }

    /// Reads a record. Returns the request whose entry it appends.
    pub(super) fn read<'w>(&mut self, record: &Record, world: &'w World) -> Option<&'w Request> {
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
                None
            }
            TraceEvent::Node { event: Event::Appended { .. }, .. } => return find(world, caused?),
            _ => None,
        };

        self.link = Some(Link { record: record.id, request: continued? });
        None
    }

    /// Ends the wait of a request. `None` if it has ended before.
    pub(super) fn take(&mut self, request: RequestId) -> Option<Waiting> {
        let place = self.waiting.binary_search_by_key(&request, |waiting| waiting.request).ok()?;
        Some(self.waiting.remove(place))
    }

    fn begin(&mut self, record: &Record, client: ClientId, world: &World) -> Option<RequestId> {
        let is_it = |request: &&Request| request.asked == record.at && request.client == client;
        let request = (self.passed..).map_while(|place| world.requests().get(place)).find(is_it)?.id;

        self.passed = usize::try_from(request.0).ok()? + 1;
        self.waiting.push(Waiting { request, began: record.id, at: record.at, client });
        Some(request)
    }

    /// Returns the request that the client now sends. `None` if it sends several.
    fn open_session(&mut self, client: ClientId) -> Option<RequestId> {
        self.in_session.push(client);

        let mut its = self.waiting.iter().filter(|waiting| waiting.client == client);
        let first = its.next()?;
        its.next().is_none().then_some(first.request)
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

pub(super) const fn is_read(op: &Op) -> bool {
    matches!(op, Op::Get { .. } | Op::Read { .. })
}

pub(super) fn find(world: &World, request: RequestId) -> Option<&Request> {
    world.requests().get(usize::try_from(request.0).ok()?)
}
