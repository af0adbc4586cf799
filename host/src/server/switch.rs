//! Switches the cluster to a new version of the service, and to the named encoding.
//!
//! There is no way back from either, so each voter must first have applied the log with its new program. After the switch, each
//! server takes a snapshot and drops the entries before it. From then on, no program needs to read them.

use std::time::Duration;

use raftarium_core::{LogIndex, NodeId, Payload, Term};

use super::Server;
use super::proposals::FRESH;
use crate::encoding::earlier::Oldest;
use crate::net::link::About;
use crate::state::control::{self, Control};

/// The progress of this leader's switch.
#[derive(Default)]
pub(super) struct Switch {
    /// The term to which the other fields belong.
    term: Term,
    planned: Option<Plan>,
    /// The entry of the last switch.
    entry: LogIndex,
    /// Whether the log has the switch to the named encoding. `None` until somebody has looked.
    names_are_logged: Option<bool>,
}

/// A switch that waits until the voters have applied the log.
#[derive(Clone, Copy)]
struct Plan {
    control: Control,
    /// The last entry at the time when all voters had their new programs.
    after: LogIndex,
}

impl Server {
    /// Whether this leader's next entry follows the switch to the named encoding.
    pub(super) fn appends_names(&mut self) -> bool {
        if self.shared.uses_names() {
            return true;
        }

        let is_switch = |entry| {
            let control = control::envelope(entry).and_then(|envelope| Control::of(&envelope.request));
            matches!(control, Some(Ok(Control::Switch(_))))
        };
        let entries = self.node.log().entries();
        *self.switch.names_are_logged.get_or_insert_with(|| entries.iter().any(is_switch))
    }

    /// Forgets the progress if it is from an earlier term. Another leader may have replaced the entries since then.
    pub(super) fn review_switch_term(&mut self) {
        let term = self.node.hard_state().term;
        if self.switch.term != term {
            self.switch = Switch { term, ..Switch::default() };
        }
    }

    /// Returns the oldest release among the members that this server has met.
    pub(super) fn oldest_release(&self) -> Oldest {
        if self.has_met(|about| !about.is_at_least_0_1_3) { Oldest::WithoutExact } else { Oldest::WithExact }
    }

    /// Returns the oldest release that a member can have. A snapshot must also suit the members that this server meets later.
    pub(super) fn oldest_possible_release(&self) -> Oldest {
        let knows_exact = |id: NodeId| {
            id == self.node.id() || self.links.about(id, Duration::MAX).is_some_and(|about| about.is_at_least_0_1_3)
        };
        if self.node.membership().all().into_iter().all(knows_exact) { Oldest::WithExact } else { Oldest::WithoutExact }
    }

    /// Whether this server has met a member whose release doesn't know the named encoding.
    fn has_earlier_release(&self) -> bool {
        self.has_met(|about| !about.is_at_least_0_1_4)
    }

    /// Whether this server has met a member with an old release. The first releases answer without telling anything about
    /// themselves, so they always count.
    fn has_met(&self, is_old: impl Fn(About) -> bool) -> bool {
        let has_answered = |id| self.node.followers().iter().any(|it| it.id() == id && it.last_contact().is_some());
        let mut members = self.node.membership().all().into_iter();
        members.any(|id| self.links.about(id, Duration::MAX).map_or_else(|| has_answered(id), &is_old))
    }

    /// Lets a cluster that has had no command begin with the oldest version among the voters that this leader has met.
    pub(super) fn begin_new_cluster(&mut self) {
        let log = self.node.log();
        if log.base().index > LogIndex::ZERO || log.entries().iter().any(|it| matches!(it.payload, Payload::Command(_)))
        {
            return;
        }

        let versions = self.node.membership().voters().iter().filter_map(|id| self.version_of(*id));
        let version = versions.fold(self.service.version, u32::min);
        if !self.has_earlier_release() {
            self.propose_switch(Control::Switch(version));
        } else if version > 0 {
            self.propose_switch(Control::Version(version));
        }
    }

    /// Switches to the newest version that all voters have, and to the named encoding if all of them know it.
    pub(super) fn advance_switch(&mut self) {
        let (membership, version, own) = (self.node.membership(), self.shared.version(), self.node.id());
        let is_done = version >= self.service.version && self.shared.uses_names();
        if !self.node.is_leader() || is_done || self.switch.entry > self.node.applied_index() {
            return;
        }

        let voters = Vec::from_iter(membership.all().into_iter().filter(|id| membership.is_voter(*id)));
        let common =
            voters.iter().map(|id| self.version_of(*id).unwrap_or(0)).fold(self.service.version, u32::min).max(version);
        let may_use_names = self.shared.uses_names() || !self.has_earlier_release();
        if common == version && may_use_names == self.shared.uses_names() {
            return self.switch.planned = None;
        }

        let control = if may_use_names { Control::Switch(common) } else { Control::Version(common) };
        self.switch.planned.take_if(|plan| plan.control != control);
        let needed = self.switch.planned.get_or_insert(Plan { control, after: self.node.log().last().index }).after;
        let is_fit = |about: About| !about.is_halted && (about.applied >= needed || !about.is_at_least_0_1_3);
        let about = |id: NodeId| if id == own { Some(self.shared.about(false)) } else { self.links.about(id, FRESH) };
        if !voters.into_iter().all(|id| about(id).is_some_and(is_fit)) {
            return;
        }

        if common > version {
            tracing::info!("all voters have version {common}, so {own} switches the cluster to it");
        }
        self.propose_switch(control);
    }

    fn propose_switch(&mut self, control: Control) {
        self.propose_control(control);
        self.switch = Switch { term: self.switch.term, entry: self.node.log().last().index, ..Switch::default() };
    }
}
