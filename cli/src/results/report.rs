//! The results of measurements, as tables and JSON. Results of several machines can be joined.

use raftarium_sim::core::Instant;
use raftarium_sim::story;
use raftarium_sim::swarm::bench::{Elections, Load, percentile};
use raftarium_sim::swarm::rehearsal::StepTimes;
use serde::{Deserialize, Serialize};

use crate::io::say;
use crate::text;

/// A result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum Report {
    Elections(Elections),
    Load(Load),
    Rehearsal(Rehearsal),
    When(When),
}

/// A plan or a run that was repeated while servers crashed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Rehearsal {
    pub(crate) of: String,
    pub(crate) runs: usize,
    pub(crate) crashes: u32,
    /// The number of runs in which the cluster lost its majority.
    pub(crate) stopped: usize,
    /// The number of these runs in which the cluster got its majority back. Older results have only the others.
    #[serde(default)]
    pub(crate) recovered: usize,
    /// The steps that the operator takes if no server crashes. Recorded runs and older results have none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) plan: Vec<String>,
    pub(crate) steps: Vec<StepTimes>,
}

/// The moments at which a bad outcome became likely.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct When {
    pub(crate) outcome: String,
    pub(crate) outcome_at_us: u64,
    /// Whether the futures had random faults.
    pub(crate) faults: bool,
    pub(crate) odds: Vec<Odds>,
    pub(crate) turns: Vec<Event>,
}

/// The futures from one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Odds {
    /// The number of events before the moment.
    pub(crate) step: u64,
    pub(crate) at_us: u64,
    pub(crate) futures: u32,
    pub(crate) bad: u32,
}

/// An event that made the outcome more or less likely.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Event {
    pub(crate) step: u64,
    pub(crate) at_us: u64,
    pub(crate) events: Vec<String>,
    pub(crate) link: Option<String>,
}

impl Report {
    /// Returns the measured thing. Results with different subjects are different rows of a table.
    pub(crate) fn subject(&self) -> (&'static str, &str, [u64; 2]) {
        match self {
            Self::Elections(one) => ("elections", "", [one.election_timeout_min_us, one.election_timeout_max_us]),
            Self::Load(load) => ("load", &load.name, [load.clients.into(), 0]),
            Self::Rehearsal(rehearsal) => ("rehearsal", &rehearsal.of, [rehearsal.crashes.into(), 0]),
            Self::When(when) => ("when", &when.outcome, [when.outcome_at_us, 0]),
        }
    }

    /// Adds another result of the same measurement. Returns whether it was the same.
    pub(crate) fn join(&mut self, other: &Self) -> bool {
        match (self, other) {
            (Self::Elections(one), Self::Elections(other)) => {
                let range = |of: &Elections| (of.election_timeout_min_us, of.election_timeout_max_us);
                let same = range(one) == range(other);
                if same {
                    one.times_us.extend(&other.times_us);
                    one.times_us.sort_unstable();
                }
                same
            }
            (Self::Load(one), Self::Load(other)) => one == other,
            (Self::Rehearsal(one), Self::Rehearsal(other)) => {
                let same = (&one.of, one.crashes) == (&other.of, other.crashes);
                if same {
                    one.runs += other.runs;
                    one.stopped += other.stopped;
                    one.recovered += other.recovered;
                    for step in &other.steps {
                        StepTimes::add(&mut one.steps, &step.step, &step.took_ms, &step.without_leader_ms);
                    }
                    one.sort_steps();
                }
                same
            }
            (Self::When(one), Self::When(other)) => {
                let same = (&one.outcome, one.outcome_at_us) == (&other.outcome, other.outcome_at_us);
                if same {
                    other.odds.iter().for_each(|odds| one.add(*odds));
                    let known: Vec<u64> = one.turns.iter().map(|turn| turn.step).collect();
                    one.turns.extend(other.turns.iter().filter(|turn| !known.contains(&turn.step)).cloned());
                    one.turns.sort_by_key(|turn| turn.step);
                }
                same
            }
            _ => false,
        }
    }

    /// Returns the heading of a table with such results.
    pub(super) fn head(&self) -> &'static str {
        match self {
            Self::Elections(_) => {
                "\
election timeout         without a leader after a crash     needless elections
                           half      99 %   slowest         in 10 minutes"
            }
            Self::Load(_) => {
                "\
cluster                 clients writes/s   latency in ms     of the mean latency
                                            half    99 %  messages  disk waiting"
            }
            Self::Rehearsal(_) | Self::When(_) => "",
        }
    }

    pub(super) fn tell(&self) {
        match self {
            Self::Elections(elections) => {
                let at = |percent| ms(percentile(&elections.times_us, percent));
                let [min, max] = [elections.election_timeout_min_us, elections.election_timeout_max_us].map(ms);
                let (range, needless) = (format!("{min} to {max}"), elections.needless_elections);
                say::line(format_args!("{range:<22} {:>10} {:>9} {:>9} {needless:>12}", at(50), at(99), at(100)));
            }
            Self::Load(load) => {
                let [half, most] = [load.half_us, load.percent_99_us].map(tenths);
                let parts = load.parts.map_or_else(String::new, |parts| {
                    let [network, disk, waiting] = [parts.network_us, parts.disk_us, parts.waiting_us].map(tenths);
                    format!(" {network:>9} {disk:>5} {waiting:>7}")
                });
                let (name, clients, rate) = (first_cell(&load.name, 23), load.clients, load.per_second);
                say::line(format_args!("{name} {clients:>7} {rate:>8} {half:>7} {most:>7}{parts}"));
            }
            Self::Rehearsal(rehearsal) => rehearsal.tell(),
            Self::When(when) => when.tell(),
        }
    }
}

