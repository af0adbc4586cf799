//! The sentence of the displayed step, and the whiteboard's step bar.

use gloo_timers::callback::Timeout;
use raftarium_sim::core::Term;
use raftarium_sim::whiteboard::{Outcome, Server, StepAnswer};
use yew::prelude::*;

use super::moves;
use super::shown::Shown;
use super::unread::unread;
use super::verdict::LARGE_MAX;
use crate::browser::prefers_reduced_motion;
use crate::picture::steps::{Position, StepBar, StepButton};
use crate::state::lab::whiteboard::{BoardAction, Extent};
use crate::state::on;
use crate::widgets::icon::{Picture, icon};

/// The time to find the changes in the table, in milliseconds.
const LOOK_MS: u32 = 1_200;
/// The time to read one character, in milliseconds. That is about 270 words per minute.
const CHARACTER_MS: u32 = 40;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) shown: Shown,
}

#[component]
pub(super) fn Told(Props { shown }: &Props) -> Html {
    use_measure(shown);
    use_play(shown);
    let editor = &shown.editor;

    html! {
        <div class="told" role="status" aria-label="This step" hidden={editor.board.lines.is_empty() || shown.is_at_question()}>
            if shown.is_at_question() {
            } else if shown.is_at_unread() {
                { unread(shown) }
            } else if let Some(step) = shown.step() {
                { told(shown, step) }
            } else if let Some(first) = editor.board.lines.first() {
                <p class="muted">{ format!("Next: {}", first.to_string().replace("->", "→")) }</p>
            }
        </div>
    }
}

/// Whether Next has somewhere to go: to a step, to the answer for a class, or to the next part of a lecture.
pub(super) fn leads_on(shown: &Shown) -> bool {
    shown.has_next() || shown.hides_answer() || shown.onward.is_some()
}

/// Returns the step bar. A board without steps has one only for a class.
pub(super) fn step_bar(shown: &Shown) -> Option<Html> {
    let (editor, dispatch) = (&shown.editor, &shown.dispatch);
    let has_steps = !editor.board.lines.is_empty() && !shown.is_at_question();
    let has_back = !editor.is_at_start() || editor.has_just_revealed() || shown.onward.is_some();

    let next = StepButton::next(leads_on(shown).then(|| on(dispatch, BoardAction::Next)));
    let mut bar = StepBar::new(StepButton::back(has_back.then(|| on(dispatch, BoardAction::Back))));
    bar.next = Some(match &shown.onward {
        _ if shown.is_asking() => next.labelled("Show the answer"),
        Some(label) if !shown.has_next() && !shown.hides_answer() => next.labelled(label),
        _ => next,
    });
    if has_steps {
        bar.position =
            Some(Position { note: moves::dots(shown), ..Position::new(shown.position(), editor.board.lines.len()) });
        bar.extras.push(play_button(shown));
    }
    (has_steps || shown.is_at_question() || shown.onward.is_some()).then(|| bar.html())
}

fn play_button(shown: &Shown) -> Html {
    let (name, picture, onclick) = match (shown.editor.is_playing, shown.has_next()) {
        (true, _) => ("Pause", Picture::Pause, on(&shown.dispatch, BoardAction::Pause)),
        (false, true) => ("Play", Picture::Play, on(&shown.dispatch, BoardAction::Play)),
        (false, false) => ("Play again", Picture::Play, shown.on_current([BoardAction::GoTo(0), BoardAction::Play])),
    };
    html! {
        <button key="play" type="button" class="button square" aria-label={name} title={name} {onclick}>
            { icon(picture) }
        </button>
    }
}

fn told(shown: &Shown, step: &StepAnswer) -> Html {
    let is_impossible = step.outcome == Outcome::Impossible && !shown.is_moving();
    let line = step.text.replace("->", "→");

    // The sentences of a step with moves only repeat them, so they wait behind "Why?".
    let lead =
        shown.current_move().map(|current| &current.sentence).filter(|sentence| !sentence.is_empty() && !is_impossible);
    let sentence = lead.cloned().unwrap_or_else(|| step.sentences.join(" "));
    html! {
        <>
            <p class={classes!("move", (sentence.len() > LARGE_MAX).then_some("is-long"))}>{ sentence }</p>
            <p class={classes!("line", is_impossible.then_some("impossible"))}>
                <strong dir="auto">{ if is_impossible { format!("Impossible: {line}") } else { line } }</strong>
                if !step.note.is_empty() {
                    <em dir="auto">{ &step.note }</em>
                }
                { later_term(shown).map(|term| html! { <span>{ format!("The history of these logs ends in term {term}.") }</span> }) }
            </p>
        </>
    }
}

/// At the first step, returns the term of the servers if it would surprise, because neither an entry nor the text has it.
fn later_term(shown: &Shown) -> Option<Term> {
    let servers = &shown.editor.board.servers;
    let written =
        servers.iter().flat_map(|server| server.log.iter().map(|entry| entry.term).chain(server.term)).max()?;
    let term = (0..servers.len()).filter_map(|server| Some(shown.before(server)?.term)).max()?;
    let is_from_history = shown.answer()?.origin.history.is_some() && !servers.iter().any(Server::is_marked_leader);
    (shown.position() == 1 && is_from_history && term > written).then_some(term)
}

/// Tells the editor what the answer says about the displayed step.
#[hook]
fn use_measure(shown: &Shown) {
    let is_impossible = shown.step().is_some_and(|step| step.outcome == Outcome::Impossible);
    let extent = Extent { step: shown.position(), moves: shown.move_count(), is_impossible };
    let (dispatch, is_due) = (shown.dispatch.clone(), shown.is_current && !shown.editor.is_measured());
    use_effect(move || {
        if is_due {
            dispatch.emit(BoardAction::Measured(extent).into());
        }
    });
}

/// Goes to the next move when people have had the time to read this one.
#[hook]
fn use_play(shown: &Shown) {
    let length = |step: &StepAnswer| step.sentences.iter().chain([&step.text, &step.note]).map(String::len).sum();
    let length: usize = match shown.current_move() {
        Some(current) if !current.sentence.is_empty() => current.sentence.len(),
        _ => shown.step().map_or(0, length),
    };
    let editor = &shown.editor;
    let (pause, action) = if !shown.has_next() {
        (0, BoardAction::Pause)
    } else if editor.plays_by_itself() && prefers_reduced_motion() {
        (0, BoardAction::GoTo(editor.draft.step))
    } else {
        (LOOK_MS + CHARACTER_MS * length as u32, BoardAction::Advance)
    };

    let dispatch = shown.dispatch.clone();
    let playing = (editor.is_playing && shown.is_current).then(|| (shown.position(), shown.move_position(), action));
    use_effect_with(playing, move |playing| {
        let timeout = playing.clone().map(|(.., action)| Timeout::new(pause, move || dispatch.emit(action.into())));
        move || drop(timeout)
    });
}
