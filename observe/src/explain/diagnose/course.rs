//! Decides whether an incident still lasts at the end of the logs.
//!
//! An incident lasts until its servers are back. The end of its lines isn't enough, because a server that has given up
//! writes nothing more.

use std::collections::BTreeSet;

use super::absence::{Absence, shows_return};
use super::candidate::Candidate;
use super::case::Case;
use crate::explain::model::answer::Code;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::{Depth, Fault};
use crate::explain::model::incident::{Effect, LASTING};
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::release::Occasion;
use crate::explain::model::server::ServerId;
use crate::explain::model::timing::ROUNDING;
use crate::explain::timeline::troubles::Trouble;
use crate::moment::{Duration, Moment, Span};

/// No line reports the repair of differing data. An operator needs at least this long for it.
const REPAIR: Duration = Duration::seconds(600);
/// If the logs end without a leader within this time after a server's trouble, that server has never really come back.
const SETTLING: Duration = Duration::seconds(10);

/// The state of an incident at the end of the logs. Each one is more urgent than those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Course {
    Over,
    /// The cluster has no outage, but some servers aren't back.
    FaultLasts,
    /// An outage may be over, because its end would leave no line.
    EndUnseen,
    OutageLasts,
}

impl Course {
    pub(super) fn of(case: &Case<'_>, cause: &Candidate<'_>, harm: &Trouble, not_back: &BTreeSet<ServerId>) -> Self {
        match harm.to {
            None if can_end_unseen(case, cause, harm) => Self::EndUnseen,
            None => Self::OutageLasts,
            Some(_) if !not_back.is_empty() => Self::FaultLasts,
            Some(_) => Self::Over,
        }
    }

    /// Whether lines show that the outage or the fault goes on.
    pub(super) fn lasts(self) -> bool {
        matches!(self, Self::FaultLasts | Self::OutageLasts)
    }
}

/// Whether an outage can have ended without a line, after its last sign.
fn can_end_unseen(case: &Case<'_>, cause: &Candidate<'_>, harm: &Trouble) -> bool {
    let silence = case.cluster.span.end - case.span.end;
    let logs_alarms =
        case.cluster.logs(Occasion::Alarm) || cause.lines.iter().any(|line| line.has(Phrase::RaisesAlarm));

    match harm.effect {
        Effect::Split => silence > REPAIR,
        _ => cause.fault == Fault::Quota && !logs_alarms && silence > LASTING,
    }
}

/// Returns the members of a cause that aren't back at the end of the logs. If its lines go on to the end, these are all.
pub(super) fn not_back(case: &Case<'_>, cause: &Candidate<'_>) -> BTreeSet<ServerId> {
    let repeats = cause.depth() > Depth::Symptom && cause.lasts.is_some_and(|lasts| reaches_the_end(case, lasts));
    let is_away = |server: ServerId| {
        let is_down = case.absence(server).is_some_and(|absence| stays_down(case, absence));
        let has_fault = || repeats || stays_alone(case, server) || is_missed_later(case, cause, server);
        is_down || (cause.fault.code() != Code::NoFault && has_fault())
    };

    cause.servers.iter().copied().filter(|server| case.is_member(*server) && is_away(*server)).collect()
}

/// Whether the others miss a server after the last line of its fault, and no line since then shows that it worked.
fn is_missed_later(case: &Case<'_>, cause: &Candidate<'_>, server: ServerId) -> bool {
    // A server reports a delay when the delay is over.
    let is_delay = matches!(cause.fault, Fault::SlowDisk(_) | Fault::SlowDatabase);
    let Some(lasts) = cause.lasts.filter(|_| cause.depth() > Depth::Symptom && !is_delay) else { return false };

    // Without the server's own log, the end of an outage is the only sign of its return.
    if case.is_outage() && !case.server(server).has_log {
        return false;
    }

    let later = || case.cluster.servers.all.iter().flat_map(|log| log.between(lasts.end, Moment::MAX));
    let works = |line: &Record| {
        let is_own_work = line.server == server && matches!(line.fact, Fact::Healthy | Fact::Leads);
        is_own_work || shows_return(case, server, line)
    };
    let misses = |line: &Record| match &line.fact {
        Fact::Unreachable { peer, .. } => line.at > case.core.end && case.named(peer) == Some(server),
        _ => false,
    };
    !later().any(works) && later().any(misses)
}

/// Whether a server still searches a leader. Some followers go quiet without a line when they have found one.
fn stays_alone(case: &Case<'_>, server: ServerId) -> bool {
    let is_recent = |log: Span| case.cluster.span.end - log.end < case.timing.notice_late;
    let is_leaderless = case.cluster.history.leaders.last().is_some_and(|led| led.ended);
    let is_relapse = is_leaderless && case.cluster.span.end - case.span.end < SETTLING;
    (case.is_last() || is_relapse) && case.cluster.ends_alone(server) && case.server(server).span.is_some_and(is_recent)
}

/// Whether a member doesn't return. One that only the others miss must also have written nothing since then.
fn stays_down(case: &Case<'_>, absence: &Absence<'_>) -> bool {
    let last_line = case.server(absence.server).span.map(|log| log.end);
    let is_quiet = absence.own.is_some() || absence.missed.iter().any(|line| Some(line.until + ROUNDING) > last_line);

    absence.is_down() && absence.to.is_none() && is_quiet
}

/// Whether the logs end in this time of a fault. Healthy servers are quiet, so logs often end with the recovery, and
/// old requests can still fail shortly after it.
fn reaches_the_end(case: &Case<'_>, lasts: Span) -> bool {
    let since = (lasts.end - case.timing.request).max(lasts.start + LASTING);
    let recovers = |line: &Record| matches!(line.fact, Fact::Reachable(_) | Fact::Follows { .. }) && line.at >= since;
    let is_recovery = case.is_outage() && case.span.end >= since;

    lasts.end >= since && case.cluster.span.end - lasts.end < LASTING && !is_recovery && !case.around().any(recovers)
}
