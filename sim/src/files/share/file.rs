//! Runs as JSON. Files contain this text, and links contain it in compressed form.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::Instant;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use super::aims::Aimed;
use super::found::Found;
use super::{RUN_END, ShareError, Shared};
use crate::model::command::Timed;
use crate::model::run::Run;
use crate::model::setup_file::World;
use crate::timeline::compare::Difference;
use crate::trial::ending::Ending;

/// The fields that are written.
#[derive(Serialize)]
struct Said<'a> {
    world: World,
    commands: &'a [Timed],
    #[serde(skip_serializing_if = "Option::is_none")]
    at: Option<Instant>,
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<Instant>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ending: Option<&'a Ending>,
    #[serde(skip_serializing_if = "Option::is_none")]
    with: Option<&'a Difference>,
    #[serde(skip_serializing_if = "Option::is_none")]
    found: Option<&'a Found>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    aims: &'a [Aimed],
}

/// The fields that are read. [`Stored`](crate::Stored) keeps `found` and `aims`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Read {
    world: Option<World>,
    commands: Option<Vec<Timed>>,
    at: Option<Instant>,
    until: Option<Instant>,
    ending: Option<Ending>,
    with: Option<Difference>,
    #[serde(default, rename = "found")]
    _found: IgnoredAny,
    #[serde(default, rename = "aims")]
    _aims: Vec<Aimed>,
}

fn write(
    shared: &Shared,
    at: Option<Instant>,
    with: Option<&Difference>,
    found: Option<&Found>,
    aims: &[Aimed],
) -> String {
    let Shared { run: Run { setup, commands }, until, ending, .. } = shared;
    let said =
        Said { world: World::of(setup), commands, at, until: *until, ending: ending.as_ref(), with, found, aims };
    serde_json::to_string(&said).unwrap_or_default()
}

/// Returns the JSON text of `shared`, without the time to show and the comparison.
pub(super) fn without_moment(shared: &Shared, found: Option<&Found>, aims: &[Aimed]) -> String {
    write(shared, None, None, found, aims)
}

/// Returns the JSON text for a file.
pub(crate) fn whole(shared: &Shared, found: Option<&Found>, aims: &[Aimed]) -> String {
    write(shared, shared.at, shared.with.as_ref(), found, aims)
}

impl Shared {
    /// Returns the JSON text for a file.
    #[must_use]
    pub fn to_json(&self) -> String {
        whole(self, None, &[])
    }

    /// Reads the JSON text of a file: a run with `world` and `commands`.
    ///
    /// # Errors
    ///
    /// If the text is not a valid run. The error has the reason, the position and the allowed values.
    pub fn from_json(text: &str) -> Result<Self, ShareError> {
        let read: Read = serde_json::from_str(text).map_err(|error| ShareError::Json { reason: error.to_string() })?;
        let Read { world: Some(world), commands: Some(commands), at, until, ending, with, .. } = read else {
            return Err(ShareError::NoRun);
        };
        let setup = world.setup().map_err(ShareError::Setup)?;
        let shared = Self { run: Run { setup, commands }, at, until, ending, with };
        let too_far = [shared.at, shared.until].into_iter().flatten().find(|at| *at > RUN_END);
        if let Some(at) = too_far {
            return Err(ShareError::Moment { given: super::plain::milliseconds(at) });
        }
        if let Some(with) = &shared.with {
            with.run(&shared.run).map_err(ShareError::With)?;
        }
        Ok(shared)
    }
}
