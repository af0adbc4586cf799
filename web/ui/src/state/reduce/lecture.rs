//! Leads from one part of a lecture to the next, and keeps the answers on the way.

use std::rc::Rc;

use crate::progress::is_exercise;
use crate::results::SentAnswer;
use crate::state::address::AddressContent;
use crate::state::lab::whiteboard::Audience;
use crate::state::learn::attack::AttackAction;
use crate::state::learn::lecture::editor::Edit;
use crate::state::learn::lecture::{Bookmark, Content, FetchPurpose, LecturePosition, Left, Own, Part, Spot};
use crate::state::learn::lesson::{Learning, LessonState, Turn};
use crate::state::learn::practice;
use crate::state::learn::practice::{Grade, PracticeAction, Scope};
use crate::state::{
    About, Action, BoardAction, LectureAction, OpenAction, Opened, Page, Place, PlaceAction, Shelf, State, Wanted,
    address,
};

/// A beat or a step beyond the end of each part. The part then opens at its last one.
const LAST: u32 = 99_999;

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
                // Going back to the last screen of the tour doesn't finish the tour.
                OpenAction::OpenTour(lesson) if lesson.ends() => {
                    let progress = Rc::clone(&self.visitor.progress);
                    self.apply(action);
                    self.visitor.progress = progress;
                    return self.take_seat(seat);
                }
                OpenAction::OpenLesson(_) | OpenAction::OpenTour(_) | OpenAction::OpenLevel(_) => {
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

        // In a lecture, only an answer or the presenter's key leads on from a question.
        let is_next = action == PlaceAction::Learn(Turn::Next).into();
        if !(is_next && self.place.lesson().is_some_and(LessonState::asks_in_lecture)) {
            self.apply_and_keep_answer(&seat, action);
        }
    }

    /// Whether the page is loading the content for a part of a lecture.
    pub(in crate::state) fn opens_part_of_lecture(&self) -> bool {
        self.opening.wanted.as_ref().is_some_and(|wanted| matches!(wanted.errand, Some(FetchPurpose::Part(_))))
    }

    /// Returns the step of the lecture, if `action` would leave the displayed part.
    fn step_out_of_part(&self, action: &Action) -> Option<LectureAction> {
        match action {
            Action::Place(PlaceAction::Learn(Turn::Next) | PlaceAction::Attack(AttackAction::Next))
            | Action::Board(BoardAction::Next)
            | Action::Practice(PracticeAction::Next) => self.steps_of_part().is_last.then_some(LectureAction::Next),
            Action::Place(PlaceAction::Learn(Turn::Back))
            | Action::Board(BoardAction::Back)
            | Action::Practice(PracticeAction::Back) => self.steps_of_part().is_first.then_some(LectureAction::Back),
            _ => None,
        }
    }

    /// Keeps the answer that an action gives. A revealed answer counts as a wrong one without a text. The tour is not
    /// scored.
    fn apply_and_keep_answer(&mut self, seat: &LecturePosition, action: Action) {
        let may_answer = self.place.tour().is_none()
            && matches!(action, Action::Place(PlaceAction::Learn(_)) | Action::Panel(_) | Action::Practice(_));
        let (Spot::Part(index), true) = (seat.spot, may_answer) else { return self.apply(action) };
        let known = self.place.given().len();
        self.apply(action);

        let Some(mut given) = self.place.given().into_iter().nth(known) else { return };
        let revealed = practice::QuestionPhase::Solved(Grade::Revealed);
        if matches!(self.place.page(), Some(Page::Practice(practice)) if practice.stage == revealed) {
            (given.answer, given.is_right) = (String::new(), false);
        }
        self.lectures.answers.add(&seat.published, SentAnswer { part: Some(index + 1), given });
    }

    /// Goes to a spot of a lecture. A lesson or an attack still has to be fetched, and takes its seat then.
    pub(in crate::state) fn enter_lecture(&mut self, Bookmark { seat, within }: Bookmark) {
        let seat = Rc::new(seat);
        let open = |part: &Part| address::parse(&(part.link()? + &within)).map_err(|error| error.to_string());
        match seat.part().map(open) {
            Some(Ok(AddressContent::Lesson(wanted))) => {
                return self.opening.wanted =
                    Some(Rc::new(Wanted { errand: Some(FetchPurpose::Part(seat)), ..wanted }));
            }
            Some(Ok(AddressContent::Whiteboard(draft))) => {
                self.open_whiteboard(draft);
                let has_picks = seat.part().is_some_and(|part| part.has_picks);
                self.show_board_to(if has_picks { Audience::PickingClass } else { Audience::Class });
            }
            Some(Ok(AddressContent::Page(Page::Practice(mut practice)))) => {
                Rc::make_mut(&mut practice).scope = Scope::Alone;
                self.show_in_lecture(Page::Practice(practice));
            }
            Some(Err(why)) => return self.show_failure(seat, why),
            Some(Ok(
                AddressContent::Run(..)
                | AddressContent::Page(_)
                | AddressContent::Result(_)
                | AddressContent::Lecture(_)
                | AddressContent::FromBuild(_)
                | AddressContent::Lab
                | AddressContent::Questions,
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
            Some(Content::Tour) => "&screen=rules".to_owned(),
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
        self.show_notice(About::Address, why);
        self.take_seat(seat);
    }

    fn take_seat(&mut self, seat: Rc<LecturePosition>) {
        (self.lectures.seat, self.lectures.left) = (Some(seat), None);
        self.run.version += 1;

        // An own lesson remembers answers from outside of the lecture, and would report no new ones.
        if let Place::Learn(learning) = &mut self.place
            && let Learning::Lesson(lesson) = Rc::make_mut(learning)
        {
            lesson.given.clear();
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

    fn try_part(&mut self, index: usize) {
        let Some(part) = self.lectures.desk.draft.parts.get(index) else { return };
        match part.content.check().and_then(|()| part.link()) {
            Ok(link) => {
                self.notice = None;
                self.open_address(&link);
                self.lectures.left = Some(Left::Editor);
            }
            Err(why) => self.show_notice(About::Command, why),
        }
    }

    pub(in crate::state) fn edit_lecture(&mut self, mut edit: Edit) {
        if !matches!(edit, Edit::Refresh | Edit::Open(_)) {
            self.notice = None;
        }
        if edit == Edit::AddShown {
            match self.shown_part() {
                Ok(part) => edit = Edit::Add(part),
                Err(why) => return self.show_notice(About::Command, why),
            }
        }
        if matches!(edit, Edit::Add(_) | Edit::Replace(_)) {
            self.show_page(Some(Page::Teach));
        }

        if let Some(notice) = Rc::make_mut(&mut self.lectures.desk).apply(edit) {
            self.reduce_notice(notice);
        }
    }

    /// Returns the content of the page as a part. An error is a sentence.
    fn shown_part(&self) -> Result<Part, String> {
        if let Some(editor) = self.whiteboard() {
            let content = Content::Whiteboard(editor.draft.text());
            let title = editor.board.question.first().filter(|_| editor.draft.example().is_none());
            return Ok(Part::titled(&title.cloned().unwrap_or_else(|| content.title()), content));
        }

        if let Some(attack) = self.place.attack() {
            let name = attack.name.clone().ok_or("A lecture can have only the attacks that come with the page.")?;
            return Ok(Part::titled(&attack.level.title, Content::Included(Shelf::Attacks, name)));
        }

        if let Some(lesson) = self.place.lesson() {
            let included = lesson.place.clone().map(|(shelf, name)| Content::Included(shelf, name));
            let content = included.or_else(|| lesson.own.as_deref().and_then(Own::of_lesson).map(Content::Own));
            let title = lesson.short_title.as_ref().unwrap_or(&lesson.file.title);
            return Ok(Part::titled(title, content.ok_or("This lesson has no file.")?));
        }

        if !self.run.is_simulated() {
            return Err("An exercise needs a simulated run, and this is a recording.".to_owned());
        }
        let own = Own::about_run(&self.run.timeline.borrow().run(), self.playback.now, self.playback.end)?;
        Ok(Part::new(Content::Own(own)))
    }
}
