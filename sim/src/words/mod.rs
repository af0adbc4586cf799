//! Explanations of a run in plain English.

pub mod figure;
pub mod hindsight;
mod links;
#[doc(hidden)]
pub mod stage;
pub mod story;
pub mod why;
