//! Too few servers run.

use super::absence::{Absence, Away};
use super::stops::{about, launch, servers, together};
use super::{Candidate, Case, Proof};
use crate::explain::answer::Code;
use crate::explain::catalogue::Meaning;
use crate::explain::fact::{Fact, Failure, Role};
use crate::explain::fault::Fault;
use crate::explain::incident::Effect;
use crate::explain::record::Record;
use crate::explain::states::START;
use crate::explain::words::message;
use crate::moment::{Moment, SECOND};

/// Returns the cause if the absent servers alone leave no majority.
pub(super) fn too_few<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let mut out = together(case);
    out.retain(|absence| {
        case.removal(absence.server).is_none() && (case.trouble.is_outage() || case.is_member(absence.server))
    });
    let down: Vec<&Absence<'a>> = out.iter().copied().filter(|absence| absence.is_down()).collect();
    let lost = if down.len() >= case.too_many() { down } else { out };
    let is_one_of_many = !case.knows_voters() && case.voters() < 3 && !case.trouble.is_outage();
    let from = lost.iter().map(|absence| absence.from).max()?;
    let to = lost.iter().filter_map(|absence| absence.to).min();
    // A leader that goes on has a majority.
    let leads = case.cluster.history.before(from).is_some_and(|led| {
        (!led.ended || led.to.0 > from.0 + 2 * case.cluster.notice().1)
            && !lost.iter().any(|absence| absence.server == led.leader)
    });
    let is_shutdown = to.is_none()
        && lost.iter().all(|absence| absence.away == Away::Stopped)
        && case.cluster.span.1.0 - from.0 < 10 * SECOND;
    if lost.len() < case.too_many() || is_one_of_many || !case.trouble.is_outage() && (leads || is_shutdown) {
        return None;
    }
    // An election shows that a majority ran.
    if case.trouble.effect == Effect::NoLeader
        && case.trouble.to.is_some_and(|end| to.is_none_or(|to| to.0 > end.0 + 2 * SECOND))
        && lost.iter().all(|absence| {
            absence.is_down()
                && (absence.away != Away::Refuses || !case.knows_voters() && case.voters().is_multiple_of(2))
        })
    {
        return None;
    }
    let sealed = lost.iter().filter(|absence| absence.away == Away::Sealed).count();
    if sealed == case.cluster.servers.all.iter().filter(|server| server.has_log).count() {
        return None;
    }
    let fault = if sealed == lost.len() { Fault::TooManySealed } else { Fault::Down };
    let proof = proof(case, &lost, from, to);
    let mut candidate = about(case, &lost, fault, proof, sentence(case, &lost, from));
    if proof < Proof::Shown {
        candidate.checks = case.missing_logs();
    }
    // A server that can't start tells nothing about the others.
    (case.voters().max(lost.len()) > 1 || case.knows_voters() || case.trouble.is_outage()).then_some(candidate)
}

/// Returns how well the lines show that these servers, all away between `from` and `to`, caused the trouble.
fn proof<'a>(case: &Case<'a>, lost: &[&Absence<'a>], from: Moment, to: Option<Moment>) -> Proof {
    // If the outage goes on long after their return, it has another cause.
    let end = case.trouble.times(case.cluster).1;
    let is_early = to.is_some_and(|to| {
        end.0 - to.0 > 2 * case.cluster.notice().1 + 2 * SECOND
            && lost.iter().all(|absence| absence.to.is_some_and(|to| end.0 - to.0 > 2 * case.cluster.notice().1))
    });
    // Without a line about a missing leader, the others may be only a part of the cluster.
    let is_unseen = !case.trouble.is_outage() && lost.iter().any(|absence| !case.server(absence.server).has_log);
    // At the edge of the logs, the reason for a stop can be just outside.
    let is_seen = case.knows_voters()
        && case.led.is_some()
        && (!case.lacks_start() || lost.iter().all(|absence| absence.away == Away::Sealed))
        && case.find(|fact| *fact == Fact::Empty).iter().all(|said| said.1.at < from)
        && case.trouble.is_outage()
        && lost
            .iter()
            .filter(|absence| absence.away == Away::Vanished)
            .all(|absence| case.server(absence.server).span.is_some_and(|(first, _)| first < absence.from))
        && (to.is_some() && case.trouble.to.is_some() || to.is_none() && end.0 - from.0 > 10 * SECOND);
    // A log that begins with a start doesn't show a stop, if the server's port accepted connections until then.
    let is_doubtful = lost.iter().any(|absence| {
        let begins = case.server(absence.server).span.map(|(first, _)| first);
        absence.away == Away::Vanished
            && begins.is_some_and(|first| absence.fails(|why| why == Failure::Silent).any(|said| said.1.at < first))
            && absence.fails(|why| !why.is_silent()).next().is_none()
    });
    // Logs that end in the middle of a quick restart don't show how it ends.
    let is_starting = lost.iter().all(|absence| {
        absence.to.is_none()
            && case.cluster.span.1.0 - absence.from.0 <= START + SECOND
            && launch(case, absence).is_some()
    });
    // If they asked for votes in vain before their stop, the outage has another cause, too.
    let is_late = lost.iter().all(|absence| {
        let since = case.trouble.start.map_or(i64::MAX, |start| start.latest.0).min(absence.from.0);
        let mut lines = case.server(absence.server).between(since, absence.from.0).iter();
        let asks = lines.find(|line| matches!(line.fact, Fact::Role { role: Role::Candidate, .. }));
        absence.away == Away::Stopped && asks.is_some() && absence.from.0 - since > 10 * SECOND
    });
    // A stop without a time, at the end of a log, can have come after the outage.
    let is_undated = case.trouble.to.is_some()
        && lost.iter().any(|absence| {
            let is_last = |line: &&Record| {
                !line.has_time && case.server(absence.server).span.is_some_and(|span| span.1 == line.at)
            };
            absence.away == Away::Stopped && absence.own.first().is_some_and(is_last)
        });
    if is_undated || is_early || is_unseen || is_doubtful || is_starting {
        Proof::Hinted
    } else if lost.iter().all(|absence| absence.is_shown()) && is_seen && !is_late {
        Proof::Shown
    } else if lost.iter().all(|absence| {
        absence.away != Away::Silent || absence.is_mute(case) && absence.fails(Failure::is_silent).next().is_some()
    }) {
        Proof::Implied
    } else {
        Proof::Hinted
    }
}

