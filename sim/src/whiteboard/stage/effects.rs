//! The effects of a step, as facts. `words.rs` turns them into sentences.
//!
//! The states before and after a step show only what has changed. Each reason comes from the rule of the core that has
//! decided, and the stage collects these decisions while it plays.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, LogIndex, Message, NodeId, Term};

use super::arrows::Arrow;
use crate::checks::Breach;
use crate::explanations::figure::Ruling;
use crate::model::reason::Reason;
use crate::model::rule::Rule;
use crate::whiteboard::answer::{Cell, Role, State};
use crate::whiteboard::board::id_of;
use crate::whiteboard::step::{Deed, Handling};

/// The result of a step.
#[derive(Default)]
pub(crate) struct Report {
    pub(crate) effects: Vec<Effect>,
    pub(crate) arrows: Vec<Arrow>,
    /// An effect that is told after the changes of the servers.
    pub(super) remark: Option<Effect>,
    /// Whether the effects already cover all changes of the servers.
    pub(super) is_complete: bool,
}

impl From<Effect> for Report {
    fn from(effect: Effect) -> Self {
        Self { effects: Vec::from([effect]), ..Self::default() }
    }
}

/// Something that a step has caused.
pub(crate) enum Effect {
    /// A server has carried out a small step. It now has this term, and its snapshot ends with this entry.
    Did { server: NodeId, what: Deed, term: Term, snapshot: EntryId },
    /// A leader has restarted, so that it can win another election.
    GaveUp { server: NodeId, term: Term },
    /// A server that needs only its own vote has also won the terms on its way, from `first` on.
    WonSkippedTerms { server: NodeId, first: Term },
    /// The network has delivered, lost, copied or delayed messages.
    Handled { how: Handling, messages: Vec<Message> },
    /// The receiver of a single message has applied a rule.
    Ruled(Ruling),
    /// The receiver of a single message has crashed.
    NotReceived { server: NodeId },
    /// A leader holds a new entry back until these followers have replied.
    AwaitsReplies { leader: NodeId, followers: Vec<NodeId> },
    /// A replication has changed no log.
    NothingToSend,
    /// A follower lacks entries that it had acknowledged.
    LostAcknowledged { leader: NodeId, follower: NodeId },
    /// A leader has sent its snapshot instead of entries.
    SentSnapshot { leader: NodeId, follower: NodeId, last: EntryId },
    /// One or more servers have changed in the same way.
    Changed { servers: Vec<NodeId>, change: Change },
    /// The leader of `term` doesn't commit an entry of an earlier term, although enough servers store it.
    NotCommitted { leader: NodeId, term: Term, entry: EntryId, changed_quorum: Option<usize> },
    /// A leader's last entry is on too few members.
    TooFewCopies { leader: NodeId, index: LogIndex, copies: usize, needed: usize },
    /// The network is split, and has lost this number of waiting messages.
    Partitioned { groups: Vec<Vec<NodeId>>, lost: usize },
    /// All servers are connected.
    Healed { was_partitioned: bool },
    /// The partition has kept messages from these servers.
    Unreached { sender: NodeId, servers: Vec<NodeId> },
    /// A client has asked a server for a value.
    Read { server: NodeId, reading: Reading },
    /// A leader counts these voters from now on, and needs this number of copies.
    Members { leader: NodeId, voters: Vec<NodeId>, copies: usize },
    /// A server holds its messages back, because its disk is stalled.
    WaitsForDisk { server: NodeId },
    /// A server has crashed, and this was only in its memory.
    LostUnsaved { server: NodeId, term: Option<Term>, vote: Option<NodeId>, entries: Vec<EntryId> },
    /// The last copies of these entries are gone.
    Gone { entries: Vec<EntryId>, was_committed: bool, disks: Disks },
    /// A safety check has failed.
    Broken(Rule, Arc<Breach>),
}

/// The answer to a read, or the reason why there is none.
pub(crate) enum Reading {
    /// The state after the entry `at`. `missed` is a later entry that was committed before the read began.
    Answered { at: LogIndex, key: Option<String>, value: Value, missed: Option<LogIndex> },
    /// The server knows no leader.
    NoLeader,
    /// The leader has crashed, or is behind the partition.
    Unreachable { leader: NodeId },
    /// The leader has stepped down.
    Deposed { leader: NodeId },
    /// Too few servers have replied to the leader's heartbeats.
    Unconfirmed { leader: NodeId, confirmed: usize, needed: usize },
    /// The leader has committed no entry of its own term.
    TermNotCommitted { leader: NodeId },
    /// The server waits for its disk.
    Unsaved,
    /// The server has not applied the entries up to the leader's commit index.
    Behind { commit: LogIndex },
}

/// What a read finds for its key.
pub(crate) enum Value {
    Is(String),
    Unset,
    /// It may depend on this command, which the whiteboard can't carry out.
    Behind(String),
}

/// A change that several servers can share.
#[derive(PartialEq, Eq)]
pub(crate) enum Change {
    /// A vote, a victory, a refusal, a deletion or a commit.
    Decided(Event, Reason),
    /// A higher term. `led` is the term in which the server was the leader until then.
    Term { term: Term, led: Option<Term> },
    /// A leader has stepped down, because its own removal is committed.
    Left,
    /// New entries of a leader.
    Created(Vec<EntryId>),
    /// New entries of a follower.
    Appended(Vec<EntryId>),
}

