//! The names and cells that people can press.
//!
//! Buttons have no listeners of their own. The table finds the source of an event by its id, so a new callback doesn't
//! redraw any cell.

use raftarium_sim::core::LogIndex;
use raftarium_sim::notation::{Button, Pick};
use web_sys::Element;
use yew::prelude::*;
use yew::virtual_dom::VTag;

/// A name or a cell in a table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Spot {
    /// The number of the row.
    pub(crate) server: usize,
    /// `None` for the name.
    pub(crate) index: Option<LogIndex>,
}

impl Spot {
    /// Returns the id of the element, such as `row-1` or `entry-1-3`, after the prefix of its table.
    pub(crate) fn id(self, prefix: &str) -> String {
        match self.index {
            None => format!("{prefix}row-{}", self.server),
            Some(index) => format!("{prefix}entry-{}-{index}", self.server),
        }
    }

    pub(super) fn of_id(id: &str) -> Option<Self> {
        if let Some((_, server)) = id.split_once("row-") {
            return Some(Self { server: server.parse().ok()?, index: None });
        }

        let (_, numbers) = id.split_once("entry-")?;
        let (server, index) = numbers.split_once('-')?;
        Some(Self { server: server.parse().ok()?, index: Some(LogIndex(index.parse().ok()?)) })
    }

    pub(super) fn of_event(event: &Event) -> Option<Self> {
        let button = event.target_dyn_into::<Element>()?.closest("button").ok()??;
        Self::of_id(&button.id())
    }
}

/// Returns the element for a button. A possible answer gets a box with its mark.
pub(crate) fn as_button(button: Button, mut class: Classes) -> VTag {
    let mut element = VTag::new("button");
    element.add_attribute("type", "button");
    element.add_attribute("tabindex", if button.is_tab_stop { "0" } else { "-1" });

    if let Some(pick) = button.pick {
        let is_pressed = matches!(pick, Pick::Picked | Pick::Right | Pick::Wrong);
        element.add_attribute("aria-pressed", is_pressed.to_string());
        element.add_child(html! { <i class="tickbox" /> });
        class.push(match pick {
            Pick::Unpicked => "choice",
            Pick::Picked => "choice picked",
            Pick::Right => "choice hit",
            Pick::Wrong => "choice amiss",
            Pick::Missed => "choice missed",
        });
    }

    class.push(button.is_current.then_some("is-current"));
    element.add_attribute("class", class.to_string());
    element
}

/// Returns the end of the accessible name of an answer that has been checked.
pub(crate) fn verdict(button: Button) -> &'static str {
    match button.pick {
        Some(Pick::Right) => ", right",
        Some(Pick::Wrong) => ", wrongly marked",
        Some(Pick::Missed) => ", missed",
        Some(Pick::Unpicked | Pick::Picked) | None => "",
    }
}

/// Explains the signs of a wrong answer. `None` if `picks` has none of them.
pub(crate) fn legend_of_picks(picks: &[Pick]) -> Option<Html> {
    let signs = [(Pick::Missed, "missed", "right, but not marked"), (Pick::Wrong, "amiss", "marked, but wrong")];
    let mut keys = Vec::new();
    for (pick, class, words) in signs {
        if picks.contains(&pick) {
            keys.push(html! { <li><span {class}><i class="tickbox" /></span>{ words }</li> });
        }
    }
    (!keys.is_empty()).then(|| html! { <ul class="legend of-mistakes" aria-hidden="true">{ for keys }</ul> })
}
