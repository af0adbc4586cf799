//! Servers that had data start without any.
//!
//! Evidence: an empty start, after an earlier run in the same log that was part of a cluster. If a majority does so and
//! elects a leader, the old data is left behind.
//!
//! Counter-evidence: the cluster has removed the server, or a recovery has left it behind. It must then join again
//! without data.

use std::collections::BTreeSet;

use crate::explain::diagnose::candidate::{Candidate, Proof};
use crate::explain::diagnose::case::{Case, first};
use crate::explain::model::fact::{Fact, Role};
use crate::explain::model::fault::Fault;
use crate::explain::model::record::Record;
use crate::explain::model::system::System;
use crate::moment::{Duration, Span};

/// A server reports its empty folder at most this long after the outage that its restart has ended.
const AFTERWARDS: Duration = Duration::seconds(5);

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let time = Span { start: case.core.start, end: case.core.end + AFTERWARDS };
    let starts = case.around().filter(|line| line.fact == Fact::Empty && time.contains(line.at));

    let mut lines = Vec::new();
    let mut servers = BTreeSet::new();
    for start in starts.filter(|start| !was_removed(case, start)) {
        if let Some(earlier) = had_data(case, start)
            && !was_left_behind(case, earlier, start)
            && servers.insert(start.server)
        {
            lines.extend([start, earlier]);
        }
    }
    let leads = |line: &&Record| matches!(line.fact, Fact::Role { role: Role::Leader, .. });
    let elected = lines.chunks(2).find_map(|pair| case.rest_of_run(pair[0]).find(leads));
    lines.first()?;

    let mut text = format!("{} had data, and started with an empty folder.", case.names(&servers));
    let mut fault = Fault::Forgot;
    if let Some(elected) = elected.filter(|_| servers.len() > case.voters() / 2) {
        text += " They are a majority, so they now lead an empty cluster without the old data.";
        fault = Fault::EmptyMajority;
        lines.insert(1, elected);
    }

    let empty = lines.iter().filter(|line| line.fact == Fact::Empty).map(|line| Span::at(line.at));
    let lasts = empty.reduce(Span::union);
    Some(Candidate { lasts, ..Candidate::new(fault, Proof::Shown, text, lines) }.on(servers).labelled("starts empty"))
}

/// Returns a line that shows that an earlier run of this server had data.
fn had_data<'a>(case: &Case<'a>, empty: &Record) -> Option<&'a Record> {
    let mut earlier = case.earlier(empty).skip_while(|line| line.fact != Fact::Starts);
    let start = earlier.next()?;

    let has_leader = |line: &&Record| line.fact.shows_leader() || line.fact == Fact::Unsealed;
    if let Some(own) = earlier.clone().find(has_leader) {
        return Some(own);
    }

    // HashiCorp's followers write nothing about their leader, but the leader writes about them.
    earlier.find(|line| matches!(line.fact, Fact::Role { .. })).filter(|_| case.cluster.system != System::Etcd)?;
    let is_replicated =
        |line: &&Record| matches!(&line.fact, Fact::Reachable(peer) if case.named(peer) == Some(start.server));
    case.cluster.servers.records().filter(is_replicated).find(|line| line.at < start.at)
}

/// Whether a removal can have come before an empty start. Autopilot also removes the old ID afterwards.
fn was_removed(case: &Case<'_>, start: &Record) -> bool {
    let mut changes = case.cluster.membership.iter().filter(|line| !case.is_before(first(start), first(line)));
    changes.any(|line| matches!(&line.fact, Fact::Removed(name) if case.named(name) == Some(start.server)))
}

/// Whether a recovery without this server can lie between a line of its earlier run and its empty start.
fn was_left_behind(case: &Case<'_>, earlier: &Record, start: &Record) -> bool {
    let Some(recovery) = &case.cluster.members.recovery else { return false };
    let is_between = !case.is_before(first(recovery), first(earlier)) && !case.is_before(first(start), first(recovery));

    is_between && case.cluster.servers.recovered_list(recovery).is_some_and(|listed| !listed.contains(&start.server))
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn an_empty_start_after_a_run_with_data_has_lost_it() {
        let a = [
            "2026-12-30T22:45:53.568Z [INFO]  core: vault is unsealed",
            "2026-12-30T22:46:08.681Z [INFO]  proxy environment: http_proxy=\"\" https_proxy=\"\" no_proxy=\"\"",
            "2026-12-30T22:46:09.047Z [INFO]  core: security barrier not initialized",
        ];

        assert_answer(&[&a], Code::DataLost, Certainty::Proved, "empty folder");
    }

    #[test]
    fn a_first_start_is_empty_too() {
        let a = [
            "2026-12-30T22:46:08.681Z [INFO]  proxy environment: http_proxy=\"\" https_proxy=\"\" no_proxy=\"\"",
            "2026-12-30T22:46:09.047Z [INFO]  core: security barrier not initialized",
        ];

        assert_answer(&[&a], Code::NotInLog, Certainty::Unknown, "show");
    }

    #[test]
    fn the_first_start_hides_no_later_empty_one() {
        let a = [
            "2027-01-01T17:23:06.589Z [INFO]  nomad.raft: initial configuration: index=0 servers=[]",
            "2027-01-01T17:23:06.589Z [INFO]  nomad.raft: entering follower state: follower=\"Node at 10.0.0.1:4647 \
             [Follower]\" leader-address= leader-id=",
            "2027-01-01T17:23:22.245Z [INFO]  nomad.raft: initial configuration: index=0 servers=[]",
            "2027-01-01T17:23:22.245Z [INFO]  nomad.raft: entering follower state: follower=\"Node at 10.0.0.1:4647 \
             [Follower]\" leader-address= leader-id=",
        ];
        let b = [
            "2027-01-01T17:23:08.781Z [INFO]  nomad.raft: pipelining replication: peer=\"{Voter \
             321faa48-511c-e8b3-9557-465a66602a41 10.0.0.1:4647}\"",
            "2027-01-01T17:23:14.258Z [ERROR] nomad.raft: failed to appendEntries to: peer=\"{Voter \
             321faa48-511c-e8b3-9557-465a66602a41 10.0.0.1:4647}\" error=\"dial tcp 10.0.0.1:4647: connect: \
             connection refused\"",
            "2027-01-01T17:23:20.940Z [ERROR] nomad.raft: failed to appendEntries to: peer=\"{Voter \
             321faa48-511c-e8b3-9557-465a66602a41 10.0.0.1:4647}\" error=\"dial tcp 10.0.0.1:4647: connect: \
             connection refused\"",
        ];

        assert_answer(&[&a, &b], Code::DataLost, Certainty::Proved, "started with an empty folder");
    }
}
