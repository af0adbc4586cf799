//! The panel "Clients" for the displayed run.

#[cfg(test)]
mod tests;

use std::rc::Rc;

use raftarium_sim::panel::Subject;
use raftarium_sim::panel::clients::{Chart, Reveal, Tracker};
use yew::prelude::*;

use crate::picture::panel::Panel;
use crate::state::State;
use crate::state::learn::lesson::LessonState;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) state: State,
}

/// A chart, and how much of it the reader may see.
struct Shown {
    chart: Rc<Chart>,
    reveal: Reveal,
}

/// The tracker returns the same chart until a request changes.
impl PartialEq for Shown {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.chart, &other.chart) && self.reveal == other.reveal
    }
}

/// The latest requests as bars. The search for their order runs only while this panel is open.
#[component]
pub(crate) fn ClientsPanel(Props { state }: &Props) -> Html {
    let tracker = use_mut_ref(Tracker::default);
    let chart = state.run.with_world(|world| tracker.borrow_mut().follow(world));

    // The moments and the verdict could answer a question that waits.
    let reveal = if state.place.lesson().is_some_and(LessonState::has_choice) { Reveal::Requests } else { Reveal::All };
    let draw = use_callback(Shown { chart, reveal }, |room, shown| shown.chart.draw(room, shown.reveal));
    let onpress = use_callback((), |_: Subject, ()| ());
    html! { <Panel name="Clients" {draw} {onpress} /> }
}
