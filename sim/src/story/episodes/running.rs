//! The episodes that still run. They are worded from the current view.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::mem::discriminant;
use core::time::Duration;

use raftarium_core::{ElectionReason, Role};

use super::campaign::{Campaign, candidates, is_split_vote, meter_of_contest};
use super::election::EXPLAINED_MAX;
use super::members::MemberChange;
use super::reach::{Reach, works};
use super::reader::Reader;
use super::request::Pending;
use super::terms::Terms;
use super::words::{Words, names};
use super::{Line, Topic};
use crate::explanations::why::{Asks, Thing};
use crate::model::order::Order;
use crate::model::reason::{Share, because, election_rule, quorum_name};
use crate::model::trace::RecordId;
use crate::world::view::ServerView;

/// After this many lost elections in a row, the next elections share one sentence.
pub(super) const LOSSES_TOLD: u32 = 2;

/// The commands of one action are a microsecond apart, so even an action for each server is over within this time.
pub(super) const AT_ONCE: Duration = Duration::from_millis(1);

#[derive(Clone, Copy)]
pub(super) enum Running<'a> {
    Election(&'a Campaign),
    Request(&'a Pending),
    Change(&'a MemberChange),
}

impl<'a> Running<'a> {
    /// Returns the episodes in the order of their latest news.
    pub(super) fn all(reader: &'a Reader) -> Vec<Self> {
        let campaigns = reader.terms.campaigns.iter().filter(|it| opens_sentence(it, &reader.terms));
        let requests = reader.requests.pending.iter().map(Self::Request);
        let change = reader.change.as_deref().map(Self::Change);

        let mut all: Vec<Self> = campaigns.map(Self::Election).chain(requests).chain(change).collect();
        all.order_by_key(|episode| episode.news());
        all
    }

    pub(super) const fn news(self) -> RecordId {
        match self {
            Self::Election(campaign) => campaign.began,
            Self::Request(pending) => pending.news,
            Self::Change(change) => change.news,
        }
    }

    pub(super) fn line(self, terms: &Terms, reach: Reach<'_>) -> Option<Line> {
        Some(match self {
            Self::Election(it) => election(it, terms, reach)?.into_line(it.began, it.began, it.at),
            Self::Request(it) => it.running(reach)?.into_line(it.began, it.news, it.at),
            Self::Change(it) => it.running(reach).into_line(it.began, it.news, it.at),
        })
    }
}

/// Whether a campaign has a sentence. The candidates of one term share the sentence of the first.
fn opens_sentence(campaign: &Campaign, terms: &Terms) -> bool {
    !campaign.is_beaten && contest(campaign, terms)[0].began == campaign.began
}

/// Returns a campaign together with its running rivals, oldest first. A pre-vote has no rivals.
fn contest<'a>(campaign: &'a Campaign, terms: &'a Terms) -> Vec<&'a Campaign> {
    if campaign.role == Role::PreCandidate {
        return Vec::from([campaign]);
    }
    terms.campaigns.iter().filter(|other| other.runs_for(campaign.term) && !other.is_beaten).collect()
}

/// Returns the candidates of an election that no [`Obstacle`] keeps from winning it.
pub(super) fn contenders<'a>(first: &'a Campaign, terms: &'a Terms, reach: Reach<'_>) -> Vec<&'a Campaign> {
    let mut contest = contest(first, terms);
    contest.retain(|it| reach.server(it.candidate).is_some_and(|server| Obstacle::of(server, reach).is_none()));
    contest
}

/// The reason why a server loses every election.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Obstacle {
    /// The server reaches too few voters for this, such as `majority`.
    Reach(String),
    /// It can't save its own vote, and asks nobody before that.
    Disk,
    Outdated,
    Removed,
}

impl Obstacle {
    fn of<'a>(server: &'a ServerView, reach: Reach<'a>) -> Option<Self> {
        let (lacks, is_outdated) = (reach.lacks_for_election(server), reach.members.is_outdated(server));
        if !reach.members.of(server).has(server.id) && (is_outdated || lacks.is_some()) {
            Some(Self::Removed)
        } else if !reach.stores(server.id) && server.writes > 0 {
            Some(Self::Disk)
        } else {
            // With a broken rule, a server may win although it lacks committed entries.
            lacks.map(Self::Reach).or((is_outdated && reach.servers.follow_rules()).then_some(Self::Outdated))
        }
    }
}

fn election(first: &Campaign, terms: &Terms, reach: Reach<'_>) -> Option<Words> {
    let contenders = contenders(first, terms, reach);
    let best = contenders.iter().copied().rev().max_by_key(|it| it.counted()).unwrap_or(first);

    let mut words = if contenders.is_empty() {
        Words::new(Topic::Running, hopeless(reach)?)
    } else if terms.losses >= LOSSES_TOLD {
        Words::new(Topic::Running, "One election after another ends without a winner.".into())
    } else {
        contested(&contenders, best, terms, reach)?
    };
    let is_named = contenders.len() == 1 && terms.losses < LOSSES_TOLD;
    words.meter = if is_named { best.meter() } else { meter_of_contest(best, &contenders) };
    words.meter.take_if(|meter| reach.is_outdated(meter.by));
    for campaign in contest(first, terms).iter().take(EXPLAINED_MAX) {
        words.add_reason(campaign.cause());
        campaign.explain_refusals(&mut words);
    }
    words.add_rule(election_rule(best.votes().as_ref()));
    words.ask(Asks::NotLeader, Thing::Server(best.candidate));
    Some(words)
}

