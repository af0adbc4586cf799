//! A breadth-first search of the model, which can pause after any move.
//!
//! A visited state is stored only as the move that led to it, and is rebuilt from the start when its turn comes. Most
//! harmful runs end with an election, so each new state is also tested for such an ending. That saves the last level of
//! the search, which is larger than all others together.

use alloc::vec::Vec;

use super::bounds::Bounds;
use super::model::{Model, Move, SearchState};
use super::moves;
use super::symmetry::{Fingerprints, Shape};

/// The most memory for a state: its visit and its fingerprint, both in lists that have just doubled their size.
pub(super) const STATE_BYTES: usize = 3 * size_of::<Visit>() + 6 * size_of::<u64>();
/// So many moves and messages take a few milliseconds. With long logs, one move has hundreds of messages.
const SLICE: usize = 10_000;

/// How the search has reached a state. States are numbered in the order of their discovery, and the start is 0.
#[derive(Clone, Copy)]
struct Visit {
    from: u32,
    by: Move,
}

/// Why [`Search::advance`] has returned.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Pause {
    SliceEnded,
    /// These moves do harm in the model, and no fewer moves do. The search can go on to other runs.
    Found(Vec<Move>),
    /// These moves do harm in the model, but a run with one move less may still follow.
    Foreseen(Vec<Move>),
    /// No run is shorter than the foreseen one.
    NothingShorter,
    /// All runs within the bounds were tried, whatever their length.
    Exhausted,
    OutOfMemory,
}

pub(super) struct Search {
    pub(super) model: Model,
    pub(super) bounds: Bounds,
    pub(super) start: SearchState,
    pub(super) states_max: usize,
    /// All runs of this length were tried.
    pub(super) steps_covered: usize,
    shape: Shape,
    seen: Fingerprints,
    /// The visits of the states from 1 on.
    visits: Vec<Visit>,
    /// The number of the state whose moves are being tried, its cluster, and its remaining moves.
    current: usize,
    cluster: SearchState,
    untried: alloc::vec::IntoIter<Move>,
    /// The number of the last state that is as far from the start as the current one.
    level_end: usize,
    /// Whether the caller has accepted a foreseen run. The search then only finishes its level, and stores no more states.
    pub(super) has_run: bool,
}

impl Search {
    pub(super) fn new(model: Model, bounds: Bounds, states_max: usize) -> Self {
        let (mut shape, mut seen) = (Shape::default(), Fingerprints::default());
        seen.insert(shape.fingerprint(&model, &bounds));
        let untried = moves::all(&model, &bounds, &shape.twins(&model, &bounds), None).into_iter();

        Self {
            start: model.cluster.clone(),
            cluster: model.cluster.clone(),
            model,
            bounds,
            states_max,
            steps_covered: 0,
            shape,
            seen,
            visits: Vec::new(),
            current: 0,
            untried,
            level_end: 0,
            has_run: false,
        }
    }

    pub(super) const fn states(&self) -> usize {
        self.visits.len() + 1
    }

    pub(super) fn advance(&mut self) -> Pause {
        self.model.effort = 0;
        while self.model.effort < SLICE {
            self.model.effort += 1;
            let pause = match self.untried.next() {
                Some(step) => self.try_move(step),
                None => self.take_next_state(),
            };
            if let Some(pause) = pause {
                return pause;
            }
        }
        Pause::SliceEnded
    }

    fn try_move(&mut self, step: Move) -> Option<Pause> {
        self.model.cluster.reset_to(&self.cluster);
        if !self.model.play(step) {
            return None;
        }
        if self.model.cluster.history.is_harmed {
            return Some(Pause::Found(self.run_with(&[step])));
        }

        if self.has_run {
            return None;
        }
        if self.states() >= self.states_max {
            return Some(Pause::OutOfMemory);
        }
        if !self.seen.insert(self.shape.fingerprint(&self.model, &self.bounds)) {
            return None;
        }
        self.visits.push(Visit { from: self.current as u32, by: step });

        let election = moves::harmful_election(&self.model, &self.bounds)?;
        let is_harmful = self.model.play(election) && self.model.cluster.history.is_harmed;
        is_harmful.then(|| Pause::Foreseen(self.run_with(&[step, election])))
    }

    fn take_next_state(&mut self) -> Option<Pause> {
        if self.current == self.level_end {
            if self.has_run {
                return Some(Pause::NothingShorter);
            }
            if self.current == self.visits.len() {
                return Some(Pause::Exhausted);
            }

            self.steps_covered += 1;
            self.level_end = self.visits.len();
        }

        self.current += 1;
        self.model.cluster.reset_to(&self.start);
        for step in self.run_with(&[]) {
            self.model.play(step);
        }
        self.cluster.reset_to(&self.model.cluster);

        let twins = self.shape.twins(&self.model, &self.bounds);
        let previous = self.visits[self.current - 1].by;
        let moves = if self.has_run {
            moves::endings(&self.model, &self.bounds, &twins)
        } else {
            moves::all(&self.model, &self.bounds, &twins, Some(previous))
        };
        self.untried = moves.into_iter();
        None
    }

    /// Returns the moves to the current state, followed by `ending`.
    fn run_with(&self, ending: &[Move]) -> Vec<Move> {
        let mut run = Vec::with_capacity(self.steps_covered + ending.len());
        let mut state = self.current;
        while state > 0 {
            let visit = self.visits[state - 1];
            run.push(visit.by);
            state = visit.from as usize;
        }

        run.reverse();
        run.extend_from_slice(ending);
        run
    }
}
