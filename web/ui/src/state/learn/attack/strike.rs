//! The moves of an open attack, and the judgement after each event.

use std::rc::Rc;

use raftarium_sim::core::{NodeId, Term};
use raftarium_sim::levels::{Move, TimedMove, Torn, torn};
use raftarium_sim::{Command, PacketAct, PacketKind, PacketView, World};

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
}

impl State {
    /// Carries out an action of the picture as a move: a click on a server, or a line across the network.
    pub(crate) fn act_in_attack(&mut self, action: Action) {
        let what = match action {
            Action::Panel(PanelAction::Select(Selection::Server(id))) => self.move_on(id),
            Action::Run(RunAction::Do(Command::Partition { groups })) => {
                Move::Cut(groups.into_iter().min_by_key(Vec::len).unwrap_or_default())
            }
            Action::Run(RunAction::Do(Command::HealAll)) => Move::Heal,
            Action::Playback(PlaybackAction::PlayOrPause) => {
                return self.playback.playing = !self.playback.playing && self.can_play();
            }
            _ => return,
        };
        self.plot(AttackAction::Strike(what));
    }

    /// Returns the move for a click on a server.
    fn move_on(&self, id: NodeId) -> Move {
        let is_up = self.run.view.servers.iter().any(|server| server.id == id && server.role.is_some());
        let tools = self.attack().map(|attack| attack.level.tools);
        let only_cuts = tools.is_some_and(|tools| tools.crash == Some(0) && tools.cut != Some(0));

        match (is_up, only_cuts) {
            (false, _) => Move::Restart(id),
            (true, false) => Move::Crash(id),
            (true, true) if is_cut_off(&self.run.view, id) => Move::Heal,
            (true, true) => Move::Cut(vec![id]),
        }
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
            return self.edit_attack(|attack| attack.waits_for = Some(Prey::Answer));
        }

        let after = self.with_world(World::earliest_command).since(attack.level.begins);
        for command in commands {
            match self.try_dispatch(command) {
                Ok(()) => {}
                // The answer arrives at this very moment.
                Err(_) if what == Move::Lose => {
                    return self.edit_attack(|attack| attack.waits_for = Some(Prey::Answer));
                }
                Err(error) => return self.complain(About::Command, sentence(&error.to_string())),
            }
        }

        let led = leader(&self.run.view).map_or(Term(0), |leader| leader.term);
        self.edit_attack(|attack| {
            attack.moves.0.push(TimedMove { after, what });
            (attack.led, attack.waits_for, attack.welcomes) = (led, None, false);
        });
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

        let packet = self.run.view.packets.iter().find(|packet| prey.is(packet)).map(|packet| packet.id);
        let drop = packet.map(|packet| Command::Packet { packet, act: PacketAct::Drop });
        let is_lost = drop.is_some_and(|drop| self.try_dispatch(drop).is_ok());
        self.edit_attack(|attack| {
            (attack.missed, attack.waits_for) = if is_lost { (Some(prey), None) } else { (None, Some(prey)) };
        });
    }

    /// Stops the attack as soon as the cluster has broken its promise, or the stage has reached its end.
    pub(crate) fn judge_attack(&mut self) {
        let Some(attack) = self.attack().cloned() else { return };
        if attack.damage.is_none()
            && let Some(found) = self.broken_promise(&attack)
        {
            return self.win(&attack, found);
        }

        if attack.ends().is_some_and(|end| self.playback.now >= end) {
            self.playback.playing = false;
            let has_broken = attack.stage == Stage::Before(attack.moves.0.len());
            let stage = if has_broken { Stage::Damage } else { attack.stage };
            self.edit_attack(|attack| (attack.stage, attack.is_over) = (stage, true));
        } else if let Some(prey) = attack.waits_for {
            self.lose(&attack, prey);
        }
    }

    fn broken_promise(&self, attack: &Attack) -> Option<Torn> {
        // With all rules on, every broken rule is news.
        torn(&self.run.view).or_else(|| {
            let violation = self.run.view.violations.first().filter(|_| attack.level.off.is_none())?;
            Some(Torn { says: violation.story.clone(), lost: None })
        })
    }

    /// Stops at the damage, and records the success.
    fn win(&mut self, attack: &Attack, found: Torn) {
        if let (By::You, Some(name)) = (attack.by, &attack.name) {
            let progress = Rc::make_mut(&mut self.visitor.progress);
            progress.torn(name, attack.moves.0.len());
            progress.attacks(attack.level.number + 1);
        }

        let damage = Rc::new(Damage::new(found, attack.level.shows, &self.run.timeline.borrow()));
        // A link can have moves that come after its damage.
        let made = attack.moves_until(damage.at).len();
        self.edit_attack(|attack| {
            attack.moves.0.truncate(made);
            (attack.stage, attack.is_over, attack.waits_for) = (Stage::Damage, true, None);
            attack.damage = Some(damage);
        });
        // A complaint about an earlier move would distract from the damage.
        (self.playback.playing, self.notice) = (false, None);
        // The address gets the moves.
        self.run.version += 1;
    }
}
