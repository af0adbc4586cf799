//! Lets the lines that nobody has understood speak against a cause that only describes servers from outside.

use crate::explain::answer::{Certainty, Code};
use crate::explain::cluster::Cluster;
use crate::explain::fact::Failure;
use crate::explain::incident::{Diagnosis, Incident};
use crate::explain::read::line::Level;
use crate::explain::warnings::Warning;
use crate::explain::words::list;
use crate::moment::SECOND;

/// A message that began this long before an outage didn't cause it.
const OLD: i64 = 60 * SECOND;
/// A leader waits up to this long before it tries a failing follower again.
const PAUSE: i64 = 15 * SECOND;
/// A fault can first show this long after a restart.
const LATE: i64 = 5 * SECOND;
/// A request ends with one of these errors if a program has stopped.
const ENDED: [&str; 4] = ["context canceled", "session shutdown", "transport is closing", "<nil>"];

/// An unexplained error or an unknown line of a missing server can be the reason for its absence.
pub(crate) fn doubt_symptoms(cluster: &Cluster, incident: &mut Incident, warnings: &[Warning]) {
    let (from, to) = (incident.earliest.unwrap_or(cluster.span.0), incident.to.unwrap_or(cluster.span.1));
    let is_suspect = |group: &&Warning| {
        let is_near =
            group.first.zip(group.last).is_none_or(|(first, last)| first <= to && from.0 - last.0 < 2 * SECOND);
        !group.explained && group.level != Level::Warning && is_near
    };
    for cause in incident.causes.iter_mut().filter(|cause| cause.code == Code::NoMajority) {
        if cause.certainty == Certainty::Proved
            && warnings.iter().filter(is_suspect).any(|group| !writers(cluster, cause, group).is_empty())
        {
            cause.certainty = Certainty::Likely;
            cause.collect_next.push("the unexplained errors of these servers, which can be the reason".to_owned());
        }
    }
}

/// Puts an unknown message before the incident's first cause, which must be a symptom. Its remedy may not help.
pub(crate) fn put_before_symptom(cluster: &Cluster, incident: &mut Incident, warnings: &[Warning]) {
    let (from, to) = (incident.earliest.unwrap_or(cluster.span.0), incident.to.unwrap_or(cluster.span.1));
    let symptom = &mut incident.causes[0];
    let is_near = |group: &&Warning| {
        let is_new = |first: i64| (from.0 - OLD..=to.0 + LATE).contains(&first);
        group.first.zip(group.last).is_none_or(|(first, last)| is_new(first.0) && from.0 - last.0 < PAUSE)
    };
    let suspects = warnings.iter().filter(|group| is_strange(group, symptom.code)).filter(is_near);
    let suspects = suspects.filter(|group| !writers(cluster, symptom, group).is_empty());
    let Some(group) = suspects.rev().max_by_key(|group| (group.level, group.count)) else { return };
    let servers = writers(cluster, symptom, group);
    let names = list(servers.iter().map(|server| cluster.servers.all[*server].label.as_str()));
    let unknown = Diagnosis {
        code: Code::NotInLog,
        text: format!(
            "{names} wrote a message that Raftarium doesn't know, and that can be the cause: “{}”",
            group.text
        ),
        certainty: Certainty::Unknown,
        servers,
        measured: None,
        lines: vec![group.example.clone()],
        against: Vec::new(),
        steps: Vec::new(),
        marks: Vec::new(),
        collect_next: vec![format!("this message in the manual and the bug reports of {}", cluster.system)],
    };
    symptom.certainty = Certainty::Likely;
    // An incident has at most two causes.
    if let [symptom, _] = &mut incident.causes[..] {
        symptom.text += &format!(" {}", unknown.text);
    } else {
        incident.causes.insert(0, unknown);
    }
}

/// Returns the servers with this fault that wrote these lines.
fn writers(cluster: &Cluster, cause: &Diagnosis, group: &Warning) -> Vec<usize> {
    cause.servers.iter().copied().filter(|server| group.servers.contains(&cluster.servers.all[*server].label)).collect()
}

/// Whether these are panics or repeated messages that the catalogue lacks, and that don't follow from the symptom.
fn is_strange(group: &Warning, symptom: Code) -> bool {
    let is_grave = match group.level {
        // A signal comes from outside.
        Level::Fatal => !group.text.starts_with("SIG"),
        Level::Error => !group.explained && group.count >= 3,
        Level::Warning => !group.explained && group.count >= 5,
        _ => false,
    };
    let error = group.text.rsplit(": ").next().unwrap_or_default();
    let is_on_link = ["tcp ", "udp "].iter().any(|protocol| group.text.contains(protocol));
    let follows = ENDED.iter().any(|end| error.contains(end))
        || is_on_link && (symptom == Code::Network || Failure::of(error) != Failure::Other);
    is_grave && group.meaning.is_none() && !follows
}
