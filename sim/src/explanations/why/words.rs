//! The wording of subjects and questions.

use core::fmt;

use super::{Asks, Question, Thing};

impl fmt::Display for Thing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cluster => write!(f, "the cluster"),
            Self::Server(id) => id.fmt(f),
            Self::Link { from, to } => write!(f, "link from {from} to {to}"),
            Self::Packet(id) => write!(f, "message {}", id.0),
            Self::Entry { server, index } => write!(f, "entry {index} on {server}"),
            Self::Request(id) => write!(f, "request {}", id.0),
            Self::Violation(number) => write!(f, "broken rule {number}"),
        }
    }
}

/// Formats the whole question, as in `Why is S3 not a candidate?`
impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (before, after) = self.asks.frame();
        match self.asks {
            Asks::NoLeader | Asks::Broken => write!(f, "Why {before}{after}?"),
            Asks::Sent | Asks::Lost | Asks::Held => write!(f, "Why {before} this message {after}?"),
            Asks::Unanswered | Asks::Refused => write!(f, "Why {before} this request {after}?"),
            Asks::Blocked => write!(f, "Why {before} the {} {after}?", self.about),
            _ => write!(f, "Why {before} {} {after}?", self.about),
        }
    }
}

impl Asks {
    /// Returns the words before and after the subject.
    const fn frame(self) -> (&'static str, &'static str) {
        match self {
            Self::NoLeader => ("is there no leader", ""),
            Self::NotLeader => ("is", "not the leader"),
            Self::NotCandidate => ("is", "not a candidate"),
            Self::Leads => ("is", "the leader"),
            Self::Candidate => ("is", "a candidate"),
            Self::SteppedDown => ("did", "step down"),
            Self::VotedNo => ("did", "refuse to vote"),
            Self::Down => ("has", "crashed"),
            Self::Lags => ("does", "lag behind"),
            Self::NotCommitted => ("is", "not committed"),
            Self::NotApplied => ("is", "not applied"),
            Self::NotDurable => ("is", "not on disk"),
            Self::Gone => ("is", "gone"),
            Self::Sent => ("was", "sent"),
            Self::Lost => ("was", "lost"),
            Self::Held => ("is", "held"),
            Self::Unanswered => ("has", "no answer"),
            Self::Refused => ("did", "fail"),
            Self::Broken => ("was this rule broken", ""),
            Self::Blocked => ("does", "not deliver all messages"),
        }
    }
}
