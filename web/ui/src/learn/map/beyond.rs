//! The places beside the path: the rules, the practice, Build, the saved work, the library, and lectures.

use yew::prelude::*;

use crate::browser::storage;
use crate::common::header::{to_build, to_code};
use crate::learn::map::Course;
use crate::progress::path::QUESTION_MINUTES;
use crate::state::learn::lecture::Edit;
use crate::state::learn::teaching::Teaching;
use crate::state::{Action, Page, PanelAction, PlaceAction, PracticeAction, Shelf, on};

impl Course<'_> {
    pub(super) fn beyond(&self) -> Html {
        html! {
            <div class="beyond">
                <section aria-labelledby="map-test">
                    <h3 id="map-test">{ "Along the way" }</h3>
                    { self.goal("The rules of Raft", "One page to print.".to_owned(), PlaceAction::ShowPage(Some(Page::Sheet)).into()) }
                    { self.goal("Practice", format!("Fresh logs, {QUESTION_MINUTES} min for each question."), PracticeAction::Start.into()) }
                    <p>
                        { self.link("Result of the exam", PanelAction::ShowResult(true)) }
                        { to_build(Some("more"), "Build your own Raft") }
                        { to_code("more") }
                    </p>
                </section>
                <section aria-labelledby="map-work">
                    <h3 id="map-work">{ "Your work is only in this browser" }</h3>
                    <p>
                        <button type="button" class="more" onclick={|_| storage::show_work(None)}>
                            { "Save or load all work…" }
                        </button>
                    </p>
                </section>
                <section aria-labelledby="map-library">
                    <h3 id="map-library">{ "Library" }</h3>
                    <p>
                        { self.link("Search the lessons", PanelAction::ShowLibrary(Some(Shelf::Lessons))) }
                        { self.link("Questions", PanelAction::ShowLibrary(Some(Shelf::Questions))) }
                    </p>
                </section>
                <section aria-labelledby="map-teach">
                    <h3 id="map-teach">{ "For teachers" }</h3>
                    <p>
                        <a class="more" href="#lecture=raft-in-45-minutes">{ "Raft in 45 minutes" }</a>
                        <a class="more" href="#teach">{ "Plan a lecture" }</a>
                        { self.link("Make an exercise from your run…", Edit::AddShown) }
                        { self.link("Results of a class…", PanelAction::Teach(Some(Teaching::Class))) }
                    </p>
                </section>
            </div>
        }
    }

    fn goal(&self, name: &'static str, words: String, action: Action) -> Html {
        html! {
            <button type="button" class="station" onclick={on(self.dispatch, action)}>
                <strong>{ name }</strong>{ " " }<small>{ words }</small>
            </button>
        }
    }

    fn link(&self, name: &'static str, action: impl Into<Action>) -> Html {
        html! { <button type="button" class="more" onclick={on(self.dispatch, action)}>{ name }</button> }
    }
}
