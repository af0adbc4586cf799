//! The three conditions: the stops of their sliders, their current values, and the commands that change them.
//!
//! A command carries all settings of a link or of a server, so each command here starts from the current settings.

use std::time::Duration;

use raftarium_sim::core::{NodeId, Settings, TIMEOUT_MAX};
use raftarium_sim::story::conditions::{percent, span};
use raftarium_sim::{Command, LinkSettings, View, World};

use crate::state::LiveRun;

/// The shortest latency at each stop, in milliseconds. The longest latency is twice as long, as in the default setup.
const DELAYS: [u64; 13] = [1, 2, 4, 8, 15, 25, 40, 60, 100, 150, 250, 500, 1_000];
/// The lost messages at each stop, in per cent.
const LOSSES: [u32; 13] = [0, 1, 2, 5, 10, 20, 30, 40, 50, 60, 75, 90, 100];
/// The width of the timeouts' range at each stop, in milliseconds, if the shortest timeout is [`USUAL_TIMEOUT`]. The widths
/// grow with that timeout.
const WIDTHS: [u32; 11] = [0, 2, 5, 10, 20, 30, 50, 100, 150, 300, 600];
const USUAL_TIMEOUT: u32 = 150;

/// The subject of a slider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    Delay,
    Loss,
    /// Moves only the longest timeout. The shortest one must suit the heartbeat, and a running lease relies on it.
    Timeout,
}

/// The lowest and the highest value of a condition, in microseconds or in parts per million.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Range {
    low: u64,
    high: u64,
}

impl Range {
    const fn of_times(low: Duration, high: Duration) -> Self {
        Self { low: low.as_micros() as u64, high: high.as_micros() as u64 }
    }
}

/// The value of a condition in all clusters on the screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reading {
    pub(crate) condition: Condition,
    /// Spans all links or servers.
    range: Range,
    varies: bool,
}

impl Reading {
    /// `None` for a condition of links, if there is only one server.
    pub(crate) fn of(condition: Condition, run: &LiveRun) -> Option<Self> {
        let mut all = Vec::new();
        for run in run.clusters() {
            run.with_world(|world| condition.read(&run.view, world, &mut all));
        }

        let first = *all.first()?;
        let join = |both: Range, one: &Range| Range { low: both.low.min(one.low), high: both.high.max(one.high) };
        Some(Self { condition, range: all.iter().fold(first, join), varies: all.iter().any(|one| *one != first) })
    }

    /// Returns the true value, even if no stop has it.
    pub(crate) fn words(&self) -> String {
        let words = self.condition.words(self.range);
        if self.varies { format!("{words}, varies") } else { words }
    }

    /// Returns the value that a stop would set.
    pub(crate) fn words_at(&self, stop: usize) -> String {
        self.condition.words(self.range_at(stop))
    }

    /// Returns the stop that is closest to the highest value.
    pub(crate) fn stop(&self) -> usize {
        let stops = 0..=self.condition.last_stop();
        stops.min_by_key(|stop| self.range_at(*stop).high.abs_diff(self.range.high)).unwrap_or(0)
    }

    fn range_at(&self, stop: usize) -> Range {
        match self.condition {
            Condition::Timeout => {
                let shortest = Duration::from_micros(self.range.low);
                Range::of_times(shortest, longest_timeout(shortest, stop))
            }
            of_links => of_links.range_in(&of_links.set_in(LinkSettings::default(), stop)),
        }
    }
}

impl Condition {
    pub(crate) const ALL: [Self; 3] = [Self::Delay, Self::Loss, Self::Timeout];

    pub(crate) const fn last_stop(self) -> usize {
        match self {
            Self::Delay => DELAYS.len() - 1,
            Self::Loss => LOSSES.len() - 1,
            Self::Timeout => WIDTHS.len() - 1,
        }
    }

    /// Returns the commands that move the condition to a stop. There are none if the cluster is already there.
    pub(crate) fn commands(self, stop: usize, view: &View, world: &World) -> Vec<Command> {
        match self {
            Self::Timeout => view.servers.iter().flat_map(|server| set_timeout(server.id, stop, world)).collect(),
            Self::Delay | Self::Loss => self.set_links(stop, view, world),
        }
    }

