//! A button that starts a long calculation, and its result.

use std::rc::Rc;

use js_sys::Array;
use raftarium_sim::core::Instant;
use yew::prelude::*;

use crate::browser::files;
use crate::browser::worker::{self, Calculation};
use crate::common::share::tell;
use crate::lab::time_link::time_link;
use crate::lab::tools::operate::task::{CalculationKind, CalculationMessage, CalculationResult, Drawn, Task};
use crate::state::{Dispatch, PlaybackAction, latest, use_dispatch};

#[derive(Clone, PartialEq)]
enum CalculationStatus {
    Idle,
    /// The number of finished parts, and the number of all parts or 0.
    Running(u32, u32),
    Done(Rc<CalculationResult>),
    Failed,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The text of the button.
    pub(crate) name: &'static str,
    pub(crate) says: &'static str,
    pub(crate) kind: CalculationKind,
}

/// The button, then the progress, and then the result. The calculation runs on another thread.
#[component]
pub(crate) fn Calculate(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let stage = use_state_eq(|| CalculationStatus::Idle);
    let running = use_mut_ref(|| None::<Calculation>);
    let start = {
        let (dispatch, stage, running, kind) = (dispatch.clone(), stage.setter(), Rc::clone(&running), props.kind);
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(PlaybackAction::Pause.into());
            let text = worker::encode(&Task::new(kind, &latest()));
            let hear = stage.clone();
            let calculation = Calculation::start(&text, move |message| {
                hear.set(match worker::decode(&message) {
                    Some(CalculationMessage::Progress(done, all)) => CalculationStatus::Running(done, all),
                    Some(CalculationMessage::Done(answer)) => CalculationStatus::Done(Rc::new(answer)),
                    None => CalculationStatus::Failed,
                });
            });
            stage.set(if calculation.is_ok() { CalculationStatus::Running(0, 0) } else { CalculationStatus::Failed });
            *running.borrow_mut() = calculation.ok();
        })
    };
    let cancel = {
        let (stage, running) = (stage.setter(), Rc::clone(&running));
        Callback::from(move |_: MouseEvent| {
            *running.borrow_mut() = None;
            stage.set(CalculationStatus::Idle);
        })
    };
    let result = match &*stage {
        CalculationStatus::Idle => html! { <span class="muted">{ props.says }</span> },
        CalculationStatus::Running(done, all) => html! {
            <>
                if *all > 0 {
                    <progress aria-label={props.name} value={done.to_string()} max={all.to_string()} />
                } else {
                    <progress aria-label={props.name} />
                }
                <button type="button" class="button small" onclick={cancel}>{ "Cancel" }</button>
            </>
        },
        CalculationStatus::Done(answer) => shown(&dispatch, answer),
        CalculationStatus::Failed => {
            html! { <p role="status">{ "The calculation failed. Reload the page, and try again." }</p> }
        }
    };
    html! {
        <div class="calculate">
            if !matches!(*stage, CalculationStatus::Running(..)) {
                <button type="button" class="button small" onclick={start}>{ props.name }</button>
            }
            { result }
        </div>
    }
}

fn shown(dispatch: &Dispatch, answer: &CalculationResult) -> Html {
    let events = answer.events.iter().map(|(at, text)| {
        html! { <li key={*at}>{ time_link(dispatch, Instant::from_micros(*at)) }<p>{ text }</p></li> }
    });
    let row = |row: &Vec<String>| html! { <tr>{ for row.iter().map(|cell| html! { <td>{ cell }</td> }) }</tr> };
    html! {
        <div role="status">
            <p>{ &answer.says }</p>
            if !answer.events.is_empty() {
                <ul>{ for events }</ul>
            }
            if let [head, rows @ ..] = &answer.table[..] {
                <table>
                    <thead><tr>{ for head.iter().map(|cell| html! { <th scope="col">{ cell }</th> }) }</tr></thead>
                    <tbody>{ for rows.iter().map(row) }</tbody>
                </table>
            }
            { for answer.charts.iter().map(|drawn| chart(dispatch, drawn)) }
        </div>
    }
}

fn chart(dispatch: &Dispatch, drawn: &Drawn) -> Html {
    let save = |kind: &'static str, name: &'static str, text: &str| {
        let (dispatch, text) = (dispatch.clone(), text.to_owned());
        Callback::from(move |_: MouseEvent| {
            let done = files::save(name, kind, &Array::of1(&text.as_str().into()));
            tell(&dispatch, "The chart", name, done.is_ok());
        })
    };
    html! {
        <figure>
            <div class="plot" tabindex="0" role="group" aria-label="Chart">
                { Html::from_html_unchecked(drawn.svg.clone().into()) }
            </div>
            <button type="button" class="time-link" onclick={save("image/svg+xml", "raftarium-chart.svg", &drawn.svg)}>{ "Save as SVG" }</button>
            <button type="button" class="time-link" onclick={save("text/csv", "raftarium-chart.csv", &drawn.csv)}>{ "Save as CSV" }</button>
        </figure>
    }
}
