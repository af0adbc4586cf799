//! The benchmarker: load on the displayed cluster, and longer measurements of a cluster like it.

use std::time::Duration;

use raftarium_sim::chart::Unit;
use raftarium_sim::core::Instant;
use raftarium_sim::swarm::bench::percentile;
use raftarium_sim::{Answer, Command, Op, Pace, Request, RequestStatus};
use yew::prelude::*;

use crate::facts::aims::Aim;
use crate::facts::clients::from_free_client;
use crate::lab::tools::operate::calculate::Calculate;
use crate::lab::tools::operate::task::{CalculationKind, ClusterSpeed};
use crate::lab::tools::task::{Actions, Task, TaskStatus, leader};
use crate::state::{Dispatch, RunAction, State};

/// The number of writes in a load. At the default speed, they take some seconds.
const WRITES: u32 = 10;
/// A pace that is much faster than a commit, so that the writes overlap.
const OVERLAPPING: Pace = Pace::Every(Duration::from_millis(1));

pub(super) const IN_TURN: Task =
    Task { name: "Send 10 writes, one by one", stages: &[|state| load(state, Pace::Answered)] };
pub(super) const AT_ONCE: Task = Task { name: "Send 10 writes at once", stages: &[|state| load(state, OVERLAPPING)] };

pub(super) fn panel(dispatch: &Dispatch, state: &State) -> Html {
    let in_turn = outcome(state, Pace::Answered).unwrap_or(TaskStatus::Ahead("Each write waits for the previous one."));
    let at_once = outcome(state, OVERLAPPING).unwrap_or(TaskStatus::Ahead("Is it faster if the writes overlap?"));

    // A chart disappears when a run with another cluster opens.
    let cluster = format!("{:?}", ClusterSpeed::of(&state.run.setup));
    html! {
        <>
            <p>{ "It measures the speed of writes and elections, in simulated time." }</p>
            { IN_TURN.first_button(dispatch) }
            { in_turn.view() }
            { AT_ONCE.button(dispatch) }
            { at_once.view() }
            <h3>{ "Charts for a cluster like this one" }</h3>
            <Calculate key={format!("writes of {cluster}")} name="Writes" says="Writes per second, and their latency." kind={CalculationKind::Load} />
            <Calculate key={format!("elections of {cluster}")} name="Elections" says="Good timeouts for this network." kind={CalculationKind::Elections} />
        </>
    }
}

fn load(state: &State, pace: Pace) -> Actions {
    let server = Some(leader(&state.run.view.status())?);

    // Each write has its own key. Overlapping writes to one key would be too many for the check of linearizability.
    let put = |(key, number): (char, u32)| Op::Put { key: key.to_string(), value: number.to_string() };
    let ops = ('a'..).zip(1..=WRITES).map(put).collect();

    let requests = |client| Command::Requests { client, server, ops, pace };
    let requests = from_free_client(&state.run.view, state.run.setup.clients, requests);
    Ok(vec![RunAction::Aim(Aim::Leader, vec![requests]).into()])
}

/// Measures the last load with this pace. `None` if the run has none so far.
fn outcome(state: &State, pace: Pace) -> Option<TaskStatus> {
    let commands = state.commands_so_far();
    let (begun, client, ops) = commands.iter().rev().find_map(|timed| match &timed.command {
        Command::Requests { client, ops, pace: its, .. } if *its == pace => Some((timed.at, *client, ops)),
        _ => None,
    })?;

    // A client that gives up drops the rest of its list, and its later requests belong to something else.
    let gives_up = commands.iter().find(|timed| timed.at > begun && timed.command == Command::GiveUp { client });
    let is_part = |request: &&Request| {
        request.client == client && request.asked >= begun && gives_up.is_none_or(|end| request.asked < end.at)
    };
    let sent: Vec<&Request> = state.run.view.requests.iter().filter(is_part).take(ops.len()).collect();

    let (confirmed, all) = (sent.iter().filter_map(|request| confirmed_at(request)).count(), ops.len());
    let is_open = sent.len() < all || sent.iter().any(|request| request.status == RequestStatus::Waiting);
    Some(if confirmed == all {
        TaskStatus::Good(speed(begun, &sent))
    } else if is_open && gives_up.is_none() {
        TaskStatus::Running(format!("{confirmed} of {all} writes are confirmed."))
    } else {
        TaskStatus::Bad(format!("Only {confirmed} of {all} writes were confirmed."))
    })
}

fn confirmed_at(request: &Request) -> Option<Instant> {
    match request.status {
        RequestStatus::Answered { at, answer: Answer::Committed { .. } } => Some(at),
        _ => None,
    }
}

/// Tells the throughput and the median latency of confirmed writes.
fn speed(begun: Instant, writes: &[&Request]) -> String {
    let until_end =
        |from: Instant, write: &Request| confirmed_at(write).map_or(0, |at| at.as_micros() - from.as_micros());
    let total_us = writes.iter().map(|write| until_end(begun, write)).max().unwrap_or(0).max(1);
    let mut latencies_us: Vec<u64> = writes.iter().map(|write| until_end(write.asked, write)).collect();
    latencies_us.sort_unstable();

    let per_second = writes.len() as u64 * 1_000_000 / total_us;
    let [total, median] = [total_us, percentile(&latencies_us, 50)].map(|us| Unit::Time.text(us));
    format!("{} writes took {total}: {per_second} per second. A typical write took {median}.", writes.len())
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::fixture::{after, at, crash};
    use crate::lab::tools::task::testing::{cluster, done};

    fn per_second(state: &State, pace: Pace) -> u64 {
        let Some(TaskStatus::Good(says)) = outcome(state, pace) else { panic!("{:?}", outcome(state, pace)) };
        let number = says.split(": ").nth(1).and_then(|rest| rest.split(' ').next());
        number.and_then(|number| number.parse().ok()).expect("a throughput")
    }

    #[test]
    fn overlapping_writes_are_faster_and_each_load_keeps_its_result() {
        let first = done(cluster(5), IN_TURN);
        let in_turn = per_second(&first, Pace::Answered);
        assert_eq!(outcome(&first, OVERLAPPING), None);

        let both = done(first, AT_ONCE);
        assert_eq!(per_second(&both, Pace::Answered), in_turn);
        assert!(per_second(&both, OVERLAPPING) > 2 * in_turn);
        assert!(both.run.view.checks.iter().all(|check| check.undecided == 0));
        assert_eq!(outcome(&after(both, [at(0)]), Pace::Answered), None);
    }

    #[test]
    fn a_load_without_a_majority_gets_no_speed() {
        let state = done(after(cluster(5), [at(1_000), crash(3), crash(4), crash(5)]), AT_ONCE);
        assert_eq!(outcome(&state, OVERLAPPING), Some(TaskStatus::Running("0 of 10 writes are confirmed.".to_owned())));

        let state = after(state, [at(20_000)]);
        assert_eq!(
            outcome(&state, OVERLAPPING),
            Some(TaskStatus::Bad("Only 0 of 10 writes were confirmed.".to_owned()))
        );
    }
}
