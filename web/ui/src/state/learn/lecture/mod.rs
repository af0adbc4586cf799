//! A lecture: lessons, attacks, whiteboards and questions in order.
//!
//! The parts know nothing of lectures. Each one opens by its own address, and the lecture only watches the actions: it
//! keeps the answers, and turns the step that would leave a part into the step to the next one. Each spot of a lecture
//! is a stop in the history, and any other new stop leaves the lecture.

mod answers;
pub(crate) mod editor;
mod file;
mod own;
pub(crate) mod position;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use raftarium_sim::Stored;

use self::answers::Answers;
pub(crate) use self::editor::{DraftEditor, Edit, Field};
pub(crate) use self::file::{Content, Flaw, Generated, Lecture, MINUTES_MAX, Part, TITLE_MAX, is_lecture};
pub(crate) use self::own::{ANSWERS, FIRST_LOGS, Own, Text};
pub(crate) use self::position::{Bookmark, FOLDER, INCLUDED, LecturePosition, NAMED, Published, Spot};
use crate::facts::progress::is_exercise;
use crate::facts::results::Answer;
use crate::facts::route::{self, Route};
use crate::state::address::{self, Asked};
use crate::state::learn::attack::{AttackAction, Stage};
use crate::state::learn::lesson::{Learning, Turn};
use crate::state::learn::practice::{self, PracticeAction, Scope, Verdict};
use crate::state::{About, Action, OpenAction, Opened, Page, Place, PlaceAction, Shelf, State, Wanted};

/// A beat or a step beyond the end of each part. The part then opens at its last one.
const LAST: u32 = 99_999;

/// The displayed lecture, and the data that outlasts it.
#[derive(Clone, Default)]
pub(crate) struct Lectures {
    /// Each arrival has its own `Rc`, even at the same spot.
    pub(crate) seat: Option<Rc<LecturePosition>>,
    /// The way back from a detour.
    pub(crate) left: Option<Left>,
    pub(crate) answers: Answers,
    pub(crate) desk: Rc<DraftEditor>,
}

/// The place at which a detour has begun.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Left {
    Lecture(Bookmark),
    Editor,
}

/// The reason why a lecture fetches a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FetchPurpose {
    /// The file is the part at this seat.
    Part(Rc<LecturePosition>),
    /// The file is the lecture with this address.
    Lecture(Box<Route>),
}

/// A step in a lecture.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum LectureAction {
    Go(Bookmark),
    /// Goes to the start of the next part.
    Next,
    /// Goes to the end of the previous part.
    Back,
    /// Opens the part of the draft with this index alone.
    Try(usize),
    /// Forgets the way back from a detour.
    Stay,
    ForgetAnswers,
    Edit(Edit),
}

impl From<Edit> for Action {
    fn from(edit: Edit) -> Self {
        LectureAction::Edit(edit).into()
    }
}

impl From<LecturePosition> for Action {
    fn from(seat: LecturePosition) -> Self {
        LectureAction::Go(seat.into()).into()
    }
}

impl Lectures {
    /// Whether nobody has gone to another spot since `before`.
    pub(in crate::state) fn has_seat_of(&self, before: &Self) -> bool {
        self.seat.as_ref().map(Rc::as_ptr) == before.seat.as_ref().map(Rc::as_ptr)
    }
}

impl State {
    pub(in crate::state) fn reduce_lecture(&mut self, action: LectureAction) {
        let seat = self.lectures.seat.clone();
        match action {
            LectureAction::Go(bookmark) => self.enter_lecture(bookmark),
            LectureAction::Next => _ = seat.and_then(|seat| seat.next()).map(|next| self.enter_lecture(next.into())),
            LectureAction::Back => _ = seat.and_then(|seat| seat.previous()).map(|seat| self.enter_at_end(seat)),
            LectureAction::Try(index) => self.try_part(index),
            LectureAction::Stay => self.lectures.left = None,
            LectureAction::ForgetAnswers => _ = seat.map(|seat| self.lectures.answers.forget(&seat.published)),
            LectureAction::Edit(edit) => self.edit_lecture(edit),
        }
    }

