//! Finds out which kind of element receives a key.

use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

use crate::browser::focus::is_clicked;
use crate::widgets::key_focus::Focus;

impl Focus {
    pub(crate) fn of(event: &KeyboardEvent) -> Self {
        let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
            return Self::Nothing;
        };
        let role = element.get_attribute("role").unwrap_or_default();
        let kind = element.get_attribute("type").unwrap_or_default();
        match (element.tag_name().to_ascii_uppercase().as_str(), role.as_str(), kind.as_str()) {
            ("INPUT", _, "checkbox") => Self::Button,
            ("INPUT" | "TEXTAREA", _, _) => Self::Text,
            ("SELECT", _, _) => Self::Choice,
            ("BUTTON" | "SUMMARY" | "A", _, _) | (_, "button" | "tab", _) if is_clicked() => Self::Nothing,
            ("BUTTON" | "SUMMARY" | "A", _, _) => Self::Control,
            (_, "button" | "tab", _) => Self::Button,
            _ => Self::Nothing,
        }
    }
}
