//! Opens panels and answers "Why?", which can move the run to the moment of a cause.

use std::rc::Rc;

use raftarium_sim::RecordId;
use raftarium_sim::core::Instant;
use raftarium_sim::why::{Cause, NotSo, Question, Thing, why};

use crate::forms::{Form, Sheet};
use crate::state::lab::why::selection;
use crate::state::learn::teaching::Teaching;
use crate::state::news::{Sentence, Weight};
use crate::state::viewpoint::RunPosition;
use crate::state::{About, Dialog, Explained, News, Panel, PanelAction, Selection, Shelf, Side, State};

impl State {
    pub(in crate::state) fn reduce_panels(&mut self, action: PanelAction) {
        let panels = &mut self.panels;
        match action {
            PanelAction::Select(selection) => panels.select(selection),
            PanelAction::NextMessage(forward) => self.select_next_message(forward),
            PanelAction::Point(pointed) => panels.pointed = pointed,
            PanelAction::Why(question) => self.ask_why(question),
            PanelAction::WhyOf(record, at, question) => {
                self.go_to_record(Some(record), Some(at));
                self.ask_why(question);
            }
            PanelAction::GoTo(record, at) => self.go_to_record(Some(record), Some(at)),
            PanelAction::Follow(cause) => self.follow(&cause),
            PanelAction::WhyAgain => self.why_again(),
            PanelAction::CloseWhy => panels.why = None,
            PanelAction::ShowReason(reason) => panels.reason = reason,
            PanelAction::Fill(form) => self.fill(form),
            PanelAction::CloseForm => panels.sheet = None,
            PanelAction::AskAs(client) => panels.prepare_request(Some(client)),
            PanelAction::LookInto(side) => {
                panels.reason = panels.reason.filter(|_| side == panels.side);
                panels.side = side;
            }
            PanelAction::ShowMenu(menu) => panels.menu = menu,
            PanelAction::Choose(open) => panels.show_panel(Panel::Compare, open),
            PanelAction::ShowNewRun(open) => panels.show_panel(Panel::NewRun, open),
            PanelAction::ShowTool(tool) => panels.show_tool(tool),
            PanelAction::ShowRequests(true) => panels.prepare_request(None),
            PanelAction::ShowRequests(false) => panels.requests_open = false,
            PanelAction::ShowConditions(open) => panels.conditions_open = open,
            PanelAction::ShowTable(table) => panels.table = table,
            PanelAction::ShowPalette(open) => panels.show_dialog(Dialog::Palette, open),
            PanelAction::ShowSaving(open) => panels.show_dialog(Dialog::Saving, open),
            PanelAction::ShowAnswer(open) => panels.show_dialog(Dialog::Answer, open),
            // The library closes after a choice, while the story still loads.
            PanelAction::ShowLibrary(None) => panels.show_dialog(Dialog::Library(Shelf::Lessons), false),
            PanelAction::ShowLibrary(Some(shelf)) => {
                panels.show_dialog(Dialog::Library(shelf), true);
                self.opening.wanted = None;
            }
            PanelAction::SearchQuestions(text) => {
                panels.show_dialog(Dialog::Library(Shelf::Questions), true);
                panels.pasted_question = Some(text.into());
            }
            PanelAction::ShowSavedEvents(open) => panels.show_dialog(Dialog::SavedEvents, open),
            PanelAction::ShowHelp(open) => panels.show_dialog(Dialog::Help, open),
            PanelAction::ShowResult(open) => panels.show_dialog(Dialog::Result, open),
            PanelAction::Teach(open) => {
                panels.show_dialog(Dialog::Teaching(open.unwrap_or(Teaching::Class)), open.is_some());
            }
        }
    }

    pub(crate) fn fill(&mut self, form: Form) {
        let sheet = self.run.with_world(|world| Sheet::new(form, &self.run.view, world));
        self.panels.sheet = Some(Rc::new(sheet));
        self.panels.panel = None;
    }

    /// Selects the next message in flight, or the previous one. After the last message, it continues with the first.
    pub(crate) fn select_next_message(&mut self, forward: bool) {
        let packets = &self.run.view.packets;
        let current = match self.panels.selection {
            Selection::Packet(packet) => packets.iter().position(|other| other.id == packet.id),
            Selection::Nothing | Selection::Server(_) | Selection::Link(..) | Selection::Entry(_) => None,
        };
        let count = packets.len();
        let next = match (current, forward) {
            (None, _) => 0,
            (Some(at), true) => at + 1,
            (Some(at), false) => at + count - 1,
        };
        match packets.get(next % count.max(1)).copied() {
            Some(packet) => {
                (self.panels.selection, self.panels.sheet, self.panels.panel, self.panels.why) =
                    (Selection::Packet(packet), None, None, None);
                self.notice = None;
            }
            None => self.show_notice(About::Command, "There are no messages in flight right now.".into()),
        }
    }

    /// Answers a question. Shows a notice if it has no answer.
    pub(crate) fn ask_why(&mut self, question: Question) {
        if let Err(not_so) = self.answer_why(question) {
            self.show_notice(About::Command, not_so.to_string());
        }
    }

    /// Opens the answer to a question.
    ///
    /// # Errors
    ///
    /// If the question does not apply now. Then nothing has changed.
    pub(in crate::state) fn answer_why(&mut self, question: Question) -> Result<(), NotSo> {
        let mut explanation = why(&self.inspected().borrow(), question)?;
        self.run.drop_guesses(&mut explanation.causes);
        self.playback.playing = false;
        self.notice = None;

        self.select(question.about);

        // Screen readers announce an answer before all events.
        let all = explanation.causes.iter().map(|cause| cause.words.clone());
        let sentences = std::iter::once(question.to_string()).chain(all);
        let told = sentences.map(|text| Sentence::new(Weight::First, text)).collect();
        self.news = Rc::new(News { number: self.news.number + 1, told });

        let asked = RunPosition::of(&self.run.timeline.borrow());
        self.panels.why = Some(Rc::new(Explained { explanation, asked, number: self.news.number }));
        Ok(())
    }

    /// Goes to the time of a cause, and selects its subject.
    pub(crate) fn follow(&mut self, cause: &Cause) {
        self.go_to_record(cause.record, cause.at);
        self.select(cause.about);
    }

    /// Goes to just after an event.
    pub(crate) fn go_to_record(&mut self, record: Option<RecordId>, at: Option<Instant>) {
        self.playback.playing = false;
        // Records of cluster B mean nothing in cluster A, so go by the time alone.
        let record = record.filter(|_| self.panels.side != Side::B);
        self.go(|timeline| match (record, at) {
            // A later command may have removed the record. Then go by the time.
            (Some(id), at) => {
                if let (Err(_), Some(at)) = (timeline.seek_record(id), at) {
                    timeline.seek(at);
                }
            }
            (None, Some(at)) => timeline.seek(at),
            (None, None) => {}
        });
    }

    /// Returns to the time and the subject of the last question.
    pub(crate) fn why_again(&mut self) {
        if let Some(told) = self.panels.why.clone() {
            self.playback.playing = false;
            // A command before this moment would have closed the answer, so the moment still exists.
            let returned = self.go_to_moment(told.asked);
            debug_assert_eq!(returned, Ok(()));
            self.select(told.explanation.question.about);
        }
    }

    fn select(&mut self, about: Thing) {
        (self.panels.sheet, self.panels.panel) = (None, None);
        // Keep the selection if the page does not show the subject.
        self.panels.selection = selection(&self.run.view, about).unwrap_or(self.panels.selection);
    }
}
