//! A server ended or stays away, and the logs don't name the reason.
//!
//! Evidence: a crash, a new start without a stop, or refused connections. This is no cause, but it tells the operator
//! where to look.
//!
//! Counter-evidence: the server has left the cluster on purpose, or it came back without an outage.

use crate::explain::diagnose::absence::{self, Absence, Away};
use crate::explain::diagnose::candidate::{Candidate, Proof};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fault::Fault;
use crate::explain::read::message::message;

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let absent = case.absent.iter().filter(|absence| finding(case, absence).is_some());
    let absence = absent.max_by_key(|absence| {
        (case.leader() == Some(absence.server), absence.away == Away::Crashed, case.tie_breaker(absence.server))
    })?;

    let name = case.label(absence.server);
    let role = if case.leader() == Some(absence.server) { ", the leader," } else { "" };
    let text = format!("{name}{role} {}", finding(case, absence)?);

    let candidate = absence::blame(case, &[absence], Fault::Unknown, Proof::Shown, text);
    if !case.server(absence.server).has_log {
        return Some(Candidate { checks: case.missing_logs(), ..candidate });
    }
    let kernel = format!("the kernel's messages of {name} (journalctl -k): look for \"killed\" and \"out of memory\"");
    Some(candidate.check(format!("the exit code of {name} (137 means killed)")).check(kernel))
}

fn finding(case: &Case<'_>, absence: &Absence<'_>) -> Option<String> {
    let stays_away = absence.to.is_none() && !case.is_planned_departure(absence.server);

    Some(match absence.away {
        Away::Crashed => format!("ended with an error whose cause isn't known here: “{}”", message(&absence.own?.text)),
        Away::Vanished => "ended without a word, and started again. These logs can't show who ended it.".to_owned(),
        Away::Gone if case.is_outage() || stays_away => {
            "didn't run any more, or a firewall rejected its connections. These logs don't show the reason.".to_owned()
        }
        Away::Silent | Away::Mute if !case.is_outage() && stays_away && case.is_member(absence.server) => {
            "doesn't answer. These logs don't show why.".to_owned()
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn refused_connections_name_no_cause() {
        let a =
            ["2026-12-26 01:46:54.275680 W | etcdserver: failed to reach the peerURL(http://172.31.140.62:2380) of \
             member db01b873b59bf629 (Get \"http://172.31.140.62:2380/version\": dial tcp 172.31.140.62:2380: \
             connect: connection refused)"];

        assert_answer(&[&a], Code::NotInLog, Certainty::Unknown, "didn't run any more");
    }
}
