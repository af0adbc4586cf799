//! The layout of everything that the course plays: the tour, an attack, a lesson and its task.
//!
//! The caption with the meter is on top, then come the picture, a tray of buttons, and the step bar. Each part has a box
//! of a fixed size, so the picture and the main button stay in their places through the whole course. The player only
//! arranges these parts, and doesn't know what it plays.

use raftarium_sim::core::Instant;
use raftarium_sim::story::Meter;
use yew::prelude::*;

use crate::common::words::with_names;
use crate::learn::wording::Wording;
use crate::picture::stage::Headline;
use crate::picture::steps::{StepBar, Weight};
use crate::picture::words::Words;
use crate::state::{About, Dispatch, Notice, PlaybackAction, on};
use crate::widgets::icon::{Picture, icon};

/// The classes of a button in the tray that is no move, such as Hint.
pub(super) const QUIET: &str = "button quiet";

/// The contents of the player.
pub(crate) struct Player {
    /// The accessible name, such as "Lesson".
    pub(crate) name: String,
    /// Further classes of the page's main part.
    pub(crate) class: Classes,
    pub(crate) now: Instant,
    pub(crate) caption: Caption,
    /// The accessible name of the caption.
    pub(crate) caption_name: String,
    pub(crate) meter: Option<Meter>,
    /// The language of the meter and of the step bar.
    pub(crate) words: Words,
    /// Usually the result of [`pictures`].
    pub(crate) picture: Html,
    /// The answers, or the buttons with which the learner acts on the cluster.
    pub(crate) tray: Html,
    pub(crate) steps: StepBar,
}

/// The texts at the top of the player.
pub(crate) struct Caption {
    pub(crate) lead: Html,
    /// Each [`remark`] has a line of its own.
    pub(crate) remarks: Vec<Html>,
}

impl Player {
    pub(crate) fn html(self) -> Html {
        let Caption { lead, remarks } = self.caption;
        let detail = (!remarks.is_empty()).then(|| remarks.into_iter().collect::<Html>());
        let class = classes!("places", "staged", "learning", "taught", self.class);

        html! {
            <main {class} data-now={self.now.as_micros().to_string()}>
                <section class="player" aria-label={self.name}>
                    <Headline {lead} {detail} why={None} meter={self.meter} words={self.words.clone()} caption={self.caption_name} />
                    <div class="tray">{ self.tray }</div>
                    { self.steps.html_in(&self.words) }
                </section>
                { self.picture }
            </main>
        }
    }
}

/// Arranges the ring, the logs and whatever stands beside them.
pub(crate) fn pictures(parts: Html) -> Html {
    html! { <div class="pictures">{ parts }</div> }
}

/// Returns a line below the lead of a caption.
pub(crate) fn remark(class: &'static str, content: Html) -> Html {
    html! { <span {class}>{ content }{ " " }</span> }
}

/// Returns the remark for an open hint. It comes last.
pub(super) fn hint(text: &str) -> Html {
    remark("task-hint", with_names(text))
}

/// The button that shows and hides a hint.
pub(super) struct HintButton<'a> {
    pub(super) label: &'a str,
    pub(super) is_open: bool,
    /// Without a callback, the button is unavailable.
    pub(super) onclick: Option<Callback<MouseEvent>>,
}

impl HintButton<'_> {
    pub(super) fn html(self, class: &'static str) -> Html {
        let Self { label, is_open, onclick } = self;
        let unavailable = onclick.is_none().then_some("true");
        html! {
            <button key="hint" type="button" {class} aria-expanded={is_open.to_string()} aria-disabled={unavailable} {onclick}>
                { label }
            </button>
        }
    }
}

/// Returns the button of the step bar that begins a new attempt.
pub(super) fn again_button(label: &str, weight: Weight, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key="reset" type="button" class={weight.class()} {onclick}>{ label }</button> }
}

/// Returns the remark for a notice. Screen readers get a success with the events of the run.
pub(crate) fn notice(notice: &Notice) -> Html {
    if notice.about == About::Success {
        html! { <span class="done" aria-hidden="true">{ &notice.text }</span> }
    } else {
        // The same complaint gets a new element each time, so that it flashes and is announced again.
        html! { <span class="wrong" role="alert"><span key={notice.number} class="complaint">{ &notice.text }</span></span> }
    }
}

/// Returns the button of the step bar that pauses the cluster, or lets it play.
pub(super) fn play_button(dispatch: &Dispatch, is_playing: bool, wording: Wording<'_>) -> Html {
    let onclick = Some(on(dispatch, PlaybackAction::PlayOrPause));
    if is_playing {
        icon_button("play", Picture::Pause, wording.page("pause", "Pause"), onclick)
    } else {
        icon_button("play", Picture::Play, wording.page("play", "Play"), onclick)
    }
}

/// Returns a button of the step bar that shows only a picture. Without a callback, it is unavailable.
pub(super) fn icon_button(
    name: &'static str,
    picture: Picture,
    label: &str,
    onclick: Option<Callback<MouseEvent>>,
) -> Html {
    let (label, unavailable) = (AttrValue::from(label.to_owned()), onclick.is_none().then_some("true"));
    html! {
        <button key={name} type="button" class={classes!("inside", name)} title={&label} aria-label={&label} aria-disabled={unavailable} {onclick}>
            { icon(picture) }
        </button>
    }
}
