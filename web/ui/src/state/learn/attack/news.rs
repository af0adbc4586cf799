//! Tells an attacker how the attack stands: on its way, failed and why, or neither.
//!
//! Each missing rule has a weak spot, such as a leader without a majority. A state that has it is progress, whichever
//! moves have led there. Only a state without it can be a setback. The sentences name the oldest write that fits, so
//! they stay the same while the client writes.

use std::time::Duration;

use raftarium_sim::core::{Mistake, NodeId, Role};
use raftarium_sim::levels::{Move, Receipt, Reserve, Shows, entry_at, fork, receipts};
use raftarium_sim::{RequestStatus, ServerView, View};

use crate::facts::names::leader;
use crate::facts::reach::is_cut;
use crate::facts::slip::has;
use crate::state::learn::attack::damage::server;
use crate::state::learn::attack::{Attack, Prey, Stage};
use crate::widgets::list;

/// How long after a move the page waits for a new leader, before it explains why nothing got lost.
const PATIENCE: Duration = Duration::from_millis(600);

/// A sentence about the state of an attack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum News {
    Progress(String),
    Setback(String),
    /// Says who leads.
    Neutral(String),
}

impl Attack {
    /// Returns the state of the attack. `None` before the first move.
    pub(crate) fn news(&self, view: &View) -> Option<News> {
        if let Some(prey) = self.missed {
            return Some(News::Setback(harmless(prey).to_owned()));
        }
        if self.is_too_late_to_lose(view) {
            return Some(News::Setback("The client has all its answers, so it is too late to lose one.".to_owned()));
        }
        if self.moves_until(view.now).is_empty() || !matches!(self.stage, Stage::Open | Stage::Before(_)) {
            return None;
        }

        let progress = || self.progress(view).map(|text| News::Progress(format!("Good: {text}")));
        let setback = || self.setback(view).filter(|_| self.stage == Stage::Open).map(News::Setback);
        progress().or_else(setback).or_else(|| Some(News::Neutral(situation(view))))
    }

    /// Whether another move can still help: a tool, a repair or a restart.
    pub(crate) fn can_go_on(&self, view: &View) -> bool {
        let can_repair = !view.cuts.is_empty() || view.servers.iter().any(|server| server.role.is_none());
        (can_repair || !self.tools().are_used_up()) && !self.is_spoilt(view) && !self.is_too_late_to_lose(view)
    }

    fn is_too_late_to_lose(&self, view: &View) -> bool {
        self.offers_prey()
            && self.moves.0.is_empty()
            && view.requests.iter().all(|request| request.status != RequestStatus::Waiting)
    }

    /// Whether a level that needs different logs has none left.
    fn is_spoilt(&self, view: &View) -> bool {
        let needs_fork = self.level.shows == Shows::First || self.mistake() == Some(Mistake::CommitEarlierTerms);
        needs_fork && fork(view).is_none()
    }

    fn is_late(&self, view: &View) -> bool {
        view.now > self.level.at(self.moves.last()) + PATIENCE
    }

    fn progress(&self, view: &View) -> Option<String> {
        match self.mistake()? {
            Mistake::CommitWithoutMajority => {
                let id = lonely_leader(view)?.id;
                let mut apart = running(view).filter(|other| is_cut(&view.cuts, id, other.id));
                Some(match apart.find_map(|other| oldest_lack(other, view)) {
                    Some(write) => {
                        format!(
                            "{id} has confirmed {write}, which can't cross the cut. Wait: the others will try to choose a new leader."
                        )
                    }
                    None => format!("{id} is cut off, but it can still confirm writes."),
                })
            }
            Mistake::WinWithoutMajority => {
                let leader = leader(view).filter(|leader| Reached::by(leader, view).is_majority())?;
                let apart: Vec<NodeId> = running(view).map(|it| it.id).filter(|id| !hears(view, leader, *id)).collect();
                (apart.len() > 1).then(|| {
                    format!("{} get no more writes from {}. Wait for their election.", list(&apart), leader.id)
                })
            }
            Mistake::SkipPreviousEntry => self.without_corrector(view),
            Mistake::SkipUpToDateCheck => outdated_rival(view),
            Mistake::ObeyEarlierTerms => old_leader(view),
            Mistake::CommitEarlierTerms => {
                let Stray { id, write } = stray(view).filter(|_| leader(view).is_none())?;
                Some(format!("nobody leads, so nobody can replace {write} on {id}."))
            }
            Mistake::AcknowledgeBeforeFsync => {
                let copies = |receipt: &Receipt| view.servers.iter().filter(|server| has(server, receipt)).count();
                let all = view.servers.len();
                let rare = receipts(view).into_iter().rev().find(|receipt| copies(receipt) * 2 <= all)?;
                Some(format!("{} is confirmed, but only {} of {all} servers still have it.", rare.write, copies(&rare)))
            }
            Mistake::RetryWithoutSession => {
                let is_lost = self.moves_until(view.now).last()?.what == Move::Lose && !self.is_late(view);
                is_lost.then(|| "the servers have counted this request, but the client doesn't know it.".to_owned())
            }
            Mistake::ConfigurationOnApply => {
                let leader = leader(view).filter(|leader| Reached::by(leader, view).is_majority())?;
                let mut apart = running(view).filter(|it| !hears(view, leader, it.id) && it.membership.is_voter(it.id));
                let rival = apart.find(|rival| Reached::by(rival, view).is_majority())?;
                Some(format!("{} and {} each reach a majority of the members that they count.", leader.id, rival.id))
            }
            _ => None,
        }
    }

