//! The static parts of a drawn server. Timers are drawn separately, because they change constantly.

use raftarium_sim::core::{Membership, NodeId, Role, Term};
use raftarium_sim::{DiskSettings, ServerView, View};

use crate::facts::mistaken::{Mistaken, mistakes_of};
use crate::facts::names;
use crate::picture::ring::face::Face;
use crate::picture::ring::machinery::is_slow;

/// A server in the ring.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Disc {
    pub(crate) id: NodeId,
    pub(crate) role: Option<Role>,
    /// The role in one word.
    word: &'static str,
    /// The accessible name: `S1, leader, term 2, cut off`.
    pub(crate) name: String,
    pub(crate) term: Term,
    /// Whether the server leads, although a later term has a leader.
    pub(crate) is_old: bool,
    pub(crate) standing: Standing,
    pub(crate) badges: Vec<Badge>,
    pub(crate) face: Face,
    pub(crate) press: Press,
}

/// What a press on a server does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Press {
    Selects,
    /// A question or a task asks for this press.
    IsInvited,
    DoesNothing,
}

impl Disc {
    /// Returns the classes for the role and the standing.
    pub(crate) fn classes(&self) -> Vec<&'static str> {
        [Some(self.word), self.standing.class(), self.is_old.then_some("old")].into_iter().flatten().collect()
    }
}

/// The part of a server in the membership (§6).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Standing {
    Voter,
    /// Receives the log, but does not vote.
    Learner,
    /// Votes only in the new half of a joint membership.
    Joining,
    /// Votes only in the old half of a joint membership.
    Leaving,
    Outside,
}

/// An unusual property of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Badge {
    Paused,
    CutOff,
    Joining,
    Leaving,
    DiskDamaged,
    DiskStalled,
    DiskFull,
    DiskLies,
    DiskSlow,
    ClockDrifts,
    /// The server makes a mistake on purpose.
    BreaksRule,
}

impl Standing {
    pub(crate) fn of(membership: &Membership, id: NodeId) -> Self {
        let (joins, leaves) = (membership.voters().contains(&id), membership.outgoing().contains(&id));
        match (membership.is_joint(), joins, leaves) {
            (false, true, _) | (true, true, true) => Self::Voter,
            (true, true, false) => Self::Joining,
            (true, false, true) => Self::Leaving,
            (_, false, _) if membership.is_learner(id) => Self::Learner,
            (_, false, _) => Self::Outside,
        }
    }

    /// Returns the words for the page. Voters need none.
    pub(crate) const fn words(self) -> Option<&'static str> {
        match self {
            Self::Voter => None,
            Self::Learner => Some("learner"),
            Self::Joining => Some("joining"),
            Self::Leaving => Some("leaving"),
            Self::Outside => Some("not a member"),
        }
    }

    pub(crate) const fn class(self) -> Option<&'static str> {
        match self {
            Self::Outside => Some("outside"),
            _member => self.words(),
        }
    }

    /// Returns the relative size of the disc. Learners are smaller.
    pub(crate) const fn scale(self) -> f64 {
        match self {
            Self::Learner => 0.86,
            Self::Voter | Self::Joining | Self::Leaving | Self::Outside => 1.0,
        }
    }
}

impl Badge {
    pub(crate) const fn words(self) -> &'static str {
        match self {
            Self::Paused => "paused",
            Self::CutOff => "cut off",
            Self::Joining => "joining",
            Self::Leaving => "leaving",
            Self::DiskDamaged => "disk damaged",
            Self::DiskStalled => "disk stalled",
            Self::DiskFull => "disk full",
            Self::DiskLies => "disk unreliable",
            Self::DiskSlow => "disk slow",
            Self::ClockDrifts => "clock drifts",
            Self::BreaksRule => "breaks a rule",
        }
    }

    /// Returns the path of the icon. It is 10 units wide, with its centre at the origin.
    pub(crate) const fn path(self) -> &'static str {
        match self {
            Self::Paused => "M-2 -3.5V3.5M2 -3.5V3.5",
            Self::CutOff => "M-5 0H-2M2 0H5M-1 -3.5L1 3.5",
            Self::Joining => "M-4 0H4M0 -4V4",
            Self::Leaving => "M-4 0H4",
            Self::DiskDamaged => "M0 -4V1M0 3.6V4",
            Self::DiskStalled => "M-3.5 -4H3.5L-3.5 4H3.5Z",
            Self::DiskFull => "M-3.5 -3V3H3.5V-3ZM-3 -1H3M-3 1H3",
            Self::DiskLies => "M-3.5 -3V3H3.5V-3M-2 -3L2 3",
            Self::DiskSlow => "M-3.5 -3.5V3.5H3.5M-1 1L3 -3.5",
            Self::ClockDrifts => "M0 -4V0L3 2",
            Self::BreaksRule => "M0 -4L4 3H-4ZM0 -1V0.6",
        }
    }

    /// Whether the badge has the colour of serious faults.
    pub(crate) const fn is_bad(self) -> bool {
        match self {
            Self::CutOff
            | Self::DiskDamaged
            | Self::DiskStalled
            | Self::DiskFull
            | Self::DiskLies
            | Self::BreaksRule => true,
            Self::Paused | Self::Joining | Self::Leaving | Self::DiskSlow | Self::ClockDrifts => false,
        }
    }
}

/// Information about the servers that their views lack.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Besides<'a> {
    /// The disk settings at the start of the run.
    pub(crate) usual: &'a DiskSettings,
    /// The servers that make mistakes on purpose.
    pub(crate) mistaken: &'a [Mistaken],
    /// The servers that cannot reach a majority.
    pub(crate) cut_off: &'a [NodeId],
}

