//! The buttons that add a step.
//!
//! Their drawer lies below everything that grows with a step, so they stay under the pointer. The usual steps of a role
//! fit into one row. The other steps and the choice of a partition open in a second row.

use raftarium_sim::whiteboard::{Role, SERVERS_MAX, ServerAnswer};
use yew::prelude::*;

use super::shown::Shown;
use crate::browser::focus;

/// The id of the button "Partition".
const PARTITION: &str = "board-partition";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) shown: Shown,
}

/// The contents of the second row.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Drawer {
    MoreSteps,
    Partition,
}

/// A button for each server, the steps of the pressed one, and the steps of the network.
#[component]
pub(super) fn AddStep(Props { shown }: &Props) -> Html {
    let pressed = use_state_eq(|| None::<usize>);
    let drawer = use_state_eq(|| None::<Drawer>);
    let servers = shown.servers();
    let actor = pressed.filter(|server| *server < servers.len()).unwrap_or_else(|| likely_actor(servers));
    let name = &servers[actor].name;

    let onactor = Callback::from(move |position| pressed.set(Some(position)));
    let usual = usual_steps(servers[actor].state.role).iter();
    let usual = usual.map(|(verb, rest)| step_button(shown, verb, format!("{name} {verb}{rest}")));
    let is_partitioned = servers.iter().any(|server| server.state.group.is_some());

    let opened = drawer.map(|opened| match opened {
        Drawer::MoreSteps => {
            let steps = other_steps(servers, actor);
            let buttons = steps.iter().map(|words| step_button(shown, words, format!("{name} {words}")));
            html! { <div class="buttons opened">{ for buttons }</div> }
        }
        Drawer::Partition => {
            let drawer = drawer.setter();
            html! { <Partition shown={shown.clone()} first={actor} ondone={move |()| drawer.set(None)} /> }
        }
    });

    html! {
        <div class="add-step" role="group" aria-labelledby="add-step">
            <h3 id="add-step">{ title(shown) }</h3>
            { server_buttons(servers, &[actor], &onactor) }
            <div class="buttons usual">
                { for usual }
                { drawer_button(&drawer, Drawer::MoreSteps) }
            </div>
            <div class="buttons">
                { drawer_button(&drawer, Drawer::Partition) }
                <button
                    type="button"
                    class="button small"
                    aria-disabled={(!is_partitioned).then_some("true")}
                    onclick={is_partitioned.then(|| shown.on_insert("heal".into()))}
                >
                    { "Heal" }
                </button>
            </div>
            { opened.unwrap_or_default() }
        </div>
    }
}

/// Returns the newest leader, or else the first running server.
fn likely_actor(servers: &[ServerAnswer]) -> usize {
    let leaders = (0..servers.len()).filter(|server| servers[*server].state.role == Role::Leader);
    let leader = leaders.max_by_key(|server| servers[*server].state.term);
    let running = servers.iter().position(|server| server.state.role != Role::Down);
    leader.or(running).unwrap_or(0)
}

fn title(shown: &Shown) -> String {
    match shown.answer().map_or(0, |answer| answer.step) {
        played if played >= shown.editor.board.lines.len() => "Add a step".to_owned(),
        0 => "Insert a step at the start".to_owned(),
        played => format!("Insert a step after step {played}"),
    }
}

/// Returns the verb of each usual step, which labels its button, and the rest of its line.
const fn usual_steps(role: Role) -> &'static [(&'static str, &'static str)] {
    match role {
        Role::Down => &[("restarts", "")],
        Role::Follower | Role::Candidate => &[("wins", ""), ("times out", ""), ("crashes", "")],
        Role::Leader => &[("appends", " an entry"), ("replicates", " to all"), ("reads", ""), ("crashes", "")],
    }
}

