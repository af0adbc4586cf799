//! The bar at the top of the page.

use std::rc::Rc;

use raftarium_sim::Setup;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::note::note_field;
use crate::app::page_settings::PageSettings;
use crate::browser::random;
use crate::common::header::{Tab, places, settings_and_help};
use crate::common::share::share;
use crate::lab::tools::menu::explore_menu;
use crate::state::address::{Address, SERVERS, parse_seed, parse_servers};
use crate::state::learn::lesson::Turn;
use crate::state::news::Voice;
use crate::state::{
    About, Action, BoardAction, Dispatch, Ease, Notice, NoticeAction, Offer, OpenAction, Page, PanelAction,
    PlaceAction, Shelf, on, use_dispatch,
};
use crate::widgets::choice::Choice;
use crate::widgets::drop::{drop_down, drop_item};
use crate::widgets::icon::{Picture, icon};

/// The id of the panel for new runs.
const NEW_RUN: &str = "new-run";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) setup: Rc<Setup>,
    pub(crate) notice: Option<Rc<Notice>>,
    /// The run of the last visit.
    pub(crate) offer: Option<Rc<Offer>>,
    /// The title of the lesson that was left for the lab.
    pub(crate) told: Option<AttrValue>,
    /// The note in the links to this run.
    pub(crate) note: AttrValue,
    pub(crate) voice: Voice,
    pub(crate) ease: Ease,
}

/// The name of the page, and the main buttons.
#[component]
pub(crate) fn TopBar(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let settings = html! { <PageSettings voice={props.voice} ease={props.ease} /> };
    let sharing = html! { <>{ note_field(&dispatch, &props.note) }{ share(&dispatch) }</> };
    html! {
        <header class="bar lab-bar">
            { places(&dispatch, Tab::Lab) }
            if let Some(offer) = &props.offer {
                <button type="button" class="button offer" title={format!("Your last run: {}", offer.words)} onclick={on(&dispatch, OpenAction::TakeOffer)}>
                    { "Continue last run" }
                </button>
            }
            if let Some(title) = &props.told {
                <button type="button" class="button offer" {title} onclick={on(&dispatch, PlaceAction::Learn(Turn::Return))}>{ "Back to the lesson" }</button>
            }
            { drop_down(NEW_RUN, "New run", html! { "New run" }, new_run(&dispatch, Address::of(&props.setup), &props.notice)) }
            <button
                type="button"
                class="button"
                title="Open this moment on the whiteboard: edit the logs, and take each step yourself"
                onclick={on(&dispatch, BoardAction::TakeMoment(None))}
            >
                <span class="narrow-only">{ icon(Picture::Pencil) }</span>
                <span class="word">{ "Whiteboard" }</span>
            </button>
            { explore_menu(&dispatch) }
            { drop_down("share", "Share", html! { "Share" }, sharing) }
            <button
                type="button"
                class="button search"
                aria-haspopup="dialog"
                aria-keyshortcuts="/ Control+K"
                title="Search all actions (/)"
                onclick={on(&dispatch, PanelAction::ShowPalette(true))}
            >
                { icon(Picture::Search) }<span class="word">{ "Search" }</span>
            </button>
            { settings_and_help(settings, on(&dispatch, PanelAction::ShowHelp(true))) }
        </header>
    }
}

/// Returns the fields for the seed and the number of servers, and other ways to start.
fn new_run(dispatch: &Dispatch, address: Address, notice: &Option<Rc<Notice>>) -> Html {
    let item = |name: &'static str, key: Option<&'static str>, action: Action| {
        drop_item(NEW_RUN, name, key, on(dispatch, action))
    };
    let wrong = notice.as_ref().filter(|notice| matches!(notice.about, About::Seed | About::Servers));
    html! {
        <>
            <SeedField {address} wrong={notice.as_ref().is_some_and(|notice| notice.about == About::Seed)} />
            { servers_field(dispatch, address) }
            if let Some(wrong) = wrong {
                <p class="wrong" id="wrong">{ &wrong.text }</p>
            }
            { item("Start from the beginning", None, OpenAction::Begin(address).into()) }
            { item("Lessons…", None, PanelAction::ShowLibrary(Some(Shelf::Lessons)).into()) }
            { item("Scenarios…", Some("o"), PanelAction::ShowLibrary(Some(Shelf::Scenarios)).into()) }
            { item("Broken rules…", Some("b"), PanelAction::ShowLibrary(Some(Shelf::Mistakes)).into()) }
            { drop_item(NEW_RUN, "Type or paste logs…", None, on(dispatch, BoardAction::Resume)) }
            { item("Compare two clusters…", None, PanelAction::Choose(true).into()) }
            { item("Explain the logs of a real cluster…", None, PlaceAction::ShowPage(Some(Page::yours())).into()) }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    address: Address,
    /// Whether the typed seed is invalid. It stays in the field until it is corrected.
    wrong: bool,
}

/// The field for the seed, with a button for a random one.
#[component]
fn SeedField(props: &FieldProps) -> Html {
    let dispatch = use_dispatch();
    let text = use_state_eq(|| props.address.seed.to_string());
    {
        let text = text.setter();
        use_effect_with((props.address, props.wrong), move |&(address, wrong)| {
            if !wrong {
                text.set(address.seed.to_string());
            }
        });
    }
    let oninput = {
        let text = text.setter();
        Callback::from(move |event: InputEvent| text.set(event.target_unchecked_into::<HtmlInputElement>().value()))
    };
    let onchange = {
        let (dispatch, address) = (dispatch.clone(), props.address);
        Callback::from(move |event: Event| {
            let given = event.target_unchecked_into::<HtmlInputElement>().value();
            dispatch.emit(match parse_seed(&given) {
                Ok(seed) if seed == address.seed => NoticeAction::DismissNotice.into(),
                Ok(seed) => OpenAction::Begin(Address { seed, ..address }).into(),
                Err(error) => NoticeAction::Complain(About::Seed, error.to_string()).into(),
            });
        })
    };
    // Enter triggers `onchange`, which is enough.
    let onsubmit = Callback::from(|event: SubmitEvent| event.prevent_default());
    let draw = {
        let address = props.address;
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(OpenAction::Begin(Address { seed: random::seed(), ..address }).into())
        })
    };
    html! {
        <form class="row" {onsubmit}>
            <label for="seed">{ "Seed" }</label>
            <input
                id="seed"
                type="text"
                inputmode="numeric"
                autocomplete="off"
                spellcheck="false"
                size="10"
                value={(*text).clone()}
                aria-invalid={props.wrong.then_some("true")}
                aria-describedby={props.wrong.then_some("wrong")}
                {oninput}
                {onchange}
            />
            <button type="button" class="inside" aria-label="New seed" title="New seed" onclick={draw}>{ icon(Picture::Dice) }</button>
        </form>
    }
}

/// The field for the number of servers.
fn servers_field(dispatch: &Dispatch, address: Address) -> Html {
    let dispatch = dispatch.clone();
    let onchoose = Callback::from(move |given: String| {
        dispatch.emit(match parse_servers(&given) {
            Ok(servers) => OpenAction::Begin(Address { servers, ..address }).into(),
            Err(error) => NoticeAction::Complain(About::Servers, error.to_string()).into(),
        });
    });
    let text = |count: u32| AttrValue::from(count.to_string());
    let options = SERVERS.map(|count| (text(count), text(count))).collect::<Vec<_>>();
    html! {
        <div class="row">
            <label for="servers">{ "Servers" }</label>
            <Choice id="servers" value={text(address.servers)} {options} {onchoose} />
        </div>
    }
}
