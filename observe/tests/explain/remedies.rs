//! The remedies for real logs keep the real data. The programs in `tests/outages` carry them out.

use std::collections::BTreeSet;
use std::slice;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_observe::{Code, Outcome, Report, Step};

use crate::cases::{Case, recorded, report, sweep, with_lines, with_seed};

fn of_kind(kind: &str) -> impl Iterator<Item = &'static Case> {
    let cases: Vec<_> = recorded().iter().filter(|case| case.kind() == kind).collect();
    assert!(!cases.is_empty(), "no recording of {kind}");
    cases.into_iter()
}

fn steps(report: &Report) -> impl Iterator<Item = &Step> {
    report.incidents.iter().flat_map(|incident| &incident.causes).flat_map(|cause| &cause.steps)
}

fn text(report: &Report) -> String {
    steps(report).map(|step| format!("{} {}\n", step.text, step.commands.join(" "))).collect()
}

/// Returns the reports for all logs, and for each log alone.
fn reports(case: &Case) -> impl Iterator<Item = Report> {
    case.files.iter().map(slice::from_ref).chain([&case.files[..]]).map(report)
}

#[test]
fn a_slow_follower_needs_no_longer_timeout() {
    for seed in [1118, 1218] {
        let steps = text(with_seed(seed).report());
        assert!(steps.contains("a fast disk") && !steps.contains("--election-timeout"), "{steps}");
    }
}

#[test]
fn a_wrong_gossip_key_costs_no_data() {
    for case in of_kind("wrong-gossip-key") {
        assert!(text(case.report()).contains("encrypt"), "{}", case.name);
        assert!(reports(case).all(|report| steps(&report).all(|step| step.loses.is_none())), "{}", case.name);
    }
}

#[test]
fn the_server_that_logs_the_alarm_corrupt_is_not_taken_for_the_damaged_one() {
    let report = report(&with_seed(45119).files[..1]);
    let text = text(&report);
    assert!(text.contains("endpoint hashkv --cluster") && text.contains("alarm disarm"), "{text}");
    assert!(text.contains("whose hash differs") && text.contains("--down LOST_VOTERS"), "{text}");
}

#[test]
fn servers_with_a_wrong_token_never_replace_the_real_data() {
    for case in of_kind("wrong-token") {
        let victims = case.expected["faults"][0]["victims"].as_array().expect("a list");
        let victims = BTreeSet::from_iter(victims.iter().filter_map(|victim| victim.as_str()));

        let text = text(case.report());
        let lost = text.split(" --down ").filter_map(|rest| rest.split_once(" --for")).map(|(names, _)| names);
        let lost = BTreeSet::from_iter(lost.flat_map(|names| names.split(',')));
        assert_eq!(lost, victims, "{}: {text}", case.name);
    }
}

#[test]
fn an_alarm_that_returns_at_once_is_not_over() {
    let report = with_seed(1153).report();
    assert_eq!(report.main_incident().expect("an outage").to, None);
    assert!(report.remedy.contains("alarm disarm") && !report.remedy.contains("no alarm"), "{}", report.remedy);
}

#[test]
fn the_owner_of_a_certificate_is_blamed_and_not_the_server_that_refuses_it() {
    for case in of_kind("certificate-server-only") {
        let (report, victims) = (case.report(), case.expected["faults"][0]["victims"].as_array().expect("a list"));
        let causes = report.incidents.iter().flat_map(|incident| &incident.causes);
        let blamed = causes.filter(|cause| cause.code == Code::Certificate).flat_map(|cause| &cause.servers);
        let blamed: BTreeSet<&str> = blamed.map(|server| report.servers[*server].name.as_str()).collect();
        assert_eq!(blamed, victims.iter().filter_map(|victim| victim.as_str()).collect(), "{}", case.name);
        let text = text(report);
        assert!(text.contains("clientAuth") && text.contains("extendedKeyUsage"), "{}: {text}", case.name);
    }
}

