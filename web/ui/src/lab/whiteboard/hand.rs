//! The buttons that add steps by hand, and the help for typed ones.

use raftarium_sim::whiteboard::{MessageAnswer, Role, ServerAnswer};
use yew::prelude::*;

use super::shown::Shown;

/// Each form of a line, with its effect.
const FORMS: [(&str, &str); 11] = [
    ("S1 wins with S2 S3", "a whole election"),
    ("S1 appends x=1", "only to its own log"),
    ("S1 replicates to S2 up to 3", "or “to all”"),
    ("S1 crashes", "or “restarts”, “loses its disk”"),
    ("S1 takes a snapshot", "compacts its log"),
    ("S1 times out", "its requests for votes wait"),
    ("S1 proposes x=1", "its messages wait"),
    ("S1 sends heartbeats", "they wait, too"),
    ("deliver S1 -> S2", "or “drop”, “copy”, “delay”"),
    ("deliver all", "all waiting messages"),
    ("# a note", "also after a step"),
];

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) shown: Shown,
}

/// A button for each server, and the steps of the pressed one.
#[component]
pub(super) fn AddStep(Props { shown }: &Props) -> Html {
    let pressed = use_state_eq(|| None::<usize>);
    let servers = shown.servers();
    let leaders = (0..servers.len()).filter(|server| servers[*server].state.role == Role::Leader);
    let leader = leaders.max_by_key(|server| servers[*server].state.term);
    let running = servers.iter().position(|server| server.state.role != Role::Down);
    let actor = pressed.filter(|server| *server < servers.len()).or(leader).or(running).unwrap_or(0);

    let choice = |(position, server): (usize, &ServerAnswer)| {
        let pressed = pressed.setter();
        html! {
            <button
                type="button"
                aria-pressed={(position == actor).to_string()}
                onclick={move |_| pressed.set(Some(position))}
            >
                { &server.name }
            </button>
        }
    };
    let name = &servers[actor].name;
    let step = |words: String| {
        let line = format!("{name} {words}");
        html! {
            <button
                type="button"
                class="button small"
                aria-label={line.clone()}
                onclick={shown.on_insert(line)}
            >
                { words }
            </button>
        }
    };

    let played = shown.answer().map_or(0, |answer| answer.step);
    let title = match played {
        _ if played >= shown.editor.board.lines.len() => "Add a step".to_owned(),
        0 => "Insert a step at the start".to_owned(),
        _ => format!("Insert a step after step {played}"),
    };
    html! {
        <div class="add-step" role="group" aria-labelledby="add-step" inert={shown.editor.error.is_some()}>
            <h3 id="add-step">{ title }</h3>
            <div class="segments">{ for servers.iter().enumerate().map(choice) }</div>
            <div class="buttons">{ for steps_of(servers, actor).into_iter().map(step) }</div>
        </div>
    }
}

/// Returns the words after a server's name for each step that its role has.
fn steps_of(servers: &[ServerAnswer], actor: usize) -> Vec<String> {
    let state = &servers[actor].state;
    let mut steps: Vec<String> = match state.role {
        Role::Down => return vec!["restarts".into()],
        Role::Follower | Role::Candidate => vec!["wins".into(), "times out".into()],
        Role::Leader => {
            let is_follower = |other: &usize| *other != actor && servers[*other].state.role != Role::Down;
            let followers = (0..servers.len()).filter(is_follower).map(|other| servers[other].name.as_str());
            let copies = ["all"].into_iter().chain(followers).map(|name| format!("replicates to {name}"));
            let later = ["proposes an entry", "sends heartbeats"].map(String::from);
            ["appends an entry".into()].into_iter().chain(copies).chain(later).collect()
        }
    };

    steps.extend(["crashes", "loses its disk"].map(String::from));
    steps.extend((state.commit.0 > 0).then(|| "takes a snapshot".into()));
    steps
}

/// Returns the waiting messages, each with its actions.
pub(super) fn messages(shown: &Shown) -> Html {
    let Some(answer) = shown.answer().filter(|answer| !answer.messages.is_empty()) else { return Html::default() };

    let action = |label: &'static str, words: &str| {
        let line = format!("{} {words}", label.to_ascii_lowercase());
        html! {
            <button
                type="button"
                class="button small"
                aria-label={format!("{label} {}", words.replace("->", "to"))}
                onclick={shown.on_insert(line)}
            >
                { label }
            </button>
        }
    };
    let message = |message: &MessageAnswer| {
        html! {
            <li>
                <strong>{ format!("{} → {}", message.from, message.to) }</strong>
                <span class="call">
                    { &message.text }
                    if message.delayed {
                        <em>{ " delayed" }</em>
                    }
                </span>
                <span class="buttons">
                    { for ["Deliver", "Drop", "Copy", "Delay"].map(|label| action(label, &message.words)) }
                </span>
            </li>
        }
    };
    html! {
        <div class="waiting" role="group" aria-labelledby="waiting">
            <div class="title">
                <h3 id="waiting">{ "Waiting messages" }</h3>
                <button type="button" class="button small" onclick={shown.on_insert("deliver all".into())}>
                    { "Deliver all" }
                </button>
            </div>
            <ul>{ for answer.messages.iter().map(message) }</ul>
        </div>
    }
}

/// Returns the help for typed lines.
pub(super) fn step_forms() -> Html {
    let form = |(line, effect): (&'static str, &'static str)| {
        html! {
            <li>
                <code>{ line }</code>
                <span class="muted">{ effect }</span>
            </li>
        }
    };
    html! {
        <details class="line-forms" open=true>
            <summary>{ "Lines that you can type" }</summary>
            <ul>{ for FORMS.map(form) }</ul>
        </details>
    }
}
