//! The moments that nobody should miss: a server has just won an election, or a leader has just committed an entry.
//!
//! They last for a fixed simulated time, so a paused or rewound run shows the same picture as a playing one.

use std::time::Duration;

use raftarium_sim::core::{Event, Instant, NodeId, Role};
use raftarium_sim::levels::entry_at;
use raftarium_sim::{Record, ServerView, TraceEvent, View};

use crate::facts::names;

/// The length of a moment: two seconds at the speed of an idle cluster, which is 1/20.
pub(crate) const LASTS: Duration = Duration::from_millis(100);
/// The longest write that fits into a label.
const WRITE_MAX: usize = 5;

/// A recent success of a server that still leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Moment {
    pub(crate) server: NodeId,
    at: Instant,
    pub(crate) feat: Feat,
}

/// The kind of a success.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Feat {
    /// The number of votes is unknown in a recording. It means little in a joint membership, or after a change of the
    /// members.
    Won { votes: Option<u32>, voters: usize },
    /// The write, or the index of an entry: `x=1`, `#7`.
    Committed(String),
}

impl Moment {
    pub(crate) fn is_shown(&self, now: Instant) -> bool {
        now.since(self.at) < LASTS
    }
}

/// Returns the last moment of each leader. `records` is the trace up to the view.
pub(crate) fn moments(view: &View, records: &[Record]) -> Vec<Moment> {
    let Some(last) = records.last() else { return Vec::new() };
    let recent = &records[records.partition_point(|record| last.at.since(record.at) >= LASTS)..];

    let leaders = view.servers.iter().filter(|server| server.role == Some(Role::Leader));
    leaders.filter_map(|leader| last_of(leader, recent)).collect()
}

fn last_of(leader: &ServerView, records: &[Record]) -> Option<Moment> {
    let mut events = records.iter().rev().filter_map(|record| match &record.what {
        TraceEvent::Node { server, event } if *server == leader.id => Some((record.at, event)),
        _ => None,
    });

    let mut are_votes_comparable = !leader.membership.is_joint();
    loop {
        let (at, event) = events.next()?;
        let feat = match event {
            Event::MembershipChanged { .. } => {
                are_votes_comparable = false;
                continue;
            }
            Event::BecameLeader { .. } => {
                let votes = match events.next() {
                    Some((_, Event::VoteCounted { votes, .. })) if are_votes_comparable => Some(*votes),
                    _ => None,
                };
                Feat::Won { votes, voters: leader.membership.voters().len() }
            }
            Event::Committed { through } => {
                let entry = entry_at(leader, through.index);
                // The no-op follows every election at once, and would hide the win.
                if entry.is_some_and(names::is_no_op) {
                    continue;
                }
                let write = entry.and_then(|entry| entry.op.as_ref()).map(ToString::to_string);
                let short = write.filter(|write| write.len() <= WRITE_MAX);
                Feat::Committed(short.unwrap_or_else(|| format!("#{}", through.index)))
            }
            _ => continue,
        };
        return Some(Moment { server: leader.id, at, feat });
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::{Change, Transition};
    use raftarium_sim::{ClientId, Command, Op, Timeline};

    use super::*;
    use crate::fixture;

    /// Looks once per second at the speed 1/20.
    fn watch(timeline: &mut Timeline, from: u64) -> Vec<Feat> {
        let look = |second: u64| {
            timeline.seek(Instant::from_millis(from + 50 * second));
            let all = moments(&timeline.view(), timeline.records());
            all.into_iter().find(|moment| moment.is_shown(timeline.now())).map(|moment| moment.feat)
        };
        (0..20).filter_map(look).collect()
    }

    #[test]
    fn a_win_and_a_commit_each_last_for_two_looks() {
        let mut timeline = fixture::timeline(5);
        let won = vec![Feat::Won { votes: Some(3), voters: 5 }; 2];
        assert_eq!(watch(&mut timeline, 0), won);

        let op = Op::Put { key: "x".into(), value: "1".into() };
        timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is free");
        assert_eq!(watch(&mut timeline, 1_000), vec![Feat::Committed("x=1".into()); 2]);
        assert_eq!(watch(&mut timeline, 0), won, "after a rewind");
    }

    #[test]
    fn votes_are_not_counted_against_later_members() {
        let mut timeline = fixture::timeline(5);
        while names::leader(&timeline.view()).is_none_or(|leader| leader.commit.0 == 0) {
            assert!(timeline.step_forward());
        }
        let server = names::leader(&timeline.view()).expect("the loop has ended").id;

        let changes = vec![Change::Remove(NodeId(server.0 % 5 + 1))];
        timeline.dispatch(Command::ChangeMembership { server, changes, how: Transition::Auto }).expect("it leads");
        timeline.advance(Duration::from_millis(1));

        assert_eq!(moments(&timeline.view(), timeline.records())[0].feat, Feat::Won { votes: None, voters: 4 });
    }
}
