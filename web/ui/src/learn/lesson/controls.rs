//! The buttons that only tasks have. Each button chooses its server or client itself, so that a task needs no menu.

use raftarium_sim::core::{Change, Transition};
use raftarium_sim::{Command, Op, ReadBy, Request, RequestStatus, View};

use crate::facts::names::leader;
use crate::state::{About, Action, NoticeAction, RunAction};

/// The task about membership asks for this many members, and has no button that adds a server.
const MEMBERS_MIN: usize = 4;

/// Lets the client of the last answered write read its key.
pub(super) fn read(view: &View) -> Action {
    for Request { client, op, status, .. } in view.requests.iter().rev() {
        if let (Op::Put { key, .. }, RequestStatus::Answered { .. }) = (op, status) {
            let op = Op::Read { key: key.clone(), by: ReadBy::Index };
            return RunAction::Do(Command::Request { client: *client, server: None, op }).into();
        }
    }
    refuse("There is nothing to read yet. Press Write, and wait for the answer.")
}

pub(super) fn restart_as_candidate(view: &View) -> Action {
    match view.servers.iter().find(|server| server.role.is_none()).map(|server| server.id) {
        Some(server) => RunAction::DoAll(vec![Command::Restart { server }, Command::TimeOut { server }]).into(),
        None => refuse("No server is crashed. Click a follower to crash it first."),
    }
}

pub(super) fn remove_follower(view: &View) -> Action {
    let Some(leader) = leader(view) else { return refuse("There is no leader now. Wait for an election.") };
    let voters = leader.membership.voters();

    match voters.iter().rfind(|voter| **voter != leader.id) {
        Some(&follower) if voters.len() > MEMBERS_MIN => {
            let changes = vec![Change::Remove(follower)];
            RunAction::Do(Command::ChangeMembership { server: leader.id, changes, how: Transition::Auto }).into()
        }
        _ => refuse("The cluster is small enough. Press Write."),
    }
}

fn refuse(reason: &str) -> Action {
    NoticeAction::Complain(About::Command, reason.to_owned()).into()
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::ClientId;
    use raftarium_sim::core::NodeId;

    use super::*;
    use crate::facts::tasks::{Click, Task};
    use crate::fixture::{after, at, request, start};
    use crate::state::State;

    type Press = fn(&View) -> Action;

    fn write(_: &View) -> Action {
        RunAction::Do(request(ClientId(1), Op::Put { key: "x".into(), value: "1".into() })).into()
    }

    fn crash_follower(view: &View) -> Action {
        RunAction::Do(Click::CrashOrRestart.command(NodeId(5), view)).into()
    }

    /// Each button is also pressed once when it has nothing to do.
    #[test]
    fn the_buttons_solve_their_tasks() {
        let solutions: [(u32, &[Press]); 3] = [
            (4, &[restart_as_candidate, crash_follower, write, restart_as_candidate]),
            (8, &[read, write, read]),
            (9, &[remove_follower, remove_follower, write]),
        ];
        for (number, presses) in solutions {
            let mut state = State::clone(&after(start(), [at(500)]));
            state.place.set_task(Some(Task::new(number, &state.run.view)));
            let (mut state, mut refusals) = (Rc::new(state), 0);

            for (begins, press) in (500..).step_by(200).zip(presses) {
                let action = press(&state.run.view);
                refusals += usize::from(matches!(action, Action::Notice(_)));
                state = after(after(state, [action]), (1..=20).map(|tick| at(begins + tick * 10)));
            }
            assert!(state.place.task().is_some_and(Task::is_done) && refusals == 1, "task {number}");
        }
    }
}
