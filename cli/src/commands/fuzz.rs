//! `fuzz`: runs many seeds on many threads. The result of a seed does not depend on the threads.

use std::collections::BTreeMap;
use std::num::{NonZeroU64, NonZeroUsize};
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use clap::ValueHint;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use indicatif::{ProgressBar, ProgressStyle};
use raftarium_sim::core::{Mistake, random};
use raftarium_sim::story::count;
use raftarium_sim::swarm::{self, Coverage, Lure, Profile, TROUBLE_MAX, Watch};
use raftarium_sim::{Finding, Trial, Verdict, shrink_by};
use serde::Serialize;

use crate::error::{Error, Exit};
use crate::help;
use crate::io::save::{self, Found};
use crate::io::{interrupt, say};
use crate::results::shard::Shard;
use crate::results::story;
use crate::text::argument;
use crate::values::{self, Page, TRIES};

const DETAILS: &str = "\
Simulates one cluster for each seed, and checks every rule after every event. Each failure is shrunk, explained \
and saved to a replay file.";

const MORE: &str = "`raftarium fuzz --help` also lists all profiles and mistakes.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Try 10,000 clusters on all cores", "raftarium fuzz --seeds 0..10000"),
    (
        "Switch a rule off, and see how soon the fuzzer notices",
        "raftarium fuzz --mistake vote-before-durable --stop-after 1",
    ),
];

/// Search random clusters with random faults for broken rules
#[derive(Clone, clap::Args)]
#[command(before_help = DETAILS, after_help = format!("{MORE}\n\n{}", help::examples(EXAMPLES)))]
#[command(after_long_help = names() + &help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// The seeds from A to B, without B
    #[arg(long, value_name = "A..B", default_value = "0..1000", value_parser = seed_range)]
    seeds: Range<u64>,
    /// The duration of the faults, up to 60m: 500ms, 20s or 5m. A number without a unit counts seconds
    #[arg(long, value_name = "T", default_value = "20s", value_parser = fault_time)]
    time: Duration,
    /// The kinds of faults
    #[arg(long, value_name = "NAME", default_value_t, value_parser = profile(), hide_possible_values = true)]
    profile: Profile,
    /// All servers make this mistake, which also chooses the faults. A failure counts only if the same run succeeds
    /// without the mistake. `all` tests each mistake until its first failure
    #[arg(long, value_name = "NAME", value_parser = mistakes(), hide_possible_values = true)]
    mistake: Option<Mistakes>,
    /// Do only the I-th of N equal parts, to divide the seeds between N machines
    #[arg(long, value_name = "I/N", default_value_t = Shard::WHOLE)]
    shard: Shard,
    /// The number of threads [default: one per core]
    #[arg(long, value_name = "K", value_parser = values::within(1..=JOBS_MAX))]
    jobs: Option<u32>,
    /// Start no more seeds after this time, such as 8h
    #[arg(long, value_name = "T", value_parser = values::time)]
    budget: Option<Duration>,
    /// Start no more seeds after this number of failures
    #[arg(long, value_name = "N", default_value = "10", value_parser = values::number::<NonZeroU64>("1 or more"))]
    stop_after: NonZeroU64,
    /// The number of smaller runs to try when shrinking. 0 turns shrinking off
    #[arg(long, value_name = "N", default_value_t = TRIES, value_parser = values::number::<u32>("0 to 4294967295"))]
    tries: u32,
    /// The folder for replay files
    #[arg(long, value_name = "FOLDER", default_value = "found")]
    #[arg(value_parser = values::path(), value_hint = ValueHint::DirPath)]
    out: PathBuf,
    #[command(flatten)]
    page: Page,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
}

/// The most threads that `--jobs` can ask for. Further threads than cores gain nothing, and the largest machines have about
/// 2,000 cores.
const JOBS_MAX: u32 = 4_096;

/// The mistakes that one `--mistake` names.
type Mistakes = Vec<Mistake>;

