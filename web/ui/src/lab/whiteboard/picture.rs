//! Describes the displayed step as a picture of logs, with the fates of the entries and the changes of the step.

use raftarium_sim::core::{EntryId, LogIndex};
use raftarium_sim::notation::{Button, Deleted, Mark, Picture, Remark, Row};
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{HarmKind, INDEX_MAX, Property, Role, State};

use super::logs::cell_at;
use super::moves;
use super::shown::Shown;
use crate::picture::logs::Spot;
use crate::widgets::list;

/// Returns the picture. `used` is the name or the cell that was used last.
pub(super) fn picture(shown: &Shown, used: Option<Spot>) -> Picture {
    let servers = shown.servers();
    let earlier = (0..servers.len()).filter_map(|position| shown.before(position));
    let states = servers.iter().map(|server| &server.state).chain(earlier);
    let longest = states.map(|state| state.log.len() as u64).max().unwrap_or(0);
    // At the start, one more column has the buttons that add an entry.
    let last = (longest + u64::from(shown.is_start())).max(shown.first_index());
    let indexes = Vec::from_iter((shown.first_index()..=last).map(LogIndex));

    let states = shown.states();
    let mut rows: Vec<Row> = Vec::new();
    for position in shown.order() {
        let server = &servers[position];
        let mut row = states[position].to_row(position, &server.name, &indexes);
        row.begins_group = rows.last().is_some_and(|above| servers[above.number].state.group != server.state.group);
        add_situation(&mut row, shown);
        if !shown.is_moving() {
            add_results(&mut row, shown);
        }
        add_buttons(&mut row, shown, used);
        rows.push(row);
    }

    let mut picture = Picture::new(&indexes, rows);
    moves::mark(&mut picture, shown);
    picture
}

/// Adds what holds at the end of the step.
fn add_results(row: &mut Row, shown: &Shown) {
    add_answers(row, shown);
    if let Some(before) = shown.before(row.number) {
        add_changes(row, before, &shown.servers()[row.number].state);
    }
    add_harm(row, shown);
}

/// Tells after the log what sets this server apart.
fn add_situation(row: &mut Row, shown: &Shown) {
    let servers = shown.servers();
    let state = &servers[row.number].state;
    let mut facts = Vec::new();

    // The last fact is the term, and an assumed term matters only to steps and histories.
    // A crashed leader keeps its title until the first step.
    if let Some(written) = shown.editor.board.servers.get(row.number).filter(|_| shown.is_start()) {
        let needs_terms = !shown.editor.board.lines.is_empty() || shown.topic() == Some(Topic::Origin);
        if written.term.is_none() && !needs_terms && !written.is_marked_leader() {
            row.facts.pop();
        }
        if written.has_led {
            facts.push("was the leader".to_owned());
        }
    }
    if state.is_outside {
        row.is_aside = true;
        facts.push("not a member".to_owned());
    }
    if state.group.is_some() {
        let side = servers.iter().filter(|other| other.state.group == state.group && other.name != row.name);
        let names = Vec::from_iter(side.map(|other| other.name.clone()));
        facts.push(if names.is_empty() { "cut off".into() } else { format!("reaches {}", list(&names)) });
    }
    if let Some(last) = row.cells.iter().rfind(|cell| cell.tile.as_ref().is_some_and(|it| it.has(Mark::InSnapshot))) {
        facts.push(format!("snapshot up to {}", last.index));
    }
    if state.is_stalled {
        facts.push("not saving".into());
    }
    if shown.is_start() && shown.editor.board.servers.get(row.number).is_some_and(|server| server.is_unknown) {
        facts.push("log not stated".into());
    }

    if !facts.is_empty() {
        row.remark = Some(Remark { text: facts.join(", "), abridged: None, is_result: false });
    }
}

