//! "Conditions": three sliders that act on the running cluster through ordinary commands.

mod scales;
#[cfg(test)]
mod tests;

use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(crate) use self::scales::Condition;
use self::scales::Reading;
use crate::state::{Action, RunAction, State, latest, use_dispatch};

/// The values of the conditions that the cluster has. A single server has no links.
pub(crate) fn readings(state: &State) -> Vec<Reading> {
    Condition::ALL.into_iter().filter_map(|condition| Reading::of(condition, &state.run)).collect()
}

/// Returns the row of sliders.
pub(crate) fn sliders(readings: &[Reading]) -> Html {
    html! {
        <div class="conditions" role="group" aria-label="Conditions">
            { for readings.iter().map(|&reading| html! { <Slider {reading} /> }) }
        </div>
    }
}

/// Returns the action that moves a condition to a stop. `None` if nothing would change.
pub(crate) fn set(state: &State, condition: Condition, stop: usize) -> Option<Action> {
    let commands = state.run.with_world(|world| condition.commands(stop, &state.run.view, world));
    (!commands.is_empty()).then(|| RunAction::DoAll(commands).into())
}

/// A movement of a slider, which has no effect until its release. Each change of the timeout would restart the timers.
#[derive(Default)]
struct Gesture {
    /// The stop to which the slider has moved.
    stop: Option<usize>,
    /// The browser reports a finished change for each repetition of a held key.
    holds_key: bool,
}

#[derive(Properties, PartialEq)]
struct Props {
    reading: Reading,
}

#[component]
fn Slider(&Props { reading }: &Props) -> Html {
    let (dispatch, redraw) = (use_dispatch(), use_force_update());
    let gesture = use_mut_ref(Gesture::default);
    let condition = reading.condition;

    let moved = gesture.borrow().stop;
    let stop = moved.unwrap_or_else(|| reading.stop());
    let words = moved.map_or_else(|| reading.words(), |stop| reading.words_at(stop));

    let follow = Callback::from(move |event: Event| {
        let mut gesture = gesture.borrow_mut();
        let released = match event.type_().as_str() {
            "input" => {
                gesture.stop = event.target_unchecked_into::<HtmlInputElement>().value().parse().ok();
                None
            }
            "keydown" => {
                gesture.holds_key = true;
                None
            }
            "change" if gesture.holds_key => None,
            _ => std::mem::take(&mut *gesture).stop,
        };
        drop(gesture);

        if let Some(action) = released.and_then(|stop| set(&latest(), condition, stop)) {
            dispatch.emit(action);
        }
        redraw.force_update();
    });
    let onkeydown = {
        let follow = follow.clone();
        move |event: KeyboardEvent| {
            // These keys would also step through the run.
            if ["Arrow", "Page", "Home", "End"].iter().any(|key| event.key().starts_with(key)) {
                event.stop_propagation();
                follow.emit(event.into());
            }
        }
    };

    let (name, title) = match condition {
        Condition::Delay => ("Delay", "The time that a message takes between two servers"),
        Condition::Loss => ("Lost messages", "The share of the messages between servers that never arrive"),
        Condition::Timeout => ("Election timeout", "Each server draws its timeouts at random from this range"),
    };
    html! {
        <label {title}>
            <span>{ name }</span>
            <b aria-hidden="true">{ &words }</b>
            <input
                type="range"
                role="slider"
                max={condition.last_stop().to_string()}
                value={stop.to_string()}
                aria-valuetext={words.clone()}
                oninput={follow.reform(InputEvent::into)}
                {onkeydown}
                onkeyup={follow.reform(KeyboardEvent::into)}
                onpointerup={follow.reform(PointerEvent::into)}
                onblur={follow.reform(FocusEvent::into)}
                onchange={follow}
            />
        </label>
    }
}
