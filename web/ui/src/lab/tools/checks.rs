//! The health check before an operation, and the consistency check after it. The operator makes both for every plan.

use raftarium_sim::core::quorum::majority;
use raftarium_sim::ops::Agreement;
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::{Command, Op};
use yew::prelude::*;

use crate::facts::clients::from_free_client;
use crate::lab::tools::task::{Actions, Outcome, Task, current_step, followers, operator_is_free};
use crate::state::lab::tools::{Order, Progress};
use crate::state::{Action, Dispatch, Operating, PanelAction, RunAction, State, Table, latest, on};

const RESTART: Task = Task { name: "Restart a server", actions: restart };
const WEAKEN: Task = Task { name: "Crash servers, and try again", actions: weaken };

pub(super) fn panel(dispatch: &Dispatch, state: &State) -> Html {
    let operating = state.operating();
    let clear = dispatch.reform(|_: MouseEvent| latest().with_scene(|scene| scene.clear_faults()));
    let table = Table::Machines.toggled(state.panels.table);
    let stop = on(dispatch, RunAction::Operate(Order::Pause));
    html! {
        <>
            <p>{ "An operation begins only if the cluster can afford it, and ends with a comparison of the data." }</p>
            { RESTART.first_button(dispatch) }
            <ol class="stages">
                <li><h3>{ "Before: health check" }</h3>{ health(&operating).view() }</li>
                <li><h3>{ "The operation" }</h3>{ operation(state).view() }</li>
                <li><h3>{ "After: consistency check" }</h3>{ consistency(&operating).view() }</li>
            </ol>
            { WEAKEN.button(dispatch) }
            <div class="actions">
                <button type="button" class="button small" onclick={on(dispatch, PanelAction::ShowTable(table))}>
                    { if table == Table::Machines { "Show the data" } else { "Show the logs" } }
                </button>
                <button type="button" class="button small" onclick={clear}>{ "Clear all faults" }</button>
                if operating.progress.is_running() {
                    <button type="button" class="button small" onclick={stop}>{ "Stop" }</button>
                }
            </div>
        </>
    }
}

/// Restarts a follower. A write comes first, so that the servers have data to compare.
fn restart(state: &State) -> Actions {
    let (view, orders) = (&state.run.view, order_restart(state)?);
    let Some(leader) = view.status().leader else { return Ok(orders) };

    let op = Op::Put { key: "x".to_owned(), value: (view.requests.len() + 1).to_string() };
    let request = |client| Command::Request { client, server: Some(leader), op };
    let write = RunAction::Do(from_free_client(view, state.run.setup.clients, request));
    Ok([vec![write.into()], orders].concat())
}

/// Crashes followers until a bare majority is left, and then asks for the restart of another server.
fn weaken(state: &State) -> Actions {
    let (status, orders) = (state.status(), order_restart(state)?);
    let voters = status.membership.voters();
    let spare = voters.iter().filter(|id| status.reaches(**id)).count().saturating_sub(majority(voters.len()));

    let crashes = followers(&status).into_iter().rev().take(spare).map(|server| Command::Crash { server });
    Ok([vec![RunAction::DoAll(crashes.collect()).into()], orders].concat())
}

/// Returns the orders that restart the first follower, or the leader if it is alone.
fn order_restart(state: &State) -> Result<Vec<Action>, &'static str> {
    operator_is_free(state)?;
    let status = state.status();
    let server = followers(&status).first().copied().or(status.leader).ok_or("No voter is running.")?;

    let orders = [Order::Choose(Some(Goal::Restarts(vec![server]))), Order::AllSteps];
    Ok(orders.map(|order| RunAction::Operate(order).into()).to_vec())
}

fn health(operating: &Operating) -> Outcome {
    match (&operating.progress, &operating.before) {
        (Progress::Refused(error), _) => Outcome::Bad(format!("Refused: {error}.")),
        (_, Some(status)) => {
            let voters = status.membership.voters();
            let (reachable, all) = (voters.iter().filter(|id| status.reaches(**id)).count(), voters.len());
            Outcome::Good(format!(
                "Passed: {reachable} of {all} voters were reachable, and writes need {}.",
                majority(all)
            ))
        }
        (_, None) => Outcome::Ahead("Would a majority be left?"),
    }
}

fn operation(state: &State) -> Outcome {
    let operating = state.operating();
    let steps: Vec<String> = operating.taken.iter().map(|(_, step)| step.to_string()).collect();
    match (&operating.progress, operating.taken.last()) {
        (Progress::Done(_), Some(_)) => Outcome::Good(format!("Done: {}.", steps.join(", "))),
        (Progress::OneStep | Progress::AllSteps, Some((since, step))) => {
            current_step(*step, *since, state.playback.now)
        }
        (Progress::Idle | Progress::Refused(_), Some((_, step))) => Outcome::Running(format!("Stopped after: {step}.")),
        (Progress::Refused(_), None) => Outcome::Ahead("It has not begun."),
        (_, None) => Outcome::Ahead("A client writes, and a follower restarts."),
    }
}

fn consistency(operating: &Operating) -> Outcome {
    match &operating.progress {
        Progress::Done(Agreement::Same) => Outcome::Good("Passed: all running members had the same data.".to_owned()),
        Progress::Done(other @ Agreement::Different(..)) => Outcome::Bad(format!("Failed: {other}")),
        Progress::Done(other @ Agreement::CannotTell(_)) => Outcome::Bad(other.to_string()),
        _ => Outcome::Ahead("Do all servers have the same data?"),
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::Attack;

    use super::*;
    use crate::fixture::{after, at};
    use crate::lab::tools::task::testing::{cluster, done};

    #[test]
    fn a_restart_passes_both_checks_with_real_data() {
        let state = done(cluster(5), RESTART);

        let passed = Outcome::Good("Passed: 5 of 5 voters were reachable, and writes need 3.".to_owned());
        assert_eq!(health(&state.operating()), passed);
        assert!(matches!(consistency(&state.operating()), Outcome::Good(_)), "{:?}", state.operating());
        assert!(state.run.view.servers.iter().all(|server| server.state.len() == 1));
        assert_eq!(state.run.view.servers.iter().map(|server| server.boots).sum::<u64>(), 6);
    }

    #[test]
    fn a_bare_majority_is_refused_and_no_server_restarts() {
        for servers in [1, 2, 3, 4, 5, 7] {
            let state = done(cluster(servers), WEAKEN);

            let Outcome::Bad(says) = health(&state.operating()) else { panic!("{:?}", state.operating()) };
            assert!(says.starts_with("Refused: writes would stop"), "{says}");
            let running = state.run.view.servers.iter().filter(|server| server.role.is_some() && server.boots == 1);
            assert_eq!(running.count(), majority(servers as usize));
        }
    }

    #[test]
    fn a_forged_entry_fails_the_consistency_check() {
        let state = after(cluster(5), [at(1_000)]);
        let status = state.run.view.status();
        let (from, to) = (status.leader.expect("a leader"), followers(&status)[3]);
        let forge = RunAction::Do(Command::Attack { from, to, attack: Attack::Entry });

        let state = done(after(state, [forge.into(), at(1_010)]), RESTART);
        let Outcome::Bad(says) = consistency(&state.operating()) else { panic!("{:?}", state.operating()) };
        assert!(says.ends_with(&format!("{to} have different data.")), "{says}");
    }
}
