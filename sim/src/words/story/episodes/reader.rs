//! Finds the beginning and the end of each episode in a trace.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use raftarium_core::sorted::SortedSet;
use raftarium_core::{ElectionReason, EntryId, Event, Instant, NodeId, Role, Term};

use super::events::Happening;
use super::requests::{Requests, is_read};
use super::servers::Servers;
use super::share::Share;
use super::{LINES_KEPT, Line, ended};
use crate::model::op::Op;
use crate::model::request::{Answer, Request, RequestId};
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::timeline::Timeline;
use crate::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct Reader {
    servers: Servers,
    pub(super) requests: Requests,
    pub(super) campaigns: Vec<Campaign>,
    /// The writes that are in a log, but neither committed nor lost.
    pub(super) writes: Vec<Write>,
    /// The requests whose answer would be news: a retry or a late answer can undo a failure, and a read has a value.
    untold: SortedSet<RequestId>,
    episodes: VecDeque<Episode>,
    /// Whether a safety rule is broken. Then equal indexes no longer prove equal entries.
    is_broken: bool,
}

/// An election, from the point of view of one candidate.
#[derive(Clone, Debug)]
pub(super) struct Campaign {
    pub(super) began: RecordId,
    pub(super) at: Instant,
    pub(super) candidate: NodeId,
    /// [`Role::Candidate`], or [`Role::PreCandidate`] for a pre-vote.
    pub(super) role: Role,
    pub(super) term: Term,
    pub(super) reason: ElectionReason,
    votes: Vec<NodeId>,
}

#[derive(Clone, Debug)]
pub(super) struct Write {
    pub(super) began: RecordId,
    /// The time of `news`.
    pub(super) at: Instant,
    request: RequestId,
    pub(super) op: Op,
    pub(super) entry: EntryId,
    /// The leader that has appended it.
    pub(super) leader: NodeId,
    /// The confirmations that this leader had at the end of its term.
    pub(super) confirmed: Option<Share>,
    /// The later leader that has committed a log without it.
    pub(super) replaced_by: Option<NodeId>,
    /// The record of that commit. Until then, `began`.
    pub(super) news: RecordId,
}

/// A finished episode. Most are forgotten before anybody reads them, so the words come later.
#[derive(Clone, Debug)]
pub(super) struct Episode {
    pub(super) began: RecordId,
    pub(super) record: RecordId,
    pub(super) at: Instant,
    pub(super) end: End,
    line: Option<Line>,
}

/// The end of an episode. A share is `None` if the trace doesn't prove it.
#[derive(Clone, Debug)]
pub(super) enum End {
    Won {
        campaign: Campaign,
        votes: Option<Share>,
        old_leader: Option<NodeId>,
    },
    NotWon {
        campaign: Campaign,
        votes: Option<Share>,
        in_a_row: u32,
        /// Whether the candidate has begun its next election in the same step.
        tries_again: bool,
    },
    /// `through` is the entry whose copies the leader has counted.
    Committed {
        write: Write,
        by: NodeId,
        through: EntryId,
        copies: Option<Share>,
    },
    Lost {
        write: Write,
        by: NodeId,
    },
    /// A request has ended before the story knew its entry. Without an answer, its client has stopped waiting.
    Answered {
        request: RequestId,
        answer: Option<Answer>,
    },
    Happened(Happening),
}

impl Reader {
    pub(super) fn at_start(timeline: &Timeline) -> Self {
        Self { servers: Servers::at_start(timeline), requests: Requests::new(timeline.setup()), ..Self::default() }
    }

    /// Reads the next record. `world` is at this record or after it.
    pub(super) fn read(&mut self, record: &Record, world: &World) {
        if let Some(happening) = Happening::of(record, &self.servers) {
            self.finish(record.id, record, End::Happened(happening));
        }
        self.servers.read(&record.what);
        let appended = self.requests.read(record, world);

        match &record.what {
            TraceEvent::Node { server, event: Event::Appended { last, .. } } => {
                appended.into_iter().for_each(|request| self.begin_write(request, *server, *last, record));
            }
            TraceEvent::Node { server, event } => self.read_event(*server, event, record, world),
            TraceEvent::Crashed { server, .. } | TraceEvent::DiskFull { server } => self.step_down(*server, record),
            TraceEvent::Answered { request, answer, .. } => self.end_request(*request, Some(answer), record),
            TraceEvent::TimedOut { request, .. } => self.end_request(*request, None, record),
            TraceEvent::Violated(_) => self.is_broken = true,
            _ => {}
        }
    }

    pub(super) fn word_new_episodes(&mut self, timeline: &Timeline) {
        for episode in self.episodes.iter_mut().filter(|episode| episode.line.is_none()) {
            episode.line = ended::line(episode, timeline);
        }
    }

    pub(super) fn lines(&self) -> impl DoubleEndedIterator<Item = &Line> {
        self.episodes.iter().filter_map(|episode| episode.line.as_ref())
    }

    fn read_event(&mut self, server: NodeId, event: &Event, record: &Record, world: &World) {
        match *event {
            Event::PreVoteStarted { term, reason } => self.campaign(server, Role::PreCandidate, term, reason, record),
            Event::ElectionStarted { term, reason, .. } => self.campaign(server, Role::Candidate, term, reason, record),
            Event::VoteCounted { from, granted: true, .. } | Event::PreVoteCounted { from, granted: true, .. } => {
                let its = self.campaigns.iter_mut().filter(|campaign| campaign.candidate == server);
                its.for_each(|campaign| campaign.votes.push(from));
            }
            Event::BecameLeader { .. } => self.win(server, record),
            Event::SteppedDown { .. } => self.step_down(server, record),
            Event::Committed { through } => self.commit(server, through, record, world),
            _ => {}
        }
    }

