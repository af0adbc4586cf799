//! The moves of an open attack, and the judgement after each event.

use std::rc::Rc;

use raftarium_sim::core::{NodeId, Term};
use raftarium_sim::levels::{Move, TimedMove, Torn, torn};
use raftarium_sim::{Command, PacketAct, PacketKind, PacketView, View, World};

use crate::facts::names::{is_cut_off, leader};
use crate::state::learn::attack::damage::Damage;
use crate::state::learn::attack::{Attack, AttackAction, By, Stage};
use crate::state::{About, Action, PanelAction, PlaybackAction, RunAction, Selection, State};
use crate::widgets::sentence;

/// A message that people can lose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Prey {
    /// The request of a client.
    Request,
    /// The answer to a client.
    Answer,
    /// An entry on its way to a follower.
    Copy,
}

impl Prey {
    fn is(self, packet: &PacketView) -> bool {
        let is_kind = match packet.what.kind {
            PacketKind::Request => self == Self::Request,
            PacketKind::Append { .. } => self == Self::Copy,
            _ => false,
        };
        is_kind && packet.lost.is_none()
    }

    /// Returns the command that drops such a message. `None` if no such message is in flight.
    pub(in crate::state) fn drop_in(self, view: &View) -> Option<Command> {
        let packet = view.packets.iter().find(|packet| self.is(packet))?.id;
        Some(Command::Packet { packet, act: PacketAct::Drop })
    }
}

impl Attack {
    /// Returns the move for a click on a server.
    pub(in crate::state) fn move_on(&self, id: NodeId, view: &View) -> Move {
        let is_up = view.servers.iter().any(|server| server.id == id && server.role.is_some());
        let tools = self.level.tools;
        let only_cuts = tools.crash == Some(0) && tools.cut != Some(0);

        match (is_up, only_cuts) {
            (false, _) => Move::Restart(id),
            (true, false) => Move::Crash(id),
            (true, true) if is_cut_off(view, id) => Move::Heal,
            (true, true) => Move::Cut(vec![id]),
        }
    }

    pub(in crate::state) fn broken_promise(&self, view: &View) -> Option<Torn> {
        // With all rules on, every broken rule is news.
        torn(view).or_else(|| {
            let violation = view.violations.first().filter(|_| self.level.off.is_none())?;
            Some(Torn { says: violation.story.clone(), lost: None })
        })
    }

    /// Records a move. `view` shows the cluster after it.
    pub(in crate::state) fn add_move(&mut self, made: TimedMove, view: &View) {
        self.moves.0.push(made);
        self.led = leader(view).map_or(Term(0), |leader| leader.term);
        self.waits_for = None;
        self.welcomes = false;
    }

    /// Records the loss of a message that does no harm.
    pub(in crate::state) const fn miss(&mut self, prey: Prey) {
        self.missed = Some(prey);
        self.waits_for = None;
    }

    /// Ends the stage. After the last known move, this is the moment of the damage.
    pub(in crate::state) fn finish_stage(&mut self) {
        if self.stage == Stage::Before(self.moves.0.len()) {
            self.stage = Stage::Damage;
        }
        self.is_over = true;
    }

    /// Ends the attack at the moment of its damage.
    pub(in crate::state) fn stop_at(&mut self, damage: Damage) {
        // A link can have moves that come after its damage.
        let made = self.moves_until(damage.at).len();
        self.moves.0.truncate(made);

        self.stage = Stage::Damage;
        self.is_over = true;
        self.waits_for = None;
        self.damage = Some(Rc::new(damage));
    }
}

impl State {
    /// Carries out an action of the picture as a move: a click on a server, or a line across the network.
    pub(crate) fn act_in_attack(&mut self, action: Action) {
        let Some(attack) = self.attack() else { return };
        let what = match action {
            Action::Panel(PanelAction::Select(Selection::Server(id))) => attack.move_on(id, &self.run.view),
            Action::Run(RunAction::Do(Command::Partition { groups })) => {
                Move::Cut(groups.into_iter().min_by_key(Vec::len).unwrap_or_default())
            }
            Action::Run(RunAction::Do(Command::HealAll)) => Move::Heal,
            Action::Playback(PlaybackAction::PlayOrPause) => {
                return self.playback.playing = !self.playback.playing && self.can_play();
            }
            _ => return,
        };
        self.reduce_attack(AttackAction::Strike(what));
    }

