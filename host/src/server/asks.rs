//! The calls of this program. Each is repeated until it has an answer, at the current leader. The sessions make sure that a
//! repeated command is applied only once.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, Request as SessionRequest, Sequence, SessionError, SessionId};
use raftarium_core::{Boot, Instant, NodeId, ReadId, ReadMode};

use super::{Input, Origin, Server};
use crate::error::Error;
use crate::machine::StateMachine;
use crate::net::links::Parcel;
use crate::server::applier::{Job, Reader};
use crate::server::request::{Reply, Request};
use crate::state::Applied;
use crate::sys::Locked;

/// The time after which a request is sent again to the same server.
const REPEAT: Duration = Duration::from_millis(500);
/// The pause before a request that could not be answered is sent again.
const PAUSE: Duration = Duration::from_millis(25);
/// The number of commands of this program's session that wait for answers at the same time. Later ones wait in a queue.
const WINDOW: u64 = 1_024;
/// The greatest age of the time that a read gets.
const TIME_MAX: Duration = Duration::from_secs(1);

/// Gets the reply to a request.
type Tell<M> = Box<dyn FnOnce(Result<Reply<<M as StateMachine>::Answer>, Error>) + Send>;
/// Gets the answer to a command.
pub(crate) type Told<M> = Box<dyn FnOnce(Result<<M as StateMachine>::Answer, Error>) + Send>;

/// A command in the session of this program.
pub(crate) struct Command<M: StateMachine> {
    pub(crate) bytes: Bytes,
    /// The time at which the caller stops waiting.
    pub(crate) until: Instant,
    pub(crate) tell: Told<M>,
}

/// A request of this program that has no reply yet.
pub(crate) struct Ask<M: StateMachine> {
    request: Request,
    /// The server that must answer. `None` for the leader.
    server: Option<NodeId>,
    then: Then<M>,
    /// The time at which the caller stops waiting.
    until: Instant,
    /// The server that has the request, and since when.
    sent: Option<(NodeId, Instant)>,
    attempts: u32,
    /// Why the last attempt failed.
    failure: String,
}

pub(crate) enum Then<M: StateMachine> {
    Tell(Tell<M>),
    /// A command in the session of this program.
    Own(Sequence, Bytes, Told<M>),
    /// The session of this program is open.
    OpenOwn,
    /// The time of the cluster is new.
    Tick,
}

impl<M: StateMachine> Ask<M> {
    /// Passes on the result. Returns an input for the server, if there is more to do.
    pub(crate) fn end(self, result: Result<Reply<M::Answer>, Error>) -> Option<Input<M>> {
        match self.then {
            Then::Tell(tell) => tell(result),
            Then::Own(_, command, tell) => {
                let result = result.and_then(applied);
                // The session has expired. No earlier attempt can have succeeded, if there was none.
                if let Err(Error::Session(SessionError::NotOpen { session })) = result
                    && self.attempts <= 1
                {
                    return Some(Input::Repeat(session, Command { bytes: command, until: self.until, tell }));
                }
                tell(result.and_then(|applied| match applied {
                    Applied::Answered(answer) => Ok(answer),
                    Applied::Opened(_) | Applied::Done => Err(Error::Unknown("its answer was dropped".into())),
                }));
            }
            Then::OpenOwn => return Some(Input::Session(result.and_then(applied).ok())),
            Then::Tick => return Some(Input::Ticked),
        }
        None
    }
}

/// Returns the result of an entry.
pub(crate) fn applied<A>(reply: Reply<A>) -> Result<Applied<A>, Error> {
    match reply {
        Reply::Applied(applied) => applied,
        Reply::Refused(why) => Err(Error::Refused(why.into())),
        Reply::Voters(_) | Reply::Hash(_) | Reply::Again(_) => Err(Error::Unknown("the reply is invalid".into())),
    }
}

/// The session of this program.
pub(super) struct Own {
    session: Option<SessionId>,
    is_opening: bool,
    last: Sequence,
    /// The commands without an answer.
    unanswered: BTreeSet<Sequence>,
}

/// A read that has not begun yet, or must begin again.
pub(crate) struct Read<M: StateMachine> {
    pub(crate) reader: Reader<M>,
    pub(crate) until: Instant,
}

pub(crate) struct Asks<M: StateMachine> {
    last: u64,
    all: BTreeMap<u64, Ask<M>>,
    own: Own,
    /// The commands that wait for the session, or for space in it.
    queue: VecDeque<Command<M>>,
    reading: BTreeMap<ReadId, Read<M>>,
    /// The reads that wait for a leader.
    unread: Vec<Read<M>>,
    /// The reads that wait for the time.
    untimed: Vec<Read<M>>,
    ticked_at: Option<Instant>,
    looked_at: Instant,
    leader: Option<NodeId>,
}

/// The number of requests that a server can make between two starts.
const PER_BOOT: u64 = 1 << 40;

impl<M: StateMachine> Asks<M> {
    /// Returns no calls. The numbers of their requests must differ from those before a restart. Otherwise, a late reply could
    /// be taken for the reply to another request.
    pub(super) fn new(boot: Boot) -> Self {
        Self::after(boot.0.wrapping_mul(PER_BOOT))
    }

