//! One version of a service, as the simulated world runs it. Its state machine reports each command to the ledger.

use std::any::{Any, type_name};
use std::cell::{Cell, RefCell};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use raftarium_core::sessions::SessionLimits;
use serde::{Deserialize, Deserializer, Serialize, de};

use super::ledger::{Bug, Seen, Step, Ticket, ledger};
use super::{Dice, plain};
use crate::call::Call;
use crate::commands;
use crate::encoding::{self, Oldest, Readers, outline::Outline};
use crate::error::{Error, Result};
use crate::machine::{At, Migration, StateMachine};
use crate::options::Options;
use crate::raft::Raft;
use crate::server::notices::Notice;
use crate::status::Status;
use crate::sys::{simulated, system};
use crate::watch::Watch;
use crate::wire::Client;

/// The timeout of all calls.
pub(super) const CALL_TIMEOUT: Duration = Duration::from_secs(3);
/// The time between two comparisons of the states.
pub(super) const COMPARE_EVERY: Duration = Duration::from_secs(2);
/// The time after which the autopilot replaces a silent voter.
pub(super) const DEAD_AFTER: Duration = Duration::from_secs(2);
/// The folder of each server.
pub(super) const FOLDER: &str = "/data";

type Invariant<M> = Arc<dyn Fn(&M) -> bool + Send + Sync>;
type Generator<M> = Arc<dyn Fn(&mut Dice) -> <M as StateMachine>::Command + Send + Sync>;

thread_local! {
    /// The invariant of the newest version.
    static INVARIANT: RefCell<Option<Box<dyn Any>>> = const { RefCell::new(None) };
}

/// Identifies a command of a client. The seed and the program decide the command of the user.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Label {
    #[serde(deserialize_with = "read_ticket")]
    pub(super) ticket: Ticket,
    pub(super) seed: u64,
    /// The place of the sender's version among the programs.
    pub(super) program: usize,
    /// It occupies the state machine until this time. So it doesn't delay each later start again.
    pub(super) slow_until: Duration,
    pub(super) ballast: Bytes,
}

fn read_ticket<'de, D: Deserializer<'de>>(bytes: D) -> Result<Ticket, D::Error> {
    let ticket = Ticket::deserialize(bytes)?;
    let is_readable = ledger(|ledger| ledger.bug(ticket)) != Some(Bug::Unreadable);
    if is_readable { Ok(ticket) } else { Err(de::Error::custom("a field is missing")) }
}

/// A state machine with its past.
#[derive(Default, Serialize, Deserialize)]
struct Watched<M>(Past, M);

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(from = "[u64; 2]", into = "[u64; 2]")]
struct Past {
    hash: u64,
    /// No command changes it, and no client sees it. Only a comparison of the servers finds a change.
    canary: Cell<u64>,
}

impl From<[u64; 2]> for Past {
    fn from([hash, canary]: [u64; 2]) -> Self {
        Self { hash, canary: canary.into() }
    }
}

impl From<Past> for [u64; 2] {
    fn from(past: Past) -> Self {
        [past.hash, past.canary.get()]
    }
}

impl<M: StateMachine> Watched<M> {
    fn seen(&self) -> Seen {
        Seen { past: self.0.hash, program: type_name::<M>(), state: Outline::of(&self.1) }
    }

    fn check_invariant(&self, at: At) {
        let holds = INVARIANT.with_borrow(|holds| Some(holds.as_ref()?.downcast_ref::<Invariant<M>>()?(&self.1)));
        if holds == Some(false) {
            let state = serde_json::to_string(&self.1).unwrap_or_default();
            ledger(|ledger| ledger.fail(format!("the invariant is false after index {}: {state:.400}", at.index)));
        }
    }
}

impl<M: StateMachine> StateMachine for Watched<M> {
    type Command = (Label, M::Command);
    type Answer = (u64, M::Answer);

    const VERSION: u32 = M::VERSION;
    const SNAPSHOT_MEMORY: Option<usize> = M::SNAPSHOT_MEMORY;

    fn needs((_, command): &Self::Command) -> u32 {
        M::needs(command)
    }

    fn migrate(old: &mut Migration<'_>) -> Result<Self> {
        let (past, machine) = old.read_second()?;
        Ok(Self(past.into(), machine))
    }

