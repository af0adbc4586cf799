//! The marks of a repair. They lie above the cells of a row, which keep showing what the log really has.
//!
//! Screen readers skip them, because the remark of the row tells the same.

use raftarium_sim::core::LogIndex;
use raftarium_sim::notation::{Cell, Comparison, Likeness, Row};
use yew::prelude::*;

use super::cell::tile_in;
use super::row::edge_after;
use crate::picture::primer::Primer;
use crate::picture::words::Word;
use crate::widgets::{keyed, term};

/// Draws the frames of the compared entries, and the deleted entries.
pub(super) fn marks(row: &Row, primer: &Primer) -> Html {
    let deleted = row.repair.as_ref().map_or(&[][..], |repair| &repair.deleted);
    if row.compared.is_empty() && deleted.is_empty() {
        return Html::default();
    }

    let is_conflict = |index| row.compared.iter().any(|it| it.index == index && it.likeness == Likeness::Conflict);
    html! {
        <div class="repair" aria-hidden="true">
            { keyed(deleted.iter().filter_map(|cell| fallen(row, cell, is_conflict(cell.index).then_some("≠"), primer))) }
            { keyed(row.compared.iter().map(|comparison| frame(row, *comparison))) }
        </div>
    }
}

/// Returns the classes of a row that takes part in a repair.
pub(super) fn classes(row: &Row) -> Classes {
    let frames = (!row.compared.is_empty()).then_some("has-frames");
    let Some(repair) = &row.repair else { return classes!(frames) };
    let replaces_write = |cell: &Cell| cell.tile.is_some() && cell.deleted.as_ref().is_some_and(|it| it.is_harmed);
    classes!(
        "repaired",
        frames,
        row.cells.iter().any(replaces_write).then_some("loses-write"),
        (!repair.deleted.is_empty()).then_some("deletes"),
        repair.has_moved_back.then_some("moved-back"),
        repair.has_new_snapshot.then_some("new-snapshot"),
    )
}

fn place(index: LogIndex) -> String {
    format!("left:{}", edge_after(index.0 - 1))
}

/// Draws the frame around a compared entry. The follower's frame has the result, and the line to the leader's entry.
fn frame(row: &Row, Comparison { index, likeness, rows_to_leader, .. }: Comparison) -> Html {
    let (name, sign) = match likeness {
        Likeness::Equal => ("is-equal", "="),
        Likeness::Different => ("is-different", "≠"),
        Likeness::Missing => ("is-missing", "?"),
        Likeness::Conflict => ("is-conflict", "≠"),
    };
    html! {
        <div key={format!("{name} {index}")} class={classes!("compared", name)} style={place(index)}>
            if let Some(rows) = rows_to_leader {
                <i style={format!("--rows:{rows}")} />
            }
            if row.repair.is_some() {
                <b>{ sign }</b>
            }
        </div>
    }
}

/// Draws a deleted entry twice: as the whole entry that falls out of the log, and as the small label that stays.
fn fallen(row: &Row, cell: &Cell, sign: Option<&'static str>, primer: &Primer) -> Option<Html> {
    let tile = cell.tile.as_ref()?;
    let words = if tile.command.is_empty() {
        tile.term.to_string()
    } else {
        tile.voters.as_ref().unwrap_or(&tile.command).clone()
    };
    let label = primer.words.fill(Word::Entry, &[("server", &row.name), ("index", &cell.index)]);
    Some(html! {
        <div key={format!("{} {}", cell.index, tile.term)} class="fallen" style={place(cell.index)}>
            <div class="falling">{ tile_in(tile, &label, primer) }</div>
            <span class={term::class(tile.term)} translate="no">{ sign }<del data-term={(!tile.command.is_empty()).then(|| tile.term.to_string())}>{ words }</del></span>
        </div>
    })
}
