//! Breaks the texts of pictures into lines. The font is unknown, so widths are estimates, in pixels at a size of 12.

use alloc::string::String;
use alloc::vec::Vec;

/// The width of a Latin letter, rounded up. Other letters can be twice as wide.
pub(crate) const LETTER: usize = 7;

pub(crate) fn width_of(text: &str) -> usize {
    text.chars().map(|letter| if letter < '\u{2e80}' { LETTER } else { 2 * LETTER }).sum()
}

/// Breaks a text at spaces, and a word that is too long anywhere.
pub(crate) fn wrapped(text: &str, width: usize) -> Vec<String> {
    let (mut lines, mut line) = (Vec::new(), String::new());
    for word in text.split_inclusive(' ') {
        if !line.is_empty() && width_of(&line) + width_of(word.trim_end()) > width {
            lines.push(core::mem::take(&mut line));
        }
        for letter in word.chars() {
            if width_of(&line) > width {
                lines.push(core::mem::take(&mut line));
            }
            line.push(letter);
        }
    }
    lines.push(line);
    lines
}
