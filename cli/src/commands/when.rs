//! `when`: at which moments of a run its bad outcome became likely.

use std::num::NonZeroU32;

use raftarium_sim::hindsight;
use raftarium_sim::swarm::hindsight::{Moment, Outcome};

use crate::error::{Error, Exit};
use crate::help;
use crate::io::load::Source;
use crate::io::{cores, interrupt, link, say};
use crate::results::output::{Output, publish};
use crate::results::report::{Event, Odds, Report, When};
use crate::results::settings::Settings;
use crate::values::{self, End, Page};

/// The allowed numbers of futures.
const FUTURES: std::ops::RangeInclusive<u32> = 10..=10_000;

const DETAILS: &str = "\
A bad outcome is a broken rule, 5 seconds without a lasting leader, or no majority at the end. The run continues \
from many of its moments, each time with other random numbers.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Save a run that breaks a rule", "raftarium fuzz --mistake win-without-majority --seeds 0..1"),
    ("Find the events that led to it", "raftarium when found/*-small.json --tries 10"),
];

/// Find the events that made a bad outcome likely
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// A file or a link. A link is the address of a run on the page, or its part after #. Quote it
    #[arg(value_name = "FILE-OR-LINK", value_parser = values::source())]
    source: Source,
    #[command(flatten)]
    end: End,
    /// How often the run continues from each moment, 10 to 10000
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = values::number::<u32>("10 to 10000"))]
    tries: u32,
    #[command(flatten)]
    page: Page,
    #[command(flatten)]
    output: Output,
}

/// Plays a run many times from many of its moments, and prints how likely its outcome was at each of them.
///
/// # Errors
///
/// If the run or the number of tries is invalid, or the result cannot be written.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    let Options { source, output, .. } = options;
    output.view.check()?;
    let trial = source.trial(options.end.time)?;
    let futures = options.tries;
    let mut settings = Settings::default();
    settings.add_run(&trial);
    settings.set("tries", futures);
    interrupt::watch();
    if !FUTURES.contains(&futures) {
        return Err(Error::Usage(format!("--tries is {futures}, but must be between 10 and 10000")));
    }
    let numbers: Vec<u64> = output.shard.part(0..futures.into()).collect();
    let count = |numbers: usize| u32::try_from(numbers).unwrap_or(futures);
    let Some(futures) = NonZeroU32::new(count(numbers.len())) else { return Ok(Exit::Fine) };
    let bad = |moment: &Moment| {
        let bad = cores::map(&numbers, |&future| moment.ends_badly(future));
        (!interrupt::wanted()).then(|| count(bad.into_iter().filter(|bad| *bad).count()))
    };
    let found = hindsight::find(&trial.run, trial.until, futures.get(), bad).map_err(|error| source.invalid(&error))?;
    let Some(found) = found else {
        if interrupt::wanted() {
            return Ok(Exit::Interrupted);
        }
        say::note("The run has no bad outcome: it breaks no rule, has no outage, and ends with a majority.");
        return Ok(Exit::Fine);
    };
    let turns = found.turns.into_iter().map(|turn| Event {
        step: turn.step,
        at_us: turn.at.as_micros(),
        events: turn.words,
        link: link::of(&trial, turn.at, trial.until, &options.page.address()),
    });
    let odds = found.odds.iter().map(|odds| Odds {
        step: odds.step,
        at_us: odds.at.as_micros(),
        futures: futures.get(),
        bad: odds.bad,
    });
    let report = When {
        outcome: found.outcome.words(),
        outcome_at_us: found.at.as_micros(),
        faults: matches!(found.outcome, Outcome::Broken(_)),
        odds: odds.collect(),
        turns: turns.collect(),
    };
    publish(&[Report::When(report)], &settings, output)
}
