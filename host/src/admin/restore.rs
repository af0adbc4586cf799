//! Turns a backup into the data with which the servers of a new cluster start.

use std::collections::BTreeMap;

use raftarium_core::sessions::Envelope;
use raftarium_core::{Entry, EntryId, LogIndex, Payload, Term};

use crate::error::catch_panic;
use crate::server::service::Service;
use crate::state::any::AnyState;
use crate::state::control::Control;
use crate::state::{Skip, Step, stored};
use crate::storage::backup::{self, Backup, Tail};

/// The term of all restored entries.
pub(super) const TERM: Term = Term(1);

/// The data of a restored server. Its next entry begins a new history.
pub(super) struct Restored {
    /// The last entry in the snapshot.
    pub(super) base: EntryId,
    /// `None` if the log begins with its first entry.
    pub(super) snapshot: Option<Vec<u8>>,
    pub(super) entries: Vec<Entry>,
    pub(super) skipped: BTreeMap<LogIndex, Skip>,
}

impl Restored {
    /// Fails unless this program can start from the backup.
    pub(super) fn from_backup(service: Service, bytes: &[u8]) -> Result<Self, String> {
        let Backup { base, state, tail } = backup::read(bytes)?;
        let decode =
            |state| (service.decode_state)(state).map_err(|why| format!("this program can't read its state: {why}"));

        let Some(tail) = tail else {
            decode(state)?;
            let snapshot = stored::with_new_history(state)?;
            (service.decode_state)(&snapshot).map_err(|why| format!("a server could not start from it: {why}"))?;
            // A backup of an empty cluster has no entry.
            let base = EntryId::new(base.max(LogIndex(1)), TERM);
            return Ok(Self { base, snapshot: Some(snapshot), entries: vec![], skipped: BTreeMap::new() });
        };

        let Tail { program, entries, skipped } = tail;
        let new_history = Payload::Command(Envelope::from(Control::NewHistory.request()).encode().into());
        let entry = |(payload, index)| {
            let payload = if matches!(payload, Payload::Command(_)) { payload } else { Payload::NoOp };
            Entry { id: EntryId::new(LogIndex(index), TERM), payload }
        };
        let entries = entries.into_iter().chain([new_history]).zip(base.0 + 1..).map(entry).collect();

        let (restored, state) = if base == LogIndex::ZERO {
            (Self { base: EntryId::ZERO, snapshot: None, entries, skipped }, (service.new_state)())
        } else {
            (Self { base: EntryId::new(base, TERM), snapshot: Some(state.to_vec()), entries, skipped }, decode(state)?)
        };
        let in_force = restored.replay(state).map_err(|why| format!("{why}. Restore it with version {program}"))?;

        // A program must behave like the version before it, but it may have dropped the behaviour of older ones.
        if service.version.saturating_sub(in_force) > 1 {
            return Err(format!(
                "its log has commands of version {in_force}, which this program may apply differently. Restore it with version \
                 {in_force} or {}",
                in_force + 1
            ));
        }
        Ok(restored)
    }

    /// Applies the entries, as each server will. Returns the version that is then in force.
    fn replay(&self, mut state: Box<dyn AnyState>) -> Result<u32, String> {
        for entry in &self.entries {
            let index = entry.id.index;
            let skip = self.skipped.get(&index).copied();
            let step = catch_panic(|| state.apply(entry, skip))
                .map_err(|why| format!("the state machine panics at its entry {index}: {why}"))?;

            match step {
                Step::Applied(_) | Step::Mark | Step::Switched => {}
                Step::Unreadable(why) => return Err(format!("this program can't read its entry {index}: {why}")),
                Step::TooNew(version) => return Err(format!("its entry {index} needs version {version}")),
                Step::MissedSwitch(version) => return Err(format!("its log begins before version {version}")),
            }
        }
        Ok(state.version())
    }
}
