//! The thread of the state machine. It applies committed entries, and answers the callers. A slow command therefore never
//! delays a heartbeat.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use raftarium_core::{Entry, Instant, LogIndex, NodeId};

use super::audit::Hashed;
use super::awaiting_apply::{AwaitingApply, Ticket, Waiting};
use super::replies::{Asker, Replies};
use super::shared::Shared;
use super::skips::Skips;
use super::{Input, Inputs};
use crate::clock::Clock;
use crate::encoding::Encoding;
use crate::error::{Error, panic_text};
use crate::machine::StateMachine;
use crate::net::link::Fate;
use crate::net::request::Reply;
use crate::state::spool::Spool;
use crate::state::stored::Frozen;
use crate::state::{Applied, State, Step};
use crate::storage::background::Background;
use crate::sys::Locked;
use crate::sys::channel::Receiver;
use crate::watch::Watchers;

/// Replies to other servers travel together, but wait for no further command after this time.
const REPLIES_WAIT: Duration = Duration::from_micros(250);

/// Gets the index of the last entry, and the encoded state after it. The state was read back.
pub(crate) type Saver = Box<dyn FnOnce(Result<(LogIndex, Spool), String>) + Send>;

/// The receiver of the result of an entry.
pub(crate) enum Waiter {
    /// A call of this program.
    Here(Ticket),
    There(Asker),
}

pub(crate) enum Job<M: StateMachine> {
    /// Apply these entries. The waiters are in the order of their entries.
    Apply(Vec<Entry>, Vec<(LogIndex, Waiter)>),
    Read(Ticket),
    Save(Encoding, Saver),
    /// Continue from a leader's snapshot, which ends with this entry.
    Replace(LogIndex, Result<Box<State<M>>, String>),
    /// Compare the skipped entries with those of another server.
    Compare(NodeId, Vec<(LogIndex, Fate)>),
    /// Apply no more entries, for this reason.
    Halt(String),
    /// Hash the state for a regular comparison.
    Hash,
}

pub(super) struct Applier<M: StateMachine> {
    pub(super) state: State<M>,
    pub(super) last: LogIndex,
    pub(super) skips: Skips,
    pub(super) halted: Option<String>,
    /// The number of snapshots that have replaced the state.
    pub(super) replaced: u64,
    pub(super) watchers: Arc<Watchers<M>>,
    pub(super) shared: Arc<Shared>,
    pub(super) awaiting_apply: Arc<AwaitingApply<M>>,
    pub(super) replies: Arc<Replies>,
    pub(super) inputs: Inputs<M>,
    pub(super) background: Background,
    pub(super) folder: PathBuf,
}

impl<M: StateMachine> Applier<M> {
    /// Ends when the sender of the jobs is dropped, or after a panic of the state machine.
    pub(super) fn run(&mut self, queue: &Receiver<Job<M>>) {
        for job in queue.iter() {
            match job {
                Job::Apply(entries, waiters) => {
                    if let Err(panic) = catch_unwind(AssertUnwindSafe(|| self.apply(&entries, waiters))) {
                        return self.report(Input::Panicked(self.last.next(), panic_text(&*panic).into()));
                    }
                }
                Job::Compare(other, fates) => {
                    let compared = self.skips.compare(other, &fates, self.last);
                    self.report(Input::Compared(compared));
                }
                Job::Halt(why) => self.halt(why),
                Job::Hash => self.hash(),
                Job::Read(ticket) => self.read(ticket),
                Job::Save(encoding, save) => self.save(encoding, save),
                Job::Replace(last, state) => self.replace(last, state),
            }
        }
    }

    fn replace(&mut self, last: LogIndex, state: Result<Box<State<M>>, String>) {
        self.replaced += 1;
        match state {
            Ok(state) => {
                self.background.drop(std::mem::replace(&mut self.state, *state));
                (self.last, self.halted, *self.shared.halted.locked()) = (last, None, None);
                self.changed();
            }
            Err(why) => self.halt(format!("this program can't read the leader's snapshot: {why}")),
        }
        self.report(Input::Replaced(self.halted.as_deref().map_or(Ok(()), |why| Err(Error::Refused(why.into())))));
    }

    fn changed(&self) {
        self.shared.note(&self.state, self.last);
        self.watchers.show(self.state.machine(), self.state.at(self.last));
    }

    /// Hashes the state, on another thread if copies are cheap. During an upgrade, the programs have different states.
    fn hash(&self) {
        if self.halted.is_some() || self.state.version() != M::VERSION || self.shared.period().is_none() {
            return;
        }
        let (index, replaced, shared, inputs) =
            (self.last, self.replaced, Arc::clone(&self.shared), self.inputs.clone());
        let hash = move |state: &State<M>| {
            if let Ok(Some(digest)) = catch_unwind(AssertUnwindSafe(|| state.digest())) {
                shared.values.store(digest.values, Ordering::Relaxed);
                _ = inputs.send(Input::Hashed(Hashed { index, hash: digest.hash, replaced }));
            }
        };
        match self.state.copy() {
            Some(copy) => self.background.run(move || hash(&copy)),
            None => hash(&self.state),
        }
    }

