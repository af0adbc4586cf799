//! Long calculations: their input, their result, and the work between.

use std::time::Duration;

use raftarium_sim::chart::Chart;
use raftarium_sim::core::Instant;
use raftarium_sim::ops::Timeouts;
use raftarium_sim::swarm::bench::{Bench, CLIENTS, Elections, Load, Tuning};
use raftarium_sim::swarm::hindsight::Moment;
use raftarium_sim::{Setup, Shared, hindsight};
use serde::{Deserialize, Serialize};

use crate::browser::worker;
use crate::lab::tools::operate::rehearsal::ShownPlan;
use crate::lab::tools::operate::troubles::troubles;
use crate::state::State;

/// The kinds of calculations.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CalculationKind {
    Hindsight,
    Rehearsal,
    Elections,
    Load,
}

/// A calculation with its input.
#[derive(Serialize, Deserialize)]
pub(crate) enum Task {
    /// Which events made the run go wrong?
    Hindsight {
        /// The run as JSON.
        run: String,
        until_us: u64,
        /// The smaller troubles of the run, with their times.
        troubles: Vec<(u64, String)>,
    },
    /// How does a plan fare while a server crashes?
    Rehearsal(Box<ShownPlan>),
    Elections {
        cluster: ClusterSpeed,
    },
    Load {
        cluster: ClusterSpeed,
    },
}

/// The speed of the displayed cluster.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct ClusterSpeed {
    servers: u32,
    latency: Duration,
    write: Duration,
}

/// A message of a calculation.
#[derive(Serialize, Deserialize)]
pub(crate) enum CalculationMessage {
    /// The number of finished parts, and the number of all parts. It is 0 if nobody knows.
    Progress(u32, u32),
    Done(CalculationResult),
}

/// The result of a calculation.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct CalculationResult {
    pub(crate) says: String,
    /// Events with their times in microseconds.
    pub(crate) events: Vec<(u64, String)>,
    /// A table, with its head in the first row.
    pub(crate) table: Vec<Vec<String>>,
    pub(crate) charts: Vec<Drawn>,
}

/// A chart in both formats.
#[derive(PartialEq, Serialize, Deserialize)]
pub(crate) struct Drawn {
    pub(crate) svg: String,
    pub(crate) csv: String,
}

impl From<Chart> for Drawn {
    fn from(chart: Chart) -> Self {
        Self { svg: chart.svg(), csv: chart.csv() }
    }
}

/// The number of futures of each moment.
const FUTURES: u32 = 40;
/// The number of rehearsals of a plan.
const REHEARSALS: u32 = 200;
/// The number of crashes for each range of election timeouts.
const CRASHES: u32 = 200;

impl ClusterSpeed {
    pub(crate) fn of(setup: &Setup) -> Self {
        Self {
            servers: setup.servers,
            latency: setup.link.latency_max,
            write: setup.disk.write_max + setup.disk.sync_max,
        }
    }

    fn bench(self) -> Bench {
        Bench { servers: self.servers, latency: self.latency, write: self.write, ..Bench::default() }
    }
}

impl Task {
    /// Returns a calculation for the displayed run.
    pub(crate) fn new(kind: CalculationKind, state: &State) -> Self {
        let cluster = ClusterSpeed::of(&state.run.setup);
        match kind {
            CalculationKind::Hindsight => Self::Hindsight {
                run: state.run.shared(None).to_json(),
                until_us: state.playback.now.as_micros(),
                troubles: state
                    .run
                    .with_world(|world| troubles(&state.run.digest.chronicle, world, state.playback.now)),
            },
            CalculationKind::Elections => Self::Elections { cluster },
            CalculationKind::Load => Self::Load { cluster },
            CalculationKind::Rehearsal => Self::Rehearsal(Box::new(ShownPlan::of(&state.run))),
        }
    }

    /// Does the work, and reports the number of finished parts and of all parts.
    fn work(self, progress: impl Fn(u32, u32)) -> CalculationResult {
        match self {
            Self::Hindsight { run, until_us, troubles } => {
                hindsight(&run, Instant::from_micros(until_us), troubles, progress)
            }
            Self::Rehearsal(plan) => plan.rehearse(REHEARSALS, progress),
            Self::Elections { cluster } => elections(&cluster.bench(), progress),
            Self::Load { cluster } => load(&cluster.bench(), progress),
        }
    }
}

/// Does the task of this worker, and sends the result to the page.
pub(crate) fn run(task: &str) {
    let send = |message: &CalculationMessage| worker::tell(&worker::encode(message));
    let task: Task = worker::decode(task).expect("the page wrote it");
    let answer = task.work(|done, all| send(&CalculationMessage::Progress(done, all)));
    send(&CalculationMessage::Done(answer));
}

fn hindsight(
    run: &str,
    until: Instant,
    troubles: Vec<(u64, String)>,
    progress: impl Fn(u32, u32),
) -> CalculationResult {
    let run = Shared::from_json(run).expect("the page wrote it").run;
    let mut moments = 0;
    let bad = |moment: &Moment| {
        let bad = (0..FUTURES).filter(|&future| moment.ends_badly(future.into())).count();
        moments += 1;
        progress(moments, 0);
        Some(u32::try_from(bad).unwrap_or(FUTURES))
    };
    let Ok(Some(found)) = hindsight::find(&run, until, FUTURES, bad) else {
        let rest = if troubles.is_empty() { "and no fault lasts." } else { "but this went wrong:" };
        return CalculationResult {
            says: format!("So far, no rule is broken, {rest}"),
            events: troubles,
            ..CalculationResult::default()
        };
    };
    let percent = |bad: u32| bad * 100 / FUTURES;
    let turns = found.turns.iter().map(|turn| {
        let (before, after) = (percent(turn.bad.0), percent(turn.bad.1));
        let event = turn.words.first().map_or("", String::as_str);
        let text = format!("{event} Before, {before}\u{a0}% of all tries ended badly, and afterwards {after}\u{a0}%.");
        (turn.at.as_micros(), text)
    });
    let mut events: Vec<(u64, String)> = turns.collect();
    let says = if events.is_empty() {
        "No single event made this outcome much more likely."
    } else {
        "The run was tried again from many moments, with other random numbers. These events decided how it ended:"
    };
    events.push((found.at.as_micros(), format!("{}.", found.outcome.words())));
    let share = |bad: u32| u64::from(bad) * 1_000_000 / u64::from(FUTURES);
    let odds = found.odds.iter().map(|odds| (odds.at.as_micros(), share(odds.bad)));
    CalculationResult { says: says.into(), events, table: Vec::new(), charts: vec![Chart::of_odds(odds).into()] }
}

