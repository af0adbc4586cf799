//! The goal of each task. A goal is judged from the whole run, so the order of the learner's moves doesn't matter.

use std::time::Duration;

use raftarium_sim::core::{Event, Instant, NodeId, Role, Term, VoteRefusal};
use raftarium_sim::{Answer, CutView, Request, RequestStatus, ServerView};

use super::Task;
use super::past::{Happened, Past, Saved, end, holds};
use super::states::{down, has_two_leaders, touches_all};
use crate::facts::names::leader;

/// A write needs 42 ms, so after this time the reader has seen that it is stuck.
const STUCK: Duration = Duration::from_millis(50);

/// What a task asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// A write since the start of the task is saved.
    Written,
    /// This many writes were saved while two servers were down.
    WrittenByThree(usize),
    /// Two writes were saved, each while a different pair was down.
    WrittenWithoutTwoPairs,
    WrittenByFourMembers,
    /// No server has reached a majority, and a write was saved after that.
    WrittenAfterStop,
    /// A write gets no answer, while exactly three servers are down.
    StuckWithoutThree,
    /// A read without an entry in the log has seen a write.
    ReadBack,
    /// A server leads a later term than at the start of the step.
    NewLeader,
    Leads(NodeId),
    /// A server has refused a candidate because of its log.
    Refused,
    /// Two candidates have competed for the votes of the others, and the election is over.
    Contested,
    /// There were two leaders, and now all servers have the same term and the same log.
    Reunited,
    /// Cutting the links of a single follower has made the leader step down, and there is a new leader.
    Disrupted,
    /// A server has missed a write, and has caught up.
    CaughtUp,
    /// A server has missed a write, and has got it from the leader of a later term.
    RepairedByNewLeader,
    /// A later leader has committed a write that only a minority had.
    Inherited,
    /// A write that only one server ever had is overwritten by a later write.
    Replaced,
    /// A leader has a write that was saved before all servers were down.
    Survived,
    AnyOf(&'static [Goal]),
}

impl Goal {
    pub(super) fn is_met(self, task: Task, past: &Past<'_>) -> bool {
        let (view, leader) = (past.view, leader(past.view));
        match self {
            Self::Written => view.requests.iter().skip(task.requests).any(|request| Saved::of(request).is_some()),
            Self::WrittenByThree(count) => absent_pairs(past).len() >= count,
            Self::WrittenWithoutTwoPairs => absent_pairs(past).windows(2).any(|pairs| pairs[0] != pairs[1]),
            Self::WrittenByFourMembers => is_written_by_four_members(past),
            Self::WrittenAfterStop => is_written_after_stop(past),
            Self::StuckWithoutThree => down(view) == 3 && has_stuck_write(past),
            Self::ReadBack => is_read_back(past),
            Self::NewLeader => leader.is_some_and(|leader| leader.term > task.term),
            Self::Leads(server) => leader.is_some_and(|leader| leader.id == server),
            Self::Refused => past
                .events()
                .any(|it| matches!(it.event, Event::VoteRefused { reason: VoteRefusal::LogBehind { .. }, .. })),
            Self::Contested => leader.zip(contested_term(past)).is_some_and(|(leader, term)| leader.term >= term),
            Self::Reunited => leader.is_some_and(|leader| all_agree_with(leader, past)) && had_two_leaders(past),
            Self::Disrupted => leader.is_some_and(|leader| follows_disruption(leader, past)),
            Self::CaughtUp => view.servers.iter().any(|server| has_caught_up(server, past)),
            Self::RepairedByNewLeader => view.servers.iter().any(|server| is_repaired_by_new_leader(server, past)),
            Self::Inherited => is_inherited(past),
            Self::Replaced => is_replaced(past),
            Self::Survived => leader.is_some_and(|leader| has_surviving_write(leader, past)),
            Self::AnyOf(goals) => goals.iter().any(|goal| goal.is_met(task, past)),
        }
    }
}