    /// Applies an action, and lets the lecture follow.
    pub(in crate::state) fn apply_in_lecture(&mut self, action: Action) {
        let errand = self.opening.wanted.as_ref().and_then(|wanted| wanted.errand.clone());
        if let (Some(FetchPurpose::Part(seat)), Action::Open(opening)) = (errand, &action) {
            match opening {
                OpenAction::OpenLesson(opened) if opened.beat + 1 == LAST as usize => {
                    self.open_lesson_from_behind(Opened::clone(opened));
                    return self.take_seat(seat);
                }
                OpenAction::OpenLesson(_) | OpenAction::OpenLevel(_) => {
                    self.apply(action);
                    return self.take_seat(seat);
                }
                OpenAction::CannotFetch(why) => return self.show_failure(seat, why.clone()),
                _ => {}
            }
        }

        let Some(seat) = self.lectures.seat.clone() else { return self.apply(action) };
        if let Some(step) = self.step_out_of_part(&action) {
            return self.reduce_lecture(step);
        }
        self.apply_and_keep_answer(&seat, action);
    }

    /// Returns the step of the lecture, if `action` would leave the displayed part.
    fn step_out_of_part(&self, action: &Action) -> Option<LectureAction> {
        match action {
            Action::Place(
                PlaceAction::Learn(Turn::Next | Turn::NextLesson) | PlaceAction::Attack(AttackAction::Next),
            )
            | Action::Practice(PracticeAction::Next) => self.is_part_finished().then_some(LectureAction::Next),
            Action::Place(PlaceAction::Learn(Turn::Back)) | Action::Practice(PracticeAction::Back) => {
                self.is_part_at_start().then_some(LectureAction::Back)
            }
            _ => None,
        }
    }

    /// Whether the displayed part has no further step.
    pub(crate) fn is_part_finished(&self) -> bool {
        if let Some(editor) = self.whiteboard() {
            return editor.error.is_some() || editor.draft.step >= editor.board.lines.len();
        }
        if let Some(attack) = self.attack() {
            return attack.is_finished();
        }
        if let Some(Page::Practice(practice)) = self.place.page() {
            return practice.is_finished();
        }
        self.place.lesson().is_none_or(|taught| taught.ends())
    }

    /// Whether the displayed part has no earlier step.
    pub(crate) fn is_part_at_start(&self) -> bool {
        if let Some(editor) = self.whiteboard() {
            return editor.error.is_some() || editor.draft.step == 0;
        }
        if let Some(attack) = self.attack() {
            return attack.stage == Stage::Open;
        }
        if let Some(Page::Practice(practice)) = self.place.page() {
            return practice.is_at_start();
        }
        self.place.lesson().is_none_or(|taught| taught.begins())
    }

    /// Keeps the answer that an action gives. A revealed answer counts as a wrong one without a text.
    fn apply_and_keep_answer(&mut self, seat: &LecturePosition, action: Action) {
        let may_answer =
            matches!(action, Action::Place(PlaceAction::Learn(_)) | Action::Panel(_) | Action::Practice(_));
        let (Spot::Part(index), true) = (seat.spot, may_answer) else { return self.apply(action) };
        let known = self.given().len();
        self.apply(action);

        let Some(mut given) = self.given().into_iter().nth(known) else { return };
        let revealed = practice::Stage::Solved(Verdict::Revealed);
        if matches!(self.place.page(), Some(Page::Practice(practice)) if practice.stage == revealed) {
            (given.answer, given.is_right) = (String::new(), false);
        }
        self.lectures.answers.add(&seat.published, Answer { part: Some(index + 1), given });
    }

    /// Returns the name of the button that leaves a finished part. `None` outside of lectures.
    pub(crate) fn next_in_lecture(&self) -> Option<String> {
        let next = self.lectures.seat.as_ref()?.next()?;
        Some(next.part().map_or_else(|| "To your result".to_owned(), |part| format!("Next: {}", part.heading())))
    }

