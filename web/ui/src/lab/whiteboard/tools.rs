//! The legend of the logs, and the controls that change an entry or a server.

use raftarium_sim::core::{LogIndex, Term};
use raftarium_sim::notation;
use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{SERVERS_MAX, Server, Status};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::logs::focus_on;
use super::shown::Shown;
use super::{BOARD, fields, prediction, votes};
use crate::browser::focus;
use crate::picture::logs::{Spot, legend};
use crate::state::lab::whiteboard::{BoardAction, Chosen, Edit, Field, Question};
use crate::state::on;
use crate::widgets::choice::Choice;
use crate::widgets::icon::{Picture, icon};

/// Returns the controls for the name or the cell that was used last.
pub(super) fn controls(shown: &Shown, spot: Option<Spot>, onspot: &Callback<Option<Spot>>) -> Html {
    let board = &shown.editor.board;
    let form = spot.filter(|_| shown.is_start()).and_then(|spot| {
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
    });
    form.unwrap_or_default()
}

/// Returns the last row of the board. `onrules` leads to the panel "What if", which a narrow window has further down.
pub(super) fn key_row(shown: &Shown, picture: &notation::Picture, onrules: Callback<MouseEvent>) -> Html {
    let board = &shown.editor.board;
    // The same button then adds a server, so it must not keep the focus.
    let to_start = shown.dispatch.reform(|_| {
        focus(BOARD);
        BoardAction::GoTo(0).into()
    });

    let other_question = Chosen { question: Some(Question::Election), ..shown.chosen() };
    let show_all = shown.on_showing(BoardAction::Choose(other_question), BOARD);

    html! {
        <div class="below-logs">
            <div class="key-row">
                if shown.is_about_harm() {
                    <button type="button" class="button small" onclick={show_all}>{ "Add your own steps" }</button>
                } else if !shown.is_start() {
                    <button type="button" class="button small" onclick={to_start}>
                        { "Back to the start, to change cells" }
                    </button>
                } else if board.servers.len() < SERVERS_MAX {
                    <button type="button" class="button small" onclick={on(&shown.dispatch, BoardAction::AddServer)}>
                        { "Add a server" }
                    </button>
                }
                <button type="button" class="button small to-text" onclick={|_| focus(fields::id(Field::Logs))}>
                    { "Type or paste logs" }
                </button>
                <button type="button" class="button small to-rules" onclick={onrules}>{ "Change a rule" }</button>
                { prediction::legend(picture) }
                { legend(&picture.legend()) }
                if shown.topic() == Some(Topic::Election) {
                    { votes::legend(shown) }
                }
            </div>
        </div>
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

    let status = |(status, name): (Status, &'static str)| {
        html! {
            <button
                type="button"
                aria-pressed={(server.status == status).to_string()}
                onclick={edit.reform(move |_| Edit::Status(status))}
            >
                { name }
            </button>
        }
    };
    let statuses = [(Status::Follower, "Follower"), (Status::Leader, "Leader"), (Status::Down, "Crashed")];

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
            <div class="segments">{ for statuses.map(status) }</div>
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
