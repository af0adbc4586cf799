//! The labels beside the logs of a strip. They show what a log can't: votes, and what the leader knows about a follower.
//!
//! The words always come from the state of the cluster in the drawn scene.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, NodeId, Role, VoteRefusal};

use super::{Scene, cluster};
use crate::model::text::{count, list};
use crate::model::trace::TraceEvent;
use crate::world::view::{FollowerView, ServerView, entry_at};

/// One server in a scene.
#[derive(Clone, Copy, Debug)]
pub struct Subject<'a> {
    /// The scene.
    pub scene: &'a Scene,
    /// The server.
    pub server: &'a ServerView,
}

impl<'a> Subject<'a> {
    /// Returns the events of this server, the latest first.
    pub fn events(self) -> impl Iterator<Item = &'a Event> {
        self.scene.records().iter().rev().filter_map(move |record| match &record.what {
            TraceEvent::Node { server, event } if *server == self.server.id => Some(event),
            _ => None,
        })
    }

    fn events_of_term(self) -> impl Iterator<Item = &'a Event> {
        self.events().take_while(|event| !matches!(event, Event::TermAdvanced { .. } | Event::ElectionStarted { .. }))
    }

    /// Returns the server's part in the election of its term.
    #[must_use]
    pub fn ballot(self) -> Option<String> {
        self.tally().or_else(|| self.granted()).or_else(|| self.refused())
    }

    /// Returns the votes of a candidate or a leader.
    #[must_use]
    pub fn tally(self) -> Option<String> {
        let counted = self.events_of_term().find_map(|event| match event {
            Event::VoteCounted { votes, needed, .. } => Some((u64::from(*votes), needed)),
            _ => None,
        });

        match (self.server.role?, counted) {
            // A winner stops counting, so its number can be lower than that of the voters in the picture.
            (Role::Leader, Some((votes, _))) if votes >= self.voters() => {
                Some(format!("won with {}", count(votes, "vote", "votes")))
            }
            (Role::Candidate, Some((votes, needed))) => {
                Some(format!("{}, needs {needed}", count(votes, "vote", "votes")))
            }
            (Role::Candidate, None) => Some("has 1 vote".into()),
            _ => None,
        }
    }

    /// Counts the servers that have voted for this server in its term, including itself.
    fn voters(self) -> u64 {
        let vote = Event::VoteGranted { to: self.server.id, term: self.server.term };
        let others = self.scene.view.servers.iter().filter(|other| other.id != self.server.id);
        1 + others.filter(|voter| Self { server: voter, ..self }.events().any(|event| *event == vote)).count() as u64
    }

    /// Returns the candidates to which the server has granted a vote in its term. Only a changed rule allows several.
    #[must_use]
    pub fn candidates(self) -> Vec<NodeId> {
        let mut candidates = Vec::new();
        for event in self.events() {
            if let Event::VoteGranted { to, term } = event
                && *term == self.server.term
                && !candidates.contains(to)
            {
                candidates.insert(0, *to);
            }
        }
        candidates
    }

    fn granted(self) -> Option<String> {
        let names = Vec::from_iter(self.candidates().into_iter().map(|candidate| self.scene.name(candidate)));
        let verb = if self.server.vote.is_some() { "voted for" } else { "forgot its vote for" };
        (!names.is_empty()).then(|| format!("{verb} {}", list(&names)))
    }

    /// Returns the last vote that the server has refused in its term.
    #[must_use]
    pub fn refused(self) -> Option<String> {
        self.events_of_term().find_map(|event| {
            let Event::VoteRefused { to, reason } = event else { return None };
            let reason = match reason {
                VoteRefusal::LogBehind { .. } => ": old log",
                VoteRefusal::StaleTerm { .. } => ": old term",
                VoteRefusal::AlreadyVoted { .. } | VoteRefusal::Outranked { .. } => "",
            };
            Some(format!("refused {}{reason}", self.scene.name(*to)))
        })
    }

    /// Tells that the server is back in an earlier term, because it hadn't saved its term.
    #[must_use]
    pub fn forgotten_term(self) -> Option<String> {
        let latest = self.events().find_map(|event| match event {
            Event::VoteGranted { term, .. } | Event::ElectionStarted { term, .. } => Some(*term),
            _ => None,
        })?;
        (latest > self.server.term).then(|| format!("forgot term {latest}"))
    }

    /// Returns what the leader of the highest term knows about this server.
    #[must_use]
    pub fn progress(self) -> Option<&'a FollowerView> {
        let leaders = self.scene.view.servers.iter().filter(|server| server.role == Some(Role::Leader));
        leaders.max_by_key(|leader| leader.term)?.followers.iter().find(|follower| follower.id == self.server.id)
    }

    /// Tells that the server leads the highest term, and lacks a committed entry.
    #[must_use]
    pub fn lacked_entry(self) -> Option<String> {
        let servers = &self.scene.view.servers;
        if self.server.role != Some(Role::Leader) || servers.iter().any(|other| other.term > self.server.term) {
            return None;
        }

        let committed = servers.iter().flat_map(|other| &other.log).filter(|entry| entry.committed);
        let beyond_snapshot = committed.map(|entry| entry.id).filter(|id| id.index > self.server.base.index);

        // If the leader has committed another entry at that index, then the logs don't tell which server is wrong.
        let lacks = |id: &EntryId| entry_at(self.server, id.index).is_none_or(|own| own.id != *id && !own.committed);
        let lacked = beyond_snapshot.filter(lacks);
        Some(format!("lacks committed\nentry {}", lacked.map(|id| id.index).min()?))
    }

    /// Returns the members that the server knows.
    #[must_use]
    pub fn members(self) -> Vec<String> {
        if self.events().any(|event| matches!(event, Event::Removed { .. })) {
            return Vec::from(["knows of its removal".to_string()]);
        }

        let membership = &self.server.membership;
        let parts = match membership.outgoing() {
            [] => [("voters", membership.voters()), ("learner", membership.learners())],
            outgoing => [("old", outgoing), ("new", membership.voters())],
        };
        let parts = parts.into_iter().filter(|(_, servers)| !servers.is_empty());
        parts.map(|(name, servers)| format!("{name}: {}", cluster::short_list(servers))).collect()
    }
}
