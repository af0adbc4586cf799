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
            _ if attack.is_finished() => self.opening.wanted = Some(Rc::new(self.after_attack(attack))),
            Stage::Before(next) => self.play_stage(Stage::Before(next + 1)),
            Stage::Damage => self.play_stage(Stage::Loss),
            Stage::Loss => self.switch_rule_on(attack),
            Stage::Decision | Stage::WithoutRule | Stage::WithRule => self.play_stage(Stage::WithRule),
        }
    }

    pub(in crate::state) fn step_back(&mut self, attack: &Attack) {
        let before = |moves: usize| moves.checked_sub(1).map(Stage::Before);
        let previous = match attack.stage {
            Stage::Open => return,
            Stage::Before(next) => before(next),
            Stage::Damage => before(attack.moves.0.len()),
            Stage::Loss => Some(Stage::Damage),
            Stage::WithoutRule | Stage::WithRule if attack.decision.is_some() => Some(Stage::Decision),
            Stage::Decision | Stage::WithoutRule | Stage::WithRule => Some(Stage::Loss),
        };

        match previous {
            Some(stage) => self.show_end_of(stage),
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
        self.edit_attack(|attack| attack.decision = decision);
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
        self.edit_attack(|attack| (attack.stage, attack.is_over) = (stage, false));
        let Some(attack) = self.attack() else { return };

        if let (Some(run), Some(at)) = (attack.run(), moment(attack).or_else(|| attack.ends())) {
            self.show_run(run, at);
            self.judge_attack();
        }
    }

    pub(in crate::state) fn skip(&mut self, attack: &Attack) {
        let now = self.playback.now;
        let until = match attack.ends() {
            Some(end) => end,
            None if attack.stage == Stage::Open => now + SKIP,
            None => now.max(attack.level.at(attack.moves.last())) + DAMAGE_MAX,
        };

        while self.playback.now < until && self.can_play() {
            // Once the damage is known, nothing on the way can stop the stage.
            let next = if attack.damage.is_some() { until } else { until.min(self.playback.now + GLANCE) };
            self.go(|timeline| timeline.seek(next));
            self.judge_attack();
        }
    }
}
