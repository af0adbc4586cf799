//! The whiteboard: people write logs and steps, and the page answers who can win, which entries can be lost, whether
//! the logs can arise, and what goes wrong with other rules. All answers come from `raftarium_sim::whiteboard`.

mod add_step;
mod answers;
mod bar;
pub(crate) mod copy;
mod fields;
mod finding;
mod help;
mod logs;
mod messages;
mod moves;
mod picture;
mod prediction;
pub(crate) mod search;
mod shown;
mod situation;
pub(crate) mod solver;
mod steps;
mod tools;
mod unread;
mod variables;
mod votes;
mod what_if;

use std::rc::Rc;

use raftarium_sim::whiteboard::changes;
use raftarium_sim::whiteboard::prediction::Topic;
use yew::prelude::*;

use self::add_step::AddStep;
use self::fields::TextField;
use self::logs::Logs;
use self::prediction::QuestionBar;
use self::shown::Shown;
use self::solver::{Query, use_reply};
use self::steps::Steps;
use self::what_if::{WHAT_IF, WhatIf};
use crate::browser::shape::shape;
use crate::browser::{element, focus};
use crate::common::questions::{AnswerBar, ShownAnswer, Suggestions};
use crate::picture::logs::Spot;
use crate::state::lab::whiteboard::{Editor, Field};
use crate::state::{Notice, use_dispatch};

/// The id of the card with the logs and the votes.
const BOARD: &str = "board";
/// The id of the column with the board and the answers.
const RESULTS: &str = "board-results";
/// That column counts as visible until this many of its pixels have left the screen.
const SCROLLED_MAX: f64 = 40.0;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) editor: Rc<Editor>,
    pub(crate) notice: Option<Rc<Notice>>,
}

/// The whole view, with its own bar.
#[component]
pub(crate) fn WhiteboardView(Props { editor, notice }: &Props) -> Html {
    let dispatch = use_dispatch();
    let spot = use_state_eq(|| None::<Spot>);
    let onspot = use_callback(spot.setter(), |spot, setter| setter.set(spot));
    let elections = use_memo(Rc::clone(&editor.board), |board| board.elections());
    let answered = use_context::<ShownAnswer>().flatten();
    let variables = answered.as_ref().map_or(&[][..], |answered| &answered.showing().variables);
    let show = use_show();
    let shows_rules = use_shows_rules(editor);
    use_effect_with((), |()| focus::recover(BOARD));

    let query = editor.error.is_none().then(|| Query { text: editor.draft.text(), step: editor.understood_steps() });
    let reply = use_reply(query.clone());
    let is_current = reply.as_ref().is_some_and(|reply| Some(&reply.query) == query.as_ref());
    let solution = reply.and_then(|reply| reply.solution);
    let has_failed = is_current && solution.is_none();
    let shown = Shown { editor: Rc::clone(editor), solution, is_current, elections, dispatch, show };

    let is_open = *shows_rules;
    let onopen = Callback::from(move |is_open| shows_rules.set(is_open));
    let onrules = onopen.reform(|_| {
        element(WHAT_IF).inspect(|panel| panel.scroll_into_view());
        focus(WHAT_IF);
        true
    });

    let is_busy = !is_current && editor.error.is_none();
    let is_unreadable = editor.error.is_some() && !editor.has_only_question();
    html! {
        <>
            { bar::bar(&shown, notice.as_deref()) }
            <AnswerBar />
            <main class="whiteboard" aria-busy={is_busy.to_string()}>
                <div class="texts">
                    <WhatIf shown={shown.clone()} {is_open} {onopen} />
                    <section class="card typed">
                        <TextField shown={shown.clone()} field={Field::Logs} />
                        <TextField shown={shown.clone()} field={Field::Then} />
                        { help::step_forms() }
                    </section>
                </div>
                if let Some(error) = editor.error.as_ref().filter(|_| is_unreadable && shape().is_for_others()) {
                    // These views have no text field, which shows the error elsewhere.
                    <p class="problem" role="alert">{ error.to_string() }</p>
                }
                <div id={RESULTS} class="results" inert={is_unreadable}>
                    if editor.has_only_question() {
                        { only_question(editor) }
                    } else {
                        { finding::verdict(&shown) }
                        { finding::pictures(&shown) }
                        { finding::other_rules(&shown) }
                        { board(&shown, variables, *spot, &onspot, onrules) }
                        if has_failed {
                            <p class="card problem" role="alert">{ "The calculation has failed for this text." }</p>
                        }
                        if editor.is_stopped() && !editor.is_typed() {
                            <Suggestions text={editor.draft.text()} />
                        }
                    }
                </div>
            </main>
        </>
    }
}

