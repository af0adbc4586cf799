//! Checkpoints: copies of a world that make it fast to go back.

use alloc::vec;
use alloc::vec::Vec;

use super::branch::{BranchId, Stretch};
use crate::world::World;
use crate::world::packed::{PackedWorld, Weight};

/// The minimum number of steps between two checkpoints.
const INTERVAL: u64 = 256;
/// In a large world, the interval has one step for this number of bytes that a checkpoint copies. Copying therefore takes at
/// most a fixed share of the time, however large the world grows.
const BYTES_PER_STEP: usize = 512;
/// The weight of an even distribution over the whole run, compared with short gaps near the current moment.
const EVENNESS: u64 = 8;
/// The number 1 in the fixed-point fractions below.
const ONE: u64 = 1 << 20;

/// The checkpoints of all branches. Branches share the checkpoints of their common past.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    /// Ordered by branch and step. The first is the start of the run, which is always kept.
    kept: Vec<Checkpoint>,
    /// The total size in bytes.
    bytes: usize,
    /// The step from which the next checkpoint is due.
    due: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    /// The branch in which the checkpoint was made.
    branch: BranchId,
    pub(super) world: PackedWorld,
    /// The number of commands that the world had carried out.
    pub(super) carried_out: usize,
    weight: Weight,
}

impl Checkpoint {
    /// Returns the number of steps until the next checkpoint.
    pub(super) fn interval(&self) -> u64 {
        interval(self.weight)
    }
}

fn interval(weight: Weight) -> u64 {
    INTERVAL.max((weight.copied / BYTES_PER_STEP) as u64)
}

impl Checkpoints {
    pub(super) fn new(branch: BranchId, world: PackedWorld, weight: Weight) -> Self {
        Self { kept: vec![Checkpoint { branch, world, carried_out: 0, weight }], bytes: weight.bytes, due: INTERVAL }
    }

    pub(super) const fn bytes(&self) -> usize {
        self.bytes
    }

    #[cfg(test)]
    pub(super) fn all(&self) -> impl Iterator<Item = &Checkpoint> {
        self.kept.iter()
    }

    pub(super) fn count(&self) -> usize {
        self.kept.len()
    }

    /// Whether a checkpoint is due after this number of steps.
    pub(super) const fn is_due(&self, steps: u64) -> bool {
        steps >= self.due
    }

    /// Adds a checkpoint of `world`, which has followed `path`. Drops other checkpoints if all of them together take
    /// more than `max` bytes. A world that alone takes more gets no checkpoint, and the others stay.
    pub(super) fn keep(&mut self, path: &[Stretch], world: &mut World, carried_out: usize, max: usize) {
        let steps = world.steps();
        let Some(&Stretch { branch, .. }) = path.iter().find(|stretch| steps <= stretch.last_step) else { return };
        let place = self.kept.partition_point(|kept| (kept.branch, kept.world.steps()) < (branch, steps));
        if let Some(known) = self.kept.get(place).filter(|kept| (kept.branch, kept.world.steps()) == (branch, steps)) {
            self.due = steps + known.interval();
            return;
        }

        // The next one is due after the same interval whether this one stays or not. Otherwise, each step would try again.
        let (packed, weight) = PackedWorld::of(world, max.saturating_sub(self.kept[0].weight.bytes));
        self.due = steps + interval(weight);

        if let Some(world) = packed {
            self.kept.insert(place, Checkpoint { branch, world, carried_out, weight });
            self.bytes += weight.bytes;
            self.thin(path, steps, max);
        }
    }

    /// Calculates when the next checkpoint is due for a world that has made `steps` steps on `path`.
    pub(super) fn expect_next(&mut self, path: &[Stretch], steps: u64) {
        let last = self.latest(path, |kept| kept.world.steps() <= steps);
        self.due = last.world.steps() + last.interval();
    }

    /// Returns the latest `wanted` checkpoint on `path`, or the start of the run if there is none. The wanted
    /// checkpoints must come before all others.
    pub(super) fn latest(&self, path: &[Stretch], wanted: impl Fn(&Checkpoint) -> bool) -> &Checkpoint {
        let mut found = &self.kept[0];
        for stretch in path {
            let from = self.kept.partition_point(|kept| kept.branch < stretch.branch);
            let own = &self.kept[from..];
            let count = own.partition_point(|kept| {
                kept.branch == stretch.branch && kept.world.steps() <= stretch.last_step && wanted(kept)
            });
            found = own[..count].last().unwrap_or(found);
        }
        found
    }

    /// Drops the checkpoints of `branch` after step `after`, or all of them with `None`. The start of the run is always
    /// kept.
    pub(super) fn forget(&mut self, branch: BranchId, after: Option<u64>) {
        let mut first = true;
        self.kept.retain(|kept| {
            let is_first = core::mem::take(&mut first);
            is_first || kept.branch != branch || after.is_some_and(|after| kept.world.steps() <= after)
        });
        self.bytes = self.kept.iter().map(|kept| kept.weight.bytes).sum();
    }

    /// Drops checkpoints until the others take at most `max` bytes. The checkpoint whose removal leaves the least
    /// harmful gap goes first. A gap is more harmful the longer it is in relation to the whole run, and in relation to
    /// its distance from the current moment. A look at the past usually ends with a jump back to the end of the branch,
    /// so its last checkpoint counts as near.
    pub(super) fn thin(&mut self, path: &[Stretch], steps: u64, max: usize) {
        while self.bytes > max && self.kept.len() > 1 {
            let longest = self.kept.iter().map(|kept| kept.world.steps()).max().unwrap_or(0).max(1);
            let last = self.latest(path, |_| true).world.steps();
            let harm = |place: usize| {
                let (kept, at) = (&self.kept[place], self.kept[place].world.steps());
                let on_path = path.iter().any(|stretch| stretch.branch == kept.branch && at <= stretch.last_step);
                let near = match on_path {
                    true if at == last => 0,
                    true => at.abs_diff(steps),
                    false => longest,
                };
                let earlier = self.kept.iter().map(|other| other.world.steps()).filter(|&other| other < at);
                let before = self.kept.get(place - 1).filter(|before| before.branch == kept.branch);
                let after = self.kept.get(place + 1).filter(|after| after.branch == kept.branch);
                let begins = before.map_or_else(|| earlier.max().unwrap_or(0), |before| before.world.steps());
                let gap = after.map_or(at, |after| after.world.steps()) - begins;
                gap.saturating_mul(ONE) / (near + INTERVAL) + gap.saturating_mul(EVENNESS * ONE) / longest
            };
            let Some(place) = (1..self.kept.len()).min_by_key(|&place| harm(place)) else { return };
            self.bytes -= self.kept.remove(place).weight.bytes;
        }
    }
}
