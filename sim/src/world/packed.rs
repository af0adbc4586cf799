//! A copy of a world that leaves out most of its logs.
//!
//! Each server has its log in memory and on its disk, so the logs are nearly all of a world after many writes. But the checks
//! also know each applied entry, in a list that all copies share. A packed world omits the start of each log as far as it
//! equals that list. Packing compares every entry instead of relying on Log Matching, because a run may break that rule.

use alloc::vec::Vec;

use raftarium_core::{Entry, Instant, LogIndex, Payload};

use crate::checks::Checks;
use crate::world::World;
use crate::world::server::Server;

/// A world that can't run until it is unpacked.
#[derive(Clone, Debug)]
pub(crate) struct PackedWorld {
    world: World,
    /// The omitted start of each log, in the order of the servers.
    omitted: Vec<Omitted>,
}

#[derive(Clone, Copy, Debug)]
struct Omitted {
    first: LogIndex,
    count: usize,
}

/// The cost of packing a world.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Weight {
    /// The approximate number of bytes that the packed world does not share with the original.
    pub(crate) bytes: usize,
    /// The number of omitted entries. Packing compares them, and unpacking copies them.
    pub(crate) entries: usize,
}

impl PackedWorld {
    /// Takes a world as it is.
    pub(crate) fn whole(world: World) -> (Self, Weight) {
        let weight = Weight { bytes: world.copy_bytes(), entries: 0 };
        (Self { world, omitted: Vec::new() }, weight)
    }

    /// Packs a copy of `world`, unless it would take more than `max` bytes. `world` is the same afterwards.
    pub(crate) fn of(world: &mut World, max: usize) -> (Option<Self>, Weight) {
        let (mut omitted, mut whole_logs) = (Vec::new(), Vec::new());
        for log in world.servers.iter_mut().flat_map(Server::logs_mut) {
            let start = applied_start(log, &world.checks);
            let rest = log[start.count..].to_vec();
            whole_logs.push(core::mem::replace(log, rest));
            omitted.push(start);
        }

        let weight = Weight { bytes: world.copy_bytes(), entries: omitted.iter().map(|start| start.count).sum() };
        let packed = (weight.bytes <= max).then(|| Self { world: world.clone(), omitted });

        for (log, whole) in world.servers.iter_mut().flat_map(Server::logs_mut).zip(whole_logs) {
            *log = whole;
        }
        (packed, weight)
    }

    /// Returns a copy of the world that was packed.
    pub(crate) fn unpack(&self) -> World {
        let mut world = self.world.clone();
        for (log, &Omitted { first, count }) in world.servers.iter_mut().flat_map(Server::logs_mut).zip(&self.omitted) {
            // Without spare room, the next entry would move the whole log.
            let mut whole = Vec::with_capacity(count + count / 8 + log.len());
            whole.extend(world.checks.applied_from(first).take(count).cloned());
            whole.append(log);
            *log = whole;
        }
        world
    }

    pub(crate) const fn now(&self) -> Instant {
        self.world.now()
    }

    pub(crate) const fn steps(&self) -> u64 {
        self.world.steps()
    }

    pub(crate) const fn record_count(&self) -> u64 {
        self.world.record_count()
    }
}

/// Returns the start of `log` that equals the applied entries.
fn applied_start(log: &[Entry], checks: &Checks) -> Omitted {
    let first = log.first().map_or(LogIndex::ZERO, |entry| entry.id.index);
    let count = log.iter().zip(checks.applied_from(first)).take_while(|(own, applied)| is_equal(own, applied)).count();
    Omitted { first, count }
}

fn is_equal(one: &Entry, other: &Entry) -> bool {
    match (&one.payload, &other.payload) {
        // The copies of a long command share its bytes.
        (Payload::Command(own), Payload::Command(others)) if core::ptr::eq::<[u8]>(&**own, &**others) => {
            one.id == other.id
        }
        _ => one == other,
    }
}