    fn apply(&mut self, (label, command): Self::Command, at: At) -> Self::Answer {
        if let Some(rest) = label.slow_until.checked_sub(simulated::now()) {
            system().sleep(rest);
        }
        let answer = self.1.apply(command, at);
        if ledger(|ledger| ledger.bug(label.ticket)) == Some(Bug::Panics) {
            // Unlike `panic!`, this prints nothing.
            std::panic::resume_unwind(Box::new("this command meets a bug"));
        }

        let step = Step { before: self.0.hash, seed: label.seed, program: label.program, at };
        let past = xxhash_rust::xxh3::xxh3_64(format!("{} {} {}", self.0.hash, label.ticket, at.index).as_bytes());
        self.0.hash = past;
        let is_first = ledger(|ledger| ledger.add_step(past, step, type_name::<M>()));
        let expected = is_first.then(|| plain::expected::<M>(past)).flatten();

        let (outline, seen) = (Outline::of(&answer), self.seen());
        ledger(|ledger| ledger.applied(label.ticket, at, outline, seen, expected));
        self.check_invariant(at);
        (at.index, answer)
    }

    fn copy(&self) -> Option<Self> {
        self.1.copy().map(|machine| Self(self.0.clone(), machine))
    }

    fn next_expiry(&self, at: At) -> Option<u64> {
        self.1.next_expiry(at)
    }

    fn session_limits() -> SessionLimits {
        M::session_limits()
    }

    fn limit_sessions((_, command): &Self::Command, limits: &mut SessionLimits) {
        M::limit_sessions(command, limits);
    }
}

pub(super) struct Version<M: StateMachine> {
    command: Generator<M>,
    pub(super) invariant: Option<Invariant<M>>,
}

impl<M: StateMachine> Version<M> {
    pub(super) fn new(command: impl Fn(&mut Dice) -> M::Command + Send + Sync + 'static) -> Self {
        Self { command: Arc::new(command), invariant: None }
    }
}

impl<M: StateMachine> Clone for Version<M> {
    fn clone(&self) -> Self {
        Self { command: Arc::clone(&self.command), invariant: self.invariant.clone() }
    }
}

/// Whether the autopilot may give a server a vote.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Spare {
    Yes,
    #[default]
    No,
}

/// The program of a service.
pub(super) trait Program: Send + Sync {
    /// Makes its invariant the one of this test.
    fn watch(&self);
    fn version(&self) -> u32;
    /// Returns the user's command for a seed.
    fn command(&self, seed: u64) -> Box<dyn Any>;
    fn encoded_command(&self, seed: u64) -> Option<Vec<u8>>;
    /// Starts the server of this machine.
    fn serve(&self, snapshot_after: u64, listen: &str, role: Spare) -> Result<Arc<dyn Served>>;
    /// Runs a command of the operator.
    fn run(&self, words: &[&str]) -> Result<String>;
}

/// Waits for a call, but not longer than this time.
pub(super) type Pending<T> = Box<dyn FnOnce(Duration) -> Option<Result<T, Error>> + Send>;

/// A running server.
pub(super) trait Served: Send + Sync {
    /// Sends a command, with a session and a number or without. Its result has the index and the answer.
    fn apply(&self, label: Label, session: Option<(u64, u64)>) -> Pending<(u64, Outline)>;
    fn open_session(&self) -> Pending<u64>;
    fn read(&self) -> Pending<(At, Seen)>;
    /// Waits until the state has this index, but not longer than the timeout of calls.
    fn wait_until(&self, index: u64) -> Pending<Option<(At, Seen)>>;
    fn watch(&self) -> Watch<(At, Seen)>;
    fn notices(&self) -> Watch<Notice>;
    /// Returns the next time at which the state looks different.
    fn expiry(&self) -> Pending<Option<u64>>;
    /// Changes the state without a command.
    fn flip(&self, bits: u64) -> Pending<()>;
    /// Returns the flipped bits in the state of this server.
    fn flipped(&self) -> Pending<u64>;
    fn rebuild(&self) -> Call<()>;
    fn ready(&self) -> Pending<()>;
    fn alive(&self) -> Pending<()>;
    fn delay_stop(&self) -> crate::delay::Delay;
    fn status(&self) -> Call<Status>;
    fn snapshot(&self) -> Call<u64>;
    fn stop(&self) -> Call<()>;
}

