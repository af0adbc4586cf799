//! Linearizability: whether a single copy of the data could have given the clients the same answers.
//!
//! There are three checks, from cheap to thorough. [`LogCheck`] compares every answer with the log. [`KeyCheck`]
//! ignores the log, and follows the calls and returns of one key. [`search()`] tries all orders of a history, to explain
//! a violation that another check has found. [`ClientHistory`] combines all three. For a picture of the history,
//! `Linearization` asks the same search for one order of the latest requests.

mod anomaly;
mod configuration;
mod explain;
mod history;
mod linearization;
mod log;
mod online;
mod search;
mod symbols;
mod verdict;
mod window;

pub use crate::model::key::{KeyOp, KeyOutcome, KeyOutput};
pub(crate) use anomaly::{Anomaly, RequestNames, numbered};
pub use history::{ClientHistory, Flaw, KEYS_MAX, KeyReport, Origin};
pub(crate) use linearization::{Finding, Linearization, Span};
pub use log::LogCheck;
pub use online::KeyCheck;
pub use search::{HistoryOp, Placed, SEARCH_STEPS_MAX, Search, Start, Witness, search};
pub use verdict::{Doubt, Verdict};
