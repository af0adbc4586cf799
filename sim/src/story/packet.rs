//! Names for packets.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;

use crate::model::packet::{Glimpse, PacketClass, PacketKind};

/// Returns a short name.
#[must_use]
pub fn name(what: Glimpse) -> String {
    let text = match what.kind {
        PacketKind::VoteRequest => "vote request",
        PacketKind::VoteReply { granted: true } => "granted vote",
        PacketKind::VoteReply { granted: false } => "refused vote",
        PacketKind::PreVoteRequest => "pre-vote request",
        PacketKind::PreVoteReply { granted: true } => "granted pre-vote",
        PacketKind::PreVoteReply { granted: false } => "refused pre-vote",
        PacketKind::Snapshot { done: false } => "part of a snapshot",
        PacketKind::Snapshot { done: true } => "last part of a snapshot",
        PacketKind::SnapshotReply => "snapshot reply",
        PacketKind::ReadRequest => "read request",
        PacketKind::ReadReply => "read reply",
        PacketKind::TimeoutNow => "TimeoutNow",
        PacketKind::Append { entries: 1 } => "1 entry",
        PacketKind::Append { entries } => return format!("{entries} entries"),
        PacketKind::Heartbeat => "heartbeat",
        PacketKind::AppendReply { accepted: true } => "acknowledgement",
        PacketKind::AppendReply { accepted: false } => "rejection",
        PacketKind::Request => "request",
        PacketKind::Answer { done: true } => "answer: success",
        PacketKind::Answer { done: false } => "answer: failure",
        PacketKind::ProposalRequest => "forwarded proposal",
        PacketKind::ProposalReply { appended: true } => "accepted proposal",
        PacketKind::ProposalReply { appended: false } => "refused proposal",
        PacketKind::SnapshotRequest => "snapshot request",
        PacketKind::Removed => "removal notice",
        PacketKind::Changes => "changes beside Raft",
        PacketKind::Merged => "merge acknowledgement",
    };
    text.to_owned()
}

/// Returns a name for use in a sentence: `a heartbeat`.
#[must_use]
pub fn with_article(what: Glimpse) -> String {
    match what.kind {
        PacketKind::VoteRequest => "a vote request".to_owned(),
        PacketKind::VoteReply { granted: true } => "a vote".to_owned(),
        PacketKind::VoteReply { granted: false } => "a refusal to vote".to_owned(),
        PacketKind::PreVoteRequest => "a pre-vote request".to_owned(),
        PacketKind::PreVoteReply { granted: true } => "a pre-vote".to_owned(),
        PacketKind::PreVoteReply { granted: false } => "a refusal to pre-vote".to_owned(),
        PacketKind::Snapshot { done: false } => "a part of a snapshot".to_owned(),
        PacketKind::Snapshot { done: true } => "the last part of a snapshot".to_owned(),
        PacketKind::SnapshotReply => "a snapshot reply".to_owned(),
        PacketKind::ReadRequest => "a read request".to_owned(),
        PacketKind::ReadReply => "a read reply".to_owned(),
        PacketKind::TimeoutNow => "a TimeoutNow message".to_owned(),
        PacketKind::Append { .. } => name(what),
        PacketKind::Heartbeat => "a heartbeat".to_owned(),
        PacketKind::AppendReply { accepted: true } => "an acknowledgement".to_owned(),
        PacketKind::AppendReply { accepted: false } => "a rejection".to_owned(),
        PacketKind::Request => "a request".to_owned(),
        PacketKind::Answer { .. } => "an answer".to_owned(),
        PacketKind::ProposalRequest => "a forwarded proposal".to_owned(),
        PacketKind::ProposalReply { appended: true } => "an acceptance of the proposal".to_owned(),
        PacketKind::ProposalReply { appended: false } => "a refusal of the proposal".to_owned(),
        PacketKind::SnapshotRequest => "a snapshot request".to_owned(),
        PacketKind::Removed => "a removal notice".to_owned(),
        PacketKind::Changes => name(what),
        PacketKind::Merged => "a merge acknowledgement".to_owned(),
    }
}

/// Returns the plural name of a kind of packet.
#[must_use]
pub const fn plural(class: PacketClass) -> &'static str {
    match class {
        PacketClass::VoteRequest => "vote requests",
        PacketClass::VoteReply => "votes",
        PacketClass::PreVoteRequest => "pre-vote requests",
        PacketClass::PreVoteReply => "pre-votes",
        PacketClass::Append => "entries",
        PacketClass::Heartbeat => "heartbeats",
        PacketClass::AppendReply => "replies to entries and heartbeats",
        PacketClass::Snapshot => "snapshots",
        PacketClass::SnapshotReply => "replies to snapshots",
        PacketClass::ReadRequest => "read requests",
        PacketClass::ReadReply => "replies to read requests",
        PacketClass::TimeoutNow => "TimeoutNow messages",
        PacketClass::Request => "client requests",
        PacketClass::Answer => "answers to clients",
        PacketClass::ProposalRequest => "forwarded proposals",
        PacketClass::ProposalReply => "replies to forwarded proposals",
        PacketClass::SnapshotRequest => "snapshot requests",
        PacketClass::Removed => "removal notices",
        PacketClass::Changes => "changes beside Raft",
        PacketClass::Merged => "merge acknowledgements",
    }
}
