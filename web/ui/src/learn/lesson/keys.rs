//! The keys of a lesson and of its task.

use raftarium_sim::View;

use crate::browser::shape::shape;
use crate::picture::steps::StepKey;
use crate::state::learn::lesson::{LessonState, Turn};
use crate::state::{Action, PanelAction, PlaceAction, PlaybackAction, Selection};
use crate::widgets::key_focus::Focus;

/// Returns the turn for a key in a lesson. The keys of a clicker for presentations are among them.
pub(crate) fn in_lesson(key: &str, focus: Focus, lesson: &LessonState) -> Option<Turn> {
    if let Some(step) = StepKey::of(key, focus) {
        return match step {
            StepKey::ClickerNext if shape().is_for_others() => Some(lesson.presented()),
            StepKey::Next | StepKey::ClickerNext => Some(Turn::Next),
            StepKey::Back | StepKey::ClickerBack => Some(Turn::Back),
        };
    }

    match key {
        " " | "Enter" if focus == Focus::Nothing => Some(Turn::Next),
        "." | "b" => Some(Turn::Reveal),
        "d" => Some(Turn::Deeper),
        "r" => Some(Turn::Again),
        "n" => Some(Turn::NextMessage),
        "Escape" => Some(Turn::CloseCard),
        _ => key.parse::<usize>().ok()?.checked_sub(1).map(Turn::Answer),
    }
}

/// Returns the action for a key in a task. A digit stands for a click on that server.
pub(crate) fn in_task(key: &str, focus: Focus, view: &View) -> Option<Action> {
    let turn = match StepKey::of(key, focus) {
        Some(step) if step.is_forward() => Turn::Next,
        Some(_) => Turn::Back,
        None if key == "r" => Turn::Again,
        None if key == " " && focus == Focus::Nothing => return Some(PlaybackAction::PlayOrPause.into()),
        None => {
            let server = view.servers.iter().find(|server| key.parse() == Ok(server.id.0))?;
            return Some(PanelAction::Select(Selection::Server(server.id)).into());
        }
    };
    Some(PlaceAction::Learn(turn).into())
}
