//! Partitions. They are real cuts of the simulated network, so they also last when the run goes on in the lab.

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::NodeId;

use super::effects::{Effect, Report};
use super::{ManualWorld, Refusal};
use crate::model::command::Command;

impl ManualWorld {
    pub(crate) const fn is_partitioned(&self) -> bool {
        !self.groups.is_empty()
    }

    /// Whether two servers are on the same side. They may have crashed.
    pub(crate) fn reaches(&self, one: NodeId, other: NodeId) -> bool {
        self.group(one) == self.group(other)
    }

    pub(super) fn group(&self, server: NodeId) -> Option<usize> {
        self.groups.iter().position(|group| group.contains(&server))
    }

    pub(super) fn partitions(&mut self, named: &[Vec<NodeId>]) -> Result<Report, Refusal> {
        let mut rest = Vec::new();
        for server in self.ids() {
            match named.iter().filter(|group| group.contains(&server)).count() {
                0 => rest.push(server),
                1 => {}
                _ => return Err(format!("{} can be on only one side of a partition.", self.names.of(server))),
            }
        }

        self.groups = named.iter().cloned().chain([rest]).filter(|group| !group.is_empty()).collect();
        if self.groups.len() < 2 {
            return Err("A partition needs two sides, but all servers are on the same side.".into());
        }

        let waiting = self.waiting().len();
        self.command(Command::Partition { groups: self.groups.clone() })?;
        Ok(Effect::Partitioned { groups: self.groups.clone(), lost: waiting - self.waiting().len() }.into())
    }

    pub(super) fn heals(&mut self) -> Result<Report, Refusal> {
        let was_partitioned = self.is_partitioned();
        self.groups.clear();
        self.command(Command::HealAll)?;
        Ok(Effect::Healed { was_partitioned }.into())
    }

    /// Refuses a step that needs a message across the partition.
    pub(super) fn connected(&self, one: NodeId, other: NodeId) -> Result<(), Refusal> {
        if self.reaches(one, other) {
            return Ok(());
        }
        Err(format!(
            "The partition separates {} from {}. Write “heal” first.",
            self.names.of(one),
            self.names.of(other)
        ))
    }
}
