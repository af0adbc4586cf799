//! The large sentence with the open answer, the situation for which it holds, and the other questions.

use raftarium_sim::core::EntryId;
use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{Answer, Property};
use yew::prelude::*;

use super::drawers::{Drawer, Drawers};
use super::shown::Shown;
use crate::state::lab::whiteboard::{BoardAction, Chosen, Question};
use crate::state::on;
use crate::widgets::drop::{drop_down, drop_item};

/// The id of the menu with the questions.
const QUESTIONS: &str = "board-questions";
/// A longer sentence needs more than two lines on a laptop, and gets smaller type.
pub(super) const LARGE_MAX: usize = 130;

/// The questions that each board answers. `None` asks what the steps of a story lead to.
const TITLES: [(&str, Option<Question>); 6] = [
    ("What happens?", None),
    ("Who can win?", Some(Question::Election)),
    ("What is committed?", Some(Question::Entries(Property::Committed))),
    ("What is safe?", Some(Question::Entries(Property::Safe))),
    ("What can be lost?", Some(Question::Entries(Property::CanBeLost))),
    ("Can these logs arise?", Some(Question::Origin)),
];

/// Returns the title of each question, and the listener that asks it.
fn questions(shown: &Shown) -> impl Iterator<Item = (&'static str, Callback<MouseEvent>)> {
    let is_story = shown.asked().is_some_and(|asked| asked.topic == Some(Topic::Steps));
    let offered = TITLES.into_iter().filter(move |(_, question)| is_story || question.is_some());
    offered.map(|(title, question)| {
        (title, shown.on_showing(BoardAction::Choose(Chosen { question, ..Chosen::default() }), super::BOARD))
    })
}

pub(super) fn menu(shown: &Shown) -> Html {
    let items = questions(shown).map(|(title, onclick)| drop_item(QUESTIONS, title, None, onclick));
    drop_down(QUESTIONS, "Questions", "Another question".into(), items.collect())
}

pub(super) fn verdict(shown: &Shown, drawers: &Drawers) -> Html {
    let Some(topic) = shown.topic() else { return offer(shown) };
    let headline = headline(shown, topic);
    let is_impossible = shown.answer().is_some_and(|answer| answer.possible == Some(false));
    let class = classes!(
        "headline",
        (headline.len() > LARGE_MAX).then_some("is-long"),
        (is_impossible && topic == Topic::Origin).then_some("impossible"),
    );

    html! {
        <section class="open-answer" aria-label="The answer">
            <p {class} aria-live="polite">{ headline }</p>
            <p class="holds">
                if topic == Topic::Steps && shown.has_next() {
                    { "The answer comes after the last step. " }
                    <button type="button" class="ask-why" onclick={on(&shown.dispatch, BoardAction::GoTo(usize::MAX))}>
                        { "Go to the last step" }
                    </button>
                } else {
                    { shown.situation(topic) }
                    if shown.has_own_question() {
                        { " The question doesn’t change this." }
                    }
                    { " " }{ drawers.button(Drawer::Situation, "ask-why", "Change") }
                }
            </p>
            { warnings(shown, topic) }
        </section>
    }
}

fn headline(shown: &Shown, topic: Topic) -> String {
    match (topic, shown.answer()) {
        (Topic::Election, _) if shown.is_about_one_candidate() => shown.servers()[shown.candidate()].headline.clone(),
        (Topic::Election, _) => shown.election().headline,
        (_, None) => "Searching …".into(),
        (Topic::Entries, Some(answer)) => about_entries(shown, answer),
        (Topic::Origin, Some(answer)) => answer.origin.headline.clone(),
        (Topic::Steps, _) if shown.has_next() => shown.editor.board.asks().unwrap_or_else(|| "What happens?".into()),
        (Topic::Steps, Some(answer)) => answer.verdict.clone(),
    }
}

fn about_entries(shown: &Shown, answer: &Answer) -> String {
    if let Some(property) = shown.property() {
        return answer.about_entries(property).into();
    }

    let sentence = |id: EntryId| match shown.fate_of(id) {
        Some(entry) => entry.headline.clone(),
        None => format!("No server has entry {} of term {} now.", id.index, id.term),
    };
    match shown.entries() {
        entries if entries.is_empty() => shown.absence().unwrap_or("The logs have no entries yet.").into(),
        entries => Vec::from_iter(entries.into_iter().map(sentence)).join(" "),
    }
}

/// Returns what could reverse the verdict. The reader's own choices may be wrong, too.
fn warnings(shown: &Shown, topic: Topic) -> Html {
    let board = &shown.editor.board;
    let impossible = shown.answer().filter(|answer| answer.possible == Some(false) && topic != Topic::Origin);
    html! {
        <>
            if !board.unread.is_empty() {
                <p class="caveat">
                    <strong>{ "For the logs as drawn: " }</strong>
                    { "the answers leave out what was not understood, which can change them." }
                </p>
            }
            { for shown.editor.caveats().iter().chain(&board.readings).map(|text| html! { <p class="caveat">{ text }</p> }) }
            { impossible.map(|answer| html! { <p class="impossible">{ &answer.origin.headline }</p> }) }
        </>
    }
}

/// Takes the place of the verdict while no question is chosen. A displayed step has its own sentence instead.
fn offer(shown: &Shown) -> Html {
    if shown.answer().is_none() || shown.position() > 0 && !shown.is_at_question() {
        return Html::default();
    }

    let words = match shown.editor.board.asks() {
        Some(_) => "The whiteboard has no answer to this question. It can answer these:",
        None => "What do you want to know about these logs?",
    };
    let button = |(title, onclick)| html! { <button type="button" class="button" {onclick}>{ title }</button> };
    html! {
        <section class="offered" aria-label="Questions">
            <p class="headline">{ words }</p>
            <div class="buttons">{ for questions(shown).map(button) }</div>
        </section>
    }
}
