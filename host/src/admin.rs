//! The work of an operator: the commands of a service's program, their orders to servers, and the creation of files.

pub(crate) mod commands;
pub(crate) mod orders;
pub(crate) mod own;
pub(crate) mod setup;