    /// Finds a log with a wrong entry, whose first leader can't correct it any more.
    fn without_corrector(&self, view: &View) -> Option<String> {
        let (first, Stray { id, write }) = (self.start.leader?, stray(view)?);
        let first_leads = server(view, first.server).is_some_and(|it| leads(it) && it.term == first.term);

        match leader(view).filter(|leader| leader.term > first.term) {
            Some(new) if new.id != id => Some(format!("{} leads now, and doesn't know that {id} has {write}.", new.id)),
            None if !first_leads && can_elect(view) => {
                Some(format!("{} can't replace {write} any more. Wait for a new leader.", first.server))
            }
            _ => None,
        }
    }

    /// Returns the reason why the moves have done no harm. `None` if it is too early to tell.
    fn setback(&self, view: &View) -> Option<String> {
        if self.is_spoilt(view) {
            return Some("The leader has replaced the entry that differed, so all logs agree.".to_owned());
        }
        if self.mistake() == Some(Mistake::ObeyEarlierTerms)
            && let Some(why) = self.why_nobody_obeys(view)
        {
            return Some(why);
        }

        // In one level, fewer servers are enough.
        let is_late = self.is_late(view);
        if is_late && self.mistake() != Some(Mistake::WinWithoutMajority) && !can_elect(view) {
            return Some("Too few servers are left to elect a leader or to commit a write.".to_owned());
        }

        let leader = leader(view).filter(|leader| oldest_lack(leader, view).is_none())?;
        let id = leader.id;
        match stray(view).filter(|_| self.level.shows == Shows::First) {
            Some(Stray { write, .. }) => is_late.then(|| format!("{id} still leads, and it would replace {write}.")),
            None if is_late && Reserve::of(&self.level).is_used_up(view) => {
                Some(format!("The leader {id} has every confirmed write, and the client has no more writes to send."))
            }
            None if leader.term > self.led => {
                Some(format!("{id} is the new leader, but it has every confirmed write."))
            }
            None => is_late.then(|| format!("{id} still leads, and it has every confirmed write.")),
        }
    }

    fn why_nobody_obeys(&self, view: &View) -> Option<String> {
        let first = self.start.leader?;
        let (old, new) = (server(view, first.server)?, leader(view).filter(|new| new.term > first.term)?);

        if old.role == Some(Role::Follower) {
            let (id, term) = (old.id, old.term);
            return Some(format!("{id} has heard of term {term}, and stepped down. Keep the two leaders apart."));
        }
        let is_early = leads(old) && old.id != new.id && self.is_late(view) && oldest_lack(old, view).is_none();
        is_early.then(|| format!("{} has confirmed no write that {} is missing.", new.id, old.id))
    }
}

/// Says why a lost message does no harm.
const fn harmless(prey: Prey) -> &'static str {
    match prey {
        Prey::Request => "No server got this request. The client sends it again, and the servers count it once.",
        Prey::Copy | Prey::Answer => "The leader sends this entry again, into the same place. So it counts once.",
    }
}

/// The members that a server reaches, by its own list. It counts itself.
struct Reached {
    id: NodeId,
    reached: usize,
    all: usize,
}

