//! The calls of this program. Each is repeated until it has an answer, at the current leader. The sessions make sure that a
//! repeated command is applied only once.
//!
//! A follower passes a call to the leader itself, instead of using `Node::forward`, because the
//! leader must write its time into each command. If the follower can't decode the leader's answer,
//! as can happen during an upgrade, it takes the answer from its own state machine.

use std::any::Any;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, Request as SessionRequest, Sequence, SessionError, SessionId};
use raftarium_core::{Boot, Entry, Instant, NodeId, ReadId, ReadMode};

use super::applier::Job;
use super::awaiting_apply::{Ticket, Waiting};
use super::{Input, Origin, Server};
use crate::error::Error;
use crate::machine::At;
use crate::net::request::{Parcel, Reply, Request};
use crate::phrases::AWAITS_SWITCH;
use crate::state::any::AnyAnswer;
use crate::state::{Applied, control};
use crate::sys::Locked;

/// The times after which a request is sent again to the same server. The last one repeats.
const REPEAT: [Duration; 3] = [Duration::from_millis(500), Duration::from_secs(1), Duration::from_secs(2)];
/// The pause before a request that could not be answered is sent again.
const PAUSE: Duration = Duration::from_millis(25);
/// The number of commands of this program's session that wait for answers at the same time. Later ones wait in a queue.
const WINDOW: u64 = 1_024;
/// The greatest age of the time that a read gets.
const TIME_MAX: Duration = Duration::from_secs(1);

/// Gets the reply to a request.
type ReplyCallback = Box<dyn FnOnce(Result<Reply, Error>) + Send>;
/// Gets the answer to a command.
pub(crate) type AnswerCallback = Box<dyn FnOnce(Result<AnyAnswer, Error>) + Send>;

/// Reads the state machine, or learns why it cannot.
pub(crate) type Reader = Box<dyn FnOnce(Result<(&dyn Any, At), Error>) + Send>;

/// A call of this program that has not begun.
pub(crate) enum NewCall {
    Command(Command),
    /// A request for this server, or else for the leader, until this time.
    Request(Request, Option<NodeId>, Instant, ReplyCallback),
}

impl NewCall {
    const fn until(&self) -> Instant {
        match self {
            Self::Command(Command { until, .. }) | Self::Request(_, _, until, _) => *until,
        }
    }

    fn fail(self, why: Error) {
        match self {
            Self::Command(command) => (command.callback)(Err(why)),
            Self::Request(.., callback) => callback(Err(why)),
        }
    }
}

/// A command in the session of this program.
pub(crate) struct Command {
    pub(crate) bytes: Bytes,
    /// The time at which the caller stops waiting.
    pub(crate) until: Instant,
    pub(crate) callback: AnswerCallback,
}

/// A request of this program that has no reply yet.
pub(crate) struct PendingCall {
    request: Request,
    /// The server that must answer. `None` for the leader.
    server: Option<NodeId>,
    on_reply: OnReply,
    /// The time at which the caller stops waiting.
    pub(super) until: Instant,
    /// The server that has the request, and since when.
    sent: Option<(NodeId, Instant)>,
    attempts: u32,
    /// The number of attempts at that server without a reply.
    repeats: usize,
    /// Why the last attempt failed. It is empty while another server has the request.
    failure: Cow<'static, str>,
}

pub(super) enum OnReply {
    Callback(ReplyCallback),
    /// A command in the session of this program.
    Own(Sequence, Bytes, AnswerCallback),
    /// The session of this program is open.
    OpenOwn,
    /// The time of the cluster is new.
    Tick,
}

