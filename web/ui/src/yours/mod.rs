//! "Your cluster": people drop the logs of a real cluster, and the page tells why it had no leader.

pub(crate) mod finding;
mod lanes;
mod reading;
mod replay;

use std::cell::RefCell;
use std::rc::Rc;

use raftarium_observe::{Certainty, Code, Log, Report, explain};
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use crate::app::top_bar::brand;
use crate::browser::{clipboard, element, fetch, files};
use crate::state::learning::Turn;
use crate::state::{About, Action, Dispatch, Notice, Shelf, latest, on, use_dispatch};
use crate::yours::lanes::Lanes;

/// The logs of an example, next to the page.
const EXAMPLE: [&str; 3] = ["node-a.log", "node-b.log", "node-c.log"];
/// The id of the field for files.
const FILES: &str = "log-files";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The files that somebody has dropped.
    pub(crate) files: Rc<Vec<File>>,
    pub(crate) notice: Option<Rc<Notice>>,
}

#[derive(Clone)]
enum Phase {
    Start,
    /// The part that is done, from 0 to 1.
    Reading(f64),
    /// The logs are of an unknown system, with their first lines.
    Unknown(Vec<String>),
    Answer(Answer),
}

#[derive(Clone)]
struct Answer {
    report: Rc<Report>,
    /// The same report without names, if the person wants it.
    hidden: Option<Rc<Report>>,
}

thread_local! {
    /// The last answer. People return to it from the lab.
    static LAST: RefCell<Option<Answer>> = const { RefCell::new(None) };
}

/// The whole place, with its own bar.
#[component]
pub(crate) fn YourCluster(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let phase = use_state(|| LAST.with_borrow(|last| last.clone().map_or(Phase::Start, Phase::Answer)));
    {
        let answer = match &*phase {
            Phase::Answer(answer) => Some(answer.clone()),
            _ => None,
        };
        use_effect(move || LAST.set(answer));
    }
    let show = {
        let phase = phase.setter();
        Callback::from(move |logs: Vec<Log>| {
            phase.set(match explain(logs) {
                Ok(report) => Phase::Answer(Answer { report: Rc::new(report), hidden: None }),
                Err(unknown) => Phase::Unknown(unknown.lines),
            });
        })
    };
    let open = {
        let (phase, show, dispatch) = (phase.setter(), show.clone(), dispatch.clone());
        Callback::from(move |files: Vec<File>| {
            let (phase, show, dispatch) = (phase.clone(), show.clone(), dispatch.clone());
            phase.set(Phase::Reading(0.0));
            spawn_local(async move {
                let told = phase.clone();
                match reading::read(&files, move |part| told.set(Phase::Reading(part))).await {
                    Ok(logs) => show.emit(logs),
                    Err(name) => {
                        phase.set(Phase::Start);
                        let words = format!("“{name}” can't be read.");
                        dispatch.emit(Action::Complain(About::Address, words));
                    }
                }
            });
        })
    };
    {
        let open = open.clone();
        use_effect_with(Rc::clone(&props.files), move |files| {
            if !files.is_empty() {
                open.emit(files.to_vec());
            }
        });
    }
    let again = {
        let phase = phase.setter();
        Callback::from(move |_: MouseEvent| phase.set(Phase::Start))
    };
    html! {
        <>
            <header class="bar yours-bar">
                { brand() }
                <button type="button" class="button" onclick={on(&dispatch, Action::ShowLibrary(Some(Shelf::Lessons)))}>{ "Learn" }</button>
                <button type="button" class="button" onclick={to_lab(&dispatch)}>{ "Lab" }</button>
                <button type="button" class="button current" aria-current="page" onclick={again.clone()}>{ "Your cluster" }</button>
            </header>
            <main class="yours" id="yours" tabindex="-1">
                { match &*phase {
                    Phase::Start => start(&open, &show),
                    Phase::Reading(part) => html! {
                        <section><h2>{ "Reading your logs" }</h2><progress max="1" value={part.to_string()} aria-label="Part of the logs" /></section>
                    },
                    Phase::Unknown(lines) => html! {
                        <>
                            <section role="alert">
                                <h2>{ "This is no log of etcd, Consul, Vault, Nomad or rqlite." }</h2>
                                if !lines.is_empty() {
                                    <p>{ "It begins with:" }</p>
                                    <pre class="odd">{ lines.join("\n") }</pre>
                                }
                            </section>
                            { start(&open, &show) }
                        </>
                    },
                    Phase::Answer(given) => answer(&dispatch, given, &phase, &again),
                } }
                if let Some(notice) = &props.notice {
                    <p class="notice" role="status">{ &notice.text }</p>
                }
            </main>
        </>
    }
}

/// Returns to the lab, or to the lesson that was open.
fn to_lab(dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.emit(Action::ShowYours(None));
        if latest().learning.is_some() {
            dispatch.emit(Action::Learn(Turn::Lab));
        }
    })
}

