//! Finds the moments at which a server acts against a rule.
//!
//! Votes and commits come with the values that the core has compared. A check that a mistake skips reports nothing, and
//! needs the state of the server.
//!
//! A run is played twice, one moment apart. So each moment has the state before it, its records, and the state after
//! it, and no world needs to be copied. A moment is a whole microsecond, because commands can't come between its
//! events.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::sessions::{Envelope, Request, Sequence, SessionId};
use raftarium_core::{
    AppendReply, AppendRequest, Body, Entry, EntryId, Event, Instant, Message, Mistake, Mistakes, Node, NodeId,
    Payload, Term,
};

use super::compared::{Compared, Count};
use crate::model::address::{Address, position};
use crate::model::kv::Kv;
use crate::model::log_command::LogCommand;
use crate::model::reason::{Decision, Reason};
use crate::model::run::Run;
use crate::model::trace::TraceEvent;
use crate::world::World;
use crate::world::driver::Driver;
use crate::world::view::View;

/// A server acts against a rule.
#[derive(Clone, Debug)]
pub(super) struct Lapse {
    pub(super) at: Instant,
    pub(super) server: NodeId,
    pub(super) compared: Compared,
}

/// A run that is watched for lapses.
pub(super) struct Watch {
    /// The run after the current moment.
    ahead: Driver,
    /// The run before the current moment.
    behind: Driver,
    /// The mistakes to look for.
    mistakes: Mistakes,
}

impl Watch {
    /// Starts a run. `None` if it is invalid.
    pub(super) fn new(run: &Run, mistakes: Mistakes) -> Option<Self> {
        let ahead = Driver::new(run.clone()).ok()?;
        Some(Self { behind: ahead.clone(), ahead, mistakes })
    }

    /// Plays everything before `at`, without a look.
    pub(super) fn skip_to(&mut self, at: Instant) {
        self.ahead.run_until(Instant::from_micros(at.as_micros().saturating_sub(1)), |_| {});
        self.behind = self.ahead.clone();
    }

    /// Plays up to and including `limit`, and returns the lapses in order.
    pub(super) fn until(&mut self, limit: Instant) -> Vec<Lapse> {
        let (mut lapses, mut events) = (Vec::new(), Vec::new());
        while self.ahead.step(limit, |record| events.push(record.what.clone())) {
            let at = self.ahead.world().now();
            let mut decisions = self.ahead.world().decisions().to_vec();
            while self.ahead.step(at, |record| events.push(record.what.clone())) {
                decisions.extend_from_slice(self.ahead.world().decisions());
            }

            let (before, after) = (self.behind.world(), self.ahead.world());
            for server in after.servers() {
                let Some(turn) = Turn::of(server.id, before, &events, &decisions, after) else { continue };
                let found = self.mistakes.iter().find_map(|mistake| turn.lapse(mistake));
                lapses.extend(found.map(|compared| Lapse { at, server: server.id, compared }));
            }

            self.behind.run_until(at, |_| {});
            events.clear();
        }
        lapses
    }

    pub(super) fn view(&self) -> View {
        self.ahead.world().view()
    }

    pub(super) fn into_driver(self) -> Driver {
        self.ahead
    }
}

/// The leader of `term` commits an entry.
struct Commit {
    entry: EntryId,
    term: Term,
    copies: Count,
}

/// One moment of one running server.
struct Turn<'a> {
    id: NodeId,
    before: &'a World,
    after: &'a World,
    was: &'a Node,
    is: &'a Node,
    /// The events of all servers.
    all: &'a [TraceEvent],
    /// The reasons for these events.
    decisions: &'a [Decision],
}

impl<'a> Turn<'a> {
    fn of(
        id: NodeId,
        before: &'a World,
        all: &'a [TraceEvent],
        decisions: &'a [Decision],
        after: &'a World,
    ) -> Option<Self> {
        Some(Self { id, before, after, was: before.node(id)?, is: after.node(id)?, all, decisions })
    }

