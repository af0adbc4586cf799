//! The keys of an attack. Page Down and Page Up alone lead a presenter through all of it.

use raftarium_sim::core::NodeId;
use raftarium_sim::levels::Move;

use crate::picture::steps::StepKey;
use crate::state::learn::attack::AttackAction;
use crate::state::{Action, PanelAction, PlaceAction, PlaybackAction, Selection};
use crate::widgets::key_focus::Focus;

/// Returns the action for a key during an attack.
pub(crate) fn in_attack(key: &str, focus: Focus) -> Option<Action> {
    if let Some(step) = StepKey::of(key, focus) {
        return Some(PlaceAction::Attack(step_action(step)).into());
    }

    let action = match key {
        " " if focus == Focus::Nothing => return Some(PlaybackAction::PlayOrPause.into()),
        "h" => AttackAction::Strike(Move::Heal),
        "l" => AttackAction::Strike(Move::Lose),
        "r" => AttackAction::Restart,
        _ => {
            let id = NodeId(key.parse().ok().filter(|id| *id > 0)?);
            return Some(PanelAction::Select(Selection::Server(id)).into());
        }
    };
    Some(PlaceAction::Attack(action).into())
}

const fn step_action(step: StepKey) -> AttackAction {
    match step {
        StepKey::Back | StepKey::ClickerBack => AttackAction::Back,
        StepKey::Next | StepKey::ClickerNext => AttackAction::Next,
    }
}
