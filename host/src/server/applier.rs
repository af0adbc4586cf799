//! The thread of the state machine. It applies committed entries, and answers the callers. A slow command therefore never
//! delays a heartbeat.

use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use raftarium_core::sessions::{SessionError, SessionId};
use raftarium_core::{Entry, LogIndex, NodeId};

use crate::error::Error;
use crate::machine::{At, StateMachine};
use crate::net::links::{Links, Parcel};
use crate::server::Input;
use crate::server::asks::Ask;
use crate::server::request::Reply;
use crate::state::{Applied, Frozen, State};
use crate::storage::later::Later;
use crate::sys::channel::{self, Receiver, Sender};
use crate::sys::{self, Locked, Thread};

/// An entry that uses this session marks a moment. All servers hash their state there, so that it can be compared. No client
/// can have this session.
pub(crate) const MARK: SessionId = SessionId(LogIndex::ZERO);

/// Reads the state machine, or learns why it cannot.
pub(crate) type Reader<M> = Box<dyn FnOnce(Result<(&M, At), Error>) + Send>;

/// Gets the state after the entry at an index.
type Freezer<M> = Box<dyn FnOnce(LogIndex, Result<Frozen<M>, postcard::Error>) + Send>;

/// The receiver of the result of an entry.
pub(crate) enum Waiter<M: StateMachine> {
    /// A call of this program.
    Here(Box<Ask<M>>),
    /// A request with this number from another server.
    There(NodeId, u64),
}

pub(crate) enum Job<M: StateMachine> {
    /// Apply these entries. The waiters are in the order of their entries.
    Apply(Vec<Entry>, Vec<(LogIndex, Waiter<M>)>),
    Read(Reader<M>),
    Freeze(Freezer<M>),
    /// Continue from a leader's snapshot, which ends with this entry.
    Replace(LogIndex, State<M>),
}

/// The facts about the state that other threads need.
#[derive(Debug, Default)]
pub(crate) struct Facts {
    /// The time of the cluster, in microseconds.
    pub(crate) time: AtomicU64,
    /// The hash of the state at the last mark.
    pub(crate) marked: Mutex<Option<(LogIndex, u64)>>,
    /// The next step of a change of the members, or why it has to wait.
    pub(crate) step: Mutex<String>,
}

struct Applier<M: StateMachine> {
    state: State<M>,
    last: LogIndex,
    facts: Arc<Facts>,
    inputs: Sender<Input<M>>,
    links: Arc<Links>,
    later: Later,
}

/// Starts the thread. It ends when the sender of its jobs is dropped.
pub(crate) fn start<M: StateMachine>(
    state: State<M>,
    last: LogIndex,
    facts: Arc<Facts>,
    inputs: Sender<Input<M>>,
    links: Arc<Links>,
    later: Later,
) -> io::Result<(Sender<Job<M>>, Thread<()>)> {
    let (jobs, queue) = channel::unbounded();
    facts.time.store(state.time().as_micros(), Ordering::Relaxed);
    let mut applier = Applier { state, last, facts, inputs, links, later };
    let thread = sys::spawn("raft-state", move || applier.run(&queue))?;
    Ok((jobs, thread))
}

impl<M: StateMachine> Applier<M> {
    fn run(&mut self, queue: &Receiver<Job<M>>) {
        for job in queue.iter() {
            match job {
                Job::Apply(entries, waiters) => self.apply(&entries, waiters),
                Job::Read(read) => {
                    let state = Ok((self.state.machine(), self.state.at(self.last)));
                    // A panic of a reader ends only its call, because it can't have changed the state.
                    let _ = catch_unwind(AssertUnwindSafe(|| read(state)));
                }
                Job::Freeze(take) => take(self.last, self.state.freeze()),
                Job::Replace(last, state) => {
                    self.later.drop(std::mem::replace(&mut self.state, state));
                    self.last = last;
                }
            }
            self.facts.time.store(self.state.time().as_micros(), Ordering::Relaxed);
        }
    }

    fn apply(&mut self, entries: &[Entry], waiters: Vec<(LogIndex, Waiter<M>)>) {
        let mut waiters = waiters.into_iter().peekable();
        for entry in entries {
            // Entries without a command have no answer.
            let applied = self.state.apply(entry).unwrap_or(Ok(Applied::Done));
            self.last = entry.id.index;
            if matches!(&applied, Err(Error::Session(SessionError::NotOpen { session: MARK }))) {
                self.mark();
            }
            if let Some((_, waiter)) = waiters.next_if(|(index, _)| *index == entry.id.index) {
                self.answer(waiter, applied);
            }
        }
        self.report(Input::Applied(self.last));
    }

    fn answer(&self, waiter: Waiter<M>, applied: Result<Applied<M::Answer>, Error>) {
        let reply = Reply::Applied(applied);
        match waiter {
            Waiter::Here(ask) => ask.end(Ok(reply)).into_iter().for_each(|input| self.report(input)),
            Waiter::There(server, id) => {
                // An answer always fits into memory.
                let reply = postcard::to_allocvec(&reply).unwrap_or_default();
                self.links.send_parcel(server, Parcel::Reply(id, reply));
            }
        }
    }

    /// Hashes the state on another thread.
    fn mark(&self) {
        let (last, facts, frozen) = (self.last, Arc::clone(&self.facts), self.state.freeze());
        self.later.run(move || {
            if let Some(hash) = frozen.ok().and_then(|frozen| frozen.hash().ok()) {
                *facts.marked.locked() = Some((last, hash));
            }
        });
    }

    fn report(&self, input: Input<M>) {
        // An error means that the server has ended.
        let _ = self.inputs.send(input);
    }
}
