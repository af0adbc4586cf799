//! The page of the tour: the chapters above the stage of the lessons.
//!
//! No word of this page is in the code. Each word comes from the tour's language, also in labels that only a screen
//! reader gets. The keys are the keys of a lesson.
//!
//! The tour is one lesson, whose file refers to its texts by name. Each language has a file with
//! these texts, so all languages play the same runs.

mod bar;
mod ending;

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::language::{preferences, use_document_in};
use crate::learn::lesson::Lesson;
use crate::state::{State, use_dispatch};
use crate::widgets::glossary::Glossary;

/// Returns the page of a state whose place is the tour.
pub(crate) fn page(state: &Rc<State>) -> Html {
    html! { <TourPage state={Rc::clone(state)} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    state: Rc<State>,
}

#[component]
fn TourPage(Props { state }: &Props) -> Html {
    let dispatch = use_dispatch();
    let tour = state.place.tour().expect("the place is the tour");
    let (language, screen) = (tour.language(), tour.screen());
    let preferences = use_memo((), |()| preferences());
    use_document_in(&language.tag, language.page("title"));

    let ends = tour.lesson.ends();
    let picture = ends.then(|| ending::rules(language));
    let below = if ends { ending::ways_on(&dispatch, language) } else { Html::default() };
    html! {
        <ContextProvider<Rc<Glossary>> context={Rc::clone(&language.glossary)}>
            <div class="tour" lang={language.tag.clone()} data-screen={screen.name.clone()}>
                { bar::bar(&dispatch, tour, tour.offer(&preferences)) }
                <Lesson state={Rc::clone(state)} {picture} {below} />
            </div>
        </ContextProvider<Rc<Glossary>>>
    }
}
