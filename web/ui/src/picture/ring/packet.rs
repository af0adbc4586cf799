//! The names and shapes of messages.

use raftarium_sim::PacketKind;

/// The end of a lost message, as an SVG path.
pub(crate) const CROSS: &str = "M-7 -7L7 7M7 -7L-7 7";

/// The shape of a message. It depends on the kind of message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    /// Entries.
    Block,
    /// A heartbeat.
    Speck,
    /// A vote.
    Diamond,
    /// A pre-vote.
    DottedDiamond,
    /// Part of a snapshot, or changes beside Raft.
    Stack,
    /// A read request, a snapshot request or a removal notice.
    Dot,
    /// A leader transfers its leadership.
    Wedge,
    /// A reply to entries or a heartbeat.
    Disc,
    /// A client request or a forwarded proposal.
    Pill,
}

impl Shape {
    /// Returns the outline around the origin, as an SVG path.
    pub(crate) const fn path(self) -> &'static str {
        match self {
            Self::Block => "M-7 -7H7Q9.5 -7 9.5 -4.5V4.5Q9.5 7 7 7H-7Q-9.5 7 -9.5 4.5V-4.5Q-9.5 -7 -7 -7Z",
            Self::Speck => "M3 0A3 3 0 1 1 -3 0A3 3 0 1 1 3 0Z",
            Self::Diamond => "M0 -8L8 0L0 8L-8 0Z",
            Self::DottedDiamond => "M0 -8L3 -5M5 -3L8 0L5 3M3 5L0 8L-3 5M-5 3L-8 0L-5 -3M-3 -5L0 -8",
            Self::Stack => "M-5 2H9V8H-5ZM-7 -3H7V3H-7ZM-9 -8H5V-2H-9Z",
            Self::Dot => "M4 0A4 4 0 1 1 -4 0A4 4 0 1 1 4 0Z",
            Self::Wedge => "M0 -8L7 6H-7Z",
            Self::Disc => "M5.5 0A5.5 5.5 0 1 1 -5.5 0A5.5 5.5 0 1 1 5.5 0Z",
            Self::Pill => "M-3 -5H3A5 5 0 0 1 3 5H-3A5 5 0 0 1 -3 -5Z",
        }
    }
}

/// The look of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Glyph {
    pub(crate) shape: Shape,
    /// Whether the shape is hollow. Replies are.
    pub(crate) hollow: bool,
    /// Whether the shape is crossed out. Rejections are.
    pub(crate) crossed: bool,
}

pub(crate) const fn glyph(kind: PacketKind) -> Glyph {
    let (shape, hollow, crossed) = match kind {
        PacketKind::VoteRequest => (Shape::Diamond, false, false),
        PacketKind::VoteReply { granted } => (Shape::Diamond, true, !granted),
        PacketKind::PreVoteRequest => (Shape::DottedDiamond, false, false),
        PacketKind::PreVoteReply { granted } => (Shape::DottedDiamond, true, !granted),
        PacketKind::Snapshot { .. } => (Shape::Stack, false, false),
        PacketKind::SnapshotReply => (Shape::Stack, true, false),
        PacketKind::ReadRequest => (Shape::Dot, false, false),
        PacketKind::ReadReply => (Shape::Dot, true, false),
        PacketKind::TimeoutNow => (Shape::Wedge, false, false),
        PacketKind::Append { .. } => (Shape::Block, false, false),
        PacketKind::Heartbeat => (Shape::Speck, false, false),
        PacketKind::AppendReply { accepted } => (Shape::Disc, true, !accepted),
        PacketKind::Request => (Shape::Pill, false, false),
        PacketKind::Answer { done } => (Shape::Pill, true, !done),
        PacketKind::ProposalRequest => (Shape::Pill, false, false),
        PacketKind::ProposalReply { appended } => (Shape::Pill, true, !appended),
        PacketKind::Changes => (Shape::Stack, false, false),
        PacketKind::Merged => (Shape::Stack, true, false),
        PacketKind::SnapshotRequest | PacketKind::Removed => (Shape::Dot, false, false),
    };
    Glyph { shape, hollow, crossed }
}

/// Whether an idle cluster also sends such messages. They are drawn faintly.
pub(crate) const fn is_routine(kind: PacketKind) -> bool {
    matches!(kind, PacketKind::Heartbeat | PacketKind::AppendReply { accepted: true })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replies_are_hollow_and_rejections_are_crossed_out() {
        let cases = [
            (PacketKind::VoteRequest, false, false),
            (PacketKind::VoteReply { granted: false }, true, true),
            (PacketKind::PreVoteReply { granted: false }, true, true),
            (PacketKind::Snapshot { done: true }, false, false),
            (PacketKind::SnapshotReply, true, false),
            (PacketKind::Heartbeat, false, false),
            (PacketKind::AppendReply { accepted: true }, true, false),
            (PacketKind::Answer { done: false }, true, true),
            (PacketKind::ProposalRequest, false, false),
            (PacketKind::ProposalReply { appended: false }, true, true),
        ];
        for (kind, hollow, crossed) in cases {
            let glyph = glyph(kind);
            assert_eq!((glyph.hollow, glyph.crossed), (hollow, crossed), "{kind:?}");
        }
    }
}
