//! The selection, and the open panels, menus and dialogs. There is at most one of each kind.

use std::mem::discriminant;
use std::rc::Rc;

use raftarium_sim::core::Instant;
use raftarium_sim::why::{Cause, Question};
use raftarium_sim::{ClientId, RecordId};

use crate::forms::{Form, Sheet};
use crate::state::learn::teaching::Teaching;
use crate::state::{Explained, Pointed, Selection, Shelf, Side, Subject, Table};

/// Everything that is selected or open around the cluster.
#[derive(Clone)]
pub(crate) struct Panels {
    pub(crate) selection: Selection,
    /// The object under the pointer or with the focus.
    pub(crate) pointed: Pointed,
    /// The cluster in the inspector.
    pub(crate) side: Side,
    /// The last question, with its answer.
    pub(crate) why: Option<Rc<Explained>>,
    pub(crate) reason: Option<OpenReason>,
    /// The open form.
    pub(crate) sheet: Option<Rc<Sheet>>,
    pub(crate) menu: Option<Menu>,
    pub(crate) panel: Option<Panel>,
    /// The open tool. A card or a panel hides it for a while.
    pub(crate) tool: Option<Tool>,
    pub(crate) dialog: Option<Dialog>,
    /// The text with which the open library has begun its search.
    pub(crate) pasted_question: Option<Rc<str>>,
    /// Whether the client form and the list of requests are open.
    pub(crate) requests_open: bool,
    /// Whether the sliders of the conditions are open.
    pub(crate) conditions_open: bool,
    pub(crate) table: Table,
    /// Increases whenever the client form should take the focus.
    pub(crate) request_focus: u32,
    /// The client to preselect in the client form.
    pub(crate) ask_as: Option<ClientId>,
}

/// The open answer to the "Why?" of a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OpenReason {
    /// The first record of the sentence's episode.
    pub(crate) began: RecordId,
    pub(crate) place: ReasonPlace,
}

/// The part of the page that shows a reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReasonPlace {
    Headline,
    History,
}

/// A panel that takes the place of the inspector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Panel {
    /// The seed and the number of servers.
    NewRun,
    /// The form for a new comparison.
    Compare,
}

/// A tool around Raft, in the menu "Cluster".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tool {
    Quorum,
    Benchmarker,
    Crdts,
    Security,
}

impl Tool {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Quorum => "Quorum manager",
            Self::Benchmarker => "Performance benchmarker",
            Self::Crdts => "CRDT synchroniser",
            Self::Security => "Security manager",
        }
    }
}

/// A dialog above the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialog {
    Palette,
    Library(Shelf),
    Saving,
    /// "Share" on the whiteboard.
    Answer,
    /// The saved events of a trace.
    SavedEvents,
    /// The result of the exam.
    Result,
    Teaching(Teaching),
    Help,
}

/// An open menu, with its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Menu {
    pub(crate) subject: Subject,
    /// The distance from the left and the top of the window, in pixels.
    pub(crate) at: (i32, i32),
}

/// A change of the selection, or of the open panels, menus and dialogs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PanelAction {
    Select(Selection),
    /// Selects the next message in flight, or the previous one.
    NextMessage(bool),
    /// The pointer or the focus has moved to another object.
    Point(Pointed),
    /// Answers a question.
    Why(Question),
    /// Goes to an event, and answers a question about it.
    WhyOf(RecordId, Instant, Question),
    /// Goes to an event.
    GoTo(RecordId, Instant),
    /// Goes to the time of a cause, and selects its subject.
    Follow(Box<Cause>),
    /// Returns to the time of the last question.
    WhyAgain,
    CloseWhy,
    /// Opens the reason for a sentence, or closes the open one.
    ShowReason(Option<OpenReason>),
    /// Opens a form in the inspector.
    Fill(Form),
    CloseForm,
    /// Moves the focus to the client form, and selects this client there.
    AskAs(ClientId),
    /// Chooses the cluster for the inspector.
    LookInto(Side),
    ShowMenu(Option<Menu>),
    /// Opens or closes the form for a new comparison.
    Choose(bool),
    ShowNewRun(bool),
    /// Opens a tool, or closes the open one.
    ShowTool(Option<Tool>),
    ShowRequests(bool),
    ShowConditions(bool),
    ShowTable(Table),
    ShowPalette(bool),
    /// Opens or closes the save dialog.
    ShowSaving(bool),
    /// Opens or closes the whiteboard's "Share".
    ShowAnswer(bool),
    ShowLibrary(Option<Shelf>),
    /// Opens the library with the questions that are closest to this text.
    SearchQuestions(String),
    /// Opens or closes the saved events of a trace.
    ShowSavedEvents(bool),
    ShowHelp(bool),
    /// Opens or closes the result of the exam.
    ShowResult(bool),
    /// Opens or closes a dialog for teachers.
    Teach(Option<Teaching>),
}

