//! The lesson on the page, its current beat, and the answers of the student. Scenarios and mistakes are lessons, too.

mod cards;
mod editions;
mod recap;
mod scenes;
#[cfg(test)]
mod tests;
mod turn;
mod variables;

use std::rc::Rc;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::gallery::{Beat, Choice, Lesson, Path, Question, Scene, markup};
use raftarium_sim::scenario::Focus;
use raftarium_sim::{Command, Op, Run, ServerView, Shared, Timed, View};
pub(crate) use recap::{Recap, StepCount};
pub(crate) use scenes::minutes;
#[cfg(test)]
pub(super) use scenes::time_for;
pub(in crate::state) use turn::Effect;
pub(crate) use variables::named_variables;

use crate::picture::primer::Concept;
use crate::progress::path::Station;
use crate::progress::{EXAM, Progress, number_of};
use crate::results::Given;
use crate::state::learn::attack::Attack;
use crate::state::learn::teaching::{keep_answers, kept_answers};
use crate::state::learn::tour::Guide;
use crate::state::place::ReturnToLesson;
use crate::state::{Activity, LogCell, Place, Pointed, Selection, Shelf};
use crate::tasks::{Control, Task};

/// The content of the page while somebody learns.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::large_enum_variant, reason = "the state keeps its only value in an `Rc`")]
pub(crate) enum Learning {
    /// A lesson that is being fetched.
    Loading,
    Lesson(LessonState),
    /// The task after a lesson, and the way back to that lesson if the learner has come from there.
    Task {
        task: Task,
        told: Option<Rc<ReturnToLesson>>,
    },
    Attack(Attack),
}

/// A lesson and the position in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LessonState {
    /// The title and the checks. The beats are in `scenes`.
    pub(crate) file: Rc<Lesson>,
    /// The list and the file name without `.json`, if the lesson comes with the page.
    pub(crate) place: Option<(Shelf, String)>,
    /// The title in the list, without its number.
    pub(crate) short_title: Option<String>,
    /// The title of the next lesson in the list.
    pub(crate) next_title: Option<String>,
    /// The text of a lesson that doesn't come with the page. Its link contains it.
    pub(crate) own: Option<Rc<str>>,
    /// `None` unless the lesson is the tour.
    pub(super) guide: Option<Guide>,
    scenes: Rc<Vec<Scene>>,
    /// The beats that Next passes over.
    pub(in crate::state) recap: Recap,
    /// The current beat of the lesson, from 0, counted through all scenes.
    pub(crate) beat: usize,
    /// The answer to its question, and the current beat of the answer.
    answer: Option<(usize, usize)>,
    /// The verdict on the last answer, until the next beat.
    pub(crate) feedback: Option<Feedback>,
    /// Whether the way to this beat has undone the run of an answer.
    pub(crate) is_rewound: bool,
    /// The first answer to each question.
    pub(crate) given: Vec<Given>,
    /// The servers that the student has marked: first one group, then the other.
    marks: Vec<NodeId>,
    /// The reader's progress, if the beat is a challenge of the tour. The reader then acts on the cluster.
    pub(in crate::state) challenge: Option<Task>,
    /// The moment at which playback stops. A settled cluster keeps running after the end of its beat.
    pub(in crate::state) stop: Instant,
    /// The server or the message whose card is open.
    pub(crate) card: Selection,
    /// The reason why the logs at the start can't arise.
    pub(crate) warning: Option<Rc<str>>,
}

/// A question that was just answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Feedback {
    pub(crate) question: String,
    /// The student's answer. `None` if the right answer was revealed instead.
    pub(crate) given: Option<String>,
    /// The first right answer, if the question has any.
    pub(crate) right: Option<String>,
    pub(crate) is_right: bool,
}

