//! The messages between servers (Figure 2 of the paper).

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::fmt;

use bytes::Bytes;

use crate::command::CommandBytes;
use crate::error::ProposeError;
use crate::membership::Membership;
use crate::outcome::ForwardId;
use crate::output::ReadId;
use crate::replica::log::Entry;
use crate::types::{ClusterId, EntryId, LogIndex, NodeId, ProtocolVersion, Term, out_of_range};

/// A message from one server to another.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Message {
    /// The protocol version and the cluster. The receiver checks them first.
    pub header: Header,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's term (§5.1).
    pub term: Term,
    /// The content of the message.
    pub body: Body,
}

/// The first part of each message.
///
/// All versions have the same header. A host that cannot decode a message can therefore still decode its header, and
/// report the unsupported [version](Self::version):
///
/// ```
/// # use raftarium_core::{Body, Header, Message, NodeId, ProtocolVersion, Term};
/// # let message =
/// #     Message { header: Header::default(), from: NodeId(1), to: NodeId(2), term: Term(1), body: Body::TimeoutNow };
/// let bytes = postcard::to_vec(&message)?;
/// let (header, _rest) = postcard::take_from_bytes::<Header>(&bytes)?;
/// assert_eq!(header.version, ProtocolVersion::CURRENT);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Header {
    /// The protocol version of the message.
    pub version: ProtocolVersion,
    /// The sender's cluster.
    pub cluster: ClusterId,
}

impl Header {
    /// Returns the header for messages in `cluster`, with the current version.
    #[must_use]
    pub const fn new(cluster: ClusterId) -> Self {
        Self { version: ProtocolVersion::CURRENT, cluster }
    }
}

impl Default for Header {
    /// Returns the header for the current version and the cluster of the default [`Settings`](crate::Settings).
    fn default() -> Self {
        Self::new(ClusterId::default())
    }
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Body {
    /// A candidate asks for a vote or a pre-vote (§5.2).
    VoteRequest(VoteRequest),
    /// The reply to a vote request.
    VoteReply(VoteReply),
    /// A leader replicates entries. Without entries, the message is a heartbeat (§5.3).
    AppendRequest(AppendRequest),
    /// The reply to an append request.
    AppendReply(AppendReply),
    /// A leader sends a part of its snapshot (§7).
    SnapshotChunk(SnapshotChunk),
    /// The reply to a part of a snapshot.
    SnapshotReply(SnapshotReply),
    /// A follower asks for the commit index, to answer a read (§6.4 of the dissertation).
    ReadRequest(ReadId),
    /// The reply to a read request. The follower may answer the read once it has applied this index.
    ReadReply {
        /// The read.
        id: ReadId,
        /// The leader's commit index.
        index: LogIndex,
    },
    /// A leader hands over its leadership: the receiver starts an election at once (§3.10 of the dissertation).
    TimeoutNow,
    /// A follower forwards a proposal to the leader.
    ProposalRequest(ProposalRequest),
    /// The reply to a forwarded proposal.
    ProposalReply(ProposalReply),
    /// A follower asks the leader for a snapshot. The follower's log may be complete.
    SnapshotRequest {
        /// The snapshot must reach at least this index. The follower's state machine may have applied entries up to
        /// here, and never goes back.
        least: LogIndex,
    },
    /// The receiver no longer belongs to the cluster (§4.2.3 of the dissertation).
    Removed {
        /// A committed entry. As of this entry, the receiver is not a member.
        at: EntryId,
    },
}

/// `RequestVote` of Figure 2.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct VoteRequest {
    /// The kind of vote.
    pub ballot: Ballot,
    /// `lastLogIndex` and `lastLogTerm`: the last entry of the candidate's log, for the up-to-date check (§5.4.1).
    pub last: EntryId,
    /// The last entry that the candidate knows to be committed. A receiver that has this entry can commit it, too.
    pub commit: EntryId,
    /// The candidate's priority.
    pub priority: u32,
    /// The number of this election or pre-vote. It shows the candidate which request a reply belongs to.
    pub round: u64,
}

