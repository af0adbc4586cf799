//! The history of client requests, with the linearizability checks.

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raftarium_core::LogIndex;
use raftarium_core::sorted::Sorted;
use serde::{Deserialize, Serialize};

use super::anomaly::{Anomaly, numbered};
use super::log::LogCheck;
use super::online::KeyCheck;
use super::search::Witness;
use super::verdict::Verdict;
use super::window::{Kept, Window};
use crate::model::footprint::TEXT;
use crate::model::key::{KeyOp, KeyOutcome, KeyOutput};
use crate::model::request::RequestId;

/// The maximum number of keys to watch. Requests for other keys are only compared with the log.
pub const KEYS_MAX: usize = 256;
/// The maximum number of unanswered requests to remember.
const OPEN_MAX: usize = 4_096;

/// The source of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Origin {
    /// The log entry that carried out the operation.
    Entry(LogIndex),
    /// A read without a log entry. The server had applied all entries up to this index.
    Read(LogIndex),
}

/// A violation in a client history.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Flaw {
    /// An answer contradicts the log.
    Log {
        /// The request.
        request: RequestId,
        /// A description of the contradiction.
        story: String,
    },
    /// No single copy of the data could have given the answers for this key.
    Key {
        /// The key.
        key: String,
        /// The request that revealed the violation when it returned.
        request: RequestId,
        /// The explanation by the full search. `None` if the search gave up or the history was too long to keep.
        witness: Option<Witness>,
    },
}

/// The result of the check of one key.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct KeyReport {
    /// The key.
    pub key: String,
    /// The verdict.
    pub verdict: Verdict,
    /// The number of possible courses of events that the check still distinguishes.
    pub possibilities: u64,
}

/// The client history of a simulated world. It expects all calls, applied entries and returns in the order in which
/// they happen.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub struct ClientHistory {
    log: LogCheck,
    keys: Sorted<String, Arc<Watch>>,
    /// The state of each key before the first request.
    before: Sorted<String, Before>,
    /// The keys of unanswered requests.
    open: Sorted<RequestId, String>,
    place: u64,
    unwatched: u64,
    /// Whether the check of a key has ignored a result, because its client had given up.
    has_late_result: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Watch {
    check: KeyCheck,
    window: Window,
}

/// The state of a key before the first request.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
struct Before {
    value: Option<String>,
    /// Uncommitted operations in the initial logs, which may still take effect.
    open: Vec<(RequestId, KeyOp)>,
}

impl ClientHistory {
    /// Returns the results for all watched keys, in the order of the keys.
    #[must_use]
    pub fn keys(&self) -> Vec<KeyReport> {
        let report = |(key, watch): (&String, &Arc<Watch>)| KeyReport {
            key: key.clone(),
            verdict: watch.check.verdict(),
            possibilities: u64::try_from(watch.check.possibilities()).unwrap_or(u64::MAX),
        };
        self.keys.iter().map(report).collect()
    }

    /// Returns the number of requests for keys that are not watched, because [`KEYS_MAX`] other keys are.
    #[must_use]
    pub const fn unwatched(&self) -> u64 {
        self.unwatched
    }

    /// Whether the checks have ignored a result, so that only the full search can tell whether it is right.
    pub(crate) const fn has_late_result(&self) -> bool {
        self.has_late_result
    }

    /// Returns the keys for which the check has found a violation.
    pub(crate) fn violated_keys(&self) -> impl Iterator<Item = &str> {
        self.keys.iter().filter(|(_, watch)| watch.check.verdict() == Verdict::Violated).map(|(key, _)| key.as_str())
    }

    /// Returns the check of a key, and its recent history up to the end of that check.
    pub(super) fn kept(&self, key: &str) -> Option<(&KeyCheck, Kept<'_>)> {
        let watch = self.keys.get(key)?;
        Some((&watch.check, watch.window.kept()?))
    }

