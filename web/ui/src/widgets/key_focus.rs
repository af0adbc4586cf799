//! The keys that the focused element needs itself. Shortcuts leave them alone.

use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

use crate::browser::focus::is_clicked;

/// The focused element, by the keys that it needs itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Focus {
    Nothing,
    /// Needs the space bar, for example a checkbox.
    Button,
    /// A button that was reached with the keyboard. Needs the space bar and letters.
    Control,
    /// Needs letters and arrows.
    Choice,
    /// Needs all keys.
    Text,
}

impl Focus {
    pub(crate) fn of(event: &KeyboardEvent) -> Self {
        let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
            return Self::Nothing;
        };
        let role = element.get_attribute("role").unwrap_or_default();
        let kind = element.get_attribute("type").unwrap_or_default();
        match (element.tag_name().to_ascii_uppercase().as_str(), role.as_str(), kind.as_str()) {
            // A slider with this role keeps its own keys from the page.
            (_, "slider", _) => Self::Nothing,
            ("INPUT", _, "checkbox") => Self::Button,
            ("INPUT" | "TEXTAREA", _, _) => Self::Text,
            ("SELECT", _, _) => Self::Choice,
            ("BUTTON" | "SUMMARY" | "A", _, _) | (_, "button" | "tab", _) if is_clicked() => Self::Nothing,
            ("BUTTON" | "SUMMARY" | "A", _, _) => Self::Control,
            (_, "button" | "tab", _) => Self::Button,
            _ => Self::Nothing,
        }
    }

    /// Whether the element is a form field, which needs letters and arrows.
    pub(crate) const fn is_field(self) -> bool {
        matches!(self, Self::Text | Self::Choice)
    }
}
