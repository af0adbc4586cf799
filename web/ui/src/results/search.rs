//! Finds the links and the exam files in a decoded text.
//!
//! The start of a link is easy to see, but its end is not, because mail programs spread a link over several lines. The
//! search therefore offers ever longer pieces to the parser, until a piece contains a complete result.

use std::cell::Cell;

use raftarium_sim::share::text;

use super::{RESULT, Sent};
use crate::addresses::Route;

const SCHEMES: [&str; 2] = ["http:", "https:"];
/// The starts of a result that has lost the address of the page.
const FRAGMENTS: [&str; 2] = ["#result", "%23result"];
/// The most ends that are tried for one link. Each line of a mail adds up to five, so this is enough for 40 lines.
const ENDS_MAX: usize = 240;

pub(super) enum LinkContent {
    Result(Sent),
    Damaged,
    OtherLink,
}

pub(super) struct Found {
    /// The line in which it begins, from 1.
    pub(super) line: usize,
    pub(super) content: LinkContent,
}

/// Returns the results and the other links of `text`, in order.
pub(super) fn search(text: &str) -> Vec<Found> {
    let mut found = Vec::new();
    let mut line_start = 0;
    // The address inside of a wrapper must not count a second time.
    let mut read_until = 0;

    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        let mut contents = Vec::new();
        if is_json(line) {
            contents.push(Sent::read(line).map_or(LinkContent::Damaged, LinkContent::Result));
        }
        for (column, _) in line.match_indices(['h', '#', '%']) {
            let start = line_start + column;
            if start >= read_until && SCHEMES.iter().chain(&FRAGMENTS).any(|word| line[column..].starts_with(word)) {
                let link = read_link(&text[start..]);
                read_until = start + link.length;
                contents.push(link.content);
            }
        }

        // Beside a result, another address is its wrapper, or another column of a form.
        if contents.iter().any(|content| !matches!(content, LinkContent::OtherLink)) {
            contents.retain(|content| !matches!(content, LinkContent::OtherLink));
        }
        found.extend(contents.into_iter().map(|content| Found { line: number, content }));
        line_start += line.len();
    }
    found
}

/// Whether a line begins a JSON object. The style sheet of a mail has lines such as `{margin:0}`, which don't.
fn is_json(line: &str) -> bool {
    line.trim_start().strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with('"'))
}

struct Link {
    content: LinkContent,
    /// The length of a complete result in bytes, or else 0.
    length: usize,
}

/// Reads the link at the start of `text`.
fn read_link(text: &str) -> Link {
    let ends = possible_ends(text);

    // No wrapper escapes letters, so most other links need no parsing.
    let longest = &text[..ends.last().copied().unwrap_or(0)];
    let letters: String = longest.replace("<wbr>", "").chars().filter(char::is_ascii_alphabetic).collect();
    if !letters.contains(RESULT) {
        return Link { content: LinkContent::OtherLink, length: 0 };
    }

    let is_result = Cell::new(false);
    for length in ends {
        let read = Route::read(&text[..length], |route| {
            if route.head.name != RESULT {
                return Err(());
            }
            is_result.set(true);
            unpack(route.head.text()).ok_or(())
        });
        if let Ok(sent) = read {
            return Link { content: LinkContent::Result(sent), length };
        }
    }
    Link { content: if is_result.get() { LinkContent::Damaged } else { LinkContent::OtherLink }, length: 0 }
}

fn unpack(packed: &str) -> Option<Sent> {
    Sent::read(&text::from_link(packed).ok()?)
}

/// Returns the positions at which the link at the start of `text` can end.
fn possible_ends(text: &str) -> Vec<usize> {
    let mut ends = Vec::new();
    for (position, letter) in text.char_indices().skip(1) {
        // Pasted links can follow each other without a space.
        let (before, rest) = text.split_at(position);
        let is_next_link = SCHEMES.iter().any(|scheme| rest.starts_with(scheme)) && !opens_wrapper(before);

        if is_next_link || !letter.is_ascii_alphanumeric() && !"-_".contains(letter) {
            ends.push(position);
        }
        if is_next_link || ends.len() == ENDS_MAX {
            return ends;
        }
    }
    ends.push(text.len());
    ends
}

/// Whether an address after this text is inside of a wrapper, as after `?q=` or Proofpoint's `/v3/__`.
fn opens_wrapper(text: &str) -> bool {
    let in_one_line = text.replace(['\n', ' ', '>', '='], "");
    text.ends_with('=') || text.ends_with("=3D") || in_one_line.ends_with("/v3/__")
}
