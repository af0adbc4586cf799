//! A running server, as the service sees it.

mod backups;
mod operating;
mod watching;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;

use raftarium_core::sessions::{Request as SessionRequest, Sequence, SessionError, SessionId};
use raftarium_core::{LogIndex, NodeId, Settings};
use raftarium_ops::{Agreement, StateHash};

use crate::call::{Answer, Call};
use crate::clock::Clock;
use crate::encoding::{self, Readers};
use crate::error::Error;
use crate::limiter::{Limiter, Permit};
use crate::machine::{At, StateMachine};
use crate::net::connection::COMMAND_MAX;
use crate::net::request::{Reply, Request};
use crate::peer::Peer;
use crate::server::calls::{Command, NewCall, Read, applied, propose};
use crate::server::condition::Halt;
use crate::server::shared::Shared;
use crate::server::{Input, Inputs};
use crate::state::Applied;
use crate::state::control::{self, Control};
use crate::status::Status;
use crate::sys::channel::{self, Sender};
use crate::sys::{self, Locked, system};
use crate::watch::Watchers;

/// The most bytes that a session adds to a command.
const ENVELOPE: usize = 41;
/// The time in which all servers must report the hash of their data.
const COMPARE_MAX: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// A running server of a cluster, with its copy of the state machine.
///
/// Clones belong to the same server. It stops when the last of them is dropped. Every call works on every server: a server
/// that does not lead passes the call to the leader, and repeats it until there is an answer. The returned [`Call`] has
/// begun, and can be awaited or waited for.
#[derive(Debug)]
pub struct Raft<M: StateMachine> {
    inputs: Inputs<M>,
    server: Arc<About>,
    /// They end with the threads of the server, even after a panic.
    watchers: Weak<Watchers<M>>,
    /// `None` for the threads of the server itself.
    guard: Option<Arc<Guard<M>>>,
}

impl<M: StateMachine> Clone for Raft<M> {
    fn clone(&self) -> Self {
        let (server, watchers) = (Arc::clone(&self.server), Weak::clone(&self.watchers));
        Self { inputs: self.inputs.clone(), server, watchers, guard: self.guard.clone() }
    }
}

#[derive(Debug)]
pub(crate) struct About {
    pub(crate) id: NodeId,
    pub(crate) me: Peer,
    pub(crate) folder: PathBuf,
    pub(crate) clock: Clock,
    pub(crate) call_timeout: Duration,
    pub(crate) shared: Arc<Shared>,
    pub(crate) limiter: Arc<Limiter>,
    pub(crate) flags: BTreeMap<String, String>,
    pub(crate) end: End,
}

/// The end of a server, and its reason.
#[derive(Debug, Default)]
pub(crate) struct End(Mutex<Ending>);

#[derive(Debug, Default)]
struct Ending {
    result: Option<Result<(), Error>>,
    /// Dropping a sender wakes its thread.
    waiting: Vec<Sender<()>>,
}

impl End {
    /// Only the first result counts.
    pub(crate) fn set(&self, result: Result<(), Error>) {
        let mut ending = self.0.locked();
        ending.result.get_or_insert(result);
        ending.waiting.clear();
    }

    fn wait(&self) -> Result<(), Error> {
        loop {
            let (sender, woken) = channel::unbounded();
            match &mut *self.0.locked() {
                Ending { result: Some(result), .. } => return result.clone(),
                Ending { waiting, .. } => waiting.push(sender),
            }
            let _ = woken.recv();
        }
    }
}

/// Stops the server when its last user drops it.
#[derive(Debug)]
struct Guard<M: StateMachine>(Inputs<M>);

impl<M: StateMachine> Drop for Guard<M> {
    fn drop(&mut self) {
        // An error means that the server has ended.
        let _ = self.0.send(Input::Stop);
    }
}

/// The result of a change of the members.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Changed {
    /// The voters after the change.
    pub voters: Vec<u64>,
    /// Whether all of them have the same data.
    pub agreement: Agreement,
}

impl<M: StateMachine> Raft<M> {
    pub(crate) fn new(inputs: Inputs<M>, server: Arc<About>, watchers: Weak<Watchers<M>>) -> Self {
        let guard = Some(Arc::new(Guard(inputs.clone())));
        Self { inputs, server, watchers, guard }
    }

    /// Returns a handle that doesn't keep the server running.
    pub(crate) fn weak(&self) -> Self {
        Self { guard: None, ..self.clone() }
    }

