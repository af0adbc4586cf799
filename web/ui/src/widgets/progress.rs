//! The progress of work that people can cancel.

use yew::prelude::*;

/// Returns a bar for the part that is done, from 0 to 1, and a button. The bar has no value while the end is open.
pub(crate) fn progress(label: &'static str, part: f64, cancel: Callback<MouseEvent>) -> Html {
    let value = (0.0 < part && part < 1.0).then(|| part.to_string());
    html! {
        <div class="progress">
            <progress max="1" {value} aria-label={label} />
            <button type="button" class="button" onclick={cancel}>{ "Cancel" }</button>
        </div>
    }
}