/// Words the elections of servers that can't win. It names all servers with the same obstacle, so that the sentence stays the
/// same while they take turns.
fn hopeless(reach: Reach<'_>) -> Option<String> {
    let has_leader = |server: &ServerView| {
        reach.view.servers.iter().any(|other| other.role == Some(Role::Leader) && reach.reaches(server.id, other.id))
    };
    let campaigns = |server: &&ServerView| {
        let is_candidate = matches!(server.role, Some(Role::Candidate | Role::PreCandidate));
        let is_voter = server.membership.is_voter(server.id) && reach.members.of(server).is_voter(server.id);
        is_candidate || is_voter && works(server) && !has_leader(server)
    };
    let servers = reach.view.servers.iter().filter(campaigns);
    let stranded = Vec::from_iter(servers.filter_map(|server| Some((Obstacle::of(server, reach)?, server.id))));

    let (obstacle, _) = stranded.iter().min()?;
    let alike = stranded.iter().filter(|(other, _)| discriminant(other) == discriminant(obstacle));
    let losers = Vec::from_iter(alike.map(|(_, id)| *id));
    let (cause, they_lose) = match (obstacle, losers.len()) {
        (Obstacle::Reach(quorum), 1) => (format!("can’t reach a {quorum}"), "it loses"),
        (Obstacle::Reach(quorum), _) => (format!("can’t reach a {quorum}"), "they lose"),
        (Obstacle::Disk, 1) => ("can’t write to its disk".into(), "it loses"),
        (Obstacle::Disk, _) => ("can’t write to their disks".into(), "they lose"),
        (Obstacle::Outdated, 1) => ("has missed a change of the members".into(), "it loses"),
        (Obstacle::Outdated, _) => ("have missed a change of the members".into(), "they lose"),
        (Obstacle::Removed, 1) => ("is no longer a member".into(), "it loses"),
        (Obstacle::Removed, _) => ("are no longer members".into(), "they lose"),
    };
    Some(format!("{} {cause}, so {they_lose} every election.", names(&losers)))
}

/// Words an election whose candidates reach enough voters. `best` has the most votes.
fn contested(contenders: &[&Campaign], best: &Campaign, terms: &Terms, reach: Reach<'_>) -> Option<Words> {
    let Campaign { candidate, term, .. } = *best;

    // A split vote remains one when its first candidate goes on to the next term.
    let mut all = contenders.to_vec();
    if best.role == Role::Candidate {
        all.extend(terms.defeats.iter().map(|defeat| &defeat.campaign).filter(|it| it.term == term));
    }

    let is_decided = is_lost(contenders, reach);
    let text = match best.deciding_refusal() {
        _ if is_decided && is_split_vote(&all) => {
            // Each further name would be a new sentence to read.
            let who = if all.len() == 2 { candidates(&all) } else { "Several candidates".into() };
            let words = Words::new(Topic::Running, format!("{who} split the vote."));
            return Some(words.with_detail(Some("Random timeouts will break the tie.".into())));
        }
        Some(refusal) if is_decided => {
            let quorum = quorum_name(&best.votes()?);
            format!(
                "{candidate} gets no {quorum} for term {term}, because {}.",
                because(refusal.server, &refusal.reason)
            )
        }
        _ if best.role == Role::PreCandidate => {
            format!("{}{candidate} asks whether it could win term {term}.", untold_crash(best, terms))
        }
        _ => {
            // The meter names the strongest rival. The words stay when further rivals join, or each would need time for reading.
            let (first, rivals) = contenders.split_first()?;
            let detail = match first.reason {
                _ if !rivals.is_empty() => Some("It has a rival.".into()),
                ElectionReason::Timeout => Some("It has timed out.".into()),
                ElectionReason::Requested | ElectionReason::Transfer => None,
            };
            let text = format!("{}{} asks for votes in term {term}.", untold_crash(first, terms), first.candidate);
            return Some(Words::new(Topic::Running, text).with_detail(detail));
        }
    };
    Some(Words::new(Topic::Running, text))
}

/// Returns the beginning of the sentence about a campaign that starts together with the crash of the leader. That crash has had
/// no time for a sentence of its own.
fn untold_crash(campaign: &Campaign, terms: &Terms) -> String {
    match terms.crash {
        Some(crash) if crash.at <= campaign.at && campaign.at.since(crash.at) < AT_ONCE => {
            let restarts = if crash.restart.is_some_and(|at| at <= campaign.at) { " and restarts" } else { "" };
            format!("The leader {} crashes{restarts}, and ", crash.leader)
        }
        _ => String::new(),
    }
}

/// Whether none of these candidates can still win.
pub(super) fn is_lost(contenders: &[&Campaign], reach: Reach<'_>) -> bool {
    !contenders.iter().any(|it| reach.server(it.candidate).is_some_and(|it| can_win(it, reach)))
}

/// Whether the reachable voters that have not replied yet could complete a majority.
fn can_win(candidate: &ServerView, reach: Reach<'_>) -> bool {
    let may_count = |voter| match candidate.votes.iter().find(|vote| vote.from == voter) {
        Some(reply) => reply.granted,
        None => reach.may_vote(candidate.id, voter),
    };
    let quorum = reach.servers.mistakes(candidate.id).votes_to_win();
    Share::of(&candidate.membership, may_count).needing(quorum).is_enough()
}
