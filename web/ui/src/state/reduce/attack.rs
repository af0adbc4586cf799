//! Plays the moves and the phases of an attack on the run.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::levels::{Move, Reserve, TimedMove, Torn};
use raftarium_sim::{Command, Run, Shared, World};

use crate::progress::path::Station;
use crate::state::learn::attack::damage::Damage;
use crate::state::learn::attack::{Attack, AttackAction, By, OpenedLevel, Phase, Prey};
use crate::state::learn::lesson::Learning;
use crate::state::{About, Action, Page, PanelAction, Place, PlaceAction, PlaybackAction, RunAction, Selection, State};
use crate::widgets::sentence;

const GLANCE: Duration = Duration::from_millis(2);

impl State {
    /// Opens a level. If it has moves, the page first shows this attack.
    pub(crate) fn open_level(&mut self, opened: OpenedLevel) {
        let OpenedLevel { level, name, .. } = &opened;
        self.opening.wanted = None;
        if name.is_some() {
            Rc::make_mut(&mut self.visitor.progress).continues_with(Station::Attack(level.number));
        }

        // Screen readers would otherwise still find the last announcement of the previous place.
        let title = format!("Attack: {}", level.title);
        self.begin_attack(Attack::of_level(opened));
        self.announce(title);
    }

    /// Goes to the beginning of an attack.
    pub(in crate::state) fn begin_attack(&mut self, attack: Attack) {
        let run = match attack.level.attacked(&attack.moves) {
            Ok(run) => run,
            Err(error) => return self.show_notice(About::Address, format!("The attack cannot be shown: {error}.")),
        };
        if self.show_run(run, attack.level.begins) {
            self.playback.playing = !self.visitor.accessibility.still && !attack.waits_for_choice();
            self.place = Place::learn(Learning::Attack(attack.started_at(&self.run.view)));
        }
    }

    /// Shows a run at the moment `at`, and pauses. Returns whether the run is valid.
    pub(in crate::state) fn show_run(&mut self, run: Run, at: Instant) -> bool {
        match Self::open(Shared { at: Some(at), ..run.into() }, false) {
            Ok(fresh) => {
                self.replace_by(fresh);
                self.panels.selection = Selection::Nothing;
                self.notice = None;
                true
            }
            Err(error) => {
                self.show_notice(About::Address, format!("The attack cannot be shown: {error}."));
                false
            }
        }
    }

    pub(crate) fn reduce_attack(&mut self, action: AttackAction) {
        let Some(attack) = self.place.attack().cloned() else { return };
        if attack.waits_for_choice() && matches!(action, AttackAction::Lose(_) | AttackAction::Strike(Move::Lose)) {
            self.playback.playing = true;
        }

        match action {
            AttackAction::Strike(what) => self.strike(&attack, what),
            AttackAction::Lose(prey) => self.lose(&attack, prey),
            AttackAction::Skip => self.skip(&attack),
            AttackAction::Restart => self.begin_attack(attack.afresh()),
            AttackAction::Hint => self.place.edit_attack(Attack::show_next_hint),
            AttackAction::Next => self.step_on(&attack),
            AttackAction::Back => self.step_back(&attack),
        }
    }

    /// Carries out an action of the picture as a move: a click on a server, or a line across the network.
    pub(crate) fn act_in_attack(&mut self, attack: &Attack, action: Action) {
        let what = match action {
            Action::Panel(PanelAction::Select(Selection::Server(id))) => attack.move_on(id, &self.run.view),
            Action::Run(RunAction::Do(Command::Partition { groups })) => {
                Move::Cut(groups.into_iter().min_by_key(Vec::len).unwrap_or_default())
            }
            Action::Run(RunAction::Do(Command::HealAll)) => Move::Heal,
            Action::Playback(PlaybackAction::PlayOrPause) => {
                return self.playback.playing = !self.playback.playing && self.place.can_play();
            }
            _ => return,
        };
        self.reduce_attack(AttackAction::Strike(what));
    }

    pub(in crate::state) fn strike(&mut self, attack: &Attack, what: Move) {
        if !self.may_strike(attack, &what) {
            return;
        }

        // Without an answer on its way, the next one gets lost.
        let commands = Reserve::of(&attack.level).commands(&what, &self.run.view);
        if commands.is_empty() {
            return self.place.edit_attack(|attack| attack.waits_for = Some(Prey::Answer));
        }

        let after = self.run.with_world(World::earliest_command).since(attack.level.begins);
        for command in commands {
            match self.try_dispatch(command) {
                Ok(()) => {}
                // The answer arrives at this very moment.
                Err(_) if what == Move::Lose => {
                    return self.place.edit_attack(|attack| attack.waits_for = Some(Prey::Answer));
                }
                Err(error) => return self.show_notice(About::Command, sentence(&error.to_string())),
            }
        }

        self.place.edit_attack(|attack| attack.add_move(TimedMove { after, what }));
        self.playback.pace.attend();
        // With reduced motion, the run is paused until the first move.
        self.playback.playing |= self.visitor.accessibility.still && attack.moves.0.is_empty();
    }

    /// Whether people can make this move now. Tells them if they have used up its tool.
    fn may_strike(&mut self, attack: &Attack, what: &Move) -> bool {
        if attack.phase != Phase::Open {
            return false;
        }

        let is_allowed = attack.tools().allow(what);
        if !is_allowed {
            let tool = match what {
                Move::Cut(_) => "cuts",
                Move::Crash(_) => "crashes",
                Move::Heal | Move::Restart(_) | Move::Lose => "lost messages",
            };
            self.show_notice(About::Command, format!("You have no {tool} left. Start again to try another plan."));
        }
        is_allowed
    }

