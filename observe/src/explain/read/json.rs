//! Reads an object in JSON: the line of a program, or the record of a collector that contains one.

use serde_json::{Deserializer, Map, Value};

use super::envelope::{Envelope, Labels};
use super::fields::{Field, Fields};
use super::forms::Found;
use super::line::{Form, Level, Line, Style, quoted};
use crate::moment::{since_1970, stamp};

/// The keys under which collectors keep a line. Earlier ones win.
const MESSAGES: [&str; 11] =
    ["log", "line", "_raw", "textpayload", "message", "@message", "content", "body", "_msg", "msg", "log_message"];
/// Collectors put their fields at most this deep.
const DEPTH: usize = 3;

/// An object at the start of a text.
pub(super) enum Object<'a> {
    Known(Found<'a>),
    /// It has no message, and takes so many bytes.
    Other {
        length: usize,
    },
}

/// The fields of an object, as far as they are there.
pub(super) struct Read<'a> {
    pub(super) all: Fields<'a>,
    pub(super) is_cut: bool,
    length: usize,
}

/// Whether a column or key with this name holds the line.
pub(super) fn is_message(key: &str) -> bool {
    MESSAGES.iter().any(|known| known.eq_ignore_ascii_case(key))
}

/// Reads the object at the start of `text`.
pub(super) fn read(text: &str) -> Object<'_> {
    let Read { all, is_cut, length } = fields(text);
    if has_keys_of_program(|key| all.has(key)) || is_cut && all.has("level") && all.has("ts") {
        let written = if is_cut { text } else { &text[..length] };
        return Object::Known(Found::Line(Line { written: written.into(), is_cut, ..program(all) }));
    }
    match record(&all.into_map()) {
        Some((envelope, message)) => Object::Known(Found::Inside(Envelope { is_cut, ..envelope }, message)),
        None => Object::Other { length },
    }
}

/// Reads the fields of the object at the start of `text`.
pub(super) fn fields(text: &str) -> Read<'_> {
    if let Some((all, length)) = first(text) {
        return Read { all, is_cut: false, length };
    }
    let mut all = Map::new();
    let mut rest = text;
    while let Some(next) = rest.trim_start().strip_prefix(['{', ','])
        && let Some((key, length)) = first::<String>(next)
        && let Some(value) = next[length..].trim_start().strip_prefix(':')
    {
        // Without a sign after it, a number may lack digits.
        if let Some((whole, length)) =
            first::<Value>(value).filter(|(whole, end)| whole.is_string() || *end < value.len())
        {
            all.insert(key, whole);
            rest = &value[length..];
            continue;
        }
        // The start of a message is useful. The start of an id or a number would mislead.
        let words = value.rsplit_once(' ').map(|(words, _)| words).filter(|_| is_message(&key));
        if let Some(words) = if key == "error" { Some(value.trim_end_matches(['\\', '>'])) } else { words } {
            all.extend(quoted(&format!("{}\"", words.trim_start())).map(|words| (key, words.into())));
        }
        break;
    }
    Read { all: all.into(), is_cut: true, length: text.len() - rest.len() }
}

/// Returns the value at the start of `text`, and its length.
fn first<'a, T: serde::Deserialize<'a>>(text: &'a str) -> Option<(T, usize)> {
    let mut values = Deserializer::from_str(text).into_iter();
    let value = values.next()?.ok()?;
    Some((value, values.byte_offset()))
}

/// Whether zap or hclog wrote these fields. Some collectors only rename the message.
pub(super) fn is_program(fields: &Map<String, Value>) -> bool {
    has_keys_of_program(|key| fields.contains_key(key))
}

fn has_keys_of_program(has: impl Fn(&str) -> bool) -> bool {
    has("msg") && (has("level") || has("ts") || has("caller"))
        || has("@level") && !has("log")
        || has("message") && has("caller")
}

fn program(mut fields: Fields<'_>) -> Line<'_> {
    let style = if fields.has("@level") { Style::HashiCorp } else { Style::Other };
    let mut labels = Labels::default();
    // A collector can add its fields to those of the program, which has its own `host` and `node`.
    for key in ["kubernetes", "kubernetes.pod_name", "kubernetes.pod.name", "host.name", "hostname", "_HOSTNAME"] {
        if let Some(value) = fields.get(key) {
            visit(key, &value.clone().into_value(), 1, &mut |key, value| labels.add(key, value));
        }
    }
    let mut take = |keys: &[&str]| keys.iter().find_map(|key| fields.remove(key)).map(Field::into_text);
    let time = if style == Style::HashiCorp {
        take(&["@timestamp"])
    } else {
        take(&["ts", "time", "@timestamp", "timestamp"])
    };
    Line {
        stamp: time.and_then(|time| stamp(&time).map(|(stamp, _)| stamp).or_else(|| since_1970(&time))),
        source: labels.envelope().source.map(Into::into),
        style,
        form: Form::Logged,
        level: take(&["@level", "level"]).and_then(|level| Level::read(&level)),
        module: take(&["@module", "caller"]).unwrap_or_default(),
        text: take(&["@message", "msg", "message"]).unwrap_or_default(),
        fields,
        ..Line::default()
    }
}

/// Returns the line in the record of a collector, and the meaning of the other fields.
pub(super) fn record(fields: &Map<String, Value>) -> Option<(Envelope, String)> {
    let mut labels = Labels::default();
    let mut best: Option<(usize, &Value)> = None;
    for (key, value) in fields {
        visit(key, value, 0, &mut |key, value| {
            // The line itself is better than its parsed fields, and these are better than the bare message.
            let rank = match value {
                Value::Object(inner) => is_program(inner).then_some(3),
                Value::String(_) | Value::Array(_) => MESSAGES.iter().position(|known| known.eq_ignore_ascii_case(key)),
                _ => None,
            };
            match rank {
                Some(rank) if best.is_none_or(|(known, _)| rank < known) => best = Some((rank, value)),
                Some(_) => {}
                None => labels.add(key, value),
            }
        });
    }
    let message = match best?.1 {
        Value::String(text) => text.clone(),
        // journald writes a text with colours as a list of bytes.
        Value::Array(bytes) => {
            let bytes: Option<Vec<u8>> = bytes.iter().map(|byte| byte.as_u64()?.try_into().ok()).collect();
            String::from_utf8_lossy(&bytes?).into_owned()
        }
        other => other.to_string(),
    };
    Some((labels.envelope(), message))
}

/// Calls `see` with a field, and with the fields inside it. `host: {name: …}` counts as `host`.
fn visit<'v>(key: &str, value: &'v Value, depth: usize, see: &mut dyn FnMut(&str, &'v Value)) {
    see(key, value);
    for (inner, value) in value.as_object().filter(|inner| depth < DEPTH && !is_program(inner)).into_iter().flatten() {
        visit(if inner == "name" { key } else { inner }, value, depth + 1, see);
    }
}
