//! Trouble that passed without an outage: the servers started, or a minority was away and came back.
//!
//! Evidence: the cluster has a leader, and each missed server is back or has left.
//!
//! Counter-evidence: a server ends without a leader, the leader is silent, or it missed a majority. Heartbeats have
//! their own connections, so they can keep a leader whose entries reach nobody.

use crate::explain::diagnose::absence::{self, Absence, Away};
use crate::explain::diagnose::candidate::{Candidate, Proof};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::{Fact, Failure, Name, Role};
use crate::explain::model::fault::Fault;
use crate::explain::model::record::Record;
use crate::explain::model::words::length;

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let has_died = |absence: &Absence<'_>| {
        absence.is_down() && absence.away != Away::Stopped && !case.is_planned_departure(absence.server)
    };
    let is_over =
        |absence: &Absence<'_>| absence.to.is_some() || !(case.is_member(absence.server) || has_died(absence));
    let ends_alone = case.is_last()
        && case.cluster.servers.ids().any(|id| case.cluster.ends_alone(id) && case.cluster.members.has_voter(id));
    if case.is_outage() || ends_alone || !case.absent.iter().all(is_over) {
        return None;
    }

    // Servers that start miss each other until all of them run.
    let joined = case.absent.iter().filter(|absence| had_joined(case, absence));
    let (leader, away): (Vec<_>, Vec<_>) = joined.partition(|absence| case.leader() == Some(absence.server));

    let together = |one: &&Absence<'_>| away.iter().filter(|other| other.covers(one.from)).count();
    if away.iter().map(together).max() >= Some(case.too_many().max(2)) {
        return missed_majority(case, &away);
    }
    if leader.iter().any(|leader| leader.failures(Failure::is_silent).next().is_some()) {
        return None;
    }
    if away.is_empty() { started(case) } else { missed_minority(case, &away) }
}

fn started<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    // An election that ends no outage is the first one after a start.
    let shows_start = |fact: &Fact| {
        matches!(fact, Fact::Starts | Fact::Empty | Fact::Unsealed | Fact::Role { role: Role::Leader, .. })
    };
    let start = case.around().find(|line| shows_start(&line.fact) && line.at >= case.core.start);
    let leads = case.around().filter(|line| line.fact.shows_leader()).last();

    let has_started = start.is_some() && leads.is_some();
    let is_quiet = case.led.is_some() && case.find(|fact| *fact == Fact::NoLeader || fact.asks_for_votes()).is_empty();

    let text = "The servers started, and had a leader.".to_owned();
    (has_started || is_quiet)
        .then(|| Candidate::new(Fault::Passed, Proof::Implied, text, start.into_iter().chain(leads)))
}

fn missed_minority<'a>(case: &Case<'a>, away: &[&Absence<'a>]) -> Option<Candidate<'a>> {
    let (leader, names) = (case.label(case.leader()?), case.names(&absence::servers(away)));
    let text = match away.iter().filter_map(|absence| absence.to.map(|_| absence.span(case).length())).max() {
        Some(time) => format!("It missed {names} for about {}, and these logs don't show why.", length(time)),
        None => format!("The cluster has removed {names}, so check that it still has enough voters."),
    };

    Some(absence::blame(case, away, Fault::Passed, Proof::Implied, format!("{leader} was the leader. {text}")))
}

fn missed_majority<'a>(case: &Case<'a>, away: &[&Absence<'a>]) -> Option<Candidate<'a>> {
    let (leader, names) = (case.label(case.leader()?), case.names(&absence::servers(away)));
    let text = format!(
        "{leader} stayed the leader, but it missed {names} at the same time. Writes may have failed meanwhile, and \
         these logs don't show why."
    );

    let check = "whether large packets pass between the servers, and not only heartbeats (ping -M do -s 1472)";
    let candidate = absence::blame(case, away, Fault::Unknown, Proof::Implied, text).check(check);
    Some(Candidate { risks_writes: true, ..candidate })
}

/// Whether a witness had been running, or had reached this server, before it missed it.
fn had_joined(case: &Case<'_>, absence: &Absence<'_>) -> bool {
    let Some(miss) = absence.missed.first() else { return false };
    let is_it = |name: &Name| case.named(name) == Some(absence.server);

    let reaches = |line: &Record| matches!(&line.fact, Fact::Reachable(peer) if is_it(peer));
    let starts = |line: &Record| matches!(line.fact, Fact::Starts | Fact::Unsealed);

    let mut run = case.earlier(miss).take_while(|line| !starts(line));
    let is_new = |line: &Record| line.server == miss.server && (starts(line) || matches!(line.fact, Fact::Voters(_)));
    run.any(reaches) || !case.during().any(is_new)
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn a_start_that_ends_with_a_leader_is_no_fault() {
        let a = [
            "2027-01-01 14:38:21.586915 I | etcdmain: etcd Version: 3.4.16",
            "raft2027/01/01 14:38:23 INFO: 3ebc01aec68d6d70 is starting a new election at term 1",
            "raft2027/01/01 14:38:24 INFO: raft.node: 3ebc01aec68d6d70 elected leader ee274cacce804b21 at term 3",
        ];
        let b = ["raft2027/01/01 14:38:24 INFO: ee274cacce804b21 became leader at term 3"];

        assert_answer(&[&a, &b], Code::NoFault, Certainty::Likely, "show no fault");
        assert_answer(&[&a], Code::NotInLog, Certainty::Unknown, "is missing");
    }

    #[test]
    fn a_start_without_a_leader_gets_no_all_clear() {
        let a = [
            "2027-01-01 14:38:21.586915 I | etcdmain: etcd Version: 3.4.16",
            "raft2027/01/01 14:38:23 INFO: 3ebc01aec68d6d70 is starting a new election at term 1",
        ];

        assert_answer(&[&a], Code::NotInLog, Certainty::Unknown, "show");
    }
}