/// The decisions of a student.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// Does what the main button does: makes a move, shows an answer, or goes on to the next beat or the next station.
    Next,
    /// Goes from the end of a lesson to its optional scenes.
    Deeper,
    Back,
    /// Gives the answer with this index, or marks the server with this index.
    Answer(usize),
    /// Moves the slider to the answer with this index, or back to its start.
    Slide(Option<usize>),
    /// Gives the right answer, or marks the next server.
    Reveal,
    /// Plays the beat once more. Takes back all marks.
    Again,
    /// Opens the card of the next message in flight.
    NextMessage,
    CloseCard,
    /// Continues in the lab, at this moment.
    Lab,
    /// Returns from the lab.
    Return,
}

impl LessonState {
    /// Starts a lesson. A lesson with its `own` text gets the answers that this tab has kept.
    pub(in crate::state) fn new(lesson: Lesson, path: Path, own: Option<Rc<str>>) -> Self {
        Self {
            file: Rc::new(lesson),
            place: None,
            short_title: None,
            next_title: None,
            given: own.as_deref().and_then(kept_answers).unwrap_or_default(),
            own,
            guide: None,
            scenes: Rc::new(path.into_scenes()),
            recap: Recap::default(),
            beat: 0,
            answer: None,
            feedback: None,
            is_rewound: false,
            marks: Vec::new(),
            challenge: None,
            stop: Instant::ZERO,
            card: Selection::Nothing,
            warning: None,
        }
    }

    /// Returns the current path, and the current beat of it.
    fn here(&self) -> Option<(&Path, &Beat)> {
        let beat = self.beat_in_scene(self.beat)?;
        let Some((answer, at)) = self.answer else { return Some((&self.scene().path, beat)) };
        let path = &beat.question.as_ref()?.choices.get(answer)?.path;
        Some((path, path.beats.get(at)?))
    }

    pub(crate) fn shown(&self) -> Option<&Beat> {
        self.here().map(|(_, beat)| beat)
    }

    /// Returns the text of the current beat, in the reader's language.
    pub(in crate::state) fn caption(&self) -> &str {
        let says = self.shown().map_or("", |beat| &beat.says);
        self.tour().map_or(says, |tour| tour.language().text(says))
    }

    /// Sets up the marks and the challenge with which a screen of the tour begins. `view` shows the end of the beat.
    pub(in crate::state) fn begin(&mut self, view: &View) {
        let Some(tour) = self.tour() else { return };
        let (marks, challenge) = (tour.first_marks(), Task::challenge(&tour.screen().name, view));

        self.challenge = challenge;
        if self.marks.is_empty() {
            self.marks = marks;
        }
    }

    /// Whether the picture may go on after the beat. A card or a test is about one exact moment.
    pub(in crate::state) fn may_run_on(&self) -> bool {
        !self.is_test() && self.card == Selection::Nothing && !self.asks_for_card()
    }

    /// Returns the question that waits for an answer or for more marks.
    pub(crate) fn question(&self) -> Option<&Question> {
        let question = self.shown()?.question.as_ref()?;
        let waits = match question.mark {
            Some(size) => self.marks.len() < 2 * size as usize,
            None => !question.choices.is_empty() && !question.is_slider(),
        };
        waits.then_some(question)
    }

    /// Whether the student has to choose an answer.
    pub(crate) fn has_choice(&self) -> bool {
        self.question().is_some_and(|question| question.choices.len() > 1)
    }

    /// Whether a question waits whose answer counts: in the exam, or in a teacher's exercise.
    pub(crate) fn is_test(&self) -> bool {
        self.has_choice() && self.is_exercise()
    }

    /// Whether the lesson is an exercise of the exam, or a teacher's own.
    pub(crate) fn is_exercise(&self) -> bool {
        self.number() >= EXAM || self.own.is_some()
    }

    /// Whether a question waits that a lecture doesn't let the main button pass. A move and the tour's questions are no such.
    pub(crate) fn asks_in_lecture(&self) -> bool {
        self.guide.is_none() && self.question().is_some_and(|question| question.choices.len() != 1)
    }

