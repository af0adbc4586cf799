//! A compact model of the stage, which plays a step in about a microsecond.
//!
//! The model keeps only what decides elections and commits. `votes.rs` and `entries.rs` follow the core message by
//! message, `steps.rs` follows the stage, and `checks.rs` follows the safety checks. A test plays random runs under every
//! change on both the model and the stage, and compares the two after each step.
//!
//! The model has no latency. On the stage, latency orders the replies of several followers, and so decides details such
//! as which of them already hear of a commit. A run that depends on another order fails its replay.
//!
//! If you change elections or log replication in the core, make the same change in this model.

mod checks;
mod entries;
mod logs;
mod steps;
mod votes;

use alloc::vec::Vec;

use raftarium_core::{Comparison, Mistakes, Persistent};

pub(super) use self::checks::History;
pub(super) use self::logs::{Entry, Index, Log, Logs, Term};
pub(super) use self::steps::Move;

/// Each further server doubles the groups to which a leader can replicate.
pub(super) const SERVERS_MAX: usize = 9;

/// The position of a server on the board.
pub(super) type Id = u8;

/// A set of servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Group(pub(super) u16);

impl Group {
    pub(super) const NONE: Self = Self(0);
    const ALL: Self = Self(u16::MAX);

    pub(super) const fn with(self, server: Id) -> Self {
        Self(self.0 | 1 << server)
    }

    pub(super) const fn has(self, server: Id) -> bool {
        self.0 & 1 << server != 0
    }

    pub(super) const fn size(self) -> usize {
        self.0.count_ones() as usize
    }
}

/// The rules that all servers follow. The other fields already include the effects of `changes`.
#[derive(Clone, Copy)]
pub(super) struct Rules {
    pub(super) changes: Mistakes,
    pub(super) votes_to_win: usize,
    pub(super) copies_to_commit: usize,
    pub(super) comparison: Comparison,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
    Crashed,
}

/// What a server keeps in a restart, under Raft's own rules.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Data {
    pub(super) term: Term,
    pub(super) vote: Option<Id>,
    pub(super) commit: Index,
    pub(super) log: Log,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Server {
    pub(super) role: Role,
    pub(super) memory: Data,
    /// The commit index on the disk, which is saved only together with the term and the vote.
    pub(super) saved_commit: Index,
    /// Whether the current message has changed the term or the vote.
    pub(super) must_save: bool,
    /// The side of the partition. Without a partition, it is 0 for all servers.
    pub(super) side: Id,
    /// The voters that have granted or refused their votes to this candidate.
    pub(super) granted: Group,
    pub(super) refused: Group,
    /// A leader's round of heartbeats.
    pub(super) round: u8,
    pub(super) followers: [Progress; SERVERS_MAX],
}

/// What a leader knows about a follower.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Progress {
    pub(super) matched: Index,
    pub(super) next: Index,
    pub(super) pace: Pace,
    /// The leader's round when `matched` last grew.
    pub(super) acknowledged_in: u8,
    pub(super) has_lost_data: bool,
}

/// How many entries a leader may send to a follower without waiting for a reply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Pace {
    #[default]
    One,
    None,
    All,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Message {
    pub(super) from: Id,
    pub(super) to: Id,
    pub(super) term: Term,
    pub(super) round: u8,
    pub(super) body: Body,
    pub(super) wait: Wait,
}

/// The content of a message. As on the stage, an `Append` has at most one entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Body {
    RequestVote { last: Entry },
    Vote { is_granted: bool },
    Append { previous: Entry, entry: Option<Term>, commit: Index },
    Acknowledged { matched: Index },
    Rejected { previous: Index, hint: Index },
}

/// How long a message waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Wait {
    /// It is lost unless the current step delivers it.
    ThisStep,
    /// Any later step can deliver it.
    AnyStep,
    /// Only a step of its own delivers it.
    Delayed,
}

/// A state of the search.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SearchState {
    pub(super) servers: Vec<Server>,
    pub(super) messages: Vec<Message>,
    pub(super) history: History,
    /// The numbers of elections and of rounds of AppendEntries so far whose requests were left waiting.
    pub(super) late_elections: u8,
    pub(super) late_rounds: u8,
}

impl SearchState {
    /// Becomes a copy of `other`, without allocating.
    pub(super) fn reset_to(&mut self, other: &Self) {
        self.servers.clear();
        self.servers.extend_from_slice(&other.servers);
        self.messages.clear();
        self.messages.extend_from_slice(&other.messages);
        self.history = other.history;
        self.late_elections = other.late_elections;
        self.late_rounds = other.late_rounds;
    }

