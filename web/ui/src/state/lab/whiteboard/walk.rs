//! Walks through the steps of a whiteboard, and through the moves inside each step.
//!
//! Only the answer tells how many moves a step has, and it comes from a worker. Presses that come before the answer
//! are counted, and carry over into the neighbouring steps once the view has reported the step's [`Extent`].

use super::Editor;

/// What the answer tells about the displayed step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Extent {
    /// The displayed step. It is lower than the wanted step if it is impossible.
    pub(crate) step: usize,
    /// The number of moves, at least 1. The last move shows the end of the step.
    pub(crate) moves: usize,
    /// Whether the run ends here, whatever lines follow.
    pub(crate) is_impossible: bool,
}

/// The place within the displayed step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Walk {
    place: Place,
    /// The place in the last measured step, which stays on the screen until the next answer arrives.
    left: Place,
    extent: Option<Extent>,
    /// Whether playing stops at the end of this step.
    plays_one_step: bool,
}

/// A move, as its distance from the first or the last move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Place {
    AfterFirst(usize),
    BeforeLast(usize),
}

const END: Place = Place::BeforeLast(0);

impl Default for Place {
    fn default() -> Self {
        END
    }
}

impl Place {
    fn among(self, moves: usize) -> usize {
        let last = moves.saturating_sub(1);
        match self {
            Self::AfterFirst(distance) => distance.min(last),
            Self::BeforeLast(distance) => last.saturating_sub(distance),
        }
    }
}

impl Editor {
    /// Whether Back has nowhere to go.
    pub(crate) const fn is_at_start(&self) -> bool {
        self.draft.step == 0
    }

    /// Whether the last move of the last possible step is displayed.
    pub(crate) fn is_at_end(&self) -> bool {
        self.walk.place == END && self.is_in_last_step()
    }

    /// Returns the position of the displayed move among the `moves` of its step, from 0.
    pub(crate) fn move_among(&self, moves: usize) -> usize {
        self.walk.place.among(moves)
    }

    /// Like [`move_among`](Self::move_among), for the step that was displayed before this one.
    pub(crate) fn left_move_among(&self, moves: usize) -> usize {
        self.walk.left.among(moves)
    }

    /// Whether the view has reported the extent of the displayed step.
    pub(crate) const fn is_measured(&self) -> bool {
        self.walk.extent.is_some()
    }

    /// Whether the moves play although nobody has pressed Play.
    pub(crate) const fn plays_by_itself(&self) -> bool {
        self.is_playing && self.walk.plays_one_step
    }

    fn is_in_last_step(&self) -> bool {
        self.draft.step >= self.last_step() || self.walk.extent.is_some_and(|extent| extent.is_impossible)
    }

    /// Shows the end of a step.
    pub(super) fn go_to(&mut self, step: usize) {
        self.enter(step.min(self.last_step()), END);
        self.is_playing = false;
    }

    /// Plays the moves of the displayed step from the first one.
    pub(super) fn play_step(&mut self) {
        self.enter(self.draft.step, Place::AfterFirst(0));
        (self.is_playing, self.walk.plays_one_step) = (true, true);
    }

    pub(super) const fn play(&mut self) {
        (self.is_playing, self.walk.plays_one_step) = (true, false);
    }

    /// Goes to the next move, and keeps playing.
    pub(super) fn advance(&mut self) {
        self.go_forward();
        self.stop_at_end();
    }

    pub(super) fn next(&mut self) {
        self.is_playing = false;
        self.go_forward();
    }

    pub(super) fn back(&mut self) {
        self.is_playing = false;
        match self.walk.place {
            _ if self.is_at_start() => {}
            Place::AfterFirst(0) => self.enter(self.displayed_step() - 1, END),
            Place::AfterFirst(distance) => self.walk.place = Place::AfterFirst(distance - 1),
            Place::BeforeLast(distance) => self.walk.place = Place::BeforeLast(distance + 1),
        }
        self.carry_over();
    }

    pub(super) fn measure(&mut self, extent: Extent) {
        self.walk.extent = Some(extent);
        self.carry_over();
        self.stop_at_end();
    }

