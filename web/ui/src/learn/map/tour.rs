//! The place at which a learner has interrupted the tour.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::common::library::tour::load;
use crate::progress::{Progress, TOUR};
use crate::state::Wanted;

/// Returns the screen at which the learner has interrupted the tour.
pub(super) fn stopped_at(progress: &Progress) -> Option<Wanted> {
    Wanted::saved_place(progress).filter(|place| place.is_tour() && !progress.has(TOUR))
}

#[derive(Properties, PartialEq)]
pub(super) struct StopProps {
    pub(super) place: Wanted,
}

/// Marks the learner's place. Only the tour's files know the chapters, so the chapter follows when they have loaded.
#[component]
pub(super) fn Stop(props: &StopProps) -> Html {
    let chapter = use_state(String::new);
    let setter = chapter.setter();
    use_effect_with(props.place.clone(), move |place| {
        let place = place.clone();
        spawn_local(async move { setter.set(chapter_of(&place).await.unwrap_or_default()) });
    });
    format!("You are here{}", *chapter).into()
}

async fn chapter_of(place: &Wanted) -> Option<String> {
    let lesson = load(place).await.ok()?;
    let chapters = lesson.tour()?.chapters();
    let position = chapters.iter().position(|chapter| chapter.beats.contains(&lesson.beat))?;
    Some(format!(" · chapter {} of {}", position + 1, chapters.len()))
}
