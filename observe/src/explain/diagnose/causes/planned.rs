//! The leader hands over, or somebody stops servers while a majority runs.
//!
//! Evidence: a line about the handover, the stop or the leave. It explains only the election that follows at once.
//!
//! Counter-evidence: a majority is down, or a server stays down without a stop. A server that is stopped again and
//! again can have a failing liveness probe.

use std::collections::BTreeSet;

use crate::explain::diagnose::absence::{Absence, Away};
use crate::explain::diagnose::candidate::{Candidate, Proof, writers};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::Fault;
use crate::explain::model::server::ServerId;
use crate::moment::{Duration, MICROSECOND};

/// More stops than this within `PERIOD` are no planned restart.
const MOST_STOPS: usize = 2;
const PERIOD: Duration = Duration::seconds(600);
/// A program writes its lines about one stop within this time.
const ONE_STOP: Duration = Duration::seconds(5);

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let stops = case.find(|fact| *fact == Fact::Stops);
    let handovers = case.find(|fact| *fact == Fact::HandsOver);
    let stopped = writers(&stops);
    let goodbye = case.leader().and_then(|leader| case.during().find(|line| case.is_goodbye(leader, line)));
    if let Some(repeated) = stopped.iter().find_map(|server| stopped_often(case, *server)) {
        return Some(repeated);
    }

    let has_died = |absence: &Absence<'_>| absence.is_down() && absence.away != Away::Stopped && absence.to.is_none();
    if case.absent.iter().any(|absence| has_died(absence) && case.is_member(absence.server)) {
        return None;
    }

    let is_counted = case.knows_voters() || case.is_outage() || case.logs() >= case.voters();
    let lacks_majority = is_counted && case.voters() > 1 && case.lacks_majority();
    let leader_left = !handovers.is_empty() || goodbye.is_some() || case.is_leader_among(&stopped);
    let is_only_server =
        case.cluster.servers.count() == 1 && case.absent.iter().all(|absence| absence.away == Away::Stopped);
    if case.is_outage() && (lacks_majority || !leader_left || !(case.is_one_election() || is_only_server)) {
        return None;
    }

    let (mut text, servers, label) = if let Some(leader) = case.leader().filter(|_| goodbye.is_some()) {
        let text = format!("{}, the leader, left the cluster on purpose.", case.label(leader));
        (text, stopped.into_iter().chain([leader]).collect(), "leaves")
    } else if stopped.is_empty() {
        let giver = case.cluster.history.before(handovers.first()?.at - MICROSECOND).map(|led| led.leader);
        let name = giver.map_or("The leader", |giver| case.label(giver));
        (format!("{name} gave the leadership to another server on purpose."), BTreeSet::from_iter(giver), "hands over")
    } else {
        (format!("Somebody stopped {} on purpose.", case.names(&stopped)), stopped, "stopped")
    };

    // Without a leader before it, the stop can be the cure for an older outage.
    let had_leader = stops.first().is_none_or(|stop| case.cluster.history.before(stop.at - MICROSECOND).is_some());
    let (mut fault, mut proof) = (Fault::Planned, if had_leader { Proof::Shown } else { Proof::Implied });
    let risks_writes = !stops.is_empty() && (is_only_server || lacks_majority);
    if risks_writes {
        proof = Proof::Implied;
        if is_only_server && case.cluster.voters(case.cluster.span.end) == Some(1) {
            text += " It is the only voter, so the cluster took no writes while it was down.";
        } else if is_only_server {
            text += " If it is the only voter, the cluster took no writes while it was down.";
        } else if had_leader && case.out_together().iter().all(|absence| absence.to.is_none()) {
            text += " Without a majority, the cluster takes no writes.";
        } else {
            text += " A majority seems to have been down at the same time, so writes may have failed.";
            (fault, proof) = (Fault::Unknown, Proof::Shown);
        }
    }

    let lines = stops.into_iter().chain(handovers).chain(goodbye);
    let candidate = Candidate::new(fault, proof, text, lines).on(servers).labelled(label);
    Some(Candidate { hits_all: leader_left, risks_writes, ..candidate })
}

fn stopped_often<'a>(case: &Case<'a>, server: ServerId) -> Option<Candidate<'a>> {
    let lines = case.server(server).between(case.span.start - PERIOD, case.span.end + PERIOD);
    let mut stops = Vec::from_iter(lines.iter().filter(|line| line.fact == Fact::Stops));
    stops.dedup_by(|later, earlier| later.at - earlier.at < ONE_STOP);
    if stops.len() <= MOST_STOPS {
        return None;
    }

    let text = format!(
        "{} was stopped {} times within a few minutes. Its log doesn't name the program that stopped it.",
        case.label(server),
        stops.len()
    );
    let candidate = Candidate::new(Fault::Unknown, Proof::Shown, text, stops).on([server]);
    Some(candidate.check("the log of the program that starts and stops it: kubelet, systemd or Docker"))
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn the_stop_of_a_follower_is_no_fault() {
        let a = [
            "raft2026/12/26 01:47:02 INFO: raft.node: 4ae8de47cbef4c64 elected leader 143fac15c5f5121a at term 2",
            "2026-12-26 01:47:10.438678 I | etcdserver: skipped leadership transfer for stopping non-leader member",
        ];

        assert_answer(&[&a], Code::NoFault, Certainty::Likely, "stopped this server on purpose");
    }
}
