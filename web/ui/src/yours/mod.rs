//! "Your cluster": people drop the logs of a real cluster, and the page tells why it took no writes.

mod answer;
mod details;
pub(crate) mod finding;
mod lanes;
mod logs;
mod picture;
pub(crate) mod recording;
mod replay;
mod status;
mod window;

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use raftarium_observe::status::Summary;
use raftarium_readers::logs::Explained;
use web_sys::File;
use yew::prelude::*;

use crate::browser::reader::{Task, use_reader};
use crate::browser::{document, fetch, files, focus};
use crate::common::header::{Tab, places};
use crate::state::{About, Dispatch, Notice, NoticeAction, use_dispatch};
use crate::widgets::progress::progress;
use crate::yours::answer::{Answered, ShownReport};
use crate::yours::logs::{FILES, Logs, choose, on_chosen};

/// The logs of an example, next to the page.
const EXAMPLE: [&str; 3] = ["node-a.log", "node-b.log", "node-c.log"];
/// The id of the field for a folder.
const FOLDER: &str = "log-folder";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The files that somebody has dropped.
    pub(crate) files: Rc<Vec<File>>,
    pub(crate) notice: Option<Rc<Notice>>,
}

#[derive(Clone)]
enum Phase {
    Start,
    /// The earlier answer returns if the reading fails or is cancelled.
    Reading {
        logs: Logs,
        earlier: Option<ShownReport>,
    },
    /// The logs are of an unknown system, with their first lines.
    Unknown(Vec<String>),
    /// The text is a list of members or a status.
    Status(Summary),
    Answer(ShownReport),
}

impl Phase {
    /// Returns the answer that is shown, or that was shown before the reading began.
    fn answer(&self) -> Option<ShownReport> {
        match self {
            Self::Answer(answer) => Some(answer.clone()),
            Self::Reading { earlier, .. } => earlier.clone(),
            Self::Start | Self::Unknown(_) | Self::Status(_) => None,
        }
    }

    /// Returns the logs to which further logs are added.
    fn logs(&self) -> Logs {
        match self {
            Self::Answer(answer) => answer.logs.clone(),
            Self::Reading { logs, .. } => logs.clone(),
            Self::Start | Self::Unknown(_) | Self::Status(_) => Logs::default(),
        }
    }
}

thread_local! {
    /// The last answer. People return to it from the lab.
    static LAST: RefCell<Option<ShownReport>> = const { RefCell::new(None) };
}

