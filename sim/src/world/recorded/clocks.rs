//! Puts the recordings of several servers on one clock.
//!
//! Each recording contains the wall clock of its server. Wall clocks can differ by seconds, but no message arrives before
//! it was sent. The messages in both directions therefore limit the difference between two clocks.

use alloc::vec::Vec;

use raftarium_core::sorted::Sorted;

use super::survey::{Survey, first_copies};
use super::tape::{Part, Tape};

/// The number of times that each clock adapts to the others.
const ROUNDS: usize = 30;

/// Recordings that are corrected together: the position of their server, and a number there.
type Group = (usize, u64);

/// Corrects [`Part::ahead`] of all recordings, as far as messages contradict the wall clocks.
pub(super) fn align(tapes: &mut [Tape], surveys: &[Survey]) {
    // The wall clock of a server is wrong by about the same time in all of its recordings. Each process has its own clock
    // for the inputs. And over hours, even that one becomes inexact. Recordings with few messages profit from the others.
    align_groups(tapes, surveys, |_, _| 0);
    align_groups(tapes, surveys, |_, part| part.recording.node().boot().0);
    align_groups(tapes, surveys, |number, _| number as u64);
}

fn align_groups(tapes: &mut [Tape], surveys: &[Survey], number: impl Fn(usize, &Part) -> u64) {
    let in_world = |part: &Part, at: raftarium_core::Instant| at.as_micros().cast_signed().saturating_add(part.ahead);
    // For each pair of groups, the most by which a message was sent later than it arrived.
    let mut late: Sorted<(Group, Group), i64> = Sorted::new();
    for (from, to, sent, received) in first_copies(surveys) {
        let (one, other) = (&tapes[from].parts[sent.part], &tapes[to].parts[received.part]);
        let by = in_world(one, sent.at).saturating_sub(in_world(other, received.at));
        let groups = ((from, number(sent.part, one)), (to, number(received.part, other)));
        let most = late.entry(groups).or_insert(i64::MIN);
        *most = by.max(*most);
    }
    let mut shifts: Sorted<Group, i64> = late.keys().flat_map(|&(from, to)| [(from, 0), (to, 0)]).collect();
    let groups: Vec<Group> = shifts.keys().copied().collect();
    // The first clock stays as it is.
    for _ in 0..ROUNDS {
        for &group in groups.iter().skip(1) {
            let (mut low, mut high) = (i64::MIN, i64::MAX);
            for (&(from, to), &late) in &late {
                if to == group {
                    low = low.max(shifts[&from].saturating_add(late));
                } else if from == group {
                    high = high.min(shifts[&to].saturating_sub(late));
                }
            }
            let now = shifts[&group];
            let better = match (low > i64::MIN, high < i64::MAX) {
                (true, true) if now < low || now > high => low.midpoint(high),
                (true, false) if now < low => low,
                (false, true) if now > high => high,
                _ => continue,
            };
            shifts.insert(group, better);
        }
    }
    for (place, tape) in tapes.iter_mut().enumerate() {
        for (part, it) in tape.parts.iter_mut().enumerate() {
            let shift = shifts.get(&(place, number(part, it))).copied().unwrap_or(0);
            it.ahead = it.ahead.saturating_add(shift);
        }
    }
}
