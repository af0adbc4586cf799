//! The steps between the stages of an attack, forwards and backwards.
//!
//! Each stage has a run, a beginning and an end. A step forwards plays a stage from its beginning, and a step back
//! shows one at its end. So no stage depends on the way to it.

use std::time::Duration;

use raftarium_sim::Run;
use raftarium_sim::core::Instant;

use crate::state::learn::attack::{Attack, Stage};

/// The time that people can skip in an open attack, and how often the page looks at the cluster meanwhile.
const SKIP: Duration = Duration::from_millis(100);
/// How long a skip waits for the damage after the last of the known moves.
const DAMAGE_MAX: Duration = Duration::from_secs(2);

impl Attack {
    /// Returns the run of the stage.
    pub(in crate::state) fn run(&self) -> Option<Run> {
        let Some(damage) = &self.damage else { return self.level.attacked(&self.moves).ok() };
        Some(match (self.stage, &self.decision) {
            (Stage::Loss, _) => damage.loss.as_ref()?.run.clone(),
            (Stage::Decision, _) => self.shown_step()?.run.clone(),
            (Stage::WithRule, Some(decision)) => decision.with_rule.clone(),
            (Stage::WithRule, None) => damage.run.without_mistakes(),
            _ => damage.run.clone(),
        })
    }

    /// Returns the time at which the stage begins to play. `None` if it is a single moment.
    pub(in crate::state) fn begins(&self) -> Option<Instant> {
        match self.stage {
            Stage::Before(next @ 1..) => Some(self.level.at(self.moves.0.get(next - 1)?.after)),
            Stage::Loss => self.damage.as_ref().map(|damage| damage.at),
            Stage::WithRule => Some(self.parts()),
            Stage::Open | Stage::Before(0) | Stage::Damage | Stage::Decision => None,
        }
    }

    /// Returns the stage to which Back leads. `None` before the first move.
    pub(in crate::state) fn previous_stage(&self) -> Option<Stage> {
        match self.stage {
            Stage::Open => None,
            Stage::Before(next) => next.checked_sub(1).map(Stage::Before),
            Stage::Damage => self.moves.0.len().checked_sub(1).map(Stage::Before),
            Stage::Loss => Some(Stage::Damage),
            Stage::WithRule if self.decision.is_some() => Some(Stage::Decision),
            Stage::Decision | Stage::WithRule if self.damage.as_ref()?.spreads() => Some(Stage::Loss),
            Stage::Decision | Stage::WithRule => Some(Stage::Damage),
        }
    }

    /// Returns the time up to which a skip plays, unless the cluster breaks its promise earlier.
    pub(in crate::state) fn end_of_skip(&self, now: Instant) -> Instant {
        match self.ends() {
            Some(end) => end,
            None if self.stage == Stage::Open => now + SKIP,
            None => now.max(self.level.at(self.moves.last())) + DAMAGE_MAX,
        }
    }
}
