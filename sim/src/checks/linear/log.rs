//! The cheap check. The log fixes the order of all operations, so no search is necessary.
//!
//! Every answer names the entry that applied its operation. The answer to a read without an entry names the last index
//! that the server had applied. The order of the log is a linearization under two conditions. First, a replay of the
//! log gives the same answers. Second, no answer names an earlier entry than one that was acknowledged before the call
//! (Herlihy and Wing, 1990; dissertation §6.3 and §6.4).

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raftarium_core::LogIndex;
use raftarium_core::sorted::Sorted;

use super::anomaly::{Anomaly, numbered};
use crate::model::footprint::TEXT;
use crate::model::key::{KeyOp, KeyOutput};
use crate::model::request::RequestId;
use crate::model::shared_map::SharedMap;

/// The number of recent entries that answers can be compared with.
const ENTRIES_MAX: usize = 1_024;
/// The maximum number of requests to remember.
const REQUESTS_MAX: usize = 1_024;

/// The check of all answers against the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub struct LogCheck {
    /// The highest index that any server has applied.
    last: LogIndex,
    /// The highest index that a client has learned from an answer.
    acknowledged: LogIndex,
    /// Whether the state is unknown, because some entries were never seen to be applied.
    gap: bool,
    entries: Sorted<LogIndex, Arc<Replayed>>,
    /// The recent values of each key. The keys have no limit, and arrive in any order.
    values: SharedMap<Arc<Vec<Version>>>,
    /// The number of versions that are not the latest of their key.
    older_versions: usize,
    requests: Sorted<RequestId, Arc<Asked>>,
}

