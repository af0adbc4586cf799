//! Clients: they send requests, retry them if configured to, and record the outcome.

use alloc::collections::VecDeque;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::sessions::{Sequence, SessionId};
use raftarium_core::sorted::SortedSet;
use raftarium_core::{Instant, Node, NodeId, Term};

use crate::checks::Checks;
use crate::checks::linear::{Origin, Span};
use crate::model::address::{Address, ClientId};
use crate::model::command::Pace;
use crate::model::footprint::TEXT;
use crate::model::history::History;
use crate::model::key::KeyOutcome;
use crate::model::log_command::LogCommand;
use crate::model::op::Op;
use crate::model::request::{Answer, Request, RequestId, RequestStatus, Retries};
use crate::model::setup::Setup;
use crate::model::trace::{RecordId, TraceEvent, TraceHash};
use crate::world::backlog::{Backlog, QueueStatus, QueuedRequest};
use crate::world::environment::Environment;
use crate::world::packet::{Ask, PacketContent};
use crate::world::queue::Due;

/// The maximum number of times that a client doubles its timeout. Each retry adds a log entry. If clients retried
/// faster than entries are committed, no request would ever be answered.
const DOUBLINGS_MAX: u32 = 6;

/// All clients of a world.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Clients {
    pub(crate) requests: History<Request>,
    /// The places of each request's call and return. Their times can be equal, but the places tell what came first.
    pub(crate) spans: History<Span>,
    /// The number of calls and returns so far.
    places: u64,
    /// The hash of the trace at the last change of a request, and at the last answer. They identify these events on
    /// all branches, so a picture of the requests knows when it is outdated.
    pub(crate) last_change: TraceHash,
    pub(crate) last_answer: TraceHash,
    /// The state of each client, starting with C1.
    minds: Vec<Mind>,
    backlog: Backlog,
    servers: u32,
    /// How long a client waits before it retries or gives up.
    patience: Duration,
    /// The latest leader, if the clients [follow it](Setup::clients_follow_leader).
    latest: Option<(Term, NodeId)>,
    /// The earlier leaders that have not stepped down yet.
    deposed: SortedSet<NodeId>,
}

/// The state of one client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Mind {
    /// The server that the client believes to be the leader.
    leader: NodeId,
    session: Option<SessionId>,
    /// The sequence number of its last command in a session.
    sequence: Sequence,
    /// The requests without an answer.
    waiting: SortedSet<RequestId>,
    /// The reaction if no answer arrives in time.
    retries: Retries,
    /// The operations that are not sent yet.
    list: Option<List>,
}

/// Operations that a client sends one after the other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct List {
    pub(crate) ops: VecDeque<Op>,
    /// The server to send them to, regardless of its answers. With `None`, the client looks for the leader.
    pub(crate) server: Option<NodeId>,
    pub(crate) pace: Pace,
    /// When the next operation is sent, in an open loop.
    pub(crate) next_at: Option<Instant>,
}

impl Clients {
    pub(crate) fn new(setup: &Setup) -> Self {
        let waiting = SortedSet::new();
        let mind = Mind {
            leader: NodeId(1),
            session: None,
            sequence: Sequence(0),
            waiting,
            retries: setup.retries,
            list: None,
        };
        let minds = (0..setup.clients).map(|_| mind.clone()).collect();
        let (servers, patience) = (setup.servers, setup.request_timeout);
        Self {
            requests: History::default(),
            spans: History::default(),
            places: 0,
            last_change: TraceHash::default(),
            last_answer: TraceHash::default(),
            minds,
            backlog: Backlog::default(),
            servers,
            patience,
            latest: None,
            deposed: SortedSet::new(),
        }
    }

    /// Returns the approximate number of bytes that a copy does not share with the original.
    pub(crate) fn copy_bytes(&self) -> usize {
        // Requests that are not shared have strings of their own.
        let waiting: usize = self.minds.iter().map(|mind| mind.waiting.len()).sum();
        let requests = self.requests.copy_bytes() + self.backlog.copy_bytes();
        2 * requests + self.spans.copy_bytes() + waiting * TEXT + self.minds.len() * (size_of::<Mind>() + TEXT)
    }

