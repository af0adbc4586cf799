//! A strip of pictures that tells a run, like Figure 8 of the paper.
//!
//! The answers of the library, "What goes wrong?" and copied figures are all strips. `html.rs` writes a strip for a page,
//! and `file.rs` writes it as one picture.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Write;

use raftarium_core::LogIndex;

use super::moments::choose;
use super::svg::GREY;
use super::{Arrow, Commitment, Deleted, Layout, Moment, Picture, Remark, Row, Tile};
use crate::model::text::commas;

/// The room for arrows, to the left of the names, in pixels.
pub(super) const GUTTER: usize = 26;
pub(super) const ARROW_COLOUR: &str = "#4a86e8";

/// The moments of a run that get a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    /// The sentences about changed rules, or an empty text.
    pub rules: String,
    /// The moments, in their order.
    pub moments: Vec<Moment>,
}

impl Strip {
    /// Chooses among all moments of a run, the first of which is its start. The strip has the key moments and the last moment.
    /// Further moments get a picture as long as there are fewer than `most`.
    #[must_use]
    pub fn of(mut all: Vec<Moment>, most: usize) -> Self {
        if let Some(last) = all.last_mut() {
            last.is_key = true;
        }
        choose(&mut all, most);

        let mut moments: Vec<Moment> = Vec::new();
        let mut caption = Vec::new();
        for (step, mut moment) in all.into_iter().enumerate().filter(|(step, moment)| *step > 0 || moment.is_key) {
            caption.append(&mut moment.caption);
            if moment.is_key {
                let previous = moments.last().map_or(&[][..], |previous| &previous.picture.rows);
                mark_deletions(&mut moment.picture, previous);
                emphasize_new_labels(&mut moment.picture, previous);
                moments.push(Moment { caption: core::mem::take(&mut caption), step, ..moment });
            }
        }
        Self { rules: String::new(), moments }
    }

    /// Returns the number of a picture, or its letter in the paper. Among letters, a number would confuse.
    #[must_use]
    pub fn name_of(&self, position: usize) -> String {
        match self.moments[position].letter {
            Some(letter) => letter.into(),
            None if self.moments[..position].iter().any(|earlier| earlier.letter.is_some()) => "→".into(),
            None => (position + 1).to_string(),
        }
    }

    pub(super) fn pictures(&self) -> Vec<Picture> {
        self.moments.iter().map(|moment| moment.picture.clone()).collect()
    }

    /// Returns the sizes that fit all pictures, with the remarks after the logs.
    #[must_use]
    pub fn layout(&self) -> Layout {
        let pictures = self.moments.iter().map(|moment| &moment.picture);
        let mut layout = Layout::of(pictures.clone());
        pictures
            .flat_map(|picture| &picture.rows)
            .flat_map(|row| &row.remark)
            .for_each(|remark| layout.make_room_for(remark));
        layout
    }

    /// Returns the width of the widest picture.
    #[must_use]
    pub fn width(&self, layout: Layout) -> usize {
        GUTTER + layout.width(self.moments.iter().map(|moment| moment.picture.columns.len()).max().unwrap_or(0))
    }
}

