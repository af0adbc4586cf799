//! The page of the tour: the chapters, one picture and one text.
//!
//! No word of this page is in the code. Each word comes from the tour's language, also in labels that only a screen
//! reader gets. The keys are the keys of a lesson.
//!
//! The tour is one lesson, whose file refers to its texts by name. Each language has a file with
//! these texts, so all languages play the same runs.

mod bar;
mod ending;
mod panel;
mod stage;

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::focus::recover;
use crate::browser::language::{preferences, use_document_in};
use crate::facts::glossary::Glossary;
use crate::state::{State, use_dispatch};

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

    // A pressed answer disappears, and the keyboard then continues at the text. The first screen leaves the focus
    // alone, because a page that has the tour in a frame would scroll there.
    let has_begun = use_mut_ref(|| false);
    use_effect_with((screen.name.clone(), language.tag.clone()), move |_| {
        if has_begun.replace(true) {
            recover(panel::TEXT);
        }
    });

    let oninput = use_callback(dispatch.clone(), stage::react);
    let class = classes!("tour", state.playback.playing.then_some("playing"));
    html! {
        <ContextProvider<Rc<Glossary>> context={Rc::clone(&language.glossary)}>
            <div {class} lang={language.tag.clone()} data-screen={screen.name.clone()}>
                { bar::bar(&dispatch, tour, tour.offer(&preferences)) }
                <main>
                    <div class="tour-stage">
                        <h1 class={if tour.taught.begins() || tour.taught.ends() { "tour-title" } else { "unseen" }}>
                            { language.page("title") }
                        </h1>
                        if tour.taught.ends() {
                            { ending::ways_on(&dispatch, language) }
                        } else {
                            { stage::picture(state, tour, oninput) }
                        }
                    </div>
                    { panel::panel(&dispatch, state, tour) }
                </main>
            </div>
        </ContextProvider<Rc<Glossary>>>
    }
}
