//! The moments that nobody should miss: an entry arrives, a server wins an election, or a leader commits.
//!
//! They last for a fixed simulated time, so a paused or rewound run shows the same picture as a playing one. The ring
//! and the logs show the same moments, so a disc and its row light up together.

use std::time::Duration;

use raftarium_sim::core::{EntryId, Event, Instant, NodeId, Role};
use raftarium_sim::stage::traffic::server_at;
use raftarium_sim::{Address, Record, TraceEvent, View};

use crate::picture::ring::layout::FEW;

/// The length of a leader's moment: two seconds at the speed of an idle cluster, which is 1/20.
pub(crate) const LASTS: Duration = Duration::from_millis(100);
/// The length of an arrival. It is about the flight of one message, so it has ended when the entry commits.
const ARRIVAL_LASTS: Duration = Duration::from_millis(10);

/// With this many commits within [`LASTS`], the traffic is constant. Its moments would only flicker, and cost time in
/// every frame.
pub(crate) const BUSY_COMMITS: usize = 3;

/// A recent event on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RecentEvent {
    pub(crate) server: NodeId,
    pub(crate) at: Instant,
    pub(crate) feat: Feat,
}

/// The kind of a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Feat {
    /// The server's log has grown up to this entry.
    Appended(EntryId),
    Won,
    Committed,
}

impl RecentEvent {
    /// Returns the part of the moment that has passed, from 0 to 1. `None` once it is over.
    pub(crate) fn age(&self, now: Instant) -> Option<f64> {
        let lasts = if matches!(self.feat, Feat::Appended(_)) { ARRIVAL_LASTS } else { LASTS };
        let passed = now.since(self.at);
        (passed < lasts).then(|| passed.as_secs_f64() / lasts.as_secs_f64())
    }
}

/// Returns the last moment of each kind on each server, the latest first. `records` is the trace up to the view.
pub(crate) fn moments(view: &View, records: &[Record]) -> Vec<RecentEvent> {
    let Some(last) = records.last() else { return Vec::new() };
    let role = |server| server_at(view, Address::Server(server)).and_then(|server| server.role);

    let mut moments: Vec<RecentEvent> = Vec::new();
    let mut commits = 0;
    for record in records.iter().rev().take_while(|record| last.at.since(record.at) < LASTS) {
        let TraceEvent::Node { server, ref event } = record.what else { continue };
        let feat = match *event {
            // Among many servers, the arrivals of one write would light the whole picture.
            Event::Appended { last, .. } if view.servers.len() <= FEW && role(server).is_some() => Feat::Appended(last),
            Event::BecameLeader { .. } if role(server) == Some(Role::Leader) => Feat::Won,
            Event::Committed { .. } if role(server) == Some(Role::Leader) => Feat::Committed,
            _ => continue,
        };

        commits += usize::from(feat == Feat::Committed);
        if commits >= BUSY_COMMITS {
            return Vec::new();
        }

        let is_same_kind = |later: &RecentEvent| std::mem::discriminant(&later.feat) == std::mem::discriminant(&feat);
        if !moments.iter().any(|later| later.server == server && is_same_kind(later)) {
            moments.push(RecentEvent { server, at: record.at, feat });
        }
    }
    moments
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::{LogIndex, Term};
    use raftarium_sim::{ClientId, Op, Timeline};

    use super::*;
    use crate::fixture;

    /// Returns the kinds of the moments that the leader S1 shows during half a second, in their order.
    fn watch(timeline: &mut Timeline, from: u64) -> Vec<Feat> {
        let mut seen = Vec::new();
        for millis in (from..from + 500).step_by(5) {
            timeline.seek(Instant::from_millis(millis));
            for moment in moments(&timeline.view(), timeline.records()).into_iter().rev() {
                if moment.server == NodeId(1) && moment.age(timeline.now()).is_some() && !seen.contains(&moment.feat) {
                    seen.push(moment.feat);
                }
            }
        }
        seen
    }

    #[test]
    fn a_win_an_arrival_and_a_commit_are_moments_also_after_a_rewind() {
        let appended = |index| Feat::Appended(EntryId::new(LogIndex(index), Term(1)));
        let mut timeline = fixture::timeline(5);
        let election = [Feat::Won, appended(1), Feat::Committed];
        assert_eq!(watch(&mut timeline, 0), election);
        assert_eq!(watch(&mut timeline, 500), []);

        let op = Op::Put { key: "x".into(), value: "1".into() };
        timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is free");
        assert_eq!(watch(&mut timeline, 1_000), [appended(2), Feat::Committed]);
        assert_eq!(watch(&mut timeline, 0), election);
    }

    #[test]
    fn constant_traffic_has_no_moments() {
        let mut timeline = fixture::settled(5);
        for write in 0..6 {
            let op = Op::Put { key: "x".into(), value: "1".into() };
            timeline.dispatch(fixture::request_to(ClientId(1 + write % 3), NodeId(1), op)).expect("the client is free");
            timeline.advance(Duration::from_millis(28));
        }
        assert_eq!(moments(&timeline.view(), timeline.records()), []);
    }
}