/// The kind of vote that a candidate asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Ballot {
    /// A pre-vote: whether the receiver would vote for the candidate in the message's term, which has not started yet
    /// (PreVote, §9.6 of the dissertation).
    PreVote,
    /// A vote (§5.2).
    Vote,
    /// A vote although there is a leader, because that leader hands over its leadership (§3.10 of the dissertation).
    Transfer,
}

/// The reply to `RequestVote`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct VoteReply {
    /// Whether this is the reply to a [`Ballot::PreVote`].
    pub pre_vote: bool,
    /// Whether the sender grants the vote or the pre-vote.
    pub granted: bool,
    /// The last entry that the sender knows to be committed.
    pub commit: EntryId,
    /// The round of the request.
    pub round: u64,
}

/// `AppendEntries` of Figure 2.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct AppendRequest {
    /// `prevLogIndex` and `prevLogTerm`: the entry before the new ones. The follower must have it.
    pub prev: EntryId,
    /// The new entries, in order and without gaps. A heartbeat has none.
    pub entries: Vec<Entry>,
    /// `leaderCommit`: the leader's commit index.
    pub commit: LogIndex,
    /// The leader's current round. Replies from a majority show that it still leads (§6.4 of the dissertation).
    pub round: u64,
}

impl AppendRequest {
    /// Returns the last entry that the request names: its last new entry, or the previous entry of a heartbeat.
    pub(crate) fn last(&self) -> EntryId {
        self.entries.last().map_or(self.prev, |entry| entry.id)
    }
}

/// The reply to `AppendEntries`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum AppendReply {
    /// The follower's durable log agrees with the leader's up to and including this index.
    Accepted {
        /// The last index that is known to agree.
        matched: LogIndex,
        /// The round of the request.
        round: u64,
        /// The latest round from which the leader may count its lease. The follower has read its clock again since that
        /// round arrived (§6.4.1 of the dissertation).
        lease_round: u64,
    },
    /// The follower lacks the entry before the new ones, or has a higher term.
    Rejected {
        /// The index of the entry before the new ones.
        prev: LogIndex,
        /// The last entry of the follower that can agree with the leader's log (end of §5.3).
        hint: EntryId,
        /// The round of the request, or 0 if the request had an earlier term.
        round: u64,
    },
}

/// `InstallSnapshot` of Figure 13.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SnapshotChunk {
    /// The last entry that the snapshot covers. It identifies the snapshot.
    pub last: EntryId,
    /// The membership at that entry.
    pub membership: Box<Membership>,
    /// The start of this part in the snapshot, in bytes.
    pub offset: u64,
    /// The bytes of this part.
    pub data: Bytes,
    /// Whether this is the last part.
    pub done: bool,
}

/// The reply to `InstallSnapshot`. The reply to the last part is an [`AppendReply`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SnapshotReply {
    /// The last entry that the snapshot covers.
    pub last: EntryId,
    /// The number of bytes that have arrived without a gap. The leader continues from there.
    pub received: u64,
}

/// A proposal that a follower forwards to the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ProposalRequest {
    /// The follower's identifier for the proposal. The leader handles each one only once, even if the message arrives
    /// again.
    pub id: ForwardId,
    /// The command.
    pub command: CommandBytes,
}

/// The reply to a forwarded proposal. It says whether the leader has appended the command, not whether the command is
/// committed. The follower learns that from its own log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ProposalReply {
    /// The follower's identifier for the proposal.
    pub id: ForwardId,
    /// The new entry, which has the message's term, or the reason why the leader refused the proposal.
    pub result: Result<EntryId, ProposeError>,
}

impl Body {
    /// Whether only members send this message, and wait for a reply.
    pub(crate) const fn asks_members(&self) -> bool {
        match self {
            Self::VoteRequest(_)
            | Self::AppendReply(_)
            | Self::SnapshotReply(_)
            | Self::SnapshotRequest { .. }
            | Self::ReadRequest(_)
            | Self::ProposalRequest(_) => true,
            Self::VoteReply(_)
            | Self::AppendRequest(_)
            | Self::SnapshotChunk(_)
            | Self::ReadReply { .. }
            | Self::TimeoutNow
            | Self::ProposalReply(_)
            | Self::Removed { .. } => false,
        }
    }

