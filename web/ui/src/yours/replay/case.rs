//! The numbers of an incident that the simulator needs.

use std::time::Duration;

use raftarium_observe::{Code, Diagnosis, Doing, Effect, Incident, Moment, Settings};
use raftarium_readers::logs::Report;

/// An incident, as far as the logs show it. Servers are places in `names`.
#[derive(Clone, Debug)]
pub(super) struct Case {
    /// The program and its version: `etcd 3.4.23`.
    pub(super) system: String,
    pub(super) settings: Settings,
    pub(super) names: Vec<String>,
    /// The leader before the incident.
    pub(super) leader: Option<usize>,
    /// The leader after the incident.
    pub(super) successor: Option<usize>,
    pub(super) effect: Effect,
    /// Whether the cluster lost its leader.
    pub(super) lost_leader: bool,
    pub(super) faults: Vec<Fault>,
}

#[derive(Clone, Debug)]
pub(super) struct Fault {
    pub(super) code: Code,
    pub(super) servers: Vec<usize>,
    /// The slowest write, the stall, the round trip, or the time away.
    pub(super) measured: Option<Duration>,
    /// The time from the first sign of the fault to the last one. `None` if the logs don't show its end.
    pub(super) lasts: Option<Duration>,
}

/// Returns a number of microseconds in whole milliseconds. `None` if it is less than one.
pub(super) fn duration(micros: i64) -> Option<Duration> {
    (micros >= 1000).then(|| Duration::from_millis(micros.unsigned_abs() / 1000))
}

impl Case {
    pub(super) fn of(report: &Report, incident: &Incident) -> Self {
        let leaderships = report.servers.iter().enumerate().flat_map(|(server, lane)| {
            lane.stretches.iter().filter(|one| one.state == Doing::Leads).map(move |one| (one.from, server))
        });
        let leader_before = |end: Moment| Some(leaderships.clone().filter(|(from, _)| *from < end).max()?.1);
        let meets = |from: Option<Moment>, to: Option<Moment>| from.zip(to).is_none_or(|(from, to)| from <= to);
        let has_gap = report.gaps.iter().any(|gap| meets(gap.from, incident.to) && meets(incident.from, gap.to));
        Self {
            system: report.system.clone(),
            settings: report.settings,
            names: report.servers.iter().map(|lane| lane.name.clone()).collect(),
            leader: incident.from.and_then(leader_before),
            successor: incident.to.and_then(|to| leader_before(Moment(to.0 + 1))),
            effect: incident.effect,
            lost_leader: has_gap || incident.effect == Effect::NoLeader,
            faults: incident.causes.iter().map(|cause| Fault::of(cause, incident)).collect(),
        }
    }
}

impl Fault {
    fn of(cause: &Diagnosis, incident: &Incident) -> Self {
        let marks = cause.marks.iter().flat_map(|mark| [mark.from, mark.to]);
        // Each line about a slow disk is another slow write.
        let writes = cause.lines.iter().filter(|_| cause.code == Code::SlowDisk).map(|line| line.at);
        let signs = marks.chain(writes).chain(incident.from).chain(incident.to);
        let lasts = signs.clone().min().zip(signs.max()).and_then(|(from, to)| duration(to.0 - from.0));
        Self {
            code: cause.code,
            servers: cause.servers.clone(),
            measured: cause.measured.and_then(duration),
            lasts: incident.to.and(lasts),
        }
    }
}
