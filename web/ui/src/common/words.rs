//! Gives the servers and writes in a sentence the colours of their objects. Under the pointer, a word lights its object.
//!
//! Teachers write lessons in any language, so this module knows only the notations `S1` and `x=1`, and no English word.

use raftarium_sim::View;
use raftarium_sim::core::Term;
use yew::prelude::*;

use crate::state::{Entry, Pointed};
use crate::widgets::term;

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
        Some((entry.id.term, Pointed::Entry(Entry { server: server.id, index: entry.id.index })))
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

/// Returns a text whose names have colours.
pub(crate) fn coloured(text: &str, view: &View) -> Html {
    let part = |(words, named): (&str, Option<Named>)| match named {
        None => with_names(words),
        Some(Named { class, term, object }) => {
            html! { <span class={classes!(class, term::class(term))} translate="no" data-points={object.ids().into_iter().next()}>{ words }</span> }
        }
    };
    parts(text, view).into_iter().map(part).collect()
}

/// Returns a text in which a translator leaves the names of servers, writes and the paper's fields as they are.
pub(crate) fn with_names(text: &str) -> Html {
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
    !letter.is_alphanumeric() && letter != '='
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
}
