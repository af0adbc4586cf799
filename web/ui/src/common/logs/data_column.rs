//! The size of the column of data. It grows with the data, as far as the logs can spare the room.

use raftarium_sim::notation::Data;

/// These lengths are multiples of the size of the type: a bold letter, the arrow with the edges of a box, the gap
/// between two pairs, the count of further keys, and a line.
const LETTER: f64 = 0.62;
const EDGES: f64 = 2.0;
const GAP: f64 = 0.5;
const COUNT: f64 = 1.5;
const LINE: f64 = 1.45;
/// The shortest text. The words "empty" and "crashed" fit, because their type is smaller.
const LETTERS_MIN: usize = 5;
/// The largest part of the frame that the column takes. Longer values are cut.
const SHARE_MAX: f64 = 0.27;

/// Whether the logs show the data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Need {
    Never,
    /// Only if the whole logs fit beside it, because the text is about them.
    WithRoom,
    Always,
}

/// The facts about the data that decide the size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Amount {
    /// The most keys of one server.
    keys: usize,
    /// The length of the longest pair.
    letters: usize,
}

/// The size of the column. The default is no column.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct DataColumn {
    /// The width in pixels.
    pub(crate) width: f64,
    /// The number of pairs in a line, and in a whole box.
    pub(crate) across: usize,
    pub(crate) pairs: usize,
}

impl Amount {
    /// Measures the data of all servers. `None` if the run has no state machines to show.
    pub(crate) fn of(all: &[Data]) -> Option<Self> {
        let keys = all.iter().map(|data| data.pairs.len() + data.more).max()?;
        let lengths = all.iter().flat_map(|data| &data.pairs).map(|pair| pair.text().chars().count());
        Some(Self { keys, letters: lengths.max().unwrap_or(0) })
    }

    /// Returns the column for this size of the type, this height of a row, and this width of the frame.
    pub(crate) fn column(self, text: f64, row: f64, frame: f64) -> DataColumn {
        let lines = if row >= text * (2.0 * LINE) + 2.0 { 2 } else { 1 };
        let least = text * (LETTERS_MIN as f64 * LETTER + EDGES);
        let most = (frame * SHARE_MAX).max(least);

        let with = |across: usize| {
            let pairs = across as f64 * (self.letters.max(3) as f64 * LETTER + GAP) - GAP;
            let count = if self.keys > across * lines { COUNT } else { 0.0 };
            DataColumn { width: (text * (pairs + count + EDGES)).max(least).ceil(), across, pairs: across * lines }
        };
        let wide = with(2);
        let column = if self.keys > lines && wide.width <= most { wide } else { with(1) };
        DataColumn { width: column.width.min(most.ceil()), ..column }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_room_shows_more_keys_and_the_logs_keep_most_of_it() {
        let many = Amount { keys: 20, letters: 3 };
        let pairs = [(11.0, 20.0, 200.0), (11.0, 20.0, 370.0), (17.0, 60.0, 620.0)]
            .map(|(text, row, frame)| many.column(text, row, frame).pairs);
        assert_eq!(pairs, [1, 2, 4]);

        let long = Amount { keys: 2, letters: 129 };
        assert!(long.column(17.0, 60.0, 620.0).width < 620.0 / 3.0);
    }
}
