//! The small steps that the tests of all topics take.

use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{ClientId, Command, Op, ServerView, Setup, Timeline, TraceEvent};

pub(crate) const fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

/// Returns a new run after this number of milliseconds.
pub(crate) fn after(setup: Setup, millis: u64) -> Timeline {
    let mut timeline = Timeline::new(setup).expect("the setup is valid");
    timeline.seek(Instant::from_millis(millis));
    timeline
}

/// Returns a new run after a second, when there is a leader.
pub(crate) fn settled(setup: Setup) -> Timeline {
    after(setup, 1_000)
}

/// Carries out a command that must be possible.
pub(crate) fn act(timeline: &mut Timeline, command: Command) {
    timeline.dispatch(command.clone()).unwrap_or_else(|error| panic!("{command:?}: {error}"));
}

/// Returns a request that writes `x`. The client looks for the leader itself.
pub(crate) fn put(client: u32, value: &str) -> Command {
    Command::Request { client: ClientId(client), server: None, op: Op::Put { key: "x".into(), value: value.into() } }
}

/// Returns the leader of the highest term.
pub(crate) fn leader(timeline: &Timeline) -> NodeId {
    timeline.world().leader().expect("somebody leads")
}

pub(crate) fn server(timeline: &Timeline, id: NodeId) -> ServerView {
    timeline.view().servers.into_iter().find(|server| server.id == id).expect("the server exists")
}

/// Returns the number of wanted events in the trace.
pub(crate) fn count(timeline: &Timeline, wanted: impl Fn(&TraceEvent) -> bool) -> usize {
    timeline.records().iter().filter(|record| wanted(&record.what)).count()
}
