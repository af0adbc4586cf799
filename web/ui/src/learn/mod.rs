//! Lessons in beats, with questions whose answers run. Scenarios and broken rules are told in the same way.

pub(crate) mod data;
mod reports;
pub(crate) mod result;

use std::rc::Rc;

use raftarium_sim::core::{Mistake, NodeId};
use raftarium_sim::gallery::{Lesson, LessonKind, Question};
use raftarium_sim::story::commas;
use yew::prelude::*;

use crate::app::share::share;
use crate::app::top_bar::brand;
use crate::browser::{document, focus};
use crate::facts::progress::EXAM;
use crate::learn::reports::Reports;
use crate::state::learning::{Learning, Taught, Turn};
use crate::state::{About, Action, Dispatch, Notice, Shelf, latest, on, use_dispatch};
use crate::widgets::drop::drop_down;
use crate::widgets::icon::{Picture, icon};

/// The number of lessons in the course, and of exercises in the exam.
pub(crate) const LESSONS: u32 = EXAM - 1;
const EXERCISES: u32 = 12;
/// With more beats, numbers replace the dots.
const DOTS_MAX: usize = 12;
const TEXT: &str = "beat-text";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) learning: Rc<Learning>,
    #[prop_or_default]
    pub(crate) notice: Option<Rc<Notice>>,
    /// Whether the run of the beat has not begun, because the student is still reading.
    #[prop_or_default]
    pub(crate) reading: bool,
}

/// The bar above a lesson: its title, the current beat, the checks, and the way to the lab.
#[component]
pub(crate) fn LessonBar(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let taught = match &*props.learning {
        Learning::Lesson(taught) => Some(taught),
        Learning::Loading | Learning::Attack(_) => None,
    };
    let shelf = taught.and_then(|taught| taught.place.as_ref()).map_or(Shelf::Lessons, |(shelf, _)| *shelf);
    let story = taught.filter(|taught| taught.course().is_none());
    html! {
        <header class="bar lesson">
            { brand() }
            { for taught.map(place) }
            if let Some(taught) = story {
                { drop_down("checks", "Checks", html! { "Check" }, checks(&taught.lesson)) }
            }
            if taught.is_some() {
                <div class="wide-only">{ drop_down("share", "Share", html! { "Share" }, share(&dispatch)) }</div>
            }
            <button type="button" class="button" onclick={on(&dispatch, Action::ShowLibrary(Some(shelf)))}>{ shelf.title() }</button>
            <button type="button" class="button" title="Continue on your own, at this moment" onclick={on(&dispatch, Action::Learn(Turn::Lab))}>
                <span class="wide-only">{ "Open in the lab" }</span><span class="narrow-only">{ "Lab" }</span>
            </button>
        </header>
    }
}

fn place(taught: &Taught) -> Html {
    let name = match taught.number() {
        0 => if taught.lesson.kind == LessonKind::Mistake { "Broken rule" } else { "Scenario" }.to_owned(),
        number if number >= EXAM => format!("Exercise {} of {EXERCISES}", number - LESSONS),
        number => format!("Lesson {number} of {LESSONS}"),
    };
    html! {
        <p class="place">
            <span><span class="wide-only">{ format!("{name} · ") }</span><strong>{ &taught.lesson.title }</strong></span>
            { dots(taught) }
        </p>
    }
}

/// Returns the position in the lesson, with a dot for each beat.
fn dots(taught: &Taught) -> Html {
    let (beat, count) = (taught.beat + 1, taught.len());
    let dots = (1..=count).filter(|_| count <= DOTS_MAX).map(|dot| {
        let class = if dot == beat {
            "here"
        } else if dot < beat {
            "past"
        } else {
            ""
        };
        html! { <span {class} /> }
    });
    html! {
        <span class="dots" role="img" aria-label={format!("Part {beat} of {count}")}>{ for dots }if count > DOTS_MAX { { format!("{beat} of {count}") } }</span>
    }
}

