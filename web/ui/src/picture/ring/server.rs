//! The servers. The shape shows the role of a server, and the colour its term.

use std::rc::Rc;

use raftarium_sim::Protection;
use raftarium_sim::core::{NodeId, Role};
use yew::prelude::*;

use crate::browser::focus;
use crate::facts::selection::Selection;
use crate::picture::ring::Input;
use crate::picture::ring::disc::{Badge, Disc};
use crate::picture::ring::layout::Ring;
use crate::picture::ring::primed::Wording;
use crate::picture::ring::tally::gauges;
use crate::picture::use_side;
use crate::widgets::geometry::{Point, px, px_hundredths};
use crate::widgets::term;

/// A padlock around the origin.
const LOCK: &str = "M-4 -1H4V4.5H-4ZM-2.4 -1V-2.6A2.4 2.4 0 0 1 2.4 -2.6V-1";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    pub(crate) discs: Vec<Disc>,
    pub(crate) selected: Option<NodeId>,
    pub(crate) protection: Protection,
    pub(crate) oninput: Callback<Input>,
}

/// All servers. Tab reaches one of them, and the arrow keys move to the others.
#[component]
pub(crate) fn Servers(props: &Props) -> Html {
    let current = use_state_eq(|| 0_usize);
    let last = props.discs.len().saturating_sub(1);
    let reachable = props.selected.map_or(*current, |id| props.ring.plan.numbering.place(id)).min(last);

    let servers = props.discs.iter().enumerate().map(|(at, disc)| {
        html! {
            <Server
                key={disc.id.0}
                ring={Rc::clone(&props.ring)}
                disc={disc.clone()}
                protection={props.protection}
                is_selected={props.selected == Some(disc.id)}
                is_reachable={at == reachable}
                current={current.setter()}
                oninput={&props.oninput}
            />
        }
    });
    html! { <g>{ for servers }</g> }
}

#[derive(Properties, PartialEq)]
struct ServerProps {
    ring: Rc<Ring>,
    disc: Disc,
    protection: Protection,
    is_selected: bool,
    /// Whether Tab leads to this server.
    is_reachable: bool,
    /// Sets the server that Tab leads to.
    current: UseStateSetter<usize>,
    oninput: Callback<Input>,
}

/// One server. It is a separate component, so a change of another server doesn't draw it again.
#[component]
fn Server(props: &ServerProps) -> Html {
    let side = use_side();
    let oninput = props.oninput.clone();
    let ServerProps { ring, disc: server, .. } = props;
    let (id, numbering, count) = (server.id, ring.plan.numbering, ring.servers.len());
    let at = numbering.place(id);

    let current = props.current.clone();
    let select = Callback::from(move |()| {
        current.set(at);
        oninput.emit(Input::Select(Selection::Server(id)));
    });
    let onclick = select.reform(|_: MouseEvent| ());
    let current = props.current.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if let Some(next) = press_key(&event, at, count, &select) {
            current.set(next);
            focus::move_to(&side.id(&format!("server-{}", numbering.id(next).0)));
        }
    });

    let (place, selected) = (ring.servers[at], props.is_selected.then_some("selected"));
    if let Some(wording) = &server.wording {
        let is_button = wording.is_invited;
        return html! {
            <>
                <g
                    id={side.id(&format!("server-{}", id.0))}
                    data-server={id.0.to_string()}
                    class={classes!("server", server.classes(), term::class(server.term), is_button.then_some("invited"))}
                    role={if is_button { "button" } else { "img" }}
                    tabindex={is_button.then_some("0")}
                    aria-label={server.name()}
                    onclick={is_button.then_some(onclick)}
                    onkeydown={is_button.then_some(onkeydown)}
                >
                    { disc(server, place, ring) }
                </g>
                <g class={classes!("words", server.classes())} aria-hidden="true">{ stacked(id, wording, place, ring) }</g>
            </>
        };
    }

    html! {
        <>
            <g
                id={side.id(&format!("server-{}", id.0))}
                data-server={id.0.to_string()}
                class={classes!("server", server.classes(), term::class(server.term), selected)}
                role="button"
                tabindex={if props.is_reachable { "0" } else { "-1" }}
                aria-label={server.name()}
                aria-pressed={props.is_selected.to_string()}
                {onclick}
                {onkeydown}
            >
                { disc(server, place, ring) }
                if props.protection == Protection::Channel {
                    { badge("lock", LOCK, place, -2.36, ring) }
                }
            </g>
            // The words are outside the button, because the button has a more detailed name.
            <g class={classes!("words", server.classes())} aria-hidden="true">{ words(server, place, ring) }</g>
        </>
    }
}

/// Handles a key on the button `at` in a group of `count`. Enter and the space bar call `press`. For an arrow key,
/// returns the next button.
pub(super) fn press_key(event: &KeyboardEvent, at: usize, count: usize, press: &Callback<()>) -> Option<usize> {
    let next = match event.key().as_str() {
        " " if focus::is_clicked() => return None,
        "Enter" | " " => {
            press.emit(());
            None
        }
        "ArrowRight" | "ArrowDown" => Some((at + 1) % count),
        "ArrowLeft" | "ArrowUp" => Some((at + count - 1) % count),
        _ => return None,
    };
    event.prevent_default();
    next
}

