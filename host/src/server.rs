//! A server connects the node, the disk, the state machine and the network. It never waits for any of them.
//!
//! The loop in [`Server::run`] takes all waiting [inputs](input), wakes the node, and carries out the node's [outputs]. For
//! example, a command of this program passes through these modules:
//!
//! 1. [`session`] gives it a number, and [`calls`] sends it to the leader until there is a reply.
//! 2. On the leader, [`requests`] takes it, and [`vetting`] passes it on, at once unless an upgrade is under way.
//! 3. [`batcher`] joins it with other commands, and [`proposals`] appends it to the log.
//! 4. [`outputs`] passes the entry to the disk and to the followers.
//! 5. After its commit, [`skips`] lets the entry through to the state machine's thread, unless an operator wants to skip it.
//! 6. The leader's [`applier`] applies it, and answers a caller on the same server. The answer for another server goes through
//!    [`replies`], and [`calls`] ends the call there.
//!
//! The server has no type parameter, so that it is compiled once, and not again for each state machine of each program. It
//! reaches the state through [`AnyState`](crate::state::any::AnyState), and encodes and decodes the service's values through
//! [`Service`].
//!
//! # Threads
//!
//! | thread | module | task |
//! |---|---|---|
//! | `raft` | `server` | runs the node, the service's calls and membership changes |
//! | `raft-state` | `server::applier`, `state` | applies entries, serves reads and watches, and encodes and hashes the state unless the state machine offers copies |
//! | `raft-disk` | `storage::disk` | writes the log, with one sync for all waiting writes |
//! | `raft-background` | `storage::background` | saves snapshots, hashes copies of the state, and frees large values |
//! | `raft-read` | `storage` | reads the snapshot at a start, while the log is written again |
//! | `raft-flight` | `server::flight` | writes the files of the flight recorder |
//! | `raft-call` | `raft` | runs a call with several steps, such as replacing a server |
//! | `raft-to-S2` | `net::links` | sends on one connection to another server |
//! | `raft-find` | `net::links` | checks that a server answers at its new address |
//! | `raft-accept`, `raft-from` | `net::listener` | accept and serve incoming connections |
//!
//! # The order of the modules
//!
//! A module imports only modules that come before it in this list:
//!
//! 1. Parts that know nothing of the loop: `check`, `condition`, `events`, `flight`, `hash_pace`, `held`, `letters`, `notices`,
//!    `pending_call`, `saving`, `service`, `stall`, `awaiting_apply`, `replies`, `shared`.
//! 2. The messages between the threads: `input`, `job`.
//! 3. The state machine's thread: `replay`, `applier`.
//! 4. The jobs of the loop: `peers`, `announcement`, `audit`, `autopilot`, `batcher`, `conflict`, `handover`, `lost_data`,
//!    `members`, `problems`, `proposals`, `rebuild`, `report`, `roster`, `skips`, `snapshots`, `snapshot_calls`, `stop`, `switch`,
//!    `vetting`, `session`, `reads`, `calls`, `requests`, `outputs`, `start`.
//!
//! Only the last group sees this file, and imports nothing from it but [`Server`]. Each of these modules adds the methods for its
//! job to that type, as the modules of the core do for `Node`, and these methods call each other in any order.

mod announcement;
mod applier;
pub(crate) mod audit;
mod autopilot;
mod awaiting_apply;
mod batcher;
mod calls;
mod check;
pub(crate) mod condition;
mod conflict;
mod events;
pub(crate) mod flight;
mod handover;
mod hash_pace;
mod held;
pub(crate) mod input;
mod job;
pub(crate) mod letters;
mod lost_data;
mod members;
pub(crate) mod notices;
mod outputs;
mod peers;
pub(crate) mod pending_call;
mod problems;
mod proposals;
mod reads;
mod rebuild;
mod replay;
mod replies;
mod report;
mod requests;
pub(crate) mod roster;
mod saving;
pub(crate) mod service;
mod session;
pub(crate) mod shared;
mod skips;
mod snapshot_calls;
pub(crate) mod snapshots;
mod stall;
pub(crate) mod start;
mod stop;
mod switch;
mod vetting;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use raftarium_core::{Body, Instant, LogIndex, Message, NodeId, Settings, Term};
use raftarium_ops::Autopilot;

