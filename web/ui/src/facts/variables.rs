//! The variables of Figure 2. A picture shows those that its text names, so no lesson or answer needs a list of them.

use raftarium_sim::core::{LogIndex, NodeId};
use raftarium_sim::notation::is_filler;
use raftarium_sim::{FollowerView, ServerView, View};

use crate::facts::names;

/// A part of a server's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Variable {
    CurrentTerm,
    VotedFor,
    NextIndex,
    MatchIndex,
    CommitIndex,
    LastApplied,
    StateMachine,
}

impl Variable {
    pub(crate) const ALL: [Self; 7] = [
        Self::CurrentTerm,
        Self::VotedFor,
        Self::NextIndex,
        Self::MatchIndex,
        Self::CommitIndex,
        Self::LastApplied,
        Self::StateMachine,
    ];

    /// Returns the variables that any of these texts names.
    pub(crate) fn named_in(texts: &[&str]) -> Vec<Self> {
        Self::ALL.into_iter().filter(|variable| texts.iter().any(|text| text.contains(variable.name()))).collect()
    }

    /// Returns the name in the paper.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::CurrentTerm => "currentTerm",
            Self::VotedFor => "votedFor",
            Self::NextIndex => "nextIndex",
            Self::MatchIndex => "matchIndex",
            Self::CommitIndex => "commitIndex",
            Self::LastApplied => "lastApplied",
            Self::StateMachine => "state machine",
        }
    }

    /// Returns the place in a server's log that the variable points at. `None` for other variables, and while nobody
    /// has the value in memory.
    pub(crate) fn index(self, server: &ServerView, view: &View) -> Option<LogIndex> {
        match self {
            Self::NextIndex => follower(server.id, view).map(|known| known.next),
            Self::MatchIndex => follower(server.id, view).map(|known| known.matched),
            Self::CommitIndex => server.role.map(|_| server.commit),
            Self::LastApplied => server.role.map(|_| server.applied),
            Self::CurrentTerm | Self::VotedFor | Self::StateMachine => None,
        }
    }

    /// Returns the value for a server. `None` if it has none. A crashed server still has the values on its disk.
    pub(crate) fn value(self, server: &ServerView, view: &View) -> Option<String> {
        match self {
            Self::CurrentTerm => Some(server.term.to_string()),
            Self::VotedFor => server.vote.map(|vote| vote.to_string()),
            Self::StateMachine => {
                let pairs = server.state.iter().filter(|pair| !is_filler(&pair.key, &pair.value));
                let pairs = Vec::from_iter(pairs.map(|pair| format!("{}={}", pair.key, pair.value)));
                (!pairs.is_empty()).then(|| pairs.join(" "))
            }
            _ => self.index(server, view).map(|index| index.to_string()),
        }
    }
}

/// Returns the newest leader's record of a server.
fn follower(id: NodeId, view: &View) -> Option<&FollowerView> {
    names::leader(view)?.followers.iter().find(|follower| follower.id == id)
}
