//! Writes a strip as a list of pictures, which `strip.css` arranges for the width of the window.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write;

use super::strip::ARROW_COLOUR;
use super::svg::GREY;
use super::{Layout, Mark, Note, Picture, Row, Strip, Tile, draw_sample};
use crate::pictures::chart::escape;

/// The marks that the text alternative of an entry names.
const SPOKEN: [Mark; 5] = [Mark::Committed, Mark::Unstated, Mark::NotOnDisk, Mark::InSnapshot, Mark::Harm];

impl Strip {
    /// Returns the changed rules, the pictures and the legend as HTML. Names, commands and notes stay text.
    #[must_use]
    pub fn to_html(&self) -> String {
        let mut html = String::new();
        if !self.rules.is_empty() {
            _ = writeln!(html, r#"<p class="strip-rules">{}</p>"#, escape(&self.rules));
        }

        let layout = self.layout();
        let (count, width) = (self.moments.len(), self.width(layout));
        _ = writeln!(html, r#"<ol class="strip of-{count}" style="--pictures:{count};--width:{width}px">"#);
        for position in 0..count {
            html += &self.item(position, layout);
        }
        html + "</ol>\n" + &self.legend()
    }

    fn item(&self, position: usize, layout: Layout) -> String {
        let moment = &self.moments[position];
        let mut html = format!("<li>\n<p><b>{}</b> {}</p>\n", self.name_of(position), escape(&moment.caption()));

        let mut svg = String::new();
        let height = moment.draw(&mut svg, layout) + 2;
        let rows = Vec::from_iter(moment.picture.rows.iter().map(|row| describe_row(row, &moment.picture)));
        _ = write!(html, r#"<svg viewBox="0 0 {} {height}" role="img" "#, self.width(layout));
        _ = writeln!(html, r#"aria-label="{}">{svg}</svg>"#, escape(&rows.join(" ")));

        html += "<div>";
        for note in &moment.notes {
            _ = match note {
                Note::Plain(text) => write!(html, "<p>{}</p>", escape(text)),
                Note::Harm(text) => write!(html, r#"<p class="harm">{}</p>"#, escape(text)),
            };
        }
        html + "</div></li>\n"
    }

    /// The text alternatives need no legend, so it is hidden from screen readers.
    fn legend(&self) -> String {
        let pictures = self.pictures();
        let mut html = String::from(r#"<ul class="strip-legend" aria-hidden="true">"#);

        for mark in Picture::legend_of_all(&pictures) {
            let mut sample = String::new();
            draw_sample(&mut sample, mark, 2, 2);
            html += &legend_item(&sample, if mark == Mark::Term { "term of the entry" } else { mark.words() });
        }
        if self.moments.iter().any(|moment| !moment.arrows.is_empty()) {
            let arrow = format!(r#"<path d="M2 8h13V5l7 4-7 4v-3H2z" fill="{ARROW_COLOUR}"/>"#);
            html += &legend_item(&arrow, "latest messages");
        }
        if pictures.iter().flat_map(|picture| &picture.rows).any(|row| row.begins_group) {
            let zigzag =
                format!(r#"<path d="M0 11l4-3 4 3 4-3 4 3 4-3 4 3" fill="none" stroke="{GREY}" stroke-width="1.5"/>"#);
            html += &legend_item(&zigzag, "partition");
        }
        html + "</ul>\n"
    }
}

fn legend_item(sample: &str, words: &str) -> String {
    format!(r#"<li><svg viewBox="0 0 26 18">{sample}</svg>{words}</li>"#)
}

/// Returns a row in words: `S1: leader, term 2; log: term 1 (x=1, committed), term 2; won with 2 votes.`
fn describe_row(row: &Row, picture: &Picture) -> String {
    let snapshot = row.snapshot.map(|snapshot| format!("a snapshot up to index {}", snapshot.last.index));
    let tiles = row.cells.iter().filter_map(|cell| cell.tile.as_ref());
    let log = Vec::from_iter(snapshot.into_iter().chain(tiles.map(describe_tile))).join(", ");

    let first = picture.columns.first().map(|column| column.index).filter(|index| index.0 > 1);
    let from = first.map_or(String::new(), |index| format!(" from index {index}"));
    let partition = if row.begins_group { "Beyond a partition, " } else { "" };
    let log = if log.is_empty() { "empty" } else { &log };
    let remark = row.remark.as_ref().map_or(String::new(), |remark| format!("; {}", remark.text.replace('\n', ", ")));
    format!("{partition}{}: {}; log{from}: {log}{remark}.", row.name, row.facts.join(", "))
}

fn describe_tile(tile: &Tile) -> String {
    let mut details = Vec::new();
    if !tile.text().is_empty() {
        details.push(tile.text());
    }
    for mark in SPOKEN.into_iter().filter(|mark| tile.has(*mark)) {
        details.push(mark.words());
    }

    if details.is_empty() {
        format!("term {}", tile.term)
    } else {
        format!("term {} ({})", tile.term, details.join(", "))
    }
}
