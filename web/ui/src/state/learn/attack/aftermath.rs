//! The steps between the stages of an attack, forwards and backwards.
//!
//! Each stage has a run, a beginning and an end. A step forwards plays a stage from its beginning, and a step back
//! shows one at its end. So no stage depends on the way to it.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::Run;
use raftarium_sim::core::Instant;
use raftarium_sim::levels::Decision;

use crate::state::learn::attack::{Attack, By, Stage};
use crate::state::{Page, State};

/// The time that people can skip in an open attack, and how often the page looks at the cluster meanwhile.
const SKIP: Duration = Duration::from_millis(100);
const GLANCE: Duration = Duration::from_millis(2);
/// How long a skip waits for the damage after the last of the known moves.
const DAMAGE_MAX: Duration = Duration::from_secs(2);

impl Attack {
    /// Returns the run of the stage.
    fn run(&self) -> Option<Run> {
        let Some(damage) = &self.damage else { return self.level.attacked(&self.moves).ok() };
        Some(match (self.stage, &self.decision) {
            (Stage::Loss, _) => damage.loss.run.clone(),
            (Stage::WithRule, Some(decision)) => decision.with_rule.clone(),
            (Stage::WithRule, None) => damage.run.without_mistakes(),
            _ => damage.run.clone(),
        })
    }

    /// Returns the time at which the stage begins to play. `None` if it is a single moment.
    fn begins(&self) -> Option<Instant> {
        match self.stage {
            Stage::Before(next @ 1..) => self.just_before(next - 1),
            Stage::Loss => self.damage.as_ref().map(|damage| damage.at),
            Stage::WithoutRule | Stage::WithRule => Some(self.parts()),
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
            Stage::WithoutRule | Stage::WithRule if self.decision.is_some() => Some(Stage::Decision),
            Stage::Decision | Stage::WithoutRule | Stage::WithRule => Some(Stage::Loss),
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

impl State {
    pub(in crate::state) fn step_on(&mut self, attack: &Attack) {
        match attack.stage {
            Stage::Open if attack.is_finished() => self.give_up(attack),
            Stage::Open => {
                let mut solved = attack.afresh();
                (solved.moves, solved.by) = (attack.level.solution.clone(), By::Page);
                self.begin_attack(solved);
                self.show_end_of(Stage::Before(0));
            }
            _ if !attack.is_over => self.skip(attack),
            _ if attack.is_finished() && attack.name.is_none() => self.show_page(Some(Page::Map)),
            _ if attack.is_finished() => self.opening.wanted = Some(Rc::new(attack.successor(&self.visitor.progress))),
            Stage::Before(next) => self.play_stage(Stage::Before(next + 1)),
            Stage::Damage => self.play_stage(Stage::Loss),
            Stage::Loss => self.switch_rule_on(attack),
            Stage::Decision | Stage::WithoutRule | Stage::WithRule => self.play_stage(Stage::WithRule),
        }
    }

    pub(in crate::state) fn step_back(&mut self, attack: &Attack) {
        match attack.previous_stage() {
            Some(stage) => self.show_end_of(stage),
            None if attack.stage == Stage::Open => {}
            None => self.begin_attack(attack.afresh()),
        }
    }

    /// Ends a level that nobody has solved, and shows the rules that protect it.
    fn give_up(&mut self, attack: &Attack) {
        if let Some(name) = &attack.name {
            Rc::make_mut(&mut self.visitor.progress).torn(name, 0);
        }
        self.show_page(Some(Page::Sheet));
    }

    /// Shows the decision. Without one, the whole attack plays with the rule on.
    fn switch_rule_on(&mut self, attack: &Attack) {
        let Some(damage) = &attack.damage else { return };
        let find = || Decision::find(&damage.run, attack.level.begins, damage.at).map(Rc::new);
        let decision = attack.decision.clone().or_else(find);

        let stage = if decision.is_some() { Stage::Decision } else { Stage::WithRule };
        self.place.edit_attack(|attack| attack.decision = decision);
        self.play_stage(stage);
    }

    /// Plays a stage from its beginning. With reduced motion, goes to its end.
    pub(in crate::state) fn play_stage(&mut self, stage: Stage) {
        self.show_stage(stage, Attack::begins);

        match self.attack().cloned() {
            Some(attack) if self.visitor.ease.still => self.skip(&attack),
            _ => self.playback.playing = self.can_play(),
        }
    }

    fn show_end_of(&mut self, stage: Stage) {
        self.show_stage(stage, Attack::ends);
    }

    /// Shows a stage at the given moment, or else at its end.
    fn show_stage(&mut self, stage: Stage, moment: fn(&Attack) -> Option<Instant>) {
        self.place.edit_attack(|attack| (attack.stage, attack.is_over) = (stage, false));
        let Some(attack) = self.attack() else { return };

        if let (Some(run), Some(at)) = (attack.run(), moment(attack).or_else(|| attack.ends())) {
            self.show_run(run, at);
            self.judge_attack();
        }
    }

    pub(in crate::state) fn skip(&mut self, attack: &Attack) {
        let until = attack.end_of_skip(self.playback.now);
        while self.playback.now < until && self.can_play() {
            // Once the damage is known, nothing on the way can stop the stage.
            let next = if attack.damage.is_some() { until } else { until.min(self.playback.now + GLANCE) };
            self.go(|timeline| timeline.seek(next));
            self.judge_attack();
        }
    }
}
