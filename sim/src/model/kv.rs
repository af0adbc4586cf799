//! The replicated state machine: a key-value store.

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::num::NonZeroU32;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, Request, Sequence, SessionId, SessionLimits, Sessions, Verdict};
use raftarium_core::{Entry, EntryId, Mistakes, Payload};
use serde::ser::SerializeMap;
use serde::{Deserialize, Serialize, Serializer};
use xxhash_rust::xxh3::xxh3_64_with_seed;

use crate::model::encode;
use crate::model::footprint::TEXT;
use crate::model::key::{KeyOp, KeyOutput};
use crate::model::log_command::LogCommand;
use crate::model::op::Op;
use crate::model::request::Answer;
use crate::model::shared_map::SharedMap;

/// The value of each key.
pub(crate) type Pairs = SharedMap<Arc<str>>;

/// The approximate size of a key with its value, in bytes.
pub(crate) const PAIR_BYTES: usize = 4 * TEXT;

/// The state of a server's state machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default, Serialize)]
pub struct Kv {
    values: Pairs,
    sessions: Sessions<Remembered>,
    /// The sum of the hashes of all pairs. It makes large states cheap to compare after every event.
    #[serde(skip)]
    sum: u64,
}

/// The serialized form of [`Kv`].
#[derive(Deserialize)]
#[serde(rename = "Kv")]
struct Stored {
    /// Postcard writes a map like a list of pairs.
    values: Vec<(String, String)>,
    sessions: Sessions<Remembered>,
}

impl Serialize for Pairs {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.len()))?;
        self.iter().try_for_each(|(key, value)| map.serialize_entry(key, &**value))?;
        map.end()
    }
}

/// The stored answer to a session's command, with the entry that was applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
struct Remembered {
    entry: EntryId,
    output: KeyOutput,
}

/// The effect of applying an entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Effect {
    /// The operation that was applied, if there was one.
    pub(crate) op: Option<Op>,
    /// The operation's session and sequence number, if it has them.
    pub(crate) once: Option<(SessionId, Sequence)>,
    /// The answer for the client, if there is one.
    pub(crate) answer: Option<Answer>,
    /// The report of an operation that was applied before.
    pub(crate) repeat: Option<Repeat>,
}

/// A request is applied although its session knows it. Only a deliberate mistake causes this (§8).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Repeat {
    pub(crate) entry: EntryId,
    pub(crate) known: KnownRequest,
    /// The key of the operation. `before` and `after` are its values.
    pub(crate) key: String,
    pub(crate) before: Option<String>,
    pub(crate) after: Option<String>,
}

/// A request whose answer is stored in its session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct KnownRequest {
    pub(crate) number: Sequence,
    /// The entry that has produced the answer.
    pub(crate) entry: EntryId,
    /// The highest number that the session has applied.
    pub(crate) last: Sequence,
}

impl Kv {
    /// Sets the mistakes that the server makes on purpose. Some of them concern the session table.
    pub(crate) const fn make_mistakes(&mut self, mistakes: Mistakes) {
        self.sessions.make_mistakes(mistakes);
    }

    /// Returns an empty state with space for `sessions_max` sessions.
    pub(crate) fn new(sessions_max: NonZeroU32) -> Self {
        let limits = SessionLimits { sessions_max, ..SessionLimits::default() };
        Self { values: Pairs::default(), sessions: Sessions::new(limits), sum: 0 }
    }

    pub(crate) fn apply(&mut self, entry: &Entry) -> Effect {
        let nothing = Effect { op: None, once: None, answer: None, repeat: None };
        let Payload::Command(bytes) = &entry.payload else { return nothing };
        match LogCommand::decode(bytes) {
            None => nothing,
            Some(LogCommand::Plain(op)) => {
                let answer = Answer::Committed { entry: entry.id, result: apply(&mut self.values, &mut self.sum, &op) };
                Effect { op: Some(op), once: None, answer: Some(answer), repeat: None }
            }
            Some(LogCommand::Session(envelope)) => self.apply_in_session(entry.id, &envelope),
        }
    }

    fn apply_in_session(&mut self, entry: EntryId, envelope: &Envelope) -> Effect {
        let known = self.known_request(envelope);
        let Self { values, sessions, sum } = self;
        let only = |answer| Effect { op: None, once: None, answer, repeat: None };
        match sessions.apply(entry.index, envelope) {
            Ok(Verdict::Opened(session)) => only(Some(Answer::Opened { entry, session })),
            Ok(Verdict::Fresh(unanswered)) => {
                let Some(op) = Op::decode(unanswered.command()) else { return only(None) };

                let mut repeat = None;
                if let Some(known) = known {
                    let (key, _) = KeyOp::of(&op);
                    let before = copy_of(values, key);
                    repeat = Some(Repeat { entry, known, key: key.to_string(), before, after: None });
                }
                let result = apply(values, sum, &op);
                if let Some(repeat) = &mut repeat {
                    repeat.after = copy_of(values, &repeat.key);
                }

                let remembered = unanswered.answer(Remembered { entry, output: result });
                let answer = remembered.answer();
                Effect { op: Some(op), once: number(envelope), answer: Some(answer), repeat }
            }
            Ok(Verdict::Duplicate(remembered)) => only(Some(remembered.answer())),
            Ok(Verdict::Forgotten { .. } | Verdict::KeptAlive | Verdict::Closed) => only(None),
            Err(_) => only(Some(Answer::SessionEnded { entry })),
        }
    }

