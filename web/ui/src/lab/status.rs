//! The status button. It tells whether the safety rules hold, and how many more losses the cluster survives.
//!
//! Its panel has the details of both answers, and the search for the causes of a failure.

use raftarium_sim::core::Instant;
use raftarium_sim::panel::clients::Tracker;
use raftarium_sim::{Check, Rule, TraceHash, View};
use yew::prelude::*;

use crate::common::tried::use_margin;
use crate::lab::margin;
use crate::lab::time_link::time_link;
use crate::lab::tools::operate::calculate::Calculate;
use crate::lab::tools::operate::task::CalculationKind;
use crate::state::panels::Tool;
use crate::state::{Dispatch, PanelAction, latest, on, use_dispatch};
use crate::widgets::count;
use crate::widgets::drop::{drop_down, drop_item};

/// The id of the panel.
const PANEL: &str = "status";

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

    /// Returns the results together with a wrong answer that only the search of the panel Clients has found.
    fn with_wrong_answer(&self, at: Option<Instant>) -> Vec<RuleResult> {
        let mut rules = self.rules.clone();
        for result in rules.iter_mut().filter(|result| result.rule == Rule::Linearizability) {
            result.broken = result.broken.or(at);
        }
        rules
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) rules: Checked,
    /// Increases with every change of the run.
    pub(crate) run: u64,
}

/// The button with its panel.
#[component]
pub(crate) fn Status(Props { rules: checked, run }: &Props) -> Html {
    let margin = use_margin();
    let margin = margin.as_deref();
    let clients = use_mut_ref(Tracker::default);
    let rules =
        checked.with_wrong_answer(latest().shown().run.with_world(|it| clients.borrow_mut().unchecked_violation(it)));
    let Summary { mark, words } = Summary::of(&rules);

    let face = html! {
        <>
            <span class="mark" aria-hidden="true">{ mark }</span>
            <span class="short">{ "Status" }</span>
            <span class="long">{ words }{ ". " }<span class="claim">{ margin::face(margin) }</span></span>
        </>
    };
    let panel = html! { <>{ margin::explained(margin) }<Details rules={rules.clone()} run={*run} /></> };

    let is_broken = rules.iter().any(|result| result.broken.is_some());
    html! {
        <section class={classes!("rules", is_broken.then_some("broken"), margin::tone(margin))} aria-label="Status">
            { drop_down(PANEL, "Status", face, panel) }
        </section>
    }
}

/// The result of all checks together.
struct Summary {
    mark: &'static str,
    words: String,
}

impl Summary {
    fn of(rules: &[RuleResult]) -> Self {
        let all = rules.len();
        let broken = rules.iter().filter(|result| result.broken.is_some()).count();
        let undecided = rules.iter().filter(|result| result.undecided > 0).count();

        let (mark, words) = match (broken, undecided) {
            (0, 0) => ("✓", format!("All {all} safety rules hold")),
            (0, open) => ("?", format!("{} of {all} safety rules hold, {open} undecided", all - open)),
            (1, _) => ("✗", format!("1 of {all} safety rules is broken")),
            (broken, _) => ("✗", format!("{broken} of {all} safety rules are broken")),
        };
        Self { mark, words }
    }
}

#[derive(Properties, PartialEq)]
struct DetailsProps {
    rules: Vec<RuleResult>,
    run: u64,
}

/// The part of the panel that rarely changes. As a component, it is not rendered again with each moment.
#[component]
fn Details(props: &DetailsProps) -> Html {
    let dispatch = &use_dispatch();
    html! {
        <>
            { drop_item(PANEL, "Open the quorum manager", None, on(dispatch, PanelAction::ShowTool(Some(Tool::Quorum)))) }
            <h2>{ "What went wrong?" }</h2>
            <div>
                <Calculate
                    key={props.run}
                    name="Find the causes"
                    says="Which events led to a broken rule, or to a time without a leader? The search takes up to half a minute."
                    kind={CalculationKind::Hindsight}
                />
            </div>
            <h2>{ "Safety rules" }</h2>
            <p class="muted">{ "The simulator checks these rules after every event." }</p>
            <ul>{ for props.rules.iter().map(|checked| rule_line(dispatch, checked)) }</ul>
        </>
    }
}

fn rule_line(dispatch: &Dispatch, checked: &RuleResult) -> Html {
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
                    { " is broken at " }{ time_link(dispatch, at) }
                }
                { ". " }{ checked.rule.statement() }<span class="muted">{ format!(" {}.", checked.rule.source()) }</span>
                if checked.undecided > 0 {
                    { format!(" Not decided for {}, because of too many simultaneous requests.", count(checked.undecided, "key", "keys")) }
                }
            </p>
        </li>
    }
}
