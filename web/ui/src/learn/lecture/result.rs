//! A student's result on the last slide.
//!
//! The score includes the questions of parts that the student never opened, so it waits until all parts are counted.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use super::questions::{self, Loaded};
use crate::learn::send::SendForm;
use crate::results::{Sent, SentAnswer};
use crate::state::learn::lecture::{Content, Lecture, Published};

#[derive(Clone, Copy, PartialEq)]
enum Count {
    Loading,
    Known(usize),
    /// A lesson could not be loaded.
    Unknown,
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) published: Rc<Published>,
    pub(super) result: Sent,
    /// The button below the answers. It appears with them, so that it never moves under the pointer.
    pub(super) children: Html,
}

#[component]
pub(super) fn StudentResult(Props { published, result, children }: &Props) -> Html {
    let count = use_state_eq(|| Count::Loading);
    let setter = count.setter();
    use_effect_with(Rc::clone(published), move |published| count_questions(&published.lecture, &setter));

    let asked = match *count {
        Count::Loading => return html! { <p class="muted">{ "Counting the questions…" }</p> },
        Count::Known(asked) => Some(asked),
        Count::Unknown => None,
    };
    let result = Sent { asked, ..result.clone() };
    html! {
        <>
            <p>{ score(&result) }</p>
            <SendForm result={result.clone()} />
            <ol class="plan" aria-label="Your answers">{ for result.answers.iter().map(line) }</ol>
            { children.clone() }
        </>
    }
}

/// Loads all parts, and sets the count when the last part has arrived.
fn count_questions(lecture: &Lecture, setter: &UseStateSetter<Count>) {
    let parts = lecture.parts.len();
    let counts: Rc<RefCell<Vec<Option<usize>>>> = Rc::default();

    for part in &lecture.parts {
        let generated = usize::from(matches!(part.content, Content::Generated(_)));
        let (counts, setter) = (Rc::clone(&counts), setter.clone());
        let onload = move |scenes: Loaded| {
            let mut counts = counts.borrow_mut();
            counts.push(scenes.ok().map(|scenes| generated + questions::count(&scenes)));
            if counts.len() == parts {
                let total: Option<usize> = counts.iter().copied().sum();
                setter.set(total.map_or(Count::Unknown, Count::Known));
            }
        };
        questions::load(part, Callback::from(onload));
    }
}

fn score(result: &Sent) -> String {
    let score = format!("You have answered {} of {} right at the first try.", result.right(), result.total());
    if result.asked.is_none() {
        return format!("{score} Skipped questions are not counted, because a lesson could not be loaded.");
    }
    match result.total() - result.answers.len() {
        0 => score,
        1 => format!("{score} You skipped one question."),
        skipped => format!("{score} You skipped {skipped} questions."),
    }
}

fn line(SentAnswer { part, given }: &SentAnswer) -> Html {
    let verdict = match (given.is_right, given.answer.is_empty()) {
        (true, _) => "✓ right",
        (false, false) => "✗ wrong",
        (false, true) => "✗ revealed",
    };
    html! {
        <li>
            <span class="number">{ *part }</span>
            <span dir="auto">{ &given.question }</span>
            <span class="muted">{ verdict }</span>
        </li>
    }
}
