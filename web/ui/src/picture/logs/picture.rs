//! The logs for a saved picture. They are drawn from the view, so they are whole however the page has scrolled.

use std::fmt::Write;
use std::ops::Range;

use raftarium_sim::chart::escape;
use raftarium_sim::core::{LogIndex, Role};
use raftarium_sim::{EntryView, ServerView, View};

use crate::browser::picture::Drawing;
use crate::facts::names;
use crate::picture::logs::grid::entry_at;
use crate::picture::logs::head::PIPS_MAX;
use crate::picture::logs::marks::{Copies, Marks, Tally};
use crate::state::latest;
use crate::widgets::term;

/// All sizes are in pixels.
const ROW: u64 = 40;
const INDEXES: u64 = 32;
const NAMES: u64 = 104;
const COLUMN_MIN: u64 = 40;
/// The width of a letter in an entry, rounded up.
const LETTER: u64 = 8;
/// Longer logs continue in another block below.
const WIDTH_MAX: u64 = 1_100;
/// The width of the longest line below the logs.
const WIDTH_MIN: u64 = 480;
/// The most characters of an entry's content.
const WORDS_MAX: usize = 24;

/// The colours of `base.css`, from term 0 on.
const COLOURS: [&str; 8] = ["#838b94", "#56b4e9", "#e69f00", "#009e73", "#cc79a7", "#0072b2", "#8b7fd1", "#9a8f2e"];
/// The colour of losses, between those of the two themes.
const BAD: &str = "#d9541e";
const LEGEND: [&str; 3] = [
    "Solid: committed. Dashed: not committed. Dotted: not on disk yet.",
    "Red: can never commit. Dots: the copies that an entry has and needs.",
    "A bar marks the commit index that the server knows.",
];

/// Draws all entries of all servers at the displayed moment. Texts take the colour of the surrounding picture.
pub(crate) fn draw(view: &View) -> Drawing {
    draw_with(view, &Marks::of(&latest()))
}

