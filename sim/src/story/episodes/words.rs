//! Collects the words of a line, together with the decisions that they state.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, Instant, NodeId};

use super::sentences::Sentences;
use super::{Line, Meter, Topic};
use crate::explanations::why::{Asks, Question, Thing};
use crate::model::op::Op;
use crate::model::reason::{self, Decision};
use crate::model::request::RequestId;
use crate::model::text::{list, shorten};
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::timeline::Timeline;

/// More names than these don't fit into a line.
const NAMES_MAX: usize = 5;

/// An event with its reason. The story keeps both, because the timeline may drop their record.
#[derive(Clone, Debug)]
pub(super) struct Decided {
    pub(super) event: Event,
    pub(super) decision: Decision,
}

impl Decided {
    /// Returns `None` if the record is no decision.
    pub(super) fn of(record: &Record, timeline: &Timeline) -> Option<Self> {
        let TraceEvent::Node { server, event } = &record.what else { return None };
        let reason = timeline.reason(record.id)?.clone();
        Some(Self { event: event.clone(), decision: Decision { record: record.id, server: *server, reason } })
    }
}

/// The parts of a [`Line`] that depend on its episode.
pub(super) struct Words {
    pub(super) topic: Topic,
    pub(super) text: String,
    /// A second sentence, which the stage shows in smaller type.
    pub(super) detail: Option<String>,
    pub(super) meter: Option<Meter>,
    pub(super) entry: Option<EntryId>,
    pub(super) request: Option<RequestId>,
    /// Whether the state of the cluster after the event explains the sentence.
    pub(super) has_effects: bool,
    pub(super) question: Option<Question>,
    /// The sentences behind "Why?".
    reasons: Vec<String>,
    /// The general rules, which follow the reasons. Each appears once.
    rules: Vec<&'static str>,
    decisions: Vec<Decision>,
}

impl Words {
    pub(super) const fn new(topic: Topic, text: String) -> Self {
        Self {
            topic,
            text,
            detail: None,
            entry: None,
            request: None,
            has_effects: false,
            meter: None,
            question: None,
            reasons: Vec::new(),
            rules: Vec::new(),
            decisions: Vec::new(),
        }
    }

    pub(super) fn with_detail(self, detail: Option<String>) -> Self {
        Self { detail, ..self }
    }

    pub(super) const fn ask(&mut self, asks: Asks, about: Thing) {
        self.question = Some(Question { asks, about });
    }

    pub(super) fn add_reason(&mut self, sentence: String) {
        self.reasons.push(sentence);
    }

    pub(super) fn add_rule(&mut self, rule: &'static str) {
        if !self.rules.contains(&rule) {
            self.rules.push(rule);
        }
    }

    /// States a decision with its compared values and its rule.
    pub(super) fn add_decision(&mut self, Decided { event, decision }: &Decided) {
        self.reasons.extend(reason::sentence(decision.server, event, Some(&decision.reason)));
        self.add_rule(reason::rule(event, &decision.reason));
        self.decisions.push(decision.clone());
    }

    pub(super) fn into_line(self, began: RecordId, record: RecordId, at: Instant) -> Line {
        let Self { topic, text, detail, meter, entry, request, has_effects, question, mut reasons, rules, decisions } =
            self;
        reasons.extend(rules.iter().copied().map(String::from));
        let reason = if reasons.is_empty() { text.clone() } else { reasons.join(" ") };

        let sentences = Sentences::new(text, detail);
        let text = sentences.text();
        Line {
            began,
            record,
            at,
            topic,
            text,
            reason,
            question,
            decisions,
            meter,
            entry,
            request,
            sentences,
            rules,
            has_effects,
        }
    }
}

/// Names an operation as the logs do: `x=1`.
pub(super) fn name(op: &Op) -> String {
    if matches!(op, Op::Put { .. }) { shorten(op) } else { format!("“{}”", shorten(op)) }
}

/// Names a few servers, or counts many.
pub(super) fn names(servers: &[NodeId]) -> String {
    if servers.len() > NAMES_MAX { format!("{} servers", servers.len()) } else { list(servers) }
}
