//! The buttons for the first things that people try: write, crash the leader, split, heal, and change the conditions.

use raftarium_sim::View;
use yew::prelude::*;

use crate::facts::aims::{self, Aim};
use crate::facts::heal;
use crate::facts::names;
use crate::lab::actions::verbs::scene::{aimed, with_scene};
use crate::state::{About, Action, LiveRun, NoticeAction, PanelAction, State, latest, on, use_dispatch};

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    has_leader: bool,
    needs_healing: bool,
    shows_conditions: bool,
}

impl Props {
    pub(crate) fn of(state: &State) -> Self {
        let has_leader = |run: &LiveRun| names::leader(&run.view).is_some();
        let has_faults = |run: &LiveRun| run.with_world(|world| !heal::commands(world, &run.view).is_empty());
        Self {
            has_leader: state.run.clusters().any(has_leader),
            needs_healing: state.run.clusters().any(has_faults) || !state.run.schedule.is_empty(),
            shows_conditions: state.panels.conditions_open,
        }
    }
}

/// The buttons keep their places. One without a purpose stays enabled, and tells the reason when it is pressed.
#[component]
pub(crate) fn FirstButtons(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let press = |act: fn(&State) -> Action| {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            // The buttons may show an older moment.
            dispatch.emit(act(&latest()));
        })
    };

    html! {
        <div class="first" role="group" aria-label="Try this">
            <button
                type="button"
                class="button primary"
                title="A client asks the leader to store the next number in x"
                onclick={press(write)}
            >
                { "Write" }
            </button>
            <button
                type="button"
                class={classes!("button", (!props.has_leader).then_some("idle"))}
                title="The leader loses power"
                onclick={press(|_| crash_leader())}
            >
                { "Crash the leader" }
            </button>
            <button
                type="button"
                class="button"
                title="Cut the network in two, with the leader on the smaller side"
                onclick={press(|state| split(&state.run.view))}
            >
                { "Split" }
            </button>
            <button
                type="button"
                class={classes!("button", (!props.needs_healing).then_some("idle"))}
                title="End all faults, and restart all crashed members (h)"
                onclick={press(heal)}
            >
                { "Heal" }
            </button>
            <button
                type="button"
                class="button"
                title="Change the delay of messages, their loss, and the election timeout"
                aria-expanded={props.shows_conditions.to_string()}
                onclick={on(&dispatch, PanelAction::ShowConditions(!props.shows_conditions))}
            >
                { "Conditions" }
            </button>
        </div>
    }
}

pub(crate) fn write(state: &State) -> Action {
    with_scene(state, |scene| scene.write(None))
}

pub(super) fn crash_leader() -> Action {
    aimed(Aim::CrashLeader)
}

pub(crate) fn split(view: &View) -> Action {
    if aims::split(view).is_some() { aimed(Aim::Split) } else { cannot(aims::NO_SPLIT) }
}

pub(crate) fn heal(state: &State) -> Action {
    with_scene(state, |scene| scene.heal())
}

fn cannot(reason: &str) -> Action {
    NoticeAction::ShowError(About::Command, reason.to_owned()).into()
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::core::{Change, NodeId, Transition};
    use raftarium_sim::{Command, RequestStatus};

    use super::*;
    use crate::fixture::{after, at, settled, start};
    use crate::state::RunAction;

    fn pressed(state: Rc<State>, act: impl Fn(&State) -> Action) -> Rc<State> {
        let action = act(&state);
        after(state, [action])
    }

    #[test]
    fn a_split_leaves_the_leader_in_the_largest_minority() {
        for (servers, minority) in [(2, 1), (3, 1), (4, 1), (5, 2), (7, 3), (51, 25)] {
            let view = settled(servers).view();

            let Some(Command::Partition { groups }) = aims::split(&view) else { panic!("{servers}") };

            assert_eq!(groups[0].len(), minority);
            assert!(groups[0].contains(&names::leader(&view).expect("a leader after a second").id));
        }
        assert!(matches!(split(&settled(1).view()), Action::Notice(_)));
    }

    #[test]
    fn a_write_succeeds_although_all_clients_wait() {
        let mut state = pressed(after(start(), [at(1_000)]), |state| split(&state.run.view));
        for _ in 0..state.run.setup.clients {
            state = pressed(state, write);
        }
        let state = after(state, [at(2_000)]);

        let state = after(pressed(state, write), [at(2_200)]);

        let statuses: Vec<&RequestStatus> = state.run.view.requests.iter().map(|request| &request.status).collect();
        use RequestStatus::{Answered, Unknown, Waiting};
        assert!(matches!(statuses[..], [Unknown { .. }, Waiting, Waiting, Answered { .. }]), "{statuses:?}");
    }

    #[test]
    fn heal_leaves_a_removed_server_down() {
        let gone = NodeId(2);
        let removal =
            Command::ChangeMembership { server: NodeId(1), changes: vec![Change::Remove(gone)], how: Transition::Auto };

        let state = after(
            start(),
            [at(1_000), RunAction::DoAll(vec![Command::Crash { server: gone }, removal]).into(), at(1_200)],
        );

        assert!(!Props::of(&state).needs_healing);
    }

    #[test]
    fn heal_also_ends_the_faults_of_processes_and_clocks() {
        let faults =
            vec![Command::Pause { server: NodeId(2) }, Command::SetClock { server: NodeId(3), drift_ppm: 1_000 }];
        let state = after(start(), [at(1_000), RunAction::DoAll(faults).into()]);
        assert!(Props::of(&state).needs_healing);

        assert_eq!(pressed(state, heal).run.with_world(raftarium_sim::World::mends), []);
    }

    #[test]
    fn heal_repairs_links_and_servers() {
        let state = pressed(after(start(), [at(1_000)]), |state| split(&state.run.view));
        let state = pressed(state, |_| crash_leader());
        assert!(Props::of(&state).needs_healing);

        let state = pressed(state, heal);

        assert!(state.run.view.cuts.is_empty() && state.run.view.servers.iter().all(|server| server.role.is_some()));
    }
}
