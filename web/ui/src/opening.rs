//! The HTML that browsers need without the program: the opening view, the pictures of its [`election`], the first
//! screens of the tour, and the header of "Build".
//!
//! The first three are pictures of the page that visitors see before the program arrives. All four are files in the
//! repository, because rendering them takes a native build of the page.

mod election;
mod sketch;

use std::fs;
use std::path::Path;
use std::rc::Rc;

use raftarium_sim::core::Instant;
use serde_json::Value;
use yew::LocalServerRenderer;
use yew::prelude::*;

use crate::app::App;
use crate::app::page_settings::{DARK, LARGE, LETTERS, work_item};
use crate::browser::size::ASSUMED;
use crate::common::header::{BUILD, Way, help_and_settings, navigation};
use crate::common::library::chapters::ARTICLE;
use crate::fixture;
use crate::learn::tour;
use crate::state::learn::lesson::Turn;
use crate::state::learn::tour::Language;
use crate::state::page::{MAP, YOURS};
use crate::state::{Dispatch, PlaceAction, State, set_latest};
use crate::widgets::dialog::close_button;
use crate::widgets::geometry::Size;

/// The sizes of the tour's ring in windows of 390×664, 412×780, 1280×720 and 1440×900 pixels. The layout of a ring depends
/// on its size, so the page scales the closest ring. The servers then hardly move when the program takes over.
const RING_SIZES: [Size; 4] = [
    Size { width: 370.0, height: 240.0 },
    Size { width: 392.0, height: 345.0 },
    Size { width: 723.0, height: 474.0 },
    Size { width: 817.0, height: 650.0 },
];

/// `web/build/bundle.mjs` puts the buttons of "Build" into the slot, and `header.js` adds the behaviour.
#[component]
fn HeaderOfBuild() -> Html {
    let addresses = [ARTICLE, MAP, "#lab", "#whiteboard", "#questions", "build/", YOURS];
    let ways = addresses.map(|address| Way::Link(format!("../{address}").into()));
    let switches = [DARK, LARGE, LETTERS].iter().map(|switch| switch.checkbox(false, Callback::noop()));
    let settings = switches.chain([work_item()]).collect();
    let further = html! { <><hr />{ help_and_settings(Callback::noop(), settings) }</> };
    html! {
        <>
            <header class="bar lab-bar">
                { navigation(BUILD, ways, further) }
                <slot />
            </header>
            <dialog id="help" class="help brief" aria-labelledby="help-title">
                <div class="head">
                    <h2 id="help-title">{ "Help" }</h2>
                    { close_button(Callback::noop()) }
                </div>
                <h3>{ "Keys" }</h3>
                <dl class="keys" />
            </dialog>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ScreenProps {
    state: Rc<State>,
}

#[component]
fn TourScreen(ScreenProps { state }: &ScreenProps) -> Html {
    html! {
        <ContextProvider<Dispatch> context={Dispatch::noop()}>
            <ContextProvider<Instant> context={state.playback.now}>{ tour::page(state) }</ContextProvider<Instant>>
        </ContextProvider<Dispatch>>
    }
}

#[derive(Properties, PartialEq)]
struct TemplateProps {
    tag: String,
    browsers: String,
    title: String,
    offer: String,
    screens: String,
}

/// The screens of one language, with the words that `static/tour-opening.js` needs to choose and to offer it.
#[component]
fn TourTemplate(props: &TemplateProps) -> Html {
    html! {
        <template
            class="tour-opening"
            lang={props.tag.clone()}
            title={props.title.clone()}
            data-browsers={props.browsers.clone()}
            data-offer={props.offer.clone()}
        >
            { Html::from_html_unchecked(props.screens.clone().into()) }
        </template>
    }
}

/// Renders a screen with a ring for each of the [`RING_SIZES`].
fn screen_with_all_rings(state: &Rc<State>) -> String {
    let screens = RING_SIZES.map(|size| render_at::<TourScreen>(state, size));
    let rings: String = screens.iter().map(|screen| element_in(screen, "ring")).collect();
    screens[0].replacen(element_in(&screens[0], "ring"), &rings, 1)
}

/// Renders a screen as if each of its measured elements had this size.
fn render_at<C: BaseComponent<Properties = ScreenProps>>(state: &Rc<State>, size: Size) -> String {
    set_latest(state);
    ASSUMED.set(Some(size));
    let screen = render::<C>(ScreenProps { state: Rc::clone(state) });
    ASSUMED.set(None);
    screen
}

/// Returns the first element with this class in rendered HTML.
fn element_in<'a>(html: &'a str, class: &str) -> &'a str {
    const ATTRIBUTE: &str = " class=\"";
    let has_class = |at: &usize| {
        let classes = html[at + ATTRIBUTE.len()..].split('"').next();
        classes.is_some_and(|classes| classes.split(' ').any(|one| one == class))
    };
    let attribute = html.match_indices(ATTRIBUTE).map(|(at, _)| at).find(has_class).expect(class);
    let rest = &html[html[..attribute].rfind('<').expect("a tag")..];

    // The element ends where it has as many end tags of its name as start tags.
    let name = rest[1..].split(' ').next().expect("a name");
    let (start, end) = (format!("<{name}"), format!("</{name}>"));
    let mut candidates = rest.match_indices(&end).map(|(at, _)| &rest[..at + end.len()]);
    candidates.find(|element| element.matches(&start).count() == element.matches(&end).count()).expect("an end tag")
}

