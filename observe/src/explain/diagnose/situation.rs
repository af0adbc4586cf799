//! Describes the cluster at the end of the logs, for the remedy of one cause.

use std::collections::BTreeSet;

use crate::explain::diagnose::absence::MOST_SERVERS;
use crate::explain::diagnose::candidate::Candidate;
use crate::explain::model::fact::{Fact, Failure};
use crate::explain::model::fault::{Fault, Health, Member, Situation};
use crate::explain::model::meaning::Meaning;
use crate::explain::model::names::is_id;
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::timing::ROUNDING;
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::states::State;
use crate::moment::{Duration, Moment};

/// An empty start this long before the first line of a cause still belongs to it.
const EMPTY_START: Duration = Duration::seconds(60);

/// Returns the situation for a cause. `serves` tells whether the cluster has a leader again.
pub(crate) fn of(cluster: &Cluster, cause: &Candidate<'_>, serves: bool) -> Situation {
    let affected = affected(cluster, cause);

    // The unknown writer of stray lines is no further server.
    let known = cluster.servers.ids().filter(|server| !cluster.servers.all[*server].is_unknown);
    let takes_part = |server: &ServerId| cluster.members.has(*server) && !cluster.members.left_behind.contains(server);
    let known = known.filter(takes_part).take(MOST_SERVERS);
    let mut members: Vec<Member> = known.clone().map(|server| member(cluster, server)).collect();
    for (server, member) in known.zip(&mut members).filter(|(server, _)| affected.contains(server)) {
        let is_back = serves && cause.fault == Fault::Moved && has_port_again(cluster, server, member);
        member.affected = !is_back;

        // An emptied server can catch up by itself. One that has split off does so only after another empty start.
        let has_caught_up = serves && member.health == Health::Runs;
        let since = cause.lasts.map_or(Moment::MAX, |lasts| lasts.end);
        let is_new =
            cluster.servers.all[server].between(since, Moment::MAX).iter().any(|line| line.fact == Fact::Empty);
        let has_split = matches!(cause.fault, Fault::EmptyMajority | Fault::OtherCluster) && !(is_new && has_caught_up);
        if has_split || (cause.fault == Fault::Forgot && !has_caught_up) {
            member.health = Health::BadData;
        }
    }

    let settings = cluster.settings();
    let is_alarm = |record: &&Record| record.fact == Fact::Says(Meaning::Diverged) && record.has(Phrase::Alarm);
    let is_twin = |record: &&Record| matches!(record.fact, Fact::Twin(_)) || record.has(Phrase::SameName);
    // Only its data folder tells an etcd of its own from one inside k3s, which has other commands.
    let has_folder = members.iter().any(|member| member.settings.contains_key("data-dir"));
    // Nobody can follow steps that use one name for two servers.
    let has_own_names = BTreeSet::from_iter(members.iter().map(|member| &member.name)).len() == members.len();
    let left_behind = cluster.members.left_behind.iter().copied().take(MOST_SERVERS);
    let describe = |server| Member { affected: affected.contains(&server), ..member(cluster, server) };
    Situation {
        shows_setup: settings.voters.is_some() && has_own_names && has_folder,
        version: cluster.version(),
        settings,
        serves,
        is_corrupt: cause.lines.iter().any(is_alarm),
        has_twin: cause.lines.iter().any(is_twin),
        refused: refused(cluster, cause),
        manner: cause.manner,
        has_left: !affected.is_empty() && !affected.iter().any(takes_part),
        left_behind: cluster.members.recovery.is_some().then(|| left_behind.map(describe).collect()),
        ..Situation::new(cluster.system, members)
    }
}

/// Returns the servers that have the fault. Two clusters refuse each other alike, so an empty start tells which is new.
fn affected(cluster: &Cluster, cause: &Candidate<'_>) -> BTreeSet<ServerId> {
    let since = cause.lines.iter().map(|record| record.at - EMPTY_START).min();
    let was_emptied = |server: &ServerId| {
        let records = cluster.servers.all[*server].records.iter();
        let mut later = records.skip_while(|record| !matches!(record.fact, Fact::Follows { .. } | Fact::Leads));
        cause.fault == Fault::OtherCluster && later.any(|record| record.fact == Fact::Empty && Some(record.at) >= since)
    };

    let emptied: BTreeSet<ServerId> = cluster.servers.ids().filter(was_emptied).collect();
    if emptied.is_empty() { cause.servers.clone() } else { emptied }
}