fn ms(us: u64) -> String {
    tenths(us) + " ms"
}

/// Returns a time in milliseconds.
fn tenths(us: u64) -> String {
    format!("{}.{}", us / 1_000, us % 1_000 / 100)
}

/// Returns the first cell of a row. A long name has a separate line.
fn first_cell(name: &str, width: usize) -> String {
    let name = text::part(name);
    if name.chars().count() > width { format!("{name}\n{:width$}", "") } else { format!("{name:<width$}") }
}

impl Rehearsal {
    /// Puts the steps into the order of the plan, and all others after them. A crash can change the order in a single
    /// rehearsal, and people would take that order for the plan.
    pub(crate) fn sort_steps(&mut self) {
        let plan = &self.plan;
        self.steps.sort_by_key(|times| plan.iter().position(|step| *step == times.step).unwrap_or(plan.len()));
    }

    fn tell(&self) {
        let Self { of, runs, crashes, stopped, recovered, plan, steps } = self;
        let crashes = story::count((*crashes).into(), "crash", "crashes");
        say::line(format_args!(
            "{}: {runs} rehearsals, each with {crashes} of a random server. All times are simulated.\n",
            text::part(of)
        ));
        say::line("step                         in runs       duration (ms)  without a leader (ms)");
        say::line("                                       half   99 %   most    half   99 %   most");
        let first_extra = steps.iter().position(|times| !plan.is_empty() && !plan.contains(&times.step));
        for (place, StepTimes { step, took_ms, without_leader_ms }) in steps.iter().enumerate() {
            if first_extra == Some(place) {
                say::line("\nSteps in between, after a crash or to move the leader:");
            }
            let times = |times: &[u64], width: usize| {
                let mut times = times.to_vec();
                times.sort_unstable();
                let at =
                    |percent| if times.is_empty() { String::new() } else { percentile(&times, percent).to_string() };
                format!("{:>width$} {:>6} {:>6}", at(50), at(99), at(100))
            };
            let (took, without, count) = (times(took_ms, 6), times(without_leader_ms, 7), without_leader_ms.len());
            say::line(format_args!("{} {count:>7} {took} {without}", first_cell(step, 28)));
        }
        say::line(format_args!("\nThe cluster lost its majority in {stopped} of {runs} rehearsals."));
        if *recovered > 0 {
            say::line(format_args!("It got the majority back in {recovered} of them."));
        }
    }
}

/// The width of the bars in the list of moments.
const WIDTH: u32 = 40;

impl When {
    fn add(&mut self, odds: Odds) {
        match self.odds.binary_search_by_key(&odds.step, |known| known.step) {
            Ok(place) => {
                self.odds[place].futures += odds.futures;
                self.odds[place].bad += odds.bad;
            }
            Err(place) => self.odds.insert(place, odds),
        }
    }

    fn tell(&self) {
        let time = |us| story::seconds(Instant::from_micros(us));
        let share = |odds: &Odds| (odds.bad * 100 + odds.futures / 2) / odds.futures.max(1);
        say::line(format_args!("{}  {}.\n", time(self.outcome_at_us), text::part(&self.outcome)));
        let futures = self.odds.iter().map(|odds| odds.futures).max().unwrap_or(0);
        let faults = if self.faults { "with random faults" } else { "without new faults" };
        say::line(format_args!(
            "The run went on from each of these moments {futures} times, for 10 s and {faults}. The outcome followed in:\n"
        ));
        // A line that repeats its neighbours says nothing new.
        let shares: Vec<u32> = self.odds.iter().map(share).collect();
        for (place, odds) in self.odds.iter().enumerate() {
            let differs = |other: Option<usize>| other.and_then(|other| shares.get(other)) != Some(&shares[place]);
            if differs(place.checked_sub(1)) || differs(Some(place + 1)) {
                let bar = "█".repeat(usize::try_from(shares[place] * WIDTH / 100).unwrap_or(0));
                let percent = format!("{} %", shares[place]);
                say::line(format!("  {}  {percent:>5}  {bar}", time(odds.at_us)).trim_end());
            }
        }
        for turn in &self.turns {
            let at = |step: u64| self.odds.iter().find(|odds| odds.step == step).map_or(0, share);
            let (before, after) = (at(turn.step.saturating_sub(1)), at(turn.step));
            say::line(format_args!("\n{}  The likelihood went from {before} % to {after} %:", time(turn.at_us)));
            turn.events.iter().for_each(|event| say::line(format_args!("  {}", text::part(event))));
            if let Some(link) = &turn.link {
                say::line(format_args!("  See it: {}", text::part(link)));
            }
        }
        if self.turns.is_empty() {
            say::line("\nNo single event made the outcome much more likely.");
        }
    }
}
