//! Finds out which names, IDs and addresses belong to the same server.

use std::collections::{BTreeMap, BTreeSet};

use crate::explain::model::fact::{Fact, Name};
use crate::explain::model::names::{is_any, is_local};
use crate::explain::read::Log;

/// People replace names with one of these words before they share a log.
const HIDDEN: [&str; 12] = [
    "redacted",
    "hidden",
    "masked",
    "removed",
    "anonymized",
    "private",
    "secret",
    "id",
    "ip",
    "node",
    "host",
    "server",
];

/// A name or an ID that a line gives to an address.
struct Claim<'a> {
    name: &'a Name,
    address: &'a Name,
}

/// Sets of names, in which each name is in one set.
#[derive(Default)]
pub(super) struct Aliases {
    pub(super) parents: BTreeMap<Name, Name>,
    /// The names by which servers call others. A file with such a name is from that server.
    pub(super) spoken: BTreeSet<Name>,
    /// The hosts that several servers claim, and that are the address of none. Each machine has its own 172.17.0.1.
    shared_hosts: BTreeSet<String>,
}

impl Aliases {
    /// Joins the names that the lines about members connect.
    pub(super) fn new(logs: &[Log]) -> Self {
        let writers = || logs.iter().flat_map(|log| &log.writers);
        let mut aliases = Self::default();

        let (mut members, mut called) = (Vec::new(), Vec::new());
        for record in writers().flat_map(|writer| &writer.records.all) {
            match &record.fact {
                Fact::Member { id, address } => members.push(Claim { name: id, address }),
                Fact::Called { name, address } => called.push(Claim { name, address }),
                Fact::Follows { leader, .. } if !leader.contains(':') => _ = aliases.spoken.insert(leader.clone()),
                _ => {}
            }
        }
        aliases.spoken.extend(called.iter().map(|claim| claim.name.clone()));

        aliases.shared_hosts = shared_hosts(&called, &members);
        for claims in [&mut called, &mut members] {
            claims.retain(|claim| !aliases.shared_hosts.contains(host(claim.address)));
        }

        let all_local = members.iter().all(|member| is_local(member.address));
        for member in members.iter().filter(|member| all_local || !is_local(member.address)) {
            aliases.join(member.name, member.address);
        }

        // A host with one name and one ID has one server, even if the list of members has a wrong port.
        let ids = by_host(&members);
        for (host, names) in by_host(&called) {
            if let ([name], Some([id])) = (&names[..], ids.get(host).map(Vec::as_slice)) {
                aliases.join(name, id);
            }
        }

        // Serf knows only the host.
        let own = writers().filter_map(|writer| writer.id.as_ref());
        let addresses = BTreeSet::from_iter(members.iter().map(|member| member.address).chain(own));
        let mut on_host: BTreeMap<&str, Vec<&Name>> = BTreeMap::new();
        for address in addresses.into_iter().filter(|address| address.contains(':')) {
            on_host.entry(host(address)).or_default().push(address);
        }

        for Claim { name, address } in called {
            let mut here = on_host.get(&**address).into_iter().flatten();
            match (here.next(), here.next()) {
                (None, _) if is_local(address) && !address.contains(':') => {}
                (whole, None) => aliases.join(name, whole.unwrap_or(&address)),
                _ => {}
            }
        }
        aliases
    }

    /// Returns the name that stands for the set of this one.
    pub(super) fn root(&self, name: &Name) -> Name {
        let mut name = name;
        while let Some(parent) = self.parents.get(name) {
            name = parent;
        }
        name.clone()
    }

    pub(super) fn join(&mut self, one: &Name, other: &Name) {
        let (one, other) = (self.root(one), self.root(other));
        if one != other {
            self.parents.insert(one, other);
        }
    }

    /// Whether only one server can have this name.
    pub(super) fn is_unique(&self, name: &str) -> bool {
        is_name(name) && !self.shared_hosts.contains(host(name))
    }
}

/// Whether this is a real name, and no placeholder like `xxx`.
pub(super) fn is_name(name: &str) -> bool {
    let word = String::from_iter(name.chars().filter(char::is_ascii_alphanumeric)).to_ascii_lowercase();
    let is_one_letter = word.len() > 1 && word.chars().all(|letter| word.starts_with(letter));
    !is_any(name) && !word.is_empty() && !is_one_letter && !HIDDEN.contains(&word.as_str())
}

pub(super) fn host(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(host, _)| host)
}

/// Returns a name without its domain, or a file without its extension.
pub(super) fn first_word(name: &str) -> &str {
    name.split('.').next().unwrap_or_default()
}

/// Returns up to two names that claim each host outside the loopback network.
fn by_host<'a>(claims: &[Claim<'a>]) -> BTreeMap<&'a str, Vec<&'a Name>> {
    let mut all: BTreeMap<&str, Vec<&Name>> = BTreeMap::new();
    for Claim { name, address } in claims.iter().filter(|claim| !is_local(claim.address)) {
        let names = all.entry(host(address)).or_default();
        if names.len() < 2 && !names.contains(name) {
            names.push(name);
        }
    }
    all
}

fn shared_hosts(called: &[Claim<'_>], members: &[Claim<'_>]) -> BTreeSet<String> {
    let mut names_at: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    let mut hosts_of: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for Claim { name, address } in called.iter().filter(|claim| !is_local(claim.address)) {
        names_at.entry(host(address)).or_default().insert(first_word(name));
        hosts_of.entry(first_word(name)).or_default().insert(host(address));
    }

    let registered = BTreeSet::from_iter(members.iter().map(|member| host(member.address)));
    names_at.retain(|claimed, names| {
        names.len() > 1 && (!registered.contains(claimed) || names.iter().all(|name| hosts_of[name].len() > 1))
    });
    names_at.into_keys().map(str::to_owned).collect()
}
