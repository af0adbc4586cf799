//! Corrects the harm and the time of a trouble once its cause is known. Some faults stop writes although a leader goes
//! on.

use std::collections::BTreeSet;

use super::candidate::{Candidate, Proof, span_of};
use super::case::Case;
use super::verdict::Verdict;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::{Depth, Fault, Hits, Manner};
use crate::explain::model::incident::{Effect, LASTING};
use crate::explain::model::meaning::Meaning;
use crate::explain::model::server::ServerId;
use crate::explain::model::timing::ROUNDING;
use crate::explain::timeline::troubles::{QUIET, Start, Trouble};
use crate::moment::{Moment, Span};

/// A time in which a server couldn't do its work.
struct Loss {
    server: ServerId,
    span: Span,
}

/// Returns the trouble as clients saw it.
pub(super) fn corrected(case: &Case<'_>, verdict: &Verdict<'_>) -> Trouble {
    let (cause, mut trouble) = (&verdict.cause, case.trouble);

    // The end of a defragmentation has a line, and a healthy server writes none after it.
    let is_over = cause.manner == Some(Manner::Defragmented);
    let unless_open = |end: Moment| (is_over || case.cluster.span.end - end > LASTING).then_some(end);

    // The odd lines of a start can come shortly before the fault.
    // An alarm refuses writes from its first line on, also before an election.
    if cause.fault == Fault::Quota || !(trouble.is_outage() || matches!(cause.fault, Fault::Passed | Fault::Unknown)) {
        trouble.start = cause.lasts.map(|lasts| Start::exactly(lasts.start)).or(trouble.start);
    }

    match cause.fault {
        Fault::EmptyMajority if cause.proof == Proof::Shown || !trouble.is_outage() => {
            Trouble { effect: Effect::Split, to: None, ..trouble }
        }
        Fault::Damaged if shows_differing_data(cause) => {
            Trouble { effect: Effect::Split, to: end_of_alarm(case, Meaning::Diverged), ..trouble }
        }
        Fault::Quota => Trouble { effect: Effect::NoWrites, to: end_of_alarm(case, Meaning::Quota), ..trouble },
        Fault::AuditFull => Trouble { effect: Effect::NoWrites, to: unless_open(case.span.end), ..trouble },
        _ if trouble.is_outage() && is_over => {
            Trouble { to: trouble.to.or(cause.lasts.map(|lasts| lasts.end)), ..trouble }
        }
        _ if trouble.is_outage() => trouble,
        Fault::Planned if cause.risks_writes => shutdown(case, trouble),
        Fault::Down | Fault::TooManySealed => shutdown(case, trouble),
        _ if cause.depth() == Depth::None => trouble,
        _ if delays_first_leader(case) => Trouble {
            effect: Effect::NoLeader,
            to: case.cluster.history.leaders.first().map(|first| first.from),
            ..trouble
        },
        _ if cause.hits() == Hits::Links => trouble,
        _ => without_majority(case, verdict).map_or(trouble, |lost| Trouble {
            effect: Effect::NoWrites,
            start: Some(Start::exactly(lost.start)),
            to: unless_open(lost.end),
            ..trouble
        }),
    }
}

fn shows_differing_data(cause: &Candidate<'_>) -> bool {
    cause.lines.iter().any(|line| line.fact == Fact::Says(Meaning::Diverged))
}

/// Whether requests failed for long before the first leader. Without a fault, the wait for the first election is normal.
fn delays_first_leader(case: &Case<'_>) -> bool {
    let Some(first) = case.cluster.history.leaders.first() else { return false };
    let early = case.cluster.servers.records().filter(|line| line.fact == Fact::NoLeader && line.until < first.from);

    case.span.start < first.from && early.map(span_of).reduce(Span::union).is_some_and(|time| time.length() > QUIET)
}

/// Returns the outage while a majority is down. No server may be left to report the missing leader.
fn shutdown(case: &Case<'_>, trouble: Trouble) -> Trouble {
    let mut stopped = case.out_together();
    stopped.sort_by_key(|absence| absence.from);

    let deciding = stopped.get(case.too_many().saturating_sub(1));
    Trouble {
        effect: Effect::NoLeader,
        start: deciding.map(|absence| Start::exactly(absence.from)).or(trouble.start),
        to: stopped.iter().filter_map(|absence| absence.to).min(),
        ..trouble
    }
}

/// Returns when a line shows that an alarm was cleared for good. If its reason remains, etcd soon raises it again.
fn end_of_alarm(case: &Case<'_>, alarm: Meaning) -> Option<Moment> {
    let lines = || case.cluster.servers.records().filter(|line| line.until >= case.core.start);
    let alarms = Vec::from_iter(lines().filter(|line| line.fact == Fact::Says(alarm)));
    let returns = |at: Moment| alarms.iter().any(|alarm| alarm.until > at && alarm.at < at + QUIET);

    lines().filter(|line| line.fact == Fact::Disarmed && !returns(line.at)).map(|line| line.at).min()
}

/// Returns the time in which the faults, and the servers that were out, left no majority.
fn without_majority(case: &Case<'_>, verdict: &Verdict<'_>) -> Option<Span> {
    let mut losses = Vec::new();
    for absence in case.absent.iter().filter(|absence| absence.is_out()) {
        losses.push(Loss { server: absence.server, span: absence.span(case) });
    }
    for cause in verdict.causes().filter(|cause| cause.depth() > Depth::Symptom && cause.hits() == Hits::Server) {
        losses.extend(cause.servers.iter().filter_map(|&server| Some(Loss { server, span: cause.lasts? })));
    }
    losses.retain(|loss| case.cluster.members.has_voter(loss.server));

    let lacks_majority = |at: &Moment| {
        let lost = losses.iter().filter(|loss| loss.span.contains(*at)).map(|loss| loss.server);
        BTreeSet::from_iter(lost).len() >= case.too_many()
    };
    let times = losses.iter().flat_map(|loss| [loss.span.start, loss.span.end]).filter(lacks_majority);
    times.map(Span::at).reduce(Span::union).filter(|span| case.knows_voters() && span.length() >= ROUNDING)
}
