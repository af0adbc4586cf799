//! What the ring and the logs must know of the open place.
//!
//! The lab, the tour, the lessons, the tasks and the attacks share these two pictures. The pictures never ask which place is open.
//! They get a [`Staging`], which this file fills for each place.

use raftarium_sim::View;
use raftarium_sim::core::{NodeId, Term};
use raftarium_sim::gallery::Beat;

use crate::picture::primer::Primer;
use crate::picture::ring::region::Marked;
use crate::picture::words::Word;
use crate::state::State;
use crate::state::learn::lesson::{Learning, LessonState};
use crate::state::learn::tour::Tour;
use crate::tasks::{Control, Task};

/// The way in which the pictures show a place. The default is the lab's way.
#[derive(Default)]
pub(crate) struct Staging<'a> {
    pub(crate) audience: Audience,
    /// The words of the pictures, and the concepts that they may show.
    pub(crate) primer: Primer,
    /// The displayed beat. Earlier events belong to earlier beats.
    pub(crate) beat: Option<&'a Beat>,
    /// Whether a question waits whose answer counts. The pictures must not give it away.
    pub(crate) is_test: bool,
    /// Whether the ring must not tell which side of a partition has the majority.
    pub(crate) hides_majority: bool,
    /// Whether a line through the ring does nothing.
    pub(crate) ignores_lines: bool,
    /// Whether the logs have a row with the writes that the client knows to be saved.
    pub(crate) shows_saved_writes: bool,
    /// The servers on which a click answers the question, does a part of the task, or is a move of the attack.
    pub(crate) invited: Vec<NodeId>,
    /// The two groups of a question for marks.
    pub(crate) marked: Vec<Marked>,
}

/// The people for whom the pictures are drawn. They decide how much detail there is.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Audience {
    #[default]
    Lab,
    Tour,
    /// A lesson, its task, or an attack.
    Course,
    /// An exercise of the exam or of a teacher, which needs the whole logs in sight.
    Exercise,
}

impl<'a> Staging<'a> {
    pub(crate) fn of(state: &'a State) -> Self {
        let (view, course) = (&state.run.view, Self { audience: Audience::Course, ..Self::default() });
        match state.place.learning().map(|learning| &**learning) {
            None => Self::default(),
            Some(Learning::Loading) => course,
            Some(Learning::Attack(attack)) => Self { invited: attack.targets(view), ..course },
            Some(Learning::Task { task, .. }) => Self { invited: invited_by_task(*task, view), ..course },
            Some(Learning::Lesson(lesson)) => match lesson.tour() {
                Some(tour) => Self::of_tour(tour, view),
                None => Self::of_lesson(lesson, view),
            },
        }
    }

    fn of_lesson(lesson: &'a LessonState, view: &View) -> Self {
        Self {
            audience: if lesson.is_exercise() { Audience::Exercise } else { Audience::Course },
            beat: lesson.shown(),
            is_test: lesson.is_test(),
            hides_majority: asks_later(lesson),
            invited: invited_by_question(lesson, view),
            marked: marked(lesson, ["first group", "second group"].map(str::to_owned)),
            ..Self::default()
        }
    }

    fn of_tour(tour: Tour<'a>, view: &View) -> Self {
        let (usual, primer) = (Self::of_lesson(tour.lesson, view), tour.primer());
        Self {
            audience: Audience::Tour,
            ignores_lines: tour.challenge().is_none() && primer.cut.is_none(),
            shows_saved_writes: tour
                .challenge()
                .is_some_and(|challenge| challenge.controls().contains(&Control::Split)),
            invited: tour.challenge().map_or(usual.invited, |challenge| invited_by_task(challenge, view)),
            marked: marked(tour.lesson, names_in_tour(tour, &primer, view)),
            primer,
            ..usual
        }
    }
}

/// Whether the reader still has to answer a question about this run. Most are about the side with the majority.
fn asks_later(lesson: &LessonState) -> bool {
    let scene = lesson.scene();
    let mut later =
        scene.path.beats.iter().skip(lesson.beat + 1 - scene.first).filter_map(|beat| beat.question.as_ref());
    lesson.has_choice() || later.any(|question| question.choices.len() > 1 && !question.is_slider())
}

fn invited_by_task(task: Task, view: &View) -> Vec<NodeId> {
    if task.click().is_some() { view.servers.iter().map(|server| server.id).collect() } else { Vec::new() }
}

fn invited_by_question(lesson: &LessonState, view: &View) -> Vec<NodeId> {
    if lesson.group_size().is_some() {
        return view.servers.iter().filter(|server| lesson.may_mark(server)).map(|server| server.id).collect();
    }
    lesson.question().iter().flat_map(|question| &question.choices).filter_map(LessonState::server_of).collect()
}

fn marked(lesson: &LessonState, [first_name, second_name]: [String; 2]) -> Vec<Marked> {
    let Some(([first, second], _)) = lesson.groups() else { return Vec::new() };
    vec![
        Marked { name: first_name, servers: first.to_vec(), colour: Term(1) },
        Marked { name: second_name, servers: second.to_vec(), colour: Term(2) },
    ]
}

/// Returns the names of the two marked groups in the tour, where the first group has stored the newest write.
fn names_in_tour(tour: Tour<'_>, primer: &Primer, view: &View) -> [String; 2] {
    let first = tour.lesson.groups().map_or(&[][..], |([first, _], _)| first);
    let holder = view.servers.iter().find(|server| first.contains(&server.id));
    let write = holder.and_then(|server| server.log.iter().rev().find_map(|entry| entry.op.as_ref()));

    let stored = write.map(|write| primer.words.fill(Word::Stored, &[("write", write)]));
    [stored.unwrap_or_default(), primer.words.text(Word::YourVoters).to_owned()]
}
