//! Picks the incident that the answer explains: one that still lasts, or else the gravest one.
//!
//! The consequence of an incident that lasts is never picked, because it would hide its cause.

use super::course::Course;
use super::judged::Judged;
use crate::explain::model::answer::{Certainty, Code};
use crate::explain::model::incident::{Diagnosis, Effect, Incident};
use crate::explain::timeline::cluster::Cluster;
use crate::moment::Duration;

/// A restart is over within this time.
const RESTART: Duration = Duration::seconds(10);
/// Trouble can follow from a fault that ended this long ago.
const AFTERMATH: Duration = Duration::seconds(60);

/// The claim of an incident to be explained, the weightiest part first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Gravity {
    /// A server that somebody keeps stopped isn't urgent, so its incident counts as over here.
    urgency: Course,
    /// A fault comes before a planned stop.
    is_fault: bool,
    /// Among planned stops, one whose server isn't back comes first.
    is_lasting_stop: bool,
    /// Differing data comes before an outage, and an outage before trouble on some servers.
    harm: u8,
    /// The length, which counts less if the cause is unknown or only follows from another fault.
    weight: Duration,
}

/// Returns the place of the main incident. `judged` has the trouble of each incident.
pub(super) fn main_incident(cluster: &Cluster, incidents: &[Incident], judged: &[&Judged<'_>]) -> Option<usize> {
    // A server that returns from a fault can force a short election. It is the fault that needs the operator.
    let is_side_effect = |place: &usize| {
        let incident = &incidents[*place];
        let follows_fault = incidents.iter().any(|first| is_proved_fault(first) && follows(first, incident, RESTART));
        !incident.lasts && length(cluster, incident) < RESTART && is_needless_election(incident) && follows_fault
    };
    let is_consequence = |place: usize| judged[..place].iter().any(|earlier| judged[place].is_consequence_of(earlier));

    let own = (0..incidents.len()).rev().filter(|place| !is_side_effect(place) && !is_consequence(*place));
    own.max_by_key(|&place| gravity(cluster, &incidents[place], &incidents[..place], judged[place]))
}

fn gravity(cluster: &Cluster, incident: &Incident, earlier: &[Incident], judged: &Judged<'_>) -> Gravity {
    let (code, length) = (incident.causes[0].code, length(cluster, incident));
    let is_root = |other: Code| is_fault(other) || (other, code) == (Code::NotInLog, Code::DisruptiveMember);
    let has_root = earlier.iter().any(|other| is_root(other.causes[0].code) && follows(other, incident, AFTERMATH));

    let harm = match (incident.effect, code) {
        (Effect::SomeServers, Code::NotInLog) => 0,
        (Effect::SomeServers, _) => 1,
        (Effect::Split, _) => 4,
        // Whatever else stops the writes, its remedy needs a leader.
        (Effect::NoLeader, _) if incident.to.is_none() => 3,
        _ => 2,
    };
    let weight = match code {
        _ if has_root && is_needless_election(incident) => Duration::ZERO,
        // Most remedies restart the servers with the fault.
        Code::NoMajority if judged.verdict.cause.is_stop() && has_root => length / 8,
        Code::NotInLog | Code::DisruptiveMember => length / 8,
        _ => length,
    };

    let (course, is_planned) = (judged.course, code == Code::NoFault);
    let is_stop = is_planned || (code == Code::NotInLog && judged.verdict.cause.is_stop());
    let urgency = if is_stop && course == Course::FaultLasts { Course::Over } else { course };
    Gravity { urgency, is_fault: !is_planned, is_lasting_stop: is_planned && course.lasts(), harm, weight }
}

/// Whether a newer term began this outage, perhaps after a bad link.
fn is_needless_election(incident: &Incident) -> bool {
    let is_link = |cause: &&Diagnosis| cause.code == Code::Network && cause.certainty != Certainty::Proved;
    incident.causes.iter().find(|cause| !is_link(cause)).is_some_and(|cause| cause.code == Code::DisruptiveMember)
}

fn is_proved_fault(incident: &Incident) -> bool {
    let Diagnosis { code, certainty, .. } = incident.causes[0];
    is_fault(code) && code != Code::NoMajority && certainty == Certainty::Proved
}

fn is_fault(code: Code) -> bool {
    !matches!(code, Code::NoFault | Code::NotInLog | Code::DisruptiveMember)
}

fn length(cluster: &Cluster, incident: &Incident) -> Duration {
    incident.to.unwrap_or(cluster.span.end) - incident.from.unwrap_or(cluster.span.start)
}

/// Whether `later` hits a server of `first`, and begins at most `pause` after its end.
fn follows(first: &Incident, later: &Incident, pause: Duration) -> bool {
    let is_soon = first.to.zip(later.from).is_some_and(|(to, from)| first.from <= Some(from) && from - to < pause);
    is_soon && first.causes[0].servers.iter().any(|server| later.causes[0].servers.contains(server))
}
