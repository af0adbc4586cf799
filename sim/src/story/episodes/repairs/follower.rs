//! The follower's part of a repair: its rejections, its deletions, and the entries or the snapshot that it gets.

use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, LogIndex, NodeId};

use super::sending::Sending;
use super::{Moment, Repairs, Tracked};
use crate::model::packet::PacketKind;
use crate::model::reason::Reason;
use crate::model::rule::Rule;
use crate::model::trace::Record;
use crate::story::episodes::words::Decided;
use crate::story::repair::{Arrived, Conflict, EntryCheck, Found, SnapshotStep};
use crate::world::view::EntryView;

/// No picture has room for more deleted entries.
const DELETED_MAX: usize = 32;

impl Repairs {
    pub(super) fn read_follower(&mut self, follower: NodeId, event: &Event, moment: Moment<'_>) -> Option<()> {
        let Moment { record, servers, timeline } = moment;
        let peer = self.gaps.peer(follower);
        let (leader, term, last_term) = (peer.follows, peer.term, peer.last_term);
        let is_newest = term >= self.gaps.newest_term;

        let tracked = match *event {
            Event::SteppedDown { .. } if servers.leads(follower).is_some() => {
                self.find(follower)?.has_stepped_down = Sending::behind(record, timeline)?.is_request();
                return None;
            }
            Event::AppendRefused { leader, prev, .. } => {
                let found = match *timeline.reason(record.id)? {
                    Reason::EntryTerms { leader, own, .. } => Found::Different { leader, follower: own },
                    _ => Found::Missing,
                };
                // Without a gap, the request has only overtaken an earlier one.
                if self.gaps.link(leader, follower)?.gap.is_some() && self.gaps.can_repair(leader, follower, servers) {
                    self.begin(leader, follower, term, moment);
                }
                let tracked = self.running(leader, follower)?;
                tracked.check(EntryCheck { index: prev.index, found }, record);
                tracked
            }
            Event::Truncated { first, last, by } => {
                let own = match timeline.reason(record.id) {
                    Some(&Reason::EntryTerms { own, .. }) => own,
                    _ => last.term,
                };
                let tracked = self.begin(leader?, follower, term, moment)?;
                tracked.repair.conflict =
                    Some(Conflict { index: first, leader: by.term, follower: own, last: last.index });
                tracked.delete(history(last, first, moment), is_newest, moment);
                tracked
            }
            Event::SnapshotInstalled { last, keep_suffix } => {
                let own =
                    last_term.filter(|_| !keep_suffix).map(|term| EntryId::new(servers.last_index(follower), term));
                let tracked = self.begin(leader?, follower, term, moment)?;
                (tracked.repair.snapshot, tracked.repair.check) = (Some(SnapshotStep::Installed(last.index)), None);
                tracked.delete(own.map(|own| leftovers(own, last, moment)).unwrap_or_default(), is_newest, moment);
                tracked.decided = Decided::of(record, timeline);
                return self.advance(
                    follower,
                    if keep_suffix { servers.last_index(follower) } else { last.index },
                    record,
                );
            }
            Event::Appended { first, last } if servers.leads(follower).is_none() => {
                return self.append(leader?, follower, Arrived { first, last: last.index }, moment);
            }
            _ => return None,
        };
        tracked.decided = Decided::of(record, timeline);
        Some(())
    }

    fn append(&mut self, leader: NodeId, follower: NodeId, new: Arrived, moment: Moment<'_>) -> Option<()> {
        let Moment { record, servers, timeline } = moment;

        // A paused follower finds the missed requests when it is resumed.
        let gap = self.gaps.link(leader, follower).and_then(|link| link.gap);
        let fills_gap = gap.is_some_and(|gap| new.first <= gap.index);
        if fills_gap && self.gaps.lacks(leader, follower, servers) {
            let term = self.gaps.peer(follower).term;
            self.begin(leader, follower, term, moment);
        }

        let count = match Sending::behind(record, timeline) {
            Some(Sending { kind: PacketKind::Append { entries }, .. }) if !self.batches => Some(u64::from(entries)),
            _ => None,
        };
        let tracked = self.running(leader, follower)?;
        if !fills_gap && tracked.news == tracked.began && tracked.repair.conflict.is_none() {
            // An earlier leader's last request has filled the gap.
            self.remove(follower);
            return None;
        }

        let index = count.and_then(|count| new.last.0.checked_sub(count)).map(LogIndex);
        tracked.repair.check = index.map(|index| EntryCheck { index, found: Found::Equal });
        let first = tracked.repair.arrived.map_or(new.first, |earlier| earlier.first.min(new.first));
        tracked.repair.arrived = Some(Arrived { first, ..new });
        self.advance(follower, new.last, record)
    }

    /// Notes that the follower has the leader's log up to `last`, which may finish its repair.
    fn advance(&mut self, follower: NodeId, last: LogIndex, record: &Record) -> Option<()> {
        let tracked = self.find(follower)?;
        tracked.note(record);
        tracked.repair.is_done = last >= tracked.target;

        let done = tracked.repair.is_done.then(|| tracked.clone())?;
        if let Some(link) = self.gaps.link(done.repair.leader, follower) {
            link.gap.take_if(|gap| gap.index <= last);
        }
        self.keep_result(done);
        Some(())
    }
}

impl Tracked {
    /// The newest leader has all committed entries, unless a rule is broken (§5.4).
    fn delete(&mut self, entries: Vec<EntryView>, is_newest: bool, moment: Moment<'_>) {
        let mut violations = moment.timeline.world().violations().iter();
        self.deletes_uncommitted = is_newest && violations.all(|it| it.after >= moment.record.id);
        self.repair.deleted = entries;
        self.repair.deleted.truncate(DELETED_MAX);
    }
}

/// Returns the entries from `first` on of a log that ends with `last`. The trace has no contents, but the last entry
/// determines all others (Log Matching). The list is empty if that rule is broken.
fn history(last: EntryId, first: LogIndex, Moment { record, timeline, .. }: Moment<'_>) -> Vec<EntryView> {
    let world = timeline.world();
    if world.violations().iter().any(|it| it.rule == Rule::LogMatching && it.after < record.id) {
        return Vec::new();
    }
    world.entries_until(last, first)
}

/// Returns the entries of a log that ends with `own` which a snapshot up to `last` doesn't cover.
fn leftovers(own: EntryId, last: EntryId, moment: Moment<'_>) -> Vec<EntryView> {
    let covered = history(last, LogIndex(1), moment);
    let mut entries = history(own, LogIndex(1), moment);
    let shared = entries.iter().zip(&covered).take_while(|(own, theirs)| own.id == theirs.id).count();

    // Entries that continue the snapshot may be the leader's.
    entries.split_off(if shared == covered.len() { entries.len() } else { shared })
}
