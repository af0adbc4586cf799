//! The commands of entries, as people wrote them.
//!
//! In Raft, an index and a term identify an entry. Under a changed rule, a term can have two leaders, which create
//! different entries with the same index and term. Such twins are told apart by their content.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Entry, EntryId, LogIndex, Term};

use crate::whiteboard::board::Board;
use crate::world::server::Server;

#[derive(Clone)]
pub(super) struct Labels {
    first: Sorted<(LogIndex, Term), String>,
    twins: Vec<(Entry, String)>,
}

impl Labels {
    pub(super) fn of(board: &Board) -> Self {
        let mut first = Sorted::new();
        for (id, _) in board.servers.iter().flat_map(|server| server.entries()) {
            first.entry((id.index, id.term)).or_insert_with(|| board.command(id).into());
        }
        Self { first, twins: Vec::new() }
    }

    /// Labels the entry that a leader has just created.
    pub(super) fn add(&mut self, leader: &Server, index: LogIndex, label: String) {
        let Some(entry) = entry_at(leader, index) else { return };
        if *self.first.entry((index, entry.id.term)).or_insert_with(|| label.clone()) != label {
            self.twins.push((entry.clone(), label));
        }
    }

    /// Returns the label of a server's copy of an entry.
    pub(super) fn on(&self, server: &Server, id: EntryId) -> String {
        let twin = self.twins.iter().find(|(twin, _)| twin.id == id && entry_at(server, id.index) == Some(twin));
        twin.map(|(_, label)| label).or_else(|| self.first.get(&(id.index, id.term))).cloned().unwrap_or_default()
    }

    pub(super) fn has_twin(&self, id: EntryId) -> bool {
        self.twins.iter().any(|(twin, _)| twin.id == id)
    }

    /// Returns the labels from the highest index down.
    pub(super) fn latest_first(&self) -> impl Iterator<Item = &str> {
        self.first.values().rev().map(String::as_str)
    }
}

fn entry_at(server: &Server, index: LogIndex) -> Option<&Entry> {
    let entries = match server.node() {
        Some(node) => node.log().after_snapshot(),
        None => &server.disk.durable().entries,
    };
    entries.iter().rfind(|entry| entry.id.index == index)
}
