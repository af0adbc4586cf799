//! The bar with the position in a lecture, and the bar that leads back from a detour.

use std::rc::Rc;

use yew::prelude::*;

use crate::state::learn::lecture::{LecturePosition, Left, Spot};
use crate::state::learn::teaching::Teaching;
use crate::state::{Action, Dispatch, LectureAction, Page, PanelAction, PlaceAction, on, use_dispatch};
use crate::widgets::drop::{drop_down, drop_item};
use crate::widgets::icon::{Picture, icon};

/// The id of the panel with all parts.
const PLAN: &str = "lecture-plan";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) seat: Rc<LecturePosition>,
}

#[component]
pub(super) fn LectureBar(Props { seat }: &Props) -> Html {
    let dispatch = use_dispatch();
    let step = |name: &'static str, picture: Picture, to: Option<LecturePosition>| {
        let onclick = to.map(|seat| on(&dispatch, seat));
        let is_last = onclick.is_none().then_some("true");
        html! {
            <button type="button" class="inside" aria-label={name} title={name} aria-disabled={is_last} {onclick}>
                { icon(picture) }
            </button>
        }
    };
    let show_code = on(&dispatch, PanelAction::Teach(Some(Teaching::Code)));

    html! {
        <nav class="lecture-bar" aria-label="Lecture">
            { step("Previous part", Picture::Back, seat.previous()) }
            { step("Next part", Picture::Forward, seat.next()) }
            { drop_down(PLAN, "Parts of the lecture", position(seat), plan(&dispatch, seat)) }
            { segments(seat) }
            <button type="button" class="button" aria-keyshortcuts="q" title="QR code (q)" onclick={show_code}>
                { "QR code" }
            </button>
        </nav>
    }
}

fn position(seat: &LecturePosition) -> Html {
    let lecture = seat.lecture();
    let (place, title) = match (seat.spot, seat.part()) {
        (Spot::Part(index), Some(part)) => (format!("Part {} of {}", index + 1, lecture.parts.len()), part.heading()),
        (Spot::End, _) => ("End".to_owned(), lecture.heading().to_owned()),
        _ => ("Start".to_owned(), lecture.heading().to_owned()),
    };
    html! { <><strong>{ place }</strong>{ " " }<span dir="auto">{ title }</span></> }
}

/// Returns a stripe for each part. Its width is its share of the time.
fn segments(seat: &LecturePosition) -> Html {
    let here = match seat.spot {
        Spot::Part(index) => Some(index),
        Spot::End => Some(usize::MAX),
        Spot::Title | Spot::Questions | Spot::Key => None,
    };
    let segment = |(index, minutes): (usize, u32)| {
        let class = classes!((Some(index) == here).then_some("here"), (Some(index) < here).then_some("past"));
        html! { <span {class} style={format!("flex:{}", minutes.max(1))} /> }
    };
    let minutes = seat.lecture().parts.iter().map(|part| part.minutes);
    html! { <span class="stripes" aria-hidden="true">{ for minutes.enumerate().map(segment) }</span> }
}

fn plan(dispatch: &Dispatch, seat: &LecturePosition) -> Html {
    let item = |spot: Spot, name: String| {
        html! {
            <button
                type="button"
                class="item"
                popovertarget={PLAN}
                popovertargetaction="hide"
                aria-current={(spot == seat.spot).then_some("step")}
                onclick={on(dispatch, seat.published.at(spot))}
            >
                { name }
            </button>
        }
    };
    let parts = seat.lecture().parts.iter().enumerate();
    html! {
        <>
            { item(Spot::Title, "Start".to_owned()) }
            { for parts.map(|(index, part)| item(Spot::Part(index), format!("{}. {}", index + 1, part.heading()))) }
            { item(Spot::End, "End, and your result".to_owned()) }
            { drop_item(PLAN, "Leave the lecture", None, on(dispatch, PlaceAction::ShowPage(Some(Page::Map)))) }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct WayBackProps {
    pub(super) left: Left,
}

#[component]
pub(super) fn WayBack(WayBackProps { left }: &WayBackProps) -> Html {
    let dispatch = use_dispatch();
    let (name, back): (_, Action) = match left {
        Left::Lecture(bookmark) => ("Back to the lecture", LectureAction::Go(bookmark.clone()).into()),
        Left::Editor => ("Back to the editor", PlaceAction::ShowPage(Some(Page::Teach)).into()),
    };
    let stay = on(&dispatch, LectureAction::Stay);

    html! {
        <nav class="lecture-bar detour" aria-label="Lecture">
            <button type="button" class="button" onclick={on(&dispatch, back)}>{ icon(Picture::Back) }{ name }</button>
            <button type="button" class="inside" aria-label="Hide this bar" onclick={stay}>
                { icon(Picture::Close) }
            </button>
        </nav>
    }
}
