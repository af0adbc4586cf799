//! The root component.

pub(crate) mod announcer;
pub(crate) mod help;
pub(crate) mod keys;
pub(crate) mod light;
pub(crate) mod page_settings;
pub(crate) mod remember;
pub(crate) mod rules;
pub(crate) mod saving;
pub(crate) mod shared_run;
pub(crate) mod top_bar;
pub(crate) mod wishes;

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use raftarium_sim::View;
use raftarium_sim::core::Instant;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::actions::inspector::Inspector;
use crate::actions::press::Presses;
use crate::actions::{Palette, Repeats, VerbMenu};
use crate::app::announcer::Announcer;
use crate::app::help::Help;
use crate::app::light::Light;
use crate::app::remember::{kept_task, last_visit, use_remember};
use crate::app::rules::{Checked, Rules};
use crate::app::saving::Saving;
use crate::app::shared_run::{SavedEvents, Warning};
use crate::app::top_bar::TopBar;
use crate::attack::{AttackPanel, attack_bar, clusters};
use crate::browser::black_box;
use crate::browser::frames::Frames;
use crate::browser::shape::use_shape;
use crate::browser::{document, location, on_event, prefers_reduced_motion, window};
use crate::clients::Clients;
use crate::cluster::Cluster;
use crate::common::share::use_drop;
use crate::compare::{ChooseForm, halves, versus};
use crate::facts::numbering::Numbering;
use crate::facts::progress::{EXAM, Progress};
use crate::learn::data::data;
use crate::learn::result::ExamResult;
use crate::learn::task::task_bar;
use crate::learn::{BeatPanel, LessonBar};
use crate::logs::Log;
use crate::logs::machines::Machines;
use crate::logs::tickets::Tickets;
use crate::operate::Operate;
use crate::state::address::{self, Address, Asked, YOURS};
use crate::state::attack::Attack;
use crate::state::learning::Learning;
use crate::state::{
    About, Action, Dialog, Dispatch, News, Panel, Pointed, Settings, Shelf, State, Table, Wanted, latest, set_latest,
    use_dispatch,
};
use crate::stories::library::{Library, use_wanted};
use crate::teach::Teach;
use crate::time::events::Events;
use crate::time::space_time::SpaceTime;
use crate::time::{are_beside, time_bar};
use crate::yours::YourCluster;
use crate::yours::finding::finding;
use crate::yours::recording::ReadingRecording;

/// Owns the state.
#[component]
pub(crate) fn App() -> Html {
    let state = use_reducer_eq(|| {
        let state = last_visit(first_state());
        set_latest(&state);
        state
    });
    let dispatcher = state.dispatcher();
    let dispatch: Dispatch = use_callback((), move |action, ()| dispatcher.dispatch(action));
    use_frames(state.playing, &dispatch);
    html! {
        <ContextProvider<Dispatch> context={dispatch}><ContextProvider<Instant> context={state.now}>
            <Page state={Rc::new(State::clone(&state))} />
        </ContextProvider<Instant>></ContextProvider<Dispatch>>
    }
}

#[derive(Properties, PartialEq)]
struct PageProps {
    state: Rc<State>,
}