impl Options {
    fn jobs(&self) -> usize {
        self.jobs.map_or_else(|| thread::available_parallelism().map_or(1, NonZeroUsize::get), |jobs| jobs as usize)
    }
}

/// Explains all profiles and mistakes.
fn names() -> String {
    let profiles = Profile::ALL.map(|profile| (profile.name(), profile.statement()));
    let mistakes = Mistake::ALL.map(|it| (it.name(), format!("{} ({})", it.statement(), Lure::of(it).name())));
    let title = "Mistakes, each with the faults that reveal it";
    format!("{}\n{}\n", help::table("Profiles", profiles), help::table(title, mistakes))
}

fn seed_range(text: &str) -> Result<Range<u64>, &'static str> {
    let range = text.split_once("..").and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    range.filter(|range| range.start < range.end).ok_or("must be A..B with two whole numbers, A less than B")
}

fn fault_time(text: &str) -> Result<Duration, String> {
    let time = values::time(text)?;
    if time > TROUBLE_MAX { Err(format!("must be between 0 s and {} s", TROUBLE_MAX.as_secs())) } else { Ok(time) }
}

fn profile() -> impl TypedValueParser<Value = Profile> {
    PossibleValuesParser::new(Profile::ALL.map(Profile::name)).try_map(|name| name.parse::<Profile>())
}

fn mistakes() -> impl TypedValueParser<Value = Mistakes> {
    let names = PossibleValuesParser::new(["all"].into_iter().chain(Mistake::ALL.map(Mistake::name)));
    names.map(|name| Mistake::from_name(&name).map_or_else(|| Mistake::ALL.to_vec(), |mistake| vec![mistake]))
}

/// The outcome of a seed.
enum Outcome {
    Judged {
        verdict: Verdict,
        coverage: Box<Coverage>,
        /// The violation found, unless the profile expects it.
        found: Option<Box<Caught>>,
    },
    /// The simulator or the core panicked, which is always a bug.
    Panicked { trial: Option<Box<Trial>>, message: String },
}

/// A finding in the trial that the seed drew, and the shrunk trial if there is one.
struct Caught {
    trial: Trial,
    finding: Finding,
    small: Option<(Trial, Verdict, Finding)>,
}

/// A finding in the JSON output.
#[derive(Serialize)]
struct FindingReport<'a> {
    r#type: &'static str,
    seed: u64,
    rule: &'a str,
    at_us: u64,
    story: &'a str,
    file: &'a Path,
    small_file: Option<&'a Path>,
}

/// The last line of the JSON output.
#[derive(Serialize)]
struct Summary<'a> {
    r#type: &'static str,
    profile: &'a str,
    mistake: Option<&'a str>,
    seeds_from: u64,
    seeds_to: u64,
    shard: String,
    /// The number of seeds in this shard. `done` counts those that ran.
    seeds: u64,
    done: u64,
    findings: u64,
    /// The number of seeds with a violation that the profile expects.
    forgiven: u64,
    interrupted: bool,
    seconds: f64,
    simulated_seconds: f64,
    simulated_seconds_per_second: f64,
    events: u64,
    records: u64,
    /// A hash of all traces. It does not depend on the order in which the seeds ran.
    hash: String,
    met: BTreeMap<&'static str, u64>,
}

/// The totals over all seeds.
#[derive(Default)]
struct Total {
    done: u64,
    findings: u64,
    forgiven: u64,
    simulated_us: u64,
    events: u64,
    records: u64,
    hash: u64,
    coverage: Coverage,
}

/// The seeds of one shard, which the threads take in turn.
struct Work<'a> {
    options: &'a Options,
    seeds: u64,
    next: AtomicU64,
    findings: AtomicU64,
    out_of_time: AtomicBool,
    begin: Instant,
}

impl<'a> Work<'a> {
    fn new(options: &'a Options) -> Self {
        let count = options.seeds.end - options.seeds.start;
        let first = options.shard.number - 1;
        let seeds = if count > first { (count - first).div_ceil(options.shard.of) } else { 0 };
        let (next, findings) = (AtomicU64::new(0), AtomicU64::new(0));
        Self { options, seeds, next, findings, out_of_time: AtomicBool::new(false), begin: Instant::now() }
    }

