//! The wrong rules that students usually believe in.

/// A wrong rule. Questions are chosen so that some of these give a wrong answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
#[expect(missing_docs, reason = "`belief` has the sentence of each")]
pub enum Misconception {
    LongestLog,
    OnlyLastTerm,
    OnlyNewestWins,
    ForgetsOwnVote,
    MajorityIsSafe,
    OnlyEverywhereIsSafe,
    NewestLogIsSafe,
    RisingTermsSuffice,
    MatchingSuffices,
    LogsNeverConflict,
    TermsHaveNoGaps,
    IgnoresTerm,
    VotesTwice,
    VoteOutlastsTerm,
    RefusesRepetition,
    OnlyIndexMatches,
    RefusesConflict,
    RefusesNewerTerm,
    AlwaysTruncates,
    OnlyOverwrites,
    DeletesOnRefusal,
    CommitsToLeaderCommit,
    CommitsOnRefusal,
    CommitsAllMatching,
    VoteIsForgotten,
    TermIsForgotten,
    UncommittedIsDropped,
    CommitIndexIsOnDisk,
    StateMachineIsOnDisk,
    LeadershipIsOnDisk,
    SnapshotIsForgotten,
}

impl Misconception {
    /// Returns the wrong rule as a sentence.
    #[must_use]
    pub const fn belief(self) -> &'static str {
        match self {
            Self::LongestLog => "A longer log is a newer log.",
            Self::OnlyLastTerm => "Voters compare only the last terms.",
            Self::OnlyNewestWins => "Only the newest log can win.",
            Self::ForgetsOwnVote => "A candidate needs a majority without its own vote.",
            Self::MajorityIsSafe => "An entry on a majority is safe.",
            Self::OnlyEverywhereIsSafe => "An entry is safe only if all servers have it.",
            Self::NewestLogIsSafe => "All entries of the newest log are safe.",
            Self::RisingTermsSuffice => "A log can arise if its terms never decrease.",
            Self::MatchingSuffices => "Logs can arise if they obey Log Matching.",
            Self::LogsNeverConflict => "Two logs never have different terms at one index.",
            Self::TermsHaveNoGaps => "A log never skips a term.",
            Self::IgnoresTerm => "The term of a message doesn't matter.",
            Self::VotesTwice => "A server can vote for two candidates in one term.",
            Self::VoteOutlastsTerm => "A vote still counts in a later term.",
            Self::RefusesRepetition => "A server rejects a request that it has already fulfilled.",
            Self::OnlyIndexMatches => "Any entry at prevLogIndex is a match.",
            Self::RefusesConflict => "A follower rejects entries that conflict with its own.",
            Self::RefusesNewerTerm => "A server rejects a message from a later term.",
            Self::AlwaysTruncates => "A follower always deletes everything after the new entries.",
            Self::OnlyOverwrites => "A follower replaces conflicting entries, and keeps the later ones.",
            Self::DeletesOnRefusal => "A follower deletes the entry at prevLogIndex if it doesn't match.",
            Self::CommitsToLeaderCommit => "A follower commits all its entries up to leaderCommit.",
            Self::CommitsOnRefusal => "A follower uses leaderCommit even if its log doesn't match.",
            Self::CommitsAllMatching => "A follower commits each entry that matches the leader's log.",
            Self::VoteIsForgotten => "A restart forgets the vote.",
            Self::TermIsForgotten => "A restart forgets the term and the vote.",
            Self::UncommittedIsDropped => "A restart drops the entries after commitIndex.",
            Self::CommitIndexIsOnDisk => "commitIndex is on the disk.",
            Self::StateMachineIsOnDisk => "The state machine is on the disk.",
            Self::LeadershipIsOnDisk => "A server remembers who leads.",
            Self::SnapshotIsForgotten => "The state machine always starts empty, even with a snapshot.",
        }
    }
}