    /// Adds a server to the search for the leader.
    pub(crate) const fn add_server(&mut self) {
        self.servers += 1;
    }

    /// Whether `client` is waiting for an answer, or has more operations to send.
    pub(crate) fn is_busy(&self, client: ClientId) -> bool {
        let mind = &self.minds[position(client)];
        !mind.waiting.is_empty() || mind.list.is_some()
    }

    /// Whether a list or the queue still has requests to send.
    pub(crate) fn have_more_requests(&self) -> bool {
        !self.backlog.is_empty() || self.minds.iter().any(|mind| mind.list.is_some())
    }

    /// Whether a list sends its next request without waiting for an answer.
    pub(crate) fn send_by_clock(&self) -> bool {
        self.minds.iter().any(|mind| mind.list.as_ref().is_some_and(|list| list.next_at.is_some()))
    }

    fn ids(&self) -> impl Iterator<Item = ClientId> {
        (1..).map(ClientId).take(self.minds.len())
    }

    /// Adds a request to the backlog, and lets free clients send the requests that wait for them.
    pub(crate) fn enqueue(
        &mut self,
        environment: &mut Environment,
        checks: &mut Checks,
        request: QueuedRequest,
        cause: RecordId,
    ) {
        self.backlog.push(request);
        self.send_queued(environment, checks, cause);
    }

    pub(crate) fn queue_status(&self, at: Instant) -> Option<QueueStatus> {
        self.backlog.status(at)
    }

    /// Lets each free client send the oldest queued request that it may send.
    fn send_queued(&mut self, environment: &mut Environment, checks: &mut Checks, cause: RecordId) {
        if self.backlog.is_empty() {
            return;
        }

        let free: Vec<_> = self.ids().filter(|&client| !self.is_busy(client)).collect();
        for client in free {
            let request = self.next_id();
            let Some(QueuedRequest { server, op, .. }) = self.backlog.take(client, request) else { continue };

            let asked = environment.record(Some(cause), TraceEvent::Asked { client, request, op: op.clone() });
            self.ask(environment, checks, client, server, op, asked);
        }
    }

    /// Starts to send the operations of `list`.
    pub(crate) fn ask_all(
        &mut self,
        environment: &mut Environment,
        checks: &mut Checks,
        client: ClientId,
        list: List,
        cause: RecordId,
    ) {
        self.minds[position(client)].list = Some(list);
        self.ask_next(environment, checks, client, Some(cause));
    }

    /// Sends the next operation in the client's list.
    pub(crate) fn ask_next(
        &mut self,
        environment: &mut Environment,
        checks: &mut Checks,
        client: ClientId,
        cause: Option<RecordId>,
    ) {
        let asked = &mut self.minds[position(client)].list;
        let Some(list) = asked else { return };
        let (server, pace) = (list.server, list.pace);
        let next = list.ops.pop_front();
        if list.ops.is_empty() {
            *asked = None;
        } else if let Pace::Every(time) = pace {
            let at = environment.now + time;
            list.next_at = Some(at);
            environment.queue.push(at, Due::NextRequest(client));
        }
        let Some(op) = next else { return };
        let cause = environment.record(cause, TraceEvent::Asked { client, request: self.next_id(), op: op.clone() });
        self.ask(environment, checks, client, server, op, cause);
    }

    /// Sends the next request of an open loop, unless the client has given up in the meantime.
    pub(crate) fn next_is_due(&mut self, environment: &mut Environment, checks: &mut Checks, client: ClientId) {
        let list = self.minds[position(client)].list.as_ref();
        if list.is_some_and(|list| list.next_at == Some(environment.now)) {
            self.ask_next(environment, checks, client, None);
        }
    }

    /// Marks a request as finished. The client then sends the next request of its closed loop, or of the backlog.
    fn done(
        &mut self,
        environment: &mut Environment,
        checks: &mut Checks,
        (client, id): (ClientId, RequestId),
        cause: RecordId,
    ) {
        self.last_change = environment.recorder.hash;
        let mind = &mut self.minds[position(client)];
        let waited = mind.waiting.remove(&id);
        if waited && mind.list.as_ref().is_some_and(|list| list.pace == Pace::Answered) {
            self.ask_next(environment, checks, client, Some(cause));
        }
        self.send_queued(environment, checks, cause);
    }

