//! Keyboard control of the diagram.

use yew::prelude::*;

use crate::facts::diagram::MessageLine;
use crate::lab::messages::{Change, PAN, Seen, ZOOM};
use crate::state::{PanelAction, Pointed, Selection, State};

/// Handles the keys of the diagram. The page handles all others.
pub(crate) fn press(event: &KeyboardEvent, seen: &Seen, state: &State, change: &Callback<Change>) {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let stretch = seen.chart.stretch;
    let middle = if stretch.follows { 0.8 } else { 0.5 };
    let next = match event.key().as_str() {
        "ArrowLeft" => stretch.panned(-PAN, state.playback.end),
        "ArrowRight" => stretch.panned(PAN, state.playback.end),
        "+" | "=" => stretch.zoomed(ZOOM, middle, seen.chart.servers),
        "-" => stretch.zoomed(1.0 / ZOOM, middle, seen.chart.servers),
        "0" => stretch.following(),
        "ArrowUp" | "ArrowDown" => {
            event.prevent_default();
            if let Some(line) = neighbour(seen, state.panels.pointed, event.key() == "ArrowDown") {
                change.emit(Change::Do(PanelAction::Point(Pointed::Packet(line.id)).into()));
                change.emit(Change::Stretch(stretch.showing(line.sent)));
            }
            return;
        }
        "Enter" => {
            if let Pointed::Packet(id) = state.panels.pointed
                && let Some(line) = seen.scene.line(id)
            {
                event.prevent_default();
                change.emit(Change::Do(PanelAction::Select(Selection::Packet(line.as_view())).into()));
            }
            return;
        }
        _ => return,
    };
    event.prevent_default();
    change.emit(Change::Stretch(next));
}

/// Returns the message that was sent after the highlighted one, or before it. If no message is highlighted, returns the
/// first or the last visible one.
fn neighbour(seen: &Seen, pointed: Pointed, later: bool) -> Option<&MessageLine> {
    let lines = &seen.scene.lines;
    let Pointed::Packet(id) = pointed else {
        let mut inside = lines.iter().filter(|line| line.sent >= seen.chart.stretch.bounds().0);
        return if later { inside.next() } else { inside.next_back() };
    };
    let at = lines.partition_point(|line| line.id < id);
    if later { lines.get(at..)?.iter().find(|line| line.id > id) } else { lines.get(at.checked_sub(1)?) }
}
