//! Explanations of a run in plain English.

pub mod figure;
pub mod hindsight;
pub mod story;
pub mod why;