/// Returns the card with the logs. The parts whose height depends on the step come after all buttons for steps.
/// `variables` are those that an answer above the board tells the reader to look at.
fn board(
    shown: &Shown,
    variables: &[String],
    spot: Option<Spot>,
    onspot: &Callback<Option<Spot>>,
    onrules: Callback<MouseEvent>,
) -> Html {
    let mut picture = picture::picture(shown, spot);
    prediction::mark(&mut picture, shown);
    let picture = Rc::new(picture);

    let board = &shown.editor.board;
    let rules = changes::lines(board.changes).join(", ");
    let (has_votes, is_hidden) = (shown.topic() == Some(Topic::Election), shown.hides_answer());
    let class = classes!(
        "card",
        "board",
        "has-picks",
        size(shown),
        has_votes.then_some("has-votes"),
        board.lines.is_empty().then_some("is-still"),
        shown.is_at_question().then_some("is-at-question"),
        shown.is_moving().then_some("is-moving"),
    );
    // A class hears the question after the steps. The heading keeps its room until then.
    let is_early = is_hidden && !shown.is_asking();

    html! {
        <section
            id={BOARD}
            {class}
            style={format!("--letters:{};--servers:{}", votes::upright_letters(shown), shown.servers().len())}
            aria-label="Logs and votes"
            tabindex="-1"
        >
            { situation::unused(shown) }
            if let Some(question) = board.asks() {
                <h2 class={classes!("asked", is_early.then_some("is-early"))} dir="auto" tabindex="0">{ question }</h2>
            }
            if !rules.is_empty() {
                <p class="changed-rules"><strong>{ "What if … " }</strong>{ rules }</p>
            }
            <Logs shown={shown.clone()} picture={Rc::clone(&picture)} onspot={onspot.clone()} />
            if has_votes {
                { votes::votes(shown) }
            }
            { variables::variables(shown, variables) }
            { tools::controls(shown, spot.filter(|_| !is_hidden), onspot) }
            if shown.has_answers() {
                <AddStep shown={shown.clone()} />
            }
            if !shown.is_at_question() {
                <Steps shown={shown.clone()} />
            }
            if !shown.is_at_unread() || shown.is_at_question() {
                { unread::unread(shown) }
            }
            { messages::messages(shown) }
            if is_hidden {
                { prediction::invitation(shown) }
            } else {
                { tools::key_row(shown, &picture, onrules) }
            }
            if shown.has_answers() {
                { answers::answers(shown, onspot) }
            }
            <QuestionBar shown={shown.clone()} />
        </section>
    }
}

/// Takes the place of the board when the text has nothing to play.
fn only_question(editor: &Editor) -> Html {
    html! {
        <>
            <Suggestions text={editor.draft.text()} />
            <p id={BOARD} class="card muted" tabindex="-1">
                { "This text has no logs or steps. To play your own case, add logs such as “S1: 1 1 2”, or steps such as \
                   “S1 wins”." }
            </p>
        </>
    }
}

/// Returns the class for the size of the rows.
fn size(shown: &Shown) -> &'static str {
    match shown.editor.board.servers.len() {
        ..=5 => "few",
        6..=9 => "several",
        _ => "many",
    }
}

/// Keeps whether the panel "What if" is open. It opens by itself for changed rules, and for a board with nothing on it.
#[hook]
fn use_shows_rules(editor: &Editor) -> UseStateHandle<bool> {
    let board = &editor.board;
    let has_changes = !board.changes.is_empty();
    let is_blank = editor.error.is_none() && board.lines.is_empty() && board.servers.iter().all(|it| it.log.is_empty());
    // The panel would push the field away from somebody who is typing there.
    let is_wanted = (has_changes || is_blank) && !editor.is_typed();

    let is_open = use_state_eq(|| is_wanted);
    let setter = is_open.setter();
    use_effect_with(is_wanted, move |is_wanted| {
        if *is_wanted {
            setter.set(true);
        }
    });
    is_open
}

/// Returns a callback that moves the focus to an element of the results. It waits for the drawing, which may reveal
/// that element. A timer would come too early on a slow device, where Yew pauses its work for the browser.
#[hook]
fn use_show() -> Callback<&'static str> {
    let wanted = use_state_eq(|| None);
    let setter = wanted.setter();
    use_effect_with(*wanted, move |wanted| {
        if let Some(id) = *wanted {
            return_to_results();
            focus(id);
            setter.set(None);
        }
    });
    use_callback(wanted.setter(), |id, setter| setter.set(Some(id)))
}

/// Goes to the results if they begin above the screen. On a phone, the fields are below them.
fn return_to_results() {
    if let Some(results) = element(RESULTS).filter(|it| it.get_bounding_client_rect().top() < -SCROLLED_MAX) {
        focus(BOARD);
        results.scroll_into_view();
    }
}
