//! The logs for a saved picture. They are drawn from the view, so they are whole however the page has scrolled.

use std::ops::RangeInclusive;

use raftarium_sim::View;
use raftarium_sim::notation::{Layout, Picture, draw_legend};

use super::marks::Marks;
use super::scene::{Detail, LogSource};
use super::window::Window;
use crate::browser::picture::Drawing;
use crate::state::{Selection, State};
use raftarium_sim::notation::cluster::last_index;

/// Longer logs continue in another block below. All sizes are in pixels.
const WIDTH_MAX: usize = 1_100;
/// The width of the longest remark.
const WIDTH_MIN: usize = 480;
const BLOCK_GAP: usize = 8;
/// The most characters of a command. One long value would otherwise widen all columns.
const COMMAND_MAX: usize = 24;
/// The most keys in the data of a server.
const PAIRS_MAX: usize = 4;

/// Draws all entries of all servers at the displayed moment. Texts take the colour of the surrounding picture.
pub(crate) fn draw(state: &State) -> Drawing {
    draw_with(&state.run.view, &Marks::of(state))
}

fn draw_with(view: &View, marks: &Marks) -> Drawing {
    // The last index of a snapshot has a column, too.
    let first = view.servers.iter().map(|server| server.base.index.0.max(1)).min().unwrap_or(1);
    let last = last_index(view).max(first);

    let whole = [picture(view, marks, first..=last)];
    let layout = Layout::of(&whole);
    let columns = ((WIDTH_MAX - layout.names) / layout.column).min(whole[0].columns.len()).max(1);
    let mut width = layout.width(columns).max(WIDTH_MIN);

    let mut svg = r#"<g font-size="12">"#.to_owned();
    let mut top = 0;
    for start in (first..=last).step_by(columns) {
        let end = last.min(start + columns as u64 - 1);
        let block = picture(view, marks, start..=end);
        if end == last {
            let left = layout.width(block.columns.len()) + 2 * BLOCK_GAP;
            width = width.max(layout.draw_data(&mut svg, &block, left, top));
        }
        top = layout.draw(&mut svg, &block, top) + BLOCK_GAP;
    }
    let height = draw_legend(&mut svg, &whole, top, width);
    svg.push_str("</g>");

    Drawing { width: width as f64, height: height as f64, svg }
}

fn picture(view: &View, marks: &Marks, columns: RangeInclusive<u64>) -> Picture {
    let scene = LogSource { view, marks, detail: &Detail::Lab, ledger: None, selection: Selection::Nothing };
    let mut picture = scene.picture(&Window { columns, rows: 0..view.servers.len() });

    for (row, server) in picture.rows.iter_mut().zip(&view.servers) {
        // A file has no pins, but its remarks tell of a repair.
        row.pins.clear();
        if let Some(data) = &mut row.data {
            data.shorten(PAIRS_MAX);
        }
        row.facts.push(format!("term {}", server.term));
        for tile in row.tiles_mut().filter(|tile| tile.command.chars().count() > COMMAND_MAX) {
            tile.command = tile.command.chars().take(COMMAND_MAX - 1).chain(['…']).collect();
        }
    }
    picture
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
        assert!(width <= WIDTH_MAX as f64);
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

        let mut marks = Marks::default();
        marks.fates.doomed.push(view.servers[0].log[1].id);
        let doomed = draw_with(&view, &marks).svg;
        assert!(doomed.contains("x=&lt;1 can never commit"), "{doomed}");
        assert!(doomed.contains(">doomed<") && !open.contains(">doomed<"));
        let strokes = doomed.matches("<path").count() - open.matches("<path").count();
        assert_eq!(strokes, 3, "two copies and the sample in the legend");
    }
}
