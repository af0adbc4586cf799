//! Causes between the servers: certificates, names, packets, and servers that don't run.

use std::collections::{BTreeMap, BTreeSet};

use super::{Case, lines, list};
use crate::explain::answer::{Cause, Code};
use crate::explain::fact::{Fact, Failure, Name};
use crate::explain::leadership::State;
use crate::explain::record::Record;
use crate::explain::systems::System;
use crate::moment::SECOND;

/// Servers refuse each other's certificates.
pub(super) fn certificate(case: &Case<'_>) -> Option<Cause> {
    let found = case.find(|fact| match fact {
        Fact::Unreachable { why, .. } | Fact::Refuses { why, .. } => why.is_certificate(),
        _ => false,
    });
    let parties: BTreeSet<Name> = found
        .iter()
        .filter_map(|(_, record)| match &record.fact {
            Fact::Unreachable { peer, .. } => Some(peer.clone()),
            Fact::Refuses { from, .. } => Some(from.clone()),
            _ => None,
        })
        .collect();
    let outgoing = found.iter().any(|(_, record)| matches!(record.fact, Fact::Unreachable { .. }));
    // Health checks and clients without a certificate are noise.
    if found.is_empty() || !outgoing && (case.gap.is_none() || parties.len() < case.too_many()) {
        return None;
    }
    let lost = parties.iter().filter_map(|party| case.servers.find(party)).collect();
    if parties.len() < case.too_many() && !case.matters(&lost) {
        return None;
    }
    let reasons = |wanted: Failure| {
        found.iter().any(|(_, record)| matches!(&record.fact, Fact::Unreachable { why, .. } | Fact::Refuses { why, .. } if *why == wanted))
    };
    let (why, remedy) = if reasons(Failure::Expired) {
        (
            "have expired, or are not valid yet",
            "Renew the certificates, and check the clocks of the servers. With kubeadm: run \"kubeadm certs renew all\" on each control plane node.",
        )
    } else if reasons(Failure::OtherName) {
        (
            "are for another host name or address",
            "Give each server its own certificate, with its own name and address in it.",
        )
    } else {
        ("are not accepted", "Check that all servers have certificates of the same authority, and trust it.")
    };
    let text = format!("The servers refuse each other, because certificates {why}.");
    Some(Cause::new(Code::Certificate, text, remedy).proved(lines(found.into_iter().map(|(_, record)| record))))
}

/// The name of a server has no address.
pub(super) fn name(case: &Case<'_>) -> Option<Cause> {
    let found = case.find(|fact| matches!(fact, Fact::Unreachable { why: Failure::Name, .. }));
    let lost = found
        .iter()
        .filter_map(|(_, record)| match &record.fact {
            Fact::Unreachable { peer, .. } => case.servers.find(peer),
            _ => None,
        })
        .collect();
    if found.is_empty() || !case.matters(&lost) {
        return None;
    }
    let peers: BTreeSet<String> = found
        .iter()
        .filter_map(|(_, record)| match &record.fact {
            Fact::Unreachable { peer, .. } => Some(case.name(peer)),
            _ => None,
        })
        .collect();
    let peers: Vec<&str> = peers.iter().map(String::as_str).collect();
    let text = format!("The name of {} can't be resolved to an address, so nobody reaches it.", list(&peers));
    let remedy = "Repair the name server or its entries. In Kubernetes, the headless service needs publishNotReadyAddresses: true.";
    Some(Cause::new(Code::NameResolution, text, remedy).proved(lines(found.into_iter().map(|(_, record)| record))))
}

