//! Tells the prose of an exercise from a line that might be a row or a step.
//!
//! Only the form of a line and its place decide. The whiteboard doesn't interpret prose, so no sentence is more suspicious
//! than another: each verdict states its own situation instead.

use alloc::vec::Vec;

use super::cells::{self, LonePair};
use super::clean::{LineKind, Plain, ascii};
use super::head::is_id;
use super::row::{self, Habits, Row};
use super::words::{is_digit, is_number};
use super::{nearest, steps};
use crate::whiteboard::names::Names;

/// The shortest line that a PDF has broken because it was full, in bytes. Steps and titles are usually shorter.
const FULL_LINE_MIN: usize = 40;

/// Where a line stands. The closer it is to the steps, the more it must look like a sentence.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Zone {
    AboveLogs,
    AmongLogs,
    BelowLogs,
    /// In the paragraph of the first step, or after the last step.
    BesideSteps,
    BetweenSteps,
}

/// Whether a line is a question. An instruction can follow the question mark, as in "Is entry 2 safe? Explain."
pub(super) fn is_question(line: &Plain, names: &Names) -> bool {
    // In `S4: 1 ? 3`, the question mark is an entry that somebody doesn't know.
    let has_question = line.words.contains("? ") && !line.words.contains(" ? ");
    let hides_nothing = |sentence: &&str| {
        !may_be_row(sentence.trim_end_matches('?')) && (asks(sentence) || !begins_like_step(sentence, names))
    };
    line.is_question() || has_question && sentences(&line.words).iter().all(hides_nothing)
}

/// Whether a line can be neither a row nor a step. `next` is the line below it.
pub(super) fn is_prose(line: &Plain, next: Option<&Plain>, zone: Zone, names: &Names) -> bool {
    let words = line.words.as_str();

    // Among servers such as Alice and Bob, `Carol:` may be one more server.
    let lone_word = words.trim_end_matches(':');
    let may_be_name = row::is_name(lone_word)
        && !lone_word.contains(' ')
        && (is_id(lone_word) || !names.all().iter().all(|name| is_id(name)));
    if may_be_name || may_be_row(words) || steps::is_step(words, names) || nearest::step(words, names).is_some() {
        return false;
    }

    let is_sentence = ends_sentence(words) || is_wrapped(line, next, names);
    let has_name = !names.mentioned(words).is_empty();
    let is_terse = words.split(' ').count() <= 2 && (has_name || words.ends_with(is_digit));
    match zone {
        Zone::AboveLogs => true,
        Zone::AmongLogs => is_sentence,
        Zone::BelowLogs => is_sentence || !(is_terse || steps::has_verb(words) || names.take(words).is_some()),
        Zone::BesideSteps => is_sentence && !words.split(':').any(|clause| begins_like_step(clause.trim(), names)),
        Zone::BetweenSteps => is_sentence && !has_name && !steps::has_verb(words),
    }
}

/// Whether a line above the logs is a title such as "Exercise 4", although it could be a server with one entry.
pub(super) fn is_numbered_title(line: &Plain) -> bool {
    let has_one_entry = |row: Row| !row.is_marked && row.cells.len() == 1;
    line.words.starts_with(char::is_uppercase) && Row::read(&line.words, Habits::default()).is_some_and(has_one_entry)
}

/// Whether the sentence of a line goes on in the next line, as in a text from a PDF.
pub(super) fn is_wrapped(line: &Plain, next: Option<&Plain>, names: &Names) -> bool {
    let Some(next) = next.filter(|next| next.kind == LineKind::Open && !next.words.is_empty()) else { return false };
    let words = &line.words;
    let is_broken = words.len() >= FULL_LINE_MIN || words.ends_with(',') || next.words.starts_with(char::is_lowercase);
    is_broken && !ends_sentence(words) && line.note.is_empty() && !steps::is_step(&next.words, names)
}

/// Whether a line such as "3." only ends the sentence of the line `above`, although it has the form of a row.
pub(super) fn ends_wrapped_sentence(above: &str, line: &str) -> bool {
    let is_broken = above.len() >= FULL_LINE_MIN && !ends_sentence(above) && !may_be_row(above);
    is_broken && ends_sentence(line) && !line.contains([':', '=', '[', '|']) && !may_be_row(line)
}

/// Divides a text into its sentences. The full stops of "1. Who wins?", "Fig. 7" and "e.g. this" end none.
pub(crate) fn sentences(text: &str) -> Vec<&str> {
    let mut sentences = Vec::new();
    let mut start = 0;
    for (at, letter) in text.char_indices() {
        let (sentence, rest) = text[start..].split_at(at + letter.len_utf8() - start);
        let goes_on = rest.trim_start().starts_with(|next: char| next.is_lowercase() || is_digit(next));
        let is_end = match letter {
            '.' | '!' => rest.starts_with(' ') && !goes_on && sentence.trim().contains(' '),
            '?' => rest.starts_with(' '),
            '。' | '？' => true,
            _ => false,
        };
        if is_end || rest.is_empty() {
            sentences.push(sentence.trim());
            start += sentence.len();
        }
    }
    sentences
}

/// Whether a sentence is a question. Marks of Markdown and brackets can follow its question mark.
pub(crate) fn asks(sentence: &str) -> bool {
    sentence.trim_end_matches(['*', ')', '"', '”']).ends_with(|letter| ascii(letter) == '?')
}

fn ends_sentence(words: &str) -> bool {
    words.trim_end_matches([')', '"', '”']).ends_with(['.', ':', '!', '?'])
}

/// Whether a text has entries after a name, as `S1 (slow): 1 3` has, or a list of numbers, as in "S4 has [1, 2] now."
fn may_be_row(text: &str) -> bool {
    let has_cells = |log: &str| cells::read(log, LonePair::TwoTerms).is_ok_and(|cells| !cells.is_empty());

    // `S4: 1 ? 3` is a damaged row, but "Total: 15 points" is none.
    let (name, log) = text.trim_start_matches('|').split_once([':', '|', '\t']).unwrap_or_default();
    let is_damaged = name.split_whitespace().next().is_some_and(is_id) && log.trim().starts_with(is_digit);
    let is_assigned = text.split_once('=').is_some_and(|(name, log)| !name.trim().contains(' ') && has_cells(log));
    let follows_name = has_cells(log) || is_assigned || is_damaged && !ends_sentence(log);

    let ends_with_numbers = |part: &str| {
        let words = part.trim_end_matches('.').rsplit([' ', ',', '[']).filter(|word| !word.is_empty());
        words.take_while(|word| is_number(word)).count() > 1
    };
    follows_name || text.split(']').any(ends_with_numbers)
}

/// Whether a text has the subject and the verb of a step, as "S9 crashes" and "S1 wins easily." have.
fn begins_like_step(text: &str, names: &Names) -> bool {
    let text = steps::without_then(text);
    let (first, rest) = text.split_once(' ').unwrap_or((text, ""));
    let after_subject = names.take(text).map(|(_, rest)| rest).or(is_id(first).then_some(rest));
    after_subject.is_some_and(steps::begins_with_verb) || steps::has_verb(first)
}
