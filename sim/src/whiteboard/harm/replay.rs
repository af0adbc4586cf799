//! Turns the moves of the model into ordinary steps, and lets the real core and the safety checks judge them.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, NodeId, Term};

use super::model::{Group, Id, Model, Move};
use super::search::Search;
use crate::checks::{Breach, Conflict};
use crate::whiteboard::board::id_of;
use crate::whiteboard::stage::ManualWorld;
use crate::whiteboard::step::{Deed, Handling, Messages, Resume, Step};

/// Steps that have done harm on the core.
pub(super) struct Replay {
    pub(super) steps: Vec<Step>,
    pub(super) damage: Damage,
}

/// The harm that a safety check has noticed.
#[derive(Clone, Copy, Debug)]
pub(super) enum Damage {
    TwoLeaders { leaders: [NodeId; 2], term: Term },
    LostEntry { entry: EntryId, committed_by: NodeId, leader: NodeId, term: Term },
    DifferentEntries { servers: [NodeId; 2], entries: [EntryId; 2] },
}

/// Returns the first harm on a stage. Other violations, such as a second vote in a term, are only steps towards harm.
pub(super) fn damage(stage: &ManualWorld) -> Option<Damage> {
    let world = stage.world();
    world.violations().iter().find_map(|violation| damage_in(world.breach(violation.after)?))
}

const fn damage_in(breach: &Breach) -> Option<Damage> {
    let Breach::Pair(one, other, conflict) = *breach else { return None };
    match conflict {
        Conflict::BothElected { term } => Some(Damage::TwoLeaders { leaders: [one, other], term }),
        Conflict::LeaderLacks { entry, term, .. } => {
            Some(Damage::LostEntry { entry, committed_by: one, leader: other, term })
        }
        Conflict::Committed { first, second } | Conflict::Applied { first, second } => {
            Some(Damage::DifferentEntries { servers: [one, other], entries: [first, second] })
        }
        _ => None,
    }
}

/// Plays a run on a copy of the stage. Returns `None` if the core refuses a step, or if no check notices harm.
pub(super) fn play(stage: &ManualWorld, search: &mut Search, run: &[Move]) -> Option<Replay> {
    let mut stage = stage.clone();
    search.model.cluster.reset_to(&search.start);

    let mut steps = Vec::new();
    for &next in run {
        let step = step_of(next, &search.model, &stage);
        stage.play(&step).ok()?;
        search.model.play(next);
        steps.push(step);
    }
    Some(Replay { steps, damage: damage(&stage)? })
}

/// Returns the step for the next move of a model, whose state the stage shares.
pub(super) fn step_of(next: Move, model: &Model, stage: &ManualWorld) -> Step {
    match next {
        Move::Wins { server, term, voters } => {
            Step::Wins { server: node(server), term: Some(Term(term.into())), voters: Some(nodes(model, voters)) }
        }
        Move::Appends(server) => Step::Appends { server: node(server), entries: 1, command: new_command(stage) },
        Move::Replicates { server, followers, through } => {
            let is_part = through < model.server(server).memory.log.last.index;
            let through = is_part.then_some(LogIndex(through.into()));
            Step::Replicates {
                server: node(server),
                followers: Some(nodes(model, followers)),
                through,
                resume: Resume::AtNextIndex,
            }
        }
        Move::Restarts(server) => Step::Does { server: node(server), what: Deed::Restarts },
        Move::Heals => Step::Heals,
        Move::TimesOut(server) => Step::Does { server: node(server), what: Deed::TimesOut },
        Move::Proposes(server) => Step::Proposes { server: node(server), command: new_command(stage) },
        Move::SendsHeartbeats(server) => Step::Does { server: node(server), what: Deed::SendsHeartbeats },
        Move::Delivers { position } => {
            Step::Handles { how: Handling::Deliver, messages: message(model, position.into()) }
        }
        Move::Delays { position } => Step::Handles { how: Handling::Delay, messages: message(model, position.into()) },
        Move::DeliversFrom(server) => {
            Step::Handles { how: Handling::Deliver, messages: Messages::All { from: Some(node(server)), to: None } }
        }
        Move::DeliversTo(server) => {
            Step::Handles { how: Handling::Deliver, messages: Messages::All { from: None, to: Some(node(server)) } }
        }
    }
}

/// Returns a write that no log has, so that a reader can tell the entries apart.
fn new_command(stage: &ManualWorld) -> String {
    let states = stage.states();
    let mut value = 1;
    loop {
        let command = format!("x={value}");
        if states.iter().all(|state| state.log.iter().all(|cell| cell.command != command)) {
            return command;
        }
        value += 1;
    }
}

fn message(model: &Model, position: usize) -> Messages {
    let message = &model.cluster.messages[position];
    Messages::One { from: node(message.from), to: node(message.to), place: model.cluster.place_on_link(position) }
}

fn node(id: Id) -> NodeId {
    id_of(id.into())
}

fn nodes(model: &Model, group: Group) -> Vec<NodeId> {
    model.ids().filter(|&id| group.has(id)).map(node).collect()
}
