//! Client sessions, which ensure that a repeated command is applied only once (§8; §6.3 of the dissertation).
//!
//! A client that gets no answer cannot know whether its command was applied, so it sends the command again. To make the
//! second copy harmless, each client opens a *session* and numbers its commands. Each replica stores its answers as a
//! part of its state machine. This table depends only on the log. A new leader therefore knows as much as the old one,
//! and a session ends at the same entry everywhere.
//!
//! The host keeps a [`Sessions`] next to its state machine, writes it into its snapshots, and passes every command
//! through it:
//!
//! ```
//! use raftarium_core::LogIndex;
//! use raftarium_core::sessions::{Envelope, Request, Sequence, Sessions, Verdict};
//!
//! let mut counter = 0_u64;
//! let mut sessions = Sessions::<u64>::default();
//! // Entry 1 of the log opens a session. Entry 2 has a command, and entry 3 has the same command again.
//! let session = match sessions.apply(LogIndex(1), &Request::Open.into())? {
//!     Verdict::Opened(session) => session,
//!     other => panic!("{other:?}"),
//! };
//! let incr = Request::Command { session, sequence: Sequence(1), answered_below: Sequence(1), command: "incr".into() };
//! for index in 2..=3 {
//!     // The log stores a request as bytes.
//!     let envelope = Envelope::decode(Envelope::from(incr.clone()).encode())?;
//!     let answer = match sessions.apply(LogIndex(index), &envelope)? {
//!         Verdict::Fresh(unanswered) => {
//!             assert_eq!(unanswered.command(), "incr");
//!             counter += 1;
//!             *unanswered.answer(counter)
//!         }
//!         Verdict::Duplicate(answer) => *answer,
//!         other => panic!("{other:?}"),
//!     };
//!     assert_eq!(answer, 1);
//! }
//! assert_eq!(counter, 1);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod envelope;
mod error;
#[cfg(feature = "serde")]
mod stored;
#[cfg(test)]
mod tests;

use core::fmt;
use core::num::NonZeroU32;
use core::time::Duration;

use bytes::Bytes;

use crate::sorted::{Entry, Sorted, Vacant};
use crate::time::Instant;
use crate::types::LogIndex;

pub use envelope::{Envelope, EnvelopeError, Request};
pub use error::{SessionError, StoredSessionsError};

/// Identifies a session by the index of the entry that opened it. An id is never reused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SessionId(pub LogIndex);

/// The number of a command in its session. The client counts upwards, and repeats a command under its old number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Sequence(pub u64);

/// Limits for the number of sessions, the stored answers and the idle time.
///
/// The limits decide which sessions end, so they are a part of the replicated state: **all servers of a cluster must
/// have the same limits** when they apply the same entry. Choose them at the first start of a cluster. After that,
/// snapshots contain them, and only a log entry can [change them](Sessions::set_limits).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SessionLimits {
    /// The maximum number of open sessions. When a client opens one more, the session with the longest time since its
    /// last use ends, in the order of the log.
    pub sessions_max: NonZeroU32,
    /// The maximum number of stored answers per session, and so of commands for which a client has no answer yet. The
    /// replicas refuse a further command. They never drop an answer that the client may still ask for.
    pub answers_max: NonZeroU32,
    /// The longest time that a session may stay unused, by the [log time](Envelope::at). With `None`, sessions never
    /// expire.
    ///
    /// One entry advances the log time by at most an eighth of this limit, so a single wrong clock cannot end all
    /// sessions. If a cluster seldom has a new entry, its sessions therefore live longer.
    pub idle_max: Option<Duration>,
}

impl Default for SessionLimits {
    /// Allows 1,024 sessions with 64 answers each, and no expiry.
    fn default() -> Self {
        let number = |number| NonZeroU32::new(number).expect("not zero");
        Self { sessions_max: number(1_024), answers_max: number(64), idle_max: None }
    }
}

/// The minimum number of entries after which an unused session can expire.
const IDLE_STEPS: u32 = 8;

