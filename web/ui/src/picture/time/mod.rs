//! The band of time: a slider with the leaders, faults and branches of a run.

pub(crate) mod axis;
pub(crate) mod band;
pub(crate) mod glyph;
pub(crate) mod input;
pub(crate) mod lanes;
pub(crate) mod slider;
