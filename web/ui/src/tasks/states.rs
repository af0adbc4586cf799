//! The states on the way to a goal, and beside that way. They choose the hint, and never decide whether a task is done.

use raftarium_sim::core::{EntryId, Event, NodeId, Role};
use raftarium_sim::{CutView, ServerView, View};

use super::Task;
use super::goals::{Goal, contested_term, had_two_leaders};
use super::past::{Past, end, holds};
use crate::facts::names::leader;
use crate::facts::reach::is_cut;

/// A state of the cluster that the learner has brought about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Situation {
    /// The goal of a shorter task is met.
    Met(Goal),
    /// Some write is saved.
    Saved,
    /// A write was saved since the learner's last move.
    JustSaved,
    /// An election was won since the learner's last move, and all leaders and candidates know it.
    JustElected,
    /// At least this many servers are down.
    Down(usize),
    /// No server reaches a majority.
    NoMajority,
    HasLeader,
    /// The leader can't reach one of its followers.
    FollowerAway,
    /// The leader reaches no majority.
    LeaderAlone,
    /// The leader reaches no other server.
    LeaderIsolated,
    /// There are two leaders, or there were two.
    TwoLeaders,
    /// Two candidates ask for votes in the same term, or have done so.
    TwoCandidates,
    /// A server has a higher term than the leader.
    Disturber,
    /// Some links are cut.
    Cut,
    /// One follower is an end of all cut links. It may just have won against the old leader.
    CutsOfOneFollower,
    /// A server lacks a saved write.
    Behind,
    /// A write is not committed, but still can be.
    Undecided,
    /// A write is in a single log.
    OnlyCopy,
    Voters(usize),
    Not(&'static Situation),
    All(&'static [Situation]),
    Any(&'static [Situation]),
}

impl Situation {
    pub(super) fn holds(self, task: Task, past: &Past<'_>) -> bool {
        let (view, leader) = (past.view, leader(past.view));
        let is_alone = |server: &ServerView| !past.is_majority(reached_by(server, view));
        let has_disturber = || leader.is_some_and(|leader| view.servers.iter().any(|server| server.term > leader.term));

        match self {
            Self::Met(goal) => goal.is_met(task, past),
            Self::Saved => past.saved().next().is_some(),
            Self::JustSaved => past.saved().any(|write| past.follows_last_move(write.answered)),
            Self::JustElected => {
                let mut wins = past.events().filter(|it| matches!(it.event, Event::BecameLeader { .. }));
                leader.is_some()
                    && !has_disturber()
                    && !has_two_leaders(view)
                    && wins.any(|win| past.follows_last_move(win.at))
            }
            Self::Down(count) => down(view) >= count,
            Self::NoMajority => view.servers.iter().all(is_alone),
            Self::HasLeader => leader.is_some(),
            Self::FollowerAway => leader.is_some_and(|leader| reached_by(leader, view) < view.servers.len()),
            Self::LeaderAlone => leader.is_some_and(is_alone),
            Self::LeaderIsolated => leader.is_some_and(|leader| reached_by(leader, view) == 1),
            Self::TwoLeaders => had_two_leaders(past),
            Self::TwoCandidates => has_two_candidates(view) || contested_term(past).is_some(),
            Self::Disturber => has_disturber(),
            Self::Cut => !view.cuts.is_empty(),
            Self::CutsOfOneFollower => {
                let leaders = view.servers.iter().filter(|server| server.role == Some(Role::Leader));
                let oldest = leaders.min_by_key(|leader| leader.term).map(|leader| leader.id);
                past.servers().any(|server| Some(server) != oldest && touches_all(server, &view.cuts))
            }
            Self::Behind => past.saved().any(|write| view.servers.iter().any(|server| !holds(server, write.entry))),
            Self::Undecided => past.writes().any(|write| is_undecided(write, view)),
            Self::OnlyCopy => past.writes().any(|write| copies(write, view) == 1),
            Self::Voters(count) => leader.is_some_and(|leader| leader.membership.voters().len() == count),
            Self::Not(situation) => !situation.holds(task, past),
            Self::Any(situations) => situations.iter().any(|situation| situation.holds(task, past)),
            Self::All(situations) => situations.iter().all(|situation| situation.holds(task, past)),
        }
    }
}

pub(super) fn down(view: &View) -> usize {
    view.servers.iter().filter(|server| server.role.is_none()).count()
}

pub(super) fn has_two_leaders(view: &View) -> bool {
    view.servers.iter().any(|server| view.is_old_leader(server))
}

fn has_two_candidates(view: &View) -> bool {
    let candidates = || view.servers.iter().filter(|server| server.role == Some(Role::Candidate));
    candidates().any(|one| candidates().any(|other| other.id != one.id && other.term == one.term))
}

pub(super) fn touches_all(server: NodeId, cuts: &[CutView]) -> bool {
    cuts.iter().all(|cut| cut.from == server || cut.to == server)
}

fn copies(entry: EntryId, view: &View) -> usize {
    view.servers.iter().filter(|server| holds(server, entry)).count()
}

/// Whether an entry can still be committed, but isn't yet. The commit of a later term's entry decides it either way.
fn is_undecided(entry: EntryId, view: &View) -> bool {
    let mut committed = view.servers.iter().flat_map(|server| &server.log).filter(|other| other.committed);
    !committed.any(|other| other.id == entry || other.id.term > entry.term)
}

/// Returns the number of working servers that a leader's messages reach, with the leader.
pub(crate) fn reached_by(leader: &ServerView, view: &View) -> usize {
    let works = |server: &ServerView| server.role.is_some() && !server.paused;
    let is_reached = |server: &&ServerView| works(leader) && works(server) && !is_cut(&view.cuts, leader.id, server.id);
    view.servers.iter().filter(is_reached).count()
}

pub(crate) fn is_refused_for_its_log(candidate: &ServerView, view: &View) -> bool {
    let has_refused = |voter: &&ServerView| candidate.votes.iter().any(|vote| vote.from == voter.id && !vote.granted);
    let is_newer = |voter: &ServerView| !end(candidate).is_up_to_date_with(end(voter));
    candidate.role == Some(Role::Candidate) && view.servers.iter().filter(has_refused).any(is_newer)
}
