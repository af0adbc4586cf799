//! The safety checks, which run after every event: the properties of Figure 3, their prerequisites and the guarantees
//! to clients.
//!
//! Each checker looks at the actual state of the servers, and only at the part that the event can have changed. It
//! reports a violation even if the cause lies outside Raft, such as a disk that loses durable writes.

mod applied;
mod breach;
mod changes;
mod clients;
mod committed;
mod compaction;
mod durable;
mod handover;
mod leaders;
pub mod linear;
mod logs;
mod lost;
mod monotonic;
mod removals;
mod states;
mod terms;
#[cfg(test)]
mod tests;
mod transfers;
mod votes;

use alloc::string::ToString;
use alloc::vec;
use alloc::vec::Vec;
use core::num::NonZeroU32;

use raftarium_core::sorted::SortedSet;
use raftarium_core::{Entry, EntryId, LogIndex, Message, Node, NodeId, Payload, ReportError, Resolution, Term};

use crate::checks::linear::Origin;
use crate::model::footprint::TEXT;
use crate::model::key::KeyOutcome;
use crate::model::kv::{Effect, Kv, PAIR_BYTES};
use crate::model::op::Op;
use crate::model::request::RequestId;
use crate::model::rule::{Check, Rule};

use applied::Applied;
use breach::Misstep;
pub(crate) use breach::{Breach, Conflict};
use changes::Changes;
use clients::Clients;
use committed::Committed;
use compaction::Compaction;
pub(crate) use durable::DiskLook;
use durable::Durable;
use handover::Handovers;
use leaders::Leaders;
use logs::Logs;
use lost::Lost;
use monotonic::Monotonic;
use removals::Removals;
use states::States;
use transfers::Transfers;
use votes::Votes;

/// A violation as a checker reports it, without time and record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Finding {
    pub(crate) rule: Rule,
    pub(crate) servers: Vec<NodeId>,
    pub(crate) breach: Breach,
}

/// Whether two entries have the same content. Recordings can replace commands with zeros, and those fit any command of the
/// same length.
fn is_same(one: &Payload, other: &Payload) -> bool {
    let hidden = |command: &[u8]| command.iter().all(|&byte| byte == 0);
    match (one, other) {
        (Payload::Command(one), Payload::Command(other)) if one.len() == other.len() => {
            one == other || hidden(one) || hidden(other)
        }
        _ => one == other,
    }
}

/// All checkers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Checks {
    count: u64,
    leaders: Leaders,
    logs: Logs,
    committed: Committed,
    applied: Applied,
    durable: Durable,
    monotonic: Monotonic,
    lost: Lost,
    votes: Votes,
    transfers: Transfers,
    changes: Changes,
    handovers: Handovers,
    removals: Removals,
    compaction: Compaction,
    states: States,
    clients: Clients,
    findings: Vec<Finding>,
    /// The findings reported so far. Each combination of rule and servers is reported once.
    told: SortedSet<(Rule, Vec<NodeId>)>,
}

impl Checks {
    pub(crate) fn new(servers: u32, sessions_max: NonZeroU32) -> Self {
        Self {
            count: 0,
            leaders: Leaders::default(),
            logs: Logs::new(servers),
            committed: Committed::default(),
            applied: Applied::default(),
            durable: Durable::default(),
            monotonic: Monotonic::default(),
            lost: Lost::default(),
            votes: Votes::default(),
            transfers: Transfers::default(),
            changes: Changes::default(),
            handovers: Handovers::default(),
            removals: Removals::default(),
            compaction: Compaction::default(),
            states: States::new(Kv::new(sessions_max)),
            clients: Clients::default(),
            findings: Vec::new(),
            told: SortedSet::new(),
        }
    }

    /// Begins after the entry `start`, because nothing before it is in a recording.
    pub(crate) fn begin_after(&mut self, start: EntryId) {
        self.logs.begin_after(start.index);
        (self.committed, self.applied) = (Committed::after(start), Applied::after(start.index));
    }

