//! The answers of the library, and their addresses.
//!
//! An answer opens as a page with its figure. Its runs are ordinary scenarios and whiteboards, above which the answer stays.
//! The answer belongs to the run's stop in the history, so any move to another run or place removes it, and Back restores it.

use std::fmt::Write;
use std::rc::Rc;

use raftarium_sim::questions::{Entry, Showing, Source};
use raftarium_sim::whiteboard::EXAMPLES;

use crate::addresses::Route;
use crate::state::address::number;
use crate::state::lab::whiteboard::{Chosen, Draft};
use crate::state::{Opened, Shelf, State, Wanted};

/// The parameters in the address of an entry, as in `#question=figure-8&run=2&step=5`. Without any, the address opens
/// the page of the answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct QuestionLink {
    /// The position among the runs of the entry, from 0.
    pub(crate) run: Option<usize>,
    /// `None` for the step that shows the answer.
    pub(crate) step: Option<usize>,
}

impl QuestionLink {
    /// Reads the parameters, and ignores invalid values.
    pub(in crate::state) fn from_route(route: &Route) -> Self {
        let value = |name| usize::try_from(number(route.get(name)?)?).ok();
        Self { run: value("run").map(|number| number.saturating_sub(1)), step: value("step") }
    }
}

/// An answer as a page of its own.
#[derive(Debug, PartialEq)]
pub(crate) struct AnswerPage {
    pub(crate) entry: Entry,
    /// An error is a sentence. The answer is useful without its figure, so its page opens anyway.
    pub(crate) figure: Result<Option<Figure>, &'static str>,
    pub(crate) related: Vec<Entry>,
}

/// The strip of an answer, as `web/figures` has drawn it.
#[derive(Debug, PartialEq)]
pub(crate) struct Figure {
    pub(crate) html: String,
    /// The number of its pictures.
    pub(crate) pictures: usize,
}

/// Returns the address of the page with an answer.
pub(in crate::state) fn link_to(entry: &Entry) -> String {
    format!("#{}={}", Shelf::Questions.one(), entry.id)
}

/// Returns the request for a run of an entry, by its position.
pub(crate) fn wanted_run(entry: &Entry, run: usize) -> Wanted {
    Wanted { in_question: QuestionLink { run: Some(run), step: None }, ..Wanted::new(Shelf::Questions, &entry.id) }
}

/// An entry, with one of its runs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Answered {
    pub(crate) entry: Entry,
    /// The position among the runs of the entry.
    pub(crate) run: usize,
    /// The step that shows the answer, as the step bar counts it.
    pub(crate) step: usize,
    pub(crate) content: Content,
}

/// The run of an entry.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Content {
    /// The name of a scenario or a mistake, which has its own file.
    File(Shelf, String),
    Board(Draft),
}

/// A run of an entry that is ready to be shown.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Loaded {
    Story(Box<Opened>),
    Board(Draft),
}

impl Answered {
    /// Chooses a run of an entry, or its main run if the entry has no such position. `None` if the entry is invalid.
    pub(crate) fn new(entry: &Entry, run: usize) -> Option<Self> {
        let run = if run < entry.runs.len() { run } else { 0 };
        let showing = entry.runs.get(run)?;

        let content = match &showing.source {
            Source::Scenario(name) => Content::File(Shelf::Scenarios, name.clone()),
            Source::Mistake(name) => Content::File(Shelf::Mistakes, name.clone()),
            Source::Board(lines) => Content::Board(Draft::of(&lines.join("\n"))),
            Source::Example(name) => {
                let example = EXAMPLES.iter().find(|example| example.name == name)?;
                Content::Board(Draft::of(example.text))
            }
        };
        let step = match (&content, showing.step) {
            (Content::Board(draft), None) => draft.read().ok()?.lines.len(),
            (_, step) => step?,
        };
        Some(Self { entry: entry.clone(), run, step, content })
    }

    /// Returns the entry that the page shows. On the whiteboard, the answer stays while somebody changes logs and steps,
    /// and goes when the question in the first line changes.
    pub(crate) fn shown_in(state: &State) -> Option<&Rc<Self>> {
        let answered = state.answered.as_ref()?;
        let is_shown = match &answered.content {
            Content::File(..) => state.place.lesson().is_some(),
            Content::Board(draft) => first_line(&state.whiteboard()?.draft) == first_line(draft),
        };
        is_shown.then_some(answered)
    }

    /// Whether `draft` still has the text of this entry's whiteboard.
    pub(crate) fn has_text_of(&self, draft: &Draft) -> bool {
        matches!(&self.content, Content::Board(original) if original.text() == draft.text())
    }

    /// Returns the address of the displayed entry. `None` if the visitor has changed its whiteboard or selected
    /// something there, which only the whiteboard's own address can hold.
    pub(in crate::state) fn link_in(state: &State) -> Option<String> {
        let answered = Self::shown_in(state)?;
        let step = match &answered.content {
            Content::File(..) => state.place.lesson()?.beat + 1,
            Content::Board(original) => {
                let draft = &state.whiteboard()?.draft;
                let is_unchanged = draft.text() == original.text() && draft.chosen == Chosen::default();
                is_unchanged.then_some(draft.step)?
            }
        };

        let mut link = link_to(&answered.entry);
        if answered.run > 0 || step == answered.step {
            _ = write!(link, "&run={}", answered.run + 1);
        }
        if step != answered.step {
            _ = write!(link, "&step={step}");
        }
        Some(link)
    }

    pub(crate) fn showing(&self) -> &Showing {
        &self.entry.runs[self.run]
    }

    /// Returns the positions of the runs that the answer offers: the listed runs, and the displayed run.
    pub(crate) fn offered_runs(&self) -> Vec<usize> {
        (0..self.entry.runs.len()).filter(|&run| run == self.run || !self.entry.runs[run].is_unlisted).collect()
    }

    /// Returns the position of the offered run that is `beside` places after the displayed run.
    pub(crate) fn neighbour(&self, beside: isize) -> Option<usize> {
        let offered = self.offered_runs();
        let place = offered.iter().position(|&run| run == self.run)?;
        offered.get(place.checked_add_signed(beside)?).copied()
    }

    /// Returns the request for a run of the same entry.
    pub(crate) fn wanted(&self, run: usize) -> Wanted {
        wanted_run(&self.entry, run)
    }
}

/// Returns the first line without `#`, which a click on the board can add when it rewrites the text.
fn first_line(draft: &Draft) -> &str {
    draft.logs.lines().next().unwrap_or_default().trim_start_matches(['#', ' '])
}
