//! Messages and log entries. Their commands may be hidden, so they have a form of their own here.

use alloc::boxed::Box;
use alloc::vec::Vec;

use raftarium_core::{
    AppendRequest, Body, Entry, EntryId, ForwardId, Header, LogIndex, Membership, Message, NodeId, Payload,
    ProposalRequest, SnapshotChunk, Term,
};
use serde::ser::SerializeSeq as _;
use serde::{Deserialize, Serialize, Serializer};

use crate::data::{Commands, Data, PastData, Zeros};

#[derive(Serialize)]
pub(crate) struct Sent<'a> {
    header: Header,
    from: NodeId,
    to: NodeId,
    term: Term,
    body: SentBody<'a>,
}

#[derive(Serialize)]
enum SentBody<'a> {
    Append { prev: EntryId, commit: LogIndex, round: u64, entries: Entries<'a> },
    Chunk { last: EntryId, membership: &'a Membership, offset: u64, data: Data<'a>, done: bool },
    Proposal { id: ForwardId, command: Data<'a> },
    Other(&'a Body),
}

/// Entries as they are written. The commands of the first ones are always hidden.
pub(crate) struct Entries<'a> {
    pub(crate) all: &'a [Entry],
    pub(crate) hidden: usize,
    pub(crate) commands: Commands,
}

#[derive(Serialize)]
enum Content<'a> {
    NoOp,
    Command(Data<'a>),
    Membership(&'a Membership),
}

impl Serialize for Entries<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut list = serializer.serialize_seq(Some(self.all.len()))?;
        for (place, Entry { id, payload }) in self.all.iter().enumerate() {
            let commands = if place < self.hidden { Commands::Hidden } else { self.commands };
            let content = match payload {
                Payload::NoOp => Content::NoOp,
                Payload::Command(command) => Content::Command(commands.data(command)),
                Payload::Membership(membership) => Content::Membership(membership),
            };
            list.serialize_element(&(id, content))?;
        }
        list.end()
    }
}

impl<'a> Sent<'a> {
    pub(crate) fn new(message: &'a Message, commands: Commands) -> Self {
        let Message { header, from, to, term, body } = message;
        let body = match body {
            Body::AppendRequest(AppendRequest { prev, entries, commit, round }) => {
                let entries = Entries { all: entries, hidden: 0, commands };
                SentBody::Append { prev: *prev, commit: *commit, round: *round, entries }
            }
            Body::SnapshotChunk(SnapshotChunk { last, membership, offset, data, done }) => {
                let data = commands.data(data);
                SentBody::Chunk { last: *last, membership, offset: *offset, data, done: *done }
            }
            Body::ProposalRequest(ProposalRequest { id, command }) => {
                SentBody::Proposal { id: *id, command: commands.data(command) }
            }
            other => SentBody::Other(other),
        };
        Self { header: *header, from: *from, to: *to, term: *term, body }
    }
}

/// Returns a hash of a message without the content of its commands. It is the same in the recordings of the sender and of
/// the receiver, even if only one of them hides commands.
#[must_use]
pub fn fingerprint(message: &Message) -> u64 {
    let bytes = postcard::to_vec(&Sent::new(message, Commands::Hidden)).expect("a vector takes any value");
    xxhash_rust::xxh3::xxh3_64(&bytes)
}

#[derive(Deserialize)]
pub(crate) struct PastMessage {
    header: Header,
    from: NodeId,
    to: NodeId,
    term: Term,
    body: PastBody,
}

#[derive(Deserialize)]
enum PastBody {
    Append { prev: EntryId, commit: LogIndex, round: u64, entries: Vec<PastEntry> },
    Chunk { last: EntryId, membership: Box<Membership>, offset: u64, data: PastData, done: bool },
    Proposal { id: ForwardId, command: PastData },
    Other(Body),
}

#[derive(Deserialize)]
pub(crate) struct PastEntry(EntryId, PastContent);

#[derive(Deserialize)]
enum PastContent {
    NoOp,
    Command(PastData),
    Membership(Box<Membership>),
}

/// Returns the entries, or `None` if a hidden command is too long.
pub(crate) fn entries(past: Vec<PastEntry>, zeros: &mut Zeros) -> Option<Vec<Entry>> {
    let entry = |PastEntry(id, content)| {
        let payload = match content {
            PastContent::NoOp => Payload::NoOp,
            PastContent::Command(data) => Payload::Command(zeros.fill(data)?.into()),
            PastContent::Membership(membership) => Payload::Membership(membership),
        };
        Some(Entry { id, payload })
    };
    past.into_iter().map(entry).collect()
}

impl PastMessage {
    /// Returns the message, or `None` if a hidden part is too long.
    pub(crate) fn message(self, zeros: &mut Zeros) -> Option<Message> {
        let Self { header, from, to, term, body } = self;
        let body = match body {
            PastBody::Append { prev, commit, round, entries: past } => {
                Body::AppendRequest(AppendRequest { prev, entries: entries(past, zeros)?, commit, round })
            }
            PastBody::Chunk { last, membership, offset, data, done } => {
                Body::SnapshotChunk(SnapshotChunk { last, membership, offset, data: zeros.fill(data)?, done })
            }
            PastBody::Proposal { id, command } => {
                Body::ProposalRequest(ProposalRequest { id, command: zeros.fill(command)?.into() })
            }
            PastBody::Other(body) => body,
        };
        Some(Message { header, from, to, term, body })
    }
}
