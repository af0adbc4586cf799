//! Vault runs, and waits to be unsealed.
//!
//! Evidence: a server seals, or starts sealed, and stays so. If too many are sealed beside running ones, `no_majority`
//! names them instead.
//!
//! Counter-evidence: each start begins sealed, and each stop ends so. A moment of it at the end of a log says nothing,
//! unless it ends all logs of a cluster that had a leader.

use std::collections::BTreeSet;

use crate::explain::diagnose::absence::{self, Absence, Away};
use crate::explain::diagnose::candidate::{Candidate, Proof, writers};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::Fault;
use crate::explain::model::incident::LASTING;
use crate::explain::model::meaning::Meaning;
use crate::explain::model::phrases::Phrase;
use crate::explain::model::server::ServerId;

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let sealed = Vec::from_iter(case.absent.iter().filter(|absence| absence.away == Away::Sealed));
    let servers = absence::servers(&sealed);
    if sealed.is_empty() {
        return complaints(case);
    }

    let is_all = sealed.len() >= case.logs();
    let explains_outage = is_all || (case.is_leader_among(&servers) && case.out_together().len() < case.too_many());
    let says_so = |absence: &&Absence<'_>| absence.own.is_some_and(|line| line.has(Phrase::Seal));
    let is_brief = |absence: &&Absence<'_>| absence.own.is_some_and(|seal| absence.span(case).end - seal.at < LASTING);
    let stays_so = is_all && (sealed.iter().all(says_so) || (case.is_outage() && case.led.is_some()));
    if (case.is_outage() && !explains_outage) || (sealed.iter().all(is_brief) && !stays_so) {
        return None;
    }

    // A log that begins with the seal can be the end of a stop.
    let has_past = |absence: &&Absence<'_>| case.server(absence.server).span.is_some_and(|log| log.length() > LASTING);
    let proof = if sealed.iter().all(says_so) && sealed.iter().all(has_past) { Proof::Shown } else { Proof::Implied };
    let candidate = absence::blame(case, &sealed, Fault::Sealed, proof, sentence(case, &servers));
    Some(Candidate { hits_all: is_all && case.is_outage(), ..candidate.check("vault status on each server") })
}

/// Returns the cause for logs that have nothing but errors about the seal.
fn complaints<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let lines = case.find(|fact| *fact == Fact::Says(Meaning::Sealed));
    let servers = writers(&lines);

    let has_run = |server: &ServerId| {
        case.server(*server).records.iter().any(|line| {
            matches!(line.fact, Fact::Unsealed | Fact::Stops | Fact::Role { .. } | Fact::Says(Meaning::Removed))
        })
    };
    if servers.is_empty() || servers.iter().any(has_run) {
        return None;
    }
    Some(Candidate::new(Fault::Sealed, Proof::Implied, sentence(case, &servers), lines).on(servers))
}

fn sentence(case: &Case<'_>, servers: &BTreeSet<ServerId>) -> String {
    format!("Vault is sealed on {}. A sealed server takes no requests, and doesn't vote.", case.names(servers))
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn a_log_that_ends_with_the_seal_shows_a_sealed_server() {
        let a = ["2026-12-31T13:56:14.945Z [INFO]  core: vault is sealed"];

        assert_answer(&[&a], Code::Sealed, Certainty::Likely, "Vault is sealed on this server");
    }

    #[test]
    fn logs_that_all_end_with_a_sealed_start_get_no_all_clear() {
        let a = [
            "2027-01-01T17:20:46.112Z [INFO]  storage.raft: pipelining replication: peer=\"{Nonvoter s2 \
             10.0.0.2:8201}\"",
            "2027-01-01T17:21:10.269Z [INFO]  proxy environment: http_proxy=\"\" https_proxy=\"\" no_proxy=\"\"",
        ];
        let b = [
            "2027-01-01T17:20:45.999Z [INFO]  storage.raft: entering follower state: follower=\"Node at \
             10.0.0.2:8201 [Follower]\" leader-address= leader-id=",
            "2027-01-01T17:21:09.908Z [INFO]  proxy environment: http_proxy=\"\" https_proxy=\"\" no_proxy=\"\"",
        ];

        assert_answer(&[&a, &b], Code::Sealed, Certainty::Likely, "Vault is sealed");
    }
}
