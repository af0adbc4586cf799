//! The one open answer with its proof, the buttons for the other answers, and the assumptions.

use raftarium_sim::core::EntryId;
use raftarium_sim::notation::{Commitment, Tile};
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{Answer, Assumption, Property};
use yew::prelude::*;

use super::logs::focus_on;
use super::shown::Shown;
use super::situation;
use crate::picture::logs::{Spot, single_tile};
use crate::picture::steps::NEXT;
use crate::state::lab::whiteboard::{BoardAction, Chosen, Draft, Question};
use crate::state::on;

pub(super) fn answers(shown: &Shown, onspot: &Callback<Option<Spot>>) -> Html {
    let board = &shown.editor.board;
    let is_story = board.asks().is_some() && shown.asked().is_some_and(|asked| asked.topic == Some(Topic::Steps));
    let topics = [Topic::Steps, Topic::Election, Topic::Entries, Topic::Origin];
    let topics = Vec::from_iter(topics.into_iter().filter(|topic| *topic != Topic::Steps || is_story));
    let open = shown.topic().filter(|topic| topics.contains(topic));

    let is_unanswered = board.asks().is_some() && shown.asked().is_some_and(|asked| asked.topic.is_none());

    html! {
        <div class="answers">
            if is_unanswered && open.is_none() {
                <p class="unanswered">{ "The whiteboard has no answer to this question. It can answer these:" }</p>
            }
            <div class="segments topics" role="group" aria-label="Questions">
                { for topics.iter().map(|topic| button(shown, *topic)) }
            </div>
            if !board.unread.is_empty() {
                <p class="as-drawn">
                    <strong>{ "For the logs as drawn: " }</strong>
                    { "the answers leave out what was not understood, which can change them." }
                </p>
            }
            { open.map(|topic| card(shown, topic)) }
            { shown.answer().map(|answer| assumptions(shown, answer, onspot)) }
        </div>
    }
}

fn title(shown: &Shown, topic: Topic) -> &'static str {
    match (topic, shown.editor.board.asked_property()) {
        (Topic::Steps, _) => "What happens?",
        (Topic::Election, _) => "Who can win?",
        (Topic::Entries, Some(Property::Committed)) => "What is committed?",
        (Topic::Entries, Some(Property::Safe)) => "What is safe?",
        (Topic::Entries, _) => "Can an entry be lost?",
        (Topic::Origin, _) => "Can these logs arise?",
    }
}

fn button(shown: &Shown, topic: Topic) -> Html {
    let with = |question| Chosen { question: Some(question), ..shown.chosen() };
    let chosen = match topic {
        Topic::Steps => Chosen::default(),
        Topic::Election => with(Question::Election),
        Topic::Entries => with(Question::Entry),
        Topic::Origin => with(Question::Origin),
    };
    let is_open = shown.topic() == Some(topic);
    let onclick = on(&shown.dispatch, BoardAction::Choose(chosen));
    html! {
        <button key={topic as usize} type="button" aria-pressed={is_open.to_string()} {onclick}>{ title(shown, topic) }</button>
    }
}

fn card(shown: &Shown, topic: Topic) -> Html {
    let content = match (topic, shown.answer()) {
        (Topic::Election, _) => election(shown),
        (_, None) => html! { <p class="muted">{ "Searching …" }</p> },
        (Topic::Entries, Some(_)) => entry(shown),
        (Topic::Origin, Some(answer)) => origin(shown, answer),
        (Topic::Steps, Some(answer)) => story(shown, answer),
    };
    html! { <section class="open-answer" aria-label={title(shown, topic)}>{ content }</section> }
}

/// Returns what stands right below a verdict: the warnings, and the buttons that change its situation.
fn conditions(shown: &Shown) -> Html {
    let caveats = shown.editor.caveats().into_iter().map(|caveat| html! { <p class="caveat">{ caveat }</p> });
    html! { <>{ for caveats }{ situation::marks(shown) }</> }
}