/// Returns the time of a saved write's commit. A very long run forgets its oldest events, so the answer is the limit.
fn committed(write: Saved, past: &Past<'_>) -> Instant {
    past.commit(write.entry).map_or(write.answered, |(at, _)| at.min(write.answered))
}

/// Returns the crashed servers of each write that was saved without two of them.
fn absent_pairs(past: &Past<'_>) -> Vec<Vec<NodeId>> {
    let absent = |at| Vec::from_iter(past.servers().filter(|server| past.was_down(*server, at)));
    past.saved().map(|write| absent(committed(write, past))).filter(|absent| absent.len() >= 2).collect()
}

fn is_written_by_four_members(past: &Past<'_>) -> bool {
    let entries = past.view.servers.iter().flat_map(|server| &server.log).filter(|entry| entry.committed);
    entries
        .filter(|entry| entry.membership.as_ref().is_some_and(|members| members.voters().len() == 4))
        .any(|removal| past.saved().any(|write| write.entry.index > removal.id.index))
}

fn is_written_after_stop(past: &Past<'_>) -> bool {
    let is_stopped = |at: Instant| {
        let cuts = past.cuts_at(at);
        let reached = |server| past.view.servers.len() - cuts.iter().filter(|cut| cut.from == server).count();
        past.servers().all(|server| !past.is_majority(reached(server)))
    };

    // Replies that were under way may still commit a write during the stop.
    let Some(stop) = past.moves().find(|at| is_stopped(*at)) else { return false };
    past.saved().map(|write| committed(write, past)).any(|at| at > stop && !is_stopped(at))
}

/// Whether a write has failed or waited since the last crash or restart. An earlier failure had another reason.
fn has_stuck_write(past: &Past<'_>) -> bool {
    let is_as_now = |at| past.view.servers.iter().all(|server| past.was_down(server.id, at) == server.role.is_none());
    let Some(since) = past.moves().rev().take_while(|at| is_as_now(*at)).last() else { return false };

    let is_stuck = |request: &Request| {
        let is_current = request.asked >= since || request.status == RequestStatus::Waiting;
        is_current && Saved::of(request).is_none() && past.view.now.since(request.asked.max(since)) >= STUCK
    };
    past.view.requests.iter().any(is_stuck)
}

fn is_read_back(past: &Past<'_>) -> bool {
    past.view.requests.iter().any(|request| match request.status {
        RequestStatus::Answered { answer: Answer::Read { at, .. }, .. } => {
            past.saved().any(|write| write.entry.index <= at)
        }
        _ => false,
    })
}

/// Returns the last event that has given a server its role, up to a time.
fn role_event<'a>(server: NodeId, at: Instant, past: &Past<'a>) -> Option<&'a Event> {
    let sets_role = |event: &Event| {
        matches!(event, Event::ElectionStarted { .. } | Event::BecameLeader { .. } | Event::SteppedDown { .. })
    };
    past.events().rfind(|it| it.server == server && it.at <= at && sets_role(it.event)).map(|it| it.event)
}

/// Returns the first term that had two candidates at once, and in which another server has voted.
pub(super) fn contested_term(past: &Past<'_>) -> Option<Term> {
    past.events().find_map(|start| {
        let Event::ElectionStarted { term, .. } = *start.event else { return None };
        let runs = |server: &NodeId| {
            matches!(role_event(*server, start.at, past), Some(Event::ElectionStarted { term: its, .. }) if *its == term)
        };
        let votes = |it: Happened<'_>| {
            matches!(*it.event, Event::VoteGranted { to, term: its } if its == term && to != it.server)
        };
        (past.servers().filter(runs).count() >= 2 && past.events().any(votes)).then_some(term)
    })
}

fn all_agree_with(leader: &ServerView, past: &Past<'_>) -> bool {
    let agrees =
        |server: &ServerView| server.role.is_some() && server.term == leader.term && end(server) == end(leader);
    past.view.servers.iter().all(agrees)
}

