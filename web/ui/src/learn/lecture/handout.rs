//! The questions of a lecture on paper, and their key. Each sheet has its own address, so that none prints the other.

use std::rc::Rc;

use raftarium_sim::gallery::{Beat, Choice, Lesson, Path, Question};
use yew::prelude::*;

use super::logs::{logs, view_of};
use crate::browser::window;
use crate::common::library::dialog::fetch_file;
use crate::facts::results::table::label;
use crate::learn::practice::Printed;
use crate::state::learn::lecture::{Content, LecturePosition, Part, Spot};
use crate::state::{Shelf, on, use_dispatch};
use crate::widgets::icon::{Picture, icon};

/// The two sheets.
#[derive(Clone, Copy, PartialEq)]
enum Sheet {
    Questions,
    Key,
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) seat: Rc<LecturePosition>,
}

#[component]
pub(super) fn Handout(Props { seat }: &Props) -> Html {
    let dispatch = use_dispatch();
    // The questions of a lesson build on each other, so a later one can give an earlier answer away.
    let is_question = |part: &Part| matches!(part.content, Content::Generated(_) | Content::Own(_));
    let has_lessons = use_state_eq(|| !seat.lecture().parts.iter().any(is_question));
    let sheet = if seat.spot == Spot::Key { Sheet::Key } else { Sheet::Questions };

    let tab = |name: &'static str, spot: Spot| {
        let (is_shown, onclick) = ((spot == seat.spot).to_string(), on(&dispatch, seat.published.at(spot)));
        html! { <button type="button" class="button" aria-pressed={is_shown} {onclick}>{ name }</button> }
    };
    let toggle = {
        let has_lessons = has_lessons.clone();
        move |_| has_lessons.set(!*has_lessons)
    };
    let parts = (1..).zip(&seat.lecture().parts);
    let parts = parts.filter(|(_, part)| *has_lessons || is_question(part));
    let part = |(number, part): (usize, &Part)| html! { <OfPart key={number} {number} part={part.clone()} {sheet} /> };

    html! {
        <>
            <header class="bar handout-bar">
                <button type="button" class="button" onclick={on(&dispatch, seat.published.at(Spot::Title))}>
                    { icon(Picture::Back) }{ "To the lecture" }
                </button>
                { tab("Questions", Spot::Questions) }
                { tab("Key", Spot::Key) }
                <label class="check">
                    <input type="checkbox" checked={*has_lessons} onchange={toggle} />
                    { "With the questions of lessons" }
                </label>
                <button type="button" class="button primary" onclick={|_| _ = window().print()}>{ "Print" }</button>
            </header>
            <main class="handout">
                <h2 dir="auto">{ seat.lecture().heading() }</h2>
                if sheet == Sheet::Key {
                    <p>{ "The key to the questions" }</p>
                } else {
                    <p class="name">{ "Name:" }</p>
                    <p class="muted">{ "Each box in a log is an entry, with its term on top." }</p>
                }
                <div class="asked">{ for parts.map(part) }</div>
                <p class="none">{ "These parts have no questions." }</p>
            </main>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct PartProps {
    number: usize,
    part: Part,
    sheet: Sheet,
}

/// The questions of one part.
#[component]
fn OfPart(PartProps { number, part, sheet }: &PartProps) -> Html {
    let file = use_state_eq(|| None::<Result<String, String>>);
    let setter = file.setter();
    use_effect_with(part.clone(), move |part| match &part.content {
        Content::Included(Shelf::Attacks, _) | Content::Whiteboard(_) | Content::Generated(_) => setter.set(None),
        Content::Included(shelf, name) => fetch_file(*shelf, name.clone(), move |text| setter.set(Some(text))),
        Content::Own(own) => setter.set(Some(own.to_lesson(&part.heading()))),
    });

    if let Content::Generated(name) = part.content {
        return numbered(number.to_string(), html! { <Printed {name} shows_key={*sheet == Sheet::Key} /> });
    }

    let Some(file) = Option::clone(&file) else { return Html::default() };
    match file.and_then(|text| Lesson::read(&text).map_err(|error| format!("The lesson is invalid: {error}."))) {
        Ok(lesson) => lesson.path.iter().map(|path| of_lesson(*number, path, *sheet)).collect(),
        Err(why) => html! { <p class="wrong" role="alert">{ format!("Part {number}: {why}") }</p> },
    }
}

fn of_lesson(number: usize, path: &Path, sheet: Sheet) -> Html {
    let is_graded = |it: &&Question| it.choices.len() > 1 && it.choices.iter().any(|choice| choice.right);
    let beats = path.beats.iter().enumerate();
    let asked = Vec::from_iter(beats.filter_map(|(at, beat)| Some((at, beat.question.as_ref().filter(is_graded)?))));

    let item = |(nth, &(at, question)): (usize, &(usize, &Question))| {
        let content = match sheet {
            Sheet::Questions => task(path, &path.beats[at], question),
            Sheet::Key => solution(question, path.beats.get(at + 1)),
        };
        numbered(label(Some(number), nth, asked.len()), content)
    };
    (1..).zip(&asked).map(item).collect()
}

fn numbered(label: String, content: Html) -> Html {
    html! { <section><h3>{ label }</h3><div>{ content }</div></section> }
}

/// Returns the answers with the numbers that they have on the projector.
fn answers_of(question: &Question) -> impl Iterator<Item = (String, &Choice)> {
    (1..).zip(&question.choices).map(|(number, choice)| (format!("({number}) {}", choice.text), choice))
}

fn task(path: &Path, beat: &Beat, question: &Question) -> Html {
    html! {
        <>
            <p dir="auto">{ &beat.says }</p>
            { view_of(path, beat).as_ref().map(logs) }
            <p class="question" dir="auto">{ &question.text }</p>
            <ul class="boxes">{ for answers_of(question).map(|(text, _)| html! { <li>{ text }</li> }) }</ul>
        </>
    }
}

/// Returns the right answers, and the beat after the question, which explains them.
fn solution(question: &Question, next: Option<&Beat>) -> Html {
    let right = answers_of(question).filter(|(_, choice)| choice.right);
    html! {
        <>
            <p dir="auto">{ &question.text }</p>
            { for right.map(|(text, _)| html! { <p class="question">{ text }</p> }) }
            { for next.map(|beat| html! { <p class="muted" dir="auto">{ &beat.says }</p> }) }
        </>
    }
}
