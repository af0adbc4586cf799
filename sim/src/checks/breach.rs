//! The facts of a violation, and their wording.
//!
//! A checker reports the values that it compared. The trace describes the violation with IDs, such
//! as S1 and R3. That text is part of the trace's hash, so changing a word here changes the hash of
//! stored runs. Frontends describe the same facts with their own names for servers and requests.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::sessions::{Sequence, SessionId};
use raftarium_core::{EntryId, LogIndex, Membership, NodeId, Term};

use super::linear::{Anomaly, RequestNames, numbered};
use crate::model::naming::Naming;
use crate::model::request::RequestId;
use crate::model::text::list;

/// What a checker has found.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Breach {
    /// One server has broken a rule.
    Server(NodeId, Misstep),
    /// Two servers contradict each other. They are in the order in which the sentence names them.
    Pair(NodeId, NodeId, Conflict),
    /// Too few disks hold a committed entry.
    NotDurable { entry: EntryId, holders: Vec<NodeId>, membership: Membership, quorum: Option<usize> },
    /// The answer to a request is not linearizable.
    Answer(RequestId, Anomaly),
}

/// What one server has done wrong.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Misstep {
    VotedTwice { first: NodeId, second: NodeId, term: Term },
    TwoChanges { first: LogIndex, second: LogIndex },
    VotersNotReady { voters: usize, waiting: usize },
    TermWentBack { before: Term, now: Term },
    CommitWentBack { before: LogIndex, now: LogIndex },
    ForgotTerm { before: Term, now: Term },
    ForgotEntries { acknowledged: LogIndex, term: Term, last: LogIndex },
    DeletedAsLeader { term: Term, index: LogIndex },
    NeverRemoved,
    StillMember { index: LogIndex },
    WrongState { index: LogIndex },
    SnapshotNotApplied { last: EntryId },
    SnapshotOfOtherEntry { last: EntryId, applied: EntryId },
    WrongSnapshot { last: EntryId },
    NeedlessSnapshot { count: u64, bytes: u64 },
    AppliedTwice { session: SessionId, sequence: Sequence, first: EntryId, second: EntryId },
    RefusedReport { error: String },
}

/// How two servers contradict each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Conflict {
    BothElected { term: Term },
    ElectedDuringLease { term: Term, later: Term },
    LogsDiffer { entry: EntryId },
    Committed { first: EntryId, second: EntryId },
    Applied { first: EntryId, second: EntryId },
    LeaderLacks { entry: EntryId, committed_in: Term, term: Term },
    MatchWentBack { before: LogIndex, now: LogIndex },
    NotLost { index: LogIndex },
    EarlyHandover { term: Term, committed: LogIndex, last: LogIndex },
    StillFollows { removal: LogIndex },
    WrongOffset { sent: u64, needed: u64 },
}

impl Breach {
    /// Returns the text for the trace, which calls servers and requests by their IDs.
    pub(crate) fn story(&self) -> String {
        self.text(Naming::IDS, &numbered)
    }

    /// Words the facts, without a final full stop.
    pub(crate) fn text(&self, names: Naming<'_>, requests: RequestNames<'_>) -> String {
        match self {
            Self::Server(server, misstep) => misstep.text(*server, names),
            Self::Pair(one, other, conflict) => conflict.text(*one, *other, names),
            Self::NotDurable { entry, holders, membership, quorum } => {
                not_durable(*entry, holders, membership, *quorum, names)
            }
            Self::Answer(request, anomaly) => anomaly.text(*request, requests),
        }
    }
}

