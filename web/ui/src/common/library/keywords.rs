//! The words under which a search finds a lesson or the tour, besides those of its title and its summary.

use super::shelf::Card;
use crate::widgets::glossary::Glossary;

/// The beginning of a file's name, with words that its title, its summary and its terms lack.
const WORDS: [(&str, &str); 4] = [
    ("02-choosing", "leader election"),
    ("03-copying", "log replication"),
    ("05-the-network-splits", "split brain two leaders partition netsplit cap theorem"),
    ("07-what-must", "fsync wal write-ahead log durable"),
];
const TOUR_WORDS: &str = "tour tutorial introduction beginner basics overview what is";

/// Returns the keywords of a lesson or an attack. They include the terms that a lesson introduces.
pub(crate) fn of_card(card: &Card, glossary: &Glossary) -> String {
    let words = WORDS.iter().find(|(start, _)| card.name.starts_with(start)).map_or("", |(_, words)| words);
    let terms = card.number_in_course.map(|number| glossary.introduced_by(Some(number))).unwrap_or_default();
    format!("{words} {terms}")
}

pub(crate) fn of_tour(glossary: &Glossary) -> String {
    format!("{TOUR_WORDS} {}", glossary.introduced_by(None))
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::fixture;
    use crate::state::Shelf;

    #[test]
    fn every_name_is_a_file() {
        let lessons = fixture::files(Shelf::Lessons);
        for (start, _) in WORDS {
            assert!(lessons.iter().any(|(name, _)| name.starts_with(start)), "{start}");
        }
    }
}
