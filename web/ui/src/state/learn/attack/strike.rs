//! The moves of an open attack, and the judgement after each event.

use std::rc::Rc;

use raftarium_sim::core::NodeId;
use raftarium_sim::levels::{Move, TimedMove, Torn, torn};
use raftarium_sim::{Command, PacketAct, PacketKind, PacketView, View};

use crate::facts::names::is_cut_off;
use crate::state::learn::attack::damage::Damage;
use crate::state::learn::attack::{Attack, Phase};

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
        match (is_up, self.cuts_by_click()) {
            (false, _) => Move::Restart(id),
            (true, false) => Move::Crash(id),
            (true, true) if is_cut_off(view, id) => Move::Heal,
            (true, true) => Move::Cut(vec![id]),
        }
    }

    /// Returns the servers on which a click is a move that the tools still allow.
    pub(crate) fn targets(&self, view: &View) -> Vec<NodeId> {
        if self.phase != Phase::Open || self.dead_end().is_some() {
            return Vec::new();
        }
        let servers = view.servers.iter().map(|server| server.id);
        servers.filter(|id| self.tools().allow(&self.move_on(*id, view))).collect()
    }

    /// Whether a click on a running server cuts it off, because the level allows no crash.
    pub(crate) fn cuts_by_click(&self) -> bool {
        self.level.tools.crash == Some(0) && self.level.tools.cut != Some(0)
    }

    pub(in crate::state) fn broken_promise(&self, view: &View) -> Option<Torn> {
        // With all rules on, every broken rule is news.
        torn(view).or_else(|| {
            let violation = view.violations.first().filter(|_| self.level.off.is_none())?;
            Some(Torn { says: violation.story.clone(), lost: None })
        })
    }

    /// Records a move.
    pub(in crate::state) fn add_move(&mut self, made: TimedMove) {
        self.moves.0.push(made);
        self.waits_for = None;
    }

    /// Records the loss of a message that does no harm.
    pub(in crate::state) const fn miss(&mut self, prey: Prey) {
        self.missed = Some(prey);
        self.waits_for = None;
    }

    /// Ends the phase. After the last known move, this is the moment of the damage.
    pub(in crate::state) fn finish_phase(&mut self) {
        if self.phase == Phase::Before(self.moves.0.len()) {
            self.phase = Phase::Damage;
        }
        self.is_over = true;
    }

    /// Ends the attack at the moment of its damage.
    pub(in crate::state) fn stop_at(&mut self, damage: Damage) {
        // A link can have moves that come after its damage.
        let made = self.moves_until(damage.at).len();
        self.moves.0.truncate(made);

        self.phase = Phase::Damage;
        self.is_over = true;
        self.waits_for = None;
        self.damage = Some(Rc::new(damage));
    }
}
