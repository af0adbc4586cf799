//! The rules that the simulation checks after every event.

use raftarium_sim::core::Instant;
use raftarium_sim::{Check, Rule, TraceHash, View};
use yew::prelude::*;

use crate::common::margin::MarginButton;
use crate::common::time_link::time_link;
use crate::lab::tools::operate::calculate::Calculate;
use crate::lab::tools::operate::task::Kind;
use crate::state::use_dispatch;
use crate::widgets::count;
use crate::widgets::drop::drop_down;

/// The results of the checks at one moment.
#[derive(PartialEq)]
pub(crate) struct Checked {
    moment: TraceHash,
    rules: Vec<RuleResult>,
}

#[derive(Clone, Copy, PartialEq)]
struct RuleResult {
    rule: Rule,
    /// When the rule was first broken.
    broken: Option<Instant>,
    /// The number of keys for which the check was too expensive.
    undecided: u64,
}

impl Checked {
    /// Returns the results up to now.
    pub(crate) fn all(view: &View) -> Self {
        let broken = |rule: Rule| view.violations.iter().find(|found| found.rule == rule).map(|found| found.at);
        let one =
            |check: &Check| RuleResult { rule: check.rule, broken: broken(check.rule), undecided: check.undecided };
        Self { moment: view.hash, rules: view.checks.iter().map(one).collect() }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) rules: Checked,
    /// Increases with every change of the run.
    pub(crate) run: u64,
    /// Whether the run has a fault or a broken rule.
    pub(crate) has_faults: bool,
}

/// A line with the safety rules, and the losses that the cluster survives.
#[component]
pub(crate) fn Rules(Props { rules: checked, run, has_faults }: &Props) -> Html {
    let is_broken = checked.rules.iter().any(|result| result.broken.is_some());
    html! {
        <section class={classes!("rules", if is_broken { "broken" } else { "holds" })} aria-label="Safety rules">
            <Results rules={checked.rules.clone()} run={*run} has_faults={*has_faults} />
            <MarginButton moment={checked.moment} />
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct ResultsProps {
    rules: Vec<RuleResult>,
    run: u64,
    has_faults: bool,
}

/// The overall result. A click on it lists the rules.
#[component]
fn Results(props: &ResultsProps) -> Html {
    let dispatch = use_dispatch();
    let all = props.rules.len();
    let broken = props.rules.iter().filter(|checked| checked.broken.is_some()).count();
    let undecided = props.rules.iter().filter(|checked| checked.broken.is_none() && checked.undecided > 0).count();
    let (mark, words) = match (broken, undecided) {
        (0, 0) => ("✓", format!("All {all} safety rules hold")),
        (0, open) => ("?", format!("{} of {all} safety rules hold, {open} undecided", all - open)),
        (1, _) => ("✗", format!("1 of {all} safety rules is broken")),
        (broken, _) => ("✗", format!("{broken} of {all} safety rules are broken")),
    };
    let rules = props.rules.iter().map(|checked| {
        let (class, mark) = match checked {
            RuleResult { broken: Some(_), .. } => ("broken", "✗"),
            RuleResult { undecided: 0, .. } => ("holds", "✓"),
            RuleResult { .. } => ("holds", "?"),
        };
        html! {
            <li {class} key={checked.rule.name()}>
                <span class="mark" aria-hidden="true">{ mark }</span>
                <p>
                    <strong>{ checked.rule.name() }</strong>
                    if let Some(at) = checked.broken {
                        { " is broken at " }{ time_link(&dispatch, at) }
                    }
                    { ". " }{ checked.rule.statement() }<span class="muted">{ format!(" {}.", checked.rule.source()) }</span>
                    if checked.undecided > 0 {
                        { format!(" Not decided for {}, because of too many simultaneous requests.", count(checked.undecided, "key", "keys")) }
                    }
                </p>
            </li>
        }
    });
    let face = html! { <><span class="mark" aria-hidden="true">{ mark }</span>{ words }</> };
    let list = html! {
        <>
            <p class="muted">{ "The simulator checks these rules after every event." }</p>
            <ul>{ for rules }</ul>
        </>
    };
    let question = if props.has_faults { "What went wrong?" } else { "Diagnose" };
    let hindsight = html! {
        <Calculate key={props.run} name="Find the causes" says="Which events led to the broken rule, or to a time without a leader? The search takes up to half a minute." kind={Kind::Hindsight} />
    };
    html! {
        <>
            { drop_down("rules", "Safety rules", face, list) }
            { drop_down("hindsight", "What went wrong", html! { question }, hindsight) }
        </>
    }
}
