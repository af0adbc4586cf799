//! The whiteboard for a caller that plays its steps one by one, and needs no answers in between.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::EntryId;

use super::answer::State;
use super::board::{Board, Members};
use super::futures::Futures;
use super::names::Names;
use super::origin::{Origin, OriginVerdict};
use super::proof::{self, Goal};
use super::stage::ManualWorld;
pub(crate) use super::stage::effects::{Change, Effect};
pub(crate) use super::step::{Deed, Handling, Messages, Resume, Step};
use crate::world::view::View;

/// The real core, at some step after the logs of a board.
pub(crate) struct Walk {
    names: Names,
    stage: ManualWorld,
}

impl Board {
    /// Tells whether the logs can arise, without playing their history.
    pub(crate) fn verdict(&self) -> OriginVerdict {
        Origin::of(self).verdict
    }

    /// Explains why the logs can't arise. `None` if they can, or if the whiteboard can't tell.
    #[doc(hidden)]
    #[must_use]
    pub fn flaw(&self) -> Option<String> {
        match self.verdict() {
            OriginVerdict::Impossible(flaw) | OriginVerdict::Contradictory(flaw) => Some(flaw.text(self)),
            OriginVerdict::Possible(_) | OriginVerdict::Unknown(_) => None,
        }
    }

    /// Returns the steps that lead from empty logs to these logs. `None` if no such steps are known.
    pub(crate) fn history(&self) -> Option<Vec<Step>> {
        let origin = Origin::of(self);
        Some(proof::history(self, origin.history()?, &origin.past.ballots))
    }

    /// Returns the steps in the board's lines.
    pub(crate) fn steps(&self) -> Vec<Step> {
        self.lines.iter().filter_map(|line| line.step.clone()?.ok()).collect()
    }
}

impl Walk {
    /// Starts before the first line of a board whose logs don't contradict each other. `None` if no run can begin.
    pub(crate) fn start(board: &Board) -> Option<Self> {
        Some(Self { names: board.names(), stage: ManualWorld::start(board, &Origin::of(board)).ok()? })
    }

    /// Plays steps, and returns their effects. `None` if a step is impossible.
    pub(crate) fn play(&mut self, steps: &[Step]) -> Option<Vec<Effect>> {
        let mut effects = Vec::new();
        for step in steps {
            effects.extend(self.stage.play(step).ok()?.effects);
        }
        Some(effects)
    }

    /// Returns further steps after which no server has an entry. Empty if the entry is safe.
    pub(crate) fn steps_to_lose(&self, entry: EntryId) -> Vec<Step> {
        let futures = Futures::of(Some(&self.stage), &self.names, Members::Fixed);
        futures.steps(&|_, log| !log.contains(entry), Goal::Loss(entry))
    }

    /// Returns a step as a line of the whiteboard.
    pub(crate) fn line(&self, step: &Step) -> String {
        step.text(&self.names)
    }

    pub(crate) fn states(&self) -> Vec<State> {
        self.stage.states()
    }

    pub(crate) fn view(&self) -> View {
        self.stage.world().view()
    }
}
