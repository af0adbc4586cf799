//! The sizes of the cells.
//!
//! In the lab, they depend on the window and never on the panel of the logs. A card narrows that panel, and must not
//! move the cell that has opened it. In a lesson, the style sheet gives the logs a frame, and the cells shrink until
//! the logs fit into it: first the type, then the second line of a cell, and in an exercise at last its words.

use raftarium_sim::{EntryView, Op, View};

use crate::browser::shape::Shape;
use crate::facts::names;
use crate::picture::logs::cluster::{last_index, short_membership};
use crate::widgets::geometry::Size;
use crate::widgets::trig::within;

/// The smallest column that holds `x=12`, and the names beside it. Ten columns and the names take [`ROOM`].
const COLUMN: f64 = 37.0;
const NAMES: f64 = 50.0;
const TYPE: f64 = 12.0;
/// The width of the logs beside a card, in a window of [`LAPTOP`] pixels.
const ROOM: f64 = NAMES + 10.0 * COLUMN;
pub(crate) const LAPTOP: f64 = 1_280.0;
/// The share of further pixels that the logs get. The ring gets the rest.
const SHARE: f64 = 0.6;
/// The smallest column that shows only a term.
const BARE: f64 = 30.0;
/// The width of an average letter, as a share of the size of the type.
const LETTER: f64 = 0.6;
/// The gap, the border and the padding of a cell.
const EDGES: f64 = 8.0;
/// The smallest and the largest type in a cell.
const TYPE_MIN: f64 = 11.0;
const TYPE_MAX: f64 = 17.0;
/// The height of a row and of the indexes, as multiples of the size of the type.
const ROW_PER_TYPE: f64 = 2.5;
const HEAD_PER_TYPE: f64 = 2.25;
/// The height of the indexes on a phone, where five logs must fit into 160 pixels.
const HEAD_MIN: f64 = 20.0;
/// The lowest row with two lines, and the lowest with one. `learn.css` gives each log at least the latter.
const TWO_LINES: f64 = 28.0;
const ONE_LINE: f64 = 18.0;
/// The smallest column of a lesson. It holds a term of two figures.
const TERM_ONLY: f64 = 20.0;
/// The smallest cell with a line for the names of pins.
const NAMED_PINS: Size = Size { width: 60.0, height: 48.0 };

/// The purpose of the logs on the page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Setting {
    /// A card can open beside them.
    Lab,
    /// As in the lab, but other panels need the height.
    Crowded,
    /// They have their frame for themselves.
    Lesson,
    /// As in a lesson, but an answer can depend on any entry.
    Exercise,
}

impl Setting {
    /// Whether the logs fill a frame whose size doesn't depend on them.
    pub(crate) const fn is_framed(self) -> bool {
        matches!(self, Self::Lesson | Self::Exercise)
    }
}

/// The space around the logs, in pixels.
#[derive(Clone, Copy)]
pub(crate) struct Space {
    /// The width of the window.
    pub(crate) window: f64,
    pub(crate) frame: Size,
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
}

impl Metrics {
    /// Returns the sizes for these logs.
    pub(crate) fn of(view: &View, setting: Setting, space: Space, shape: Shape) -> Self {
        let demand = Demand::of(view, setting);
        if setting.is_framed() {
            Self::in_frame(demand, setting, space.frame)
        } else {
            Self::in_window(demand, setting, space.window, shape)
        }
    }

    /// Returns the sizes for the lab. Columns widen for long entries only while all entries still fit.
    fn in_window(demand: Demand, setting: Setting, window: f64, shape: Shape) -> Self {
        let room = if shape.narrow { window - 20.0 } else { ROOM + (window - LAPTOP).max(0.0) * SHARE };
        let least = match shape {
            _ if shape.is_for_others() && !shape.narrow => 1.42,
            _ if shape.is_tall() => 1.25,
            _ => 1.0,
        };
        let scale = within(room / ROOM, least, 1.7);

        let row = Self::row(demand.servers, setting, shape);
        let largest_text = within(TYPE * scale, TYPE, TYPE_MAX).min(row / ROW_PER_TYPE);
        let side = names_width(largest_text);

        let usual = COLUMN * if demand.is_bare { scale.min(1.4) } else { scale };
        let narrowest = if demand.is_bare { BARE } else { usual };
        let widest = demand.widest(usual, largest_text);
        let column = within((room - side) / demand.last.max(1.0), narrowest, widest).floor();

        let text = largest_text.min(TYPE * column.max(COLUMN) / COLUMN).floor();
        let head = if text > TYPE_MIN { (text * HEAD_PER_TYPE).floor() } else { HEAD_MIN };
        Self { column, row, head, side, text, has_words: true }
    }

