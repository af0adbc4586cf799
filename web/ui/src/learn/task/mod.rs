//! Free play towards a goal, in the task of a lesson and in a challenge of the tour.
//!
//! The goal is the caption. Below it, the [`commentary`] answers what the learner does, and the tray has the [`controls`]
//! and a hint. A student who leaves a lesson for the lab gets the goal in a [`line`] above the lab instead.

mod commentary;
mod controls;
pub(crate) mod line;
#[cfg(test)]
mod tests;

use yew::prelude::*;

use crate::common::words::coloured;
use crate::learn::player::{self, Caption, HintButton, Player, QUIET, remark};
use crate::learn::wording::Wording;
use crate::picture::steps::{StepBar, StepButton, Weight};
use crate::progress::path::Station;
use crate::state::learn::lesson::Turn;
use crate::state::{About, Dispatch, PlaceAction, State, on};
use crate::tasks::{Click, Task};

/// Whether the learner has asked for the hint.
pub(super) struct Hint {
    is_open: bool,
    ontoggle: Callback<MouseEvent>,
}

/// Each step of a task keeps its own hint until the learner asks.
#[hook]
pub(super) fn use_hint(task: Option<Task>) -> Hint {
    let hinted = use_state_eq(|| None);
    let here = task.map(Task::step_id);
    let is_open = *hinted == here;
    Hint { is_open, ontoggle: Callback::from(move |_| hinted.set(if is_open { None } else { here })) }
}

impl Hint {
    /// Returns the button. It keeps its place when the task is done, so that its neighbours don't move.
    fn button(&self, class: &'static str, label: &str, task: Task) -> Html {
        let onclick = (!task.is_done()).then(|| self.ontoggle.clone());
        HintButton { label, is_open: self.is_open && !task.is_done(), onclick }.html(class)
    }
}

/// The texts of a task, in the learner's language.
struct Texts {
    /// The goal, or the conclusion when the goal is reached.
    lead: Html,
    hint: Option<String>,
}

/// Fills the player. `calm` may be a few frames old, and `pictures` are the ring and the logs.
pub(super) fn player(dispatch: &Dispatch, calm: &State, task: Task, hint: &Hint, pictures: Html) -> Player {
    let (wording, view) = (Wording::of(calm), &calm.run.view);
    let texts = match wording.tour() {
        Some(tour) => {
            let text = |suffix: &str| wording.text(&format!("{}{suffix}", tour.screen().name)).to_owned();
            let lead = if task.is_done() { done(coloured(&text(".done"), view)) } else { coloured(&text(""), view) };
            Texts { lead, hint: (!task.is_done()).then(|| text(".hint")) }
        }
        None => Texts { lead: goal(task), hint: task.hint().map(str::to_owned) },
    };

    let hint_button = hint.button(QUIET, wording.page("hint", "Hint"), task);
    Player {
        name: wording.page("explanation", "Task").to_owned(),
        class: classes!("free", calm.playback.playing.then_some("playing")),
        now: calm.playback.now,
        caption: Caption {
            remarks: remarks(calm, task, texts.hint.as_deref().filter(|_| hint.is_open)),
            lead: texts.lead,
        },
        caption_name: wording.page("text", "Text").to_owned(),
        meter: commentary::meter(calm, wording),
        words: wording.picture(),
        picture: player::pictures(pictures),
        tray: controls::controls(dispatch, calm, task, hint_button),
        steps: step_bar(dispatch, calm, task),
    }
}

/// Returns the goal of a lesson's task with the progress, or its conclusion.
fn goal(task: Task) -> Html {
    let progress = match task.position() {
        _ if task.is_done() => return done(html! { <>{ "Done. " }{ task.says() }</> }),
        (1, _) => "Your turn:".to_owned(),
        (step, steps) => format!("{} of {steps} steps done:", step - 1),
    };
    html! { <><strong>{ progress }</strong>{ " " }{ task.says() }</> }
}

fn done(conclusion: Html) -> Html {
    html! { <span class="solved">{ "✓ " }{ conclusion }</span> }
}

/// Returns the lines below the goal: what a click does, or after the first action what has followed from it, and the open `hint`.
/// The reason for a failed attempt takes the place of the commentary.
fn remarks(state: &State, task: Task, hint: Option<&str>) -> Vec<Html> {
    let wording = Wording::of(state);
    let usage = task.click().map(|click| remark("usage", usage(click, wording).into()));
    let setback = task.setback().map(|says| remark("commentary wrong", wording.page(says, says).into()));

    let first = match state.notice.as_deref() {
        Some(notice) if !wording.is_translated() => Some(player::notice(notice)),
        // The simulator gives its reasons in English.
        Some(notice) if notice.about == About::Command => Some(remark("wrong", wording.page("impossible", "").into())),
        _ => setback.or_else(|| Some(remark("commentary", commentary::sentence(state, wording)?))).or(usage),
    };
    first.into_iter().chain(hint.map(player::hint)).collect()
}

fn usage(click: Click, wording: Wording<'_>) -> &str {
    match click {
        Click::CrashOrRestart => {
            wording.page("click_crashes", "Click a server to crash it, and click it again to restart it.")
        }
        Click::CutOff => {
            wording.page("click_cuts", "Click a server to cut it off, or draw a line through the network.")
        }
        Click::TimeOut => wording.page("click_times_out", "Click a server to make it a candidate."),
    }
}

/// Free play has no end, so the bar has no slider. Its main button always leads on, and stands out when the goal is reached.
fn step_bar(dispatch: &Dispatch, state: &State, task: Task) -> StepBar {
    let wording = Wording::of(state);
    let turn = |turn: Turn| on(dispatch, PlaceAction::Learn(turn));

    let next = StepButton::next(Some(turn(Turn::Next)));
    let next = match task.lesson() {
        _ if !task.is_done() => next.labelled(wording.page("skip", "Skip the task")).plain(),
        Some(lesson) => next.labelled(&Station::Task(lesson).following(&state.visitor.progress).label()),
        None => next,
    };

    let again = player::again_button(wording.page("reset", "Start again"), Weight::Plain, turn(Turn::Again));
    StepBar {
        extras: vec![player::play_button(dispatch, state.playback.playing, wording), again],
        next: Some(next),
        ..StepBar::new(StepButton::back(Some(turn(Turn::Back))))
    }
}
