//! Results as text, JSON and charts.

mod charts;
pub(crate) mod output;
pub(crate) mod part;
pub(crate) mod recording;
pub(crate) mod report;
pub(crate) mod scenario;
pub(crate) mod settings;
pub(crate) mod shard;
pub(crate) mod story;
