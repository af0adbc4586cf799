//! Hides the answer from a class until the class has made its choice.
//!
//! Next plays the steps, then asks the question, and then shows the answer. Back takes the same way in reverse.

use raftarium_sim::whiteboard::prediction::Choice;

use super::{Chosen, Editor};

/// Who looks at the board.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Audience {
    /// The author, who gets the answer at once.
    Author,
    /// A class that picks its answer in the logs.
    PickingClass,
    /// A class that only hears the question.
    Class,
}

/// What a class has picked, and whether it has seen the answer.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Prediction {
    pub(crate) picks: Vec<Choice>,
    pub(crate) offers_picks: bool,
    phase: Phase,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Phase {
    /// The steps play. After a line that is no step, the board asks at once.
    #[default]
    Steps,
    Asking,
    /// The teacher has shown the answer at this step. Further steps, such as those of a proof, don't hide it again.
    Revealed(usize),
}

impl Editor {
    /// Says who looks at this board. For a class, the board begins without its answer.
    pub(in crate::state) fn show_to(&mut self, audience: Audience) {
        let offers_picks = audience == Audience::PickingClass;
        self.prediction = (audience != Audience::Author).then(|| Prediction { offers_picks, ..Prediction::default() });
    }

    fn phase(&self) -> Option<Phase> {
        self.prediction.as_ref().map(|prediction| prediction.phase)
    }

    fn enter_phase(&mut self, phase: Phase) {
        if let Some(prediction) = &mut self.prediction {
            prediction.phase = phase;
        }
    }

    /// Whether the board has a question whose answer the class hasn't seen yet.
    pub(crate) fn hides_answer(&self) -> bool {
        matches!(self.phase(), Some(Phase::Steps | Phase::Asking)) && self.error.is_none() && self.board.has_question()
    }

    /// Whether the class is thinking about the question, so that the next press shows the answer.
    pub(crate) fn is_asking(&self) -> bool {
        self.hides_answer() && self.is_at_end() && (self.phase() == Some(Phase::Asking) || !self.shows_step())
    }

    /// Whether the displayed line does something. Otherwise, it is the start, a note or the question itself.
    fn shows_step(&self) -> bool {
        let line = self.draft.step.checked_sub(1).and_then(|place| self.board.lines.get(place));
        line.is_some_and(|line| !line.text.is_empty())
    }

    /// Whether the displayed step is the one at which the class has got its answer.
    pub(crate) fn has_just_revealed(&self) -> bool {
        self.phase() == Some(Phase::Revealed(self.draft.step))
    }

    /// Returns the choice of the class, if the displayed step shows the answer to it.
    pub(crate) fn judged_picks(&self) -> &[Choice] {
        self.prediction.as_ref().filter(|_| self.has_just_revealed()).map_or(&[], |prediction| &prediction.picks)
    }

    /// Adds a choice of the class, or takes it back.
    pub(super) fn pick(&mut self, choice: Choice) {
        let Some(Prediction { picks, .. }) = &mut self.prediction else { return };
        match picks.iter().position(|pick| *pick == choice) {
            Some(place) => _ = picks.remove(place),
            None => picks.push(choice),
        }
    }

    /// Goes to the next move, or after the last one to the question and then to its answer.
    pub(super) fn present_next(&mut self) {
        if self.is_asking() {
            // The class gets the answer to the board's own question, whatever a link has selected.
            self.draft.chosen = Chosen::default();
            return self.enter_phase(Phase::Revealed(self.draft.step));
        }
        if self.hides_answer() {
            self.enter_phase(if self.is_at_end() { Phase::Asking } else { Phase::Steps });
        }
        self.next();
    }

    /// Hides the answer or the question, or else goes to the previous move. The choice of the class stays.
    pub(super) fn present_previous(&mut self) {
        if self.has_just_revealed() {
            self.enter_phase(Phase::Asking);
        } else if self.is_asking() && self.shows_step() {
            self.enter_phase(Phase::Steps);
        } else {
            if self.hides_answer() {
                self.enter_phase(Phase::Steps);
            }
            self.back();
        }
    }
}
