//! A result with its settings. They tell which results belong together.

use serde::{Deserialize, Serialize};

use super::report::Report;
use super::settings::Settings;
use super::shard::{Shard, missing};

/// A result of a measurement, or of a part of one.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Part {
    #[serde(flatten)]
    pub(crate) report: Report,
    /// `None` in the results of version 0.1.0 and of `cluster bench`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) settings: Option<Settings>,
    /// The parts of the measurement in this result.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) shards: Vec<Shard>,
    /// Whether Ctrl-C ended the measurement.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) interrupted: bool,
    /// The file of the result, for people.
    #[serde(skip)]
    pub(crate) file: String,
}

/// The use of results that don't contain their settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unknown {
    /// They stay separate.
    Separate,
    /// The operator knows that the settings are the same.
    Same,
}

impl Part {
    /// Whether both are parts of the same measurement.
    pub(crate) fn belongs_to(&self, other: &Self, unknown: Unknown) -> bool {
        let same = match (&self.settings, &other.settings) {
            (Some(own), Some(others)) => own == others,
            (None, None) => unknown == Unknown::Same,
            (Some(_), None) | (None, Some(_)) => false,
        };
        same && self.report.subject() == other.report.subject()
    }

    /// Whether both contain the same measured values.
    pub(crate) fn overlaps(&self, other: &Self) -> bool {
        if self.settings.is_none() && other.settings.is_none() {
            return self.report == other.report;
        }
        let overlaps = |own: &Shard| other.shards.iter().any(|shard| own.overlaps(*shard));
        self.belongs_to(other, Unknown::Separate) && self.shards.iter().any(overlaps)
    }

    /// Whether this result contains all values of one that it overlaps.
    pub(crate) fn contains(&self, other: &Self) -> bool {
        let has = |shard: &Shard| self.shards.iter().any(|own| own.contains(*shard));
        other.shards.iter().all(has) && (!self.interrupted || other.interrupted)
    }

    /// Adds another part of the same measurement. Returns whether it was one.
    pub(crate) fn join(&mut self, other: &Self, unknown: Unknown) -> bool {
        let joined = self.belongs_to(other, unknown) && self.report.join(&other.report);
        if joined {
            self.shards.extend(&other.shards);
            self.interrupted |= other.interrupted;
            if !self.shards.is_empty() && missing(&self.shards).next().is_none() && self.shards[0].of > 1 {
                self.shards = vec![Shard::WHOLE];
            }
        }
        joined
    }
}

/// Returns a name for each result: the settings that differ, or the file. The names are empty if the results of this kind
/// need none.
pub(crate) fn names(parts: &[Part]) -> Vec<String> {
    let kind = |part: &Part| part.report.subject().0;
    let twins = |one: &Part| parts.iter().filter(|part| part.report.subject() == one.report.subject()).count() > 1;
    let name = |part: &Part| {
        let same_kind = || parts.iter().filter(|other| kind(other) == kind(part));
        if !same_kind().any(twins) {
            return String::new();
        }
        let others = same_kind().filter_map(|other| other.settings.as_ref());
        let differences = part.settings.as_ref().map(|settings| settings.differences(others)).unwrap_or_default();
        if differences.is_empty() { part.file.clone() } else { differences }
    };
    parts.iter().map(name).collect()
}