/// Returns the hosts that have sent a certificate with another name, and that are no known server.
fn refused(cluster: &Cluster, cause: &Candidate<'_>) -> BTreeSet<String> {
    let senders = cause.lines.iter().filter_map(|record| match &record.fact {
        Fact::Refuses { from, why: Failure::OtherName } if !from.is_empty() => Some(from),
        _ => None,
    });
    senders.filter(|from| cluster.servers.at_host(from).is_none()).map(ToString::to_string).collect()
}

/// Describes a server as if it didn't have the fault.
fn member(cluster: &Cluster, server: ServerId) -> Member {
    let own = &cluster.servers.all[server];
    let entries = cluster.servers.records().filter_map(|record| match &record.fact {
        Fact::Member { id, address } if cluster.servers.find(id) == Some(server) => Some((record.at, id, address)),
        _ => None,
    });
    let newest = entries.max_by_key(|&(at, id, address)| (is_id(id), at, id, address));
    let (listed, address) = newest.map(|(_, id, address)| (id, address)).unzip();

    let settings = own.records.iter().filter_map(|record| match &record.fact {
        Fact::Setting { key, value } => Some((*key, value.to_string())),
        _ => None,
    });
    Member {
        name: own.label.clone(),
        id: listed.into_iter().chain(&own.names).find(|name| is_id(name)).or(listed).map(ToString::to_string),
        address: address.map(ToString::to_string),
        settings: settings.collect(),
        health: health(cluster, server),
        is_sealed: is_sealed(cluster, server),
        is_voter: cluster.members.has_voter(server),
        affected: false,
    }
}

/// Whether a server listened at another port, and now listens at the port of its registered address.
fn has_port_again(cluster: &Cluster, server: ServerId, member: &Member) -> bool {
    let mut fits = cluster.servers.all[server].records.iter().rev().filter_map(|record| match &record.fact {
        Fact::Listens(port) => Some(member.address.as_ref()?.ends_with(&format!(":{port}"))),
        _ => None,
    });
    fits.next() == Some(true) && fits.any(|fits| !fits)
}

/// Whether a server has written a wanted line since it last worked.
fn ends_with(cluster: &Cluster, server: ServerId, is_wanted: fn(&Fact) -> bool) -> bool {
    let last = |wanted: fn(&Fact) -> bool| {
        cluster.servers.all[server].records.iter().rev().find(|record| wanted(&record.fact)).map(|record| record.until)
    };
    last(is_wanted) > last(|fact| matches!(fact, Fact::Healthy | Fact::Leads))
}

fn has_bad_data(cluster: &Cluster, server: ServerId) -> bool {
    ends_with(cluster, server, |fact| {
        matches!(fact, Fact::Says(Meaning::Damaged | Meaning::Forgot | Meaning::Diverged) | Fact::Twin(_))
    })
}

/// Whether Vault is sealed at the end of its log, and no line shows the end of this run. Each stop also seals it.
fn is_sealed(cluster: &Cluster, server: ServerId) -> bool {
    let facts = cluster.servers.all[server].records.iter().rev().map(|record| &record.fact);
    let run = Vec::from_iter(facts.take_while(|fact| !matches!(fact, Fact::Starts | Fact::Unsealed)));

    let has_ended = run.iter().any(|fact| matches!(fact, Fact::Stops | Fact::Crashes | Fact::Killed));
    cluster.last_state(server) == Some(State::Down) && run.contains(&&Fact::Sealed) && !has_ended
}

fn health(cluster: &Cluster, server: ServerId) -> Health {
    if has_bad_data(cluster, server) {
        return Health::BadData;
    }

    match (cluster.last_state(server), last_failure(cluster, server)) {
        (Some(State::Down), _) | (_, Some(Failure::Refused)) => Health::Down,
        (Some(State::Leads | State::Follows(_) | State::Without), None) => Health::Runs,
        _ => Health::Unknown,
    }
}

/// Returns the last failure to reach a server, if it comes after the server's log and no success follows.
fn last_failure(cluster: &Cluster, server: ServerId) -> Option<Failure> {
    let end = cluster.servers.all[server].span.map(|span| span.end + ROUNDING);
    let is_about = |record: &&Record| match &record.fact {
        Fact::Unreachable { peer, .. } | Fact::Reachable(peer) => cluster.servers.find(peer) == Some(server),
        _ => false,
    };

    let newest = cluster.servers.records().filter(is_about).max_by_key(|record| record.until)?;
    match newest.fact {
        Fact::Unreachable { why, .. } if Some(newest.until) > end => Some(why),
        _ => None,
    }
}
