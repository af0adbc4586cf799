//! The logs of the whiteboard, and the clicks and keys that edit them.

use std::rc::Rc;

use raftarium_sim::core::{EntryId, LogIndex, Term};
use raftarium_sim::notation::Picture;
use raftarium_sim::whiteboard::{Cell, INDEX_MAX};
use web_sys::Element;
use yew::prelude::*;

use super::moves;
use super::shown::Shown;
use crate::browser::{focus, reveal};
use crate::picture::logs::{KeyPress, LogTable, Spot};
use crate::state::lab::whiteboard::{BoardAction, Edit};

/// The prefix of the ids in the table. Its rows are numbered by their positions, unlike those of the lab.
const IDS: &str = "board-";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) shown: Shown,
    pub(super) picture: Rc<Picture>,
    pub(super) onspot: Callback<Option<Spot>>,
}

/// The meaning of a key or a click in the table.
struct Gesture {
    edit: Option<Edit>,
    to: Spot,
}

#[component]
pub(super) fn Logs(Props { shown, picture, onspot }: &Props) -> Html {
    let frame = use_node_ref();
    use_reveal(shown, &frame);
    // A new cell exists only after the next drawing.
    let next_focus = use_mut_ref(|| None::<Spot>);
    let moved = next_focus.clone();
    use_effect(move || _ = moved.take().inspect(|spot| focus_on(*spot)));

    let ongesture = {
        let (shown, onspot) = (shown.clone(), onspot.clone());
        Callback::from(move |gesture: Gesture| {
            focus_on(gesture.to);
            next_focus.replace(gesture.edit.map(|_| gesture.to));
            onspot.emit(Some(gesture.to));
            perform(&shown, &gesture);
        })
    };
    let onpress = {
        let shown = shown.clone();
        let ongesture = ongesture.clone();
        Callback::from(move |spot| match shown.pick_at(spot) {
            Some(pick) => shown.dispatch.emit(pick.into()),
            None => ongesture.emit(click(&shown, spot)),
        })
    };
    let onkey = {
        let shown = shown.clone();
        Callback::from(move |KeyPress { spot, event }| {
            let is_plain = !event.ctrl_key() && !event.meta_key() && !event.alt_key();
            if is_plain
                && !shown.hides_answer()
                && let Some(gesture) = key(&shown, spot, &event.key())
            {
                event.prevent_default();
                ongesture.emit(gesture);
            }
        })
    };

    let has_commands = shown.servers().iter().flat_map(|server| &server.state.log).any(|cell| !cell.command.is_empty());
    let class = classes!(
        "log-frame",
        has_commands.then_some("commands"),
        (!shown.editor.board.lines.is_empty()).then_some("has-steps"),
        shown.current_move().map(|_| "has-moves"),
        shown.is_moving().then_some("is-moving"),
    );
    let style = format!("--columns:{};--skipped:{}", picture.columns.len(), shown.first_index() - 1);
    html! {
        <div {class} {style} ref={frame} role="group" aria-label="Log entries">
            <LogTable picture={Rc::clone(picture)} label="Logs by index" ids={IDS} {onpress} {onkey} />
            { moves::flights(shown, picture) }
        </div>
    }
}

/// Moves the focus to a name or a cell.
pub(super) fn focus_on(spot: Spot) {
    focus(&spot.id(IDS));
}

/// Scrolls to the marks of a move or a step, or else to the selected entry. A cell with the focus stays visible.
#[hook]
fn use_reveal(shown: &Shown, frame: &NodeRef) {
    let frame = frame.clone();
    use_effect_with((shown.answer().map(|answer| answer.step), shown.move_position(), shown.entries()), move |_| {
        let Some(frame) = frame.cast::<Element>() else { return };
        let kinds =
            [":focus", ".repaired .compared", ".compared", ".just-repaired", ".cell.has-changed", ".pin", ".selected"];
        let mut cells = kinds.into_iter().filter_map(|kind| frame.query_selector(kind).ok()?);
        cells.next().inspect(|cell| reveal(&frame, cell));
    });
}

pub(super) fn cell_at(shown: &Shown, spot: Spot) -> Option<&Cell> {
    shown.servers().get(spot.server)?.state.log.get((spot.index?.0 as usize).checked_sub(1)?)
}

/// Changes the log, or selects the server or the entry.
fn perform(shown: &Shown, Gesture { edit, to }: &Gesture) {
    let action = match (edit, cell_at(shown, *to)) {
        (Some(edit), _) => BoardAction::Edit(to.server, *edit),
        (None, Some(cell)) => BoardAction::Choose(shown.with_entry(EntryId::new(cell.index, cell.term))),
        (None, None) if to.index.is_none() => BoardAction::Choose(shown.with_candidate(to.server)),
        (None, None) => return,
    };
    shown.dispatch.emit(action.into());
}

fn click(shown: &Shown, to: Spot) -> Gesture {
    let is_plus = to.index.is_some() && cell_at(shown, to).is_none();
    Gesture { edit: is_plus.then_some(Edit::Append), to }
}

/// Arrows move, a digit sets the term, and Delete removes the entry.
fn key(shown: &Shown, at: Spot, key: &str) -> Option<Gesture> {
    let first = shown.first_index();
    let spot = |server: usize, index: u64| {
        let last = shown.servers()[server].state.log.len() as u64 + u64::from(shown.is_start());
        let index = index.min(last).min(INDEX_MAX);
        Spot { server, index: (index >= first).then_some(LogIndex(index)) }
    };
    let index = at.index.map_or(first - 1, |index| index.0);
    let order = shown.order();
    let row = order.iter().position(|server| *server == at.server)?;
    let edited = at.index.filter(|_| shown.is_start());

    let (edit, to) = match key {
        "ArrowLeft" => (None, spot(at.server, index.saturating_sub(1))),
        "ArrowRight" => (None, spot(at.server, index + 1)),
        "ArrowUp" => (None, spot(order[row.saturating_sub(1)], index)),
        "ArrowDown" => (None, spot(*order.get(row + 1).unwrap_or(&at.server), index)),
        "Home" => (None, spot(at.server, 0)),
        "End" => (None, spot(at.server, u64::MAX)),
        "Backspace" if cell_at(shown, at).is_none() && index > first => {
            (Some(Edit::RemoveEntry(LogIndex(edited?.0 - 1))), spot(at.server, index - 1))
        }
        "Delete" | "Backspace" => (Some(Edit::RemoveEntry(edited?)), at),
        _ => {
            let term = Term(key.parse().ok().filter(|term| *term > 0)?);
            (Some(Edit::EntryTerm(edited?, term)), Spot { index: Some(LogIndex(index + 1)), ..at })
        }
    };
    Some(Gesture { edit, to })
}
