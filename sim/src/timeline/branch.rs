//! Branches: a command in the past creates another future, and both futures remain.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use raftarium_core::Instant;
use serde::{Deserialize, Serialize};

use super::Timeline;
use super::landmarks::{Landmark, Landmarks};
use super::window::Window;
use crate::model::command::Timed;
use crate::model::run::Run;
use crate::model::run_check::RunCheck;
use crate::model::text::commas;

/// The maximum length of a branch's name, in bytes.
pub const BRANCH_NAME_MAX: usize = 64;

/// Identifies a branch. Branches are numbered from 0 in the order of their creation, and numbers are never reused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct BranchId(pub u32);

impl fmt::Display for BranchId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "branch {}", self.0)
    }
}

/// A description of a branch.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BranchInfo {
    /// The branch's ID.
    pub id: BranchId,
    /// The branch's name, if it has one.
    pub name: Option<String>,
    /// The branch that this one leaves. `None` if it starts at the beginning of the run.
    pub parent: Option<BranchId>,
    /// The time at which it leaves its parent. Until then, both are equal.
    pub from: Instant,
    /// The last moment of the branch that is known.
    pub end: Instant,
    /// The number of commands, including those shared with the parent.
    pub commands: u64,
    /// Whether this is the active branch.
    pub active: bool,
}

/// The reason why an action on a branch failed. The timeline is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[non_exhaustive]
pub enum BranchError {
    /// The branch does not exist, or was deleted.
    #[error("there is no {given}; the branches are {}", commas(.known.iter().map(|id| id.0)))]
    Unknown {
        /// The rejected value.
        given: BranchId,
        /// The existing branches.
        known: Vec<BranchId>,
    },
    /// The branch is active.
    #[error("{given} is the current branch; switch to another one first")]
    Active {
        /// The rejected value.
        given: BranchId,
    },
    /// The name is empty or too long.
    #[error("the name of the branch has {given} bytes, but must have {min} to {max}")]
    NameLength {
        /// The length in bytes.
        given: u64,
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
    },
}

/// A section of a branch's history that belongs to a single branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stretch {
    pub(super) branch: BranchId,
    /// The number of steps after which the next section begins.
    pub(super) last_step: u64,
}

/// The point at which a branch leaves its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Fork {
    pub(super) at: Instant,
    pub(super) steps: u64,
    pub(super) records: u64,
    pub(super) commands: usize,
}

#[derive(Clone, Debug)]
pub(super) struct Branch {
    id: BranchId,
    name: Option<String>,
    parent: Option<BranchId>,
    fork: Fork,
    /// The commands that the parent does not have. Empty while the branch is active.
    own: Vec<Timed>,
    /// The kept records from after the point at which this branch leaves the active one.
    tail: Window,
    landmarks: Landmarks,
    pub(super) end: Instant,
    /// The first moment whose events are not known yet.
    pub(super) open: Instant,
    /// The number of known records in the branch's trace.
    pub(super) records: u64,
    /// The check of the known part of the branch.
    pub(super) check: Option<RunCheck>,
    /// Whether the branch was deleted, and remains only as the past of other branches.
    deleted: bool,
}

/// The branches of a timeline.
#[derive(Clone, Debug)]
pub(super) struct Tree {
    /// Ordered by ID. Parents come before their children.
    branches: Vec<Branch>,
    next: u32,
    active: BranchId,
    /// The sections from the start of the run to the active branch.
    path: Vec<Stretch>,
}

impl Tree {
    pub(super) fn new(records: u64) -> Self {
        let id = BranchId(0);
        let fork = Fork { at: Instant::ZERO, steps: 0, records: 0, commands: 0 };
        let first = Branch {
            id,
            name: None,
            parent: None,
            fork,
            own: Vec::new(),
            tail: Window::default(),
            landmarks: Landmarks::default(),
            end: Instant::ZERO,
            open: Instant::ZERO,
            records,
            check: None,
            deleted: false,
        };
        let path = alloc::vec![Stretch { branch: id, last_step: u64::MAX }];
        Self { branches: alloc::vec![first], next: 1, active: id, path }
    }

