//! The places beside the path: the practice, the rules, the library, Build, lectures, and the saved work.

use yew::prelude::*;

use crate::browser::storage;
use crate::common::header::{to_build, to_code};
use crate::learn::map::Course;
use crate::state::learn::lecture::Edit;
use crate::state::learn::teaching::Teaching;
use crate::state::{Action, Page, PanelAction, PlaceAction, PracticeAction, Shelf, on};
use crate::widgets::drop::{drop_down, drop_item};

/// The ids of the two menus.
const FURTHER: &str = "map-further";
const TEACH: &str = "map-teach";

impl Course<'_> {
    pub(super) fn beyond(&self) -> Html {
        let further = html! {
            <>
                { self.item(FURTHER, "Result of the exam", PanelAction::ShowResult(true)) }
                { self.item(FURTHER, "Search the lessons", PanelAction::ShowLibrary(Some(Shelf::Lessons))) }
                { self.item(FURTHER, "Questions", PanelAction::ShowLibrary(Some(Shelf::Questions))) }
                { to_build(Some("item"), "Build your own Raft") }
                { to_code("item") }
            </>
        };
        let teach = html! {
            <>
                <a class="item" href="#lecture=raft-in-45-minutes">{ "Raft in 45 minutes" }</a>
                <a class="item" href="#teach">{ "Plan a lecture" }</a>
                { self.item(TEACH, "Make an exercise from your run…", Edit::AddShown) }
                { self.item(TEACH, "Results of a class…", PanelAction::Teach(Some(Teaching::Class))) }
            </>
        };

        html! {
            <div class="beyond">
                <button type="button" class="button" onclick={on(self.dispatch, PracticeAction::Start)}>{ "Practice" }</button>
                <button type="button" class="button" onclick={on(self.dispatch, PlaceAction::ShowPage(Some(Page::Sheet)))}>
                    { "The rules of Raft" }
                </button>
                { drop_down(FURTHER, "Go further", "Go further".into(), further) }
                { drop_down(TEACH, "For teachers", "For teachers".into(), teach) }
                <p>
                    { "Your work is only in this browser. " }
                    <button type="button" class="ask-why" onclick={|_| storage::show_work(None)}>{ "Save or load all work…" }</button>
                </p>
            </div>
        }
    }

    fn item(&self, menu: &'static str, name: &'static str, action: impl Into<Action>) -> Html {
        drop_item(menu, name, None, on(self.dispatch, action))
    }
}
