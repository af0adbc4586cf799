//! Removes what a terminal has added to a pasted text, and what could control another terminal.

const ESCAPE: char = '\u{1b}';

/// Returns a name with U+FFFD for all its control characters. In a script, a backslash would have a meaning.
pub fn plain(text: &str) -> String {
    text.replace(is_control, "\u{fffd}")
}

/// Whether a character controls a terminal, or changes the order of the text around it.
pub fn is_control(character: char) -> bool {
    character.is_control()
        || matches!(character, '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Removes colours, invisible characters and the signs of a quotation. Makes all spaces and line breaks plain ones.
pub(super) fn without_styles(text: &str) -> String {
    let mut parts = text.split(ESCAPE);
    let text: String = parts.next().into_iter().chain(parts.map(after_sequence)).collect();
    let text = text.replace(|sign: char| sign.is_ascii_control() && !sign.is_whitespace(), "");
    let text = text.replace(['\u{200b}', '\u{feff}'], "");

    let lines = text.lines().flat_map(|line| line.trim_end_matches('\r').split('\r'));
    let lines: Vec<&str> = lines.map(|line| line.trim_start_matches("> ").trim_start_matches('>')).collect();
    lines.join("\n").replace(|sign: char| sign.is_whitespace() && sign != '\n', " ")
}

/// Skips the rest of an escape sequence (ECMA-48). `part` is the text between one escape character and the next.
fn after_sequence(part: &str) -> &str {
    let rest = if let Some(title) = part.strip_prefix(']') {
        // A window's title ends with a bell, or with the next escape character. It never takes the next row with it.
        title.find(['\u{7}', '\n']).map_or("", |end| &title[end..])
    } else if let Some(style) = part.strip_prefix('[') {
        let rest = style.trim_start_matches(|sign| matches!(sign, ' '..='?'));
        rest.strip_prefix(|sign| matches!(sign, '@'..='~')).unwrap_or(rest)
    } else {
        let rest = part.trim_start_matches(|sign| matches!(sign, ' '..='/'));
        rest.strip_prefix(|sign| matches!(sign, '0'..='~')).unwrap_or(rest)
    };
    rest.trim_start_matches('\u{7}')
}

/// Joins the lines that a narrow window has broken: those that fill its width, and the halves of a table's row.
pub(super) fn unwrapped(text: &str, bars: [char; 2]) -> String {
    let width = text.lines().map(|line| line.chars().count()).max().unwrap_or(0);
    let mut joined = String::with_capacity(text.len());
    let mut start = 0;

    for line in text.lines() {
        joined += line;
        let row = joined[start..].trim_end();
        let is_half = row.starts_with(bars) && !row.ends_with(bars);
        if line.chars().count() < width && !is_half {
            joined.push('\n');
            start = joined.len();
        }
    }
    joined
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escape_sequences_disappear_and_the_rows_stay() {
        for styled in [
            "\u{1b}[1;32ma\u{1b}[0m\nb",
            "\u{1b}]0;title\u{7}a\nb",
            "\u{1b}]0;title\u{1b}\\a\n\u{1b}[?2004hb",
            "a\u{1b}(B\u{1b}[m\nb\u{1b}",
            "a\u{1b}]0;cut title\nb",
        ] {
            assert_eq!(without_styles(styled), "a\nb", "{styled:?}");
        }
    }
}
