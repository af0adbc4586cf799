//! A server: the loop that connects the node, the disk, the state machine and the network. It never waits for any of them.

pub(crate) mod applier;
pub(crate) mod asks;
mod events;
pub(crate) mod flight;
mod gather;
mod members;
mod report;
pub(crate) mod request;
mod stop;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, SessionId};
use raftarium_core::{
    DurableState, EntryId, Instant, LogIndex, Membership, Message, Node, NodeId, Outcome, Output, PersistId,
    ProposeError, Resolution, Settings, Term,
};

use crate::call::Answer;
use crate::clock::{Clock, LeaderClock};
use crate::error::{Error, Result};
use crate::machine::StateMachine;
use crate::net::links::{Links, Parcel};
use crate::server::applier::{Facts, Job, Waiter};
use crate::server::asks::{Asks, Command, Read, Then};
use crate::server::flight::{Flight, RecordedNode};
use crate::server::gather::Gather;
use crate::server::request::{Reply, Request};
use crate::server::stop::Stop;
use crate::state::{Applied, Frozen};
use crate::status::Status;
use crate::storage::disk::{self, Report, Task};
use crate::storage::later::Later;
use crate::storage::{Storage, Update};
use crate::sys::Locked;
use crate::sys::Thread;
use crate::sys::channel::{self, Receiver, RecvTimeoutError, Sender};

pub(crate) enum Input<M: StateMachine> {
    Peer(Message),
    /// A request of another server.
    Request(NodeId, u64, Request),
    /// The reply to a request of this server.
    Reply(u64, Reply<M::Answer>),
    Disk(Report<M>),
    /// The state machine has applied all entries up to this one.
    Applied(LogIndex),
    /// The state machine for a snapshot, after this entry.
    Frozen(LogIndex, Result<Frozen<M>, postcard::Error>),
    /// A request of this program. `None` asks the leader.
    Ask(Request, Option<NodeId>, Instant, Then<M>),
    Command(Command<M>),
    /// A command that was not applied, because this session has expired.
    Repeat(SessionId, Command<M>),
    /// The session of this program is open, or could not be opened.
    Session(Option<Applied<M::Answer>>),
    /// An entry has brought a new time.
    Ticked,
    Read(Read<M>),
    /// Pass this on to the state machine.
    Job(Job<M>),
    Status(Answer<Status>),
    /// List the members with their keys.
    Servers(Answer<String>),
    Configure(Box<dyn FnOnce(&mut Settings) + Send>, Answer<()>),
    Stop,
}

/// The sender of a request.
#[derive(Clone, Copy)]
enum Origin {
    Here(u64),
    There(NodeId, u64),
}

/// The length of the input queue. If it is full, the senders wait.
const INPUTS_MAX: usize = 1_024;
/// The time that the loop waits for inputs if the node has no deadline.
const IDLE: Duration = Duration::from_secs(1);

pub(crate) struct Server<M: StateMachine> {
    node: RecordedNode,
    disk: Sender<Task<M>>,
    applier: Sender<Job<M>>,
    /// The threads of the state machine and of the disk.
    threads: [Thread<()>; 2],
    /// Whether a snapshot is under way.
    compacting: bool,
    later: Later,
    links: Arc<Links>,
    facts: Arc<Facts>,
    inputs: Receiver<Input<M>>,
    own_inputs: Sender<Input<M>>,
    clock: Clock,
    leader_clock: LeaderClock,
    /// The messages that wait until a write is durable.
    held: BTreeMap<PersistId, Vec<Message>>,
    /// The requests that wait until their log entry is applied.
    proposed: BTreeMap<(LogIndex, Term), Origin>,
    asks: Asks<M>,
    gather: Gather,
    /// The longest time that a call waits.
    patience: Duration,
    is_removed: bool,
    stop: Option<Stop>,
}

/// The parts from which a server starts.
pub(crate) struct Parts<M: StateMachine> {
    pub(crate) node: Node,
    pub(crate) state: crate::state::State<M>,
    pub(crate) storage: Storage,
    pub(crate) later: Later,
    pub(crate) links: Arc<Links>,
    pub(crate) clock: Clock,
    pub(crate) patience: Duration,
    pub(crate) facts: Arc<Facts>,
    pub(crate) flight: Option<Flight>,
}

