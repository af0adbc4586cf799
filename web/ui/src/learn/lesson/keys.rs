//! The keys of a lesson.

use crate::browser::shape::shape;
use crate::picture::steps::StepKey;
use crate::state::latest;
use crate::state::learn::lesson::{Taught, Turn};
use crate::widgets::key_focus::Focus;

/// Returns the turn for a key in a lesson. The keys of a clicker for presentations are among them.
pub(crate) fn in_lesson(key: &str, focus: Focus) -> Option<Turn> {
    if let Some(step) = StepKey::of(key, focus) {
        return match step {
            StepKey::ClickerNext if shape().is_for_others() => latest().place.lesson().map(Taught::presented),
            StepKey::Next | StepKey::ClickerNext => Some(Turn::Next),
            StepKey::Back | StepKey::ClickerBack => Some(Turn::Back),
        };
    }

    match key {
        " " | "Enter" if focus == Focus::Nothing => Some(Turn::Next),
        "." | "b" => Some(Turn::Reveal),
        "r" => Some(Turn::Again),
        "n" => Some(Turn::NextMessage),
        "Escape" => Some(Turn::CloseCard),
        _ => key.parse::<usize>().ok()?.checked_sub(1).map(Turn::Answer),
    }
}