    const fn after(last: u64) -> Self {
        Self {
            last,
            all: BTreeMap::new(),
            own: Own::new(),
            queue: VecDeque::new(),
            reading: BTreeMap::new(),
            unread: vec![],
            untimed: vec![],
            ticked_at: None,
            looked_at: Instant::ZERO,
            leader: None,
        }
    }
}

impl<M: StateMachine> Asks<M> {
    /// Returns the number of calls without an answer.
    pub(crate) fn len(&self) -> usize {
        let reads = self.reading.len() + self.unread.len() + self.untimed.len();
        self.all.len() + self.queue.len() + reads
    }

    /// Removes a request that has a result.
    pub(super) fn take(&mut self, id: u64) -> Option<Ask<M>> {
        let ask = self.all.remove(&id)?;
        if let Then::Own(sequence, ..) = &ask.then {
            self.own.unanswered.remove(sequence);
        }
        Some(ask)
    }
}

impl<M: StateMachine> Server<M> {
    /// Begins a request. `server` must answer it, or else the leader.
    pub(super) fn ask(&mut self, request: Request, server: Option<NodeId>, until: Instant, then: Then<M>) {
        self.asks.last += 1;
        let id = self.asks.last;
        let failure = "no leader is known".into();
        self.asks.all.insert(id, Ask { request, server, then, until, sent: None, attempts: 0, failure });
        self.try_ask(id);
    }

    fn try_ask(&mut self, id: u64) {
        let now = self.clock.now();
        let (own, leader) = (self.node.id(), self.node.leader());
        let Some(ask) = self.asks.all.get_mut(&id) else { return };
        let Some(server) = ask.server.or(leader) else {
            ask.sent = None;
            return;
        };
        ask.sent = Some((server, now));
        ask.attempts += 1;
        let request = ask.request.clone();
        if server != own {
            ask.failure = format!("{server} has not answered");
            self.links.send_parcel(server, Parcel::Request(id, request));
        } else if let Some(reply) = self.serve(now, request, Origin::Here(id)) {
            self.replied(id, reply);
        }
    }

    /// Handles the reply to a request of this program.
    pub(super) fn replied(&mut self, id: u64, reply: Reply<M::Answer>) {
        if let Reply::Again(why) = reply {
            self.ask_again(id, why);
        } else if let Some(ask) = self.asks.take(id) {
            let next = ask.end(Ok(reply));
            self.go_on(next);
        }
    }

    /// Sends a request again, at the next look.
    pub(super) fn ask_again(&mut self, id: u64, why: String) {
        if let Some(ask) = self.asks.all.get_mut(&id) {
            if matches!(ask.request, Request::ChangeMembers { .. }) {
                self.facts.step.locked().clone_from(&why);
            }
            (ask.sent, ask.failure) = (None, why);
        }
    }

    fn go_on(&mut self, input: Option<Input<M>>) {
        match input {
            Some(Input::Repeat(session, command)) => self.repeat(session, command),
            Some(Input::Session(opened)) => self.opened_own(opened),
            Some(Input::Ticked) => self.ticked(),
            _ => {}
        }
    }

    /// Applies a command in the session of this program.
    pub(super) fn command(&mut self, command: Command<M>) {
        self.asks.queue.push_back(command);
        self.send_queued();
    }

    /// Applies a command that was not applied, because this session has expired.
    pub(super) fn repeat(&mut self, expired: SessionId, command: Command<M>) {
        self.asks.own.session = self.asks.own.session.filter(|session| *session != expired);
        self.command(command);
    }

    fn send_queued(&mut self) {
        let Some(session) = self.asks.own.session else {
            if !self.asks.queue.is_empty() {
                self.open_own();
            }
            return;
        };
        while let Some(sequence) = self.asks.own.next()
            && let Some(Command { bytes: command, until, tell }) = self.asks.queue.pop_front()
        {
            let own = &mut self.asks.own;
            own.last = sequence;
            own.unanswered.insert(sequence);
            let answered_below = own.unanswered.first().copied().unwrap_or(sequence);
            let request = SessionRequest::Command { session, sequence, answered_below, command: command.clone() };
            self.ask(propose(request), None, until, Then::Own(sequence, command, tell));
        }
    }

    fn open_own(&mut self) {
        if !std::mem::replace(&mut self.asks.own.is_opening, true) {
            let until = self.clock.now() + self.patience;
            self.ask(propose(SessionRequest::Open), None, until, Then::OpenOwn);
        }
    }

    pub(super) fn opened_own(&mut self, opened: Option<Applied<M::Answer>>) {
        self.asks.own.is_opening = false;
        if let Some(Applied::Opened(session)) = opened {
            self.asks.own.session = Some(session);
        }
        self.send_queued();
        self.ticked();
    }

