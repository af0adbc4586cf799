//! The logs for a beginner: only the concepts of a [`Primer`], in its words.

use std::rc::Rc;

use raftarium_sim::core::{LogIndex, NodeId, Role, Term};
use raftarium_sim::notation::{Cell, Commitment, Mark, Picture, Row, Tile};
use raftarium_sim::{EntryView, ServerView, View};
use yew::prelude::*;

use super::LogTable;
use super::legend::Legend;
use crate::facts::names;
use crate::picture::primer::{Concept, Primer};
use crate::picture::words::Word;

/// Short logs have empty columns, so that the table doesn't move when they grow.
const COLUMNS_MIN: usize = 2;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    pub(crate) primer: Primer,
    /// The entries that the text is about.
    #[prop_or_default]
    pub(crate) chosen: Vec<(NodeId, LogIndex)>,
}

/// The table with its legend, once logs have been introduced.
#[component]
pub(crate) fn PrimerLogs(props: &Props) -> Html {
    let Props { primer, .. } = props;
    if !primer.shows(Concept::Logs) {
        return Html::default();
    }

    let mut marks = Vec::new();
    if primer.shows(Concept::EntryTerms) {
        marks.push(Mark::Term);
    }
    if primer.shows(Concept::Committed) {
        marks.extend([Mark::Committed, Mark::NotCommitted]);
    }

    let words = &primer.words;
    html! {
        <div class="primer-logs">
            <LogTable picture={Rc::new(props.picture())} label={words.text(Word::Logs).to_owned()} words={words.clone()} />
            <Legend {marks} words={words.clone()} />
        </div>
    }
}

impl Props {
    pub(super) fn picture(&self) -> Picture {
        let rows = Vec::from_iter(self.view.servers.iter().map(|server| self.row(server)));
        let length = rows.iter().map(|row| row.cells.len()).fold(COLUMNS_MIN, usize::max);

        Picture::new(&Vec::from_iter((1..=length as u64).map(LogIndex)), rows)
    }

    fn row(&self, server: &ServerView) -> Row {
        let mut row = Row { number: server.id.0 as usize, name: server.id.to_string(), ..Row::default() };
        if server.role.is_none_or(|role| role != Role::Follower && self.primer.shows(Concept::Roles)) {
            row.facts.push(self.primer.words.text(Word::of_role(server.role)).to_owned());
        }
        for entry in &server.log {
            row.cells.push(Cell::new(entry.id.index, Some(self.tile(server.id, entry))));
        }
        row
    }

    fn tile(&self, server: NodeId, entry: &EntryView) -> Tile {
        let primer = &self.primer;
        Tile {
            term: if primer.shows(Concept::EntryTerms) { entry.id.term } else { Term(0) },
            command: names::carried(entry),
            commitment: if primer.shows(Concept::Committed) { entry.committed.into() } else { Commitment::Unstated },
            is_chosen: self.chosen.contains(&(server, entry.id.index)),
            ..Tile::default()
        }
    }
}
