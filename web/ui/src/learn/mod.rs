//! The place "Learn": lessons, attacks, practice and lectures, with the map that leads to them.

pub(crate) mod attack;
mod delete;
pub(crate) mod lecture;
pub(crate) mod lesson;
pub(crate) mod map;
mod parts;
mod player;
pub(crate) mod practice;
pub(crate) mod send;
pub(crate) mod sheet;
pub(crate) mod task;
pub(crate) mod tour;
mod wording;
