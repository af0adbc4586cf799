//! Runs the search of "What goes wrong?", and shows its progress.
//!
//! Each search has a worker of its own, because ending a worker is the only way to give its memory back. The search
//! advances in slices, so the page itself can run it where no worker starts.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Interval;
use js_sys::Date;
use raftarium_sim::whiteboard::{Harm, HarmSearch, Whiteboard, read};
use serde::{Deserialize, Serialize};
use yew::prelude::*;

use super::solver::Query;
use super::what_if::SEARCH;
use crate::browser::focus;
use crate::browser::worker::{self, Calculation};
use crate::state::lab::whiteboard::BoardAction;
use crate::state::use_dispatch;
use crate::widgets::progress::progress;

/// The start of a worker's task. The query follows it.
pub(crate) const TASK: &str = "harm ";
/// Few people wait longer. The search then states the bounds that it has covered.
const BUDGET_MS: f64 = 20_000.0;
/// The tab of a phone survives this much.
const BUDGET_BYTES: usize = 128 << 20;
/// A page that searches by itself still answers a key within this time.
const PAGE_SLICE_MS: f64 = 30.0;
/// Nobody could read the numbers if a worker reported them more often.
const WORKER_SLICE_MS: f64 = 250.0;

/// The state of a search after a slice.
#[derive(Serialize, Deserialize)]
enum Report {
    /// `spent` is the used part of the time budget, from 0 to 1.
    Progress {
        sentence: String,
        spent: f64,
    },
    Finished(Box<Harm>),
    Failed,
}

/// A search with its clock.
struct TimedSearch {
    search: HarmSearch,
    started_ms: f64,
}

impl TimedSearch {
    fn start(query: &Query) -> Option<Self> {
        let whiteboard = Whiteboard::at(read(&query.text).ok()?, query.step);
        Some(Self { search: whiteboard.search_harm().with_memory(BUDGET_BYTES), started_ms: Date::now() })
    }

    fn advance(&mut self, slice_ms: f64) -> Report {
        let end = Date::now() + slice_ms;
        loop {
            if let Some(harm) = self.search.advance() {
                return Report::Finished(Box::new(harm));
            }

            let now = Date::now();
            let spent = (now - self.started_ms) / BUDGET_MS;
            if spent >= 1.0 {
                return Report::Finished(Box::new(self.search.give_up()));
            }
            if now >= end {
                return Report::Progress { sentence: self.search.progress().to_string(), spent };
            }
        }
    }
}

/// Searches to the end, and reports to the page after each slice. Runs in the worker.
pub(crate) fn serve(query: &str) {
    // The first report tells the page that the worker has started.
    tell(&Report::Progress { sentence: String::new(), spent: 0.0 });

    let query = worker::decode::<Query>(query);
    let Some(mut search) = query.as_ref().and_then(TimedSearch::start) else { return tell(&Report::Failed) };
    loop {
        let report = search.advance(WORKER_SLICE_MS);
        tell(&report);
        if matches!(report, Report::Finished(_)) {
            return;
        }
    }
}

fn tell(report: &Report) {
    worker::tell(&worker::encode(report));
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) query: Query,
}

/// Searches for as long as it is on the page.
#[component]
pub(super) fn Searching(Props { query }: &Props) -> Html {
    let dispatch = use_dispatch();
    let latest = use_state(|| None::<Report>);
    let onreport = {
        let (dispatch, latest) = (dispatch.clone(), latest.setter());
        Callback::from(move |report| match report {
            Report::Finished(harm) => dispatch.emit(BoardAction::Searched(Rc::from(harm)).into()),
            other => latest.set(Some(other)),
        })
    };
    use_search(query, onreport);

    let cancel = dispatch.reform(|_| {
        focus(SEARCH);
        BoardAction::CancelSearch.into()
    });
    let (sentence, spent) = match &*latest {
        Some(Report::Progress { sentence, spent }) => (sentence.as_str(), *spent),
        Some(Report::Failed) => return failure(cancel),
        Some(Report::Finished(_)) | None => ("", 0.0),
    };
    html! {
        <>
            <h2>{ "Searching for the shortest run that does harm …" }</h2>
            { progress("Time used by the search", spent, cancel) }
            <p class="muted">{ format!("The search takes at most {} seconds. {sentence}", BUDGET_MS as u32 / 1_000) }</p>
        </>
    }
}

fn failure(onclick: Callback<MouseEvent>) -> Html {
    html! {
        <div class="buttons">
            <p role="alert">{ "The search has failed, perhaps for lack of memory. Try fewer servers." }</p>
            <button type="button" class="button" {onclick}>{ "Close" }</button>
        </div>
    }
}

#[hook]
fn use_search(query: &Query, onreport: Callback<Report>) {
    let has_workers = use_state_eq(|| true);
    let setter = has_workers.setter();
    let onrefusal = Callback::from(move |()| setter.set(false));

    use_effect_with((query.clone(), *has_workers), move |(query, has_workers)| {
        let running = if *has_workers {
            (in_worker(query, onreport, &onrefusal), None)
        } else {
            (None, Some(in_page(query, onreport)))
        };
        move || drop(running)
    });
}

/// Starts a worker. Calls `onrefusal` if the browser doesn't let it start.
fn in_worker(query: &Query, onreport: Callback<Report>, onrefusal: &Callback<()>) -> Option<Calculation> {
    let task = format!("{TASK}{}", worker::encode(query));
    let has_started = Cell::new(false);
    let refuse = onrefusal.clone();

    let worker = Calculation::start(&task, move |message| match worker::decode(&message) {
        Some(report) => {
            has_started.set(true);
            onreport.emit(report);
        }
        None if has_started.get() => onreport.emit(Report::Failed),
        None => refuse.emit(()),
    });
    worker.inspect_err(|_| onrefusal.emit(())).ok()
}

fn in_page(query: &Query, onreport: Callback<Report>) -> Interval {
    let mut running = TimedSearch::start(query);
    Interval::new(0, move || {
        let Some(search) = &mut running else { return };
        let report = search.advance(PAGE_SLICE_MS);
        if matches!(report, Report::Finished(_)) {
            running = None;
        }
        onreport.emit(report);
    })
}
