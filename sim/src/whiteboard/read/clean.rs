//! Turns a pasted text into plain lines, each with its note.
//!
//! Only decoration is dropped here: the colours of a terminal, the fences and marks of Markdown, the marks of a comment, and the
//! borders of tables.

use alloc::string::String;
use alloc::vec::Vec;

use super::unread::Doubt;
use super::words::is_digit;

const FENCE: &str = "```";
pub(super) const RAFT_FENCE: &str = "```raft";

/// A line of the text.
#[derive(Clone, Debug, Default)]
pub(super) struct Plain {
    /// The number, from 1.
    pub(super) number: usize,
    /// The words as people wrote them, without the note. Tabs and no-break spaces have become ordinary spaces.
    pub(super) written: String,
    /// The same words with ASCII punctuation, and without the marks of Markdown.
    pub(super) words: String,
    pub(super) note: String,
    /// Whether the border of a table follows.
    pub(super) is_underlined: bool,
    pub(super) kind: LineKind,
}

/// What the reader has found a line to be.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum LineKind {
    /// No part of the reader has claimed the line yet.
    #[default]
    Open,
    /// `members have changed`
    Members,
    /// `5 servers`
    Size,
    /// `votes to win: 2`
    Change,
    /// A log, or a row with its indexes, commands or headings.
    Log,
    /// A sentence that contains logs. It also belongs to the question.
    SentenceWithLogs,
    /// The line resembles a log or a setting, but isn't one.
    Doubtful(Doubt),
}

impl Plain {
    pub(super) fn is_question(&self) -> bool {
        self.words.ends_with('?')
    }

    pub(super) const fn has_logs(&self) -> bool {
        matches!(self.kind, LineKind::Log | LineKind::SentenceWithLogs)
    }
}

/// Splits a text at the line breaks of any operating system, and removes the colours of a terminal.
pub(crate) fn raw_lines(text: &str) -> Vec<String> {
    let without_colours = |line: &str| {
        let mut parts = line.split('\u{1b}');
        parts.next().into_iter().chain(parts.map(after_escape_sequence)).collect()
    };
    text.replace("\r\n", "\n").split(['\n', '\r']).map(without_colours).collect()
}

/// Skips the rest of a sequence such as `ESC [ 1 ; 32 m` or `ESC ( B` (ECMA-48). `part` is the text after the escape character.
fn after_escape_sequence(part: &str) -> &str {
    // The title of a window ends with a bell, or with the next escape character.
    if part.starts_with(']') {
        return part.split_once('\u{7}').map_or("", |(_, rest)| rest);
    }

    let last = match part.strip_prefix('[') {
        Some(parameters) => parameters.trim_start_matches(|sign| matches!(sign, ' '..='?')),
        None => part.trim_start_matches(|sign| matches!(sign, ' '..='/')),
    };
    last.strip_prefix(|sign: char| sign.is_ascii_graphic()).unwrap_or(last)
}

/// Returns the lines of a text. If it has a block of code that is marked `raft`, only that block counts.
pub(super) fn lines(text: &str) -> Vec<Plain> {
    let raw = without_comment_marks(raw_lines(text));
    let fence = raw.iter().position(|line| unquoted(line) == RAFT_FENCE);

    let mut lines: Vec<Plain> = Vec::new();
    for (place, line) in raw.iter().enumerate().skip(fence.unwrap_or(0)) {
        if fence.is_some() && unquoted(line) == FENCE {
            break;
        }
        if is_fence(line) {
            continue;
        }

        let line = plain(place + 1, line);
        if !is_border(&line.words) {
            lines.push(line);
        } else if let Some(above) = lines.last_mut() {
            above.is_underlined = true;
        }
    }
    lines
}

/// Removes the `//` of a text that is one comment from a program. Otherwise, all its lines would be notes.
fn without_comment_marks(lines: Vec<String>) -> Vec<String> {
    let is_comment = |line: &String| unquoted(line).trim_start().starts_with("//");
    let is_note_or_blank = |line: &String| plain(0, line).written.is_empty();
    if !lines.iter().any(is_comment) || !lines.iter().all(is_note_or_blank) {
        return lines;
    }
    lines.iter().map(|line| unquoted(line).trim_start().trim_start_matches('/').into()).collect()
}

