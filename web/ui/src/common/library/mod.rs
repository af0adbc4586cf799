//! The library of lessons, scenarios and broken rules.

pub(crate) mod dialog;
pub(crate) mod shelf;
pub(crate) mod tour;
