//! The picture of one step of a decision: a message or a comparison in large, and the logs that it is about.
//!
//! Both parts keep their places from step to step, so that the eye finds what has changed. `shapes` draws the servers
//! and the messages. All sizes are in `em`, so that the style sheet can scale the picture to its parent.

mod shapes;

use yew::prelude::*;

use self::shapes::{actor, flight};
use crate::common::words::with_names;
use crate::learn::attack::evidence::table;
use crate::state::learn::attack::Attack;
use crate::state::learn::attack::explanation::card::{Card, Value};
use crate::state::learn::attack::explanation::{Kind, Step};
use crate::widgets::term;

/// Returns the picture of a step. It fills the place of the cluster.
pub(super) fn picture(attack: &Attack, step: &Step) -> Html {
    let side = match step.kind {
        Kind::Without => Some("without-rule"),
        Kind::With | Kind::Protection => Some("with-rule"),
        Kind::Situation | Kind::Check | Kind::Danger => None,
    };
    let moment = match step.kind {
        Kind::Without => "The result",
        _ if attack.is_plain() => "Each server's writes. Dashed: not final yet.",
        _ => "What is stored",
    };

    html! {
        <section class="panel decision" id="cluster" tabindex="-1" aria-label="The decision">
            <div class={classes!("decision-parts", side)} style={format!("--rows:{}", step.logs.rows.len())}>
                <div class="decision-card"><h2>{ step.kind.heading() }</h2>{ card(&step.card) }</div>
                <figure class="ledger">
                    <figcaption>{ moment }</figcaption>
                    { table(attack, step.logs.clone(), moment) }
                </figure>
            </div>
        </section>
    }
}

fn card(card: &Card) -> Html {
    match card {
        Card::Exchange { from, arrow, words, to } => html! {
            <div class="deed">{ actor(*from) }{ flight(*from, *arrow, words) }{ actor(*to) }</div>
        },
        Card::Comparison { left, sign, right } => html! {
            <div class="weights">{ value(left) }<b class="relation" translate="no">{ *sign }</b>{ value(right) }</div>
        },
    }
}

fn value(Value { label, unit, number, colour }: &Value) -> Html {
    html! {
        <div class={classes!("weight", term::class(*colour))}>
            <span>{ with_names(label) }</span>
            <span class="amount">
                if let Some(unit) = unit {
                    <small>{ *unit }</small>
                }
                <b translate="no">{ number }</b>
            </span>
        </div>
    }
}
