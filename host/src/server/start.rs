//! Builds a server from the parts that [`Options::open`](crate::Options::open) has read. It restores the halts of the last
//! process, and starts the threads of the state machine and the disk.
//!
//! A halt must be in force before the state machine gets its first entry. For example, a server that has halted because its
//! state differs from the majority's state would otherwise serve that state again after each restart.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use raftarium_core::{EntryId, Instant, Node};
use raftarium_ops::Autopilot;
use xxhash_rust::xxh3::xxh3_64;

use super::announcement::Announcement;
use super::applier::Applier;
use super::audit::Audit;
use super::awaiting_apply::AwaitingApply;
use super::batcher::Batcher;
use super::calls::PendingCalls;
use super::condition::Halt;
use super::flight::{Flight, RecordedNode};
use super::held::Held;
use super::input::{INPUTS_MAX, Input, Inputs, Queue};
use super::notices::Notices;
use super::problems::Symptoms;
use super::rebuild::Rebuilds;
use super::replay::Replay;
use super::replies::Replies;
use super::roster::Roster;
use super::service::Service;
use super::shared::Shared;
use super::skips::Skips;
use super::snapshot_calls::SnapshotCalls;
use super::snapshots::{Pace, Snapshots};
use super::stall::Stall;
use super::switch::Switch;
use super::vetting::Vetting;
use super::{Server, lost_data};
use crate::clock::{Clock, LeaderClock};
use crate::error::Result;
use crate::metrics::Timings;
use crate::net::links::Links;
use crate::state::any::AnyState;
use crate::state::control;
use crate::storage::background::Background;
use crate::storage::disk::{self, Report};
use crate::storage::log::Corrupt;
use crate::storage::skips::{entry_in, skipped};
use crate::storage::terms::Terms;
use crate::storage::{CONFLICT, SKIP_REQUEST, Storage};
use crate::sys::{self, channel, system};
use crate::watch::Watchers;

/// The parts from which a server starts.
pub(crate) struct Parts {
    pub(crate) service: Service,
    pub(crate) node: Node,
    /// The state in the snapshot, if there is one.
    pub(crate) state: Result<Option<Box<dyn AnyState>>, Corrupt>,
    pub(crate) audit: Audit,
    pub(crate) storage: Storage,
    pub(crate) roster: Roster,
    pub(crate) background: Background,
    pub(crate) links: Arc<Links>,
    pub(crate) clock: Clock,
    pub(crate) call_timeout: Duration,
    pub(crate) shared: Arc<Shared>,
    pub(crate) flight: Option<Flight>,
    pub(crate) watchers: Arc<Watchers>,
    pub(crate) autopilot: Option<Autopilot>,
    pub(crate) stop_timeout: Duration,
    pub(crate) snapshot_pace: Pace,
}

