//! A server that has left the cluster has no lasting incident, is no part of a later cause, and appears in no step.

use raftarium_observe::{Code, Report, Step};

use crate::cases::{File, everyday_case, flat, last_lines, recorded, report, with_lines, with_seed};

/// The recordings in which servers leave, each with these servers.
const DEPARTURES: [(&str, &[&str]); 6] = [
    ("vault-2.0.1-replaced", &["s3"]),
    ("vault-2.0.1-replaced-down", &["s3"]),
    ("vault-2.0.1-replaced-sealed", &["s3"]),
    ("nomad-1.11.3-replaced", &["s3"]),
    ("nomad-1.11.3-all-replaced", &["s1", "s2", "s3"]),
    ("etcd-3.4.16-all-replaced", &["s1", "s2", "s3"]),
];

pub(crate) fn steps(report: &Report) -> impl Iterator<Item = &Step> {
    report.incidents.iter().flat_map(|incident| &incident.causes).flat_map(|cause| &cause.steps)
}

pub(crate) fn names(text: &str, server: &str) -> bool {
    text.split(|sign: char| sign.is_whitespace() || ",.".contains(sign)).any(|word| word == server)
}

fn assert_has_left(report: &Report, server: &str) {
    let lasting = report.incidents.iter().filter(|incident| incident.lasts).flat_map(|incident| &incident.causes);
    let mut blamed = lasting.flat_map(|cause| &cause.servers).map(|place| &report.servers[*place].name);

    let is_named = blamed.any(|name| name == server)
        || names(&report.state, server)
        || steps(report).any(|step| names(&step.to_string(), server));
    assert!(!is_named, "{server}: {}", report.full_text());
}

pub(crate) fn without(files: &[File], log: &str) -> Vec<File> {
    files.iter().filter(|(name, _)| name != log).cloned().collect()
}

/// Returns one log of these lines.
fn log(name: &str, lines: &[&str]) -> File {
    (name.to_owned(), format!("{}\n", lines.join("\n")).into_bytes())
}

#[test]
fn a_server_that_has_left_stays_out_of_the_answer_whichever_log_is_missing() {
    for (name, gone) in DEPARTURES {
        let case = everyday_case(name);
        gone.iter().for_each(|server| assert_has_left(case.report(), server));

        for (log, _) in case.files.iter().filter(|_| case.files.len() > 1) {
            let report = report(&without(&case.files, log));
            gone.iter().for_each(|server| assert_has_left(&report, server));
        }
    }
}

#[test]
fn an_outage_after_a_replacement_is_the_answer() {
    // The recording, its cause, and the start of its remedy.
    for (name, cause, remedy) in [
        ("vault-2.0.1-replaced", "2 of 3 servers didn't run: s1 and s2.", "The cluster has a leader."),
        ("nomad-1.11.3-replaced", "2 of 3 servers didn't run: s1 and s2.", "The cluster has a leader."),
        ("vault-2.0.1-replaced-down", "2 of 3 servers don't run: s1 and s2.", "Start s1 and s2."),
        ("vault-2.0.1-replaced-sealed", "2 of 3 servers are sealed: s1 and s2.", "On s1 and s2, unseal"),
    ] {
        let report = everyday_case(name).report();
        assert!(report.cause.text.starts_with(cause) && report.remedy.starts_with(remedy), "{}", report.full_text());
    }
}

#[test]
fn a_leader_that_still_calls_a_removed_server_shows_no_cause() {
    // After a rotation, the log of v4 has only its last run, and lacks the recovery.
    let (old, new) = everyday_case("vault-2.0.1-recovered-restarted").files.split_at(3);
    let text = flat(&report(&[old, &last_lines(new, 53)].concat()).full_text());

    assert!(!text.contains("recovered by force"), "{text}");
    assert!(!text.contains("couldn't reach v3") && !text.contains("A majority seems"), "{text}");
}

#[test]
fn the_only_log_of_a_server_that_has_left_shows_no_outage() {
    let report = report(&everyday_case("nomad-1.11.3-all-replaced").files[..1]);
    assert!(report.incidents.iter().all(|incident| !incident.lasts), "{}", report.full_text());
}

#[test]
fn an_outdated_list_at_a_start_undoes_no_removal() {
    // vault-1 is down during the removal of vault-2, and starts with the list from before it.
    assert_has_left(with_seed(53102).report(), "vault-2");
}