/// The whole page, with its panels, menus and dialogs.
#[component]
fn Page(PageProps { state }: &PageProps) -> Html {
    let dispatch = use_dispatch();
    let panels = use_memo(state.panel_version, |_| State::clone(state));
    let gone = use_memo(state.panel_version, |_| panels.overwritten());
    let mistaken = use_memo(Rc::clone(&state.view), |_| state.mistaken());
    let losses = use_memo(Rc::clone(&panels.view), |_| panels.view.status().losses().to_string());
    let shape = use_shape();
    let messages = are_beside(state);
    let low = if shape.is_wide() { !shape.high } else { panels.space_time_open };

    html! {
        <>
            if let Some(files) = &state.yours {
                <YourCluster files={Rc::clone(files)} notice={state.notice.clone()} />
            } else {
            <a class="skip" href="#cluster" onclick={skip()}>{ "Skip to the cluster" }</a>
            if let Some(attack) = state.attack() {
                { attack_bar(&dispatch, attack) }
            } else if let Some(learning) = &state.learning {
                <LessonBar learning={Rc::clone(learning)} />
            } else {
                <TopBar
                    setup={Rc::clone(&state.setup)}
                    notice={state.notice.clone()}
                    chaos={state.chaos}
                    offer={state.offer.clone()}
                    told={state.told.as_ref().map(|told| AttrValue::from(told.lesson.title.clone()))}
                    voice={state.voice}
                    ease={state.ease}
                />
            }
            if let Some(reopened) = state.reopened.as_ref().filter(|_| state.warns) {
                <Warning reopened={Rc::clone(reopened)} />
            }
            if let Some(task) = state.task {
                { task_bar(&dispatch, task) }
            }
            <Repeats schedule={Rc::clone(&state.schedule)} />
            <main class={classes(state)} data-now={state.now.as_micros().to_string()}>
                if let Some(attack) = state.attack() {
                    { clusters(state, attack) }
                } else if state.other.is_some() {
                    { versus(&dispatch, state) }
                    { halves(state) }
                } else {
                    <Cluster
                        view={Rc::clone(&state.view)}
                        setup={Rc::clone(&state.setup)}
                        selection={state.selection}
                        pointed={state.pointed}
                        ease={state.ease}
                        {mistaken}
                        cargo={state.learning.as_ref().map(|_| state.cargo()).unwrap_or_default()}
                    />
                    if state.table == Table::Tickets {
                        <Tickets view={Rc::clone(&panels.view)} clients={state.setup.clients} />
                    } else if state.table == Table::Machines && state.learning.is_none() {
                        <Machines view={Rc::clone(&panels.view)} {low} />
                    } else if state.has_logs() {
                        <Log view={Rc::clone(&panels.view)} selection={panels.selection} {gone} low={low && state.learning.is_none()} roomy={state.learning.is_some()} />
                    }
                }
                if let (Some(foreign), None) = (&state.foreign, &state.learning) {
                    { finding(&dispatch, foreign) }
                } else if state.learning.is_none() {
                    { clients(&panels.shown()) }
                } else if state.has_data() {
                    { data(&panels.view) }
                }
                if messages {
                    <section class="panel messages" aria-labelledby="messages-title">
                        <h2 id="messages-title">{ "Messages over time" }</h2>
                        <SpaceTime state={State::clone(&panels)} />
                    </section>
                }
                if state.other.is_none() && state.learning.is_none() && state.foreign.is_none() {
                    <Rules rules={Checked::all(&panels.view)} losses={String::clone(&losses)} run={panels.run_version} />
                }
                if state.learning.is_some() {
                    // A lesson has no other panels.
                } else if state.has_open(Panel::Compare) {
                    <ChooseForm setup={Rc::clone(&state.setup)} />
                } else if state.has_open(Panel::Operate) {
                    <Operate status={panels.view.status()} operating={Rc::clone(&state.operating)} />
                } else if state.has_open(Panel::Events) {
                    <Events count={panels.shown().record_count()} run={panels.run_version} servers={panels.shown().view.servers.len()} numbering={Numbering::of(&panels.shown().view)} why={panels.why.clone()} />
                } else if state.inspects() {
                    { inspector(&panels.shown()) }
                }
            </main>
            if let Some(attack) = state.attack() {
                <AttackPanel attack={attack.clone()} view={Rc::clone(&state.view)} playing={state.playing} over={attack.ends().is_some_and(|end| state.now >= end)} notice={state.notice.clone()} />
            } else if let Some(learning) = &state.learning {
                <BeatPanel learning={Rc::clone(learning)} notice={state.notice.clone()} view={Rc::clone(&state.view)} />
            } else {
                { time_bar(state, &panels) }
            }
            }
            <Unseen run_version={state.run_version} moment={Some(state.now).filter(|now| !state.playing && *now > Instant::ZERO && state.learning.is_none())} wanted={state.wanted.clone()} settings={state.settings()} progress={progress(state)} news={Rc::clone(&state.news)} />
            <Light pointed={state.pointed} learning={state.learning.clone()} views={pointed_views(state)} />
            if let Some(request) = state.reading.clone() {
                <ReadingRecording {request} />
            }
            if let Some(menu) = state.menu {
                <VerbMenu key={menu.subject.mark()} {menu} />
            }
            if let Some(open) = state.dialog {
                { dialog(state, open) }
            }
        </>
    }
}

/// Returns the classes of the main part of the page.
fn classes(state: &State) -> Classes {
    let is_lab = state.learning.is_none();
    let taught = match state.learning.as_deref() {
        Some(Learning::Lesson(taught)) => Some(taught),
        _ => None,
    };
    let question = taught.and_then(|taught| taught.question());
    let picks = question.is_some_and(|it| it.mark.is_some() || it.choices.iter().any(|choice| choice.server.is_some()));
    let flags = [
        ("comparing", is_lab && state.other.is_some()),
        ("learning", !is_lab),
        ("playing", state.playing),
        ("inspected", is_lab && (state.panel.is_some() || state.inspects())),
        ("picking", picks),
        ("examining", question.is_some() && taught.is_some_and(|taught| taught.number() >= EXAM)),
    ];
    let set = flags.into_iter().filter_map(|(name, is_set)| is_set.then_some(name));
    classes!("places", set.collect::<Classes>(), state.attack().map(Attack::class))
}

