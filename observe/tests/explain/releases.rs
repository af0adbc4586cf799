//! A missing line is evidence only if the release would have written it.

use raftarium_observe::{Code, Effect, Report};

use crate::cases::{File, everyday_case, recorded, replaced, report, with_lines, with_seed};

fn lasts(report: &Report) -> bool {
    report.main_incident().expect("an incident").lasts
}

#[test]
fn an_alarm_lasts_only_if_its_end_would_be_logged_or_its_lines_go_on() {
    let old = &everyday_case("etcd-3.5.30-quota-cleared").files;
    let never_cleared = with_lines(old, |line| !line.contains("alarm disarmed"));
    let without_version = with_lines(&never_cleared, |line| !line.contains("etcd-version"));
    assert!(!lasts(&report(old)) && lasts(&report(&never_cleared)) && lasts(&report(&without_version)));

    let new = &everyday_case("etcd-3.6.6-quota-cleared").files;
    for report in [report(new), report(&with_lines(new, |line| !line.contains("etcd-version")))] {
        let first_step = &report.main_incident().expect("an alarm").causes[0].steps[0];
        assert!(!lasts(&report) && first_step.commands[0].ends_with("alarm list"), "{}", report.text());
    }
    assert!(lasts(everyday_case("etcd-3.6.6-quota-reached").report()));
}

#[test]
fn the_all_clear_admits_an_alarm_that_would_leave_no_line() {
    assert!(everyday_case("etcd-3.6.6-quota-reached-without-a-line").report().cause.text.contains("alarm list"));
    assert!(!everyday_case("etcd-3.4.16-first-start-of-five").report().text().contains("alarm"));
}

/// Every server refuses writes with this error while the alarm is on. Since 3.6, no other line announces the alarm.
#[test]
fn a_refused_write_shows_the_alarm_corrupt_but_not_the_damaged_server() {
    let files = &everyday_case("etcd-3.6.6-quota-reached").files;
    let files = replaced(files, "serving /health false due to an alarm", "failed to apply request");
    let files = with_lines(&files, |line| !line.contains("/health error"));
    let refusals = |(name, bytes): &File| {
        let refusal = |line: &str| match line.split_once("\"alarm\":") {
            Some((start, _)) => format!("{start}\"error\":\"etcdserver: corrupt cluster\"}}\n"),
            None => format!("{line}\n"),
        };
        (name.clone(), String::from_iter(String::from_utf8_lossy(bytes).lines().map(refusal)).into_bytes())
    };

    let report = report(&Vec::from_iter(files.iter().map(refusals)));
    assert_eq!(report.main_incident().map(|main| main.effect), Some(Effect::Split), "{}", report.text());
    assert!(report.remedy.contains("whose hash differs"), "{}", report.remedy);
}

#[test]
fn only_a_program_that_times_its_disk_can_rule_it_out() {
    let stalls = recorded().iter().filter(|case| case.kind() == "leader-frozen");
    let stalls = Vec::from_iter(stalls.filter(|case| case.report().cause.code == Code::LeaderStalled));
    let rule_out =
        Vec::from_iter(stalls.iter().filter(|case| case.report().cause.text.contains("No line blames its disk")));

    assert!(!rule_out.is_empty() && rule_out.len() < stalls.len());
    assert!(rule_out.iter().all(|case| case.name.starts_with("etcd")));
}

#[test]
fn a_silent_start_of_an_old_release_can_be_the_load_of_a_snapshot() {
    let case = with_seed(9404);
    assert_eq!(case.report().cause.code, Code::CannotStart);

    let with_snapshot = report(&replaced(&case.files, "initial configuration", "restored from snapshot"));
    assert_ne!(with_snapshot.cause.code, Code::CannotStart, "{}", with_snapshot.text());
}
