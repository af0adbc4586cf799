//! Repairs the links that chats and mail programs have changed.
//!
//! Outside of its note, a link has only letters, digits and `#&=.,:-_`. A repair removes or translates other characters
//! and tracking parameters, and never guesses a missing character. So it leaves an intact link as it is. The text of a
//! note stays untouched, because any character may belong to it.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::LINK_MAX;

/// The escapes of HTML and Markdown, with their meaning. An HTML parser reads the start of `&note` as `¬`.
const ESCAPES: [(&str, &str); 7] =
    [("&amp;", "&"), ("&amp;", "&"), ("&#38;", "&"), ("&gt;", ">"), ("&quot;", "\""), ("¬", "&not"), ("\\", "")];
/// The starts of the parameters that websites add.
const TRACKING: [&str; 14] = [
    "utm_", "fbclid=", "gclid=", "msclkid=", "igshid=", "mc_cid=", "mc_eid=", "ref=", "ref_src=", "source=", "si=",
    "trk=", "_ga=", "_gl=",
];
/// The parameters whose value is compressed text.
const PACKED: [&str; 4] = ["run", "own", "result", "whiteboard"];
/// The hyphens that an en dash and an em dash can stand for. Editors disagree.
const DASHES: [[&str; 2]; 3] = [["-", "--"], ["--", "---"], ["-", "-"]];
/// An equals sign without percent-encoding, with one layer of it, and with two.
const EQUALS: [&str; 3] = ["=", "%3D", "%253D"];
/// The note is among this many parameters. The limit keeps the search for it fast.
const PARAMETERS_MAX: usize = 24;

/// Repairs `link`, and reads it with `parse`. A repaired link begins with `#`.
///
/// `parse` gets the unchanged link if it needs no repair, or unless exactly one repair is valid.
///
/// ```
/// use raftarium_sim::share::repair;
///
/// let read = repair::read("<https://example.org/#lesson=3&amp;beat=2>.", |link| link.parse::<String>());
/// assert_eq!(read.as_deref(), Ok("#lesson=3&beat=2"));
/// ```
///
/// # Errors
///
/// The error of `parse`. It is about the repaired link, if there is one.
pub fn read<T, E>(link: &str, parse: impl Fn(&str) -> Result<T, E>) -> Result<T, E> {
    let (mut valid, mut first_error) = (Vec::new(), None);
    for repaired in repairs(link) {
        match parse(&repaired) {
            Ok(read) => valid.push(read),
            Err(error) => _ = first_error.get_or_insert(error),
        }
    }

    match valid.pop() {
        Some(read) if valid.is_empty() => Ok(read),
        _ => parse(link).map_err(|error| first_error.unwrap_or(error)),
    }
}

/// Returns the possible originals of a link. There are none if the link is intact.
fn repairs(link: &str) -> Vec<String> {
    if link.len() > LINK_MAX {
        return Vec::new();
    }

    let link = &link[link.find('#').unwrap_or(0)..];
    let Split { parameters, note } = split_note(&without_quoted_printable(link));
    let parameters = plain(&parameters);
    if parameters.split('&').any(has_two_numbers) {
        return Vec::new();
    }

    let parameters = without_blanks(&parameters);
    let mut repairs = Vec::new();
    for [en, em] in DASHES {
        let parameters = without_tracking(&parameters.replace('–', en).replace('—', em));
        let repaired = format!("#{}{note}", without_end(&parameters));
        if !repairs.contains(&repaired) && repaired[1..] != *fragment(link) {
            repairs.push(repaired);
        }
    }
    repairs
}

fn fragment(link: &str) -> &str {
    link.split_once('#').map_or(link, |(_, fragment)| fragment)
}

/// Reverses the encoding of mail (RFC 2045, §6.7): `=3D` is an equals sign, and any other `=` ends a line.
fn without_quoted_printable(link: &str) -> String {
    // The first sign may end a line. Later signs prove nothing, because a note can begin with `3D`.
    let start = link.split("note=").next().unwrap_or_default();
    if !start.split('=').skip(1).take(2).any(|piece| piece.starts_with("3D")) {
        return link.into();
    }

    let mut text = String::new();
    for piece in link.split('=') {
        if piece.starts_with("3D") {
            text.push('=');
        }
        text.push_str(piece.strip_prefix("3D").unwrap_or(piece).trim_start_matches(['\r', '\n']));
    }
    text
}

