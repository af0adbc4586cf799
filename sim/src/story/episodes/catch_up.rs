//! Notices when a follower gets the entries that it has missed.
//!
//! A follower misses entries while it is crashed, paused or cut off. A follower that is only slow, or that loses a message
//! by chance, gets no sentence, because it would get one for almost every write.

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{Event, LogIndex, NodeId, Term};

use super::Topic;
use super::servers::Servers;
use super::words::{Decided, Words, names};
use crate::model::command::Command;
use crate::model::text::{count, entries};
use crate::model::trace::{LossReason, Record, TraceEvent};
use crate::story::{is_new_server, is_restart};
use crate::timeline::Timeline;

/// The followers that may have missed entries.
#[derive(Clone, Debug, Default)]
pub(super) struct Absentees(Vec<Absentee>);

#[derive(Clone, Debug)]
struct Absentee {
    server: NodeId,
    /// The end of the leader's log when the follower was last out of reach.
    missed: LogIndex,
    /// The term of that leader.
    term: Option<Term>,
    /// The first entry that it has got since.
    first: Option<LogIndex>,
    /// Its latest refusal or deletion.
    mismatch: Option<Decided>,
}

/// Followers have got all entries that they had missed.
#[derive(Clone, Debug)]
pub(super) struct CatchUp {
    followers: Vec<NodeId>,
    first: LogIndex,
    last: LogIndex,
    mismatch: Option<Decided>,
}

impl Absentees {
    /// Reads a record. Returns the follower that has caught up with it.
    pub(super) fn read(&mut self, record: &Record, servers: &Servers, timeline: &Timeline) -> Option<CatchUp> {
        match record.what {
            TraceEvent::Started { server, .. } if is_restart(record) && !is_new_server(record, timeline.records()) => {
                self.note(server, servers);
            }
            TraceEvent::Commanded(Command::Resume { server }) => self.note(server, servers),
            TraceEvent::Lost { reason: LossReason::Cut | LossReason::ReceiverDown | LossReason::Filtered, .. } => {
                if let TraceEvent::Sent { from, to, .. } = timeline.record(record.cause?)?.what
                    && servers.leads(from.server()?).is_some()
                    && from.server() == servers.leaders().pop()
                {
                    self.note(to.server()?, servers);
                }
            }
            // Nobody will send the entries that the new leader lacks.
            TraceEvent::Node { server, event: Event::BecameLeader { .. } } => {
                self.forget(server);
                for absentee in &mut self.0 {
                    absentee.missed = absentee.missed.min(servers.last_index(server));
                }
            }
            TraceEvent::Node { server, event: Event::AppendRefused { .. } | Event::Truncated { .. } } => {
                self.find(server)?.mismatch = Decided::of(record, timeline);
            }
            // A snapshot has its own sentence.
            TraceEvent::Node { server, event: Event::SnapshotInstalled { .. } } => self.forget(server),
            TraceEvent::Node { server, event: Event::Appended { first, last } } if servers.leads(server).is_none() => {
                // An old leader on the follower's side of a partition sends other entries with the same indexes.
                let missed_in = self.find(server)?.term;
                let sent_in = sender(record, timeline).and_then(|sender| servers.leads(sender));
                if sent_in.is_some() && sent_in < missed_in {
                    return None;
                }
                return self.append(server, first, last.index);
            }
            _ => {}
        }
        None
    }

    pub(super) fn forget(&mut self, server: NodeId) {
        self.0.retain(|absentee| absentee.server != server);
    }

    fn note(&mut self, server: NodeId, servers: &Servers) {
        let Some(leader) = servers.leaders().pop() else { return };
        self.forget(server);
        self.0.push(Absentee {
            server,
            missed: servers.last_index(leader),
            term: servers.leads(leader),
            first: None,
            mismatch: None,
        });
    }

    fn append(&mut self, server: NodeId, first: LogIndex, last: LogIndex) -> Option<CatchUp> {
        let absentee = self.find(server)?;
        let first = absentee.first.map_or(first, |earlier| earlier.min(first));
        absentee.first = Some(first);
        if last < absentee.missed {
            return None;
        }

        let catch_up = CatchUp {
            followers: Vec::from([server]),
            first,
            last: absentee.missed,
            mismatch: absentee.mismatch.take(),
        };
        self.forget(server);
        // The leader may have had nothing new while the follower was away.
        (catch_up.first <= catch_up.last).then_some(catch_up)
    }

    fn find(&mut self, server: NodeId) -> Option<&mut Absentee> {
        self.0.iter_mut().find(|absentee| absentee.server == server)
    }
}

/// Returns the server whose message has caused an event.
fn sender(event: &Record, timeline: &Timeline) -> Option<NodeId> {
    let delivery = timeline.record(event.cause?)?;
    let TraceEvent::Sent { from, .. } = timeline.record(delivery.cause?)?.what else { return None };
    from.server()
}

impl CatchUp {
    /// Adds the followers of `next`, if they have missed the same entries.
    pub(super) fn absorbs(&mut self, next: &Self) -> bool {
        let is_alike = self.first == next.first && self.last == next.last;
        if is_alike {
            self.followers.extend(&next.followers);
            self.followers.sort_unstable();
        }
        is_alike
    }

    pub(super) fn words(&self) -> Words {
        let missed = count(self.last.0 - self.first.0 + 1, "missed entry", "missed entries");
        let catch_up = if self.followers.len() == 1 { "catches up, and gets" } else { "catch up, and get" };
        let mut words =
            Words::new(Topic::Change, format!("{} {catch_up} {missed} from the leader.", names(&self.followers)));

        if let Some(mismatch) = &self.mismatch {
            words.add_decision(mismatch);
        }
        words.add_reason(format!("The leader retries until it has delivered {}.", entries(self.first, self.last)));
        words
    }
}