impl Server {
    /// Starts the threads of a server. Returns the server, and both sides of its inputs.
    pub(crate) fn start(parts: Parts) -> Result<(Self, Inputs, Queue)> {
        let Parts { service, mut node, storage, roster, audit, background, links, clock, shared, watchers, .. } = parts;

        // A server with a damaged snapshot starts with an empty state, and waits for the leader's snapshot.
        let (state, damage) = match parts.state {
            Ok(state) => (state, None),
            Err(corrupt) => (None, Some(format!("{}: {}", corrupt.file.display(), corrupt.found))),
        };
        if let Some(damage) = &damage
            && node.request_snapshot(clock.now()).is_err()
        {
            return Err(format!(
                "{damage}. No other voter has the data. Keep this folder, and restore a backup in a new one"
            )
            .into());
        }
        let state = state.unwrap_or_else(service.new_state);

        // Create what the threads share.
        let (inputs, queue) = channel::bounded(INPUTS_MAX);
        let (applier, jobs) = channel::unbounded();
        let awaiting_apply = Arc::new(AwaitingApply::new());
        let replies = Arc::new(Replies::new(service, Arc::clone(&links)));
        shared.note(&*state, node.applied_index());

        // Read the small files.
        let (folder, applied_files) = (storage.folder(), storage.applied_files());
        let lost_data = lost_data::read(folder)?;
        let terms = Terms::read(folder, node.log().snapshot())?;
        links.carry_terms(terms.clone());
        let skips = Skips::new(skipped(folder)?, entry_in(&folder.join(SKIP_REQUEST))?, applied_files.succeeded());
        shared.succeeded.store(applied_files.succeeded().0, Ordering::SeqCst);
        let snapshots = Snapshots::new(parts.snapshot_pace, storage.snapshot_bytes());

        let mut machine = Applier {
            service,
            state,
            last: node.applied_index(),
            last_entry: EntryId::ZERO,
            last_at_start: node.log().last().index,
            activated_at: control::activation(node.log().entries(), service.version, applied_files.succeeded()),
            applied_files: Arc::clone(&applied_files),
            replay: Replay::new(storage.hash_file(), service.version),
            halted: None,
            replaced: 0,
            watchers: Arc::clone(&watchers),
            shared: Arc::clone(&shared),
            awaiting_apply: Arc::clone(&awaiting_apply),
            replies: Arc::clone(&replies),
            inputs: inputs.clone(),
            background: background.clone(),
            folder: storage.folder().into(),
        };

        // Restore a halt. A conflict comes first, because the remedies of the other halts would overwrite the log.
        let conflict = entry_in(&storage.folder().join(CONFLICT))?;
        if let Some(index) = conflict {
            machine.halt(Halt::Conflict(index));
        } else if let Some(entry) = &audit.outvoted_at {
            machine.halt(Halt::Differs(entry.clone()));
        } else if let Some(damage) = damage {
            machine.halt(Halt::Damaged(damage));
        }
        let applier_thread = sys::spawn("raft-state", move || machine.run(&jobs))?;

        // The disk's thread sends the messages that have waited for a write. With a flight recorder, it leaves them to the loop,
        // because the recording must have the end of a write before the replies that follow from it.
        let held = Arc::new(Held::new(Arc::clone(&links)));
        let held_for_disk = parts.flight.is_none().then(|| Arc::clone(&held));
        let reports = inputs.clone();
        let (disk, disk_thread) = disk::start(storage, background.clone(), service.decode_state, move |report| {
            if let (Report::Written(id, _), Some(held)) = (&report, &held_for_disk) {
                held.release(*id);
            }
            // An error means that the server has ended.
            _ = reports.send(Input::Disk(report));
        })?;

        node.observe();
        let mut server = Self {
            service,
            calls: PendingCalls::new(node.boot(), xxh3_64(&system().random()?)),
            node: RecordedNode::new(node, parts.flight, clock.now())?,
            disk,
            applier,
            applier_thread: Some(applier_thread),
            disk_thread,
            background,
            links,
            shared,
            awaiting_apply,
            replies,
            own_inputs: inputs.clone(),
            clock,
            leader_clock: LeaderClock::default(),
            held,
            proposed: BTreeMap::new(),
            batcher: Batcher::default(),
            roster,
            snapshots,
            watchers,
            notices: Notices::default(),
            announcement: Announcement::default(),
            snapshot_calls: SnapshotCalls::default(),
            audit,
            autopilot: parts.autopilot,
            timings: Timings::default(),
            skips,
            applied_files,
            applied_sync_at: Instant::ZERO,
            rebuilds: Rebuilds::default(),
            stall: Stall::default(),
            symptoms: Symptoms::default(),
            lost_data,
            terms,
            switch: Switch::default(),
            vetting: Vetting::new(),
            maintenance_at: Instant::ZERO,
            call_timeout: parts.call_timeout,
            stop_timeout: parts.stop_timeout,
            is_removed: false,
            has_conflict: conflict.is_some(),
            has_lost_applier: false,
            stop: None,
        };
        server.publish_skips();
        server.start_roster();
        Ok((server, inputs, queue))
    }
}
