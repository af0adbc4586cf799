//! `bench`: how fast a cluster replaces its leader, and how many writes it commits.

use std::num::NonZeroU64;
use std::time::Duration;

use raftarium_ops::Timeouts;
use raftarium_sim::SetupError;
use raftarium_sim::swarm::bench::{Bench, CLIENTS, Elections, Tuning};

use crate::error::{Error, Exit};
use crate::io::{cores, interrupt, say};
use crate::results::output::{Output, publish};
use crate::results::report::Report;
use crate::results::settings::Settings;
use crate::{help, values};

/// The default number of crashes.
const CRASHES: u32 = 1_000;

/// The limits of the model.
const LIMITS: &str = "
The model ends here: each server has a processor and a disk of its own.
Small and large disk writes take the same time.";

const DETAILS: &str = "\
`bench elections` crashes leaders, and measures the time without a leader for several election timeouts. `bench \
load` lets more and more clients write. It measures writes per second and latency, with and without batching and \
pipelining. Times need a unit: 500us, 2ms or 1s.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Choose election timeouts for servers in several regions", "raftarium bench elections --latency 40ms --write 5ms"),
    ("Draw the latency under load", "raftarium bench load --servers 3 --bandwidth 100Mbit --charts charts"),
];

/// Measure elections or writes in a simulated cluster
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// A kind of measurement: elections or load
    #[arg(value_name = "KIND", hide_possible_values = true)]
    measure: Measure,
    /// The number of servers, 1 to 51
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = values::number::<u32>("1 to 51"))]
    servers: u32,
    /// The longest usual time for a message
    #[arg(long, value_name = "T", default_value = "2ms", value_parser = time)]
    latency: Duration,
    /// The longest usual time for a disk write
    #[arg(long, value_name = "T", default_value = "5ms", value_parser = time)]
    write: Duration,
    /// The election timeouts, such as 150ms..300ms [default: several ranges]
    #[arg(long, value_name = "A..B", value_parser = timeout, help_heading = "For elections")]
    timeout: Option<(Duration, Duration)>,
    /// The number of crashes for each range of timeouts
    #[arg(long, value_name = "N", default_value_t = CRASHES, help_heading = "For elections")]
    #[arg(value_parser = values::within(1..=1_000_000))]
    crashes: u32,
    /// The processor time for a message
    #[arg(long, value_name = "T", default_value = "20us", value_parser = time, help_heading = "For load")]
    processor: Duration,
    /// The bandwidth of a server, in Mbit or Gbit
    #[arg(long, value_name = "B", default_value = "1Gbit", value_parser = bandwidth, help_heading = "For load")]
    bandwidth: NonZeroU64,
    /// The size of a value
    #[arg(long, value_name = "BYTES", default_value_t = 100, help_heading = "For load")]
    #[arg(value_parser = values::within(0..=1_000_000))]
    value: u32,
    #[command(flatten)]
    output: Output,
}

/// A kind of measurement.
#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Measure {
    Elections,
    Load,
}

impl Options {
    const fn bench(&self) -> Bench {
        let Self { servers, latency, write, processor, .. } = *self;
        Bench { servers, latency, write, processor, bytes_per_second: Some(self.bandwidth), value_bytes: self.value }
    }

    /// Returns the options that change the result.
    fn settings(&self) -> Settings {
        let mut settings = Settings::default();
        settings.set("servers", self.servers);
        settings.set("latency", as_argument(self.latency));
        settings.set("write", as_argument(self.write));
        match self.measure {
            Measure::Elections => settings.set("crashes", self.crashes),
            Measure::Load => {
                settings.set("processor", as_argument(self.processor));
                settings.set("value", self.value);
                settings.set("bandwidth", format_args!("{}Mbit", self.bandwidth.get() / 125_000));
            }
        }
        settings
    }
}

/// Reads a time. It needs a unit, because `2` could be milliseconds as well as seconds.
fn time(text: &str) -> Result<Duration, String> {
    if !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(format!("needs a unit, such as {text}ms"));
    }
    values::time(text)
}

