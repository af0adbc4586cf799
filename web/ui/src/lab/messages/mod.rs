//! The space-time diagram. Each server and client has a lane, and lines between the lanes are messages.

pub(crate) mod canvas;
pub(crate) mod chart;
pub(crate) mod grips;
pub(crate) mod keys;
mod labels;
pub(crate) mod paint;
mod picture;

use std::rc::Rc;

use raftarium_sim::core::Instant;
use raftarium_sim::{Address, PacketId};
use yew::prelude::*;

use crate::browser::shape::shape;
use crate::browser::size::use_size;
use crate::common::pointing::SPEAKS_FOR_ITSELF;
use crate::facts::diagram::{PeriodContents, line_words, summary};
use crate::facts::numbering::Numbering;
use crate::lab::messages::canvas::Canvas;
use crate::lab::messages::chart::{Chart, Stretch};
use crate::lab::messages::grips::use_grips;
use crate::state::{Action, PlaybackAction, Pointed, Selection, State, use_dispatch};
use crate::widgets::geometry::{Point, Size, px};
use crate::widgets::icon::{Picture, icon};

/// The maximum distance between the pointer and the message that it points at.
const REACH: f64 = 7.0;
/// The new length of the visible stretch after zooming in once, as a part of the old one.
const ZOOM: f64 = 0.7;
/// The distance of one step to the side, as a part of the visible stretch.
const PAN: f64 = 0.15;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) state: State,
}

/// The diagram as it is on the screen.
#[derive(Clone, PartialEq)]
pub(crate) struct Seen {
    /// The geometry, in units that grow with the font size.
    chart: Chart,
    /// The size of a unit, in pixels.
    unit: f64,
    scene: Rc<PeriodContents>,
}

impl Seen {
    /// Returns the message near `point`. If there is none, returns the server whose lane is there.
    fn at(&self, point: Point) -> Pointed {
        if let Some(line) = self.chart.nearest(&self.scene, point, REACH) {
            return Pointed::Packet(line.id);
        }
        self.chart.lane(point.y).and_then(Address::server).map_or(Pointed::Nothing, Pointed::Server)
    }
}

/// The diagram, a description of the highlighted message, and buttons to zoom.
#[component]
pub(crate) fn SpaceTime(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let node = use_node_ref();
    let stretch = use_state_eq(Stretch::default);
    let state = &props.state;
    let (servers, clients) = (state.run.view.servers.len(), state.run.setup.clients as usize);
    let unit = shape().type_scale;
    let frame = use_size(node.clone()).unwrap_or(Size { width: 0.0, height: 0.0 });
    let least_height = Chart::least_height(servers + clients);
    let (width, height) = (frame.width / unit, (frame.height / unit).max(least_height));
    let numbering = Numbering::of(&state.run.view);
    let chart =
        Chart { size: Size { width, height }, stretch: stretch.at(state.playback.now), numbering, servers, clients };
    let (from, to) = chart.stretch.bounds();
    let scene = use_memo((from, to, state.run.view.hash, state.run.view.step, state.playback.end), |_| {
        Rc::new(PeriodContents::read(&state.run.all_records(), &state.run.view, from, to, state.run.longest_flight))
    });
    let scene = Rc::clone(&scene);
    let seen = Seen { chart, unit, scene: Rc::clone(&scene) };

    let set = stretch.setter();
    let change = use_callback(dispatch.clone(), move |change: Change, dispatch| match change {
        Change::Stretch(stretch) => set.set(stretch),
        Change::Do(action) => dispatch.emit(action),
    });
    let grips = use_grips(&node, &seen, state, &change);
    let onkeydown = {
        let (seen, state, change) = (seen.clone(), state.clone(), change.clone());
        Callback::from(move |event: KeyboardEvent| keys::press(&event, &seen, &state, &change))
    };
    let wrong = state.run.first_wrong();
    let lit = lit(state, &scene);
    let lane = match state.panels.pointed {
        Pointed::Server(id) => Some(Address::Server(id)),
        Pointed::Entry(entry) => Some(Address::Server(entry.server)),
        Pointed::Nothing | Pointed::Packet(_) | Pointed::OtherPacket(_) => None,
    };
    let caption = match state.panels.pointed {
        Pointed::Packet(id) => scene.line(id).map(line_words),
        Pointed::Nothing | Pointed::Server(_) | Pointed::OtherPacket(_) | Pointed::Entry(_) => None,
    };
    let tools = tools(&seen, &change);
    html! {
        <div class="space-time">
            <div class="tools">
                <output class="caption" aria-label="Highlighted message" aria-live="polite">{ caption }</output>
                { tools }
            </div>
            <div
                class="diagram"
                id={SPEAKS_FOR_ITSELF}
                ref={node}
                style={format!("min-height:{}px", px(least_height * unit))}
                role="application"
                aria-label="Messages"
                aria-describedby="space-time-summary"
                aria-keyshortcuts="ArrowLeft ArrowRight ArrowUp ArrowDown + - 0 Enter"
                tabindex="0"
                onpointerdown={grips.down}
                onpointermove={grips.moved}
                onpointerup={grips.up}
                onpointercancel={grips.cancel}
                onpointerleave={grips.leave}
                {onkeydown}
            >
                if width > 0.0 {
                    <Canvas {seen} state={state.clone()} {lit} {lane} wrong={wrong.map(|id| id.0)} />
                }
            </div>
            <p class="unseen" id="space-time-summary">
                { "The left and right arrow keys pan, plus and minus zoom, and 0 returns to the current time. The up and down arrow keys move between messages, and Enter selects one. " }
                if !state.playback.playing {
                    { summary(&scene, from, to) }
                }
            </p>
        </div>
    }
}