/// Returns the outcome of a lesson, and all its checks.
fn checks(lesson: &Lesson) -> Html {
    let check = |(words, holds): &(String, Option<bool>)| {
        let mark = match holds {
            Some(true) => "✓",
            Some(false) => "✗",
            None => "?",
        };
        html! { <li>{ format!("{mark} {words}") }</li> }
    };
    html! {
        <>
            { for lesson.outcome.iter().map(|outcome| html! { <p>{ &outcome.words }</p> }) }
            <ul>{ for lesson.steps.iter().flat_map(|step| &step.expected).map(check) }</ul>
        </>
    }
}

/// The text of the current beat, with its question and the buttons.
#[component]
pub(crate) fn BeatPanel(props: &Props) -> Html {
    let dispatch = use_dispatch();
    // A pressed answer disappears. The keyboard then continues at the text.
    use_effect_with(Rc::clone(&props.learning), |learning| {
        let lost = || document().active_element().is_none_or(|element| element.tag_name() == "BODY");
        if matches!(**learning, Learning::Lesson(_)) && lost() {
            focus(TEXT);
        }
    });
    let (text, buttons) = match &*props.learning {
        Learning::Loading | Learning::Attack(_) => (html! { <p>{ "Loading the lesson…" }</p> }, Html::default()),
        Learning::Lesson(taught) => (text(taught), buttons(&dispatch, taught, props.reading)),
    };
    let exam = matches!(&*props.learning, Learning::Lesson(taught) if taught.number() >= EXAM);
    html! {
        <section class={classes!("panel", "beat", exam.then_some("exam"))} id="lesson" aria-label="Lesson">
            if let Some(notice) = props.notice.as_ref().filter(|notice| notice.about != About::Success) {
                <p class="notice wrong" role="alert">{ &notice.text }</p>
            }
            <div class="text" id={TEXT} tabindex="-1" aria-live="polite">{ text }</div>
            // Screen readers get a success with the events of the run.
            if let Some(notice) = props.notice.as_ref().filter(|notice| notice.about == About::Success) {
                <p class="done" aria-hidden="true">{ &notice.text }</p>
            }
            <div class="turns">{ buttons }</div>
        </section>
    }
}

fn text(taught: &Taught) -> Html {
    let Some(beat) = taught.shown() else { return Html::default() };
    let verdict = taught.verdict.map(|right| if right { "Right. " } else { "Not quite. " });
    let mistakes = (taught.lesson.kind == LessonKind::Mistake).then_some(taught.lesson.run.setup.raft.mistakes);
    let mistake = mistakes.and_then(|made| Mistake::ALL.into_iter().find(|&one| made.has(one)));
    // The text of a beat often says it already.
    let verdict = verdict.filter(|verdict| !beat.says.starts_with(verdict.trim_end()));
    html! {
        <>
            if taught.lesson.kind == LessonKind::Scenario && taught.begins() {
                <p class="source">{ &taught.lesson.source }</p>
            }
            <p key={beat.says.clone()}>
                if let Some(verdict) = verdict {
                    <strong>{ verdict }</strong>
                }
                { &beat.says }
            </p>
            if let Some(question) = &beat.question {
                <p class="question">{ &question.text }</p>
            }
            if let Some((groups, size)) = taught.groups() {
                <p>{ marks(groups, size, taught.lesson.run.setup.servers as usize) }</p>
            }
            if taught.ends() && taught.course().is_none() {
                <p class="source">{ "This story ends here." }if let Some(mistake) = mistake { <Reports mistake={mistake.name()} /> }</p>
            }
        </>
    }
}

/// Describes the two groups that the student marks: `First group: S1, S3`. A separate function can load later.
#[inline(never)]
fn marks([one, two]: [&[NodeId]; 2], size: usize, servers: usize) -> String {
    let shared: Vec<NodeId> = one.iter().copied().filter(|server| two.contains(server)).collect();
    let or_none = |group: &[NodeId]| if group.is_empty() { "–".to_owned() } else { commas(group) };
    let taken = one.len() + two.len() - shared.len() == servers;
    match (one.len() == size, two.len() == size) {
        (true, true) if shared.is_empty() => "No server is in both groups.".into(),
        (true, true) => format!("Both groups contain {}.", commas(&shared)),
        (true, false) if taken => "No other server is left. Which one should be in both groups?".into(),
        (true, false) => format!("Second group: {}", or_none(two)),
        (false, _) => format!("First group: {}", or_none(one)),
    }
}