    /// Whether the displayed stage has a future.
    pub(in crate::state) fn can_play(&self) -> bool {
        self.attack().is_some_and(|attack| !attack.is_over)
    }

    pub(super) fn strike(&mut self, attack: &Attack, what: Move) {
        if !self.may_strike(attack, &what) {
            return;
        }

        // Without an answer on its way, the next one gets lost.
        let commands = what.commands(&self.run.view);
        if commands.is_empty() {
            return self.place.edit_attack(|attack| attack.waits_for = Some(Prey::Answer));
        }

        let after = self.with_world(World::earliest_command).since(attack.level.begins);
        for command in commands {
            match self.try_dispatch(command) {
                Ok(()) => {}
                // The answer arrives at this very moment.
                Err(_) if what == Move::Lose => {
                    return self.place.edit_attack(|attack| attack.waits_for = Some(Prey::Answer));
                }
                Err(error) => return self.complain(About::Command, sentence(&error.to_string())),
            }
        }

        self.place.edit_attack(|attack| attack.add_move(TimedMove { after, what }, &self.run.view));
        // With reduced motion, the run is paused until the first move.
        self.playback.playing |= self.visitor.ease.still && attack.moves.0.is_empty();
    }

    /// Whether people can make this move now. Tells them if they have used up its tool.
    fn may_strike(&mut self, attack: &Attack, what: &Move) -> bool {
        if attack.stage != Stage::Open {
            return false;
        }

        let is_allowed = attack.tools().allow(what);
        if !is_allowed {
            let tool = match what {
                Move::Cut(_) => "cuts",
                Move::Crash(_) => "crashes",
                Move::Heal | Move::Restart(_) | Move::Lose => "lost messages",
            };
            self.complain(About::Command, format!("You have no {tool} left. Start again to try another plan."));
        }
        is_allowed
    }

    pub(super) fn lose(&mut self, attack: &Attack, prey: Prey) {
        if prey == Prey::Answer {
            return self.strike(attack, Move::Lose);
        }
        if !self.may_strike(attack, &Move::Lose) {
            return;
        }

        let is_lost = prey.drop_in(&self.run.view).is_some_and(|drop| self.try_dispatch(drop).is_ok());
        self.place.edit_attack(|attack| if is_lost { attack.miss(prey) } else { attack.waits_for = Some(prey) });
    }

    /// Stops the attack as soon as the cluster has broken its promise, or the stage has reached its end.
    pub(crate) fn judge_attack(&mut self) {
        let Some(attack) = self.attack().cloned() else { return };
        if attack.damage.is_none()
            && let Some(found) = attack.broken_promise(&self.run.view)
        {
            return self.win(&attack, found);
        }

        if attack.ends().is_some_and(|end| self.playback.now >= end) {
            self.playback.playing = false;
            self.place.edit_attack(Attack::finish_stage);
        } else if let Some(prey) = attack.waits_for {
            self.lose(&attack, prey);
        }
    }

    /// Stops at the damage, and records the success.
    fn win(&mut self, attack: &Attack, found: Torn) {
        if let (By::You, Some(name)) = (attack.by, &attack.name) {
            let progress = Rc::make_mut(&mut self.visitor.progress);
            progress.torn(name, attack.moves.0.len());
            progress.attacks(attack.level.number + 1);
        }

        let damage = Damage::new(found, attack.level.shows, &self.run.timeline.borrow());
        self.place.edit_attack(|attack| attack.stop_at(damage));

        // A complaint about an earlier move would distract from the damage.
        (self.playback.playing, self.notice) = (false, None);
        // The address gets the moves.
        self.run.version += 1;
    }
}
