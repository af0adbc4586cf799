//! The sizes of the cells.
//!
//! They follow from the box that the logs get. Short logs have large cells, which shrink in a few steps as the logs
//! grow: first the type, then the second line of a cell, and in an exercise at last its words. What still doesn't fit
//! scrolls. Each step moves all cells, so there are only a few.

use raftarium_sim::notation::Data;
use raftarium_sim::{EntryView, Op, View};

use super::data_column::{Amount, DataColumn, Need};
use crate::widgets::geometry::Size;
use crate::widgets::trig::within;
use raftarium_sim::notation::cluster::last_index;

/// The smallest type, and the range of the largest one, in pixels.
const TYPE_MIN: f64 = 11.0;
const LARGEST_MIN: f64 = 17.0;
const LARGEST_MAX: f64 = 32.0;
/// The sizes of the type, as parts of the largest one. The lab scrolls instead of taking the last step, because a class
/// must read its newest entries, while a lesson's text can be about any entry.
const STEPS: [f64; 4] = [1.0, 0.86, 0.73, 0.58];

/// These lengths are multiples of the size of the type: an average letter, the edges of a cell with its gap, the names,
/// the row of indexes, and the ranges of a row with two lines and of a column.
const LETTER: f64 = 0.58;
const EDGES: f64 = 1.1;
const NAMES: f64 = 3.0;
const HEAD: f64 = 1.45;
const ROW_MIN: f64 = 2.6;
const ROW_MAX: f64 = 3.7;
const COLUMN_USUAL: f64 = 5.1;
const COLUMN_BARE: f64 = 3.1;

/// The lowest row with two lines, and the lowest with one. `player.css` gives each log at least the latter.
const TWO_LINES: f64 = 29.0;
const ONE_LINE: f64 = 18.0;
/// The smallest column of an exercise. It holds a term of two figures.
const TERM_ONLY: f64 = 20.0;
/// The height of the legend. `log.css` has the same number.
const LEGEND: f64 = 26.0;
/// The smallest cell with a line for the names of pins.
const NAMED_PINS: Size = Size { width: 60.0, height: 48.0 };

/// In a narrower frame, data that the text doesn't need would soon have to give way to the logs.
const ROOMY: f64 = 480.0;

/// The purpose of the logs on the page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Setting {
    /// A legend stands below them, if there is room.
    Lab,
    /// A text explains them, and a pin can point behind their end.
    Lesson,
    /// As in a lesson, but an answer can depend on any entry.
    Exercise,
}

/// The sizes of the cells, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Metrics {
    pub(crate) column: f64,
    pub(crate) row: f64,
    /// The height of the row of indexes.
    pub(crate) head: f64,
    /// The width of the column of names.
    pub(crate) side: f64,
    /// The size of the type in a cell.
    pub(crate) text: f64,
    /// Whether the words of the entries fit into the cells, besides the terms.
    pub(crate) has_words: bool,
    pub(crate) has_legend: bool,
    pub(crate) data: DataColumn,
}

impl Metrics {
    /// Returns the largest sizes with which the logs fit into a frame. If none do, the logs scroll at the smallest.
    pub(crate) fn of(view: &View, rows: usize, setting: Setting, frame: Size, data: &[Data], need: Need) -> Self {
        let demand = Demand::of(view, rows);
        let with_data = Self::fitting(Demand { data: Amount::of(data), ..demand }, setting, frame);
        let has_room =
            frame.width >= ROOMY && with_data.has_words && with_data.columns_in(frame.width) as f64 > demand.last;
        match need {
            Need::Always => with_data,
            Need::WithRoom if has_room => with_data,
            Need::WithRoom | Need::Never => Self::fitting(demand, setting, frame),
        }
    }

