//! A row of tabs. The Tab key reaches only the selected tab, and the arrow keys choose its neighbours.

use yew::prelude::*;

use crate::browser::focus;

/// One tab of a row.
#[derive(Clone)]
pub(crate) struct Tab {
    pub(crate) id: &'static str,
    pub(crate) name: &'static str,
    pub(crate) is_selected: bool,
    pub(crate) choose: Callback<()>,
}

/// Returns the row. `panel` is the id of the element whose content the tabs choose.
pub(crate) fn tab_list(name: &'static str, panel: &'static str, tabs: &[Tab]) -> Html {
    let buttons = tabs.iter().map(|tab| {
        html! {
            <button
                type="button"
                role="tab"
                id={tab.id}
                class="tab"
                aria-selected={tab.is_selected.to_string()}
                aria-controls={panel}
                tabindex={if tab.is_selected { "0" } else { "-1" }}
                onclick={tab.choose.reform(|_| ())}
            >
                { tab.name }
            </button>
        }
    });

    let all = tabs.to_vec();
    let onkeydown = move |event: KeyboardEvent| choose_neighbour(&event, &all);
    html! { <div role="tablist" aria-label={name} {onkeydown}>{ for buttons }</div> }
}

fn choose_neighbour(event: &KeyboardEvent, tabs: &[Tab]) {
    let step = match event.key().as_str() {
        "ArrowRight" => 1,
        "ArrowLeft" => tabs.len() - 1,
        _ => return,
    };
    event.prevent_default();

    let selected = tabs.iter().position(|tab| tab.is_selected).unwrap_or(0);
    let neighbour = &tabs[(selected + step) % tabs.len()];
    neighbour.choose.emit(());
    focus(neighbour.id);
}