    /// Returns the largest sizes with which the logs fit into a frame. If none do, the logs scroll at the smallest.
    fn in_frame(demand: Demand, setting: Setting, frame: Size) -> Self {
        // A column stays free, so that the next entry does not resize the others at once.
        let share = |side: f64| (frame.width - side) / (demand.last + 1.0);
        let row_below = |head: f64| ((frame.height - head) / demand.servers as f64).floor();
        let fits = |text: f64| {
            let column = if demand.is_bare { 2.0 * text } else { width(within(demand.letters, 4.0, 7.0), text) };
            row_below(text * HEAD_PER_TYPE) >= text * ROW_PER_TYPE && share(names_width(text)) >= column
        };
        let text = (TYPE_MIN as u8..=TYPE_MAX as u8).map(f64::from).rfind(|text| fits(*text)).unwrap_or(TYPE_MIN);

        // With one line, a name has no role below it, and a term stands before the words of its entry.
        let is_flat = row_below((text * HEAD_PER_TYPE).floor()) < TWO_LINES;
        let head = (text * if is_flat { 2.0 } else { HEAD_PER_TYPE }).floor();
        let row = within(row_below(head), ONE_LINE, if is_flat { TWO_LINES - 1.0 } else { text * 3.5 }).floor();
        let side = if is_flat { 3.0 * text } else { names_width(text) };
        let before = if is_flat { text } else { 0.0 };

        let worded = (before + width(within(demand.letters, 3.0, 4.0), text)).ceil();
        let all_fit = |column: f64| side + demand.last * column <= frame.width;
        let can_drop_words = demand.is_bare || setting == Setting::Exercise && all_fit(TERM_ONLY);
        let has_words = all_fit(worded) || !can_drop_words;

        let usual = text * if has_words && !demand.is_bare { 4.6 } else { 3.1 };
        let column = if has_words {
            within(share(side), worded, worded.max(before + demand.widest(usual, text)))
        } else {
            within(share(side), TERM_ONLY, usual)
        };
        Self { column: column.floor(), row, head, side, text, has_words }
    }

    /// Returns the sizes as the style of an element around the table.
    pub(crate) fn style(self) -> String {
        let Self { column, row, head, side, text, .. } = self;
        format!("--row:{row}px;--column:{column}px;--head:{head}px;--side:{side}px;font-size:{text}px")
    }

    /// Whether pins have room for their names. The table below the logs of a lesson always has the names.
    pub(crate) fn has_named_pins(self) -> bool {
        self.row >= NAMED_PINS.height && self.column >= NAMED_PINS.width
    }

    /// Whether only one line fits into a row.
    pub(crate) fn is_flat(self) -> bool {
        self.row < TWO_LINES
    }

    /// Returns the height of a row in the lab.
    fn row(servers: usize, setting: Setting, shape: Shape) -> f64 {
        let is_crowded = setting == Setting::Crowded || shape.large && !shape.high;
        let usual: f64 = match servers {
            _ if shape.narrow => TWO_LINES,
            0..=5 if !is_crowded => 36.0,
            0..=7 if !is_crowded => 33.0,
            _ => 30.0,
        };
        let scale = match servers {
            13.. => 1.0,
            ..=5 if shape.is_tall() => 1.35,
            _ if shape.is_tall() => 1.2,
            _ if !shape.low && !shape.narrow => 1.15,
            _ => 1.0,
        };
        (usual * scale).floor()
    }

    /// Returns the distance of a column from the left edge.
    pub(crate) fn left(self, index: u64) -> f64 {
        self.side + index.saturating_sub(1) as f64 * self.column
    }

    /// Returns the number of whole columns in a frame of this width. It is at least one.
    pub(crate) fn columns_in(self, width: f64) -> u64 {
        (((width - self.side) / self.column) as u64).max(1)
    }

