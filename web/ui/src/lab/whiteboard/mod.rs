//! The whiteboard: people write logs and steps, and the page answers who can win, which entries can be lost, whether
//! the logs can arise, and what goes wrong with other rules. All answers come from `raftarium_sim::whiteboard`.
//!
//! Like the lab, the board has one large sentence, one large picture and one main button. Everything else waits in a drawer.

mod add_step;
mod bar;
pub(crate) mod copy;
mod drawers;
mod fields;
mod finding;
mod help;
mod logs;
mod messages;
mod moves;
mod picture;
mod prediction;
mod proofs;
mod reasons;
pub(crate) mod search;
mod shown;
mod situation;
pub(crate) mod solver;
mod steps;
mod tools;
mod unread;
mod variables;
mod verdict;
mod votes;
mod what_if;

use std::rc::Rc;

use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{Board, changes};
use yew::prelude::*;

use self::add_step::AddStep;
use self::drawers::{Drawer, Drawers};
use self::fields::TextField;
use self::logs::Logs;
use self::shown::Shown;
use self::solver::{Query, use_reply};
use self::steps::Told;
use self::what_if::WhatIf;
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
    /// In a lecture, the label of the button that leads to the next part.
    pub(crate) onward: Option<String>,
}

/// The whole view, with its own bar.
#[component]
pub(crate) fn WhiteboardView(Props { editor, notice, onward }: &Props) -> Html {
    let dispatch = use_dispatch();
    let spot = use_state_eq(|| None::<Spot>);
    let onspot = use_callback(spot.setter(), |spot, setter| setter.set(spot));
    let elections = use_memo(Rc::clone(&editor.board), |board| {
        // The situation stands below each verdict, and not inside it.
        let mut board = Board::clone(board);
        board.is_prose_checked = true;
        (board.elections(), board.election())
    });
    let answered = use_context::<ShownAnswer>().flatten();
    let variables = answered.as_ref().map_or(&[][..], |answered| &answered.showing().variables);
    let show = use_show();
    let drawers = Drawers { open: use_state_eq(|| None), show: show.clone() };
    let shows_rules = use_shows_rules(editor);
    use_effect_with((), |()| focus::recover(BOARD));

    let query = editor.error.is_none().then(|| Query { text: editor.draft.text(), step: editor.understood_steps() });
    let reply = use_reply(query.clone());
    let is_current = reply.as_ref().is_some_and(|reply| Some(&reply.query) == query.as_ref());
    let solution = reply.and_then(|reply| reply.solution);
    let has_failed = is_current && solution.is_none();
    let shown =
        Shown { editor: Rc::clone(editor), solution, is_current, elections, onward: onward.clone(), dispatch, show };

    let is_open = *shows_rules;
    let onopen = Callback::from(move |is_open| shows_rules.set(is_open));

    let is_busy = !is_current && editor.error.is_none();
    let is_unreadable = editor.error.is_some() && !editor.has_only_question();
    html! {
        <>
            { bar::bar(&shown, notice.as_deref()) }
            <AnswerBar />
            <main class="whiteboard" aria-busy={is_busy.to_string()}>
                <div class="texts">
                    <section class="card typed">
                        <TextField shown={shown.clone()} field={Field::Logs} />
                        <TextField shown={shown.clone()} field={Field::Then} />
                        { help::step_forms() }
                    </section>
                    <WhatIf shown={shown.clone()} {is_open} {onopen} />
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
                        { board(&shown, &drawers, variables, *spot, &onspot) }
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

/// Returns the sentence, the logs and the buttons. `variables` are those that an answer above the board tells the reader to
/// look at.
fn board(
    shown: &Shown,
    drawers: &Drawers,
    variables: &[String],
    spot: Option<Spot>,
    onspot: &Callback<Option<Spot>>,
) -> Html {
    let mut picture = picture::picture(shown, spot);
    prediction::mark(&mut picture, shown);
    let picture = Rc::new(picture);

    let (has_votes, is_hidden) = (shown.topic() == Some(Topic::Election), shown.hides_answer());
    let class = classes!(
        "board",
        "has-picks",
        size(shown),
        has_votes.then_some("has-votes"),
        (!shown.editor.board.lines.is_empty()).then_some("with-steps"),
        shown.editor.prediction.is_some().then_some("for-class"),
        is_hidden.then_some("hides-answer"),
        shown.is_moving().then_some("is-moving"),
    );
    let (letters, servers, columns) = (votes::upright_letters(shown), shown.servers().len(), picture.columns.len());
    let style = format!("--letters:{letters};--servers:{servers};--columns:{columns}");

    html! {
        <section id={BOARD} {class} {style} aria-label="Logs and votes" tabindex="-1">
            { sentences(shown, drawers) }
            if !is_hidden {
                { drawers.draw(Drawer::Situation, || situation::controls(shown)) }
            }
            { prediction::invitation(shown) }
            <div class="log-room">
                <div class="tables">
                    <Logs shown={shown.clone()} picture={Rc::clone(&picture)} onspot={onspot.clone()} />
                    if has_votes {
                        { votes::votes(shown) }
                    }
                </div>
            </div>
            <div class="key-row">
                if !is_hidden {
                    { tools::controls(shown, spot, onspot).unwrap_or_else(|| tools::key(shown, &picture)) }
                }
            </div>
            { variables::variables(shown, variables) }
            if !shown.is_at_unread() || shown.is_at_question() {
                { unread::unread(shown) }
            }
            { messages::messages(shown) }
            if !is_hidden {
                { drawers.draw(Drawer::Reasons, || reasons::reasons(shown)) }
                { drawers.draw(Drawer::Steps, || html! { <AddStep shown={shown.clone()} /> }) }
            }
            { drawers::foot(shown, drawers) }
        </section>
    }
}

/// Returns the text above the logs. The large sentence is the answer, but on the way through the steps, it tells the step.
fn sentences(shown: &Shown, drawers: &Drawers) -> Html {
    let board = &shown.editor.board;
    let rules = changes::lines(board.changes).join(", ");
    let is_on_the_way = shown.has_next() || shown.topic().is_none();
    let tells_step = shown.position() > 0 && is_on_the_way && !shown.is_at_question();
    // A class hears the question after the steps.
    let question = board.asks().filter(|_| !shown.hides_answer() || shown.is_asking());

    html! {
        <div class={classes!("sentences", tells_step.then_some("tells-step"))}>
            if let Some(question) = question {
                <h2 class="asked" dir="auto" tabindex="0">{ question }</h2>
            }
            if !rules.is_empty() {
                <p class="changed-rules"><strong>{ "What if … " }</strong>{ rules }</p>
            }
            if shown.has_answers() {
                { verdict::verdict(shown, drawers) }
            }
            <Told shown={shown.clone()} />
            { situation::unused(shown) }
        </div>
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
