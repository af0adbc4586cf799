//! Tells who can win an election, and whether an entry can still be lost.
//!
//! Each answer needs evidence. "Never" needs a barrier that no later election can break, whatever the running leaders, the
//! messages under way and the unfinished writes do. "Can" needs a plan that begins with logs that the servers have. Without
//! either, the answer is [`Fate::Unknown`]. All answers assume correct servers, disks that keep their data, and settled members.
//!
//! `barrier.rs` proves that a log can never win, and `plan.rs` finds the elections after which any
//! other log wins. `doubt.rs` notices when an assumption no longer holds, for example after a disk
//! was wiped.

mod barrier;
pub(crate) mod copies;
pub(crate) mod doubt;
pub(crate) mod log;
pub(crate) mod pending;
pub(crate) mod plan;
pub(crate) mod reasons;
#[doc(hidden)]
pub mod split_vote;
#[cfg(test)]
mod tests;
#[doc(hidden)]
pub mod writes;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{EntryId, NodeId};
use serde::{Deserialize, Serialize};

use self::barrier::Barrier;
use self::doubt::Doubt;
use self::log::Log;
use self::pending::Logs;
use self::plan::Plan;
use self::reasons::VoterLogs;
use crate::model::command::Timed;
use crate::model::naming::Naming;
use crate::model::order::Order;
use crate::timeline::Timeline;
use crate::world::World;

/// The future of an entry. A safe entry need not be committed, because later leaders may have made its copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    /// Every later leader has the entry.
    Safe,
    /// The entry can be lost, and it can be committed.
    Open,
    /// No later leader has the entry.
    Doomed,
    /// There is no evidence for one of the others.
    Unknown,
}

/// A fate with its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Prospect {
    /// The fate.
    pub fate: Fate,
    /// The reason, in whole sentences.
    pub reason: String,
    /// For an open entry: a server that can become leader without it.
    pub rival: Option<NodeId>,
}

/// The votes that a server's log would get in a new term.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Election {
    /// Whether a majority has no newer log.
    pub can_win: bool,
    /// The voters with a newer log.
    pub newer: Vec<NodeId>,
    /// The compared numbers, in whole sentences.
    pub reason: String,
}

impl From<Doubt> for Prospect {
    fn from(doubt: Doubt) -> Self {
        Self { fate: Fate::Unknown, reason: doubt.to_string(), rival: None }
    }
}

/// Returns the future of an entry at the current moment.
#[must_use]
pub fn entry(timeline: &Timeline, id: EntryId) -> Prospect {
    match Outlook::of(timeline.world(), timeline.commands()) {
        Ok(outlook) => outlook.prospect(id),
        Err(doubt) => doubt.into(),
    }
}

/// Compares the log of a voter with those of the others, whether they run or not. `None` if the server is no voter, or if Raft's
/// assumptions don't hold.
#[must_use]
pub fn election(timeline: &Timeline, server: NodeId) -> Option<Election> {
    let outlook = Outlook::of(timeline.world(), timeline.commands()).ok()?;
    let candidate = outlook.ids.iter().position(|id| *id == server)?;
    let cluster = outlook.cluster(0);
    let newer = cluster.ids.iter().zip(cluster.logs).filter(|(_, log)| log.rank() > cluster.logs[candidate].rank());
    let newer = newer.map(|(id, _)| *id).collect();
    Some(Election { can_win: plan::can_win(cluster.logs, candidate), newer, reason: cluster.election(candidate) })
}

/// All that can become of the logs of a world.
pub(crate) struct Outlook {
    /// The voters.
    ids: Vec<NodeId>,
    /// The names of the servers in the reasons. Empty for S1, S2 and so on.
    names: Vec<String>,
    /// Logs that the voters can have together. The first ones are the current logs.
    starts: Vec<Vec<Log>>,
    /// The logs that each voter may get without a new election.
    possible: Vec<Vec<Log>>,
    barrier: Option<Barrier>,
}

/// A plan, and the position of the logs with which it begins.
pub(crate) struct Way {
    pub(crate) start: usize,
    pub(crate) plan: Plan,
}

impl Outlook {
    pub(crate) fn of(world: &World, commands: &[Timed]) -> Result<Self, Doubt> {
        let logs = Logs::of(world);
        let voters = doubt::voters(world, &logs, commands)?;
        let current = Vec::from_iter(voters.iter().map(|voter| logs.current(voter)));
        if !current.iter().all(|log| current.iter().all(|other| log.fits(other))) {
            return Err(Doubt::Impossible);
        }

        // If all messages are lost, the servers can finish their writes, or crash before that.
        let on_disk = voters.iter().map(|voter| logs.on_disk(voter)).collect();
        let possible = logs.possible(&voters);
        let ids = voters.iter().map(|voter| voter.id).collect();
        Ok(Self {
            ids,
            names: Vec::new(),
            starts: vec![current, on_disk],
            barrier: Barrier::highest(&possible),
            possible,
        })
    }

