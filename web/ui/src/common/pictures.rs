//! The two pictures of the displayed run, which the lab and the lessons put on their stage.

use std::rc::Rc;

use raftarium_sim::View;
use yew::prelude::*;

use crate::common::cluster::Cluster;
use crate::common::logs::Log;
use crate::common::staging::Staging;
use crate::state::State;
use crate::state::learn::attack::ledger::Ledger;

pub(crate) struct RingAndLogs {
    pub(crate) ring: Html,
    pub(crate) logs: Html,
}

/// Returns the pictures. The logs show `calm`, which may be a few frames old.
#[hook]
pub(crate) fn use_ring_and_logs(state: &State, calm: &State) -> RingAndLogs {
    let mistaken = use_memo(Rc::clone(&state.run.view), |_| state.run.mistaken());
    let ledger = use_memo(state.panel_version, |_| {
        Staging::of(calm).shows_saved_writes.then(|| Rc::new(Ledger::of_receipts(&calm.run.view)))
    });
    let learning = state.place.learning().cloned();

    let ring = html! {
        <Cluster
            view={cluster_view(state)}
            setup={Rc::clone(&state.run.setup)}
            selection={state.selection()}
            pointed={state.panels.pointed}
            accessibility={state.visitor.accessibility}
            is_playing={state.playback.playing}
            {mistaken}
            learning={learning.clone()}
        />
    };
    let logs = html! {
        <Log view={Rc::clone(&calm.run.view)} selection={calm.selection()} {learning} ledger={Option::clone(&ledger)} />
    };
    RingAndLogs { ring, logs }
}

/// Returns the view for the ring. In the exam, the answers to the clients would tell which entries are committed.
fn cluster_view(state: &State) -> Rc<View> {
    if !Staging::of(state).is_test {
        return Rc::clone(&state.run.view);
    }

    let mut view = View::clone(&state.run.view);
    view.requests.clear();
    view.packets.retain(|packet| packet.from.server().is_some() && packet.to.server().is_some());
    Rc::new(view)
}
