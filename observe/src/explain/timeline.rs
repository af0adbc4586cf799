//! Joins the records of all logs into the history of one cluster. It has events and times, but no causes.
//!
//! 1. `grouping` finds the `servers` of all logs, with their `aliases` and `twins`.
//! 2. `crashes` and `stalls` correct the records. `clocks` corrects their times, with the `links` between the logs.
//! 3. `states` follows each server, `leadership` the leaders, `members` who belongs to the cluster,
//!    and `sizes` the number of voters.
//! 4. `gaps` finds the times without a leader, and `onsets` dates their starts.
//!
//! `cluster` holds the result, and `troubles` picks the times that need a cause.

mod aliases;
pub(crate) mod clocks;
pub(crate) mod cluster;
mod crashes;
mod gaps;
mod grouping;
pub(crate) mod leadership;
mod links;
pub(crate) mod members;
mod onsets;
pub(crate) mod servers;
mod sizes;
mod stalls;
pub(crate) mod states;
pub(crate) mod troubles;
pub(crate) mod twins;