    fn campaign(&mut self, candidate: NodeId, role: Role, term: Term, reason: ElectionReason, record: &Record) {
        let (mut began, mut at) = (record.id, record.at);
        match self.take_campaign(candidate) {
            // A pre-vote is only the first part of its election.
            Some(before) if before.role == Role::PreCandidate => (began, at) = (before.began, before.at),
            Some(before) => self.fail(before, record),
            None => {}
        }
        self.campaigns.push(Campaign { began, at, candidate, role, term, reason, votes: Vec::from([candidate]) });
    }

    fn win(&mut self, server: NodeId, record: &Record) {
        let Some(campaign) = self.take_campaign(server) else { return };
        let votes = self.votes(&campaign).filter(Share::is_majority);
        let is_older = |other: &NodeId| self.servers.leads(*other) < Some(campaign.term);
        let old_leader = self.servers.leaders().into_iter().rfind(is_older);
        self.finish(campaign.began, record, End::Won { campaign, votes, old_leader });
    }

    fn fail(&mut self, campaign: Campaign, record: &Record) {
        // Servers without a majority try again and again. One sentence counts these elections.
        let before = match self.episodes.back().map(|last| &last.end) {
            Some(End::NotWon { in_a_row, .. }) => *in_a_row,
            _ => 0,
        };
        if before > 0 {
            self.episodes.pop_back();
        }

        let votes = self.votes(&campaign).filter(|votes| !votes.is_majority());
        let tries_again = matches!(
            record.what,
            TraceEvent::Node { event: Event::ElectionStarted { .. } | Event::PreVoteStarted { .. }, .. }
        );
        self.finish(
            campaign.began,
            record,
            End::NotWon { campaign, votes, in_a_row: before.saturating_add(1), tries_again },
        );
    }

    fn take_campaign(&mut self, candidate: NodeId) -> Option<Campaign> {
        let place = self.campaigns.iter().position(|campaign| campaign.candidate == candidate)?;
        Some(self.campaigns.remove(place))
    }

    fn votes(&self, campaign: &Campaign) -> Option<Share> {
        self.servers.share(campaign.candidate, |voter| campaign.votes.contains(&voter))
    }

    /// Ends the election or the leadership of a server.
    fn step_down(&mut self, server: NodeId, record: &Record) {
        if let Some(campaign) = self.take_campaign(server) {
            self.fail(campaign, record);
        }

        for write in self.writes.iter_mut().filter(|write| write.leader == server && write.confirmed.is_none()) {
            write.confirmed = self.servers.confirmed(server, write.entry.index);
        }
        self.end_lost_writes(record);
    }

    fn begin_write(&mut self, request: &Request, leader: NodeId, entry: EntryId, record: &Record) {
        // A retry gets a second entry, and with it a second sentence.
        let waiting = self.requests.take(request.id);
        let (began, at) = waiting.map_or((record.id, record.at), |waiting| (waiting.began, waiting.at));

        self.servers.set_leader(leader, entry.term);
        self.writes.push(Write {
            began,
            at,
            request: request.id,
            op: request.op.clone(),
            entry,
            leader,
            confirmed: None,
            replaced_by: None,
            news: began,
        });
    }

    fn commit(&mut self, by: NodeId, through: EntryId, record: &Record, world: &World) {
        for mut write in core::mem::take(&mut self.writes) {
            let is_reached = write.entry.index <= through.index;
            if is_reached && write.entry.term <= through.term && world.checks.is_committed(write.entry) {
                let through = if through.term == write.entry.term { write.entry } else { through };
                let is_proof = |copies: &Share| copies.is_majority() && !self.is_broken;
                let copies = self.servers.copies(by, through.index).filter(is_proof);
                if is_read(&write.op) {
                    self.untold.insert(write.request);
                } else {
                    self.untold.remove(&write.request);
                }
                self.finish(write.began, record, End::Committed { write, by, through, copies });
                continue;
            }

            // Terms never fall along a log, so an entry of a later term before the write rules it out, too.
            if write.replaced_by.is_none() && (is_reached || write.entry.term < through.term) {
                (write.replaced_by, write.news, write.at) = (Some(by), record.id, record.at);
            }
            self.writes.push(write);
        }
        self.end_lost_writes(record);
    }

    /// Ends the replaced writes whose leaders no longer try to commit them.
    fn end_lost_writes(&mut self, record: &Record) {
        for write in core::mem::take(&mut self.writes) {
            match write.replaced_by {
                Some(by) if self.servers.leads(write.leader) != Some(write.entry.term) => {
                    self.untold.insert(write.request);
                    self.finish(write.began, record, End::Lost { write, by });
                }
                _ => self.writes.push(write),
            }
        }
    }

    fn end_request(&mut self, request: RequestId, answer: Option<&Answer>, record: &Record) {
        let succeeds_after_all = answer.is_some_and(|answer| self.untold.remove(&request) && answer.is_success());
        let began = match self.requests.take(request) {
            Some(waiting) => waiting.began,
            None if succeeds_after_all => record.id,
            None => return,
        };

        if answer.is_none() {
            self.untold.insert(request);
        }
        self.finish(began, record, End::Answered { request, answer: answer.cloned() });
    }

    fn finish(&mut self, began: RecordId, record: &Record, end: End) {
        // One action can be many commands, such as new settings for each server.
        if let (Some(last), End::Happened(next)) = (self.episodes.back_mut(), &end)
            && let End::Happened(first) = &mut last.end
            && first.absorbs(next)
        {
            last.line = None;
            return;
        }

        if self.episodes.len() == LINES_KEPT {
            self.episodes.pop_front();
        }
        self.episodes.push_back(Episode { began, record: record.id, at: record.at, end, line: None });
    }
}
