//! The large steps. Each delivers the messages that it needs, and loses all others that it causes.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{AppendReply, Body, EntryId, Event, LogIndex, Mistake, NodeId, Progress, Term};

use super::arrows::Arrow;
use super::effects::{Decided, Effect, Report};
use super::{ManualWorld, Refusal, Response, Waiting};
use crate::model::address::position;
use crate::model::command::Command;
use crate::model::reason::{because_named, section};
use crate::model::text::list;
use crate::outlook::log::{Log, majority};
use crate::whiteboard::changes;
use crate::whiteboard::step::Resume;

/// The limits of a replication.
#[derive(Clone, Copy)]
pub(super) struct Reach {
    /// The followers get the entries up to this index.
    pub(super) sent: LogIndex,
    /// The leader gets the acknowledgements up to this index.
    pub(super) heard: LogIndex,
}

/// Elections.
impl ManualWorld {
    pub(super) fn wins(
        &mut self,
        server: NodeId,
        term: Option<Term>,
        voters: Option<&[NodeId]>,
    ) -> Result<Report, Refusal> {
        self.running(server)?;
        let (own, term) = (self.term(server), term.unwrap_or(self.last_term().next()));
        if term <= own {
            return Err(format!(
                "{} is in term {own} already, and each election begins a higher term (§5.2).",
                self.names.of(server)
            ));
        }
        let voters = self.willing(server, term, voters)?;

        let mut report = Report::default();
        if self.leads(server) {
            report.effects.push(Effect::GaveUp { server, term: own });
        }

        report.arrows = self.without_leftovers(|stage| {
            // The restart comes first, because it can take the server back to an earlier term.
            if stage.leads(server) {
                stage.restart(server)?;
            }
            stage.reach_term(server, Term(term.0 - 1))?;
            // A server that needs only its own vote wins each term that it skips.
            if stage.leads(server) && own.next() < term && stage.ids().count() > 1 {
                report.effects.push(Effect::WonSkippedTerms { server, first: own.next() });
            }
            stage.decisions.clear();
            stage.campaign(server)?;
            let is_request = |waiting: &Waiting| waiting.message.from == server && voters.contains(&waiting.message.to);
            let requests = stage.deliver_all(|waiting| waiting.message.term == term && is_request(waiting))?;
            let replies = stage.deliver_all(|waiting| {
                waiting.message.term == term && waiting.message.to == server && voters.contains(&waiting.message.from)
            })?;
            Ok(requests.iter().chain(&replies).filter_map(|waiting| Arrow::of(&waiting.message)).collect())
        })?;
        if !self.leads(server) {
            let mut refusal = format!("{} hasn't got enough votes in term {term}.", self.names.of(server));
            if let Some(server) = [server].into_iter().chain(voters).find(|id| self.is_stalled(*id)) {
                refusal = format!("{refusal} {}", Effect::WaitsForDisk { server }.text(self.names.naming()));
            }
            return Err(refusal);
        }
        Ok(report)
    }

    /// Returns the servers that grant their votes, or the reason why they are too few.
    fn willing(&self, server: NodeId, term: Term, named: Option<&[NodeId]>) -> Result<Vec<NodeId>, Refusal> {
        let members = self.members(server);
        if members.is_empty() {
            return Err(format!(
                "{} can't win: it hasn't got the entry that makes it a member.",
                self.names.of(server)
            ));
        }

        let asked = Vec::from_iter(self.ids().filter(|id| *id != server && named.unwrap_or(&members).contains(id)));
        let refusals =
            Vec::from_iter(asked.iter().filter_map(|&voter| Some((voter, self.refusal(server, term, voter)?))));
        if let Some((voter, refusal)) = refusals.first().filter(|_| named.is_some()) {
            return Err(format!(
                "{server} can't win with the vote of {voter}: {refusal}.",
                server = self.names.of(server),
                voter = self.names.of(*voter)
            ));
        }

        let willing =
            Vec::from_iter(asked.into_iter().filter(|voter| refusals.iter().all(|(refuser, _)| refuser != voter)));
        let votes = willing.len() + usize::from(members.contains(&server));
        let needed = changes::votes_to_win(self.changes, members.len());
        if votes >= needed {
            return Ok(willing);
        }
        let refusers = Vec::from_iter(refusals.iter().map(|(voter, _)| *voter));
        Err(match refusals.iter().min_by_key(|(voter, _)| !self.is_up(*voter)) {
            Some((_, refusal)) => format!(
                "{server} can't win: {refusal}. Without {}, it has {votes} of the {needed} votes that it needs.",
                list(&self.names.naming().each(&refusers)),
                server = self.names.of(server)
            ),
            None => format!(
                "{server} can't win with these servers: it has {votes} of the {needed} votes that it needs ({}).",
                if needed == majority(members.len()) { "§5.2" } else { "a changed rule" },
                server = self.names.of(server)
            ),
        })
    }

