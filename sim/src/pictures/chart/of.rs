//! The charts of measurements.

use alloc::format;
use alloc::vec;
use alloc::vec::Vec;

use super::{Axis, Chart, Line, Scale, Unit};
use crate::swarm::bench::{Elections, Load, Parts};
use crate::swarm::rehearsal::StepTimes;

/// The number of points in a curve. More would not be visible.
const POINTS: usize = 200;

impl Chart {
    /// Returns the times without a leader as in Figure 16 of the paper. The logarithmic axis shows the rare long ones.
    #[must_use]
    pub fn of_elections(all: &[Elections]) -> Self {
        let line = |elections: &Elections| {
            let [min, max] = [elections.election_timeout_min_us, elections.election_timeout_max_us];
            let name = format!("election timeout {} to {}", Unit::Time.text(min), Unit::Time.text(max));
            Line { name, points: left(&elections.times_us) }
        };
        Self {
            title: "After a simulated crash",
            x: Axis { name: "time since the crash", unit: Unit::Time, scale: Scale::Logarithmic },
            y: Axis { name: "still without a leader", unit: Unit::Share, scale: Scale::Logarithmic },
            lines: all.iter().map(line).collect(),
        }
    }

    /// Returns the latency of writes against their number per second, as the number of clients rises.
    #[must_use]
    pub fn of_load(all: &[Load]) -> Self {
        Self {
            title: "Throughput and latency",
            x: Axis { name: "writes per second", unit: Unit::Count, scale: Scale::Logarithmic },
            y: Axis { name: "latency of 99 % of the writes", unit: Unit::Time, scale: Scale::Logarithmic },
            lines: lines(all, |load| Some((load.per_second, load.percent_99_us))),
        }
    }

    /// Returns the parts of the latency for the first cluster in the list.
    #[must_use]
    pub fn of_latency(all: &[Load]) -> Self {
        let first = all.iter().filter(|load| all.first().is_some_and(|first| first.name == load.name));
        let part = |name: &str, part: fn(&Parts) -> u64| {
            let points = first.clone().filter_map(|load| Some((u64::from(load.clients), part(load.parts.as_ref()?))));
            Line { name: name.into(), points: points.collect() }
        };
        Self {
            title: "Parts of the latency",
            x: Axis { name: "clients", unit: Unit::Count, scale: Scale::Logarithmic },
            y: Axis { name: "mean time", unit: Unit::Time, scale: Scale::Linear },
            lines: vec![
                part("messages", |parts| parts.network_us),
                part("disk writes", |parts| parts.disk_us),
                part("waiting for earlier writes", |parts| parts.waiting_us),
            ],
        }
    }

    /// Returns the times without a leader during the steps of a rehearsed plan.
    #[must_use]
    pub fn of_steps(all: &[StepTimes]) -> Self {
        let line = |step: &StepTimes| {
            let mut times: Vec<u64> = step.without_leader_ms.iter().map(|ms| ms.saturating_mul(1_000)).collect();
            times.sort_unstable();
            Line { name: step.step.clone(), points: left(&times) }
        };
        Self {
            title: "Without a leader during a step",
            x: Axis { name: "time without a leader", unit: Unit::Time, scale: Scale::Logarithmic },
            y: Axis { name: "runs with a longer time", unit: Unit::Share, scale: Scale::Logarithmic },
            lines: all.iter().map(line).collect(),
        }
    }

    /// Returns the likelihood of an outcome at each moment of a run.
    #[must_use]
    pub fn of_odds(odds: impl Iterator<Item = (u64, u64)>) -> Self {
        Self {
            title: "How likely was it?",
            x: Axis { name: "time in the run", unit: Unit::Time, scale: Scale::Linear },
            y: Axis { name: "bad futures", unit: Unit::Share, scale: Scale::Linear },
            lines: vec![Line { name: "continued with other random numbers".into(), points: odds.collect() }],
        }
    }
}

/// Returns the share of runs that are left after each of the sorted `times`.
fn left(times: &[u64]) -> Vec<(u64, u64)> {
    let share = |place: usize| (times.len() - place) as u64 * 1_000_000 / times.len().max(1) as u64;
    let every = times.len().div_ceil(POINTS).max(1);
    let last = times.len().saturating_sub(1);
    let places = (0..last).step_by(every).chain(times.len().checked_sub(1));
    places.map(|place| (times[place], share(place))).collect()
}

/// Returns a line for each name.
fn lines(all: &[Load], point: impl Fn(&Load) -> Option<(u64, u64)>) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    for load in all {
        let Some(point) = point(load) else { continue };
        // Charts can also contain measurements of real clusters.
        let name = if load.parts.is_some() { format!("simulated, {}", load.name) } else { load.name.clone() };
        match lines.iter_mut().find(|line| line.name == name) {
            Some(line) => line.points.push(point),
            None => lines.push(Line { name, points: vec![point] }),
        }
    }
    lines
}