use self::announcement::Announcement;
use self::applier::Applier;
use self::audit::Audit;
use self::awaiting_apply::AwaitingApply;
use self::batcher::Batcher;
use self::calls::PendingCalls;
use self::condition::{Condition, Event, Halt};
use self::flight::RecordedNode;
use self::held::Held;
use self::input::{INPUTS_MAX, Input, Inputs, Queue};
use self::job::Job;
use self::notices::Notices;
use self::problems::Symptoms;
use self::rebuild::Rebuilds;
use self::replies::{Origin, Replies};
use self::roster::Roster;
use self::saving::Saving;
use self::service::Service;
use self::shared::Shared;
use self::skips::Skips;
use self::snapshot_calls::SnapshotCalls;
use self::snapshots::Snapshots;
use self::stall::Stall;
use self::stop::Stop;
use self::switch::Switch;
use self::vetting::Vetting;
use crate::clock::{Clock, LeaderClock};
use crate::error::{Error, Result};
use crate::metrics::Timings;
use crate::net::links::Links;
use crate::state::Skip;
use crate::storage::FAILED;
use crate::storage::applied::AppliedFiles;
use crate::storage::background::Background;
use crate::storage::disk::Task;
use crate::storage::skips::line;
use crate::storage::terms::Terms;
use crate::sys::channel::Sender;
use crate::sys::{Locked, Thread, system};
use crate::watch::Watchers;

/// The time between two checks of versions, the clock and snapshots.
const MAINTENANCE_INTERVAL: Duration = Duration::from_millis(250);

/// The longest time for which a power cut can hide a success from the file `applied`.
const APPLIED_SYNC_INTERVAL: Duration = Duration::from_secs(1);

pub(crate) struct Server {
    service: Service,
    node: RecordedNode,
    disk: Sender<Task>,
    applier: Sender<Job>,
    /// `None` after its end.
    applier_thread: Option<Thread<Option<Applier>>>,
    disk_thread: Thread<()>,
    background: Background,
    links: Arc<Links>,
    shared: Arc<Shared>,
    awaiting_apply: Arc<AwaitingApply>,
    replies: Arc<Replies>,
    /// Lets the work on other threads report back to the loop.
    own_inputs: Inputs,
    clock: Clock,
    leader_clock: LeaderClock,
    held: Arc<Held>,
    /// The requests that wait until their log entry is applied.
    proposed: BTreeMap<(LogIndex, Term), Origin>,
    calls: PendingCalls,
    batcher: Batcher,
    roster: Roster,
    snapshots: Snapshots,
    watchers: Arc<Watchers>,
    notices: Notices,
    announcement: Announcement,
    snapshot_calls: SnapshotCalls,
    audit: Audit,
    autopilot: Option<Autopilot>,
    timings: Timings,
    skips: Skips,
    applied_files: Arc<AppliedFiles>,
    /// The time of the next sync of the files `applied` and `last-applied`.
    applied_sync_at: Instant,
    rebuilds: Rebuilds,
    /// The progress of the state machine, while this server leads.
    stall: Stall,
    symptoms: Symptoms,
    /// The members in the file `lost-data`.
    lost_data: BTreeSet<NodeId>,
    /// The terms of the entries in the newest snapshot, which may still be on its way to the disk.
    terms: Terms,
    switch: Switch,
    vetting: Vetting,
    maintenance_at: Instant,
    /// The longest time that a call waits.
    call_timeout: Duration,
    stop_timeout: Duration,
    is_removed: bool,
    /// Whether a leader has contradicted a committed entry, so that this server takes no part in Raft.
    has_conflict: bool,
    /// Whether the last maintenance has found that the state machine's thread has ended.
    has_lost_applier: bool,
    stop: Option<Stop>,
}

impl Server {
    /// Runs the server until its end. From then on, inputs are dropped.
    pub(crate) fn run(&mut self, queue: Queue) -> Result<()> {
        while let Some(until) = self.act()? {
            let first = self.wait_for_input(&queue, until);

            // Take all waiting inputs before `wake`. The followers' answers may be among them, and a leader that checks for
            // answers too early steps down. Inputs that are taken together also share messages and syncs.
            for input in first.into_iter().chain(std::iter::from_fn(|| queue.try_recv().ok()).take(INPUTS_MAX)) {
                self.take(input)?;
            }
            self.node.wake(self.clock.now());
        }
        Ok(())
    }