/// Returns the words after the server's name for each of its other steps.
fn other_steps(servers: &[ServerAnswer], actor: usize) -> Vec<String> {
    let state = &servers[actor].state;
    let mut steps = Vec::new();

    if state.role == Role::Leader {
        for (position, other) in servers.iter().enumerate() {
            if position != actor && other.state.role != Role::Down && other.state.group == state.group {
                steps.push(format!("replicates to {}", other.name));
            }
        }
        steps.extend(["proposes an entry", "sends heartbeats"].map(String::from));

        steps.extend(free_name(servers).map(|name| format!("adds {name}")));
        for server in servers {
            let verb = if server.state.is_outside { "adds" } else { "removes" };
            steps.push(format!("{verb} {}", server.name));
        }
    }

    steps.push("loses its disk".into());
    if state.role != Role::Down {
        steps.push(if state.is_stalled { "saves" } else { "stops saving" }.into());
        steps.extend((state.commit.0 > 0).then(|| "takes a snapshot".into()));
    }
    steps
}

/// Returns a name for a new server. `None` if the board is full.
fn free_name(servers: &[ServerAnswer]) -> Option<String> {
    if servers.len() >= SERVERS_MAX {
        return None;
    }
    let mut names = (servers.len() + 1..=2 * SERVERS_MAX).map(|number| format!("S{number}"));
    names.find(|name| servers.iter().all(|server| !server.name.eq_ignore_ascii_case(name)))
}

fn step_button(shown: &Shown, label: &str, line: String) -> Html {
    let onclick = shown.on_insert(line.clone());
    html! {
        <button type="button" class="button small" aria-label={line.clone()} title={line} {onclick}>{ label }</button>
    }
}

fn drawer_button(opened: &UseStateHandle<Option<Drawer>>, drawer: Drawer) -> Html {
    let (id, label) = match drawer {
        Drawer::MoreSteps => (None, "more"),
        Drawer::Partition => (Some(PARTITION), "Partition"),
    };
    let is_open = **opened == Some(drawer);
    let opened = opened.setter();
    let onclick = move |_| opened.set((!is_open).then_some(drawer));
    html! {
        <button {id} type="button" class="button small" aria-expanded={is_open.to_string()} {onclick}>{ label }</button>
    }
}

fn server_buttons(servers: &[ServerAnswer], pressed: &[usize], onpress: &Callback<usize>) -> Html {
    let buttons = servers.iter().enumerate().map(|(position, server)| {
        let is_pressed = pressed.contains(&position);
        let onclick = onpress.reform(move |_| position);
        html! { <button type="button" aria-pressed={is_pressed.to_string()} {onclick}>{ &server.name }</button> }
    });
    html! { <div class="segments">{ for buttons }</div> }
}

#[derive(Properties, PartialEq)]
struct PartitionProps {
    shown: Shown,
    /// The server that is chosen at first.
    first: usize,
    ondone: Callback<()>,
}

/// Lets people choose the servers on one side of a partition.
#[component]
fn Partition(PartitionProps { shown, first, ondone }: &PartitionProps) -> Html {
    let side = use_state(|| vec![*first]);
    let ontoggle = {
        let side = side.clone();
        Callback::from(move |server| side.set(toggled(&side, server)))
    };

    let (mut chosen, mut others) = (Vec::new(), Vec::new());
    for (position, server) in shown.servers().iter().enumerate() {
        let names = if side.contains(&position) { &mut chosen } else { &mut others };
        names.push(server.name.as_str());
    }
    let disabled = chosen.is_empty() || others.is_empty();

    let insert = shown.on_insert(format!("partition {} | {}", chosen.join(" "), others.join(" ")));
    let ondone = ondone.clone();
    let onclick = move |event| {
        insert.emit(event);
        focus(PARTITION);
        ondone.emit(());
    };
    html! {
        <div class="buttons opened" role="group" aria-label="One side of the partition">
            { "Choose one side:" }
            { server_buttons(shown.servers(), &side, &ontoggle) }
            <button type="button" class="button small" {disabled} {onclick}>{ "Cut it off from the others" }</button>
        </div>
    }
}

fn toggled(side: &[usize], server: usize) -> Vec<usize> {
    let mut toggled = Vec::from_iter(side.iter().copied().filter(|other| *other != server));
    if toggled.len() == side.len() {
        toggled.push(server);
    }
    toggled
}
