//! Chooses how much of the repairs the logs show.

use raftarium_sim::notation::of_beat;
use raftarium_sim::story::repair::Repair;

use crate::common::staging::{Audience, Staging};
use crate::state::State;

/// The lesson of the course that introduces nextIndex and the consistency check.
const LESSON_ON_REPAIRS: u32 = 3;

/// Returns the repairs of the displayed moment, without the parts that the reader can't know or must not see.
pub(super) fn shown(state: &State) -> Vec<Repair> {
    let staging = Staging::of(state);
    let mut repairs = if staging.is_test { Vec::new() } else { Vec::clone(&state.run.headline.repairs) };

    if let Some(beat) = staging.beat {
        let records = state.run.all_records();
        let shown = records.partition_point(|record| record.id.0 < state.run.view.records);
        of_beat(&mut repairs, &records[..shown], beat.from..beat.until);
    }

    // Beginners only see the entries go and come.
    let is_early = state.place.lesson().is_some_and(|lesson| (1..LESSON_ON_REPAIRS).contains(&lesson.number()));
    if staging.audience == Audience::Tour || staging.audience == Audience::Course && is_early {
        for repair in &mut repairs {
            (repair.pin, repair.check, repair.conflict, repair.snapshot) = (None, None, None, None);
        }
        repairs.retain(|repair| !repair.deleted.is_empty() || repair.arrived.is_some());
    }
    repairs
}