/// The sessions of all clients, and the answers to their commands. `R` is the type of the state machine's answers.
///
/// Equal logs produce equal tables. A [`Sessions`] is a part of the state machine, so snapshots must include it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(try_from = "stored::Stored<R>"))]
pub struct Sessions<R> {
    limits: SessionLimits,
    /// The last applied entry.
    last: LogIndex,
    /// The log time.
    time: Instant,
    /// The leader's clock in the last entry that has a time.
    clock: Instant,
    open: Sorted<SessionId, Session<R>>,
    /// The sessions by the last entry that used them. An entry uses at most one session.
    #[cfg_attr(feature = "serde", serde(skip))]
    by_use: Sorted<LogIndex, SessionId>,
    #[cfg(feature = "lab")]
    #[cfg_attr(feature = "serde", serde(skip))]
    mistakes: crate::Mistakes,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
struct Session<R> {
    used: LogIndex,
    used_at: Instant,
    answered_below: Sequence,
    answers: Sorted<Sequence, R>,
}

/// The result of an entry.
#[derive(Debug)]
#[must_use]
pub enum Verdict<'a, R> {
    /// The session is open and has this id.
    Opened(SessionId),
    /// The command is new. Apply it, then store its [answer](Unanswered::answer).
    Fresh(Unanswered<'a, R>),
    /// The command was applied before. Send this stored answer, and do not apply the command again.
    Duplicate(&'a R),
    /// The client has said that it needs no answers below this number. Do nothing: this is an old copy of a command,
    /// and no client waits for its answer.
    Forgotten {
        /// The lowest number for which the client may still need an answer.
        answered_below: Sequence,
    },
    /// The session was used, and there is nothing to apply.
    KeptAlive,
    /// The session was closed.
    Closed,
}

/// A new command that must be applied now. Its answer must then be stored.
#[derive(Debug)]
#[must_use = "a command that is applied and not answered is applied again when the client sends it again"]
pub struct Unanswered<'a, R> {
    command: &'a Bytes,
    place: Vacant<'a, Sequence, R>,
}

impl<'a, R> Unanswered<'a, R> {
    /// The command.
    #[must_use]
    pub const fn command(&self) -> &'a Bytes {
        self.command
    }

    /// Stores the answer to the command, and returns it.
    pub fn answer(self, answer: R) -> &'a R {
        self.place.insert(answer)
    }
}

impl<R> Default for Sessions<R> {
    fn default() -> Self {
        Self::new(SessionLimits::default())
    }
}

impl<R> Sessions<R> {
    /// Creates an empty table, as before the first entry of the log.
    #[must_use]
    pub const fn new(limits: SessionLimits) -> Self {
        Self {
            limits,
            last: LogIndex::ZERO,
            time: Instant::ZERO,
            clock: Instant::ZERO,
            open: Sorted::new(),
            by_use: Sorted::new(),
            #[cfg(feature = "lab")]
            mistakes: crate::Mistakes::NONE,
        }
    }

    /// Applies the entry at `index`, which contains `envelope`. Every replica must call this for the same entries, in
    /// the order of the log. All replicas then get the same results.
    ///
    /// # Errors
    ///
    /// If the session is not open or the request is invalid. The host then applies no command, and should return the
    /// error to the client. The entry still advances the log time, and still counts as a use of its session. Only an
    /// entry that [does not come after](SessionError::NotAfter) the previous one changes nothing: it is a mistake of the
    /// host.
    pub fn apply<'a>(&'a mut self, index: LogIndex, envelope: &'a Envelope) -> Result<Verdict<'a, R>, SessionError> {
        if index <= self.last {
            return Err(SessionError::NotAfter { index, last: self.last });
        }
        self.last = index;
        self.pass_time(envelope.at);
        self.expire_idle();
        match &envelope.request {
            Request::Open => Ok(Verdict::Opened(self.open(index))),
            Request::KeepAlive { session } => self.touch(*session).map(|_| Verdict::KeptAlive),
            Request::Close { session } => {
                self.touch(*session)?;
                self.end(*session);
                Ok(Verdict::Closed)
            }
            Request::Command { session, sequence, answered_below, command } => {
                self.command(*session, *sequence, *answered_below, command)
            }
        }
    }

    /// Changes the limits. If more sessions are open than the new limits allow, those with the longest time since their
    /// last use end, in the order of the log. A session keeps all its answers, and accepts the next command when their
    /// number is below the limit.
    ///
    /// Call this only while you apply a log entry that asks for it, on every replica. If one server changed its limits
    /// alone, it would end different sessions from the other servers. Their states would differ, and a command could be
    /// applied twice.
    ///
    /// ```
    /// use core::num::NonZeroU32;
    /// use raftarium_core::sessions::{SessionLimits, Sessions};
    ///
    /// enum Command {
    ///     AllowSessions(NonZeroU32),
    /// }
    ///
    /// fn apply(sessions: &mut Sessions<u64>, command: &Command) {
    ///     match command {
    ///         Command::AllowSessions(max) => {
    ///             sessions.set_limits(SessionLimits { sessions_max: *max, ..*sessions.limits() });
    ///         }
    ///     }
    /// }
    /// # let mut sessions = Sessions::default();
    /// # apply(&mut sessions, &Command::AllowSessions(NonZeroU32::MIN));
    /// # assert_eq!(sessions.limits().sessions_max, NonZeroU32::MIN);
    /// ```
    pub fn set_limits(&mut self, limits: SessionLimits) {
        self.limits = limits;
        self.end_unused(count(limits.sessions_max));
        self.expire_idle();
    }

    /// Makes these mistakes from now on. The table makes only [one](crate::Mistake::RetryWithoutSession) of all
    /// mistakes. A snapshot does not include them, so set them again after you have read one.
    #[cfg(feature = "lab")]
    pub const fn make_mistakes(&mut self, mistakes: crate::Mistakes) {
        self.mistakes = mistakes;
    }