    fn fitting(demand: Demand, setting: Setting, frame: Size) -> Self {
        let rows = demand.rows as f64;
        let has_legend = setting == Setting::Lab && frame.height - LEGEND >= HEAD * TYPE_MIN + rows * TWO_LINES;
        let height = frame.height - if has_legend { LEGEND } else { 0.0 };

        // The height decides, so that a card beside short logs doesn't move the cell that has opened it.
        let largest = within((frame.width / 15.0).min(frame.height / 22.0), LARGEST_MIN, LARGEST_MAX).floor();
        let is_flat = (height - HEAD * TYPE_MIN) / rows < TWO_LINES;
        let tallest = height / (HEAD + rows * if is_flat { 1.9 } else { ROW_MIN });

        let columns = demand.last + if setting == Setting::Lab { 0.0 } else { 1.0 };
        let mut metrics = Self {
            column: 0.0,
            row: 0.0,
            head: 0.0,
            side: 0.0,
            text: 0.0,
            has_words: true,
            has_legend,
            data: DataColumn::default(),
        };
        for &step in &STEPS[..STEPS.len() - usize::from(setting == Setting::Lab)] {
            let text = (largest * step).min(tallest).max(TYPE_MIN).floor();
            let (head, side) = ((text * HEAD).ceil(), (text * NAMES).ceil());
            let highest = if is_flat { TWO_LINES - 1.0 } else { text * ROW_MAX };
            let row = within((height - head) / rows, if is_flat { ONE_LINE } else { TWO_LINES }, highest).floor();

            // In one line, the term stands before the words. Only the largest cells are wider than their words.
            let before = if is_flat { 1.8 } else { 0.0 };
            let usual = if demand.is_bare { COLUMN_BARE } else { COLUMN_USUAL * step };
            let column = (text * usual.max(before + demand.letters * LETTER + EDGES)).ceil();

            let data = demand.data.map(|amount| amount.column(text, row, frame.width)).unwrap_or_default();
            metrics = Self { column, row, head, side, text, data, ..metrics };
            if side + columns * column + data.width <= frame.width {
                return metrics;
            }
        }
        metrics.squeezed(demand, setting, frame.width)
    }

    /// Narrows the smallest cells, which cuts long commands. The lab scrolls instead of cutting most of its commands.
    /// An exercise may also drop the words, to show whole logs.
    fn squeezed(self, demand: Demand, setting: Setting, width: f64) -> Self {
        let share = ((width - self.side - self.data.width) / demand.last.max(1.0)).floor();
        let term = if setting == Setting::Lab { 1.6 } else { 1.0 };
        let before = if self.is_flat() { term } else { 0.0 };
        let most = match setting {
            Setting::Lab => demand.usual_letters.max(5.0),
            // A lesson about a change of the members scrolls instead of cutting the entry that it explains.
            Setting::Lesson => demand.membership_letters.max(4.0),
            Setting::Exercise => 4.0,
        };
        let letters = demand.letters.min(most).max(3.0);
        let edges = if setting == Setting::Lab { EDGES } else { 0.75 };
        let worded = (self.text * (before + letters * LETTER + edges)).ceil();

        let has_only_terms = demand.is_bare && (demand.membership_letters == 0.0 || setting != Setting::Lesson);
        let can_drop_words = has_only_terms || setting == Setting::Exercise && share >= TERM_ONLY;
        let has_words = share >= worded || !can_drop_words;
        let least = if has_words { worded } else { TERM_ONLY };
        Self { column: share.min(self.column).max(least), has_words, ..self }
    }

    /// Returns the sizes as the style of an element around the table.
    pub(crate) fn style(self) -> String {
        let Self { column, row, head, side, text, data: DataColumn { width, across, .. }, .. } = self;
        let data = format!("--data:{width}px;--across:{across}");
        format!("--row:{row}px;--column:{column}px;--head:{head}px;--side:{side}px;{data};font-size:{text}px")
    }

    /// Whether pins have room for their names. The table below the logs of a lesson always has the names.
    pub(crate) fn has_named_pins(self) -> bool {
        self.row >= NAMED_PINS.height && self.column >= NAMED_PINS.width
    }