fn draw_with(view: &View, marks: &Marks) -> Drawing {
    let entries = || view.servers.iter().flat_map(|server| &server.log);
    let letters = entries().map(|entry| words(entry).chars().count() as u64).max().unwrap_or(0);
    let column = COLUMN_MIN.max(letters * LETTER + 20);

    // The last index of a snapshot has a column, too.
    let first = view.servers.iter().map(|server| server.base.index.0.max(1)).min().unwrap_or(1);
    let last = view.servers.iter().map(|server| server.base.index.0 + server.log.len() as u64).max().unwrap_or(0);
    let columns = (last + 1).saturating_sub(first).clamp(1, (WIDTH_MAX - NAMES) / column);

    let (mut svg, mut top) = (String::new(), 0);
    for start in (first..=last.max(first)).step_by(columns as usize) {
        _ = write!(svg, r#"<g transform="translate(0 {top})">"#);
        block(&mut svg, view, marks, start..(start + columns).min(last + 1), column);
        svg.push_str("</g>");
        top += INDEXES + (view.servers.len() as u64) * ROW + 14;
    }
    let remarks = view.servers.iter().filter_map(|server| Some((server, marks.after(view, server)?)));
    for (server, remark) in remarks {
        let (index, words) = (server.base.index.0 + server.log.len() as u64, escape(&remark.long));
        top += 19;
        _ = write!(svg, r#"<text y="{}" font-size="13">{}, entry {index}: {words}</text>"#, top - 6, server.id);
    }
    for line in LEGEND {
        top += 17;
        _ = write!(svg, r#"<text y="{}" font-size="12" opacity="0.75">{line}</text>"#, top - 4);
    }

    Drawing { width: WIDTH_MIN.max(NAMES + columns * column + 2) as f64, height: top as f64, svg }
}

fn block(svg: &mut String, view: &View, marks: &Marks, indexes: Range<u64>, column: u64) {
    let left = |index: u64| NAMES + (index - indexes.start) * column;
    for index in indexes.clone() {
        let x = left(index) + column / 2;
        _ = write!(svg, r#"<text x="{x}" y="14" font-size="12" text-anchor="middle" opacity="0.75">{index}</text>"#);
        if let Some(copies) = marks.above(view, index).as_ref().map(copies) {
            _ = write!(svg, r#"<text x="{x}" y="28" font-size="10" text-anchor="middle">{copies}</text>"#);
        }
        for (y, server) in (INDEXES..).step_by(ROW as usize).zip(&view.servers) {
            if marks.fresh.contains(&index) && entry_at(server, index).is_some_and(|entry| entry.committed) {
                let x = left(index);
                _ = write!(svg, r#"<rect x="{x}" y="{y}" width="{column}" height="{ROW}" rx="6" opacity="0.3"/>"#);
            }
        }
    }

    for (top, server) in (INDEXES..).step_by(ROW as usize).zip(&view.servers) {
        let role = match server.role {
            None => "down, ",
            Some(Role::Leader) => "leader, ",
            Some(_) => "",
        };
        _ = write!(svg, r#"<text y="{}" font-size="15" font-weight="650">{}</text>"#, top + 17, server.id);
        _ = write!(svg, r#"<text y="{}" font-size="11" opacity="0.75">{role}term {}</text>"#, top + 31, server.term);

        for index in indexes.clone() {
            _ = write!(svg, r#"<g transform="translate({} {top})">"#, left(index));
            cell(svg, server, marks, LogIndex(index), column);
            if index == server.commit.0 {
                _ = write!(svg, r#"<rect x="{}" y="5" width="2" height="{}"/>"#, column - 1, ROW - 10);
            }
            svg.push_str("</g>");
        }
    }
}

/// Returns the text below an index.
fn copies(tally: &Tally) -> String {
    match tally.majorities[..] {
        [] if !tally.committed => "waits".to_owned(),
        [Copies { saved, needed }] if needed <= PIPS_MAX => "●".repeat(saved) + &"○".repeat(needed - saved),
        _ => Vec::from_iter(tally.majorities.iter().map(|it| format!("{}/{}", it.saved, it.needed))).join(" "),
    }
}

fn cell(svg: &mut String, server: &ServerView, marks: &Marks, index: LogIndex, column: u64) {
    let place = index.0.checked_sub(server.base.index.0 + 1);
    let Some(place) = place else {
        let label = if index == server.base.index { "snap" } else { "" };
        return frame(svg, COLOURS[0], r#"fill-opacity="0.2" stroke-width="0""#, label, column);
    };
    let Some(entry) = server.log.get(place as usize) else { return };

    let look = match (entry.committed, entry.durable) {
        (true, true) => r#"fill-opacity="0.45""#,
        (true, false) => r#"fill-opacity="0""#,
        (false, true) => r#"fill-opacity="0" stroke-width="2" stroke-dasharray="5 3""#,
        (false, false) => r#"fill-opacity="0" stroke-dasharray="1.5 3""#,
    };
    let is_doomed = marks.doomed_from(server).is_some_and(|first| first <= index.0);
    let colour = if is_doomed { BAD } else { COLOURS[term::colour(entry.id.term)] };

    match words(entry).as_str() {
        "" => frame(svg, colour, look, &entry.id.term.to_string(), column),
        words => {
            frame(svg, colour, look, words, column);
            _ = write!(svg, r#"<text x="7" y="13" font-size="9">{}</text>"#, entry.id.term);
        }
    }
}

/// Draws a box with a text. `look` has further attributes.
fn frame(svg: &mut String, colour: &str, look: &str, label: &str, column: u64) {
    let (width, height) = (column - 6, ROW - 6);
    _ = write!(
        svg,
        r#"<rect x="3" y="3" width="{width}" height="{height}" rx="6" fill="{colour}" stroke="{colour}" {look}/>"#
    );
    _ = write!(svg, r#"<text x="{}" y="27" font-size="13" text-anchor="middle">{}</text>"#, column / 2, escape(label));
}

/// Returns the content of an entry. Empty if the setup has given only its term.
fn words(entry: &EntryView) -> String {
    let words = if names::is_bare(entry) { String::new() } else { names::carried(entry) };
    if words.chars().count() > WORDS_MAX { words.chars().take(WORDS_MAX - 1).chain(['…']).collect() } else { words }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::{Instant, NodeId};
    use raftarium_sim::{ClientId, Command, Op};

    use super::*;
    use crate::fixture::{request, settled};

    #[test]
    fn a_long_log_is_drawn_whole_and_as_text() {
        let mut timeline = settled(3);
        for write in 1..=40 {
            let op = Op::Put { key: "x".into(), value: format!("<{write}").as_str().into() };
            timeline.dispatch(request(ClientId(1), op)).expect("the client is free");
            timeline.seek(Instant::from_millis(1_000 + write * 200));
        }

        let Drawing { width, svg, .. } = draw_with(&timeline.view(), &Marks::default());
        assert!(width <= WIDTH_MAX as f64 + 2.0);
        for write in 1..=40 {
            assert_eq!(svg.matches(&format!(">x=&lt;{write}<")).count(), 3, "write {write}");
        }
    }

    #[test]
    fn the_picture_has_the_marks_of_the_screen() {
        let mut timeline = settled(5);
        timeline.dispatch(Command::Partition { groups: vec![vec![NodeId(1), NodeId(2)]] }).expect("a partition");
        let op = Op::Put { key: "x".into(), value: "<1".into() };
        timeline.dispatch(request(ClientId(1), op)).expect("the client is free");
        timeline.seek(Instant::from_millis(1_060));
        let view = timeline.view();

        let open = draw_with(&view, &Marks::default()).svg;
        assert!(open.contains(">●●○<") && open.contains(">S1, entry 2: 2 of the 3 copies that it needs<"), "{open}");

        let doomed = draw_with(&view, &Marks { fresh: 0..0, doomed: vec![view.servers[0].log[1].id] }).svg;
        assert!(doomed.contains("x=&lt;1 can never commit") && !doomed.contains('●'), "{doomed}");
        assert_eq!(doomed.matches(&format!(r#"stroke="{BAD}""#)).count(), 2);
    }
}
