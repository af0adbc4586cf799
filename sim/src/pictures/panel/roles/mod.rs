//! The panel "Roles": Figure 4 of the paper, with the servers in its boxes.
//!
//! [`Roles`] has the facts of one moment, and changes only when the picture does. `moves.rs` reads the lit arrows from the
//! trace, and `layout.rs` turns the facts into shapes.

mod label;
mod layout;
mod moves;
mod words;

use alloc::vec::Vec;

use raftarium_core::{Instant, Membership, NodeId, Role, Term};

use crate::timeline::Timeline;
use crate::world::view::{ServerView, View};

/// The roles at one moment, and the ways in which the servers have recently come to them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roles {
    /// All servers, starting with S1.
    pub servers: Vec<Server>,
    /// The recent moves, newest first.
    pub moves: Vec<Move>,
    /// Whether the arrows have labels.
    is_labelled: bool,
}

/// A server in the panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Server {
    /// Its ID.
    pub id: NodeId,
    /// The box in which it stands.
    pub place: Place,
    /// Its current term.
    pub term: Term,
    /// Whether it stands among the candidates, but only asks for pre-votes.
    pub is_pre_candidate: bool,
}

/// One of the three boxes of Figure 4, or a row below them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The followers that may vote.
    Follower,
    /// The candidates and the pre-candidates.
    Candidate,
    /// The leaders of any term.
    Leader,
    /// The servers that are down.
    Crashed,
    /// The members that don't vote.
    Learner,
    /// The servers that have left the cluster, or have not joined it yet.
    Outside,
}

/// An arrow of the figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrow {
    /// From follower to candidate.
    Campaign,
    /// From candidate to candidate.
    Retry,
    /// From candidate to leader.
    Win,
    /// From candidate to follower.
    GiveUp,
    /// From leader to follower.
    StepDown,
    /// From crashed to follower.
    Restart,
}

/// The reason why a server takes an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The election timer of a follower has expired.
    Timeout,
    /// The same with PreVote, so the server only asks whether it could win.
    TimeoutWithPreVote,
    /// The election timer of a candidate has expired.
    TimeoutAgain,
    /// A command has started the election.
    Command,
    /// The leader hands its leadership over.
    Transfer,
    /// The pre-votes allow a real election.
    PreVotes,
    /// A majority has voted for the server.
    Majority,
    /// The old and the new members of a joint membership have each given it a majority.
    BothMajorities,
    /// The server is the only voter.
    OwnVote,
    /// A changed rule lets a minority elect a leader.
    SmallQuorum,
    /// The server has miscounted, and leads without a majority.
    TooFewVotes,
    /// The server has counted a refusal, or a vote of another term.
    InvalidVote,
    /// The server has won, but the trace doesn't have its votes.
    UnknownVotes,
    /// A message of this term's leader has arrived.
    Leader,
    /// The same has happened to a leader, so the term has two.
    SecondLeader,
    /// A message has a higher term.
    HigherTerm,
    /// Too few servers answer the leader (check-quorum).
    QuorumLost,
    /// The leader's disk doesn't finish its writes.
    DiskStalled,
    /// The server has lost its right to vote.
    Removed,
    /// The server has started again.
    Restart,
}

/// A server has taken an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Move {
    /// The server.
    pub server: NodeId,
    /// The arrow.
    pub arrow: Arrow,
    /// The reason.
    pub cause: Cause,
}

impl Roles {
    /// Returns the roles in `view`, which shows the run of `timeline` at the time `now`.
    #[must_use]
    pub fn of(timeline: &Timeline, view: &View, now: Instant) -> Self {
        let members = view.members().in_effect();
        let servers = view.servers.iter().map(|server| Server {
            id: server.id,
            place: Place::of(server, members.unwrap_or(&server.membership)),
            term: server.term,
            is_pre_candidate: server.role == Some(Role::PreCandidate),
        });
        let servers = Vec::from_iter(servers);

        // The arrow of a restart ends at the followers, where a learner doesn't arrive.
        let mut moves = moves::recent(timeline, view, now);
        let is_in_box = |id| servers.iter().any(|server| server.id == id && Place::BOXES.contains(&server.place));
        moves.retain(|taken| taken.arrow != Arrow::Restart || is_in_box(taken.server));

        Self { servers, moves, is_labelled: true }
    }

    /// Returns the roles without any reason, because the reader is asked a question.
    #[must_use]
    pub fn without_reasons(self) -> Self {
        Self { moves: Vec::new(), is_labelled: false, ..self }
    }

    fn servers_in(&self, place: Place) -> Vec<Server> {
        self.servers.iter().copied().filter(|server| server.place == place).collect()
    }

    /// Returns the reasons for which servers have taken an arrow, newest first, each with its servers.
    fn causes_of(&self, arrow: Arrow) -> Vec<(Cause, Vec<NodeId>)> {
        let mut causes: Vec<(Cause, Vec<NodeId>)> = Vec::new();
        for &Move { cause, .. } in self.moves.iter().filter(|taken| taken.arrow == arrow) {
            if causes.iter().all(|(known, _)| *known != cause) {
                let all = self.servers.iter().map(|server| server.id);
                causes
                    .push((cause, all.filter(|&server| self.moves.contains(&Move { server, arrow, cause })).collect()));
            }
        }
        causes
    }
}

impl Place {
    const BOXES: [Self; 3] = [Self::Follower, Self::Candidate, Self::Leader];
    const ROWS: [Self; 3] = [Self::Crashed, Self::Learner, Self::Outside];

    /// A removed server keeps its box while it still leads or campaigns.
    fn of(server: &ServerView, members: &Membership) -> Self {
        match server.role {
            None => Self::Crashed,
            Some(Role::Leader) => Self::Leader,
            Some(Role::Candidate | Role::PreCandidate) => Self::Candidate,
            Some(Role::Follower) if members.is_voter(server.id) => Self::Follower,
            Some(Role::Follower) if members.is_learner(server.id) => Self::Learner,
            Some(Role::Follower) => Self::Outside,
        }
    }
}

impl Arrow {
    const ALL: [Self; 6] = [Self::Campaign, Self::Retry, Self::Win, Self::GiveUp, Self::StepDown, Self::Restart];
}

impl Cause {
    /// Whether only a broken rule leads to this move.
    const fn is_harmful(self) -> bool {
        matches!(self, Self::TooFewVotes | Self::InvalidVote | Self::SecondLeader)
    }
}