/// A link, divided into its note and everything else.
struct Split {
    parameters: String,
    /// Begins with `&note=`. Empty without a note.
    note: String,
}

fn split_note(link: &str) -> Split {
    let sign_at = |(place, _)| Some((place, EQUALS.iter().position(|sign| link[place..].starts_with(sign))?));
    for (place, layers) in link.match_indices(['=', '%']).filter_map(sign_at).take(PARAMETERS_MAX) {
        let before = plain(&link[..place]);
        if without_blanks(&before).rsplit('&').next() != Some("note") {
            continue;
        }

        // The note has as many layers of encoding as its equals sign.
        let rest = (0..layers).fold(String::from(&link[place + EQUALS[layers].len()..]), |rest, _| decoded(&rest));
        let (note, after) = rest.split_at(rest.find('&').unwrap_or(rest.len()));
        let before = before.rsplit_once('&').map_or("", |(before, _)| before);
        return Split { parameters: format!("#{before}{after}"), note: format!("&note={note}") };
    }
    Split { parameters: link.into(), note: String::new() }
}

/// Returns the text after `#` without escapes, and with the ASCII form of typographic characters.
fn plain(link: &str) -> String {
    // The browser adds a layer of percent-encoding to the two of a chat program.
    let mut text: String = decoded(&decoded(&decoded(fragment(link)))).chars().map(ascii).collect();
    for (escape, meaning) in ESCAPES {
        text = text.replace(escape, meaning);
    }
    if link.contains('#') { text.trim_start_matches('#').into() } else { fragment(&text).into() }
}

/// Removes one layer of percent-encoding.
fn decoded(text: &str) -> String {
    let mut pieces = text.split('%');
    let mut bytes = Vec::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        let byte = piece.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok());
        bytes.push(byte.unwrap_or(b'%'));
        bytes.extend(&piece.as_bytes()[if byte.is_some() { 2 } else { 0 }..]);
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

fn ascii(letter: char) -> char {
    /// The distance between a full-width form and its ASCII character.
    const FULL_WIDTH: u32 = 0xFEE0;
    match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - FULL_WIDTH).unwrap_or(letter),
        '\u{2010}'..='\u{2012}' | '\u{2212}' => '-',
        '。' => '.',
        _ => letter,
    }
}

/// Whether a space divides the seed or the number of servers. The second number may be outside of the link.
fn has_two_numbers(parameter: &str) -> bool {
    let is_gap = |three: &[u8]| matches!(three, [b'0'..=b'9', b' ', b'0'..=b'9']);
    (parameter.starts_with("seed=") || parameter.starts_with("servers=")) && parameter.as_bytes().windows(3).any(is_gap)
}

/// Removes spaces, line breaks, invisible characters, and the marks of quoted mail.
fn without_blanks(text: &str) -> String {
    let is_invisible =
        |letter: char| matches!(u32::from(letter), 0xAD | 0x200B..=0x200F | 0x202A..=0x202E | 0x2060..=0x2069 | 0xFEFF);
    text.chars().filter(|&letter| !letter.is_whitespace() && letter != '>' && !is_invisible(letter)).collect()
}

/// Removes tracking parameters, and the equals signs that a mail program has left in compressed text.
fn without_tracking(parameters: &str) -> String {
    let mut kept = Vec::new();
    for parameter in parameters.split(['&', '?']) {
        match parameter.split_once('=') {
            _ if parameter.is_empty() || TRACKING.iter().any(|start| parameter.starts_with(start)) => {}
            Some((name, value)) if PACKED.contains(&name) => kept.push(format!("{name}={}", value.replace('=', ""))),
            _ => kept.push(parameter.into()),
        }
    }
    kept.join("&")
}

/// Removes the punctuation after a link, and the Chinese or Japanese text that follows it without a space.
fn without_end(link: &str) -> &str {
    let is_outside = |letter: char| !letter.is_ascii() || ")]}\"'`!*|<".contains(letter);
    let (inside, rest) = link.split_at(link.find(is_outside).unwrap_or(link.len()));
    let is_in_value = inside.ends_with('=') || rest.chars().nth(1).is_some_and(|next| next.is_ascii_alphanumeric());

    let link = if is_in_value || rest.contains('=') { link } else { inside };
    link.trim_end_matches(['.', ',', ':', ';', '&'])
}

#[cfg(test)]
mod tests;