    /// Returns the reason why a voter wouldn't vote for a candidate.
    fn refusal(&self, candidate: NodeId, term: Term, voter: NodeId) -> Option<String> {
        Some(match self.response(candidate, term, voter)? {
            Response::Crashed => format!("{} has crashed", self.names.of(voter)),
            Response::Unreachable => {
                format!("the partition separates {} from {}", self.names.of(candidate), self.names.of(voter))
            }
            Response::NoMember => self.no_member(candidate, voter),
            Response::Decides(Decided { event: Event::VoteRefused { .. }, reason, .. }) => {
                format!("{} ({})", because_named(voter, &reason, self.names.naming()), section(&reason))
            }
            Response::Decides(_) => return None,
        })
    }

    /// Lets a server lose elections until it is in a term.
    pub(super) fn reach_term(&mut self, server: NodeId, term: Term) -> Result<(), Refusal> {
        while self.term(server) < term {
            self.without_leftovers(|stage| stage.campaign(server))?;
        }
        Ok(())
    }

    /// Lets a server begin its next term.
    fn campaign(&mut self, server: NodeId) -> Result<(), Refusal> {
        let term = self.term(server);
        if self.leads(server) {
            self.restart(server)?;
        }
        if self.term(server) < term {
            return Err(format!(
                "{} can't get past term {term}: it wins that term with its own vote, and forgets the term in each restart.",
                self.names.of(server)
            ));
        }
        self.command(Command::TimeOut { server })
    }

    /// Delivers the messages that fit and aren't delayed, and returns them.
    fn deliver_all(&mut self, fits: impl Fn(&Waiting) -> bool) -> Result<Vec<Waiting>, Refusal> {
        let messages =
            Vec::from_iter(self.waiting().into_iter().filter(|waiting| !waiting.is_delayed && fits(waiting)));
        self.deliver(&messages)?;
        Ok(messages)
    }
}

/// Replication.
impl ManualWorld {
    pub(super) fn appends(&mut self, server: NodeId, entries: u64, command: &str) -> Result<Report, Refusal> {
        (0..entries).try_for_each(|_| self.without_leftovers(|stage| stage.append(server, command)))?;
        Ok(Report::default())
    }

    pub(super) fn replicates(
        &mut self,
        leader: NodeId,
        followers: Option<&[NodeId]>,
        through: Option<LogIndex>,
        resume: Resume,
    ) -> Result<Report, Refusal> {
        let last = self.leader(leader)?.log().last().index;
        let sent = through.unwrap_or(last);
        if sent > last {
            return Err(format!(
                "The log of {} ends at index {last}, so it can't send index {sent}.",
                self.names.of(leader)
            ));
        }

        let unreached = if followers.is_none() { self.unreached(leader) } else { None };
        let followers = self.receivers(leader, followers)?;

        let before = self.logs();
        let target = before[position(leader)].prefix(sent).last();

        let reach = Reach { sent, heard: LogIndex::MAX };
        let delivered = self.without_leftovers(|stage| {
            if resume == Resume::AtNextIndex {
                followers.iter().try_for_each(|follower| stage.return_to_next_index(leader, *follower))?;
            }
            stage.replicate(leader, &followers, reach)
        })?;
        let mut effects =
            Vec::from_iter(followers.iter().filter_map(|follower| self.remark(leader, *follower, target, &delivered)));
        effects.extend(unreached);
        if effects.is_empty() && self.leads(leader) && self.logs() == before {
            effects.push(Effect::NothingToSend);
        }

        let remark = self.uncommitted(leader, &before);
        Ok(Report { effects, remark, arrows: Arrow::of_replication(&delivered, &before), is_complete: false })
    }

    /// Returns the servers to which a leader sends entries.
    pub(super) fn followers(&self, leader: NodeId) -> Vec<NodeId> {
        self.world.node(leader).into_iter().flat_map(|node| node.followers()).map(Progress::id).collect()
    }

    /// Returns the followers that get entries. A follower that the step names must be able to get them.
    fn receivers(&self, leader: NodeId, named: Option<&[NodeId]>) -> Result<Vec<NodeId>, Refusal> {
        let mut followers = self.followers(leader);
        for &follower in named.unwrap_or_default() {
            self.running(follower)?;
            self.connected(leader, follower)?;
            if follower != leader && !followers.contains(&follower) {
                return Err(format!("{}.", self.no_member(leader, follower)));
            }
        }

        followers
            .retain(|id| self.is_up(*id) && self.reaches(leader, *id) && named.is_none_or(|named| named.contains(id)));
        Ok(followers)
    }

    /// Names the members behind the partition, for a step that sends messages to all.
    pub(super) fn unreached(&self, sender: NodeId) -> Option<Effect> {
        let mut servers = self.members(sender);
        servers.retain(|server| !self.reaches(sender, *server));
        (!servers.is_empty()).then_some(Effect::Unreached { sender, servers })
    }