    fn next_id(&self) -> RequestId {
        RequestId(u32::try_from(self.requests.len()).unwrap_or(u32::MAX))
    }

    /// Returns how `client` reacts if no answer arrives in time.
    pub(crate) fn retries(&self, client: ClientId) -> Retries {
        self.minds[position(client)].retries
    }

    pub(crate) fn set_retries(&mut self, client: ClientId, retries: Retries) {
        self.minds[position(client)].retries = retries;
    }

    /// Creates a request and sends it.
    pub(crate) fn ask(
        &mut self,
        environment: &mut Environment,
        checks: &mut Checks,
        client: ClientId,
        server: Option<NodeId>,
        op: Op,
        cause: RecordId,
    ) {
        let id = self.next_id();
        let asked = environment.now;

        // The check of linearizability needs the start of each request.
        checks.asked(id, &op);
        self.places += 1;
        self.spans.push(Span { called: self.places, ended: None });

        // In a session, each write gets the next number, by which the servers recognize a retry (§8).
        let mind = &mut self.minds[position(client)];
        let numbered = mind.retries == Retries::Session && !matches!(op, Op::Read { .. });
        if numbered {
            mind.sequence.0 += 1;
        }

        // Without a given server, the client asks the server that it believes to be the leader.
        self.requests.push(Request {
            id,
            client,
            op,
            server: server.unwrap_or(mind.leader),
            direct: server.is_some(),
            session: None,
            sequence: numbered.then_some(mind.sequence),
            tries: 0,
            retries: 0,
            in_doubt: false,
            asked,
            status: RequestStatus::Waiting,
        });
        mind.waiting.insert(id);

        // The packet or its answer may get lost, so the timeout starts now.
        environment.queue.push(asked + self.patience, Due::PatienceEnds(id));
        self.send(environment, id, cause);
    }

    /// Handles the timeout of a request: the client gives up or retries.
    pub(crate) fn patience_ends(&mut self, environment: &mut Environment, checks: &mut Checks, id: RequestId) {
        let (at, servers, patience) = (environment.now, self.servers, self.patience);
        // Most requests are long answered. Access for changes would copy them, because checkpoints share them.
        let waiting = self.requests.get(id.0 as usize).filter(|request| request.status == RequestStatus::Waiting);
        let Some(client) = waiting.map(|request| request.client) else { return };
        let retries = self.retries(client);
        let Some(request) = self.request(id) else { return };
        match retries {
            Retries::Never => {
                request.status = RequestStatus::Unknown { at };
                checks.answered(id, None, &KeyOutcome::Unknown, None);
                let cause = environment.record(None, TraceEvent::TimedOut { client, request: id });
                self.done(environment, checks, (client, id), cause);
            }
            Retries::Plain | Retries::Session => {
                request.in_doubt = true;
                if !request.direct {
                    request.server = next(request.server, servers);
                }
                let server = request.server;
                request.retries += 1;
                let patience = patience.saturating_mul(1 << request.retries.min(DOUBLINGS_MAX));
                let cause = environment.record(None, TraceEvent::Retried { client, request: id, server });
                environment.queue.push(at + patience, Due::PatienceEnds(id));
                self.send(environment, id, cause);
            }
        }
    }

    /// Notes whether a server has become the leader, or has stepped down.
    pub(crate) fn look_at(&mut self, environment: &mut Environment, node: &Node) {
        let own = (node.hard_state().term, node.id());
        if node.is_leader() && Some(own) <= self.latest {
            return;
        }
        self.deposed.remove(&node.id());
        if node.is_leader()
            && let Some((_, old)) = self.latest.replace(own).filter(|(_, old)| *old != node.id())
        {
            self.deposed.insert(old);
            // An old leader that hears of the new one answers by itself.
            environment.queue.push(environment.now + node.config().settings().election_timeout_max, Due::Deposed(old));
        }
    }

