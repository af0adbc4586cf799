//! The canvas of the space-time diagram.

use raftarium_sim::{Address, PacketId};
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

use crate::browser::canvas::fit;
use crate::browser::{theme, window};
use crate::lab::messages::Seen;
use crate::lab::messages::paint::{Colours, paint};
use crate::lab::messages::picture::DiagramDrawing;
use crate::picture::ring::paint::Palette;
use crate::state::State;
use crate::widgets::geometry::{Size, px};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) seen: Seen,
    pub(crate) state: State,
    pub(crate) lit: Vec<PacketId>,
    pub(crate) lane: Option<Address>,
    pub(crate) wrong: Option<u32>,
}

/// The canvas. It is redrawn after every change. Clicks are matched to messages and lanes by their position.
#[component]
pub(crate) fn Canvas(props: &Props) -> Html {
    let node = use_node_ref();
    let colours = use_mut_ref(|| None::<(Palette, String)>);
    let again = use_force_update();
    use_effect_with((), {
        let colours = colours.clone();
        move |()| {
            let listeners = theme::listen(move || {
                *colours.borrow_mut() = None;
                again.force_update();
            });
            move || drop(listeners)
        }
    });
    let Size { width, height } = props.seen.chart.size;
    let size = Size { width: width * props.seen.unit, height: height * props.seen.unit };
    let Size { width, height } = size;
    use_effect({
        let (node, seen, state) = (node.clone(), props.seen.clone(), props.state.clone());
        let (lit, lane, wrong) = (props.lit.clone(), props.lane, props.wrong);
        move || {
            let Some(canvas) = node.cast::<HtmlCanvasElement>() else { return };
            let Some(context) = fit(&canvas, size) else { return };
            let mut colours = colours.borrow_mut();
            let (palette, ink) = colours.get_or_insert_with(|| (Palette::read(&canvas), ink(&canvas)));
            let picture = DiagramDrawing {
                chart: seen.chart,
                scene: &seen.scene,
                lives: &state.run.digest.lives,
                requests: &state.run.view.requests,
                wrong,
                now: state.playback.now,
                end: state.playback.end,
                lit: &lit,
                lane,
            };
            context.save();
            let _ = context.scale(seen.unit, seen.unit);
            paint(&context, &Colours { palette, ink }, &picture);
            context.restore();
        }
    });
    let style = format!("width:{}px;height:{}px", px(width), px(height));
    html! {
        <canvas class="pulses lanes-canvas" ref={node} {style} aria-hidden="true">
            { for Palette::CLASSES.map(|class| html! { <i {class} /> }) }
        </canvas>
    }
}

/// Returns the colour for text.
fn ink(canvas: &HtmlCanvasElement) -> String {
    let style = window().get_computed_style(canvas).ok().flatten();
    style.and_then(|style| style.get_property_value("color").ok()).unwrap_or_default()
}