    /// Returns a readable name for the kind of message.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::VoteRequest(_) => "vote request",
            Self::VoteReply(_) => "vote reply",
            Self::AppendRequest(_) => "append request",
            Self::AppendReply(_) => "append reply",
            Self::SnapshotChunk(_) => "snapshot chunk",
            Self::SnapshotReply(_) => "snapshot reply",
            Self::ReadRequest(_) => "read request",
            Self::ReadReply { .. } => "read reply",
            Self::TimeoutNow => "timeout now",
            Self::ProposalRequest(_) => "proposal request",
            Self::ProposalReply(_) => "proposal reply",
            Self::SnapshotRequest { .. } => "snapshot request",
            Self::Removed { .. } => "removal notice",
        }
    }
}

/// Why a message from a peer was rejected. No correct server sends such a message to this one.
///
/// Stale messages are not rejected. The server answers or ignores them, as Raft specifies (§5.1).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum Rejection {
    /// The message is for another server.
    WrongReceiver {
        /// The receiver that the message names.
        to: NodeId,
        /// This server.
        here: NodeId,
    },
    /// The message names its receiver as its sender.
    FromSelf,
    /// A term is above [`Term::MAX`], or an index above [`LogIndex::MAX`].
    OutOfRange,
    /// The message has term 0, but the first election starts term 1.
    TermZero,
    /// An entry does not follow the previous one, or cannot exist in a log of the sender's term.
    MalformedEntries {
        /// The first invalid entry.
        at: EntryId,
    },
    /// Another server claims to lead the same term as this one. Election Safety (§5.2) rules that out.
    SecondLeader {
        /// The term.
        term: Term,
        /// The other server.
        other: NodeId,
    },
    /// An entry or a snapshot carries an invalid membership.
    ImpossibleMembership {
        /// The entry, or the last entry of the snapshot.
        at: EntryId,
    },
    /// The sender's log conflicts with a committed entry. Leader Completeness (§5.4) rules that out for every leader.
    ConflictsWithCommitted {
        /// The first conflicting entry of the message.
        entry: EntryId,
        /// The commit index of this server.
        commit: LogIndex,
    },
    /// A follower claims to match the leader's log beyond its end.
    MatchBeyondLog {
        /// The index that the follower claims.
        matched: LogIndex,
        /// The last index of the leader's log.
        last: LogIndex,
    },
    /// The sender uses another version of the protocol.
    WrongVersion {
        /// The version of the message.
        given: ProtocolVersion,
        /// The version of this server.
        here: ProtocolVersion,
    },
    /// The sender belongs to another cluster.
    WrongCluster {
        /// The cluster of the sender.
        given: ClusterId,
        /// The cluster of this server.
        here: ClusterId,
    },
}

impl fmt::Display for Rejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::WrongReceiver { to, here } => write!(f, "the message is for {to}, but this server is {here}"),
            Self::FromSelf => write!(f, "the message names its receiver as its sender"),
            Self::OutOfRange => out_of_range(f),
            Self::TermZero => write!(f, "the message has term 0, but the first term is 1"),
            Self::MalformedEntries { at } => {
                write!(f, "entry {at} cannot follow the previous entry, or cannot exist in the term of the sender")
            }
            Self::SecondLeader { term, other } => {
                write!(f, "{other} claims to be the leader of term {term}, but this server is")
            }
            Self::ImpossibleMembership { at } => {
                write!(f, "the membership of entry {at} has no voters, or lists a server twice")
            }
            Self::ConflictsWithCommitted { entry, commit } => {
                write!(f, "entry {entry} conflicts with a committed entry; the commit index is {commit}")
            }
            Self::MatchBeyondLog { matched, last } => {
                write!(f, "the follower claims to have the log up to {matched}, but the log ends at {last}")
            }
            Self::WrongVersion { given, here } => {
                write!(f, "the message has protocol version {given}, but this server uses version {here}")
            }
            Self::WrongCluster { given, here } => {
                write!(f, "the sender belongs to cluster {given}, but this server belongs to cluster {here}")
            }
        }
    }
}

impl core::error::Error for Rejection {}
