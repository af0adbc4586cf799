//! Explains an outage from the logs of the servers. ARCHITECTURE.md describes the steps.

pub(crate) mod answer;
mod catalogue;
mod causes;
mod clocks;
mod fact;
mod fault;
pub(crate) mod incident;
mod leadership;
pub(crate) mod read;
mod record;
pub(crate) mod remedies;
pub(crate) mod report;
mod scan;
mod servers;
mod systems;
mod text;
pub(crate) mod warnings;