impl Panels {
    /// Returns the panels of a new run: only `table` is open, or the tool that has the tickets.
    pub(super) const fn with(table: Table) -> Self {
        Self {
            selection: Selection::Nothing,
            pointed: Pointed::Nothing,
            side: Side::Only,
            why: None,
            reason: None,
            sheet: None,
            menu: None,
            panel: None,
            tool: if matches!(table, Table::Tickets) { Some(Tool::Crdts) } else { None },
            dialog: None,
            pasted_question: None,
            requests_open: false,
            conditions_open: false,
            table,
            request_focus: 0,
            ask_as: None,
        }
    }

    /// Returns the panels for a new run with this number of servers and this table. They keep the layout, and the
    /// selection if it still exists.
    pub(super) fn for_new_run(&self, servers: u32, table: Table) -> Self {
        let fresh = Self::with(self.table.or_tickets(table));
        Self {
            tool: fresh.tool.or(self.tool.filter(|_| self.table != Table::Tickets)),
            selection: if self.selection.exists(servers) { self.selection } else { Selection::Nothing },
            panel: self.panel.filter(|panel| *panel == Panel::NewRun),
            requests_open: self.requests_open,
            conditions_open: self.conditions_open,
            request_focus: self.request_focus,
            ..fresh
        }
    }

    pub(in crate::state) fn select(&mut self, selection: Selection) {
        // The answer to a question about something else would be in the way.
        if selection == Selection::Nothing || selection != self.selection {
            self.why = None;
        }
        self.selection = selection;
        self.sheet = None;

        // The inspector takes the place of the panel.
        self.panel = self.panel.filter(|panel| selection == Selection::Nothing && *panel != Panel::Compare);
    }

    /// Moves the focus to the client form, and preselects a client there.
    pub(in crate::state) const fn prepare_request(&mut self, client: Option<ClientId>) {
        self.request_focus += 1;
        self.ask_as = client;
        self.requests_open = true;
    }

    pub(in crate::state) fn show_tool(&mut self, tool: Option<Tool>) {
        self.tool = tool;
        if tool.is_some() {
            (self.selection, self.sheet, self.why, self.panel) = (Selection::Nothing, None, None, None);
        }
    }

    /// Whether a card or a panel has the place of the tool.
    pub(crate) fn covers_tool(&self) -> bool {
        self.panel.is_some() || self.inspects()
    }

    /// Returns the action for Escape, which closes one thing at a time, from the top.
    pub(crate) fn close_topmost(&self) -> Option<PanelAction> {
        let action = match self.panel {
            Some(Panel::NewRun) => PanelAction::ShowNewRun(false),
            Some(Panel::Compare) => PanelAction::Choose(false),
            None if self.sheet.is_some() => PanelAction::CloseForm,
            None if self.inspects() => PanelAction::Select(Selection::Nothing),
            None if self.tool.is_some() => PanelAction::ShowTool(None),
            None if self.requests_open => PanelAction::ShowRequests(false),
            None if self.conditions_open => PanelAction::ShowConditions(false),
            None if matches!(self.table, Table::Logs | Table::Tickets) => return None,
            None => PanelAction::ShowTable(Table::Logs),
        };
        Some(action)
    }

    /// Whether a card, a panel or a tool is open beside the logs.
    pub(crate) fn fills_side(&self) -> bool {
        self.tool.is_some() || self.covers_tool()
    }

    pub(crate) fn has_open(&self, panel: Panel) -> bool {
        self.panel == Some(panel)
    }

    /// Opens a panel in the place of any other, or closes it.
    pub(crate) fn show_panel(&mut self, panel: Panel, open: bool) {
        if open || self.has_open(panel) {
            self.panel = open.then_some(panel);
        }
    }

    /// Opens a dialog in the place of any other, or closes it. A dialog reports its end late, when its successor may
    /// be open.
    pub(crate) fn show_dialog(&mut self, dialog: Dialog, open: bool) {
        if open || self.dialog.is_some_and(|shown| discriminant(&shown) == discriminant(&dialog)) {
            self.dialog = open.then_some(dialog);
            self.pasted_question = None;
        }
    }

    /// Whether a menu or a dialog covers the page. Time stops meanwhile, except behind the help.
    pub(crate) fn is_covered(&self) -> bool {
        self.menu.is_some() || self.dialog.is_some_and(|dialog| dialog != Dialog::Help)
    }

    /// Whether the inspector has something to show.
    pub(crate) fn inspects(&self) -> bool {
        self.selection != Selection::Nothing || self.sheet.is_some() || self.why.is_some()
    }
}