    /// Goes to a spot of a lecture. A lesson or an attack still has to be fetched, and takes its seat then.
    pub(in crate::state) fn enter_lecture(&mut self, Bookmark { seat, within }: Bookmark) {
        let seat = Rc::new(seat);
        let open = |part: &Part| address::parse(&(part.link()? + &within)).map_err(|error| error.to_string());
        match seat.part().map(open) {
            Some(Ok(Asked::Lesson(wanted))) => {
                return self.opening.wanted =
                    Some(Rc::new(Wanted { errand: Some(FetchPurpose::Part(seat)), ..wanted }));
            }
            Some(Ok(Asked::Whiteboard(draft))) => self.open_whiteboard(draft),
            Some(Ok(Asked::Page(Page::Practice(mut practice)))) => {
                Rc::make_mut(&mut practice).scope = Scope::Alone;
                self.show_in_lecture(Page::Practice(practice));
            }
            Some(Err(why)) => return self.show_failure(seat, why),
            Some(Ok(
                Asked::Run(..)
                | Asked::Page(_)
                | Asked::Result(_)
                | Asked::Lecture(_)
                | Asked::FromBuild(_)
                | Asked::Lab,
            ))
            | None => {
                self.show_in_lecture(Page::Slide(Rc::clone(&seat)));
            }
        }
        self.notice = None;
        self.take_seat(seat);
    }

    /// Goes to the last step of a part. A question opens before its answer.
    fn enter_at_end(&mut self, seat: LecturePosition) {
        let within = match seat.part().map(|part| &part.content) {
            Some(Content::Included(Shelf::Attacks, _) | Content::Generated(_)) | None => String::new(),
            Some(Content::Own(own)) if own.is_question() => String::new(),
            Some(Content::Included(..) | Content::Own(_)) => format!("&beat={LAST}"),
            Some(Content::Whiteboard(_)) => format!("&step={LAST}"),
        };
        self.enter_lecture(Bookmark { seat, within });
    }

    /// Opens a lesson at its end, which doesn't finish it. An exercise opens before its answer.
    fn open_lesson_from_behind(&mut self, opened: Opened) {
        let is_exercise = matches!(&opened.place, Some((Shelf::Lessons, name)) if is_exercise(name));
        let progress = Rc::clone(&self.visitor.progress);
        self.open_lesson(Opened { beat: if is_exercise { 0 } else { opened.beat }, ..opened });
        self.visitor.progress = progress;
    }

    fn show_in_lecture(&mut self, page: Page) {
        self.stop_loading();
        self.show_page(Some(page));
    }

    /// Shows a slide in the place of a part that can't open, so that the lecture can go on.
    fn show_failure(&mut self, seat: Rc<LecturePosition>, why: String) {
        self.show_in_lecture(Page::Slide(Rc::clone(&seat)));
        self.complain(About::Address, why);
        self.take_seat(seat);
    }

    fn take_seat(&mut self, seat: Rc<LecturePosition>) {
        (self.lectures.seat, self.lectures.left) = (Some(seat), None);
        self.run.version += 1;

        // An own lesson remembers answers from outside of the lecture, and would report no new ones.
        if let Place::Learn(learning) = &mut self.place
            && let Learning::Lesson(taught) = Rc::make_mut(learning)
        {
            taught.given.clear();
        }
    }

    /// Leaves the lecture, because the page has moved from `before` to something else.
    pub(in crate::state) fn leave_lecture(&mut self, before: &Self) {
        let bookmark = before.bookmark().map(Left::Lecture);
        self.lectures.seat = None;
        self.lectures.left = bookmark.or(self.lectures.left.take());
        if self.place.page() == Some(&Page::Teach) {
            self.lectures.left = None;
        }
    }

    /// Returns the place in the displayed lecture.
    pub(in crate::state) fn bookmark(&self) -> Option<Bookmark> {
        let seat = LecturePosition::clone(self.lectures.seat.as_ref()?);
        let own_link = if self.place.page().is_some() { None } else { self.link_of_place(None, Stored::to_link).ok() };
        Some(Bookmark { seat, within: route::join(&Route::of_intact(&own_link.unwrap_or_default()).parameters) })
    }

    fn try_part(&mut self, index: usize) {
        let Some(part) = self.lectures.desk.draft.parts.get(index) else { return };
        match part.content.check().and_then(|()| part.link()) {
            Ok(link) => {
                self.notice = None;
                self.open_address(&link);
                self.lectures.left = Some(Left::Editor);
            }
            Err(why) => self.complain(About::Command, why),
        }
    }

    /// Returns the displayed lecture, or else the draft.
    pub(crate) fn published(&self) -> Result<Rc<Published>, Flaw> {
        match &self.lectures.seat {
            Some(seat) => Ok(Rc::clone(&seat.published)),
            None => Published::new(self.lectures.desk.draft.clone()).map(Rc::new),
        }
    }
}