impl PendingCall {
    /// Passes on the result. Returns an input for the server, if there is more to do.
    pub(crate) fn end(self, result: Result<Reply, Error>) -> Option<Input> {
        match self.on_reply {
            OnReply::Callback(callback) => callback(result),
            OnReply::Own(_, command, callback) => {
                let result = result.and_then(applied);
                // The session has expired, or a command has lowered its limit. No earlier attempt can have succeeded, if there
                // was none.
                let again = |callback| Command { bytes: command, until: self.until, callback };
                let result = match result {
                    Err(Error::Session(SessionError::NotOpen { session })) if self.attempts <= 1 => {
                        return Some(Input::Repeat(Some(session), again(callback)));
                    }
                    Err(Error::Session(SessionError::TooManyUnanswered { .. })) if self.attempts <= 1 => {
                        return Some(Input::Repeat(None, again(callback)));
                    }
                    Err(Error::Session(full @ SessionError::TooManyUnanswered { .. })) => {
                        Err(Error::Unknown(full.to_string().into()))
                    }
                    result => result,
                };
                callback(result.and_then(|applied| match applied {
                    Applied::Answered(answer) => Ok(answer),
                    Applied::Opened(_) | Applied::Done => Err(Error::Unknown("its answer was dropped".into())),
                }));
            }
            OnReply::OpenOwn => return Some(Input::Session(result.and_then(applied).ok())),
            OnReply::Tick => return Some(Input::Ticked),
        }
        None
    }
}