impl Misstep {
    fn text(&self, server: NodeId, names: Naming<'_>) -> String {
        let server = names.of(server);
        match *self {
            Self::VotedTwice { first, second, term } => {
                format!("{server} voted for both {} and {} in term {term}", names.of(first), names.of(second))
            }
            Self::TwoChanges { first, second } => {
                format!("{server} has two membership changes that are not committed, at entries {first} and {second}")
            }
            Self::VotersNotReady { voters, waiting } => {
                format!("{server} accepted a membership with {voters} voters, of which {waiting} still need a snapshot")
            }
            Self::TermWentBack { before, now } => format!("{server} went back from term {before} to term {now}"),
            Self::CommitWentBack { before, now } => {
                format!("the commit index of {server} went back from {before} to {now}")
            }
            Self::ForgotTerm { before, now } => format!("{server} was in term {before}, but restarted in term {now}"),
            Self::ForgotEntries { acknowledged, term, last } => format!(
                "{server} acknowledged the entries up to {acknowledged} in term {term}, but restarted in that term \
                 with a log that ends at {last}"
            ),
            Self::DeletedAsLeader { term, index } => {
                format!("{server} is the leader of term {term}, but deleted entry {index} from its log")
            }
            Self::NeverRemoved => format!("{server} gave up a proposal because of its removal, but was never removed"),
            Self::StillMember { index } => {
                format!("{server} reports its removal by entry {index}, but is a member there")
            }
            Self::WrongState { index } => {
                format!("the state of {server} after entry {index} does not match the entries that it has applied")
            }
            Self::SnapshotNotApplied { last } => {
                format!("{server} has a snapshot up to entry {last}, but no server has applied that entry")
            }
            Self::SnapshotOfOtherEntry { last, applied } => {
                format!("{server} has a snapshot up to entry {last}, but the servers applied entry {applied} there")
            }
            Self::WrongSnapshot { last } => {
                format!("{server} has a snapshot up to entry {last}, but it does not match the entries up to there")
            }
            Self::NeedlessSnapshot { count, bytes } => format!(
                "{server} asks for a snapshot of {count} new entries with {bytes} bytes, but they reach no limit, and \
                 no follower needs it"
            ),
            Self::AppliedTwice { session, sequence, first, second } => format!(
                "{server} applied command {sequence} of {session} twice: as entry {first} and as entry {second}"
            ),
            Self::RefusedReport { ref error } => format!("{server} refused a correct report from its host: {error}"),
        }
    }
}

impl Conflict {
    fn text(self, one: NodeId, other: NodeId, names: Naming<'_>) -> String {
        let (one, other) = (names.of(one), names.of(other));
        match self {
            Self::BothElected { term } => format!("{one} and {other} were both elected in term {term}"),
            Self::ElectedDuringLease { term, later } => {
                format!("{one} has a lease in term {term}, but {other} was elected in term {later}")
            }
            Self::LogsDiffer { entry } => {
                format!("{one} and {other} both have entry {entry}, but their logs differ there or before")
            }
            Self::Committed { first, second } => {
                format!("{one} committed entry {first}, but {other} committed entry {second}")
            }
            Self::Applied { first, second } => {
                format!("{one} applied entry {first}, but {other} applied entry {second} at the same index")
            }
            Self::LeaderLacks { entry, committed_in, term } => format!(
                "entry {entry} was committed in term {committed_in} by {one}, but {other}, the leader of term {term}, \
                 does not have it"
            ),
            Self::MatchWentBack { before, now } => {
                format!("{one} knew that {other} has the log up to entry {before}, but now only up to {now}")
            }
            Self::NotLost { index } => {
                format!("{one} treats entry {index} of {other} as lost, but {other} still has it")
            }
            Self::EarlyHandover { term, committed, last } => format!(
                "{one} transferred its leadership of term {term} to {other}, but entry {committed} is committed, and \
                 the log of {other} ends at {last}"
            ),
            Self::StillFollows { removal } => {
                format!("{one} reports its removal by entry {removal}, but {other} still sends it entries")
            }
            Self::WrongOffset { sent, needed } => {
                format!("{one} keeps sending its snapshot from byte {sent}, but {other} needs it from byte {needed}")
            }
        }
    }
}

fn not_durable(
    entry: EntryId,
    holders: &[NodeId],
    membership: &Membership,
    quorum: Option<usize>,
    names: Naming<'_>,
) -> String {
    let copies = match holders {
        [] => "no server has it".into(),
        [only] => format!("only {} has it", names.of(*only)),
        [..] => format!("only {} have it", list(&names.each(holders))),
    };

    if let Some(quorum) = quorum {
        return format!("entry {entry} is committed, but {copies} on disk; it needs a quorum of {quorum}");
    }

    let mut voters = list(&names.each(membership.voters()));
    if membership.is_joint() {
        voters = format!("{voters}, and a majority of {}", list(&names.each(membership.outgoing())));
    }
    format!("entry {entry} is committed, but {copies} on disk; it needs a majority of {voters}")
}
