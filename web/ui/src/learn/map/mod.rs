//! The map of "Learn": one button that continues the course, the path with the learner's place on it, and what lies beside it.

mod beyond;
mod path;
mod tour;

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::focus;
use crate::common::header::{Tab, places};
use crate::common::library::files::use_list;
use crate::common::library::shelf::Card;
use crate::progress::Progress;
use crate::progress::path::Station;
use crate::state::{Dispatch, Notice, PlaceAction, Shelf, State, use_dispatch};

const TITLE: &str = "map-title";

#[derive(Properties, PartialEq)]
struct Props {
    progress: Rc<Progress>,
    notice: Option<Rc<Notice>>,
}

/// The data from which the map is drawn.
struct Course<'a> {
    dispatch: &'a Dispatch,
    progress: &'a Progress,
    /// The station at which the learner continues.
    next: Station,
    /// Both lists are empty while they load.
    attacks: &'a [Card],
    lessons: &'a [Card],
}

/// Returns the whole page.
pub(crate) fn page(state: &State) -> Html {
    html! { <Map progress={Rc::clone(&state.visitor.progress)} notice={state.notice.clone()} /> }
}

#[component]
fn Map(Props { progress, notice }: &Props) -> Html {
    let dispatch = &use_dispatch();
    let (attacks, lessons) = (use_list(Shelf::Attacks), use_list(Shelf::Lessons));
    use_effect_with((), |()| focus(TITLE));

    let onkeydown = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                dispatch.emit(PlaceAction::ShowPage(None).into());
            }
        })
    };
    let failure = attacks.as_ref().err().or(lessons.as_ref().err()).or(notice.as_ref().map(|notice| &notice.text));
    let [attacks, lessons] = [&attacks, &lessons].map(|list| list.as_ref().map_or(&[][..], |list| &list.cards));
    let course = Course { dispatch, progress, next: Station::next(progress), attacks, lessons };

    html! {
        <>
            <header class="bar">{ places(dispatch, Tab::Learn) }</header>
            <main class="map" tabindex="-1" {onkeydown}>
                if let Some(failure) = failure {
                    <p class="notice wrong" role="alert">{ failure }</p>
                }
                <h2 id={TITLE} tabindex="-1">{ "Learn Raft" }</h2>
                <div class="levels">{ course.go_on() }{ course.path() }</div>
                { course.beyond() }
            </main>
        </>
    }
}