    /// Returns the turn for a presenter's clicker. It also gives the right answers, marks servers and moves sliders.
    pub(crate) fn presented(&self) -> Turn {
        if let Some((slider, position)) = self.slider() {
            let next = position.map_or(0, |position| position + 1);
            return if next < slider.choices.len() { Turn::Slide(Some(next)) } else { Turn::Next };
        }

        match self.question() {
            None => Turn::Next,
            Some(question) if question.mark.is_some() || question.choices.iter().any(|it| it.right) => Turn::Reveal,
            Some(_) => Turn::Answer(0),
        }
    }

    /// Returns the slider of this beat, and the index of its answer.
    pub(crate) fn slider(&self) -> Option<(&Question, Option<usize>)> {
        let question = self.beat_in_scene(self.beat)?.question.as_ref().filter(|question| question.is_slider())?;
        Some((question, self.answer.map(|(answer, _)| answer)))
    }

    /// Returns the two groups of marked servers, and the size of a complete group. `None` without a question for them.
    pub(crate) fn groups(&self) -> Option<([&[NodeId]; 2], usize)> {
        // A beat without such a question can show the finished groups.
        let finished = (!self.marks.is_empty()).then_some(self.marks.len() / 2);
        let size = self.group_size().or(finished)?;
        let (one, two) = self.marks.split_at(size.min(self.marks.len()));
        Some(([one, two], size))
    }

    /// Returns the size of a group, if the beat asks the student to mark servers.
    pub(crate) fn group_size(&self) -> Option<usize> {
        Some(self.shown()?.question.as_ref()?.mark? as usize)
    }

    /// Whether the student may mark a server. The reader of the tour picks voters, and a crashed server can't vote.
    pub(crate) const fn may_mark(&self, server: &ServerView) -> bool {
        self.guide.is_none() || server.role.is_some()
    }

    /// Returns the reason why a click on this object marks nothing, although the beat asks for marks.
    pub(in crate::state) fn refusal_to_mark(&self, object: Selection, view: &View) -> Option<&str> {
        let server = view.servers.iter().find(|server| object == Selection::Server(server.id))?;
        let language = self.tour()?.language();
        (self.group_size().is_some() && !self.may_mark(server)).then(|| language.page("crashed_voter"))
    }

    /// Returns the server whose click gives this answer: the server that the file names, or the whole text of the answer.
    pub(crate) fn server_of(choice: &Choice) -> Option<NodeId> {
        choice.server.or_else(|| choice.text.strip_prefix('S')?.parse().ok().map(NodeId))
    }

    /// Whether the current beat has a run to watch.
    pub(crate) fn moves(&self) -> bool {
        self.shown().is_some_and(|beat| beat.from < beat.until)
    }

    /// Whether playback has not reached its stop at the moment `now`.
    pub(crate) fn runs_on_at(&self, now: Instant) -> bool {
        now < self.stop
    }

    /// Whether the picture has logs. Lessons about elections need none, because no log gets an entry.
    pub(crate) fn has_logs(&self) -> bool {
        if let Some(tour) = self.tour() {
            return tour.screen().shows.has(Concept::Logs);
        }

        let Run { setup, commands } = &self.scene().path.run;
        let writes =
            |timed: &Timed| matches!(timed.command, Command::Request { .. } | Command::ChangeMembership { .. });
        setup.raft.no_op_on_election || !setup.initial.is_empty() || commands.iter().any(writes)
    }

    /// Whether this is the first beat.
    pub(crate) const fn begins(&self) -> bool {
        self.beat == 0 && self.answer.is_none()
    }

    /// Whether this is the first beat of the tour or of the exam, from which Back leads nowhere.
    pub(crate) fn has_nothing_before(&self) -> bool {
        self.begins() && (self.guide.is_some() || self.number() == EXAM)
    }

    /// Whether this is the last beat of the lesson or of its "Go deeper", and no question waits.
    pub(crate) fn ends(&self) -> bool {
        let at = self.answer.map_or(self.beat - self.scene().first, |(_, at)| at);
        let is_last = self.here().is_some_and(|(path, _)| at + 1 == path.beats.len());
        self.beat + 1 == self.visible_len() && is_last && self.question().is_none()
    }