/// A value, and the index of the entry that set it.
type Version = (LogIndex, Option<Arc<str>>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Replayed {
    key: String,
    op: KeyOp,
    output: KeyOutput,
    answered: Option<RequestId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Asked {
    key: String,
    op: KeyOp,
    /// The highest acknowledged index at the time of the call.
    floor: LogIndex,
    /// The entry that the answer named.
    entry: Option<LogIndex>,
}

impl LogCheck {
    /// Estimates the size of a copy in bytes, without the keys and their latest values, which it shares.
    pub(super) fn copy_bytes(&self) -> usize {
        self.entries.len() * (size_of::<Replayed>() + 2 * TEXT)
            + self.requests.len() * (size_of::<Asked>() + 2 * TEXT)
            + self.older_versions * (size_of::<Version>() + TEXT)
    }

    /// Estimates the size of the keys and their latest values in bytes.
    pub(super) const fn key_bytes(&self) -> usize {
        self.values.len() * (size_of::<Version>() + 3 * TEXT)
    }

    /// Records a client's request.
    pub fn called(&mut self, id: RequestId, key: &str, op: &KeyOp) {
        if self.requests.len() >= REQUESTS_MAX {
            self.requests.pop_first();
        }
        let asked = Asked { key: key.to_string(), op: op.clone(), floor: self.acknowledged, entry: None };
        self.requests.insert(id, Arc::new(asked));
    }

    /// Records that a server applied the entry at `index`. `op` is the operation on a key, or `None` if the entry has
    /// none. Only the first server to apply an index counts. Another rule checks that all others apply the same entry.
    pub fn applied(&mut self, index: LogIndex, op: Option<(&str, &KeyOp)>) {
        if index <= self.last {
            return;
        }
        self.gap |= index.0 > self.last.0 + 1;
        self.last = index;
        if let Some((key, op)) = op {
            let output = self.replay(index, key, op);
            let replayed = Replayed { key: key.to_string(), op: op.clone(), output, answered: None };
            self.entries.insert(index, Arc::new(replayed));
        }
        if self.entries.len() > ENTRIES_MAX {
            self.entries.pop_first();
        }
    }

    fn replay(&mut self, index: LogIndex, key: &str, op: &KeyOp) -> KeyOutput {
        let versions = self.values.entry(key);
        let mut value = versions.last().and_then(|(_, value)| value.as_deref().map(String::from));
        let before = value.clone();
        let output = op.apply(&mut value);
        if value != before {
            let versions = Arc::make_mut(versions);
            self.older_versions += usize::from(!versions.is_empty());
            versions.push((index, value.map(Arc::from)));
            if versions.len() > ENTRIES_MAX {
                versions.drain(..ENTRIES_MAX / 2);
                self.older_versions -= ENTRIES_MAX / 2;
            }
        }
        output
    }

    /// Checks an answer that names the entry at `index`.
    ///
    /// # Errors
    ///
    /// A description of the contradiction between the answer and the log.
    pub fn answered(&mut self, id: RequestId, index: LogIndex, output: &KeyOutput) -> Result<(), String> {
        self.check_answer(id, index, output).map_err(|anomaly| anomaly.text(id, &numbered))
    }

    /// Works like [`Self::answered`], but returns the facts of a contradiction.
    pub(super) fn check_answer(&mut self, id: RequestId, index: LogIndex, output: &KeyOutput) -> Result<(), Anomaly> {
        self.acknowledged = self.acknowledged.max(index);
        if index > self.last {
            return Err(Anomaly::NotApplied { index });
        }
        let (Some(asked), Some(entry)) = (self.requests.get_mut(&id), self.entries.get_mut(&index)) else {
            return Ok(());
        };
        let (asked, entry) = (Arc::make_mut(asked), Arc::make_mut(entry));
        if let Some(other) = entry.answered.replace(id).filter(|&other| other != id) {
            return Err(Anomaly::SharedEntry { index, other });
        }
        if let Some(other) = asked.entry.replace(index).filter(|&other| other != index) {
            return Err(Anomaly::AppliedTwice { index, other });
        }
        if (&entry.key, &entry.op) != (&asked.key, &asked.op) {
            return Err(Anomaly::OtherOperation { index, key: entry.key.clone(), op: entry.op.clone() });
        }
        if index <= asked.floor {
            return Err(Anomaly::AppliedEarly { index, floor: asked.floor });
        }
        if self.gap {
            return Ok(());
        }
        if entry.output != *output {
            return Err(Anomaly::WrongOutput { index, given: output.clone(), expected: entry.output.clone() });
        }
        Ok(())
    }

    /// Checks the answer `output` to a read without an entry. The server had applied all entries up to `index`.
    ///
    /// # Errors
    ///
    /// A description of the contradiction between the answer and the log.
    pub fn read(&mut self, id: RequestId, index: LogIndex, output: &KeyOutput) -> Result<(), String> {
        self.check_read(id, index, output).map_err(|anomaly| anomaly.text(id, &numbered))
    }

    /// Works like [`Self::read`], but returns the facts of a contradiction.
    pub(super) fn check_read(&mut self, id: RequestId, index: LogIndex, output: &KeyOutput) -> Result<(), Anomaly> {
        self.acknowledged = self.acknowledged.max(index);
        if index > self.last {
            return Err(Anomaly::ReadAhead { index });
        }
        let Some(asked) = self.requests.get(&id) else {
            return Ok(());
        };
        if index < asked.floor {
            return Err(Anomaly::StaleRead { index, floor: asked.floor });
        }
        let versions = self.values.get(&asked.key).map_or(&[][..], |versions| versions.as_slice());
        let known = versions.partition_point(|&(from, _)| from <= index);
        let forgotten = known == 0 && versions.len() >= ENTRIES_MAX / 2;
        if self.gap || forgotten {
            return Ok(());
        }
        let mut value = known.checked_sub(1).and_then(|place| versions[place].1.as_deref().map(String::from));
        let expected = asked.op.apply(&mut value);
        if expected != *output {
            return Err(Anomaly::WrongRead { index, given: output.clone(), expected });
        }
        Ok(())
    }
}
