//! Applies the actions that leave the run as it is: those of pages, the visitor's data and notices.

use std::rc::Rc;

use crate::state::learn::practice::Practice;
use crate::state::learn::teaching::Teaching;
use crate::state::news::{Sentence, Weight};
use crate::state::page::Page;
use crate::state::viewpoint::note_of;
use crate::state::{About, Dialog, News, Notice, NoticeAction, PlaceAction, PracticeAction, State, VisitorAction};

impl State {
    pub(in crate::state) fn reduce_place(&mut self, action: PlaceAction) {
        match action {
            PlaceAction::Learn(turn) => self.turn(turn),
            PlaceAction::Attack(action) => self.reduce_attack(action),
            PlaceAction::GoTo(station) => self.go_to_station(station),
            PlaceAction::ShowPage(page) => self.show_page(page),
            PlaceAction::CloseTask => _ = self.place.lab_mut().and_then(|lab| lab.task.take()),
            PlaceAction::SetNote(text) => self.place.set_note(note_of(&text)),
        }
    }

    /// Opens a page in front of the run. `None` closes it.
    pub(in crate::state) fn show_page(&mut self, page: Option<Page>) {
        self.place.cover_with(page);
        self.playback.playing = false;
        self.run.version += 1;
    }

    /// Shows the stored results, which another tab may have changed.
    pub(in crate::state) fn refresh_practice(&mut self) {
        if let Some(practice) = self.place.practice().and_then(Practice::refreshed) {
            self.show_page(Some(Page::Practice(Rc::new(practice))));
        }
    }

    pub(in crate::state) fn reduce_practice(&mut self, action: &PracticeAction) {
        if let Some(practice) = Practice::after(action, self.place.practice()) {
            self.show_page(Some(Page::Practice(Rc::new(practice))));
        }
    }

    pub(in crate::state) fn reduce_visitor(&mut self, action: VisitorAction) {
        match action {
            VisitorAction::SetVoice(voice) => self.visitor.voice = voice,
            VisitorAction::SetAccessibility(accessibility) => self.visitor.accessibility = accessibility,
            VisitorAction::SyncWork => {
                self.visitor.sync_progress();
                self.refresh_practice();
                self.lectures.answers.refresh();
            }
            VisitorAction::DismissWelcome => {
                self.visitor.is_new = false;
                self.end_dare();
            }
            VisitorAction::ForgetExam => Rc::make_mut(&mut self.visitor.progress).forget_exam(),
            VisitorAction::SetResults(text) => self.visitor.results = text.into(),
            VisitorAction::AddResults(text) => self.add_results(&text),
        }
    }

    /// Adds results to those of the class, and shows them.
    pub(crate) fn add_results(&mut self, text: &str) {
        self.visitor.results =
            format!("{}\n{}\n", self.visitor.results.trim(), text.trim()).trim_start().to_owned().into();
        self.panels.dialog = Some(Dialog::Teaching(Teaching::Class));
    }

    pub(in crate::state) fn reduce_notice(&mut self, action: NoticeAction) {
        match action {
            NoticeAction::Tell(text) => {
                self.show_notice(About::Success, text.clone());
                self.announce(text);
            }
            NoticeAction::ShowError(about, text) => self.show_notice(about, text),
            NoticeAction::DismissNotice => self.notice = None,
            NoticeAction::DismissWarning => self.run.warns = false,
        }
    }

    pub(crate) fn show_notice(&mut self, about: About, text: String) {
        self.notice = Some(Rc::new(Notice { about, text, number: self.version }));
    }

    /// Lets screen readers announce `text` before all events.
    pub(in crate::state) fn announce(&mut self, text: String) {
        let told = vec![Sentence::new(Weight::First, text)];
        self.news = Rc::new(News { number: self.news.number + 1, told });
    }
}
