//! Commands for a shell. A command consists of our own text and of quoted words, so a log's text can't become code.

use std::fmt;

/// A value, which is quoted when it is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Word(String);

impl Word {
    /// Returns a value from a log, unless it is empty, looks like an option, or has characters that quotes don't tame.
    pub(crate) fn new(value: &str) -> Option<Self> {
        let is_usable = !value.is_empty() && !value.starts_with(['-', '=']) && value.chars().all(is_tame);
        is_usable.then(|| Self(value.to_owned()))
    }

    /// Returns our own word, such as the capitals that stand for a missing value.
    pub(crate) fn own(word: &'static str) -> Self {
        Self(word.to_owned())
    }

    /// Returns a value from a log, or else the word in capitals that stands for it.
    pub(crate) fn or(value: Option<&str>, missing: &'static str) -> Self {
        value.and_then(Self::new).unwrap_or_else(|| Self::own(missing))
    }

    /// Returns a name for a sentence, in which it must not pass for a part of our text.
    pub(crate) fn label(name: &str) -> Self {
        Self(name.chars().map(|c| if is_tame(c) { c } else { '?' }).collect())
    }

    /// Appends our own text, such as a path inside a folder.
    pub(crate) fn plus(&self, end: &'static str) -> Self {
        Self(self.0.clone() + end)
    }

    /// Returns the value without quotes.
    pub(crate) fn raw(&self) -> &str {
        &self.0
    }
}

/// Terminals obey control characters, some shells read backslashes inside quotes, and backticks end a command in a
/// paragraph.
fn is_tame(c: char) -> bool {
    c.is_alphanumeric() || c == ' ' || (c.is_ascii_graphic() && !matches!(c, '\\' | '`'))
}

impl fmt::Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.chars().all(|c| c.is_ascii_alphanumeric() || "_-./:,=@+".contains(c)) {
            f.write_str(&self.0)
        } else {
            write!(f, "'{}'", self.0.replace('\'', r"'\''"))
        }
    }
}

/// A line for a shell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Command(String);

/// Returns a command, with the words in place of `{}`.
pub(crate) fn sh(template: &'static str, words: &[&Word]) -> Command {
    Command(String::new()).and(template, words)
}

impl Command {
    /// Appends more text, with the words in place of `{}`.
    pub(crate) fn and(mut self, template: &'static str, words: &[&Word]) -> Self {
        debug_assert_eq!(template.matches("{}").count(), words.len(), "{template}");
        let mut words = words.iter();
        for part in template.split("{}") {
            self.0 += part;
            self.0.extend(words.next().map(ToString::to_string));
        }
        self
    }

    pub(super) fn into_line(self) -> String {
        self.0
    }
}
