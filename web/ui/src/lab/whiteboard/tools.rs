//! The legend of the logs, and the controls that change an entry or a server.

use raftarium_sim::core::{LogIndex, Term};
use raftarium_sim::notation::{self, Mark};
use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{Marks, Property, Role, Server};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::logs::focus_on;
use super::shown::Shown;
use super::situation::toggled;
use super::{BOARD, prediction, votes};
use crate::browser::focus;
use crate::browser::shape::shape;
use crate::picture::logs::{Spot, legend};
use crate::state::lab::whiteboard::{BoardAction, Edit};
use crate::widgets::choice::Choice;
use crate::widgets::icon::{Picture, icon};

/// Returns the controls for the name or the cell that was used last.
pub(super) fn controls(shown: &Shown, spot: Option<Spot>, onspot: &Callback<Option<Spot>>) -> Option<Html> {
    let board = &shown.editor.board;
    spot.filter(|_| shown.is_start()).and_then(|spot| {
        let server = board.servers.get(spot.server)?;
        let controls = match spot.index {
            Some(index) => entry_controls(shown, spot.server, server, index)?,
            None => server_controls(shown, spot.server, server, onspot),
        };
        let close = onspot.reform(move |_| {
            focus_on(spot);
            None
        });
        Some(html! {
            <div class="change" role="group" aria-labelledby="changed">
                { controls }
                <button type="button" class="inside" aria-label="Close these controls" onclick={close}>
                    { icon(Picture::Close) }
                </button>
            </div>
        })
    })
}

/// Explains the marks that the open answer or the displayed step is about. A click on a vote gets its reason instead.
pub(super) fn key(shown: &Shown, picture: &notation::Picture) -> Html {
    let has_votes = shown.topic() == Some(Topic::Election);
    let ballots = &shown.servers()[shown.candidate()].now.ballots;
    if let Some(vote) = shown.chosen().voter.filter(|_| has_votes).and_then(|voter| ballots.get(voter)) {
        return html! { <p>{ &vote.reason }</p> };
    }

    let is_about_commits = match shown.property() {
        Some(property) => property == Property::Committed,
        None => shown.topic() == Some(Topic::Entries) && shown.editor.board.asks_about_commit(),
    };
    let mut marks = picture.legend();
    marks.retain(|mark| match mark {
        Mark::Committed | Mark::NotCommitted | Mark::Unstated => is_about_commits || !shown.is_start(),
        Mark::Chosen => false,
        _ => *mark != Mark::Term,
    });
    let hint = match shown.topic().filter(|_| shown.is_start() && !shape().is_for_others()) {
        Some(Topic::Election) => Some("Click “can win” or “can’t win” to ask about a server."),
        Some(Topic::Entries) => Some("Click an entry to ask about it, or to change it."),
        Some(Topic::Origin | Topic::Steps) | None => None,
    };
    html! {
        <>
            { hint.map(|hint| html! { <p class="muted">{ hint }</p> }) }
            { prediction::legend(picture) }
            { legend(&marks) }
            if has_votes {
                { votes::legend(shown) }
            }
        </>
    }
}

/// `None` if the log has no such entry.
fn entry_controls(shown: &Shown, position: usize, server: &Server, index: LogIndex) -> Option<Html> {
    let term = server.log.get(index.0 as usize - 1)?.term.0;
    let edit = shown.dispatch.reform(move |edit| BoardAction::Edit(position, edit).into());
    let set = edit.reform(move |term| Edit::EntryTerm(index, Term(term)));
    let (lower, raise) = (set.reform(move |_| term - 1), set.reform(move |_| term + 1));
    let typed = Callback::from(move |term: Option<u64>| _ = term.map(|term| set.emit(term)));
    let remove = edit.reform(move |_| {
        focus_on(Spot { server: position, index: Some(index) });
        Edit::RemoveEntry(index)
    });

    Some(html! {
        <>
            <strong id="changed">{ format!("Entry {index} of {}", server.name) }</strong>
            { number_field("Term", Some(term), None, &typed) }
            <button type="button" class="button square" aria-label="Lower the term" onclick={lower}>{ "−" }</button>
            <button type="button" class="button square" aria-label="Raise the term" onclick={raise}>{ "+" }</button>
            <button type="button" class="button" onclick={remove}>{ "Remove the entry" }</button>
        </>
    })
}

fn server_controls(shown: &Shown, position: usize, server: &Server, onspot: &Callback<Option<Spot>>) -> Html {
    let servers = &shown.editor.board.servers;
    let assumed = shown.servers().get(position).map(|server| &server.state);
    let edit = shown.dispatch.reform(move |edit| BoardAction::Edit(position, edit).into());

    let mark = |(role, name): (Role, &'static str)| {
        let (is_marked, marks) = toggled(Marks::of(server), role);
        let onclick = edit.reform(move |_| Edit::Marks(marks));
        html! { <button type="button" aria-pressed={is_marked.to_string()} {onclick}>{ name }</button> }
    };

    let named = servers.iter().enumerate().map(|(at, other)| (at.to_string().into(), other.name.clone().into()));
    let options: Vec<(AttrValue, AttrValue)> = [("".into(), "not stated".into())].into_iter().chain(named).collect();
    let vote = server.vote.map(|vote| (vote.0 - 1).to_string()).unwrap_or_default();

    let onterm = edit.reform(|term: Option<u64>| Edit::Term(term.map(Term)));
    let onvote = edit.reform(|value: String| Edit::Vote(value.parse().ok()));
    let oncommit = edit.reform(|index: Option<u64>| Edit::Commit(index.map(LogIndex)));
    let onspot = onspot.clone();
    let remove = edit.reform(move |_| {
        onspot.emit(None);
        focus(BOARD);
        Edit::Remove
    });

    html! {
        <>
            <strong id="changed">{ &server.name }</strong>
            <div class="segments">{ for [(Role::Leader, "Leader"), (Role::Down, "Crashed")].map(mark) }</div>
            { number_field("Term", server.term.map(|term| term.0), assumed.map(|state| state.term.0), &onterm) }
            <span class="labelled">
                <label for="voted-for">{ "Voted for" }</label>
                <Choice id="voted-for" value={vote} {options} onchoose={onvote} />
            </span>
            { number_field("Commit index", server.commit.map(|index| index.0), Some(0), &oncommit) }
            if servers.len() > 1 {
                <button type="button" class="button" onclick={remove}>{ "Remove the server" }</button>
            }
        </>
    }
}

/// Returns a field for a number. An empty field shows the assumed value, and reports `None`.
fn number_field(
    label: &'static str,
    value: Option<u64>,
    assumed: Option<u64>,
    onnumber: &Callback<Option<u64>>,
) -> Html {
    let oninput = onnumber
        .reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value().trim().parse().ok());
    html! {
        <label class="labelled">
            { label }
            <input
                type="text"
                inputmode="numeric"
                autocomplete="off"
                maxlength="3"
                value={value.map(|value| value.to_string()).unwrap_or_default()}
                placeholder={assumed.map(|assumed| assumed.to_string())}
                {oninput}
            />
        </label>
    }
}
