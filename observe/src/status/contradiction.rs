//! Finds facts that can't all be true in one sound cluster.
//!
//! A plan assumes one list of members, one leader and one history. Without them, a step could remove the last good copy
//! of the data. So each contradiction rules out all plans. The outputs can be of different moments, so each next action
//! begins with a check. Steps that remove or force anything come only from a recovery or a plan of `advise`.

use std::collections::{BTreeMap, BTreeSet};

use super::Survey;
use super::paste::{List, Paste};
use super::text::plain;
use crate::explain::model::words::list;

/// A contradiction, with the names of its servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Contradiction {
    /// Each of these servers leads.
    Leaders(Vec<String>),
    /// Servers have applied the same entries, and have different data.
    Revisions {
        /// The last entry that they have applied.
        index: u64,
        /// Each server with its revision, in words.
        servers: Vec<String>,
    },
    /// Several members have one address for other servers.
    Address {
        /// The shared address.
        address: String,
        /// The IDs of these members.
        ids: Vec<String>,
    },
    /// Some lists lack these members, or give them another vote.
    Lists(Vec<String>),
}

/// Returns all contradictions, the gravest first.
pub(super) fn find(paste: &Paste, survey: &Survey) -> Vec<Contradiction> {
    let mut found = Vec::new();
    found.extend(leaders(paste, survey));
    found.extend(revisions(paste, survey));
    found.extend(paste.lists.last().into_iter().flat_map(addresses));
    found.extend(lists(paste, survey));
    found
}

fn name(paste: &Paste, survey: &Survey, id: &str) -> String {
    let mut members = paste.lists.iter().flat_map(|list| &list.members);
    let listed = members.find(|member| member.id == id && !member.name.is_empty()).map(|member| &*member.name);

    plain(survey.with_id(id).map(|server| &*server.name).or(listed).unwrap_or(id))
}

fn leaders(paste: &Paste, survey: &Survey) -> Option<Contradiction> {
    let listed = paste.lists.iter().flat_map(|list| &list.members).filter(|member| member.is_leader);
    let named = paste.statuses().into_iter().filter_map(|status| status.leader.as_ref());
    let ids: BTreeSet<&String> = listed.map(|member| &member.id).chain(named).collect();

    let mut names: Vec<String> = ids.iter().map(|id| name(paste, survey, id)).collect();
    names.sort();
    (names.len() > 1).then_some(Contradiction::Leaders(names))
}

fn revisions(paste: &Paste, survey: &Survey) -> Option<Contradiction> {
    let all = &paste.revisions;
    let mut seen = BTreeMap::new();
    let index = all.values().find(|one| *seen.entry(one.index).or_insert(one.revision) != one.revision)?.index;

    let at_index = all.iter().filter(|(_, one)| one.index == index);
    let mut servers: Vec<String> =
        at_index.map(|(id, one)| format!("{} has {}", name(paste, survey, id), one.revision)).collect();
    servers.sort();
    Some(Contradiction::Revisions { index, servers })
}

/// Addresses for clients don't count: many members name `localhost` or a load balancer.
fn addresses(list: &List) -> Vec<Contradiction> {
    let mut owners: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for member in &list.members {
        for address in member.peers.iter().filter(|address| !address.is_empty()) {
            let address = address.rsplit("//").next().unwrap_or(address).trim_end_matches('/');
            owners.entry(address).or_default().insert(plain(&member.id));
        }
    }

    let shared = owners.into_iter().filter(|(_, ids)| ids.len() > 1);
    shared.map(|(address, ids)| Contradiction::Address { address: plain(address), ids: Vec::from_iter(ids) }).collect()
}

fn lists(paste: &Paste, survey: &Survey) -> Option<Contradiction> {
    let mut counts: BTreeMap<(&str, bool), usize> = BTreeMap::new();
    for member in paste.lists.iter().flat_map(|list| &list.members) {
        *counts.entry((&member.id, member.is_learner)).or_default() += 1;
    }

    let disputed = counts.into_iter().filter(|(_, count)| *count < paste.lists.len());
    let names: BTreeSet<String> = disputed.map(|((id, _), _)| name(paste, survey, id)).collect();
    (!names.is_empty()).then(|| Contradiction::Lists(Vec::from_iter(names)))
}

impl Contradiction {
    /// Returns the contradiction as a sentence.
    pub(super) fn says(&self) -> String {
        match self {
            Self::Leaders(names) => format!("{} servers lead: {}. The cluster may be split.", names.len(), list(names)),
            Self::Revisions { index, servers } => {
                format!(
                    "The servers' data differs. At index {index}, they have different revisions: {}.",
                    list(servers)
                )
            }
            Self::Address { address, ids } => {
                format!("{} members have the address {address}: {}.", ids.len(), list(ids))
            }
            Self::Lists(names) => format!("The lists of members disagree about {}.", list(names)),
        }
    }

    /// Returns the operator's next action.
    pub(super) const fn next(&self) -> &'static str {
        match self {
            Self::Leaders(_) => {
                "Ask all servers again, because an election may have come between their answers. If several still \
                 lead, each part may have writes that the others lack. Stop the clients, and change no member. \
                 `raftarium explain` finds in the logs which servers have split off."
            }
            Self::Revisions { .. } => {
                "The answer to a client's read now depends on the server that it asks. Stop the clients, copy the data \
                 folders, and change no member. Then compare the hashes with `etcdctl endpoint hashkv --cluster`. Stop \
                 the server whose hash differs from the majority's, and run `raftarium advise` with --down and --replace."
            }
            Self::Address { .. } => {
                "Only one server can listen at an address. The other members count for the majority, but never vote. \
                 Ask the server at each address for its ID: see `etcdctl endpoint status`, or the file node-id. To get \
                 the steps from `raftarium advise`, name the IDs that run with --want, and the others with --down."
            }
            Self::Lists(_) => {
                "If the members have changed between the commands, use only the newest list. Otherwise, these servers \
                 are not in one cluster, or one of them is cut off."
            }
        }
    }
}