    /// Returns the number of letters in a line of this width.
    pub(crate) fn letters_in(self, width: f64) -> usize {
        let term = if self.is_flat() { self.text } else { 0.0 };
        ((width - term - EDGES) / (self.text * LETTER)) as usize
    }
}

/// The facts about the logs that decide the sizes.
#[derive(Clone, Copy, Debug)]
struct Demand {
    servers: usize,
    /// The last index of the longest log.
    last: f64,
    /// The length of the longest entry that a column may widen for.
    letters: f64,
    /// Whether the logs begin with entries that have only terms.
    is_bare: bool,
}

impl Demand {
    fn of(view: &View, setting: Setting) -> Self {
        let entries = || view.servers.iter().flat_map(|server| &server.log);
        let worded = entries().filter(|entry| setting.is_framed() || entry.membership.is_none());
        Self {
            servers: view.servers.len(),
            last: last_index(view) as f64,
            letters: worded.map(length).max().unwrap_or(0).min(14) as f64,
            is_bare: entries().next().is_some_and(names::is_bare),
        }
    }

    /// Returns the `usual` width of a column, or more if an entry is long.
    fn widest(self, usual: f64, text: f64) -> f64 {
        if self.letters > 4.0 { usual.max(width(self.letters, text) + 1.0) } else { usual }
    }
}

/// Returns the width of a column for so many letters of this size.
fn width(letters: f64, text: f64) -> f64 {
    letters * LETTER * text + EDGES
}

/// Returns the width of the names beside cells with this size of the type.
fn names_width(text: f64) -> f64 {
    (NAMES * text / TYPE).floor().max(NAMES)
}

/// Estimates the length of an entry's text. Most entries need no formatting for this.
fn length(entry: &EntryView) -> usize {
    match &entry.op {
        _ if names::is_bare(entry) => 0,
        Some(Op::Put { key, value }) => key.len() + value.len() + 1,
        Some(Op::CompareAndSet { key, expected, value }) => {
            key.len() + expected.as_ref().map_or(4, String::len) + value.len() + 5
        }
        Some(Op::Increment { key, .. }) => key.len() + 2,
        Some(Op::Get { key } | Op::Read { key, .. }) => key.len() + 5,
        Some(Op::Delete { key }) => key.len() + 7,
        None => match (&entry.membership, &entry.command) {
            (Some(membership), _) => short_membership(membership).chars().count(),
            // "no-op" is as wide as four figures.
            (None, command) => command.as_ref().map_or(4, String::len),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The frame of five logs at a zoom of 200 %.
    const SMALL: Size = Size { width: 380.0, height: 170.0 };

    fn demand(servers: usize, last: u8) -> Demand {
        Demand { servers, last: f64::from(last), letters: 3.0, is_bare: false }
    }

    #[test]
    fn an_exercise_shows_whole_logs_in_every_frame() {
        for frame in [SMALL, Size { width: 370.0, height: 210.0 }, Size { width: 660.0, height: 480.0 }] {
            for (servers, last) in (1..=8).flat_map(|servers| (1..=16).map(move |last| (servers, last))) {
                let metrics = Metrics::in_frame(demand(servers, last), Setting::Exercise, frame);
                let case = format!("{servers} logs of {last} entries in {frame:?}: {metrics:?}");
                assert!(metrics.head + servers as f64 * metrics.row <= frame.height, "{case}");
                assert!(metrics.columns_in(frame.width) >= u64::from(last), "{case}");
                assert!(!metrics.has_words || metrics.letters_in(metrics.column) >= 3, "{case}");
            }
        }
    }

    #[test]
    fn words_give_way_only_if_an_exercise_then_fits() {
        let has_words = |setting, last| Metrics::in_frame(demand(5, last), setting, SMALL).has_words;
        assert_eq!([11, 12, 16, 17].map(|last| has_words(Setting::Exercise, last)), [true, false, false, true]);
        assert!(has_words(Setting::Lesson, 12));
    }

    #[test]
    fn a_long_write_after_bare_entries_is_whole() {
        let metrics = Metrics::in_frame(Demand { letters: 7.0, is_bare: true, ..demand(5, 2) }, Setting::Lesson, SMALL);
        assert!(metrics.has_words && metrics.letters_in(metrics.column) >= 7, "{metrics:?}");
    }
}
