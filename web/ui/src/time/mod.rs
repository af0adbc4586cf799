//! The time bar, with its buttons, the diagram and the slider.

pub(crate) mod axis;
pub(crate) mod band;
pub(crate) mod controls;
pub(crate) mod events;
pub(crate) mod glyph;
pub(crate) mod lanes;
pub(crate) mod sentence;
pub(crate) mod slider;
pub(crate) mod space_time;

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::shape::shape;
use crate::state::State;
use crate::time::controls::Controls;
use crate::time::slider::Slider;
use crate::time::space_time::SpaceTime;

/// Whether the messages over time are below the logs. Otherwise, the time bar has them.
pub(crate) fn are_beside(state: &State) -> bool {
    let shape = shape();
    let wanted = shape.is_wide() || state.space_time_open && shape.has_columns();
    wanted && state.learning.is_none() && state.other.is_none()
}

/// Shows the current time, and the controls to change it. `calm` may be a few frames old.
pub(crate) fn time_bar(state: &State, panels: &State) -> Html {
    html! {
        <section class="panel time" id="time" aria-label="Time">
            <Controls ..controls::Props::of(panels) />
            if state.space_time_open && !are_beside(state) {
                <SpaceTime state={panels.clone()} />
            }
            <Slider parting={state.other.as_ref().and_then(|other| other.parting()).map(|parting| parting.at)} now={state.now} end={state.end} playing={state.playing} chronicle={Rc::clone(&state.digest.chronicle)} branches={Rc::clone(&state.branches)} />
        </section>
    }
}
