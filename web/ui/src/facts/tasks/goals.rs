//! The states that a learner brings about in a task, and the way to recognize each of them in a view.

use std::time::Duration;

use raftarium_sim::core::{EntryId, NodeId, Role};
use raftarium_sim::{Answer, EntryView, Op, Request, RequestStatus, ServerView, View};

use super::Task;
use crate::facts::names::leader;
use crate::facts::reach::is_cut;

/// A write needs 42 ms, so after this time the reader has seen that it is stuck.
const STUCK: Duration = Duration::from_millis(50);

/// A state that the student brings about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// A write is saved, while at least this many servers are down.
    Written(usize),
    /// A read is answered without an entry in the log.
    Read,
    /// At least this many servers are down.
    Down(usize),
    /// The leader can't reach one of its followers.
    FollowerAway,
    /// The leader reaches no majority.
    LeaderAlone,
    /// The leader of the previous goal no longer leads, or reaches no majority.
    LeaderGone,
    /// A server leads a later term than at the previous goal.
    NewLeader,
    TwoLeaders,
    /// A server with a newer log has refused a candidate.
    Refused,
    /// The leader has a write that is not committed.
    Stranded,
    /// A later leader has committed that write.
    Inherited,
    /// All servers run, and have the same term and the same last entry.
    Agreed,
    /// A server has a higher term than the leader.
    Disturber,
    Voters(usize),
    Leads(NodeId),
    /// A write has no answer, while most servers are down.
    Stuck,
    /// A further write is saved, while two servers are down that have stored an earlier write.
    WrittenWithoutOtherPair,
    /// All servers run, but none of them reaches a majority.
    NoMajorityAnywhere,
    /// All servers have the same term and the same last entry, under a later leader than at the previous goal.
    RepairedByNewLeader,
    /// Two candidates ask for votes in the same term.
    TwoCandidates,
    /// No log has the stranded write any more.
    Erased,
    AnyOf(&'static [Goal]),
}

impl Task {
    /// Returns the entries of the last request before this step, from the leader of that time.
    fn stranded(self, view: &View) -> impl Iterator<Item = &EntryView> {
        let asked = view.requests.iter().take(self.requests).next_back().map(|request| &request.op);
        let entries = view.servers.iter().flat_map(|server| &server.log);
        entries.filter(move |entry| entry.id.term == self.term && asked.is_some() && entry.op.as_ref() == asked)
    }

    /// Whether that write still exists, and waits for its commit.
    pub(super) fn is_stranded(self, view: &View) -> bool {
        self.stranded(view).any(|entry| !entry.committed)
    }

    pub(super) fn reaches(self, goal: Goal, view: &View) -> bool {
        let succeeded = |fits: fn(&Op) -> bool| {
            view.requests.iter().skip(self.requests).any(|request| {
                let RequestStatus::Answered { answer, .. } = &request.status else { return false };
                matches!(answer, Answer::Committed { .. } | Answer::Read { .. }) && fits(&request.op)
            })
        };
        let down = view.servers.iter().filter(|server| server.role.is_none()).count();
        let is_alone = |leader| reached_by(leader, view) * 2 <= view.servers.len();

        match (goal, leader(view)) {
            (Goal::Written(without), _) => {
                down >= without && succeeded(|op| !matches!(op, Op::Get { .. } | Op::Read { .. }))
            }
            (Goal::Read, _) => succeeded(|op| matches!(op, Op::Read { .. })),
            (Goal::Down(count), _) => down >= count,
            (Goal::LeaderGone, leader) => leader.is_none_or(is_alone),
            (Goal::TwoLeaders, _) => view.servers.iter().any(|server| view.is_old_leader(server)),
            (Goal::Refused, _) => view.servers.iter().any(|server| is_refused_for_its_log(server, view)),
            (Goal::Stuck, _) => {
                let has_waited = |request: &Request| view.now.since(request.asked) >= STUCK;
                down * 2 > view.servers.len()
                    && view.requests.iter().filter(|request| !is_saved(request)).any(has_waited)
            }
            (Goal::NoMajorityAnywhere, _) => down == 0 && view.servers.iter().all(is_alone),
            (Goal::RepairedByNewLeader, _) => self.reaches(Goal::NewLeader, view) && self.reaches(Goal::Agreed, view),
            (Goal::WrittenWithoutOtherPair, _) => {
                let has_left_later = |server: &&ServerView| server.role.is_none() && !server.log.is_empty();
                view.servers.iter().filter(has_left_later).count() >= 2 && self.reaches(Goal::Written(2), view)
            }
            (Goal::TwoCandidates, _) => {
                let candidates = || view.servers.iter().filter(|server| server.role == Some(Role::Candidate));
                candidates().any(|one| candidates().any(|other| other.id != one.id && other.term == one.term))
            }
            (Goal::Erased, _) => self.stranded(view).next().is_none(),
            (Goal::AnyOf(goals), _) => goals.iter().any(|goal| self.reaches(*goal, view)),
            (_, None) => false,
            (Goal::Leads(server), Some(leader)) => leader.id == server,
            (Goal::FollowerAway, Some(leader)) => reached_by(leader, view) < view.servers.len(),
            (Goal::LeaderAlone, Some(leader)) => is_alone(leader),
            (Goal::NewLeader, Some(leader)) => leader.term > self.term,
            (Goal::Stranded, Some(leader)) => {
                is_alone(leader) && leader.log.last().is_some_and(|last| last.op.is_some() && !last.committed)
            }
            (Goal::Inherited, Some(leader)) => {
                leader.term > self.term && self.stranded(view).any(|entry| entry.committed)
            }
            (Goal::Agreed, Some(leader)) => {
                down == 0 && view.servers.iter().all(|server| server.term == leader.term && end(server) == end(leader))
            }
            (Goal::Disturber, Some(leader)) => view.servers.iter().any(|server| server.term > leader.term),
            (Goal::Voters(count), Some(leader)) => leader.membership.voters().len() == count,
        }
    }
}

const fn is_saved(request: &Request) -> bool {
    matches!(request.status, RequestStatus::Answered { answer: Answer::Committed { .. }, .. })
}

/// Returns the last entry of a log.
fn end(server: &ServerView) -> EntryId {
    server.log.last().map_or(server.base, |entry| entry.id)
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
