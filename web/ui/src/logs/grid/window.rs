//! Selects the part of long logs that is drawn: the visible cells and a few around them.

use std::ops::{Range, RangeInclusive};

use raftarium_sim::{EntryView, Op, ServerView, View};

use crate::facts::names;
use crate::widgets::geometry::Size;
use crate::widgets::trig::within;

/// The largest number of servers with high rows.
const COMFORTABLE: usize = 6;
/// The largest number of servers with low rows. More servers get the lowest rows.
const DENSE: usize = 12;
/// The number of hidden columns and rows that are drawn on each side. They prevent gaps while the user scrolls.
const AROUND: usize = 3;
/// The window moves in steps of so many cells. Otherwise, every scrolled pixel would draw the logs again.
const STEP: usize = 4;
/// The smallest number of columns. Empty ones show that the log will grow.
const LEAST: u64 = 8;
/// The widest and the narrowest column that shows only a term, in pixels.
const BARE: f64 = 52.0;
const NARROWEST: f64 = 30.0;

/// The height of the rows. It depends on the number of servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Density {
    Comfortable,
    /// Rows are low, and the term is beside the text.
    Dense,
    Lowest,
}

/// The sizes of the cells, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Metrics {
    pub(crate) density: Density,
    pub(crate) column: f64,
    pub(crate) row: f64,
    /// The height of the row of indexes.
    pub(crate) head: f64,
    /// The width of the column of names.
    pub(crate) side: f64,
}

/// The part of the logs that is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Window {
    pub(crate) columns: RangeInclusive<u64>,
    /// The indexes of the servers. S1 has index 0.
    pub(crate) rows: Range<usize>,
    /// The total number of columns.
    pub(crate) last: u64,
}

impl Metrics {
    /// Returns the sizes for these logs. A `tall` screen gets larger cells. With much content `besides` the logs, the
    /// rows are lower.
    pub(crate) fn of(view: &View, tall: bool, besides: bool) -> Self {
        let character = if tall { 9.4 } else { 7.2 };
        let density = match view.servers.len() {
            0..=COMFORTABLE if !besides => Density::Comfortable,
            0..=DENSE => Density::Dense,
            _ => Density::Lowest,
        };
        let row = match (density, tall) {
            (Density::Comfortable, false) => 44.0,
            (Density::Comfortable, true) => 60.0,
            (Density::Dense, false) => 31.0,
            (Density::Dense, true) => 42.0,
            (Density::Lowest, false) => 25.0,
            (Density::Lowest, true) => 30.0,
        };
        let term = if density == Density::Comfortable { 0.0 } else { 14.0 };
        // There is always space for a `no-op`, so the columns do not move when a new leader appends one.
        let entries = || view.servers.iter().flat_map(|server| &server.log);
        let longest = |least: usize| entries().map(length).max().unwrap_or(0).max(least) as f64 * character;
        let side = if density == Density::Comfortable { 90.0 } else { 132.0 };
        if entries().next().is_some_and(names::is_bare) {
            // Only the terms matter, and more of them fit side by side.
            let (space, least) = match (longest(0) > 0.0, tall) {
                (false, false) => (0.0, 38.0),
                (false, true) => (0.0, BARE),
                (true, false) => (22.0 + term, 38.0),
                (true, true) => (24.0 + term, 70.0),
            };
            let column = within(longest(0) + space, least, 128.0).round();
            return Self { density, column, row, head: 20.0, side };
        }
        let least = if tall { 78.0 } else { 56.0 };
        let most = term + if tall { 160.0 } else { 128.0 };
        let column = within(longest(NO_OP) + 22.0 + term, least, most).round();
        Self { density, column, row, head: 20.0, side }
    }
}

impl Metrics {
    /// Narrows columns that show only a term, if the logs up to `last` then fit into a frame of this width.
    pub(crate) fn fitted(self, width: f64, last: u64) -> Self {
        let fits = ((width - self.side) / (last + 1) as f64).floor();
        if self.column <= BARE && (NARROWEST..self.column).contains(&fits) {
            Self { column: fits, ..self }
        } else {
            self
        }
    }

    /// Returns the distance of a column from the left edge.
    pub(crate) fn left(self, index: u64) -> f64 {
        self.side + index.saturating_sub(1) as f64 * self.column
    }
}

/// The length of `no-op`.
const NO_OP: usize = 5;

/// Estimates the length of an entry's text. Most entries need no formatting for this.
fn length(entry: &EntryView) -> usize {
    match &entry.op {
        _ if names::is_bare(entry) => 0,
        Some(Op::Put { key, value }) => key.len() + value.len() + 1,
        Some(Op::CompareAndSet { key, expected, value }) => {
            key.len() + expected.as_ref().map_or(4, String::len) + value.len() + 6
        }
        Some(Op::Get { key } | Op::Delete { key } | Op::Increment { key, .. } | Op::Read { key, .. }) => key.len() + 5,
        None => match (&entry.membership, &entry.command) {
            (Some(membership), _) => names::members(membership).len(),
            (None, command) => command.as_ref().map_or(NO_OP, String::len),
        },
    }
}

