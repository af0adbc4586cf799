//! Snapshots and handovers on demand.

use raftarium_core::{Instant, LogIndex, NodeId};

use super::Server;
use super::condition::Condition;
use crate::call::Answer;
use crate::error::Error;
use crate::net::request::Reply;

/// The calls that wait, each with the end of its time.
#[derive(Default)]
pub(super) struct Upkeep {
    /// Each waits for a snapshot with this entry.
    snapshots: Vec<(Answer<u64>, Instant, LogIndex)>,
}

impl Server {
    pub(super) fn want_snapshot(&mut self, answer: Answer<u64>, until: Instant) {
        // This includes each command whose answer the caller has seen here.
        let last = self.node.hard_state().commit;
        self.upkeep.snapshots.push((answer, until, last));
        // The operator may just have removed the cause of a failure.
        self.snapshots.end_pause();
        self.advance_upkeep();
    }

    /// Takes the next steps, and answers the calls that are done or late.
    pub(super) fn advance_upkeep(&mut self) {
        let (now, newest) = (self.clock.now(), self.node.log().snapshot().index);
        for (answer, until, last) in std::mem::take(&mut self.upkeep.snapshots) {
            // During a replay, the switch to this version may still come.
            let (condition, is_applied) = (self.shared.condition(), self.node.applied_index() >= last);
            let result = if newest >= last {
                Ok(newest.0)
            } else if condition.halt().is_some() || is_applied && condition.applies() && condition != Condition::Serving
            {
                Err(Error::Refused(condition.to_string().into()))
            } else if let Some(why) = self.snapshots.failure(now) {
                Err(Error::Refused(why.into()))
            } else if now >= until {
                Err(Error::Unknown("the snapshot is not written yet".into()))
            } else {
                self.snapshots.is_wanted |= is_applied;
                self.upkeep.snapshots.push((answer, until, last));
                continue;
            };
            _ = answer.send(result);
        }
        self.offer_snapshot();
    }

    /// Takes the next step until `to` leads, or else any server but `from`.
    pub(super) fn hand_over_on_demand(&mut self, now: Instant, from: Option<NodeId>, to: Option<NodeId>) -> Reply {
        let (own, membership) = (self.node.id(), self.node.membership());
        match to {
            _ if !self.node.is_leader() => Reply::Again("this server does not lead".into()),
            _ if to.map_or(from != Some(own), |to| to == own) => Reply::Voters(vec![own]),
            Some(to) if !membership.is_voter(to) => Reply::Refused(format!("{to} is no voter")),
            Some(to) if self.has_halted(to) => Reply::Refused(format!("{to} applies no more entries")),
            None if membership.voters() == [own] => Reply::Refused(format!("{own} is the only voter")),
            _ if self.hand_over(now, |server, id| to.is_none_or(|to| to == id) && !server.has_halted(id)) => {
                Reply::Again("the handover is under way".into())
            }
            Some(to) => Reply::Again(format!("{to} doesn't answer")),
            None => Reply::Again("no other voter can take over".into()),
        }
    }
}