    /// Registers the operations in the initial logs. Those in `done` were committed before the simulation began, those
    /// in `open` were not.
    pub(crate) fn begins_with<'a>(&mut self, done: impl Iterator<Item = &'a Op>, open: impl Iterator<Item = &'a Op>) {
        self.clients.begins_with(done, open);
    }

    /// Estimates the size of a copy in bytes, without the parts that it shares with the original.
    pub(crate) fn copy_bytes(&self) -> usize {
        self.logs.copy_bytes()
            + self.committed.copy_bytes()
            + self.applied.copy_bytes()
            + self.states.copy_bytes()
            + self.votes.copy_bytes()
            + self.clients.copy_bytes()
            + self.told.len() * 4 * TEXT
    }

    /// Estimates the size of the maps of all keys in bytes. A copy shares them, until the original changes these keys.
    pub(crate) const fn key_bytes(&self) -> usize {
        self.reference().pairs().len() * PAIR_BYTES + self.clients.history.key_bytes()
    }

    /// Returns the state machine that has applied the [first entry](Self::applied_from) at each index.
    pub(crate) const fn reference(&self) -> &Kv {
        self.states.reference()
    }

    /// Adds a server.
    pub(crate) fn add_server(&mut self) {
        self.logs.add_server();
    }

    /// Checks `entries` just before `server` applies them.
    pub(crate) fn applied(&mut self, server: NodeId, entries: &[Entry]) {
        for entry in entries {
            self.findings.extend(self.applied.check(server, entry));
            self.states.replay(entry);
        }
    }

    /// Checks the state machine `kv` of `server`, which has applied all entries up to `index`.
    pub(crate) fn state(&mut self, server: NodeId, index: LogIndex, kv: &Kv) {
        self.findings.extend(self.states.check(server, index, kv));
    }

    /// Checks a snapshot that `server` took or received.
    pub(crate) fn snapshot(&mut self, server: NodeId, last: EntryId, data: &[u8]) {
        self.findings.extend(self.states.check_snapshot(server, last, data, &self.applied));
    }

    /// Checks a message as it leaves its sender.
    pub(crate) fn sent(&mut self, message: &Message) {
        self.monotonic.sent(message);
        self.handovers.sent(message);
        self.findings.extend(self.votes.check(message));
        self.findings.extend(self.transfers.sent(message));
    }

    /// Records the arrival of a message at a running server.
    pub(crate) fn arrived(&mut self, message: &Message) {
        self.transfers.arrived(message);
        self.removals.arrived(message);
        self.compaction.arrived(message);
    }

    /// Checks the request of `node` for a snapshot.
    pub(crate) fn wants_snapshot(&mut self, node: &Node) {
        self.findings.extend(self.compaction.wanted(node));
    }

    /// Records the outcome of proposals.
    pub(crate) const fn resolved(&mut self, resolution: &Resolution) {
        self.removals.resolved(resolution);
    }

    /// Checks a new membership that `leader` has accepted. `nodes` are all running nodes.
    pub(crate) fn accepted_change<'n>(&mut self, leader: &Node, nodes: impl Iterator<Item = &'n Node> + Clone) {
        self.findings.extend(changes::keeps_majority(leader, nodes));
    }

    /// Checks the effect of an entry that `server` has applied.
    pub(crate) fn took_effect(&mut self, server: NodeId, entry: EntryId, effect: &Effect) {
        self.findings.extend(self.clients.took_effect(server, entry, effect));
    }

    /// Checks that no later term has a leader while `leader` holds a lease in `term`.
    pub(crate) fn has_lease(&mut self, leader: NodeId, term: Term) {
        self.findings.extend(self.leaders.check_lease(leader, term));
    }

    /// Reports that `server` refused a correct report from its host.
    pub(crate) fn report_refused(&mut self, server: NodeId, error: &ReportError) {
        let breach = Breach::Server(server, Misstep::RefusedReport { error: error.to_string() });
        self.findings.push(Finding { rule: Rule::ReportsAreAccepted, servers: vec![server], breach });
    }

    /// Records the claim of `leader` that `peer` has lost acknowledged entries.
    pub(crate) fn claimed_lost(&mut self, leader: NodeId, peer: NodeId, acknowledged: LogIndex) {
        self.lost.claimed(leader, peer, acknowledged);
    }

    /// Records a client's request.
    pub(crate) fn asked(&mut self, id: RequestId, op: &Op) {
        self.clients.asked(id, op);
    }

    /// Checks the outcome of a request. If it is an answer, `server` sent it and `origin` is its source.
    pub(crate) fn answered(
        &mut self,
        id: RequestId,
        server: Option<NodeId>,
        outcome: &KeyOutcome,
        origin: Option<Origin>,
    ) {
        self.findings.extend(self.clients.answered(id, server, outcome, origin));
    }

    /// Returns the history of the clients' requests.
    pub(crate) const fn client_history(&self) -> &linear::ClientHistory {
        &self.clients.history
    }

    /// Whether a server has committed the entry.
    pub(crate) fn is_committed(&self, id: EntryId) -> bool {
        self.committed.is(id)
    }

    /// Returns an entry that was in any log, and the term of the entry before it.
    pub(crate) fn entry(&self, id: EntryId) -> Option<(Entry, Term)> {
        self.logs.entry(id)
    }

    /// Returns the entries that were applied first at each index, from `index` on.
    pub(crate) fn applied_from(&self, index: LogIndex) -> impl Iterator<Item = &Entry> {
        self.applied.iter_from(index)
    }

    /// Returns an index up to which the [applied entries](Self::applied_from) of two copies are known to be equal.
    pub(crate) fn common_applied(&self, other: &Self) -> LogIndex {
        self.applied.common_end(&other.applied)
    }

    /// Returns the last entry that any server has committed.
    pub(crate) fn last_committed(&self) -> EntryId {
        self.committed.last()
    }

    /// Returns the entries that any server has committed, in their order.
    pub(crate) fn committed(&self) -> impl Iterator<Item = EntryId> {
        self.committed.all()
    }

    /// Returns the committed entries, each with the term in which it was committed.
    pub(crate) fn commits(&self) -> impl Iterator<Item = (EntryId, Term)> {
        self.committed.with_terms()
    }

    /// Returns the first leader of each term.
    pub(crate) fn leaders(&self) -> impl Iterator<Item = (Term, NodeId)> {
        self.leaders.all()
    }

    /// Runs the checks after an event. `server` is the only server that the event can have changed. `nodes` are all
    /// running nodes.
    pub(crate) fn after_event<'n, 'd>(
        &mut self,
        server: Option<&Node>,
        nodes: impl Iterator<Item = &'n Node> + Clone,
        disks: impl Iterator<Item = DiskLook<'d>> + Clone,
    ) {
        self.count += 1;
        self.handovers.check(nodes.clone(), &mut self.findings);
        if let Some(node) = server {
            self.findings.extend(self.leaders.check(node));
            self.monotonic.check(node, &mut self.findings);
            let fresh = self.logs.check(node, &mut self.findings);
            self.findings.extend(self.removals.check(node, nodes.clone()));
            self.committed.check(node, nodes, &mut self.findings);
            let committed = self.committed.last().index;
            self.durable.committed(committed, node);
            self.changes.committed(committed);
            self.findings.extend(self.changes.check(node, fresh, committed));
        }
        self.removals.pass();
        self.lost.check(disks.clone(), &mut self.findings);
        let (id, proposed) = (server.map(Node::id), self.changes.proposed());
        self.findings.extend(self.durable.check(id, &self.committed, proposed, disks));
    }

    /// Records the entries that `server` has committed, just before it stops in the middle of an event. Others may
    /// already know that these entries are committed.
    pub(crate) fn stopping(&mut self, server: &Node) {
        self.findings.extend(self.removals.check(server, core::iter::once(server)));
        self.logs.check(server, &mut self.findings);
        self.committed.check(server, core::iter::once(server), &mut self.findings);
        self.durable.committed(self.committed.last().index, server);
    }

    /// Forgets the volatile state of `server`, which has crashed.
    pub(crate) fn crashed(&mut self, server: NodeId) {
        self.removals.crashed(server);
        self.logs.crashed(server);
        self.committed.crashed(server);
    }

    /// Forgets the terms and acknowledgements of `server` after its disk was wiped.
    pub(crate) fn wiped(&mut self, server: NodeId) {
        self.monotonic.wiped(server);
    }

    /// Returns the findings since the last call, without repeats for the same rule and servers.
    pub(crate) fn take_findings(&mut self) -> Vec<Finding> {
        let mut findings = core::mem::take(&mut self.findings);
        findings.retain(|finding| self.told.insert((finding.rule, finding.servers.clone())));
        findings
    }

    /// Returns each rule with the number of events after which it was checked. This number is the same for all rules.
    pub(crate) fn counts(&self) -> Vec<Check> {
        let undecided = |rule| if rule == Rule::Linearizability { self.clients.undecided() } else { 0 };
        Rule::ALL.into_iter().map(|rule| Check { rule, count: self.count, undecided: undecided(rule) }).collect()
    }
}
