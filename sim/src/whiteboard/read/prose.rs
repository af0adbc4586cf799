//! Tells the prose of an exercise from a line that might be a row or a step.
//!
//! Only the form of a line and its place decide. The whiteboard doesn't interpret prose, so no sentence is more suspicious
//! than another: each verdict states its own situation instead.

use alloc::vec::Vec;

use super::cells::{self, LonePair};
use super::clean::{LineKind, Plain, ascii};
use super::head::is_id;
use super::steps::{self, StepError};
use super::words::{is_digit, is_number};
use super::{nearest, row};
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
    let has_part_of_step = steps::has_verb(words) || !names.mentioned(words).is_empty();
    match zone {
        Zone::AboveLogs => true,
        Zone::AmongLogs => is_sentence,
        Zone::BelowLogs => is_sentence || !has_part_of_step,
        Zone::BesideSteps => is_sentence && !words.split(':').any(|clause| begins_like_step(clause.trim(), names)),
        Zone::BetweenSteps => is_sentence && !has_part_of_step,
    }
}

/// Whether the sentence of a line goes on in the next line, as in a text from a PDF.
pub(super) fn is_wrapped(line: &Plain, next: Option<&Plain>, names: &Names) -> bool {
    let Some(next) = next.filter(|next| next.kind == LineKind::Open && !next.words.is_empty()) else { return false };
    let words = &line.words;
    let is_broken = words.len() >= FULL_LINE_MIN || words.ends_with(',') || next.words.starts_with(char::is_lowercase);
    is_broken && !ends_sentence(words) && line.note.is_empty() && !steps::is_step(&next.words, names)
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
    let begins_with_cell = |log: &str| log.starts_with('[') || has_cells(log.split(' ').next().unwrap_or_default());

    // "Question 1: 5 servers have these logs." is a sentence.
    let log = text.trim_start_matches('|').split_once([':', '|', '\t']).map_or("", |(_, log)| log.trim());
    let follows_name = begins_with_cell(log) && (!ends_sentence(log) || has_cells(log));

    let ends_with_numbers = |part: &str| {
        let words = part.trim_end_matches('.').rsplit([' ', ',', '[']).filter(|word| !word.is_empty());
        words.take_while(|word| is_number(word)).count() > 1
    };
    follows_name || text.split(']').any(ends_with_numbers)
}

/// Whether a text has the subject and the verb of a step, as "S9 crashes" and "S1 wins easily." have.
fn begins_like_step(text: &str, names: &Names) -> bool {
    let has_subject = !matches!(steps::read(text, &mut names.clone()), Err(StepError::NoSubject));
    steps::has_verb(text) && (has_subject || text.split(' ').next().is_some_and(is_id))
}