/// Whether a leader has stepped down only after another server had won an election.
pub(super) fn had_two_leaders(past: &Past<'_>) -> bool {
    let mut last_winner = None;
    for Happened { server, event, .. } in past.events() {
        match event {
            Event::BecameLeader { .. } => last_winner = Some(server),
            Event::SteppedDown { was: Role::Leader, .. } if last_winner.is_some_and(|it| it != server) => return true,
            _ => {}
        }
    }
    has_two_leaders(past.view)
}

fn follows_disruption(leader: &ServerView, past: &Past<'_>) -> bool {
    let step_downs = past.events().filter(|it| matches!(it.event, Event::SteppedDown { was: Role::Leader, .. }));
    step_downs.filter_map(|it| term_ended_by_follower(it, past)).any(|term| leader.term > term)
}

/// Returns the term of a leader that has stepped down, if only the links of the server that began the election were cut.
fn term_ended_by_follower(step_down: Happened<'_>, past: &Past<'_>) -> Option<Term> {
    let old = past.events().find_map(|it| match it.event {
        Event::TermAdvanced { from, .. } if (it.server, it.at) == (step_down.server, step_down.at) => Some(*from),
        _ => None,
    })?;
    let campaign = past.events().find(|it| matches!(it.event, Event::ElectionStarted { term, .. } if *term > old))?;

    // The cuts of earlier attempts don't count. The follower may also time out just after its links were healed.
    let first = past.moves().rfind(|at| *at <= campaign.at && !past.cuts_at(*at).is_empty())?;
    let moments = past.moves().filter(|at| (first..=step_down.at).contains(at));
    let cuts: Vec<CutView> = moments.flat_map(|at| past.cuts_at(at)).collect();
    touches_all(campaign.server, &cuts).then_some(old)
}

fn has_caught_up(server: &ServerView, past: &Past<'_>) -> bool {
    server.role.is_some()
        && past.saved().all(|write| holds(server, write.entry))
        && server.log.iter().any(|entry| entry.op.is_some() && past.late_arrival(server, entry.id).is_some())
}

fn is_repaired_by_new_leader(server: &ServerView, past: &Past<'_>) -> bool {
    // A follower takes entries only from the leader of its own term.
    let term_at = |at: Instant| {
        past.events().rev().filter(|it| it.server == server.id && it.at <= at).find_map(|it| match it.event {
            Event::TermAdvanced { to: term, .. } | Event::ElectionStarted { term, .. } => Some(*term),
            _ => None,
        })
    };
    let mut writes = server.log.iter().filter(|entry| entry.op.is_some());
    writes.any(|write| past.late_arrival(server, write.id).and_then(term_at).is_some_and(|term| term > write.id.term))
}

fn is_inherited(past: &Past<'_>) -> bool {
    past.writes().any(|write| {
        let is_later = |it: &Happened<'_>| matches!(it.event, Event::BecameLeader { term } if *term > write.term);
        let Some(takeover) = past.events().find(is_later) else { return false };
        let had_it = |server: &&ServerView| past.arrival(server, write).is_some_and(|at| at <= takeover.at);

        past.commit(write).is_some_and(|(_, through)| through.term > write.term)
            && !past.is_majority(past.view.servers.iter().filter(had_it).count())
    })
}

/// The task has no no-ops, so the dropped entry and its replacement are writes. The replacement is not always the
/// newer one, because a server with an older stranded write can win, too (Figure 8).
fn is_replaced(past: &Past<'_>) -> bool {
    past.events().any(|drop| {
        let Event::Truncated { last: dropped, by, .. } = drop.event else { return false };
        let is_copy = |it: Happened<'_>| {
            it.server != drop.server && matches!(it.event, Event::Appended { last, .. } if last == dropped)
        };
        by.term > dropped.term && !past.events().any(is_copy)
    })
}

fn has_surviving_write(leader: &ServerView, past: &Past<'_>) -> bool {
    let outage = past.moves().rfind(|at| past.servers().all(|server| past.was_down(server, *at)));
    outage.is_some_and(|outage| past.saved().any(|write| committed(write, past) < outage && holds(leader, write.entry)))
}
