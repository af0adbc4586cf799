//! One rule on the sheet: its name, its words, its example, and the attack that removes it.

use std::rc::Rc;

use yew::prelude::*;

use super::file::Rule;
use crate::picture::logs::LogTable;
use crate::progress::Progress;
use crate::state::{Dispatch, OpenAction, Shelf, Wanted, on};

pub(super) fn card(dispatch: &Dispatch, rule: &Rule, progress: &Progress) -> Html {
    let example = &rule.example;
    html! {
        <li>
            <h4>{ &example.title }{ " " }<small>{ &example.chapter }</small></h4>
            <p>{ &rule.says }</p>
            <figure>
                <LogTable picture={Rc::clone(&rule.picture)} label="Logs" />
                <figcaption>{ &example.look }</figcaption>
            </figure>
            { rule.attack.map(|number| attack(dispatch, number, progress)) }
        </li>
    }
}

fn attack(dispatch: &Dispatch, number: u32, progress: &Progress) -> Html {
    if progress.has_attack(number) {
        return html! { <p class="rule-attack">{ format!("✓ You won attack {number}") }</p> };
    }

    let onclick = on(dispatch, OpenAction::Want(Wanted::new(Shelf::Attacks, number.to_string())));
    html! { <button type="button" class="button rule-attack" {onclick}>{ format!("Play attack {number}") }</button> }
}