/// Renders the tour up to its first move, which only the program can make.
fn first_screens(language: &Language) -> String {
    let mut screens = String::new();
    let mut state = fixture::tour(&format!("#tour&lang={}", language.tag));
    loop {
        screens += &screen_with_all_rings(&state);
        if state.place.lesson().expect("the tour").question().is_some() {
            break;
        }
        state = fixture::after(state, [PlaceAction::Learn(Turn::Next).into()]);
    }

    let file: Value = serde_json::from_str(&fixture::tour_file(&language.tag)).expect("JSON");
    let browsers: Vec<String> = serde_json::from_value(file["language"]["browsers"].clone()).expect("a list of tags");
    render::<TourTemplate>(TemplateProps {
        tag: language.tag.clone(),
        browsers: browsers.join(" ").to_lowercase(),
        title: language.page("title").to_owned(),
        offer: language.identity.offer.clone(),
        screens,
    })
}

fn render<C: BaseComponent>(props: C::Properties) -> String {
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    let render = LocalServerRenderer::<C>::with_props(props).hydratable(false).render();
    tokio::task::LocalSet::new().block_on(&runtime, render) + "\n"
}

/// Checks that a file of the repository has this `html`.
fn assert_current(file: &str, html: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(file);
    if raftarium_kit::should_update() {
        fs::write(&path, html).expect("the folder is there");
    }
    assert!(
        fs::read_to_string(path).is_ok_and(|kept| kept == html),
        "{file} differs from the page. Run `cargo xtask generate`"
    );
}

#[test]
fn generated_opening_view_matches_the_page() {
    let opening = render::<App>(());
    for part in ["Raftarium", "S1", "S5", "<svg", "Crash the leader", "Take the tour"] {
        assert!(opening.contains(part), "{part} is missing in {opening}");
    }
    assert_current("static/opening.html", &opening);
}

#[test]
fn generated_first_screens_match_the_tour() {
    let state = fixture::tour("#tour");
    let languages = state.place.tour().expect("the tour").languages();
    let templates: String = languages.iter().map(first_screens).collect();

    for screen in ["welcome", "leader"] {
        assert_eq!(templates.matches(&format!("data-screen=\"{screen}\"")).count(), languages.len(), "{screen}");
    }
    assert_current("static/opening-tour.html", &templates);
}

#[test]
fn generated_header_of_build_matches_the_page() {
    assert_current("web/build/header.html", &render::<HeaderOfBuild>(()));
}
