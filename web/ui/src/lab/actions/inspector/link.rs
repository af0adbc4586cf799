//! The details of a link.

use raftarium_sim::Address;
use raftarium_sim::core::NodeId;
use yew::prelude::*;

use crate::facts::names::{self, LinkState};
use crate::lab::actions::buttons;
use crate::picture::ring::carries::carries;
use crate::state::{Dispatch, PanelAction, Selection, State, Subject, on};

/// Shows the state of a link, its settings and its messages.
pub(crate) fn link_facts(dispatch: &Dispatch, state: &State, a: NodeId, b: NodeId) -> Html {
    let view = &state.run.view;
    let works = LinkState::of(view, a, b);
    let ends = [Address::Server(a), Address::Server(b)];
    let packets = view.packets.iter().filter(|packet| ends.contains(&packet.from) && ends.contains(&packet.to));
    let packets: Vec<Html> = packets
        .map(|packet| {
            let selection = Selection::Packet(*packet);
            let lost = if packet.lost.is_some() { ", lost" } else { "" };
            html! {
                <li key={packet.id.0}>
                    <button type="button" class="event" data-subject={Subject::Packet(packet.id).mark()} onclick={on(dispatch, PanelAction::Select(selection))}>{ format!("{}{lost}", names::packet(packet)) }</button>
                </li>
            }
        })
        .collect();
    let usual = &state.run.setup.link;
    let ways = [(a, b), (b, a)].map(|(from, to)| (from, to, carries(&view.links, usual, from, to)));
    let carries = if ways[0].2 == ways[1].2 {
        html! { <><dt>{ "Both ways" }</dt><dd>{ &ways[0].2 }</dd></> }
    } else {
        let one = |(from, to, words): &(NodeId, NodeId, String)| html! { <><dt>{ format!("{from} → {to}") }</dt><dd>{ words }</dd></> };
        html! { <>{ for ways.iter().map(one) }</> }
    };
    html! {
        <>
            <div class="head">
                <h2>{ format!("Link {a}–{b}") }</h2>
                <span class={classes!("tag", (works != LinkState::Connected).then_some("bad"))}>{ works.words(a, b) }</span>
            </div>
            { buttons(dispatch, state, Subject::link(a, b), &format!("the link {a}–{b}")) }
            <dl class="facts">{ carries }</dl>
            <p class="why">{ "A cut link loses all of its messages, including those already in flight." }</p>
            <h3>{ "In flight" }</h3>
            if packets.is_empty() {
                <p class="empty">{ "No messages." }</p>
            } else {
                <ul class="way-list">{ packets }</ul>
            }
        </>
    }
}
