//! The buttons of a task. Each button chooses its server or client itself, so that a task needs no menu.

use raftarium_sim::core::{Change, Transition};
use raftarium_sim::{Command, Op, ReadBy, Request, RequestStatus, View};
use yew::prelude::*;

use crate::common::moves;
use crate::facts::heal;
use crate::facts::names::leader;
use crate::learn::wording::Wording;
use crate::state::{Action, Dispatch, RunAction, State, latest};
use crate::tasks::{Control, Task};

/// The task about membership asks for this many members, and has no button that adds a server.
const MEMBERS_MIN: usize = 4;

const HEAL: &str = "Repairs the network, and restarts all crashed servers";

/// Returns the buttons, followed by the button for the `hint`. They keep their places, and a button without a purpose is unavailable.
pub(super) fn controls(dispatch: &Dispatch, state: &State, task: Task, hint: Html) -> Html {
    let wording = Wording::of(state);
    let button = |&control: &Control| {
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            // The button may show an older moment.
            if let Some(action) = action(control, &latest()) {
                dispatch.emit(action);
            }
        });
        let unavailable = action(control, state).is_none().then_some("true");
        let title = (control == Control::Heal).then(|| wording.page("heal_about", HEAL).to_owned());
        html! { <button type="button" class="button" {title} aria-disabled={unavailable} {onclick}>{ label(control, wording) }</button> }
    };

    // In the task of a lesson, the student can always draw a line through the network.
    let heal = task.lesson().map(|_| &Control::Heal);
    html! {
        <div class="choices" role="group" aria-label={wording.page("controls", "Controls").to_owned()}>
            { for task.controls().iter().chain(heal).map(button) }
            { hint }
        </div>
    }
}

fn label(control: Control, wording: Wording<'_>) -> &str {
    match control {
        Control::Write => wording.page("write", "Write"),
        Control::CrashLeader => wording.page("crash_leader", "Crash the leader"),
        Control::Split => wording.page("split", "Cut"),
        Control::Heal => wording.page("heal", "Heal"),
        Control::Read => "Read",
        Control::RestartAsCandidate => "Restart as a candidate",
        Control::RemoveFollower => "Remove a follower",
    }
}

/// Returns the action of a button. `None` while it has no purpose.
pub(super) fn action(control: Control, state: &State) -> Option<Action> {
    let view = &state.run.view;
    match control {
        Control::Write => Some(moves::write(view, state.run.setup.clients, None)),
        Control::CrashLeader => moves::crash_leader(view),
        Control::Split => moves::split(view),
        Control::Heal => {
            let commands = state.run.with_world(|world| heal::commands(world, view));
            (!commands.is_empty()).then(|| RunAction::DoAll(commands).into())
        }
        Control::Read => read(view),
        Control::RestartAsCandidate => restart_as_candidate(view),
        Control::RemoveFollower => remove_follower(view),
    }
}

/// Lets the client of the last answered write read its key.
fn read(view: &View) -> Option<Action> {
    for Request { client, op, status, .. } in view.requests.iter().rev() {
        if let (Op::Put { key, .. }, RequestStatus::Answered { .. }) = (op, status) {
            let op = Op::Read { key: key.clone(), by: ReadBy::Index };
            return Some(RunAction::Do(Command::Request { client: *client, server: None, op }).into());
        }
    }
    None
}

fn restart_as_candidate(view: &View) -> Option<Action> {
    let server = view.servers.iter().find(|server| server.role.is_none())?.id;
    Some(RunAction::DoAll(vec![Command::Restart { server }, Command::TimeOut { server }]).into())
}

fn remove_follower(view: &View) -> Option<Action> {
    let leader = leader(view)?;
    let voters = leader.membership.voters();
    if voters.len() <= MEMBERS_MIN {
        return None;
    }

    let changes = vec![Change::Remove(*voters.iter().rfind(|voter| **voter != leader.id)?)];
    Some(RunAction::Do(Command::ChangeMembership { server: leader.id, changes, how: Transition::Auto }).into())
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::NodeId;

    use super::*;
    use crate::fixture::{after, start};
    use crate::progress::path::Station;
    use crate::state::{PlaceAction, PlaybackAction};
    use crate::tasks::Click;

    type Press = fn(&View) -> Option<Action>;

    const WRITE: Press = |view| Some(moves::write(view, 1, None));
    const CRASH_FOLLOWER: Press = |view| Some(RunAction::Do(Click::CrashOrRestart.command(NodeId(5), view)).into());

    /// Each button is also pressed once when it has nothing to do.
    #[test]
    fn the_buttons_solve_their_tasks() {
        let solutions: [(u32, &[Press]); 3] = [
            (4, &[restart_as_candidate, CRASH_FOLLOWER, WRITE, restart_as_candidate]),
            (8, &[read, WRITE, read]),
            (9, &[remove_follower, remove_follower, WRITE]),
        ];
        for (number, presses) in solutions {
            let mut state = after(start(), [PlaceAction::GoTo(Station::Task(number)).into()]);
            let mut refusals = 0;

            for press in presses {
                let action = press(&state.run.view);
                refusals += usize::from(action.is_none());
                state = after(after(state, action), vec![PlaybackAction::Frame(100_000).into(); 100]);
            }
            assert!(state.place.task().is_some_and(Task::is_done) && refusals == 1, "task {number}");
        }
    }
}
