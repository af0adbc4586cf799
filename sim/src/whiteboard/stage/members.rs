//! Adds and removes one server at a time (§4.1 of the dissertation).
//!
//! A change is an entry like any other. The step only appends it, so that a story decides who learns of it and when.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Change, NodeId, Transition};

use super::effects::{Effect, Report};
use super::{ManualWorld, Refusal};
use crate::model::address::position;
use crate::model::command::Command;
use crate::whiteboard::board::id_of;

impl ManualWorld {
    /// Returns the voters as a server knows them. A new server knows none until it gets the log.
    pub(crate) fn members(&self, server: NodeId) -> Vec<NodeId> {
        match self.world.node(server) {
            Some(node) => node.membership().voters().into(),
            None => self.world.server_view(&self.world.servers()[position(server)], 0).membership.voters().into(),
        }
    }

    /// Whether a step has added or removed a server.
    pub(crate) const fn have_members_changed(&self) -> bool {
        self.have_members_changed
    }

    /// Returns the voters of the current leader, or else the voters in the newest log.
    pub(super) fn newest_members(&self) -> Vec<NodeId> {
        if !self.have_members_changed {
            return self.ids().collect();
        }

        let logs = self.logs();
        let leader = self.ids().find(|&server| self.leads(server) && self.term(server) == self.last_term());
        let informed = self.ids().filter(|&server| !self.members(server).is_empty());
        let newest = informed.max_by_key(|&server| logs[position(server)].rank());
        leader.or(newest).map(|server| self.members(server)).unwrap_or_default()
    }

    pub(super) fn adds(&mut self, leader: NodeId, member: NodeId) -> Result<Report, Refusal> {
        if self.leader(leader)?.membership().is_voter(member) {
            return Err(format!("{} is a member already.", self.names.of(member)));
        }

        while !self.exists(member) {
            self.start_server_beside(leader)?;
        }
        self.change_members(leader, Change::AddVoter(member), format!("+{}", self.names.of(member)))
    }

    pub(super) fn removes(&mut self, leader: NodeId, member: NodeId) -> Result<Report, Refusal> {
        if !self.leader(leader)?.membership().is_voter(member) {
            return Err(format!("{}.", self.no_member(leader, member)));
        }
        self.change_members(leader, Change::Remove(member), format!("-{}", self.names.of(member)))
    }

    /// Says, without a full stop, that a server doesn't count another one.
    pub(super) fn no_member(&self, server: NodeId, other: NodeId) -> String {
        format!("{} is not among the members that {} knows", self.names.of(other), self.names.of(server))
    }

    /// Starts a server with an empty disk, on the leader's side of a partition.
    fn start_server_beside(&mut self, leader: NodeId) -> Result<(), Refusal> {
        let others = self.ids();
        let server = id_of(self.world.servers().len());
        self.command(Command::AddServer)?;
        for from in others {
            self.command(Command::Clog { from, to: server, both: true })?;
        }
        self.change_rules(server)?;

        if let Some(side) = self.group(leader) {
            self.groups[side].push(server);
            self.command(Command::Partition { groups: self.groups.clone() })?;
        }
        Ok(())
    }

    fn change_members(&mut self, leader: NodeId, change: Change, label: String) -> Result<Report, Refusal> {
        let index = self.next_index(leader)?;
        let command = Command::ChangeMembership { server: leader, changes: Vec::from([change]), how: Transition::Auto };
        self.without_leftovers(|stage| stage.command(command))?;
        self.labels.add(&self.world.servers()[position(leader)], index, label);
        self.have_members_changed = true;

        let remark = Effect::Members { leader, voters: self.members(leader), copies: self.copies_to_commit(leader) };
        Ok(Report { remark: Some(remark), ..Report::default() })
    }
}
