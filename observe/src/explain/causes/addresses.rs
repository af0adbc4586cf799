//! Causes in the addresses of the servers: wrong ones, old ones, and those that mean "myself".

use std::collections::BTreeSet;

use super::{Case, lines, list};
use crate::explain::answer::{Cause, Code};
use crate::explain::fact::{Fact, Failure, Name};
use crate::explain::leadership::State;
use crate::explain::record::Record;
use crate::explain::servers::{is_any, is_local};
use crate::explain::systems::System;

/// A member is registered at an address where the others can't find it.
pub(super) fn wrong_address(case: &Case<'_>) -> Option<Cause> {
    if !case.has_trouble() {
        return None;
    }
    if let Some(cause) = asks_itself(case) {
        return Some(cause);
    }
    let members = case.servers.records().filter_map(|record| match &record.fact {
        Fact::Member { id, address } => Some((id, address, record)),
        _ => None,
    });
    // A server that calls itself "all addresses" can ask for votes, and nobody can answer it.
    let nowhere = case.find(|fact| matches!(fact, Fact::Denied { peer, .. } if is_any(peer)));
    let lost = case.unreachable().into_keys().next();
    if let (Some(lost), false) = (lost, nowhere.is_empty()) {
        let name = case.label(lost);
        let text = format!(
            "{name} runs and asks for votes, but nobody reaches it at its registered address. It calls itself {}, which means nothing to the others.",
            peer_of(nowhere[0].1)
        );
        let remedy = format!(
            "Set the address that {name} advertises to one that the others reach. Then remove it, and let it join again."
        );
        let reached = case.unreachable().into_values().flatten().map(|(_, record)| record);
        return Some(
            Cause::new(Code::WrongAddress, text, remedy)
                .likely(lines(nowhere.into_iter().map(|(_, record)| record).chain(reached))),
        );
    }
    // The servers have new addresses, and Raft still calls the old ones.
    let seen: BTreeSet<&str> = case
        .servers
        .records()
        .filter_map(|record| match &record.fact {
            Fact::Seen(host) => Some(&**host),
            _ => None,
        })
        .collect();
    let called = |address: &str| address.rsplit_once(':').is_some_and(|(host, _)| seen.contains(host));
    let old = case.find(|fact| matches!(fact, Fact::Unreachable { peer, why: Failure::Silent | Failure::NoHost | Failure::Refused } if peer.contains(':') && !called(peer)));
    if let (true, Some((_, Record { fact: Fact::Unreachable { peer, .. }, .. }))) = (seen.len() > 1, old.first()) {
        let text = format!(
            "The servers have new addresses, and Raft still calls the old ones, such as {peer}. No server has them any more."
        );
        let remedy = "Give the servers addresses that stay the same, and recover the cluster with peers.json and the new addresses.";
        return Some(
            Cause::new(Code::WrongAddress, text, remedy).proved(lines(old.into_iter().map(|(_, record)| record))),
        );
    }
    if let Some(cause) = wrong_port(case) {
        return Some(cause);
    }
    let (local, others): (Vec<_>, Vec<_>) = members.partition(|(_, address, _)| is_local(address));
    let (id, address, _) = *local.first()?;
    // A cluster on one machine can use such addresses.
    if others.is_empty() {
        return None;
    }
    let name = case.name(id);
    let text = format!(
        "{name} is registered as {address}. This address means \"myself\" to every server, so the others ask themselves for its vote."
    );
    let remedy = match case.system {
        System::Vault => format!(
            "Set cluster_addr of {name} to an address that the others reach. Then remove it (vault operator raft remove-peer), and let it join again."
        ),
        System::Etcd => {
            format!("Register {name} with an address that the others reach (etcdctl member update --peer-urls=…).")
        }
        _ => format!(
            "Set the advertised address of {name} to one that the others reach. Then remove it, and let it join again."
        ),
    };
    Some(Cause::new(Code::WrongAddress, text, remedy).proved(lines(local.iter().map(|(.., record)| *record))))
}