    pub(super) const fn active_id(&self) -> BranchId {
        self.active
    }

    pub(super) fn path(&self) -> &[Stretch] {
        &self.path
    }

    pub(super) fn active(&self) -> &Branch {
        self.get(self.active).expect("the active branch is never removed")
    }

    pub(super) fn active_mut(&mut self) -> &mut Branch {
        let id = self.active;
        self.get_mut(id).expect("the active branch is never removed")
    }

    fn get(&self, id: BranchId) -> Option<&Branch> {
        self.branches.iter().find(|branch| branch.id == id)
    }

    fn get_mut(&mut self, id: BranchId) -> Option<&mut Branch> {
        self.branches.iter_mut().find(|branch| branch.id == id)
    }

    fn known(&self, id: BranchId) -> Result<&Branch, BranchError> {
        self.get(id).filter(|branch| !branch.deleted).ok_or_else(|| {
            let known = self.branches.iter().filter(|branch| !branch.deleted).map(|branch| branch.id).collect();
            BranchError::Unknown { given: id, known }
        })
    }

    /// Returns a branch and its ancestors, oldest first.
    fn line(&self, id: BranchId) -> Vec<&Branch> {
        let parent = |branch: &&Branch| self.get(branch.parent?);
        let mut line: Vec<_> = core::iter::successors(self.get(id), parent).collect();
        line.reverse();
        line
    }

    fn path_to(&self, id: BranchId) -> Vec<Stretch> {
        let line = self.line(id);
        let ends = line.iter().skip(1).map(|next| next.fork.steps).chain([u64::MAX]);
        line.iter().zip(ends).map(|(branch, last_step)| Stretch { branch: branch.id, last_step }).collect()
    }

    /// Returns all commands of a branch. `active` contains the commands of the active one.
    fn commands(&self, id: BranchId, active: &[Timed]) -> Vec<Timed> {
        let mut commands = Vec::new();
        for branch in self.line(id) {
            commands.truncate(branch.fork.commands);
            if branch.id == self.active {
                commands.extend_from_slice(&active[branch.fork.commands..]);
            } else {
                commands.extend_from_slice(&branch.own);
            }
        }
        commands
    }

    fn children(&self, id: BranchId) -> impl Iterator<Item = &Branch> {
        self.branches.iter().filter(move |branch| branch.parent == Some(id))
    }

    fn info(&self, branch: &Branch, active: &[Timed]) -> BranchInfo {
        // If the parent was deleted, the branch leaves the nearest remaining ancestor, at the point where the deleted
        // branch left it.
        let (mut fork, mut parent) = (branch.fork, branch.parent);
        while let Some(deleted) = parent.and_then(|id| self.get(id)).filter(|parent| parent.deleted) {
            (fork, parent) = (deleted.fork, deleted.parent);
        }
        let from = if parent.is_some() { fork.at } else { Instant::ZERO };
        let inactive = branch.fork.commands + branch.own.len();
        let commands = if branch.id == self.active { active.len() } else { inactive };
        BranchInfo {
            id: branch.id,
            name: branch.name.clone(),
            parent,
            from,
            end: branch.end,
            commands: commands as u64,
            active: branch.id == self.active,
        }
    }

    /// Returns the number of bytes that the records of inactive branches take.
    pub(super) fn tail_bytes(&self) -> usize {
        self.branches.iter().map(|branch| branch.tail.bytes()).sum()
    }

    /// Drops the records of inactive branches until they take at most `max` bytes, starting with the oldest branch.
    pub(super) fn drop_tails(&mut self, max: usize) {
        let mut bytes = self.tail_bytes();
        for branch in &mut self.branches {
            if bytes <= max {
                return;
            }
            bytes -= core::mem::take(&mut branch.tail).bytes();
        }
    }

    /// Returns the landmarks of the active branch and of its ancestors, latest first, each with the position in the trace at
    /// which its branch begins.
    pub(super) fn landmarks_of_path(&self) -> impl Iterator<Item = (u64, &Landmarks)> {
        let branches = self.path.iter().rev().filter_map(|stretch| self.get(stretch.branch));
        branches.map(|branch| (branch.fork.records, &branch.landmarks))
    }

