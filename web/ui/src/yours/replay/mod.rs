//! Builds an incident in the simulator with the numbers of the logs, and tries settings that could help.

mod case;
mod cluster;
mod faults;
#[cfg(test)]
mod tests;

use std::time::Duration;

use raftarium_observe::{Code, Effect, Incident};
use raftarium_readers::logs::Report;
use raftarium_sim::Order;
use raftarium_sim::core::{Event, Instant, Settings};
use raftarium_sim::{Answer, ClientId, Command, Difference, Driver, Op, Pace, Run, Shared, Timed, TraceEvent};

use crate::state::Speed;
use crate::yours::length;
use crate::yours::replay::case::Case;
use crate::yours::replay::cluster::ReplayedCluster;

/// The number of runs with other random election timeouts.
const SEEDS: u64 = 8;
/// The maximum number of the client's writes.
const WRITES: u32 = 100;
/// An election timeout takes at most this long on the screen, unless it is longer in real time.
const WATCHED: Duration = Duration::from_secs(5);

/// A run for the lab.
#[derive(Debug)]
pub(super) struct Replay {
    pub(super) run: Shared,
    /// The difference of a second cluster, which survives the fault better.
    pub(super) better: Option<Difference>,
    pub(super) speed: Speed,
    /// The fault in one or two sentences.
    pub(super) says: String,
    /// The servers' names in the logs, as a sentence.
    pub(super) names: String,
    /// The origin of each number, each change, and the result of each remedy.
    pub(super) notes: Vec<String>,
}

/// Returns the run for an incident. `None` if the simulator can't show it.
pub(super) fn replay(report: &Report, incident: &Incident) -> Option<Replay> {
    build(&Case::of(report, incident))
}

fn build(case: &Case) -> Option<Replay> {
    if case.effect == Effect::Split || case.faults.is_empty() {
        return None;
    }
    let cluster = ReplayedCluster::of(case)?;
    let mut notes = cluster.notes.clone();
    let faults = case.faults.iter().map(|fault| faults::played(fault, case, &cluster, &mut notes));
    let faults = faults.collect::<Option<Vec<_>>>()?;
    let says = faults.iter().map(|fault| &*fault.says).collect::<Vec<_>>().join(" ");

    let timeout = cluster.setup.raft.election_timeout_min;
    let from = Instant::ZERO + timeout;
    let remedies = remedies(case, &cluster);
    // Each cluster gets the time for several elections after the fault.
    let slowest = remedies.iter().map(|(settings, _)| settings.election_timeout_min).fold(timeout, Duration::max);
    let watched = faults.iter().filter_map(|fault| fault.lasts).max().unwrap_or(10 * timeout) + 5 * slowest;
    let every = (timeout / 2).max(watched / WRITES);
    let writes = 1..=watched.as_micros() / every.as_micros() + 1;
    let ops = writes.map(|value| Op::Put { key: "x".to_owned(), value: value.to_string() }).collect();
    let mut commands = vec![(Instant::ZERO + timeout / 50, Command::TimeOut { server: cluster.leader })];
    // The client finds the leader before the fault.
    let op = Op::Put { key: "x".to_owned(), value: "0".to_owned() };
    commands.push((Instant::ZERO + timeout * 2 / 5, Command::Request { client: ClientId(1), server: None, op }));
    for fault in faults {
        commands.extend(fault.begin.into_iter().map(|command| (from, command)));
        commands.extend(fault.end.into_iter().filter_map(|command| Some((from + fault.lasts?, command))));
    }
    commands.push((from, Command::Requests { client: ClientId(1), server: None, ops, pace: Pace::Every(every) }));
    commands.order_by_key(|(at, _)| *at);
    let commands = commands.into_iter().map(|(at, command)| Timed { at, command }).collect();
    let trial = Trial { run: Run { setup: cluster.setup, commands }, from, until: from + watched, every };

    // Election timeouts are random, so only some runs can end like the logs.
    let harms = trial.harms(&trial.run.setup.raft)?;
    let like_logs = harms.iter().position(|harm| match case.effect {
        // Without a majority, the others elect nobody, and a leader that was away can go on.
        _ if case.lost_leader => harm.lost_leaders > 0 || (harm.missed_leader && harm.without_writes > timeout),
        Effect::NoWrites => harm.lost_leaders == 0 && harm.without_writes > every,
        _ => harm.lost_leaders == 0,
    });
    let stops_writes = |harm: &Harm| case.effect == Effect::NoWrites && harm.without_writes > every;
    let shown = like_logs.or_else(|| harms.iter().position(stops_writes))?;
    if like_logs.is_none() {
        notes.push("Writes stop in the lab, too. But its cluster also loses its leader, and yours didn't.".to_owned());
    }
    let mut better = None;
    for (settings, name) in remedies {
        let Some(others) = trial.harms(&settings) else { continue };
        let (a, b) = (harms[shown], others[shown]);
        let helps = b.is_less(a, every) && Harm::mean(&others).is_less(Harm::mean(&harms), every);
        let (now, then) = (length(a.without_writes), length(b.without_writes));
        let numbers = format!("writes stop for {then} with it, and for {now} without it");
        if helps {
            notes.push(format!("Cluster B has {name}. It helps with these numbers: {numbers}."));
            better = Some(Difference::between(&trial.run.setup.raft, &settings));
            break;
        }
        notes.push(if b.is_less(a, every) {
            format!("The lab also tried {name}. It helps only in some runs.")
        } else if b.lost_leaders < a.lost_leaders {
            format!("The lab also tried {name}. It saves elections, but {numbers}.")
        } else {
            format!("The lab also tried {name}. It doesn't help: {numbers}.")
        });
    }
    let speed = Speed::OneIn(Speed::FIXED.into_iter().find(|parts| timeout * *parts <= WATCHED).unwrap_or(1));
    let run = Shared { at: Some(Instant::ZERO + timeout * 3 / 4), ..trial.seeded(shown as u64).into() };
    Some(Replay { run, better, speed, says, names: cluster.names, notes })
}

