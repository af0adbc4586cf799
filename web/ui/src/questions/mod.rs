//! The library of questions, and the search for the entries that are closest to a text.
//!
//! A score can't tell that the library lacks a topic. So the search only orders the entries, and every view presents
//! its results as suggestions.

mod ranking;
mod terms;
#[cfg(test)]
mod tests;

use raftarium_sim::questions::{Entry, Group};

pub(crate) use self::ranking::{Ranking, Texts};
pub(crate) use self::terms::subject;

/// The number of entries that a search suggests.
pub(crate) const SUGGESTIONS: usize = 10;

/// All questions, in their groups.
#[derive(Debug, Default)]
pub(crate) struct Questions {
    groups: Vec<Group>,
    ranking: Ranking,
}

impl Questions {
    /// Reads the list that `web/finish` has written. `None` if the text is not such a list.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let groups: Vec<Group> = serde_json::from_str(text).ok()?;

        let mut ranking = Ranking::default();
        for entry in groups.iter().flat_map(|group| &group.entries) {
            ranking.add_question(entry);
        }
        Some(Self { groups, ranking })
    }

    pub(crate) fn groups(&self) -> &[Group] {
        &self.groups
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.groups.iter().flat_map(|group| &group.entries)
    }

    pub(crate) fn entry(&self, id: &str) -> Option<&Entry> {
        self.entries().find(|entry| entry.id == id)
    }

    /// Returns the entries that are closest to a few words or to a whole post, best first. Each of them shares a word
    /// with the text.
    pub(crate) fn closest(&self, text: &str) -> Vec<&Entry> {
        let positions = self.ranking.order(text).into_iter().take(SUGGESTIONS);
        positions.filter_map(|position| self.entries().nth(position)).collect()
    }
}