    fn lapse(&self, mistake: Mistake) -> Option<Compared> {
        match mistake {
            Mistake::CommitWithoutMajority => self.commits_alone(),
            Mistake::WinWithoutMajority | Mistake::ConfigurationOnApply => self.wins_with_few_votes(),
            Mistake::SkipPreviousEntry => self.skips_previous_entry(),
            Mistake::SkipUpToDateCheck => self.votes_for_older_log(),
            Mistake::ObeyEarlierTerms => self.obeys_earlier_term(),
            Mistake::CommitEarlierTerms => self.commits_earlier_term(),
            Mistake::AcknowledgeBeforeFsync => self.acknowledges_memory().or_else(|| self.commits_memory()),
            Mistake::RetryWithoutSession => self.applies_again(),
            _ => None,
        }
    }

    fn commits_alone(&self) -> Option<Compared> {
        let Commit { entry, copies, .. } = self.commit()?;
        (!copies.is_majority()).then_some(Compared::Copies { entry, copies })
    }

    fn commits_earlier_term(&self) -> Option<Compared> {
        let Commit { entry, term, copies } = self.commit()?;
        (entry.term < term).then_some(Compared::EntryTerm { entry, term, copies })
    }

    fn commits_memory(&self) -> Option<Compared> {
        let Commit { entry: memory, copies, .. } = self.commit()?;
        let disk = self.is.durable_index();
        let needs_own = copies.counted.len() == copies.needed();
        (disk < memory.index && needs_own).then_some(Compared::Disk { leader: None, memory, disk })
    }

    fn acknowledges_memory(&self) -> Option<Compared> {
        let disk = self.is.durable_index();
        self.sent().find_map(|message| match message.body {
            Body::AppendReply(AppendReply::Accepted { matched, .. }) if disk < matched => {
                Some(Compared::Disk { leader: Some(message.to), memory: self.is.log().entry(matched)?.id, disk })
            }
            _ => None,
        })
    }

    fn wins_with_few_votes(&self) -> Option<Compared> {
        let term = self.events().find_map(|event| match event {
            Event::BecameLeader { term } => Some(*term),
            _ => None,
        })?;

        let votes = self.reasons().find_map(|reason| match reason {
            Reason::Votes { votes } => Some(votes),
            _ => None,
        })?;

        let has_voted = |voter: NodeId| voter == self.id || votes.servers.contains(&voter);
        let logged = self.was.log().entries().iter().rev().find_map(|entry| match &entry.payload {
            Payload::Membership(membership) => Some(membership.voters()),
            Payload::NoOp | Payload::Command(_) => None,
        });
        let old = Count::among(self.was.membership().voters(), has_voted);
        let new = Count::among(logged.unwrap_or(&old.voters), has_voted);

        if !old.is_majority() {
            return Some(Compared::Votes { term, votes: old });
        }
        (!new.is_majority()).then_some(Compared::Members { term, old, new })
    }

    fn votes_for_older_log(&self) -> Option<Compared> {
        self.reasons().find_map(|reason| {
            let Reason::Logs { candidate, theirs, own: ours } = *reason else { return None };
            let term = self.events().find_map(|event| match *event {
                Event::VoteGranted { to, term } if to == candidate => Some(term),
                _ => None,
            })?;
            (!theirs.is_up_to_date_with(ours)).then_some(Compared::Logs { candidate, term, theirs, ours })
        })
    }

    fn skips_previous_entry(&self) -> Option<Compared> {
        let refuses = |event: &Event| matches!(event, Event::AppendRefused { .. } | Event::StaleIgnored { .. });
        self.received().find_map(|message| {
            let Body::AppendRequest(request) = &message.body else { return None };
            let (leader, theirs) = (message.from, request.prev);
            let ours = self.was.log().entry(theirs.index)?.id;
            let skips = ours != theirs && !self.events().any(refuses);
            skips.then(|| Compared::Previous { leader, theirs, ours, entries: ids(request) })
        })
    }

