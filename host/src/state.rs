//! The replicated state: the state machine of the service, the sessions of its clients, and the time of the cluster.

pub(crate) mod any;
pub(crate) mod control;
pub(crate) mod frozen;
pub(crate) mod spool;
pub(crate) mod stored;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, Request, Sequence, SessionId, SessionLimits, Sessions, Verdict};
use raftarium_core::{Entry, Instant, LogIndex, Payload};
use serde::{Deserialize, Serialize};

use self::any::{AnyAnswer, AnyState};
use self::control::Control;
use crate::encoding::digest::Digest;
use crate::encoding::order::{Experiments, Ordered};
use crate::encoding::{self, Readable, Source};
use crate::error::Error;
use crate::machine::StateMachine;

/// A new history begins at least this far after the last index that it knows.
const GAP: u64 = 1 << 32;

/// All that a snapshot contains.
pub(crate) struct State<M: StateMachine> {
    sessions: KeptAnswers<M>,
    machine: M,
    time: Instant,
    era: Era,
    /// Whether the cluster has switched to the named encoding.
    uses_names: bool,
    /// Whether the state comes from a snapshot, or has had a command.
    has_history: bool,
}

type KeptAnswers<M> = Sessions<Readable<<M as StateMachine>::Answer>>;

/// The limits of the sessions, each session with the numbers of its kept answers, and the state machine.
type Compared<M> = (SessionLimits, Vec<(SessionId, Vec<Sequence>)>, M);

/// The part of the state that only the library changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Era {
    /// The version whose behaviour is in force.
    version: u32,
    /// The indexes of commands and the numbers of sessions are this much larger than the indexes of their entries.
    offset: u64,
    /// Whether the next entry begins a new history.
    is_over: bool,
}

/// The result of a log entry that a client has proposed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Applied<A = AnyAnswer> {
    Opened(SessionId),
    Answered(A),
    /// The session was used or closed, or nobody waits for the answer.
    Done,
}

/// The result of an entry.
pub(crate) enum Step {
    Applied(Result<Applied, Error>),
    /// All servers hash their state here, so that it can be compared.
    Mark,
    /// This program can't read the entry, for this reason. It must apply nothing more.
    Unreadable(String),
    /// The cluster has switched to this version. The program is older.
    TooNew(u32),
    /// The cluster has switched to another version or encoding. A snapshot must replace the entries before this one.
    Switched,
    /// The cluster has switched to this version, and the program is newer still. It may have dropped the code for the commands
    /// and the state before the switch, so its result for them counts for nothing.
    MissedSwitch(u32),
}

impl<M: StateMachine> Default for State<M> {
    fn default() -> Self {
        let sessions = Sessions::new(M::session_limits());
        let (machine, era) = (M::default(), Era::default());
        Self { sessions, machine, time: Instant::ZERO, era, uses_names: false, has_history: false }
    }
}

/// The way in which an entry is skipped. Links and files store it, so new variants come last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Skip {
    /// Release 0.1.2 has skipped a panic, and has ended the session.
    Panicked,
    /// That release has skipped an unreadable command, and the session has continued.
    Unreadable,
    /// All members have agreed. The session continues, and refuses further copies of this command.
    Agreed,
}

impl<M: StateMachine> State<M> {
    /// Returns the state of a cluster in which nobody has opened a session.
    #[cfg(test)]
    pub(crate) fn with(machine: M) -> Self {
        Self { machine, ..Self::default() }
    }

    /// Applies an entry. The result depends only on the entry and the state, so it is the same on all servers. With `skip`, the
    /// operator has told all of them to refuse it.
    pub(crate) fn apply(&mut self, entry: &Entry, skip: Option<Skip>) -> Step {
        let Payload::Command(bytes) = &entry.payload else { return Step::Applied(Ok(Applied::Done)) };
        let envelope = match Envelope::decode(bytes.clone()) {
            Ok(envelope) => envelope,
            Err(error) => return Step::Applied(Err(Error::Refused(error.to_string().into()))),
        };
        self.time = self.time.max(envelope.at);
        if std::mem::take(&mut self.era.is_over) {
            // The lost history has fewer than one entry per microsecond.
            self.era.offset = self.time.as_micros().max(self.era.offset.saturating_add(GAP));
        }
        let at = self.at(entry.id.index);
        if let Some(skip) = skip {
            self.skip(skip, envelope, LogIndex(at.index));
            return Step::Applied(Err(Error::Refused("an operator has skipped this command".into())));
        }

        // Until the switch to this version, the earlier program also sends commands.
        let source = if self.era.version < M::VERSION { Source::OtherVersion } else { Source::SameVersion };
        let mut limits = *self.sessions.limits();
        let applied: Applied = match self.sessions.apply(LogIndex(at.index), &envelope) {
            Ok(Verdict::Fresh(unanswered)) => match encoding::decode(unanswered.command(), source) {
                Ok(command) => {
                    self.has_history = true;
                    M::limit_sessions(&command, &mut limits);
                    let answer = unanswered.answer(Readable(self.machine.apply(command, at)));
                    Applied::Answered(Box::new(answer.0.clone()))
                }
                Err(why) => return Step::Unreadable(format!("{why}. {}", source.advice())),
            },
            Ok(Verdict::Duplicate(answer)) => Applied::Answered(Box::new(answer.0.clone())),
            Ok(Verdict::Opened(session)) => Applied::Opened(session),
            Ok(Verdict::Forgotten { .. } | Verdict::KeptAlive | Verdict::Closed) => Applied::Done,
            Err(error) => {
                return Control::of(&envelope.request)
                    .map_or(Step::Applied(Err(Error::Session(error))), |control| self.obey(control));
            }
        };
        if limits != *self.sessions.limits() {
            self.sessions.set_limits(limits);
        }
        Step::Applied(Ok(applied))
    }