    fn go_forward(&mut self) {
        match self.walk.place {
            END if self.is_in_last_step() => {}
            END => self.enter(self.draft.step + 1, Place::AfterFirst(0)),
            Place::AfterFirst(distance) => self.walk.place = Place::AfterFirst(distance + 1),
            Place::BeforeLast(distance) => self.walk.place = Place::BeforeLast(distance - 1),
        }
        self.carry_over();
    }

    fn stop_at_end(&mut self) {
        if self.is_at_end() || self.walk.plays_one_step && self.walk.place == END {
            self.is_playing = false;
        }
    }

    fn displayed_step(&self) -> usize {
        self.walk.extent.map_or(self.draft.step, |extent| extent.step).max(1)
    }

    fn enter(&mut self, step: usize, place: Place) {
        self.draft.step = step;
        let left = if self.is_measured() { self.walk.place } else { self.walk.left };
        self.walk = Walk { place: if step == 0 { END } else { place }, left, ..Walk::default() };
    }

    /// Moves a place outside of the step into the next or the previous step.
    fn carry_over(&mut self) {
        let Some(Extent { moves, .. }) = self.walk.extent else { return };
        match self.walk.place {
            Place::AfterFirst(distance) if distance >= moves && !self.is_in_last_step() => {
                self.enter(self.draft.step + 1, Place::AfterFirst(distance - moves));
            }
            Place::AfterFirst(distance) if distance + 1 >= moves => self.walk.place = END,
            Place::BeforeLast(distance) if distance >= moves => {
                self.enter(self.displayed_step() - 1, Place::BeforeLast(distance - moves));
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::lab::whiteboard::{BoardAction, Draft};

    /// The number of moves at the start, and in each step.
    const MOVES: [usize; 4] = [1, 3, 1, 2];

    fn editor() -> Editor {
        Editor::new(Draft::of("3 servers\nS1 wins\nS1 appends x=1\nS1 replicates to all"))
    }

    /// Reports the extents, as the view does. Returns the displayed step and move.
    fn settle(editor: &mut Editor) -> (usize, usize) {
        while !editor.is_measured() {
            let step = editor.draft.step;
            editor.apply(BoardAction::Measured(Extent { step, moves: MOVES[step], is_impossible: false }));
        }
        (editor.draft.step, editor.move_among(MOVES[editor.draft.step]))
    }

    #[test]
    fn next_and_back_visit_each_move_however_late_the_answers_come() {
        let places = [(0, 0), (1, 0), (1, 1), (1, 2), (2, 0), (3, 0), (3, 1)];
        for presses in 0..=places.len() {
            for waits in [true, false] {
                let mut editor = editor();
                let mut press = |action: BoardAction| {
                    for _ in 0..presses {
                        editor.apply(action.clone());
                        _ = waits.then(|| settle(&mut editor));
                    }
                    let reached = (settle(&mut editor), editor.is_at_start(), editor.is_at_end());
                    editor.apply(BoardAction::GoTo(3));
                    reached
                };

                let distance = presses.min(6);
                assert_eq!(press(BoardAction::Next), (places[distance], distance == 0, distance == 6));
                assert_eq!(press(BoardAction::Back), (places[6 - distance], distance == 6, distance == 0));
            }
        }
    }

    #[test]
    fn an_added_step_plays_up_to_its_end() {
        let mut editor = editor();
        editor.apply(BoardAction::Insert(0, "S2 wins".into()));
        for position in 0..2 {
            assert_eq!((settle(&mut editor), editor.is_playing), ((1, position), true));
            editor.apply(BoardAction::Advance);
        }
        assert_eq!((settle(&mut editor), editor.is_playing), ((1, 2), false));
    }

    #[test]
    fn an_impossible_step_is_the_end() {
        let mut editor = editor();
        editor.apply(BoardAction::GoTo(3));
        editor.apply(BoardAction::Measured(Extent { step: 2, moves: 1, is_impossible: true }));
        assert!(editor.is_at_end());

        editor.apply(BoardAction::Back);
        assert_eq!(settle(&mut editor), (1, 2));
    }
}
