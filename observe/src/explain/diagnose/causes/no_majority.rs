//! Too few servers run.
//!
//! Evidence: so many servers are out at the same time that the others have no majority. It is shown if their own logs
//! have the stops, and the clocks can't be wrong about the overlap.
//!
//! Counter-evidence: a leader goes on, or is elected without them. If each of them also ran for a while without a
//! leader, or a majority of the logs goes on, the outage has another cause.

use std::collections::BTreeSet;

use crate::explain::diagnose::absence::{self, Absence, Away};
use crate::explain::diagnose::candidate::{Candidate, Proof, writers};
use crate::explain::diagnose::case::Case;
use crate::explain::model::answer::Code;
use crate::explain::model::fact::{Fact, Failure, Name};
use crate::explain::model::fault::{Depth, Fault, Manner};
use crate::explain::model::incident::{Effect, LASTING};
use crate::explain::model::record::Record;
use crate::explain::read::message::message;
use crate::explain::timeline::clocks::LogTime;
use crate::moment::Duration;

/// A shutdown or a restart of all servers takes at most this long.
const SHUTDOWN: Duration = Duration::seconds(10);

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let lost = lost(case)?;
    let is_all_sealed = lost.iter().all(|absence| absence.away == Away::Sealed);
    if case.cluster.servers.count() == 1 || (is_all_sealed && lost.len() >= case.logs()) {
        return None;
    }

    let fault = if is_all_sealed { Fault::TooManySealed } else { Fault::Down };
    let proof = proof(case, &lost);
    let checks = if proof == Proof::Shown { Vec::new() } else { case.missing_logs() };
    let candidate = absence::blame(case, &lost, fault, proof, sentence(case, &lost));
    let stopped = lost.iter().all(|absence| absence.away == Away::Stopped).then_some(Manner::Stopped);
    let manner = never_joined(case, &lost).then_some(Manner::NeverJoined).or(stopped);
    Some(Candidate { manner, checks, ..candidate })
}

/// Returns the servers whose absence left no majority.
fn lost<'c, 'a>(case: &'c Case<'a>) -> Option<Vec<&'c Absence<'a>>> {
    let mut lost = case.out_together();
    if lost.iter().filter(|absence| absence.is_down()).count() >= case.too_many() {
        lost.retain(|absence| absence.is_down());
    }
    // An outage that lasts is about the servers that are still away.
    let is_still_away = |absence: &&Absence<'_>| absence.to.is_none() || absence.ended_again;
    if case.trouble.to.is_none() && lost.iter().copied().filter(is_still_away).count() >= case.too_many() {
        lost.retain(is_still_away);
    }
    if !case.is_outage() {
        lost.retain(|absence| case.cluster.members.has_voter(absence.server));
    }
    let from = lost.iter().map(|absence| absence.from).max().filter(|_| lost.len() >= case.too_many())?;
    if case.is_outage() {
        return Some(without_latecomers(case, lost));
    }

    let goes_on = case.cluster.history.before(from).is_some_and(|led| {
        let is_there = lost.iter().all(|absence| absence.server != led.leader);
        is_there && (!led.ended || led.to > from + 2 * case.timing.notice_late)
    });
    let is_shutdown = case.cluster.span.end - from < SHUTDOWN
        && lost.iter().all(|absence| absence.away == Away::Stopped && absence.to.is_none());
    let may_have_more = !case.knows_voters() && case.voters() < 3;
    (!goes_on && !is_shutdown && !may_have_more).then_some(lost)
}

