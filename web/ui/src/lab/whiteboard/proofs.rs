//! The steps that prove the open answer. The first proof is on the main button.

use raftarium_sim::core::EntryId;
use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{EntryAnswer, Property};
use yew::prelude::*;

use super::shown::Shown;
use crate::picture::steps::NEXT;
use crate::state::lab::whiteboard::{BoardAction, Chosen, Draft};

pub(super) struct Proof {
    label: String,
    onclick: Callback<MouseEvent>,
}

impl Proof {
    pub(super) fn all(shown: &Shown) -> Vec<Self> {
        let Some(answer) = shown.answer() else { return Vec::new() };
        match shown.topic() {
            Some(Topic::Election) => {
                let position = shown.candidate();
                let Some(server) = answer.servers.get(position) else { return Vec::new() };
                let when = if server.now.can_win == Some(true) { "" } else { " later" };
                let label = format!("Show how {} wins{when}", server.name);
                Vec::from_iter(Self::of_steps(shown, label, shown.with_candidate(position), &server.elected_by))
            }
            Some(Topic::Entries) if shown.property() != Some(Property::Committed) => {
                shown.explained_entries().into_iter().flat_map(|entry| Self::of_entry(shown, entry)).collect()
            }
            Some(Topic::Origin) => {
                Vec::from_iter(answer.origin.history.as_deref().map(|text| Self::of_history(shown, text)))
            }
            Some(Topic::Entries | Topic::Steps) | None => Vec::new(),
        }
    }

    fn of_entry(shown: &Shown, entry: &EntryAnswer) -> Vec<Self> {
        let id = EntryId::new(entry.index, entry.term);
        let name =
            if shown.entries() == [id] { "it".into() } else { format!("entry {} of term {}", id.index, id.term) };

        let proof =
            |result, lines| Self::of_steps(shown, format!("Show how {name} {result}"), shown.with_entry(id), lines);
        [proof("is lost", &entry.lost_by), proof("commits", &entry.committed_by)].into_iter().flatten().collect()
    }

    /// Returns a proof that adds its lines after the displayed step. `None` without lines.
    fn of_steps(shown: &Shown, label: String, chosen: Chosen, lines: &[String]) -> Option<Self> {
        let step = shown.answer().filter(|_| !lines.is_empty())?.step;
        Some(Self::new(shown, label, [BoardAction::Choose(chosen), BoardAction::Prove(step, lines.to_vec())]))
    }

    fn of_history(shown: &Shown, text: &str) -> Self {
        let history = BoardAction::Open(Draft { step: 1, ..Draft::of(text) });
        Self::new(shown, "Play the history".into(), [history, BoardAction::Play])
    }

    fn new(shown: &Shown, label: String, actions: [BoardAction; 2]) -> Self {
        let (play, show) = (shown.on_current(actions), shown.show.clone());
        let onclick = Callback::from(move |event| {
            play.emit(event);
            show.emit(NEXT);
        });
        Self { label, onclick }
    }

    pub(super) fn button(&self, class: &'static str) -> Html {
        html! { <button type="button" {class} onclick={self.onclick.clone()}>{ &self.label }</button> }
    }
}
