//! The state of the place "Lab". Each module has the name of its view.

pub(crate) mod comparison;
pub(crate) mod schedule;
pub(crate) mod tools;
pub(crate) mod whiteboard;
pub(crate) mod why;
