//! Explains the decision of an attack in a few steps, each with one idea.
//!
//! Every step has the same parts: a text, the logs of the servers, and one [`Card`] with a message or a comparison.
//! The logs always come from a real run, and mark the write that the attack follows. `script` has the steps for each
//! rule, `card` the parts of a card, and `logs` chooses the columns and the marks.

pub(crate) mod card;
mod logs;
mod script;

use std::time::Duration;

use raftarium_sim::core::{EntryId, Instant, NodeId};
use raftarium_sim::levels::{Decision, entry_at};
use raftarium_sim::notation::Picture;
use raftarium_sim::{ClientId, Command, Op, Run, Timeline, View};

use self::card::Card;
use crate::state::learn::attack::damage::{Damage, Harm, followed_by, server};

/// The time for a write to reach the leader and its followers, and for their replies to return.
const ROUND_TRIP: Duration = Duration::from_millis(60);

/// One screen of a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub(crate) kind: Kind,
    pub(crate) title: String,
    pub(crate) body: String,
    pub(crate) card: Card,
    pub(crate) logs: Picture,
}

/// The kinds of steps, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Situation,
    Check,
    /// Only for a check whose failure looks harmless.
    Danger,
    Without,
    With,
    /// Only if the server's reaction doesn't yet show how the write is protected.
    Protection,
}

impl Kind {
    pub(crate) const fn heading(self) -> &'static str {
        match self {
            Self::Situation => "Back to where it went wrong",
            Self::Check => "What the rule checks",
            Self::Danger => "Why that is dangerous",
            Self::Without => "Without the rule",
            Self::With => "With the rule",
            Self::Protection => "Why the rule helps",
        }
    }
}

/// Returns the steps of a decision. There are at least four.
pub(super) fn explain(decision: &Decision, damage: &Damage) -> Vec<Step> {
    let after = view_at(decision.with_rule.clone(), decision.at);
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
    /// Returns a step with the logs of the moment that its kind is about.
    fn step(&self, kind: Kind, title: String, body: &str, card: Card) -> Step {
        let view = match kind {
            Kind::Situation => &self.decision.before,
            Kind::Without => &self.damage.view,
            Kind::Check | Kind::Danger | Kind::With | Kind::Protection => self.after,
        };
        Step { kind, title, body: body.to_owned(), card, logs: self.logs(kind, view) }
    }

    /// Returns the write in an entry, such as `x=3`, or else its index.
    fn write(&self, id: EntryId) -> String {
        let op = self.decision.entry(id).and_then(|entry| entry.op.as_ref());
        op.map_or_else(|| format!("entry {}", id.index), ToString::to_string)
    }

    /// Returns the leader that is missing the followed write, in the run without the rule.
    const fn rival(&self) -> Option<NodeId> {
        if let Harm::Lost { leader, .. } = self.damage.harm { Some(leader) } else { None }
    }

    /// Returns the end of the run with the rule.
    fn ending(&self) -> Option<View> {
        view_at(self.decision.with_rule.clone(), self.decision.until)
    }

    /// Returns the cluster with the rule, after the deciding server has got and replicated one more write.
    fn after_write(&self, op: Op) -> Option<View> {
        let Decision { with_rule, at, .. } = self.decision;
        let client = ClientId(with_rule.setup.clients);
        let commands = [Command::GiveUp { client }, Command::Request { client, server: Some(self.id), op }];

        let mut run = with_rule.clone();
        run.commands.retain(|timed| timed.at <= *at);
        view_at(followed_by(&run, *at, commands.into_iter()), *at + ROUND_TRIP)
    }
}

fn view_at(run: Run, at: Instant) -> Option<View> {
    let mut timeline = Timeline::replay(run).ok()?;
    timeline.seek(at);
    Some(timeline.view())
}

fn stores(view: &View, id: NodeId, entry: EntryId) -> bool {
    server(view, id).and_then(|server| entry_at(server, entry.index)).is_some_and(|own| own.id == entry)
}

fn last_entry(view: &View, id: NodeId) -> Option<EntryId> {
    Some(server(view, id)?.log.last()?.id)
}
