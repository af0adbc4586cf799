//! The quorum manager: it changes the members, and keeps a majority at each step.

use raftarium_sim::core::{Membership, NodeId};
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::{Command, SERVERS_MAX};
use yew::prelude::*;

use crate::common::margin::MarginAdvice;
use crate::lab::tools::operate::Plans;
use crate::lab::tools::task::{Actions, Outcome, Task, current_step, followers, leader, operator_is_free};
use crate::state::lab::tools::{Order, Progress};
use crate::state::{Dispatch, Operating, RunAction, State};
use crate::widgets::{count, list};

const REPLACE: Task = Task { name: "Replace a server", actions: replace };

pub(super) fn panel(dispatch: &Dispatch, state: &State) -> Html {
    let (status, operating) = (state.status(), state.operating());
    let obstacle = operating.rest().and_then(|goal| state.with_world(|world| goal.obstacle(world)));
    html! {
        <>
            <p>{ "It adds and removes servers in an order that always keeps a majority, the quorum." }</p>
            { REPLACE.first_button(dispatch) }
            { outcome(state).view() }
            <MarginAdvice moment={state.run.view.hash} />
            <Plans {status} {operating} {obstacle} />
        </>
    }
}

/// Replaces an unreachable voter, or else the last follower.
fn replace(state: &State) -> Actions {
    operator_is_free(state)?;
    let status = state.status();
    let leader = leader(&status)?;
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

fn outcome(state: &State) -> Outcome {
    let operating = &state.operating();
    let steps = operating.taken.len();
    match (&operating.progress, operating.taken.last()) {
        (Progress::Refused(error), _) => Outcome::Bad(format!("The plan is refused: {error}.")),
        (Progress::Done(_), _) => {
            Outcome::Good(format!("{} That took {}.", changes(operating), count(steps as u64, "step", "steps")))
        }
        (Progress::Idle, Some((_, step))) => Outcome::Running(format!("Stopped after: {step}.")),
        (_, Some((since, step))) => current_step(*step, *since, state.playback.now),
        (Progress::OneStep | Progress::AllSteps, None) => Outcome::Running("The plan begins.".to_owned()),
        (Progress::Idle, None) => Outcome::Ahead("A new server gets the log and a vote, and an old one leaves."),
    }
}

/// Tells the effect of a finished plan on the voters.
fn changes(operating: &Operating) -> String {
    let voters_only_in = |one: &Membership, other: &Membership| {
        list(&one.voters().iter().copied().filter(|id| !other.is_voter(*id)).collect::<Vec<_>>())
    };
    let (new, old) = match (&operating.goal, &operating.before) {
        (Some(Goal::Members(after)), Some(before)) => {
            (voters_only_in(after, &before.membership), voters_only_in(&before.membership, after))
        }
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
    use super::*;
    use crate::fixture::after;
    use crate::lab::tools::task::testing::{cluster, done};
    use crate::state::PlaybackAction;

    #[test]
    fn a_new_server_replaces_an_old_one_in_clusters_of_all_sizes() {
        for servers in [1, 2, 3, 5, 7] {
            let state = done(cluster(servers), REPLACE);
            let Outcome::Good(says) = outcome(&state) else { panic!("{:?}", state.operating()) };

            let members = state.run.view.status().membership;
            let left = (1..=servers.into()).map(NodeId).find(|id| !members.has(*id)).expect("a server has left");
            assert!(says.starts_with(&format!("S{} replaced {left}.", servers + 1)), "{says}");
            assert_eq!(members.voters().len(), servers as usize);
        }
    }

    #[test]
    fn a_dead_server_is_replaced_first() {
        let state = done(after(cluster(5), [RunAction::Do(Command::Crash { server: NodeId(2) }).into()]), REPLACE);
        assert_eq!(outcome(&state), Outcome::Good("S6 replaced S2. That took 3 steps.".to_owned()));
    }

    #[test]
    fn an_undone_plan_leaves_no_outcome() {
        let undo = [RunAction::Undo.into(), PlaybackAction::PlayOrPause.into(), PlaybackAction::Frame(1_000).into()];
        let state = after(done(cluster(5), REPLACE), undo);
        assert!(matches!(outcome(&state), Outcome::Ahead(_)), "{:?}", state.operating());
    }
}