impl Moment {
    /// Draws the picture with its arrows and its partition, and returns its height.
    pub fn draw(&self, svg: &mut String, layout: Layout) -> usize {
        _ = write!(svg, r#"<g transform="translate({GUTTER})">"#);
        let height = layout.draw(svg, &self.picture, 0);

        // One arrow stands for a request and its reply, and for repetitions.
        for (position, &Arrow { from, to }) in self.arrows.iter().enumerate() {
            let is_alike = |earlier: &Arrow| [(from, to), (to, from)].contains(&(earlier.from, earlier.to));
            if !self.arrows[..position].iter().any(is_alike) {
                let [start, end] = [from, to].map(|row| layout.middle_of(row));
                let bend = (14 + 5 * from.abs_diff(to)).min(GUTTER + 4);
                _ = write!(svg, r#"<path d="M-1 {start}C-{bend} {start}-{bend} {end}-6 {end}" fill="none" "#);
                _ = write!(svg, r#"stroke="{ARROW_COLOUR}" stroke-width="1.5"/>"#);
                _ = write!(svg, r#"<path d="M0 {end}l-7-4v8z" fill="{ARROW_COLOUR}"/>"#);
            }
        }

        let length = GUTTER + layout.width(self.picture.columns.len());
        for below in (1..self.picture.rows.len()).filter(|&row| self.picture.rows[row].begins_group) {
            let y = layout.middle_of(below - 1).midpoint(layout.middle_of(below));
            let zigzag = "l4-3 4 3".repeat(length / 8);
            _ = write!(
                svg,
                r#"<path d="M-{GUTTER} {}{zigzag}" fill="none" stroke="{GREY}" stroke-width="1.5"/>"#,
                y + 1
            );
        }

        svg.push_str("</g>");
        height
    }
}

impl Picture {
    /// Shows the links that are cut, by the positions of their rows. A partition between neighbouring rows is a line, and
    /// all other cuts are remarks.
    pub fn show_cuts(&mut self, is_cut: &dyn Fn(usize, usize) -> bool) {
        let all = 0..self.rows.len();
        let side = |row: usize| (0..row).filter(|&above| is_cut(above, above + 1)).count();
        let is_split = all.clone().all(|from| all.clone().all(|to| is_cut(from, to) == (side(from) != side(to))));

        for from in all.clone() {
            let names = |cut: bool| {
                let others = all.clone().filter(|&to| to != from && is_cut(from, to) == cut);
                commas(others.map(|to| &self.rows[to].name))
            };
            let (lost, reached) = (names(true), names(false));

            let row = &mut self.rows[from];
            if is_split {
                row.begins_group = from > 0 && is_cut(from - 1, from);
            } else if !lost.is_empty() {
                let text = match reached.len() {
                    0 => "cut off".into(),
                    length if length <= lost.len() => format!("reaches only {reached}"),
                    _ => format!("can’t reach {lost}"),
                };
                row.remark = Some(Remark { text, ..Remark::default() });
            }
        }
    }
}

/// Marks the entries that have gone since the previous picture.
fn mark_deletions(picture: &mut Picture, previous: &[Row]) {
    for (row, before) in picture.rows.iter_mut().zip(previous) {
        for cell in &mut row.cells {
            let Some(old) = before.tile_at(cell.index) else { continue };
            match &mut cell.tile {
                // The stage has shown the red entry before it was replaced. A strip may have skipped that moment.
                Some(tile) => tile.is_harmed |= old.commitment == Commitment::Committed && !tile.is_same_entry(old),
                None if old.text().is_empty() => cell.deleted = Some(Deleted::of_term(old.term)),
                None => cell.deleted = Some(Deleted { text: old.text().into(), is_harmed: false }),
            }
        }
    }
}

/// Emphasizes the labels that differ from the previous picture.
fn emphasize_new_labels(picture: &mut Picture, previous: &[Row]) {
    for (position, row) in picture.rows.iter_mut().enumerate() {
        let before = previous.get(position).and_then(|row| row.remark.as_ref());
        if let Some(remark) = &mut row.remark {
            remark.is_result = before.is_none_or(|before| before.text != remark.text);
        }
    }
}

impl Row {
    /// Adds a label to the words after the row. Each label begins a new line.
    pub fn add_label(&mut self, label: &str) {
        let Remark { text, .. } = self.remark.get_or_insert_default();
        if !text.is_empty() {
            text.push('\n');
        }
        text.push_str(label);
    }

    pub(super) fn tile_at(&self, index: LogIndex) -> Option<&Tile> {
        self.cells.get(self.cells.binary_search_by_key(&index, |cell| cell.index).ok()?)?.tile.as_ref()
    }
}

impl Tile {
    /// Whether two tiles at one index show the same entry. Under a changed rule, the term alone doesn't tell.
    pub(super) fn is_same_entry(&self, other: &Self) -> bool {
        self.term == other.term && self.command == other.command
    }

    /// Returns the words below the term.
    #[must_use]
    pub fn text(&self) -> &str {
        self.voters.as_deref().unwrap_or(&self.command)
    }
}
