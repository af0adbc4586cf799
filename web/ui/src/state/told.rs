//! The sentences for the current moment: the headline, and the history.

use raftarium_sim::Order;
use raftarium_sim::story::{Line, Meter, Topic};

use crate::state::{State, recorded_story};

/// Under load, more running sentences would cost frames, and nobody could read them.
const RUNNING_MAX: usize = 8;

#[derive(Clone, PartialEq)]
pub(crate) struct Told {
    /// The large sentence of the stage. `None` at the start of another Raft's recording.
    pub(crate) headline: Option<Line>,
    /// The count beside it. A recording has one only during a vote or a write.
    pub(crate) meter: Option<Meter>,
    /// The last sentences, oldest first.
    pub(crate) history: Vec<Line>,
}

impl Told {
    pub(crate) fn of(state: &State) -> Self {
        if state.run.foreign.is_some() {
            let history = recorded_story::lines(state);
            return Self { headline: history.last().cloned(), meter: None, history };
        }

        let story = state.run.story();
        // A broken rule has its own banner, which stays in sight.
        let finished = story.finished().filter(|line| line.topic != Topic::Broken).cloned();
        let mut history: Vec<Line> = finished.chain(story.running(&state.run.view, RUNNING_MAX)).collect();
        history.order_by_key(|line| line.record);

        let headline = &state.run.headline;
        Self { headline: Some(Line::clone(&headline.line)), meter: headline.meter.as_deref().cloned(), history }
    }
}