    /// Returns the number of this server.
    #[must_use]
    pub fn id(&self) -> u64 {
        self.server.id.0
    }

    /// Returns the address, the key and the info of this server.
    #[must_use]
    pub fn me(&self) -> &Peer {
        &self.server.me
    }

    /// Applies a command once, however often this server has to repeat it.
    ///
    /// If this process ends before the answer, nobody knows whether the command was applied. Clients that must know use
    /// [`apply_once`](Self::apply_once).
    pub fn apply(&self, command: M::Command) -> Call<M::Answer> {
        let (bytes, needs, permit) = match self.prepare(&command) {
            Ok(prepared) => prepared,
            Err(error) => return Call::failed(error),
        };
        let (answer, call) = Call::new();
        let callback = Box::new(|result| permit.leave(answer, result));
        self.send(Input::NewCall(NewCall::Command(Command { bytes, until: self.until(), callback }), needs));
        call
    }

    /// Returns the bytes of a command, the version that it needs, and its place among the waiting calls.
    fn prepare(&self, command: &M::Command) -> Result<(bytes::Bytes, u32, Permit), Error> {
        let refused = |why: String| Err(Error::Refused(why.into()));
        let (needs, own) = (M::needs(command), M::VERSION);
        let readers = if self.server.shared.version() < own { Readers::AlsoEarlier } else { Readers::Current };
        match encoding::encode(command, readers) {
            Err(why) => refused(format!("the command can't be stored and read back: {why}")),
            Ok(bytes) if bytes.len() > COMMAND_MAX - ENVELOPE => {
                refused(format!("the command has {} bytes, but the limit is {}", bytes.len(), COMMAND_MAX - ENVELOPE))
            }
            Ok(_) if needs > own => {
                refused(format!("the command needs version {needs}, and this program has version {own}"))
            }
            Ok(bytes) => self.server.limiter.enter(bytes.len()).map(|permit| (bytes.into(), needs, permit)),
        }
    }

    /// Opens a session for a client. With it, the client can repeat a command at any server, and it is still applied only once.
    ///
    /// A session that is not used for an hour expires, unless you [keep](Self::keep_session) it.
    /// [Close](Self::close_session) the sessions of clients that are done.
    pub fn open_session(&self) -> Call<u64> {
        self.propose(SessionRequest::Open, |applied| match applied {
            Applied::Opened(session) => Ok(session.0.0),
            Applied::Answered(_) | Applied::Done => Err(Error::Unknown("the reply is invalid".into())),
        })
    }

    /// Marks a session as used, so that it does not expire.
    pub fn keep_session(&self, session: u64) -> Call<()> {
        self.propose(SessionRequest::KeepAlive { session: SessionId(LogIndex(session)) }, |_| Ok(()))
    }

    /// Closes a session.
    pub fn close_session(&self, session: u64) -> Call<()> {
        self.propose(SessionRequest::Close { session: SessionId(LogIndex(session)) }, |_| Ok(()))
    }

    /// Applies a command of a session once. The client numbers its commands from 1. It sends the next one when it has the answer,
    /// and until then repeats the command under its old number, at any server.
    ///
    /// A repetition gets the answer of the first copy. If the session has expired, the call fails with [`Error::Session`].
    pub fn apply_once(&self, session: u64, number: u64, command: M::Command) -> Call<M::Answer> {
        let (bytes, needs, permit) = match self.prepare(&command) {
            Ok(prepared) => prepared,
            Err(error) => return Call::failed(error),
        };
        let (session, sequence) = (SessionId(LogIndex(session)), Sequence(number));
        let request = SessionRequest::Command { session, sequence, answered_below: sequence, command: bytes };
        self.propose_with(request, needs, Ok(permit), move |applied| match applied {
            Applied::Answered(answer) => Ok(answer),
            Applied::Opened(_) | Applied::Done => {
                Err(Error::Refused(format!("command {number} is older than the last one of this session").into()))
            }
        })
    }

