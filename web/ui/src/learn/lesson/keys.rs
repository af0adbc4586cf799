//! The keys of a lesson.

use crate::browser::shape::shape;
use crate::common::key_focus::Focus;
use crate::state::latest;
use crate::state::learn::lesson::{Taught, Turn};

/// Returns the turn for a key in a lesson. The keys of a clicker for presentations are among them.
pub(crate) fn in_lesson(key: &str, focus: Focus) -> Option<Turn> {
    match key {
        "ArrowRight" | "ArrowLeft" if focus == Focus::Text => None,
        "PageDown" if shape().is_for_others() => latest().place.lesson().map(Taught::presented),
        "ArrowRight" | "PageDown" => Some(Turn::Next),
        " " | "Enter" if focus == Focus::Nothing => Some(Turn::Next),
        "ArrowLeft" | "PageUp" | "Backspace" => Some(Turn::Back),
        "." | "b" => Some(Turn::Reveal),
        "r" => Some(Turn::Again),
        "n" => Some(Turn::NextMessage),
        "Escape" => Some(Turn::CloseCard),
        _ => key.parse::<usize>().ok()?.checked_sub(1).map(Turn::Answer),
    }
}