impl<M: StateMachine> Server<M> {
    /// Starts the threads of a server. Returns the server, and the sender for its inputs.
    pub(crate) fn start(parts: Parts<M>) -> Result<(Self, Sender<Input<M>>)> {
        let Parts { mut node, state, storage, later, links, clock, patience, facts, flight } = parts;
        let (sender, inputs) = channel::bounded(INPUTS_MAX);
        let (applied, boot) = (node.applied_index(), node.boot());
        let (applier, states) =
            applier::start(state, applied, Arc::clone(&facts), sender.clone(), Arc::clone(&links), later.clone())?;
        let (disk, writes) = disk::start(storage, later.clone(), sender.clone())?;
        node.observe();
        let server = Self {
            node: RecordedNode::new(node, flight, clock.now())?,
            disk,
            applier,
            threads: [states, writes],
            compacting: false,
            later,
            links,
            facts,
            inputs,
            own_inputs: sender.clone(),
            clock,
            leader_clock: LeaderClock::default(),
            held: BTreeMap::new(),
            proposed: BTreeMap::new(),
            asks: Asks::new(boot),
            gather: Gather::default(),
            patience,
            is_removed: false,
            stop: None,
        };
        server.meet_members();
        Ok((server, sender))
    }

    /// Runs the server until it stops.
    pub(crate) fn run(&mut self) -> Result<()> {
        loop {
            if self.threads[0].has_ended() {
                return Err("the state machine has panicked".into());
            }
            self.notice_removal();
            self.look_at_asks();
            self.carry_out()?;
            if self.has_stopped() {
                return Ok(());
            }
            self.node.flush(self.clock.now());
            match self.inputs.recv_timeout(self.wait()) {
                Ok(input) => self.take(input)?,
                Err(RecvTimeoutError::Timeout) => {}
                Err(error @ RecvTimeoutError::Disconnected) => return Err(error.into()),
            }
            // Take all waiting inputs before `wake`. The followers' answers may be among them, and a leader that checks
            // for answers too early steps down. Inputs that are taken together also share messages and syncs.
            for _ in 0..INPUTS_MAX {
                let Ok(input) = self.inputs.try_recv() else { break };
                self.take(input)?;
            }
            self.propose_gathered();
            self.node.wake(self.clock.now());
        }
    }

    /// Returns the time until something must happen without an input.
    fn wait(&self) -> Duration {
        let (deadline, gathered) = (self.node.deadline(), self.gather.until());
        let deadlines = [deadline.map(|deadline| deadline.at), gathered, self.next_look(), self.next_stop()];
        let first = deadlines.into_iter().flatten().min();
        first.map_or(IDLE, |at| at.since(self.clock.now()))
    }

    fn notice_removal(&mut self) {
        if let Some(entry) = self.node.removed_at().filter(|_| !self.is_removed) {
            let id = self.node.id();
            tracing::warn!("{id}: entry {entry} removed this server from the cluster. Stop it, and delete its files");
        }
        self.is_removed = self.node.removed_at().is_some();
    }

