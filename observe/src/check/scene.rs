//! A test as a series of pictures, for programs that draw it.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::event::{Act, EntryId, Event, Kind, Message, Role, Server, Test};
use super::finding::Finding;
use super::history::History;

/// The state of a server, as far as the recording tells it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Picture {
    /// The role.
    pub role: Role,
    /// The term.
    pub term: u64,
    /// The vote in this term.
    pub vote: Option<Server>,
    /// The leader that the server has heard from in this term.
    pub leader: Option<Server>,
    /// The commit index.
    pub commit: u64,
    /// The last applied index.
    pub applied: u64,
    /// The last entry of each of the latest terms in the log, oldest first. Entries before the first one are unknown.
    pub log: Vec<EntryId>,
    /// The voters.
    pub voters: Vec<Server>,
}

/// The action of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Happening {
    /// The server starts.
    Starts,
    /// It sends a message.
    Sends(Message),
    /// It receives a message.
    Receives(Message),
    /// Only its variables may change.
    Changes,
}

/// A step of a server. A line with a request and its reply has three of them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Scene {
    /// The line of the recording.
    pub line: usize,
    /// The time of the line since the start of the test.
    pub at: Duration,
    /// The server that acts.
    pub server: Server,
    /// Its action.
    pub happening: Happening,
    /// Its state afterwards.
    pub picture: Picture,
}

/// The number of terms in the log of a picture.
const TERMS: usize = 64;

impl Picture {
    fn last(&self) -> EntryId {
        self.log.last().copied().unwrap_or_default()
    }

    fn end_with(&mut self, last: EntryId, history: &History) {
        if last != self.last() {
            self.log = history.ends(last).take(TERMS).collect();
            self.log.reverse();
        }
    }

    fn enter(&mut self, term: u64) {
        if term != self.term {
            (self.term, self.role, self.vote, self.leader) = (term, Role::Follower, None, None);
        }
    }

    /// Concludes the state of a server from its request.
    fn asks(&mut self, request: Message, history: &History) {
        if request.term < self.term || request.kind == Kind::Vote && request.term == self.term && self.leader.is_some()
        {
            return;
        }
        self.enter(request.term);
        self.vote = Some(request.from);
        if request.kind == Kind::Vote {
            self.role = Role::Candidate;
            return self.end_with(request.entry, history);
        }
        (self.role, self.leader, self.commit) = (Role::Leader, Some(request.from), self.commit.max(request.commit));
        let sent = history.of_leader(request.term, request.entry.index + request.count).unwrap_or_default();
        self.end_with(sent.max(self.last()), history);
    }

    /// Concludes the state of a server from its line.
    fn follow(&mut self, event: &Event, history: &History) {
        let state = event.state;
        if let Some(reply) = event.reply().filter(|reply| reply.from == event.server && reply.term >= self.term) {
            self.enter(reply.term);
            if reply.kind == Kind::Vote && reply.accepts == Some(true) {
                self.vote = Some(reply.to);
            } else if reply.kind != Kind::Vote && reply.to != reply.from && history.leader(reply.term) == Some(reply.to)
            {
                (self.role, self.leader) = (Role::Follower, Some(reply.to));
            }
        }
        self.enter(state.term.unwrap_or(self.term));
        self.role = state.role.unwrap_or(self.role);
        self.vote = state.vote.unwrap_or(self.vote);
        self.commit = state.commit.unwrap_or(self.commit);
        self.applied = state.applied.unwrap_or(self.applied);
        self.end_with(history.last_after(event, self.last()), history);
        if state.voters.all().len() > 0 {
            self.voters = state.voters.all().iter().collect();
        }
    }
}

impl Finding {
    /// Returns the index at which this line cuts the log of the server that breaks the rule.
    fn cuts(&self, event: &Event) -> Option<u64> {
        match Some(event.line) {
            _ if event.server != self.server => None,
            line if line == self.cause => event.promise().map(|reply| reply.entry.index),
            _ if self.lacks_previous && event.line == self.line => event.request()?.entry.index.checked_sub(1),
            _ => None,
        }
    }
}

impl Test {
    /// Passes each step to `see`, in the order of time.
    pub fn scenes(&self, mut see: impl FnMut(Scene)) {
        let Some(first) = self.events.first() else { return };
        let (history, finding) = (History::of(self), self.check().broken);
        let voters = first.state.voters.all().iter().collect();
        let mut pictures = vec![Picture { voters, ..Picture::default() }; self.names.len()];
        for event in &self.events {
            let at = Duration::from_micros(event.at.abs_diff(first.at));
            let mut show = |server: Server, happening, change: &dyn Fn(&mut Picture)| {
                let picture = &mut pictures[server.place()];
                change(picture);
                see(Scene { line: event.line, at, server, happening, picture: picture.clone() });
            };
            if event.starts {
                show(event.server, Happening::Starts, &|it| (it.role, it.leader) = (Role::Follower, None));
            }
            let follow = |picture: &mut Picture| {
                picture.follow(event, &history);
                let left = finding.as_ref().and_then(|finding| finding.cuts(event));
                if let Some(index) = left.filter(|&index| index < picture.last().index) {
                    picture.end_with(history.entry(picture.last(), index).unwrap_or_default(), &history);
                }
            };
            match event.act {
                Act::Answer { request, .. } => {
                    if self.format.has_calls() || request.kind == Kind::Vote {
                        show(request.from, Happening::Sends(request), &|it| it.asks(request, &history));
                    }
                    show(event.server, Happening::Receives(request), &follow);
                    event.reply().into_iter().for_each(|reply| show(event.server, Happening::Sends(reply), &|_| ()));
                }
                Act::Send(message) if message.from != message.to => {
                    show(event.server, Happening::Sends(message), &|it| {
                        event.request().into_iter().for_each(|request| it.asks(request, &history));
                        follow(it);
                    })
                }
                Act::Receive(message) if message.from != message.to => {
                    show(event.server, Happening::Receives(message), &follow)
                }
                _ => show(event.server, Happening::Changes, &follow),
            }
        }
    }
}
