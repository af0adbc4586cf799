//! The contents of all state machines, side by side.

use raftarium_sim::core::sorted::SortedSet;
use raftarium_sim::core::{LogIndex, NodeId};
use raftarium_sim::{ServerView, View};

use crate::facts::names;

/// All state machines. Each server has a row, and each key has a column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Machines {
    pub(crate) keys: Vec<String>,
    pub(crate) rows: Vec<Machine>,
}

/// The state machine of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Machine {
    pub(crate) id: NodeId,
    pub(crate) role: &'static str,
    /// `None` while the server is down, because its state was only in memory.
    pub(crate) state: Option<MachineState>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MachineState {
    pub(crate) applied: LogIndex,
    /// Whether another server has applied the same entries but has a different state. Correct servers never diverge.
    pub(crate) diverged: bool,
    /// The value of each key, and whether it differs from the value on the server that has applied the most entries.
    pub(crate) values: Vec<(Option<String>, bool)>,
}

impl Machines {
    pub(crate) fn of(view: &View) -> Self {
        let up = || view.servers.iter().filter(|server| server.role.is_some());
        let keys: SortedSet<&str> = up().flat_map(|server| server.state.iter().map(|pair| pair.key.as_str())).collect();
        let latest = up().max_by_key(|server| server.applied);
        let row = |server: &ServerView| {
            let value = |of: &ServerView, key: &str| {
                of.state.iter().find(|pair| pair.key == key).map(|pair| pair.value.clone())
            };
            let state = server.role.map(|_| MachineState {
                applied: server.applied,
                diverged: up().any(|other| other.applied == server.applied && other.state != server.state),
                values: keys
                    .iter()
                    .map(|key| {
                        let own = value(server, key);
                        let differs = latest.is_some_and(|latest| value(latest, key) != own);
                        (own, differs)
                    })
                    .collect(),
            });
            Machine { id: server.id, role: names::role(server), state }
        };
        let rows = view.servers.iter().map(row).collect();
        Self { keys: keys.into_iter().map(Into::into).collect(), rows }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use raftarium_sim::core::Instant;
    use raftarium_sim::{ClientId, Command, Op};

    fn after_a_put() -> raftarium_sim::Timeline {
        let mut timeline = fixture::settled(3);
        let op = Op::Put { key: "x".into(), value: "1".into() };
        timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is idle");
        timeline
    }

    #[test]
    fn a_lagging_state_differs_until_it_catches_up() {
        let mut timeline = after_a_put();
        let state = |machines: &Machines| -> Vec<MachineState> {
            machines.rows.iter().filter_map(|row| row.state.clone()).collect()
        };
        let mut lagged = false;
        for _ in 0..200 {
            timeline.step_forward();
            let machines = Machines::of(&timeline.view());
            let states = state(&machines);
            assert!(states.iter().all(|state| !state.diverged));
            lagged |= machines.keys == ["x"] && states.iter().any(|state| state.values == [(None, true)]);
        }
        assert!(lagged, "the leader applies first");
        timeline.seek(Instant::from_millis(1_500));
        let states = state(&Machines::of(&timeline.view()));
        assert!(states.iter().all(|state| state.values == [(Some("1".to_owned()), false)]), "{states:?}");
    }

    #[test]
    fn a_crashed_server_has_no_state_and_divergence_is_reported() {
        let mut timeline = after_a_put();
        timeline.seek(Instant::from_millis(1_500));
        timeline.dispatch(Command::Crash { server: NodeId(2) }).expect("the server is running");
        let mut view = timeline.view();
        assert_eq!(Machines::of(&view).rows[1].state, None);
        view.servers[2].state[0].value = "2".into();
        let diverged = |machines: Machines| -> Vec<bool> {
            machines.rows.iter().filter_map(|row| row.state.as_ref()).map(|state| state.diverged).collect()
        };
        assert_eq!(diverged(Machines::of(&view)), [true, true]);
    }
}
