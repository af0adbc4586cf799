//! Tells an attacker that the attempt has failed, and why.
//!
//! The story of the run tells everything that happens in the cluster, but it knows neither the goal nor the tools.

use std::time::Duration;

use raftarium_sim::core::Mistake;
use raftarium_sim::levels::{Reserve, Shows, fork, receipts};
use raftarium_sim::{RequestStatus, View};

use crate::facts::promise::has;
use crate::state::learn::attack::{Attack, Phase, Prey};

/// How long after the last move the damage may still come. That is enough for two of the longest election timeouts.
const PATIENCE: Duration = Duration::from_millis(600);

impl Attack {
    /// Returns the reason why an open attack has failed. `None` while there is hope.
    pub(crate) fn dead_end(&self) -> Option<&'static str> {
        self.failure.filter(|_| self.phase == Phase::Open)
    }

    /// Returns the reason why an open attack can no longer succeed, at the moment at which it fails.
    pub(in crate::state) fn new_dead_end(&self, view: &View) -> Option<&'static str> {
        if self.phase != Phase::Open || self.failure.is_some() {
            return None;
        }
        if let Some(prey) = self.missed {
            return Some(harmless(prey));
        }
        if self.is_too_late_to_lose(view) {
            return Some("The client has all its answers, so it is too late to lose one.");
        }
        if self.needs_different_logs() && fork(view).is_none() {
            return Some("The leader has replaced the entry that differed, and the attack needed that entry.");
        }

        // The last move may still lead to an election.
        if self.moves.0.is_empty() || view.now <= self.level.at(self.moves.last()) + PATIENCE {
            return None;
        }
        if Reserve::of(&self.level).is_used_up(view) && is_all_replicated(view) {
            return Some("Every server has every saved write, and the client has no more writes to send.");
        }
        let can_repair = !view.cuts.is_empty() || view.servers.iter().any(|server| server.role.is_none());
        (self.tools().are_used_up() && !can_repair).then_some("You have no moves left, and the promise still holds.")
    }

    /// Records a dead end. It stays until the next attempt, whatever the cluster does meanwhile.
    pub(in crate::state) const fn fail(&mut self, reason: &'static str) {
        self.failure = Some(reason);
    }

    fn is_too_late_to_lose(&self, view: &View) -> bool {
        self.offers_prey()
            && self.moves.0.is_empty()
            && view.requests.iter().all(|request| request.status != RequestStatus::Waiting)
    }

    fn needs_different_logs(&self) -> bool {
        self.level.shows == Shows::First || self.mistake() == Some(Mistake::CommitEarlierTerms)
    }
}

/// Whether the clients wait for nothing, and every server has every saved write.
fn is_all_replicated(view: &View) -> bool {
    view.requests.iter().all(|request| request.status != RequestStatus::Waiting)
        && receipts(view).iter().all(|receipt| view.servers.iter().all(|server| has(server, receipt)))
}

/// Says why a lost message does no harm.
const fn harmless(prey: Prey) -> &'static str {
    match prey {
        Prey::Request => "No server got this request. The client sends it again, and the servers count it once.",
        Prey::Copy | Prey::Answer => "The leader sends this entry again, into the same place. So it counts once.",
    }
}
