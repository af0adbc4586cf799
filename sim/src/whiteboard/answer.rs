//! The answers of a whiteboard, as plain data. All texts use the names of the board.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{LogIndex, Term};
use serde::{Deserialize, Serialize};

use super::read::{Unread, Unused};
use crate::outlook::Fate;

/// All that a whiteboard says at one step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Answer {
    /// The lines that were not understood. All other answers leave them out.
    #[serde(default)]
    pub unread: Vec<Unread>,
    /// The prose that the whiteboard doesn't interpret. Compare it with `situation`.
    #[serde(default)]
    pub unused: Vec<Unused>,
    /// The situation that the headlines about elections and entries state, such as "With all five servers running". They go
    /// on with the partition or the leader. Empty if the text has no prose, because nothing can then contradict the logs.
    #[serde(default)]
    pub situation: String,
    /// The answer to the board's question.
    #[serde(default)]
    pub verdict: String,
    /// The number of servers, their majority and the changed rules, as sentences.
    #[serde(default)]
    pub cluster: String,
    /// Whether the logs before the first step can arise. `None` means "can't tell".
    pub possible: Option<bool>,
    /// The servers that a majority would vote for, whether they run or not.
    pub can_win: Vec<String>,
    /// The servers that can win the running election or a new one, without a restart and without healing a partition.
    #[serde(default)]
    pub can_win_now: Vec<String>,
    /// Who can win, in words.
    #[serde(default)]
    pub election: ElectionAnswer,
    /// The different entries, by index and term.
    pub entries: Vec<EntryAnswer>,
    /// Which entries are committed, are safe and can be lost, in words.
    #[serde(default)]
    pub all_entries: AllEntries,
    /// The servers.
    pub servers: Vec<ServerAnswer>,
    /// The evidence for `possible`.
    pub origin: OriginAnswer,
    /// The facts that the text doesn't state.
    pub assumptions: Vec<Assumption>,
    /// All steps and notes.
    pub steps: Vec<StepAnswer>,
    /// The number of steps after which the servers, entries and messages are described.
    pub step: usize,
    /// The messages that wait.
    pub messages: Vec<MessageAnswer>,
    /// The first index that the text shows.
    pub first_index: u64,
    /// The sentences above the logs.
    pub question: Vec<String>,
}

/// The answers about all entries, in words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct AllEntries {
    /// Which entries are committed.
    pub committed: String,
    /// Which entries every later leader has.
    pub safe: String,
    /// Which entries can be lost.
    pub can_be_lost: String,
}

/// The future of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct EntryAnswer {
    /// The index.
    pub index: LogIndex,
    /// The term.
    pub term: Term,
    /// Whether it can be lost, or committed.
    pub fate: Fate,
    /// Whether it is known to be committed (§5.3). The servers may learn this later.
    pub committed: bool,
    /// Whether the logs can't tell if it is committed. An earlier leader may have committed it before the start.
    #[serde(default)]
    pub may_be_committed: bool,
    /// The servers that have it.
    pub holders: Vec<String>,
    /// The answer in one sentence.
    pub headline: String,
    /// The reason for the fate.
    pub reason: String,
    /// Whether it is committed, and why, in words.
    pub commitment: String,
    /// Further steps after which no server has it. Empty unless the entry is open.
    pub lost_by: Vec<String>,
    /// Further steps that commit it. Empty if it is committed, or if no such steps are known.
    pub committed_by: Vec<String>,
}

/// A server, and its chances in an election.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ServerAnswer {
    /// The name.
    pub name: String,
    /// The role, the term and the log.
    pub state: State,
    /// Whether a majority has no newer log, or enough servers under the changed rules. `None` means "can't tell", for example
    /// while the members change.
    pub can_win: Option<bool>,
    /// The vote of each server in a new term, including its own.
    pub votes: Vec<Vote>,
    /// The answer with its situation.
    pub headline: String,
    /// The answer without its situation, for a list below the headline of the election.
    #[serde(default)]
    pub chances: String,
    /// The compared numbers.
    pub reason: String,
    /// Further steps that elect it, if necessary after other leaders. Empty if it leads, or if no such steps are known.
    pub elected_by: Vec<String>,
    /// Its chances with the present crashes, partition and cast votes.
    #[serde(default)]
    pub now: Present,
}

/// Who can win, in words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ElectionAnswer {
    /// The answer for the present, in one sentence. A second sentence states `without_leader`.
    pub headline: String,
    /// The cast votes, the servers that can win later, and the rule.
    pub reason: String,
    /// Who can win if the marked leader crashes. `None` if no such leader runs, or if the whiteboard can't tell.
    #[serde(default)]
    pub without_leader: Option<WithoutLeader>,
}