    /// Adds a landmark of the active branch.
    pub(super) fn add_landmark(&mut self, landmark: Landmark) {
        self.active_mut().landmarks.push(landmark);
    }

    /// Returns the number of bytes that the landmarks of all branches take.
    pub(super) fn landmark_bytes(&self) -> usize {
        self.branches.iter().map(|branch| branch.landmarks.len() * Landmark::BYTES).sum()
    }

    /// Drops old landmarks of the branches that have the most, until all of them take at most `max` bytes.
    pub(super) fn drop_landmarks(&mut self, max: usize) {
        while self.landmark_bytes() > max
            && let Some(most) = self.branches.iter_mut().max_by_key(|branch| branch.landmarks.len())
        {
            most.landmarks.halve();
        }
    }

    /// Adds a branch that leaves the active one at `fork` and is known until `end`. The new branch becomes the active
    /// one. `commands` and `trace` belong to the branch that was active before.
    pub(super) fn grow(&mut self, fork: Fork, end: Instant, commands: &[Timed], trace: &mut Window) {
        let line: Vec<BranchId> = self.line(self.active).iter().map(|branch| branch.id).collect();
        // If the active branch leaves its parent at the same point, the new branch leaves that parent too.
        let parent =
            line.iter().rev().copied().find(|&id| {
                self.get(id).is_some_and(|branch| branch.parent.is_none() || branch.fork.steps < fork.steps)
            });
        self.stow(&line, fork.records, trace);
        let old = self.active_mut();
        old.own = commands[old.fork.commands..].to_vec();
        let id = BranchId(self.next);
        self.next += 1;
        self.branches.push(Branch {
            id,
            name: None,
            parent,
            fork,
            own: Vec::new(),
            tail: Window::default(),
            landmarks: Landmarks::default(),
            end,
            open: fork.at,
            records: fork.records,
            check: None,
            deleted: false,
        });
        self.active = id;
        self.path = self.path_to(id);
    }

    /// Moves the records from `first` on out of `trace`, and into the branches of `line` that they belong to.
    fn stow(&mut self, line: &[BranchId], first: u64, trace: &mut Window) {
        for &id in line.iter().rev() {
            let Some(branch) = self.get_mut(id) else { continue };
            let mut piece = trace.split_off(first.max(branch.fork.records));
            if !piece.all().is_empty() {
                piece.append(core::mem::take(&mut branch.tail));
                branch.tail = piece;
            }
        }
    }

    /// Makes another branch the active one.
    fn switch(&mut self, to: BranchId, commands: &mut Vec<Timed>, trace: &mut Window) {
        let all = self.commands(to, commands);
        let (old, new) = (self.line(self.active), self.line(to));
        let common = old.iter().zip(&new).take_while(|(old, new)| old.id == new.id).count();
        let leaves = |line: &[&Branch]| line.get(common).map_or(u64::MAX, |branch| branch.fork.records);
        let first = leaves(&old).min(leaves(&new));
        let ends: Vec<u64> = new.iter().skip(1).map(|branch| branch.fork.records).chain([u64::MAX]).collect();
        let ids = |line: &[&Branch]| line.iter().map(|branch| branch.id).collect::<Vec<_>>();
        let (old, new) = (ids(&old), ids(&new));
        self.stow(&old, first, trace);
        let branch = self.active_mut();
        branch.own = commands.split_off(branch.fork.commands);
        for (&id, &end) in new.iter().zip(&ends).skip(common.saturating_sub(1)) {
            let Some(branch) = self.get_mut(id) else { continue };
            if trace.all().is_empty() || branch.tail.first() == trace.end() {
                let rest = branch.tail.split_off(end);
                trace.append(core::mem::replace(&mut branch.tail, rest));
            }
        }
        *commands = all;
        self.active = to;
        self.path = self.path_to(to);
        self.active_mut().own = Vec::new();
    }