    /// Handles all outputs of the node.
    fn carry_out(&mut self) -> Result<()> {
        let mut has_new_members = false;
        while let Some(output) = self.node.poll() {
            match output {
                Output::Send { message, after: None } => self.links.send(message),
                Output::Send { message, after: Some(write) } => self.held.entry(write).or_default().push(message),
                Output::Persist { id, write } => {
                    let task = match write.snapshot {
                        None => {
                            Task::Write(id, Update { hard_state: write.hard_state, entries: write.entries.to_vec() })
                        }
                        Some(snapshot) => {
                            let (last, membership) = (snapshot.last, snapshot.membership.clone());
                            Task::Install(id, self.log_after(last, membership))
                        }
                    };
                    self.gather.write_begins(id, self.clock.now());
                    self.send_to_disk(task)?;
                }
                Output::Apply { entries, .. } => {
                    let entries = entries.to_vec();
                    let mut waiters = vec![];
                    for EntryId { index, term } in entries.iter().map(|entry| entry.id) {
                        let waiter = self.proposed.remove(&(index, term)).and_then(|from| match from {
                            Origin::Here(id) => self.asks.take(id).map(|ask| Waiter::Here(Box::new(ask))),
                            Origin::There(server, id) => Some(Waiter::There(server, id)),
                        });
                        waiters.extend(waiter.map(|waiter| (index, waiter)));
                    }
                    self.apply(Job::Apply(entries, waiters));
                }
                // The node repeats its request if a large snapshot takes long.
                Output::TakeSnapshot(_) if self.compacting => {}
                Output::TakeSnapshot(_) => {
                    self.compacting = true;
                    let inputs = self.own_inputs.clone();
                    self.apply(Job::Freeze(Box::new(move |last, state| {
                        // An error means that the server has ended.
                        let _ = inputs.send(Input::Frozen(last, state));
                    })));
                }
                Output::ReadSnapshot(request) => self.send_to_disk(Task::Read(request))?,
                Output::KeepChunk(chunk) => self.send_to_disk(Task::Keep(chunk))?,
                Output::Read { id, result } => {
                    let is_confirmed = result.is_ok();
                    self.may_read(id, is_confirmed);
                }
                // `Apply` answers the callers of committed proposals.
                Output::Proposals(Resolution { outcome: Outcome::Committed, .. }) => {}
                Output::Proposals(Resolution { term, first, last, .. }) => {
                    for index in first.0..=last.0 {
                        if let Some(from) = self.proposed.remove(&(LogIndex(index), term)) {
                            self.reply(from, Reply::Again("another leader has replaced the entry".into()));
                        }
                    }
                }
                Output::Event(event) => has_new_members |= events::log(self.node.id(), &event),
                // This server forwards requests itself, so that the leader can add its time.
                Output::Forwarded { .. } => {}
            }
        }
        if has_new_members {
            self.meet_members();
            let servers = self.servers().to_string();
            self.send_to_disk(Task::Servers(servers))?;
        }
        Ok(())
    }

    fn send_to_disk(&self, task: Task<M>) -> Result<()> {
        // The thread ends only with a report, which is among the inputs. The loop ends when it takes the report.
        let _ = self.disk.send(task);
        Ok(())
    }

    fn apply(&self, job: Job<M>) {
        // An error means that the state machine has panicked, which ends the loop at its next look.
        let _ = self.applier.send(job);
    }

    /// Returns the state for a new log that starts after `base`.
    fn log_after(&self, base: EntryId, membership: Membership) -> DurableState {
        let entries = self.node.log().between(base.index, self.node.log().last().index).to_vec();
        DurableState { hard_state: self.node.hard_state(), base, membership, entries, applied: base.index }
    }

    /// Handles an input. The node gets the current time. With an earlier time, a follower would promise too little time
    /// to a leader that trusts its lease.
    fn take(&mut self, input: Input<M>) -> Result<()> {
        let now = self.clock.now();
        match input {
            Input::Peer(message) => {
                if let Err(rejection) = self.node.receive(now, message) {
                    tracing::warn!("{}: a message was rejected: {rejection}", self.node.id());
                }
            }
            Input::Request(server, id, request) => {
                let from = Origin::There(server, id);
                if let Some(reply) = self.serve(now, request, from) {
                    self.reply(from, reply);
                }
            }
            Input::Reply(id, reply) => self.replied(id, reply),
            Input::Disk(report) => self.took_disk(now, report)?,
            Input::Applied(index) => self.node.applied(now, index)?,
            Input::Frozen(last, state) => self.compact(last, state?)?,
            Input::Ask(request, server, until, then) => self.ask(request, server, until, then),
            Input::Command(command) => self.command(command),
            Input::Repeat(session, command) => self.repeat(session, command),
            Input::Session(opened) => self.opened_own(opened),
            Input::Ticked => self.ticked(),
            Input::Read(read) => self.read(read),
            Input::Job(job) => self.apply(job),
            Input::Status(answer) => _ = answer.send(Ok(self.status())),
            Input::Servers(answer) => _ = answer.send(Ok(self.servers().to_string())),
            Input::Configure(change, answer) => _ = answer.send(self.configure(now, change)),
            Input::Stop => self.begin_stop(),
        }
        Ok(())
    }