    /// Ends the wait of all requests to a deposed leader, like a timeout.
    pub(crate) fn leave(&mut self, environment: &mut Environment, checks: &mut Checks, server: NodeId) {
        if self.latest.is_some_and(|(_, leader)| leader == server) {
            return;
        }
        let waiting: Vec<RequestId> = self.minds.iter().flat_map(|mind| mind.waiting.iter().copied()).collect();
        for id in waiting {
            if self.request(id).is_some_and(|request| request.server == server && !request.direct) {
                self.patience_ends(environment, checks, id);
            }
        }
    }

    /// Makes a client stop waiting for all answers, and drops its remaining operations.
    pub(crate) fn give_up(
        &mut self,
        environment: &mut Environment,
        checks: &mut Checks,
        client: ClientId,
        cause: RecordId,
    ) {
        let at = environment.now;
        let mind = &mut self.minds[position(client)];
        mind.list = None;
        for id in core::mem::take(&mut mind.waiting) {
            self.request(id).into_iter().for_each(|request| request.status = RequestStatus::Unknown { at });
            checks.answered(id, None, &KeyOutcome::Unknown, None);
            environment.record(Some(cause), TraceEvent::TimedOut { client, request: id });
            self.last_change = environment.recorder.hash;
        }

        // The client takes no queued request, because callers make it give up in order to give it other work.
        let busy: Vec<_> = self.ids().filter(|&other| self.is_busy(other)).collect();
        self.backlog.drop_stranded(&busy, at);
    }

    /// Handles an answer that arrives at a client.
    pub(crate) fn answered(
        &mut self,
        environment: &mut Environment,
        checks: &mut Checks,
        (id, attempt): (RequestId, u32),
        answer: Answer,
        cause: RecordId,
    ) {
        let servers = self.servers;
        let Some(client) = self.request(id).map(|request| request.client) else { return };
        let again = self.retries(client) != Retries::Never;
        let Some(request) = self.request(id) else { return };
        let stays = request.direct || request.status != RequestStatus::Waiting;
        let late = attempt != request.tries;
        let elsewhere = match &answer {
            Answer::Opened { session, .. } => return self.opened(environment, id, *session, cause),
            // A refusal of an earlier attempt says nothing about the last one, which may still succeed. If the client
            // retried after every refusal, duplicated messages would multiply.
            Answer::NotLeader { .. }
            | Answer::Busy { .. }
            | Answer::Down { .. }
            | Answer::ReadFailed { .. }
            | Answer::Superseded { .. }
                if late =>
            {
                return;
            }
            Answer::NotLeader { server, leader } => Some(leader.unwrap_or(next(*server, servers))),
            Answer::Down { server } | Answer::ReadFailed { server, .. } => Some(next(*server, servers)),
            // The client retries after its timeout.
            Answer::Busy { .. } if again && !stays => return,
            Answer::Superseded { .. } if again => Some(request.server),
            _ => None,
        };
        match elsewhere {
            // This attempt had no effect, so sending the request to another server cannot apply it twice.
            Some(server) if !stays => {
                request.server = server;
                let client = request.client;
                self.send(environment, id, cause);
                self.minds[position(client)].leader = server;
            }
            Some(_) | None => self.learnt(environment, checks, id, answer, cause),
        }
    }