#[test]
fn a_server_that_joins_again_is_gone_only_in_between() {
    // The autopilot removes walrus-a. Then narwhal-b is killed, and both return before all are stopped.
    let report = everyday_case("consul-1.7.3-outages-then-shutdown").report();
    let outage = report.incidents.iter().find(|incident| incident.causes[0].code == Code::NoMajority);

    assert!(!names(&outage.expect("an outage").causes[0].text, "walrus-a"), "{}", report.full_text());
    assert!(names(&report.remedy, "walrus-a"), "{}", report.full_text());
}

#[test]
fn a_server_that_died_before_the_autopilot_removed_it_is_no_planned_stop() {
    let report = with_seed(56050).report();
    assert_has_left(report, "cp-a");
    assert!(report.cause.code == Code::NotInLog && report.remedy.contains("enough voters"), "{}", report.text());
}

#[test]
fn an_emptied_server_has_not_left_with_its_old_id() {
    let report = with_seed(16137).report();
    assert!(report.state.ends_with("the fault on nomad-2 remains"), "{}", report.text());
}

/// No recording is of rqlite, which hides the lists of Raft. The lines fill in the patterns of its `store/store.go`.
#[test]
fn rqlite_removes_and_adds_servers_without_a_list() {
    let before = [
        "[store] 2027/01/01 12:00:00 this node (ID=one) is now Leader",
        "[store] 2027/01/01 12:00:05 node with ID two, at 10.0.0.2:4002, joined successfully as voter",
        "[store] 2027/01/01 12:00:06 node with ID three, at 10.0.0.3:4002, joined successfully as voter",
    ];
    let miss = |time: &str| {
        format!(
            "[raft] 2027/01/01 {time} [ERROR] failed to heartbeat to: peer=10.0.0.3:4002 error=\"dial tcp \
             10.0.0.3:4002: connect: connection refused\""
        )
    };
    let (first, later) = (miss("12:01:00"), miss("12:05:00"));
    let removal = "[store] 2027/01/01 12:01:05 node three removed successfully";
    let addition = "[store] 2027/01/01 12:03:00 node with ID three, at 10.0.0.3:4002, joined successfully as voter";
    let answer = |lines: &[&str]| report(&[log("one.log", &[&before[..], lines].concat())]);

    assert_has_left(&answer(&[&first, removal]), "three");
    for report in [answer(&[&first]), answer(&[&first, removal, addition, &later])] {
        assert!(report.state.ends_with("the fault on three remains"), "{}", report.full_text());
    }
}

#[test]
fn no_step_starts_a_server_beside_a_forced_one() {
    for case in recorded().iter().filter(|case| case.kind() == "forced-cluster") {
        let forced = case.expected["faults"][0]["victims"][0].as_str().expect("a name");
        let starts = |step: &&Step| ["Start ", "Restart ", "unseal"].iter().any(|word| step.text.contains(word));

        let mut started = steps(case.report()).filter(starts);
        assert!(started.all(|step| step.server.as_deref() == Some(forced)), "{}", case.report().full_text());
    }
}

#[test]
fn the_start_of_a_majority_has_the_condition_that_nobody_has_recovered_the_cluster() {
    let before =
        with_lines(&everyday_case("vault-2.0.1-recovered").files, |line| line < "2027-01-04T16:09:11" && line > "2");
    let down = everyday_case("vault-2.0.1-replaced-down").report();
    let sealed = everyday_case("vault-2.0.1-replaced-sealed").report();

    for report in [&report(&before), down, sealed] {
        assert!(
            flat(&report.text()).contains("Stop here if the cluster has since been recovered"),
            "{}",
            report.text()
        );
    }
}

#[test]
fn an_outage_names_a_command_with_the_present_voters() {
    // A sealed server isn't lost.
    for (name, lost) in [("vault-2.0.1-replaced-down", "s1,s2"), ("vault-2.0.1-replaced-sealed", "LOST_VOTERS")] {
        let command = format!("raftarium advise --voters s1,s2,s4 --down {lost} --for vault\n");
        let report = everyday_case(name).report();
        for text in [report.text(), report.full_text()] {
            assert_eq!(text.matches(&command).count(), 1, "{text}");
        }
        assert!(!report.clone().without_names().text().contains("s1,s2"));
    }
}
