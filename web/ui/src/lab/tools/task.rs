//! The tasks of the tools: a button that acts on the run, and a sentence about the outcome.
//!
//! A task gives the run the same actions as the buttons of the lab, so the story tells what happens. The tool only adds
//! the result.

use raftarium_sim::core::NodeId;
use raftarium_sim::ops::ClusterStatus;
use yew::prelude::*;

pub(super) use crate::facts::aims::followers;
use crate::state::lab::tools::Order;
use crate::state::{About, Action, Dispatch, NoticeAction, Operating, PlaybackAction, RunAction, State, latest};

pub(super) const NO_FOLLOWER: &str = "This task needs a follower that the leader can reach.";

/// The actions of a task, or the reason why it is impossible now.
pub(super) type Actions = Result<Vec<Action>, &'static str>;

/// A task that takes one press.
#[derive(Clone, Copy)]
pub(super) struct Task {
    /// The text of the button.
    pub(super) name: &'static str,
    /// Each stage sees the effects of the previous stage. Before it, the run skips to a leader if one can be elected.
    pub(super) stages: &'static [fn(&State) -> Actions],
}

/// The state of a task, as a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum TaskStatus {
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
            self.perform(&mut |action| {
                dispatch.emit(action);
                latest()
            });
        });
        html! { <button type="button" {class} {onclick}>{ self.name }</button> }
    }

    /// Carries out the stages and lets the run play, or complains. `apply` returns the state after an action.
    pub(super) fn perform(self, apply: &mut dyn FnMut(Action) -> State) {
        for stage in self.stages {
            let mut state = apply(RunAction::Operate(Order::AwaitLeader).into());
            let actions = match stage(&state) {
                Ok(actions) => actions,
                Err(why) => {
                    apply(NoticeAction::ShowError(About::Command, why.to_owned()).into());
                    return;
                }
            };

            for action in actions {
                state = apply(action);
            }
            if !state.playback.playing {
                apply(PlaybackAction::PlayOrPause.into());
            }
        }
    }
}

impl TaskStatus {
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

/// Refuses a new plan while the operator works, because a server may be in the middle of its restart.
pub(super) fn operator_is_free(state: &State) -> Result<(), &'static str> {
    let is_busy = Operating::of(&state.run).progress.is_running();
    if is_busy { Err("The last operation has not ended yet. Let the run play, or stop the operation.") } else { Ok(()) }
}

#[cfg(test)]
pub(super) mod testing {
    use std::rc::Rc;
    use std::time::Duration;

    use super::*;
    use crate::fixture::after;
    use crate::state::address::Address;

    /// Returns a paused run at its start, without a leader.
    pub(crate) fn cluster(servers: u32) -> Rc<State> {
        Rc::new(State::new(Address { servers, ..Address::default() }.setup(), false))
    }

    /// Presses the button of a task, and plays two seconds of the run.
    pub(crate) fn done(mut state: Rc<State>, task: Task) -> Rc<State> {
        task.perform(&mut |action| {
            state = after(Rc::clone(&state), [action]);
            State::clone(&state)
        });
        Rc::make_mut(&mut state).go_on(Duration::from_secs(2));
        state
    }
}
