//! The help: keys, gestures, actions and symbols.

use yew::prelude::*;

use crate::app::keys::KEYS;
use crate::app::symbols::symbols;
use crate::lab::actions::verbs::{On, VERBS};
use crate::state::{PanelAction, on, use_dispatch};
use crate::widgets::dialog::use_modal;

/// The help dialog.
#[component]
pub(crate) fn Help() -> Html {
    let dispatch = use_dispatch();
    let modal = use_modal(on(&dispatch, PanelAction::ShowHelp(false)));
    let keys = KEYS.iter().map(|(key, what)| {
        html! { <><dt><kbd>{ key }</kbd></dt><dd>{ what }</dd></> }
    });
    // Two actions that undo each other share a key.
    let mut own: Vec<(&str, On, String)> = Vec::new();
    for verb in VERBS.iter() {
        let Some(key) = verb.key.filter(|key| key.len() == 1 && KEYS.iter().all(|(other, _)| other != key)) else {
            continue;
        };
        let name = verb.name.to_ascii_lowercase();
        match own.last_mut().filter(|(last, ..)| *last == key) {
            Some((_, _, names)) => *names += &format!(" or {name}"),
            None => own.push((key, verb.on, name)),
        }
    }
    let own = own.iter().map(|(key, on, names)| {
        let whom = if *on == On::Cluster { String::new() } else { format!(" (select {} first)", on.name()) };
        html! { <><dt><kbd>{ *key }</kbd></dt><dd>{ format!("{names}{whom}") }</dd></> }
    });
    let all = [On::Server, On::Link, On::Packet, On::Entry, On::Client, On::Cluster].map(|on| {
        let verbs = VERBS.iter().filter(|verb| verb.on == on);
        let verbs = verbs.map(|verb| html! { <><dt>{ verb.name }{ verb.ellipsis() }</dt><dd>{ verb.says }</dd></> });
        html! {
            <details key={on.name()}>
                <summary>{ format!("For {}", on.name()) }</summary>
                <dl class="verbs">{ for verbs }</dl>
            </details>
        }
    });
    html! {
        <dialog ref={modal.node.clone()} class="help" aria-labelledby="help-title" onclick={modal.beside()}>
            <div class="head">
                <h2 id="help-title">{ "Help" }</h2>
                { modal.close_button() }
            </div>
            { symbols() }
            <div class="columns">
                <section>
                    <h3>{ "Keys" }</h3>
                    <dl class="keys">{ for keys }{ for own }</dl>
                </section>
                <section>
                    <h3>{ "Mouse and touch" }</h3>
                    <ul>
                        <li>{ "Right-click or long-press a server, a link, a message or an entry to see its actions." }</li>
                        <li>{ "Click a server to see its state, crash it or start an election." }</li>
                        <li>{ "Click a link to cut it, and again to heal it. Point between two servers to see an unused link." }</li>
                        <li>{ "Draw a line across the ring to split the network." }</li>
                        <li>{ "Click a message or a log entry to see its contents." }</li>
                        <li>{ "Drag the time bar to go back. If you change the past, a new branch starts there." }</li>
                    </ul>
                    <h3>{ "All actions" }</h3>
                    { for all }
                </section>
            </div>
        </dialog>
    }
}