/// A change that a person makes in the diagram.
pub(crate) enum Change {
    Stretch(Stretch),
    Do(Action),
}

/// Returns the highlighted messages: the one under the pointer, or the selected one. For a log entry, returns the
/// messages that carried it.
fn lit(state: &State, scene: &PeriodContents) -> Vec<PacketId> {
    match (state.panels.pointed, state.panels.selection) {
        (Pointed::Packet(id), _) => vec![id],
        (Pointed::Entry(entry), _) | (Pointed::Nothing, Selection::Entry(entry)) => {
            scene.bringers(entry.index).collect()
        }
        (Pointed::Nothing, Selection::Packet(packet)) => vec![packet.id],
        (Pointed::Server(_) | Pointed::OtherPacket(_), _)
        | (Pointed::Nothing, Selection::Nothing | Selection::Server(_) | Selection::Link(..)) => Vec::new(),
    }
}

fn tools(seen: &Seen, change: &Callback<Change>) -> Html {
    let stretch = seen.chart.stretch;
    let button = |name: &'static str, key: &'static str, face: Html, disabled: bool, next: Stretch| {
        let change = change.clone();
        let onclick = Callback::from(move |_: MouseEvent| change.emit(Change::Stretch(next)));
        html! {
            <button type="button" class="button small" aria-label={name} title={format!("{name} ({key})")} {disabled} {onclick}>{ face }</button>
        }
    };
    let zoomed = |factor: f64| {
        let middle = if stretch.follows { 0.8 } else { 0.5 };
        stretch.zoomed(factor, middle, seen.chart.servers)
    };
    html! {
        <div class="row">
            { button("Zoom in", "+", html! { "+" }, false, zoomed(ZOOM)) }
            { button("Zoom out", "−", html! { "−" }, false, zoomed(1.0 / ZOOM)) }
            { button("Follow now", "0", html! { <>{ icon(Picture::Forward) }{ "now" }</> }, stretch.follows, stretch.following()) }
        </div>
    }
}

/// Pauses the run and goes to a time.
fn go(change: &Callback<Change>, at: Instant) {
    change.emit(Change::Do(PlaybackAction::Pause.into()));
    change.emit(Change::Do(PlaybackAction::Seek(at).into()));
}
