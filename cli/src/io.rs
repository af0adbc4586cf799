//! The machine: files, links, the terminal, signals and cores.

pub(crate) mod cores;
pub(crate) mod input;
pub(crate) mod interrupt;
pub(crate) mod link;
pub(crate) mod load;
pub(crate) mod logs;
pub(crate) mod recordings;
pub(crate) mod save;
pub(crate) mod say;
