//! The lists of the folders with numbered files. They resolve short addresses, and give each file its neighbours.

use std::fmt;

use raftarium_sim::Order;
use raftarium_sim::Rule;
use raftarium_sim::gallery::{Gallery, markup};
use raftarium_sim::scenario::{Group, IndexScenario};
use serde::Deserialize;

use crate::progress::EXAM;
use crate::state::Shelf;

/// A list of scenarios or mistakes, sorted by group.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct Cards {
    pub(crate) groups: Vec<String>,
    pub(crate) cards: Vec<Card>,
}

/// A scenario or a mistake in its list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Card {
    /// The file name without `.json`.
    pub(crate) name: String,
    /// The index of the group.
    pub(crate) group: usize,
    pub(crate) title: String,
    short_title: String,
    /// The chapter or section that describes the subject.
    pub(crate) source: String,
    /// A hint at the interesting part.
    pub(crate) look: String,
    /// For an exercise: the number of the lesson that teaches its subject.
    pub(crate) lesson: u32,
    /// For a lesson of the course: its own number.
    pub(super) number_in_course: Option<u32>,
}

impl Card {
    /// Returns the title without its number.
    pub(crate) fn short_title(&self) -> &str {
        &self.short_title
    }
}

/// The list of a folder with scenarios.
#[derive(Deserialize)]
struct Scenarios {
    scenarios: Vec<IndexScenario>,
}

/// A list that cannot be parsed. The lists are part of the page, so the only remedy is to reload it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Unreadable;

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "This list could not be loaded. Reload the page.")
    }
}

impl Cards {
    /// Parses the list of a shelf.
    ///
    /// # Errors
    ///
    /// Returns [`Unreadable`] if `text` is not such a list.
    pub(crate) fn read(shelf: Shelf, text: &str) -> Result<Self, Unreadable> {
        let cards = if shelf == Shelf::Mistakes {
            serde_json::from_str(text).map(Self::of_mistakes)
        } else {
            serde_json::from_str(text).map(|list| Self::of_scenarios(shelf, list))
        };
        cards.map_err(|_| Unreadable)
    }

    fn of_scenarios(shelf: Shelf, Scenarios { scenarios }: Scenarios) -> Self {
        let is_used = |group: &Group| scenarios.iter().any(|scenario| scenario.group == *group);
        let groups: Vec<Group> = Group::ALL.into_iter().filter(is_used).collect();
        let mut cards: Vec<Card> = Vec::new();
        for scenario in &scenarios {
            let number = if scenario.group == Group::Exam { scenario.number + 1 - EXAM } else { scenario.number };
            // The numbers of scenarios follow neither their groups nor their variants.
            let is_ordered = shelf != Shelf::Scenarios;
            cards.push(Card {
                name: stem(&scenario.file),
                group: groups.iter().position(|group| *group == scenario.group).unwrap_or(0),
                title: if is_ordered { format!("{number}. {}", scenario.title) } else { scenario.title.clone() },
                short_title: scenario.title.clone(),
                source: scenario.chapter.clone(),
                look: markup::plain(&scenario.look),
                lesson: scenario.lesson,
                number_in_course: (shelf == Shelf::Lessons && scenario.group == Group::Course).then_some(number),
            });
        }
        // If two scenarios have the same number, the one with the longer name is a variant, and comes second.
        cards.order_by_key(|card| (card.group, card.name.clone()));
        Self { groups: groups.iter().map(ToString::to_string).collect(), cards }
    }

    fn of_mistakes(gallery: Gallery) -> Self {
        let mut cards: Vec<Card> = Vec::new();
        for mistake in gallery.mistakes {
            // The list identifies each check by its name. A check that is no safety rule is about liveness.
            let breaks_safety = Rule::ALL.iter().any(|rule| rule.name() == mistake.finds);
            cards.push(Card {
                name: stem(&mistake.file),
                group: usize::from(!breaks_safety),
                title: mistake.title.clone(),
                short_title: mistake.title,
                source: mistake.section,
                look: mistake.look,
                lesson: 0,
                number_in_course: None,
            });
        }
        cards.order_by_key(|card| card.group);
        Self { groups: vec!["Wrong or lost data".into(), "The cluster gets stuck".into()], cards }
    }

    /// Returns the full name of a card. Its number is enough, and so is its name without the number.
    pub(crate) fn named(&self, name: &str) -> Option<&str> {
        let number = name.parse::<u32>().ok();
        let is = |card: &&Card| {
            let (own, rest) = card.name.split_once('-').unwrap_or((&card.name, ""));
            card.name == name || rest == name || number.is_some() && own.parse().ok() == number
        };
        self.cards.iter().find(is).map(|card| card.name.as_str())
    }

    /// Returns the name of a card near the card `name`. With the distance 1, this is the next one.
    pub(crate) fn beside(&self, name: &str, distance: isize) -> Option<&Card> {
        let at = self.cards.iter().position(|card| card.name == name)?;
        self.cards.get(at.checked_add_signed(distance)?)
    }
}

fn stem(file: &str) -> String {
    file.trim_end_matches(".json").to_owned()
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::fixture::cards;

    fn scenarios() -> Cards {
        cards(Shelf::Scenarios)
    }

    fn mistakes() -> Cards {
        cards(Shelf::Mistakes)
    }

    #[test]
    fn cards_are_sorted_by_group_and_no_group_is_empty() {
        for cards in [scenarios(), mistakes()] {
            assert!(!cards.cards.is_empty() && cards.cards.is_sorted_by_key(|card| card.group));
            for group in 0..cards.groups.len() {
                assert!(cards.cards.iter().any(|card| card.group == group), "{}", cards.groups[group]);
            }
            assert!(cards.cards.iter().all(|card| !card.look.is_empty() && !card.source.is_empty()));
        }
    }

    #[test]
    fn numbers_and_short_names_find_cards() {
        let all = scenarios();
        assert_eq!(all.named("7"), Some("07-fast-backup"));
        assert_eq!(all.named("07"), Some("07-fast-backup"));
        assert_eq!(all.named("8"), Some("08-figure-8"));
        assert_eq!(all.named("07-fast-backup"), Some("07-fast-backup"));
        assert_eq!(mistakes().named("drop-corrupt-tail"), Some("21-drop-corrupt-tail"));
        assert_eq!(all.named("99"), None);
        assert_eq!(all.beside("01-first-election", -1), None);
        assert_eq!(all.beside("01-first-election", 1).map(Card::short_title), Some("Leader crash"));
        assert_eq!(Cards::read(Shelf::Mistakes, "[]"), Err(Unreadable));
    }
}
