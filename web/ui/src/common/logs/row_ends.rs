//! Fits what follows the cells of a row into the room that they leave: pins, a remark and the data.

use raftarium_sim::ServerView;
use raftarium_sim::notation::cluster::end_of;
use raftarium_sim::notation::{Mark, Picture, Pin, Remark, Row};

use super::metrics::Metrics;
use super::scene::Detail;

/// The width in pixels of a pin that stands after the cells, such as "next 12". `log-pins.css` draws it.
const PIN_AFTER_CELLS: f64 = 46.0;
/// The width of a pin such as "S4’s nextIndex 12", as a multiple of the size of the type.
const PIN_WITH_OWNER: f64 = 7.0;

/// Adapts the end of each row to a frame of this `width`, from which `hidden` columns have scrolled away.
pub(super) fn fit(
    picture: &mut Picture,
    servers: &[ServerView],
    detail: &Detail,
    metrics: Metrics,
    hidden: u64,
    width: f64,
) {
    let room_from = |index: u64| width - metrics.data.width - metrics.left(index.saturating_sub(hidden));

    for (row, server) in picture.rows.iter_mut().zip(servers) {
        match &mut row.data {
            Some(data) if metrics.data.pairs > 0 => data.shorten(metrics.data.pairs),
            _ => row.data = None,
        }
        if matches!(detail, Detail::Lab | Detail::Lesson(_)) {
            explain_empty_data(row, server);
        }

        let end = end_of(server);
        if (1..=hidden).contains(&end.0) {
            row.hidden_end = Some(end);
            row.remark = None;
        }

        // A high row has a lane below its cells for the pins of a lesson or a repair. All others follow the cells.
        let mut pins_after_cells = 0.0;
        for pin in &row.pins {
            let mut has_lane = detail.names_pins();
            if let (Pin::Next(next), Some(repair)) = (pin, &mut row.repair) {
                repair.pin_owner.take_if(|_| room_from(next.0) < PIN_WITH_OWNER * metrics.text);
                has_lane = true;
                // After a deletion, the remark matters more, and a pin without a lane is left out.
                if !repair.deleted.is_empty() {
                    continue;
                }
            }
            if !(has_lane && metrics.has_named_pins()) {
                pins_after_cells += PIN_AFTER_CELLS;
            }
        }

        if let (Some(remark), Some(last)) = (&mut row.remark, row.cells.last()) {
            abridge(remark, metrics.letters_in(room_from(last.index.0 + 1) - pins_after_cells));
        }
    }
}

/// Says why a log with commands leads to no data, unless the row has more to say, or its commands will never commit.
fn explain_empty_data(row: &mut Row, server: &ServerView) {
    if row.remark.is_none()
        && !row.cells.iter().filter_map(|cell| cell.tile.as_ref()).any(|tile| tile.has(Mark::Doomed))
    {
        row.remark = row.data.as_ref().and_then(|data| data.remark(server));
    }
}

/// Chooses the longest form of a remark with at most this many letters. That may be no text at all.
fn abridge(remark: &mut Remark, letters: usize) {
    if remark.text.chars().count() <= letters {
        remark.abridged = None;
    } else if remark.abridged.as_ref().is_none_or(|short| short.chars().count() > letters) {
        remark.abridged = Some(String::new());
    }
}