    /// Returns the next seed. `None` after the last seed, the time budget, enough findings or Ctrl-C.
    fn take(&self) -> Option<u64> {
        if self.options.budget.is_some_and(|budget| self.begin.elapsed() >= budget) {
            self.out_of_time.store(true, Ordering::SeqCst);
        }
        let enough = self.findings.load(Ordering::SeqCst) >= self.options.stop_after.get();
        if interrupt::wanted() || enough || self.out_of_time.load(Ordering::SeqCst) {
            return None;
        }
        let number = self.next.fetch_add(1, Ordering::SeqCst);
        (number < self.seeds)
            .then(|| self.options.seeds.start + self.options.shard.number - 1 + number * self.options.shard.of)
    }
}

/// Runs the seeds: once, or once for each mistake.
///
/// # Errors
///
/// If a finding cannot be written.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    if options.mistake.is_some() && options.profile != Profile::default() {
        let reason = "--mistake chooses its own faults, so it cannot be combined with --profile";
        return Err(Error::Usage(reason.to_owned()));
    }
    save::check_folder(&options.out)?;
    interrupt::watch();
    let each: Vec<Option<Mistake>> = match &options.mistake {
        None => vec![None],
        Some(mistakes) => mistakes.iter().copied().map(Some).collect(),
    };
    let one = if each.len() > 1 { NonZeroU64::MIN } else { options.stop_after };
    let mut ended = Exit::Fine;
    for mistake in each {
        let options = Options { stop_after: one, ..options.clone() };
        match seeds(&options, mistake)? {
            Exit::Interrupted if ended == Exit::Fine => return Ok(Exit::Interrupted),
            Exit::Interrupted => break,
            Exit::Fine => {}
            found => ended = found,
        }
    }
    Ok(ended)
}

