//! Two menus of the lab's header: "Examples" opens something else, and "Cluster" acts on the displayed run.

use yew::prelude::*;

use crate::common::share::open_file;
use crate::lab::actions::open_menu;
use crate::state::{Action, BoardAction, Dispatch, OpenAction, PanelAction, Shelf, Subject, Wanted, on};
use crate::widgets::drop::{drop_down, drop_item};

/// The id of the button "Cluster".
pub(super) const CLUSTER_BUTTON: &str = "cluster-menu";
/// The id of the panel with the examples.
const EXAMPLES: &str = "examples";

/// The scenarios that readers of the paper look for first, with the names of their files.
const FEATURED: [(&str, &str); 4] = [
    ("Split vote", "03-split-vote"),
    ("Network partition", "05-partition"),
    ("Figure 7: repairing logs", "06-figure-7"),
    ("Figure 8: a majority is not enough", "08-figure-8"),
];

/// Returns the button "Examples" with its panel.
pub(crate) fn examples_menu(dispatch: &Dispatch) -> Html {
    let item = |name, key, action: Action| drop_item(EXAMPLES, name, key, on(dispatch, action));
    let featured = FEATURED
        .iter()
        .map(|&(name, file)| item(name, None, OpenAction::Want(Wanted::new(Shelf::Scenarios, file.to_owned())).into()));

    let items = html! {
        <>
            { for featured }
            { item("All scenarios…", Some("o"), PanelAction::ShowLibrary(Some(Shelf::Scenarios)).into()) }
            { item("Broken rules…", Some("b"), PanelAction::ShowLibrary(Some(Shelf::Mistakes)).into()) }
            <hr />
            { item("Type logs on the whiteboard…", None, BoardAction::Resume.into()) }
            { open_file(dispatch, EXAMPLES) }
        </>
    };
    drop_down(EXAMPLES, "Examples", html! { "Examples" }, items)
}

/// Returns the button "Cluster". Its menu consists of verbs, like the menu of a server.
pub(crate) fn cluster_menu(dispatch: &Dispatch) -> Html {
    html! {
        <button
            type="button"
            id={CLUSTER_BUTTON}
            class="button"
            aria-haspopup="dialog"
            title="Servers, snapshots, faults, settings and tools"
            onclick={open_menu(dispatch, Subject::Cluster)}
        >
            { "Cluster" }
        </button>
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    #[test]
    fn every_featured_scenario_has_a_file() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/scenarios");
        for (_, file) in FEATURED {
            assert!(folder.join(format!("{file}.json")).exists(), "{file}");
        }
    }
}
