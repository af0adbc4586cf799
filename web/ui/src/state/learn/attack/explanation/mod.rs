//! Explains the decision of an attack in a few steps, each with one idea.
//!
//! Every step has a text, one [`Card`] with a message or a comparison, and a moment of a real run, whose logs stand
//! beside the card. `script` has the steps for each rule, and `card` the parts of a card.

pub(crate) mod card;
mod script;

use std::time::Duration;

use raftarium_sim::core::{EntryId, Instant, NodeId};
use raftarium_sim::levels::{Decision, entry_at};
use raftarium_sim::{ClientId, Command, Op, Run, Timeline, View};

use self::card::Card;
use crate::state::learn::attack::damage::{Damage, followed_by, server};

/// The time for a write to reach the leader and its followers, and for their replies to return.
const ROUND_TRIP: Duration = Duration::from_millis(60);

/// One screen of a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub(crate) kind: Kind,
    pub(crate) title: String,
    pub(crate) body: String,
    pub(crate) card: Card,
    /// The step shows this run at the moment `at`.
    pub(crate) run: Run,
    pub(crate) at: Instant,
}

/// The kinds of steps, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Check,
    /// Only for a check whose failure looks harmless.
    Danger,
    With,
    /// Only if the server's reaction doesn't yet show how the write is protected.
    Protection,
}

impl Kind {
    pub(crate) const fn heading(self) -> &'static str {
        match self {
            Self::Check => "What the rule checks",
            Self::Danger => "Why that is dangerous",
            Self::With => "With the rule",
            Self::Protection => "Why the rule helps",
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
    /// Returns a step at the moment of the decision.
    fn step(&self, kind: Kind, title: String, body: &str, card: Card) -> Step {
        Step { kind, title, body: body.to_owned(), card, run: self.decision.with_rule.clone(), at: self.decision.at }
    }

    /// Returns the write in an entry, such as `x=3`, or else its index.
    fn write(&self, id: EntryId) -> String {
        let op = self.decision.entry(id).and_then(|entry| entry.op.as_ref());
        op.map_or_else(|| format!("entry {}", id.index), ToString::to_string)
    }

    /// Returns the run with the rule, in which the deciding server gets one more write.
    fn with_write(&self, op: Op) -> Run {
        let Decision { with_rule, at, .. } = self.decision;
        let client = ClientId(with_rule.setup.clients);
        let commands = [Command::GiveUp { client }, Command::Request { client, server: Some(self.id), op }];

        let mut run = with_rule.clone();
        run.commands.retain(|timed| timed.at <= *at);
        followed_by(&run, *at, commands.into_iter())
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