fn elections(bench: &Bench, progress: impl Fn(u32, u32)) -> CalculationResult {
    let ranges = bench.ranges();
    let all = u32::try_from(ranges.len()).unwrap_or(0) * CRASHES;
    let measure = |(place, timeouts): (u32, Timeouts)| {
        let times = (0..CRASHES).map(|seed| {
            progress(place * CRASHES + seed, all);
            bench.downtime(timeouts, seed.into()).unwrap_or(0)
        });
        let mut times_us: Vec<u64> = times.collect();
        times_us.sort_unstable();
        let [min, max] = [timeouts.election_timeout_min, timeouts.election_timeout_max].map(us);
        Elections { election_timeout_min_us: min, election_timeout_max_us: max, needless_elections: 0, times_us }
    };
    let measured: Vec<Elections> = (0..).zip(ranges).map(measure).collect();
    let says = format!("For this network and these disks, choose {}.", bench.advice());
    CalculationResult { says, charts: vec![Chart::of_elections(&measured).into()], ..CalculationResult::default() }
}

fn load(bench: &Bench, progress: impl Fn(u32, u32)) -> CalculationResult {
    let parts = Tuning::ALL.into_iter().flat_map(|tuning| CLIENTS.map(|clients| (tuning, clients)));
    let all = u32::try_from(Tuning::ALL.len() * CLIENTS.len()).unwrap_or(0);
    let measure = |(place, (tuning, clients))| {
        progress(place, all);
        bench.load(tuning, clients).ok()
    };
    let measured: Vec<Load> = (0..).zip(parts).filter_map(measure).collect();
    let says = "1 to 256 clients write at the same time, each as fast as it gets answers.".to_owned();
    let charts = vec![Chart::of_load(&measured).into(), Chart::of_latency(&measured).into()];
    CalculationResult { says, charts, ..CalculationResult::default() }
}

fn us(time: Duration) -> u64 {
    u64::try_from(time.as_micros()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::core::NodeId;
    use raftarium_sim::{Command, DiskSettings};

    use super::*;
    use crate::common::tried::try_stretch;
    use crate::facts::names::leader;
    use crate::fixture::{after, at, start};
    use crate::state::RunAction;

    /// Sends the task as a text, as the page does.
    fn answer(task: &Task) -> CalculationResult {
        let text = worker::encode(task);
        let task: Task = worker::decode(&text).expect("just written");
        task.work(|done, all| assert!(all == 0 || done <= all, "{done} of {all}"))
    }

    #[test]
    fn a_measurement_has_charts() {
        let cluster = ClusterSpeed::of(&Setup { servers: 3, ..Setup::default() });
        assert_eq!(answer(&Task::Load { cluster }).charts.len(), 2);
    }

    #[test]
    fn a_short_outage_and_a_slow_disk_are_named() {
        let of = |state: &State| {
            state.run.with_world(|world| troubles(&state.run.digest.chronicle, world, state.playback.now))
        };
        let state = after(start(), [at(1_000)]);
        assert_eq!(of(&state), []);
        let server = leader(&state.run.view).expect("a leader").id;
        let slow = Command::SetDisk { server, settings: DiskSettings { stalled: true, ..state.run.setup.disk } };
        let state =
            after(state, [RunAction::Do(Command::Crash { server }).into(), RunAction::Do(slow).into(), at(3_000)]);
        let words: Vec<String> = of(&state).into_iter().map(|(_, words)| words).collect();
        assert!(words[0].starts_with("No leader for 0.") && words[0].contains(&format!("{server}")), "{words:?}");
        assert_eq!(words[1..], [format!("{server} has a stalled disk. Let the disk write again.")]);
    }

    #[test]
    fn a_wiped_follower_is_the_cause_of_a_leader_that_cannot_commit() {
        let (server, other) = (NodeId(3), NodeId(2));
        let wipe = vec![Command::Crash { server }, Command::Wipe { server }, Command::Restart { server }];
        let state = Rc::new(State::new(Setup { servers: 3, ..Setup::default() }, false));
        let crash = RunAction::Do(Command::Crash { server: other });
        let state = after(state, [at(1_000), RunAction::DoAll(wipe).into(), at(2_000), crash.into(), at(4_000)]);

        while let Some(mut advance) = try_stretch(&state) {
            while advance() {}
        }
        let parts = state.run.digest.chronicle.parts(state.playback.now);
        assert_eq!(Vec::from_iter(parts.iter().map(|part| part.is_stuck())), [false, false, true]);

        let events = answer(&Task::new(CalculationKind::Hindsight, &state)).events;
        assert_eq!(events[0].1, "S1 leads, but can’t commit for 2 s: S3 has lost its log.");
        assert!(events[1].1.starts_with("S3 has lost its log. Replace"), "{events:?}");
    }
}