    fn apply(&mut self, entries: &[Entry], waiters: Vec<(LogIndex, Waiter)>) {
        let (mut waiters, before) = (waiters.into_iter().peekable(), self.last);
        let period = self.shared.period().map(|period| period.as_micros().max(1));
        let nth = |time: Instant| period.map(|period| u128::from(time.as_micros()) / period);
        let (mut replies, mut sent) = (vec![], Clock::start());
        for entry in entries {
            let time = self.state.time();
            let applied = if self.halted.is_none() { self.apply_one(entry) } else { None };
            if let Some((_, waiter)) = waiters.next_if(|(index, _)| *index == entry.id.index) {
                replies.extend(self.answer(waiter, applied));
            }
            if !replies.is_empty() && sent.elapsed() >= REPLIES_WAIT {
                self.replies.send(replies.drain(..));
                sent = Clock::start();
            }
            if time != self.state.time() && nth(time) != nth(self.state.time()) {
                self.hash();
            }
        }
        self.replies.send(replies);
        if self.last > before {
            self.changed();
            _ = self.inputs.handle(Input::Applied(self.last));
        }
    }

    /// Returns `None` if the state machine halts at this entry.
    fn apply_one(&mut self, entry: &Entry) -> Option<Result<Applied<M::Answer>, Error>> {
        let (index, own) = (entry.id.index, M::VERSION);
        let skip = self.skips.of(index);
        if skip.is_some() {
            tracing::warn!("entry {index} is refused, because an operator has skipped it");
        }
        let applied = match self.state.apply(entry, skip) {
            Step::Applied(applied) => applied,
            Step::Mark => {
                self.last = index;
                self.mark(index);
                self.hash();
                Ok(Applied::Done)
            }
            Step::TooNew(version) => {
                self.halt(format!(
                    "entry {index} needs version {version} of the service, and this program has version {own}"
                ));
                return None;
            }
            Step::Unreadable(why) => {
                self.report(Input::Unreadable(index));
                self.halt(format!(
                    "entry {index} needs a later version of the service than {own}, because this program can't read its \
                     command: {why}"
                ));
                return None;
            }
        };
        self.last = index;
        Some(applied)
    }

    pub(super) fn halt(&mut self, why: String) {
        tracing::error!("this server applies no more entries: {why}");
        (self.halted, *self.shared.halted.locked()) = (Some(why.clone()), Some(why.clone()));
        self.watchers.end_all(&Error::Stopped(why.into()));
    }

    /// Ends a call of this program, or returns the reply for another server.
    fn answer(
        &self,
        waiter: Waiter,
        applied: Option<Result<Applied<M::Answer>, Error>>,
    ) -> Option<(Asker, Reply<M::Answer>)> {
        let why = || self.halted.clone().unwrap_or_default();
        match waiter {
            Waiter::Here(ticket) => {
                let Some(Waiting::Call(call)) = self.awaiting_apply.take(ticket) else { return None };
                let result = applied.map(Reply::Applied).ok_or_else(|| Error::Unknown(why().into()));
                call.end(result).into_iter().for_each(|input| self.report(input));
                None
            }
            Waiter::There(asker) => Some((asker, applied.map_or_else(|| Reply::Again(why()), Reply::Applied))),
        }
    }

    fn read(&self, ticket: Ticket) {
        let Some(Waiting::Read(read)) = self.awaiting_apply.take(ticket) else { return };
        let state = match &self.halted {
            Some(why) => Err(Error::Stopped(why.as_str().into())),
            None => Ok((self.state.machine(), self.state.at(self.last))),
        };
        // A panic of a reader ends only its call, because it can't have changed the state.
        let _ = catch_unwind(AssertUnwindSafe(|| (read.reader)(state)));
    }

    /// Encodes the state, and reads it back on another thread.
    fn save(&self, encoding: Encoding, save: Saver) {
        let (last, frozen) =
            (self.last, self.halted.clone().map_or_else(|| self.state.freeze(encoding, &self.folder), Err));
        self.background.run(move || {
            let checked = catch_unwind(AssertUnwindSafe(|| frozen?.checked()));
            save(checked.unwrap_or_else(|panic| Err(panic_text(&*panic).into())).map(|state| (last, state)));
        });
    }

    /// Hashes the state on another thread. During an upgrade, the programs encode it differently.
    fn mark(&self, index: LogIndex) {
        if self.state.version() == M::VERSION {
            let (shared, frozen) = (Arc::clone(&self.shared), self.state.freeze(Encoding::Postcard, &self.folder));
            self.background
                .run(move || *shared.marked.locked() = frozen.and_then(Frozen::hash).ok().map(|hash| (index, hash)));
        }
    }

    fn report(&self, input: Input<M>) {
        // An error means that the server has ended.
        let _ = self.inputs.send(input);
    }
}
