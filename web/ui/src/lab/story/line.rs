//! One sentence of the story, with its moment and its reason.

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::story::{Line, Topic};
use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::common::words::coloured;
use crate::state::{Action, PanelAction, on, use_dispatch};
use crate::widgets::seconds;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) line: Line,
    /// Only for the sentence with the latest news: the view that colours its names.
    pub(super) colours: Option<Rc<View>>,
    /// The number of the visitor's actions. Each one folds the reason, to make room for its results.
    pub(super) actions: u32,
}

/// "Why?" unfolds the reason, and leaves the time alone. A further press goes to the causes.
#[component]
pub(super) fn Sentence(Props { line, colours, actions }: &Props) -> Html {
    let dispatch = &use_dispatch();
    let open = use_state_eq(|| false);
    let fold = open.setter();
    use_effect_with(*actions, move |_| fold.set(false));

    let row = use_node_ref();
    use_effect_with((*open, row.clone()), |(open, row)| {
        if let Some(row) = row.cast::<Element>().filter(|_| *open) {
            let nearest = ScrollIntoViewOptions::new();
            nearest.set_block(ScrollLogicalPosition::Nearest);
            row.scroll_into_view_with_scroll_into_view_options(&nearest);

            // A reason that is higher than the box is read from its start.
            if let Ok(Some(sentence)) = row.query_selector("p") {
                sentence.scroll_into_view_with_scroll_into_view_options(&nearest);
            }
        }
    });

    let toggle = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    let time = seconds(line.at);
    let when = if line.topic == Topic::Running { "ongoing".to_owned() } else { time.clone() };
    let name = if line.topic == Topic::Running { format!("Go to {time}, ongoing") } else { format!("Go to {time}") };
    let go = on(dispatch, PanelAction::GoTo(line.record, line.at));
    let text = colours.as_ref().map_or_else(|| line.text.as_str().into(), |view| coloured(&line.text, view));

    html! {
        <li ref={row} class={classes!(class(line.topic), colours.is_some().then_some("latest"))}>
            <button type="button" class="time-link" aria-label={name} onclick={go}>{ when }</button>
            <p>
                <span class="text">{ text }</span>{ " " }
                <button
                    type="button"
                    class="ask-why"
                    aria-label={format!("Why? {}", line.text)}
                    aria-expanded={open.to_string()}
                    onclick={toggle}
                >
                    { "Why?" }
                </button>
            </p>
            if *open {
                <p class="reason">
                    { &line.reason }{ " " }
                    if let Some(action) = causes(line) {
                        <button type="button" class="ask-why" onclick={on(dispatch, action)}>{ "Show the causes" }</button>
                    }
                </p>
            }
        </li>
    }
}

fn causes(line: &Line) -> Option<Action> {
    let question = line.question?;
    let is_running = line.topic == Topic::Running;
    Some(
        if is_running { PanelAction::Why(question) } else { PanelAction::WhyOf(line.record, line.at, question) }.into(),
    )
}

const fn class(topic: Topic) -> Option<&'static str> {
    match topic {
        Topic::Running => Some("running"),
        Topic::Failed => Some("failed"),
        _ => None,
    }
}