    /// Returns the lesson at the start of a beat.
    pub(in crate::state) fn at(&self, beat: usize) -> Self {
        let beat = beat.min(self.len().saturating_sub(1));
        Self { beat, answer: None, feedback: None, is_rewound: false, marks: Vec::new(), ..self.clone() }
    }

    /// Returns the lesson at a beat of an answer to the current question.
    pub(super) fn in_answer(self, answer: usize, beat: usize) -> Self {
        Self { answer: Some((answer, beat)), ..self }
    }

    /// Returns the answer to the current question, and the current beat of that answer.
    pub(super) const fn answer(&self) -> Option<(usize, usize)> {
        self.answer
    }

    /// Returns the next beat. `None` at the end, or if a question needs an answer first.
    fn next(&self) -> Option<Self> {
        if self.ends() || self.question().is_some() {
            return None;
        }
        let (path, beat) = self.here()?;
        let following = self.following_beat();
        Some(match self.answer {
            Some((answer, at)) if at + 1 < path.beats.len() => {
                Self { answer: Some((answer, at + 1)), feedback: None, is_rewound: false, ..self.clone() }
            }
            Some(_) if self.beat_in_scene(following).is_some_and(|next| next.from < beat.until) => {
                Self { is_rewound: true, ..self.at(following) }
            }
            Some(_) | None => self.at(following),
        })
    }

    /// Returns the previous beat. From an answer, this is its question.
    fn back(&self) -> Self {
        match self.answer {
            Some((answer, at)) if at > 0 => {
                Self { answer: Some((answer, at - 1)), feedback: None, is_rewound: false, ..self.clone() }
            }
            Some(_) => self.at(self.beat),
            None => self.at(self.beat.saturating_sub(1)),
        }
    }

    /// Returns the first beat after an answer. An answer without beats leads to the next beat of the lesson.
    fn answered(&self, answer: usize) -> Option<Self> {
        let question = self.question()?;
        let choice = question.choices.get(answer)?;
        let mut next = if choice.path.beats.is_empty() {
            self.at(self.beat + 1)
        } else {
            Self { answer: Some((answer, 0)), ..self.at(self.beat) }
        };

        // With only one answer, there is no choice. The tour also lets the reader choose freely, without a verdict.
        if !self.has_choice() || self.guide.is_some() && !question.choices.iter().any(|choice| choice.right) {
            return Some(next);
        }
        next.feedback = Some(Feedback {
            question: question.text.clone(),
            given: Some(choice.text.clone()),
            right: question.choices.iter().find(|choice| choice.right).map(|choice| choice.text.clone()),
            is_right: choice.right,
        });

        // Optional questions are no part of a result.
        let question = self.plain(&question.text);
        if !self.scene().is_deeper && next.given.iter().all(|given| given.question != question) {
            next.given.push(Given { question, answer: choice.text.clone(), is_right: choice.right });
        }
        Some(next)
    }

    /// Returns a text of this lesson for a result or a file. A teacher's text stays exactly as it was written.
    pub(crate) fn plain(&self, text: &str) -> String {
        if self.own.is_some() { text.to_owned() } else { markup::plain(text) }
    }

    /// Turns the right answer that was just given into a revealed one. It gets no praise, and counts as wrong.
    fn revealed_after(mut self, asked: &Self) -> Self {
        for given in self.given.iter_mut().skip(asked.given.len()) {
            (given.answer, given.is_right) = (String::new(), false);
        }

        if let Some(feedback) = &mut self.feedback {
            (feedback.given, feedback.is_right) = (None, false);
        }
        self
    }

    /// Marks a server for the current group, or takes its mark back. In a full group, it replaces the oldest mark.
    fn marked(&self, server: NodeId) -> Option<Self> {
        let size = self.group_size()?;
        let mut marks = self.marks.clone();
        let begins = if marks.len() < size { 0 } else { size };
        match marks.iter().skip(begins).position(|marked| *marked == server) {
            Some(at) => _ = marks.remove(begins + at),
            None => marks.push(server),
        }
        if marks.len() > 2 * size {
            marks.remove(size);
        }
        Some(Self { marks, ..self.clone() })
    }

