//! Decides what a student's [`Turn`] does to a lesson.
//!
//! The decision changes nothing. Its result is an [`Effect`], which the reducer carries out on the run and the page.

use raftarium_sim::View;
use raftarium_sim::core::NodeId;

use crate::progress::Progress;
use crate::progress::path::Station;
use crate::state::learn::lesson::{LessonState, Turn};
use crate::state::{Selection, Wanted};

/// The consequence of a turn.
pub(in crate::state) enum Effect {
    /// The marks or the card change, and the run stays where it is.
    Stay(LessonState),
    /// A beat plays from its beginning.
    Open(LessonState),
    /// Another file of the same list follows.
    Fetch(Wanted),
    /// Another station of the course follows.
    GoTo(Station),
}

impl LessonState {
    /// Returns the effect of a turn. `None` if the turn does nothing within the lesson.
    pub(in crate::state) fn turn(&self, turn: Turn, view: &View, progress: &Progress) -> Option<Effect> {
        if let Some(marked) = self.server_to_mark(turn, view).and_then(|server| self.marked(server)) {
            return Some(Effect::Stay(marked));
        }

        match turn {
            Turn::Slide(position) => self.slide(position),
            Turn::Answer(answer) => self.slide(Some(answer)).or_else(|| Some(Effect::Open(self.answered(answer)?))),
            // A clicker has only one button besides Back and Next, and at the end there is nothing to reveal.
            Turn::Deeper | Turn::Reveal if self.offers_deeper() => Some(Effect::Open(self.at(self.beat + 1))),
            Turn::Reveal => {
                let answered = self.answered(self.choice(|choice| choice.right)?)?;
                Some(Effect::Open(answered.revealed_after(self)))
            }
            Turn::Next if self.question().is_some() => self.pass_question(view),
            Turn::Next => self.forward(progress),
            Turn::Back if self.has_nothing_before() => None,
            Turn::Back if self.begins() => match self.station() {
                Some(Station::Lesson(number)) => Some(Effect::GoTo(Station::Attack(number))),
                _ => self.neighbour(-1).map(Effect::Fetch),
            },
            Turn::Back => Some(Effect::Open(self.back())),
            Turn::Again => Some(Effect::Open(Self { marks: Vec::new(), ..self.clone() })),
            Turn::NextMessage => self.pick(Selection::Packet(self.next_message(view)?), view, progress),
            Turn::CloseCard => self.pick(Selection::Nothing, view, progress),
            Turn::Deeper | Turn::Lab | Turn::Return => None,
        }
    }

    /// Returns the effect of a click on an object. It gives an answer if it can, and else opens or closes a card.
    pub(in crate::state) fn pick(&self, object: Selection, view: &View, progress: &Progress) -> Option<Effect> {
        let answer = match object {
            Selection::Server(server) => self.answer_of(server, view),
            Selection::Packet(packet) => {
                (self.asked_message(view).map(|asked| asked.id) == Some(packet.id)).then_some(0)
            }
            Selection::Nothing => None,
            Selection::Link(..) | Selection::Entry(_) => return None,
        };
        if let Some(answer) = answer {
            return self.turn(Turn::Answer(answer), view, progress);
        }

        let card = if self.is_test() || self.card == object { Selection::Nothing } else { object };
        Some(Effect::Stay(Self { card, ..self.clone() }))
    }

    /// Goes on for a learner who hasn't answered. Only a question whose answer counts stays where it is.
    fn pass_question(&self, view: &View) -> Option<Effect> {
        if self.is_test() {
            return None;
        }
        if self.group_size().is_some() {
            return Some(self.show_groups(view));
        }

        // A move has a single answer, and a free choice has no right one. Neither has anything to reveal.
        let answered = match self.choice(|choice| choice.right).filter(|_| self.has_choice()) {
            Some(right) => self.answered(right)?.revealed_after(self),
            None => self.answered(0)?,
        };
        Some(Effect::Open(answered))
    }

    /// Completes the groups that the learner should mark. The tour has a screen of its own for them.
    fn show_groups(&self, view: &View) -> Effect {
        if self.guide.is_some() {
            return Effect::Open(self.at(self.beat + 1));
        }

        let mut shown = self.clone();
        while let Some(marked) = shown.server_to_mark(Turn::Reveal, view).and_then(|server| shown.marked(server)) {
            shown = marked;
        }
        Effect::Stay(shown)
    }

    /// Goes on from a beat without an open question.
    fn forward(&self, progress: &Progress) -> Option<Effect> {
        // The next screen of the tour explains the reader's own groups.
        if self.guide.is_some() && self.group_size().is_some() {
            return Some(Effect::Open(Self { marks: self.marks.clone(), ..self.at(self.beat + 1) }));
        }
        if self.ends() {
            return self.following(progress).map(Effect::GoTo).or_else(|| self.neighbour(1).map(Effect::Fetch));
        }

        self.next().map(Effect::Open)
    }

    /// Moves the slider. `None` if the beat has no slider.
    fn slide(&self, position: Option<usize>) -> Option<Effect> {
        let (slider, _) = self.slider()?;
        let answer = position.map(|position| (position.min(slider.choices.len() - 1), 0));
        Some(Effect::Open(Self { answer, ..self.at(self.beat) }))
    }

    /// Returns the server that a turn marks. `None` if the beat asks for no marks.
    fn server_to_mark(&self, turn: Turn, view: &View) -> Option<NodeId> {
        let ([first, second], size) = self.groups()?;
        let mut servers = view.servers.iter().filter(|server| self.may_mark(server)).map(|server| server.id);

        match turn {
            Turn::Answer(position) => view.servers.get(position).filter(|it| self.may_mark(it)).map(|it| it.id),
            Turn::Reveal if self.question().is_some() => {
                // Unmarked servers come first, to show that two majorities must overlap.
                let unmarked = servers.clone().find(|id| !self.marks.contains(id));
                let group = if first.len() < size { first } else { second };
                unmarked.or_else(|| servers.find(|id| !group.contains(id)))
            }
            _ => None,
        }
    }

    /// Returns the answer or the mark that a server stands for.
    fn answer_of(&self, server: NodeId, view: &View) -> Option<usize> {
        if self.group_size().is_some() {
            return view.servers.iter().position(|other| other.id == server);
        }
        self.choice(|choice| Self::server_of(choice) == Some(server))
    }

    /// Returns the station after the end of the tour or of a lesson. `None` for an exercise, and outside of the course.
    pub(crate) fn following(&self, progress: &Progress) -> Option<Station> {
        self.station().filter(|station| *station != Station::Exam).map(|station| station.following(progress))
    }

    /// Returns the next lesson of the same list, or the previous lesson. A previous scenario opens at its end.
    fn neighbour(&self, beside: isize) -> Option<Wanted> {
        let (shelf, name) = self.place.as_ref()?;
        let beat = if beside < 0 && self.course().is_none() { usize::MAX } else { 0 };
        Some(Wanted { beside, beat, ..Wanted::new(*shelf, name) })
    }
}
