//! The root component.

pub(crate) mod address_bar;
pub(crate) mod announcer;
pub(crate) mod help;
pub(crate) mod keys;
pub(crate) mod light;
pub(crate) mod note;
pub(crate) mod page_settings;
mod pages;
pub(crate) mod remember;
pub(crate) mod saving;
pub(crate) mod shared_run;
pub(crate) mod side;
pub(crate) mod start;
mod symbols;
pub(crate) mod top_bar;
mod uncover;
mod welcome;
pub(crate) mod wishes;

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::core::Instant;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::app::address_bar::use_address;
use crate::app::announcer::Announcer;
use crate::app::help::Help;
use crate::app::light::Light;
use crate::app::note::note_bar;
use crate::app::remember::{last_visit, use_remember};
use crate::app::saving::Saving;
use crate::app::shared_run::{SavedEvents, Warning};
use crate::app::side::{CardPlace, lesson_card, side_panel};
use crate::app::start::first_state;
use crate::app::top_bar::TopBar;
use crate::app::uncover::use_uncover;
use crate::browser::black_box;
use crate::browser::frames::Frames;
use crate::browser::shape::use_shape;
use crate::browser::{document, on_event};
use crate::common::library::dialog::Library;
use crate::common::library::files::use_wanted;
use crate::common::paste::use_paste;
use crate::common::pictures::{RingAndLogs, use_ring_and_logs};
use crate::common::questions::{AnswerBar, ShownAnswer};
use crate::common::share::use_drop;
use crate::facts::progress::Progress;
use crate::lab::actions::first::{self, FirstButtons};
use crate::lab::actions::press::Presses;
use crate::lab::actions::{Palette, Repeats, VerbMenu};
use crate::lab::comparison::{self, versus};
use crate::lab::requests::Clients;
use crate::lab::status::{Checked, Status};
use crate::lab::story::foot::{self, Foot};
use crate::lab::story::{self, Story};
use crate::lab::time_bar::time_bar;
use crate::lab::tools::tickets::Tickets;
use crate::lab::views::views;
use crate::lab::whiteboard::WhiteboardView;
use crate::lab::whiteboard::copy::CopyAnswer;
use crate::learn::attack::{self, attack_bar};
use crate::learn::lecture;
use crate::learn::lecture::editor::Teach;
use crate::learn::lesson::Stage;
use crate::learn::lesson::bar::{LessonBar, task_header};
use crate::learn::lesson::result::ExamResult;
use crate::learn::lesson::task::TaskBar;
use crate::learn::tour;
use crate::state::learn::questions::Answered;
use crate::state::{
    Dialog, Dispatch, News, PanelAction, PlaybackAction, Pointed, Settings, State, Table, Viewpoint, VisitorAction,
    Wanted, latest, set_latest, use_dispatch,
};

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
    use_frames(state.playback.playing, &dispatch);
    // In most frames, only the canvas changes. It gets the time from the context.
    let shown = use_memo(state.page_version, |_| State::clone(&state));
    html! {
        <ContextProvider<Dispatch> context={dispatch}><ContextProvider<Instant> context={state.playback.now}>
            <Page state={shown} />
        </ContextProvider<Instant>></ContextProvider<Dispatch>>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PageProps {
    pub(crate) state: Rc<State>,
}

/// The whole page, with its panels, menus and dialogs.
#[component]
pub(crate) fn Page(PageProps { state }: &PageProps) -> Html {
    let dispatch = use_dispatch();
    let calm = use_memo(state.panel_version, |_| State::clone(state));
    let told = use_memo(state.panel_version, |_| (!calm.has_simple_picture()).then(|| story::Props::of(&calm)));
    let said = use_memo(state.panel_version, |_| told.is_some().then(|| foot::said(&calm)).flatten());
    let first = use_memo(state.panel_version, |_| first::Props::of(&calm.shown()));
    let shape = use_shape();
    use_uncover(&state.panels);

    let RingAndLogs { ring, logs } = use_ring_and_logs(state, &calm);
    let now = state.playback.now.as_micros().to_string();
    let is_lab = !state.has_simple_picture();
    let moment = if state.place.is_learn() || state.playback.playing { None } else { state.time_of_link() };
    let viewpoint = use_memo((state.panel_version, moment), |_| state.viewpoint(moment));

    html! {
        <ContextProvider<ShownAnswer> context={Answered::shown_in(state).cloned()}>
            if let Some(page) = state.place.page() {
                { pages::page(state, page) }
            } else if state.place.tour().is_some() {
                { tour::page(state) }
            } else if let Some(editor) = state.whiteboard() {
                <WhiteboardView editor={Rc::clone(editor)} notice={state.notice.clone()} />
            } else if let Some(attack) = state.place.attack() {
                <key="attack">{ above_main(&dispatch, state) }{ attack::page(state, attack) }</>
            } else if !is_lab {
                // Without a key, Yew would keep the parts of the lab that draw nothing. They still point at the lab's
                // `main` when the new header looks for its place.
                <key="lesson">
                    { above_main(&dispatch, state) }
                    <Stage
                        state={Rc::clone(state)}
                        table={tickets(&calm)}
                        beside={lesson_card(&calm, CardPlace::Beside)}
                        below={lesson_card(&calm, CardPlace::Below)}
                    />
                </>
            } else {
                <key="lab">
                    { above_main(&dispatch, state) }
                    if let Some(told) = &*told {
                        <main class={classes(state)} data-now={now}>
                            <Story ..told.clone() />
                            if state.run.other.is_some() {
                                { versus(&dispatch, state) }
                                { comparison::rings(state) }
                                { views(&calm, told, comparison::logs(state)) }
                            } else {
                                { ring }
                                if let Some(tickets) = tickets(&calm).filter(|_| shape.is_for_others()) {
                                    { tickets }
                                } else {
                                    { views(&calm, told, logs) }
                                }
                            }
                            <div class="doing">
                                if state.run.is_simulated() {
                                    <FirstButtons ..first::Props::clone(&first) />
                                }
                                <Foot notice={state.notice.clone()} said={Option::clone(&said)} />
                                if state.run.other.is_none() && state.run.foreign.is_none() {
                                    <Status rules={Checked::all(&calm.run.view)} run={calm.run.version} />
                                }
                            </div>
                            if let Some(foreign) = &state.run.foreign {
                                { finding(&dispatch, foreign) }
                            } else if state.panels.requests_open && state.run.is_simulated() {
                                { clients(&calm.shown()) }
                            }
                            { side_panel(state, &calm) }
                        </main>
                        { time_bar(state, &calm) }
                    }
                </>
            }
            { lecture::frame(state) }
            <Unseen
                run_version={state.run.version}
                {moment}
                {viewpoint}
                wanted={state.opening.wanted.clone()}
                settings={Settings::of(&state.playback, &state.panels)}
                progress={state.visitor.progress_to_save()}
                news={Rc::clone(&state.news)}
            />
            <Light
                pointed={state.panels.pointed}
                learning={state.place.learning().cloned()}
                views={pointed_views(state)}
            />
            if let Some(request) = state.opening.reading.clone() {
                <ReadingRecording {request} />
            }
            if let Some(menu) = state.panels.menu {
                <VerbMenu key={menu.subject.mark()} {menu} />
            }
            if let Some(open) = state.panels.dialog {
                { dialog(state, open) }
            }
        </ContextProvider<ShownAnswer>>
    }
}

/// Returns the header, and the notes between it and the cluster.
fn above_main(dispatch: &Dispatch, state: &State) -> Html {
    html! {
        <>
            <a class="skip" href="#cluster" onclick={skip()}>{ "Skip to the cluster" }</a>
            { header(dispatch, state) }
            if let Some(reopened) = state.run.reopened.as_ref().filter(|_| state.run.warns) {
                <Warning reopened={Rc::clone(reopened)} />
            }
            if let (Some(task), true) = (state.place.task(), !state.has_simple_picture()) {
                <TaskBar {task} />
            }
            { note_bar(dispatch, &state.place.note()) }
            <Repeats schedule={Rc::clone(&state.run.schedule)} chaos={state.run.chaos} />
        </>
    }
}

/// Returns the tickets, if they take the place of the logs.
fn tickets(state: &State) -> Option<Html> {
    let is_shown = state.panels.table == Table::Tickets;
    is_shown.then(|| html! { <Tickets view={Rc::clone(&state.run.view)} clients={state.run.setup.clients} /> })
}

/// Returns the bar above the cluster.
fn header(dispatch: &Dispatch, state: &State) -> Html {
    html! {
        if let Some(attack) = state.place.attack() {
            { attack_bar(dispatch, attack) }
        } else if let Some(learning) = state.place.learning() {
            <LessonBar learning={Rc::clone(learning)} />
            <AnswerBar />
        } else if let Some(task) = state.lesson_task() {
            { task_header(dispatch, task) }
        } else {
            <TopBar
                offer={state.opening.offer.clone()}
                told={state.place.told().map(|told| AttrValue::from(told.lesson.title.clone()))}
                note={state.place.note()}
                voice={state.visitor.voice}
                ease={state.visitor.ease}
            />
            if state.visitor.is_welcomed() {
                <welcome::Welcome />
            }
        }
    }
}

/// Returns the classes of the main part of the lab.
fn classes(state: &State) -> Classes {
    let is_lab = !state.has_simple_picture();
    let flags = [
        ("staged", is_lab),
        ("reading", is_lab && matches!(state.panels.table, Table::History | Table::Messages | Table::Events)),
        ("comparing", is_lab && state.run.other.is_some()),
        ("learning", !is_lab),
        ("playing", state.playback.playing),
        ("inspected", is_lab && state.panels.fills_side()),
        ("recorded", state.run.foreign.is_some()),
        ("awaiting", state.opening.awaits_build()),
    ];
    let set = flags.into_iter().filter_map(|(name, is_set)| is_set.then_some(name));
    classes!("places", set.collect::<Classes>())
}

fn dialog(state: &State, open: Dialog) -> Html {
    match open {
        Dialog::Palette => html! { <Palette /> },
        Dialog::Library(shelf) => html! { <Library {shelf} /> },
        Dialog::Saving => html! { <Saving /> },
        Dialog::Answer => {
            state.whiteboard().into_iter().map(|editor| html! { <CopyAnswer editor={Rc::clone(editor)} /> }).collect()
        }
        Dialog::SavedEvents => {
            state.run.reopened.iter().map(|reopened| html! { <SavedEvents reopened={Rc::clone(reopened)} /> }).collect()
        }
        Dialog::Result => html! { <ExamResult progress={Rc::clone(&state.visitor.progress)} /> },
        Dialog::Teaching(open) => html! { <Teach {open} results={state.visitor.results.clone()} /> },
        Dialog::Help => html! { <Help /> },
    }
}

fn clients(state: &State) -> Html {
    html! {
        <Clients
            view={Rc::clone(&state.run.view)}
            clients={state.run.setup.clients}
            focus_count={state.panels.request_focus}
            ask_as={state.panels.ask_as}
        />
    }
}

/// Returns the views of all clusters if something is under the pointer. Otherwise, no highlight can change with them.
fn pointed_views(state: &State) -> Vec<Rc<View>> {
    if state.panels.pointed == Pointed::Nothing {
        return Vec::new();
    }
    let other = state.run.other.as_ref().map(|other| Rc::clone(&other.state.run.view));
    std::iter::once(Rc::clone(&state.run.view)).chain(other).collect()
}

#[derive(Properties, PartialEq)]
struct UnseenProps {
    run_version: u64,
    /// The time in the address, while a run in the lab is paused.
    moment: Option<Instant>,
    viewpoint: Rc<Viewpoint>,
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
    use_address(props, &dispatch);
    use_drop(&dispatch);
    use_paste(&dispatch);
    use_wanted(&props.wanted, &dispatch);
    use_remember(props.settings, &props.progress);
    use_ease(&dispatch);
    html! { <Announcer news={Rc::clone(&props.news)} /> }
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
        let frames =
            playing.then(|| Frames::start(move |elapsed| dispatch.emit(PlaybackAction::Frame(elapsed).into())));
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
        let focus = crate::browser::focus::watch_focus();
        move || drop((listener, focus))
    });
}

/// Follows the system's setting for reduced motion.
#[hook]
fn use_ease(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listener = wishes::listen(move || dispatch.emit(VisitorAction::SetEase(wishes::ease()).into()));
        move || drop(listener)
    });
}

/// Opens a menu on a right-click or a long press.
#[hook]
fn use_presses(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let presses = Presses::start(move |menu| dispatch.emit(PanelAction::ShowMenu(Some(menu)).into()));
        move || drop(presses)
    });
}
