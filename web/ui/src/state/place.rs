//! The place that the page shows: the lab, a lesson, its task or an attack, or a page that covers one of them. It is always exactly one of them.

use std::rc::Rc;

use serde::{Deserialize, Serialize};
use yew::AttrValue;

use crate::progress::path::Station;
use crate::results::Given;
use crate::state::dare::Daring;
use crate::state::history::{StopId, Undone};
use crate::state::learn::attack::{Attack, AttackAction};
use crate::state::learn::lesson::{Learning, LessonState, Turn};
use crate::state::learn::practice::Practice;
use crate::state::page::Page;
use crate::tasks::Task;

/// A place of the page, with the data that exists only there.
#[derive(Clone)]
pub(crate) enum Place {
    Lab(Lab),
    Learn(Rc<Learning>),
    Cover(Cover),
}

/// The data of the lab. Each new run starts with the default.
#[derive(Clone, Default)]
pub(crate) struct Lab {
    /// The goal above a cluster that has left a lesson in the middle.
    pub(crate) task: Option<Task>,
    pub(crate) told: Option<Rc<ReturnToLesson>>,
    /// The run that "New run" has replaced by this one.
    pub(super) replaced: Option<StopId>,
    /// The new run that Undo has left for this one.
    pub(super) undone: Option<Undone>,
    /// The note in the links to this run. Empty if there is none.
    pub(crate) note: AttrValue,
    /// Whether the whiteboard takes the place of the run.
    pub(crate) shows_whiteboard: bool,
    /// The dare to lose a write, which only the run of a first visit has.
    pub(super) daring: Daring,
}

/// The lesson or the attack that was left for the lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ReturnToLesson {
    pub(crate) lesson: Heading,
    pub(super) stop: StopId,
    /// Leads back after a reload.
    pub(super) link: String,
}

/// The title of a lesson, and the chapter that it is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Heading {
    pub(crate) title: String,
    pub(crate) source: String,
}

/// What the visitor does with the cluster. It decides what a click, a key or a frame means.
#[derive(Clone, Copy)]
pub(crate) enum Activity<'a> {
    /// The visitor has all controls of the lab.
    Exploring,
    /// The visitor waits for a file.
    Waiting,
    /// The visitor watches a beat of a lesson or of the tour, and answers its question.
    Watching(&'a LessonState),
    /// The visitor plays freely towards a goal: in the task of a lesson, or in a challenge of the tour.
    Playing(Task),
    Attacking(&'a Attack),
}

/// A page in front of the run.
#[derive(Clone)]
pub(crate) struct Cover {
    pub(crate) page: Page,
    /// The place that the run belongs to. It is never a cover.
    left: Box<Place>,
}

/// A step within a place, or a move to another one.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PlaceAction {
    /// Continues a lesson.
    Learn(Turn),
    Attack(AttackAction),
    /// Opens a station of the course.
    GoTo(Station),
    /// Opens a page in front of the run, or closes it.
    ShowPage(Option<Page>),
    CloseTask,
    /// Replaces the note in the links of the lab.
    SetNote(String),
}

impl Default for Place {
    fn default() -> Self {
        Self::Lab(Lab::default())
    }
}

impl Place {
    pub(crate) fn learn(learning: Learning) -> Self {
        Self::Learn(Rc::new(learning))
    }

    /// Returns the lesson or the attack. `None` in the other places.
    pub(crate) const fn learning(&self) -> Option<&Rc<Learning>> {
        match self {
            Self::Learn(learning) => Some(learning),
            Self::Lab(_) | Self::Cover(_) => None,
        }
    }

    /// Returns the displayed lesson.
    pub(crate) fn lesson(&self) -> Option<&LessonState> {
        match &**self.learning()? {
            Learning::Lesson(lesson) => Some(lesson),
            Learning::Loading | Learning::Attack(_) | Learning::Task { .. } => None,
        }
    }

    /// Returns the displayed attack.
    pub(crate) fn attack(&self) -> Option<&Attack> {
        match &**self.learning()? {
            Learning::Attack(attack) => Some(attack),
            Learning::Loading | Learning::Lesson(_) | Learning::Task { .. } => None,
        }
    }

    /// Returns the station of the course that the page shows.
    pub(crate) fn station(&self) -> Option<Station> {
        match &**self.learning()? {
            Learning::Lesson(lesson) => lesson.station(),
            Learning::Attack(attack) => attack.name.as_ref().map(|_| Station::Attack(attack.level.number)),
            Learning::Task { task, .. } => task.lesson().map(Station::Task),
            Learning::Loading => None,
        }
    }

