//! Finds the times that need a cause: without a leader, without writes, or with trouble on some servers.
//!
//! Outages come first. The odd lines that belong to none of them form episodes.

use crate::explain::model::fact::{Fact, Role};
use crate::explain::model::incident::{Effect, LASTING};
use crate::explain::model::meaning::Meaning;
use crate::explain::model::record::{Event, Record};
use crate::explain::model::timing::ROUNDING;
use crate::explain::timeline::cluster::Cluster;
pub(crate) use crate::explain::timeline::onsets::{Start, gaps};
use crate::explain::timeline::servers::Server;
use crate::explain::timeline::states::State;
use crate::moment::{Duration, Moment, Span};

/// The cause of an outage is at most this long before it.
const BEFORE: Duration = Duration::seconds(60);
/// Frozen servers write their lines afterwards.
const AFTER: Duration = Duration::seconds(40);
/// After so much time without an odd line, the next one begins new trouble.
pub(crate) const QUIET: Duration = Duration::seconds(15);
/// The return of an unreachable server is searched for this long, and in this many records. Both limit the work.
const RETURN_TIME: Duration = Duration::seconds(600);
const RETURN_RECORDS: usize = 1000;
/// The number of outages that get a cause, and also the number of other troubles.
const MOST: usize = 100;

/// A time that needs a cause.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Trouble {
    pub(crate) effect: Effect,
    pub(crate) start: Option<Start>,
    pub(crate) to: Option<Moment>,
    /// The time in which its lines are.
    pub(crate) window: Span,
}

impl Trouble {
    pub(crate) fn is_outage(&self) -> bool {
        self.effect != Effect::SomeServers
    }

    /// Returns the start and the end. Those outside of the logs are the ends of the logs.
    pub(crate) fn span(&self, cluster: &Cluster) -> Span {
        Span {
            start: self.start.map_or(cluster.span.start, |start| start.best),
            end: self.to.unwrap_or(cluster.span.end),
        }
    }
}

/// All troubles of a cluster.
pub(crate) struct Troubles {
    /// The troubles that get a cause, in order of time.
    pub(crate) picked: Vec<Trouble>,
    /// The shorter troubles of logs that have too many.
    pub(crate) skipped: Vec<Trouble>,
}

pub(crate) fn find(cluster: &Cluster) -> Troubles {
    let Troubles { picked: mut troubles, mut skipped } = longest(outages(cluster), cluster);

    // The window of an outage ends at its neighbours.
    for place in 0..troubles.len() {
        let Span { start, end } = troubles[place].span(cluster);
        let before = place.checked_sub(1).map_or(Moment::MIN, |before| troubles[before].span(cluster).end);
        let after = troubles.get(place + 1).map_or(Moment::MAX, |next| next.span(cluster).start);
        troubles[place].window =
            Span { start: (start - BEFORE).max(before).min(start), end: (end + AFTER).min(after).max(end) };
    }

    let lesser = longest(episodes(cluster, &troubles), cluster);
    troubles.extend(lesser.picked);
    skipped.extend(lesser.skipped);

    troubles.sort_by_key(|trouble| trouble.span(cluster));
    Troubles { picked: troubles, skipped }
}

fn longest(mut troubles: Vec<Trouble>, cluster: &Cluster) -> Troubles {
    troubles.sort_by_key(|trouble| (trouble.to.is_some(), -trouble.span(cluster).length()));
    let skipped = troubles.split_off(troubles.len().min(MOST));
    troubles.sort_by_key(|trouble| trouble.span(cluster));
    Troubles { picked: troubles, skipped }
}

/// Joins the gaps, and the times in which a leader took no writes.
fn outages(cluster: &Cluster) -> Vec<Trouble> {
    let gaps = gaps(cluster).map(|gap| Trouble {
        effect: Effect::NoLeader,
        start: gap.start,
        to: gap.to,
        window: cluster.span,
    });
    let stuck = cluster.servers.events().filter_map(|event| stuck_leader(cluster, event));
    let deserted = cluster.history.deserted.iter().map(|time| {
        let start = Start { earliest: time.start - cluster.timing.notice_late, ..Start::exactly(time.start) };
        no_writes(cluster, start, time.end)
    });

    let mut parts = Vec::from_iter(gaps.chain(stuck).chain(deserted));
    parts.sort_by_key(|part| part.span(cluster));

    let mut joined: Vec<Trouble> = Vec::new();
    for part in parts {
        match joined.last_mut() {
            Some(last) if part.span(cluster).start - last.span(cluster).end < LASTING => {
                if part.span(cluster).length() > 2 * last.span(cluster).length() {
                    last.effect = part.effect;
                }
                last.to = last.to.zip(part.to).map(|(one, other)| one.max(other));
            }
            _ => joined.push(part),
        }
    }
    joined
}

/// Returns the outage that a leader reports: its writes go on failing, or it has stood still and nobody replaced it.
fn stuck_leader(cluster: &Cluster, Event { server, record }: Event<'_>) -> Option<Trouble> {
    let leadership = |at: Moment| cluster.history.before(at).filter(|led| led.leader == server);

    match record.fact {
        Fact::WriteFails(_) if record.count > 1 => {
            let led = leadership(record.until).or(leadership(record.at))?;
            let (from, to) = (record.since().max(led.from), record.until.min(led.to));
            (to - from >= LASTING).then(|| no_writes(cluster, Start::exactly(from), to))
        }
        Fact::Late(time) if time >= LASTING.max(cluster.timing.notice_late) => {
            leadership(record.since()).and(leadership(record.at))?;
            // The line comes after the stall.
            Some(Trouble { to: Some(record.at), ..no_writes(cluster, Start::exactly(record.since()), record.at) })
        }
        _ => None,
    }
}

