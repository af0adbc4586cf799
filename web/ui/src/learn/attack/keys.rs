//! The keys of an attack. Page Down and Page Up alone lead a presenter through all of it.

use raftarium_sim::core::NodeId;
use raftarium_sim::levels::Move;

use crate::browser::shape::shape;
use crate::common::key_focus::Focus;
use crate::state::learn::attack::{Attack, AttackAction, Stage};
use crate::state::{Action, PanelAction, PlaceAction, PlaybackAction, Selection};

/// Returns the action for a key during an attack.
pub(crate) fn in_attack(key: &str, focus: Focus, attack: &Attack) -> Option<Action> {
    let ploy = match key {
        " " if focus == Focus::Nothing => return Some(PlaybackAction::PlayOrPause.into()),
        "h" => AttackAction::Strike(Move::Heal),
        "l" => AttackAction::Strike(Move::Lose),
        "r" => AttackAction::Restart,
        "PageDown" if shape().is_for_others() => AttackAction::Next,
        "ArrowRight" | "PageDown" if attack.stage == Stage::Open => AttackAction::Skip,
        "ArrowRight" | "PageDown" => AttackAction::Next,
        "ArrowLeft" | "PageUp" => AttackAction::Back,
        _ => {
            let id = NodeId(key.parse().ok().filter(|id| *id > 0)?);
            return Some(PanelAction::Select(Selection::Server(id)).into());
        }
    };
    Some(PlaceAction::Attack(ploy).into())
}
