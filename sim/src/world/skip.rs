//! The checks that servers skip on purpose. Like reasons, they are kept beside the trace, and don't change its hash.

use raftarium_core::{NodeId, Skipped};

use crate::model::kv::Repeat;

/// A server has skipped a check that would have failed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Skip {
    pub(crate) server: NodeId,
    pub(crate) check: SkippedBy,
}

/// The part of the server that has skipped the check, with its report.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum SkippedBy {
    Node(Skipped),
    StateMachine(Repeat),
}
