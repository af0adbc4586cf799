//! Snapshots, handovers and repairs on demand.

use raftarium_core::{Instant, LogIndex, NodeId, SnapshotError};

use super::Server;
use crate::call::Answer;
use crate::error::Error;
use crate::machine::StateMachine;
use crate::net::request::Reply;
use crate::storage::DIFFERS;

/// The calls that wait, each with the end of its time.
#[derive(Default)]
pub(super) struct Upkeep {
    /// Each waits for a snapshot with this entry.
    snapshots: Vec<(Answer<u64>, Instant, LogIndex)>,
    rebuilds: Vec<(Answer<()>, Instant)>,
    /// Whether the node must still ask for a snapshot. It can't while it leads.
    must_ask: bool,
}

impl<M: StateMachine> Server<M> {
    pub(super) fn want_snapshot(&mut self, answer: Answer<u64>, until: Instant) {
        // This includes each command whose answer the caller has seen here.
        let last = self.node.hard_state().commit;
        self.upkeep.snapshots.push((answer, until, last));
        self.advance_upkeep();
    }

    pub(super) fn want_rebuild(&mut self, answer: Answer<()>, until: Instant) {
        self.upkeep.rebuilds.push((answer, until));
        self.upkeep.must_ask = true;
        self.advance_upkeep();
    }

    /// Takes the next steps, and answers the calls that are done or late.
    pub(super) fn advance_upkeep(&mut self) {
        let (now, newest, version) = (self.clock.now(), self.node.log().snapshot().index, self.shared.version());
        for (answer, until, last) in std::mem::take(&mut self.upkeep.snapshots) {
            let result = match self.shared.halted() {
                _ if newest >= last => Ok(newest.0),
                Some(why) => Err(Error::Refused(format!("this server applies no more entries: {why}").into())),
                None if now >= until => Err(Error::Unknown("the snapshot is not written yet".into())),
                None if self.node.applied_index() >= last && version < M::VERSION => {
                    let why = format!(
                        "version {version} is still in force, and its program can't read a new snapshot. Finish the upgrade first"
                    );
                    Err(Error::Refused(why.into()))
                }
                None => {
                    self.snapshots.is_wanted |= self.node.applied_index() >= last;
                    self.upkeep.snapshots.push((answer, until, last));
                    continue;
                }
            };
            _ = answer.send(result);
        }
        self.offer_snapshot();
        self.rebuild(now);
    }

    fn rebuild(&mut self, now: Instant) {
        if self.upkeep.rebuilds.is_empty() && !self.node.waits_for_snapshot() {
            return;
        }
        let is_alone = self.node.membership().voters() == [self.node.id()];
        let asked = if self.upkeep.must_ask { self.node.request_snapshot(now) } else { Ok(()) };
        self.upkeep.must_ask &= asked.is_err();
        if is_alone || asked == Err(SnapshotError::OnlyVoter) {
            let why = format!(
                "no other voter has the data. Restore a backup, or delete the file `{DIFFERS}` to keep this data"
            );
            self.upkeep.rebuilds.drain(..).for_each(|(answer, _)| _ = answer.send(Err(Error::Refused((*why).into()))));
        } else if self.node.is_leader() {
            self.hand_over(now, true);
        }
        for (answer, _) in self.upkeep.rebuilds.extract_if(.., |(_, until)| *until <= now) {
            _ = answer.send(Err(Error::Unknown("the snapshot of the leader has not arrived yet".into())));
        }
    }

    /// Notes that a snapshot of the leader has replaced the state.
    pub(super) fn rebuilt(&mut self, result: &Result<(), Error>) {
        if !self.node.waits_for_snapshot() && !self.upkeep.must_ask {
            self.upkeep.rebuilds.drain(..).for_each(|(answer, _)| _ = answer.send(result.clone()));
        }
    }

    /// Takes the next step until `to` leads, or else any server but `from`.
    pub(super) fn hand_over_on_demand(
        &mut self,
        now: Instant,
        from: Option<NodeId>,
        to: Option<NodeId>,
    ) -> Reply<M::Answer> {
        let (own, membership) = (self.node.id(), self.node.membership());
        match to {
            _ if !self.node.is_leader() => Reply::Again("this server does not lead".into()),
            _ if to.map_or(from != Some(own), |to| to == own) => Reply::Voters(vec![own]),
            Some(to) if !membership.is_voter(to) => Reply::Refused(format!("{to} is no voter")),
            Some(to) if self.has_halted(to) => Reply::Refused(format!("{to} applies no more entries")),
            None if membership.voters() == [own] => Reply::Refused(format!("{own} is the only voter")),
            _ if self.hand_over_to(now, true, to) => Reply::Again("the handover is under way".into()),
            Some(to) => Reply::Again(format!("{to} doesn't answer")),
            None => Reply::Again("no other voter can take over".into()),
        }
    }
}