    /// Adds the value of each server, or of each kind of link, to `all`.
    fn read(self, view: &View, world: &World, all: &mut Vec<Range>) {
        let servers = view.servers.len();
        if self == Self::Timeout {
            let settings = view.servers.iter().filter_map(|server| world.settings(server.id));
            return all.extend(settings.map(|it| Range::of_times(it.election_timeout_min, it.election_timeout_max)));
        }

        // The view lists only the links that differ from the setup.
        all.extend(view.links.iter().map(|link| self.range_in(&link.settings)));
        if view.links.len() < servers * (servers - 1) {
            all.push(self.range_in(&world.setup().link));
        }
    }

    fn words(self, Range { low, high }: Range) -> String {
        match self {
            Self::Loss if low == high => percent(high as u32),
            Self::Loss => format!("up to {}", percent(high as u32)),
            Self::Delay | Self::Timeout => span(Duration::from_micros(low), Duration::from_micros(high)),
        }
    }

    fn range_in(self, link: &LinkSettings) -> Range {
        if self == Self::Loss {
            Range { low: link.loss_ppm.into(), high: link.loss_ppm.into() }
        } else {
            Range::of_times(link.latency_min, link.latency_max)
        }
    }

    fn set_in(self, link: LinkSettings, stop: usize) -> LinkSettings {
        if self == Self::Loss {
            LinkSettings { loss_ppm: LOSSES[stop] * 10_000, ..link }
        } else {
            let latency_min = Duration::from_millis(DELAYS[stop]);
            LinkSettings { latency_min, latency_max: latency_min * 2, ..link }
        }
    }

    /// Gives all links the most common of their new settings, and then gives the other links their own. A command for each
    /// link would be 2,550 commands with 51 servers.
    fn set_links(self, stop: usize, view: &View, world: &World) -> Vec<Command> {
        let ids = || view.servers.iter().map(|server| server.id);
        let mut links = Vec::new();
        let mut changes = false;
        for from in ids() {
            for to in ids().filter(|to| *to != from) {
                let listed = view.links.iter().find(|link| (link.from, link.to) == (from, to));
                let now = listed.map_or(world.setup().link, |link| link.settings);
                let wanted = self.set_in(now, stop);
                changes |= wanted != now;
                links.push((from, to, wanted));
            }
        }

        let count = |settings: &LinkSettings| links.iter().filter(|link| link.2 == *settings).count();
        let Some(common) = links.iter().map(|link| link.2).max_by_key(count).filter(|_| changes) else {
            return Vec::new();
        };

        links.retain(|link| link.2 != common);
        let others = links.into_iter().map(|(from, to, settings)| Command::SetLink { from, to, both: false, settings });
        [Command::SetAllLinks { settings: common }].into_iter().chain(others).collect()
    }
}

fn longest_timeout(shortest: Duration, stop: usize) -> Duration {
    let width = shortest * WIDTHS[stop] / USUAL_TIMEOUT;

    // Whole milliseconds are easier to read.
    let whole = Duration::from_millis(width.as_millis() as u64);
    TIMEOUT_MAX.min(shortest + if whole.is_zero() { width } else { whole })
}

/// Returns the commands that give a server the longest timeout of a stop.
fn set_timeout(server: NodeId, stop: usize, world: &World) -> Vec<Command> {
    let Some(stored) = world.settings(server) else { return Vec::new() };
    let changed = |now: &Settings| Settings {
        election_timeout_max: longest_timeout(now.election_timeout_min, stop),
        ..now.clone()
    };
    if changed(stored) == *stored {
        return Vec::new();
    }

    // A running server refuses settings whose leases wait for its restart, so it first gets the change without them.
    let waits = |running: &&Settings| {
        running.leases != stored.leases || stored.leases && running.election_timeout_min != stored.election_timeout_min
    };
    let running = world.node(server).map(|node| node.config().settings()).filter(waits);
    running
        .into_iter()
        .chain([stored])
        .map(|now| Command::Configure { server, settings: changed(now).into() })
        .collect()
}