/// A server isn't in its own list of members, because its name or address has changed.
pub(super) fn outsider(case: &Case<'_>) -> Option<Cause> {
    let gone = case.find(|fact| matches!(fact, Fact::NotHere(_)));
    if let Some(Fact::NotHere(address)) = gone.first().map(|(_, record)| &record.fact) {
        let text = format!("A server can't start at its address {address}, because its host has another one now.");
        let remedy = "Give the hosts or containers their old addresses again, and keep them fixed. Otherwise, correct the settings and the list of members.";
        return Some(
            Cause::new(Code::WrongAddress, text, remedy).proved(lines(gone.into_iter().map(|(_, record)| record))),
        );
    }
    if let Some(&(_, record)) = case.find(|fact| matches!(fact, Fact::Unlisted { .. })).first()
        && let Fact::Unlisted { me, members } = &record.fact
    {
        let text =
            format!("A server now calls itself {me}, and the list of members has {members}. So it waits forever.");
        let remedy = "Give the server its old address again (with k3s: --node-ip), or correct its entry in the list (etcdctl member update --peer-urls=…).";
        return Some(Cause::new(Code::WrongAddress, text, remedy).proved(lines([record])));
    }
    let alone = |server: usize| {
        let last = case.reigns.spans[server].last();
        case.reigns.reigns.is_empty() || last.is_some_and(|span| span.state == State::Without)
    };
    let found = case.records().find_map(|(me, record)| match &record.fact {
        Fact::Voters(voters) => {
            let knows_itself = case.server(me).names.iter().any(|name| name.contains(':'));
            let is_member = voters.iter().any(|voter| case.servers.find(voter) == Some(me));
            (knows_itself && !is_member && alone(me)).then_some((me, voters, record))
        }
        _ => None,
    });
    let (me, voters, record) = found.filter(|_| case.has_trouble())?;
    let name = case.server(me).names.iter().find(|name| name.contains(':'))?;
    let voters: Vec<String> = voters.iter().map(|voter| case.name(voter)).collect();
    let voters: Vec<&str> = voters.iter().map(String::as_str).collect();
    let text = format!(
        "{name} isn't in its own list of members, which only has {}. Its name or address has changed.",
        list(&voters)
    );
    let remedy = "Give it the old name and address again. If nobody uses them any more, recover the cluster with peers.json and the new ones.";
    Some(Cause::new(Code::WrongAddress, text, remedy).proved(lines([record])))
}

/// A server has an address that others reach, and calls another member at one that means "myself".
fn asks_itself(case: &Case<'_>) -> Option<Cause> {
    let found = case.records().find_map(|(me, record)| match &record.fact {
        Fact::Unreachable { peer, .. } if is_local(peer) => {
            let port = peer.rsplit_once(':')?.1;
            let mine = |name: &Name| !is_local(name) && name.rsplit_once(':').is_some_and(|(_, own)| own == port);
            case.server(me).names.iter().any(mine).then_some((peer, record))
        }
        _ => None,
    });
    let (peer, record) = found?;
    let text = format!(
        "A member is registered as {peer}. This address means \"myself\" to every server, so this one asks itself for the vote."
    );
    let remedy = "Give each server an advertised address that the others reach. Then remove the wrong member, and let it join again.";
    Some(Cause::new(Code::WrongAddress, text, remedy).proved(lines([record])))
}

/// A server runs and listens at another port than the others call.
fn wrong_port(case: &Case<'_>) -> Option<Cause> {
    let refused = case.find(|fact| matches!(fact, Fact::Unreachable { why: Failure::Refused, .. }));
    for (_, record) in refused {
        let Fact::Unreachable { peer, .. } = &record.fact else { continue };
        let Some(server) = case.servers.find(peer) else { continue };
        let mut listens = case.server(server).records.iter().filter_map(|record| match &record.fact {
            Fact::Listens(port) => Some((port, record)),
            _ => None,
        });
        let mut called = case
            .servers
            .all
            .iter()
            .enumerate()
            .filter(|&(other, _)| other != server)
            .flat_map(|(_, other)| &other.records)
            .filter_map(|record| match &record.fact {
                Fact::Member { id, address } if case.servers.find(id) == Some(server) => Some((address, record)),
                _ => None,
            });
        let Some((port, listening)) = listens.next_back() else { continue };
        let Some((address, member)) = called.next_back().filter(|(address, _)| !address.ends_with(&format!(":{port}")))
        else {
            continue;
        };
        let name = case.label(server);
        let text = format!("{name} listens at port {port}, but the others call it at {address}, where nobody is.");
        let remedy = match case.system {
            System::Etcd => format!(
                "Correct the address of {name} (etcdctl member update --peer-urls=…), also in --initial-cluster."
            ),
            _ => format!("Correct the address that {name} advertises."),
        };
        return Some(Cause::new(Code::WrongAddress, text, remedy).proved(lines([record, member, listening])));
    }
    None
}

fn peer_of(record: &Record) -> &str {
    match &record.fact {
        Fact::Denied { peer, .. } => peer,
        _ => "",
    }
}