#[test]
fn a_fault_that_is_still_open_comes_first_in_the_remedy() {
    for seed in [9212, 9213] {
        assert!(with_seed(seed).report().remedy.starts_with("Check the certificate"));
        // The restart counts as a fault if no line shows a planned stop.
        let is_kept = |line: &&str| ["shut", "signal"].iter().all(|word| !line.to_lowercase().contains(word));
        let cut = |(name, bytes): &(String, Vec<u8>)| {
            let kept: String = String::from_utf8_lossy(bytes).split_inclusive('\n').filter(is_kept).collect();
            (name.clone(), kept.into_bytes())
        };
        let report = report(&Vec::from_iter(with_seed(seed).files.iter().map(cut)));
        assert!(report.remedy.starts_with("Check the certificate"), "{}", report.text());
    }
}

#[test]
fn a_log_without_the_voters_or_the_program_gets_no_step_that_changes_an_address() {
    let files = &with_seed(26054).files;
    assert!(text(&report(files)).contains("member update"));

    let has_voters = |line: &str| ["voters", "quorum", "peers:"].iter().any(|word| line.contains(word));
    for files in [with_lines(files, |line| !has_voters(line)), with_lines(files, |line| !line.contains("data"))] {
        let text = text(&report(&files));
        assert!(!text.contains("member update") && text.contains("manual of etcd"), "{text}");
    }
}

/// No recording is of k3s. The line fills in the pattern of its `pkg/etcd/etcd.go`.
#[test]
fn k3s_gets_no_options_of_etcd() {
    let line = "time=\"2027-01-01T14:39:05Z\" level=info msg=\"Failed to test data store connection: this server is a not a \
                member of the etcd cluster. Found [zeus-0c1d2e3f=https://10.1.0.4:2380], expect: zeus-0c1d2e3f=10.1.0.9\"";
    let report = report(&[("k3s.log".to_owned(), line.into())]);

    assert!(report.remedy.contains("manual of k3s") && !report.remedy.contains("peer-urls"), "{}", report.remedy);
    assert!(steps(&report).all(|step| step.untried) && !report.without_names().full_text().contains("zeus"));
}

#[test]
fn the_old_members_stay_off_only_if_the_forced_cluster_is_wanted() {
    for case in of_kind("forced-cluster") {
        let steps = &case.report().main_incident().expect("an incident").causes[0].steps;
        let stops = steps.iter().any(|step| step.text.starts_with("Stop "));
        assert!(
            steps[0].text.contains("off, unless the recovery was a mistake") && !stops,
            "{}: {}",
            case.name,
            text(case.report())
        );
    }
}

#[test]
fn servers_that_a_forced_one_removed_are_no_second_fault() {
    for case in of_kind("forced-cluster").filter(|case| case.name.starts_with("etcd")) {
        let text = case.report().text();
        assert!(case.report().cause.text.contains("has removed") && !text.contains("Find out why"), "{text}");
    }
}

#[test]
fn servers_that_have_their_port_again_are_not_registered_anew() {
    for case in of_kind("port-changed").filter(|case| !case.expected["faults"][0]["to"].is_null()) {
        let report = case.report();
        let cause = &report.main_incident().expect("an outage").causes[0];
        for victim in case.expected["faults"][0]["victims"].as_array().expect("a list") {
            let victim = victim.as_str().expect("a name");
            let is_marked = cause.marks.iter().any(|mark| report.servers[mark.server].name == victim);
            assert!(is_marked && cause.text.contains(victim), "{}: {victim}", case.name);
        }
        assert!(report.remedy.starts_with("The cluster has a leader."), "{}: {}", case.name, report.remedy);
    }
}

#[test]
fn a_quota_that_is_still_reached_comes_before_an_earlier_election() {
    for case in of_kind("leader-isolated-then-quota").filter(|case| case.expected["faults"][1]["to"].is_null()) {
        assert!(case.report().cause.text.contains("quota"), "{}: {}", case.name, text(case.report()));
    }
}

#[test]
fn a_leader_that_may_be_frozen_is_resumed_before_a_damaged_follower_is_replaced() {
    for case in of_kind("log-damaged-follower-and-leader-frozen") {
        let remedy = &case.report().remedy;
        let Some(removal) = remedy.find("Ask advise") else { continue };

        let is_open = case.report().main_incident().is_some_and(|incident| incident.to.is_none());
        assert!(!is_open || remedy[..removal].contains("resume its machine"), "{}: {remedy}", case.name);
    }
}

