//! The time bar, with its buttons, the diagram and the slider.

pub(crate) mod axis;
pub(crate) mod band;
pub(crate) mod controls;
pub(crate) mod glyph;
pub(crate) mod lanes;
pub(crate) mod slider;

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::shape::shape;
use crate::lab::messages::SpaceTime;
use crate::picture::time::controls::Controls;
use crate::picture::time::slider::Slider;
use crate::state::State;

/// Whether the messages over time are below the logs. Otherwise, the time bar has them.
pub(crate) fn are_beside(state: &State) -> bool {
    let shape = shape();
    let wanted = shape.is_wide() || state.panels.space_time_open && shape.has_columns();
    wanted && !state.place.is_learn() && state.run.other.is_none()
}

/// Shows the current time, and the controls to change it. `calm` may be a few frames old.
pub(crate) fn time_bar(state: &State, calm: &State) -> Html {
    html! {
        <section class="panel time" id="time" aria-label="Time">
            <Controls ..controls::Props::of(calm) />
            if state.panels.space_time_open && !are_beside(state) {
                <SpaceTime state={calm.clone()} />
            }
            <Slider parting={state.run.other.as_ref().and_then(|other| other.parting()).map(|parting| parting.at)} now={state.playback.now} end={state.playback.end} playing={state.playback.playing} chronicle={Rc::clone(&state.run.digest.chronicle)} branches={Rc::clone(&state.run.branches)} />
        </section>
    }
}
