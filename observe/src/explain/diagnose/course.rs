//! Decides whether an incident still lasts at the end of the logs.

use super::absence::Absence;
use super::candidate::Candidate;
use super::case::Case;
use crate::explain::model::answer::Code;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::{Depth, Fault};
use crate::explain::model::incident::{Effect, LASTING};
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::release::Occasion;
use crate::explain::timeline::troubles::Trouble;
use crate::moment::{Duration, Span};

/// No line reports the repair of differing data. An operator needs at least this long for it.
const REPAIR: Duration = Duration::seconds(600);

/// The state of an incident at the end of the logs. Each one is more urgent than those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Course {
    Over,
    /// The cluster has no outage, but some servers still have the fault.
    FaultLasts,
    /// An outage may be over, because its end would leave no line.
    EndUnseen,
    OutageLasts,
}

impl Course {
    pub(super) fn of(case: &Case<'_>, cause: &Candidate<'_>, harm: &Trouble) -> Self {
        match harm.to {
            None if can_end_unseen(case, cause, harm) => Self::EndUnseen,
            None => Self::OutageLasts,
            Some(_) if fault_lasts(case, cause) => Self::FaultLasts,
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

/// Whether a member stays down or without a leader, or the lines about its fault go on to the end of the logs.
fn fault_lasts(case: &Case<'_>, cause: &Candidate<'_>) -> bool {
    let stays_down =
        |absence: &Absence<'_>| absence.is_down() && absence.to.is_none() && !case.has_left(absence.server);
    let has_loss = cause.servers.iter().filter_map(|server| case.absence(*server)).any(stays_down);
    let stays_alone = case.is_last() && cause.servers.iter().any(|server| case.cluster.ends_alone(*server));
    let repeats = cause.depth() > Depth::Symptom && cause.lasts.is_some_and(|lasts| reaches_the_end(case, lasts));

    cause.fault.code() != Code::NoFault && (has_loss || stays_alone || repeats)
}

/// Whether the logs end in this time of a fault. Healthy servers are quiet, so logs often end with the recovery, and
/// old requests can still fail shortly after it.
fn reaches_the_end(case: &Case<'_>, lasts: Span) -> bool {
    let since = (lasts.end - case.timing.request).max(lasts.start + LASTING);
    let recovers = |line: &Record| matches!(line.fact, Fact::Reachable(_) | Fact::Follows { .. }) && line.at >= since;
    let is_recovery = case.is_outage() && case.span.end >= since;

    lasts.end >= since && case.cluster.span.end - lasts.end < LASTING && !is_recovery && !case.around().any(recovers)
}
