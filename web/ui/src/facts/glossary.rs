//! The definitions of technical terms, in one language. Texts refer to them by their keys.

use std::collections::BTreeMap;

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
}

impl Glossary {
    /// Looks up a key. The case doesn't matter, because a term can begin a sentence.
    pub(crate) fn get(&self, key: &str) -> Option<&Definition> {
        self.terms.iter().find(|(known, _)| known.eq_ignore_ascii_case(key)).map(|(_, definition)| definition)
    }
}
