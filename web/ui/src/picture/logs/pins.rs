//! The indexes that the text of a lesson names, as pins below the entries.
//!
//! A pin stands at the border between two entries. `matchIndex` and `commitIndex` end there and `nextIndex` begins
//! there, so two pins of a row never overlap. Entries up to `lastApplied` get a tick.

use raftarium_sim::View;
use raftarium_sim::core::{LogIndex, NodeId};
use yew::prelude::*;

use crate::picture::logs::grid::Metrics;
use crate::state::State;
use crate::state::learn::lesson::{Taught, Variable};
use crate::widgets::geometry::px;

/// The smallest cells whose pins show their names, in pixels. The table below the logs always has the names.
const NAMED_ROW: f64 = 48.0;
const NAMED_COLUMN: f64 = 60.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Pin {
    server: NodeId,
    variable: Variable,
    index: LogIndex,
}

/// The marks of a lesson in the logs. The lab has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pins {
    pins: Vec<Pin>,
    shows_applied: bool,
    /// Whether all entries must look and sound alike.
    pub(super) is_exam: bool,
}

impl Pins {
    pub(super) fn new(view: &View, state: &State) -> Self {
        let Some(variables) = state.place.lesson().map(Taught::variables) else { return Self::default() };

        let pins = view.servers.iter().flat_map(|server| {
            let pin = |variable: Variable| {
                let index = variable.index(server, view).filter(|_| variables.contains(&variable))?;
                Some(Pin { server: server.id, variable, index })
            };
            [pin(Variable::MatchIndex).or_else(|| pin(Variable::CommitIndex)), pin(Variable::NextIndex)]
        });
        let shows_applied = variables.contains(&Variable::LastApplied);
        Self { pins: pins.flatten().collect(), shows_applied, is_exam: state.is_examining() }
    }

    /// Returns the classes of the table.
    pub(super) fn classes(&self, metrics: Metrics) -> Classes {
        let has_pins = !self.pins.is_empty();
        let is_named = has_pins && metrics.row >= NAMED_ROW && metrics.column >= NAMED_COLUMN;
        let flags = [("pinned", has_pins), ("named-pins", is_named), ("ticks-applied", self.shows_applied)];
        flags.into_iter().filter_map(|(name, is_set)| is_set.then_some(name)).collect()
    }

    /// Draws the pins in the row of a server.
    pub(super) fn of(&self, server: NodeId, metrics: Metrics) -> Html {
        let pin = |&Pin { variable, index, .. }: &Pin| {
            let border = index.0 + u64::from(variable != Variable::NextIndex);
            let (name, style) = (variable.name(), format!("--at:{}px", px(metrics.left(border))));
            html! {
                <span key={name} class={classes!("pin", name)} {style} translate="no" aria-hidden="true">
                    <span>{ format!("{name} ") }</span><b>{ index.to_string() }</b>
                </span>
            }
        };
        self.pins.iter().filter(|pin| pin.server == server).map(pin).collect()
    }
}
