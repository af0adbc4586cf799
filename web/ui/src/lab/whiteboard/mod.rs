//! The whiteboard: people write logs and steps, and the page answers who can win, which entries can be lost, and
//! whether the logs can arise. All answers and their sentences come from `raftarium_sim::whiteboard`.

mod answers;
mod bar;
pub(crate) mod copy;
mod fields;
mod hand;
mod logs;
mod picture;
mod shown;
pub(crate) mod solver;
mod steps;
mod tools;
mod votes;

use std::rc::Rc;

use yew::prelude::*;

use self::fields::TextField;
use self::hand::{AddStep, messages, step_forms};
use self::logs::Logs;
use self::shown::Shown;
use self::solver::{Query, use_reply};
use self::steps::Steps;
use self::tools::tools;
use crate::browser::{document, element, focus};
use crate::picture::logs::Spot;
use crate::picture::steps::NEXT;
use crate::state::lab::whiteboard::{Editor, Field};
use crate::state::{Notice, use_dispatch};

/// The id of the card with the logs and the votes.
const BOARD: &str = "board";
/// The board counts as visible until this many of its pixels have left the screen.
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
    let show_steps = use_show_steps();
    use_effect_with((), |()| take_lost_focus());

    let query = editor.error.is_none().then(|| Query { text: editor.draft.text(), step: editor.draft.step });
    let reply = use_reply(query.clone());
    let is_current = reply.as_ref().is_some_and(|reply| Some(&reply.query) == query.as_ref());
    let solution = reply.and_then(|reply| reply.solution);
    let has_failed = is_current && solution.is_none();
    let shown = Shown { editor: Rc::clone(editor), solution, is_current, elections, dispatch, show_steps };

    let picture = Rc::new(picture::picture(&shown, *spot));
    let is_unreadable = editor.error.is_some();
    let is_busy = !is_current && !is_unreadable;
    let question = editor.board.question.join(" ");
    html! {
        <>
            { bar::bar(&shown, notice.as_deref()) }
            <main class="whiteboard" aria-busy={is_busy.to_string()}>
                <div class="texts">
                    <section class="card">
                        <TextField shown={shown.clone()} field={Field::Logs} />
                    </section>
                    <section class="card">
                        <TextField shown={shown.clone()} field={Field::Then} />
                        <AddStep shown={shown.clone()} />
                        { step_forms() }
                    </section>
                </div>
                <div class="results" inert={is_unreadable}>
                    <section
                        id={BOARD}
                        class={classes!("card", "board", size(&shown))}
                        style={format!("--letters:{}", votes::upright_letters(&shown))}
                        aria-label="Logs and votes"
                        tabindex="-1"
                    >
                        if !question.is_empty() {
                            <h2 class="asked" dir="auto" tabindex="0">{ question }</h2>
                        }
                        <Logs shown={shown.clone()} picture={Rc::clone(&picture)} onspot={onspot.clone()} />
                        { votes::votes(&shown) }
                        { tools(&shown, &picture.legend(), *spot, &onspot) }
                        <Steps shown={shown.clone()} />
                        { messages(&shown) }
                    </section>
                    if has_failed {
                        <p class="card problem" role="alert">{ "The calculation has failed for this text." }</p>
                    }
                    { answers::answers(&shown, &onspot) }
                </div>
            </main>
        </>
    }
}

/// Returns the class for the size of the rows.
fn size(shown: &Shown) -> &'static str {
    match shown.servers().len() {
        ..=5 => "few",
        6..=9 => "several",
        _ => "many",
    }
}

/// Returns a callback that moves the focus to "Next". It waits for the drawing, because the first step reveals that
/// button. A timer would come too early on a slow device, where Yew pauses its work for the browser.
#[hook]
fn use_show_steps() -> Callback<()> {
    let requests = use_state(|| 0_u32);
    use_effect_with(*requests, |&requests| {
        if requests > 0 {
            return_to_board();
            focus(NEXT);
        }
    });
    let setter = requests.setter();
    use_callback(*requests, move |(), requests| setter.set(requests + 1))
}

/// Goes to the board if it is above the screen. On a phone, the answers and the fields are below it.
fn return_to_board() {
    if let Some(board) = element(BOARD).filter(|board| board.get_bounding_client_rect().top() < -SCROLLED_MAX) {
        board.scroll_into_view();
        focus(BOARD);
    }
}

/// Moves the focus to the board if the button that had it is gone.
fn take_lost_focus() {
    if document().active_element().is_none_or(|active| active.tag_name() == "BODY") {
        focus(BOARD);
    }
}
