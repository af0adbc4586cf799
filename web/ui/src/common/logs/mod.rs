//! The logs of the running cluster, in the lab, in comparisons, in lessons, in attacks and in the tour.
//!
//! [`Log`] reads the state and finds the [`marks`] of the moment. [`panel`] scrolls and takes input, with the sizes of
//! [`metrics`]. [`scene`] describes the visible part as a picture, which `picture::logs` draws. [`saved`] gives the
//! same picture to the SVG writer.

mod data_column;
pub(crate) mod marks;
mod metrics;
mod panel;
mod row_ends;
pub(crate) mod saved;
mod scene;
mod subject;
#[cfg(test)]
mod tests;
mod window;

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::core::Instant;
use yew::prelude::*;

use self::data_column::Need;
use self::marks::{Candidates, Fates, Marks};
use self::metrics::Setting;
use self::panel::Panel;
use self::scene::Detail;
use crate::common::staging::{Audience, Staging};
use crate::facts::variables::Variable;
use crate::picture::primer::Concept;
use crate::picture::use_side;
use crate::state::learn::attack::ledger::Ledger;
use crate::state::learn::lesson::Learning;
use crate::state::learn::lesson::named_variables;
use crate::state::{Selection, Side, State, latest};

/// The frames between two questions to the outlook while time runs. A change of the candidates asks at once.
const OUTLOOK_FRAMES: u64 = 30;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    pub(crate) selection: Selection,
    /// Two beats of a lesson can show the same view with different pins, so a new beat must draw the logs again.
    #[prop_or_default]
    pub(crate) learning: Option<Rc<Learning>>,
    /// The saved writes and the marks of an attack.
    #[prop_or_default]
    pub(crate) ledger: Option<Rc<Ledger>>,
}

/// The panel with the logs of all servers.
#[component]
pub(crate) fn Log(props: &Props) -> Html {
    // The mark of a commit ends with time, also while the view stays the same.
    let _now = use_context::<Instant>();
    let page = latest();
    let marks = use_marks(&page);

    let staging = Staging::of(&page);
    let setting = match staging.audience {
        Audience::Lab => Setting::Lab,
        Audience::Tour | Audience::Course => Setting::Lesson,
        Audience::Exercise => Setting::Exercise,
    };
    let Some(detail) = detail(&page, &staging) else { return Html::default() };

    html! {
        <Panel
            view={Rc::clone(&props.view)}
            selection={props.selection}
            beat={staging.beat.cloned()}
            ledger={props.ledger.clone()}
            {marks}
            {setting}
            {detail}
            data={need_for_data(&page, &staging)}
        />
    }
}

/// Returns how much the logs tell. `None` while the tour hides them.
fn detail(state: &State, staging: &Staging<'_>) -> Option<Detail> {
    match staging.audience {
        Audience::Lab => Some(Detail::Lab),
        Audience::Tour => staging.primer.shows(Concept::Logs).then(|| Detail::Tour(staging.primer.clone())),
        Audience::Course | Audience::Exercise if staging.is_test => Some(Detail::Exam),
        Audience::Course | Audience::Exercise => Some(Detail::Lesson(named_variables(state))),
    }
}

/// Returns whether the data stands beside the logs. In a test, it would tell which entries are committed.
fn need_for_data(state: &State, staging: &Staging<'_>) -> Need {
    let is_subject = || state.place.is_about_data() || named_variables(state).contains(&Variable::StateMachine);
    match staging.audience {
        Audience::Lab => Need::Always,
        Audience::Tour if staging.primer.shows(Concept::Values) => Need::WithRoom,
        Audience::Course | Audience::Exercise if !staging.is_test && is_subject() => Need::Always,
        Audience::Course if state.place.has_writes() => Need::WithRoom,
        Audience::Tour | Audience::Course | Audience::Exercise => Need::Never,
    }
}

/// Returns the whole logs as the page draws them. `None` if it draws none.
#[cfg(test)]
pub(crate) fn drawn(state: &State) -> Option<raftarium_sim::notation::Picture> {
    let (view, detail) = (&state.run.view, detail(state, &Staging::of(state)).filter(|_| state.place.has_logs())?);
    let marks = Marks::with_fates(state, Fates::default());
    let scene = scene::LogSource { view, marks: &marks, detail: &detail, ledger: None, selection: state.selection() };

    let marked = marks.repairs.iter().map(|repair| raftarium_sim::notation::last_marked(repair).0);
    let columns = 1..=marked.fold(raftarium_sim::notation::cluster::last_index(view), u64::max);
    Some(scene.picture(&window::Window { columns, rows: 0..view.servers.len() }))
}

/// Returns the same marks as [`Marks::of`], but repeats each search only when its result can have changed.
#[hook]
fn use_marks(page: &State) -> Rc<Marks> {
    let side = use_side();
    let state: &State = match &page.run.other {
        Some(other) if side == Side::B => &other.state,
        _ => page,
    };

    let candidates = use_memo(page.panel_version, |_| Candidates::of(state));
    let playing = page.playback.playing.then_some(page.panel_version / OUTLOOK_FRAMES);
    let moment = playing.ok_or(state.run.view.hash);
    let fates = use_memo((Rc::clone(&candidates), page.run.version, moment), |_| Fates::of(state, &candidates));

    use_memo((page.panel_version, fates), |(_, fates)| Marks::with_fates(state, Fates::clone(fates)))
}
