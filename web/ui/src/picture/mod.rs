//! The pictures that the places share. They take plain data and callbacks.

pub(crate) mod logs;
pub(crate) mod ring;
pub(crate) mod time;
