//! The sentences about repairs: one while a leader searches and sends, and one for the result.
//!
//! The messages of several repairs arrive a few milliseconds apart. Each new sentence needs time for reading, so the
//! running sentence names all followers once, and tells the step of one of them in words that also fit the next.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{Instant, LogIndex, NodeId};

use super::reach::{Reach, works};
use super::repairs::{Repairs, Tracked};
use super::words::{Words, name, names};
use super::{Line, Topic};
use crate::model::order::Order;
use crate::model::reason::SNAPSHOT_RULE;
use crate::model::text::{count, entries, list};
use crate::model::trace::RecordId;
use crate::story::repair::{EntryCheck, Found, Repair, SnapshotStep};

/// After this many rejections, the rest of a search shares one sentence.
const REJECTIONS_TOLD: u32 = 4;

/// A sentence names this many deleted writes at most.
const WRITES_NAMED: usize = 3;

/// The results of one leader's repairs, in the order in which they have ended. There is at least one.
#[derive(Clone, Debug)]
pub(super) struct CatchUp(pub(super) Vec<Tracked>);

impl CatchUp {
    pub(super) fn leader(&self) -> NodeId {
        self.0[0].repair.leader
    }

    pub(super) fn began(&self) -> RecordId {
        self.0[0].began
    }

    /// Returns the time of the first result.
    pub(super) fn at(&self) -> Instant {
        self.0[0].at
    }

    /// Whether a follower has deleted entries, or installed a snapshot.
    pub(super) fn has_replaced(&self) -> bool {
        self.0.iter().any(Tracked::has_replaced)
    }

    pub(super) fn words(&self) -> Words {
        result(&Vec::from_iter(&self.0))
    }
}

/// Returns the sentence about the running repairs of the latest leader that has any. `None` until a request has arrived,
/// and while the messages of these repairs can't get through.
pub(super) fn running(repairs: &Repairs, reach: Reach<'_>) -> Option<Line> {
    let goes_on = |it: &&Tracked| {
        let Repair { leader, follower, is_done, .. } = it.repair;
        let is_led = |server| works(server) && server.followers.iter().any(|it| it.id == follower);
        !is_done && reach.leader(leader).is_some_and(is_led) && reach.confirms(leader, follower)
    };
    let leader = repairs.all.iter().filter(goes_on).max_by_key(|it| it.term)?.repair.leader;
    let open = Vec::from_iter(repairs.all.iter().filter(goes_on).filter(|it| it.repair.leader == leader));
    let done = repairs.untold.iter().filter(|result| result.leader() == leader).flat_map(|result| &result.0);
    let all = Vec::from_iter(done.chain(open.iter().copied()));

    let has_news = |it: &&&Tracked| it.repair.check.is_some() || it.repair.snapshot.is_some();
    let latest = all.iter().filter(has_news).max_by_key(|it| it.news)?;
    let mut words = if open.iter().all(|it| it.has_replaced()) {
        result(&all)
    } else {
        let ahead = all.iter().find(|it| !it.repair.deleted.is_empty());
        step(ahead.or(open.iter().find(has_news)).unwrap_or(latest), &all)
    };
    words.topic = Topic::Running;
    Some(words.into_line(all[0].began, latest.news, latest.at))
}

/// Words the latest step of the repair `told`, which is one of `all`.
fn step(told: &Tracked, all: &[&Tracked]) -> Words {
    let Repair { leader, follower, check, snapshot, .. } = told.repair;
    let followers = followers(all, &|_| true);
    let is_alone = followers.len() == 1;
    let who = if is_alone { follower.to_string() } else { "A follower".into() };

    let is_search = snapshot.is_none() && check.is_some_and(|check| check.found != Found::Equal);
    let text = match (is_alone, is_search) {
        (true, true) => format!("{leader} looks for the last entry that it shares with {follower}."),
        (true, false) => format!("{leader} repairs the log of {follower}."),
        (false, _) => format!("{leader} repairs the logs of {}.", names(&followers)),
    };

    let detail = match check {
        _ if !told.repair.deleted.is_empty() => {
            Some(format!("{follower} deletes {}, which {leader} doesn’t have.", deleted(&told.repair)))
        }
        _ if snapshot.is_some() => Some("It sends its snapshot, which stands in for its old entries.".into()),
        Some(EntryCheck { index: LogIndex::ZERO, .. }) => Some(format!("{who} needs the entries from the start.")),
        Some(EntryCheck { index, found: Found::Equal }) if told.repair.arrived.is_none() => {
            Some(format!("{who} agrees up to entry {index}, and gets the rest."))
        }
        Some(EntryCheck { found: Found::Equal, .. }) | None => None,
        Some(_) if told.rejections > REJECTIONS_TOLD => {
            Some(format!("After each rejection, {leader} tries an earlier entry."))
        }
        Some(EntryCheck { index, found: Found::Missing }) => {
            Some(format!("{who} has no entry {index}, so it rejects, and {leader} must go back."))
        }
        Some(EntryCheck { index, .. }) => {
            Some(format!("{who} has another term at index {index}, so it rejects, and {leader} must go back."))
        }
    };

    // The repair takes the place of the sentence about the step-down.
    let deposed = all.iter().find(|it| it.has_stepped_down).filter(|_| told.rejections <= 1 && !told.has_replaced());
    let deposed = deposed.map(|it| format!("{} no longer leads.", it.repair.follower));
    let details = Vec::from_iter(deposed.into_iter().chain(detail));

    let mut words = Words::new(Topic::Running, text).with_detail((!details.is_empty()).then(|| details.join(" ")));
    told.decided.iter().for_each(|decided| words.add_decision(decided));
    if snapshot.is_some() {
        words.add_rule(SNAPSHOT_RULE);
    }
    words.add_rule(
        "Each request names the entry before nextIndex. If the follower has that entry too, then both logs are equal up to it.",
    );
    words
}

