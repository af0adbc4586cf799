//! The button that swaps the servers and their logs on a short phone, where only one of the two is legible at a time.
//!
//! `attack.css` decides whether the window needs the button, and hides the neighbour that the button's class rules out.

use yew::prelude::*;

#[component]
pub(super) fn Swap() -> Html {
    let shows_logs = use_state(|| false);
    let (shown, label) = if *shows_logs { ("shows-logs", "Show servers") } else { ("shows-servers", "Show writes") };

    let onclick = move |_| shows_logs.set(!*shows_logs);
    html! { <button type="button" class={classes!("button", "swap", shown)} {onclick}>{ label }</button> }
}
