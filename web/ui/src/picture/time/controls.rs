//! The buttons of the time bar.

use raftarium_sim::core::Instant;
use yew::prelude::*;

use crate::facts::jump::Jump;
use crate::state::{
    Action, Dispatch, Panel, PanelAction, PlaybackAction, RunAction, Speed, State, Table, on, use_dispatch,
};
use crate::widgets::choice::Choice;
use crate::widgets::drop::{drop_down, drop_item};
use crate::widgets::icon::{Picture, icon};
use crate::widgets::seconds;

/// The id of the panel with the less common buttons.
const MORE: &str = "more-time";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) playing: bool,
    /// Whether there is a later moment to return to.
    pub(crate) earlier: bool,
    pub(crate) speed: Speed,
    pub(crate) more: MoreProps,
}

/// The state of the less common buttons.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct MoreProps {
    jump: Jump,
    /// Whether there is an earlier mark to jump to.
    has_previous: bool,
    /// The views that are open: the events, the diagram and the state machines.
    open: [bool; 3],
}

impl Props {
    pub(crate) fn of(state: &State) -> Self {
        let more = MoreProps {
            jump: state.playback.jump,
            has_previous: state.playback.jump.previous(&state.run.digest.marks, state.playback.now).is_some(),
            open: [
                state.panels.has_open(Panel::Events),
                state.panels.space_time_open,
                state.panels.table == Table::Machines,
            ],
        };
        let earlier = state.playback.now < state.playback.end;
        Self { playing: state.playback.playing, earlier, speed: state.playback.speed, more }
    }
}

/// The buttons and the current time.
#[component]
pub(crate) fn Controls(props: &Props) -> Html {
    let dispatch = &use_dispatch();
    let (picture, play) = if props.playing { (Picture::Pause, "Pause") } else { (Picture::Play, "Play") };
    let onchoose = {
        let dispatch = dispatch.clone();
        Callback::from(move |value: String| {
            if let Some(speed) = value.parse().ok().and_then(Speed::of) {
                dispatch.emit(PlaybackAction::SetSpeed(speed).into());
            }
        })
    };
    let value = |speed: Speed| AttrValue::from(speed.one_in().to_string());
    let speeds = Speed::all().map(|speed| (value(speed), format!("{}×", speed.label()).into()));
    html! {
        <div class="controls">
            <button type="button" class="button square" aria-label="One event back" aria-keyshortcuts="ArrowLeft" title="One event back (←)" onclick={on(dispatch, PlaybackAction::StepBack)}>
                { icon(Picture::Back) }
            </button>
            <button type="button" class="button primary play" aria-keyshortcuts="Space" title={format!("{play} (space)")} onclick={on(dispatch, PlaybackAction::PlayOrPause)}>
                { icon(picture) }{ play }
            </button>
            <button type="button" class="button square" aria-label="One event forward" aria-keyshortcuts="ArrowRight" title="One event forward (→)" onclick={on(dispatch, PlaybackAction::StepForward)}>
                { icon(Picture::Forward) }
            </button>
            // It can still have the focus after a click, so it is not `disabled`.
            <button type="button" class="button square" aria-label="Newest moment" aria-keyshortcuts="End" aria-disabled={(!props.earlier).to_string()} title="Newest moment (End)" onclick={on(dispatch, PlaybackAction::SeekBy(i64::MAX))}>
                { icon(Picture::Newest) }
            </button>
            <Choice
                class="speed"
                label="Speed"
                title="Speed ([ slower, ] faster)"
                value={value(props.speed)}
                options={speeds.into_iter().collect::<Vec<_>>()}
                {onchoose}
            />
            { drop_down(MORE, "More about time", html! { "More" }, html! { <More ..props.more.clone() /> }) }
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
    let mut time = seconds(now);
    if props.playing {
        time = format!("{} s", time.trim_end_matches(" s").split_at(time.len() - 3).0);
    }
    let room = format!("width:{}ch", time.chars().count().max(9));
    // Screen readers read the time only on request.
    // The inner element changes without a new layout of the page. In a flex container, only an inner one can.
    html! { <output class="now" aria-label="Time" aria-live="off"><span style={room}>{ time }</span></output> }
}

/// The less common ways to move in time, and the choice of other views.
#[component]
fn More(props: &MoreProps) -> Html {
    let dispatch = &use_dispatch();
    let [events, diagram, machines] = props.open;
    let table = |table: Table, open| Action::from(PanelAction::ShowTable(if open { Table::Logs } else { table }));
    let view = |name: &'static str, key: &'static str, open: bool, action: Action| {
        html! {
            <label class="check item">
                <input type="checkbox" checked={open} aria-keyshortcuts={key} onchange={on(dispatch, action)} />
                <span>{ name }</span><kbd aria-hidden="true">{ key }</kbd>
            </label>
        }
    };
    html! {
        <>
            { drop_item(MORE, "Undo the last action", Some("z"), on(dispatch, RunAction::Undo)) }
            { drop_item(MORE, "Redo the next action", Some("y"), on(dispatch, RunAction::Redo)) }
            { drop_item(MORE, "Go to the start", Some("Home"), on(dispatch, PlaybackAction::Seek(Instant::ZERO))) }
            { jumps(dispatch, props) }
            { view("Events", "e", events, PanelAction::ShowEvents(!events).into()) }
            { view("Space–time diagram", "d", diagram, PanelAction::ShowSpaceTime(!diagram).into()) }
            { view("State machines", "m", machines, table(Table::Machines, machines)) }
        </>
    }
}

/// Returns the buttons that go to the previous or the next mark of the chosen kind.
fn jumps(dispatch: &Dispatch, props: &MoreProps) -> Html {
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