/// The election after a crash of the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct WithoutLeader {
    /// The name of the leader.
    pub leader: String,
    /// The servers that can win without it.
    pub can_win: Vec<String>,
}

/// The votes that a server can get without a restart and without healing a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Present {
    /// Whether the server can win this term. `None` means "can't tell".
    pub can_win: Option<bool>,
    /// The term of the election: a candidate's own term, and a new term for any other server.
    pub term: Term,
    /// The number of votes that it has or can still get.
    pub votes: usize,
    /// The number of votes that it needs.
    pub needed: usize,
    /// The answer of each server, including its own.
    pub ballots: Vec<Ballot>,
}

/// What a candidate can expect from one server now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Ballot {
    /// Whether the candidate gets the vote, or why not.
    pub stance: Stance,
    /// The reason, as a sentence.
    pub reason: String,
}

/// Whether a candidate gets a vote, or why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stance {
    /// The voter grants its vote when it is asked.
    Grants,
    /// The voter has a newer log or a higher term.
    Refuses,
    /// The voter has already voted for this candidate.
    Voted,
    /// The voter has already voted for another candidate in this term.
    VotedForOther,
    /// The voter or the candidate has crashed.
    Crashed,
    /// A partition separates the voter from the candidate.
    Partitioned,
    /// The voter or the candidate is not a member of the cluster.
    NotMember,
    /// The whiteboard can't tell.
    Unknown,
}

impl Stance {
    /// Whether the candidate has the vote, or can get it.
    #[doc(hidden)]
    #[must_use]
    pub const fn counts(self) -> bool {
        matches!(self, Self::Grants | Self::Voted)
    }
}

/// The state of a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct State {
    /// The role.
    pub role: Role,
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor`, as a position in the list of servers.
    pub vote: Option<usize>,
    /// `commitIndex`.
    pub commit: LogIndex,
    /// The log, from index 1 on.
    pub log: Vec<Cell>,
    /// Its side of the partition, from 0. `None` without a partition.
    #[serde(default)]
    pub group: Option<usize>,
    /// Whether the newest membership leaves it out.
    #[serde(default)]
    pub is_outside: bool,
    /// Whether its disk has stopped saving.
    #[serde(default)]
    pub is_stalled: bool,
}

/// The role of a server, or that it is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// It follows, or waits for a leader.
    Follower,
    /// It asks for votes.
    Candidate,
    /// It leads its term.
    Leader,
    /// It has crashed.
    Down,
}

/// An entry in the log of one server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Cell {
    /// The index.
    pub index: LogIndex,
    /// The term.
    pub term: Term,
    /// The command, as the text has it. It can be empty.
    pub command: String,
    /// Whether it is known to be committed (§5.3). The servers may learn this later.
    pub is_committed: bool,
    /// Whether the logs can't tell if it is committed. An earlier leader may have committed it before the start.
    #[serde(default)]
    pub may_be_committed: bool,
    /// Whether this server's snapshot has replaced it.
    pub is_in_snapshot: bool,
}

/// The answer of a voter to a candidate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Vote {
    /// Whether the voter's log allows the vote.
    pub granted: bool,
    /// The compared numbers, as a sentence.
    pub reason: String,
}

/// Why the logs can arise, or why not.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OriginAnswer {
    /// The answer in one sentence.
    pub headline: String,
    /// The number of elections, or the broken rule.
    pub reason: String,
    /// The text of a whiteboard that leads from empty logs to these.
    pub history: Option<String>,
    /// The entries that break the rule.
    pub entries: Vec<Place>,
}

/// An index in the log of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Place {
    /// The position in the list of servers.
    pub server: usize,
    /// The index.
    pub index: LogIndex,
}

/// A fact that the text doesn't state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Assumption {
    /// The fact, as a sentence.
    pub text: String,
    /// The words that change it, as a sentence. It can be empty.
    pub change: String,
}

/// A line with a step or a note.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct StepAnswer {
    /// The number of the line in the text, from 1.
    pub line: usize,
    /// The words of the step. Empty for a note alone.
    pub text: String,
    /// The note.
    pub note: String,
    /// Whether it was played.
    pub outcome: Outcome,
    /// Whether the line was not understood. The run passes over it like over a note.
    #[serde(default)]
    pub is_unread: bool,
    /// Its effects with their reasons, or the reason why it is impossible.
    pub sentences: Vec<String>,
}

/// Whether a step was played.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The core has played it, or the line has no step to play.
    Played,
    /// The rules don't allow it.
    Impossible,
    /// An earlier step is impossible.
    NotReached,
}

/// A message that waits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MessageAnswer {
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// The name and the fields.
    pub text: String,
    /// The words that choose it after `deliver`, `drop`, `copy` or `delay`, such as `S1 -> S2 (2)`.
    pub words: String,
    /// Whether only a line of its own delivers it.
    pub delayed: bool,
}