    /// Returns the next input, or `None` if no input arrives before `until`.
    fn wait_for_input(&self, queue: &Queue, until: Instant) -> Option<Input> {
        if let Ok(input) = queue.try_recv() {
            return Some(input);
        }

        // While a large batch fills, its commands gather in the queue without waking this thread.
        if let Some(pause) = self.batcher.pause() {
            system().sleep(pause.min(until.since(self.clock.now())));
        }
        queue.recv_timeout(until.since(self.clock.now())).ok()
    }

    /// Returns the time at which something must happen without an input.
    fn next_timer(&self) -> Instant {
        let (deadline, batch) = (self.node.deadline(), self.batcher.until());
        let deadlines = [deadline.map(|deadline| deadline.at), batch, self.next_retry(), self.next_stop()];
        let deadlines = deadlines.into_iter().chain([self.announcement.due, self.watchers.next_end()]);
        deadlines.flatten().fold(self.maintenance_at, Instant::min)
    }

    /// Does the periodic work of all parts, if it is time. An error ends the server.
    fn maintain(&mut self) -> Result<()> {
        let now = self.clock.now();
        if now < self.maintenance_at {
            return Ok(());
        }

        // If the state machine's thread has ended, the loop takes one more turn. The last input of that thread can name the entry
        // at which it has panicked, which is the better error.
        if self.has_lost_applier {
            return Err("the state machine has panicked".into());
        }
        if self.applier_thread.as_ref().is_none_or(Thread::has_ended) {
            self.has_lost_applier = true;
            return Ok(());
        }
        self.maintenance_at = now + MAINTENANCE_INTERVAL;

        // The clock must see whether a jump lasts.
        self.shared.wall.locked().now();

        if now >= self.applied_sync_at {
            self.applied_sync_at = now + APPLIED_SYNC_INTERVAL;
            let applied_files = Arc::clone(&self.applied_files);
            self.background.run(move || applied_files.sync());
        }

        // The condition comes first, because the other parts depend on it.
        self.review_condition();
        self.review_fitness(now);
        self.review_symptoms(now);
        self.review_lost_data();
        self.review_switch_term();
        self.advance_switch(now);
        self.shared.snapshots_fail.store(self.snapshots.failure.is_some(), Ordering::Relaxed);
        self.pace_snapshots(now)?;
        self.advance_snapshot_calls();
        self.advance_rebuild(now);
        self.replace_damaged_snapshot();
        self.hash_while_idle(now);
        self.steer(now);

        self.watchers.drop_unwanted();
        if self.is_removed {
            self.watchers.end_all(&Error::Stopped("the cluster has removed it".into()));
        }
        Ok(())
    }

    /// Brings the condition up to date, and asserts its invariants. The thread of the state machine can install a snapshot at any
    /// moment, so this repeats all events that still hold.
    fn review_condition(&mut self) {
        self.review_dispute();
        self.review_skip();
        if self.node.waits_for_snapshot() {
            self.shared.notify(Event::SnapshotRequested);
        }

        // The version is read last, because it only grows.
        let (condition, version) = (self.shared.condition(), self.shared.version());
        let is_compared = matches!(condition, Condition::Serving | Condition::Disputed(_));
        assert!(!is_compared || version == self.service.version, "{condition:?} before the switch to its version");
        assert!(version <= self.service.version, "the state has passed the switch to an unknown version");
        let may_wait = !matches!(condition.halt(), Some(Halt::AwaitsSkip(_))) || self.skips.has_request();
        assert!(may_wait, "{condition:?} without a request");
    }

    /// Notes whether the cluster has removed this server, and warns the operator once.
    fn notice_removal(&mut self) {
        if let Some(entry) = self.node.removed_at()
            && !self.is_removed
        {
            let id = self.node.id();
            tracing::warn!("{id}: entry {entry} removed this server from the cluster. Stop it, and delete its files");
        }
        self.is_removed = self.node.removed_at().is_some();
    }

    fn send_to_disk(&self, task: Task) {
        // The thread ends only with a report, which is among the inputs. The loop ends when it takes the report.
        let _ = self.disk.send(task);
    }

    fn send_to_applier(&self, job: Job) {
        // An error means that the state machine has panicked, which ends the loop at its next maintenance.
        let _ = self.applier.send(job);
    }

