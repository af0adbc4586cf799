//! The part of the time that the picture shows.

use raftarium_observe::{Incident, Mark, Moment};
use raftarium_readers::logs::Report;

/// The shortest time that fills the picture, in microseconds.
const CLOSEST: f64 = 10_000.0;

/// The visible time, in microseconds, and the chosen moment.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Window {
    pub(super) from: f64,
    pub(super) to: f64,
    pub(super) at: f64,
}

impl Window {
    /// Returns the position of a time in percent.
    pub(super) fn place(self, at: Moment) -> f64 {
        ((at.0 as f64 - self.from) / (self.to - self.from) * 100.0).clamp(0.0, 100.0)
    }

    /// Zooms around the chosen moment.
    pub(super) fn zoomed(self, factor: f64, all: Self) -> Self {
        let length = ((self.to - self.from) * factor).clamp(CLOSEST, (all.to - all.from).max(CLOSEST));
        let part = ((self.at - self.from) / (self.to - self.from)).clamp(0.0, 1.0);
        let from = (self.at - length * part).clamp(all.from, (all.to - length).max(all.from));
        Self { from, to: from + length, at: self.at }
    }

    /// Chooses a moment, and shows it.
    pub(super) fn towards(self, at: f64, all: Self) -> Self {
        let at = at.clamp(all.from, all.to);
        let length = self.to - self.from;
        let from = if (self.from..=self.to).contains(&at) { self.from } else { at - length / 2.0 };
        let from = from.clamp(all.from, (all.to - length).max(all.from));
        Self { from, to: from + length, at }
    }

    /// Whether a part of the time between two moments is visible.
    pub(super) fn shows(self, from: Moment, to: Moment) -> bool {
        to.0 as f64 >= self.from && from.0 as f64 <= self.to
    }

    /// Returns the ends of a time within this one. A missing end is outside of the logs.
    pub(super) fn ends(self, from: Option<Moment>, to: Option<Moment>) -> (Moment, Moment) {
        (from.unwrap_or(Moment(self.from as i64)), to.unwrap_or(Moment(self.to as i64)))
    }

    /// Returns all the time of a report. `None` if there is nothing to draw.
    pub(super) fn whole(report: &Report) -> Option<Self> {
        let stretches = report.servers.iter().flat_map(|lane| &lane.stretches).flat_map(|one| [one.from, one.to]);
        let incidents = report.incidents.iter().flat_map(|one| [one.earliest, one.from, one.to]).flatten();
        let marks = report.incidents.iter().flat_map(marks).flat_map(|mark| [mark.from, mark.to]);
        let moments: Vec<Moment> = stretches.chain(incidents).chain(marks).collect();
        let (from, to) = (moments.iter().min()?.0 as f64, moments.iter().max()?.0 as f64);
        Some(Self { from, to: to.max(from + CLOSEST), at: from })
    }

    /// Returns the part of this time around an incident and its causes.
    pub(super) fn around(self, incident: &Incident) -> Self {
        let (start, end) = self.ends(incident.from, incident.to);
        let from = marks(incident).map(|mark| mark.from).chain(incident.earliest).fold(start, Moment::min).0 as f64;
        let to = marks(incident).map(|mark| mark.to).fold(end, Moment::max).0 as f64;
        let margin = ((to - from) * 0.3).max(1_500_000.0);
        Self { from: (from - margin).max(self.from), to: (to + margin).min(self.to), at: start.0 as f64 }
    }
}

/// Returns the marks of all causes of an incident.
pub(super) fn marks(incident: &Incident) -> impl Iterator<Item = &Mark> {
    incident.causes.iter().flat_map(|cause| &cause.marks)
}