/// The failures of each unreachable server, most frequent first.
fn reasons<'a>(case: &Case<'a>) -> BTreeMap<usize, (Failure, Vec<&'a Record>)> {
    let mut found = BTreeMap::new();
    for (peer, failures) in case.unreachable() {
        let mut counts: BTreeMap<Failure, usize> = BTreeMap::new();
        for (why, _) in failures.iter().filter(|(why, _)| !matches!(why, Failure::Other)) {
            *counts.entry(*why).or_default() += 1;
        }
        // "Connection refused" and silence tell more than the end of an old connection.
        let strong = [Failure::Silent, Failure::NoHost, Failure::Refused]
            .into_iter()
            .filter(|why| counts.contains_key(why))
            .max_by_key(|why| counts[why]);
        let why = strong
            .or_else(|| counts.iter().max_by_key(|(_, count)| **count).map(|(why, _)| *why))
            .unwrap_or(Failure::Other);
        // Its own log ends when the connection breaks.
        let first = failures.iter().map(|(_, record)| record.at).min();
        let ends = case.server(peer).span.zip(first).is_some_and(|((_, last), first)| last.0 < first.0 + SECOND);
        let down = case.reigns.spans[peer].iter().any(|span| {
            span.state == State::Down
                && first.is_some_and(|first| span.from.0 < first.0 + SECOND && first.0 < span.to.0 + SECOND)
        });
        let stopped = case.server(peer).records.iter().rev().find(|record| {
            matches!(record.fact, Fact::Stops | Fact::Starts)
                && first.is_some_and(|first| record.at.0 < first.0 + SECOND)
        });
        let stopped = stopped.is_some_and(|record| record.fact == Fact::Stops);
        let ends = ends || down;
        let goes_on = failures.iter().any(|(_, record)| first.is_some_and(|first| record.until.0 > first.0 + SECOND));
        let why = if stopped || why == Failure::Broken && ends && goes_on { Failure::Refused } else { why };
        found.insert(peer, (why, failures.into_iter().map(|(_, record)| record).collect()));
    }
    found
}

/// The system ended the only server.
pub(super) fn killed(case: &Case<'_>) -> Option<Cause> {
    let found = case.find(|fact| *fact == Fact::Killed);
    let &(server, _) = found.first().filter(|_| case.gap.is_some() && case.voters() == 1)?;
    let name = case.label(server);
    let memory = found.iter().any(|(_, record)| record.text.contains("emory"));
    let text = match memory {
        true => format!("The system killed {name}, the only server, because no memory was left."),
        false => format!("The system killed {name}, the only server."),
    };
    let remedy = "Start it again, with more memory or fewer other programs. Three servers survive the loss of one.";
    Some(Cause::new(Code::NoMajority, text, remedy).proved(lines(found.into_iter().map(|(_, record)| record))))
}

/// Too few servers run.
pub(super) fn no_majority(case: &Case<'_>) -> Option<Cause> {
    case.gap?;
    let reasons = reasons(case);
    let lost = |whys: &[Failure]| -> Vec<(&usize, &Vec<&Record>)> {
        let found = reasons.iter().filter(|(_, (why, _))| whys.contains(why));
        found.map(|(peer, (_, records))| (peer, records)).collect()
    };
    let mut dead = lost(&[Failure::Refused, Failure::NoHost]);
    let refused = reasons.values().any(|(why, _)| *why == Failure::Refused);
    // The connection of a program breaks when it ends, and also for other reasons.
    let is_sure = dead.len() >= case.too_many();
    if !is_sure {
        dead = lost(&[Failure::Refused, Failure::NoHost, Failure::Broken, Failure::Silent]);
    }
    if dead.len() < case.too_many() || !refused {
        return None;
    }
    let names: Vec<&str> = dead.iter().map(|(peer, _)| case.label(**peer)).collect();
    let voters = case.voters();
    let verb = match (case.gap?.to, names.len()) {
        (Some(_), _) => "didn't",
        (None, 1) => "doesn't",
        (None, _) => "don't",
    };
    let text = format!(
        "{} of {voters} servers {verb} run: {}. A leader needs {} of {voters}.",
        names.len(),
        list(&names),
        voters / 2 + 1
    );
    let advice = if voters == 2 { " Then run three servers: two tolerate no failure." } else { "" };
    let lost = match case.system {
        System::Etcd => "restore a snapshot (etcdutl snapshot restore)",
        _ => "recover with peers.json",
    };
    let absent = dead.iter().filter(|(peer, records)| !case.returned(**peer, records));
    let absent: Vec<&str> = absent.map(|(peer, _)| case.label(**peer)).collect();
    let remedy = match (case.gap?.to, &absent[..]) {
        (None, _) => format!("Start {} again. If the data is lost, {lost}.{advice}", list(&names)),
        (_, []) => format!("The cluster has a leader again. Find out what stopped {}.{advice}", list(&names)),
        (_, absent) => {
            format!("The cluster has a leader again. Also start {}, before another server fails.{advice}", list(absent))
        }
    };
    let proof = lines(dead.iter().filter_map(|(_, records)| records.first().copied()));
    let cause = Cause::new(Code::NoMajority, text, remedy);
    Some(if is_sure { cause.proved(proof) } else { cause.likely(proof) })
}