/// The whole place, with its own bar.
#[component]
pub(crate) fn YourCluster(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let phase = use_state(|| LAST.with_borrow(|last| last.clone().map_or(Phase::Start, Phase::Answer)));
    let answer = phase.answer();
    {
        let answer = answer.clone();
        use_effect(move || LAST.set(answer));
    }
    // Each phase replaces the button that had the focus.
    use_effect_with(std::mem::discriminant(&*phase), |_| {
        if document().active_element().is_none_or(|active| active.tag_name() == "BODY") {
            focus("yours");
        }
    });

    let read = {
        let (phase, dispatch, answer) = (phase.setter(), dispatch.clone(), answer.clone());
        Callback::from(move |logs: Logs| {
            // A notice is about the previous files.
            dispatch.emit(NoticeAction::DismissNotice.into());
            phase.set(if logs.files.is_empty() {
                Phase::Start
            } else {
                Phase::Reading { logs, earlier: answer.clone() }
            });
        })
    };
    let open = {
        let logs = phase.logs();
        read.reform(move |files| logs.with(files))
    };
    let example = {
        let (open, dispatch) = (read.reform(Logs::of_example), dispatch.clone());
        Callback::from(move |_: MouseEvent| fetch_example(Vec::new(), open.clone(), dispatch.clone()))
    };
    let go_back = {
        let (phase, answer) = (phase.setter(), answer.clone());
        Callback::from(move |()| phase.set(answer.clone().map_or(Phase::Start, Phase::Answer)))
    };
    let finished = {
        let (logs, phase, dispatch, go_back) = (phase.logs(), phase.setter(), dispatch.clone(), go_back.clone());
        Callback::from(move |result| match result {
            Ok(Explained::Known { report, without_names }) => {
                let new = ShownReport::new(logs.clone(), report.into(), without_names.into());
                phase.set(Phase::Answer(new.hiding_names_like(answer.as_ref())));
            }
            Ok(Explained::Unknown(lines)) => phase.set(Phase::Unknown(lines)),
            Ok(Explained::Status(summary)) => phase.set(Phase::Status(summary)),
            Err(failure) => {
                go_back.emit(());
                dispatch.emit(NoticeAction::ShowError(About::Address, failure).into());
            }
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
    let onchange = {
        let phase = phase.setter();
        Callback::from(move |answer| phase.set(Phase::Answer(answer)))
    };
    html! {
        <>
            <header class="bar">
                { places(&dispatch, Tab::Yours(again.clone())) }
            </header>
            <main class="yours" id="yours" tabindex="-1">
                { match &*phase {
                    Phase::Start => start(&open, &example),
                    Phase::Reading { logs, .. } => html! {
                        <ReadingLogs files={logs.files.clone()} {finished} cancel={go_back.reform(drop)} />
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
                            { start(&open, &example) }
                        </>
                    },
                    Phase::Status(summary) => html! { <>{ status::view(&dispatch, summary) }{ start(&open, &example) }</> },
                    Phase::Answer(given) => html! { <Answered answer={given.clone()} {onchange} {again} add={open} {read} /> },
                } }
                if let Some(notice) = &props.notice {
                    <p class="notice" role="status">{ &notice.text }</p>
                }
            </main>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ReadingProps {
    files: Vec<File>,
    finished: Callback<Result<Explained, String>>,
    cancel: Callback<MouseEvent>,
}

/// Reads the logs until the component disappears.
#[component]
fn ReadingLogs(props: &ReadingProps) -> Html {
    let part = use_reader(Task::logs(&props.files), props.finished.clone());
    html! {
        <section>
            <h2>{ if part < 1.0 { "Reading your logs" } else { "Looking for the cause" } }</h2>
            { progress("Part of the logs", part, props.cancel.clone()) }
        </section>
    }
}

/// Returns a duration as the answer writes it.
fn length(time: Duration) -> String {
    match time.as_secs_f64() {
        seconds if seconds < 1.0 => format!("{} ms", time.as_millis()),
        seconds if seconds < 90.0 => format!("{seconds:.1} s"),
        seconds if seconds < 5400.0 => format!("{:.0} min", seconds / 60.0),
        seconds => format!("{:.1} h", seconds / 3600.0),
    }
}

/// Asks for logs.
fn start(open: &Callback<Vec<File>>, example: &Callback<MouseEvent>) -> Html {
    let oninput = {
        let open = open.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<web_sys::HtmlTextAreaElement>().value();
            // One typed letter is no log.
            let is_complete = is_pasted(&event) || text.contains('\n') || text.len() > 80;
            if is_complete && !text.trim().is_empty() {
                open.emit(vec![files::of_text("pasted text", &text)]);
            }
        })
    };
    html! {
        <section>
            <h2>{ "Why was your cluster down?" }</h2>
            <p>{ "Drop the logs of its servers here: etcd, Consul, Vault, Nomad or rqlite. One server is enough to begin, and more servers tell more." }</p>
            <p class="small">{ "Files, folders, .zip and .tar.gz all work. So do CSV and JSON exports, and the debug bundles of Consul, Vault and Nomad." }</p>
            <div class="ways">
                <button type="button" class="button primary" onclick={choose(FILES)}>{ "Choose logs" }</button>
                <button type="button" class="button" onclick={choose(FOLDER)}>{ "Choose a folder" }</button>
                <button type="button" class="button" onclick={example}>{ "Show an example" }</button>
                { logs::field(open) }
                <input id={FOLDER} type="file" webkitdirectory=true aria-label="Folder to explain" hidden=true onchange={on_chosen(open)} />
            </div>
            <textarea rows="5" spellcheck="false" aria-label="Log lines" placeholder="Or paste log lines here, or the output of a command such as etcdctl endpoint status" {oninput} />
            <p class="small">{ "Your logs stay on this computer. The page reads them without a server. In a terminal: " }<code>{ "raftarium explain a.log b.log c.log" }</code></p>
        </section>
    }
}

/// Whether a text was pasted or dropped into a field. The clipboard of a phone's keyboard types all its words at once.
fn is_pasted(event: &InputEvent) -> bool {
    let Some(event) = wasm_bindgen::JsCast::dyn_ref::<InputEvent>(event) else { return false };
    event.input_type().starts_with("insertFrom") || event.data().is_some_and(|text| text.trim().contains(' '))
}

/// Fetches the logs of the example that follow the `fetched` ones, and opens all of them.
fn fetch_example(fetched: Vec<File>, open: Callback<Vec<File>>, dispatch: Dispatch) {
    let Some(name) = EXAMPLE.get(fetched.len()) else { return open.emit(fetched) };
    fetch::text(&format!("outages/{name}"), move |text| {
        let Some(text) = text else {
            let failure = "The example could not be loaded. Check your connection, and try again.";
            return dispatch.emit(NoticeAction::ShowError(About::Address, failure.to_owned()).into());
        };
        fetch_example([&fetched[..], &[files::of_text(name, &text)]].concat(), open.clone(), dispatch.clone());
    });
}