    pub(in crate::state) fn lose(&mut self, attack: &Attack, prey: Prey) {
        if prey == Prey::Answer {
            return self.strike(attack, Move::Lose);
        }
        if !self.may_strike(attack, &Move::Lose) {
            return;
        }

        let is_lost = prey.drop_in(&self.run.view).is_some_and(|drop| self.try_dispatch(drop).is_ok());
        self.place.edit_attack(|attack| if is_lost { attack.miss(prey) } else { attack.waits_for = Some(prey) });
    }

    /// Stops the attack as soon as the cluster has broken its promise, or the phase has reached its end. Notes a dead end.
    pub(crate) fn judge_attack(&mut self) {
        let Some(attack) = self.place.attack().cloned() else { return };
        if attack.damage.is_none()
            && let Some(found) = attack.broken_promise(&self.run.view)
        {
            return self.win(&attack, found);
        }

        if let Some(reason) = attack.new_dead_end(&self.run.view) {
            self.place.edit_attack(|attack| attack.fail(reason));
        }

        if attack.ends().is_some_and(|end| self.playback.now >= end) {
            self.playback.playing = false;
            self.place.edit_attack(Attack::finish_phase);
        } else if let Some(prey) = attack.waits_for {
            self.lose(&attack, prey);
        }
    }

    /// Stops at the damage, and records the success.
    fn win(&mut self, attack: &Attack, found: Torn) {
        if let (By::You, Some(name)) = (attack.by, &attack.name) {
            Rc::make_mut(&mut self.visitor.progress).torn(name, attack.moves.0.len());
            self.note_success(Station::Attack(attack.level.number));
        }

        let damage = Damage::new(found, attack.level.shows, &self.run.timeline.borrow());
        self.place.edit_attack(|attack| attack.stop_at(damage));

        // A complaint about an earlier move would distract from the damage.
        (self.playback.playing, self.notice) = (false, None);
        // The address gets the moves.
        self.run.version += 1;
    }

    pub(in crate::state) fn step_on(&mut self, attack: &Attack) {
        match attack.phase {
            _ if attack.is_finished() => self.leave(attack),
            Phase::Open => {
                let mut solved = attack.afresh();
                (solved.moves, solved.by) = (attack.level.solution.clone(), By::Page);
                self.begin_attack(solved);
                self.show_end_of(Phase::Before(0));
            }
            _ if !attack.is_over => self.skip(attack),
            Phase::Before(next) => self.play_phase(Phase::Before(next + 1)),
            Phase::Damage if !attack.has_lied() => self.play_phase(Phase::Loss),
            Phase::Damage | Phase::Loss => self.switch_rule_on(),
            Phase::Decision if attack.has_next_step() => self.show_step(attack.step + 1),
            Phase::Decision | Phase::WithRule => self.play_phase(Phase::WithRule),
        }
    }

    pub(in crate::state) fn step_back(&mut self, attack: &Attack) {
        match attack.previous_phase() {
            _ if attack.phase == Phase::Decision && attack.step > 0 => self.show_step(attack.step - 1),
            Some(phase) => self.show_end_of(phase),
            None if attack.phase == Phase::Open => {}
            None => self.begin_attack(attack.afresh()),
        }
    }

    /// Goes on along the path. A level from elsewhere isn't on the path.
    fn leave(&mut self, attack: &Attack) {
        if attack.name.is_none() {
            return self.show_page(Some(Page::Map));
        }
        let next = Station::Attack(attack.level.number).following(&self.visitor.progress);
        self.apply(PlaceAction::GoTo(next).into());
    }

    fn show_step(&mut self, step: usize) {
        self.place.edit_attack(|attack| attack.step = step);
        self.show_end_of(Phase::Decision);
    }

    /// Shows the decision. Without one, the whole attack plays with the rule on.
    fn switch_rule_on(&mut self) {
        self.place.edit_attack(Attack::find_decision);
        let is_found = self.place.attack().is_some_and(|attack| attack.decision.is_some());
        self.play_phase(if is_found { Phase::Decision } else { Phase::WithRule });
    }

    /// Plays a phase from its beginning. With reduced motion, goes to its end.
    pub(in crate::state) fn play_phase(&mut self, phase: Phase) {
        self.show_phase(phase, Attack::begins);

        match self.place.attack().cloned() {
            Some(attack) if self.visitor.accessibility.still => self.skip(&attack),
            _ => self.playback.playing = self.place.can_play(),
        }
    }

    fn show_end_of(&mut self, phase: Phase) {
        self.show_phase(phase, Attack::ends);
    }

    /// Shows a phase at the given moment, or else at its end.
    fn show_phase(&mut self, phase: Phase, moment: fn(&Attack) -> Option<Instant>) {
        self.place.edit_attack(|attack| (attack.phase, attack.is_over) = (phase, false));
        let Some(attack) = self.place.attack() else { return };

        if let (Some(run), Some(at)) = (attack.run(), moment(attack).or_else(|| attack.ends())) {
            self.show_run(run, at);
            self.judge_attack();
        }
    }

    pub(in crate::state) fn skip(&mut self, attack: &Attack) {
        let until = attack.end_of_skip(self.playback.now);
        while self.playback.now < until && self.place.can_play() {
            // Once the damage is known, nothing on the way can stop the phase.
            let next = if attack.damage.is_some() { until } else { until.min(self.playback.now + GLANCE) };
            self.go(|timeline| timeline.seek(next));
            self.judge_attack();
        }
    }
}
