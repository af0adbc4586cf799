//! The guarantees to clients: answers are linearizable, and each command in a session is applied once (§8; §6.3 of the
//! dissertation).

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::sessions::{Sequence, SessionId};
use raftarium_core::{EntryId, NodeId};

use super::Finding;
use super::breach::{Breach, Misstep};
use crate::checks::linear::{ClientHistory, Origin, Verdict};
use crate::model::key::{KeyOp, KeyOutcome};
use crate::model::kv::Effect;
use crate::model::op::Op;
use crate::model::request::RequestId;
use crate::model::rule::Rule;

/// The number of session commands to remember. Those of the oldest sessions are forgotten first.
const COMMANDS_MAX: usize = 8_192;

/// The clients' requests and answers, and the entries that applied their session commands.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Clients {
    pub(super) history: ClientHistory,
    /// The first entry that applied each session command.
    once: BTreeMap<(SessionId, Sequence), EntryId>,
}

impl Clients {
    pub(super) fn begins_with<'a>(&mut self, done: impl Iterator<Item = &'a Op>, open: impl Iterator<Item = &'a Op>) {
        self.history.begins_with(done.map(KeyOp::of), open.map(KeyOp::of));
    }

    pub(super) fn took_effect(&mut self, server: NodeId, entry: EntryId, effect: &Effect) -> Option<Finding> {
        let op = effect.op.as_ref().map(KeyOp::of);
        self.history.applied(entry.index, op.as_ref().map(|(key, op)| (*key, op)));
        let (session, sequence) = effect.once?;
        let first = *self.once.entry((session, sequence)).or_insert(entry);
        if self.once.len() > COMMANDS_MAX {
            self.once.pop_first();
        }
        (first != entry).then(|| Finding {
            rule: Rule::ExactlyOnce,
            servers: vec![server],
            breach: Breach::Server(server, Misstep::AppliedTwice { session, sequence, first, second: entry }),
        })
    }

    pub(super) fn copy_bytes(&self) -> usize {
        let once = size_of::<(SessionId, Sequence, EntryId)>();
        self.history.copy_bytes() + self.once.len() * 2 * once
    }

    pub(super) fn asked(&mut self, id: RequestId, op: &Op) {
        let (key, op) = KeyOp::of(op);
        self.history.called(id, key, &op);
    }

    pub(super) fn answered(
        &mut self,
        id: RequestId,
        server: Option<NodeId>,
        outcome: &KeyOutcome,
        origin: Option<Origin>,
    ) -> Vec<Finding> {
        let finding = |anomaly| {
            let servers = server.into_iter().collect();
            Finding { rule: Rule::Linearizability, servers, breach: Breach::Answer(id, anomaly) }
        };
        self.history.check_return(id, outcome, origin).into_iter().map(finding).collect()
    }

    /// Returns the number of keys without a verdict, plus the number of requests for keys that are not watched.
    pub(super) fn undecided(&self) -> u64 {
        let open = |verdict| matches!(verdict, Verdict::Inconclusive(_));
        let keys = self.history.keys().into_iter().filter(|key| open(key.verdict)).count();
        self.history.unwatched() + u64::try_from(keys).unwrap_or(u64::MAX)
    }
}
