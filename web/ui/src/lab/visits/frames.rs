//! Checks that the drawn marks of each repair agree with the entries on which they lie.

use raftarium_sim::core::LogIndex;
use raftarium_sim::notation::{Likeness, Picture, Pin, Row};

use crate::state::State;

pub(super) fn check_frames(state: &State, logs: &Picture) {
    let repairs = &state.run.headline.repairs;
    assert_eq!(logs.rows.iter().filter(|row| row.repair.is_some()).count(), repairs.len());

    for repair in repairs.iter() {
        let [leader, follower] = [repair.leader, repair.follower].map(|id| &logs.rows[id.0 as usize - 1]);
        let deleted = &follower.repair.as_ref().expect("the row has the marks").deleted;
        let context = format!("{repair:?} at {:?}", state.playback.now);

        assert!(deleted.iter().map(|cell| cell.index).eq(repair.deleted.iter().map(|it| it.id.index)), "{context}");
        let pin = repair.pin.map(|pin| Pin::Next(pin.next));
        assert!(follower.pins.first() == pin.as_ref() || !deleted.is_empty(), "{context}");

        for comparison in &follower.compared {
            let term =
                |row: &Row| Some(row.cells.iter().find(|cell| cell.index == comparison.index)?.tile.as_ref()?.term);
            if [leader, follower].iter().any(|row| end_of_snapshot(row) >= comparison.index) {
                continue;
            }

            let is_true = match comparison.likeness {
                Likeness::Equal => term(follower).is_some() && term(follower) == term(leader),
                Likeness::Different => term(follower).is_some() && term(follower) != term(leader),
                Likeness::Missing => term(follower).is_none(),
                Likeness::Conflict => {
                    deleted.first().and_then(|cell| cell.tile.as_ref()).map(|it| it.term) != term(leader)
                }
            };
            assert!(is_true, "{comparison:?} in {context}");
        }
    }
}

fn end_of_snapshot(row: &Row) -> LogIndex {
    row.snapshot.map_or(LogIndex::ZERO, |snapshot| snapshot.last.index)
}
