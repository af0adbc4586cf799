//! Draws the values and the logs of a question. A choice is a button: a value, a whole row, or an entry.
//!
//! The style sheet derives the size of the type from the numbers of rows and columns, so the picture always fits.

use std::rc::Rc;

use raftarium_sim::core::LogIndex;
use raftarium_sim::notation::{self, Button, Cell, Commitment, Deleted, Pick, Remark, Storage};
use raftarium_sim::practice::{Look, Picks, Picture, Question, Row, Tile, Value};
use yew::html::onclick;
use yew::prelude::*;

use crate::picture::logs::{LogTable, Spot, as_button, legend, legend_of_picks, legend_on_paper, verdict};

pub(super) struct Drawing<'a> {
    pub(super) question: &'a Question,
    /// The picture of the question, or of one of its scenes.
    pub(super) picture: &'a Picture,
    pub(super) marks: Marks,
    /// `None` on paper.
    pub(super) onpick: Option<Callback<usize>>,
}

#[derive(Clone, Copy)]
pub(super) enum Marks {
    None,
    Picked(Picks),
    /// The picks beside the right answer, and the position of the choice whose reason is displayed.
    Solved {
        picks: Picks,
        explained: Option<usize>,
    },
}

impl Drawing<'_> {
    pub(super) fn html(&self) -> Html {
        let picture = self.picture;
        let start = &self.question.picture;
        let logs = Rc::new(self.logs());

        let style = format!("--columns:{};--rows:{}", logs.columns.len(), picture.rows.len().max(start.rows.len()));
        let has_commands = tiles(&picture.rows).any(|tile| !tile.command.is_empty());
        let is_by_rows = start.rows.iter().any(|row| row.choice.is_some());
        let class = classes!("quiz", "has-picks", has_commands.then_some("commands"), is_by_rows.then_some("by-rows"));
        // A sheet of paper has several questions, whose ids would collide.
        let ids = self.onpick.is_some().then_some(AttrValue::Static("quiz-"));

        let picks = Vec::from_iter((0..self.question.choices.len()).filter_map(|choice| self.button(choice).pick));

        html! {
            <div {class} {style}>
                if !picture.values.is_empty() {
                    <div class="values" role="group" aria-label={picture.caption.clone()}>
                        <p>{ &picture.caption }</p>
                        { for picture.values.iter().map(|value| self.value(value)) }
                    </div>
                }
                <LogTable picture={Rc::clone(&logs)} label="Logs" {ids} onpress={self.onpress()} />
                if self.onpick.is_some() {
                    <div class="legends">{ legend_of_picks(&picks) }{ legend(&logs.legend()) }</div>
                } else {
                    { legend_on_paper(&logs.legend()) }
                }
            </div>
        }
    }

    fn onpress(&self) -> Callback<Spot> {
        let rows = self.picture.rows.clone();
        let onpick = self.onpick.clone().unwrap_or_default();
        Callback::from(move |spot| {
            if let Some(choice) = choice_at(&rows, spot) {
                onpick.emit(choice);
            }
        })
    }

    /// Returns the result of a choice in a few words, once the answer is visible.
    fn brief(&self, choice: Option<usize>) -> Option<&str> {
        match self.marks {
            Marks::Solved { .. } => Some(&self.question.choices[choice?].brief),
            Marks::None | Marks::Picked(_) => None,
        }
    }

    fn button(&self, choice: usize) -> Button {
        let is_right = self.question.choices[choice].is_right;
        let pick = match self.marks {
            Marks::Picked(picks) if picks.has(choice) => Pick::Picked,
            Marks::Solved { picks, .. } if picks.has(choice) && is_right => Pick::Right,
            Marks::Solved { picks, .. } if picks.has(choice) => Pick::Wrong,
            Marks::Solved { .. } if is_right => Pick::Missed,
            _ => Pick::Unpicked,
        };
        let is_current = matches!(self.marks, Marks::Solved { explained, .. } if explained == Some(choice));
        Button { is_tab_stop: self.onpick.is_some(), is_current, pick: Some(pick) }
    }

    /// Draws a value. Its visible words are its accessible name, so that people can press it by voice.
    fn value(&self, Value { name, text, replaces, choice, .. }: &Value) -> Html {
        let content = html! {
            <>
                <small translate="no">{ name }</small>
                <b translate="no">
                    if let Some(old) = replaces {
                        <del>{ old }</del>
                    }
                    { text }
                </b>
                <em>{ self.brief(*choice) }</em>
            </>
        };
        let Some(choice) = *choice else { return html! { <div class="value">{ content }</div> } };

        let button = self.button(choice);
        let mut element = as_button(button, classes!("value"));
        element.add_child(html! { <>{ content }<span class="unseen">{ verdict(button) }</span></> });
        if let Some(onpick) = &self.onpick {
            element.set_listeners(Box::new([Some(Rc::new(onclick::Wrapper::new(onpick.reform(move |_| choice))))]));
        }
        element.into()
    }

    /// Returns the logs. A scene keeps the columns of its question, so that the entries stay in their places.
    fn logs(&self) -> notation::Picture {
        let last = self.all_tiles().map(|tile| tile.index.0).max().unwrap_or(0);
        let indexes = Vec::from_iter((1..=last).map(LogIndex));
        let rows = (0..self.picture.rows.len()).map(|position| self.row(position, &indexes));
        notation::Picture::new(&indexes, rows.collect())
    }

    fn all_tiles(&self) -> impl Iterator<Item = &Tile> {
        tiles(&self.picture.rows).chain(tiles(&self.question.picture.rows))
    }

    fn row(&self, position: usize, indexes: &[LogIndex]) -> notation::Row {
        let row = &self.picture.rows[position];
        let cells = indexes.iter().map(|&index| match tile_at(row, index) {
            Some(tile) => self.cell(tile, &self.picture.rows[..position]),
            None => Cell::new(index, None),
        });
        let words = row.outcome.as_ref().map(|outcome| outcome.text.as_str()).or(self.brief(row.choice));

        notation::Row {
            number: position,
            name: row.name.clone(),
            owner: row.owner,
            facts: row.facts.clone(),
            cells: cells.collect(),
            commit: commit_index(row),
            remark: words.map(|text| Remark { text: text.into(), abridged: None, is_result: row.outcome.is_some() }),
            begins_group: row.begins_group,
            is_aside: row.is_aside,
            button: row.choice.map(|choice| self.button(choice)),
            ..notation::Row::default()
        }
    }

    fn cell(&self, tile: &Tile, rows_above: &[Row]) -> Cell {
        if tile.look == Look::Deleted {
            return Cell { deleted: Some(Deleted::of_term(tile.term)), ..Cell::new(tile.index, None) };
        }

        // One server's knowledge shows that an entry is committed, and a restart doesn't undo that.
        let mut copies = self.all_tiles().filter(|other| other.index == tile.index && other.term == tile.term);
        let entry = notation::Tile {
            term: tile.term,
            command: tile.command.clone(),
            commitment: if copies.any(is_known_committed) { Commitment::Committed } else { Commitment::Unstated },
            storage: if tile.look == Look::InSnapshot { Storage::Snapshot } else { Storage::Disk },
            has_changed: tile.look == Look::New,
            is_chosen: tile.look == Look::Watched,
            is_harmed: tile.look == Look::Broken,
            ..notation::Tile::default()
        };

        // The copies of an entry can share a choice. Tab then stops only at the first copy.
        let mut button = tile.choice.map(|choice| self.button(choice));
        if let Some(button) = &mut button {
            button.is_tab_stop &= tiles(rows_above).all(|other| other.choice != tile.choice);
        }
        Cell { index: tile.index, tile: Some(entry), deleted: tile.replaces.map(Deleted::of_term), button }
    }
}

fn tiles(rows: &[Row]) -> impl Iterator<Item = &Tile> {
    rows.iter().flat_map(|row| &row.tiles)
}

fn tile_at(row: &Row, index: LogIndex) -> Option<&Tile> {
    row.tiles.iter().find(|tile| tile.index == index)
}

fn choice_at(rows: &[Row], spot: Spot) -> Option<usize> {
    let row = rows.get(spot.server)?;
    match spot.index {
        Some(index) => tile_at(row, index)?.choice,
        None => row.choice,
    }
}

const fn is_known_committed(tile: &Tile) -> bool {
    matches!(tile.look, Look::Committed | Look::InSnapshot)
}

/// Returns the commit index of a row. `None` if another look hides whether the server knows of the next entry's commit.
fn commit_index(row: &Row) -> Option<LogIndex> {
    let last = row.tiles.iter().rfind(|tile| is_known_committed(tile))?.index;
    tile_at(row, last.next()).is_none_or(|next| next.look == Look::Plain).then_some(last)
}
