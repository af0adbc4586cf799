//! The questions of a lecture on paper, and their key. Each sheet has its own address, so that none prints the other.

use std::rc::Rc;

use raftarium_sim::gallery::{Choice, Question, markup};
use yew::prelude::*;

use super::logs::{logs, view_of};
use super::questions::{Loaded, Scored, load, scored};
use crate::browser::window;
use crate::learn::practice::Printed;
use crate::results::table::label;
use crate::state::learn::lecture::{Content, LecturePosition, Part, Spot};
use crate::state::{on, use_dispatch};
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
                    <p class="muted about-logs">{ "Each box in a log is an entry, with its term on top." }</p>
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
    let loaded = use_state(|| -> Loaded { Ok(Vec::new()) });
    let setter = loaded.setter();
    use_effect_with(part.clone(), move |part| load(part, Callback::from(move |scenes| setter.set(scenes))));

    if let Content::Generated(name) = part.content {
        return numbered(number.to_string(), html! { <Printed {name} shows_key={*sheet == Sheet::Key} /> });
    }

    // A teacher's text stays exactly as it was written. The page's own lessons mark their terms.
    let plain: Plain = if matches!(part.content, Content::Own(_)) { str::to_owned } else { markup::plain };
    match &*loaded {
        Ok(scenes) => of_lesson(*number, &scored(scenes), *sheet, plain),
        Err(why) => html! { <p class="wrong" role="alert">{ format!("Part {number}: {why}") }</p> },
    }
}

/// Turns a text of a lesson into the text on paper.
type Plain = fn(&str) -> String;

fn of_lesson(number: usize, questions: &[Scored<'_>], sheet: Sheet, plain: Plain) -> Html {
    let item = |(nth, question): (usize, &Scored<'_>)| {
        let content = match sheet {
            Sheet::Questions => task(question, plain),
            Sheet::Key => solution(question, plain),
        };
        numbered(label(Some(number), nth, questions.len()), content)
    };
    (1..).zip(questions).map(item).collect()
}

fn numbered(label: String, content: Html) -> Html {
    html! { <section><h3>{ label }</h3><div>{ content }</div></section> }
}

/// Returns the answers with the numbers that they have on the projector.
fn answers_of(question: &Question) -> impl Iterator<Item = (String, &Choice)> {
    (1..).zip(&question.choices).map(|(number, choice)| (format!("({number}) {}", choice.text), choice))
}

fn task(&Scored { path, beat, question, .. }: &Scored<'_>, plain: Plain) -> Html {
    html! {
        <>
            <p dir="auto">{ plain(&beat.says) }</p>
            { view_of(path, beat).as_ref().map(logs) }
            <p class="question" dir="auto">{ plain(&question.text) }</p>
            <ul class="boxes">{ for answers_of(question).map(|(text, _)| html! { <li>{ text }</li> }) }</ul>
        </>
    }
}

/// Returns the right answers, and the beat after the question, which explains them.
fn solution(&Scored { question, explanation, .. }: &Scored<'_>, plain: Plain) -> Html {
    let right = answers_of(question).filter(|(_, choice)| choice.right);
    html! {
        <>
            <p dir="auto">{ plain(&question.text) }</p>
            { for right.map(|(text, _)| html! { <p class="question">{ text }</p> }) }
            { for explanation.map(|beat| html! { <p class="muted" dir="auto">{ plain(&beat.says) }</p> }) }
        </>
    }
}
