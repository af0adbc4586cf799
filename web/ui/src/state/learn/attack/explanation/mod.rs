//! Explains the decision of an attack in a few steps, each with one idea.
//!
//! Every step has a text, and one [`Card`] with a message or a comparison. The logs beside the card show the moment of
//! the decision. `script` has the steps for each rule, and `card` the parts of a card.

pub(crate) mod card;
mod script;

use raftarium_sim::core::{EntryId, Instant, NodeId};
use raftarium_sim::levels::{Decision, entry_at};
use raftarium_sim::{Run, Timeline, View};

use self::card::Card;
use crate::state::learn::attack::damage::{Damage, server};

/// One screen of a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub(crate) kind: StepKind,
    pub(crate) title: String,
    pub(crate) body: String,
    pub(crate) card: Card,
}

impl Step {
    fn new(kind: StepKind, title: String, body: &str, card: Card) -> Self {
        Self { kind, title, body: body.to_owned(), card }
    }
}

/// The kinds of steps, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepKind {
    Check,
    /// Only for a check whose failure looks harmless.
    Danger,
    With,
}

impl StepKind {
    pub(crate) const fn heading(self) -> &'static str {
        match self {
            Self::Check => "What the rule checks",
            Self::Danger => "Why that is dangerous",
            Self::With => "With the rule",
        }
    }
}

/// Returns the steps of a decision. There are at least two.
pub(super) fn explain(decision: &Decision, damage: &Damage) -> Vec<Step> {
    let after = view_at(&decision.with_rule, decision.at);
    let after = after.as_ref().unwrap_or(&decision.before);
    Explainer { decision, damage, id: decision.server, after }.steps()
}

/// The facts from which the steps are made.
struct Explainer<'a> {
    decision: &'a Decision,
    damage: &'a Damage,
    /// The server that decides.
    id: NodeId,
    /// The cluster just after the server has followed the rule.
    after: &'a View,
}

impl Explainer<'_> {
    /// Returns the write in an entry, such as `x=3`, or else its index.
    fn write(&self, id: EntryId) -> String {
        let op = self.decision.entry(id).and_then(|entry| entry.op.as_ref());
        op.map_or_else(|| format!("entry {}", id.index), ToString::to_string)
    }
}

fn view_at(run: &Run, at: Instant) -> Option<View> {
    let mut timeline = Timeline::replay(run.clone()).ok()?;
    timeline.seek(at);
    Some(timeline.view())
}

fn stores(view: &View, id: NodeId, entry: EntryId) -> bool {
    server(view, id).and_then(|server| entry_at(server, entry.index)).is_some_and(|own| own.id == entry)
}

fn last_entry(view: &View, id: NodeId) -> Option<EntryId> {
    Some(server(view, id)?.log.last()?.id)
}
