//! What visitors can open: lessons, scenarios and mistakes as stories in beats, and the questions that point into them.

pub mod gallery;
pub mod questions;