    /// Returns the outlook of servers without a leader, messages or unfinished writes. The logs must fit each other.
    pub(crate) fn at_rest(logs: &[Log]) -> Self {
        let possible = Vec::from_iter(logs.iter().map(|log| vec![log.clone()]));
        let ids = (1..=logs.len() as u64).map(NodeId).collect();
        Self { ids, names: Vec::new(), starts: vec![logs.into()], barrier: Barrier::highest(&possible), possible }
    }

    /// Gives the servers other names in all reasons.
    pub(crate) fn named(self, names: &[String]) -> Self {
        Self { names: names.into(), ..self }
    }

    /// Adds logs that the voters can reach. Returns their position.
    pub(crate) fn add_start(&mut self, logs: Vec<Log>) -> usize {
        self.starts.push(logs);
        self.starts.len() - 1
    }

    pub(crate) fn cluster(&self, start: usize) -> VoterLogs<'_> {
        VoterLogs { ids: &self.ids, logs: &self.starts[start], naming: Naming(&self.names) }
    }

    /// Whether a log can never win.
    pub(crate) fn is_barred(&self, log: &Log) -> bool {
        self.barrier.as_ref().is_some_and(|barrier| log.rank() <= barrier.rank)
    }

    /// Whether the fate of a current entry is unknown.
    pub(crate) fn has_gaps(&self) -> bool {
        let can_change = self.possible.iter().any(|logs| logs.iter().any(|log| *log != logs[0]));
        can_change
            && self.starts[0].iter().flat_map(Log::entries).any(|entry| self.prospect(entry).fate == Fate::Unknown)
    }

    /// Returns a way to a leader that fits, by its position and its log. Of equally short ways, it prefers the newest log.
    pub(crate) fn way(&self, fits: impl Fn(usize, &Log) -> bool) -> Option<Way> {
        self.starts.iter().enumerate().find_map(|(start, logs)| {
            let mut candidates = Vec::from_iter((0..logs.len()).filter(|&server| fits(server, &logs[server])));
            candidates.order_by_key(|&server| core::cmp::Reverse(logs[server].rank()));
            Some(Way { start, plan: Plan::to_elect_any(logs, candidates.into_iter())? })
        })
    }

    /// Whether every later leader has an entry.
    pub(crate) fn is_safe(&self, id: EntryId) -> bool {
        self.newest(|log| !log.contains(id)).is_none_or(|(_, rival)| self.is_barred(rival))
    }

    pub(crate) fn prospect(&self, id: EntryId) -> Prospect {
        let (cluster, barrier) = (self.cluster(0), self.barrier.as_ref());
        let is_barred = |(_, log): (usize, &Log)| self.is_barred(log);

        if self.is_safe(id) {
            let rival = self.newest(|log| !log.contains(id));
            return Prospect { fate: Fate::Safe, reason: cluster.safe(rival, id, barrier), rival: None };
        }
        let holder = self.newest(|log| log.contains(id));
        if holder.is_none_or(is_barred) {
            return Prospect { fate: Fate::Doomed, reason: cluster.doomed(holder, barrier), rival: None };
        }

        let (Some(loss), Some(commit)) = (self.way(|_, log| !log.contains(id)), self.way(|_, log| log.contains(id)))
        else {
            let reason = "It depends on messages under way, on unfinished writes, or on a deposed leader.".into();
            return Prospect { fate: Fate::Unknown, reason, rival: None };
        };
        let [loser, keeper] = [&loss, &commit].map(|way| self.ids[way.plan.victory().leader]);
        let reason = format!(
            "{}{loser} lacks it, and could replace it as leader. {} {keeper} has it, and can still win and commit it.",
            if loss.start == 0 { "" } else { "The logs can still change without an election. Then " },
            self.cluster(loss.start).way(&loss.plan),
            loser = cluster.naming.of(loser),
            keeper = cluster.naming.of(keeper)
        );
        Prospect { fate: Fate::Open, reason, rival: Some(loser) }
    }

    /// Returns the newest possible log that fits, with its server. It prefers the server that has this log now.
    fn newest(&self, fits: impl Fn(&Log) -> bool) -> Option<(usize, &Log)> {
        let all = self.possible.iter().enumerate().flat_map(|(server, logs)| logs.iter().map(move |log| (server, log)));
        all.filter(|(_, log)| fits(log)).max_by_key(|&(server, log)| (log.rank(), *log == self.starts[0][server]))
    }
}