    /// Whether a cell has room for the word "term" before a number of two figures, or in one line for a dot after it.
    pub(crate) fn names_terms(self) -> bool {
        self.has_words && self.column >= 52.0
    }

    /// Whether only one line fits into a row.
    pub(crate) fn is_flat(self) -> bool {
        self.row < TWO_LINES
    }

    /// Returns the distance of a column from the left edge.
    pub(crate) fn left(self, index: u64) -> f64 {
        self.side + index.saturating_sub(1) as f64 * self.column
    }

    /// Returns the number of whole columns in a frame of this width. It is at least one.
    pub(crate) fn columns_in(self, width: f64) -> u64 {
        (((width - self.side - self.data.width) / self.column) as u64).max(1)
    }

    /// Returns the number of letters of a remark that fit into this width.
    pub(crate) fn letters_in(self, width: f64) -> usize {
        ((width - self.text) / ((0.8 * self.text).max(TYPE_MIN) * 0.53)) as usize
    }
}

/// The facts about the logs that decide the sizes.
#[derive(Clone, Copy, Debug)]
struct Demand {
    rows: usize,
    /// The last index of the longest log.
    last: f64,
    /// The length of the longest entry that a column may widen for.
    letters: f64,
    /// The average length of the entries.
    usual_letters: f64,
    /// The length of the longest entry with a membership.
    membership_letters: f64,
    /// Whether the logs begin with entries that have only terms.
    is_bare: bool,
    /// The data beside the logs, if they show it.
    data: Option<Amount>,
}

impl Demand {
    fn of(view: &View, rows: usize) -> Self {
        /// Wider columns for one long value would shrink all other entries.
        const LETTERS_MAX: usize = 10;

        let entries = || view.servers.iter().flat_map(|server| &server.log);
        let memberships = entries().filter(|entry| entry.membership.is_some());
        Self {
            rows,
            last: last_index(view) as f64,
            letters: entries().map(length).max().unwrap_or(0).min(LETTERS_MAX) as f64,
            usual_letters: entries().map(length).sum::<usize>().div_ceil(entries().count().max(1)) as f64,
            membership_letters: memberships.map(length).max().unwrap_or(0) as f64,
            is_bare: entries().next().is_some_and(EntryView::is_bare),
            data: None,
        }
    }
}

