//! The canvas for everything that moves: messages, countdowns and disk writes.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::View;
use raftarium_sim::core::Instant;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};
use yew::prelude::*;

use crate::browser::shape::shape;
use crate::browser::theme;
use crate::cluster::paint::{Palette, Picture, paint};
use crate::cluster::ring::Ring;
use crate::state::{Cargo, Selection};
use crate::widgets::geometry::{Size, px};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    pub(crate) view: Rc<View>,
    pub(crate) selection: Selection,
    /// The longest possible lease.
    pub(crate) longest: Duration,
    pub(crate) cargo: Cargo,
}

/// The canvas. It is the only part of the picture that is drawn again with every frame.
#[component]
pub(crate) fn Canvas(props: &Props) -> Html {
    let node = use_node_ref();
    let now = use_context::<Instant>().unwrap_or_default();
    let palette = use_mut_ref(|| None::<Palette>);
    let fitted = use_mut_ref(|| None::<((Size, f64), CanvasRenderingContext2d)>);
    let again = use_force_update();
    use_effect_with((), {
        let palette = Rc::clone(&palette);
        move |()| {
            let listeners = theme::listen(move || {
                *palette.borrow_mut() = None;
                again.force_update();
            });
            move || drop(listeners)
        }
    });
    use_effect({
        let (node, palette) = (node.clone(), Rc::clone(&palette));
        let Props { ring, view, selection, longest, cargo } = props;
        let cargo = Rc::clone(cargo);
        let (ring, view, selection, longest) = (Rc::clone(ring), Rc::clone(view), *selection, *longest);
        move || {
            let Some(canvas) = node.cast::<HtmlCanvasElement>() else { return };
            let (mut fitted, wanted) = (fitted.borrow_mut(), (ring.size, shape().sharp));
            match &*fitted {
                Some((shape, context)) if *shape == wanted => {
                    context.clear_rect(0.0, 0.0, ring.size.width, ring.size.height)
                }
                _ => *fitted = fit(&canvas, ring.size).map(|context| (wanted, context)),
            }
            let Some((_, context)) = &*fitted else { return };
            let mut palette = palette.borrow_mut();
            let palette = palette.get_or_insert_with(|| Palette::read(&canvas));
            paint(context, palette, &Picture { ring: &ring, view: &view, now, selection, longest, cargo: &cargo });
        }
    });
    let Size { width, height } = props.ring.size;
    let style = format!("width:{}px;height:{}px", px(width), px(height));
    // The style sheet defines the colours. The palette reads them from these invisible elements.
    html! {
        <canvas class="pulses" ref={node} {style} aria-hidden="true">
            { for Palette::CLASSES.map(|class| html! { <i {class} /> }) }
        </canvas>
    }
}

/// Clears `canvas` and returns its context. Lengths are in pixels of the page, and the resolution matches the screen.
pub(crate) fn fit(canvas: &HtmlCanvasElement, size: Size) -> Option<CanvasRenderingContext2d> {
    let sharp = shape().sharp;
    let (width, height) = ((size.width * sharp) as u32, (size.height * sharp) as u32);
    let context = canvas.get_context("2d").ok()??.dyn_into::<CanvasRenderingContext2d>().ok()?;
    if (canvas.width(), canvas.height()) == (width, height) {
        context.clear_rect(0.0, 0.0, size.width, size.height);
    } else {
        // A new size also clears the canvas.
        canvas.set_width(width);
        canvas.set_height(height);
        context.scale(sharp, sharp).ok()?;
        context.set_line_cap("round");
    }
    Some(context)
}
