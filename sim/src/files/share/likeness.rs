//! Compares a stored run with the run that this version plays.

use alloc::format;
use alloc::string::{String, ToString};

use raftarium_core::Instant;

use super::Shared;
use super::found::Found;
use super::trace::Saved;
use crate::model::run::{Run, RunError};
use crate::model::run_check::RunCheck;
use crate::model::text::seconds;
use crate::model::trace::{Record, RecordId};
use crate::trial::Trial;
use crate::world::driver::Driver;

/// Whether this version plays a stored run like the version that saved it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Likeness {
    /// The run is the same, up to the time in the sentence.
    Same,
    /// The run is different.
    Different,
    /// The stored data does not tell.
    Unknown,
}

/// The comparison of a stored run with the run that this version plays.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Comparison {
    /// The result.
    pub likeness: Likeness,
    /// The result in sentences, for people.
    pub words: String,
    /// Whether people should see `words` without asking. This is `false` for the same run, and for an ordinary run without a
    /// check.
    pub warns: bool,
    /// The first saved event of a trace that this version does not play, if there is one.
    pub first_missing: Option<RecordId>,
}

impl Comparison {
    const fn new(likeness: Likeness, words: String) -> Self {
        Self { likeness, words, warns: !matches!(likeness, Likeness::Same), first_missing: None }
    }

    fn same(until: Instant) -> Self {
        Self::new(Likeness::Same, format!("This version plays the run as it was saved, up to {}.", seconds(until)))
    }

    fn different(reason: &str) -> Self {
        Self::new(Likeness::Different, format!("This version plays the run differently. {reason}"))
    }

    fn unknown(reason: &str) -> Self {
        Self::new(Likeness::Unknown, format!("This version may play the run differently. {reason}"))
    }

    fn too_long(limit: Instant) -> Self {
        let words =
            format!("The run is longer than {}, so it was not compared with its saved results.", seconds(limit));
        Self::new(Likeness::Unknown, words)
    }

    pub(crate) fn without_check() -> Self {
        Self { warns: false, ..Self::unknown("The run was saved without a check.") }
    }
}

/// Plays `run` up to `until`, and returns its check.
pub(crate) fn check_of(run: &Run, until: Instant) -> Result<RunCheck, RunError> {
    let mut driver = Driver::new(run.clone())?;
    driver.run_until(until, |_| ());
    Ok(driver.world().check_until(until))
}

/// Compares a run with its check. Replay files of earlier versions have only the hash of their trace.
pub(crate) fn with_found(shared: &Shared, found: &Found, limit: Instant) -> Result<Comparison, RunError> {
    if let Some(check) = found.check() {
        let until = check.until();
        return Ok(if until > limit {
            Comparison::too_long(limit)
        } else if check_of(&shared.run, until)? == check {
            Comparison::same(until)
        } else {
            let until = seconds(until);
            Comparison::different(&format!("Its elections, entries or answers up to {until} are not the saved ones."))
        });
    }
    let Some((hash, at)) = found.hash.as_ref().zip(found.finding.map(|finding| finding.at)) else {
        return Ok(Comparison::unknown("Its check has an unknown form."));
    };
    if at > limit {
        return Ok(Comparison::too_long(limit));
    }
    // The trial ended after any step of that moment, or after the last step before it.
    let mut driver = Driver::new(shared.run.clone())?;
    driver.run_until(Instant::from_micros(at.as_micros().saturating_sub(1)), |_| ());
    while driver.world().hash().to_string() != *hash {
        if !driver.step(at, |_| ()) {
            let reason = format!("Its events up to {} do not have the saved hash.", seconds(at));
            return Ok(Comparison::different(&reason));
        }
    }
    Ok(Comparison::same(at))
}

/// Judges the link to a trial, which has no check. The fuzzer of earlier versions printed such links only for failures.
pub(crate) fn with_failure(shared: &Shared, until: Instant, limit: Instant) -> Result<Comparison, RunError> {
    const OLD: &str = "An earlier version saved it without a check";
    if until > limit {
        return Ok(Comparison::too_long(limit));
    }
    let trial = Trial { run: shared.run.clone(), until, ending: shared.ending.clone() };
    let fails = trial.judge()?.finding.map(|finding| finding.at);
    // A shrunk trial ends with its failure. Other links can also show an earlier moment, such as the cause.
    let is_shrunk = shared.at == Some(until);
    let is_whole = shared.at.is_some() && shared.ending.as_ref().is_some_and(|ending| ending.at < until);
    Ok(match fails {
        Some(at) if Some(at) == shared.at => {
            Comparison::unknown(&format!("{OLD}. It still fails at {}, the moment of the link.", seconds(at)))
        }
        Some(at) if is_shrunk => {
            Comparison::different(&format!("It failed at {}, and now fails at {}.", seconds(until), seconds(at)))
        }
        Some(at) => Comparison::unknown(&format!("{OLD}. It now fails at {}.", seconds(at))),
        None if is_shrunk || is_whole => Comparison::different("It was saved as a failure, and now breaks no rule."),
        None => Comparison::unknown(&format!("{OLD}. It breaks no rule now.")),
    })
}

/// Compares a run with its saved trace. This version may record more events, if the check stays the same.
pub(crate) fn with_trace(run: &Run, saved: &Saved, limit: Instant) -> Result<Comparison, RunError> {
    let until = saved.check.until();
    if until > limit {
        return Ok(Comparison::too_long(limit));
    }
    let mut driver = Driver::new(run.clone())?;
    let mut left = saved.records.iter().peekable();
    driver.run_until(until, |now| _ = left.next_if(|then| (then.at, &then.what) == (now.at, &now.what)));
    let world = driver.world();
    Ok(if let Some(&Record { id, at, .. }) = left.next() {
        let reason = format!("The trace has an event at {} that does not happen now.", seconds(at));
        Comparison { first_missing: Some(id), ..Comparison::different(&reason) }
    } else if world.check_until(until) != saved.check {
        Comparison::different("It now has elections, entries or answers that the trace lacks.")
    } else if world.record_count() <= saved.records.len() as u64 && world.hash().to_string() != saved.hash {
        Comparison::unknown("It has all events of the trace, but not the saved hash.")
    } else {
        Comparison::same(until)
    })
}
