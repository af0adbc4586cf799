//! The sizes of the cells.
//!
//! In the lab, they depend on the window and never on the panel of the logs. A card narrows that panel, and must not
//! move the cell that has opened it.

use raftarium_sim::{EntryView, Op, View};

use crate::browser::shape::Shape;
use crate::facts::names;
use crate::logs::grid::last_index;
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

/// The purpose of the logs on the page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Setting {
    /// A card can open beside them.
    Lab,
    /// As in the lab, but other panels need the height.
    Crowded,
    /// They have their frame for themselves.
    Lesson,
}

/// The widths around the logs, in pixels.
#[derive(Clone, Copy)]
pub(crate) struct Widths {
    pub(crate) window: f64,
    pub(crate) frame: f64,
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
}

impl Metrics {
    /// Returns the sizes for these logs. Columns widen for long entries only while all entries still fit.
    pub(crate) fn of(view: &View, setting: Setting, widths: Widths, shape: Shape) -> Self {
        let Widths { window, frame } = widths;
        let is_lesson = setting == Setting::Lesson;
        let (room, scale) = match setting {
            Setting::Lesson => (frame, if shape.narrow { 1.2 } else { 2.1 }),
            Setting::Lab | Setting::Crowded => {
                let room = if shape.narrow { window - 20.0 } else { ROOM + (window - LAPTOP).max(0.0) * SHARE };
                let least = match shape {
                    _ if shape.is_for_others() && !shape.narrow => 1.42,
                    _ if shape.is_tall() => 1.25,
                    _ => 1.0,
                };
                (room, within(room / ROOM, least, 1.7))
            }
        };

        let row = Self::row(view.servers.len(), setting, shape);
        let largest_text = within(TYPE * scale, TYPE, 17.0).min(row * 0.4);
        let side = (NAMES * largest_text / TYPE).floor();

        let entries = || view.servers.iter().flat_map(|server| &server.log);
        let is_bare = entries().next().is_some_and(names::is_bare);
        let worded = entries().filter(|entry| is_lesson || entry.membership.is_none());
        let longest = worded.map(length).max().unwrap_or(0).min(14) as f64;
        let usual = COLUMN * if is_bare { scale.min(1.4) } else { scale };
        let widest = if longest > 4.0 { usual.max(longest * LETTER * largest_text + EDGES + 1.0) } else { usual };
        let narrowest = match (is_bare, is_lesson) {
            (true, _) => BARE,
            (false, true) => COLUMN,
            (false, false) => usual,
        };

        // A lesson keeps a column free, so that its next entry does not resize the others at once.
        let columns = (last_index(view) + u64::from(is_lesson)).max(1);
        let column = within((room - side) / columns as f64, narrowest, widest).floor();
        let text = largest_text.min(TYPE * column.max(COLUMN) / COLUMN).floor();
        Self { column, row, head: (text * 2.25).floor(), side, text }
    }

    /// Returns the height of a row.
    pub(crate) fn row(servers: usize, setting: Setting, shape: Shape) -> f64 {
        let is_crowded = setting == Setting::Crowded || shape.narrow || shape.large && !shape.high;
        let usual: f64 = match servers {
            0..=5 if !is_crowded => 36.0,
            0..=7 if !is_crowded => 33.0,
            _ => 30.0,
        };
        let scale = match setting {
            Setting::Lesson if !shape.narrow && servers <= 6 => 1.65,
            Setting::Lesson if !shape.narrow => 1.25,
            _ if servers > 12 => 1.0,
            _ if shape.is_tall() && servers <= 5 => 1.35,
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
        ((width - EDGES) / (self.text * LETTER)) as usize
    }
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
            (Some(membership), _) => names::members(membership).len(),
            (None, command) => command.as_ref().map_or(0, String::len),
        },
    }
}
