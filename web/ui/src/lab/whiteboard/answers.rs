//! The cards with the three answers, their proofs, and the assumptions.

use raftarium_sim::core::EntryId;
use raftarium_sim::notation::{Commitment, Tile};
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::{Answer, Assumption, Property};
use yew::prelude::*;

use super::logs::focus_on;
use super::shown::Shown;
use crate::picture::logs::{Spot, single_tile};
use crate::picture::steps::NEXT;
use crate::state::lab::whiteboard::{BoardAction, Chosen, Draft, Question};

pub(super) fn answers(shown: &Shown, onspot: &Callback<Option<Spot>>) -> Html {
    let card = |question: Question, title: &'static str, content: Option<Html>| {
        let is_chosen = shown.chosen().question == Some(question);
        html! {
            <section class={classes!("card", is_chosen.then_some("chosen"))} aria-label={title}>
                <h2>{ title }</h2>
                { content.unwrap_or_else(|| html! { <p class="muted">{ "Searching …" }</p> }) }
            </section>
        }
    };
    let answer = shown.answer();
    let board = &shown.editor.board;
    let about_entries = if board.asks_about_commit() { "What is committed?" } else { "Can an entry be lost?" };
    html! {
        <div class="three">
            if !board.unread.is_empty() {
                <p class="as-drawn">
                    <strong>{ "For the logs as drawn: " }</strong>
                    { "these answers leave out what was not understood, which can change them." }
                </p>
            }
            { card(Question::Entry, about_entries, answer.map(|_| entry(shown))) }
            { card(Question::Election, "Who can win?", Some(election(shown))) }
            { card(Question::Origin, "Can these logs arise?", answer.map(|answer| origin(shown, answer, onspot))) }
        </div>
    }
}

fn caveats(shown: &Shown) -> Html {
    shown.editor.caveats().into_iter().map(|caveat| html! { <p class="caveat">{ caveat }</p> }).collect()
}

fn entry(shown: &Shown) -> Html {
    let Some(id) = shown.entry() else { return html! { <p class="muted">{ "The logs have no entries yet." }</p> } };
    let Some(entry) = shown.fate_of(id) else { return absent(shown, id) };

    let asked = shown.answer().and_then(|answer| shown.editor.board.asked_entry_in(answer));
    if let (Some(Err(absence)), None) = (asked, shown.chosen().entry) {
        return html! {
            <>
                <p class="headline">{ absence }</p>
                <p class="muted">{ "Click another entry to ask about it." }</p>
            </>
        };
    }

    // "Which entries are committed?" is about all entries, until the reader chooses one.
    if let Some(answer) = shown.answer()
        && shown.editor.board.asks_about_commit()
        && shown.editor.board.asked_entry_in(answer).is_none()
        && shown.chosen().entry.is_none()
    {
        return commits(shown, answer);
    }

    let chosen = shown.with_entry(id);
    let commitment = if entry.may_be_committed { Commitment::Unstated } else { entry.committed.into() };
    let tile = Tile { term: id.term, commitment, fate: Some(entry.fate), ..Tile::default() };
    let first =
        if entry.fate == Fate::Open && shown.editor.board.lines.is_empty() { "button primary" } else { "button" };
    html! {
        <>
            <p class="headline">
                { single_tile(&tile) }
                <span>{ &entry.headline }</span>
            </p>
            { caveats(shown) }
            <p>{ &entry.reason }</p>
            <div class="buttons">
                { proof(shown, first, "Show how it is lost", chosen, &entry.lost_by) }
                { proof(shown, "button", "Show how it commits", chosen, &entry.committed_by) }
            </div>
            <p class="muted">{ &entry.commitment }</p>
            if shown.chosen().entry.is_none() {
                <p class="muted">{ "Click another entry to ask about it." }</p>
            }
        </>
    }
}

/// Tells which entries are committed. The reason is that of the last entry which is or may be committed.
fn commits(shown: &Shown, answer: &Answer) -> Html {
    let last = answer.entries.iter().rfind(|entry| entry.committed || entry.may_be_committed);
    html! {
        <>
            <p class="headline">{ answer.about_entries(Property::Committed) }</p>
            { caveats(shown) }
            { for last.map(|entry| html! { <p>{ &entry.commitment }</p> }) }
            <p class="muted">{ "Click an entry to ask about it." }</p>
        </>
    }
}

