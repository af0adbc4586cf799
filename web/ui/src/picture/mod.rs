//! The pictures that the places share. They take plain data and callbacks.

pub(crate) mod logs;
pub(crate) mod panel;
pub(crate) mod primer;
pub(crate) mod ring;
pub(crate) mod stage;
pub(crate) mod steps;
pub(crate) mod time;
pub(crate) mod words;

use yew::prelude::*;

use crate::facts::side::Side;

/// Returns the cluster that a component belongs to. A comparison has two.
#[hook]
pub(crate) fn use_side() -> Side {
    use_context::<Side>().unwrap_or_default()
}