    fn propose<T: Send + 'static>(
        &self,
        request: SessionRequest,
        read: impl FnOnce(Applied<M::Answer>) -> Result<T, Error> + Send + 'static,
    ) -> Call<T> {
        self.propose_with(request, 0, self.server.limiter.enter(0), read)
    }

    fn propose_with<T: Send + 'static>(
        &self,
        request: SessionRequest,
        needs: u32,
        permit: Result<Permit, Error>,
        read: impl FnOnce(Applied<M::Answer>) -> Result<T, Error> + Send + 'static,
    ) -> Call<T> {
        use SessionRequest::{Close, Command, KeepAlive};
        let permit = match (&request, permit) {
            (Command { session, .. } | KeepAlive { session } | Close { session }, _)
                if *session == control::SESSION =>
            {
                return Call::failed(Error::Session(SessionError::NotOpen { session: *session }));
            }
            (_, Err(busy)) => return Call::failed(busy),
            (_, Ok(permit)) => permit,
        };
        let (answer, call) = Call::new();
        let callback = Box::new(|reply: Result<_, _>| permit.leave(answer, reply.and_then(applied).and_then(read)));
        self.send(Input::NewCall(NewCall::Request(propose(request), None, self.until(), callback), needs));
        call
    }

    /// Reads the state. It includes every command that was answered before this call, on any server.
    ///
    /// `read` runs on the thread of the state machine, so commands wait for it.
    pub fn read<T: Send + 'static>(&self, read: impl FnOnce(&M, At) -> T + Send + 'static) -> Call<T> {
        self.read_with(Input::Read, read)
    }

    /// Reads the state of this server. It may be old. This also works without a leader.
    pub fn read_here<T: Send + 'static>(&self, read: impl FnOnce(&M, At) -> T + Send + 'static) -> Call<T> {
        self.read_with(Input::ReadHere, read)
    }

    fn read_with<T: Send + 'static>(
        &self,
        input: fn(Read<M>) -> Input<M>,
        read: impl FnOnce(&M, At) -> T + Send + 'static,
    ) -> Call<T> {
        let permit = match self.server.limiter.enter(0) {
            Ok(permit) => permit,
            Err(busy) => return Call::failed(busy),
        };
        let (answer, call) = Call::new();
        let reader = Box::new(|state: Result<(&M, At), Error>| {
            permit.leave(answer, state.map(|(state, at)| read(state, at)));
        });
        self.send(input(Read { reader, until: self.until() }));
        call
    }

    /// Returns the status of this server.
    pub fn status(&self) -> Call<Status> {
        self.call(Input::Status)
    }

    /// Returns the list of the members, for [`join`](crate::join).
    pub fn servers(&self) -> Call<String> {
        self.call(Input::Servers)
    }

    /// Takes all steps towards a cluster without the server `old` and with the server `new`, and returns its voters. One of the
    /// two can be missing. If the call ends before the last step, for example because the new server still gets the log, repeat
    /// it.
    pub fn change_members(&self, old: Option<u64>, new: Option<(u64, Peer)>) -> Call<Vec<u64>> {
        if let Some(Err(why)) = new.as_ref().map(|(id, peer)| peer.check(*id)) {
            return Call::failed(Error::Refused(why.into()));
        }
        let (old, new) = (old.map(NodeId), new.map(|(id, peer)| (NodeId(id), peer)));
        self.ask(Request::ChangeMembers { old, new }, None, self.until(), operating::named)
    }

    /// Adds a server. It must run, with files from [`join`](crate::join).
    pub fn add(&self, id: u64, peer: Peer) -> Call<Changed> {
        self.change(None, Some((id, peer)))
    }

    /// Removes a server, whether it runs or not. Delete its files afterwards.
    pub fn remove(&self, id: u64) -> Call<Changed> {
        self.change(Some(id), None)
    }

    /// Replaces the server `old` by the server `new`. The new server must run, with files from [`join`](crate::join).
    ///
    /// The leader takes one step after another, with the advice of `raftarium-ops`: the new server gets the log before it votes,
    /// and no step risks the majority. At the end, it [compares](Self::compare) the data of all servers.
    ///
    /// If the new server needs long to get the log, the call fails with [`Error::Unknown`]. Repeat it to go on. Call it on a
    /// server that stays: a removed one fails with [`Error::Stopped`].
    pub fn replace(&self, old: u64, new: u64, peer: Peer) -> Call<Changed> {
        self.change(Some(old), Some((new, peer)))
    }

    pub(crate) fn change(&self, old: Option<u64>, new: Option<(u64, Peer)>) -> Call<Changed> {
        self.in_background(move |raft| {
            raft.server.shared.step.locked().clear();
            let voters = raft.change_members(old, new).wait()?;
            *raft.server.shared.step.locked() = "comparing the data of the voters".into();
            let agreement = raft.compare_now(&voters)?;
            Ok(Changed { voters, agreement })
        })
    }

    /// Compares the data of all voters after the same command, while clients write. The order of elements counts in
    /// lists, but not in maps and sets.
    pub fn compare(&self) -> Call<Changed> {
        self.change(None, None)
    }

    fn compare_now(&self, servers: &[u64]) -> Result<Agreement, Error> {
        // The servers still have the hashes of earlier comparisons.
        self.read(|_, _| ()).wait()?;
        let before = LogIndex(self.status().wait()?.applied);
        let mark = self.ask(propose(Control::Mark.request()), None, self.until(), |reply| {
            match applied(reply) {
                // Every server has marked its state.
                Err(Error::Session(SessionError::NotOpen { .. })) | Ok(_) => Ok(()),
                Err(error) => Err(error),
            }
        });
        mark.wait()?;
        let (clock, longest) = (Clock::start(), COMPARE_MAX.min(self.server.call_timeout / 2));
        let servers: Vec<_> = servers.iter().copied().map(NodeId).collect();
        loop {
            let until = self.server.clock.now() + longest / 2;
            let ask = |&server| {
                let hash = self.ask(Request::Hash, Some(server), until, |reply| match reply {
                    Reply::Digest(index, hash) => Ok(Some((index, hash))),
                    _ => Ok(None),
                });
                (server, hash)
            };
            let asked: Vec<_> = servers.iter().map(ask).collect();
            let hash = |(server, hash): (NodeId, Call<Option<(LogIndex, u64)>>)| {
                let (applied, hash) = hash.wait().ok()?.filter(|(applied, _)| *applied > before)?;
                Some(StateHash { server, applied, hash })
            };
            let hashes: Vec<_> = asked.into_iter().filter_map(hash).collect();
            let agreement = Agreement::of(&servers, &hashes);
            if !matches!(agreement, Agreement::CannotTell(_)) || clock.elapsed() > longest {
                return Ok(agreement);
            }
            system().sleep(POLL_INTERVAL);
        }
    }

    /// Changes the priority of this server in elections. A server with a higher priority wins against others that have the same
    /// log. All servers start with 0.
    pub fn prioritize(&self, priority: u32) -> Call<()> {
        let (answer, call) = Call::new();
        self.send(Input::Configure(Box::new(move |settings: &mut Settings| settings.priority = priority), answer));
        call
    }

    /// Stops the server: it hands over its leadership, and ends. When the returned call is ready, the folder and the address
    /// are free.
    #[allow(clippy::let_underscore_must_use, reason = "the stop begins at once")]
    pub fn stop(&self) -> Call<()> {
        self.send(Input::Stop);
        self.in_background(|raft| raft.ended())
    }

    /// Waits on this thread until the server has stopped.
    ///
    /// # Errors
    ///
    /// If it has stopped because of an error, for example of the disk.
    pub fn ended(&self) -> Result<(), Error> {
        self.server.end.wait()
    }

    /// Returns the current step of a change of the members, or why it has to wait.
    pub(crate) fn step(&self) -> String {
        let condition = self.server.shared.condition();
        if self.awaits_skip() { condition.to_string() } else { self.server.shared.step.locked().clone() }
    }

    pub(crate) fn awaits_skip(&self) -> bool {
        matches!(self.server.shared.condition().halt(), Some(Halt::AwaitsSkip(_)))
    }

    /// Runs several steps on a thread.
    fn in_background<T: Send + 'static>(&self, run: impl FnOnce(Self) -> Result<T, Error> + Send + 'static) -> Call<T> {
        let ((answer, call), raft) = (Call::new(), self.weak());
        // Without a thread, the caller learns that the call was dropped.
        let _ = sys::spawn("raft-call", move || answer.send(run(raft)));
        call
    }

    fn ask<T: Send + 'static>(
        &self,
        request: Request,
        server: Option<NodeId>,
        until: raftarium_core::Instant,
        read: impl FnOnce(Reply<M::Answer>) -> Result<T, Error> + Send + 'static,
    ) -> Call<T> {
        let (answer, call): (Answer<T>, _) = Call::new();
        let callback = Box::new(|reply: Result<_, Error>| _ = answer.send(reply.and_then(read)));
        self.send(Input::NewCall(NewCall::Request(request, server, until, callback), 0));
        call
    }

    fn until(&self) -> raftarium_core::Instant {
        self.server.clock.now() + self.server.call_timeout
    }

    fn send(&self, input: Input<M>) {
        // After the end of the server, this drops the senders of the answers, and the callers learn of it.
        let _ = self.inputs.send(input);
    }
}
