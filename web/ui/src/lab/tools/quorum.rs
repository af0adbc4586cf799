//! The quorum manager: it replaces and restarts servers, and keeps a majority at each step.
//!
//! Its tasks and the visitor's own plans all go to one operator, so each of them runs between the same two checks.

use raftarium_sim::core::quorum::majority;
use raftarium_sim::core::{Membership, NodeId};
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::{Command, SERVERS_MAX};
use yew::prelude::*;

use crate::facts::aims::Aim;
use crate::lab::margin::MarginAdvice;
use crate::lab::tools::checks::{consistency, health};
use crate::lab::tools::operate::Plans;
use crate::lab::tools::task::{Actions, Task, TaskStatus, followers, leader, operator_is_free};
use crate::state::lab::tools::{Order, PATIENCE, Progress, cluster_status};
use crate::state::{Dispatch, Operating, RunAction, State};
use crate::widgets::{count, list};

pub(super) const REPLACE: Task = Task { name: "Replace a server", stages: &[replace] };
pub(super) const RESTART: Task = Task { name: "Restart a server", stages: &[restart] };
pub(super) const WEAKEN: Task = Task { name: "Crash servers, then try a restart", stages: &[weaken, restart] };

pub(super) fn panel(dispatch: &Dispatch, state: &State) -> Html {
    let (status, operating) = (cluster_status(&state.run), Operating::of(&state.run));
    let obstacle = operating.rest().and_then(|goal| state.run.with_world(|world| goal.obstacle(world)));
    html! {
        <>
            <p>{ "It changes the cluster in an order that always keeps a majority, the quorum." }</p>
            { REPLACE.first_button(dispatch) }
            { RESTART.button(dispatch) }
            { WEAKEN.button(dispatch) }
            <div class="stages">
                <h3>{ "Before: health check" }</h3>
                { health(&operating).view() }
                <h3>{ "The operation" }</h3>
                { outcome(state).view() }
                <h3>{ "After: consistency check" }</h3>
                { consistency(&operating, &state.run.view).view() }
            </div>
            <Plans {status} {operating} {obstacle} />
            <MarginAdvice moment={state.run.view.hash} />
        </>
    }
}

/// Replaces an unreachable voter, or else the last follower.
fn replace(state: &State) -> Actions {
    operator_is_free(state)?;
    let status = cluster_status(&state.run);
    let leader = leader(&status)?;
    // The operator would refuse too, but only after the new server has been created.
    if !status.works_without(|_| false) {
        return Err("No majority of the voters is reachable, so no server can be replaced. Heal the cluster first.");
    }
    if state.run.view.servers.len() >= SERVERS_MAX as usize {
        return Err("The simulator allows no further server. Start a run with fewer servers.");
    }

    let voters = status.membership.voters();
    let dead = voters.iter().copied().find(|id| !status.reaches(*id));
    let old = dead.or_else(|| followers(&status).pop()).unwrap_or(leader);
    let new = NodeId(state.run.view.servers.len() as u64 + 1);
    let voters = voters.iter().copied().filter(|id| *id != old).chain([new]);
    let wanted = Membership::with_learners(voters, status.membership.learners().iter().copied());

    let orders = [Order::Choose(wanted.ok().map(Goal::Members)), Order::AllSteps];
    Ok([RunAction::Do(Command::AddServer)].into_iter().chain(orders.map(RunAction::Operate)).map(Into::into).collect())
}

/// Restarts the first follower, or the leader if it is alone.
fn restart(state: &State) -> Actions {
    operator_is_free(state)?;
    let status = cluster_status(&state.run);
    let server = followers(&status).first().copied().or(status.leader).ok_or("No voter is running.")?;

    let orders = [Order::Choose(Some(Goal::Restarts(vec![server]))), Order::AllSteps];
    Ok(orders.map(|order| RunAction::Operate(order).into()).to_vec())
}

/// Crashes followers until a bare majority is left.
fn weaken(state: &State) -> Actions {
    operator_is_free(state)?;
    let status = cluster_status(&state.run);
    let voters = status.membership.voters();
    let reachable = voters.iter().filter(|id| status.reaches(**id)).count();
    let spare = reachable.saturating_sub(majority(voters.len()));

    let crashes = followers(&status).into_iter().rev().take(spare).map(|server| Command::Crash { server });
    Ok(vec![RunAction::Aim(Aim::Followers, crashes.collect()).into()])
}

