//! The map of "Learn": one button that continues the course, the path with the learner's place on it, and what lies beside it.

mod beyond;
mod path;
mod tour;

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::{fetch, focus};
use crate::common::header::{Tab, places};
use crate::common::library::chapters::{Chapters, use_chapters};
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
    chapters: &'a Chapters,
    /// A line of SVG for the tour, for each part and for the exam. `web/figures` draws them.
    pictures: &'a str,
    /// The number of the part whose contents are shown.
    open_part: u32,
    onopen: Callback<u32>,
}

/// Returns the whole page.
pub(crate) fn page(state: &State) -> Html {
    html! { <Map progress={Rc::clone(&state.visitor.progress)} notice={state.notice.clone()} /> }
}

#[component]
fn Map(Props { progress, notice }: &Props) -> Html {
    let dispatch = &use_dispatch();
    let (attacks, lessons) = (use_list(Shelf::Attacks), use_list(Shelf::Lessons));
    let (chapters, pictures, opened) = (use_chapters(), use_state_eq(String::new), use_state_eq(|| None));
    let setter = pictures.setter();
    use_effect_with((), move |()| {
        focus(TITLE);
        fetch::text("map.txt", move |text| setter.set(text.filter(|it| it.starts_with("<svg")).unwrap_or_default()));
    });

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
    let next = Station::next(progress);
    let open_part = opened.unwrap_or(match next {
        Station::Attack(part) | Station::Lesson(part) | Station::Task(part) => part,
        Station::Tour | Station::Exam | Station::End => 1,
    });
    let onopen = Callback::from(move |part| opened.set(Some(part)));
    let course = Course {
        dispatch,
        progress,
        next,
        attacks,
        lessons,
        chapters: &chapters,
        pictures: &pictures,
        open_part,
        onopen,
    };

    html! {
        <>
            <header class="bar">{ places(dispatch, Tab::Learn) }</header>
            <main class="map" tabindex="-1" {onkeydown}>
                if let Some(failure) = failure {
                    <p class="notice wrong" role="alert">{ failure }</p>
                }
                <h2 id={TITLE} tabindex="-1">{ "Learn Raft" }</h2>
                { course.go_on() }
                { course.path() }
                { course.beyond() }
            </main>
        </>
    }
}
