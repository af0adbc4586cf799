//! The first election after a start is no outage, and the stop of the only voter is one.

use raftarium_observe::{Code, Ending, Moment, Outcome, Report};

use crate::cases::{self, File, everyday_case, report};
use crate::clocks::with_clock;

fn log(case: &str) -> &'static str {
    str::from_utf8(&everyday_case(case).files[0].1).expect("text")
}

fn explained(log: impl Into<Vec<u8>>) -> Report {
    report(&[("a.log".to_owned(), log.into())])
}

#[track_caller]
fn assert_healthy(report: &Report) {
    assert_eq!((report.cause.code, report.outcome()), (Code::NoFault, Outcome::Worked), "{}", report.text());
}

#[test]
fn the_only_voter_starts_without_an_outage_even_if_its_first_lines_are_missing() {
    assert_healthy(everyday_case("consul-1.7.3-start-without-first-lines").report());
}

/// Older releases of Vault wait for a whole election timeout, so the test delays the recorded election.
#[test]
fn the_election_after_the_setup_of_vault_ends_no_outage() {
    let log = log("vault-2.0.1-unsealed-after-init");
    let timeout = log.rfind("heartbeat timeout reached").expect("an election");
    let (before, after) = log.split_at(log[..timeout].rfind('\n').expect("an earlier line"));

    let later = with_clock(after.as_bytes(), |at| Moment(at.0 + 6_000_000));
    assert_healthy(&explained([before.as_bytes(), &later].concat()));
}

/// Older releases of Nomad write neither of the removed lines.
#[test]
fn the_banner_of_nomad_shows_a_restart() {
    let is_old = |line: &&str| !line.contains("raft bolt store") && !line.contains("initial configuration");
    let report =
        explained(String::from_iter(log("nomad-1.11.3-only-server-restarted").split_inclusive('\n').filter(is_old)));

    assert_eq!((report.cause.code, report.gaps.len()), (Code::NoFault, 2), "{}", report.text());
    assert!(report.cause.text.contains("on purpose"), "{}", report.text());
}

#[test]
fn a_log_that_begins_with_the_stop_of_the_only_voter_shows_an_outage() {
    let log = log("consul-1.7.3-only-server-restarted");
    let stop = log.rfind("Caught: signal").expect("a stop");
    let report = explained(&log[log[..stop].rfind('\n').expect("an earlier line")..]);

    assert!(report.headline.starts_with("No leader for 21."), "{}", report.text());
}

#[test]
fn a_log_that_ends_with_the_stop_of_the_only_voter_ends_in_an_outage() {
    let log = log("consul-1.7.3-only-server-restarted");
    let restart = log.rfind("==> Starting Consul agent").expect("a restart");
    let report = explained(&log[..restart]);

    assert_eq!((report.ending, &*report.state), (Ending::Outage, "At the end of the logs, the cluster is stopped"));
    assert!(report.cause.text.contains("It is the only voter"), "{}", report.text());
}

/// No recording is of rqlite. These lines fill in the patterns of its `store/store.go`, from 7.15 and from 8.43 on.
#[test]
fn rqlite_names_its_leader_in_lines_of_its_own() {
    let start = |id: &str| {
        format!(
            "[rqlited] 2026/03/02 10:00:00 rqlited starting, version v8\n\
             [store] 2026/03/02 10:00:00 opening store with node ID {id}, listening on {id}.internal:4002\n"
        )
    };
    let timeout = "[raft] 2026/03/02 10:00:01 [WARN]  heartbeat timeout reached, starting election: last-leader-id=\n";

    for [leads, follows] in [
        ["this node (ID=db1)", "node db1"],
        ["this node (ID=db1, addr=db1.internal:4002)", "node db1 at db1.internal:4002"],
    ] {
        let elected = |who: &str| format!("[store] 2026/03/02 10:00:01 {who} is now Leader\n");
        let leader = ("a.log".to_owned(), (start("db1") + timeout + &elected(leads)).into_bytes());
        let follower = |more: &str| ("b.log".to_owned(), (start("db2") + &elected(follows) + more).into_bytes());

        let healthy = report(&[leader, follower("")]);
        assert_healthy(&healthy);
        assert_eq!(Vec::from_iter(healthy.servers.iter().map(|lane| &*lane.name)), ["db1", "db2"]);

        let alone = report(&[follower("[store] 2026/03/02 10:00:30 Leader is now unknown\n")]);
        assert_ne!(alone.cause.code, Code::NoFault, "{}", alone.text());
    }
}

#[test]
fn a_quoted_warning_that_only_shows_a_start_says_so() {
    let report = everyday_case("etcd-3.4.23-rolling-restart-then-majority-killed").report();
    let said = report.said(&report.lines[0]);
    assert!(said.starts_with("A new start, shown by “") && said.ends_with("default route”"), "{said}");
}

/// A pager cuts the lines about roles, so the timeline misses the time in which a killed server was down.
#[test]
fn a_server_that_starts_anew_is_not_called_paused_when_its_lines_are_cut() {
    let mut new_starts = 0;
    let by_hand = cases::in_folder("");
    let killed = by_hand.iter().filter(|case| case.name.contains("killed"));
    for case in killed.chain([1211, 15000].map(cases::with_seed)) {
        for width in [160, 180, 200, 210, 220] {
            let in_pager = |(name, bytes): &File| {
                let host = name.trim_end_matches(".log");
                let cut = |line| format!("{:.width$}\n", format!("Mar 02 10:00:00 host{host} etcd[700]: {line}"));
                (name.clone(), String::from_iter(String::from_utf8_lossy(bytes).lines().map(cut)).into_bytes())
            };
            let report = report(&Vec::from_iter(case.files.iter().map(in_pager)));

            for cause in report.incidents.iter().flat_map(|incident| &incident.causes) {
                let starts_anew = cause.lines.iter().any(|line| report.said(line).starts_with("A new start"));
                assert!(!starts_anew || cause.code != Code::LeaderStalled, "{}, {width}: {}", case.name, report.text());
                new_starts += usize::from(starts_anew);
            }
        }
    }
    assert!(new_starts > 0);
}
