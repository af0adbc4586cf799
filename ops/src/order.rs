//! The safest order of membership changes.

use alloc::vec;
use alloc::vec::Vec;
use core::cmp::Reverse;

use raftarium_core::NodeId;
use raftarium_core::quorum::majority;

use crate::advisor::Advisor;
use crate::status::ClusterStatus;

/// Up to this number of changes, all orders are compared. More changes keep the order of their pairs.
const COMPARED_MAX: usize = 12;

/// A change of one voter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// The server begins to vote.
    Join(NodeId),
    /// The server stops voting.
    Retire(NodeId),
}

/// The safety of a cluster between two changes. Greater is safer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Safety {
    /// The number of servers that may fail, whichever they are.
    spare: usize,
    /// The number of zones that may not fail.
    zones: Reverse<usize>,
}

impl Safety {
    const BEST: Self = Self { spare: usize::MAX, zones: Reverse(0) };
}

impl Advisor<'_> {
    /// Pairs the servers that join with those that retire. The servers of a pair are in the same zone, if possible.
    pub(crate) fn pairs(&self, mut joins: Vec<NodeId>, retires: &[NodeId]) -> Vec<Turn> {
        let zone = |id: NodeId| self.status.server(id).map_or("", |server| &*server.zone);
        let mut partners: Vec<Option<NodeId>> = Vec::new();
        for &id in retires {
            let place = joins.iter().position(|&new| !zone(id).is_empty() && zone(new) == zone(id));
            partners.push(place.map(|place| joins.remove(place)));
        }
        let mut rest = joins.into_iter();
        for partner in partners.iter_mut().filter(|partner| partner.is_none()) {
            *partner = rest.next();
        }
        // A server without a successor leaves late.
        let (mut pairs, late): (Vec<_>, Vec<_>) =
            partners.into_iter().zip(retires).partition(|(join, _)| join.is_some());
        pairs.extend(late);
        let turns = pairs.into_iter().flat_map(|(join, &retire)| [join.map(Turn::Join), Some(Turn::Retire(retire))]);
        turns.flatten().chain(rest.map(Turn::Join)).collect()
    }

    /// Returns these changes in the order with the safest worst moment. Equal orders keep the given one. Returns `None`
    /// if the system allows no order.
    pub(crate) fn order(&self, start: &ClusterStatus, turns: Vec<Turn>) -> Option<Vec<Turn>> {
        let simple = self.witnesses.is_empty() && self.learners_max.is_none() && start.zones().is_empty();
        if simple || turns.len() > COMPARED_MAX {
            return Some(turns);
        }
        let (seats, zones) = (self.seats(start, &turns), start.zones().len());
        // A set of changes is a number with one bit for each of them. `rest` has the worst moment after each set, and
        // `through` also includes the moment directly after it.
        let all = (1_usize << turns.len()) - 1;
        let (mut rest, mut through) = (vec![None; all + 1], vec![None; all + 1]);
        (rest[all], through[all]) = (Some(Safety::BEST), Some(Safety::BEST));
        let next = |set: usize| (0..turns.len()).map(|bit| 1 << bit).filter(move |bit| set & bit == 0);
        for set in (0..all).rev() {
            let allowed = |bit: &usize| self.allows(start, &turns, set, *bit);
            rest[set] = next(set).filter(allowed).filter_map(|bit| through[set | bit]).max();
            through[set] = rest[set].and_then(|rest| Some(rest.min(safety(&seats, zones, set)?)));
        }
        let (mut set, mut order) = (0, Vec::new());
        while set != all {
            let best = rest[set]?;
            let bit =
                next(set).find(|&bit| through[set | bit] == Some(best) && self.allows(start, &turns, set, bit))?;
            order.push(turns[bit.trailing_zeros() as usize]);
            set |= bit;
        }
        Some(order)
    }

    /// Whether the system allows one more change after `set`. A new server is a learner before it votes.
    fn allows(&self, start: &ClusterStatus, turns: &[Turn], set: usize, bit: usize) -> bool {
        let Some(max) = self.learners_max else { return true };
        let Turn::Join(new) = turns[bit.trailing_zeros() as usize] else { return true };
        let promoted = |id: &&NodeId| (0..turns.len()).any(|bit| set & 1 << bit != 0 && turns[bit] == Turn::Join(**id));
        let learners = start.membership.learners();
        start.membership.has(new) || learners.len() - learners.iter().filter(promoted).count() < max
    }

    /// Returns all old and new voters.
    fn seats(&self, start: &ClusterStatus, turns: &[Turn]) -> Vec<Seat> {
        let zones = start.zones();
        let bit = |turn: Turn| turns.iter().position(|&other| other == turn).map_or(0, |place| 1 << place);
        let new = turns.iter().filter_map(|turn| match *turn {
            Turn::Join(id) => Some(id),
            Turn::Retire(_) => None,
        });
        let seat = |id: NodeId| Seat {
            zone: start.server(id).and_then(|server| zones.iter().position(|&zone| zone == server.zone)),
            is_alive: start.reaches(id),
            has_data: !self.witnesses.contains(&id),
            joins: bit(Turn::Join(id)),
            retires: bit(Turn::Retire(id)),
        };
        start.membership.voters().iter().copied().chain(new).map(seat).collect()
    }
}

/// A voter before, between or after the changes.
struct Seat {
    zone: Option<usize>,
    is_alive: bool,
    has_data: bool,
    /// The bit of the change after which the server votes. 0 if it votes from the start.
    joins: usize,
    /// The bit of the change after which the server does not vote. 0 if it stays.
    retires: usize,
}

/// Returns the safety after a set of changes. `None` if no voter would remain, or writes would stop.
fn safety(seats: &[Seat], zones: usize, set: usize) -> Option<Safety> {
    let voters = || seats.iter().filter(|seat| set & seat.joins == seat.joins && set & seat.retires == 0);
    let needed = majority(voters().count());
    // Without witnesses, each voter has data, and a majority includes one.
    let spare = |lost: Option<usize>| {
        let (mut left, mut data) = (0_usize, 0_usize);
        for seat in voters().filter(|seat| seat.is_alive && (lost.is_none() || seat.zone != lost)) {
            left += 1;
            data += usize::from(seat.has_data);
        }
        Some(left.checked_sub(needed)?.min(data.checked_sub(1)?))
    };
    let fatal = (0..zones).filter(|&zone| spare(Some(zone)).is_none()).count();
    Some(Safety { spare: spare(None)?, zones: Reverse(fatal) })
}