impl Reached {
    fn by(from: &ServerView, view: &View) -> Self {
        let reached = running(view).filter(|to| from.membership.is_voter(to.id) && hears(view, from, to.id)).count();
        let all = view.servers.iter().filter(|server| from.membership.is_voter(server.id)).count();
        Self { id: from.id, reached, all }
    }

    const fn is_majority(&self) -> bool {
        self.reached * 2 > self.all
    }
}

/// A write that differs from the entries of the other servers.
struct Stray {
    id: NodeId,
    write: String,
}

/// Returns the rarest entry at the first index at which the logs differ.
fn stray(view: &View) -> Option<Stray> {
    let index = fork(view)?;
    let entries = || view.servers.iter().filter_map(|server| Some((server.id, entry_at(server, index)?)));
    let (id, entry) = entries().min_by_key(|(_, own)| entries().filter(|(_, other)| other.id == own.id).count())?;
    Some(Stray { id, write: entry.op.as_ref()?.to_string() })
}

fn running(view: &View) -> impl Iterator<Item = &ServerView> {
    view.servers.iter().filter(|server| server.role.is_some())
}

fn leads(server: &ServerView) -> bool {
    server.role == Some(Role::Leader)
}

fn hears(view: &View, from: &ServerView, to: NodeId) -> bool {
    !is_cut(&view.cuts, from.id, to)
}

fn can_elect(view: &View) -> bool {
    view.status().works_without(|_| false)
}

/// Returns the oldest confirmed write that a server lacks.
fn oldest_lack(server: &ServerView, view: &View) -> Option<String> {
    receipts(view).into_iter().rev().find(|receipt| !has(server, receipt)).map(|receipt| receipt.write)
}

/// Returns the newest leader, if it has no majority and the others can elect another one.
fn lonely_leader(view: &View) -> Option<Reached> {
    Some(Reached::by(leader(view)?, view)).filter(|leader| !leader.is_majority() && can_elect(view))
}

/// Finds a server that lacks a confirmed write, and gets no copy from a leader.
fn outdated_rival(view: &View) -> Option<String> {
    let is_served = |it: &ServerView| {
        it.role.is_some() && leader(view).is_some_and(|leader| leader.term >= it.term && hears(view, leader, it.id))
    };
    let mut unserved = view.servers.iter().filter(|server| !is_served(server));
    unserved.find_map(|server| {
        Some(format!("{} is missing {}. Now get it elected.", server.id, oldest_lack(server, view)?))
    })
}

/// Finds a leader that outlasts its term.
fn old_leader(view: &View) -> Option<String> {
    let new = leader(view)?;
    let Some(old) = running(view).find(|server| leads(server) && server.term < new.term) else {
        return lonely_leader(view)
            .map(|old| format!("{} is cut off, but still leads. Wait for a new leader.", old.id));
    };

    let (old_id, new_id) = (old.id, new.id);
    match oldest_lack(old, view) {
        Some(write) if Reached::by(old, view).is_majority() => {
            Some(format!("{old_id} is missing {write}, and reaches a majority again."))
        }
        Some(write) => Some(format!("{old_id} is missing {write}. The others must hear {old_id}, but not {new_id}.")),
        None if Reached::by(new, view).is_majority() => {
            Some(format!("{old_id} and {new_id} both lead. Wait until {new_id} has confirmed a write."))
        }
        None => None,
    }
}

/// Says who leads, and whether it has a majority.
pub(crate) fn situation(view: &View) -> String {
    let Some(leader) = leader(view) else {
        let asks = view.servers.iter().any(|server| server.role == Some(Role::Candidate));
        let more = if asks {
            "The servers are choosing a new leader."
        } else {
            "Servers wait a moment before they try to choose one."
        };
        return format!("There is no leader. {more}");
    };

    match Reached::by(leader, view) {
        Reached { id, reached, all } if reached == all => format!("The leader {id} reaches all {all} servers."),
        Reached { id, reached, all } if reached * 2 > all => {
            format!("The leader {id} is in a group of {reached} of {all} servers, enough to save writes.")
        }
        Reached { id, .. } if running(view).all(|other| other.id == id || is_cut(&view.cuts, id, other.id)) => {
            format!("The leader {id} reaches no other server.")
        }
        Reached { id, reached, all } => format!("The leader {id} is in a group of only {reached} of {all} servers."),
    }
}
