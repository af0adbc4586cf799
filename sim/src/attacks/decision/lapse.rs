//! Finds the moments at which a server acts against a rule.
//!
//! All values come from the code that decides, and none from the state of a server. A vote, a victory or a commit has a
//! [`Reason`], whose values may forbid it. A check that a mistake leaves out is reported as a [`Skip`].
//!
//! A moment is a whole microsecond, because a rule can't be switched on between its events. So only the first lapse of
//! each server in a moment counts.

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{Event, Instant, NodeId};

use super::compared::Compared;
use crate::model::kv::Repeat;
use crate::model::reason::{Decision, Reason, breaks_rule};
use crate::model::trace::{Record, TraceEvent};
use crate::world::driver::Driver;
use crate::world::skip::{Skip, SkippedBy};

/// A server acts against a rule.
#[derive(Clone, Debug)]
pub(super) struct Lapse {
    pub(super) at: Instant,
    pub(super) server: NodeId,
    pub(super) compared: Compared,
    /// Whether the server deletes entries of its log in this moment.
    pub(super) deletes: bool,
}

/// Plays up to and including `limit`, and returns the lapses in order.
pub(super) fn lapses_until(driver: &mut Driver, limit: Instant) -> Vec<Lapse> {
    let mut lapses = Vec::new();
    while let Some(moment) = SimultaneousReports::play(driver, limit) {
        let at = driver.world().now();
        for server in driver.world().servers() {
            if let Some(compared) = moment.lapse_of(server.id) {
                lapses.push(Lapse { at, server: server.id, compared, deletes: moment.deletes(server.id) });
            }
        }
    }
    lapses
}

/// The reports of all servers in one microsecond.
#[derive(Default)]
struct SimultaneousReports {
    records: Vec<Record>,
    decisions: Vec<Decision>,
    skips: Vec<Skip>,
}

impl SimultaneousReports {
    /// Plays the next moment. `None` if nothing happens by `limit`.
    fn play(driver: &mut Driver, limit: Instant) -> Option<Self> {
        let mut moment = Self::default();
        let mut at = None;
        while driver.step(at.unwrap_or(limit), |record| moment.records.push(record.clone())) {
            let world = driver.world();
            at = Some(world.now());
            moment.decisions.extend_from_slice(world.decisions());
            moment.skips.extend_from_slice(world.skips());
        }
        at.is_some().then_some(moment)
    }

    fn lapse_of(&self, server: NodeId) -> Option<Compared> {
        let mut decisions = self.decisions.iter().filter(|decision| decision.server == server);
        if let Some(compared) = decisions.find_map(|decision| self.forbidden(decision)) {
            return Some(compared);
        }

        self.skips.iter().filter(|skip| skip.server == server).find_map(|skip| match skip.check.clone() {
            SkippedBy::Node(skipped) => Some(Compared::Skipped(skipped)),
            SkippedBy::StateMachine(repeat) => repeated(repeat),
        })
    }

    /// Returns the values of a vote, a victory or a commit, if they forbid it.
    fn forbidden(&self, decision: &Decision) -> Option<Compared> {
        let record = self.records.iter().find(|record| record.id == decision.record)?;
        let TraceEvent::Node { event, .. } = &record.what else { return None };
        if !breaks_rule(event, &decision.reason) {
            return None;
        }

        let term = match (event, &decision.reason) {
            (Event::VoteGranted { term, .. } | Event::BecameLeader { term }, _) | (_, Reason::Copies { term, .. }) => {
                *term
            }
            _ => return None,
        };
        Some(Compared::Forbidden { term, reason: decision.reason.clone() })
    }

    fn deletes(&self, id: NodeId) -> bool {
        self.records.iter().any(
            |record| matches!(record.what, TraceEvent::Node { server, event: Event::Truncated { .. } } if server == id),
        )
    }
}

/// Returns the values of a repeated request, if it has changed a value to another one.
fn repeated(repeat: Repeat) -> Option<Compared> {
    let Repeat { entry, known, key, before, after } = repeat;
    let once = format!("{key}={}", before?);
    let twice = format!("{key}={}", after?);
    if once == twice {
        return None;
    }
    Some(Compared::Request { entry, first: known.entry, number: known.number, last: known.last, once, twice })
}