fn dialog(state: &State, open: Dialog) -> Html {
    match open {
        Dialog::Palette => html! { <Palette /> },
        Dialog::Library(shelf) => html! { <Library {shelf} /> },
        Dialog::Saving => html! { <Saving /> },
        Dialog::SavedEvents => {
            state.reopened.iter().map(|reopened| html! { <SavedEvents reopened={Rc::clone(reopened)} /> }).collect()
        }
        Dialog::Result => html! { <ExamResult progress={Rc::clone(&state.progress)} /> },
        Dialog::Teaching(open) => html! { <Teach {open} results={state.results.clone()} /> },
        Dialog::Help => html! { <Help /> },
    }
}

/// Returns the progress to store. `None` until a first visitor has decided how to begin.
fn progress(state: &State) -> Option<Rc<Progress>> {
    let decided = !state.attack().is_some_and(|attack| attack.welcomes);
    decided.then(|| Rc::clone(&state.progress))
}

fn clients(state: &State) -> Html {
    html! { <Clients view={Rc::clone(&state.view)} clients={state.setup.clients} propose_to={state.propose_to} ask_as={state.ask_as} /> }
}

fn inspector(state: &State) -> Html {
    html! { <Inspector view={Rc::clone(&state.view)} selection={state.selection} sheet={state.sheet.clone()} why={state.why.clone()} chaos={state.chaos} /> }
}

/// Returns the views of all clusters if something is under the pointer. Otherwise, no highlight can change with them.
fn pointed_views(state: &State) -> Vec<Rc<View>> {
    if state.pointed == Pointed::Nothing {
        return Vec::new();
    }
    let other = state.other.as_ref().map(|other| Rc::clone(&other.state.view));
    std::iter::once(Rc::clone(&state.view)).chain(other).collect()
}

#[derive(Properties, PartialEq)]
struct UnseenProps {
    run_version: u64,
    /// The moment at which a run in the lab is paused, unless it is the start.
    moment: Option<Instant>,
    /// The lesson that is being fetched.
    wanted: Option<Rc<Wanted>>,
    settings: Settings,
    progress: Option<Rc<Progress>>,
    news: Rc<News>,
}

/// The invisible parts of the page, such as keyboard shortcuts and saved settings.
#[component]
fn Unseen(props: &UnseenProps) -> Html {
    let dispatch = use_dispatch();
    use_keys(&dispatch);
    use_presses(&dispatch);
    use_address(props.run_version, props.wanted.is_some(), props.moment, &dispatch);
    use_drop(&dispatch);
    use_wanted(&props.wanted, &dispatch);
    use_remember(props.settings, &props.progress);
    use_ease(&dispatch);
    html! { <Announcer news={Rc::clone(&props.news)} /> }
}

/// Opens the run in the address bar and applies the saved preferences. For an invalid address, opens the default run
/// and shows an error. Without an address, a first visit begins with a question, and the course continues at its last beat.
fn first_state() -> State {
    let by_link = location::text().len() > 1;
    let (task, link) = kept_task().unzip();
    let mut state = first_run(&link.unwrap_or_else(location::text));
    state.task = task;
    state.playing |= task.is_some() && state.yours.is_none() && !prefers_reduced_motion();
    state.voice = wishes::voice();
    state.ease = wishes::ease();
    match wishes::progress() {
        None if !by_link => {
            state.welcome();
            return state;
        }
        progress => {
            let progress = progress.unwrap_or_default();
            if let Some((name, beat)) = progress.place.clone().filter(|_| !by_link) {
                state.wanted = Some(Rc::new(Wanted { beat, ..Wanted::new(Shelf::Lessons, name) }));
            }
            if let Some(number) = progress.attack.filter(|_| !by_link) {
                state.wanted = Some(Rc::new(Wanted::new(Shelf::Attacks, number.to_string())));
            }
            state.progress = Rc::new(progress);
        }
    }
    if state.wanted.is_some() {
        state.playing = false;
        state.learning = Some(Rc::new(Learning::Loading));
    }
    state
}

