//! The buttons of the links between servers.
//!
//! A button is invisible until the pointer or the focus reaches it, unless its link is cut, selected or unusual. The
//! links in use are drawn by [`Wires`](crate::picture::ring::wires::Wires).

use std::rc::Rc;

use raftarium_sim::core::NodeId;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::focus;
use crate::browser::window;
use crate::facts::names::{self, LinkState};
use crate::facts::selection::Selection;
use crate::picture::ring::Cuts;
use crate::picture::ring::Input;
use crate::picture::ring::carries::{Oddity, Odds, Way};
use crate::picture::ring::layout::Ring;
use crate::picture::ring::route::{Route, Spot};
use crate::picture::ring::server::press_key;
use crate::picture::ring::wires::Wire;
use crate::picture::use_side;
use crate::widgets::geometry::{Point, px, xy};

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) ring: Rc<Ring>,
    pub(super) cuts: Rc<Cuts>,
    /// The links whose settings have changed, such as slow links.
    pub(super) odds: Rc<Odds>,
    pub(super) wires: Rc<[Wire]>,
    /// The selected link, if there is one.
    pub(super) selection: Selection,
    /// In a large cluster, only the drawn links and those of this server have buttons.
    pub(super) of: Option<NodeId>,
    pub(super) oninput: Callback<Input>,
}

/// A link with a button.
struct Link {
    id: String,
    ends: [NodeId; 2],
    /// The places of its servers in the ring.
    places: [usize; 2],
    state: LinkState,
    /// Whether its button is visible without the pointer.
    is_drawn: bool,
}

/// All links. Tab reaches one of them, and the arrow keys move to the others.
#[component]
pub(super) fn Links(props: &Props) -> Html {
    let side = use_side();
    let oninput = props.oninput.clone();
    let current = use_state_eq(|| 0_usize);
    let Props { ring, cuts, odds, selection, .. } = props;

    let mut links = Vec::new();
    for (one, other) in (0..ring.servers.len()).flat_map(|a| (a + 1..ring.servers.len()).map(move |b| (a, b))) {
        let [a, b] = [one, other].map(|at| ring.plan.numbering.id(at));
        let state = LinkState::in_reach(&cuts.reach, a, b);
        // The line of a partition stands for the links that cross it.
        let is_unusual = state != LinkState::Connected || !odds.of(a, b).is_empty();
        let is_drawn = is_unusual && !cuts.divide.separates(one, other) || *selection == Selection::Link(a, b);
        if is_drawn || props.of.is_none_or(|of| of == a || of == b) {
            let id = side.id(&format!("link-{}-{}", a.0, b.0));
            links.push(Link { id, ends: [a, b], places: [one, other], state, is_drawn });
        }
    }
    let links: Rc<[Link]> = links.into();

    let onclick = {
        let (oninput, current) = (oninput.clone(), current.setter());
        let (links, wires) = (Rc::clone(&links), Rc::clone(&props.wires));
        Callback::from(move |event: MouseEvent| {
            let Some(at) = target(&event, &links) else { return };
            let Link { ends: [a, b], places, is_drawn, .. } = links[at];
            current.set(at);

            // A finger can't point at a link, so its first tap only shows an invisible one.
            let is_seen = is_drawn || wires.iter().any(|wire| wire.ends == places) || can_hover();
            let select = Input::Select(Selection::Link(a, b));
            oninput.emit(if is_seen { Input::CutOrHeal(a, b) } else { select });
        })
    };
    let onkeydown = {
        let (current, links) = (current.setter(), Rc::clone(&links));
        Callback::from(move |event: KeyboardEvent| {
            let Some(at) = target(&event, &links) else { return };
            let [a, b] = links[at].ends;
            let toggle = oninput.reform(move |()| Input::CutOrHeal(a, b));
            if let Some(next) = press_key(&event, at, links.len(), &toggle) {
                current.set(next);
                focus::move_to(&links[next].id);
            }
        })
    };

    let reachable = (*current).min(links.len().saturating_sub(1));
    let buttons = links.iter().enumerate().map(|(at, link)| {
        let Link { ends: [a, b], places: [one, other], state, is_drawn, .. } = *link;
        let route = ring.link(one, other);
        let cut = match state {
            LinkState::Connected => None,
            LinkState::Cut => Some("cut"),
            LinkState::CutThere | LinkState::CutBack => Some("one-way"),
        };
        let selected = (*selection == Selection::Link(a, b)).then_some("selected");
        html! {
            <g
                key={link.id.clone()}
                id={link.id.clone()}
                class={classes!("link", cut, is_drawn.then_some("shown"), selected)}
                role="button"
                tabindex={if at == reachable { "0" } else { "-1" }}
                aria-label={names::link(state, a, b) + &odds.words(a, b)}
            >
                <path class="hit" d={route.path.clone()} />
                if is_drawn || !ring.many {
                    <path class="line" d={route.path.clone()} />
                }
                if is_drawn {
                    { mark(state, route) }
                    { odd(odds.of(a, b), state, route) }
                }
            </g>
        }
    });
    html! { <g {onclick} {onkeydown}>{ for buttons }</g> }
}

