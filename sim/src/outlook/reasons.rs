//! The reasons of the answers, as a student would write them in an exam.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, NodeId};

use super::barrier::Barrier;
use super::log::{Log, majority};
use super::plan::{Plan, voters};
use crate::model::naming::{Name, Naming};
use crate::model::reason::{Reason, because_named};
use crate::model::text::{count, list, subject};

/// Voters with their logs.
#[derive(Clone, Copy)]
pub(crate) struct VoterLogs<'a> {
    pub(crate) ids: &'a [NodeId],
    pub(crate) logs: &'a [Log],
    pub(crate) naming: Naming<'a>,
}

/// Returns `entry 2 of term 3`.
pub(crate) fn entry(id: EntryId) -> String {
    format!("entry {} of term {}", id.index, id.term)
}

/// Returns `ends with entry 2 of term 3`, or `is empty`.
pub(crate) fn ends(last: EntryId) -> String {
    match last.index {
        LogIndex::ZERO => "is empty".into(),
        LogIndex::MAX => format!("can get more entries of term {}", last.term),
        _ => format!("ends with {}", entry(last)),
    }
}

impl VoterLogs<'_> {
    pub(crate) fn name(&self, server: usize) -> Name<'_> {
        self.naming.of(self.ids[server])
    }

    fn names(&self, servers: impl IntoIterator<Item = usize>) -> Vec<String> {
        self.naming.each(&Vec::from_iter(servers.into_iter().map(|server| self.ids[server])))
    }

    /// Words the comparison that a voter would make for a candidate (§5.4.1).
    pub(crate) fn comparison(&self, candidate: usize, voter: usize) -> String {
        let theirs = self.logs[candidate].last();
        let reason = Reason::Logs { candidate: self.ids[candidate], theirs, own: self.logs[voter].last() };
        because_named(self.ids[voter], &reason, self.naming)
    }

    /// Counts the votes of a candidate in a new term.
    pub(crate) fn election(&self, candidate: usize) -> String {
        let (id, last) = (self.name(candidate), self.logs[candidate].last());
        let granted = voters(self.logs, candidate);
        let mut sentences = Vec::from([format!("The log of {id} {}.", ends(last))]);

        // The oldest log among the refusing voters is the closest case, so it explains the others, too.
        let refusers = (0..self.ids.len()).filter(|voter| *voter != candidate && !granted.contains(voter));
        if let Some(oldest) = refusers.clone().min_by_key(|&voter| self.logs[voter].rank()) {
            let refuse = subject(&self.names(refusers), "refuses its request:", "refuse its request. For example,");
            sentences.push(format!("{refuse} {}.", self.comparison(candidate, oldest)));
        }

        let (votes, needed) = (granted.len() + 1, majority(self.ids.len()));
        sentences.push(if granted.is_empty() {
            format!("{id} gets only its own vote, and needs {needed} (§5.4.1).")
        } else {
            let have = subject(&self.names(granted), "has", "have");
            format!("{have} no newer log. With its own vote, {id} gets {votes}, and needs {needed} (§5.4.1).")
        });
        sentences.join(" ")
    }

    /// Explains why all later leaders have an entry. `rival` is the newest possible log without it.
    pub(super) fn safe(&self, rival: Option<(usize, &Log)>, id: EntryId, barrier: Option<&Barrier>) -> String {
        let (Some((rival, log)), Some(barrier)) = (rival, barrier) else {
            return "Each server has it, so each leader will have it. Only a leader without an entry can replace it."
                .into();
        };

        let guards = self.names(barrier.guards.iter().copied());
        let have = subject(&guards, "has", "have");
        let refuse = if guards.len() == 1 { "refuses" } else { "refuse" };
        let mut reason = format!(
            "The newest log without it is {}. {have} the entry in a newer log, and {refuse} \
             such a candidate. The others are too few for a majority (§5.4.1).",
            self.owned(rival, log)
        );
        if log.last().is_up_to_date_with(id) {
            reason += &format!(" {}", lasting(barrier));
        }
        reason
    }

    /// Explains why no later leader has an entry. `holder` is the newest possible log with it.
    pub(super) fn doomed(&self, holder: Option<(usize, &Log)>, barrier: Option<&Barrier>) -> String {
        let (Some((holder, log)), Some(barrier)) = (holder, barrier) else {
            return "No voter has it, and no leader can still send it.".into();
        };
        format!("The newest log with it is {}. {}", self.owned(holder, log), self.never(barrier))
    }

    /// Returns `that of S2, which ends with …`. The server may not have this log yet.
    fn owned(&self, server: usize, log: &Log) -> String {
        let (id, ends) = (self.name(server), ends(log.last()));
        if *log == self.logs[server] {
            format!("that of {id}, which {ends}")
        } else {
            format!("a later log of {id}, which {ends}")
        }
    }

    /// Explains why a log below the barrier never wins.
    fn never(&self, barrier: &Barrier) -> String {
        let have = subject(&self.names(barrier.guards.iter().copied()), "has a newer log", "have newer logs");
        format!("{have}, and the others are too few for a majority (§5.4.1). {}", lasting(barrier))
    }

    /// Explains how the last leader of a plan wins: `S5 can win with the votes of S2 and S3, which have …`.
    pub(crate) fn way(&self, plan: &Plan) -> String {
        let victory = plan.victory();
        let id = self.name(victory.leader);

        if let [.., helper, _] = plan.reigns.as_slice() {
            let leader = self.name(helper.leader);
            let followers = list(&self.names(helper.sends.iter().map(|send| send.to)));
            let earlier = count(plan.reigns.len() as u64 - 1, "election", "elections");
            return format!(
                "{id} can win after {earlier} of others: as leader, {leader} can replace the newer entries of {followers} \
                 by older ones of its own. Then {id} gets a majority."
            );
        }

        let voters = &victory.voters[..majority(self.ids.len()) - 1];
        let Some(&newest) = voters.iter().max_by_key(|&&voter| self.logs[voter].rank()) else {
            return format!("{id} can win alone.");
        };
        let (own, theirs) = (self.logs[victory.leader].last(), self.logs[newest].last());
        let compared =
            if own == theirs { String::new() } else { format!(": {}", self.comparison(victory.leader, newest)) };

        let votes = if voters.len() == 1 { "vote" } else { "votes" };
        let logs = if voters.len() == 1 { "which has" } else { "which have" };
        let voters = list(&self.names(voters.iter().copied()));
        format!("{id} can win with the {votes} of {voters}, {logs} no newer log{compared} (§5.4.1).")
    }
}

/// Explains why the logs above a barrier stay there.
fn lasting(barrier: &Barrier) -> String {
    if barrier.shared == LogIndex::ZERO {
        return "No leader can make these logs older, because each possible leader has only newer entries.".into();
    }
    let shared = barrier.shared;
    format!(
        "No leader can make these logs older: each possible leader has their entries up to index {shared}, and only newer \
         ones after that."
    )
}
