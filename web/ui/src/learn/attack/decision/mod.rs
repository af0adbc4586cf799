//! The picture of one step of a decision: a message or a comparison in large.
//!
//! `shapes` draws the servers and the messages. All sizes are in `em`, so that the style sheet can scale the card.

mod shapes;

use yew::prelude::*;

use self::shapes::{actor, flight};
use crate::common::words::with_names;
use crate::state::learn::attack::explanation::card::{Card, Value};
use crate::state::learn::attack::explanation::{Step, StepKind};
use crate::widgets::term;

/// Returns the picture of a step. It takes the place of the ring.
pub(super) fn picture(step: &Step) -> Html {
    let has_rule = step.kind == StepKind::With;
    html! {
        <section class="panel cluster decision" id="cluster" tabindex="-1" aria-label="The decision">
            <div class={classes!("decision-card", has_rule.then_some("with-rule"))}>
                <h2>{ step.kind.heading() }</h2>{ card(&step.card) }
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
