//! The answer if no rule holds. It begins with the most telling symptom, and names the logs that would help.

use std::collections::BTreeSet;

use super::links::Link;
use crate::explain::diagnose::candidate::{Candidate, Proof};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::{Fact, Failure};
use crate::explain::model::fault::Fault;
use crate::explain::model::record::Record;

/// A sign of trouble.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Symptom {
    /// The lower it is, the more the sign tells about a cause.
    rank: u8,
    /// The words after the name of the writer. `{peers}` stands for the servers that it missed.
    words: &'static str,
}

impl Symptom {
    fn of(fact: &Fact) -> Option<Self> {
        let (rank, words) = match fact {
            Fact::Unreachable { why: Failure::Name, .. } => (0, "couldn't resolve the name of {peers}"),
            Fact::Unreachable { .. } => (1, "couldn't reach {peers}"),
            Fact::NoQuorum => (2, "lost contact with the majority, and stepped down"),
            Fact::WriteFails(_) => (3, "had writes that failed or waited"),
            Fact::Late(_) => (4, "sent its heartbeats late"),
            Fact::Lost { .. } | Fact::NoLeader => (5, "found no leader"),
            _ => return None,
        };
        Some(Self { rank, words })
    }
}

pub(crate) fn unknown<'a>(case: &Case<'a>) -> Candidate<'a> {
    let mut lines = case.find(|fact| Symptom::of(fact).is_some());
    lines.retain(|line| !is_beside_the_point(case, line));
    lines.sort_by_key(|line| Symptom::of(&line.fact));

    let ends_alone = case.is_last() && case.cluster.servers.ids().any(|server| case.cluster.ends_alone(server));
    let risks_writes = ends_alone && !case.is_outage();
    let limit = if risks_writes {
        "The logs end too early to show whether an outage began then.".to_owned()
    } else {
        limit(case)
    };

    let text = symptom(case, &lines).unwrap_or_default() + &limit;
    Candidate {
        risks_writes,
        checks: case.missing_logs(),
        ..Candidate::new(Fault::Unknown, Proof::Hinted, text, lines)
    }
}

/// Whether a symptom is about a server that has left, or belongs to the election of the leader that was lost later.
fn is_beside_the_point(case: &Case<'_>, line: &Record) -> bool {
    let gone = case.cluster.members.gone(case.span);
    let has_left = gone.contains(&line.server) || Link::of(case, line).is_some_and(|link| gone.contains(&link.to));

    let is_search = matches!(line.fact, Fact::Lost { .. } | Fact::NoLeader);
    let has_succeeded = case.is_outage() && case.led.is_some_and(|led| line.until <= led.from);
    has_left || (is_search && has_succeeded)
}

/// Returns the first line as a sentence, together with the other lines of the same server and symptom.
fn symptom(case: &Case<'_>, lines: &[&Record]) -> Option<String> {
    let first = lines.first()?;
    let symptom = Symptom::of(&first.fact)?;

    let alike = lines.iter().filter(|line| (line.server, Symptom::of(&line.fact)) == (first.server, Some(symptom)));
    let peers = case.names(&BTreeSet::from_iter(alike.filter_map(|line| Some(Link::of(case, line)?.to))));
    let peers = if peers.is_empty() { "another server" } else { &peers };

    Some(format!("{} {}. ", case.label(first.server), symptom.words.replace("{peers}", peers)))
}

/// Returns what the logs leave open.
fn limit(case: &Case<'_>) -> String {
    const NO_CAUSE: &str = "These logs don't show the cause.";
    let Some(old) = case.leader().filter(|_| case.is_outage()) else { return NO_CAUSE.to_owned() };
    let name = case.label(old);

    let is_quiet = case.server(old).span.is_some_and(|log| log.end < case.span.start);
    match case.next_leader().filter(|new| *new != old) {
        Some(new) => format!(
            "{} took over from {name}. These logs don't show whether {name} was busy, dead or cut off.",
            case.label(new)
        ),
        None if is_quiet && case.trouble.to.is_none() => format!(
            "{name} was the last leader, and its log ends before this time. These logs can't tell whether it failed, \
             or still led the others."
        ),
        None => format!("{name} was the last leader. {NO_CAUSE}"),
    }
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn a_failed_request_alone_has_no_cause() {
        let a =
            ["2027-01-01T17:12:49.647Z [ERROR] agent.anti_entropy: failed to sync remote state: error=\"No cluster \
                  leader\""];

        assert_answer(&[&a], Code::NotInLog, Certainty::Unknown, "don't show the cause");
    }
}
