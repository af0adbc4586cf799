//! The help: keys, gestures, actions and symbols.

use yew::prelude::*;

use crate::app::keys::KEYS;
use crate::lab::actions::verbs::{On, VERBS};
use crate::state::{Page, PanelAction, PlaceAction, on, use_dispatch};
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
        let name = verb.name.trim_end_matches('…').to_ascii_lowercase();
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
        let verbs = verbs.map(|verb| html! { <><dt>{ verb.name }</dt><dd>{ verb.says }</dd></> });
        html! {
            <details key={on.name()}>
                <summary>{ format!("For {}", on.name()) }</summary>
                <dl class="verbs">{ for verbs }</dl>
            </details>
        }
    });
    let lessons = {
        let (dispatch, modal) = (dispatch.clone(), modal.clone());
        Callback::from(move |_: MouseEvent| {
            modal.close();
            dispatch.emit(PlaceAction::ShowPage(Some(Page::Map)).into());
        })
    };
    html! {
        <dialog ref={modal.node.clone()} class="help" aria-labelledby="help-title" onclick={modal.beside()}>
            <div class="head">
                <h2 id="help-title">{ "Help" }</h2>
                { modal.close_button() }
            </div>
            <button type="button" class="button" onclick={lessons}>{ "Learn Raft in ten lessons" }</button>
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
                    <h3>{ "Symbols" }</h3>
                    <ul>
                        <li>{ "Each term has a colour. Its number is always next to it." }</li>
                        <li>{ "A leader has a thick ring, a follower a thin one, and a candidate a dashed one. Votes fill that ring up to the mark of the majority. A dotted ring means that the server asks for pre-votes. A grey server is down." }</li>
                        <li>{ "The arc around a server counts down to its next action, such as an election. The thin arc inside a leader is its lease. A small drum is an unfinished disk write." }</li>
                        <li>{ "A small disc is a learner: it gets the log, but does not vote. Badges on servers and links show faults and other changes, such as a slow disk or lost messages. Select the server or link to read more." }</li>
                        <li>{ "Messages: blocks carry log entries, faint dots are heartbeats, diamonds are votes, dotted diamonds are pre-votes, and stacks are snapshots. Replies are hollow, and refusals have a cross. A lost message ends in a red cross." }</li>
                        <li>{ "Solid entries are committed, dashed ones are not, and dotted ones are not on disk." }</li>
                        <li>{ "The squares below an index count the copies of its entry, up to the mark of the majority." }</li>
                        <li>{ "Red entries can never commit. A block such as …8 is a snapshot up to entry 8." }</li>
                        <li>{ "A bar after an entry marks the commit index that the server knows." }</li>
                        <li>{ "A selected server shows its applied entries, and a leader its match and next indexes." }</li>
                    </ul>
                </section>
            </div>
        </dialog>
    }
}
