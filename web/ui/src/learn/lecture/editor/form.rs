//! The fields of an open part: a question with its picture, or the text of a whiteboard.

use raftarium_sim::View;
use raftarium_sim::gallery::Lesson;
use raftarium_sim::whiteboard::prediction::Asked;
use raftarium_sim::whiteboard::{Whiteboard, read};
use yew::prelude::*;

use super::row::typing;
use crate::browser::focus;
use crate::learn::lecture::logs::{logs, view_of};
use crate::learn::practice::Printed;
use crate::state::learn::lecture::{ANSWERS, Content, Edit, Field, Own, Text};
use crate::state::learn::practice::Generated;
use crate::state::{Dispatch, on, use_dispatch};

/// The most characters of a text. More don't fit on a slide.
const TEXT_MAX: &str = "600";
/// The id of the field in which the work begins.
const FIRST: &str = "first-field";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) index: usize,
    pub(super) content: Content,
    pub(super) has_picks: bool,
}

#[component]
pub(super) fn Form(&Props { index, ref content, has_picks }: &Props) -> Html {
    let dispatch = use_dispatch();
    use_effect_with((), |()| focus(FIRST));

    let fields = match content {
        Content::Tour | Content::Included(..) => Html::default(),
        Content::Generated(question) => generated(&dispatch, index, *question),
        Content::Own(own) => question(&dispatch, index, own),
        Content::Whiteboard(text) => {
            let oninput = typing(&dispatch, Field::Whiteboard(index));
            html! {
                <>
                    <label>
                        { "Logs and steps, as on the whiteboard" }
                        <textarea id={FIRST} class="logs" rows="8" spellcheck="false" value={text.clone()} {oninput} />
                    </label>
                    { picks(text, has_picks, on(&dispatch, Edit::TogglePicks(index))) }
                </>
            }
        }
    };
    html! { <div class="form">{ fields }</div> }
}

/// Shows the question for which the class picks beside the teacher's own question, which may ask for something else.
fn picks(text: &str, checked: bool, onchange: Callback<Event>) -> Html {
    let Ok(board) = read(text) else { return Html::default() };
    let (question, whiteboard) = (board.asks(), Whiteboard::new(board));
    let Some(invitation) = Asked::of(&whiteboard, &whiteboard.answer()).invitation() else { return Html::default() };

    html! {
        <div class="picks">
            if let Some(question) = question {
                <p>{ "You ask: " }<q dir="auto">{ question }</q></p>
            }
            <label class="check">
                <input type="checkbox" {checked} {onchange} />
                <span>{ "The page then asks: " }<q>{ invitation }</q></span>
            </label>
            <p class="muted">{ "Picks are marked for the page’s question. They are no part of a student’s result." }</p>
        </div>
    }
}

fn generated(dispatch: &Dispatch, index: usize, name: Generated) -> Html {
    let onclick = dispatch.reform(move |_| Edit::Redraw(index, Generated::fresh(name.kind)).into());
    html! {
        <>
            <div><button type="button" id={FIRST} class="button" {onclick}>{ "Other logs" }</button></div>
            <Printed {name} shows_key=true />
        </>
    }
}

fn question(dispatch: &Dispatch, index: usize, own: &Own) -> Html {
    let value = |text: Text| own.text(text).unwrap_or_default().to_owned();
    let oninput = |text: Text| typing(dispatch, Field::Question(index, text));
    let field = |name: &str, text: Text| {
        let id = (text == Text::Situation).then_some(FIRST);
        html! {
            <label>
                { name }
                <textarea {id} rows="1" dir="auto" maxlength={TEXT_MAX} value={value(text)} oninput={oninput(text)} />
            </label>
        }
    };
    let answer = |answer: usize| {
        let name = format!("Answer {}", answer + 1);
        html! {
            <div class="with-mark">
                { field(&name, Text::Answer(answer)) }
                <label class="check">
                    <input
                        type="checkbox"
                        aria-label={format!("{name} is right")}
                        checked={own.is_right(answer)}
                        onchange={on(dispatch, Edit::ToggleRight { part: index, answer })}
                    />
                    { "is right" }
                </label>
            </div>
        }
    };

    let view = view(own);
    html! {
        <>
            <div class="subject">
                if own.text(Text::Logs).is_some() {
                    <label>
                        { "Logs (optional): the term of each entry" }
                        <textarea
                            class="logs"
                            rows="5"
                            placeholder="Without logs, students see only your text."
                            spellcheck="false"
                            value={value(Text::Logs)}
                            oninput={oninput(Text::Logs)}
                        />
                    </label>
                } else if view.is_some() {
                    <p class="muted">{ "Students see this moment. After the answer, your run plays on." }</p>
                }
                { view.as_ref().map(logs) }
            </div>
            { field("The situation", Text::Situation) }
            { field("Question", Text::Question) }
            { for (0..ANSWERS).map(answer) }
            { field("The explanation after the answer", Text::Explanation) }
        </>
    }
}

/// Returns the cluster at the moment of the question.
fn view(own: &Own) -> Option<View> {
    let path = Lesson::read(&own.to_lesson("").ok()?).ok()?.path?;
    view_of(&path, path.beats.iter().find(|beat| beat.question.is_some())?)
}
