//! Practice with generated questions: the marks, the scenes of a wrong answer, and the way to the next question.
//!
//! Only the first answer to a question counts. The address has the question, and the storage has the [`Record`].

mod answered;
mod generated;
mod link;
pub(crate) mod record;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use raftarium_sim::practice::{Kind, Picks, Question, Scene};

pub(crate) use self::generated::Generated;
use self::record::Record;
use crate::browser::random;
use crate::results::Given;

/// The displayed question.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Practice {
    pub(crate) question: Rc<Question>,
    pub(crate) name: Generated,
    pub(crate) scope: Scope,
    pub(crate) record: Record,
    pub(crate) picks: Picks,
    pub(crate) stage: QuestionPhase,
    /// The position of the choice that the scenes and the reason are about.
    pub(crate) explained: usize,
    /// The scenes of that choice. Empty until they are played.
    pub(crate) scenes: Rc<[Scene]>,
    given: Option<Given>,
}

/// The questions that follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    Mix,
    /// Those of the same kind.
    Kind,
    /// None: the question is part of a lecture.
    Alone,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QuestionPhase {
    /// People can mark the choices.
    Open,
    /// The picture shows the scene at a position.
    Scene(Grade, usize),
    /// The picture shows the right answer.
    Solved(Grade),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Grade {
    Right,
    Wrong,
    /// Somebody has asked for the answer without giving one.
    Revealed,
}

/// A step in the practice.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PracticeAction {
    /// Opens the practice with a fresh question.
    Start,
    /// Like `Start`, with questions of only one kind.
    Only(Kind),
    /// Sets or removes the mark of a choice. After the answer, shows the reason of that choice.
    Pick(usize),
    /// Takes the marks as the answer.
    Check,
    /// Plays the reason of the explained choice.
    Play,
    /// Goes to the next scene, the answer or the next question. Without marks, it reveals the answer.
    Next,
    Back,
}

impl Practice {
    /// Returns the page with only this question.
    pub(crate) fn of(name: Generated) -> Self {
        Self {
            question: Rc::new(name.question()),
            name,
            scope: Scope::Alone,
            record: Record::load(),
            picks: Picks::default(),
            stage: QuestionPhase::Open,
            explained: 0,
            scenes: Rc::default(),
            given: None,
        }
    }

    fn only(kind: Kind) -> Self {
        Self { scope: Scope::Kind, ..Self::of(Generated::fresh(kind)) }
    }

    /// Returns a fresh question of any kind but the `last` one.
    fn mixed(record: Record, last: Option<Kind>) -> Self {
        Self { scope: Scope::Mix, record, ..Self::of(Generated::fresh(record.draw(random::seed(), last))) }
    }

    /// Returns the first answer. A revealed answer counts as a wrong one.
    pub(crate) fn given(&self) -> Option<Given> {
        self.given.clone()
    }

    /// Whether Next would leave the question.
    pub(crate) const fn is_finished(&self) -> bool {
        matches!(self.stage, QuestionPhase::Solved(_))
    }

    /// Whether Back would leave the question.
    pub(crate) const fn is_at_start(&self) -> bool {
        matches!(self.stage, QuestionPhase::Open)
    }

    /// Returns the practice with the stored results. `None` if it already has them.
    pub(in crate::state) fn refreshed(&self) -> Option<Self> {
        let record = Record::load();
        (record != self.record).then(|| Self { record, ..self.clone() })
    }

    /// Returns the practice after an action. `None` if the action needs a question, and no question is `shown`.
    pub(in crate::state) fn after(action: &PracticeAction, shown: Option<&Self>) -> Option<Self> {
        match action {
            PracticeAction::Start => Some(Self::mixed(Record::load(), None)),
            PracticeAction::Only(kind) => Some(Self::only(*kind)),
            _ => {
                let mut practice = shown?.clone();
                practice.apply(action);
                Some(practice)
            }
        }
    }

    fn apply(&mut self, action: &PracticeAction) {
        use PracticeAction::{Back, Check, Next, Pick, Play};
        match (action, self.stage) {
            (&Pick(choice), _) if choice >= self.question.choices.len() => {}
            (&Pick(choice), QuestionPhase::Open) => self.picks = self.picks.toggled(choice),
            (&Pick(choice), QuestionPhase::Solved(_)) => self.explain(choice),
            (Next, QuestionPhase::Open) if self.picks.count() == 0 => self.answer(Grade::Revealed),
            (Check | Next, QuestionPhase::Open) if self.picks == self.question.right() => self.answer(Grade::Right),
            (Check | Next, QuestionPhase::Open) => self.answer(Grade::Wrong),
            (Play, QuestionPhase::Solved(verdict)) => self.play(verdict),
            (Next, QuestionPhase::Scene(verdict, step)) => self.show(verdict, step + 1),
            (Next, QuestionPhase::Solved(_)) => self.go_on(),
            (Back, QuestionPhase::Scene(verdict, step)) if step > 0 => self.show(verdict, step - 1),
            (Back, QuestionPhase::Solved(verdict)) if !self.scenes.is_empty() => {
                self.show(verdict, self.scenes.len() - 1)
            }
            (Back, _) => self.stage = QuestionPhase::Open,
            _ => {}
        }
    }

    fn answer(&mut self, verdict: Grade) {
        let question = Rc::clone(&self.question);
        let picks = if verdict == Grade::Revealed { question.right() } else { self.picks };
        if self.given.is_none() {
            let answer = if verdict == Grade::Revealed { "no answer".to_owned() } else { question.words(picks) };
            self.given = Some(Given { question: question.text.clone(), answer, is_right: verdict == Grade::Right });
            if answered::note(self.name) {
                self.record.note(question.kind, verdict);
            }
        }

        self.explain(question.crux(picks));
        self.stage = QuestionPhase::Solved(verdict);
        if verdict == Grade::Wrong {
            self.play(verdict);
        }
    }

    fn explain(&mut self, choice: usize) {
        (self.explained, self.scenes) = (choice, Rc::default());
    }

    fn play(&mut self, verdict: Grade) {
        self.scenes = self.question.choices[self.explained].scenes().into();
        self.show(verdict, 0);
    }

    /// Shows a scene, or the answer after the last one.
    fn show(&mut self, verdict: Grade, step: usize) {
        self.stage =
            if step < self.scenes.len() { QuestionPhase::Scene(verdict, step) } else { QuestionPhase::Solved(verdict) };
    }

    fn go_on(&mut self) {
        match self.scope {
            Scope::Mix => *self = Self::mixed(self.record, Some(self.question.kind)),
            Scope::Kind => *self = Self { record: self.record, ..Self::only(self.question.kind) },
            Scope::Alone => {}
        }
    }
}
