//! The definitions of technical terms, in one language. Texts refer to them by their keys.

use std::collections::BTreeMap;

use raftarium_sim::Order;
use serde::Deserialize;

/// The `terms` of a file. The file may have other fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub(crate) struct Glossary {
    pub(crate) terms: BTreeMap<String, Definition>,
}

/// A term and its meaning, as plain text.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub(crate) struct Definition {
    pub(crate) name: String,
    pub(crate) definition: String,
    /// Other spellings, such as an irregular plural.
    #[serde(default)]
    forms: Vec<String>,
    /// The number of the lesson that introduces the term. The terms of the tour have none.
    pub(crate) lesson: Option<u32>,
}

impl Definition {
    /// Returns the words under which a search finds this term, in lower case.
    pub(crate) fn spellings(&self) -> String {
        format!("{name} {name}s {}", self.forms.join(" "), name = self.name).to_ascii_lowercase()
    }
}

impl Glossary {
    /// Looks up a key. The case doesn't matter, because a term can begin a sentence.
    pub(crate) fn get(&self, key: &str) -> Option<&Definition> {
        self.terms.iter().find(|(known, _)| known.eq_ignore_ascii_case(key)).map(|(_, definition)| definition)
    }

    /// Returns all definitions in the order of a dictionary, which ignores the case.
    pub(crate) fn alphabetical(&self) -> Vec<&Definition> {
        let mut all: Vec<&Definition> = self.terms.values().collect();
        all.order_by_key(|definition| definition.name.to_ascii_lowercase());
        all
    }

    /// Returns the spellings of all terms that a lesson introduces. `None` stands for the tour.
    pub(crate) fn introduced_by(&self, lesson: Option<u32>) -> String {
        let introduced = self.terms.values().filter(|definition| definition.lesson == lesson);
        introduced.map(Definition::spellings).collect::<Vec<_>>().join(" ")
    }
}
