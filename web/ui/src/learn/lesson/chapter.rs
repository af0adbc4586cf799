//! The link from a lesson of the course to its chapter of the article.
//!
//! It stands on the lesson's last beat, in the row that has the answers on other beats, so it takes no room from the picture.

use yew::prelude::*;

use crate::common::library::chapters::use_chapters;
use crate::progress::LESSONS;
use crate::state::State;
use crate::state::learn::lesson::LessonState;

/// Returns the link, if this beat has it. A lecture keeps its class on its own path.
pub(super) fn link(state: &State, lesson: &LessonState) -> Html {
    html! {
        if lesson.ends() && (1..=LESSONS).contains(&lesson.number()) && state.lectures.seat.is_none() {
            <ChapterLink lesson={lesson.number()} />
        }
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    lesson: u32,
}

#[component]
fn ChapterLink(props: &Props) -> Html {
    let chapters = use_chapters();
    let Some(chapter) = chapters.of_lesson(props.lesson) else { return Html::default() };
    html! { <a class="to-chapter" href={chapter.address()}>{ format!("Read the chapter “{}”", chapter.title()) }</a> }
}