/// Asks for logs.
fn start(open: &Callback<Vec<File>>, show: &Callback<Vec<Log>>) -> Html {
    let choose = Callback::from(|_: MouseEvent| {
        if let Some(input) = element(FILES) {
            wasm_bindgen::JsCast::unchecked_into::<HtmlInputElement>(input).click();
        }
    });
    let onchange = {
        let open = open.clone();
        Callback::from(move |event: Event| {
            let files = files::all_chosen(&event.target_unchecked_into());
            if !files.is_empty() {
                open.emit(files);
            }
        })
    };
    let example = {
        let show = show.clone();
        Callback::from(move |_: MouseEvent| fetch_example(show.clone()))
    };
    let oninput = {
        let show = show.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<web_sys::HtmlTextAreaElement>().value();
            // One typed letter is no log.
            if text.contains('\n') || text.len() > 80 {
                let mut log = Log::new("pasted text");
                log.read(text.as_bytes());
                show.emit(vec![log]);
            }
        })
    };
    html! {
        <section>
            <h2>{ "Why did your cluster have no leader?" }</h2>
            <p>{ "Drop the logs of its servers here: etcd, Consul, Vault, Nomad or rqlite. One server is enough to begin, and more servers tell more." }</p>
            <div class="ways">
                <button type="button" class="button primary" onclick={choose}>{ "Choose logs" }</button>
                <button type="button" class="button" onclick={example}>{ "Show an example" }</button>
                <input id={FILES} type="file" multiple=true aria-label="Logs to explain" hidden=true {onchange} />
            </div>
            <textarea rows="5" spellcheck="false" aria-label="Log lines" placeholder="Or paste log lines here" {oninput} />
            <p class="small">{ "Your logs stay on this computer. The page reads them without a server. In a terminal: " }<code>{ "raftarium explain a.log b.log c.log" }</code></p>
        </section>
    }
}

/// Fetches the logs of the example one after the other.
fn fetch_example(show: Callback<Vec<Log>>) {
    fn next(mut logs: Vec<Log>, show: Callback<Vec<Log>>) {
        let Some(name) = EXAMPLE.get(logs.len()) else { return show.emit(logs) };
        let rest = RefCell::new(Some((std::mem::take(&mut logs), show)));
        fetch::text(&format!("outages/{name}"), move |text| {
            let Some((mut logs, show)) = rest.borrow_mut().take() else { return };
            let mut log = Log::new(*name);
            log.read(text.unwrap_or_default().as_bytes());
            logs.push(log);
            next(logs, show);
        });
    }
    next(Vec::new(), show);
}

/// Shows the answer, with its proof.
fn answer(dispatch: &Dispatch, given: &Answer, phase: &UseStateHandle<Phase>, again: &Callback<MouseEvent>) -> Html {
    let report = given.hidden.as_ref().unwrap_or(&given.report);
    let copy = {
        let (dispatch, report) = (dispatch.clone(), Rc::clone(report));
        Callback::from(move |_: MouseEvent| {
            let dispatch = dispatch.clone();
            clipboard::copy(&report.text(), move |done| {
                dispatch.emit(if done {
                    Action::Tell("The answer was copied as text.".to_owned())
                } else {
                    Action::Complain(About::Command, "The browser does not allow copying here.".to_owned())
                });
            });
        })
    };
    let onhide = {
        let (phase, report) = (phase.setter(), Rc::clone(&given.report));
        Callback::from(move |event: Event| {
            let hides = event.target_unchecked_into::<HtmlInputElement>().checked();
            let hidden = hides.then(|| Rc::new(Report::clone(&report).without_names()));
            phase.set(Phase::Answer(Answer { report: Rc::clone(&report), hidden }));
        })
    };
    let proof = match (report.cause.certainty, report.evidence.is_empty()) {
        (_, true) => String::new(),
        (Certainty::Proved, _) => format!("Proved by {}", report.evidence.join(", ")),
        (Certainty::Likely, _) => format!("Likely, because of {}", report.evidence.join(", ")),
        (Certainty::Unknown, _) => format!("Known from {}", report.evidence.join(", ")),
    };
    html! {
        <>
            <section class="finding">
                <h2 class={(!report.gaps.is_empty()).then_some("out")}>{ format!("{}.", report.headline) }</h2>
                if let [gap] = &report.gaps[..] {
                    <p class="small">{ report.when(gap) }</p>
                }
                <p>{ &report.cause.text }</p>
                if !report.remedy.is_empty() && report.cause.code != Code::NoFault {
                    <p><strong>{ "What to do: " }</strong>{ &report.remedy }</p>
                }
                if !report.collect_next.is_empty() {
                    <p><strong>{ "Look at this next: " }</strong>{ report.collect_next.join("; ") }{ "." }</p>
                }
                <div class="ways">
                    if let Some(replay) = replay::replay(report) {
                        <button type="button" class="button primary" title="The same number of servers, with the same fault" onclick={play(dispatch, replay)}>{ "Play this in the lab" }</button>
                    }
                    <button type="button" class="button" onclick={copy}>{ "Copy as text" }</button>
                    <label><input type="checkbox" checked={given.hidden.is_some()} onchange={onhide} />{ " Hide names" }</label>
                    <button type="button" class="button" onclick={again.clone()}>{ "Other logs" }</button>
                </div>
                <p class="small">{ format!("{} · {proof} · Your logs stay on this computer.", report.system) }</p>
                if !report.unused.is_empty() {
                    <p class="small">{ format!("Nothing about Raft is in {}.", report.unused.join(", ")) }</p>
                }
            </section>
            <Lanes report={Rc::clone(report)} />
        </>
    }
}

/// Opens the same situation in the lab, and a better cluster beside it.
fn play(dispatch: &Dispatch, replay: replay::Replay) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.emit(Action::ShowYours(None));
        if latest().learning.is_some() {
            dispatch.emit(Action::Learn(Turn::Lab));
        }
        dispatch.emit(Action::Open(Box::new(replay.run.clone().into()), Vec::new()));
        if let Some(better) = &replay.better {
            dispatch.emit(Action::Compare(better.clone()));
        }
        dispatch.emit(Action::PlayOrPause);
    })
}
