//! The input that the time bar reports.

use raftarium_sim::BranchId;
use raftarium_sim::core::Instant;

/// Something that the visitor does in the time bar.
#[derive(Clone)]
pub(crate) enum Input {
    PauseAt(Instant),
    /// Moves by this number of microseconds.
    SeekBy(i64),
    SwitchBranch(BranchId),
    RenameBranch(BranchId, String),
    DeleteBranch(BranchId),
}
