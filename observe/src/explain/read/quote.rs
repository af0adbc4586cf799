//! Shortens a line for a quotation.

use std::borrow::Cow;
use std::ops::Range;

use super::line::Line;

/// The longest quotation of an event, in characters. A server can have tens of thousands of them.
pub(super) const SHOWN: usize = 400;

/// Returns the line as the program wrote it, up to `most` characters. That must be at least [`SHOWN`].
///
/// A longer line keeps its message and its error, and has `…` at each cut.
pub(super) fn quote<'l>(line: &'l Line<'_>, most: usize) -> Cow<'l, str> {
    let text = &*line.written;
    if text.len() <= most || text.chars().nth(most).is_none() {
        return text.into();
    }
    let message = value(text, &["\"msg\":", "\"@message\":", "\"message\":"]).unwrap_or_default();
    let error = value(text, &["\"error\":", "\"err\":", " error=", " err="]);
    // In a line of text, the result comes last. An error of Go ends with its first cause.
    let error = error.or_else(|| line.fields.is_empty().then(|| text.len() - 120..text.len())).unwrap_or_default();
    let message = message.start..message.end.min(message.start + if error.is_empty() { 280 } else { 130 });
    let room = (most - 5 - message.len()).saturating_sub(if message.is_empty() { 160 } else { 50 });
    let mut parts = vec![message];
    if error.len() <= room {
        parts.push(error);
    } else {
        parts.extend([error.start..error.start + room / 3, error.end - (room - room / 3)..error.end]);
    }
    parts.retain(|part| !part.is_empty());
    parts.sort_by_key(|part| part.start);
    // The start of the line gets the remaining room. Parts that it reaches need none of their own.
    let mut head = most - 5 - parts.iter().map(Range::len).sum::<usize>();
    for part in &parts {
        head += if part.start <= head { part.len() } else { 0 };
    }
    let (mut short, mut end) = (String::new(), 0);
    for part in std::iter::once(0..head).chain(parts) {
        let boundary = |at: usize| (0..=at.min(text.len())).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0);
        let (from, to) = (boundary(part.start).max(end), boundary(part.end));
        if from < to {
            short += if from > end { "…" } else { "" };
            short += &text[from..to];
            end = to;
        }
    }
    short += if end < text.len() { "…" } else { "" };
    short.into()
}

/// Returns the place of the first of these keys, with its value.
fn value(text: &str, keys: &[&str]) -> Option<Range<usize>> {
    let (start, key) = keys.iter().find_map(|key| Some((text.find(key)?, key)))?;
    let value = text[start + key.len()..].trim_start();
    let mut is_escaped = false;
    let closes = |c: char| {
        let closes = c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        closes
    };
    let rest = value.strip_prefix('"').and_then(|inside| Some(inside.len() - inside.find(closes)? - 1));
    Some(start..text.len() - rest.unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_message_of_a_shortened_line_has_both_ends_wherever_the_cut_falls() {
        for (before, inside) in (0..400).step_by(7).flat_map(|before| [0, 200, 700].map(|inside| (before, inside))) {
            let (padding, path) = ("a".repeat(before), "b".repeat(inside));
            let start = r#"{"level":"fatal","ts":"2026-05-04T09:00:31.100Z","caller":"etcdmain/etcd.go:204""#;
            for text in [
                format!(r#"{start},"id":"{padding}","msg":"failed to save","error":"write {path}: disk full"}}"#),
                format!(r#"{start},"msg":"failed to save","id":"{padding}","error":"write {path}: disk full"}}"#),
            ] {
                let message = crate::explain::read::message::message(&quote(&Line::read(&text), SHOWN));
                assert!(message.starts_with("failed to save") && message.ends_with("disk full"), "{text}: {message}");
            }
        }
    }

    #[test]
    fn a_long_line_keeps_its_message_and_its_error() {
        let filler = "é".repeat(700);
        for text in [
            format!(
                r#"{{"level":"warn","msg":"failed to save","request":"{filler}","error":"disk full","stacktrace":"{filler}"}}"#
            ),
            format!(r#"{{"level":"warn","a":"{filler}","error":"write {filler}: disk full","msg":"failed to save"}}"#),
            format!(
                r#"2025-08-15T03:44:30.667Z [ERROR] raft: failed to save: a={filler} error="disk full" b={filler}"#
            ),
            format!("2025-03-11 19:18:06.113000 W | etcdserver: failed to save {filler} (disk full)"),
        ] {
            let line = Line::read(&text);
            let short = quote(&line, SHOWN);
            assert!(
                short.chars().count() <= SHOWN && short.contains("failed to save") && short.contains("disk full"),
                "{short}"
            );
            let mut rest = &*text;
            for part in short.split('…') {
                rest = rest.split_once(part).expect("an unaltered part").1;
            }
        }
    }
}
