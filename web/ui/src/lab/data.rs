//! The whole state machines of the servers. This table opens from the data beside the logs.

pub(crate) mod contents;

use std::rc::Rc;

use raftarium_sim::View;
use yew::prelude::*;

use crate::browser::focus::{is_clicked, move_to, recover};
use crate::lab::data::contents::{Machine, Machines as Shown};
use crate::state::{PanelAction, Table, use_dispatch};
use crate::widgets::keyed;

/// The id of the button that leads back.
const BACK: &str = "back-to-logs";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
}

/// A table with a row for each server and a column for each key.
#[component]
pub(crate) fn Machines(props: &Props) -> Html {
    // The buttons that open and close this table disappear, so the keyboard needs another place.
    use_effect_with((), |()| {
        if !is_clicked() {
            recover(BACK);
        }
    });
    let onclick = use_dispatch().reform(|_: MouseEvent| {
        if !is_clicked() {
            move_to("tab-logs");
        }
        PanelAction::ShowTable(Table::Logs).into()
    });

    let Shown { keys, rows } = Shown::of(&props.view);
    let heads = keys.iter().map(|key| html! { <th key={key.clone()} scope="col">{ key }</th> });
    html! {
        <section class="panel log machines values" aria-label="Data">
            <div class="way-back">
                <button type="button" class="button small" id={BACK} {onclick}>{ "Back to the logs" }</button>
            </div>
            <div class="scroll" tabindex="0" role="region" aria-label="Keys and values">
                <table>
                    <caption class="unseen">{ "The state of each server, with a column for each key" }</caption>
                    <thead>
                        <tr>
                            <th scope="col"><span class="unseen">{ "Server" }</span></th>
                            <th scope="col">{ "applied" }</th>
                            { keyed(heads) }
                        </tr>
                    </thead>
                    <tbody>{ for rows.iter().map(row) }</tbody>
                </table>
                if keys.is_empty() {
                    <p class="empty">{ "No key has a value yet." }</p>
                }
            </div>
            <p class="muted" aria-hidden="true">{ "A framed value differs from the latest state." }</p>
        </section>
    }
}

fn row(machine: &Machine) -> Html {
    let cells = machine.state.as_ref().map(|state| {
        let values = state.values.iter().map(|(value, differs)| {
            let words = value.clone().unwrap_or_else(|| "–".to_owned());
            html! {
                <td class={differs.then_some("differs")}>
                    { words }
                    if *differs {
                        <span class="unseen">{ ", differs from the latest state" }</span>
                    }
                </td>
            }
        });
        html! {
            <>
                <td class={state.diverged.then_some("diverged")}>
                    { state.applied.to_string() }
                    if state.diverged {
                        <span class="why-not">{ " diverged" }</span>
                    }
                </td>
                { for values }
            </>
        }
    });
    html! {
        <tr key={machine.id.0}>
            <th scope="row" id={format!("row-{}", machine.id.0)}>
                <span class="name">{ machine.id.to_string() }</span>
                if machine.role != "follower" {
                    <span class="role">{ machine.role }</span>
                }
            </th>
            if let Some(cells) = cells {
                { cells }
            } else {
                <td colspan="2" class="muted">{ "no state while crashed" }</td>
            }
        </tr>
    }
}
