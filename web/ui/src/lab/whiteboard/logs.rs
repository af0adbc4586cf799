//! The table of the logs. A cell's edge shows whether its entry is committed, as in the lab. Its fill and its sign
//! show the fate.

use raftarium_sim::core::{EntryId, LogIndex, Term};
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::{Cell, INDEX_MAX, Role, ServerAnswer, State};
use web_sys::Element;
use yew::prelude::*;

use super::shown::Shown;
use super::tools::Spot;
use crate::browser::{focus, reveal};
use crate::state::lab::whiteboard::{BoardAction, Edit};
use crate::widgets::term;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) shown: Shown,
    /// The name or the cell that was used last.
    pub(super) spot: Option<Spot>,
    pub(super) onspot: Callback<Option<Spot>>,
}

/// The data that all cells share.
struct Table<'a> {
    shown: &'a Shown,
    indexes: Vec<LogIndex>,
    selected: Option<EntryId>,
    is_start: bool,
    spot: Option<Spot>,
    /// The only button that Tab reaches. Arrow keys reach the others.
    tab_stop: Spot,
}

/// The meaning of a key or a click in the table.
struct Gesture {
    edit: Option<Edit>,
    to: Spot,
}

#[component]
pub(super) fn Logs(Props { shown, spot, onspot }: &Props) -> Html {
    let frame = use_node_ref();
    use_reveal(shown, &frame);
    // A new cell exists only after the next drawing.
    let next_focus = use_mut_ref(|| None::<Spot>);
    let moved = next_focus.clone();
    use_effect(move || _ = moved.take().inspect(|spot| focus(&spot.id())));

    let ongesture = {
        let (shown, onspot) = (shown.clone(), onspot.clone());
        Callback::from(move |gesture: Gesture| {
            focus(&gesture.to.id());
            next_focus.replace(gesture.edit.map(|_| gesture.to));
            onspot.emit(Some(gesture.to));
            perform(&shown, &gesture);
        })
    };
    let onclick = {
        let (shown, ongesture) = (shown.clone(), ongesture.clone());
        move |event: MouseEvent| _ = target(&event).inspect(|spot| ongesture.emit(click(&shown, *spot)))
    };
    let onkeydown = {
        let shown = shown.clone();
        move |event: KeyboardEvent| {
            let is_plain = !event.ctrl_key() && !event.meta_key() && !event.alt_key();
            if let Some(gesture) = target(&event).filter(|_| is_plain).and_then(|at| key(&shown, at, &event.key())) {
                event.prevent_default();
                ongesture.emit(gesture);
            }
        }
    };

    let table = Table::of(shown, *spot);
    let has_commands = shown.servers().iter().flat_map(|server| &server.state.log).any(|cell| !cell.command.is_empty());
    html! {
        <div class="log-frame" ref={frame} role="group" aria-label="Log entries">
            <table
                class={classes!(has_commands.then_some("commands"))}
                style={format!("--columns:{}", table.indexes.len())}
                aria-label="Logs by index"
                {onclick}
                {onkeydown}
            >
                <thead>
                    <tr>
                        <th scope="col">{ "index" }</th>
                        { for table.indexes.iter().map(|index| html! { <th scope="col">{ index.0 }</th> }) }
                        <td class="rest" aria-hidden="true" />
                    </tr>
                </thead>
                <tbody>
                    { for shown.servers().iter().enumerate().map(|(position, server)| table.row(position, server)) }
                </tbody>
            </table>
        </div>
    }
}

/// Scrolls to the changes of a step, or else to the selected entry. A cell with the focus stays visible.
#[hook]
fn use_reveal(shown: &Shown, frame: &NodeRef) {
    let frame = frame.clone();
    use_effect_with((shown.answer().map(|answer| answer.step), shown.entry()), move |_| {
        let Some(frame) = frame.cast::<Element>() else { return };
        let kinds = [":focus", ".box.new", ".selected"];
        let mut cells = kinds.into_iter().filter_map(|kind| frame.query_selector(kind).ok()?);
        cells.next().inspect(|cell| reveal(&frame, cell));
    });
}

fn target(event: &Event) -> Option<Spot> {
    Spot::of_id(&event.target_dyn_into::<Element>()?.closest("button").ok()??.id())
}

