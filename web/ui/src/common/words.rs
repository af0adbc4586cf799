//! Gives the servers and writes in a sentence the colours of their objects. Under the pointer, a word lights its object.
//! Marked terms become buttons that open their definitions.
//!
//! Teachers write lessons in any language, so this module knows only the notations `S1` and `x=1`, and no English word.

use raftarium_sim::View;
use raftarium_sim::core::Term;
use raftarium_sim::gallery::markup::{Piece, pieces};
use yew::prelude::*;

use crate::common::glossary::DefinedTerm;
use crate::state::{LogCell, Pointed};
use crate::widgets::term;

/// Chinese, Japanese and Korean characters begin here. These languages need no space around a name.
const FIRST_EAST_ASIAN: char = '\u{2e80}';
/// The marks that must not begin a line.
const CLOSING_MARKS: &str = ".,:;?!)”。，、：；？！）";

/// A word that names an object.
#[derive(Debug, PartialEq)]
struct Named {
    class: &'static str,
    term: Term,
    object: Pointed,
}

/// Returns the object that a word names.
fn named(word: &str, view: &View) -> Option<Named> {
    if let Some(number) = word.strip_prefix('S') {
        let server = view.servers.iter().find(|server| number.parse() == Ok(server.id.0))?;
        return Some(Named { class: "of-server", term: server.term, object: Pointed::Server(server.id) });
    }
    word.split_once('=').filter(|(key, value)| !key.is_empty() && !value.is_empty())?;
    let found = view.servers.iter().find_map(|server| {
        let entry = server.log.iter().rev().find(|entry| entry.op.as_ref().is_some_and(|op| op.to_string() == word))?;
        Some((entry.id.term, Pointed::Entry(LogCell { server: server.id, index: entry.id.index })))
    });
    // A write that no log has keeps its shape, so that the text doesn't move when it arrives.
    let (term, object) = found.unwrap_or((Term(0), Pointed::Nothing));
    Some(Named { class: "of-write", term, object })
}

/// Splits a text into plain parts and names.
fn parts<'a>(text: &'a str, view: &View) -> Vec<(&'a str, Option<Named>)> {
    let (mut parts, mut plain, mut at) = (Vec::new(), 0, 0);

    for piece in text.split_inclusive(is_border) {
        let word = piece.trim_end_matches(is_border);
        if let Some(named) = named(word, view) {
            parts.extend([(&text[plain..at], None), (word, Some(named))]);
            plain = at + word.len();
        }
        at += piece.len();
    }
    parts.push((&text[plain..], None));
    parts
}

/// Returns a text whose names have colours, and whose marked terms have definitions.
pub(crate) fn coloured(text: &str, view: &View) -> Html {
    with_terms(text, &|words| coloured_names(words, view))
}

/// Like [`coloured`], but without colours.
pub(crate) fn with_names(text: &str) -> Html {
    with_terms(text, &untranslated_names)
}

/// Draws the marked terms of a text, and leaves the words between them to `draw`.
fn with_terms(text: &str, draw: &dyn Fn(&str) -> Html) -> Html {
    let mut parts = Vec::new();
    let mut pieces = pieces(text).into_iter().peekable();

    while let Some(piece) = pieces.next() {
        parts.push(match piece {
            Piece::Text(words) => draw(words),
            // The key closes an open definition when the text changes.
            Piece::Term(mention) => html! {
                <DefinedTerm
                    key={format!("{} {text}", parts.len())}
                    term={mention.key.to_owned()}
                    is_new={mention.is_new}
                    words={untranslated_names(mention.words)}
                    source={draw(mention.source)}
                    punctuation={take_punctuation(pieces.peek_mut())}
                />
            },
        });
    }
    parts.into_iter().collect()
}

/// Removes the punctuation from the start of a piece, and returns it.
fn take_punctuation(piece: Option<&mut Piece<'_>>) -> String {
    let Some(Piece::Text(words)) = piece else { return String::new() };
    let rest = words.trim_start_matches(|letter| CLOSING_MARKS.contains(letter));
    let punctuation = words[..words.len() - rest.len()].to_owned();
    *words = rest;
    punctuation
}

fn coloured_names(text: &str, view: &View) -> Html {
    let part = |(words, named): (&str, Option<Named>)| match named {
        None => untranslated_names(words),
        Some(Named { class, term, object }) => {
            html! { <span class={classes!(class, term::class(term))} translate="no" data-points={object.ids().into_iter().next()}>{ words }</span> }
        }
    };
    parts(text, view).into_iter().map(part).collect()
}

/// Returns a text in which a translator leaves the names of servers, writes and the paper's fields as they are.
pub(crate) fn untranslated_names(text: &str) -> Html {
    let (mut parts, mut plain, mut at) = (Vec::new(), 0, 0);
    for piece in text.split_inclusive(is_border) {
        let word = piece.trim_end_matches(is_border);
        if is_name(word) {
            parts.extend([text[plain..at].into(), html! { <span translate="no">{ word }</span> }]);
            plain = at + word.len();
        }
        at += piece.len();
    }
    parts.into_iter().chain([text[plain..].into()]).collect::<Html>()
}

/// Whether a word is `S1`, `x=1`, `nextIndex` or of such a kind.
fn is_name(word: &str) -> bool {
    let is_server = word.strip_prefix('S').is_some_and(|number| number.parse::<u64>().is_ok());
    let has_hump = word.as_bytes().windows(2).any(|two| two[0].is_ascii_lowercase() && two[1].is_ascii_uppercase());
    is_server || has_hump || word.len() > 2 && word.contains('=')
}

fn is_border(letter: char) -> bool {
    !letter.is_alphanumeric() && letter != '=' || letter >= FIRST_EAST_ASIAN
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;

    #[test]
    fn names_are_found_and_no_text_is_lost() {
        let view = fixture::settled(3).view();
        let text = "S1’s x=1 führt in term 2; S12, SS1 and a term. 3 are =plain, but not “S3”.";
        let parts = parts(text, &view);
        assert_eq!(parts.iter().map(|(words, _)| *words).collect::<String>(), text);
        let names: Vec<_> = parts.iter().filter_map(|(words, named)| Some((*words, named.as_ref()?.term.0))).collect();
        assert_eq!(names, [("S1", 1), ("x=1", 0), ("S3", 1)]);
    }

    #[test]
    fn names_need_no_spaces_in_chinese() {
        let parts = parts("领导者S1把x=1发给S2。", &fixture::settled(3).view());
        let names: Vec<_> = parts.iter().filter(|(_, named)| named.is_some()).map(|(words, _)| *words).collect();
        assert_eq!(names, ["S1", "x=1", "S2"]);
    }
}
