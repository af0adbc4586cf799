//! The answer: the state at the end of the logs, and the chosen incident with its causes, their lines and the next step.
//! The picture and the folds follow.

use std::rc::Rc;

use raftarium_observe::{Certainty, Effect, Incident};
use raftarium_readers::logs::Report;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use crate::browser::clipboard;
use crate::common::header::to_lab;
use crate::state::{About, Dispatch, Extras, NoticeAction, OpenAction, PlaybackAction, RunAction, use_dispatch};
use crate::widgets::count;
use crate::yours::details;
use crate::yours::lanes::Lanes;
use crate::yours::logs::{self, FILES, Logs, choose};
use crate::yours::picture::{title, uncertain};
use crate::yours::replay::{Replay, replay};
use crate::yours::window::Window;

/// More doubts about files than this are folded away.
const DOUBTS: usize = 2;

/// A report, and the person's view of it.
#[derive(Clone)]
pub(super) struct ShownReport {
    pub(super) logs: Logs,
    report: Rc<Report>,
    without_names: Rc<Report>,
    hides_names: bool,
    /// The place of the chosen incident.
    chosen: usize,
}

impl ShownReport {
    pub(super) fn new(logs: Logs, report: Rc<Report>, without_names: Rc<Report>) -> Self {
        Self { chosen: report.main, logs, report, without_names, hides_names: false }
    }

    /// Keeps the names hidden after a log was added or removed.
    pub(super) fn hiding_names_like(self, earlier: Option<&Self>) -> Self {
        Self { hides_names: earlier.is_some_and(|earlier| earlier.hides_names), ..self }
    }

    fn shown(&self) -> &Rc<Report> {
        if self.hides_names { &self.without_names } else { &self.report }
    }
}

impl PartialEq for ShownReport {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(self.shown(), other.shown()) && self.chosen == other.chosen
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) answer: ShownReport,
    pub(super) onchange: Callback<ShownReport>,
    /// Asks for other logs.
    pub(super) again: Callback<MouseEvent>,
    /// Adds files to the logs.
    pub(super) add: Callback<Vec<File>>,
    /// Reads these logs instead.
    pub(super) read: Callback<Logs>,
}

#[component]
pub(super) fn Answered(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let Props { answer, onchange, again, add, read } = props;
    let (report, chosen) = (answer.shown(), answer.chosen);
    let incident = report.incidents.get(chosen);
    let lab = use_memo(answer.clone(), |_| incident.and_then(|incident| replay(report, incident)).map(Rc::new));

    let onhide = {
        let answer = answer.clone();
        onchange.reform(move |event: Event| ShownReport {
            hides_names: event.target_unchecked_into::<HtmlInputElement>().checked(),
            ..answer.clone()
        })
    };

    html! {
        <>
            <h2 class="state">{ format!("{}.", report.state) }</h2>
            if report.incidents.len() > 1 {
                { choice(answer, onchange) }
            }
            <section class="finding">
                { finding(report, chosen) }
                { doubts(report) }
                <div class="ways">
                    if let Some(lab) = &*lab {
                        <button
                            type="button"
                            class="button primary"
                            title={lab.says.clone()}
                            onclick={play(&dispatch, Rc::clone(lab))}
                        >
                            { "Play this in the lab" }
                        </button>
                    }
                    <button type="button" class="button" onclick={copy_all(&dispatch, report)}>
                        { "Copy as text" }
                    </button>
                    <label>
                        <input type="checkbox" checked={answer.hides_names} onchange={onhide} />
                        { " Hide names" }
                    </label>
                    <button type="button" class="button" onclick={choose(FILES)}>{ "Add logs" }</button>
                    { logs::field(add) }
                    <button type="button" class="button" onclick={again}>{ "Other logs" }</button>
                </div>
            </section>
            { details::proof(report, chosen) }
            { details::suspects(report) }
            { details::remedy(&dispatch, incident) }
            if let Some(all) = Window::whole(report) {
                <Lanes report={Rc::clone(report)} {chosen} {all} />
            }
            <div class="part">
                { answer.logs.list(answer.hides_names, read) }
                { details::warnings(report) }
                if incident.is_some() {
                    { in_the_lab(lab.as_deref()) }
                }
            </div>
            <p class="small">
                { report.left_out.as_ref().map(|sentence| format!("{sentence} ")) }
                { "Your logs stay on this computer." }
            </p>
        </>
    }
}

/// Returns the headline and the causes of an incident, and the next things to look at.
fn finding(report: &Report, chosen: usize) -> Html {
    let incident = report.incidents.get(chosen);
    let is_main = chosen == report.main;
    // A single mild incident has no title of its own, because the state above it says more.
    let titled = incident.filter(|incident| incident.effect != Effect::SomeServers || report.incidents.len() > 1);

    // The report's own cause also judges the whole logs, such as an unexplained error beside a harmless handover.
    let causes = incident.iter().flat_map(|incident| &incident.causes).skip(usize::from(is_main));
    let own_next = report.collect_next.iter().filter(|_| is_main);
    let next = Vec::from_iter(own_next.chain(causes.clone().flat_map(|cause| &cause.collect_next)).cloned());

    html! {
        <>
            if let Some(incident) = titled {
                <h3>{ format!("{}.", title(incident)) }</h3>
            }
            <p class="small">{ &report.system }{ incident.map(|incident| format!(" · {}", when(incident))) }</p>
            if is_main {
                { cause(report.cause.certainty, &report.cause.text) }
            }
            { for causes.map(|other| cause(other.certainty, &other.text)) }
            if let Some(rival) = incident.and_then(|incident| incident.rival.as_ref()) {
                <p class="aside">
                    <strong>{ "Also possible: " }</strong>{ &rival.text }
                    <strong>{ " To decide: " }</strong>{ &rival.decides }{ "." }
                </p>
            }
            if !next.is_empty() {
                <p class="aside"><strong>{ "Look at this next: " }</strong>{ next.join("; ") }{ "." }</p>
            }
        </>
    }
}