    fn open(&mut self, index: LogIndex) -> SessionId {
        self.end_unused(count(self.limits.sessions_max) - 1);
        let id = SessionId(index);
        let (used_at, answered_below, answers) = (self.time, Sequence(0), Sorted::new());
        self.open.insert(id, Session { used: index, used_at, answered_below, answers });
        self.by_use.insert(index, id);
        id
    }

    fn command<'a>(
        &'a mut self,
        id: SessionId,
        sequence: Sequence,
        answered_below: Sequence,
        command: &'a Bytes,
    ) -> Result<Verdict<'a, R>, SessionError> {
        let max = self.limits.answers_max;
        #[cfg(feature = "lab")]
        let again = self.mistakes.has(crate::Mistake::RetryWithoutSession);
        let session = self.touch(id)?;
        if answered_below > sequence {
            return Err(SessionError::AnsweredAhead { sequence, answered_below });
        }
        if answered_below > session.answered_below {
            session.answered_below = answered_below;
            session.answers = session.answers.split_off(&answered_below);
        }
        let answered_below = session.answered_below;
        if sequence < answered_below {
            return Ok(Verdict::Forgotten { answered_below });
        }
        #[cfg(feature = "lab")]
        if again {
            session.answers.remove(&sequence);
        }
        let full = session.answers.len() >= count(max);
        match session.answers.entry(sequence) {
            Entry::Occupied(answer) => Ok(Verdict::Duplicate(answer)),
            Entry::Vacant(_) if full => {
                Err(SessionError::TooManyUnanswered { session: id, sequence, answered_below, max })
            }
            Entry::Vacant(place) => Ok(Verdict::Fresh(Unanswered { command, place })),
        }
    }

    /// Marks the session as used by the current entry.
    fn touch(&mut self, id: SessionId) -> Result<&mut Session<R>, SessionError> {
        let session = self.open.get_mut(&id).ok_or(SessionError::NotOpen { session: id })?;
        self.by_use.remove(&session.used);
        (session.used, session.used_at) = (self.last, self.time);
        self.by_use.insert(self.last, id);
        Ok(session)
    }

    fn end(&mut self, id: SessionId) {
        if let Some(session) = self.open.remove(&id) {
            self.by_use.remove(&session.used);
        }
    }

    /// Ends the sessions with the longest time since their last use, until at most `most` are open.
    fn end_unused(&mut self, most: usize) {
        while self.open.len() > most {
            let Some((_, &unused)) = self.by_use.first_key_value() else { break };
            self.end(unused);
        }
    }

    /// Advances the log time by the difference between the clocks of two entries. The log time never goes back, and
    /// advances by at most one step. After a wrong clock, it continues from the next entry with the right time.
    fn pass_time(&mut self, clock: Instant) {
        let Some(idle_max) = self.limits.idle_max.filter(|_| clock != Instant::ZERO) else { return };
        let before = core::mem::replace(&mut self.clock, clock);
        let step = (idle_max / IDLE_STEPS).max(Duration::from_micros(1));
        self.time = self.time + clock.since(before).min(step);
    }

    fn expire_idle(&mut self) {
        let Some(idle_max) = self.limits.idle_max else { return };
        // The log time never goes back, so the session whose last use comes first in the log has been idle for longest.
        while let Some((_, &id)) = self.by_use.first_key_value() {
            if self.open.get(&id).is_some_and(|session| self.time.since(session.used_at) <= idle_max) {
                return;
            }
            self.by_use.pop_first();
            self.open.remove(&id);
        }
    }
}

/// Read access to the sessions.
impl<R> Sessions<R> {
    /// The current limits.
    #[must_use]
    pub const fn limits(&self) -> &SessionLimits {
        &self.limits
    }

    /// The log time, by which sessions [expire](SessionLimits::idle_max). It starts at zero.
    #[must_use]
    pub const fn time(&self) -> Instant {
        self.time
    }

    /// The last applied entry.
    #[must_use]
    pub const fn last(&self) -> LogIndex {
        self.last
    }

    /// Whether the session is open.
    #[must_use]
    pub fn contains(&self, session: SessionId) -> bool {
        self.open.contains_key(&session)
    }

    /// Returns the open sessions, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = SessionId> {
        self.open.keys().copied()
    }

    /// The number of stored answers in all sessions.
    #[must_use]
    pub fn answers(&self) -> usize {
        self.open.values().map(|session| session.answers.len()).sum()
    }

    /// Returns the stored answers by which an open session recognizes a repeated command.
    #[doc(hidden)]
    #[must_use]
    pub fn answers_of(&self, session: SessionId) -> Option<&Sorted<Sequence, R>> {
        self.open.get(&session).map(|session| &session.answers)
    }

    /// The number of open sessions.
    #[must_use]
    pub fn len(&self) -> usize {
        self.open.len()
    }

    /// Whether no session is open.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.open.is_empty()
    }
}

fn count(number: NonZeroU32) -> usize {
    usize::try_from(number.get()).unwrap_or(usize::MAX)
}

impl fmt::Display for SessionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "session {}", self.0)
    }
}

impl fmt::Display for Sequence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}
