//! The tasks of the tools: a button that acts on the run, and a sentence about the outcome.

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::ops::{ClusterStatus, Step};
use yew::prelude::*;

use crate::state::lab::tools::{Order, PATIENCE};
use crate::state::{About, Action, Dispatch, NoticeAction, PlaybackAction, RunAction, State, latest};

pub(super) const NO_FOLLOWER: &str = "This task needs a follower that the leader can reach.";

/// The actions of a task, or the reason why it is impossible now.
pub(super) type Actions = Result<Vec<Action>, &'static str>;

/// A task that takes one press.
#[derive(Clone, Copy)]
pub(super) struct Task {
    /// The text of the button.
    pub(super) name: &'static str,
    pub(super) actions: fn(&State) -> Actions,
}

/// The state of a task, as a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// The task has not begun. The sentence announces it.
    Ahead(&'static str),
    Running(String),
    Good(String),
    Bad(String),
}

impl Task {
    /// Returns the button of a tool's first task.
    pub(super) fn first_button(self, dispatch: &Dispatch) -> Html {
        self.styled(dispatch, "button task primary")
    }

    /// Returns the button of a further task.
    pub(super) fn button(self, dispatch: &Dispatch) -> Html {
        self.styled(dispatch, "button task")
    }

    fn styled(self, dispatch: &Dispatch, class: &'static str) -> Html {
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.emit(RunAction::Operate(Order::AwaitLeader).into());
            self.start(&latest()).into_iter().for_each(|action| dispatch.emit(action));
        });
        html! { <button type="button" {class} {onclick}>{ self.name }</button> }
    }

    /// Returns the actions that begin the task and let the run play, or a complaint.
    fn start(self, state: &State) -> Vec<Action> {
        match (self.actions)(state) {
            Ok(actions) => {
                let play = (!state.playback.playing).then(|| PlaybackAction::PlayOrPause.into());
                play.into_iter().chain(actions).collect()
            }
            Err(why) => vec![NoticeAction::Complain(About::Command, why.to_owned()).into()],
        }
    }
}

impl Outcome {
    /// Returns the sentence. Screen readers wait until the task has ended.
    pub(super) fn view(&self) -> Html {
        let (class, text) = match self {
            Self::Ahead(text) => ("ahead", *text),
            Self::Running(text) => ("running", text.as_str()),
            Self::Good(text) => ("good", text.as_str()),
            Self::Bad(text) => ("bad", text.as_str()),
        };
        let busy = matches!(self, Self::Running(_)).then_some("true");
        html! { <p class={classes!("came-out", class)} role="status" aria-busy={busy}>{ text }</p> }
    }
}

/// Returns the leader, for a task that needs one.
pub(super) fn leader(status: &ClusterStatus) -> Result<NodeId, &'static str> {
    status.leader.ok_or("This task needs a leader. Restart the servers, and heal the network.")
}

/// Returns the reachable voters other than the leader.
pub(super) fn followers(status: &ClusterStatus) -> Vec<NodeId> {
    let voters = status.membership.voters().iter().copied();
    voters.filter(|id| status.reaches(*id) && Some(*id) != status.leader).collect()
}

/// Describes the step that the operator began at `since`. A damaged server may never get the log, so a long wait shows.
pub(super) fn current_step(step: Step, since: Instant, now: Instant) -> Outcome {
    if now.since(since) > PATIENCE {
        Outcome::Bad(format!("This step takes longer than {} s: {step}.", PATIENCE.as_secs()))
    } else {
        Outcome::Running(format!("Now: {step}."))
    }
}

/// Refuses a new plan while the operator works, because a server may be in the middle of its restart.
pub(super) fn operator_is_free(state: &State) -> Result<(), &'static str> {
    let is_busy = state.operating().progress.is_running();
    if is_busy { Err("The last operation has not ended yet. Let the run play, or stop the operation.") } else { Ok(()) }
}

#[cfg(test)]
pub(super) mod testing {
    use std::rc::Rc;

    use super::*;
    use crate::fixture::after;
    use crate::state::address::Address;

    /// Returns a paused run at its start, without a leader.
    pub(crate) fn cluster(servers: u32) -> Rc<State> {
        Rc::new(State::new(Address { servers, ..Address::default() }.setup(), false))
    }

    /// Presses the button of a task, and plays two seconds of the run.
    pub(crate) fn done(state: Rc<State>, task: Task) -> Rc<State> {
        let state = after(state, [RunAction::Operate(Order::AwaitLeader).into()]);
        let play = PlaybackAction::Frame(2_000_000 * state.playback.speed.one_in());
        let actions = task.start(&state);
        after(state, actions.into_iter().chain([play.into()]))
    }
}
