//! Gathers the campaigns of each term into one episode.
//!
//! A term ends with its first victory, or with the defeat of its last candidate. A server that was cut off can run for a
//! term long after that. Its campaign then joins the sentence that the term already has.

use alloc::vec::Vec;

use raftarium_core::{Event, Instant, NodeId, Role, Term};

use super::campaign::Campaign;
use super::election::{Defeat, Ending, Failure, Victory};
use super::ended::{Ended, EpisodeEnd};
use super::servers::Servers;
use super::words::Decided;
use crate::model::trace::{Record, TraceEvent};
use crate::timeline::Timeline;

#[derive(Clone, Debug, Default)]
pub(super) struct Terms {
    /// The campaigns that still run, oldest first.
    pub(super) campaigns: Vec<Campaign>,
    /// The defeats in terms that still have a candidate.
    pub(super) defeats: Vec<Defeat>,
    won: Vec<Term>,
    /// The number of lost elections and pre-votes since the last victory or action.
    pub(super) losses: u32,
    /// The latest crash of a leader.
    pub(super) crash: Option<LeaderCrash>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct LeaderCrash {
    pub(super) leader: NodeId,
    pub(super) at: Instant,
    /// The time at which that server has started again.
    pub(super) restart: Option<Instant>,
}

impl Terms {
    pub(super) fn read(&mut self, record: &Record, servers: &Servers, timeline: &Timeline, ended: &mut Ended) {
        for campaign in &mut self.campaigns {
            campaign.read(record, timeline);
        }

        match record.what {
            TraceEvent::Node { server, event: Event::BecameLeader { term } } => {
                let Some(campaign) = self.take_campaign(server) else { return };
                let old_leader = servers.leaders().into_iter().rfind(|other| servers.leads(*other) < Some(term));
                let rivals = self.take_defeats(term, ended).defeats;
                self.win(
                    Victory { campaign, decided: Decided::of(record, timeline), old_leader, rivals },
                    record,
                    ended,
                );
            }
            TraceEvent::Node { server, event: Event::SteppedDown { .. } } => {
                self.lose(server, Ending::StepsDown, record, ended);
            }
            TraceEvent::Crashed { server, .. } => self.lose(server, Ending::Crashes, record, ended),
            TraceEvent::Started { server, .. } => {
                if let Some(crash) = self.crash.as_mut().filter(|crash| crash.leader == server) {
                    crash.restart.get_or_insert(record.at);
                }
            }
            TraceEvent::Node { .. } => {
                if let Some(campaign) = Campaign::start(record, servers) {
                    self.start(campaign, record, ended);
                }
            }
            _ => {}
        }
    }

    fn start(&mut self, mut campaign: Campaign, record: &Record, ended: &mut Ended) {
        let before = self.campaigns.iter_mut().find(|before| before.candidate == campaign.candidate);
        // A pre-vote is only the first part of its election.
        if let Some(pre_vote) = before.filter(|before| before.role == Role::PreCandidate) {
            self.losses += u32::from(campaign.role == Role::PreCandidate);
            campaign.began = pre_vote.began;
            campaign.at = pre_vote.at;
            *pre_vote = campaign;
            return;
        }

        self.lose(campaign.candidate, Ending::TriesAgain, record, ended);
        self.campaigns.push(campaign);
    }

    fn win(&mut self, victory: Victory, record: &Record, ended: &mut Ended) {
        let term = victory.campaign.term;
        self.won.push(term);
        self.losses = 0;
        for rival in &mut self.campaigns {
            rival.is_beaten |= rival.term == term;
        }
        ended.push(victory.campaign.began, record, EpisodeEnd::Won(victory.into()));
    }

    /// Ends the campaign of a server, if it has one.
    fn lose(&mut self, candidate: NodeId, ending: Ending, record: &Record, ended: &mut Ended) {
        let Some(campaign) = self.take_campaign(candidate) else { return };
        let Campaign { began, role, term, is_beaten, .. } = campaign;
        let defeat = Defeat { campaign, ending };
        let has_rival = self.campaigns.iter().any(|rival| rival.runs_for(term));

        if role == Role::PreCandidate {
            if !has_rival && !is_beaten {
                self.losses += 1;
                ended.take_last(&|end| matches!(end, EpisodeEnd::PreVote(_)));
                ended.push(began, record, EpisodeEnd::PreVote(defeat));
            }
            return;
        }
        if self.won.contains(&term) {
            return add_rival(&defeat, ended);
        }

        self.defeats.push(defeat);
        if has_rival {
            return;
        }

        let failure = self.take_defeats(term, ended);
        self.losses += 1;
        if !ended.repeat(&failure) {
            ended.push(began, record, EpisodeEnd::NotWon(failure));
        }
    }

    /// Removes all defeats of a term, including the ones that already have a sentence.
    fn take_defeats(&mut self, term: Term, ended: &mut Ended) -> Failure {
        let mut failure = match ended
            .take(&|end| matches!(end, EpisodeEnd::NotWon(told) if told.term == term && told.repeaters.is_empty()))
        {
            Some(EpisodeEnd::NotWon(told)) => told,
            _ => Failure { term, defeats: Vec::new(), repeaters: Vec::new() },
        };
        for defeat in self.defeats.extract_if(.., |defeat| defeat.campaign.term == term) {
            // A candidate that crashes before it has saved its term can run for that term again.
            failure.defeats.retain(|earlier| earlier.campaign.candidate != defeat.campaign.candidate);
            failure.defeats.push(defeat);
        }
        failure
    }

    fn take_campaign(&mut self, candidate: NodeId) -> Option<Campaign> {
        let place = self.campaigns.iter().position(|campaign| campaign.candidate == candidate)?;
        Some(self.campaigns.remove(place))
    }
}

/// Adds a defeat to the sentence about the winner of its term.
fn add_rival(defeat: &Defeat, ended: &mut Ended) {
    ended.amend(&mut |end| match end {
        EpisodeEnd::Won(victory) if victory.campaign.term == defeat.campaign.term => {
            victory.rivals.push(defeat.clone());
            true
        }
        _ => false,
    });
}
