//! The members that a server knows, with their addresses and keys. They come from the log, or from a
//! [sealed membership](crate::net::sealed) while the log is behind.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use raftarium_core::{Body, EntryId, Header, LogIndex, Membership, Message, NodeId, Payload};
use serde::{Deserialize, Serialize};

use super::Server;
use crate::error::Result;
use crate::net::sealed::{PER_SERVER, SealedMembership};
use crate::peer::{Peer, Servers};
use crate::storage::disk::Task;
use crate::storage::{LETTERS, SERVERS, snapshot_file};
use crate::sys::files;
use crate::sys::system;

const MAGIC: &[u8; 8] = b"raftltr1";

/// The members at one moment. Some programs give their servers no address in the membership.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct List {
    members: BTreeSet<NodeId>,
    peers: BTreeMap<NodeId, Peer>,
}

impl List {
    fn of(membership: &Membership) -> Self {
        let peer = |(id, context)| Some((id, std::str::from_utf8(context).ok()?.parse().ok()?));
        Self {
            members: membership.all().into_iter().collect(),
            peers: membership.contexts().filter_map(peer).collect(),
        }
    }
}

pub(crate) struct Roster {
    list: List,
    /// The list is at least as new as this committed entry.
    floor: LogIndex,
    /// The newest sealed membership to each server from each other one.
    memberships: BTreeMap<(NodeId, NodeId), SealedMembership>,
    /// The list in the last sealed memberships of this server.
    written: Option<List>,
    /// Whether the log can change the list without another membership, just by its commit.
    pub(super) is_unsettled: bool,
    /// The commit at the last review.
    pub(super) reviewed: LogIndex,
    was_member: bool,
}

impl Roster {
    /// Returns the file with these sealed memberships. The list of servers beside it is at least as new as the entry `floor`.
    pub(crate) fn file(floor: LogIndex, memberships: &[SealedMembership]) -> Vec<u8> {
        let mut bytes = MAGIC.to_vec();
        postcard::to_extend(&(floor, memberships), &mut bytes).expect("a vector takes any membership");
        snapshot_file::with_checksum(bytes)
    }

    /// Reads the sealed memberships in the folder of a server. Damaged ones are of no use, and do no harm.
    pub(crate) fn read(folder: &Path, servers: &Servers) -> Result<Self> {
        let bytes = files::read_if_any(&folder.join(LETTERS))?.unwrap_or_default();
        let (content, checksum) = bytes.split_last_chunk().unwrap_or((&[], &[0; 4]));
        let content = content.strip_prefix(MAGIC).filter(|_| crc32fast::hash(content).to_le_bytes() == *checksum);
        let (floor, memberships): (_, Vec<SealedMembership>) =
            content.and_then(|rest| postcard::from_bytes(rest).ok()).unwrap_or_default();
        let peers = BTreeMap::from_iter(servers.peers.iter().cloned());
        let memberships =
            memberships.into_iter().map(|membership| ((membership.to, membership.from), membership)).collect();
        let list = List { members: peers.keys().copied().collect(), peers };
        Ok(Self {
            list,
            floor,
            memberships,
            written: None,
            is_unsettled: true,
            reviewed: LogIndex::ZERO,
            was_member: false,
        })
    }
}

impl Server {
    /// Returns the members of the cluster.
    pub(super) fn servers(&self) -> Servers {
        Servers {
            cluster: Some(self.node.config().settings().cluster.0),
            peers: self.roster.list.peers.clone().into_iter().collect(),
        }
    }

    /// Begins with the list and the sealed memberships in the files.
    pub(super) fn meet_members(&mut self) {
        self.meet(&self.roster.list);
        self.links.carry(self.roster.memberships.values().cloned().collect());
        // A crash can come between the two files.
        self.open_sealed(vec![]);
        // An earlier process has sealed the members in the snapshot, when it still knew their entry.
        if self.last_committed_change().is_none() {
            self.roster.written = self.node.membership_at(self.node.hard_state().commit).map(List::of);
        }
        self.review_members();
    }

    /// Returns the last committed entry with a membership, if the log still has one.
    fn last_committed_change(&self) -> Option<LogIndex> {
        let committed = self.node.log().between(self.node.log().base().index, self.node.hard_state().commit);
        let change = committed.iter().rev().find(|entry| matches!(entry.payload, Payload::Membership(_)));
        change.map(|entry| entry.id.index)
    }

    fn meet(&self, list: &List) {
        let others = list.peers.iter().filter(|(id, _)| **id != self.node.id());
        others.for_each(|(id, peer)| self.links.meet(*id, peer));
    }

    /// Takes the members from the log, unless the list is newer.
    pub(super) fn review_members(&mut self) {
        let (id, commit) = (self.node.id(), self.node.hard_state().commit);
        let latest = List::of(self.node.membership());
        let committed = self.node.membership_at(commit).map(List::of).unwrap_or_default();
        // The list of a new server is newer than all memberships without it.
        self.roster.was_member |= latest.members.contains(&id) || committed.members.contains(&id);
        let is_current = self.roster.was_member && commit >= self.roster.floor;
        (self.roster.is_unsettled, self.roster.reviewed) = (!is_current || latest != committed, commit);
        let mut list = if is_current { committed.clone() } else { self.roster.list.clone() };
        if is_current {
            list.members.extend(latest.members);
            list.peers.extend(latest.peers);
        } else if self.roster.was_member && self.node.log().last().index >= self.roster.floor {
            list.members.extend(latest.members);
            list.peers = latest.peers.into_iter().chain(list.peers).collect();
        }
        if list != self.roster.list {
            self.adopt(list, commit);
        }
        if is_current && committed.members.contains(&id) && self.roster.written.as_ref() != Some(&committed) {
            // The receiver follows no change in its log before this index. A later index than necessary would therefore block
            // the changes of a majority that has lost entries.
            self.seal_membership(&committed, self.last_committed_change().unwrap_or(commit));
            self.roster.written = Some(committed);
        }
    }