    fn configure(&mut self, now: Instant, change: Box<dyn FnOnce(&mut Settings) + Send>) -> Result<(), Error> {
        let mut settings = self.node.config().settings().clone();
        change(&mut settings);
        let refused = |error: String| Error::Refused(error.into());
        let config = raftarium_core::Config::new(settings).map_err(|error| refused(error.to_string()))?;
        self.node.configure(now, config).map_err(|error| refused(error.to_string()))
    }

    /// Handles an input. The node gets the current time. With an earlier time, a follower would promise too little time
    /// to a leader that trusts its lease.
    fn take(&mut self, input: Input) -> Result<()> {
        let now = self.clock.now();
        match input {
            // The other servers have another history.
            Input::Peer(_)
            | Input::Chunk(..)
            | Input::Removed(_)
            | Input::Sealed(..)
            | Input::Skips(_)
            | Input::Digests(..)
                if self.has_conflict => {}
            // This server has no good snapshot to give. The follower repeats its request, also to the next leader.
            Input::Peer(Message { body: Body::SnapshotRequest { .. }, .. })
                if !matches!(self.shared.condition(), Condition::Serving | Condition::Upgrading) => {}
            Input::Peer(message) => self.receive(now, message, Terms::default()),
            Input::Chunk(message, terms) => self.receive(now, message, terms),
            Input::Removed(message) => self.tell_removed(&message),
            Input::Sealed(memberships, is_from_member) => {
                self.open_sealed(memberships.clone());
                if is_from_member {
                    self.store_sealed(memberships);
                }
            }
            Input::Skips(fates) => self.hear_skips(fates),
            Input::Digests(other, digests) => self.hear_digests(other, digests),
            Input::Hashed(hashed) => self.hashed(hashed),
            Input::Replaced(result) => {
                self.took_copy();
                self.rebuilt(&result);
            }
            Input::Parcels(other, requests, replies) => {
                requests.into_iter().for_each(|(id, request)| self.on_request(now, (other, id), request));
                replies.into_iter().for_each(|(id, reply)| self.on_reply(id, reply));
            }

            // The disk and the state machine.
            Input::Disk(report) => self.on_disk_report(now, report)?,
            Input::Applied(index) => self.node.applied(now, index)?,
            Input::Unreadable(index) => self.send_to_disk(Task::File(FAILED, line(index, Skip::Unreadable).into())),
            Input::Panicked(index, why) => {
                self.send_to_disk(Task::File(FAILED, line(index, Skip::Panicked).into()));
                return Err(why.into());
            }
            Input::Saved(saved) => self.compact(saved),

            // The calls of this program.
            Input::NewCall(call, needs) => self.begin_call(call, needs),
            Input::FollowUp(work) => self.follow_up(work),
            Input::Read(read) => self.begin_read(read),
            Input::ReadHere(read) => self.read_here(read),
            Input::Ready(read) => self.confirm_read(read),
            Input::Notices(feed) => self.notices.add(feed),
            Input::Metrics(answer) => _ = answer.send(Ok(self.timings.text(&self.status()))),
            Input::Snapshot(answer, until) => self.want_snapshot(answer, until),
            Input::Rebuild(call) => self.want_rebuild(call),
            Input::Save(save) => self.send_to_applier(Job::Save(Saving::new(save))),
            Input::SaveAgain(saving) => self.send_to_applier(Job::Save(saving)),
            Input::ExportLog(answer) => self.export_log(answer),
            Input::Status(answer) => _ = answer.send(Ok(self.status())),
            Input::Servers(answer) => _ = answer.send(Ok(self.servers().to_string())),
            Input::Configure(change, answer) => _ = answer.send(self.configure(now, change)),
            Input::Stop => self.begin_stop(),
        }
        Ok(())
    }

    /// Carries out all that follows from inputs and timers. Returns the time of the next timer, or `None` at the end.
    fn act(&mut self) -> Result<Option<Instant>> {
        // Give the node its new entries and requests.
        self.send_queued();
        self.end_late_vetting();
        self.propose_batch();
        self.maintain()?;
        self.notice_removal();
        self.retry_calls();
        self.announce_commit();

        // Send all that follows from them.
        self.carry_out();
        self.links.send_parcels(self.calls.outgoing.drain(..));
        self.notices.give(&self.node);
        self.watchers.end_late(self.clock.now());

        if self.has_stopped() {
            return Ok(None);
        }
        self.node.flush(self.clock.now());
        Ok(Some(self.next_timer()))
    }
}
