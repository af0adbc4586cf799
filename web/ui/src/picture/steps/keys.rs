//! The keys of Back and Next, for every place with a step bar. `web/js/element/steps.js` has the same keys for
//! `<raft-cluster>` and Build.
//!
//! A presenter's clicker sends only Page Up and Page Down, so these two keys must lead through a whole lecture. They have
//! variants of their own, because they also reveal an answer where an arrow key waits for the visitor.

use crate::widgets::key_focus::Focus;

/// A key that moves by one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepKey {
    Back,
    Next,
    ClickerBack,
    ClickerNext,
}

impl StepKey {
    /// Returns the step for a key. `None` for any other key, and for a key that the focused element needs.
    pub(crate) fn of(key: &str, focus: Focus) -> Option<Self> {
        match key {
            "PageUp" => Some(Self::ClickerBack),
            "PageDown" => Some(Self::ClickerNext),
            _ if focus.is_field() => None,
            "ArrowLeft" | "Backspace" => Some(Self::Back),
            "ArrowRight" => Some(Self::Next),
            _ => None,
        }
    }

    pub(crate) const fn is_forward(self) -> bool {
        matches!(self, Self::Next | Self::ClickerNext)
    }

    pub(crate) const fn is_clicker(self) -> bool {
        matches!(self, Self::ClickerBack | Self::ClickerNext)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_keeps_its_editing_keys_but_does_not_stop_a_clicker() {
        for focus in [Focus::Text, Focus::Choice] {
            for key in ["ArrowLeft", "ArrowRight", "Backspace"] {
                assert_eq!(StepKey::of(key, focus), None, "{key}");
            }
            assert_eq!(StepKey::of("PageUp", focus), Some(StepKey::ClickerBack));
            assert_eq!(StepKey::of("PageDown", focus), Some(StepKey::ClickerNext));
        }
    }
}