fn can_hover() -> bool {
    window().match_media("(hover: none)").ok().flatten().is_none_or(|query| !query.matches())
}

/// Returns the link that got an event.
fn target(event: &Event, links: &[Link]) -> Option<usize> {
    let id = event.target_dyn_into::<Element>()?.closest(".link").ok()??.id();
    links.iter().position(|link| link.id == id)
}

/// Draws a cross on a cut link. If only one direction is cut, the cross is near the end that receives no messages, and
/// an arrow points to the other end.
fn mark(state: LinkState, route: &Route) -> Html {
    let part = match state {
        LinkState::Connected => return Html::default(),
        LinkState::CutThere => 0.75,
        LinkState::CutBack => 0.25,
        LinkState::Cut => 0.5,
    };
    let Point { x, y } = route.at(part).place;
    let d = format!("M{} {}l9 9m0 -9l-9 9", px(x - 4.5), px(y - 4.5));
    let Spot { place: tip, heading: along } = route.at(if part > 0.5 { 0.1 } else { 0.9 });
    let back = tip.along(along, if part > 0.5 { 11.0 } else { -11.0 });
    let wing = |side: f64| xy(back.along(Point::new(-along.y, along.x), side));
    html! {
        <>
            <path class="cross" {d} />
            if state != LinkState::Cut {
                <path class="arrow" d={format!("M{}L{}L{}Z", wing(5.5), xy(tip), wing(-5.5))} />
            }
        </>
    }
}

/// Draws a badge for each changed setting of a link, near its middle. If only one direction has changed, the badge is
/// near the receiving end.
fn odd(odd: &[(Oddity, Way)], state: LinkState, route: &Route) -> Html {
    /// The distance between two badges, in pixels.
    const STEP: f64 = 17.0;
    let mut counts = [usize::from(state != LinkState::Connected); 3];
    let marks = odd.iter().map(|(oddity, way)| {
        // Keep the middle free, because links cross there.
        let (part, count) = match way {
            Way::There => (0.7, &mut counts[0]),
            Way::Back => (0.3, &mut counts[1]),
            Way::Both => (0.43, &mut counts[2]),
        };
        // Add badges to both sides in turn, so that they stay close together.
        let side = if *count % 2 == 0 { 1.0 } else { -1.0 };
        let Spot { place, heading } = route.at(part);
        let Point { x, y } = place.along(heading, side * STEP * count.div_ceil(2) as f64);
        *count += 1;
        let class = if oddity.is_bad() { "badge bad" } else { "badge" };
        html! {
            <g {class} transform={format!("translate({} {})", px(x), px(y))}>
                <circle r="7.5" />
                <path d={oddity.path()} />
            </g>
        }
    });
    html! { <>{ for marks }</> }
}
