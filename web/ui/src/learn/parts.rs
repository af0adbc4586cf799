//! The place in the course, in the bar of an attack, a lesson or a task: its title, and the line below the bar. The line
//! has a stretch for each part of the course, and fills as the learner goes on, like the chapters of the tour.

use yew::prelude::*;

use crate::progress::path::Station;
use crate::progress::{EXERCISES, LESSONS};

/// The place within an attack or a task, which have no steps to count.
pub(super) const HALFWAY: usize = 50;

/// Returns a `title` after its `place`, such as "Lesson 3 of 10". On a phone, each has a line of its own.
pub(super) fn title(place: &str, title: &str) -> Html {
    html! {
        <span>
            <span class="in-course">{ place }<span class="wide-only">{ " · " }</span></span>
            <strong>{ title }</strong>
        </span>
    }
}

/// Returns the line for a learner who is `percent` through a `station`. The bar's text tells the same place in words.
pub(super) fn line(station: Station, percent: usize) -> Html {
    let stations: Vec<Station> = Station::of_parts().collect();
    let Some(before) = stations.iter().position(|other| *other == station) else { return Html::default() };

    let per_part = stations.len() / LESSONS as usize;
    stretches(LESSONS, (before * 100 + percent) / per_part)
}

/// Returns the line of the exam, with a stretch for each exercise. So many exercises come `before` the current one.
pub(super) fn line_of_exam(before: usize, percent: usize) -> Html {
    stretches(EXERCISES, before * 100 + percent)
}

/// Draws `count` stretches. Each 100 of `reached` fill one of them.
fn stretches(count: u32, reached: usize) -> Html {
    let stretches = (0..count as usize).map(|part| {
        let seen = reached.saturating_sub(part * 100).min(100);
        html! { <span style={format!("--seen:{seen}%")} /> }
    });
    html! { <div class="course-parts" aria-hidden="true">{ for stretches }</div> }
}
