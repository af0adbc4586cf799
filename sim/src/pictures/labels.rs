//! The fixed words of a picture in another language.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Translations by their keys. The default has none, so all labels are English.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Labels(Vec<(String, String)>);

impl Labels {
    /// Takes pairs of a key and its translation.
    #[must_use]
    pub const fn new(translations: Vec<(String, String)>) -> Self {
        Self(translations)
    }

    /// Returns the translation of a label, if there is one.
    #[must_use]
    pub fn find(&self, key: &str) -> Option<&str> {
        self.0.iter().find(|(own, _)| own == key).map(|(_, text)| text.as_str())
    }

    /// Returns the translation of a label, or else its English words.
    #[must_use]
    pub fn text<'a>(&'a self, key: &str, english: &'a str) -> &'a str {
        self.find(key).unwrap_or(english)
    }

    /// Like [`Self::text`], for a label with the placeholder `{name}`.
    #[must_use]
    pub fn fill(&self, key: &str, english: &str, name: &str, value: &str) -> String {
        let text = self.text(key, english);
        let placeholder = text.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?)));
        match placeholder {
            Some((before, (found, after))) if found == name => format!("{before}{value}{after}"),
            _ => text.into(),
        }
    }
}
