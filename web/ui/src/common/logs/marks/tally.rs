//! Counts the copies of an entry on the disks of the voters.

use raftarium_sim::core::NodeId;
use raftarium_sim::levels::entry_at;
use raftarium_sim::notation::Copies;
use raftarium_sim::{EntryView, ServerView, View};

/// The progress of an entry in a leader's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Tally {
    pub(crate) committed: bool,
    /// One count for each majority that the entry needs: during a joint membership, the old one and the new one. Empty
    /// for an entry of an earlier term, because copies don't commit it (§5.4.2).
    pub(crate) majorities: Vec<Copies>,
}

impl Tally {
    /// Counts by the leader's membership. `None` if a recording does not tell the members.
    pub(super) fn of(view: &View, leader: &ServerView, entry: &EntryView) -> Option<Self> {
        let index = entry.id.index;
        let has_saved = |server: &&ServerView| {
            entry.committed && index <= server.base.index
                || entry_at(server, index).is_some_and(|copy| copy.id == entry.id && copy.durable)
        };
        let copies = |voters: &[NodeId]| {
            let needed = voters.len() / 2 + 1;
            let saved = view.servers.iter().filter(has_saved).filter(|server| voters.contains(&server.id)).count();
            Copies { saved: saved.min(needed), needed }
        };

        let members = &leader.membership;
        let sets = [members.outgoing(), members.voters()].into_iter();
        let majorities = sets.filter(|voters| !voters.is_empty() && entry.id.term == leader.term).map(copies).collect();
        (!members.voters().is_empty()).then_some(Self { committed: entry.committed, majorities })
    }

    /// Describes the progress in a line.
    pub(crate) fn long(&self, leader: NodeId) -> String {
        match self.majorities[..] {
            [] if self.committed => self.short(),
            [] => "from an older term: copies alone don’t commit it".to_owned(),
            _ if self.committed && self.has_enough() => "committed: a majority has confirmed it".to_owned(),
            _ if self.committed => self.short(),
            _ if self.has_enough() => format!("enough copies, but {leader} doesn’t know yet"),
            [only] => format!("{} of the {} copies that it needs", only.saved, only.needed),
            [old, new, ..] => format!(
                "{} of {} copies on old members, {} of {} on new ones",
                old.saved, old.needed, new.saved, new.needed
            ),
        }
    }

    /// Describes the progress in a few words.
    pub(crate) fn short(&self) -> String {
        match self.majorities[..] {
            _ if self.committed => "committed".to_owned(),
            [] => "from an older term".to_owned(),
            [only] => format!("{} of {} copies", only.saved, only.needed),
            [old, new, ..] => format!("old {} of {}, new {} of {}", old.saved, old.needed, new.saved, new.needed),
        }
    }

    fn has_enough(&self) -> bool {
        self.majorities.iter().all(|copies| copies.saved == copies.needed)
    }
}
