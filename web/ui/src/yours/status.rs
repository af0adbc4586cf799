//! The answer to a pasted list of members or status. Its sentences are those of `raftarium advise`.

use raftarium_observe::Step;
use raftarium_observe::status::Summary;
use yew::prelude::*;

use crate::yours::details::fold;

const COMMANDS: &str = "cargo install --locked --path cli\nraftarium advise status.txt";

/// Returns what the rows show, the steps against an alarm, and the way to a plan.
pub(super) fn view(summary: &Summary) -> Html {
    html! {
        <>
            <section class="finding" role="alert">
                <h2>{ &summary.headline }</h2>
                { for summary.verdict.iter().map(|verdict| html! { <p>{ with_code(verdict) }</p> }) }
                { for summary.remarks.iter().map(|remark| html! { <p class="aside">{ with_code(remark) }</p> }) }
            </section>
            { remedy(&summary.steps) }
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

/// Returns the first step, which is a check, and folds the others unless there is only one more.
fn remedy(all: &[Step]) -> Html {
    let (first, more) = all.split_at(if all.len() > 2 { 1 } else { all.len() });

    html! {
        if !first.is_empty() {
            <section class="part">
                <h3>{ if more.is_empty() { "What to do" } else { "What to do first" } }</h3>
                if all.iter().any(|step| step.untried) {
                    <p class="aside doubt">{ Step::UNTRIED }</p>
                }
                { steps(first, 1) }
                if !more.is_empty() {
                    { fold(&format!("{} more steps. Read them before you begin", more.len()), steps(more, 2)) }
                }
            </section>
        }
    }
}

fn steps(steps: &[Step], start: usize) -> Html {
    let item = |step: &Step| {
        html! {
            <li>
                { &step.text }
                if let Some(loses) = &step.loses {
                    <p class="loses"><strong>{ "You lose " }</strong>{ loses }{ "." }</p>
                }
                if !step.commands.is_empty() {
                    <div class="commands"><pre>{ step.commands.join("\n") }</pre></div>
                }
            </li>
        }
    };
    html! { <ol class="steps" start={start.to_string()}>{ for steps.iter().map(item) }</ol> }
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
