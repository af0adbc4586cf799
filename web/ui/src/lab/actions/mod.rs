//! Buttons, menus, search and forms for actions.

pub(crate) mod buttons;
pub(crate) mod first;
pub(crate) mod form;
pub(crate) mod inspector;
pub(crate) mod menu;
pub(crate) mod palette;
pub(crate) mod press;
pub(crate) mod repeats;
#[cfg(test)]
mod tests;
pub(crate) mod verbs;

pub(crate) use crate::lab::actions::buttons::{buttons, open_menu};
pub(crate) use crate::lab::actions::form::{SheetForm, row};
pub(crate) use crate::lab::actions::menu::VerbMenu;
pub(crate) use crate::lab::actions::palette::Palette;
pub(crate) use crate::lab::actions::repeats::Repeats;
