//! What has happened in a run so far, as far as the tasks ask for it.
//!
//! A goal such as "while a different pair is down" can't be seen in one view. Everything here is computed from the run,
//! so a stored task needs no memory of its own, and a slow device that skips frames misses nothing.

use std::cell::OnceCell;
use std::time::Duration;

use raftarium_sim::core::{EntryId, Event, Instant, NodeId};
use raftarium_sim::{
    Answer, Command, CutView, Op, Record, Request, RequestStatus, ServerView, Timed, TraceEvent, View,
};

use crate::facts::reach::is_cut;

/// A message needs 10 ms. A follower that has an entry within twice that time has not missed it.
const IN_TIME: Duration = Duration::from_millis(20);

/// A run up to the displayed moment.
pub(crate) struct Past<'a> {
    pub(super) view: &'a View,
    pub(super) commands: &'a [Timed],
    records: &'a [Record],
    /// The task in the lab needs no events, and its trace may be long.
    events: OnceCell<Vec<Happened<'a>>>,
}

/// An event of a server.
#[derive(Clone, Copy)]
pub(super) struct Happened<'a> {
    pub(super) at: Instant,
    pub(super) server: NodeId,
    pub(super) event: &'a Event,
}

/// A write for which its client has heard "saved".
#[derive(Clone, Copy)]
pub(super) struct Saved {
    pub(super) entry: EntryId,
    pub(super) answered: Instant,
}

impl Saved {
    pub(super) const fn of(request: &Request) -> Option<Self> {
        match (&request.op, &request.status) {
            (Op::Get { .. } | Op::Read { .. }, _) => None,
            (_, RequestStatus::Answered { at, answer: Answer::Committed { entry, .. } }) => {
                Some(Self { entry: *entry, answered: *at })
            }
            _ => None,
        }
    }
}

impl<'a> Past<'a> {
    /// The `commands` and the `records` end at the moment of the `view`.
    pub(crate) const fn new(view: &'a View, commands: &'a [Timed], records: &'a [Record]) -> Self {
        Self { view, commands, records, events: OnceCell::new() }
    }

    /// Returns the events of all servers, oldest first.
    pub(super) fn events(&self) -> impl DoubleEndedIterator<Item = Happened<'a>> {
        let of_server = |record: &'a Record| match &record.what {
            TraceEvent::Node { server, event } => Some(Happened { at: record.at, server: *server, event }),
            _ => None,
        };
        self.events.get_or_init(|| self.records.iter().filter_map(of_server).collect()).iter().copied()
    }

    pub(super) fn servers(&self) -> impl Iterator<Item = NodeId> {
        self.view.servers.iter().map(|server| server.id)
    }

    pub(super) const fn is_majority(&self, count: usize) -> bool {
        count * 2 > self.view.servers.len()
    }

    /// Returns the times of all commands. Crashes and cuts change only at these times.
    pub(super) fn moves(&self) -> impl DoubleEndedIterator<Item = Instant> {
        self.commands.iter().map(|timed| timed.at)
    }

    /// Whether the learner has acted before this time, but not since.
    pub(super) fn follows_last_move(&self, at: Instant) -> bool {
        self.moves().next_back().is_some_and(|last| last <= at)
    }

    fn commands_back_from(&self, at: Instant) -> impl Iterator<Item = &Command> {
        self.commands.iter().rev().filter(move |timed| timed.at <= at).map(|timed| &timed.command)
    }

    pub(super) fn was_down(&self, server: NodeId, at: Instant) -> bool {
        let decides = |command: &Command| match command {
            Command::Crash { server: its } if *its == server => Some(true),
            Command::Restart { server: its } if *its == server => Some(false),
            _ => None,
        };
        self.commands_back_from(at).find_map(decides).unwrap_or(false)
    }

    /// Returns the links that were cut. The controls of a task always cut and heal both directions.
    pub(super) fn cuts_at(&self, at: Instant) -> Vec<CutView> {
        let was_cut = |link: &CutView| {
            let has = |server: &NodeId| [link.from, link.to].contains(server);
            let decides = |command: &Command| match command {
                Command::Isolate { server } if has(server) => Some(true),
                Command::Cut { from, to, .. } if has(from) && has(to) => Some(true),
                Command::Heal { from, to, .. } if has(from) && has(to) => Some(false),
                Command::HealAll => Some(false),
                Command::Partition { groups } => {
                    Some(groups.iter().any(|group| group.contains(&link.from) != group.contains(&link.to)))
                }
                _ => None,
            };
            link.from != link.to && self.commands_back_from(at).find_map(decides).unwrap_or(false)
        };
        self.servers().flat_map(|from| self.servers().map(move |to| CutView { from, to })).filter(was_cut).collect()
    }

    pub(super) fn saved(&self) -> impl Iterator<Item = Saved> {
        self.view.requests.iter().filter_map(Saved::of)
    }

    /// Returns the clients' writes in all logs, once for each copy.
    pub(super) fn writes(&self) -> impl Iterator<Item = EntryId> {
        let entries = self.view.servers.iter().flat_map(|server| &server.log);
        entries.filter(|entry| entry.op.is_some()).map(|entry| entry.id)
    }

    /// Returns the time at which an entry was committed, and the last entry of that commit.
    pub(super) fn commit(&self, entry: EntryId) -> Option<(Instant, EntryId)> {
        let mut copies = self.view.servers.iter().flat_map(|server| &server.log);
        copies.find(|copy| copy.id == entry && copy.committed)?;
        self.events().find_map(|it| match it.event {
            Event::Committed { through } if through.index >= entry.index => Some((it.at, *through)),
            _ => None,
        })
    }

    /// Returns the time at which a server has got an entry that it still has.
    pub(super) fn arrival(&self, server: &ServerView, entry: EntryId) -> Option<Instant> {
        if !holds(server, entry) {
            return None;
        }
        let brings = |it: &Happened<'_>| matches!(it.event, Event::Appended { first, last } if (*first..=last.index).contains(&entry.index));
        self.events().rfind(|it| it.server == server.id && brings(it)).map(|it| it.at)
    }

    /// Returns the time at which a follower has got an entry that it had missed, because of a crash or a cut link.
    pub(super) fn late_arrival(&self, server: &ServerView, entry: EntryId) -> Option<Instant> {
        let arrived = self.arrival(server, entry)?;
        let created = self.events().find(|it| *it.event == Event::Appended { first: entry.index, last: entry })?;

        let was_away = |at| self.was_down(server.id, at) || is_cut(&self.cuts_at(at), created.server, server.id);
        let mut moments = self.moves().chain([created.at]).filter(|at| (created.at..arrived).contains(at));
        let is_follower = server.id != created.server;
        (is_follower && arrived.since(created.at) > IN_TIME && moments.any(was_away)).then_some(arrived)
    }
}

pub(super) fn holds(server: &ServerView, entry: EntryId) -> bool {
    server.log.iter().any(|own| own.id == entry)
}

/// Returns the last entry of a log.
pub(super) fn end(server: &ServerView) -> EntryId {
    server.log.last().map_or(server.base, |entry| entry.id)
}
