//! Follows the number of voters. Lists of voters give it exactly, and the size of a majority leaves two numbers.

use crate::explain::model::fact::Fact;
use crate::explain::timeline::servers::Servers;
use crate::moment::{Duration, MICROSECOND, Moment};

/// For this long after a start, lists are too short: the server repeats old ones, or is listed without a vote.
pub(super) const REPLAY: Duration = Duration::seconds(3);
/// The lists within this time are one record.
const ONE_LIST: Duration = Duration::seconds(1);
/// A larger majority comes from a damaged line.
const LARGEST_MAJORITY: usize = 100;

/// A number that a line gives.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Size {
    at: Moment,
    count: usize,
}

/// The sizes of the lists of voters, and of the majorities, each in order of time.
pub(super) struct Sizes {
    lists: Vec<Size>,
    majorities: Vec<Size>,
}

impl Sizes {
    pub(super) fn new(servers: &Servers) -> Self {
        let (mut lists, mut majorities) = (Vec::new(), Vec::new());
        for record in servers.records() {
            let size = |count| Size { at: record.at, count };
            match &record.fact {
                Fact::Voters(voters) => lists.push(size(voters.len())),
                Fact::Majority(needed @ 1..LARGEST_MAJORITY) => majorities.push(size(*needed)),
                _ => {}
            }
        }
        lists.sort();
        majorities.sort();

        // Consul and Nomad don't log their first list, so the first known one can be the result of removals.
        if let Some(&first) = lists.first() {
            let lines = servers.all.iter().flat_map(|server| server.between(first.at, first.at + ONE_LIST));
            let removals = lines.filter(|line| matches!(line.fact, Fact::Dropped(_))).count();
            lists.insert(0, Size { at: first.at - MICROSECOND, count: first.count + removals });
        }

        if servers.records().all(|record| !matches!(record.fact, Fact::Forced | Fact::Restored)) {
            lists.dedup_by(|later, earlier| later.count < earlier.count && follows_start(servers, later.at));
        }
        Self { lists, majorities }
    }

    /// Returns the number of voters at this time. `named` is the number of servers, if the logs name all of them.
    pub(super) fn voters(&self, at: Moment, named: Option<usize>) -> Option<usize> {
        let list = latest(&self.lists, at);
        let Some(majority) = latest(&self.majorities, at) else { return list.map(|list| list.count) };

        let is_valid = |list: &Size| majority.at < list.at && list.at <= at || list.count / 2 + 1 == majority.count;
        let odd = 2 * majority.count - 1;
        let guess = if named == Some(odd - 1) { odd - 1 } else { odd };
        Some(list.filter(is_valid).map_or(guess, |list| list.count))
    }
}

fn follows_start(servers: &Servers, at: Moment) -> bool {
    servers.all.iter().flat_map(|server| server.between(at - REPLAY, at)).any(|record| record.fact == Fact::Starts)
}

/// Returns the last size up to this time. Before the first one, returns the largest.
fn latest(sizes: &[Size], at: Moment) -> Option<Size> {
    let before = &sizes[..sizes.partition_point(|size| size.at <= at)];
    before.last().or_else(|| sizes.iter().max_by_key(|size| size.count)).copied()
}