/// Returns a time without writes. It may go on if its last sign is near the end of the logs.
fn no_writes(cluster: &Cluster, start: Start, last_sign: Moment) -> Trouble {
    let to = (cluster.span.end - last_sign >= LASTING).then_some(last_sign);
    Trouble { effect: Effect::NoWrites, start: Some(start), to, window: cluster.span }
}

/// Groups the odd lines that belong to no outage.
fn episodes(cluster: &Cluster, outages: &[Trouble]) -> Vec<Trouble> {
    let is_apart = |record: &Record| !outages.iter().any(|outage| belongs(cluster, record, outage));
    let odd = cluster.servers.events().filter(|event| is_odd(&event.record.fact) && is_apart(event.record));
    let mut times = Vec::from_iter(odd.map(|event| Span { start: event.record.since(), end: end_of(cluster, event) }));
    times.sort();

    // A shutdown is an episode of its own, so that no earlier trouble takes its place.
    let shutdown = shutdown(cluster).unwrap_or(Moment::MAX);

    let mut episodes: Vec<Span> = Vec::new();
    for time in times {
        match episodes.last_mut() {
            Some(last) if time.start - last.end < QUIET && (last.start < shutdown) == (time.start < shutdown) => {
                *last = last.union(time)
            }
            _ => episodes.push(time),
        }
    }

    let trouble = |Span { start, end }| Trouble {
        effect: Effect::SomeServers,
        start: Some(Start::exactly(start)),
        to: Some(end),
        window: Span { start: start - QUIET / 2, end: end + QUIET / 2 },
    };
    episodes.into_iter().map(trouble).collect()
}

/// Returns the start of the last stops, if more than half of the servers were told to stop and are still down.
fn shutdown(cluster: &Cluster) -> Option<Moment> {
    let members = cluster.servers.ids().filter(|server| cluster.members.has(*server));
    let down = members.filter(|server| cluster.last_state(*server) == Some(State::Down));
    let stops = Vec::from_iter(down.filter_map(|server| final_stop(&cluster.servers.all[server])));
    if 2 * stops.len() <= cluster.named_members(Moment::MAX) {
        return None;
    }

    let last = *stops.iter().max()?;
    stops.into_iter().filter(|stop| last - *stop < QUIET).min()
}

/// Returns when a server's last run was told to stop. A program that crashes also writes the lines of a stop.
fn final_stop(server: &Server) -> Option<Moment> {
    let run = server.records.iter().rev().take_while(|line| !matches!(line.fact, Fact::Starts | Fact::Unsealed));
    let end = run.filter(|line| matches!(line.fact, Fact::Stops | Fact::Crashes)).last()?;
    (end.fact == Fact::Stops).then_some(end.at)
}

/// Whether a line is near enough to an outage to be its cause or its effect.
fn belongs(cluster: &Cluster, record: &Record, outage: &Trouble) -> bool {
    let Span { start, end } = outage.span(cluster);
    let margin = cluster.timing.notice_late + LASTING;

    // A reported fault that ended earlier, or that goes on afterwards, is trouble of its own.
    let is_apart = match record.fact {
        Fact::Says(_) => record.until < start - cluster.timing.notice_late || record.at > end + ROUNDING,
        Fact::Refuses { .. } => record.until > end + 2 * LASTING,
        _ => false,
    };
    !is_apart
        && record.until >= start - margin
        && record.since() <= end + margin
        && record.at <= outage.window.end.max(end + margin)
}

/// Returns until when the trouble of a line lasts. A server stays away until it is reached again.
fn end_of(cluster: &Cluster, Event { server, record }: Event<'_>) -> Moment {
    let Fact::Unreachable { peer, .. } = &record.fact else { return record.until };
    let servers = &cluster.servers;

    let mut later = servers.all[server].between(record.until, record.until + RETURN_TIME).iter().take(RETURN_RECORDS);
    let back =
        later.find(|line| matches!(&line.fact, Fact::Reachable(back) if servers.find(back) == servers.find(peer)));
    back.map_or(record.until, |back| back.at)
}

/// Whether a cluster that simply works never writes this.
fn is_odd(fact: &Fact) -> bool {
    match fact {
        Fact::Says(meaning) => !matches!(meaning, Meaning::Slow | Meaning::Clock),
        Fact::Starts | Fact::Stops | Fact::Crashes | Fact::Killed | Fact::Sealed | Fact::Forced | Fact::HandsOver => {
            true
        }
        Fact::SlowDisk(_) | Fact::Late(_) | Fact::NoContact { .. } | Fact::Lost { .. } | Fact::NoLeader => true,
        Fact::Unreachable { .. } | Fact::OtherCluster(_) | Fact::NotHere(_) | Fact::Unlisted { .. } => true,
        Fact::SlowApply(_) | Fact::Shuns(_) => true,
        Fact::Refuses { why, .. } => why.is_certificate(),
        Fact::Role { role: Role::Candidate, .. } | Fact::Empty | Fact::Twin(_) => true,
        _ => false,
    }
}
