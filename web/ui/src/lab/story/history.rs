//! The tab "History": the sentences so far, each with its moment and its reason.
//!
//! The Tab key reaches only the buttons of one sentence, and the up and down arrow keys go to its neighbours.

use raftarium_sim::RecordId;
use raftarium_sim::story::{Line, Topic};
use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::browser::focus;
use crate::common::words::untranslated_names;
use crate::lab::story::reason::{Reason, use_asked};
use crate::lab::story::{NOTHING_YET, Props};
use crate::picture::stage::{Why, why_button};
use crate::state::panels::ReasonPlace;
use crate::state::{PanelAction, on, use_dispatch};
use crate::widgets::{keyed, seconds};

/// The last sentences, oldest first.
#[component]
pub(crate) fn History(Props { told, actions, reason, .. }: &Props) -> Html {
    let asked = use_asked(*reason, ReasonPlace::History);
    let scroller = use_node_ref();
    use_effect_with((*actions, scroller.clone()), |(_, scroller)| {
        if let Some(scroller) = scroller.cast::<Element>() {
            // Each action brings the newest sentence back. The direction of the box is reversed, so 0 is its end.
            scroller.set_scroll_top(0);
        }
    });

    let lines = &told.history;
    let focused = use_state_eq(|| None);
    let onfocus = use_callback(focused.setter(), |began, setter| setter.set(Some(began)));
    let current = lines.iter().position(|line| *focused == Some(line.began)).unwrap_or(lines.len().saturating_sub(1));

    let ids: Vec<RecordId> = lines.iter().map(|line| line.began).collect();
    let onkeydown = move |event: KeyboardEvent| focus_neighbour(&event, &ids, current);
    let rows = lines.iter().enumerate().map(|(place, line)| {
        let is_tab_stop = place == current;
        html! { <Row key={line.began.0} line={line.clone()} why={asked.why(line)} {is_tab_stop} onfocus={&onfocus} /> }
    });

    html! {
        <section ref={scroller} class="panel history" aria-label="History">
            if lines.is_empty() {
                <p class="empty">{ NOTHING_YET }</p>
            } else {
                <ol aria-keyshortcuts="ArrowUp ArrowDown" {onkeydown}>{ keyed(rows) }</ol>
            }
        </section>
    }
}

fn focus_neighbour(event: &KeyboardEvent, ids: &[RecordId], current: usize) {
    let next = match event.key().as_str() {
        "ArrowUp" => current.saturating_sub(1),
        "ArrowDown" => current + 1,
        _ => return,
    };
    event.prevent_default();

    if let Some(began) = ids.get(next) {
        focus(&time_id(*began));
    }
}

/// Returns the id of the button with the time of a sentence.
fn time_id(began: RecordId) -> String {
    format!("sentence-{}", began.0)
}

#[derive(Properties, PartialEq)]
struct RowProps {
    line: Line,
    why: Option<Why>,
    is_tab_stop: bool,
    onfocus: Callback<RecordId>,
}

#[component]
fn Row(RowProps { line, why, is_tab_stop, onfocus }: &RowProps) -> Html {
    let dispatch = use_dispatch();
    let row = use_node_ref();
    let is_open = why.as_ref().is_some_and(|why| why.is_open);
    use_effect_with((is_open, row.clone()), |(is_open, row)| {
        if let Some(row) = row.cast::<Element>().filter(|_| *is_open) {
            reveal(&row);
        }
    });

    let time = seconds(line.at);
    let when = if line.topic == Topic::Running { "ongoing".to_owned() } else { time.clone() };
    let name = if line.topic == Topic::Running { format!("Go to {time}, ongoing") } else { format!("Go to {time}") };
    let go = on(&dispatch, PanelAction::GoTo(line.record, line.at));

    let began = line.began;
    let tabindex = (!is_tab_stop).then_some("-1");
    html! {
        <li ref={row} class={class(line.topic)} onfocusin={onfocus.reform(move |_| began)}>
            <button type="button" class="time-link" id={time_id(began)} aria-label={name} {tabindex} onclick={go}>
                { when }
            </button>
            <p>
                <span class="text">{ untranslated_names(&line.text) }</span>{ " " }
                if let Some(why) = why {
                    { why_button(why, None, tabindex) }
                }
            </p>
            if is_open {
                <Reason line={line.clone()} />
            }
        </li>
    }
}

/// Scrolls to a sentence with its reason. A reason that is higher than the box is read from its start.
fn reveal(row: &Element) {
    let nearest = ScrollIntoViewOptions::new();
    nearest.set_block(ScrollLogicalPosition::Nearest);
    row.scroll_into_view_with_scroll_into_view_options(&nearest);

    if let Ok(Some(sentence)) = row.query_selector("p") {
        sentence.scroll_into_view_with_scroll_into_view_options(&nearest);
    }
}

const fn class(topic: Topic) -> Option<&'static str> {
    match topic {
        Topic::Running => Some("running"),
        Topic::Failed => Some("failed"),
        _ => None,
    }
}
