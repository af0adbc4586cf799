//! The paper's Raft: Figure 2, without the additions of the core.
//!
//! One addition has no field in [`Settings`]: the core's vote requests and vote replies carry a commit index, so a server
//! can commit entries during an election. In Figure 2, an election commits nothing, so the simulated host of a server
//! with the paper's settings removes that index from the messages.
//!
//! A run must store this choice, because links without it have to replay with the commit index. The structs of a run are
//! exhaustive and cannot get a new field. The choice is therefore stored as a reserved value of a limit that the paper
//! doesn't have, either.

use raftarium_core::{Body, EntryId, Message, Settings};

/// The value of [`Settings::max_uncommitted_bytes`] that selects the paper's votes. No simulation reaches this limit, and
/// JavaScript reads the number exactly.
const UNLIMITED: u64 = 0xffff_ffff;

/// Returns the settings without the no-op, without hints in rejections, and without a commit index in votes.
#[must_use]
pub const fn settings(settings: Settings) -> Settings {
    Settings { no_op_on_election: false, use_reject_hints: false, max_uncommitted_bytes: UNLIMITED, ..settings }
}

/// The content of a server's vote requests and vote replies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Votes {
    AsInFigure2,
    WithCommitIndex,
}

impl Votes {
    pub(crate) const fn of(settings: &Settings) -> Self {
        if settings.max_uncommitted_bytes == UNLIMITED { Self::AsInFigure2 } else { Self::WithCommitIndex }
    }

    /// Returns a message of the core as the host sends it.
    pub(crate) fn outgoing(self, mut message: Message) -> Message {
        if self == Self::AsInFigure2 {
            match &mut message.body {
                Body::VoteRequest(request) => request.commit = EntryId::ZERO,
                Body::VoteReply(reply) => reply.commit = EntryId::ZERO,
                _ => {}
            }
        }
        message
    }
}