fn cell_at(shown: &Shown, spot: Spot) -> Option<&Cell> {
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
        let server = server.min(shown.servers().len() - 1);
        let last = shown.servers()[server].state.log.len() as u64 + u64::from(shown.is_start());
        let index = index.min(last).min(INDEX_MAX);
        Spot { server, index: (index >= first).then_some(LogIndex(index)) }
    };
    let index = at.index.map_or(first - 1, |index| index.0);
    let edited = at.index.filter(|_| shown.is_start());

    let (edit, to) = match key {
        "ArrowLeft" => (None, spot(at.server, index.saturating_sub(1))),
        "ArrowRight" => (None, spot(at.server, index + 1)),
        "ArrowUp" => (None, spot(at.server.saturating_sub(1), index)),
        "ArrowDown" => (None, spot(at.server + 1, index)),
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

impl<'a> Table<'a> {
    fn of(shown: &'a Shown, spot: Option<Spot>) -> Self {
        let length = |(position, server): (usize, &ServerAnswer)| {
            server.state.log.len().max(shown.before(position).map_or(0, |before| before.log.len()))
        };
        let longest = shown.servers().iter().enumerate().map(length).max().unwrap_or(0) as u64;
        let indexes = (shown.first_index()..=longest + 1).map(LogIndex).collect();

        let is_there = |spot: &Spot| spot.server < shown.servers().len() && spot.index.is_none();
        let tab_stop = spot.filter(|spot| is_there(spot) || cell_at(shown, *spot).is_some()).unwrap_or_default();
        Self { shown, indexes, selected: shown.entry(), is_start: shown.is_start(), spot, tab_stop }
    }

    fn tabindex(&self, spot: Spot) -> &'static str {
        if spot == self.tab_stop { "0" } else { "-1" }
    }

    fn row(&self, position: usize, server: &ServerAnswer) -> Html {
        let (state, before) = (&server.state, self.shown.before(position));
        let spot = Spot { server: position, index: None };
        let has_changed = before.is_some_and(|before| (before.role, before.term) != (state.role, state.term));

        let role = match state.role {
            Role::Follower => None,
            Role::Candidate => Some("candidate"),
            Role::Leader => Some("leader"),
            Role::Down => Some("down"),
        };
        html! {
            <tr class={classes!(role.map(|role| format!("is-{role}")))}>
                <th scope="row">
                    <button
                        type="button"
                        id={spot.id()}
                        class={classes!("who", has_changed.then_some("new"))}
                        tabindex={self.tabindex(spot)}
                    >
                        <bdi>{ &server.name }</bdi>
                        <small>
                            <b>{ role.map(|role| format!("{role} ")) }</b>
                            { format!("term {}", state.term) }
                        </small>
                    </button>
                </th>
                { for self.indexes.iter().map(|index| self.place(position, server, before, *index)) }
                <td class="rest" aria-hidden="true" />
            </tr>
        }
    }

    fn place(&self, position: usize, server: &ServerAnswer, before: Option<&State>, index: LogIndex) -> Html {
        let spot = Spot { server: position, index: Some(index) };
        let (log, place) = (&server.state.log, index.0 as usize - 1);
        let (cell, old) = (log.get(place), before.and_then(|before| before.log.get(place)));

        let deleted = old.filter(|old| cell.is_none_or(|cell| cell.term != old.term));
        let is_new = before.is_some()
            && cell.is_some_and(|cell| {
                old.is_none_or(|old| (old.term, old.is_committed) != (cell.term, cell.is_committed))
            });
        let knows_commit = index == server.state.commit;
        html! {
            <td class={classes!(knows_commit.then_some("commit"))}>
                if let Some(cell) = cell {
                    { self.entry(spot, &server.name, cell, classes!(is_new.then_some("new"))) }
                } else if self.is_start && place == log.len() && index.0 <= INDEX_MAX {
                    <button
                        type="button"
                        id={spot.id()}
                        class="plus"
                        tabindex="-1"
                        aria-label={format!("Add an entry to {}", server.name)}
                        title="Add an entry"
                    >
                        { "+" }
                    </button>
                }
                if let Some(deleted) = deleted {
                    <del class={classes!(cell.is_some().then_some("replaced"))} title="Deleted in this step">
                        { deleted.term.0 }
                    </del>
                }
            </td>
        }
    }

    fn entry(&self, spot: Spot, name: &str, cell: &Cell, class: Classes) -> Html {
        let id = EntryId::new(cell.index, cell.term);
        let answer = self.shown.fate_of(id);
        let fate = answer.map(|answer| answer.fate);
        let broken = self.shown.answer().filter(|_| self.is_start).map_or(&[][..], |answer| &answer.origin.entries);
        let is_broken = broken.iter().any(|place| (place.server, place.index) == (spot.server, cell.index));
        let is_selected = self.selected == Some(id) && (broken.is_empty() || self.shown.chosen().entry.is_some());

        let states =
            [("committed", cell.is_committed), ("in-snapshot", cell.is_in_snapshot), ("breaks-a-rule", is_broken)];
        let states = Vec::from_iter(states.into_iter().filter_map(|(state, is_so)| is_so.then_some(state)));
        let words = [cell.command.as_str()].into_iter().chain(fate.map(fate_word)).filter(|word| !word.is_empty());
        let words = words.map(str::to_owned).chain(states.iter().map(|state| state.replace('-', " ")));
        let label =
            words.fold(format!("{name} index {}, term {}", cell.index, cell.term), |all, word| all + ", " + &word);

        let class = classes!(
            "box",
            term::class(cell.term),
            fate.map(fate_class),
            states,
            is_selected.then_some("selected"),
            (self.is_start && self.spot == Some(spot)).then_some("edited"),
            class,
        );
        html! {
            <button
                type="button"
                id={spot.id()}
                {class}
                tabindex={self.tabindex(spot)}
                aria-label={label.clone()}
                title={label}
            >
                <b>{ cell.term.0 }</b>
                if !cell.command.is_empty() {
                    { " " }
                    <small dir="auto">{ &cell.command }</small>
                }
            </button>
        }
    }
}

pub(super) const fn fate_class(fate: Fate) -> &'static str {
    match fate {
        Fate::Safe => "is-safe",
        Fate::Open => "is-open",
        Fate::Doomed => "is-doomed",
        Fate::Unknown => "is-unknown",
    }
}

pub(super) const fn fate_word(fate: Fate) -> &'static str {
    match fate {
        Fate::Safe => "safe",
        Fate::Open => "open",
        Fate::Doomed => "doomed",
        Fate::Unknown => "can’t tell",
    }
}