/// Servers run, and don't reach each other.
pub(super) fn network(case: &Case<'_>) -> Option<Cause> {
    case.gap?;
    let reasons = reasons(case);
    let cut: Vec<(&usize, &Vec<&Record>)> = reasons
        .iter()
        .filter(|(_, (why, _))| matches!(why, Failure::Silent | Failure::NoHost | Failure::Broken))
        .map(|(peer, (_, records))| (peer, records))
        .collect();
    let leader = case.last_reign().is_some_and(|reign| cut.iter().any(|(peer, _)| **peer == reign.leader));
    if cut.is_empty() || cut.len() < case.too_many() && !leader {
        return None;
    }
    let silent = reasons.values().any(|(why, _)| matches!(why, Failure::Silent | Failure::NoHost));
    let names: Vec<&str> = cut.iter().map(|(peer, _)| case.label(**peer)).collect();
    let text = match silent {
        true => format!(
            "No answer comes from {}: packets vanish on the way. A stopped server would refuse the connection.",
            list(&names)
        ),
        false => format!("The connections to {} broke.", list(&names)),
    };
    let port = match case.system {
        System::Etcd => "TCP 2380",
        System::Consul => "TCP 8300",
        System::Vault => "TCP 8201",
        System::Nomad => "TCP 4647",
        System::Rqlite => "TCP 4002",
        System::HashiCorp => "Raft's port",
    };
    let remedy = format!(
        "Open {port} between all servers in both directions, and look for a firewall, a changed route, or a broken link."
    );
    let proof = lines(cut.iter().filter_map(|(_, records)| records.first().copied()));
    let cause = Cause::new(Code::Network, text, remedy);
    Some(if silent { cause.proved(proof) } else { cause.likely(proof) })
}

/// The cluster has a leader, and one server is in trouble.
pub(super) fn one_server(case: &Case<'_>) -> Option<Cause> {
    if case.gap.is_some() {
        return None;
    }
    let said = case.servers.records().filter_map(|record| match &record.fact {
        Fact::Voters(voters) => Some((record.at, voters)),
        _ => None,
    });
    let members = said.max_by_key(|(at, _)| *at).map(|(_, voters)| voters);
    let no_member =
        |peer: usize| members.is_some_and(|voters| !voters.iter().any(|voter| case.servers.find(voter) == Some(peer)));
    let removed = |peer: usize| {
        no_member(peer)
            || case.servers.records().any(|record| match &record.fact {
                Fact::Removed(name) => case.servers.find(name) == Some(peer),
                _ => false,
            })
    };
    let end = case.servers.all.iter().filter_map(|server| server.span).map(|(_, last)| last.0).max()?;
    let reasons = reasons(case);
    let (&peer, (why, records)) = reasons.iter().find(|&(&peer, (why, records))| {
        let lost = records.iter().map(|record| record.until).max();
        let stopped = case.server(peer).records.iter().any(|record| record.fact == Fact::Stops);
        let left = case.servers.records().any(|record| match &record.fact {
            Fact::Left(name) => case.server(peer).names.iter().any(|known| known.split(':').next() == Some(name)),
            _ => false,
        });
        !stopped
            && !left
            && lost.is_some_and(|lost| lost.0 > end - 30 * SECOND)
            && !case.returned(peer, records)
            && !removed(peer)
            && matches!(why, Failure::Refused | Failure::Silent | Failure::NoHost)
    })?;
    let name = case.label(peer);
    let cause = match why {
        Failure::Refused => {
            let text =
                format!("The cluster has a leader. Only {name} is in trouble: it doesn't run, or doesn't listen.");
            Cause::new(Code::NotInLog, text, "").collect(vec![format!("the log of {name}")])
        }
        _ => {
            let text = format!("The cluster has a leader. Only {name} can't be reached: packets vanish on the way.");
            Cause::new(Code::Network, text, format!("Look for a firewall or a broken link in front of {name}."))
        }
    };
    Some(cause.proved(lines(records.iter().copied())))
}

/// Returns the longest time between a request for a vote and its answer, with the line of the answer. Requests are
/// repeated in the same term, so the latest one counts.
fn round_trip<'a>(case: &Case<'a>) -> Option<(i64, &'a Record)> {
    let mut asked = BTreeMap::new();
    let mut longest = None;
    for (me, record) in case.records() {
        match &record.fact {
            Fact::Asked { peer, term } => _ = asked.insert((me, peer, *term), record.at),
            Fact::Got { peer, term } => {
                let trip = asked.remove(&(me, peer, *term)).map(|at| record.at.0 - at.0);
                longest = longest.max(trip.map(|trip| (trip, record.place)));
            }
            _ => {}
        }
    }
    let (trip, place) = longest?;
    case.records().find(|(_, record)| record.place == place).map(|(_, record)| (trip, record))
}