/// Leaves out the servers that went down only after the majority was lost, such as one that is stopped for a recovery.
/// If a whole cluster is shut down or sealed, all servers count.
fn without_latecomers<'c, 'a>(case: &Case<'a>, mut lost: Vec<&'c Absence<'a>>) -> Vec<&'c Absence<'a>> {
    let is_shutdown = lost.iter().all(|absence| absence.away == Away::Stopped && absence.to.is_none())
        || lost.iter().all(|absence| absence.away == Away::Sealed);
    let mut starts = Vec::from_iter(lost.iter().map(|absence| absence.from));
    starts.sort();

    // Only its own log dates the end of a server. The others can be late to notice it.
    if let Some(deciding) = starts.get(case.too_many().saturating_sub(1)).filter(|_| !is_shutdown) {
        let latest = case.span.start.max(*deciding) + LASTING;
        lost.retain(|absence| absence.own.is_none() || absence.from <= latest);
    }
    lost
}

fn proof(case: &Case<'_>, lost: &[&Absence<'_>]) -> Proof {
    let is_still_out = |absence: &&Absence<'_>| {
        case.trouble.to.is_some_and(|end| absence.to.is_none_or(|to| to > end + LASTING))
            && (absence.away != Away::Gone || !case.knows_voters())
    };
    // Only a recovery gives a cluster a leader without a majority.
    let is_recovered = case.during().any(|line| case.cluster.servers.has_recovered(line));
    let is_elected_without = case.trouble.effect == Effect::NoLeader && !is_recovered && lost.iter().all(is_still_out);
    let is_unseen = lost.iter().all(|absence| absence.away == Away::Silent) && !never_joined(case, lost);
    // A server still votes for a moment after the signal to stop.
    let has_voted = |absence: &&Absence<'_>| {
        absence.away == Away::Stopped && case.trouble.to.is_some_and(|end| end - absence.from < case.timing.notice_soon)
    };
    let mut logged = lost.iter().filter(|absence| case.server(absence.server).has_log).peekable();
    let ran_in_vain = logged.peek().is_some()
        && logged.all(|absence| {
            let search = absence::vain_search(case, absence.server);
            search.is_some_and(|search| search.fact != Fact::NoQuorum && search.at + LASTING <= case.span.end)
        });
    let election = if case.trouble.to.is_some() { 2 * case.timing.notice_late } else { Duration::ZERO };
    let is_long_back = |absence: &&Absence<'_>| {
        !absence.ended_again && absence.to.is_some_and(|to| case.span.end - to > election + LASTING)
    };
    let is_refuted = is_elected_without || lost.iter().any(has_voted) || ran_in_vain || majority_writes(case);
    if is_refuted || is_unseen || lost.iter().all(is_long_back) {
        return Proof::Hinted;
    }

    // A log that begins with the return can lack the reason for the end.
    let has_own_line = |absence: &&Absence<'_>| {
        let has_end = case.server(absence.server).span.is_some_and(|log| log.start < case.span.start);
        has_end && matches!(absence.away, Away::Stopped | Away::Vanished | Away::Sealed)
    };
    // If the outage goes on after the servers are back, it can have a further cause.
    let outlasts =
        case.trouble.to.is_none() && lost.iter().filter(|absence| absence.to.is_none()).count() < case.too_many();
    let is_whole = case.is_outage() && case.led.is_some() && !case.lacks_start() && !outlasts;
    if is_whole && lost.iter().all(has_own_line) && overlap_certainly(case, lost) {
        Proof::Shown
    } else {
        Proof::Implied
    }
}

/// Whether a majority ran all the time. The others can miss a server under a name that its own log doesn't have.
fn majority_writes(case: &Case<'_>) -> bool {
    let is_running = |line: &&Record| match case.absence(line.server) {
        None => line.fact.failure().is_some() || line.fact.asks_for_votes(),
        // A stalled server waits for no new connection.
        Some(absence) => !absence.is_down() && line.fact.failure().is_some_and(Failure::is_unconnected),
    };

    let mut running = writers(&Vec::from_iter(case.during().filter(is_running)));
    running.retain(|server| !case.server(*server).is_unknown && !case.gone.contains(server));
    running.len() > case.voters() / 2
}

