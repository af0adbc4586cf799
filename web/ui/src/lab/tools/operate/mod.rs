//! The controls for operators: plans, the autopilot, and long calculations.

pub(crate) mod calculate;
mod rehearsal;
pub(crate) mod task;
pub(crate) mod troubles;

use std::rc::Rc;

use raftarium_sim::Command;
use raftarium_sim::core::{Membership, NodeId};
use raftarium_sim::ops::ClusterStatus;
use raftarium_sim::outlook::writes::Weakness;
use raftarium_sim::swarm::operator::Goal;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::lab::time_link::time_link;
use crate::lab::tools::operate::calculate::Calculate;
use crate::lab::tools::operate::task::CalculationKind;
use crate::state::lab::tools::Order;
use crate::state::{Dispatch, Operating, RunAction, on, use_dispatch};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) status: ClusterStatus,
    pub(crate) operating: Rc<Operating>,
    /// The fault because of which the plan would never end.
    pub(crate) obstacle: Option<Weakness>,
}

/// The choice of a goal, the steps towards it, and the autopilot.
#[component]
pub(crate) fn Plans(Props { status, operating, obstacle }: &Props) -> Html {
    let dispatch = use_dispatch();
    html! {
        <>
            <h3>{ "The plan" }</h3>
            { voters(&dispatch, status, operating) }
            if let Some(Weakness { words, repair, .. }) = obstacle {
                <p class="bad">{ format!("There is no safe plan now: {words}. {repair}") }</p>
            }
            if obstacle.is_none() || operating.progress.is_running() {
                { plan(&dispatch, status, operating) }
            }
            <h3>{ "Autopilot" }</h3>
            { autopilot(&dispatch, status, operating) }
        </>
    }
}

/// Returns the voters after the plan.
fn wanted(status: &ClusterStatus, operating: &Operating) -> Vec<NodeId> {
    match &operating.goal {
        Some(Goal::Members(wanted)) => wanted.voters().to_vec(),
        Some(Goal::Restarts(_)) | None => status.membership.voters().to_vec(),
    }
}

/// Checkboxes for the wanted voters.
fn voters(dispatch: &Dispatch, status: &ClusterStatus, operating: &Operating) -> Html {
    let chosen = wanted(status, operating);
    let runs = operating.progress.is_running();
    let boxes = status.servers.iter().map(|server| {
        let id = server.id;
        let (dispatch, chosen, now) = (dispatch.clone(), chosen.clone(), status.membership.clone());
        let checked = chosen.contains(&id);
        let onchange = Callback::from(move |event: Event| {
            let checked = event.target_unchecked_into::<HtmlInputElement>().checked();
            let others = chosen.iter().copied().filter(|other| *other != id);
            let voters = others.chain(checked.then_some(id));
            let learners = now.learners().iter().copied().filter(|learner| *learner != id);
            // Without voters, there is no plan.
            let goal = Membership::with_learners(voters, learners).ok().filter(|wanted| *wanted != now);
            dispatch.emit(RunAction::Operate(Order::Choose(goal.map(Goal::Members))).into());
        });
        html! { <label key={id.0} class="check"><input type="checkbox" {checked} disabled={runs} {onchange} />{ id.to_string() }</label> }
    });
    let all = status.membership.voters().to_vec();
    html! {
        <>
            <fieldset><legend class="muted">{ "Which servers should vote?" }</legend>{ for boxes }</fieldset>
            <div class="actions">
                <button type="button" class="button small" disabled={runs} onclick={on(dispatch, RunAction::Do(Command::AddServer))}>{ "New server" }</button>
                <button type="button" class="button small" disabled={runs} onclick={on(dispatch, RunAction::Operate(Order::Choose(Some(Goal::Restarts(all)))))}>{ "Restart all" }</button>
            </div>
        </>
    }
}

/// The steps of the plan, with buttons to carry it out.
fn plan(dispatch: &Dispatch, status: &ClusterStatus, operating: &Operating) -> Html {
    let steps = operating.steps(status);
    let items = steps.iter().enumerate().map(|(place, step)| match operating.taken.get(place) {
        Some((at, _)) => html! { <li class="taken">{ time_link(dispatch, *at) }{ " " }{ step.to_string() }</li> },
        None => html! { <li>{ step.to_string() }</li> },
    });

    // The result of a rehearsal disappears when the steps change.
    let key: String = steps.iter().map(ToString::to_string).collect();
    html! {
        <>
            if !steps.is_empty() {
                <ol class="plan">{ for items }</ol>
            }
            { plan_controls(dispatch, status, operating) }
            if !steps.is_empty() {
                <Calculate {key} name="Rehearse" says="Try these steps 200 times while a server crashes." kind={CalculationKind::Rehearsal} />
            }
        </>
    }
}

fn plan_controls(dispatch: &Dispatch, status: &ClusterStatus, operating: &Operating) -> Html {
    let order = |order: Order| on(dispatch, RunAction::Operate(order));
    if operating.progress.is_running() {
        return html! {
            <div class="actions">
                <button type="button" class="button small" onclick={order(Order::Pause)}>{ "Stop after this step" }</button>
            </div>
        };
    }

    match operating.plan(status) {
        None => Html::default(),
        Some(Err(error)) => html! { <p class="bad">{ format!("There is no safe plan now: {error}.") }</p> },
        Some(Ok(plan)) => html! {
            <>
                <p class="muted">{ safe(plan.spare) }</p>
                <div class="actions">
                    <button type="button" class="button small primary" onclick={order(Order::NextStep)}>{ "Next step" }</button>
                    <button type="button" class="button small" onclick={order(Order::AllSteps)}>{ "All steps" }</button>
                </div>
            </>
        },
    }
}

fn safe(spare: usize) -> String {
    match spare {
        0 => "By count, no other server may fail during this plan.".to_owned(),
        1 => "By count, any one server may fail during this plan.".to_owned(),
        spare => format!("By count, any {spare} servers may fail during this plan."),
    }
}

fn autopilot(dispatch: &Dispatch, status: &ClusterStatus, operating: &Operating) -> Html {
    let least = operating.autopilot.as_ref().map(|autopilot| autopilot.voters_min);
    let turn = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| {
            let on = event.target_unchecked_into::<HtmlInputElement>().checked();
            dispatch.emit(RunAction::Operate(Order::Autopilot(on.then_some(3))).into());
        })
    };
    let choose = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| {
            let value = event.target_unchecked_into::<HtmlSelectElement>().value();
            dispatch.emit(RunAction::Operate(Order::Autopilot(value.parse().ok())).into());
        })
    };
    let counts = 1..=status.membership.voters().len().max(least.unwrap_or(3));
    html! {
        <>
            <label class="check"><input type="checkbox" checked={least.is_some()} onchange={turn} />{ "Remove dead servers after 2 s" }</label>
            if let Some(least) = least {
                <label class="check">
                    { "but keep at least " }
                    <select onchange={choose}>{ for counts.map(|count| html! { <option selected={count == least}>{ count }</option> }) }</select>
                    { " voters" }
                </label>
            }
            <p class="muted">{ "It also makes stable learners voters. A removed server stays out, even if it returns." }</p>
        </>
    }
}
