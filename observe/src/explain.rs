//! Explains an outage from the logs of the servers.
//!
//! The modules are layers, listed here from the lowest. Each layer uses only lower layers, and
//! `tests/tests/layers.rs` checks this.
//!
//! | layer | job |
//! |---|---|
//! | `model` | defines the plain data, such as facts and faults |
//! | `read` | opens archives and exports, and turns log lines into facts |
//! | `timeline` | finds the servers, the offsets of their clocks, the leaders and the outages |
//! | `diagnose` | finds the cause of each outage, and decides how certain that cause is |
//! | `remedy` | writes the steps for the operator, but none that change the members |
//! | `report` | formats the answer, and can hide the names in it |
//!
//! `observe/tests/outages/answers.txt` has the true cause and our answer for each recording, so its
//! diff shows the effect of a changed rule. Property tests keep a rule from fitting just one log:
//! with fewer lines, shifted clocks or unrelated lines, a recording must get the same cause or a
//! less certain answer.

pub(crate) mod diagnose;
pub(crate) mod model;
pub(crate) mod read;
pub(crate) mod remedy;
pub(crate) mod report;
pub(crate) mod timeline;
