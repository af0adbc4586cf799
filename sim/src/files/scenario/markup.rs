//! The mark-up for technical terms in the texts of lessons.
//!
//! `**leader**` introduces a term, and `[[leader]]` uses it again. If the words differ from the term's key in the
//! glossary, the key follows a bar: `[[entries|entry]]`. The mark-up is explicit, because a search for words would need
//! the grammar of each language, and Chinese has no spaces between its words.

use alloc::string::String;
use alloc::vec::Vec;

/// A part of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    /// Ordinary text.
    Text(&'a str),
    /// A marked term.
    Term(Mention<'a>),
}

/// A term in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mention<'a> {
    /// The words that the reader sees.
    pub words: &'a str,
    /// The key of the definition.
    pub key: &'a str,
    /// Whether this text introduces the term.
    pub is_new: bool,
    /// The term with its mark-up.
    pub source: &'a str,
}

/// Splits a text at its terms. Incomplete mark-up is ordinary text.
#[must_use]
pub fn pieces(text: &str) -> Vec<Piece<'_>> {
    let mut pieces = Vec::new();
    let mut done = 0;

    for (at, _) in text.char_indices() {
        if at >= done
            && let Some(mention) = leading_mention(&text[at..])
        {
            pieces.extend([Piece::Text(&text[done..at]), Piece::Term(mention)]);
            done = at + mention.source.len();
        }
    }
    pieces.push(Piece::Text(&text[done..]));
    pieces
}

/// Returns a text without its mark-up.
#[must_use]
pub fn plain(text: &str) -> String {
    let mut plain = String::new();
    for Piece::Text(words) | Piece::Term(Mention { words, .. }) in pieces(text) {
        plain.push_str(words);
    }
    plain
}

/// Reads the term with which a text begins.
fn leading_mention(text: &str) -> Option<Mention<'_>> {
    let is_new = text.starts_with("**");
    let (open, close) = if is_new { ("**", "**") } else { ("[[", "]]") };
    let (inner, rest) = text.strip_prefix(open)?.split_once(close)?;

    // Teachers also write powers and lists: `2**3 or 2**4`, `[[S1, S2], [S3]]`.
    if !inner.starts_with(char::is_alphabetic) || inner.contains(['[', ']', '*']) {
        return None;
    }

    let (words, key) = inner.split_once('|').unwrap_or((inner, inner));
    Some(Mention { words, key, is_new, source: &text[..text.len() - rest.len()] })
}