    /// Marks a branch as deleted, and removes data that no other branch needs. Returns the affected branches, each with
    /// the last step that other branches still need, if there is one.
    fn delete(&mut self, id: BranchId) -> Vec<(BranchId, Option<u64>)> {
        let mut freed = Vec::new();
        if let Some(branch) = self.get_mut(id) {
            branch.deleted = true;
        }
        let mut next = Some(id);
        while let Some(id) = next.take() {
            let needs = |of: fn(&Fork) -> u64| self.children(id).map(|child| of(&child.fork)).max();
            let (steps, records) = (needs(|fork| fork.steps), needs(|fork| fork.records));
            let commands = self.children(id).map(|child| child.fork.commands).max();
            freed.push((id, steps));
            let Some(branch) = self.get_mut(id) else { break };
            if let (Some(records), Some(commands)) = (records, commands) {
                drop(branch.tail.split_off(records));
                branch.own.truncate(commands.saturating_sub(branch.fork.commands));
                break;
            }
            next = branch.parent;
            self.branches.retain(|branch| branch.id != id);
            next = next.filter(|&parent| self.get(parent).is_some_and(|branch| branch.deleted));
        }
        freed
    }
}

/// Branches. A command in the past creates a new one, and the old one remains.
impl Timeline {
    /// Returns all branches, oldest first.
    #[must_use]
    pub fn branches(&self) -> Vec<BranchInfo> {
        let seen = self.tree.branches.iter().filter(|branch| !branch.deleted);
        seen.map(|branch| self.tree.info(branch, &self.commands)).collect()
    }

    /// Returns the active branch.
    #[must_use]
    pub const fn branch(&self) -> BranchId {
        self.tree.active_id()
    }

    /// Switches to another branch at the same moment, or at the last known moment of that branch if it is earlier.
    ///
    /// # Errors
    ///
    /// If the branch does not exist.
    pub fn switch(&mut self, to: BranchId) -> Result<(), BranchError> {
        let end = self.tree.known(to)?.end;
        if to == self.branch() {
            return Ok(());
        }
        let at = self.now().min(end);
        self.tree.switch(to, Arc::make_mut(&mut self.commands), &mut self.trace);
        self.restore(|kept| kept.world.now() <= at);
        self.seek(at);
        self.tree.drop_tails(self.budget.tails());
        self.trace.shrink(self.world.record_count(), self.budget.records());
        Ok(())
    }

    /// Names a branch with 1 to [`BRANCH_NAME_MAX`] bytes, or removes its name. Several branches may have the same
    /// name.
    ///
    /// # Errors
    ///
    /// If the branch does not exist, or the name is empty or too long.
    pub fn rename(&mut self, id: BranchId, name: Option<&str>) -> Result<(), BranchError> {
        self.tree.known(id)?;
        if let Some(given) = name.map(str::len).filter(|length| !(1..=BRANCH_NAME_MAX).contains(length)) {
            return Err(BranchError::NameLength { given: given as u64, min: 1, max: BRANCH_NAME_MAX as u64 });
        }
        if let Some(branch) = self.tree.get_mut(id) {
            branch.name = name.map(String::from);
        }
        Ok(())
    }

    /// Deletes a branch. Its children keep the history that they share with it. They now leave its parent, at the point
    /// where the deleted branch did.
    ///
    /// # Errors
    ///
    /// If the branch does not exist, or is the active one.
    pub fn delete(&mut self, id: BranchId) -> Result<(), BranchError> {
        self.tree.known(id)?;
        if id == self.branch() {
            return Err(BranchError::Active { given: id });
        }
        for (id, after) in self.tree.delete(id) {
            self.checkpoints.forget(id, after);
        }
        Ok(())
    }

    /// Returns the [check](Self::check) of a branch.
    ///
    /// # Errors
    ///
    /// If the branch does not exist.
    #[doc(hidden)]
    pub fn check_of(&self, id: BranchId) -> Result<Option<RunCheck>, BranchError> {
        Ok(self.tree.known(id)?.check)
    }

    /// Returns a branch as a run. Replaying it creates a timeline with this branch only.
    ///
    /// # Errors
    ///
    /// If the branch does not exist.
    pub fn run_of(&self, id: BranchId) -> Result<Run, BranchError> {
        self.tree.known(id)?;
        Ok(Run { setup: self.setup().clone(), commands: self.tree.commands(id, &self.commands) })
    }
}