impl<M: StateMachine> Program for Version<M> {
    fn watch(&self) {
        INVARIANT.set(self.invariant.clone().map(|holds| Box::new(holds) as _));
    }

    fn version(&self) -> u32 {
        M::VERSION
    }

    fn command(&self, seed: u64) -> Box<dyn Any> {
        Box::new((self.command)(&mut Dice::new(seed)))
    }

    fn encoded_command(&self, seed: u64) -> Option<Vec<u8>> {
        encoding::encode(&(self.command)(&mut Dice::new(seed)), Oldest::WithNames, Readers::AlsoEarlier).ok()
    }

    fn serve(&self, snapshot_after: u64, listen: &str, role: Spare) -> Result<Arc<dyn Served>> {
        // These clients wait for a majority, however long that takes.
        let clients = Arc::new(|raft: &Raft<Watched<M>>, client: &Client<'_>| {
            while client.receive::<()>().is_ok() {
                while matches!(raft.read(|_, _| ()).wait(), Err(Error::Unknown(_))) {}
            }
        });
        let options = Options::default().call_timeout(CALL_TIMEOUT).snapshot_after(snapshot_after).clients(clients);
        let options = options.compare_every(Some(COMPARE_EVERY)).autopilot(DEAD_AFTER);
        let options = if role == Spare::Yes { options.spare() } else { options };
        Ok(Arc::new((options.listen(listen.parse()?).open(FOLDER)?, self.clone())))
    }

    fn run(&self, words: &[&str]) -> Result<String> {
        let options = Options::<Watched<M>>::default().untyped;
        commands::carry_out(&options, "service", words, &|step| tracing::info!("{step}"))
    }
}

fn pending<T: Send + 'static, U>(mut call: Call<T>, read: fn(T) -> U) -> Pending<U>
where
    U: 'static,
{
    Box::new(move |longest| Some(simulated::block_on(&mut call, Some(longest))?.map(read)))
}

impl<M: StateMachine> Served for (Raft<Watched<M>>, Version<M>) {
    fn apply(&self, label: Label, session: Option<(u64, u64)>) -> Pending<(u64, Outline)> {
        let command = (self.1.command)(&mut Dice::new(label.seed));
        let call = match session {
            Some((session, number)) => self.0.apply_once(session, number, (label, command)),
            None => self.0.apply((label, command)),
        };
        pending(call, |(index, answer)| (index, Outline::of(&answer)))
    }

    fn open_session(&self) -> Pending<u64> {
        pending(self.0.open_session(), |session| session)
    }

    fn read(&self) -> Pending<(At, Seen)> {
        pending(self.0.read(|watched, at| (at, watched.seen())), |read| read)
    }

    fn wait_until(&self, index: u64) -> Pending<Option<(At, Seen)>> {
        let find = move |watched: &Watched<M>, at: At| (at.index >= index).then(|| (at, watched.seen()));
        pending(self.0.wait_until(CALL_TIMEOUT, find), |found| found)
    }

    fn watch(&self) -> Watch<(At, Seen)> {
        self.0.watch(|watched, at| (at, watched.seen()))
    }

    fn notices(&self) -> Watch<Notice> {
        self.0.notices()
    }

    fn expiry(&self) -> Pending<Option<u64>> {
        pending(self.0.read_here(|watched, at| watched.next_expiry(at)), |expiry| expiry)
    }

    fn flip(&self, bits: u64) -> Pending<()> {
        pending(self.0.read_here(move |watched, _| watched.0.canary.set(bits)), drop)
    }

    fn flipped(&self) -> Pending<u64> {
        pending(self.0.read_here(|watched, _| watched.0.canary.get()), |bits| bits)
    }

    fn rebuild(&self) -> Call<()> {
        self.0.rebuild()
    }

    fn ready(&self) -> Pending<()> {
        pending(self.0.ready(), drop)
    }

    fn alive(&self) -> Pending<()> {
        pending(self.0.alive(), drop)
    }

    fn delay_stop(&self) -> crate::delay::Delay {
        self.0.delay_stop()
    }

    fn status(&self) -> Call<Status> {
        self.0.status()
    }

    fn snapshot(&self) -> Call<u64> {
        self.0.snapshot()
    }

    fn stop(&self) -> Call<()> {
        self.0.stop()
    }
}
