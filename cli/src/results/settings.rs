//! The settings of a measurement. Results contain them, so that `join` never mixes different measurements.

use std::collections::BTreeMap;

use raftarium_sim::core::random;
use raftarium_sim::{Shared, Trial};
use serde::{Deserialize, Serialize};

/// The names of all options that change the result, with their values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Settings(BTreeMap<String, String>);

impl Settings {
    pub(crate) fn set(&mut self, name: &str, value: impl ToString) {
        self.0.insert(name.to_owned(), value.to_string());
    }

    /// Adds a recorded run. Its hash tells it apart from others in files of the same name.
    pub(crate) fn add_run(&mut self, trial: &Trial) {
        let bytes = Shared::from(trial.clone()).to_json().into_bytes();
        let hash = bytes.chunks(8).fold(0, |hash, bytes| {
            let number = bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte));
            random::draw(&[hash, number])
        });
        self.set("run", format_args!("{hash:016x}"));
    }

    /// Returns the settings that differ in `others`: `latency 20ms, servers 3`.
    pub(crate) fn differences<'a>(&self, others: impl Iterator<Item = &'a Self> + Clone) -> String {
        let differs =
            |(name, value): &(&String, &String)| others.clone().any(|other| other.0.get(*name) != Some(value));
        let words: Vec<_> = self.0.iter().filter(differs).map(|(name, value)| format!("{name} {value}")).collect();
        words.join(", ")
    }
}