/// Tells what the steps lead to, once they are over.
fn story(shown: &Shown, answer: &Answer) -> Html {
    let to_end = on(&shown.dispatch, BoardAction::GoTo(usize::MAX));
    html! {
        if shown.has_next() {
            <div class="buttons">
                <span class="muted">{ "The answer comes after the last step." }</span>
                <button type="button" class="button" onclick={to_end}>{ "Go to the last step" }</button>
            </div>
        } else {
            <p class="headline"><span><span class="muted">{ "The result of the steps: " }</span>{ &answer.verdict }</span></p>
        }
    }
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

    if let Some(answer) = shown.answer().filter(|_| shown.is_about_all_entries()) {
        return all_entries(shown, answer);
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
            { conditions(shown) }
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

/// Answers a question about all entries. For commits, the reason is that of the last entry which is or may be committed.
fn all_entries(shown: &Shown, answer: &Answer) -> Html {
    let property = shown.editor.board.asked_property().unwrap_or(Property::CanBeLost);
    let last = answer.entries.iter().rfind(|entry| entry.committed || entry.may_be_committed);
    html! {
        <>
            <p class="headline">{ answer.about_entries(property) }</p>
            { conditions(shown) }
            if let Some(entry) = last.filter(|_| property == Property::Committed) {
                <p>{ &entry.commitment }</p>
            }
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
                { format!("No server has entry {} of term {} now.", id.index, id.term) }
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

    let elect = proof(shown, "button", label, shown.with_candidate(position), elected_by.unwrap_or_default());

    // "Can S5 win?" gets the answer about S5 first.
    let is_about_one =
        shown.asked().is_some_and(|asked| asked.topic == Some(Topic::Election) && asked.choices.is_empty());
    html! {
        <>
            <p class="headline">{ if is_about_one { &candidate.headline } else { &election.headline } }</p>
            { conditions(shown) }
            if is_about_one {
                <div class="buttons">{ elect }</div>
            } else {
                if !election.reason.is_empty() {
                    <p>{ &election.reason }</p>
                }
                <div class="candidate-row"><strong>{ &candidate.chances }</strong>{ elect }</div>
            }
            <p>{ vote.map_or(&candidate.reason, |vote| &vote.reason) }</p>
            <details>
                <summary>{ "The numbers of each vote" }</summary>
                <ul>{ for candidate.now.ballots.iter().map(|vote| html! { <li>{ &vote.reason }</li> }) }</ul>
            </details>
        </>
    }
}

fn origin(shown: &Shown, answer: &Answer) -> Html {
    let history = answer.origin.history.clone().map(|text| {
        let (dispatch, show) = (shown.dispatch.clone(), shown.show.clone());
        let onclick = move |_| {
            dispatch.emit(BoardAction::Open(Draft { step: 1, ..Draft::of(&text) }).into());
            dispatch.emit(BoardAction::Play.into());
            show.emit(NEXT);
        };
        html! { <button type="button" class="button" {onclick}>{ "Play the history" }</button> }
    });

    html! {
        <>
            <p class={classes!("headline", (answer.possible == Some(false)).then_some("impossible"))}>
                { &answer.origin.headline }
            </p>
            <p class={classes!((answer.possible == Some(false)).then_some("caveat"))}>{ &answer.origin.reason }</p>
            <div class="buttons">{ history }</div>
        </>
    }
}

/// Lists the facts that the text doesn't state, which hold for all answers.
fn assumptions(shown: &Shown, answer: &Answer, onspot: &Callback<Option<Spot>>) -> Html {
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
    let is_impossible = answer.possible == Some(false) && shown.topic() != Some(Topic::Origin);
    html! {
        <>
            if is_impossible {
                <p class="impossible">{ &answer.origin.headline }</p>
            }
            { for readings.iter().map(|reading| html! { <p class="reading">{ &reading.text }</p> }) }
            <details class="assumed">
                <summary>{ "What is assumed at the start" }</summary>
                <p>{ &answer.cluster }</p>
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
