//! The logs of all servers, one above the other.
//!
//! [`Log`] finds the marks of the moment, [`table`] scrolls and takes input, and [`grid`] selects the data that
//! [`rows`] draws.

pub(crate) mod cell;
pub(crate) mod grid;
mod head;
mod legend;
pub(crate) mod marks;
pub(crate) mod picture;
mod pins;
pub(crate) mod rows;
mod table;

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::core::Instant;
use yew::prelude::*;

use crate::facts::overwritten::Overwritten;
use crate::picture::logs::grid::Setting;
use crate::picture::logs::marks::{Marks, Strays, doomed, just_committed};
use crate::picture::logs::pins::Pins;
use crate::picture::logs::table::Table;
use crate::state::learn::lesson::Taught;
use crate::state::{Selection, Side, State, latest, use_side};

/// The frames between two questions to the outlook while time runs. A change of the stray entries asks at once.
const OUTLOOK_FRAMES: u64 = 30;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    pub(crate) selection: Selection,
    /// The entries that were just deleted.
    pub(crate) gone: Rc<Vec<Overwritten>>,
    /// Whether rows are low, because other panels need the space.
    pub(crate) low: bool,
    /// Whether cells are large, because the page shows little else.
    #[prop_or_default]
    pub(crate) roomy: bool,
}

/// A table with a row for each server and a column for each index.
#[component]
pub(crate) fn Log(props: &Props) -> Html {
    // The mark of a commit ends with time, also while the view stays the same.
    let _now = use_context::<Instant>();
    let (side, page) = (use_side(), latest());
    let state: &State = page.run.other.as_ref().filter(|_| side == Side::B).map_or(&page, |other| &other.state);

    let fresh = use_memo(page.panel_version, |_| just_committed(state));
    let strays = use_memo(page.panel_version, |_| Strays::of(state));
    let playing = page.playback.playing.then_some(page.panel_version / OUTLOOK_FRAMES);
    let moment = playing.ok_or(state.run.view.hash);
    let doomed = use_memo((Rc::clone(&strays), page.run.version, moment), |_| doomed(state, &strays));

    let setting = match (props.roomy, props.low) {
        (true, _) => Setting::Lesson,
        (false, true) => Setting::Crowded,
        (false, false) => Setting::Lab,
    };

    // These marks would answer many questions.
    let doomed = if page.place.lesson().is_some_and(Taught::has_choice) { Vec::new() } else { doomed.to_vec() };

    html! {
        <ContextProvider<Pins> context={Pins::new(&props.view, &page)}>
            <Table
                view={Rc::clone(&props.view)}
                selection={props.selection}
                gone={Rc::clone(&props.gone)}
                marks={Marks { fresh: (*fresh).clone(), doomed }}
                {setting}
            />
        </ContextProvider<Pins>>
    }
}
