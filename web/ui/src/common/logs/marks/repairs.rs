//! Chooses how much of the repairs the logs show.

use raftarium_sim::TraceEvent;
use raftarium_sim::core::{Event, Instant, NodeId};
use raftarium_sim::story::repair::Repair;

use crate::common::staging::{Audience, Staging};
use crate::state::State;

/// The lesson of the course that introduces nextIndex and the consistency check.
const LESSON_ON_REPAIRS: u32 = 3;

/// Returns the repairs of the displayed moment, without the parts that the reader can't know or must not see.
pub(super) fn shown(state: &State) -> Vec<Repair> {
    let staging = Staging::of(state);
    let mut repairs = if staging.is_test { Vec::new() } else { Vec::clone(&state.run.headline.repairs) };

    // A beat with its own motion drops the result of an earlier beat. A still beat can explain that result.
    if let Some(beat) = staging.beat {
        repairs.retain_mut(|repair| {
            let is_news = has_received(state, repair.follower, beat.from);
            if !is_news {
                repair.arrived = None;
            }
            is_news || !repair.is_done || beat.from == beat.until
        });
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

/// Whether a server's log has changed after the time `since`.
fn has_received(state: &State, follower: NodeId, since: Instant) -> bool {
    let records = state.run.all_records();
    let later = records[records.partition_point(|record| record.at <= since)..].iter();
    later.take_while(|record| record.id.0 < state.run.view.records).any(|record| {
        matches!(record.what, TraceEvent::Node { server, event: Event::Appended { .. } | Event::SnapshotInstalled { .. } } if server == follower)
    })
}
