//! What the library shows: all questions, lessons or attacks of a tab, or the results of a search.

use raftarium_sim::questions::Entry;

use super::shelf::{Card, Cards};
use crate::questions::Questions;
use crate::state::{Shelf, Wanted};
use crate::widgets::glossary::Definition;

pub(super) struct Listing {
    pub(super) sections: Vec<Section>,
    /// A sentence about the results, or about their absence. It can be empty.
    pub(super) remark: String,
}

pub(super) struct Section {
    pub(super) title: String,
    pub(super) rows: Vec<Row>,
}

/// What a row opens.
#[derive(Clone)]
pub(crate) enum Target {
    File(Wanted),
    /// The address of another page of the site.
    Page(String),
}

/// A question, a lesson, an attack, a term or a chapter.
#[derive(Clone)]
pub(crate) struct Row {
    pub(crate) target: Target,
    pub(crate) title: String,
    pub(crate) source: String,
    pub(crate) text: String,
}

impl Listing {
    pub(super) fn empty(remark: &str) -> Self {
        Self { sections: Vec::new(), remark: remark.to_owned() }
    }

    /// Lists all questions by subject.
    pub(super) fn of_questions(questions: &Questions) -> Self {
        let sections = questions.groups().iter().map(|group| Section {
            title: group.title.clone(),
            rows: group.entries.iter().map(Row::of_entry).collect(),
        });
        Self { sections: sections.collect(), remark: String::new() }
    }

    /// Lists all lessons or all attacks.
    pub(super) fn of_cards(shelf: Shelf, cards: &Cards) -> Self {
        if cards.cards.is_empty() {
            return Self::empty("Loading the list…");
        }

        let sections = cards.cards.chunk_by(|one, other| one.group == other.group).map(|group| Section {
            title: cards.groups[group[0].group].clone(),
            rows: group.iter().map(|card| Row::of_card(shelf, card)).collect(),
        });
        Self { sections: sections.collect(), remark: String::new() }
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = &Row> {
        self.sections.iter().flat_map(|section| &section.rows)
    }
}

impl Row {
    /// Returns the file that the row opens, unless it leads to another page.
    pub(super) const fn file(&self) -> Option<&Wanted> {
        if let Target::File(wanted) = &self.target { Some(wanted) } else { None }
    }

    pub(super) fn of_page(address: String, title: &str, text: &str) -> Self {
        Self { target: Target::Page(address), title: title.to_owned(), source: String::new(), text: text.to_owned() }
    }

    pub(super) fn of_entry(entry: &Entry) -> Self {
        Self {
            target: Target::File(Wanted::new(Shelf::Questions, &entry.id)),
            title: entry.question.clone(),
            source: entry.section.clone(),
            text: entry.summary().to_owned(),
        }
    }

    pub(crate) fn of_card(shelf: Shelf, card: &Card) -> Self {
        Self {
            target: Target::File(Wanted::new(shelf, &card.name)),
            title: card.title.clone(),
            source: card.source.clone(),
            text: card.look.clone(),
        }
    }

    pub(crate) fn of_tour() -> Self {
        Self {
            target: Target::File(Wanted::tour()),
            title: "Raft in ten minutes".to_owned(),
            source: String::new(),
            text: "The tour for beginners: leader election, log replication, crashes and partitions.".to_owned(),
        }
    }

    /// Returns a row that shows a definition. It opens the lesson that introduces the term, or the tour.
    pub(crate) fn of_term(term: &Definition) -> Self {
        let (wanted, place) = match term.lesson {
            Some(number) => (Wanted::new(Shelf::Lessons, number.to_string()), format!("lesson {number}")),
            None => (Wanted::tour(), "the tour".to_owned()),
        };
        let text = format!("{} See {place}.", term.definition);
        Self { target: Target::File(wanted), title: term.name.clone(), source: String::new(), text }
    }
}