    /// Records the outcome of a request. Only the first answer counts.
    fn learnt(
        &mut self,
        environment: &mut Environment,
        checks: &mut Checks,
        id: RequestId,
        answer: Answer,
        cause: RecordId,
    ) {
        let at = environment.now;
        let Some(request) = self.request(id) else { return };
        if matches!(request.status, RequestStatus::Answered { .. }) {
            return;
        }
        request.status = RequestStatus::Answered { at, answer: answer.clone() };
        let (client, server, asked_in) = (request.client, request.server, request.session);
        let sure = !request.in_doubt && !environment.network.was_doubled(id);
        let (outcome, origin) = match &answer {
            Answer::Committed { entry, result } => {
                (KeyOutcome::Returned(result.clone()), Some(Origin::Entry(entry.index)))
            }
            Answer::Read { result, .. } => (KeyOutcome::Returned(result.clone()), None),
            Answer::Opened { .. } | Answer::SessionEnded { .. } => (KeyOutcome::Unknown, None),
            // Another copy of the request may have been applied.
            Answer::NotLeader { .. } | Answer::Busy { .. } | Answer::Down { .. } | Answer::Superseded { .. }
                if !sure =>
            {
                (KeyOutcome::Unknown, None)
            }
            _ => (KeyOutcome::Never, None),
        };
        checks.answered(id, Some(server), &outcome, origin);
        if let Some(span) = self.spans.get_mut(id.0 as usize).filter(|_| outcome != KeyOutcome::Unknown) {
            self.places += 1;
            span.ended = Some(self.places);
        }
        let mind = &mut self.minds[position(client)];
        // The client may already have a new session when the answer to a request of the old one arrives.
        if matches!(answer, Answer::SessionEnded { .. }) && mind.session == asked_in {
            mind.session = None;
        }
        if matches!(answer, Answer::Committed { .. }) {
            mind.leader = server;
        }
        let cause = environment.record(Some(cause), TraceEvent::Answered { client, request: id, answer });
        self.last_answer = environment.recorder.hash;
        self.done(environment, checks, (client, id), cause);
    }

    /// Records a client's new session, and sends its waiting requests.
    fn opened(&mut self, environment: &mut Environment, id: RequestId, session: SessionId, cause: RecordId) {
        let Some(request) = self.request(id) else { return };
        let (client, server) = (request.client, request.server);
        let mind = &mut self.minds[position(client)];
        if mind.session.is_some() {
            return;
        }
        mind.session = Some(session);
        mind.leader = server;
        let waiting: Vec<RequestId> = mind.waiting.iter().copied().collect();
        let cause = environment.record(Some(cause), TraceEvent::SessionOpened { client, session });
        for id in waiting {
            self.send(environment, id, cause);
        }
    }

    fn send(&mut self, environment: &mut Environment, id: RequestId, cause: RecordId) {
        let Some((client, own)) = self.request(id).map(|request| (request.client, request.sequence)) else { return };
        let mind = &self.minds[position(client)];
        let session = mind.session;
        let sequence = |id: &RequestId| self.requests.get(usize::try_from(id.0).ok()?)?.sequence;
        // Sequence numbers rise with the requests, so the first one is the lowest.
        let answered_below = own.and_then(|_| mind.waiting.iter().find_map(sequence));
        let Some(request) = usize::try_from(id.0).ok().and_then(|place| self.requests.get_mut(place)) else { return };
        if !request.direct
            && self.deposed.contains(&request.server)
            && let Some((_, leader)) = self.latest
        {
            request.server = leader;
        }
        request.tries += 1;
        let ask = match (&request.op, request.sequence) {
            (Op::Read { key, by }, _) => Ask::Read { key: key.clone(), by: *by },
            (op, None) => Ask::LogCommand(LogCommand::Plain(op.clone())),
            (op, Some(sequence)) => {
                // A request stays in its first session. In another one, it could be applied a second time.
                request.session = request.session.or(session);
                let below = answered_below.map_or(sequence, |below| below.min(sequence));
                Ask::LogCommand(
                    request
                        .session
                        .map_or_else(LogCommand::open, |session| LogCommand::once(session, sequence, below, op)),
                )
            }
        };
        let content = PacketContent::Request { request: id, attempt: request.tries, ask };
        environment.send(Address::Client(client), Address::Server(request.server), content, cause);
        self.last_change = environment.recorder.hash;
    }

    fn request(&mut self, id: RequestId) -> Option<&mut Request> {
        self.requests.get_mut(usize::try_from(id.0).ok()?)
    }
}

/// Returns the server after `server`, and S1 after the last one.
const fn next(server: NodeId, servers: u32) -> NodeId {
    NodeId(server.0 % servers as u64 + 1)
}

/// Returns the index of a client in a list that starts with C1. Commands with an unknown client are refused earlier.
fn position(client: ClientId) -> usize {
    usize::try_from(client.0).unwrap_or(0).saturating_sub(1)
}
