//! `attack`: finds the shortest attack on a level of "Make it lie", and tries random ones on correct servers.

use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};

use raftarium_sim::levels::{Defence, Grid, Level, LevelError, Moves, Search};
use raftarium_sim::story::count;

use crate::error::{Error, Exit};
use crate::io::{cores, input, interrupt, say};
use crate::{help, values};

/// The number of random attacks in one task.
const CHUNK: usize = 100;

const DETAILS: &str = "\
The search moves every 200 ms in the first 1.6 seconds, and waits one more second. Then the program tries random \
attacks with all rules on.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Write a level that you can edit", "raftarium attack --example > level.json"),
    ("Test it", "raftarium attack level.json --tries 100"),
];

/// A small level. An installed program has no other at hand.
const EXAMPLE: &str = include_str!("attack/example.json");

/// Find the shortest attack on a level of "Make it lie"
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// A file with a level, or - for the standard input
    #[arg(value_parser = values::path(), required_unless_present = "example")]
    file: Option<PathBuf>,
    /// Print a small level as a start for your own, and attack nothing
    #[arg(long, conflicts_with = "file")]
    example: bool,
    /// The maximum number of moves in the search, 1 to 6
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = values::within(1..=6))]
    moves: u32,
    /// The number of random attacks
    #[arg(long, value_name = "N", default_value_t = 100_000, value_parser = values::number::<u32>("0 to 4294967295"))]
    tries: u32,
    /// The number of the first random attack
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = values::number::<u32>("0 to 4294967295"))]
    seed: u32,
}

/// Attacks a level.
///
/// # Errors
///
/// If the file cannot be read, or is not a level.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    let Some(path) = &options.file else {
        say::text(EXAMPLE);
        return Ok(Exit::Fine);
    };

    interrupt::watch();
    let text = input::json(path)?;
    let malformed = |error: LevelError| Error::Malformed { given: input::name(path), reason: error.reason };
    let level = Level::read(&text).map_err(malformed)?;
    if level.off.is_some() {
        let search = Search::new(&level, Grid::default()).map_err(malformed)?;
        if !level.solution.0.is_empty() {
            let Some(damage) = search.damage(&level.solution) else {
                say::line(format_args!("The solution in the file does not work: {}", level.solution));
                return Ok(Exit::Found);
            };
            let (work, all) = search.variants(&level.solution);
            say::line(format_args!("The solution in the file works: {}", level.solution));
            say::line(format_args!("    {}", damage.says));
            say::line(format_args!("    {work} of {all} variants work, with moves up to 100 ms earlier or later."));
        }
        match shortest(&search, options.moves) {
            Some(moves) => say::line(format_args!(
                "The shortest attack has {}: {moves}",
                count(moves.0.len() as u64, "move", "moves")
            )),
            None if interrupt::wanted() => {
                say::line("Interrupted. No attack has succeeded so far.");
                return Ok(Exit::Interrupted);
            }
            None => say::line(format_args!(
                "No attack with up to {} succeeds.",
                count(options.moves.into(), "move", "moves")
            )),
        }
    }
    defend(&Defence::new(&level).map_err(malformed)?, options)
}

/// Returns the shortest attack. If there are several, the first one counts, on any number of cores.
fn shortest(search: &Search, max: u32) -> Option<Moves> {
    (0..=max as usize).find_map(|count| {
        let openings: Vec<_> = search.openings(count).into_iter().enumerate().collect();
        let first = AtomicUsize::new(usize::MAX);
        let attempt = |(number, opening): &(usize, _)| {
            let found = (*number < first.load(Ordering::Relaxed)).then(|| search.go_on(opening, count)).flatten();
            if found.is_some() {
                first.fetch_min(*number, Ordering::Relaxed);
            }
            found
        };
        cores::map(&openings, attempt).into_iter().flatten().next()
    })
}

/// Tries random attacks while all rules are on, and prints the first one that succeeds.
fn defend(defence: &Defence, options: &Options) -> Result<Exit, Error> {
    let seeds = u64::from(options.seed)..u64::from(options.seed) + u64::from(options.tries);
    let chunks: Vec<Range<u64>> =
        seeds.clone().step_by(CHUNK).map(|first| first..(first + CHUNK as u64).min(seeds.end)).collect();
    let results = cores::map(&chunks, |seeds| {
        let breach = seeds.clone().find_map(|seed| defence.meet_random(seed).map(|breach| (seed, breach)));
        (seeds.end - seeds.start, breach)
    });
    let done: u64 = results.iter().map(|(tried, _)| tried).sum();
    if let Some((seed, breach)) = results.into_iter().find_map(|(_, breach)| breach) {
        say::line(format_args!("With all rules on, the random attack {seed} succeeds: {}", breach.moves));
        say::line(breach.says);
        return Ok(Exit::Found);
    }
    say::line(format_args!(
        "With all rules on, no promise is broken in {}.",
        count(done, "random attack", "random attacks")
    ));
    Ok(if interrupt::wanted() { Exit::Interrupted } else { Exit::Fine })
}
