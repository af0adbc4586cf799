//! Chooses the losses to try: none, then single servers, then sets of one size after the other.
//!
//! A small cluster with faults gets all sets. Without faults, all followers are alike, so one set with the leader and
//! one without it stand for all. A large cluster gets the sets that hurt most: those of its healthiest servers.
//! If writes depend on one of those, it also loses each other reachable voter, because the claim names them all.

use alloc::rc::Rc;
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::NodeId;

use super::attempt::{Attempt, Outcome};
use super::margin::{Claim, Margin};
use super::weakness::{Weakness, causes, status, voters, weaknesses};
use crate::model::order::Order;
use crate::world::World;

/// The largest number of running voters of which all sets are tried. Seven have 63 sets of up to three.
const FEW: usize = 7;
/// The number of weak servers that a larger cluster loses one by one.
const WEAKEST: usize = 3;

/// The search for the losses that a cluster survives.
#[derive(Clone, Debug)]
pub struct Search {
    world: Rc<World>,
    /// The running voters: the leader, and then the healthiest.
    voters: Vec<NodeId>,
    tries_all: bool,
    attempt: Attempt,
    /// The other sets of the same size.
    waiting: Vec<Vec<NodeId>>,
    /// The single servers that were tried.
    tried: Vec<NodeId>,
    /// The single servers without which writes stop, and those without which they falter.
    needed: Vec<NodeId>,
    missed: Vec<NodeId>,
    /// The largest size that was survived, and the largest that still may be.
    survived: usize,
    most: usize,
}

impl Search {
    /// Begins the search in a copy of the world.
    #[must_use]
    pub fn new(world: &World) -> Self {
        let weaknesses = weaknesses(world);
        let rank = |id: &NodeId| {
            let weak = weaknesses.iter().filter(|weakness| weakness.servers.contains(id));
            (world.leader() != Some(*id), weak.count())
        };
        let mut voters = voters(world);
        voters.retain(|id| world.servers().iter().any(|it| it.id == *id && it.node().is_some() && !it.paused));
        voters.order_by_key(rank);

        let world = Rc::new(world.clone());
        let attempt = Attempt::without(Rc::clone(&world), Vec::new());
        let (tries_all, most) = (voters.len() <= FEW && !attempt.is_plain, status(&world).losses().spare());
        let (waiting, needed, missed) = (Vec::new(), Vec::new(), Vec::new());
        Self { world, voters, tries_all, attempt, waiting, tried: Vec::new(), needed, missed, survived: 0, most }
    }

    /// Does a small piece of the work. Returns the answer when it is known.
    pub fn advance(&mut self) -> Option<Margin> {
        let outcome = self.attempt.advance()?;
        let size = self.attempt.lost().len();
        match (self.attempt.lost(), outcome) {
            (_, Outcome::GoesOn) => {}
            ([] | [_], Outcome::Unknown) => return Some(self.margin(Claim::Unknown, &[])),
            ([], Outcome::Stops) => return Some(self.margin(Claim::Stopped, &[])),
            ([], Outcome::Falters) => return Some(self.margin(Claim::Falters, &[])),
            (&[server], Outcome::Stops) => self.needed.push(server),
            (&[server], Outcome::Falters) => self.missed.push(server),
            _ => (self.most, self.waiting) = (size - 1, Vec::new()),
        }

        if let &[server] = self.attempt.lost() {
            self.tried.push(server);
            if self.waiting.is_empty() {
                self.waiting.extend(self.next_suspect().map(|suspect| vec![suspect]));
            }
        }

        if self.waiting.is_empty() {
            if let Some(margin) = self.after_size(size) {
                return Some(margin);
            }
            self.waiting = self.sets(self.size_after(size));
        }
        let Some(lost) = self.waiting.pop() else { return Some(self.margin(Claim::Unknown, &[])) };
        self.attempt = self.attempt.again_without(lost);
        None
    }

    /// Does all the work.
    pub fn finish(&mut self) -> Margin {
        loop {
            if let Some(margin) = self.advance() {
                return margin;
            }
        }
    }

    /// Returns an untried voter on which writes may depend, if they depend on a tried voter.
    fn next_suspect(&self) -> Option<NodeId> {
        let depends_on_none = self.needed.is_empty() && self.missed.is_empty();
        if depends_on_none || self.attempt.is_plain {
            return None;
        }

        let status = status(&self.world);
        self.voters.iter().copied().find(|id| status.reaches(*id) && !self.tried.contains(id))
    }

    /// Ends the sets of one size. Returns the answer if no other size is needed.
    fn after_size(&mut self, size: usize) -> Option<Margin> {
        self.needed.sort_unstable();
        self.missed.sort_unstable();
        if let Some(&first) = self.needed.first() {
            let stand_for_all = !self.tries_all && self.most == 0 && self.attempt.is_plain;
            let are_all = self.needed.len() == self.voters.len() || stand_for_all;
            let claim = if are_all { Claim::Spare(0) } else { Claim::Needs(self.needed.clone()) };
            return Some(self.margin(claim, &[first]));
        }
        if let Some(&first) = self.missed.first() {
            return Some(self.margin(Claim::Misses(self.missed.clone()), &[first]));
        }

        if size <= self.most.max(1) {
            self.survived = size;
        }
        if self.survived < self.most.max(1) {
            return None;
        }
        Some(self.margin(Claim::Spare(self.survived), &[]))
    }

    /// Returns the next size. It tries the largest one first, and halves the range after a failure.
    fn size_after(&self, size: usize) -> usize {
        match size {
            _ if self.tries_all || size == 0 => size + 1,
            1 => self.most,
            _ => (self.survived + self.most).div_ceil(2),
        }
    }

    fn sets(&self, size: usize) -> Vec<Vec<NodeId>> {
        let voters = &self.voters;
        if self.tries_all {
            let set =
                |bits: u32| (0..voters.len()).filter(move |place| bits & 1 << place != 0).map(|place| voters[place]);
            let all = (0..1 << voters.len()).map(|bits| Vec::from_iter(set(bits)));
            return all.filter(|set| set.len() == size).collect();
        }

        let mut sets = Vec::from_iter(voters.windows(size).take(2).map(<[NodeId]>::to_vec));
        if size == 1 && voters.len() > 2 && !self.attempt.is_plain {
            // A weak server can be the only bridge between others.
            sets.extend(voters[2..].iter().rev().take(WEAKEST).map(|&server| vec![server]));
        }
        sets
    }

    fn margin(&self, claim: Claim, lost: &[NodeId]) -> Margin {
        let causes: Vec<Weakness> = match claim {
            Claim::Spare(1..) => weaknesses(&self.world),
            Claim::Unknown => Vec::new(),
            _ => causes(&self.world, lost),
        };
        Margin { claim, causes, counted: self.world.status().losses() }
    }
}