    fn adopt(&mut self, mut list: List, index: LogIndex) {
        let (id, identity) = (self.node.id(), self.links.identity());
        for other in self.roster.list.members.union(&list.members).filter(|other| **other != id) {
            identity.set_removed(*other, !list.members.contains(other));
        }
        self.meet(&list);
        // Even a removed server needs its own address to start.
        if let Some(own) = self.roster.list.peers.get(&id) {
            list.peers.entry(id).or_insert_with(|| own.clone());
        }
        let has_new_peers = list.peers != self.roster.list.peers;
        self.roster.memberships.retain(|(to, _), _| list.members.contains(to));
        (self.roster.list, self.roster.floor) = (list, self.roster.floor.max(index));
        if has_new_peers {
            self.persist_sealed();
            self.send_to_disk(Task::File(SERVERS, self.servers().to_string().into()));
        }
    }

    fn seal_membership(&mut self, list: &List, index: LogIndex) {
        // Every server knows the first members.
        let (Ok(party), 1..) = (self.links.identity().party(), index.0) else { return };
        let (from, text) = (self.node.id(), postcard::to_vec(&(index, list)).unwrap_or_default());
        let membership = |&to: &NodeId| {
            let sealed = party.seal(to.0, &text, system().random().ok()?).ok()?;
            Some(SealedMembership { from, to, index, sealed: sealed.into() })
        };
        self.store_sealed(list.members.iter().filter(|to| **to != from).filter_map(membership).collect());
    }

    /// Keeps the newest sealed memberships for other members.
    pub(super) fn store_sealed(&mut self, memberships: Vec<SealedMembership>) {
        let (Roster { memberships: kept, list, .. }, mut has_news) = (&mut self.roster, false);
        for membership in memberships.into_iter().filter(|membership| list.members.contains(&membership.to)) {
            let key = (membership.to, membership.from);
            let addressed = Vec::from_iter(
                kept.iter().filter(|((to, _), _)| *to == membership.to).map(|(key, old)| (old.index, *key)),
            );
            let oldest = addressed.iter().min().copied().filter(|_| addressed.len() >= PER_SERVER);
            let replaced = kept.get(&key).map(|old| (old.index, key)).or(oldest);
            if replaced.is_none_or(|(index, _)| index < membership.index) {
                replaced.inspect(|(_, key)| _ = kept.remove(key));
                kept.insert(key, membership);
                has_news = true;
            }
        }
        if has_news {
            self.persist_sealed();
        }
    }

    fn persist_sealed(&self) {
        let memberships = Vec::from_iter(self.roster.memberships.values().cloned());
        self.send_to_disk(Task::File(LETTERS, Roster::file(self.roster.floor, &memberships)));
        self.links.carry(memberships);
    }

    /// Opens the sealed memberships for this server. One of them can bring the key for the next.
    pub(super) fn open_sealed(&mut self, mut memberships: Vec<SealedMembership>) {
        let (id, commit) = (self.node.id(), self.node.hard_state().commit);
        memberships.extend(self.roster.memberships.values().cloned());
        memberships.retain(|membership| {
            membership.to == id && membership.index > commit && membership.index >= self.roster.floor
        });
        memberships.sort_by_key(|membership| membership.index);
        for membership in memberships {
            let identity = self.links.identity();
            let party = identity.party().ok().filter(|_| !identity.is_removed(membership.from));
            let text = party.and_then(|party| party.open(membership.from.0, &membership.sealed).ok());
            let opened = text.and_then(|text| postcard::from_bytes::<(LogIndex, List)>(&text).ok());
            if let Some((index, list)) = opened.filter(|(index, _)| *index == membership.index) {
                if list != self.roster.list {
                    tracing::info!(
                        "{id} learns the members at entry {index} from a sealed membership of {}",
                        membership.from
                    );
                }
                self.adopt(list, index);
                self.roster.is_unsettled = true;
            }
        }
    }

    /// Answers the message of a removed server. It must not reach the node, which would follow a higher term.
    pub(super) fn tell_removed(&self, message: &Message) {
        let (hard_state, log) = (self.node.hard_state(), self.node.log());
        let is_committed = self.node.membership_at(hard_state.commit).is_some_and(|members| !members.has(message.from));
        let at = log.term_at(hard_state.commit).map(|term| EntryId::new(hard_state.commit, term));
        let is_told = matches!(message.body, Body::Removed { .. });
        if let Some(at) = at.filter(|_| is_committed && !self.roster.is_unsettled && !is_told) {
            let (header, body) = (Header::new(self.node.config().settings().cluster), Body::Removed { at });
            self.links.send(Message { header, from: self.node.id(), to: message.from, term: at.term, body });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sample_of_letters_opens_whole() {
        let folder =
            Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released").join("data/server-folders/0.1.2-early-sum");
        let roster = Roster::read(&folder, &Servers::read(&folder.join(SERVERS)).expect("a list")).expect("letters");
        let memberships = Vec::from_iter(roster.memberships.into_values());
        assert!(
            memberships.iter().any(|membership| (membership.from, membership.to) == (NodeId(1), NodeId(2))),
            "{memberships:?}"
        );
        assert_eq!(Roster::file(roster.floor, &memberships), system().read(&folder.join(LETTERS)).expect("the sample"));
    }
}