/// One server has no leader, and the others do.
pub(super) fn cut_off(case: &Case<'_>) -> Option<Cause> {
    if case.gap.is_some() {
        return None;
    }
    let (alone, _) = case
        .reigns
        .spans
        .iter()
        .enumerate()
        .find(|(_, spans)| spans.last().is_some_and(|span| span.state == State::Without))?;
    let found = case.find(|fact| matches!(fact, Fact::Unreachable { why: Failure::Silent | Failure::Broken, .. }));
    let mine: Vec<&Record> =
        found.into_iter().filter(|&(server, _)| server == alone).map(|(_, record)| record).collect();
    let Fact::Unreachable { peer, .. } = &mine.first()?.fact else { return None };
    let (name, peer) = (case.label(alone), case.name(peer));
    let text = format!(
        "The cluster has a leader. Only {name} has none: it gets no answer from {peer}, so it asks for votes again and again."
    );
    let remedy = format!("Look for a firewall, a wrong route or a broken link between {name} and {peer}.");
    Some(Cause::new(Code::Network, text, remedy).proved(lines(mine)))
}

/// The settings don't fit together.
pub(super) fn timeouts(case: &Case<'_>) -> Option<Cause> {
    let settings = case.servers.records().filter_map(|record| match record.fact {
        Fact::Settings { heartbeat, election } => Some((heartbeat, election, record)),
        _ => None,
    });
    let complains = case.find(|fact| *fact == Fact::BadTimeouts);
    let heartbeats = settings.clone().filter_map(|(heartbeat, _, record)| Some((heartbeat?, record)));
    let elections = settings.filter_map(|(_, election, record)| Some((election?, record)));
    let slowest = heartbeats.max_by_key(|(time, _)| *time);
    let fastest = elections.min_by_key(|(time, _)| *time);
    // The votes come after the next election has begun.
    // Slower answers come from servers that didn't run, and no system accepts such timeouts.
    let trip = round_trip(case).filter(|(trip, _)| *trip <= 5 * SECOND).zip(fastest);
    let trip = trip.filter(|((trip, _), (election, _))| trip > election);
    if let Some(((trip, answer), (election, setting))) = trip {
        let text = format!(
            "An answer from another server takes {}, but a server already begins the next election after {}.",
            super::length(trip),
            super::length(election)
        );
        let remedy = format!(
            "Set the election timeout of all servers to at least {}, and the heartbeat interval to {}.",
            super::length(trip * 10),
            super::length(trip)
        );
        return Some(Cause::new(Code::Timeouts, text, remedy).proved(lines([setting, answer])));
    }
    // A connection without data breaks after 5 s.
    if let Some((heartbeat, record)) = slowest.filter(|(heartbeat, _)| *heartbeat >= 5 * SECOND) {
        let text = format!(
            "A leader sends a heartbeat only every {}, and connections without any data break after 5 s.",
            super::length(heartbeat)
        );
        let remedy = "Set the heartbeat interval to a little more than the longest round trip, such as 100 ms, and the election timeout to ten times as much.";
        return Some(Cause::new(Code::Timeouts, text, remedy).proved(lines([record])));
    }
    let clash = slowest.zip(fastest).filter(|((heartbeat, _), (election, _))| heartbeat * 3 > *election);
    if complains.is_empty() && clash.is_none() {
        return None;
    }
    let text = match clash {
        Some(((heartbeat, _), (election, _))) => format!(
            "A leader sends a heartbeat every {}, but a server already asks for votes after {}.",
            super::length(heartbeat),
            super::length(election)
        ),
        None => "The election timeout is too short for the interval of the heartbeats.".to_owned(),
    };
    let remedy = "Use the same values on all servers: an election timeout of ten heartbeats, and a heartbeat interval a little longer than the longest round trip.";
    let proof = complains
        .into_iter()
        .map(|(_, record)| record)
        .chain(clash.into_iter().flat_map(|((_, one), (_, two))| [one, two]));
    Some(Cause::new(Code::Timeouts, text, remedy).proved(lines(proof)))
}