fn sentence<'a>(case: &Case<'a>, lost: &[&Absence<'a>], from: Moment) -> String {
    let (count, voters, is_over) =
        (lost.len(), case.voters().max(lost.len()), case.trouble.to.is_some() && case.trouble.is_outage());
    let sealed: Vec<&Absence<'a>> = lost.iter().copied().filter(|absence| absence.away == Away::Sealed).collect();
    let verb = match (sealed.len() == count, lost.iter().all(|absence| absence.is_down()), is_over, count) {
        (true, _, true, 1) => "was sealed",
        (true, _, true, _) => "were sealed",
        (true, _, false, 1) => "is sealed",
        (true, _, false, _) => "are sealed",
        (_, true, true, _) => "didn't run",
        (_, true, false, 1) => "doesn't run",
        (_, true, false, _) => "don't run",
        (_, false, true, _) => "didn't answer",
        (_, false, false, 1) => "doesn't answer",
        (_, false, false, _) => "don't answer",
    };
    let names = case.names(&servers(lost));
    let is_dropped = |absence: &&Absence<'a>| {
        let mut lines = case.around().filter(|said| absence.from < said.1.at && said.1.at < from);
        lines.any(|said| matches!(&said.1.fact, Fact::Dropped(id) if case.named(id) == Some(absence.server)))
    };
    let dropped = servers(&Vec::from_iter(lost.iter().copied().filter(is_dropped)));
    let mut text = match voters {
        _ if !dropped.is_empty() && case.trouble.is_outage() => {
            let (left, gone) = (case.voters(), case.names(&dropped));
            let (all, needed) = (left + dropped.len(), left / 2 + 1);
            format!(
                "{count} of {all} servers {verb}: {names}. The cluster had removed {gone}. A leader needs {needed} of the other {left}."
            )
        }
        1 => format!("{names}, the only server, {verb}."),
        _ => format!("{count} of {voters} servers {verb}: {names}. A leader needs {} of {voters}.", voters / 2 + 1),
    };
    if !sealed.is_empty() && sealed.len() < count {
        text += &format!(" Sealed: {}.", case.names(&servers(&sealed)));
    }
    if !case.knows_voters() && voters % 2 == 0 {
        text += " The cluster can have more voters than these logs show.";
    }
    let looping = servers(&Vec::from_iter(lost.iter().copied().filter(|absence| absence.restarts > 0)));
    if !looping.is_empty() {
        text += &format!(" In between, {} started and soon ended again.", case.names(&looping));
    }
    let crashed = lost.iter().filter(|absence| absence.away == Away::Crashed).find_map(|absence| absence.own.first());
    if let Some(crash) = crashed {
        text += &format!(" The last line before the end is: “{}”", message(&crash.text));
    }
    text
}

/// Returns the servers that didn't run, if a fault on the others stopped the cluster only together with them.
pub(super) fn also_down<'a>(case: &Case<'a>, first: &Candidate<'a>) -> Option<Candidate<'a>> {
    // No line shows a hung start, but the stops before it are certain, and explain the outage, too.
    if first.fault == Fault::Locked && first.proof < Proof::Shown && first.servers.len() >= case.too_many() {
        return too_few(case);
    }
    // A forced server tells the others that they are removed, and they end.
    let removed = case.find(|fact| first.fault == Fault::Forced && *fact == Fact::Says(Meaning::Removed));
    let is_explained = |server: usize| first.servers.contains(&server) || removed.iter().any(|said| said.0 == server);
    // Its own log ends, and the cluster has no leader from then on.
    let has_ended = |absence: &Absence<'a>| {
        let is_open = case.trouble.is_outage() && case.trouble.to.is_none() && absence.to.is_none();
        absence.away == Away::Silent && is_open && case.server(absence.server).has_log && !first.is_on_links()
    };
    let is_away = |absence: &&Absence<'a>| (absence.is_down() || has_ended(absence)) && !is_explained(absence.server);
    let down: Vec<&Absence<'a>> = case.absent.iter().filter(is_away).collect();
    let is_alone = first.servers.len() >= case.too_many() || first.fault.code() == Code::NoMajority;
    if first.depth() == 0 || down.is_empty() || is_alone || first.servers.len() + down.len() < case.too_many() {
        return None;
    }
    let result = if down.len() < case.too_many() { "no server to spare" } else { "no majority" };
    let verb = if down.iter().all(|absence| absence.is_down()) { "run" } else { "answer" };
    let text = format!("{} didn't {verb}, so the cluster had {result}.", case.names(&servers(&down)));
    Some(about(case, &down, Fault::Down, Proof::Implied, text))
}
