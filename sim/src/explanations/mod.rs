//! Answers to questions about a run: why something is so, which rule of the paper applied, and what made the run go wrong.

pub mod figure;
pub mod hindsight;
pub mod why;