    /// Sets the initial state. The operations in `done` have taken effect, in this order. The operations in `open` are
    /// in a log but uncommitted, so each of them may still take effect.
    pub fn begins_with<'a>(
        &mut self,
        done: impl Iterator<Item = (&'a str, KeyOp)>,
        open: impl Iterator<Item = (&'a str, KeyOp)>,
    ) {
        for (key, op) in done {
            op.apply(&mut self.before.entry(key.to_string()).or_default().value);
        }
        // These ids count down from the maximum. They cannot clash with real requests, which count up from 0.
        for (number, (key, op)) in (0..u32::MAX).rev().zip(open) {
            self.before.entry(key.to_string()).or_default().open.push((RequestId(number), op));
        }
    }

    /// Estimates the size of the map of all keys in bytes. A copy shares it.
    pub(crate) const fn key_bytes(&self) -> usize {
        self.log.key_bytes()
    }

    /// Estimates the size of a copy in bytes.
    pub(crate) fn copy_bytes(&self) -> usize {
        let keys = self.keys.values().map(|watch| watch.check.copy_bytes() + watch.window.copy_bytes());
        let open = self.open.len() * (size_of::<(RequestId, String)>() + 2 * TEXT);
        self.log.copy_bytes() + keys.sum::<usize>() + self.keys.len() * (size_of::<Watch>() + 2 * TEXT) + open
    }

    /// Records a client's request.
    pub fn called(&mut self, id: RequestId, key: &str, op: &KeyOp) {
        self.place += 1;
        self.log.called(id, key, op);
        if self.keys.len() >= KEYS_MAX && !self.keys.contains_key(key) {
            self.unwatched += 1;
            return;
        }
        if self.open.len() >= OPEN_MAX {
            self.open.pop_first();
        }
        self.open.insert(id, key.to_string());
        let (before, place) = (self.before.get(key), self.place);
        let watch = self.keys.entry(key.to_string()).or_insert_with(|| Arc::new(Watch::new(before, place)));
        if watch.goes_on() {
            let watch = Arc::make_mut(watch);
            watch.window.called(&watch.check, self.place, id, op);
            watch.check.called(id, op);
        }
    }

    /// Records that a server applied the entry at `index`. `op` is the operation on a key, or `None` if the entry has
    /// none.
    pub fn applied(&mut self, index: LogIndex, op: Option<(&str, &KeyOp)>) {
        self.log.applied(index, op);
    }

    /// Records the outcome of a request, and returns the violations that it reveals.
    pub fn returned(&mut self, id: RequestId, outcome: &KeyOutcome, origin: Option<Origin>) -> Vec<Flaw> {
        let flaw = |anomaly: Anomaly| match anomaly {
            Anomaly::NoOrder { key, witness } => Flaw::Key { key, request: id, witness },
            _ => Flaw::Log { request: id, story: anomaly.text(id, &numbered) },
        };
        self.check_return(id, outcome, origin).into_iter().map(flaw).collect()
    }

    /// Works like [`Self::returned`], but returns the facts of each violation.
    pub(crate) fn check_return(&mut self, id: RequestId, outcome: &KeyOutcome, origin: Option<Origin>) -> Vec<Anomaly> {
        self.place += 1;
        let mut anomalies = Vec::new();
        if let KeyOutcome::Returned(output) = outcome {
            let compared = match origin {
                Some(Origin::Entry(index)) => self.log.check_answer(id, index, output),
                Some(Origin::Read(index)) => self.log.check_read(id, index, output),
                None => Ok(()),
            };
            anomalies.extend(compared.err());
        }
        let key = match outcome {
            // The request may still be answered.
            KeyOutcome::Unknown => self.open.get(&id).cloned(),
            KeyOutcome::Returned(_) | KeyOutcome::Never => self.open.remove(&id),
        };
        let Some((key, watch)) = key.and_then(|key| self.keys.get_mut(&key).map(|watch| (key, watch))) else {
            return anomalies;
        };
        if !watch.goes_on() {
            return anomalies;
        }
        self.has_late_result |= matches!(outcome, KeyOutcome::Returned(_)) && !watch.check.listens(id);
        let watch = Arc::make_mut(watch);
        if watch.tell(self.place, id, outcome) == Verdict::Violated {
            let witness = watch.window.explain(id, self.place);
            anomalies.push(Anomaly::NoOrder { key, witness });
        }
        anomalies
    }
}

impl Watch {
    fn new(before: Option<&Before>, place: u64) -> Self {
        let value = before.and_then(|before| before.value.clone());
        let mut watch = Self { check: KeyCheck::new(value.as_deref()), window: Window::new(value) };
        for (id, op) in before.iter().flat_map(|before| &before.open) {
            watch.window.called(&watch.check, place, *id, op);
            watch.check.called(*id, op);
            watch.check.unknown(*id);
        }
        watch
    }

    const fn goes_on(&self) -> bool {
        !self.check.has_ended()
    }

    fn tell(&mut self, place: u64, id: RequestId, outcome: &KeyOutcome) -> Verdict {
        match outcome {
            KeyOutcome::Returned(output) => self.returned(place, id, output),
            KeyOutcome::Unknown => self.check.unknown(id),
            KeyOutcome::Never => {
                self.window.never(id);
                self.check.never(id);
            }
        }
        self.check.verdict()
    }

    fn returned(&mut self, place: u64, id: RequestId, output: &KeyOutput) {
        // The check ignores some late answers. The search need not explain them either.
        if self.check.listens(id) {
            self.window.returned(place, id, output);
            self.check.returned(id, output);
        }
    }
}
