//! All words of the panel.

use alloc::format;
use alloc::string::{String, ToString};

use super::chart::Bar;
use super::reason::Reason;
use crate::model::address::ClientId;
use crate::model::key::{KeyOp, KeyOutput};
use crate::model::request::{Request, RequestStatus};
use crate::model::text::count;
use crate::pictures::labels::Labels;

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
#[derive(Clone, Debug, Default)]
pub(super) struct Verdict {
    /// The name of the verdict in a language file.
    pub(super) key: &'static str,
    pub(super) title: String,
    pub(super) text: String,
    pub(super) is_violation: bool,
}

impl Verdict {
    /// Returns the verdict in the language of `labels`. A translation replaces the title, and has no reasons.
    pub(super) fn translated(&self, labels: &Labels) -> Self {
        match labels.find(self.key) {
            Some(text) if self.title.is_empty() => Self { text: text.into(), ..self.clone() },
            Some(title) => Self { title: title.into(), text: String::new(), ..*self },
            None => self.clone(),
        }
    }
}

pub(super) fn no_requests() -> Verdict {
    let text =
        "No requests yet. When you write or read a value, the request gets a bar here, from its sending to its answer.";
    Verdict { key: "no_requests", text: text.into(), ..Verdict::default() }
}

pub(super) fn no_results() -> Verdict {
    Verdict {
        key: "no_results",
        text: "A bar lasts from the sending of a request to its answer.".into(),
        ..Verdict::default()
    }
}

pub(super) fn linearizable() -> Verdict {
    let text = "It is the order of the dots. Such answers are called linearizable.".into();
    Verdict { key: "linearizable", title: "One order explains all answers.".into(), text, is_violation: false }
}

pub(super) fn cant_tell(key: &str) -> Verdict {
    let text = format!("The requests for {} have too many possible orders to try.", clip(key));
    Verdict { key: "cant_tell", title: "Can’t tell.".into(), text, is_violation: false }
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
    Verdict {
        key: "not_linearizable",
        title: "No order explains all answers.".into(),
        text: text + " This is not linearizable.",
        is_violation: true,
    }
}

/// Returns the words at the beginning of a bar.
pub(super) fn request(request: &Request, wording: Wording, labels: &Labels) -> String {
    let (key, op) = KeyOp::of(&request.op);
    let (key, is_full) = (clip(key), wording == Wording::Full);
    // The short forms need no translation.
    let is_english = is_full && labels.find("request_write").is_none();
    let text = match op {
        KeyOp::Get => labels.fill("request_read", "read {key}", "key", &key),
        KeyOp::Put { value } if is_full => {
            labels.fill("request_write", "write {write}", "write", &format!("{key}={}", clip(&value)))
        }
        KeyOp::Put { value } => format!("{key}={}", clip(&value)),
        KeyOp::Delete => format!("delete {key}"),
        KeyOp::CompareAndSet { expected, value } => {
            format!("{key}={} if {}", clip(&value), expected.as_deref().map_or_else(|| "unset".into(), clip))
        }
        KeyOp::Increment { by } if is_english => format!("add {} to {key}", clip(&by.to_string())),
        KeyOp::Increment { by } => format!("{key}{}", clip(&format!("{by:+}"))),
    };
    match request.retries {
        0 => text,
        retries => format!("{text}, {}{}×", if is_english { "sent " } else { "" }, retries + 1),
    }
}

/// Returns the words at the end of a bar.
pub(super) fn outcome(bar: &Bar, wording: Wording, labels: &Labels) -> String {
    let words = match (bar.request.result(), &bar.request.status) {
        (Some(KeyOutput::Done), _) if wording == Wording::Short => "",
        (Some(KeyOutput::Done | KeyOutput::Swapped(true)), _) => labels.text("done", "saved"),
        (Some(KeyOutput::Swapped(false)), _) => labels.text("not set", "not set"),
        (Some(KeyOutput::Value(None)), _) => return format!("→ {}", labels.text("no_value", NO_VALUE)),
        (Some(result), _) => return format!("→ {}", output(result)),
        (None, _) if bar.span.ended.is_some() && matches!(KeyOp::of(&bar.request.op).1, KeyOp::Get) => {
            labels.text("failed", "refused")
        }
        (None, _) if bar.span.ended.is_some() => labels.text("failed", "not saved"),
        (None, RequestStatus::Waiting) => labels.text("waiting", "waiting"),
        (None, RequestStatus::Unknown { .. }) => labels.text("unanswered", "no answer"),
        // A server has refused one copy of the request, but another copy may take effect.
        (None, RequestStatus::Answered { .. }) => labels.text("unanswered", "unknown"),
    };
    words.into()
}

/// Describes a bar for screen readers.
pub(super) fn describe(bar: &Bar) -> String {
    let english = &Labels::default();
    let (asked, outcome) = (request(&bar.request, Wording::Full, english), outcome(bar, Wording::Full, english));
    format!("{}: {asked}, {}.", client(bar.request.client, Wording::Full, english), outcome.replace('→', "returned"))
}

/// Describes the order of the dots for screen readers.
pub(super) fn order(requests: &[String]) -> String {
    format!("The order of the dots: {}.", requests.join("; "))
}

pub(super) fn client(client: ClientId, wording: Wording, labels: &Labels) -> String {
    if wording == Wording::Full {
        format!("{} {}", labels.text("client", "Client"), client.0)
    } else {
        client.to_string()
    }
}

pub(super) fn hidden(requests: usize, labels: &Labels) -> String {
    let english = format!("{} not shown", count(requests as u64, "other request", "other requests"));
    labels.fill("not_shown", &english, "count", &requests.to_string())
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