/// Words what the repairs have done. A deletion matters most, and then a snapshot.
fn result(all: &[&Tracked]) -> Words {
    let installed = |it: &Repair| matches!(it.snapshot, Some(SnapshotStep::Installed(_)));
    let kinds: [&dyn Fn(&Repair) -> bool; 3] = [&|it| it.conflict.is_some(), &installed, &|_| true];
    let is_told = kinds.into_iter().find(|kind| all.iter().any(|it| kind(&it.repair))).unwrap_or(kinds[2]);

    let told = Vec::from_iter(all.iter().copied().filter(|it| is_told(&it.repair)));
    let (first, leader) = (&told[0].repair, told[0].repair.leader);
    let servers = followers(all, is_told);
    let subject = |one, many| format!("{} {}", names(&servers), if servers.len() == 1 { one } else { many });
    let are_alike = |same: &dyn Fn(&Repair) -> bool| told.iter().all(|it| same(&it.repair));

    let mut details = Vec::new();
    let text = if let Some(conflict) = first.conflict {
        let are_alike = are_alike(&|it| it.conflict == first.conflict && it.deleted == first.deleted);
        let is_one = are_alike && conflict.index == conflict.last;
        if told.iter().all(|it| it.deletes_uncommitted) {
            let (was, its) = if is_one { ("It was", "its") } else { ("They were", "their") };
            details.push(format!("{was} not committed, and the leader’s entries take {its} place."));
        }

        let deletes = subject("deletes", "delete");
        if are_alike {
            format!(
                "{deletes} {}, because the leader {leader} has another entry at index {}.",
                deleted(first),
                conflict.index
            )
        } else {
            format!("{deletes} the entries that conflict with the log of the leader {leader}.")
        }
    } else if let Some(SnapshotStep::Installed(last)) = first.snapshot {
        if let Some(it) = told.iter().map(|it| &it.repair).find(|it| !it.deleted.is_empty()) {
            details.push(format!("{} deletes {}, which {leader} doesn’t have.", it.follower, deleted(it)));
        }
        let old = if are_alike(&|it| it.snapshot == first.snapshot) {
            entries(LogIndex(1), last)
        } else {
            "old entries".into()
        };
        format!("{} the leader’s snapshot in place of {old}.", subject("gets", "get"))
    } else {
        let arrived = first.arrived.filter(|_| are_alike(&|it| it.arrived == first.arrived));
        let missed = arrived.map_or("the missed entries".into(), |it| {
            let last = told[0].missed.unwrap_or(it.last).clamp(it.first, it.last);
            count(last.0 - it.first.0 + 1, "missed entry", "missed entries")
        });
        if let Some(shared) =
            arrived.map(|it| it.first.prev()).filter(|it| *it > LogIndex::ZERO && told[0].rejections > 0)
        {
            details.push(format!("Entry {shared} was the last shared entry."));
        }
        format!("{} {missed} from the leader.", subject("catches up, and gets", "catch up, and get"))
    };

    let mut others = followers(all, &|it| it.is_done);
    others.retain(|other| !servers.contains(other));
    if !others.is_empty() {
        details.push(format!("{} {} up, too.", names(&others), if others.len() == 1 { "catches" } else { "catch" }));
    }

    let mut words = Words::new(Topic::Change, text).with_detail((!details.is_empty()).then(|| details.join(" ")));
    told[0].decided.iter().for_each(|decided| words.add_decision(decided));
    if installed(first) {
        words.add_rule(SNAPSHOT_RULE);
    } else if let Some(arrived) = first.arrived {
        words
            .add_reason(format!("The leader retries until it has delivered {}.", entries(arrived.first, arrived.last)));
    }
    words
}

/// Returns the followers of the `wanted` repairs, in ascending order.
fn followers(all: &[&Tracked], wanted: &dyn Fn(&Repair) -> bool) -> Vec<NodeId> {
    let mut followers = Vec::from_iter(all.iter().filter(|it| wanted(&it.repair)).map(|it| it.repair.follower));
    followers.order_by_key(|id| *id);
    followers.dedup();
    followers
}

/// Names the deleted entries by their writes where it can: `x=2 and x=3`, `x=2 and 1 other entry`, `entries 3 to 5`.
fn deleted(repair: &Repair) -> String {
    let ends = repair.deleted.first().zip(repair.deleted.last()).map(|(first, last)| (first.id.index, last.id.index));
    let (first, last) = repair.conflict.map(|it| (it.index, it.last)).or(ends).unwrap_or_default();

    let writes = repair.deleted.iter().filter(|entry| entry.command.is_none() && !entry.is_bare());
    let writes = writes.filter_map(|entry| entry.op.as_ref());
    let mut parts = Vec::from_iter(writes.take(WRITES_NAMED).map(name));
    if parts.is_empty() {
        return entries(first, last);
    }
    let others = last.0 - first.0 + 1 - parts.len() as u64;
    if others > 0 {
        parts.push(count(others, "other entry", "other entries"));
    }
    list(&parts)
}