#[test]
fn a_copy_of_another_member_is_replaced_and_the_original_stays() {
    let report = with_seed(15169).report();
    assert!(report.cause.text.starts_with("node1 runs under the ID of node2."), "{}", report.text());
    assert!(report.remedy.contains("--down node1 --for etcd"), "{}", report.remedy);
}

#[test]
fn an_original_that_panics_because_of_its_copy_keeps_its_data() {
    let remedy = &with_seed(18172).report().remedy;
    assert!(remedy.contains("--down cedar --for etcd"), "{remedy}");
    assert!(!remedy.contains("you are done"), "{remedy}");
    assert!(
        remedy.find("Stop birch and alder.").is_some_and(|at| Some(at) < remedy.find("Start birch and alder.")),
        "{remedy}"
    );
}

fn etcd_is_never_told_to_listen_at_a_name_or_to_advertise_a_loopback_address(part: Part) {
    for case in sweep(part) {
        for word in text(case.report()).split_whitespace() {
            let host = |flag: &str| Some(word.strip_prefix(flag)?.split_once("//")?.1.rsplit_once(':')?.0);
            let is_name = host("--listen-peer-urls=").is_some_and(|host| host.contains(char::is_lowercase));
            let is_local = host("--initial-advertise-peer-urls=").is_some_and(|host| host.starts_with("127."));
            assert!(!is_name && !is_local, "{}: {word}", case.name);
        }
    }
    assert!(with_seed(26034).report().remedy.contains("--listen-peer-urls=http://0.0.0.0:2380"));
}
test_in_two_parts!(etcd_is_never_told_to_listen_at_a_name_or_to_advertise_a_loopback_address);

#[test]
fn a_loopback_address_that_was_corrected_is_no_cause() {
    let case = of_kind("majority-killed").find(|case| case.name.starts_with("etcd-3.5")).expect("a recording");
    let change = |(name, bytes): &(String, Vec<u8>)| {
        let text = String::from_utf8_lossy(bytes);
        let line = text.lines().find(|line| line.contains("added-peer-peer-urls")).expect("a member");
        let (start, _) = line.split_once("://").expect("a URL");
        (name.clone(), text.replacen(line, &format!("{start}://127.0.0.1:2380\"]}}\n{line}"), 1).into_bytes())
    };
    let report = report(&Vec::from_iter(case.files.iter().map(change)));
    assert!(!report.text().contains("myself"), "{}", report.text());
}

#[test]
fn a_remedy_names_the_limit_or_file_of_its_fault() {
    for (kind, words) in [
        ("inodes-exhausted", "df -i"),
        ("disk-quota", "reached a quota"),
        ("file-size-limited", "LimitFSIZE"),
        ("certificate-other-key", "key belongs to the certificate"),
        ("tls-switched-off", "TLS"),
    ] {
        assert!(of_kind(kind).any(|case| case.report().remedy.contains(words)), "{kind}");
    }
    assert!(with_seed(26034).report().remedy.contains("getent hosts cp-a.peers"));
    assert!(with_seed(26054).report().remedy.contains("has lost its address"));
}

#[test]
fn a_cluster_that_stays_stopped_gets_no_all_clear() {
    let report = with_seed(26085).report();
    assert!(report.outcome() == Outcome::Failed && report.remedy.starts_with("Start "), "{}", report.text());
}

#[test]
fn a_cluster_without_an_intact_majority_is_left_to_advise() {
    let text = text(with_seed(28202).report());
    assert!(text.contains("raftarium advise") && text.contains("--down"), "{text}");
}

fn no_remedy_changes_the_members(part: Part) {
    const CHANGES: [&str; 7] = [
        "snapshot restore",
        "peers.json",
        "--force-new-cluster",
        "member remove",
        "member add",
        "remove-peer",
        " join ",
    ];

    for case in sweep(part).chain([with_seed(28202), with_seed(72059)]) {
        let mut commands = steps(case.report()).flat_map(|step| &step.commands);
        let changes = commands.any(|line| CHANGES.iter().any(|word| line.contains(word)));
        assert!(!changes, "{}: {}", case.name, text(case.report()));
    }
}
test_in_two_parts!(no_remedy_changes_the_members);

#[test]
fn no_timeout_is_advised_against_a_pause_that_can_have_been_long() {
    let text = text(with_seed(28079).report());
    assert!(text.contains("look for pauses") && !text.contains("stopgap"), "{text}");
}