    /// Returns the place of a waiting message on its link, from 1. Delayed messages come last.
    pub(super) fn place_on_link(&self, position: usize) -> usize {
        let message = &self.messages[position];
        let order = (message.wait == Wait::Delayed, position);

        let mut place = 1;
        for (position, other) in self.messages.iter().enumerate() {
            if other.from == message.from && other.to == message.to {
                place += usize::from((other.wait == Wait::Delayed, position) < order);
            }
        }
        place
    }
}

/// A cluster on which steps are played.
pub(super) struct Model {
    pub(super) rules: Rules,
    pub(super) logs: Logs,
    pub(super) cluster: SearchState,
    /// The number of messages received since the last reset, as a measure of time.
    pub(super) effort: usize,
    /// The servers that take part in the current step. Messages to the others are lost at once.
    audience: Group,
    /// How long the messages of the current step wait.
    wait: Wait,
    /// The messages that are being delivered. The list is kept only for its allocation.
    arriving: Vec<Message>,
}

impl Model {
    pub(super) const fn new(rules: Rules, logs: Logs, cluster: SearchState) -> Self {
        Self { rules, logs, cluster, effort: 0, audience: Group::ALL, wait: Wait::AnyStep, arriving: Vec::new() }
    }

    pub(super) const fn ids(&self) -> core::ops::Range<Id> {
        0..self.cluster.servers.len() as Id
    }

    pub(super) fn server(&self, id: Id) -> &Server {
        &self.cluster.servers[id as usize]
    }

    fn server_mut(&mut self, id: Id) -> &mut Server {
        &mut self.cluster.servers[id as usize]
    }

    /// Returns the highest term that a server is in, has won, or has an entry of. The search lets it campaign only in
    /// higher terms, even if it has forgotten its term.
    pub(super) fn used_term(&self, id: Id) -> Term {
        let memory = &self.server(id).memory;
        memory.term.max(memory.log.last.term).max(self.cluster.history.won[id as usize].last.term)
    }

    pub(super) fn newest_term(&self) -> Term {
        self.ids().map(|id| self.used_term(id)).max().unwrap_or_default()
    }

    /// Whether a restart would take the term, the vote or an entry from a server.
    pub(super) fn can_forget(&self, id: Id) -> bool {
        let memory = self.server(id).memory;
        memory.after_restart(self.rules.changes) != memory
    }

    /// Whether `to` is another running server on the same side of the partition.
    pub(super) fn reaches(&self, from: Id, to: Id) -> bool {
        let receiver = self.server(to);
        from != to && receiver.role != Role::Crashed && receiver.side == self.server(from).side
    }

    fn send(&mut self, from: Id, to: Id, round: u8, body: Body) {
        if self.audience.has(to) && self.server(from).side == self.server(to).side {
            let term = self.server(from).memory.term;
            self.cluster.messages.push(Message { from, to, term, round, body, wait: self.wait });
        }
    }

    fn receive(&mut self, message: &Message) {
        self.effort += 1;
        if !self.reaches(message.from, message.to) || message.is_malformed() {
            return;
        }
        if message.term > self.server(message.to).memory.term {
            self.learn_term(message);
        }

        match message.body {
            Body::RequestVote { last } => self.on_vote_request(message, last),
            Body::Vote { .. } => self.on_vote(message),
            Body::Append { .. } => self.on_append(message),
            Body::Acknowledged { .. } | Body::Rejected { .. } => self.on_append_reply(message),
        }
        self.server_mut(message.to).save();
    }
}

impl Message {
    pub(super) const fn is_about_votes(&self) -> bool {
        matches!(self.body, Body::RequestVote { .. } | Body::Vote { .. })
    }

    /// Whether the core ignores the message because its terms are out of order, which some changes can cause.
    const fn is_malformed(&self) -> bool {
        match self.body {
            Body::RequestVote { last } | Body::Append { previous: last, entry: None, .. } => last.term > self.term,
            Body::Append { previous, entry: Some(term), .. } => previous.term > term || term > self.term,
            Body::Vote { .. } | Body::Acknowledged { .. } | Body::Rejected { .. } => false,
        }
    }
}

impl Server {
    const fn save(&mut self) {
        if self.must_save {
            self.saved_commit = self.memory.commit;
        }
        self.must_save = false;
    }
}

impl Data {
    fn after_restart(mut self, changes: Mistakes) -> Self {
        if changes.forgets(Persistent::Term) {
            (self.term, self.vote) = (0, None);
        }
        if changes.forgets(Persistent::Vote) {
            self.vote = None;
        }
        if changes.forgets(Persistent::Log) {
            (self.log, self.commit) = (Log::default(), 0);
        }
        self
    }
}