/// Tells that the chosen entry is in no log at this step.
fn absent(shown: &Shown, id: EntryId) -> Html {
    let choose_any = BoardAction::Choose(Chosen { entry: None, question: None, ..shown.chosen() });
    html! {
        <>
            <p class="headline">
                <span class="box t0 is-doomed" aria-hidden="true"><b>{ id.term.0 }</b></span>
                <span>{ format!("No server has entry {} of term {} now.", id.index, id.term) }</span>
            </p>
            <div class="buttons">
                <button type="button" class="button" onclick={shown.on_current([choose_any])}>
                    { "Show another entry" }
                </button>
            </div>
        </>
    }
}

fn election(shown: &Shown) -> Html {
    let (servers, position) = (shown.servers(), shown.candidate());
    let candidate = &servers[position];

    let election = shown.election();
    let vote = shown.chosen().voter.and_then(|voter| candidate.now.ballots.get(voter));
    let elected_by = shown.answer().and_then(|answer| answer.servers.get(position)).map(|it| &it.elected_by[..]);
    let label = if candidate.can_win == Some(false) { "Elect it after other leaders" } else { "Elect it" };

    html! {
        <>
            <p class="headline">{ &election.headline }</p>
            { caveats(shown) }
            if !election.reason.is_empty() {
                <p>{ &election.reason }</p>
            }
            <div class="candidate-row">
                <strong>{ &candidate.headline }</strong>
                { proof(shown, "button", label, shown.with_candidate(position), elected_by.unwrap_or_default()) }
            </div>
            <p>{ vote.map_or(&candidate.reason, |vote| &vote.reason) }</p>
            <details>
                <summary>{ "The numbers of each vote" }</summary>
                <ul>{ for candidate.now.ballots.iter().map(|vote| html! { <li>{ &vote.reason }</li> }) }</ul>
            </details>
        </>
    }
}

fn origin(shown: &Shown, answer: &Answer, onspot: &Callback<Option<Spot>>) -> Html {
    let history = answer.origin.history.clone().map(|text| {
        let (dispatch, show) = (shown.dispatch.clone(), shown.show.clone());
        let onclick = move |_| {
            dispatch.emit(BoardAction::Open(Draft { step: 1, ..Draft::of(&text) }).into());
            dispatch.emit(BoardAction::Play.into());
            show.emit(NEXT);
        };
        html! { <button type="button" class="button" {onclick}>{ "Play the history" }</button> }
    });

    let assumption = |assumption: &Assumption| {
        html! {
            <li>
                { &assumption.text }
                { " " }
                <span class="muted">{ &assumption.change }</span>
            </li>
        }
    };
    let change = {
        let (onspot, dispatch) = (onspot.clone(), shown.dispatch.clone());
        let spot = Spot { server: shown.candidate(), index: None };
        move |_| {
            dispatch.emit(BoardAction::GoTo(0).into());
            onspot.emit(Some(spot));
            focus_on(spot);
        }
    };

    // The reader's own choices may be wrong, so they stand out.
    let (readings, others) =
        answer.assumptions.split_at(shown.editor.board.readings.len().min(answer.assumptions.len()));
    let assumed = others.iter().fold("Assumed at the start:".to_owned(), |all, next| all + " " + &next.text);
    html! {
        <>
            <p class={classes!("headline", (answer.possible == Some(false)).then_some("impossible"))}>
                { &answer.origin.headline }
            </p>
            <p>{ &answer.origin.reason }</p>
            <div class="buttons">{ history }</div>
            <p class="muted">{ &answer.cluster }</p>
            { for readings.iter().map(|reading| html! { <p class="reading">{ &reading.text }</p> }) }
            <p class="muted">{ assumed }</p>
            <details>
                <summary>{ "Change an assumption" }</summary>
                <ul>{ for others.iter().map(assumption) }</ul>
                <button type="button" class="button" onclick={change}>{ "Change a server’s state" }</button>
            </details>
        </>
    }
}

/// Returns a button that adds the lines of a proof after the displayed step. Without lines, returns no button.
fn proof(shown: &Shown, class: &'static str, label: &'static str, chosen: Chosen, lines: &[String]) -> Html {
    let step = shown.answer().map_or(0, |answer| answer.step);
    let prove = shown.on_current([BoardAction::Choose(chosen), BoardAction::Prove(step, lines.to_vec())]);
    let show = shown.show.clone();
    let onclick = move |event| {
        prove.emit(event);
        show.emit(NEXT);
    };
    html! {
        if !lines.is_empty() {
            <button type="button" {class} {onclick}>{ label }</button>
        }
    }
}