/// Returns the settings that people try against these faults, with their names.
fn remedies(case: &Case, cluster: &ReplayedCluster) -> Vec<(Settings, String)> {
    let now = &cluster.setup.raft;
    let mut remedies = Vec::new();
    if !now.pre_vote && case.faults.iter().any(|fault| matches!(fault.code, Code::Network | Code::DisruptiveMember)) {
        remedies.push((Settings { pre_vote: true, ..now.clone() }, "pre-vote".to_owned()));
    }
    let needed = case.faults.iter().filter_map(|fault| match fault.code {
        Code::SlowDisk | Code::LeaderStalled => fault.measured?.checked_mul(2),
        // etcd's guide to tuning asks for ten round trips, and ten heartbeats.
        Code::Timeouts => fault.measured.unwrap_or(now.heartbeat_interval).checked_mul(10),
        _ => None,
    });
    let timeout = needed.max().map(|needed| Duration::from_secs(needed.as_secs_f64().round().max(1.0) as u64));
    let timeout = timeout.unwrap_or_default().min(cluster.timeout_max);
    if case.lost_leader && timeout > now.election_timeout_min {
        let settings = Settings { election_timeout_min: timeout, election_timeout_max: 2 * timeout, ..now.clone() };
        remedies.push((settings, format!("an election timeout of {}", length(timeout))));
    }
    remedies
}

/// A run in which a client writes at a fixed interval.
struct Trial {
    run: Run,
    from: Instant,
    until: Instant,
    every: Duration,
}

/// The harm of a fault in one run.
#[derive(Clone, Copy, Debug, Default)]
struct Harm {
    /// The time in which no write succeeded, without the client's own pauses.
    without_writes: Duration,
    /// How often the cluster lost or changed its leader.
    lost_leaders: u32,
    /// Whether a server asked for votes.
    missed_leader: bool,
}

impl Trial {
    fn seeded(&self, number: u64) -> Run {
        let mut run = self.run.clone();
        run.setup.seed += number;
        run
    }

    /// Returns the harm for each seed. `None` if the simulator refuses the run.
    fn harms(&self, settings: &Settings) -> Option<Vec<Harm>> {
        (0..SEEDS).map(|number| self.harm(number, settings)).collect()
    }

    fn harm(&self, number: u64, settings: &Settings) -> Option<Harm> {
        let mut run = self.seeded(number);
        run.setup.raft = settings.clone();
        let mut driver = Driver::new(run).ok()?;
        driver.run_until(self.from, |_| {});
        let (mut harm, mut written, mut elected) = (Harm::default(), self.from, 0);
        let silence = |from: Instant, to: Instant| {
            let time = to.since(from);
            if time > self.every * 3 / 2 { time - self.every } else { Duration::ZERO }
        };
        driver.run_until(self.until, |record| match record.what {
            TraceEvent::Answered { answer: Answer::Committed { .. }, .. } => {
                harm.without_writes += silence(written, record.at);
                written = record.at;
            }
            TraceEvent::Node { event: Event::BecameLeader { .. }, .. } => elected += 1,
            TraceEvent::Node { event: Event::PreVoteStarted { .. } | Event::ElectionStarted { .. }, .. } => {
                harm.missed_leader = true;
            }
            _ => {}
        });
        harm.without_writes += silence(written, self.until);
        harm.lost_leaders = elected + u32::from(driver.world().leader().is_none());
        Some(harm)
    }
}

impl Harm {
    /// Returns the mean time, and the sum of the lost leaders.
    fn mean(all: &[Self]) -> Self {
        Self {
            without_writes: all.iter().map(|harm| harm.without_writes).sum::<Duration>() / SEEDS as u32,
            lost_leaders: all.iter().map(|harm| harm.lost_leaders).sum(),
            missed_leader: all.iter().any(|harm| harm.missed_leader),
        }
    }

    /// Whether writes stop for less time, or no longer with fewer elections. The client notices nothing below `precision`.
    fn is_less(self, other: Self, precision: Duration) -> bool {
        self.without_writes + precision < other.without_writes
            || (self.without_writes <= other.without_writes && self.lost_leaders < other.lost_leaders)
    }
}
