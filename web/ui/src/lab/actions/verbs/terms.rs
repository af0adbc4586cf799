//! The search results for the terms of Raft: their definitions, and the tour.
//!
//! The words come from the glossary's files, so the search finds a new term as soon as a lesson defines it.

use crate::facts::glossary::{Definition, Glossary};
use crate::lab::actions::verbs::find::{Gives, Hit, Kind, after_actions, score};
use crate::state::{OpenAction, Shelf, Wanted};

const TOUR: &str = "Raft in ten minutes";
/// The words for the tour, besides the terms that it introduces.
const TOUR_WORDS: &str = "tour tutorial introduction beginner basics overview what is";
/// Each of these words lists all definitions.
const GLOSSARY_WORDS: [&str; 4] = ["glossary", "define", "definition", "definitions"];
/// The words around a term in a question such as "What is a quorum?".
const QUESTION_WORDS: [&str; 5] = ["what", "is", "are", "does", "mean"];

/// Returns the tour with its score, if it matches the words.
pub(super) fn tour(glossary: &Glossary, words: &[String]) -> Option<(u32, Hit)> {
    let also = format!("{TOUR_WORDS} {}", glossary.introduced_by(None));
    let score = score(TOUR, &also, words)?;

    let hit = Hit {
        kind: Kind::Lessons,
        name: TOUR.to_owned(),
        says: "The tour for beginners: leader election, log replication, crashes and partitions.".to_owned(),
        key: None,
        refused: false,
        gives: Gives::Action(OpenAction::Want(Wanted::tour()).into()),
    };
    Some((after_actions(score), hit))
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
            found.push((after_actions(score), hit(definition)));
        }
    }
    found
}

/// Returns a result that shows a definition. Choosing it opens the lesson that introduces the term, or the tour.
fn hit(definition: &Definition) -> Hit {
    let (wanted, place) = match definition.lesson {
        Some(number) => (Wanted::new(Shelf::Lessons, number.to_string()), format!("lesson {number}")),
        None => (Wanted::tour(), "the tour".to_owned()),
    };
    Hit {
        kind: Kind::Glossary,
        name: definition.name.clone(),
        says: format!("{} See {place}.", definition.definition),
        key: None,
        refused: false,
        gives: Gives::Action(OpenAction::Want(wanted).into()),
    }
}