/// Removes the `>` of a quotation in Markdown or in an email.
fn unquoted(line: &str) -> &str {
    line.trim_start_matches(['>', ' ', '\u{a0}', '\u{feff}']).trim_end()
}

/// Whether a line opens or closes a block of code. It can name a language.
fn is_fence(line: &str) -> bool {
    let language = unquoted(line).strip_prefix(FENCE);
    language.is_some_and(|language| !language.contains(FENCE) && !language.trim().contains(' '))
}

/// Whether a line only draws a table, as `|---|---|` does, or is an empty row of a spreadsheet.
fn is_border(words: &str) -> bool {
    words.contains(['-', '=', '_', '~', ',', ';']) && words.chars().all(|letter| "-+=|:_~,;\" \t".contains(letter))
}

pub(super) fn plain(number: usize, line: &str) -> Plain {
    let visible: String = line.chars().filter(|&letter| letter == '\t' || is_visible(letter)).collect();
    let visible = visible.trim_start_matches(['>', ' ', '\u{a0}']);
    let (written, note) = visible.split_at(start_of_note(visible));

    let words: String = written.chars().filter(|letter| *letter != '`').map(ascii).collect();
    let words = words.replace("**", "").replace('…', "...");

    // In a row of a table, a tab at the start is an empty cell. Elsewhere, it is indentation.
    let is_row = words.trim().contains('\t');
    let words = if is_row { words.trim_matches(' ').trim_end() } else { words.trim() };

    Plain {
        number,
        written: written.trim().replace(char::is_whitespace, " "),
        words: without_marker(words).into(),
        note: note.trim_start_matches(['#', '＃', '/']).trim().replace(char::is_whitespace, " "),
        ..Plain::default()
    }
}

/// Control characters could change a terminal, and marks of direction could reorder a sentence.
pub(super) const fn is_visible(letter: char) -> bool {
    !matches!(letter, '\0'..='\u{1f}' | '\u{7f}'..='\u{9f}' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}'
        | '\u{2060}'..='\u{2069}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}')
}

/// Finds the `#` or `//` that begins a note, or else the end of the line. `Server #1` has no note.
fn start_of_note(line: &str) -> usize {
    let mut follows_space = true;
    for (at, letter) in line.char_indices() {
        let after = &line[at + letter.len_utf8()..];
        let is_hash = ascii(letter) == '#' && !after.starts_with(is_digit);
        if follows_space && (is_hash || line[at..].starts_with("//")) {
            return at;
        }
        follows_space = letter.is_whitespace();
    }
    line.len()
}

/// Replaces full-width letters, subscripts and typographic signs.
pub(super) fn ascii(letter: char) -> char {
    match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter),
        '₀'..='₉' => char::from_u32(u32::from(letter) - 0x2050).unwrap_or(letter),
        '、' => ',',
        '。' => '.',
        '【' | '〔' | '「' => '[',
        '】' | '〕' | '」' => ']',
        '〈' | '⟨' => '(',
        '〉' | '⟩' => ')',
        '│' | '┃' | '║' => '|',
        '─'..='╿' | '–' | '—' | '−' => '-',
        '’' => '\'',
        '\t' => '\t',
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    }
}

/// Removes the bullet or the number of an item in a list.
fn without_marker(line: &str) -> &str {
    for bullet in ["- ", "* ", "+ ", "• "] {
        if let Some(item) = line.strip_prefix(bullet) {
            return item.trim_start();
        }
    }

    let after_digits = line.trim_start_matches(is_digit);
    if line.starts_with(is_digit) && (after_digits.starts_with(". ") || after_digits.starts_with(") ")) {
        // In `1. 2. 3.`, the first number is an entry.
        let item = after_digits[2..].trim_start();
        if item.starts_with(char::is_alphabetic) || item.starts_with('(') {
            return item;
        }
    }
    line
}