/// Returns the last index of the longest log.
pub(crate) fn last_index(view: &View) -> u64 {
    let last = |server: &ServerView| server.log.last().map_or(server.base.index.0, |entry| entry.id.index.0);
    view.servers.iter().map(last).max().unwrap_or(0)
}

impl Metrics {
    /// Returns the scroll position at which the newest entry, `last`, is visible in a frame of this width. The first
    /// visible column is always complete.
    pub(crate) fn newest(self, width: f64, last: u64) -> f64 {
        let beyond = (self.side + (last + 1) as f64 * self.column - width).max(0.0);
        ((beyond / self.column) as u64).min(last.saturating_sub(1)) as f64 * self.column
    }
}

impl Window {
    /// Returns the part to draw of `servers` logs that end at `last`, in a frame of `size`. `scrolled` contains the
    /// horizontal and the vertical scroll position. Without a horizontal one, the newest entry is visible.
    pub(crate) fn new(metrics: Metrics, size: Size, scrolled: (Option<f64>, f64), servers: usize, last: u64) -> Self {
        let newest = last + 1;
        // The last column is free, so the next entry does not move the others.
        let last = newest.max(LEAST);
        let across = ((size.width - metrics.side).max(0.0) / metrics.column).ceil() as u64 + 1;
        let first = match scrolled.0 {
            Some(left) => (left / metrics.column).max(0.0) as u64 + 1,
            None => (newest + 1).saturating_sub(across).max(1),
        };
        let (around, step) = (AROUND as u64, STEP as u64);
        let first = (first.saturating_sub(around + 1) / step * step + 1).min(last);
        let end = (first + across + 2 * around + step).min(last);
        let down = (size.height / metrics.row).ceil() as usize + 1;
        let top = ((scrolled.1 / metrics.row).max(0.0) as usize).saturating_sub(AROUND) / STEP * STEP;
        let top = top.min(servers);
        Self { columns: first..=end, rows: top..(top + down + 2 * AROUND + STEP).min(servers), last }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const METRICS: Metrics = Metrics { density: Density::Comfortable, column: 56.0, row: 44.0, head: 20.0, side: 90.0 };
    const SIZE: Size = Size { width: 550.0, height: 260.0 };

    #[test]
    fn a_frame_without_room_for_one_column_begins_with_the_newest_entry() {
        assert_eq!(METRICS.newest(METRICS.side + 40.0, 3), 2.0 * METRICS.column);
    }

    #[test]
    fn short_logs_are_drawn_completely() {
        let window = Window::new(METRICS, SIZE, (None, 0.0), 5, 3);
        assert_eq!(window, Window { columns: 1..=8, rows: 0..5, last: 8 });
    }

    #[test]
    fn only_the_visible_part_of_long_logs_is_drawn() {
        for (left, last) in
            [(None, 10_000), (Some(0.0), 10_000), (Some(5_600.0), 10_000), (Some(1e9), 10_000), (Some(100.0), 12)]
        {
            let window = Window::new(METRICS, SIZE, (left, 0.0), 51, last);
            let drawn = window.columns.end() - window.columns.start() + 1;
            // At most eleven columns and seven rows are visible, some of them only partly.
            assert!(drawn <= 11 + (2 * AROUND + STEP) as u64, "{window:?}");
            assert!(window.rows.len() <= 7 + 2 * AROUND + STEP, "{window:?}");
            let seen = left.map_or(last + 1, |left| ((left / METRICS.column) as u64 + 1).min(window.last));
            assert!(window.columns.contains(&seen), "{window:?} has {seen}");
        }
    }

    #[test]
    fn long_logs_scroll_to_the_newest_entry() {
        assert_eq!(METRICS.newest(SIZE.width, 4), 0.0);
        let left = METRICS.newest(SIZE.width, 100);
        let seen = left + METRICS.side..=left + SIZE.width;
        assert!(
            seen.contains(&(METRICS.side + 99.0 * METRICS.column))
                && seen.contains(&(METRICS.side + 100.0 * METRICS.column))
        );
        assert_eq!(left % METRICS.column, 0.0, "the first column is complete");
    }

    #[test]
    fn scrolling_down_shows_the_last_servers() {
        let window = Window::new(METRICS, SIZE, (None, 44.0 * 45.0), 51, 3);
        assert!(window.rows.contains(&50) && !window.rows.contains(&0), "{window:?}");
        assert_eq!(Window::new(METRICS, SIZE, (None, 1e9), 51, 3).rows.end, 51);
    }

    #[test]
    fn an_empty_frame_still_has_a_window() {
        let window = Window::new(METRICS, Size::default(), (Some(0.0), 0.0), 5, 0);
        assert!(window.columns.contains(&1) && window.rows.contains(&0));
    }
}
