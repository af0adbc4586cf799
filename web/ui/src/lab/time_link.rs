//! Links to a time of the run.

use raftarium_sim::core::Instant;
use yew::prelude::*;

use crate::state::{Dispatch, PlaybackAction, on};
use crate::widgets::seconds;

/// A button that shows a time, goes there and pauses.
pub(crate) fn time_link(dispatch: &Dispatch, at: Instant) -> Html {
    let words = seconds(at);
    let name = format!("Go to {words}");
    html! {
        <button type="button" class="time-link" onclick={on(dispatch, PlaybackAction::PauseAt(at))} aria-label={name}>{ words }</button>
    }
}
