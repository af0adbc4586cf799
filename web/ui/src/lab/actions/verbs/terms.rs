//! The search results for the terms of Raft: their definitions, and the tour.
//!
//! The words come from the glossary's files, so the search finds a new term as soon as a lesson defines it.

use crate::common::library::keywords;
use crate::common::library::listing::Row;
use crate::facts::glossary::Glossary;
use crate::lab::actions::verbs::find::{Hit, Kind, after_actions, score};

/// Each of these words lists all definitions.
const GLOSSARY_WORDS: [&str; 4] = ["glossary", "define", "definition", "definitions"];
/// The words around a term in a question such as "What is a quorum?".
const QUESTION_WORDS: [&str; 5] = ["what", "is", "are", "does", "mean"];

/// Returns the tour with its score, if it matches the words.
pub(super) fn tour(glossary: &Glossary, words: &[String]) -> Option<(u32, Hit)> {
    let row = Row::of_tour();
    let score = score(&row.title, &keywords::of_tour(glossary), words)?;
    Some((after_actions(score, words), Hit::of_row(Kind::Lessons, row)))
}

/// Returns the definitions whose terms match the words, with their scores.
pub(super) fn definitions(glossary: &Glossary, words: &[String]) -> Vec<(u32, Hit)> {
    let mut term = words.to_vec();
    term.retain(|word| !GLOSSARY_WORDS.contains(&word.as_str()));
    let asks_for_glossary = term.len() < words.len();
    term.retain(|word| !QUESTION_WORDS.contains(&word.as_str()));
    if term.is_empty() && !asks_for_glossary {
        return Vec::new();
    }

    let mut found = Vec::new();
    for definition in glossary.alphabetical() {
        if let Some(score) = score(&definition.name, &definition.spellings(), &term) {
            found.push((after_actions(score, &term), Hit::of_row(Kind::Glossary, Row::of_term(definition))));
        }
    }
    found
}
