//! The leader's program stood still: its machine was paused, or it had no processor time.
//!
//! Evidence: its heartbeats were late by about an election timeout, or it wrote nothing while the others missed it. If
//! it never goes on, it may as well be dead. A slow disk can be behind all this, so it is never shown.
//!
//! Counter-evidence: the delay is too short for an election, or the leader looked for the others meanwhile.

use std::cmp::Reverse;

use super::slow_disk::SLOW;
use crate::explain::diagnose::absence::{self, Away};
use crate::explain::diagnose::candidate::{Candidate, Proof, mark};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::Fault;
use crate::explain::model::record::Record;
use crate::explain::model::release::Occasion;
use crate::explain::model::server::ServerId;
use crate::explain::model::words::length;
use crate::moment::Span;

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let candidate = late_heartbeats(case).or_else(|| silence(case))?;

    let name = case.names(&candidate.servers);
    Some(candidate.check(format!(
        "the kernel's messages of {name} (journalctl -k), and its processor and memory use at that time"
    )))
}

fn late_heartbeats<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let mut lines = case.find(|fact| matches!(fact, Fact::Late(time) if *time >= case.timing.harmful_delay()));
    lines.retain(|line| !case.is_outage() || case.leader() == Some(line.server));
    lines.sort_by_key(|line| Reverse(line.fact.duration()));

    let longest = *lines.first()?;
    let stall = Span { start: longest.since(), end: longest.at };
    Some(went_on(case, longest.server, stall, "stood still for", lines))
}

fn silence<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let absence = case.absence(case.leader().filter(|_| case.is_outage())?)?;
    let stall = absence.span(case).union(Span::at(case.span.start));
    if absence.away == Away::Slept {
        let how = "wrote nothing and answered nobody for at least";
        let candidate = went_on(case, absence.server, stall, how, absence.lines().collect());

        // The remedy must outlast the longest pause that fits the lines.
        let longest = stall.union(Span::at(case.earliest())).length();
        return Some(Candidate { fault: Fault::Stalled(longest), ..candidate });
    }

    let starts_anew = absence.own.is_some_and(|line| line.fact == Fact::Starts);
    if starts_anew || !matches!(absence.away, Away::Mute | Away::Silent | Away::Unclear) {
        return None;
    }

    let name = case.label(absence.server);
    let text =
        format!("{name}, the leader, may have stood still: a paused machine, or a program without processor time.");
    let fault = Fault::Stalled(stall.length());
    let candidate = absence::blame(case, &[absence], fault, Proof::Hinted, text).labelled("frozen");
    Some(if absence.away == Away::Silent { Candidate { checks: case.missing_logs(), ..candidate } } else { candidate })
}

fn went_on<'a>(case: &Case<'a>, leader: ServerId, stall: Span, how: &str, lines: Vec<&'a Record>) -> Candidate<'a> {
    let time = length(stall.length());
    let reason = if case.cluster.logs(Occasion::SlowWrite) && stall.length() > SLOW {
        "No line blames its disk, so the machine was probably paused or had no processor time."
    } else {
        "Its machine was paused or had no processor time, or it waited for its disk, which would leave no line."
    };
    let text = format!("{}, the leader, {how} {time}, and then went on. {reason}", case.label(leader));

    let candidate = Candidate::new(Fault::Stalled(stall.length()), Proof::Implied, text, lines).on([leader]);
    Candidate {
        measured: Some(stall.length()),
        marks: vec![mark(leader, stall, &format!("stall of {time}"))],
        ..candidate
    }
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn a_leader_that_steps_down_without_a_warning_has_overslept() {
        let a = [
            "2026-12-29T01:08:21.375Z [INFO]  agent.server: cluster leadership acquired",
            "2026-12-29T01:09:00.820Z [WARN]  agent.server.raft: failed to contact quorum of nodes, stepping down",
        ];

        assert_answer(&[&a], Code::LeaderStalled, Certainty::Likely, "and then went on");
    }

    #[test]
    fn half_a_timeout_is_no_stall() {
        let a =
            ["2027-01-01 14:38:27.585160 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms \
             timeout for 415.586276ms, to fe9c64eaf3991d47)"];

        assert_answer(&[&a], Code::NotInLog, Certainty::Unknown, "show");
    }
}
