//! The field `found` of a stored run: the results of the version that saved it.

use alloc::string::String;

use raftarium_core::Instant;
use serde::{Deserialize, Serialize};

use crate::model::run_check::RunCheck;

/// The parts of `found` that tell whether a run has changed. All released versions ignore this field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Found {
    /// The text of a [`RunCheck`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) check: Option<String>,
    /// The hash of the trace at the time of `finding`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) hash: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) finding: Option<FindingTime>,
}

/// The time of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FindingTime {
    pub(crate) at: Instant,
}

#[derive(Deserialize)]
struct Top {
    found: Option<Found>,
}

impl Found {
    /// Reads the field from the JSON text of a run. People may write anything there, so another form is no error.
    pub(crate) fn in_json(text: &str) -> Option<Self> {
        let found = serde_json::from_str::<Top>(text).ok()?.found?;
        (found.check.is_some() || found.hash.is_some()).then_some(found)
    }

    pub(crate) fn check(&self) -> Option<RunCheck> {
        RunCheck::parse(self.check.as_deref()?)
    }
}