    /// Returns the hash by which servers compare their states.
    ///
    /// It covers the sessions, but not the answers that they keep. After an upgrade, one server has an answer from its snapshot, and
    /// another has computed that answer again with a new field, although both have the same data.
    pub(crate) fn digest(&self) -> Result<Digest, String> {
        Digest::of(&self.compared())
    }

    /// Returns the same digest with the order of the sequences, for `compare` and for the check before a switch.
    pub(crate) fn ordered_digest(&self) -> Result<Ordered, String> {
        Ordered::of::<Compared<M>>(&self.compared(), &mut Experiments::default())
    }

    fn compared(&self) -> Compared<&M> {
        let sessions = self.sessions.iter().map(|session| {
            let answers = self.sessions.answers_of(session).into_iter().flat_map(|answers| answers.keys());
            (session, answers.copied().collect())
        });
        (*self.sessions.limits(), sessions.collect(), &self.machine)
    }

    fn obey(&mut self, control: Result<Control, String>) -> Step {
        match control {
            Ok(Control::Mark) => return Step::Mark,
            Ok(Control::Version(version) | Control::Switch(version)) if version > M::VERSION => {
                return Step::TooNew(version);
            }
            Ok(Control::Version(version)) if version > self.era.version => return self.switch_to(version),
            Ok(Control::Switch(version)) if version > self.era.version || !self.uses_names => {
                if version < M::VERSION && self.has_history {
                    return Step::MissedSwitch(version);
                }
                self.uses_names = true;
                return self.switch_to(version);
            }
            Ok(Control::NewHistory) => self.era.is_over = true,
            Ok(Control::Nothing | Control::Skip(_) | Control::Version(_) | Control::Switch(_)) => {}
            Err(why) => return Step::Unreadable(format!("{why}. Start a program with a later release of Raftarium")),
        }
        Step::Applied(Ok(Applied::Done))
    }

    fn switch_to(&mut self, version: u32) -> Step {
        self.era.version = self.era.version.max(version);
        if self.has_history { Step::Switched } else { Step::Applied(Ok(Applied::Done)) }
    }

    fn skip(&mut self, skip: Skip, mut envelope: Envelope, index: LogIndex) {
        if let Request::Command { session, sequence, .. } = envelope.request {
            // A session forgets all numbers below the first unanswered one. The next number stays free, because it gets no answer.
            let next = Sequence(sequence.0.saturating_add(1));
            match skip {
                Skip::Panicked => envelope.request = Request::Close { session },
                Skip::Unreadable => {}
                Skip::Agreed => {
                    envelope.request =
                        Request::Command { session, sequence: next, answered_below: next, command: Bytes::new() };
                }
            }
        }
        let _ = self.sessions.apply(index, &envelope);
    }
}

#[cfg(test)]
mod tests {
    use raftarium_core::{EntryId, Term};

    use super::*;
    use crate::encoding::Encoding;
    use crate::machine::tests::Pairs;

    /// During an upgrade, only some programs can read a command.
    #[test]
    fn a_skip_has_the_same_effect_whether_the_program_can_read_the_command_or_not() {
        let readable = encoding::encode_as(&("x", "1"), Encoding::Named).expect("a command");
        for (skip, goes_on) in [(Skip::Panicked, false), (Skip::Unreadable, true), (Skip::Agreed, true)] {
            for command in [readable.clone(), vec![9]] {
                let (mut state, session) = (State::<Pairs>::default(), SessionId(LogIndex(1)));
                let mut apply = |index, request, skip| {
                    let payload = Payload::Command(Envelope::from(request).encode().into());
                    let step = state.apply(&Entry { id: EntryId::new(LogIndex(index), Term(1)), payload }, skip);
                    matches!(step, Step::Applied(Ok(_)))
                };
                let (sequence, answered_below, command) = (Sequence(1), Sequence(1), command.into());
                assert!(apply(1, Request::Open, None));
                assert!(!apply(2, Request::Command { session, sequence, answered_below, command }, Some(skip)));
                assert_eq!(apply(3, Request::KeepAlive { session }, None), goes_on, "{skip:?}");
            }
        }
    }

    #[test]
    fn an_agreed_skip_concerns_one_command_and_its_copies() {
        let (mut state, session) = (State::<Pairs>::default(), SessionId(LogIndex(1)));
        let command = |number: u64| {
            let command = encoding::encode_as(&(number.to_string(), ""), Encoding::Named).expect("two texts").into();
            Request::Command { session, sequence: Sequence(number), answered_below: Sequence(1), command }
        };

        for (index, request) in (1..).zip([Request::Open, command(1), command(2), command(3), command(2)]) {
            let payload = Payload::Command(Envelope::from(request).encode().into());
            let entry = Entry { id: EntryId::new(LogIndex(index), Term(1)), payload };
            state.apply(&entry, (index == 3).then_some(Skip::Agreed));
        }
        assert_eq!(Vec::from_iter(state.machine.0.keys()), ["1", "3"]);
    }
}
