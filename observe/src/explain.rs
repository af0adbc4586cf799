//! Explains an outage from the logs of the servers. ARCHITECTURE.md describes the steps.

pub(crate) mod answer;
mod catalogue;
mod causes;
mod clocks;
mod cluster;
mod crashes;
mod fact;
mod fault;
mod findings;
mod gravity;
mod hide;
pub(crate) mod incident;
mod leadership;
pub(crate) mod read;
mod record;
pub(crate) mod remedies;
pub(crate) mod report;
mod scan;
mod servers;
mod situation;
mod states;
mod systems;
mod text;
mod troubles;
mod twins;
pub(crate) mod warnings;
mod words;