    /// Exchanges messages between a leader and its followers until none is left. Returns them.
    pub(super) fn replicate(
        &mut self,
        leader: NodeId,
        followers: &[NodeId],
        reach: Reach,
    ) -> Result<Vec<Waiting>, Refusal> {
        let target = self.logs()[position(leader)].prefix(reach.sent).last();
        self.send_heartbeats(leader)?;

        let mut delivered = Vec::new();
        while self.leads(leader) {
            let requests =
                Vec::from_iter(followers.iter().flat_map(|follower| self.requests(leader, *follower, target)));
            self.deliver(&requests)?;
            let replies = self.hear(leader, followers, reach.heard)?;
            if requests.is_empty() && replies.is_empty() {
                break;
            }
            delivered.extend(requests.into_iter().chain(replies));
        }
        Ok(delivered)
    }

    /// Delivers the replies of followers, except the acknowledgements of entries after `heard`. Returns them.
    pub(super) fn hear(
        &mut self,
        leader: NodeId,
        followers: &[NodeId],
        heard: LogIndex,
    ) -> Result<Vec<Waiting>, Refusal> {
        let term = self.term(leader);
        self.deliver_all(|Waiting { message, .. }| {
            let is_wanted = match message.body {
                Body::AppendReply(AppendReply::Accepted { matched, .. }) => matched <= heard,
                _ => matches!(message.body, Body::AppendReply(_) | Body::SnapshotReply(_)),
            };
            is_wanted && message.to == leader && message.term >= term && followers.contains(&message.from)
        })
    }

    /// Returns the waiting requests that bring a follower nearer to `target`, and no further.
    fn requests(&self, leader: NodeId, follower: NodeId, target: EntryId) -> Vec<Waiting> {
        let link = (leader, follower, self.term(leader));
        let on_link = |waiting: &Waiting| {
            !waiting.is_delayed && (waiting.message.from, waiting.message.to, waiting.message.term) == link
        };
        let is_within = |waiting: &Waiting| match &waiting.message.body {
            Body::AppendRequest(request) => request.entries.iter().all(|entry| entry.id.index <= target.index),
            body => matches!(body, Body::SnapshotChunk(_)),
        };
        let (within, beyond): (Vec<_>, Vec<_>) = self.waiting().into_iter().filter(on_link).partition(is_within);

        // The leader finds the place where both logs agree only through refusals. They change no log.
        let log = &self.logs()[position(follower)];
        let is_refused = |waiting: &Waiting| matches!(&waiting.message.body, Body::AppendRequest(request) if !log.contains(request.prev));
        if within.is_empty() && !log.contains(target) {
            beyond.into_iter().filter(is_refused).collect()
        } else {
            within
        }
    }

    /// Explains a snapshot, or why a follower hasn't got the entries.
    fn remark(&self, leader: NodeId, follower: NodeId, target: EntryId, delivered: &[Waiting]) -> Option<Effect> {
        if self.waits_for_disk(follower) {
            return Some(Effect::WaitsForDisk { server: follower });
        }

        let known = self.world.node(leader)?.followers().iter().find(|known| known.id() == follower);
        if known.is_some_and(Progress::has_lost_data) && !self.logs()[position(follower)].contains(target) {
            return Some(Effect::LostAcknowledged { leader, follower });
        }

        let snapshot = delivered.iter().filter(|waiting| waiting.message.to == follower).find_map(|waiting| {
            match &waiting.message.body {
                Body::SnapshotChunk(chunk) => Some(chunk.last),
                _ => None,
            }
        })?;
        Some(Effect::SentSnapshot { leader, follower, last: snapshot })
    }

    /// Explains why a leader has not committed entries, where a reader could expect a commit.
    fn uncommitted(&self, leader: NodeId, before: &[Log]) -> Option<Effect> {
        let (node, logs) = (self.leader(leader).ok()?, self.logs());
        let (voters, term) = (self.members(leader), self.term(leader));
        let copies = |logs: &[Log], id| voters.iter().filter(|&&voter| logs[position(voter)].contains(id)).count();
        let needed = self.copies_to_commit(leader);
        let changed_quorum = (needed != majority(voters.len())).then_some(needed);

        // An old entry has enough copies. That is no news if the step has only spread later entries.
        if let Some(entry) = logs[position(leader)].entries().take_while(|id| copies(&logs, *id) >= needed).last()
            && (logs == before || copies(before, entry) < needed)
            && entry.term < term
            && !self.world.checks.is_committed(entry)
            && !self.changes.has(Mistake::CommitEarlierTerms)
        {
            return Some(Effect::NotCommitted { leader, term, entry, changed_quorum });
        }

        let last = node.log().last();
        let copies = copies(&logs, last);
        let is_unusual = changed_quorum.is_some() || self.is_partitioned() || self.have_members_changed;
        let is_short = copies < needed && !self.world.checks.is_committed(last);
        (is_unusual && is_short).then_some(Effect::TooFewCopies { leader, index: last.index, copies, needed })
    }
}
