//! People often have only one log, or the last lines of each.

use raftarium_observe::{Certainty, Code, Outcome, Report};

use crate::cases::{File, last_lines, recorded, report, seconds, with_seed};

fn only(seed: u64, file: &str) -> Report {
    report(&Vec::from_iter(with_seed(seed).files.iter().filter(|(name, _)| name == file).cloned()))
}

fn tails(seed: u64) -> Report {
    report(&last_lines(&with_seed(seed).files, 50))
}

#[test]
fn a_server_that_did_not_restart_is_not_proved_to_have_lost_its_folder() {
    let report = only(18172, "a.log");
    assert!(
        report.cause.certainty == Certainty::Likely
            && !report.main_incident().expect("a fault").causes[0].against.is_empty(),
        "{}",
        report.text()
    );
}

#[test]
fn the_last_lines_of_a_server_that_cannot_start_deny_no_outage() {
    let (name, bytes) = with_seed(2058).files.iter().find(|(name, _)| name == "cedar.log").expect("the log");
    let lines = Vec::from_iter(bytes.split_inclusive(|byte| *byte == b'\n'));
    let report = report(&[(name.clone(), lines[lines.len() - 2..].concat())]);
    assert_eq!(report.headline, "This server saw no leader in all of this time");
}

#[test]
fn a_loss_soon_after_the_first_start_is_named() {
    let report = only(18108, "host2-consul.log");
    assert!(report.cause.text.contains("missed node3"), "{}", report.text());
}

#[test]
fn a_server_that_joins_stops_no_writes() {
    let text = only(18015, "a.log").cause.text;
    assert!(!text.contains("may have failed"), "{text}");
}

#[test]
fn an_election_just_before_the_end_closes_the_outage() {
    assert!(tails(18142).main_incident().expect("an outage").to.is_some());
}

#[test]
fn a_leader_without_a_name_does_not_take_over_from_itself() {
    let joined = with_seed(18122).files.iter().flat_map(|(_, bytes)| bytes).copied().collect();
    for report in [tails(18108), report(&[("all.log".to_owned(), joined)])] {
        assert!(report.gaps.is_empty(), "{}", report.text());
    }
}

#[test]
fn one_silent_machine_without_a_log_is_no_fault_of_the_network() {
    let others = with_seed(16005).files.iter().filter(|(name, _)| name != "192.168.106.27.log");
    let report = report(&Vec::from_iter(others.cloned()));
    assert!(report.cause.code == Code::NotInLog && report.text().contains("the log of etcd-2"), "{}", report.text());
}

#[test]
fn several_silent_machines_without_logs_are_no_fault_of_the_network() {
    let report = only(24502, "10.29.240.51.log");
    let rival = report.main_incident().and_then(|incident| incident.rival.as_ref()).map(|rival| rival.code);
    assert!(report.cause.code == Code::NotInLog && rival.is_some(), "{}", report.text());
}

#[test]
fn one_log_that_ends_with_requests_without_a_leader_denies_no_outage() {
    let mut checked = 0;
    for case in recorded() {
        let end = seconds(case.expected["end"].as_str().expect("a time"));
        let lasts = case.no_writes().any(|(from, to)| to.is_none() && end - from > 10.0);
        let fails = |file: &&File| {
            lasts
                && String::from_utf8_lossy(&file.1).lines().rev().take(5).any(|line| line.contains("No cluster leader"))
        };
        for file in case.files.iter().filter(fails) {
            let report = report(std::slice::from_ref(file));
            assert_eq!(report.outcome(), Outcome::Failed, "{}: {}", case.name, report.text());
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn a_leader_whose_log_ends_early_may_still_lead() {
    let mut checked = 0;
    for case in recorded().iter().filter(|case| case.name.starts_with("etcd-3.5") && case.kind() == "follower-isolated")
    {
        let fault = &case.expected["faults"][0];
        let victim = &case.expected["files"][fault["victims"][0].as_str().expect("a name")];
        let shorten = |(name, bytes): &File| {
            let end = fault[if victim == name { "to" } else { "from" }].as_str();
            let is_early =
                |line: &&str| line.split_once("\"ts\":\"").zip(end).is_none_or(|((_, time), end)| time < end);
            (
                name.clone(),
                String::from_iter(String::from_utf8_lossy(bytes).split_inclusive('\n').take_while(is_early)).into(),
            )
        };
        let report = report(&Vec::from_iter(case.files.iter().map(shorten)));
        if report.cause.text.contains("was the last leader") {
            assert!(report.cause.text.contains("or still led the others"), "{}", report.text());
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn logs_that_begin_after_a_restart_show_no_lost_packets() {
    let cause = report(&last_lines(&with_seed(42106).files, 100)).cause;
    assert_ne!(cause.code, Code::Network, "{}", cause.text);
}

#[test]
fn refused_connections_alone_admit_a_firewall() {
    let text = only(40109, "host1-consul.log").cause.text;
    assert!(text.contains("A firewall"), "{text}");
}

#[test]
fn the_next_leader_does_not_hand_over_to_itself() {
    let report = only(42115, "cp-c.log");
    let incident = report.incidents.iter().find(|one| one.causes[0].text.contains("gave the")).expect("a handover");
    assert!(incident.causes[0].text.starts_with("cp-a gave"), "{}", report.text());
    assert_eq!(incident.from, Some(incident.causes[0].lines[0].at));
}

#[test]
fn a_leader_that_is_the_only_voter_needs_no_other_server() {
    let report = only(2021, "a.log");
    assert_ne!(report.cause.code, Code::NoMajority, "{}", report.text());
}
