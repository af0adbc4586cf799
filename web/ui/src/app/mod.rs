//! The root component.

pub(crate) mod address_bar;
pub(crate) mod announcer;
mod double_press;
pub(crate) mod help;
pub(crate) mod keys;
mod lab_page;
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
use crate::app::double_press::use_double_press_guard;
use crate::app::help::Help;
use crate::app::lab_page::{LabPage, tickets};
use crate::app::light::Light;
use crate::app::remember::{last_visit, use_remember};
use crate::app::saving::Saving;
use crate::app::shared_run::SavedEvents;
use crate::app::side::{CardPlace, lesson_card};
use crate::app::start::first_state;
use crate::app::uncover::use_uncover;
use crate::browser::black_box;
use crate::browser::frames::Frames;
use crate::browser::{document, on_event};
use crate::common::library::dialog::Library;
use crate::common::library::files::use_wanted;
use crate::common::paste::use_paste;
use crate::common::questions::{AnswerBar, ShownAnswer};
use crate::common::share::use_drop;
use crate::lab::actions::press::Presses;
use crate::lab::actions::{Palette, VerbMenu};
use crate::lab::whiteboard::WhiteboardView;
use crate::lab::whiteboard::copy::CopyAnswer;
use crate::learn::attack::{self, attack_bar};
use crate::learn::lecture;
use crate::learn::lecture::editor::Teach;
use crate::learn::lesson::Lesson;
use crate::learn::lesson::bar::LessonBar;
use crate::learn::lesson::result::ExamResult;
use crate::learn::tour;
use crate::progress::Progress;
use crate::state::learn::lesson::Learning;
use crate::state::learn::questions::Answered;
use crate::state::{
    Dialog, Dispatch, News, PanelAction, Place, PlaybackAction, Pointed, Settings, State, Viewpoint, VisitorAction,
    Wanted, latest, set_latest, use_dispatch,
};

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
    use_uncover(&state.panels);

    // The address has the moment only while a run in the lab is paused.
    let learning = state.place.learning();
    let moment = if learning.is_some() || state.playback.playing { None } else { state.time_of_link() };
    let viewpoint = use_memo((state.panel_version, moment), |_| state.viewpoint(moment));
    let news_label = state.place.tour().map_or("Announcements", |tour| tour.language().page("announcements"));

    html! {
        <ContextProvider<ShownAnswer> context={Answered::shown_in(state).cloned()}>
            { place(&dispatch, state, &calm) }
            { lecture::frame(state) }
            <Unseen
                run_version={state.run.version}
                {moment}
                {viewpoint}
                wanted={state.opening.wanted.clone()}
                settings={Settings::of(&state.playback, &state.panels)}
                progress={state.visitor.progress_to_save()}
                news={Rc::clone(&state.news)}
                news_label={news_label.to_owned()}
            />
            <Light
                pointed={state.panels.pointed}
                learning={learning.cloned()}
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

/// Returns the header and the main part of the open place. `calm` may be a few frames old.
///
/// Each place has its own key. Otherwise, Yew would keep the parts of the previous place that draw nothing. They would still
/// point at its `main` when the new header looks for its position.
fn place(dispatch: &Dispatch, state: &Rc<State>, calm: &Rc<State>) -> Html {
    let skip_link = html! { <a class="skip" href="#cluster" onclick={skip()}>{ "Skip to the cluster" }</a> };

    match &state.place {
        Place::Cover(cover) => pages::page(state, &cover.page),
        Place::Lab(lab) => match state.whiteboard() {
            Some(editor) => {
                html! { <WhiteboardView editor={Rc::clone(editor)} notice={state.notice.clone()} onward={state.lectures.next_in_lecture()} /> }
            }
            None => html! {
                <key="lab">
                    { skip_link }
                    { lab_page::header(dispatch, state, lab) }
                    <LabPage state={Rc::clone(state)} calm={Rc::clone(calm)} />
                </>
            },
        },
        Place::Learn(learning) => match &**learning {
            Learning::Lesson(lesson) if lesson.tour().is_some() => tour::page(state),
            Learning::Attack(attack) => html! {
                <key="attack">{ skip_link }{ attack_bar(dispatch, attack) }{ attack::page(state, attack) }</>
            },
            Learning::Loading | Learning::Lesson(_) | Learning::Task { .. } => html! {
                <key="lesson">
                    { skip_link }
                    <LessonBar learning={Rc::clone(learning)} />
                    <AnswerBar />
                    <Lesson
                        state={Rc::clone(state)}
                        table={tickets(calm)}
                        beside={lesson_card(calm, CardPlace::Beside)}
                        below={lesson_card(calm, CardPlace::Below)}
                    />
                </>
            },
        },
    }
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
    news_label: AttrValue,
}

/// The invisible parts of the page, such as keyboard shortcuts and saved settings.
#[component]
fn Unseen(props: &UnseenProps) -> Html {
    let dispatch = use_dispatch();
    use_double_press_guard();
    use_keys(&dispatch);
    use_presses(&dispatch);
    use_address(props, &dispatch);
    use_drop(&dispatch);
    use_paste(&dispatch);
    use_wanted(&props.wanted, &dispatch);
    use_remember(props.settings, &props.progress);
    use_accessibility(&dispatch);
    html! { <Announcer news={Rc::clone(&props.news)} label={&props.news_label} /> }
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
fn use_accessibility(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listener =
            wishes::listen(move || dispatch.emit(VisitorAction::SetAccessibility(wishes::accessibility()).into()));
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
