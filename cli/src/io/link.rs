//! Reads and writes links to the page.

use raftarium_sim::core::Instant;
use raftarium_sim::{Shared, Stored, Trial};

use crate::error::Error;

/// Parses a link.
///
/// # Errors
///
/// Names the first invalid part and the allowed values.
pub(crate) fn parse(link: &str) -> Result<Stored, Error> {
    Stored::from_link(link).map_err(|error| Error::Malformed { given: shown(link), reason: error.to_string() })
}

/// Returns a link to the moment `at` of `trial`, on the page at the address `page`. Its check covers the run up to
/// `checked`. `None` if the trial is too long.
pub(crate) fn of(trial: &Trial, at: Instant, checked: Instant, page: &str) -> Option<String> {
    let shared = Shared { at: Some(at), ..trial.clone().into() };
    // A copied address can have a fragment of its own. Drop it.
    let page = page.split('#').next().unwrap_or_default();
    Stored::played(shared, checked).ok()?.to_link().ok().map(|link| format!("{page}{link}"))
}

/// Returns the link, shortened to fit into a message.
pub(crate) fn shown(link: &str) -> String {
    const MOST: usize = 60;
    if link.chars().count() <= MOST { link.to_owned() } else { link.chars().take(MOST).chain(['…']).collect() }
}