    /// Begins a read.
    pub(super) fn read(&mut self, read: Read<M>) {
        let now = self.clock.now();
        let is_old = self.is_time_old() && self.asks.ticked_at.is_none_or(|at| now.since(at) > TIME_MAX);
        if !is_old && self.asks.untimed.is_empty() {
            return self.read_now(read);
        }
        let is_first = self.asks.untimed.is_empty();
        self.asks.untimed.push(read);
        // Any entry brings the time.
        if !is_first {
            return;
        }
        match self.asks.own.session {
            Some(session) => {
                self.ask(propose(SessionRequest::KeepAlive { session }), None, now + self.patience, Then::Tick);
            }
            None => self.open_own(),
        }
    }

    pub(super) fn ticked(&mut self) {
        self.asks.ticked_at = Some(self.clock.now());
        for read in std::mem::take(&mut self.asks.untimed) {
            self.read_now(read);
        }
    }

    fn read_now(&mut self, read: Read<M>) {
        match self.node.read(self.clock.now(), ReadMode::Quorum) {
            Ok(id) => _ = self.asks.reading.insert(id, read),
            Err(_) => self.asks.unread.push(read),
        }
    }

    /// Handles the result of a read: the state machine is up to date, or the leader is gone.
    pub(super) fn may_read(&mut self, id: ReadId, is_confirmed: bool) {
        match self.asks.reading.remove(&id) {
            Some(read) if is_confirmed => self.apply(Job::Read(read.reader)),
            Some(read) => self.asks.unread.push(read),
            None => {}
        }
    }

    /// Returns the time at which the calls need another look.
    pub(super) fn next_look(&self) -> Option<Instant> {
        (self.asks.len() > 0).then(|| self.asks.looked_at + PAUSE)
    }

    /// Repeats the requests that need it, and ends those whose time is over.
    pub(super) fn look_at_asks(&mut self) {
        let (now, leader) = (self.clock.now(), self.node.leader());
        let has_new_leader = leader.is_some() && leader != self.asks.leader;
        if !has_new_leader && now.since(self.asks.looked_at) < PAUSE {
            return;
        }
        if self.is_removed && self.asks.len() > 0 {
            // No leader will ever answer. Another server can.
            return self.end_asks(&Error::Stopped("the cluster has removed it".into()));
        }
        (self.asks.looked_at, self.asks.leader) = (now, leader);
        let is_over = |ask: &Ask<M>| ask.until <= now;
        let over: Vec<_> = self.asks.all.iter().filter(|(_, ask)| is_over(ask)).map(|(id, _)| *id).collect();
        for ask in over.into_iter().filter_map(|id| self.asks.take(id)).collect::<Vec<_>>() {
            let why = Error::Unknown(ask.failure.as_str().into());
            let next = ask.end(Err(why));
            self.go_on(next);
        }
        // The oldest command is the first one whose time is over.
        while self.asks.queue.front().is_some_and(|command| command.until <= now)
            && let Some(command) = self.asks.queue.pop_front()
        {
            (command.tell)(Err(Error::Unknown("no leader is known".into())));
        }
        let own = self.node.id();
        let waits = |ask: &Ask<M>| match ask.sent {
            None => ask.server.or(leader).is_some(),
            Some((server, at)) => {
                leader.is_some_and(|leader| ask.server.unwrap_or(leader) != server)
                    || (server != own && now.since(at) > REPEAT)
            }
        };
        let waiting: Vec<_> = self.asks.all.iter().filter(|(_, ask)| waits(ask)).map(|(id, _)| *id).collect();
        waiting.into_iter().for_each(|id| self.try_ask(id));
        self.send_queued();

        for read in std::mem::take(&mut self.asks.unread) {
            if read.until <= now {
                (read.reader)(Err(Error::Unknown("no leader has confirmed the read".into())));
            } else {
                self.read_now(read);
            }
        }
    }

    /// Ends all calls, because the server stops.
    pub(super) fn end_asks(&mut self, why: &Error) {
        let next = Asks::after(self.asks.last);
        let asks = std::mem::replace(&mut self.asks, next);
        for ask in asks.all.into_values() {
            ask.end(Err(why.clone()));
        }
        for command in asks.queue {
            (command.tell)(Err(why.clone()));
        }
        for read in asks.reading.into_values().chain(asks.unread).chain(asks.untimed) {
            (read.reader)(Err(why.clone()));
        }
    }
}

impl Own {
    const fn new() -> Self {
        Self { session: None, is_opening: false, last: Sequence(0), unanswered: BTreeSet::new() }
    }

    /// Returns the number of the next command, if there is space for it.
    fn next(&self) -> Option<Sequence> {
        let next = Sequence(self.last.0 + 1);
        let first = self.unanswered.first().copied().unwrap_or(next);
        (next.0 - first.0 < WINDOW).then_some(next)
    }
}

/// Returns the request to append this to the log. The leader adds the time.
pub(crate) fn propose(request: SessionRequest) -> Request {
    Request::Propose(Envelope::from(request).encode())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::tests::Pairs;

    #[test]
    fn requests_after_a_restart_have_new_numbers() {
        let [before, after] = [1, 2].map(|boot| Asks::<Pairs>::new(Boot(boot)).last);
        assert!(before + PER_BOOT <= after);
    }
}
