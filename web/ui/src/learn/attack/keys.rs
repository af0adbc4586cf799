//! The keys of an attack. Page Down and Page Up alone lead a presenter through all of it.

use raftarium_sim::core::NodeId;
use raftarium_sim::levels::Move;

use crate::browser::shape::shape;
use crate::picture::steps::StepKey;
use crate::state::learn::attack::{Attack, AttackAction, Stage};
use crate::state::{Action, PanelAction, PlaceAction, PlaybackAction, Selection};
use crate::widgets::key_focus::Focus;

/// Returns the action for a key during an attack.
pub(crate) fn in_attack(key: &str, focus: Focus, attack: &Attack) -> Option<Action> {
    if let Some(step) = StepKey::of(key, focus) {
        return Some(PlaceAction::Attack(step_action(step, attack)).into());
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

/// In an open attack, Next would give the solution away. Only a presenter wants that, so everyone else skips a wait.
fn step_action(step: StepKey, attack: &Attack) -> AttackAction {
    match step {
        StepKey::Back | StepKey::ClickerBack => AttackAction::Back,
        StepKey::ClickerNext if shape().is_for_others() => AttackAction::Next,
        StepKey::Next | StepKey::ClickerNext if attack.stage == Stage::Open => AttackAction::Skip,
        StepKey::Next | StepKey::ClickerNext => AttackAction::Next,
    }
}