/// Whether a leader lost its majority, or each server was down before any other one was back.
fn overlap_certainly(case: &Case<'_>, lost: &[&Absence<'_>]) -> bool {
    let ends_before_return = |one: &Absence<'_>, other: &Absence<'_>| {
        let end = LogTime { server: one.server, at: one.from };
        other.to.is_none_or(|at| case.is_before(end, LogTime { server: other.server, at }))
    };

    case.step_down().is_some_and(|step| step.fact == Fact::NoQuorum)
        || lost.iter().all(|one| lost.iter().all(|other| ends_before_return(one, other)))
}

/// Whether the only server has added a second voter, which has never answered.
fn never_joined(case: &Case<'_>, lost: &[&Absence<'_>]) -> bool {
    let [new] = lost else { return false };
    let is_it = |name: &Name| case.named(name) == Some(new.server);

    let is_added = |line: &Record| matches!(&line.fact, Fact::Voters(all) if all.len() == 2 && all.iter().any(is_it));
    let answers = |line: &Record| matches!(&line.fact, Fact::Reachable(peer) if is_it(peer));
    let has_led = case.led.is_some() && !case.server(new.server).has_log;
    has_led && case.during().any(is_added) && !case.cluster.servers.records().any(answers)
}

fn sentence(case: &Case<'_>, lost: &[&Absence<'_>]) -> String {
    if let Some(leader) = case.leader().filter(|_| never_joined(case, lost)) {
        let (old, new) = (case.label(leader), case.label(lost[0].server));
        return format!(
            "Somebody added {new} as a voter, and it didn't answer. From then on, {old} needed 2 of 2 votes."
        );
    }

    let (count, voters, names) = (lost.len(), case.voters().max(lost.len()), case.names(&absence::servers(lost)));
    let [past, singular, plural] = if lost.iter().all(|absence| absence.away == Away::Sealed) {
        [if count == 1 { "was sealed" } else { "were sealed" }, "is sealed", "are sealed"]
    } else if lost.iter().all(|absence| absence.is_down()) && lost.iter().any(|absence| absence.away == Away::Sealed) {
        ["were down or sealed", "is down or sealed", "are down or sealed"]
    } else if lost.iter().all(|absence| absence.is_down()) {
        ["didn't run", "doesn't run", "don't run"]
    } else {
        ["didn't answer", "doesn't answer", "don't answer"]
    };
    let present = if count == 1 { singular } else { plural };
    let is_over =
        if case.is_outage() { case.trouble.to.is_some() } else { lost.iter().any(|absence| absence.to.is_some()) };
    let verb = if is_over { past } else { present };

    let has_shrunk = case.knows_voters() && case.voters() < case.logs().max(count);
    let mut text = if has_shrunk {
        format!("{names} {verb}, so the cluster had no majority of its remaining voters.")
    } else {
        format!("{count} of {voters} servers {verb}: {names}. A leader needs {} of {voters}.", voters / 2 + 1)
    };

    if !case.knows_voters() && voters.is_multiple_of(2) {
        text += " The cluster can have more voters than these logs show.";
    }
    if lost.iter().all(|absence| absence.away == Away::Gone) {
        text += " A firewall that rejects connections would leave the same lines.";
    }
    let looping = BTreeSet::from_iter(lost.iter().filter(|absence| absence.ended_again).map(|absence| absence.server));
    if !looping.is_empty() {
        text += &format!(" In between, {} started and soon ended again.", case.names(&looping));
    }
    if let Some(crash) = lost.iter().filter(|absence| absence.away == Away::Crashed).find_map(|absence| absence.own) {
        text += &format!(" The last line before the end is: “{}”", message(&crash.text));
    }
    text
}

