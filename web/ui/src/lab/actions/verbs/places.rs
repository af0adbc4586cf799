//! Parts of the page that the search finds, beside the actions of the table.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::browser::document;
use crate::common::header::MORE;
use crate::common::questions::open_empty_board;
use crate::common::share;
use crate::state::{BoardAction, Dispatch, Page, PlaceAction};

/// A panel, a tool or another view of the page.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Destination {
    pub(crate) name: &'static str,
    pub(crate) says: &'static str,
    /// Other search terms.
    pub(crate) also: &'static str,
    go: Go,
}

#[derive(Clone, Copy, Debug)]
enum Go {
    /// Opens the panel with this id.
    Panel(&'static str),
    /// Opens the panel with this id, and starts its calculation.
    Tool(&'static str),
    /// Follows the link with this selector.
    Follow(&'static str),
    /// Does something with the link to this moment, like the menu Share.
    Link(fn(&Dispatch, &str)),
    Whiteboard,
    EmptyBoard,
    Lecture,
}

pub(crate) static PLACES: [Destination; 11] = [
    Destination {
        name: "Whiteboard",
        says: "Type or paste logs, and take each step by hand. See who can win, and which entries can be lost.",
        also: "edit log logs manual manually timers by hand paste question figure exam answer",
        go: Go::Whiteboard,
    },
    Destination {
        name: "What if a rule changes?",
        says: "Change a rule of Raft on an empty whiteboard, and search for the shortest run that does harm.",
        also: "goes wrong harm counterexample model checker votes win copies commit without empty",
        go: Go::EmptyBoard,
    },
    Destination {
        name: "What made it go wrong?",
        says: "Find the events that led to an outage or to a broken rule.",
        also: "post-mortem postmortem root cause incident hindsight analysis debug why blame",
        go: Go::Tool("status"),
    },
    Destination {
        name: "Safety rules",
        says: "List the rules that the simulator checks after every event.",
        also: "invariant property violation check correct",
        go: Go::Panel("status"),
    },
    Destination {
        name: "Presenter view",
        says: "Show only the cluster, the logs and the text, for a projector.",
        also: "projector slides beamer talk lecture teach class full screen present",
        go: Go::Link(share::present),
    },
    Destination {
        name: "Make a lecture",
        says: "Put lessons, attacks, whiteboards and questions in order, and give your class one link.",
        also: "teach teacher plan class course qr code handout quiz exercise print csv",
        go: Go::Lecture,
    },
    Destination {
        name: "Embed in slides",
        says: "Copy the HTML code of a frame that shows this moment.",
        also: "iframe website blog presentation powerpoint share",
        go: Go::Link(share::embed),
    },
    Destination {
        name: "Copy as a figure",
        says: "Copy the HTML code of a figure that plays this run in your own page.",
        also: "article blog element raft-cluster publish author",
        go: Go::Link(share::copy_figure),
    },
    Destination {
        name: "Share…",
        says: "Copy a link to this moment, or save or open a file.",
        also: "link url address copy send export import load open file",
        go: Go::Panel("share"),
    },
    Destination {
        name: "Settings of this page…",
        says: "Choose the theme, large type, shortcuts, and announcements for screen readers.",
        also: "dark light theme font zoom projector contrast keys accessibility",
        go: Go::Panel(MORE),
    },
    Destination {
        name: "Build your own Raft",
        says: "Program Raft in seven steps, and watch it break.",
        also: "implement code editor javascript programming",
        go: Go::Follow("#more > a"),
    },
];

impl Destination {
    /// Goes there.
    pub(crate) fn visit(&self, dispatch: &Dispatch) {
        match self.go {
            Go::Panel(panel) => press(&format!("[popovertarget={panel}]")),
            Go::Tool(panel) => {
                press(&format!("[popovertarget={panel}]"));
                press(&format!("#{panel} .calculate button"));
            }
            Go::Follow(link) => press(link),
            Go::Link(act) => share::with_link(dispatch, act),
            Go::Whiteboard => dispatch.emit(BoardAction::Resume.into()),
            Go::EmptyBoard => dispatch.emit(open_empty_board().into()),
            Go::Lecture => dispatch.emit(PlaceAction::ShowPage(Some(Page::Teach)).into()),
        }
    }
}

/// Clicks the first element for this selector.
fn press(selector: &str) {
    let found = document().query_selector(selector).ok().flatten();
    if let Some(button) = found.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        button.click();
    }
}
