//! The majority meter: the votes or the copies that a server has counted, or else the voters that it reaches.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::quorum::majority;
use raftarium_core::{EntryId, Membership, NodeId, Term};

/// The count behind a sentence. The sentence stays while the meter fills.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meter {
    /// What is counted.
    pub counts: Counts,
    /// The same in words, such as `votes for S2`.
    pub label: String,
    /// The counting server.
    pub by: NodeId,
    /// The term of that server, or the term for which it asks for pre-votes.
    pub term: Term,
    /// The entry whose copies are counted. `None` for votes, and before a request has reached the leader.
    pub entry: Option<EntryId>,
    /// The voters. A joint membership has two groups, and the old voters come first (§6).
    pub groups: Vec<Group>,
    /// The votes of a second candidate in the same term.
    pub rival: Option<Box<Meter>>,
}

/// The things that a [`Meter`] can count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Counts {
    /// The votes of a candidate.
    Votes,
    /// The answers to the question whether a server could win.
    PreVotes,
    /// The copies of an entry.
    Copies,
    /// The voters that the leader reaches.
    Reach,
    /// The voters of the largest group, while there is no leader.
    Group,
}

/// The count within one group of voters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The counted voters, in the order in which they were counted.
    pub counted: Vec<NodeId>,
    /// The number of all voters.
    pub voters: usize,
    /// The number of voters that a decision needs: a majority, unless a changed rule names another number.
    pub needed: usize,
}

impl Meter {
    /// Counts the voters among `counted`. `quorum` replaces the majority under a changed rule.
    pub(super) fn new(
        counts: Counts,
        by: NodeId,
        term: Term,
        membership: &Membership,
        counted: &[NodeId],
        quorum: Option<usize>,
    ) -> Self {
        let group = |voters: &[NodeId]| Group {
            counted: counted.iter().copied().filter(|id| voters.contains(id)).collect(),
            voters: voters.len(),
            needed: quorum.map_or(majority(voters.len()), |quorum| quorum.min(voters.len())),
        };
        let groups = [membership.outgoing(), membership.voters()].into_iter().filter(|voters| !voters.is_empty());
        let label = match counts {
            Counts::Votes => "votes".into(),
            Counts::PreVotes => "pre-votes".into(),
            Counts::Copies => "copies".into(),
            Counts::Reach => format!("{by} reaches"),
            Counts::Group => "largest group".into(),
        };
        Self { counts, label, by, term, entry: None, groups: groups.map(group).collect(), rival: None }
    }

    /// Names the candidate in the label, because the sentence names several servers or none.
    pub(super) fn with_candidate(self) -> Self {
        let votes = if self.counts == Counts::PreVotes { "pre-votes" } else { "votes" };
        Self { label: format!("{votes} for {}", self.by), ..self }
    }

    /// Returns a row for each of two candidates, or else for each group of voters. A row has a name if there are two.
    #[must_use]
    pub fn rows(&self) -> Vec<(Option<String>, &Group)> {
        if self.rival.is_none() {
            return self.named_groups().into_iter().map(|(name, group)| (name.map(String::from), group)).collect();
        }
        self.candidates().into_iter().filter_map(Self::deciding_row).collect()
    }

    /// Returns the group in which a candidate lacks the most votes. In the other group, a loser can have a majority.
    fn deciding_row(&self) -> Option<(Option<String>, &Group)> {
        let lacks = |group: &Group| group.needed.saturating_sub(group.counted.len());
        let (name, group) = self.named_groups().into_iter().max_by_key(|(_, group)| lacks(group))?;
        Some((Some(name.map_or_else(|| self.label.clone(), |name| format!("{name} {}", self.label))), group))
    }

    /// Returns the meter and its rival, in an order that stays when the other candidate gets ahead.
    #[must_use]
    pub fn candidates(&self) -> Vec<&Self> {
        match self.rival.as_deref() {
            Some(rival) if rival.by < self.by => Vec::from([rival, self]),
            Some(rival) => Vec::from([self, rival]),
            None => Vec::from([self]),
        }
    }

    /// Returns the groups. They have names only in a joint membership.
    #[must_use]
    pub fn named_groups(&self) -> Vec<(Option<&str>, &Group)> {
        let names = if self.groups.len() > 1 { [Some("old"), Some("new")] } else { [None; 2] };
        names.into_iter().zip(&self.groups).collect()
    }

    /// Whether each group has the voters that it needs.
    #[must_use]
    pub fn is_enough(&self) -> bool {
        self.groups.iter().all(|group| group.counted.len() >= group.needed)
    }
}

impl Group {
    /// Names what the count must reach: `majority`, or `quorum` under a changed rule.
    #[must_use]
    pub const fn goal(&self) -> &'static str {
        if self.needed == majority(self.voters) { "majority" } else { "quorum" }
    }
}
