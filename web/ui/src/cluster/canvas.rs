//! The canvas for everything that moves: messages, countdowns and disk writes.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::View;
use raftarium_sim::core::Instant;
use yew::prelude::*;

use crate::browser::easel::{Easel, easel};
use crate::browser::shape::shape;
use crate::browser::{frames, theme};
use crate::cluster::paint::{Palette, Picture, paint};
use crate::cluster::ring::Ring;
use crate::cluster::sketch::Sketch;
use crate::state::{Cargo, Selection, State};

/// The simulated microseconds that would pass in the longest frame.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Ahead(u64);

impl Ahead {
    pub(crate) fn of(state: &State) -> Self {
        let moves = state.playing && !state.is_covered();
        Self(if moves { state.step(frames::LONGEST as u64).as_micros() as u64 } else { 0 })
    }
}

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
    let Ahead(ahead) = use_context().unwrap_or_default();
    let (lent, kept) = (use_node_ref(), use_mut_ref(|| None::<Easel>));
    let again = use_force_update();
    use_effect_with((), {
        let (palette, kept) = (Rc::clone(&palette), Rc::clone(&kept));
        move |()| {
            let listeners = theme::listen(move || {
                *palette.borrow_mut() = None;
                again.force_update();
            });
            move || {
                drop(listeners);
                kept.borrow().iter().for_each(Easel::close);
            }
        }
    });
    use_effect({
        let (node, lent, palette) = (node.clone(), lent.clone(), Rc::clone(&palette));
        let Props { ring, view, selection, longest, cargo } = props;
        let cargo = Rc::clone(cargo);
        let (ring, view, selection, longest) = (Rc::clone(ring), Rc::clone(view), *selection, *longest);
        move || {
            let Some((canvas, lent)) = node.cast().zip(lent.cast()) else { return };
            let mut palette = palette.borrow_mut();
            let palette = palette.get_or_insert_with(|| Palette::read(&canvas));
            let mut sketch = Sketch::new(ring.size, shape().sharp);
            let speed = 1_000.0 * ahead as f64 / frames::LONGEST;
            paint(
                &mut sketch,
                palette,
                &Picture { ring: &ring, view: &view, now, speed, selection, longest, cargo: &cargo },
            );
            // With many servers, the frames of a worker would delay the answers to clicks.
            let time = frames::time().filter(|_| ahead > 0 && !ring.still && !ring.many).unwrap_or(f64::NAN);
            kept.borrow_mut().get_or_insert_with(|| easel(&canvas, &lent)).show(
                &sketch.numbers,
                &sketch.words.join("\n"),
                time,
            );
        }
    });
    let style = props.ring.size.style();
    // The style sheet defines the colours. The palette reads them from these invisible elements.
    html! {
        <>
            <canvas class="pulses" ref={node} style={style.clone()} aria-hidden="true">
                { for Palette::CLASSES.map(|class| html! { <i {class} /> }) }
            </canvas>
            <canvas class="pulses" ref={lent} {style} aria-hidden="true" hidden=true />
        </>
    }
}
