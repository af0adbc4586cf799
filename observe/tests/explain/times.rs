//! A server is down from its real end, even if its log doesn't give the time.

use raftarium_observe::{Doing, Moment};

use crate::cases::{Case, seconds, with_seed};

/// Returns the seconds from the first fault of a case to a moment.
fn after_fault(case: &Case, at: Moment) -> f64 {
    seconds(&at.to_string()) - seconds(case.expected["faults"][0]["from"].as_str().expect("a time"))
}

#[test]
fn a_crash_without_a_time_is_dated_by_the_other_servers() {
    let case = with_seed(9222);
    let [incident] = &case.report().incidents[..] else { panic!("{}", case.report().text()) };
    assert!(case.report().warnings.iter().all(|group| group.explained), "{}", case.report().text());
    assert_eq!(incident.causes[0].marks.len(), 2);
    for mark in &incident.causes[0].marks {
        assert!((0.0..1.0).contains(&after_fault(case, mark.from)), "{mark:?}");
        let lane = &case.report().servers[mark.server];
        assert!(lane.stretches.iter().any(|one| one.state == Doing::Down && one.from == mark.from), "{lane:?}");
    }
}

#[test]
fn a_server_that_is_killed_soon_after_its_start_is_down_from_then_to_the_end() {
    let case = with_seed(9006);
    let report = case.report();
    assert_eq!(report.incidents.len(), 1, "{}", report.text());
    let lane = report.servers.iter().find(|lane| lane.name == "vault-2").expect("the victim");
    let down: Vec<_> = lane.stretches.iter().filter(|one| one.state == Doing::Down).collect();
    // Vault is sealed at its first start.
    assert!((0.0..1.0).contains(&after_fault(case, down[1].from)), "{down:?}");
    assert!(down.last().map(|one| one.to) >= report.incidents[0].to, "{down:?}");
}