/// At the last step of a harmful run, marks the entries and the servers that show the harm.
fn add_harm(row: &mut Row, shown: &Shown) {
    let Some(harm) = shown.harm() else { return };

    let cell = row.cells.iter_mut().find(|cell| Some(cell.index) == harm.index);
    if let Some(tile) = cell.and_then(|cell| cell.tile.as_mut()) {
        tile.is_harmed = harm.term.is_none_or(|term| term == tile.term);
    }
    if !harm.servers.contains(&row.number) {
        return;
    }

    let state = &shown.servers()[row.number].state;
    let text = match (harm.kind, harm.index) {
        (Some(HarmKind::TwoLeaders), _) if state.role == Role::Leader => format!("leads term {}", state.term),
        (Some(HarmKind::TwoLeaders), _) => "was elected, too".into(),
        (Some(HarmKind::LostEntry), Some(index)) => format!("lacks committed entry {index}"),
        _ => return,
    };
    row.remark = Some(Remark { text, abridged: None, is_result: true });
}

/// Adds the marks that explain the displayed answer.
fn add_answers(row: &mut Row, shown: &Shown) {
    let broken = match shown.answer() {
        Some(answer) if shown.is_start() && shown.has_answers() => &answer.origin.entries[..],
        _ => &[],
    };
    let (chosen, has_all_fates) = (shown.entries(), shown.property().is_some_and(|it| it != Property::Committed));

    // An entry can be lost because a server without it can win.
    if let [id] = chosen[..]
        && shown.fate_of(id).is_some_and(|entry| entry.fate == Fate::Open && !entry.holders.contains(&row.name))
        && shown.servers()[row.number].now.can_win == Some(true)
        && shown.is_start()
    {
        row.remark.get_or_insert(Remark { text: "can win without it".into(), abridged: None, is_result: false });
    }

    for cell in &mut row.cells {
        let Some(tile) = &mut cell.tile else { continue };
        let id = EntryId::new(cell.index, tile.term);
        tile.is_chosen = chosen.contains(&id);
        tile.fate = shown.fate_of(id).filter(|_| has_all_fates || tile.is_chosen).map(|answer| answer.fate);
        tile.is_harmed = broken.iter().any(|place| place.server == row.number && place.index == id.index);
    }
}

fn add_changes(row: &mut Row, before: &State, now: &State) {
    row.has_changed = before.role != now.role || before.term != now.term;

    for cell in &mut row.cells {
        let old = before.log.get(cell.index.0 as usize - 1);
        if let Some(tile) = &mut cell.tile {
            let is_committed = tile.has(Mark::Committed);
            tile.has_changed = old.is_none_or(|old| old.term != tile.term || old.is_committed != is_committed);
        }
        if let Some(old) = old
            && cell.tile.as_ref().is_none_or(|tile| tile.term != old.term)
        {
            cell.deleted = Some(Deleted::of_term(old.term));
        }
    }
}

fn add_buttons(row: &mut Row, shown: &Shown, used: Option<Spot>) {
    // Tab reaches only one button. Arrow keys reach the others.
    let tab_stop = used.filter(|spot| exists(shown, *spot)).unwrap_or_default();
    let name = Spot { server: row.number, index: None };
    row.button = Some(Button { is_tab_stop: name == tab_stop, ..Button::default() });

    let is_editable = shown.is_start();
    let next_index = shown.servers()[row.number].state.log.len() as u64 + 1;
    for cell in &mut row.cells {
        let spot = Spot { index: Some(cell.index), ..name };
        let can_append = is_editable && cell.index.0 == next_index && next_index <= INDEX_MAX;
        if cell.tile.is_some() || can_append {
            let is_current = is_editable && used == Some(spot);
            cell.button = Some(Button { is_tab_stop: spot == tab_stop, is_current, pick: None });
        }
    }
}

fn exists(shown: &Shown, spot: Spot) -> bool {
    match spot.index {
        None => spot.server < shown.servers().len(),
        Some(_) => cell_at(shown, spot).is_some(),
    }
}
