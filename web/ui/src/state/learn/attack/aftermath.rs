//! The steps between the phases of an attack, forwards and backwards.
//!
//! Each phase has a run, a beginning and an end. A step forwards plays a phase from its beginning, and a step back
//! shows one at its end. So no phase depends on the way to it.

use std::time::Duration;

use raftarium_sim::Run;
use raftarium_sim::core::Instant;

use crate::state::learn::attack::{Attack, Phase};

/// The time that people can skip in an open attack, and how often the page looks at the cluster meanwhile.
const SKIP: Duration = Duration::from_millis(100);
/// How long a skip waits for the damage after the last of the known moves.
const DAMAGE_MAX: Duration = Duration::from_secs(2);

impl Attack {
    /// Returns the run of the phase.
    pub(in crate::state) fn run(&self) -> Option<Run> {
        let Some(damage) = &self.damage else { return self.level.attacked(&self.moves).ok() };
        Some(match (self.phase, &self.decision) {
            (Phase::Loss, _) => damage.loss.as_ref()?.run.clone(),
            (Phase::Decision | Phase::WithRule, Some(decision)) => decision.with_rule.clone(),
            (Phase::WithRule, None) => damage.run.without_mistakes(),
            _ => damage.run.clone(),
        })
    }

    /// Returns the time at which the phase begins to play. `None` if it is a single moment.
    pub(in crate::state) fn begins(&self) -> Option<Instant> {
        match self.phase {
            Phase::Before(next @ 1..) => Some(self.level.at(self.moves.0.get(next - 1)?.after)),
            Phase::Loss => self.damage.as_ref().map(|damage| damage.at),
            Phase::WithRule => Some(self.parts()),
            Phase::Open | Phase::Before(0) | Phase::Damage | Phase::Decision => None,
        }
    }

    /// Returns the phase to which Back leads. `None` before the first move.
    pub(in crate::state) fn previous_phase(&self) -> Option<Phase> {
        match self.phase {
            Phase::Open => None,
            Phase::Before(next) => next.checked_sub(1).map(Phase::Before),
            Phase::Damage => self.moves.0.len().checked_sub(1).map(Phase::Before),
            Phase::Loss => Some(Phase::Damage),
            Phase::WithRule if self.decision.is_some() => Some(Phase::Decision),
            Phase::Decision | Phase::WithRule if self.damage.as_ref()?.spreads() => Some(Phase::Loss),
            Phase::Decision | Phase::WithRule => Some(Phase::Damage),
        }
    }

    /// Returns the time up to which a skip plays, unless the cluster breaks its promise earlier.
    pub(in crate::state) fn end_of_skip(&self, now: Instant) -> Instant {
        match self.ends() {
            Some(end) => end,
            None if self.phase == Phase::Open => now + SKIP,
            None => now.max(self.level.at(self.moves.last())) + DAMAGE_MAX,
        }
    }
}