    fn took_disk(&mut self, now: Instant, report: Report<M>) -> Result<()> {
        match report {
            Report::Written(id) => self.written(now, id)?,
            Report::Installed(id, state) => {
                self.compacting = false;
                self.apply(Job::Replace(self.node.log().snapshot().index, state));
                self.written(now, id)?;
                // The entries that the snapshot covers will not be applied here. Their sessions know the answers.
                let later = self.proposed.split_off(&(self.node.applied_index().next(), Term(0)));
                for from in std::mem::replace(&mut self.proposed, later).into_values() {
                    self.reply(from, Reply::Again("a snapshot covers the entry".into()));
                }
            }
            Report::Compacted(index) => {
                self.compacting = false;
                // In the meantime, a leader's snapshot may have replaced the log up to a later entry.
                if index > self.node.log().snapshot().index {
                    self.node.compact(now, index)?;
                }
            }
            Report::Chunk(request, data, total) => {
                // The node refuses the chunk if the follower no longer needs it.
                let _ = self.node.snapshot_chunk(now, request, data.into(), total);
            }
            Report::Failed(why) => return Err(why.into()),
        }
        Ok(())
    }

    /// Starts a new log after `last`, for which `state` is the snapshot.
    fn compact(&mut self, last: LogIndex, state: Frozen<M>) -> Result<()> {
        // In the meantime, a leader's snapshot may have replaced the log up to a later entry.
        let is_new = last > self.node.log().snapshot().index;
        let term = self.node.log().term_at(last).filter(|_| is_new);
        let membership = self.node.membership_at(last).cloned();
        let Some((term, membership)) = term.zip(membership) else {
            self.compacting = false;
            return Ok(());
        };
        let start = self.log_after(EntryId::new(last, term), membership);
        self.send_to_disk(Task::Compact(start, state))
    }

    /// Reports that a write is durable, with all writes before it. Sends the messages that waited for them.
    fn written(&mut self, now: Instant, id: PersistId) -> Result<()> {
        self.node.persisted(now, id)?;
        self.gather.write_ends(id, now);
        while let Some(first) = self.held.first_entry().filter(|first| *first.key() <= id) {
            first.remove().into_iter().for_each(|message| self.links.send(message));
        }
        Ok(())
    }

    /// Handles a request. Returns the reply, or `None` if it comes later.
    fn serve(&mut self, now: Instant, request: Request, from: Origin) -> Option<Reply<M::Answer>> {
        match request {
            Request::Propose(bytes) if self.node.is_leader() => {
                self.gather.add(bytes, from, now);
                None
            }
            Request::Propose(_) => Some(Reply::Again("this server does not lead".into())),
            Request::ChangeMembers { old, new } => Some(self.change_members(now, old, new)),
            Request::Hash => Some(Reply::Hash(*self.facts.marked.locked())),
        }
    }

    fn propose(&mut self, now: Instant, envelope: Bytes, from: Origin) -> Option<Reply<M::Answer>> {
        let envelope = match Envelope::decode(envelope) {
            Ok(envelope) => envelope,
            Err(error) => return Some(Reply::Refused(error.to_string())),
        };
        // The leader sets the time, not the client.
        let seen = Instant::from_micros(self.facts.time.load(Ordering::Relaxed));
        let at = self.leader_clock.now(&self.clock, seen);
        match self.node.propose(now, Envelope { at, ..envelope }.encode().into()) {
            Ok(id) => {
                self.proposed.insert((id.index, id.term), from);
                None
            }
            Err(error @ ProposeError::CommandTooLarge { .. }) => Some(Reply::Refused(error.to_string())),
            Err(error) => Some(Reply::Again(error.to_string())),
        }
    }

    fn reply(&mut self, from: Origin, reply: Reply<M::Answer>) {
        match from {
            Origin::Here(id) => self.replied(id, reply),
            Origin::There(server, id) => {
                let reply = postcard::to_allocvec(&reply).unwrap_or_default();
                self.links.send_parcel(server, Parcel::Reply(id, reply));
            }
        }
    }

    fn configure(&mut self, now: Instant, change: Box<dyn FnOnce(&mut Settings) + Send>) -> Result<(), Error> {
        let mut settings = self.node.config().settings().clone();
        change(&mut settings);
        let refused = |error: String| Error::Refused(error.into());
        let config = raftarium_core::Config::new(settings).map_err(|error| refused(error.to_string()))?;
        self.node.configure(now, config).map_err(|error| refused(error.to_string()))
    }

    /// Returns whether the time of the cluster is old.
    fn is_time_old(&self) -> bool {
        let time = Instant::from_micros(self.facts.time.load(Ordering::Relaxed));
        Clock::wall().since(time) > Duration::from_secs(1)
    }
}