fn outcome(state: &State) -> TaskStatus {
    let operating = &Operating::of(&state.run);
    let steps = operating.taken.len();
    match (&operating.progress, operating.taken.last()) {
        (Progress::Done(_), _) => {
            TaskStatus::Good(format!("{} That took {}.", changes(operating), count(steps as u64, "step", "steps")))
        }
        (Progress::Idle | Progress::Refused(_), Some((_, step))) => {
            TaskStatus::Running(format!("Stopped after: {step}."))
        }
        // A damaged server may never get the log.
        (_, Some((since, step))) if state.playback.now.since(*since) > PATIENCE => {
            TaskStatus::Bad(format!("This step takes longer than {} s: {step}.", PATIENCE.as_secs()))
        }
        (_, Some((_, step))) => TaskStatus::Running(format!("Now: {step}.")),
        (Progress::OneStep | Progress::AllSteps, None) => TaskStatus::Running("The plan begins.".to_owned()),
        (Progress::Idle | Progress::Refused(_), None) => TaskStatus::Ahead("It has not begun."),
    }
}

/// Tells the effect of a finished plan.
fn changes(operating: &Operating) -> String {
    let voters_only_in = |one: &Membership, other: &Membership| {
        list(&one.voters().iter().copied().filter(|id| !other.is_voter(*id)).collect::<Vec<_>>())
    };
    let (new, old) = match (&operating.goal, &operating.before) {
        (Some(Goal::Members(after)), Some(before)) => {
            (voters_only_in(after, &before.membership), voters_only_in(&before.membership, after))
        }
        (Some(Goal::Restarts(servers)), _) => return format!("{} restarted.", list(servers)),
        _ => Default::default(),
    };

    match (new.as_str(), old.as_str()) {
        ("", "") => "The plan is complete.".to_owned(),
        (new, "") => format!("{new} joined the voters."),
        ("", old) => format!("{old} left the voters."),
        (new, old) => format!("{new} replaced {old}."),
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;
    use std::time::Duration;

    use raftarium_sim::ops::PlanError;
    use raftarium_sim::{Attack, BranchId, ClientId, Op};

    use super::*;
    use crate::fixture::{after, at, crash, request};
    use crate::lab::tools::task::testing::{cluster, done};
    use crate::state::PlaybackAction;

    const FORGE: Command = Command::Attack { from: NodeId(1), to: NodeId(2), attack: Attack::Entry };

    /// Carries out a command, and waits for its effects.
    fn commanded(state: Rc<State>, command: Command) -> Rc<State> {
        let later = at(state.playback.now.as_micros() / 1_000 + 200);
        after(state, [RunAction::Do(command).into(), later])
    }

    fn write(value: u32) -> Command {
        request(ClientId(1), Op::Put { key: "x".into(), value: value.to_string() })
    }

    fn consistency_of(state: &State) -> TaskStatus {
        consistency(&Operating::of(&state.run), &state.run.view)
    }

    #[test]
    fn each_operation_passes_both_checks_in_a_healthy_cluster() {
        for task in [RESTART, REPLACE] {
            let state = done(commanded(after(cluster(5), [at(1_000)]), write(1)), task);

            let passed = TaskStatus::Good("Passed: 5 of 5 voters were reachable, and writes need 3.".to_owned());
            assert_eq!(health(&Operating::of(&state.run)), passed);
            assert!(matches!(consistency_of(&state), TaskStatus::Good(_)), "{}", task.name);
            assert!(state.run.view.servers.iter().all(|server| server.state.len() == 1));
            assert_eq!(state.run.view.servers.iter().map(|server| server.boots).sum::<u64>(), 6);
        }
    }

    #[test]
    fn a_bare_majority_is_refused_and_no_server_restarts() {
        for servers in [1, 2, 3, 4, 5, 7] {
            let state = done(cluster(servers), WEAKEN);

            let operating = Operating::of(&state.run);
            assert!(matches!(operating.progress, Progress::Refused(PlanError::WouldStop { .. })), "{operating:?}");
            assert!(matches!(health(&operating), TaskStatus::Bad(_)));
            let running = state.run.view.servers.iter().filter(|server| server.role.is_some() && server.boots == 1);
            assert_eq!(running.count(), majority(servers as usize));
        }
    }

    /// Without a write, the leader has no entry at the forged index. The second write replaces the forged value.
    #[test]
    fn a_forged_entry_fails_the_consistency_check_whatever_the_data_is() {
        let failed = TaskStatus::Bad("Failed: entry 2 of S2 contradicts the log of S1.".to_owned());
        for task in [RESTART, REPLACE] {
            for writes in 0..=2 {
                let forged = commanded(after(cluster(5), [at(1_000)]), FORGE);
                let state = done((0..writes).map(write).fold(forged, commanded), task);
                assert_eq!(consistency_of(&state), failed, "{} after {writes} writes", task.name);
            }
        }

        let forged_later = commanded(done(cluster(5), RESTART), FORGE);
        assert_eq!(consistency_of(&forged_later), failed);
    }

    #[test]
    fn a_new_server_replaces_an_old_one_in_clusters_of_all_sizes() {
        for servers in [1, 2, 3, 5, 7] {
            let state = done(cluster(servers), REPLACE);
            let TaskStatus::Good(says) = outcome(&state) else { panic!("{:?}", Operating::of(&state.run)) };

            let members = state.run.view.status().membership;
            let left = (1..=servers.into()).map(NodeId).find(|id| !members.has(*id)).expect("a server has left");
            assert!(says.starts_with(&format!("S{} replaced {left}.", servers + 1)), "{says}");
            assert_eq!(members.voters().len(), servers as usize);
        }
    }

    #[test]
    fn a_dead_server_is_replaced_first() {
        let state = done(after(cluster(5), [crash(2)]), REPLACE);
        assert_eq!(outcome(&state), TaskStatus::Good("S6 replaced S2. That took 3 steps.".to_owned()));
    }

    #[test]
    fn a_refused_replacement_creates_no_server() {
        let crashes = [3, 4, 5].map(crash);
        let weak = after(after(cluster(5), [at(1_000)]), crashes);
        assert!(cluster_status(&weak.run).leader.is_some());

        let state = done(weak, REPLACE);

        assert_eq!(state.run.view.servers.len(), 5);
        assert!(state.notice.as_ref().is_some_and(|notice| notice.text.starts_with("No majority")));
    }

    #[test]
    fn a_refusal_counts_one_voter_in_the_singular() {
        let refused = "Refused when you asked. The reason at that time: writes would stop: during the plan, only 1 voter \
             could be reached, but the cluster needs 2.";
        assert_eq!(health(&Operating::of(&done(cluster(3), WEAKEN).run)), TaskStatus::Bad(refused.to_owned()));
    }

    #[test]
    fn the_results_belong_to_their_moment_and_their_branch() {
        let results = |state: &State| [health(&Operating::of(&state.run)), outcome(state), consistency_of(state)];
        let state = done(after(cluster(5), [at(1_000)]), RESTART);
        let finished = results(&state);
        assert!(finished.iter().all(|result| matches!(result, TaskStatus::Good(_))));

        let state = after(state, [at(0)]);
        assert!(results(&state).iter().all(|result| matches!(result, TaskStatus::Ahead(_))));
        let state = after(state, [at(1_200)]);
        assert!(matches!(results(&state), [TaskStatus::Good(_), TaskStatus::Running(_), TaskStatus::Ahead(_)]));

        // A new branch has the plan of its start, and the old branch keeps its results.
        let mut state = after(state, [crash(5)]);
        Rc::make_mut(&mut state).go_on(Duration::from_secs(3));
        assert!(state.run.view.servers[1].role.is_some() && matches!(outcome(&state), TaskStatus::Good(_)));
        let state = after(state, [at(500), crash(4), at(3_000)]);
        assert!(results(&state).iter().all(|result| matches!(result, TaskStatus::Ahead(_))));
        let state = after(state, [RunAction::SwitchBranch(BranchId(0)).into(), at(3_000)]);
        assert_eq!(results(&state), finished);
    }

    #[test]
    fn a_plan_in_the_past_begins_at_the_displayed_moment() {
        let state = done(after(cluster(5), [at(20_000), at(1_000)]), RESTART);
        assert_eq!(outcome(&state), TaskStatus::Good("S2 restarted. That took 1 step.".to_owned()));
    }

    #[test]
    fn an_undone_plan_leaves_no_outcome() {
        let undo = [RunAction::Undo.into(), PlaybackAction::PlayOrPause.into(), PlaybackAction::Frame(1_000).into()];
        let state = after(done(cluster(5), REPLACE), undo);
        assert!(matches!(outcome(&state), TaskStatus::Ahead(_)), "{:?}", Operating::of(&state.run));
    }
}
