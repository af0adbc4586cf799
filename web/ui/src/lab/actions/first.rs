//! The buttons for the first things that people try: write, crash the leader, split, and heal.

use raftarium_sim::core::NodeId;
use raftarium_sim::swarm::Chaos;
use raftarium_sim::{Command, Op, View};
use yew::prelude::*;

use crate::browser::shape::shape;
use crate::facts::clients::{first_free, waiting};
use crate::facts::names;
use crate::lab::actions::FaultsMenu;
use crate::state::{About, Action, NoticeAction, PlaybackAction, RunAction, State, latest, use_dispatch};

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    has_leader: bool,
    needs_healing: bool,
    /// A server that still leads an earlier term than another one.
    old_leader: Option<NodeId>,
    chaos: Option<Chaos>,
}

impl Props {
    pub(crate) fn of(state: &State) -> Self {
        let view = &state.run.view;
        let leader = names::leader(view);
        let old_leader = view.servers.iter().find(|server| view.is_old_leader(server)).map(|server| server.id);
        Self {
            has_leader: leader.is_some(),
            needs_healing: !repairs(view).is_empty(),
            old_leader,
            chaos: state.run.chaos,
        }
    }
}

/// The buttons keep their places. One without a purpose stays enabled, and tells the reason when it is pressed.
#[component]
pub(crate) fn FirstButtons(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let press = |act: Box<dyn Fn(&State) -> Action>| {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            // The buttons may show an older moment.
            let state = latest().shown();
            dispatch.emit(act(&state));
            // A projector has no story to step through.
            if shape().is_for_others() && !state.playback.playing {
                dispatch.emit(PlaybackAction::PlayOrPause.into());
            }
        })
    };

    html! {
        <div class="first" role="group" aria-label="Try this">
            <button
                type="button"
                class="button primary"
                title="A client asks the leader to store the next number in x"
                onclick={press(Box::new(|state| write(state, None)))}
            >
                { "Write" }
            </button>
            <button
                type="button"
                class={classes!("button", (!props.has_leader).then_some("idle"))}
                title="The leader loses power"
                onclick={press(Box::new(|state| crash_leader(&state.run.view)))}
            >
                { "Crash the leader" }
            </button>
            <button
                type="button"
                class="button"
                title="Cut the network in two, with the leader on the smaller side"
                onclick={press(Box::new(|state| split(&state.run.view)))}
            >
                { "Split" }
            </button>
            <button
                type="button"
                class={classes!("button", (!props.needs_healing).then_some("idle"))}
                title="Heal all cut links, and restart all crashed servers"
                onclick={press(Box::new(|state| heal(&state.run.view)))}
            >
                { "Heal" }
            </button>
            <FaultsMenu chaos={props.chaos} />
            if let Some(old) = props.old_leader {
                <button type="button" class="button old" onclick={press(Box::new(move |state| write(state, Some(old))))}>
                    { format!("Write to old leader {old}") }
                </button>
            }
        </div>
    }
}

fn write(state: &State, server: Option<NodeId>) -> Action {
    let view = &state.run.view;
    let op = Op::Put { key: "x".to_owned(), value: (view.requests.len() + 1).to_string() };
    let client = first_free(&waiting(view), state.run.setup.clients);
    RunAction::Ask { client, server, op, retries: None }.into()
}

fn crash_leader(view: &View) -> Action {
    match names::leader(view) {
        Some(leader) => RunAction::Do(Command::Crash { server: leader.id }).into(),
        None => cannot("There is no leader now. Wait for an election."),
    }
}

/// Cuts off the leader and its next neighbours: as many as stay below a majority.
pub(crate) fn split(view: &View) -> Action {
    let Some(first) = names::leader(view).or(view.servers.first()) else { return cannot("There are no servers.") };
    let voters = first.membership.voters();
    if voters.len() < 2 {
        return cannot("A split needs at least two voters.");
    }

    let (before, from_leader) = voters.split_at(voters.partition_point(|id| *id < first.id));
    let mut side: Vec<NodeId> =
        from_leader.iter().chain(before).take(((voters.len() - 1) / 2).max(1)).copied().collect();
    side.sort_unstable();
    RunAction::Do(Command::Partition { groups: vec![side] }).into()
}

fn heal(view: &View) -> Action {
    let repairs = repairs(view);
    if repairs.is_empty() {
        return cannot("No link is cut, and no member is down. “More faults” clears the other faults.");
    }
    RunAction::DoAll(repairs).into()
}

fn repairs(view: &View) -> Vec<Command> {
    let links = (!view.cuts.is_empty()).then_some(Command::HealAll);
    // A removed server doesn't know that it has left, and would disturb the others.
    let newest = view.servers.iter().max_by_key(|server| {
        let last = server.log.last().map_or(server.base, |entry| entry.id);
        (last.term, last.index)
    });
    let members = names::leader(view).or(newest).map(|server| &server.membership);
    let is_member = |id| members.is_none_or(|members| members.has(id));
    let down = view.servers.iter().filter(|server| server.role.is_none() && is_member(server.id));
    links.into_iter().chain(down.map(|server| Command::Restart { server: server.id })).collect()
}

fn cannot(reason: &str) -> Action {
    NoticeAction::Complain(About::Command, reason.to_owned()).into()
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::RequestStatus;
    use raftarium_sim::core::{Change, Transition};

    use super::*;
    use crate::fixture::{after, at, settled, start};

    fn pressed(state: Rc<State>, act: impl Fn(&State) -> Action) -> Rc<State> {
        let action = act(&state);
        after(state, [action])
    }

    #[test]
    fn a_split_leaves_the_leader_in_the_largest_minority() {
        for (servers, minority) in [(2, 1), (3, 1), (4, 1), (5, 2), (7, 3), (51, 25)] {
            let view = settled(servers).view();

            let Action::Run(RunAction::Do(Command::Partition { groups })) = split(&view) else { panic!("{servers}") };

            assert_eq!(groups[0].len(), minority);
            assert!(groups[0].contains(&names::leader(&view).expect("a leader after a second").id));
        }
        assert!(matches!(split(&settled(1).view()), Action::Notice(_)));
    }

    #[test]
    fn a_write_succeeds_although_all_clients_wait() {
        let mut state = pressed(after(start(), [at(1_000)]), |state| split(&state.run.view));
        for _ in 0..state.run.setup.clients {
            state = pressed(state, |state| write(state, None));
        }
        let state = after(state, [at(2_000)]);

        let state = after(pressed(state, |state| write(state, None)), [at(2_200)]);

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

        assert_eq!(repairs(&state.run.view), []);
    }

    #[test]
    fn heal_repairs_links_and_servers() {
        let state = pressed(after(start(), [at(1_000)]), |state| split(&state.run.view));
        let state = pressed(state, |state| crash_leader(&state.run.view));
        assert!(Props::of(&state).needs_healing);

        let state = pressed(state, |state| heal(&state.run.view));

        assert!(state.run.view.cuts.is_empty() && state.run.view.servers.iter().all(|server| server.role.is_some()));
    }
}