    pub(crate) fn activity(&self) -> Activity<'_> {
        let Self::Learn(learning) = self else { return Activity::Exploring };
        match &**learning {
            Learning::Loading => Activity::Waiting,
            Learning::Lesson(lesson) => lesson.challenge.map_or(Activity::Watching(lesson), Activity::Playing),
            Learning::Task { task, .. } => Activity::Playing(*task),
            Learning::Attack(attack) => Activity::Attacking(attack),
        }
    }

    pub(crate) const fn is_learn(&self) -> bool {
        matches!(self, Self::Learn(_))
    }

    /// Returns the page that covers the run.
    pub(crate) const fn page(&self) -> Option<&Page> {
        if let Self::Cover(cover) = self { Some(&cover.page) } else { None }
    }

    pub(crate) const fn is_yours(&self) -> bool {
        matches!(self.page(), Some(Page::Yours(_)))
    }

    /// Returns the place that the run belongs to. A page has no run, and returns to this place when it closes.
    pub(crate) fn of_run(&self) -> &Self {
        match self {
            Self::Cover(cover) => &cover.left,
            Self::Lab(_) | Self::Learn(_) => self,
        }
    }

    pub(super) fn of_run_mut(&mut self) -> &mut Self {
        match self {
            Self::Cover(cover) => &mut cover.left,
            Self::Lab(_) | Self::Learn(_) => self,
        }
    }

    /// Returns the lab, if the run belongs to it.
    pub(crate) fn lab(&self) -> Option<&Lab> {
        if let Self::Lab(lab) = self.of_run() { Some(lab) } else { None }
    }

    pub(super) fn lab_mut(&mut self) -> Option<&mut Lab> {
        if let Self::Lab(lab) = self.of_run_mut() { Some(lab) } else { None }
    }

    /// Returns the place for a run of the lab that was stored with its task. The task of a lesson plays on the course's stage.
    pub(crate) fn of_stored(lab: Lab) -> Self {
        match lab.task.filter(|task| task.lesson().is_some()) {
            Some(task) => Self::learn(Learning::Task { task, told: lab.told }),
            None => Self::Lab(lab),
        }
    }

    /// Returns what a tab stores beside the run. `None` for a lesson or an attack, which need only their address.
    pub(super) fn to_stored(&self) -> Option<Lab> {
        match self.of_run() {
            Self::Lab(lab) => Some(lab.clone()),
            Self::Learn(learning) => match &**learning {
                Learning::Task { task, told } => Some(Lab { task: Some(*task), told: told.clone(), ..Lab::default() }),
                Learning::Loading | Learning::Lesson(_) | Learning::Attack(_) => None,
            },
            Self::Cover(_) => None,
        }
    }

    /// Returns the goal of the free play, and the progress towards it.
    pub(crate) fn task(&self) -> Option<Task> {
        match self.activity() {
            Activity::Exploring => self.lab()?.task,
            Activity::Playing(task) => Some(task),
            Activity::Waiting | Activity::Watching(_) | Activity::Attacking(_) => None,
        }
    }

    /// Records further progress in the [`task`](Self::task).
    pub(super) fn update_task(&mut self, new: Task) {
        match self.of_run_mut() {
            Self::Lab(lab) => lab.task = Some(new),
            Self::Learn(learning) => match Rc::make_mut(learning) {
                Learning::Lesson(lesson) => lesson.challenge = Some(new),
                Learning::Task { task, .. } => *task = new,
                Learning::Loading | Learning::Attack(_) => {}
            },
            Self::Cover(_) => {}
        }
    }

    /// Returns the note of the lab. Empty if there is none.
    pub(crate) fn note(&self) -> AttrValue {
        self.lab().map(|lab| lab.note.clone()).unwrap_or_default()
    }

    /// Replaces the note of the lab. Does nothing in "Learn".
    pub(super) fn set_note(&mut self, note: AttrValue) {
        if let Some(lab) = self.lab_mut() {
            lab.note = note;
        }
    }

    /// Returns the lesson that was left for the lab, or for its task.
    pub(crate) fn told(&self) -> Option<Rc<ReturnToLesson>> {
        self.to_stored()?.told
    }

    /// Changes the displayed attack.
    pub(in crate::state) fn edit_attack(&mut self, edit: impl FnOnce(&mut Attack)) {
        if let Self::Learn(learning) = self
            && let Learning::Attack(attack) = Rc::make_mut(learning)
        {
            edit(attack);
        }
    }

    /// Returns the displayed question of the practice.
    pub(crate) fn practice(&self) -> Option<&Practice> {
        if let Page::Practice(practice) = self.page()? { Some(practice) } else { None }
    }

    /// Puts a page in front of the run. `None` removes the page.
    pub(super) fn cover_with(&mut self, page: Option<Page>) {
        let left = self.of_run().clone();
        *self = match page {
            Some(page) => Self::Cover(Cover { page, left: Box::new(left) }),
            None => left,
        };
    }

    /// Whether the displayed phase of an attack has a future.
    pub(in crate::state) fn can_play(&self) -> bool {
        self.attack().is_some_and(|attack| !attack.is_over)
    }

    /// Returns the first answers in the displayed lesson or question.
    pub(crate) fn given(&self) -> Vec<Given> {
        if let Some(Page::Practice(practice)) = self.page() {
            return Vec::from_iter(practice.given());
        }
        self.lesson().map_or_else(Vec::new, |lesson| lesson.given.clone())
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::levels::Level;

    use super::*;
    use crate::fixture::{after, start};
    use crate::state::OpenAction;
    use crate::state::learn::attack::OpenedLevel;
    use crate::state::page::YOURS;

    #[test]
    fn your_cluster_replaces_an_attack_and_returns_to_it() {
        let level = Level::read(include_str!("../../../../static/attacks/01-make-it-lie.json")).expect("a level");
        let attack = after(start(), [OpenAction::OpenLevel(Box::new(OpenedLevel::new(level))).into()]);

        let yours = after(attack, vec![PlaceAction::ShowPage(Some(Page::yours())).into(); 2]);
        assert!(yours.place.is_yours() && yours.place.attack().is_none());
        assert_eq!(yours.link(None).as_deref(), Ok(YOURS));

        let back = after(yours, [PlaceAction::ShowPage(None).into()]);
        assert!(back.place.attack().is_some());
    }
}
