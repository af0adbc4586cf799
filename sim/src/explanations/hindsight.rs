//! Tells which events made a run go wrong.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::Instant;

use crate::model::run::{Run, RunError};
use crate::story::sentence;
use crate::swarm::hindsight::{Hindsight, LASTING, Moment, OUTAGE, Odds, Outcome};
use crate::timeline::Timeline;

/// The cause of a bad outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Culprits {
    /// The outcome.
    pub outcome: Outcome,
    /// The time of the outcome.
    pub at: Instant,
    /// How often the outcome followed from each moment that was tried.
    pub odds: Vec<Odds>,
    /// The events that made the outcome more or less likely.
    pub turns: Vec<Turn>,
}

/// An event that made a bad outcome more or less likely.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The number of events and commands up to this one.
    pub step: u64,
    /// The time.
    pub at: Instant,
    /// The event and its direct effects in words.
    pub words: Vec<String>,
    /// The number of bad futures before the event, and after it.
    pub bad: (u32, u32),
}

impl Outcome {
    /// Describes the outcome.
    #[must_use]
    pub fn words(self) -> String {
        match self {
            Self::Broken(rule) => format!("{} is broken", rule.name()),
            Self::Outage => {
                format!("For {} s, no leader lasted for {} s", OUTAGE.as_secs(), LASTING.as_secs())
            }
            Self::NoMajority => "At the end, no majority of the voters is reachable".into(),
        }
    }
}

/// Finds the events that made a run go wrong. `try_futures` continues from a moment with this number of `futures`, and
/// returns how many of them [end badly](Moment::ends_badly), or `None` to stop the search. The result then has the moments
/// so far.
///
/// Returns `None` if nothing went wrong until then, or the search was stopped before its first result.
///
/// # Errors
///
/// If the run is invalid.
pub fn find(
    run: &Run,
    until: Instant,
    futures: u32,
    mut try_futures: impl FnMut(&Moment) -> Option<u32>,
) -> Result<Option<Culprits>, RunError> {
    let Some(hindsight) = Hindsight::new(run.clone(), until)? else { return Ok(None) };
    let (outcome, at) = (hindsight.outcome, hindsight.at);
    let mut search = hindsight.search(futures);
    while let Some(moment) = search.next_moment()? {
        let Some(bad) = try_futures(&moment) else { break };
        search.note(&moment, bad);
    }
    if search.odds().is_empty() {
        return Ok(None);
    }
    let mut timeline = Timeline::replay(run.clone())?;
    timeline.seek(at);
    let turn = |(before, after, moment): (u32, u32, Moment)| Turn {
        step: moment.step(),
        at: moment.at(),
        words: moment.records.iter().map(|record| sentence(record, timeline.records())).collect(),
        bad: (before, after),
    };
    let turns = search.turns()?.into_iter().map(turn).collect();
    Ok(Some(Culprits { outcome, at, odds: search.odds().to_vec(), turns }))
}
