//! The question for a class: bare logs in which it picks servers or entries, and later its choice beside the answer.

use raftarium_sim::core::EntryId;
use raftarium_sim::notation::{Button, Commitment, Pick, Picture};
use raftarium_sim::whiteboard::prediction::{Asked, Choice, Topic};
use yew::prelude::*;

use super::logs::cell_at;
use super::shown::Shown;
use crate::picture::logs::{Spot, legend_of_picks};
use crate::state::lab::whiteboard::{BoardAction, Chosen};

impl Shown {
    /// Whether the steps are over, and the class is thinking about the question.
    pub(super) fn is_asking(&self) -> bool {
        self.hides_answer() && self.editor.is_asking()
    }

    /// Whether the class sees the question or its answer, and no step.
    pub(super) fn is_at_question(&self) -> bool {
        self.is_asking() || self.editor.has_just_revealed() && self.has_answers()
    }

    /// Returns the action for a press on a name or a cell, if that is a possible answer.
    pub(super) fn pick_at(&self, spot: Spot) -> Option<BoardAction> {
        let choice = match spot.index {
            None => Choice::Server(spot.server),
            Some(_) => cell_at(self, spot).map(|cell| Choice::Entry(EntryId::new(cell.index, cell.term)))?,
        };
        self.offered()?.offers(choice).then_some(BoardAction::Pick(choice)).filter(|_| self.is_asking())
    }

    /// Returns the mark of a name or a cell. `None` if it is no possible answer, or if nobody has picked anything.
    fn pick(&self, choice: Choice) -> Option<Pick> {
        let asked = self.offered().filter(|asked| asked.offers(choice))?;
        if self.is_asking() {
            let is_picked = self.editor.prediction.as_ref()?.picks.contains(&choice);
            return Some(if is_picked { Pick::Picked } else { Pick::Unpicked });
        }
        self.is_judging().then(|| asked.judge(choice, self.editor.judged_picks()))
    }

    /// Returns the question, unless the teacher has switched its picks off.
    fn offered(&self) -> Option<&Asked> {
        self.asked().filter(|_| self.editor.prediction.as_ref().is_some_and(|it| it.offers_picks))
    }

    /// Whether the picks of the class stand beside the answer to their question.
    fn is_judging(&self) -> bool {
        !self.editor.judged_picks().is_empty() && self.chosen() == Chosen::default()
    }
}

/// Adds the marks of the class. While the answer is hidden, removes all marks and buttons that would lead to it.
pub(super) fn mark(picture: &mut Picture, shown: &Shown) {
    let is_hidden = shown.hides_answer();
    // Steps show their commits, unless the question is about them.
    let hides_commits =
        is_hidden && (shown.is_start() || shown.asked().is_none_or(|it| it.topic == Some(Topic::Entries)));

    let mut offered = Vec::new();
    let mut set = |button: &mut Option<Button>, choice: Option<Choice>| {
        let pick = choice.and_then(|choice| shown.pick(choice));
        if is_hidden {
            // The copies of an entry share a choice. Tab stops only at the first copy.
            *button = pick.map(|_| Button { is_tab_stop: !offered.contains(&choice), is_current: false, pick });
            offered.push(choice);
        } else if let Some(button) = button {
            button.pick = pick;
        }
    };

    for row in &mut picture.rows {
        set(&mut row.button, Some(Choice::Server(row.number)));
        for cell in &mut row.cells {
            let id = cell.tile.as_ref().map(|tile| EntryId::new(cell.index, tile.term));
            set(&mut cell.button, id.map(Choice::Entry));

            let Some(tile) = cell.tile.as_mut().filter(|_| is_hidden) else { continue };
            tile.is_chosen =
                shown.is_asking() && id.zip(shown.asked()).is_some_and(|(id, it)| it.entries.contains(&id));
            if hides_commits {
                // The dot for a change also marks a new commit.
                (tile.commitment, tile.has_changed) = (Commitment::Unstated, false);
            }
        }
    }
}

/// Returns the question for which the picks are judged. It stands above them for as long as they are shown.
pub(super) fn invitation(shown: &Shown) -> Option<Html> {
    let asked = shown.offered()?;
    let (words, topic) = (asked.invitation()?, asked.topic?);
    (shown.is_asking() || shown.is_judging()).then(|| {
        html! {
            <p class="invitation">
                <strong>{ words }</strong>
                if shown.is_asking() {
                    { " " }<span class="muted">{ shown.situation(topic) }</span>
                }
            </p>
        }
    })
}

/// Explains the signs of a wrong choice.
pub(super) fn legend(picture: &Picture) -> Option<Html> {
    let cells = picture.rows.iter().flat_map(|row| row.cells.iter().map(|cell| cell.button).chain([row.button]));
    legend_of_picks(&Vec::from_iter(cells.filter_map(|button| button?.pick)))
}
