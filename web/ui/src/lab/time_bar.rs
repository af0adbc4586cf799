//! The time bar of the lab: its controls and the slider, in one row.
//!
//! A playing run needs only Pause and the speed. The controls for single events and marks appear while it is paused.
//! The style sheet keeps their space free, so that the slider never moves under the pointer.

use std::rc::Rc;

use raftarium_sim::core::Instant;
use yew::prelude::*;

use crate::facts::jump::Jump;
use crate::lab::timeline::Timeline;
use crate::state::{Action, Dispatch, PlaybackAction, Speed, State, on, use_dispatch};
use crate::widgets::choice::Choice;
use crate::widgets::drop::{drop_down, drop_item};
use crate::widgets::icon::{Picture, icon};
use crate::widgets::seconds;

/// The id of the panel "Go to".
const GO_TO: &str = "go-to";

/// Shows the current time, and the controls to change it. `calm` may be a few frames old.
pub(crate) fn time_bar(state: &State, calm: &State) -> Html {
    html! {
        <section class={classes!("panel", "time", calm.playback.playing.then_some("plays"))} id="time" aria-label="Time">
            <Controls ..Props::of(calm) />
            <Timeline parting={state.run.other.as_ref().and_then(|other| other.parting())} now={state.playback.now} end={state.playback.end} playing={state.playback.playing} chronicle={Rc::clone(&state.run.digest.chronicle)} branches={Rc::clone(&state.run.branches)} />
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    playing: bool,
    speed: Speed,
    jump: Jump,
    /// Whether there is an earlier mark to jump to.
    has_previous: bool,
}

impl Props {
    fn of(state: &State) -> Self {
        let playback = &state.playback;
        let has_previous = playback.jump.previous(&state.run.digest.marks, playback.now).is_some();
        Self { playing: playback.playing, speed: playback.speed, jump: playback.jump, has_previous }
    }
}

/// The buttons and the current time.
#[component]
fn Controls(props: &Props) -> Html {
    let dispatch = &use_dispatch();
    let (picture, play) = if props.playing { (Picture::Pause, "Pause") } else { (Picture::Play, "Play") };
    let onchoose = {
        let dispatch = dispatch.clone();
        Callback::from(move |value: String| {
            if let Some(speed) = Speed::from_code(&value) {
                dispatch.emit(PlaybackAction::SetSpeed(speed).into());
            }
        })
    };
    let value = |speed: Speed| AttrValue::from(speed.code());
    let speeds = Speed::all().map(|speed| (value(speed), speed.label().into()));
    html! {
        <div class="controls">
            <button type="button" class="button primary play" aria-keyshortcuts="Space" title={format!("{play} (space)")} onclick={on(dispatch, PlaybackAction::PlayOrPause)}>
                { icon(picture) }{ play }
            </button>
            <Choice
                class="speed"
                label="Speed"
                title="Speed ([ slower, ] faster)"
                value={value(props.speed)}
                options={speeds.into_iter().collect::<Vec<_>>()}
                {onchoose}
            />
            { stepping(dispatch, props) }
            <Now playing={props.playing} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct NowProps {
    playing: bool,
}

/// The current time. While the run plays, it has only two decimals, because nobody can read the third one.
#[component]
fn Now(props: &NowProps) -> Html {
    let now = use_context::<Instant>().unwrap_or_default();
    let hundredths = now.as_micros() / 10_000;
    let time = if props.playing { format!("{}.{:02} s", hundredths / 100, hundredths % 100) } else { seconds(now) };
    let room = format!("width:{}ch", time.chars().count().max(9));
    // Screen readers read the time only on request.
    // The inner element changes without a new layout of the page. In a flex container, only an inner one can.
    html! { <output class="now" aria-label="Time" aria-live="off"><span style={room}>{ time }</span></output> }
}

/// Returns the controls of a paused run.
fn stepping(dispatch: &Dispatch, props: &Props) -> Html {
    let places = html! {
        <>
            { drop_item(GO_TO, "The start", Some("Home"), on(dispatch, PlaybackAction::Seek(Instant::ZERO))) }
            { drop_item(GO_TO, "The newest moment", Some("End"), on(dispatch, PlaybackAction::SeekBy(i64::MAX))) }
            { jumps(dispatch, props) }
        </>
    };

    html! {
        <div class="stepping">
            <button
                type="button"
                class="button square"
                aria-label="One event back"
                aria-keyshortcuts="ArrowLeft"
                title="One event back (←)"
                onclick={on(dispatch, PlaybackAction::StepBack)}
            >
                { icon(Picture::Back) }
            </button>
            <button
                type="button"
                class="button square"
                aria-label="One event forward"
                aria-keyshortcuts="ArrowRight"
                title="One event forward (→)"
                onclick={on(dispatch, PlaybackAction::StepForward)}
            >
                { icon(Picture::Forward) }
            </button>
            { drop_down(GO_TO, "Go to", html! { "Go to" }, places) }
            <span class="muted">{ "Pause to step" }</span>
        </div>
    }
}

/// Returns the buttons that go to the previous or the next mark of the chosen kind.
fn jumps(dispatch: &Dispatch, props: &Props) -> Html {
    let jump = props.jump;
    let onchoose = {
        let dispatch = dispatch.clone();
        Callback::from(move |name: String| {
            if let Some(jump) = Jump::of(&name) {
                dispatch.emit(PlaybackAction::SetJump(jump).into());
            }
        })
    };
    let options: Vec<(AttrValue, AttrValue)> =
        Jump::ALL.map(|jump| (jump.name().into(), jump.plural().into())).into_iter().collect();
    // A button without a target can still have the focus, so it is not `disabled`.
    let button = |which: &str, key: &'static str, text: &'static str, leads: bool, action: Action| {
        let name = format!("{which} {}", jump.name());
        html! {
            <button type="button" class="button square" aria-label={name.clone()} aria-keyshortcuts={key} aria-disabled={(!leads).to_string()} title={format!("{name} ({key})")} onclick={on(dispatch, action)}>
                { text }
            </button>
        }
    };
    html! {
        <div class="row" role="group" aria-label="Jump">
            { button("Previous", ",", "⇤", props.has_previous, PlaybackAction::JumpBack.into()) }
            <Choice label="Kind of mark" title="The arrows go to these marks" value={jump.name()} {options} {onchoose} />
            { button("Next", ".", "⇥", true, PlaybackAction::JumpForward.into()) }
        </div>
    }
}