/// Returns all servers, S1 first.
pub(crate) fn discs(view: &View, besides: &Besides<'_>) -> Vec<Disc> {
    let members = view.members().in_effect();
    let standing = |server: &ServerView| Standing::of(members.unwrap_or(&server.membership), server.id);
    view.servers.iter().map(|server| disc(view, server, standing(server), besides)).collect()
}

fn disc(view: &View, server: &ServerView, standing: Standing, besides: &Besides<'_>) -> Disc {
    let (word, is_old) = (names::role(server), view.is_old_leader(server));
    let badges = badges(server, standing, besides);

    let faults = badges.iter().map(|badge| badge.words()).filter(|words| Some(*words) != standing.words());
    let name = standing.words().into_iter().chain(faults).fold(names::server(server), |name, it| name + ", " + it);

    let role = match server.role {
        Some(Role::Follower) => standing.words().or(Some(word)),
        Some(Role::PreCandidate) => Some("pre-vote"),
        _ if is_old => Some("old leader"),
        _ => Some(word),
    };
    let face = Face { role: role.map(str::to_owned), term: Some(format!("term {}", server.term)), ..Face::default() };

    let ServerView { id, role, term, .. } = *server;
    Disc { id, role, word, name, term, is_old, standing, badges, face, press: Press::Selects }
}

fn badges(server: &ServerView, standing: Standing, besides: &Besides<'_>) -> Vec<Badge> {
    let all = [
        (besides.cut_off.contains(&server.id), Badge::CutOff),
        (server.paused, Badge::Paused),
        (standing == Standing::Joining, Badge::Joining),
        (standing == Standing::Leaving, Badge::Leaving),
        (server.corruption.is_some(), Badge::DiskDamaged),
        (server.disk.stalled, Badge::DiskStalled),
        (server.disk.full, Badge::DiskFull),
        (!mistakes_of(besides.mistaken, server.id).is_empty(), Badge::BreaksRule),
        (server.disk.lies || server.disk.torn_ppm > 0, Badge::DiskLies),
        (is_slow(&server.disk, besides.usual), Badge::DiskSlow),
        (server.clock.drift_ppm != 0, Badge::ClockDrifts),
    ];
    all.into_iter().filter_map(|(is_so, badge)| is_so.then_some(badge)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::reach::Reach;
    use crate::fixture;
    use crate::picture::ring::cut_off;
    use raftarium_sim::Command;
    use raftarium_sim::core::Change;
    use raftarium_sim::core::Transition;

    fn all(view: &View) -> Vec<Disc> {
        let cut_off = &cut_off(&Reach::of(view), view);
        discs(view, &Besides { usual: &DiskSettings::default(), mistaken: &[], cut_off })
    }

    #[test]
    fn the_name_contains_role_term_and_badges() {
        let mut timeline = fixture::settled(5);
        let leader = names::leader(&timeline.view()).expect("a leader after a second").clone();
        let at = leader.id.0 as usize - 1;
        assert_eq!(all(&timeline.view())[at].name, format!("{}, leader, term {}", leader.id, leader.term));
        timeline.dispatch(Command::Partition { groups: vec![vec![leader.id]] }).expect("the partition is valid");
        let discs_cut = all(&timeline.view());
        assert!(discs_cut[at].name.ends_with(", cut off"));
        assert_eq!(discs_cut[at].badges, [Badge::CutOff]);
        timeline.dispatch(Command::Crash { server: leader.id }).expect("the server is running");
        assert!(all(&timeline.view())[at].name.contains(", crashed, "));
    }

    #[test]
    fn faulty_disks_clocks_and_rules_have_badges() {
        let mut timeline = fixture::settled(3);
        let (server, usual) = (NodeId(2), timeline.setup().disk);
        let settings = DiskSettings { write_max: usual.write_max * 2, lies: true, ..usual };
        for command in [Command::SetDisk { server, settings }, Command::SetClock { server, drift_ppm: 1 }] {
            timeline.dispatch(command).expect("S2 exists");
        }
        let view = timeline.view();
        let mistaken = [Mistaken { server, mistakes: raftarium_sim::core::Mistake::SkipUpToDateCheck.into() }];
        let disc = &discs(&view, &Besides { usual: &usual, mistaken: &mistaken, cut_off: &[] })[1];
        assert_eq!(disc.badges, [Badge::BreaksRule, Badge::DiskLies, Badge::DiskSlow, Badge::ClockDrifts]);
        assert!(disc.name.ends_with(", breaks a rule, disk unreliable, disk slow, clock drifts"), "{}", disc.name);
    }

    #[test]
    fn a_joint_membership_has_joining_and_leaving_servers() {
        let ids = |numbers: &[u64]| numbers.iter().copied().map(NodeId).collect::<Vec<_>>();
        let plain = Membership::with_learners(ids(&[1, 2, 3]), ids(&[5])).expect("no server is named twice");
        let joint = plain
            .enter_joint(&[Change::AddVoter(NodeId(4)), Change::Remove(NodeId(3))], Transition::Joint)
            .expect("some voters remain");
        let standings: Vec<Standing> = (1..=6).map(|id| Standing::of(&joint, NodeId(id))).collect();
        use Standing::{Joining, Learner, Leaving, Outside, Voter};
        assert_eq!(standings, [Voter, Voter, Leaving, Joining, Learner, Outside]);
    }

    #[test]
    fn heartbeats_do_not_change_the_discs() {
        let mut timeline = fixture::settled(5);
        let before = all(&timeline.view());
        // The leader sends a heartbeat. Messages move, and timers restart.
        timeline.seek(timeline.now() + std::time::Duration::from_millis(60));
        assert_eq!(all(&timeline.view()), before);
    }
}
