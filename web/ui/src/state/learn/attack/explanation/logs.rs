//! The logs beside a step of a decision. A ring marks the compared entries, or else the followed write.

use raftarium_sim::View;
use raftarium_sim::core::{EntryId, LogIndex, NodeId};
use raftarium_sim::levels::{Compared, entry_at};
use raftarium_sim::notation::{Cell, Deleted, Picture, Storage};

use super::{Explainer, Kind, last_entry};
use crate::state::learn::attack::damage::{Harm, server};
use crate::state::learn::attack::ledger::{columns, log_row};

impl Explainer<'_> {
    pub(super) fn logs(&self, kind: Kind, view: &View) -> Picture {
        let indexes = columns(self.needed_indexes(), view);

        let mut rows = Vec::new();
        for server in view.servers.iter().filter(|server| self.is_involved(server.id)) {
            let mut row = log_row(view, server, &indexes);
            if kind != Kind::Without {
                row.facts.extend(self.fact(server.id));
            }
            for cell in &mut row.cells {
                let entry = entry_at(server, cell.index).map(|entry| entry.id);
                self.mark(cell, kind, server.id, entry);
            }
            rows.push(row);
        }
        Picture::new(&indexes, rows)
    }

    /// Whether a server gets a row. Only the rules that rest on a majority need all servers.
    fn is_involved(&self, id: NodeId) -> bool {
        match (&self.decision.compared, &self.damage.harm) {
            (&Compared::Previous { leader, .. }, &Harm::Differ { odd, other, .. }) => {
                [self.id, leader, odd, other].contains(&id)
            }
            (Compared::Request { .. }, _) => id == self.id,
            _ => true,
        }
    }

    fn needed_indexes(&self) -> Vec<LogIndex> {
        let mut needed = Vec::from_iter(self.damage.followed.as_ref().map(|followed| followed.entry.index));
        match self.decision.compared {
            Compared::Previous { ours, .. } => needed.push(ours.index),
            Compared::Logs { theirs, ours, .. } => needed.extend([theirs.index, ours.index]),
            ref other => needed.extend(other.entry().map(|entry| entry.index)),
        }
        needed
    }

    /// Returns the words beside a server that tell its part in the decision.
    fn fact(&self, id: NodeId) -> Option<String> {
        match &self.decision.compared {
            Compared::Members { new, .. } if !new.voters.contains(&id) => Some("removed".to_owned()),
            Compared::Votes { votes, .. } | Compared::Members { new: votes, .. } => {
                votes.counted.contains(&id).then(|| format!("voted for {}", self.id))
            }
            Compared::Terms { .. } => Some(format!("in term {}", server(self.after, id)?.term)),
            _ => None,
        }
    }

    fn mark(&self, cell: &mut Cell, kind: Kind, owner: NodeId, entry: Option<EntryId>) {
        let earlier = server(self.after, owner).and_then(|server| entry_at(server, cell.index));
        if let Some(earlier) = earlier
            && kind != Kind::Situation
            && Some(earlier.id) != entry
        {
            let is_harmed = kind == Kind::Without && self.damage.follows(earlier.id);
            cell.deleted = Some(Deleted { text: self.write(earlier.id), is_harmed });
        }

        let (Some(tile), Some(entry)) = (&mut cell.tile, entry) else { return };
        match kind {
            Kind::Without => tile.is_harmed = self.damage.harms(entry),
            Kind::Check => tile.is_chosen = self.is_compared(owner, entry),
            Kind::Danger => {
                tile.is_chosen = self.rival() == Some(owner) && last_entry(self.after, owner) == Some(entry)
            }
            Kind::Situation | Kind::With | Kind::Protection => tile.is_chosen = self.damage.follows(entry),
        }

        if !matches!(self.decision.compared, Compared::Disk { .. }) {
            tile.storage = Storage::Disk;
        }
        tile.note = (tile.storage == Storage::Memory).then_some("memory");
        if let Compared::Request { entry: retry, first, number, .. } = self.decision.compared
            && [first, retry].contains(&entry)
        {
            tile.command = format!("{} #{}", tile.command, number.0);
            tile.note = (entry == retry).then_some("again");
        }
    }

    fn is_compared(&self, owner: NodeId, entry: EntryId) -> bool {
        match self.decision.compared {
            Compared::Previous { leader: sender, theirs, ours, .. }
            | Compared::Logs { candidate: sender, theirs, ours, .. } => {
                [(sender, theirs), (self.id, ours)].contains(&(owner, entry))
            }
            Compared::Request { entry: retry, first, .. } => owner == self.id && [first, retry].contains(&entry),
            Compared::Copies { entry: counted, ref copies } => entry == counted && copies.counted.contains(&owner),
            ref other => owner == self.id && other.entry() == Some(entry),
        }
    }
}
