//! The results of a check.

use serde::Serialize;

use super::event::Server;

/// A rule that a recording can refute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Rule {
    /// A term has at most one leader, which a majority has elected (§5.2).
    ElectionSafety,
    /// A leader only appends to its log (§5.3).
    LeaderAppendOnly,
    /// Logs with the same entry are identical up to there (§5.3).
    LogMatching,
    /// The leaders of later terms have each committed entry (§5.4).
    LeaderCompleteness,
    /// No two servers commit different entries at the same index (§5.4.3).
    StateMachineSafety,
    /// A majority has each committed entry (§5.3).
    CommittedIsDurable,
    /// Terms and commit indexes never decrease, and acknowledged entries stay (Figure 2).
    NothingGoesBack,
    /// A server votes for at most one candidate in a term (§5.2).
    OneVotePerTerm,
    /// At most one membership change is in progress (§4.1 of the dissertation).
    OneChangeAtATime,
    /// The target of a handover has all committed entries (§3.10 of the dissertation).
    HandoverIsComplete,
    /// Servers that have applied the same entries have the same state (§2).
    EqualStates,
    /// A snapshot ends with a committed entry (§7).
    SnapshotIsPrefix,
    /// Each message and each change of a variable follows from the server's state and its input (Figure 2).
    StepsHaveCauses,
}

impl Rule {
    /// Returns the name of the rule.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::ElectionSafety => "Election Safety",
            Self::LeaderAppendOnly => "Leader Append-Only",
            Self::LogMatching => "Log Matching",
            Self::LeaderCompleteness => "Leader Completeness",
            Self::StateMachineSafety => "State Machine Safety",
            Self::CommittedIsDurable => "Committed Is Durable",
            Self::NothingGoesBack => "Nothing Goes Back",
            Self::OneVotePerTerm => "One Vote Per Term",
            Self::OneChangeAtATime => "One Change at a Time",
            Self::HandoverIsComplete => "Handover Is Complete",
            Self::EqualStates => "Equal States",
            Self::SnapshotIsPrefix => "Snapshot Is a Prefix",
            Self::StepsHaveCauses => "Steps Have Causes",
        }
    }

    /// Returns the usual harm of a violation.
    const fn harm(self) -> &'static str {
        match self {
            Self::ElectionSafety => "Two leaders of one term can commit different entries (§5.2).",
            Self::LeaderAppendOnly => "Its followers can now have different entries at one index (§5.3).",
            Self::LogMatching => "Logs can now differ before an entry that they share (§5.3).",
            Self::LeaderCompleteness => "A later leader can overwrite a committed entry (§5.4).",
            Self::StateMachineSafety => "Servers can apply different commands at one index (§5.4.3).",
            Self::CommittedIsDurable => "A majority without this entry can elect a leader that overwrites it (§5.3).",
            Self::NothingGoesBack => "Other servers rely on its earlier answers (Figure 2).",
            Self::OneVotePerTerm => "The term can get two leaders (§5.2).",
            Self::OneChangeAtATime => "Two majorities may no longer overlap (§4.1 of the dissertation).",
            Self::HandoverIsComplete => "The target cannot win the election (§3.10 of the dissertation).",
            Self::EqualStates => "Clients get different answers from different servers (§2).",
            Self::SnapshotIsPrefix => "A follower applies commands that the cluster may never commit (§7).",
            Self::StepsHaveCauses => "Either the server does not follow Figure 2, or the recording is incomplete.",
        }
    }
}

/// An impossible step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Finding {
    /// The broken rule.
    pub rule: Rule,
    /// The line of the step, counted from 1.
    pub line: usize,
    /// The server that has broken the rule.
    #[serde(skip)]
    pub server: Server,
    /// The step, as a sentence.
    pub story: String,
    /// The possible harm, as a sentence.
    pub harm: String,
    /// The line that the step contradicts.
    pub contradicts: Option<usize>,
    /// The line of the call that has probably done the harm, if the step only shows it.
    pub cause: Option<usize>,
    /// The name of a similar mistake in the gallery.
    pub mistake: Option<&'static str>,
    /// Whether the step shows that the server lacks the entry before those of the request.
    #[serde(skip)]
    pub(super) lacks_previous: bool,
    /// The parts of `story`. They are boxed, because every check returns a finding as its error.
    #[serde(skip)]
    pub(super) clause: Box<Clause>,
}

/// The name of a server, and what it did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Clause {
    pub(super) subject: String,
    pub(super) did: String,
}

impl Clause {
    fn text(&self) -> String {
        format!("{} {}", self.subject, self.did)
    }
}

impl Finding {
    pub(super) fn new(rule: Rule, line: usize, server: Server, clause: Clause) -> Self {
        let story = clause.text() + ".";
        let harm = rule.harm().to_owned();
        Self {
            rule,
            line,
            server,
            story,
            harm,
            contradicts: None,
            cause: None,
            mistake: None,
            lacks_previous: false,
            clause: Box::new(clause),
        }
    }

    /// Returns the step as a clause, for use inside another sentence.
    #[doc(hidden)]
    #[must_use]
    pub fn clause(&self) -> String {
        self.clause.text()
    }

    pub(super) fn against(self, line: usize) -> Self {
        Self { contradicts: (line != self.line).then_some(line), ..self }
    }

    pub(super) fn like(self, mistake: &'static str) -> Self {
        Self { mistake: Some(mistake), ..self }
    }
}

/// The reason why a step that looks impossible proves nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Excuse {
    /// Threads may have written their lines in another order.
    Order,
    /// The server may have restarted, and the recording does not show restarts.
    Restart,
}

/// A step that looks impossible, but has a harmless explanation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Doubt {
    /// The line of the step.
    pub line: usize,
    /// The step, as a sentence.
    pub story: String,
    /// The explanation.
    pub excuse: Excuse,
}

/// The result for one test.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// The first impossible step. Later ones are often its consequences.
    pub broken: Option<Finding>,
    /// The doubtful steps before it.
    pub doubts: Vec<Doubt>,
}
