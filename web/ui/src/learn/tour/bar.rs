//! The bar above the tour: the way out, the chapters with the reader's progress, and the languages.

use yew::prelude::*;

use crate::state::learn::tour::{Chapter, Language, Tour};
use crate::state::{Dispatch, OpenAction, Page, PlaceAction, on};

/// Returns the bar. The `offered` language stands out.
pub(super) fn bar(dispatch: &Dispatch, tour: Tour<'_>, offered: Option<&Language>) -> Html {
    let language = tour.language();
    let others = tour.languages().iter().filter(|other| other.tag != language.tag);
    let leave = AttrValue::from(language.page("leave").to_owned());
    let to_map = on(dispatch, PlaceAction::ShowPage(Some(Page::Map)));

    html! {
        <header class="tour-bar">
            <h1 class="unseen">{ language.page("title") }</h1>
            <nav class="tour-chapters" aria-label={language.page("chapters").to_owned()}>
                { for tour.chapters().iter().map(|chapter| chapter_button(dispatch, tour, chapter)) }
            </nav>
            <div class="tour-languages">
                if !language.identity.note.is_empty() {
                    <small>{ &language.identity.note }</small>
                }
                { for others.map(|other| language_button(dispatch, tour, other, offered)) }
            </div>
            <button type="button" class="tour-leave" title={leave.clone()} aria-label={leave} onclick={to_map}>
                <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M3 3l10 10M13 3L3 13" /></svg>
            </button>
        </header>
    }
}

fn chapter_button(dispatch: &Dispatch, tour: Tour<'_>, Chapter { name, beats }: &Chapter) -> Html {
    let seen = (tour.lesson.beat + 1).clamp(beats.start, beats.end) - beats.start;
    let style = format!("--seen:{}%", seen * 100 / beats.len().max(1));
    let current = beats.contains(&tour.lesson.beat).then_some("step");
    let onclick = tour.at(name).map(|start| on(dispatch, OpenAction::OpenTour(Box::new(start))));
    let title = tour.language().chapter(name);

    html! {
        <button type="button" {style} aria-label={title.to_owned()} aria-current={current} {onclick}>
            <span>{ title }</span>
        </button>
    }
}

fn language_button(dispatch: &Dispatch, tour: Tour<'_>, language: &Language, offered: Option<&Language>) -> Html {
    let is_offered = offered.is_some_and(|offered| offered.tag == language.tag);
    let label = if is_offered { &language.identity.offer } else { &language.identity.name };
    let onclick = on(dispatch, OpenAction::OpenTour(Box::new(tour.in_language(&language.tag))));

    html! {
        <button type="button" class={is_offered.then_some("offered")} lang={language.tag.clone()} translate="no" {onclick}>
            { label }
        </button>
    }
}