/// Estimates the length of an entry's text. Most entries need no formatting for this.
fn length(entry: &EntryView) -> usize {
    match &entry.op {
        _ if entry.is_bare() => 0,
        _ if entry.command.is_some() => entry.command.as_ref().map_or(0, String::len),
        Some(Op::Put { key, value }) => key.len() + value.len() + 1,
        Some(Op::CompareAndSet { key, expected, value }) => {
            key.len() + expected.as_ref().map_or(4, String::len) + value.len() + 5
        }
        Some(Op::Increment { key, .. }) => key.len() + 2,
        Some(Op::Get { key } | Op::Read { key, .. }) => key.len() + 5,
        Some(Op::Delete { key }) => key.len() + 7,
        None => match &entry.membership {
            Some(members) if members.is_joint() || !members.learners().is_empty() => "S6 learns".len() - 1,
            _ => "no-op".len(),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The frame of five logs at a zoom of 200 %, on a phone, and on a laptop.
    const SMALL: Size = Size { width: 380.0, height: 170.0 };
    const PHONE: Size = Size { width: 370.0, height: 140.0 };
    const LAPTOP: Size = Size { width: 620.0, height: 430.0 };

    fn demand(servers: usize, last: u8) -> Demand {
        Demand {
            rows: servers,
            last: f64::from(last),
            letters: 3.0,
            usual_letters: 3.0,
            membership_letters: 0.0,
            is_bare: false,
            data: None,
        }
    }

    fn in_lab(servers: usize, last: u8, frame: Size) -> Metrics {
        Metrics::fitting(Demand { letters: 5.0, ..demand(servers, last) }, Setting::Lab, frame)
    }

    #[test]
    fn short_logs_are_large_and_shrink_in_a_few_steps() {
        let first = in_lab(5, 3, LAPTOP);
        assert!(first.column >= 88.0 && first.row >= 60.0 && first.names_terms(), "{first:?}");

        let mut columns = Vec::from_iter((0..=60).map(|last| in_lab(5, last, LAPTOP).column));
        columns.dedup();
        assert!(columns.len() <= STEPS.len() + 1 && columns.is_sorted_by(|a, b| a > b), "{columns:?}");
        assert!((0..=10).all(|last| in_lab(5, last, LAPTOP).columns_in(LAPTOP.width) >= last.into()));
    }

    #[test]
    fn a_lesson_with_long_logs_keeps_the_words_of_a_new_learner() {
        let with_learner = Demand { letters: 8.0, membership_letters: 8.0, is_bare: true, ..demand(4, 11) };
        let metrics = Metrics::fitting(with_learner, Setting::Lesson, Size { width: 560.0, height: 300.0 });
        assert!(metrics.has_words && metrics.column >= metrics.text * 8.0 * LETTER, "{metrics:?}");
    }

    #[test]
    fn all_rows_fit_unless_there_are_very_many() {
        for (servers, frame) in [(1, PHONE), (3, PHONE), (5, PHONE), (1, LAPTOP), (9, LAPTOP), (21, LAPTOP)] {
            let metrics = in_lab(servers, 3, frame);
            let legend = if metrics.has_legend { LEGEND } else { 0.0 };
            assert!(metrics.head + servers as f64 * metrics.row + legend <= frame.height, "{servers}: {metrics:?}");
        }
        assert!(in_lab(5, 3, PHONE).is_flat() && in_lab(51, 3, LAPTOP).is_flat());
    }

    #[test]
    fn an_exercise_shows_whole_logs_in_every_frame() {
        for frame in [SMALL, Size { width: 370.0, height: 210.0 }, Size { width: 660.0, height: 480.0 }] {
            for (servers, last) in (1..=8).flat_map(|servers| (1..=16).map(move |last| (servers, last))) {
                let metrics = Metrics::fitting(demand(servers, last), Setting::Exercise, frame);
                let case = format!("{servers} logs of {last} entries in {frame:?}: {metrics:?}");
                assert!(metrics.head + servers as f64 * metrics.row <= frame.height, "{case}");
                assert!(metrics.columns_in(frame.width) >= u64::from(last), "{case}");
                assert!(!metrics.has_words || metrics.column >= 3.0 * LETTER * metrics.text + 8.0, "{case}");
            }
        }
    }

    #[test]
    fn words_give_way_only_if_an_exercise_then_fits() {
        let has_words = |setting, last| Metrics::fitting(demand(5, last), setting, SMALL).has_words;
        assert_eq!([12, 13, 17, 18].map(|last| has_words(Setting::Exercise, last)), [true, false, false, true]);
        assert!(has_words(Setting::Lesson, 13));
    }

    #[test]
    fn a_narrow_lab_cuts_a_single_long_command_but_not_the_usual_one() {
        let beside_tool = Size { width: 310.0, height: 380.0 };
        let fits_long_command = |usual_letters| {
            let demand = Demand { letters: 8.0, usual_letters, ..demand(5, 8) };
            let metrics = Metrics::fitting(demand, Setting::Lab, beside_tool);
            metrics.column >= 8.0 * LETTER * metrics.text + 8.0
        };
        assert_eq!([4.0, 8.0].map(fits_long_command), [false, true]);
    }

    #[test]
    fn a_long_write_after_bare_entries_is_whole() {
        let metrics = Metrics::fitting(Demand { letters: 7.0, is_bare: true, ..demand(5, 2) }, Setting::Lesson, SMALL);
        assert!(metrics.has_words && metrics.column >= 7.0 * LETTER * metrics.text + 8.0, "{metrics:?}");
    }
}
