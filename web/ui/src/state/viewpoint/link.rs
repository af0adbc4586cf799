//! Writes a viewpoint as parameters of a link, and reads it back.
//! `docs/contributing/stored-data.md` describes the parameters.

use std::fmt::Write;

use raftarium_sim::core::{Instant, LogIndex, NodeId};
use raftarium_sim::why::{Question, Thing};
use raftarium_sim::{PacketId, RecordId, RequestId, Shared};
use serde_json::Value;

use super::{NOTE_MAX, PANELS, RunPosition, Viewpoint, note_of};
use crate::addresses::{Parameter, escapes};
use crate::state::address::{number, short};

impl Viewpoint {
    /// Returns the parameters, each beginning with `&`. The note comes last, so a shortened link loses it first.
    pub(crate) fn to_link(&self) -> String {
        let parameters = [
            ("event", self.event.map(|event| event.to_string())),
            ("side", self.inspects_b.then(|| "b".to_owned())),
            ("panel", PANELS.iter().find(|(table, _)| Some(*table) == self.panel).map(|(_, name)| (*name).to_owned())),
            ("select", self.selected.map(name)),
            ("why", self.why.and_then(write_question)),
            ("asked", self.asked.map(write_moment)),
            ("reason", self.reason.map(|began| began.0.to_string())),
            ("note", (!self.note.is_empty()).then(|| encode(&self.note))),
        ];
        parameters.into_iter().filter_map(|(name, value)| Some(format!("&{name}={}", value?))).collect()
    }

    /// Reads one parameter. Returns whether it belongs to a viewpoint.
    pub(crate) fn read(&mut self, parameter: &Parameter) -> bool {
        let Some(value) = parameter.value.as_deref() else { return false };
        let is_valid = match parameter.name.as_str() {
            "event" => store(&mut self.event, number(value)),
            "side" => {
                self.inspects_b = value == "b";
                self.inspects_b
            }
            "panel" => store(&mut self.panel, PANELS.iter().find(|(_, name)| *name == value).map(|(table, _)| *table)),
            "select" => store(&mut self.selected, read_thing(value)),
            "why" => store(&mut self.why, read_question(value)),
            "asked" => store(&mut self.asked, read_moment(value)),
            "reason" => store(&mut self.reason, number(value).map(RecordId)),
            "note" => {
                self.read_note(value);
                true
            }
            _ => return false,
        };

        if !is_valid {
            let given = short(&parameter.to_string());
            self.report(format!("The page ignores “{given}” in this link, because it is invalid."));
        }
        true
    }

    /// Tells the reader that the run opens without this parameter.
    pub(crate) fn report_unknown(&mut self, parameter: &Parameter) {
        let given = short(&parameter.to_string());
        self.report(format!("The page ignores “{given}” in this link, because a run has no such parameter."));
    }

    fn read_note(&mut self, value: &str) {
        let text = escapes::decode_hex(&value.replace('+', " "), b'%');
        self.note = note_of(&text);
        if text.chars().count() > NOTE_MAX {
            self.report(format!("The note is too long. The page shows its first {NOTE_MAX} characters."));
        }
    }

    /// Keeps only the first flaw, because a link can have thousands of them.
    fn report(&mut self, flaw: String) {
        self.flaw.get_or_insert(flaw);
    }
}

/// Stores the value of a parameter. Returns whether it is valid.
fn store<T>(field: &mut Option<T>, value: Option<T>) -> bool {
    *field = value;
    field.is_some()
}

/// Returns the name of an object in a link: `server-3`, `entry-1-2`.
pub(super) fn name(thing: Thing) -> String {
    match thing {
        Thing::Cluster => "cluster".to_owned(),
        Thing::Server(id) => format!("server-{}", id.0),
        Thing::Link { from, to } => format!("link-{}-{}", from.0, to.0),
        Thing::Packet(id) => format!("message-{}", id.0),
        Thing::Entry { server, index } => format!("entry-{}-{}", server.0, index.0),
        Thing::Request(id) => format!("request-{}", id.0),
        Thing::Violation(place) => format!("violation-{place}"),
    }
}

fn read_thing(text: &str) -> Option<Thing> {
    let mut parts = text.split('-');
    let kind = parts.next()?;
    let numbers: Vec<u32> = parts.map(|part| number(part)?.try_into().ok()).collect::<Option<_>>()?;

    let node = |id: u32| NodeId(id.into());
    match (kind, &numbers[..]) {
        ("cluster", []) => Some(Thing::Cluster),
        ("server", &[id]) => Some(Thing::Server(node(id))),
        ("link", &[from, to]) if from != to => Some(Thing::Link { from: node(from), to: node(to) }),
        ("message", &[id]) => Some(Thing::Packet(PacketId(id.into()))),
        ("entry", &[id, index @ 1..=u32::MAX]) => {
            Some(Thing::Entry { server: node(id), index: LogIndex(index.into()) })
        }
        ("request", &[id]) => Some(Thing::Request(RequestId(id))),
        ("violation", &[place]) => Some(Thing::Violation(place)),
        _ => None,
    }
}

/// Writes `NotCommitted-entry-1-2`. The kind of question has its serialized name.
fn write_question(Question { asks, about }: Question) -> Option<String> {
    Some(format!("{}-{}", serde_json::to_value(asks).ok()?.as_str()?, name(about)))
}

fn read_question(text: &str) -> Option<Question> {
    let (asks, about) = text.split_once('-')?;
    Some(Question { asks: serde_json::from_value(Value::from(asks)).ok()?, about: read_thing(about)? })
}

/// Writes the time in milliseconds, and then the event: `295.573-2`.
fn write_moment(RunPosition { at, event }: RunPosition) -> String {
    let event = event.map_or_else(String::new, |event| format!("-{event}"));
    format!("{}.{:03}{event}", at.as_micros() / 1_000, at.as_micros() % 1_000)
}

fn read_moment(text: &str) -> Option<RunPosition> {
    match text.split_once('-') {
        Some((time, event)) => Some(RunPosition { at: read_time(time)?, event: Some(number(event)?) }),
        None => Some(RunPosition { at: read_time(text)?, event: None }),
    }
}

/// Reads a time by the rules of `at=`.
fn read_time(text: &str) -> Option<Instant> {
    Shared::from_link(&format!("#at={text}")).ok()?.at
}

/// Encodes text as a web form does. It also encodes all punctuation, which chat programs cut off the end of a link.
fn encode(text: &str) -> String {
    let mut encoded = String::new();
    for byte in text.bytes() {
        match byte {
            b' ' => encoded.push('+'),
            _ if byte.is_ascii_alphanumeric() => encoded.push(byte.into()),
            _ => _ = write!(encoded, "%{byte:02X}"),
        }
    }
    encoded
}