/// Only with intact disks and Raft's own rules does the loss of an entry prove that it was never committed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Disks {
    Intact,
    OneWasLost,
    UnderChangedRules,
}

/// A decision of the core, with its outcome.
#[derive(Clone)]
pub(crate) struct Decided {
    pub(crate) server: NodeId,
    pub(crate) event: Event,
    pub(crate) reason: Reason,
}

impl Decided {
    /// Whether this is a vote, a victory, or the refusal of a deposed leader. Other refusals of entries are not told,
    /// because they only help the leader to find the place where two logs agree.
    const fn is_about_leadership(&self) -> bool {
        matches!(self.event, Event::VoteGranted { .. } | Event::VoteRefused { .. } | Event::BecameLeader { .. })
            || matches!(self.reason, Reason::StaleTerm { .. })
    }

    const fn is_deletion(&self) -> bool {
        matches!(self.event, Event::Truncated { .. } | Event::SnapshotInstalled { .. })
    }

    /// Returns the last index of the snapshot that the server has installed.
    const fn snapshot(&self) -> Option<LogIndex> {
        if let Event::SnapshotInstalled { last, .. } = self.event { Some(last.index) } else { None }
    }

    const fn is_commit_of_leader(&self) -> bool {
        matches!(self.reason, Reason::Copies { .. })
    }
}

/// A list of changes, in which the servers with the same change share one effect.
#[derive(Default)]
struct Changes(Vec<Effect>);

impl Changes {
    fn add(&mut self, server: NodeId, new: Change) {
        for effect in &mut self.0 {
            if let Effect::Changed { servers, change } = effect
                && *change == new
            {
                if let Err(place) = servers.binary_search(&server) {
                    servers.insert(place, server);
                }
                return;
            }
        }
        self.0.push(Effect::Changed { servers: Vec::from([server]), change: new });
    }

    fn add_decision(&mut self, decided: &Decided) {
        self.add(decided.server, Change::Decided(decided.event.clone(), decided.reason.clone()));
    }
}

/// Returns the changes of a step, with causes before their consequences: elections, terms, logs and commits.
pub(super) fn changes(before: &[State], after: &[State], decisions: &[Decided]) -> Vec<Effect> {
    let servers = (0..).map(id_of).zip(before.iter().zip(after));
    let mut changes = Changes::default();

    for decided in decisions.iter().filter(|decided| decided.is_about_leadership()) {
        changes.add_decision(decided);
    }
    for (server, (old, new)) in servers.clone() {
        if new.term > old.term && new.role == Role::Follower {
            let led = (old.role == Role::Leader).then_some(old.term);
            // The sentence about a vote already names its term.
            if led.is_some() || new.vote.is_none() {
                changes.add(server, Change::Term { term: new.term, led });
            }
        }
    }

    for decided in decisions.iter().filter(|decided| decided.is_deletion()) {
        changes.add_decision(decided);
    }
    for (server, (old, new)) in servers.clone() {
        // The entries in a snapshot have their own sentence.
        let installed = decisions.iter().filter(|decided| decided.server == server).filter_map(Decided::snapshot).max();
        let is_added = |cell: &&Cell| Some(cell.index) > installed && !has(old, cell);
        let added = Vec::from_iter(new.log.iter().filter(is_added).map(id));
        if !added.is_empty() {
            changes
                .add(server, if new.role == Role::Leader { Change::Created(added) } else { Change::Appended(added) });
        }
    }

    // A leader can commit several times in one step. Its last commit includes the earlier ones.
    for (server, (old, new)) in servers {
        if let Some(last) = decisions.iter().rfind(|decided| decided.server == server && decided.is_commit_of_leader())
        {
            changes.add_decision(last);
        }
        if old.role == Role::Leader && new.role == Role::Follower && old.term == new.term && new.is_outside {
            changes.add(server, Change::Left);
        }
    }
    changes.0
}

/// Returns the entries whose last copy is gone.
pub(super) fn losses(before: &[State], after: &[State], disks: Disks) -> Vec<Effect> {
    let mut tails: Vec<&[Cell]> = Vec::new();
    for old in before {
        let surviving = old.log.iter().take_while(|cell| after.iter().any(|new| has(new, cell))).count();
        let lost = &old.log[surviving..];

        // If S1 has lost entry 2, and S2 entries 2 and 3, the longer tail says it all.
        if !lost.is_empty() && !tails.iter().any(|tail| begins_with(tail, lost)) {
            tails.retain(|tail| !begins_with(lost, tail));
            tails.push(lost);
        }
    }

    let mut effects = Vec::new();
    for lost in tails {
        effects.push(Effect::Gone {
            entries: lost.iter().map(id).collect(),
            was_committed: lost[0].is_committed,
            disks,
        });
    }
    effects
}

fn begins_with(cells: &[Cell], start: &[Cell]) -> bool {
    cells.iter().take(start.len()).map(id).eq(start.iter().map(id))
}

fn has(state: &State, cell: &Cell) -> bool {
    state.log.get(cell.index.0 as usize - 1).is_some_and(|own| own.term == cell.term)
}

fn id(cell: &Cell) -> EntryId {
    EntryId::new(cell.index, cell.term)
}