/// Returns a fold with the origin of the lab's numbers, or with the reason why it can't play an incident.
fn in_the_lab(lab: Option<&Replay>) -> Html {
    const CANNOT: &str = "The lab can't play this incident. It needs a known cause that the simulator can imitate, and \
                          a run that ends like your logs.";
    let Some(lab) = lab else { return details::fold("In the lab", html! { <p class="aside">{ CANNOT }</p> }) };

    let notes = [&lab.says].into_iter().chain(&lab.notes).map(|note| html! { <li>{ note }</li> });
    details::fold("In the lab", html! { <ul class="origins">{ for notes }</ul> })
}

/// Returns a button for each incident. The latest comes first, because a long list scrolls.
fn choice(answer: &ShownReport, onchange: &Callback<ShownReport>) -> Html {
    let incidents = &answer.shown().incidents;
    let button = |(chosen, incident): (usize, &Incident)| {
        let next = ShownReport { chosen, ..answer.clone() };
        html! {
            <button
                type="button"
                class="button"
                aria-pressed={(chosen == answer.chosen).to_string()}
                onclick={onchange.reform(move |_| next.clone())}
            >
                if let Some(from) = incident.from {
                    <small>{ from.clock().split('.').next() }{ " " }</small>
                }
                { title(incident) }
                if incident.lasts {
                    <small>{ if incident.to.is_none() { " still lasts" } else { " fault remains" } }</small>
                }
            </button>
        }
    };
    html! {
        <div class="incidents" role="group" aria-label="Incidents">
            <span>{ format!("{} incidents:", incidents.len()) }</span>
            { for incidents.iter().enumerate().rev().map(button) }
        </div>
    }
}

/// Returns the time of an incident. Its headline has the length.
fn when(incident: &Incident) -> String {
    let day = incident.from.or(incident.to).map(|at| format!("{}, ", at.day())).unwrap_or_default();
    let from = match (uncertain(incident), incident.from) {
        (Some((earliest, latest)), _) => format!("began between {} and {}", earliest.clock(), latest.clock()),
        (None, Some(from)) => format!("began at {}", from.clock()),
        (None, None) => "began before these logs".to_owned(),
    };
    // Only an outage has a line that shows its end.
    let end = if incident.effect == Effect::SomeServers { "was last seen" } else { "ended" };
    let to = incident.to.map_or_else(|| "has no end in these logs".to_owned(), |to| format!("{end} at {}", to.clock()));
    format!("{day}{from}, and {to}")
}

fn cause(certainty: Certainty, text: &str) -> Html {
    let (class, word) = match certainty {
        Certainty::Proved => ("sure proved", "Proved"),
        Certainty::Likely => ("sure", "Likely"),
        Certainty::Unknown => ("sure unknown", "Not shown"),
    };
    html! { <p><span {class}>{ word }</span>{ " " }{ text }</p> }
}

/// Returns the reasons why files could hide or distort something.
fn doubts(report: &Report) -> Html {
    let doubts = &report.doubts;
    let all = doubts.iter().map(|doubt| html! { <p class="aside doubt">{ doubt }</p> });
    if doubts.len() <= DOUBTS {
        return all.collect();
    }
    let summary = format!("{} can hide or distort something", count(doubts.len() as u64, "file", "files"));
    details::fold(&summary, all.collect())
}

fn copy_all(dispatch: &Dispatch, report: &Rc<Report>) -> Callback<MouseEvent> {
    let (dispatch, report) = (dispatch.clone(), Rc::clone(report));
    Callback::from(move |_| copy(&dispatch, &report.text, "The answer was copied as text."))
}

/// Copies a text, and tells the person the result.
pub(super) fn copy(dispatch: &Dispatch, text: &str, success: &'static str) {
    let dispatch = dispatch.clone();
    clipboard::copy(text, move |done| {
        dispatch.emit(if done {
            NoticeAction::Tell(success.to_owned()).into()
        } else {
            NoticeAction::ShowError(About::Command, "The browser does not allow copying here.".to_owned()).into()
        });
    });
}

/// Opens the same situation in the lab, and a better cluster beside it if there is one.
fn play(dispatch: &Dispatch, replay: Rc<Replay>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        to_lab(&dispatch);
        dispatch.emit(PlaybackAction::SetSpeed(replay.speed).into());
        dispatch.emit(OpenAction::Open(Box::new(replay.run.clone().into()), Extras::default()).into());
        if let Some(better) = &replay.better {
            dispatch.emit(RunAction::Compare(better.clone()).into());
        }
        dispatch.emit(PlaybackAction::PlayOrPause.into());
        dispatch.emit(NoticeAction::Tell(format!("{} {}", replay.says, replay.names)).into());
    })
}
