//! Finds the membership that is in effect.
//!
//! Each server uses the latest membership in its own log (§6). A leader sends nothing to a server that it has removed, so that
//! server keeps an outdated list for ever. But a server that lacks a committed entry can't win an election (§5.4.1), so its list
//! decides nothing. The other servers can disagree only about a change that isn't committed, and each of their lists may prevail.

use raftarium_core::{EntryId, LogIndex, Membership, Role};

use crate::world::view::{ServerView, View};

/// The lists of members that count at one moment.
#[derive(Clone, Copy, Debug)]
pub struct Members<'a> {
    /// The last committed entry in the view.
    committed: EntryId,
    /// The highest commit index. Its entry may lie before the part of the logs that the view has.
    commit: LogIndex,
    in_effect: Option<&'a Membership>,
}

impl View {
    /// Returns the lists of members that count.
    #[doc(hidden)]
    #[must_use]
    pub fn members(&self) -> Members<'_> {
        let committed = self.servers.iter().map(last_committed).max_by_key(|id| (id.term, id.index));
        let commit = self.servers.iter().map(|server| server.commit).max().unwrap_or(LogIndex::ZERO);
        let members = Members { committed: committed.unwrap_or(EntryId::ZERO), commit, in_effect: None };

        // A server that has not joined yet knows no voters.
        let informed = self.servers.iter().filter(|server| !server.membership.voters().is_empty());
        let best_informed = informed.max_by_key(|server| {
            let (leads, last) = ((server.role == Some(Role::Leader)).then_some(server.term), last_entry(server));
            (members.has_all_commits(server), server.role.is_some(), leads, last.term, last.index)
        });
        Members { in_effect: best_informed.map(|server| &server.membership), ..members }
    }
}

impl<'a> Members<'a> {
    /// Returns the list of the newest leader or else of the newest log, among the servers that have all committed entries. `None`
    /// if no server knows any voters.
    #[must_use]
    pub const fn in_effect(self) -> Option<&'a Membership> {
        self.in_effect
    }

    /// Returns the list of a server, or the list in effect if its own is outdated.
    #[must_use]
    pub fn of(self, server: &'a ServerView) -> &'a Membership {
        self.in_effect.filter(|_| self.is_outdated(server)).unwrap_or(&server.membership)
    }

    /// Whether a server has missed a change of the members, and can't be elected before it catches up.
    pub(crate) fn is_outdated(self, server: &ServerView) -> bool {
        !self.has_all_commits(server) && self.in_effect.is_some_and(|list| *list != server.membership)
    }

    fn has_all_commits(self, server: &ServerView) -> bool {
        let last = last_entry(server);
        last.index >= self.commit && last.is_up_to_date_with(self.committed)
    }
}

fn last_entry(server: &ServerView) -> EntryId {
    server.log.last().map_or(server.base, |entry| entry.id)
}

fn last_committed(server: &ServerView) -> EntryId {
    server.log.iter().rfind(|entry| entry.committed).map_or(server.base, |entry| entry.id)
}
