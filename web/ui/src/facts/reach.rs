//! Finds the servers that can reach each other despite cut links.

use raftarium_sim::core::{Membership, NodeId, Share};
use raftarium_sim::{CutView, View};

/// Whether the link from `from` to `to` is cut.
pub(crate) fn is_cut(cuts: &[CutView], from: NodeId, to: NodeId) -> bool {
    cuts.contains(&CutView { from, to })
}

/// The cut links. Each direction counts separately. A lookup takes constant time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reach {
    count: usize,
    cut: Vec<bool>,
}

impl Reach {
    pub(crate) fn of(view: &View) -> Self {
        Self::new(view.servers.len(), &view.cuts)
    }

    /// Reads the cut links between `count` servers, which are called S1, S2 and so on.
    pub(crate) fn new(count: usize, cuts: &[CutView]) -> Self {
        let mut reach = Self { count, cut: vec![false; count * count] };
        for cut in cuts {
            if let Some(at) = reach.place(cut.from, cut.to) {
                reach.cut[at] = true;
            }
        }
        reach
    }

    fn place(&self, from: NodeId, to: NodeId) -> Option<usize> {
        let at = |id: NodeId| usize::try_from(id.0).ok()?.checked_sub(1).filter(|at| *at < self.count);
        Some(at(from)? * self.count + at(to)?)
    }

    /// Whether the link from `from` to `to` is cut.
    pub(crate) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.place(from, to).is_some_and(|at| self.cut[at])
    }

    /// Whether cut links keep `server` from reaching a majority of the voters. The server itself counts, too. Without `members`,
    /// all servers are voters.
    pub(crate) fn is_cut_off(&self, server: NodeId, members: Option<&Membership>) -> bool {
        let is_joined = |other| other == server || !self.is_cut(server, other) && !self.is_cut(other, server);
        let joined = (1..=self.count as u64).map(NodeId).filter(|other| is_joined(*other)).count();
        let has_majority = members.map_or(joined * 2 > self.count, |it| Share::of(it, is_joined).is_majority());
        joined < self.count && !has_majority
    }

    /// Returns the groups of connected servers, sorted by their first members. Each server is given by its index. A
    /// link connects two servers if it works in at least one direction.
    pub(crate) fn groups(&self) -> Vec<Vec<usize>> {
        let joined = |a: usize, b: usize| !(self.cut[a * self.count + b] && self.cut[b * self.count + a]);
        let mut found: Vec<Vec<usize>> = Vec::new();
        let mut seen = vec![false; self.count];
        for first in 0..self.count {
            if seen[first] {
                continue;
            }
            seen[first] = true;
            let mut group = vec![first];
            let mut next = 0;
            while let Some(&at) = group.get(next) {
                next += 1;
                for (other, seen) in seen.iter_mut().enumerate() {
                    if !*seen && joined(at, other) {
                        *seen = true;
                        group.push(other);
                    }
                }
            }
            group.sort_unstable();
            found.push(group);
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cuts(pairs: &[(u64, u64)]) -> Vec<CutView> {
        let both = |&(a, b): &(u64, u64)| {
            [CutView { from: NodeId(a), to: NodeId(b) }, CutView { from: NodeId(b), to: NodeId(a) }]
        };
        pairs.iter().flat_map(both).collect()
    }

    #[test]
    fn connected_servers_form_a_group() {
        assert_eq!(Reach::new(5, &[]).groups(), [vec![0, 1, 2, 3, 4]]);
        let reach = Reach::new(5, &cuts(&[(1, 3), (1, 4), (1, 5), (2, 3), (2, 4), (2, 5)]));
        assert_eq!(reach.groups(), [vec![0, 1], vec![2, 3, 4]]);
        let cut_off: Vec<bool> = (1..=5).map(|id| reach.is_cut_off(NodeId(id), None)).collect();
        assert_eq!(cut_off, [true, true, false, false, false]);

        let three = Membership::with_learners([1, 2, 3].map(NodeId), []).expect("no server is named twice");
        let cut_off: Vec<bool> = (1..=5).map(|id| reach.is_cut_off(NodeId(id), Some(&three))).collect();
        assert_eq!(cut_off, [false, false, true, true, true], "removed servers make no majority");
    }

    #[test]
    fn a_link_that_works_one_way_connects_two_servers() {
        let reach = Reach::new(2, &[CutView { from: NodeId(1), to: NodeId(2) }]);
        assert_eq!(reach.groups().len(), 1);
        assert!(reach.is_cut(NodeId(1), NodeId(2)) && !reach.is_cut(NodeId(2), NodeId(1)));
    }

    #[test]
    fn without_cuts_no_server_is_cut_off() {
        assert!(!Reach::new(1, &[]).is_cut_off(NodeId(1), None));
        assert!(!Reach::new(2, &[]).is_cut_off(NodeId(2), None));
    }
}
