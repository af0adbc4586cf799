//! Small runs for tests, and the page that shows them.

use std::rc::Rc;

use raftarium_sim::core::Instant;
use raftarium_sim::core::NodeId;
use raftarium_sim::{ClientId, Command, Op, Setup, Timeline, View};
use yew::LocalServerRenderer;
use yew::prelude::*;

use crate::learn::attack::{attack_panel, clusters};

use crate::state::address::Address;
use crate::state::{Action, Dispatch, PlaybackAction, State, set_latest};

/// Returns a new run with this many servers and the default seed.
pub(crate) fn timeline(servers: u32) -> Timeline {
    Timeline::new(Setup { servers, ..Setup::default() }).expect("the default setup is valid")
}

/// Returns the first view of such a run.
pub(crate) fn view(servers: u32) -> View {
    timeline(servers).view()
}

/// Returns such a run after one second. It has a leader by then.
pub(crate) fn settled(servers: u32) -> Timeline {
    let mut timeline = timeline(servers);
    timeline.seek(Instant::from_millis(1_000));
    timeline
}

/// Returns a request to the leader.
pub(crate) const fn request(client: ClientId, op: Op) -> Command {
    Command::Request { client, server: None, op }
}

/// Returns a request to `server`, even if it is not the leader.
pub(crate) const fn request_to(client: ClientId, server: NodeId, op: Op) -> Command {
    Command::Request { client, server: Some(server), op }
}

/// Returns the page at the start of the default run, which the visitor has paused.
pub(crate) fn start() -> Rc<State> {
    let mut state = State::new(Address::default().setup(), false);
    state.playback.is_held = true;
    Rc::new(state)
}

/// Returns the page after these actions.
pub(crate) fn after(state: Rc<State>, actions: impl IntoIterator<Item = Action>) -> Rc<State> {
    actions.into_iter().fold(state, State::reduce)
}

/// Returns the action that goes to this time.
pub(crate) fn at(millis: u64) -> Action {
    PlaybackAction::Seek(Instant::from_millis(millis)).into()
}

#[derive(Properties, PartialEq)]
struct Props {
    state: Rc<State>,
}

#[component]
fn ShownAttack(Props { state }: &Props) -> Html {
    let attack = state.place.attack().expect("an attack");
    html! {
        <ContextProvider<Dispatch> context={Dispatch::noop()}>
            <ContextProvider<Instant> context={state.playback.now}>
                { clusters(state, attack) }{ attack_panel(state, attack) }
            </ContextProvider<Instant>>
        </ContextProvider<Dispatch>>
    }
}

/// Returns the picture and the panel of the displayed attack.
pub(crate) fn attack_as_html(state: &Rc<State>) -> String {
    set_latest(state);
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    let page =
        LocalServerRenderer::<ShownAttack>::with_props(Props { state: Rc::clone(state) }).hydratable(false).render();
    tokio::task::LocalSet::new().block_on(&runtime, page)
}
