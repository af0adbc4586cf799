//! The place "Lab": a running cluster that visitors can break, question and rewind, and the whiteboard.

pub(crate) mod actions;
pub(crate) mod comparison;
pub(crate) mod data;
pub(crate) mod events;
pub(crate) mod messages;
pub(crate) mod requests;
pub(crate) mod story;
pub(crate) mod tools;
pub(crate) mod whiteboard;