fn first_run(link: &str) -> State {
    let playing = !prefers_reduced_motion();
    let default = || State::new(Address::default().setup(), playing);
    match address::parse(link) {
        Ok(Asked::Lesson(wanted)) => {
            // The run is paused until the lesson is loaded.
            let mut state = State::new(Address::default().setup(), false);
            state.wanted = Some(Rc::new(wanted));
            state
        }
        Ok(Asked::Result(link)) => {
            let mut state = State::new(Address::default().setup(), false);
            state.add_results(&link);
            state
        }
        Ok(Asked::Yours) => {
            let mut state = State::new(Address::default().setup(), false);
            state.yours = Some(Rc::default());
            state
        }
        Ok(Asked::Run(stored, schedule)) => match State::reopen(*stored, schedule, playing) {
            Ok(state) => state,
            Err(error) => {
                let mut state = default();
                state.complain(About::Address, format!("The run cannot be shown: {error}."));
                state
            }
        },
        Err(error) => {
            let mut state = default();
            state.complain(error.about(), error.to_string());
            state
        }
    }
}

/// Moves the focus to the cluster. The address does not change, because it contains the run.
fn skip() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| {
        event.prevent_default();
        crate::browser::focus("cluster");
    })
}

/// Advances the time with every frame while the run plays.
#[hook]
fn use_frames(playing: bool, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with(playing, move |&playing| {
        let frames = playing.then(|| Frames::start(move |elapsed| dispatch.emit(Action::Frame(elapsed))));
        move || drop(frames)
    });
}

/// Handles the keyboard shortcuts of the whole page.
#[hook]
fn use_keys(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listener = on_event(document(), "keydown", move |event| {
            let Ok(event) = event.dyn_into::<KeyboardEvent>() else { return };
            if black_box::has_failed() {
                return;
            }
            let meaning = keys::meaning(&event, &latest());
            if let Some(action) = meaning {
                event.prevent_default();
                dispatch.emit(action);
            }
        });
        let focus = crate::common::focus::watch_focus();
        move || drop((listener, focus))
    });
}

/// Follows the system's setting for reduced motion.
#[hook]
fn use_ease(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listener = wishes::listen(move || dispatch.emit(Action::SetEase(wishes::ease())));
        move || drop(listener)
    });
}

/// Opens a menu on a right-click or a long press.
#[hook]
fn use_presses(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let presses = Presses::start(move |menu| dispatch.emit(Action::ShowMenu(Some(menu))));
        move || drop(presses)
    });
}

/// Keeps the address bar in sync with the run, and with the moment at which it is paused. A new run appears there at once.
/// Later changes follow after a short delay, because a run with many commands takes a while to encode. The delay is longer
/// while the run plays.
#[hook]
fn use_address(run_version: u64, waits: bool, moment: Option<Instant>, dispatch: &Dispatch) {
    const GATHER_MS: u32 = 300;
    const GATHER_PLAYING_MS: u32 = 1_000;
    let shown = use_mut_ref(String::new);
    let written = use_mut_ref(|| None::<u64>);
    let to_dispatch = dispatch.clone();
    let to_show = Rc::clone(&shown);
    use_effect_with((run_version, waits, moment), move |&(run_version, waits, moment)| {
        let write = move || {
            let link = latest().link(moment);
            match link {
                Ok(link) => {
                    // "Your cluster" is a place of its own, and the browser's Back button returns from there.
                    if link == YOURS && location::text() != link {
                        location::push(&link);
                    } else {
                        location::write(&link);
                    }
                    *to_show.borrow_mut() = link;
                }
                Err(error) => to_dispatch.emit(Action::Complain(
                    About::Address,
                    format!("The address bar has no link to this run: {error}."),
                )),
            }
        };
        let begins = latest().begins() && written.borrow_mut().replace(run_version) != Some(run_version);
        let timeout = if waits {
            None
        } else if begins {
            write();
            None
        } else {
            Some(Timeout::new(if moment.is_some() { GATHER_MS } else { GATHER_PLAYING_MS }, write))
        };
        move || drop(timeout)
    });
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listener = on_event(window(), "hashchange", move |event| {
            // The delayed write above can come between a change of the address and its event. It then overwrites an entry
            // of the history, and a lesson would add its address again, which drops the entries for the Forward button.
            match address::parse(&location::accept(&event)) {
                Ok(Asked::Run(stored, schedule)) => dispatch.emit(Action::Open(stored, schedule)),
                Ok(Asked::Lesson(wanted)) => dispatch.emit(Action::Want(wanted)),
                Ok(Asked::Result(link)) => dispatch.emit(Action::AddResults(link)),
                Ok(Asked::Yours) => dispatch.emit(Action::ShowYours(Some(Vec::new()))),
                Err(error) => {
                    location::write(&shown.borrow());
                    dispatch.emit(Action::Complain(error.about(), error.to_string()));
                }
            }
        });
        move || drop(listener)
    });
}
