//! The answer to a pasted list of members or status. Its sentences are those of `raftarium advise`.

use raftarium_observe::status::Summary;
use yew::prelude::*;

use crate::state::Dispatch;
use crate::yours::details::{fold, plan};

const COMMANDS: &str = "cargo install --locked --path cli\nraftarium advise status.txt";

/// Returns what the rows show, the steps against an alarm, and the way to a plan.
pub(super) fn view(dispatch: &Dispatch, summary: &Summary) -> Html {
    html! {
        <>
            <section class="finding" role="alert">
                <h2>{ &summary.headline }</h2>
                { for summary.verdict.iter().map(|verdict| html! { <p>{ with_code(verdict) }</p> }) }
                { for summary.remarks.iter().map(|remark| html! { <p class="aside">{ with_code(remark) }</p> }) }
            </section>
            if !summary.steps.is_empty() {
                { plan(dispatch, &summary.steps, 0, 1) }
            }
            <div class="part">{ fold("Plan a change, or see how many servers you can lose", program()) }</div>
        </>
    }
}

/// Shows the parts of a sentence between backticks as code.
fn with_code(sentence: &str) -> Html {
    let parts = sentence.split('`').enumerate();
    parts
        .map(|(place, part)| {
            if place % 2 == 0 {
                html! { { part } }
            } else {
                html! { <code>{ part }</code> }
            }
        })
        .collect()
}

/// Says how to install and run the program.
fn program() -> Html {
    html! {
        <>
            <p class="aside">
                { "The program " }<code>{ "raftarium" }</code>
                { " does this. Save the pasted text and the list of members as status.txt. Install Rust, and run these \
                   commands in the folder with Raftarium's source:" }
            </p>
            <pre class="odd">{ COMMANDS }</pre>
        </>
    }
}