/// The answers to a question, or the servers to mark. They are never in the place of “Next”, so that a second click there
/// has no effect. A separate function can load later.
#[inline(never)]
fn answers(dispatch: &Dispatch, taught: &Taught, question: &Question) -> Html {
    let answer = |number: usize, text: String, server: Option<NodeId>, pressed: Option<bool>| {
        let (pick, pressed) = (server.map(|server| server.to_string()), pressed.map(|pressed| pressed.to_string()));
        let onclick = on(dispatch, Action::Learn(Turn::Answer(number)));
        html! { <button key={number} type="button" class="button" data-pick={pick} aria-pressed={pressed} {onclick}>{ text }</button> }
    };
    let buttons: Html = if let Some(([one, two], size)) = taught.groups() {
        let group = if one.len() < size { one } else { two };
        let servers = (1..=u64::from(taught.lesson.run.setup.servers)).map(NodeId).enumerate();
        servers.map(|(at, id)| answer(at, id.to_string(), Some(id), Some(group.contains(&id)))).collect()
    } else {
        let choices = question.choices.iter().enumerate();
        choices.map(|(at, choice)| answer(at, choice.text.clone(), choice.server, None)).collect()
    };
    html! { <div key="answers" class="choices" role="group" aria-label="Answers">{ buttons }</div> }
}

fn buttons(dispatch: &Dispatch, taught: &Taught, reading: bool) -> Html {
    let turn = |turn| on(dispatch, Action::Learn(turn));
    let back = html! {
        <button key="back" type="button" class="button" disabled={taught.begins() && taught.number() <= 1 && taught.course().is_some()} title="Back (←)" onclick={turn(Turn::Back)}>{ "Back" }</button>
    };
    // Only the view for projectors shows the steps.
    let (at, count) = (taught.beat + 1, taught.len());
    let steps = html! {
        <p key="steps" class="steps">
            { dots(taught) }
            if count <= DOTS_MAX { { format!("{at} of {count}") } }
            if !taught.ends() && taught.question().is_none() { { " · next: →" } }
        </p>
    };
    if let Some(question) = taught.question() {
        return html! { <>{ back }{ steps }{ answers(dispatch, taught, question) }</> };
    }
    let story = taught.next_title.as_ref().map_or("To the list".to_owned(), |title| format!("Next: {title}"));
    let next = if !taught.ends() {
        "Next"
    } else if taught.course().is_none() {
        &story
    } else if taught.number() < LESSONS {
        "Next lesson"
    } else if taught.number() == LESSONS {
        "To the exam"
    } else if taught.number() < LESSONS + EXERCISES {
        "Next exercise"
    } else {
        "Your result"
    };
    let attack = latest().attack_after(taught);
    let go = if attack.is_some() {
        turn(Turn::NextLesson)
    } else if taught.number() == LESSONS + EXERCISES && taught.ends() {
        on(dispatch, Action::ShowResult(true))
    } else {
        turn(Turn::Next)
    };
    html! {
        <>
            { back }
            { steps }
            if taught.moves() && !latest().ease.still {
                <button key="again" type="button" class="button again" title={if reading { "Play now (r)" } else { "Play again (r)" }} onclick={turn(Turn::Again)}>
                    { icon(if reading { Picture::Play } else { Picture::Dice }) }
                    <span class="wide-only">{ if reading { "Play" } else { "Again" } }</span>
                </button>
            }
            if taught.ends() && attack.is_none() {
                <button key="lab" type="button" class="button" onclick={turn(Turn::Lab)}>{ "Try it in the lab" }</button>
            }
            if !taught.ends() || taught.place.is_some() {
                <button key="next" type="button" class={classes!("button", attack.is_none().then_some("primary"))} title="Next (→)" onclick={go}>{ next }</button>
            }
            if attack.is_some() {
                <button key="attack" type="button" class="button primary" title="Make it lie (→)" onclick={turn(Turn::Next)}>{ "Now make it lie" }</button>
            }
        </>
    }
}