    fn choice(&self, is: impl Fn(&Choice) -> bool) -> Option<usize> {
        self.question()?.choices.iter().position(is)
    }

    /// Returns the file name of a lesson of the course or the exam. `None` for all other files.
    pub(crate) fn course(&self) -> Option<&str> {
        self.place.as_ref().filter(|(shelf, _)| *shelf == Shelf::Lessons).map(|(_, name)| &**name)
    }

    /// Records that the student has reached this beat, if it belongs to the tour or the course.
    pub(in crate::state) fn note_in(&self, progress: &mut Rc<Progress>) {
        if let Some(tour) = self.tour() {
            tour.note_in(Rc::make_mut(progress));
        }
        if let Some(name) = self.course() {
            Rc::make_mut(progress).reached(name, self.beat, self.ends());
        }
        self.keep_way();
    }

    /// Returns the number of the lesson, from 1. 0 outside of the course.
    pub(crate) fn number(&self) -> u32 {
        self.course().and_then(number_of).unwrap_or(0)
    }

    /// Returns the station of the course that this lesson is, or belongs to.
    pub(crate) fn station(&self) -> Option<Station> {
        match self.number() {
            0 => self.guide.is_some().then_some(Station::Tour),
            EXAM.. => Some(Station::Exam),
            number => Some(Station::Lesson(number)),
        }
    }

    /// Records the student's first answers: in the progress for the course, and in the tab for an own lesson.
    pub(in crate::state) fn record_answers(&self, progress: &mut Rc<Progress>) {
        if let (Some(name), Some(first)) = (self.course(), self.given.first()) {
            Rc::make_mut(progress).answered(name, first.is_right, &first.answer);
        }
        if let Some(own) = &self.own {
            keep_answers(own, &self.given);
        }
    }

    /// Returns the run of the current beat, with the time at which the beat begins. The commands of later beats are
    /// missing, so that the cluster can run on without them.
    pub(in crate::state) fn run_of_beat(&self) -> Option<Shared> {
        let (path, beat) = self.here()?;
        let mut run = path.run.clone();
        run.commands.retain(|timed| timed.at <= beat.until);
        Some(Shared { at: Some(beat.from), ..run.into() })
    }
}

impl Place {
    /// Whether the page shows the logs.
    pub(crate) fn has_logs(&self) -> bool {
        match self.learning().map(Rc::as_ref) {
            None | Some(Learning::Attack(_)) => true,
            Some(Learning::Task { task, .. }) => task.controls().contains(&Control::Write),
            Some(Learning::Loading) => false,
            Some(Learning::Lesson(lesson)) => lesson.has_logs(),
        }
    }

    /// Returns the moment at which playback stops by itself.
    pub(crate) fn next_stop(&self) -> Option<Instant> {
        match self.activity() {
            Activity::Watching(lesson) => Some(lesson.stop),
            Activity::Attacking(attack) => attack.ends(),
            Activity::Exploring | Activity::Waiting | Activity::Playing(_) => None,
        }
    }

    /// Whether the lesson is about the clients' data: they count, or they read.
    pub(crate) fn has_data(&self) -> bool {
        let Some(lesson) = self.lesson() else { return false };
        let of_data = |timed: &Timed| {
            matches!(&timed.command, Command::Request { op: Op::Increment { .. } | Op::Read { .. }, .. })
        };
        lesson.scene().path.run.commands.iter().any(of_data)
    }

    /// Returns the elements that the current beat is about.
    pub(crate) fn focused(&self) -> Vec<String> {
        let Some(lesson) = self.lesson() else { return Vec::new() };
        let ids = |focus: &Focus| match focus.entry {
            None => Pointed::Server(focus.server).ids(),
            Some(index) => Pointed::Entry(LogCell { server: focus.server, index }).ids(),
        };
        lesson.shown().map_or_else(Vec::new, |beat| beat.focus.iter().flat_map(ids).collect())
    }
}