fn seeds(options: &Options, mistake: Option<Mistake>) -> Result<Exit, Error> {
    let work = Work::new(options);
    let bar = ProgressBar::new(work.seeds);
    if let Ok(style) = ProgressStyle::with_template("{bar:30} {pos} of {len} seeds, {eta} left  {msg}") {
        bar.set_style(style);
    }
    let mut total = Total::default();
    let (sender, outcomes) = mpsc::channel();
    thread::scope(|scope| {
        for _ in 0..options.jobs() {
            let (sender, work) = (sender.clone(), &work);
            scope.spawn(move || {
                while let Some(seed) = work.take() {
                    let outcome = one(work.options, mistake, seed);
                    if matches!(&outcome, Outcome::Panicked { .. } | Outcome::Judged { found: Some(_), .. }) {
                        work.findings.fetch_add(1, Ordering::SeqCst);
                    }
                    if sender.send((seed, outcome)).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);
        for (seed, outcome) in outcomes {
            let told = total.add(options, seed, outcome, &bar);
            if told.is_err() {
                // Later findings could not be written either.
                work.out_of_time.store(true, Ordering::SeqCst);
                return told;
            }
            bar.set_position(total.done);
            bar.set_message(total.speed(work.begin.elapsed()));
        }
        Ok(())
    })?;
    bar.finish_and_clear();
    let interrupted = interrupt::wanted() && total.done < work.seeds;
    total.tell(options, mistake, &work, interrupted);
    Ok(match (total.findings, interrupted) {
        (1.., _) => Exit::Found,
        (0, true) => Exit::Interrupted,
        (0, false) => Exit::Fine,
    })
}

/// Runs one seed, and shrinks its trial if it has a violation.
fn one(options: &Options, mistake: Option<Mistake>, seed: u64) -> Outcome {
    let drawn = catch_unwind(|| match mistake {
        Some(mistake) => swarm::trial_with(seed, mistake, options.time),
        None => swarm::trial(seed, options.profile, options.time),
    });
    let trial = match drawn {
        Ok(trial) => trial,
        Err(panic) => return Outcome::Panicked { trial: None, message: message(panic.as_ref()) },
    };
    let judged = catch_unwind(AssertUnwindSafe(|| {
        let mut watch = Watch::new(&trial.run.setup);
        let mut verdict = trial.judge_observed(|record| watch.look_at(record)).expect("a swarm draws valid runs");
        if let Some(mistake) = mistake {
            verdict.finding = swarm::judge(&trial, mistake).ok().and_then(|verdict| verdict.finding);
        }
        let forgives = |finding: &Finding| mistake.is_none() && options.profile.forgives(finding.broken);
        let found = verdict.finding.clone().filter(|finding| !forgives(finding)).map(|finding| {
            let small = (options.tries > 0).then(|| small(&trial, mistake, options.tries)).flatten();
            Box::new(Caught { trial: trial.clone(), finding, small })
        });
        Outcome::Judged { verdict, coverage: Box::new(watch.coverage()), found }
    }));
    judged.unwrap_or_else(|panic| Outcome::Panicked { trial: Some(Box::new(trial)), message: message(panic.as_ref()) })
}

fn small(trial: &Trial, mistake: Option<Mistake>, tries: u32) -> Option<(Trial, Verdict, Finding)> {
    let judge = |trial: &Trial| match mistake {
        Some(mistake) => swarm::judge(trial, mistake).ok(),
        None => trial.judge().ok(),
    };
    let find = |trial: &Trial| judge(trial)?.finding.map(|finding| (finding.broken, finding.at));
    let small = shrink_by(trial, tries, find, |_| !interrupt::wanted())?;
    let verdict = judge(&small.trial)?;
    let finding = verdict.finding.clone()?;
    Some((small.trial, verdict, finding))
}

fn message(panic: &(dyn std::any::Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().cloned();
    text.or_else(|| panic.downcast_ref::<&str>().map(|text| (*text).to_owned())).unwrap_or_default()
}

impl Total {
    /// Adds the outcome of a seed, and saves and prints its finding.
    fn add(&mut self, options: &Options, seed: u64, outcome: Outcome, bar: &ProgressBar) -> Result<(), Error> {
        self.done += 1;
        match outcome {
            Outcome::Judged { verdict, coverage, found } => {
                self.forgiven += u64::from(found.is_none() && verdict.finding.is_some());
                self.simulated_us += verdict.until.as_micros();
                self.events += verdict.steps;
                self.records += verdict.records;
                self.hash = self.hash.wrapping_add(random::draw(&[seed, verdict.hash.0]));
                self.coverage.add(&coverage);
                if let Some(caught) = found {
                    self.findings += 1;
                    tell(options, seed, &verdict, &caught, bar)?;
                }
            }
            Outcome::Panicked { trial, message } => {
                self.findings += 1;
                let path = match trial {
                    Some(trial) => save::trial(&options.out, &format!("{seed}-panic"), &trial, None)?,
                    None => PathBuf::new(),
                };
                if options.json {
                    let (rule, file) = ("Panic", path.as_path());
                    let story = message.as_str();
                    say::json(&FindingReport {
                        r#type: "finding",
                        seed,
                        rule,
                        at_us: 0,
                        story,
                        file,
                        small_file: None,
                    });
                } else {
                    let line = format!(
                        "seed {seed}: the simulation panicked: {message}\nraftarium replay {}",
                        argument(&path)
                    );
                    bar.suspend(|| say::line(line));
                }
            }
        }
        Ok(())
    }

    fn speed(&self, elapsed: Duration) -> String {
        let findings = match self.findings {
            0 => "no failures".to_owned(),
            findings => count(findings, "failure", "failures"),
        };
        format!("{findings}, {:.0} simulated seconds per second", rate(self.simulated_us, elapsed))
    }

    fn tell(&self, options: &Options, mistake: Option<Mistake>, work: &Work<'_>, interrupted: bool) {
        let elapsed = work.begin.elapsed();
        let simulated = Duration::from_micros(self.simulated_us).as_secs_f64();
        let per_second = rate(self.simulated_us, elapsed);
        let shard = format!("{}/{}", options.shard.number, options.shard.of);
        if options.json {
            say::json(&Summary {
                r#type: "summary",
                profile: options.profile.name(),
                mistake: mistake.map(Mistake::name),
                seeds_from: options.seeds.start,
                seeds_to: options.seeds.end,
                shard,
                seeds: work.seeds,
                done: self.done,
                findings: self.findings,
                forgiven: self.forgiven,
                interrupted,
                seconds: elapsed.as_secs_f64(),
                simulated_seconds: simulated,
                simulated_seconds_per_second: per_second,
                events: self.events,
                records: self.records,
                hash: format!("{:016x}", self.hash),
                met: self.coverage.counts().map(|(sight, count)| (sight.name(), count)).collect(),
            });
            return;
        }
        if interrupted {
            say::line("Interrupted. Results so far:");
        }
        let what = mistake.map_or_else(|| format!("profile {}", options.profile), |it| format!("mistake {it}"));
        say::line(format_args!(
            "{} of {} seeds of {}..{}, shard {shard}, {what}: {} failures.",
            self.done, work.seeds, options.seeds.start, options.seeds.end, self.findings
        ));
        say::line(format_args!(
            "{simulated:.0} simulated seconds and {} events in {:.1} s: {per_second:.0} simulated seconds per second, {} threads.",
            self.events,
            elapsed.as_secs_f64(),
            options.jobs()
        ));
        if self.forgiven > 0 {
            let forgiven = self.forgiven;
            say::line(format_args!("{forgiven} other seeds broke a rule that the faults of this profile may break."));
        }
        let missed: Vec<_> =
            self.coverage.counts().filter(|(_, count)| *count == 0).map(|(sight, _)| sight.name()).collect();
        let met = self.coverage.counts().count() - missed.len();
        say::line(format_args!(
            "{met} kinds of faults and states occurred, and {} did not. --json counts each kind.",
            missed.len()
        ));
        say::line(format_args!("Hash of all traces: {:016x}.", self.hash));
    }
}

fn tell(options: &Options, seed: u64, verdict: &Verdict, caught: &Caught, bar: &ProgressBar) -> Result<(), Error> {
    let Caught { trial, finding, small } = caught;
    let found = Found::new(trial, Some(options.profile), verdict, finding);
    let name = format!("{seed}-{}", save::slug(&found.rule));
    let path = save::trial(&options.out, &name, trial, Some(found.clone()))?;
    let small = match small {
        Some((trial, verdict, finding)) => {
            let found = Found::new(trial, Some(options.profile), verdict, finding);
            let path = save::trial(&options.out, &format!("{name}-small"), trial, Some(found.clone()))?;
            Some((path, trial, found))
        }
        None => None,
    };
    if options.json {
        say::json(&FindingReport {
            r#type: "finding",
            seed,
            rule: &found.rule,
            at_us: finding.at.as_micros(),
            story: &finding.story,
            file: &path,
            small_file: small.as_ref().map(|(path, ..)| path.as_path()),
        });
        return Ok(());
    }
    let (shown, trial, found) =
        small.as_ref().map_or((&path, trial, &found), |(path, trial, found)| (path, *trial, found));
    let text = story::tell(trial, found, &options.page.address());
    bar.suspend(|| {
        say::line(format_args!("seed {seed}, {} commands", trial.run.commands.len()));
        say::line(text);
        say::line(format_args!("From a file: raftarium replay {}\n", argument(shown)));
    });
    Ok(())
}

/// Returns the simulated seconds per second of wall time.
fn rate(simulated_us: u64, elapsed: Duration) -> f64 {
    let seconds = elapsed.as_secs_f64();
    if seconds > 0.0 { Duration::from_micros(simulated_us).as_secs_f64() / seconds } else { 0.0 }
}
