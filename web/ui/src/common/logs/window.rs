//! Selects the part of long logs that is visible, and the part that is drawn: the visible cells and a few around them.

use std::ops::{Range, RangeInclusive};

use super::metrics::Metrics;

/// The number of hidden columns and rows that are drawn on each side. They prevent gaps while the user scrolls.
const AROUND: usize = 2;
/// The window moves in steps of so many cells. Otherwise, every scrolled cell would draw the logs again.
const STEP: usize = 2;

/// The facts that decide which columns are visible.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Extent {
    /// The number of whole columns in the frame.
    pub(crate) fitting: u64,
    /// The last index of the longest log.
    pub(crate) last: u64,
    /// The index of the selected entry.
    pub(crate) selected: Option<u64>,
}

/// The scroll position of the logs, in whole cells.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Scroll {
    /// The number of columns that are out of sight, to the left.
    pub(crate) hidden: u64,
    /// The number of rows that are out of sight, above.
    pub(crate) above: usize,
    /// Whether the user has scrolled away from the newest entries.
    has_left: bool,
    /// The index that stays visible, until the user scrolls.
    pinned: Option<u64>,
    extent: Extent,
}

/// The part of the logs that is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Window {
    pub(crate) columns: RangeInclusive<u64>,
    /// The indexes of the servers. S1 has index 0.
    pub(crate) rows: Range<usize>,
}

impl Extent {
    /// Returns the number of hidden columns while the newest entry is visible.
    pub(crate) const fn overflow(self) -> u64 {
        self.last.saturating_sub(self.fitting)
    }
}

impl Scroll {
    /// Follows the newest entries, as far as a selected entry stays visible. A new selection or a new frame moves the
    /// columns only if the entry would be out of sight.
    pub(crate) fn fit(&mut self, extent: Extent) {
        let before = std::mem::replace(&mut self.extent, extent);
        if extent.selected != before.selected {
            self.pinned = extent.selected;
        }

        if !self.has_left && (self.pinned.is_none() || extent.last != before.last) {
            self.hidden = extent.overflow();
        }
        if let Some(index) = self.pinned {
            self.uncover(index);
        }
        self.hidden = self.hidden.min(extent.overflow());
    }

    /// Forgets the position of the user. The next [`Scroll::fit`] starts from the newest entries.
    pub(crate) fn follow(&mut self) {
        *self = Self { above: self.above, ..Self::default() };
    }

    /// Like [`Scroll::follow`], but a user who reads older entries stays there.
    pub(crate) fn follow_unless_left(&mut self) {
        if !self.has_left {
            self.follow();
        }
    }

    /// Takes a position that the user has chosen.
    pub(crate) fn move_to(&mut self, hidden: u64) {
        *self = Self { hidden, has_left: hidden < self.extent.overflow(), pinned: None, ..*self };
    }

    /// Moves as little as possible to show an index that the user has chosen.
    pub(crate) fn show(&mut self, index: u64) {
        self.uncover(index);
        self.move_to(self.hidden);
    }

    fn uncover(&mut self, index: u64) {
        self.hidden = self.hidden.max(index.saturating_sub(self.extent.fitting)).min(index.saturating_sub(1));
    }

    /// Returns the part to draw of so many logs, in a frame of this height.
    pub(crate) fn window(self, metrics: Metrics, height: f64, servers: usize) -> Window {
        let start = |hidden: usize| hidden.saturating_sub(AROUND) / STEP * STEP;
        let end = |hidden: usize, visible: usize| (hidden + visible + AROUND).next_multiple_of(STEP);

        // The column after the last entry has the marks for the next index.
        let Extent { fitting, last, .. } = self.extent;
        let right = (end(self.hidden as usize, fitting as usize) as u64).min(fitting.max(last + 1));
        let bottom = end(self.above, (height / metrics.row) as usize).min(servers);
        Window { columns: start(self.hidden as usize) as u64 + 1..=right, rows: start(self.above).min(bottom)..bottom }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::logs::data_column::DataColumn;

    const METRICS: Metrics = Metrics {
        column: 37.0,
        row: 30.0,
        head: 27.0,
        side: 50.0,
        text: 12.0,
        has_words: true,
        has_legend: false,
        data: DataColumn { width: 0.0, across: 0, pairs: 0 },
    };

    fn fitted(fitting: u64, last: u64) -> Scroll {
        let mut scroll = Scroll::default();
        scroll.fit(Extent { fitting, last, selected: None });
        scroll
    }

    #[test]
    fn logs_scroll_only_when_an_entry_does_not_fit() {
        assert_eq!([0, 9, 10, 11, 100].map(|last| fitted(10, last).hidden), [0, 0, 0, 1, 90]);
        assert_eq!(fitted(10, 3).window(METRICS, 260.0, 5), Window { columns: 1..=10, rows: 0..5 });
    }

    #[test]
    fn a_card_moves_its_entry_only_to_keep_it_visible() {
        for (selected, hidden) in [(13, 12), (22, 12), (23, 13), (30, 20)] {
            let mut scroll = fitted(18, 30);
            for fitting in [18, 10, 10] {
                scroll.fit(Extent { fitting, last: 30, selected: Some(selected) });
            }
            assert_eq!(scroll.hidden, hidden, "entry {selected}");

            scroll.fit(Extent { fitting: 10, last: 90, selected: Some(selected) });
            assert_eq!(scroll.hidden, selected - 1, "new entries leave entry {selected} visible");
            scroll.fit(Extent { fitting: 18, last: 90, selected: None });
            assert_eq!(scroll.hidden, 72, "without the card, the logs follow again");
        }
    }

    #[test]
    fn an_empty_frame_still_has_a_window() {
        let window = fitted(METRICS.columns_in(0.0), 0).window(METRICS, 0.0, 5);
        assert!(window.columns.contains(&1) && window.rows.contains(&0));
    }

    #[test]
    fn the_position_of_the_user_stays() {
        let mut scroll = fitted(10, 30);
        scroll.fit(Extent { fitting: 10, last: 30, selected: Some(30) });
        scroll.move_to(3);
        scroll.fit(Extent { fitting: 10, last: 31, selected: Some(30) });
        assert_eq!(scroll.hidden, 3);
    }

    #[test]
    fn only_the_visible_part_of_long_logs_is_drawn() {
        for (hidden, above) in [(0, 0), (1, 1), (151, 20), (9_990, 43)] {
            let mut scroll = Scroll { above, ..fitted(10, 10_000) };
            scroll.move_to(hidden);
            let Window { columns, rows } = scroll.window(METRICS, 267.0, 51);

            assert!(columns.contains(&(hidden + 1)) && columns.contains(&(hidden + 11)), "{columns:?}");
            assert!(rows.contains(&above) && rows.contains(&(above + 7)), "{rows:?}");
            assert!(columns.count() <= 10 + 2 * (AROUND + STEP) && rows.len() <= 8 + 2 * (AROUND + STEP));
        }
    }
}