/// Returns a time as an argument: `2ms`.
fn as_argument(time: Duration) -> String {
    let us = time.as_micros();
    if us.is_multiple_of(1_000) { format!("{}ms", us / 1_000) } else { format!("{us}us") }
}

/// Reads a range of election timeouts.
fn timeout(text: &str) -> Result<(Duration, Duration), String> {
    let (min, max) = text.split_once("..").ok_or("must be A..B, such as 150ms..300ms")?;
    Ok((time(min)?, time(max)?))
}

/// Reads a bandwidth, such as `100Mbit`. Returns bytes per second.
fn bandwidth(text: &str) -> Result<NonZeroU64, &'static str> {
    let bytes = |(unit, bytes): (&str, u64)| text.strip_suffix(unit)?.parse::<u64>().ok()?.checked_mul(bytes);
    let found = [("Mbit", 125_000), ("Gbit", 125_000_000)].into_iter().find_map(bytes).and_then(NonZeroU64::new);
    found.ok_or("must be a whole number with a unit, such as 100Mbit or 1Gbit")
}

/// Measures the cluster, and prints the results.
///
/// # Errors
///
/// If a number is out of range, or a chart cannot be written.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    let (bench, Options { measure, output, .. }) = (&options.bench(), options);
    if *measure == Measure::Elections && (1..=2).contains(&bench.servers) {
        return Err(Error::Usage(format!("--servers is {}, so no other server can lead after a crash", bench.servers)));
    }
    if *measure == Measure::Load && (options.timeout.is_some() || options.crashes != CRASHES) {
        say::note("--timeout and --crashes are only for `bench elections`, and change nothing here.");
    }
    output.view.check()?;
    interrupt::watch();
    if !output.view.json {
        say::line(format_args!(
            "{} servers. A message takes up to {:?}, and a disk write up to {:?}. All times are simulated.\n",
            bench.servers, bench.latency, bench.write
        ));
    }
    let reports = match measure {
        Measure::Elections => elections(bench, options.timeout, options.crashes, output),
        Measure::Load => {
            let tunings = Tuning::ALL.into_iter().flat_map(|tuning| CLIENTS.map(|clients| (tuning, clients)));
            let chosen: Vec<_> = output.shard.part(tunings).collect();
            let all = cores::map(&chosen, |&(tuning, clients)| Ok(Report::Load(bench.load(tuning, clients)?)));
            all.into_iter().collect()
        }
    };
    let reports = reports.map_err(|error: SetupError| Error::Usage(error.to_string()))?;
    let exit = publish(&reports, &options.settings(), output)?;
    if !output.view.json {
        match measure {
            Measure::Elections => say::line(format_args!(
                "\nAdvice: {}. That is ten times as long as a message, its answer and a disk write (§5.6 of the \
                 paper).",
                bench.advice()
            )),
            Measure::Load => say::line(LIMITS),
        }
    }
    Ok(exit)
}

fn elections(
    bench: &Bench,
    timeout: Option<(Duration, Duration)>,
    crashes: u32,
    output: &Output,
) -> Result<Vec<Report>, SetupError> {
    let chosen =
        timeout.map(|(min, max)| vec![Timeouts { election_timeout_max: max, ..Timeouts::from_election_timeout(min) }]);
    let us = |time: Duration| u64::try_from(time.as_micros()).unwrap_or(u64::MAX);
    let seeds: Vec<u64> = output.shard.part(0..crashes.into()).collect();
    let measure = |timeouts: Timeouts| {
        let times = cores::map(&seeds, |&seed| bench.downtime(timeouts, seed));
        let mut times_us = times.into_iter().collect::<Result<Vec<_>, _>>()?;
        times_us.sort_unstable();
        Ok(Report::Elections(Elections {
            election_timeout_min_us: us(timeouts.election_timeout_min),
            election_timeout_max_us: us(timeouts.election_timeout_max),
            needless_elections: bench.needless_elections(timeouts)?,
            times_us,
        }))
    };
    let ranges = chosen.unwrap_or_else(|| bench.ranges());
    ranges.into_iter().take_while(|_| !interrupt::wanted()).map(measure).collect()
}
