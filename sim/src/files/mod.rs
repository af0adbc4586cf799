//! Reads and writes links, runs, scenarios and lessons. This layer draws nothing and searches nothing.

pub mod scenario;
pub mod share;
pub(crate) mod stored;