/// Returns the result of an entry.
pub(crate) fn applied(reply: Reply) -> Result<Applied, Error> {
    match reply {
        Reply::Applied(applied) => applied,
        Reply::Refused(why) => Err(Error::Refused(why.into())),
        Reply::Voters(_)
        | Reply::Hash(_)
        | Reply::Unused5
        | Reply::Unused6
        | Reply::Unused8
        | Reply::OrderedDigest(..)
        | Reply::Again(_)
        | Reply::Unreadable(_) => Err(Error::Unknown("the reply is invalid".into())),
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
pub(crate) struct Read {
    pub(crate) reader: Reader,
    pub(crate) until: Instant,
}

pub(crate) struct PendingCalls {
    last: u64,
    /// A map moves its values at each removal, so they are in boxes.
    all: BTreeMap<u64, Box<PendingCall>>,
    /// The requests that go out together, before the server waits.
    pub(super) outgoing: Vec<(NodeId, Parcel)>,
    own: Own,
    /// The commands that wait for the session, or for space in it.
    queue: VecDeque<Command>,
    /// The commands whose answers must come from this server's own state machine, with the numbers of their requests.
    answered_here: BTreeSet<(SessionId, Sequence, u64)>,
    /// The calls that wait for a version.
    early: Vec<(NewCall, u32)>,
    reading: BTreeMap<ReadId, Read>,
    /// The confirmed reads that go to the state machine together, before the server waits.
    confirmed: Vec<Ticket>,
    /// The reads that wait for a leader.
    unread: Vec<Read>,
    /// The reads that wait for the time.
    untimed: Vec<Read>,
    ticked_at: Option<Instant>,
    retried_at: Instant,
    leader: Option<NodeId>,
}

/// The range of request numbers for each start of a server. The first number is in its lower half.
const PER_BOOT: u64 = 1 << 40;

impl PendingCalls {
    /// Returns no calls. The numbers of their requests must differ from those before a restart. Otherwise, a late reply could
    /// be taken for the reply to another request.
    ///
    /// An older copy of a folder repeats a `boot`, and the leader would answer new commands with the replies that it has kept for
    /// old ones. The first number is therefore also `random`.
    pub(super) fn new(boot: Boot, random: u64) -> Self {
        Self::after(boot.0.wrapping_mul(PER_BOOT) + random % (PER_BOOT / 2))
    }

    const fn after(last: u64) -> Self {
        Self {
            last,
            all: BTreeMap::new(),
            outgoing: vec![],
            own: Own::new(),
            queue: VecDeque::new(),
            answered_here: BTreeSet::new(),
            early: vec![],
            reading: BTreeMap::new(),
            confirmed: vec![],
            unread: vec![],
            untimed: vec![],
            ticked_at: None,
            retried_at: Instant::ZERO,
            leader: None,
        }
    }

    /// Returns the number for a new request.
    pub(super) const fn next_number(&mut self) -> u64 {
        self.last += 1;
        self.last
    }

    /// Returns the request that takes its answer from this entry, because the leader's answer was unreadable.
    pub(super) fn answered_by(&mut self, entry: &Entry) -> Option<u64> {
        if self.answered_here.is_empty() {
            return None;
        }
        let (session, sequence) = numbers(control::envelope(entry)?)?;
        let waiting = *self.answered_here.range((session, sequence, 0)..=(session, sequence, u64::MAX)).next()?;
        self.answered_here.take(&waiting).map(|(.., id)| id)
    }

    /// Removes a request that has a result.
    pub(super) fn take(&mut self, id: u64) -> Option<Box<PendingCall>> {
        let call = self.all.remove(&id)?;
        if let OnReply::Own(sequence, ..) = &call.on_reply {
            self.own.unanswered.remove(sequence);
        }
        Some(call)
    }
}

impl Server {
    /// Returns the number of calls without an answer.
    pub(super) fn waiting(&self) -> usize {
        let PendingCalls { all, queue, early, reading, unread, untimed, .. } = &self.calls;
        all.len() + queue.len() + early.len() + reading.len() + unread.len() + untimed.len() + self.awaiting_apply.len()
    }

    /// Begins a call, as soon as the version that it needs is in force.
    pub(super) fn begin_call(&mut self, call: NewCall, needs: u32) {
        match call {
            call if self.has_conflict => call.fail(Error::Stopped(self.shared.condition().to_string().into())),
            call if needs > self.shared.version() => self.calls.early.push((call, needs)),
            NewCall::Command(command) => self.command(command),
            NewCall::Request(request, server, until, callback) => {
                self.begin_request(request, server, until, OnReply::Callback(callback))
            }
        }
    }

    /// Begins a request. `server` must answer it, or else the leader.
    fn begin_request(&mut self, request: Request, server: Option<NodeId>, until: Instant, on_reply: OnReply) {
        let id = self.calls.next_number();
        let failure = "no leader is known".into();
        self.calls.all.insert(
            id,
            Box::new(PendingCall { request, server, on_reply, until, sent: None, attempts: 0, repeats: 0, failure }),
        );
        self.attempt(id);
    }

    fn attempt(&mut self, id: u64) {
        let now = self.clock.now();
        let (own, leader) = (self.node.id(), self.node.leader());
        let Some(call) = self.calls.all.get_mut(&id) else { return };
        let Some(server) = call.server.or(leader) else {
            if let Some((server, _)) = call.sent.take().filter(|_| call.failure.is_empty()) {
                call.failure = format!("{server} has not answered").into();
            }
            return;
        };
        call.repeats = if call.sent.is_some_and(|(last, _)| last == server) { call.repeats + 1 } else { 0 };
        call.sent = Some((server, now));
        call.attempts += 1;
        let request = call.request.clone();
        if server != own {
            call.failure = "".into();
            return self.calls.outgoing.push((server, Parcel::Request(id, request)));
        }
        call.failure = "this server has taken the request, but a majority or its state machine is not done".into();
        if let Some(reply) = self.serve(now, request, Origin::Here(id)) {
            self.replied(id, reply);
        }
    }

    /// Handles the reply to a request of this program.
    pub(super) fn replied(&mut self, id: u64, reply: Reply) {
        if let Some(vetted) = self.vetting.remove(&id) {
            return self.vetted(vetted, reply);
        }

        // Another leader may have taken the command that this one refuses.
        let is_repeated = |call: &PendingCall| call.attempts > 1 && matches!(call.request, Request::Propose(_));
        match reply {
            Reply::Again(why) => self.retry(id, why),
            Reply::Unreadable(why) => self.answer_here(id, why),
            Reply::Refused(why) if self.calls.all.get(&id).is_some_and(|call| is_repeated(call)) => self.retry(id, why),
            reply => {
                let next = self.calls.take(id).and_then(|call| call.end(Ok(reply)));
                self.go_on(next);
            }
        }
    }

    /// Takes the answer to a command from this server's own state machine. That may have passed the entry already, so the command
    /// enters the log a second time, and its session repeats the answer.
    fn answer_here(&mut self, id: u64, why: String) {
        let Some(Request::Propose(envelope)) = self.calls.all.get(&id).map(|call| &call.request) else {
            return self.retry(id, why);
        };
        let Some((session, sequence)) = Envelope::decode(envelope.clone()).ok().and_then(numbers) else {
            return self.retry(id, why);
        };
        if self.calls.answered_here.contains(&(session, sequence, id)) {
            return;
        }

        // Under the old number, the leader would only repeat its reply.
        let new = self.calls.next_number();
        if let Some(call) = self.calls.all.remove(&id) {
            self.calls.all.insert(new, call);
            self.calls.answered_here.insert((session, sequence, new));
            self.attempt(new);
        }
    }

    /// Sends a request again, at the next retry deadline.
    pub(super) fn retry(&mut self, id: u64, why: String) {
        if let Some(call) = self.calls.all.get_mut(&id) {
            if matches!(call.request, Request::ChangeMembers { .. } | Request::AddLearner(..)) {
                self.shared.step.locked().clone_from(&why);
            }
            (call.sent, call.failure) = (None, why.into());
        }
    }

    fn go_on(&mut self, input: Option<Input>) {
        match input {
            Some(Input::Repeat(session, command)) => self.repeat(session, command),
            Some(Input::Session(opened)) => self.opened_own(opened),
            Some(Input::Ticked) => self.ticked(),
            _ => {}
        }
    }

    /// Applies a command in the session of this program.
    fn command(&mut self, command: Command) {
        self.calls.queue.push_back(command);
        self.send_queued();
    }

    /// Applies a command that was not applied, because its session was full, or has expired.
    pub(super) fn repeat(&mut self, expired: Option<SessionId>, command: Command) {
        self.calls.own.session = self.calls.own.session.filter(|session| Some(*session) != expired);
        self.command(command);
    }

    pub(super) fn send_queued(&mut self) {
        let Some(session) = self.calls.own.session else {
            if !self.calls.queue.is_empty() {
                self.open_own();
            }
            return;
        };
        while let Some(sequence) = self.calls.own.next(self.shared.answers_max())
            && let Some(Command { bytes: command, until, callback }) = self.calls.queue.pop_front()
        {
            let own = &mut self.calls.own;
            own.last = sequence;
            own.unanswered.insert(sequence);
            let answered_below = own.unanswered.first().copied().unwrap_or(sequence);
            let request = SessionRequest::Command { session, sequence, answered_below, command: command.clone() };
            self.begin_request(propose(request), None, until, OnReply::Own(sequence, command, callback));
        }
    }

    fn open_own(&mut self) {
        if !std::mem::replace(&mut self.calls.own.is_opening, true) {
            let until = self.clock.now() + self.call_timeout;
            self.begin_request(propose(SessionRequest::Open), None, until, OnReply::OpenOwn);
        }
    }

    pub(super) fn opened_own(&mut self, opened: Option<Applied>) {
        self.calls.own.is_opening = false;
        if let Some(Applied::Opened(session)) = opened {
            self.calls.own.session = Some(session);
        } else if let Some(why) = self.shared.failure() {
            // A halted leader fails each attempt at once, so further attempts would only fill its log.
            self.calls.queue.drain(..).for_each(|command| (command.callback)(Err(Error::Unknown(why.as_str().into()))));
        }
        self.send_queued();
        self.ticked();
    }

    /// Begins a read.
    pub(super) fn read(&mut self, read: Read) {
        let now = self.clock.now();
        if self.shared.failure().is_some() {
            return self.read_now(read);
        }
        // The time of the cluster can also be ahead of this clock.
        let (time, wall) = (self.shared.time(), self.shared.wall.locked().now());
        let is_old = (self.shared.has_expired(wall) || time.since(wall) > TIME_MAX)
            && self.calls.ticked_at.is_none_or(|at| now.since(at) > TIME_MAX);
        if !is_old && self.calls.untimed.is_empty() {
            return self.read_now(read);
        }
        self.calls.untimed.push(read);
        // Any entry brings the time.
        if self.calls.untimed.len() > 1 {
            return;
        }
        match self.calls.own.session {
            Some(session) => {
                self.begin_request(
                    propose(SessionRequest::KeepAlive { session }),
                    None,
                    now + self.call_timeout,
                    OnReply::Tick,
                );
            }
            None => self.open_own(),
        }
    }

    pub(super) fn ticked(&mut self) {
        self.calls.ticked_at = Some(self.clock.now());
        for read in std::mem::take(&mut self.calls.untimed) {
            self.read_now(read);
        }
    }

    /// Begins a read that needs no new time.
    pub(super) fn read_now(&mut self, read: Read) {
        if let Some(why) = self.shared.failure() {
            return (read.reader)(Err(Error::Stopped(why.into())));
        }
        match self.node.read(self.clock.now(), ReadMode::Quorum) {
            Ok(id) => _ = self.calls.reading.insert(id, read),
            Err(_) => self.calls.unread.push(read),
        }
    }

    /// Handles the result of a read: the state machine is up to date, or the leader is gone.
    pub(super) fn may_read(&mut self, id: ReadId, is_confirmed: bool) {
        match self.calls.reading.remove(&id) {
            Some(read) if is_confirmed => self.calls.confirmed.push(self.awaiting_apply.put(Waiting::Read(read))),
            Some(read) => self.calls.unread.push(read),
            None => {}
        }
    }

    /// Passes the confirmed reads to the state machine. A single job wakes its thread only once.
    pub(super) fn run_confirmed_reads(&mut self) {
        let tickets = std::mem::take(&mut self.calls.confirmed);
        if !tickets.is_empty() {
            self.apply(Job::Read(tickets));
        }
    }

    pub(super) fn read_here(&self, read: Read) {
        self.apply(Job::Read(vec![self.awaiting_apply.put(Waiting::Read(read))]));
    }

    /// Returns the next retry deadline.
    pub(super) fn next_retry(&self) -> Option<Instant> {
        (self.waiting() > 0).then(|| self.calls.retried_at + PAUSE)
    }

    /// Repeats the requests that need it, and ends those whose time is over.
    pub(super) fn retry_calls(&mut self) {
        let (now, leader) = (self.clock.now(), self.node.leader());
        let has_new_leader = leader.is_some() && leader != self.calls.leader;
        if !has_new_leader && now.since(self.calls.retried_at) < PAUSE {
            return;
        }
        (self.calls.retried_at, self.calls.leader) = (now, leader);
        self.end_late(now);
        if self.is_removed {
            // No leader will ever answer. Another server can.
            return self.end_calls(&Error::Stopped("the cluster has removed it".into()));
        }
        // A repetition would only wait behind the first copy, and delay all later requests.
        if let Some(congested) = leader.filter(|leader| self.links.is_congested(*leader)) {
            let sent = self.calls.all.values_mut().filter_map(|call| call.sent.as_mut());
            sent.filter(|(server, _)| *server == congested).for_each(|(_, at)| *at = now);
        }

        let own = self.node.id();
        let waits = |call: &PendingCall| match call.sent {
            None => call.server.or(leader).is_some(),
            Some((server, at)) => {
                leader.is_some_and(|leader| call.server.unwrap_or(leader) != server)
                    || (server != own && now.since(at) > REPEAT[call.repeats.min(REPEAT.len() - 1)])
            }
        };
        let waiting: Vec<_> = self.calls.all.iter().filter(|(_, call)| waits(call)).map(|(id, _)| *id).collect();
        waiting.into_iter().for_each(|id| self.attempt(id));
        std::mem::take(&mut self.calls.unread).into_iter().for_each(|read| self.read_now(read));
        std::mem::take(&mut self.calls.early).into_iter().for_each(|(call, needs)| self.begin_call(call, needs));
    }

    /// Ends the calls whose time is over, wherever they wait.
    fn end_late(&mut self, now: Instant) {
        let over = Vec::from_iter(self.calls.all.iter().filter(|(_, call)| call.until <= now).map(|(id, _)| *id));
        for call in over.into_iter().filter_map(|id| self.calls.take(id)).collect::<Vec<_>>() {
            let silent =
                call.sent.filter(|_| call.failure.is_empty()).map(|(server, _)| format!("{server} has not answered"));
            let why = Error::Unknown(silent.as_deref().unwrap_or(&call.failure).into());
            let next = call.end(Err(why));
            self.go_on(next);
        }
        self.calls.answered_here.retain(|(.., id)| self.calls.all.contains_key(id));
        self.end_awaiting_apply(Some(now), &Error::Unknown("the state machine is busy".into()));
        let (PendingCalls { queue, early, reading, unread, untimed, .. }, version) =
            (&mut self.calls, self.shared.version());
        let why = if self.node.leader().is_some() { "earlier commands still wait" } else { "no leader is known" };
        // The oldest command is the first one whose time is over.
        while queue.front().is_some_and(|command| command.until <= now)
            && let Some(command) = queue.pop_front()
        {
            (command.callback)(Err(Error::Unknown(why.into())));
        }
        for (call, needs) in early.extract_if(.., |(call, _)| call.until() <= now) {
            let why = format!("the command needs version {needs}, but version {version} is in force {AWAITS_SWITCH}");
            call.fail(Error::Refused(why.into()));
        }
        let late = Vec::from_iter(reading.iter().filter(|(_, read)| read.until <= now).map(|(id, _)| *id));
        let unconfirmed =
            [unread, untimed].into_iter().flat_map(|reads| reads.extract_if(.., |read| read.until <= now));
        for read in late.iter().filter_map(|id| reading.remove(id)).chain(unconfirmed) {
            (read.reader)(Err(Error::Unknown("no leader has confirmed the read, or this server is behind".into())));
        }

        // These reads may wait for an entry that a halted state machine will never apply.
        if let Some(why) = self.shared.failure() {
            std::mem::take(reading)
                .into_values()
                .chain(untimed.drain(..))
                .for_each(|read| (read.reader)(Err(Error::Stopped(why.as_str().into()))));
        }
    }

    /// Ends the calls that wait for the state machine, if their time is over at `now`. `None` ends all.
    pub(super) fn end_awaiting_apply(&mut self, now: Option<Instant>, why: &Error) {
        for call in self.awaiting_apply.take_late(now) {
            match call {
                Waiting::Call(call) => {
                    let next = call.end(Err(why.clone()));
                    self.go_on(next.filter(|_| now.is_some()));
                }
                Waiting::Read(read) => (read.reader)(Err(why.clone())),
            }
        }
    }

    /// Ends all calls, because the server stops.
    pub(super) fn end_calls(&mut self, why: &Error) {
        let next = PendingCalls::after(self.calls.last);
        let calls = std::mem::replace(&mut self.calls, next);
        for call in calls.all.into_values() {
            call.end(Err(why.clone()));
        }
        for command in calls.queue {
            (command.callback)(Err(why.clone()));
        }
        calls.early.into_iter().for_each(|(call, _)| call.fail(why.clone()));
        for read in calls.reading.into_values().chain(calls.unread).chain(calls.untimed) {
            (read.reader)(Err(why.clone()));
        }
    }
}

impl Own {
    const fn new() -> Self {
        Self { session: None, is_opening: false, last: Sequence(0), unanswered: BTreeSet::new() }
    }

    /// Returns the number of the next command, if there is space for it.
    fn next(&self, answers_max: u64) -> Option<Sequence> {
        let next = Sequence(self.last.0 + 1);
        let first = self.unanswered.first().copied().unwrap_or(next);
        (next.0 - first.0 < WINDOW.min(answers_max)).then_some(next)
    }
}

/// Returns the session and the number of a command.
fn numbers(envelope: Envelope) -> Option<(SessionId, Sequence)> {
    match envelope.request {
        SessionRequest::Command { session, sequence, .. } => Some((session, sequence)),
        _ => None,
    }
}

/// Returns the request to append this to the log. The leader adds the time.
pub(crate) fn propose(request: SessionRequest) -> Request {
    Request::Propose(Envelope::from(request).encode())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_after_a_restart_have_new_numbers() {
        let first = |boot, random| PendingCalls::new(Boot(boot), random).last;
        assert!(first(1, u64::MAX) + PER_BOOT / 2 <= first(2, 0));
    }
}
