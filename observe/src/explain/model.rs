//! The types that all layers share. They parse no log, and choose no cause.
//!
//! A line becomes a `fact` in a `record`. A diagnosis names a `fault`. Callers get an `incident` with its `answer`, each
//! `quote` and each `step`.

pub(crate) mod answer;
pub(crate) mod fact;
pub(crate) mod fault;
pub(crate) mod incident;
pub(crate) mod meaning;
pub(crate) mod names;
pub(crate) mod phrases;
pub(crate) mod quote;
pub(crate) mod record;
pub(crate) mod release;
pub(crate) mod server;
pub(crate) mod step;
pub(crate) mod system;
pub(crate) mod timing;
pub(crate) mod words;
