//! All words of the panel.

use alloc::format;
use alloc::string::{String, ToString};

use super::chart::Bar;
use super::reason::Reason;
use crate::model::address::ClientId;
use crate::model::key::{KeyOp, KeyOutput};
use crate::model::request::{Request, RequestStatus};
use crate::model::text::count;

pub(super) const EMPTY: &str =
    "No requests yet. When you write or read a value, the request gets a bar here, from its sending to its answer.";
pub(super) const TIME: &str = "time →";
pub(super) const NO_VALUE: &str = "no value";
pub(super) const CANT_TELL: &str = "can’t tell";

/// How many words the bars have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Wording {
    Full,
    Short,
}

/// The text below the bars.
#[derive(Debug, Default)]
pub(super) struct Verdict {
    pub(super) title: &'static str,
    pub(super) text: String,
    pub(super) is_violation: bool,
}

pub(super) fn no_results() -> Verdict {
    Verdict { text: "A bar lasts from the sending of a request to its answer.".into(), ..Verdict::default() }
}

pub(super) fn linearizable() -> Verdict {
    let text = "It is the order of the dots. Such answers are called linearizable.".into();
    Verdict { title: "One order explains all answers.", text, is_violation: false }
}

pub(super) fn cant_tell(key: &str) -> Verdict {
    let text = format!("The requests for {} have too many possible orders to try.", clip(key));
    Verdict { title: "Can’t tell.", text, is_violation: false }
}

pub(super) fn violation(culprit: &Request, reason: Option<&Reason<'_>>) -> Verdict {
    let (key, op) = KeyOp::of(&culprit.op);
    let (key, given) = (clip(key), culprit.result().map(output).unwrap_or_default());
    let subject = match op {
        KeyOp::Get => "read",
        KeyOp::Increment { .. } => "increment",
        _ => "write",
    };

    let text = match reason {
        Some(Reason::Overwritten { by, value }) => {
            let fact = match (&by.op, value) {
                (KeyOp::Get, _) => format!("another read had returned {}", self::value(value.as_deref())),
                (_, Some(value)) => format!("{key}={} was saved", clip(value)),
                (_, None) => format!("{key} was deleted"),
            };
            format!("The read returned {given}, but {fact} before it began.")
        }
        Some(Reason::OnlyAnswer { value, right }) => {
            let state = value.as_deref().map_or_else(|| "had no value".into(), |value| format!("was {}", clip(value)));
            format!("The {subject} returned {given}, but {key} {state}, so it had to return {}.", output(right))
        }
        None => format!("The {subject} returned {given}, which fits no order of the requests."),
    };
    Verdict { title: "No order explains all answers.", text: text + " This is not linearizable.", is_violation: true }
}

/// Returns the words at the beginning of a bar.
pub(super) fn request(request: &Request, wording: Wording) -> String {
    let (key, op) = KeyOp::of(&request.op);
    let (key, is_full) = (clip(key), wording == Wording::Full);
    let text = match op {
        KeyOp::Get => format!("read {key}"),
        KeyOp::Put { value } if is_full => format!("write {key}={}", clip(&value)),
        KeyOp::Put { value } => format!("{key}={}", clip(&value)),
        KeyOp::Delete => format!("delete {key}"),
        KeyOp::CompareAndSet { expected, value } => {
            format!("{key}={} if {}", clip(&value), expected.as_deref().map_or_else(|| "unset".into(), clip))
        }
        KeyOp::Increment { by } if is_full => format!("add {} to {key}", clip(&by.to_string())),
        KeyOp::Increment { by } => format!("{key}{}", clip(&format!("{by:+}"))),
    };
    match request.retries {
        0 => text,
        retries => format!("{text}, {}{}×", if is_full { "sent " } else { "" }, retries + 1),
    }
}

/// Returns the words at the end of a bar.
pub(super) fn outcome(bar: &Bar, wording: Wording) -> String {
    let words = match (bar.request.result(), &bar.request.status) {
        (Some(KeyOutput::Done), _) if wording == Wording::Short => "",
        (Some(KeyOutput::Done | KeyOutput::Swapped(true)), _) => "saved",
        (Some(KeyOutput::Swapped(false)), _) => "not set",
        (Some(result), _) => return format!("→ {}", output(result)),
        (None, _) if bar.span.ended.is_some() && matches!(KeyOp::of(&bar.request.op).1, KeyOp::Get) => "refused",
        (None, _) if bar.span.ended.is_some() => "not saved",
        (None, RequestStatus::Waiting) => "waiting",
        (None, RequestStatus::Unknown { .. }) => "no answer",
        // A server has refused one copy of the request, but another copy may take effect.
        (None, RequestStatus::Answered { .. }) => "unknown",
    };
    words.into()
}

/// Describes a bar for screen readers.
pub(super) fn describe(bar: &Bar) -> String {
    let (asked, outcome) = (request(&bar.request, Wording::Full), outcome(bar, Wording::Full));
    format!("{}: {asked}, {}.", client(bar.request.client, Wording::Full), outcome.replace('→', "returned"))
}

/// Describes the order of the dots for screen readers.
pub(super) fn order(requests: &[String]) -> String {
    format!("The order of the dots: {}.", requests.join("; "))
}

pub(super) fn client(client: ClientId, wording: Wording) -> String {
    if wording == Wording::Full { format!("Client {}", client.0) } else { client.to_string() }
}

pub(super) fn hidden(requests: usize) -> String {
    format!("{} not shown", count(requests as u64, "other request", "other requests"))
}

pub(super) fn value(value: Option<&str>) -> String {
    match value {
        None => NO_VALUE.into(),
        Some("") => "“”".into(),
        Some(value) => clip(value),
    }
}

fn output(output: &KeyOutput) -> String {
    match output {
        KeyOutput::Value(found) => value(found.as_deref()),
        KeyOutput::Number(sum) => clip(&sum.to_string()),
        KeyOutput::Swapped(_) => format!("“{output}”"),
        KeyOutput::Done | KeyOutput::NotANumber => output.to_string(),
    }
}

/// Shortens a key or a value, so that the longest request still fits on a phone. Numbered values differ at their ends.
pub(super) fn clip(text: &str) -> String {
    const WHOLE_MAX: usize = 7;
    const SHOWN: usize = 3;
    let length = text.chars().count();
    if length <= WHOLE_MAX {
        return text.into();
    }
    text.chars().take(SHOWN).chain(['…']).chain(text.chars().skip(length - SHOWN)).collect()
}