/// Returns the servers that were out, if a fault on other ones stopped the cluster only together with them.
pub(crate) fn also_down<'a>(case: &Case<'a>, cause: &Candidate<'a>) -> Option<Candidate<'a>> {
    let is_other = |absence: &&Absence<'a>| {
        (absence.is_down() || absence.away == Away::Mute) && !cause.servers.contains(&absence.server)
    };
    let others = Vec::from_iter(case.out_together().into_iter().filter(is_other));

    let is_too_small = cause.depth() >= Depth::Symptom && !cause.hits_all && cause.servers.len() < case.too_many();
    if !is_too_small || cause.fault.code() == Code::NoMajority || cause.servers.len() + others.len() < case.too_many() {
        return None;
    }

    let verb = if others.iter().all(|absence| absence.is_down()) { "run" } else { "answer" };
    let result = if others.len() < case.too_many() { "no server to spare" } else { "no majority" };
    let text = format!("{} didn't {verb}, so the cluster had {result}.", case.names(&absence::servers(&others)));
    Some(absence::blame(case, &others, Fault::Down, Proof::Implied, text))
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn one_peer_refuses_and_the_other_has_lost_its_name() {
        let a = [
            "2027-01-01T14:39:05.541Z [INFO]  storage.raft: entering candidate state: node=\"Node at \
             vault-0.vault-internal:8201 [Candidate]\" term=4",
            "2027-01-01T14:39:05.542Z [ERROR] storage.raft: failed to make requestVote RPC: target=\"{Voter \
             vault-2 vault-2.vault-internal:8201}\" error=\"dial tcp: lookup vault-2.vault-internal on \
             10.0.0.254:53: no such host\" term=4",
            "2027-01-01T14:39:05.542Z [ERROR] storage.raft: failed to make requestVote RPC: target=\"{Voter \
             vault-1 vault-1.vault-internal:8201}\" error=\"dial tcp 10.0.0.2:8201: connect: connection refused\" \
             term=4",
        ];

        assert_answer(&[&a], Code::NoMajority, Certainty::Likely, "2 of 3 servers");
    }

    #[test]
    fn an_earlier_miss_that_has_healed_shows_no_running_server() {
        let a = [
            "2027-01-01T17:16:41.127Z [ERROR] storage.raft: failed to appendEntries to: peer=\"{Nonvoter s3 \
             10.0.0.3:8201}\" error=\"dial tcp 10.0.0.3:8201: connect: connection refused\"",
            "2027-01-01T17:16:41.270Z [INFO]  storage.raft: pipelining replication: peer=\"{Nonvoter s3 \
             10.0.0.3:8201}\"",
        ];
        let b = [
            "2027-01-01T17:16:50.090Z [WARN]  storage.raft: heartbeat timeout reached, starting election: \
             last-leader-addr=10.0.0.1:8201 last-leader-id=s1",
            "2027-01-01T17:16:53.141Z [WARN]  storage.raft: Election timeout reached, restarting election",
            "2027-01-01T17:17:06.145Z [ERROR] storage.raft: failed to make requestVote RPC: target=\"{Voter s3 \
             10.0.0.3:8201}\" error=\"dial tcp 10.0.0.3:8201: connect: connection refused\" term=4",
        ];
        let c = [
            "2027-01-01T17:16:41.154Z [INFO]  storage.raft: creating Raft: config=\"&raft.Config{ProtocolVersion:3, \
             HeartbeatTimeout:6000000000, ElectionTimeout:6000000000, CommitTimeout:50000000, MaxAppendEntries:64, \
             BatchApplyCh:true, ShutdownOnRemove:true, TrailingLogs:0x2800, SnapshotInterval:120000000000, \
             SnapshotThreshold:0x2000, LeaderLeaseTimeout:1000000000",
            "2027-01-01T17:16:41.158Z [INFO]  storage.raft: entering follower state: follower=\"Node at \
             10.0.0.3:8201 [Follower]\" leader-address= leader-id=",
            "2027-01-01T17:16:42.159Z [INFO]  core: vault is unsealed",
        ];

        assert_answer(&[&a, &b, &c], Code::NoMajority, Certainty::Likely, "2 of 3 servers");
    }
}
