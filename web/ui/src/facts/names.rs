//! Names and short descriptions of servers, links and entries, for the screen and for screen readers.

use raftarium_sim::core::{NodeId, ProgressState, Role};
pub(crate) use raftarium_sim::notation::cluster::carried;
use raftarium_sim::story::packet::name;
use raftarium_sim::{EntryView, FollowerView, PacketView, ServerView, View};

use crate::facts::reach::Reach;
use crate::facts::reach::is_cut;
use crate::widgets::seconds;

/// Returns the role in one word.
pub(crate) const fn role(server: &ServerView) -> &'static str {
    match server.role {
        None => "crashed",
        Some(Role::Follower) => "follower",
        Some(Role::PreCandidate) => "pre-candidate",
        Some(Role::Candidate) => "candidate",
        Some(Role::Leader) => "leader",
    }
}

/// Returns the title of a message: `heartbeat, S1 to S2`.
pub(crate) fn packet(packet: &PacketView) -> String {
    format!("{}, {} to {}", name(packet.what), packet.from, packet.to)
}

/// Whether the server is a candidate or a pre-candidate.
pub(crate) const fn is_candidate(server: &ServerView) -> bool {
    match server.role {
        Some(Role::PreCandidate | Role::Candidate) => true,
        Some(Role::Follower | Role::Leader) | None => false,
    }
}

/// Describes how a leader replicates to a follower, and when the follower last replied.
pub(crate) fn replication(follower: &FollowerView) -> String {
    let how = match follower.state {
        ProgressState::Probe { .. } => "finding where the logs match",
        ProgressState::Replicate if follower.snapshot.is_some() => "sending entries and a snapshot",
        ProgressState::Replicate => "sending entries",
        ProgressState::Snapshot { .. } => "sending a snapshot",
    };
    match follower.last_contact {
        Some(at) => format!("{how}; last reply at {}", seconds(at)),
        None => format!("{how}; no reply yet"),
    }
}

/// Whether an entry is the empty one with which a leader begins its term.
pub(crate) const fn is_no_op(entry: &EntryView) -> bool {
    entry.op.is_none() && entry.membership.is_none() && entry.command.is_none()
}

/// Returns the accessible name of a server: `S1, leader, term 2`.
pub(crate) fn server(server: &ServerView) -> String {
    format!("{}, {}, term {}", server.id, role(server), server.term)
}

/// Whether the server cannot reach a majority, because links are cut.
pub(crate) fn is_cut_off(view: &View, server: NodeId) -> bool {
    Reach::of(view).is_cut_off(server, view.members().in_effect())
}

/// The directions in which a link is cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinkState {
    Connected,
    /// The first server cannot reach the second.
    CutThere,
    /// The second server cannot reach the first.
    CutBack,
    Cut,
}

impl LinkState {
    pub(crate) fn of(view: &View, a: NodeId, b: NodeId) -> Self {
        Self::new(is_cut(&view.cuts, a, b), is_cut(&view.cuts, b, a))
    }

    pub(crate) fn in_reach(reach: &Reach, a: NodeId, b: NodeId) -> Self {
        Self::new(reach.is_cut(a, b), reach.is_cut(b, a))
    }

    const fn new(there: bool, back: bool) -> Self {
        match (there, back) {
            (false, false) => Self::Connected,
            (true, false) => Self::CutThere,
            (false, true) => Self::CutBack,
            (true, true) => Self::Cut,
        }
    }

    pub(crate) fn words(self, a: NodeId, b: NodeId) -> String {
        match self {
            Self::Connected => "connected".to_owned(),
            Self::CutThere => format!("cut from {a} to {b}"),
            Self::CutBack => format!("cut from {b} to {a}"),
            Self::Cut => "cut".to_owned(),
        }
    }
}

/// Returns the accessible name of a link: `Link S1–S2, cut`.
pub(crate) fn link(state: LinkState, a: NodeId, b: NodeId) -> String {
    format!("Link {a}–{b}, {}", state.words(a, b))
}

/// Returns the leader. If there are several, returns the leader of the latest term.
pub(crate) fn leader(view: &View) -> Option<&ServerView> {
    view.servers.iter().filter(|server| server.role == Some(Role::Leader)).max_by_key(|server| server.term)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use raftarium_sim::core::Transition;
    use raftarium_sim::core::{Change, Membership};
    use raftarium_sim::notation::cluster::members;

    #[test]
    fn the_replication_includes_the_last_reply() {
        let view = fixture::settled(3).view();
        let follower = leader(&view).expect("a leader after a second").followers[0];
        let at = follower.last_contact.expect("the follower replies to each heartbeat");
        assert!(at <= view.now && view.now.since(at) < std::time::Duration::from_millis(100), "{follower:?}");
        assert_eq!(replication(&follower), format!("sending entries; last reply at {}", seconds(at)));
        let silent = FollowerView { last_contact: None, ..follower };
        assert_eq!(replication(&silent), "sending entries; no reply yet");
    }

    #[test]
    fn members_are_listed_by_number() {
        let ids = |numbers: &[u64]| numbers.iter().copied().map(NodeId).collect::<Vec<_>>();
        let plain = Membership::with_learners(ids(&[1, 2, 3]), ids(&[5])).expect("no server is named twice");
        assert_eq!(members(&plain), "members 1 2 3, learner 5");
        let changes = [Change::AddVoter(NodeId(4)), Change::Remove(NodeId(3)), Change::Remove(NodeId(5))];
        let joint = plain.enter_joint(&changes, Transition::Joint).expect("voters are left");
        assert_eq!(members(&joint), "members 1 2 4, still 1 2 3");
    }

    #[test]
    fn the_name_of_a_link_includes_its_cuts() {
        let (a, b) = (NodeId(1), NodeId(2));
        assert_eq!(link(LinkState::Connected, a, b), "Link S1–S2, connected");
        assert_eq!(link(LinkState::CutBack, a, b), "Link S1–S2, cut from S2 to S1");
        assert_eq!(link(LinkState::Cut, a, b), "Link S1–S2, cut");
    }
}