    fn obeys_earlier_term(&self) -> Option<Compared> {
        let ours = self.was.hard_state().term;
        let replaces = self.events().find_map(|event| match event {
            Event::Truncated { first, .. } => Some(*first),
            _ => None,
        });

        self.received().find_map(|message| {
            let Body::AppendRequest(request) = &message.body else { return None };
            let (leader, theirs) = (message.from, message.term);
            let refuses = self.events().any(|event| *event == Event::StaleIgnored { from: leader, term: theirs });
            let obeys = theirs < ours && !refuses;
            obeys.then(|| Compared::Terms { leader, theirs, ours, entries: ids(request), replaces })
        })
    }

    /// Applies the entries of this moment to a copy of the state machine, because one moment can have several.
    fn applies_again(&self) -> Option<Compared> {
        let applied = self.own().find_map(|event| match event {
            TraceEvent::Applied { first, last, .. } => Some(self.is.log().between(first.prev(), *last)),
            _ => None,
        })?;
        let mut kv = self.before.servers()[position(self.id)].kv()?.clone();
        kv.make_mistakes(self.after.settings(self.id)?.mistakes);

        applied.iter().find_map(|entry| {
            let unchanged = kv.clone();
            let (session, number) = kv.apply(entry).once?;

            let earlier = self.is.log().entries().iter().take_while(|earlier| earlier.id != entry.id);
            let numbered = earlier.filter_map(|earlier| Some((earlier.id, number_in(session, earlier)?)));
            let (first, _) = numbered.clone().find(|(_, earlier)| *earlier == number)?;
            let last = numbered.map(|(_, number)| number).max()?;
            let (once, twice) = (only_in(&unchanged, &kv)?, only_in(&kv, &unchanged)?);
            Some(Compared::Request { entry: entry.id, first, number, last, once, twice })
        })
    }

    /// Returns what this server commits as a leader.
    fn commit(&self) -> Option<Commit> {
        self.reasons().find_map(|reason| {
            let Reason::Copies { entry, term, copies } = reason else { return None };
            let copies = Count::among(self.is.membership().voters(), |voter| copies.servers.contains(&voter));
            Some(Commit { entry: *entry, term: *term, copies })
        })
    }

    fn reasons(&self) -> impl Iterator<Item = &'a Reason> {
        self.decisions.iter().filter(|decision| decision.server == self.id).map(|decision| &decision.reason)
    }

    fn own(&self) -> impl Iterator<Item = &'a TraceEvent> {
        self.all.iter().filter(|event| event.server() == Some(self.id))
    }

    fn events(&self) -> impl Iterator<Item = &'a Event> {
        self.own().filter_map(|event| match event {
            TraceEvent::Node { event, .. } => Some(event),
            _ => None,
        })
    }

    fn received(&self) -> impl Iterator<Item = &'a Message> {
        self.own().filter_map(|event| match event {
            TraceEvent::Delivered { packet, .. } => self.before.message(*packet),
            _ => None,
        })
    }

    fn sent(&self) -> impl Iterator<Item = &'a Message> {
        self.own().filter_map(|event| match event {
            TraceEvent::Sent { packet, to: Address::Server(_), .. } => self.after.message(*packet),
            _ => None,
        })
    }
}

fn ids(request: &AppendRequest) -> Vec<EntryId> {
    request.entries.iter().map(|entry| entry.id).collect()
}

/// Returns the number of the request in an entry, if it belongs to this session.
fn number_in(own: SessionId, entry: &Entry) -> Option<Sequence> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    match LogCommand::decode(bytes)? {
        LogCommand::Session(Envelope { request: Request::Command { session, sequence, .. }, .. }) if session == own => {
            Some(sequence)
        }
        _ => None,
    }
}

/// Returns a pair that `other` doesn't have, such as `x=3`.
fn only_in(kv: &Kv, other: &Kv) -> Option<String> {
    let (key, value) = kv.iter().find(|pair| other.iter().all(|other| other != *pair))?;
    Some(format!("{key}={value}"))
}
