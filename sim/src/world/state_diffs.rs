//! Tells a reader outside of Rust the data of all state machines, without repeating what the reader already has.
//!
//! All keys of all servers are too many to convert for each view. But a server's data hardly differs from its own data in the
//! last view, or from the data of another server. The reader keeps the last state of each server, and gets only the differences.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raftarium_core::LogIndex;

use crate::model::kv::Pairs;
use crate::world::World;
use crate::world::server::Process;

/// The states that a reader has, in the order of the servers.
#[derive(Clone, Debug, Default)]
pub struct StateDiffs(Vec<Known>);

#[derive(Clone, Debug, Default)]
struct Known {
    applied: LogIndex,
    pairs: Pairs,
}

/// The data of a server, as changes to a state that the reader has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateDiff {
    /// The position of the server whose last state the changes apply to. `None` if they apply to an empty state.
    pub base: Option<usize>,
    /// The changed keys in their order. A removed key has the value `None`.
    pub changes: Vec<(Arc<str>, Option<Arc<str>>)>,
    /// The number of keys after the changes.
    pub keys: usize,
}

impl StateDiffs {
    /// Returns the data of each server. The reader must replace its states one after the other, because the base of a server
    /// can be the new state of an earlier server.
    pub fn follow(&mut self, world: &World) -> Vec<StateDiff> {
        let mut diffs = Vec::new();
        for (position, server) in world.servers().iter().enumerate() {
            let new = match &server.process {
                Process::Up(running) => {
                    Known { applied: running.node.applied_index(), pairs: running.machine.kv.pairs().clone() }
                }
                Process::Down => Known::default(),
            };

            // Any base gives the right data. The state with the nearest applied index usually needs the fewest changes.
            let (mut base, mut old) = (None, &Known::default());
            let distance = |known: &Known| known.applied.0.abs_diff(new.applied.0);
            for (other, known) in self.0.iter().enumerate() {
                if distance(known) < distance(old) || other == position && distance(known) == distance(old) {
                    (base, old) = (Some(other), known);
                }
            }
            diffs.push(StateDiff { base, changes: new.pairs.changes_since(&old.pairs), keys: new.pairs.len() });

            match self.0.get_mut(position) {
                Some(known) => *known = new,
                None => self.0.push(new),
            }
        }
        diffs
    }
}