    fn known_request(&self, envelope: &Envelope) -> Option<KnownRequest> {
        let (session, number) = number(envelope)?;
        let answers = self.sessions.answers_of(session)?;
        let (&last, _) = answers.last_key_value()?;
        Some(KnownRequest { number, entry: answers.get(&number)?.entry, last })
    }

    /// Returns the value of a key.
    pub(crate) fn read(&self, key: &str) -> KeyOutput {
        KeyOutput::Value(copy_of(&self.values, key))
    }

    /// Returns the value of a key, without a copy.
    pub(crate) fn value(&self, key: &str) -> Option<&str> {
        self.values.get(key).map(|value| &**value)
    }

    pub(crate) const fn pairs(&self) -> &Pairs {
        &self.values
    }

    /// Shares the memory of the pairs that `other` also has. Returns the approximate size of the other pairs in bytes.
    pub(crate) fn share_with(&mut self, other: &Self) -> usize {
        self.values.share_with(&other.values) * PAIR_BYTES
    }

    /// Returns a hash of the keys and values, which ignores the sessions.
    pub(crate) const fn hash_of_pairs(&self) -> u64 {
        self.sum
    }

    /// Returns the approximate size of a copy in bytes, without the pairs, which it shares.
    pub(crate) fn copy_bytes(&self) -> usize {
        let answers = self.sessions.answers() * (size_of::<Remembered>() + 2 * TEXT);
        self.sessions.iter().count() * 4 * TEXT + answers
    }

    /// Serializes the whole state.
    pub(crate) fn snapshot(&self) -> Bytes {
        encode::append(self, Vec::new()).into()
    }

    /// Restores the state from the bytes of [`Self::snapshot`].
    pub(crate) fn from_snapshot(bytes: &[u8]) -> Option<Self> {
        let Stored { values: stored, sessions } = postcard::from_bytes(bytes).ok()?;
        let mut values = Pairs::default();
        for (key, value) in &stored {
            *values.entry(key) = value.as_str().into();
        }
        let sum = values.iter().map(|(key, value)| pair(key, value)).fold(0, u64::wrapping_add);
        Some(Self { values, sessions, sum })
    }

    /// Returns a hash of the state. Equal states have equal hashes.
    pub(crate) fn fingerprint(&self) -> u64 {
        let sessions = encode::append(&self.sessions, Vec::with_capacity(256));
        xxh3_64_with_seed(&sessions, self.sum)
    }

    /// Iterates over all keys and their values, in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.values.iter().map(|(key, value)| (key, &**value))
    }

    /// Iterates over the open sessions, oldest first.
    pub fn sessions(&self) -> impl Iterator<Item = SessionId> {
        self.sessions.iter()
    }
}

impl Remembered {
    fn answer(&self) -> Answer {
        Answer::Committed { entry: self.entry, result: self.output.clone() }
    }
}

fn copy_of(values: &Pairs, key: &str) -> Option<String> {
    values.get(key).map(|value| String::from(&**value))
}

fn apply(values: &mut Pairs, sum: &mut u64, op: &Op) -> KeyOutput {
    let (key, op) = KeyOp::of(op);
    let before = values.get(key).map(|value| &**value);
    let mut value = before.map(String::from);
    let output = op.apply(&mut value);

    // A change would copy the shared nodes above the key, so a read must leave the map alone.
    if value.as_deref() != before {
        let hash = |value: Option<&str>| value.map_or(0, |value| pair(key, value));
        *sum = sum.wrapping_sub(hash(before)).wrapping_add(hash(value.as_deref()));
        match value {
            Some(value) => *values.entry(key) = value.as_str().into(),
            None => values.remove(key),
        }
    }
    output
}

fn pair(key: &str, value: &str) -> u64 {
    xxh3_64_with_seed(value.as_bytes(), xxh3_64_with_seed(key.as_bytes(), 0))
}

fn number(envelope: &Envelope) -> Option<(SessionId, Sequence)> {
    match &envelope.request {
        Request::Command { session, sequence, .. } => Some((*session, *sequence)),
        Request::Open | Request::KeepAlive { .. } | Request::Close { .. } => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use raftarium_core::{LogIndex, Term};

    fn after(ops: &[Op]) -> Kv {
        let mut kv = Kv::default();
        for (index, op) in (1..).zip(ops) {
            let payload = Payload::Command(LogCommand::Plain(op.clone()).encode().into());
            kv.apply(&Entry { id: EntryId::new(LogIndex(index), Term(1)), payload });
        }
        kv
    }

    fn put(key: &str, value: &str) -> Op {
        Op::Put { key: key.into(), value: value.into() }
    }

    #[test]
    fn equal_states_have_equal_fingerprints() {
        let straight = after(&[put("a", "1"), put("b", "2")]);
        let detour = after(&[
            put("b", "7"),
            put("c", "3"),
            Op::Increment { key: "a".into(), by: 1 },
            Op::CompareAndSet { key: "b".into(), expected: Some("7".into()), value: "2".into() },
            Op::Delete { key: "c".into() },
        ]);
        assert_eq!(straight.fingerprint(), detour.fingerprint());
        let kept = Kv::from_snapshot(&detour.snapshot()).expect("it was just written");
        assert_eq!(kept, detour);
    }

    #[test]
    fn different_states_have_different_fingerprints() {
        let states = [&[][..], &[put("a", "1")], &[put("a", "2")], &[put("1", "a")], &[put("a", "")], &[put("b", "1")]];
        let mut prints: Vec<u64> = states.map(|ops| after(ops).fingerprint()).into();
        prints.sort_unstable();
        prints.dedup();
        assert_eq!(prints.len(), states.len());
    }
}