fn disc(server: &Disc, place: Point, ring: &Ring) -> Html {
    let radius = ring.radius * server.standing.scale();
    let (x, y) = (px(place.x), px(place.y));
    let circle = |class: &'static str, r: f64| html! { <circle {class} cx={x.clone()} cy={y.clone()} r={px(r)} /> };
    let (reach, halo) = if ring.many { (5.0, 5.0) } else { (16.0, 11.0) };
    // The pattern is a band along the rim, so that it leaves the words free.
    let band = if ring.many { 1.5 } else { 2.5 } * if server.role == Some(Role::Leader) { 1.8 } else { 1.0 };

    let badges = server.badges.iter().take(if ring.many { 2 } else { 4 }).zip(0..).map(|(it, at): (&Badge, u8)| {
        badge(if it.is_bad() { "badge bad" } else { "badge" }, it.path(), place, -0.78 + 0.55 * f64::from(at), ring)
    });
    html! {
        <>
            <title>{ server.name() }</title>
            { circle("reach", ring.radius + reach) }
            { circle("halo", ring.radius + halo) }
            { circle("rim", radius) }
            if term::is_hatched(server.term) {
                { circle("hatch", (radius - band).max(1.0)) }
            }
            { gauges(&server.tallies, place, ring) }
            { for badges }
        </>
    }
}

/// Draws an icon on the rim, at `angle` radians clockwise from the right.
fn badge(class: &'static str, icon: &'static str, place: Point, angle: f64, ring: &Ring) -> Html {
    let size = (ring.radius / 32.0).max(if ring.many { 0.4 } else { 0.8 }).min(1.2);
    let spot = place.on_ellipse(ring.radius, ring.radius, angle);
    html! {
        <g {class} transform={format!("translate({} {}) scale({})", px(spot.x), px(spot.y), px_hundredths(size))}>
            <circle r="9" />
            <path d={icon} />
        </g>
    }
}

/// A disc with a smaller radius has space for the name only. Its colour shows the term.
const TWO_LINES: f64 = 19.0;
/// The radii that `S51` and `51` need in the smallest type, which has 11 px.
const WHOLE_NAME: f64 = 13.0;
const NUMBER: f64 = 10.0;

/// Draws a beginner's lines as one block in the middle of the disc.
fn stacked(id: NodeId, wording: &Wording, place: Point, ring: &Ring) -> Html {
    const LEADING: f64 = 1.15;
    let size = |share: f64| (ring.radius * share).max(11.0);

    let name = id.to_string();
    let mut lines = vec![("name", &name, size(0.38).max(13.0))];
    if ring.radius >= TWO_LINES {
        lines.extend(wording.values.as_ref().map(|values| ("value", values, size(0.3))));
        lines.extend(wording.term.as_ref().map(|term| ("term", term, size(0.25))));
    }

    let mut top = place.y - LEADING * lines.iter().map(|(_, _, size)| size).sum::<f64>() / 2.0;
    let mut texts = Vec::new();
    for (class, text, size) in lines {
        let style = format!("font-size:{}px", px(size));
        texts.push(html! { <text {class} {style} x={px(place.x)} y={px(top + 0.88 * size)}>{ text }</text> });
        top += LEADING * size;
    }
    Html::from_iter(texts)
}

/// Draws the name inside the disc, and below it the term or the newest write.
fn words(server: &Disc, place: Point, ring: &Ring) -> Html {
    let radius = ring.radius;
    let text = |class: &'static str, dy: f64, words: String| {
        html! { <text {class} x={px(place.x)} y={px(place.y + dy)}>{ words }</text> }
    };
    if ring.many {
        // Small discs get fewer words instead of smaller ones. The button's name has them all.
        let name = if radius >= WHOLE_NAME { server.id.to_string() } else { server.id.0.to_string() };
        return html! {
            if radius >= TWO_LINES {
                { text("name", -1.0, name) }
                { text("term", radius * 0.62, format!("t{}", server.term)) }
            } else if radius >= NUMBER {
                { text("name", 4.0, name) }
            }
        };
    }
    // A small disc has space for a short form only. The button's name has the full text.
    let (class, second) = match server.holds.as_deref() {
        Some("") => ("term", "empty".to_owned()),
        Some(write) => ("term write", write.to_owned()),
        None if radius < 25.0 => ("term", format!("t{}", server.term)),
        None => ("term", format!("term {}", server.term)),
    };
    html! {
        <>
            { text("name", if radius >= TWO_LINES { radius * -0.02 } else { 5.0 }, server.id.to_string()) }
            if radius >= TWO_LINES {
                { text(class, (radius * 0.4).max(12.0), second) }
            }
        </>
    }
}
