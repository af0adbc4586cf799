//! The library of questions, lessons and attacks. Scenarios and broken rules are the runs of its questions.

pub(crate) mod chapters;
pub(crate) mod dialog;
pub(crate) mod files;
pub(crate) mod keywords;
pub(crate) mod listing;
mod search;
pub(crate) mod shelf;
pub(crate) mod tour;
