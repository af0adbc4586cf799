//! The card of a server or a message in a lesson. It has the facts of the lab's card, and none of its actions.

use std::rc::Rc;

use raftarium_sim::figure::{Figure, figure};
use raftarium_sim::story::packet::name;
use raftarium_sim::{PacketView, View};
use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::lab::actions::inspector::figure::{fields, rules};
use crate::lab::actions::inspector::server::state_facts;
use crate::state::learn::lesson::{LessonState, Turn};
use crate::state::{PlaceAction, Selection, latest, on, use_dispatch};
use crate::widgets::icon::{Picture, icon};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    pub(crate) card: Selection,
}

/// Shows the state of a server, or a message with Figure 2.
#[component]
pub(crate) fn LessonCard(props: &Props) -> Html {
    let (dispatch, head) = (use_dispatch(), use_node_ref());

    // Below a text, the card can begin out of sight.
    use_effect_with((head.clone(), props.card), |(head, _)| {
        let nearest = ScrollIntoViewOptions::new();
        nearest.set_block(ScrollLogicalPosition::Nearest);
        if let Some(head) = head.cast::<Element>() {
            head.scroll_into_view_with_scroll_into_view_options(&nearest);
        }
    });

    let content = match props.card {
        Selection::Server(id) => state_facts(&latest(), id),
        Selection::Packet(packet) => {
            let is_in_flight = props.view.packets.iter().any(|other| other.id == packet.id);
            let has_arrived = !is_in_flight && props.view.now >= packet.sent;
            let state = latest();
            let stays = state.place.next_stop().is_some_and(|stop| stop < packet.arrives);
            let looks_ahead = stays && !state.place.lesson().is_some_and(LessonState::has_choice);
            html! { <Message key={packet.id.0} {packet} {is_in_flight} {has_arrived} {looks_ahead} /> }
        }
        Selection::Nothing | Selection::Link(..) | Selection::Entry(_) => Html::default(),
    };
    let onclick = on(&dispatch, PlaceAction::Learn(Turn::CloseCard));
    html! {
        <aside class="lesson-card" aria-label="Card" tabindex="0">
            <button ref={head} type="button" class="inside close" aria-label="Close the card" title="Esc" {onclick}>
                { icon(Picture::Close) }
            </button>
            { content }
        </aside>
    }
}

#[derive(Properties, PartialEq)]
struct MessageProps {
    packet: PacketView,
    is_in_flight: bool,
    has_arrived: bool,
    /// Whether to show the rules of a message that arrives after this beat. The reader can't move the time.
    looks_ahead: bool,
}

#[component]
fn Message(props: &MessageProps) -> Html {
    let packet = props.packet;
    let found = use_memo((props.is_in_flight, props.has_arrived, props.looks_ahead), |_| {
        let ahead = props.looks_ahead.then(|| on_arrival(packet)).flatten();
        ahead.or_else(|| figure(&latest().inspected().borrow(), packet.id))
    });
    let figure = Option::as_ref(&found);

    html! {
        <>
            <div class="head" translate="no">
                <h2>{ figure.map_or_else(|| name(packet.what).to_string(), |figure| figure.name.to_owned()) }</h2>
                <span class="tag">{ format!("{} → {}", packet.from, packet.to) }</span>
            </div>
            if let Some(figure) = figure {
                <section class="figure" aria-label={figure.source}>
                    { fields(figure) }
                    { rules(figure, packet, usize::MAX) }
                </section>
            }
            if packet.lost.is_some() {
                <p class="why">{ "This message is lost." }</p>
            }
        </>
    }
}

fn on_arrival(packet: PacketView) -> Option<Figure> {
    let mut later = latest().inspected().borrow().clone();
    later.seek(packet.arrives);
    figure(&later, packet.id)
}
