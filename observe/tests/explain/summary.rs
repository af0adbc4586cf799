//! The first sentence tells the state at the end of the logs, and the outcome agrees with the rest of the answer.

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_observe::{Code, Doing, Effect, Ending, Incident, Lane, Outcome, Report, explain};

use crate::cases::{self, Case, everyday_case, flat, logs, report, seconds, with_seed};
use crate::laws::{less_of, within};

/// Our sentences about failed writes and differing data have one of these phrases.
const HARM: [&str; 9] = [
    "writes may have failed",
    "writes failed",
    "writes that failed",
    "writes still fail",
    "no writes",
    "refused writes",
    "different data",
    "servers differ",
    "share one history",
];

fn is_outage(incident: &Incident) -> bool {
    incident.effect != Effect::SomeServers
}

/// Returns the reports of a recording's whole logs, and of a random part of them.
fn whole_and_part(case: &Case) -> impl Iterator<Item = Report> {
    let (_, files) = less_of(case, &mut Random::new(case.seed()));
    [case.report().clone()].into_iter().chain(explain(logs(&files).expect("readable files")))
}

fn an_answer_with_failed_writes_or_differing_data_is_never_good(part: Part) {
    let mut mentions = 0;
    for case in cases::sweep(part) {
        for report in whole_and_part(case).chain(case.files.chunks(1).take(1).map(report)) {
            mentions += assert_outcome_fits(&report);
        }
    }
    mentions += cases::everyday().iter().map(|case| assert_outcome_fits(case.report())).sum::<usize>();
    assert!(mentions > 0);
}
test_in_two_parts!(an_answer_with_failed_writes_or_differing_data_is_never_good);

/// Returns how many of the phrases about harm the answer has.
fn assert_outcome_fits(report: &Report) -> usize {
    let causes = report.incidents.iter().flat_map(|incident| &incident.causes).map(|cause| &cause.text);
    let headlines = report.incidents.iter().map(|incident| &incident.headline);
    let all = Vec::from_iter(causes.chain(headlines).chain([&report.state, &report.cause.text]).cloned()).join(" ");
    let mentions = HARM.iter().filter(|words| all.to_lowercase().contains(*words)).count();

    let has_outage = report.incidents.iter().any(is_outage);
    assert!(report.outcome() != Outcome::Worked || mentions == 0, "{}", report.full_text());
    assert!(report.outcome() == Outcome::Failed || !has_outage, "{}", report.full_text());
    let ends_with =
        |lane: &Lane, states: &[Doing]| lane.stretches.last().is_some_and(|last| states.contains(&last.state));
    let all_are_out = report.servers.iter().all(|lane| ends_with(lane, &[Doing::Down, Doing::Alone]));
    assert!(!all_are_out || !report.state.contains("cluster has a leader"), "{}", report.full_text());

    let is_open = report.incidents.iter().any(|incident| incident.to.is_none());
    assert!(report.ending != Ending::Leader || !(is_open || all_are_out), "{}", report.full_text());
    assert!(report.ending != Ending::Outage || is_open, "{}", report.full_text());
    assert!(report.outcome() != Outcome::Worked || report.ending == Ending::Leader, "{}", report.full_text());
    let denies_leader = all.contains("No line shows that the cluster had a leader");
    assert!(!denies_leader || report.ending != Ending::Leader, "{}", report.full_text());
    assert!(flat(&report.text()).starts_with(&report.state), "{}", report.text());
    mentions
}

/// The logs are cut at the end of each time without writes, so that each outage once lasts.
fn a_finished_incident_never_hides_one_that_lasts(part: Part) {
    let mut with_both = 0;
    let sample =
        cases::sweep(part).chain([with_seed(28076), everyday_case("etcd-3.5.30-old-stop-then-majority-killed")]);
    for case in sample {
        let ends = case.no_writes().filter_map(|(_, to)| Some((to? * 1000.0) as u64 % 86_400_000));
        let cut = ends.filter_map(|end| explain(logs(&within(&case.files, &(0..end - 500))).ok()?).ok());

        for report in cut.chain([case.report().clone()]) {
            let Some(main) = report.main_incident() else { continue };
            let is_planned = |incident: &Incident| incident.causes[0].code == Code::NoFault && !is_outage(incident);
            let lasting = Vec::from_iter(report.incidents.iter().filter(|one| one.lasts && !is_planned(one)));
            let is_down = lasting.iter().any(|incident| incident.to.is_none());

            assert!(lasting.is_empty() || main.lasts || main.to.is_none(), "{}: {}", case.name, report.text());
            // The fault that has led to an open outage can come before that outage, if its servers aren't back.
            let is_root = main.lasts && !matches!(main.causes[0].code, Code::NoFault | Code::NotInLog);
            assert!(!is_down || main.to.is_none() || is_root, "{}: {}", case.name, report.text());
            assert!(!is_down || !report.state.contains("has a leader"), "{}: {}", case.name, report.text());
            with_both += usize::from(is_down && report.incidents.iter().any(|one| is_outage(one) && !one.lasts));
        }
    }
    assert!(with_both > 0);
}
test_in_two_parts!(a_finished_incident_never_hides_one_that_lasts);

/// The starved leader wins another election, and loses its leadership again a second before its log ends.
#[test]
fn a_relapse_without_a_known_cause_does_not_hide_the_fault_before_it() {
    let case = with_seed(13122);
    let alone = report(&Vec::from_iter(case.files.iter().filter(|(name, _)| name.contains("infra0")).cloned()));
    assert!(alone.cause.code == Code::LeaderStalled && alone.state.contains("no leader"), "{}", alone.text());
}

fn no_healed_fault_is_said_to_last(part: Part) {
    /// A server reports a timeout this many seconds after the request.
    const DELAY: f64 = 5.0;

    for case in cases::sweep(part) {
        let report = case.report();
        let last_line = report.servers.iter().flat_map(|lane| &lane.stretches).map(|stretch| stretch.to).max();
        let end = seconds(&last_line.expect("a line").to_string());

        let mut faults = case.expected["faults"].as_array().expect("a list").iter();
        let is_open = faults.any(|fault| fault["to"].as_str().is_none_or(|to| seconds(to) > end - DELAY));
        let remains = report.incidents.iter().any(|incident| incident.lasts && incident.to.is_some());
        assert!(is_open || !remains, "{}: {}", case.name, report.text());
    }
}
test_in_two_parts!(no_healed_fault_is_said_to_last);

#[test]
fn the_last_lines_of_one_stopped_server_do_not_show_that_the_cluster_is_stopped() {
    let log = Vec::from_iter(with_seed(3007).files.iter().filter(|(name, _)| name.contains("nomad03")).cloned());
    let tails = (1..40).filter_map(|lines| explain(logs(&cases::last_lines(&log, lines)).ok()?).ok());
    let alone = Vec::from_iter(tails.filter(|tail| tail.servers.len() == 1 && tail.cause.text.contains("stopped")));

    assert!(!alone.is_empty());
    for report in alone {
        let state = format!("At the end of the logs, {} is stopped", report.servers[0].name);
        assert_eq!((report.ending, &report.state), (Ending::Unknown, &state));
        assert!(report.cause.text.contains("If it is the only voter"), "{}", report.text());
    }
}

/// The line about the newer term is a late one from the server's earlier leadership.
#[test]
fn a_new_leader_that_goes_on_replicating_has_not_stepped_down_at_the_end_of_its_log() {
    let report = with_seed(31047).report();
    assert_eq!((report.ending, report.gaps.len()), (Ending::Leader, 1), "{}", report.text());
}

/// The stop of this server has ended the majority.
#[test]
fn the_log_of_a_stopped_server_does_not_show_that_the_leader_goes_on() {
    let log = with_seed(2028).files.iter().filter(|(name, _)| name.contains("host3"));
    let report = report(&Vec::from_iter(log.cloned()));
    assert!(report.ending == Ending::Unknown && !report.state.contains("has a leader"), "{}", report.text());
}

#[test]
fn the_log_of_a_leader_that_was_sealed_does_not_show_that_the_cluster_worked() {
    let log = "2026-03-02T10:00:00.011Z [INFO]  storage.raft: entering leader state: leader=\"Node at a:8201 [Leader]\"
2026-03-02T10:00:00.300Z [INFO]  core: post-unseal setup complete
2026-03-02T10:20:00.000Z [INFO]  core: marked as sealed
2026-03-02T10:20:00.600Z [INFO]  core: vault is sealed
";
    let voters = ["a", "b", "c"].map(|id| format!("{{Suffrage:Voter ID:{id} Address:{id}:8201}}")).join(" ");
    let start = format!(
        "2026-03-02T09:59:55.000Z [INFO]  storage.raft: initial configuration: index=9 servers=\"[{voters}]\"\n"
    );

    let report = report(&[("a.log".into(), (start + log).into())]);
    assert_eq!((report.outcome(), report.ending), (Outcome::Unknown, Ending::Unknown), "{}", report.text());
}

#[test]
fn a_leader_that_only_its_late_heartbeats_reveal_is_not_denied() {
    let log = "2025-05-06 11:46:53.381839 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 91ms)";
    let report = report(&[("a.log".into(), log.into())]);
    assert_eq!((report.ending, report.cause.code), (Ending::Leader, Code::NotInLog), "{}", report.text());
    assert_outcome_fits(&report);
}

#[test]
fn the_first_sentence_and_the_outcome_agree() {
    use Outcome::{Failed, Unknown, Worked};

    let cases = [
        (with_seed(45119), Failed, Ending::Outage, "At the end of the logs, the servers have different data"),
        (with_seed(26085), Failed, Ending::Outage, "At the end of the logs, the cluster is stopped"),
        (with_seed(1153), Failed, Ending::Outage, "At the end of the logs, writes still fail or wait"),
        (
            with_seed(9009),
            Unknown,
            Ending::Unknown,
            "At the end of the logs, the cluster has a leader, but writes may have failed",
        ),
        (
            with_seed(1127),
            Worked,
            Ending::Leader,
            "At the end of the logs, the cluster has a leader, but the fault on etcd01 remains",
        ),
        (
            everyday_case("consul-1.7.3-same-node-name"),
            Failed,
            Ending::Leader,
            "After 1 outage, the cluster has a leader at the end of the logs",
        ),
        (
            everyday_case("etcd-3.4.16-first-start-of-five"),
            Worked,
            Ending::Leader,
            "At the end of the logs, the cluster has a leader",
        ),
    ];
    for (case, outcome, ending, state) in cases {
        let report = case.report();
        assert_eq!((report.outcome(), report.ending, &*report.state), (outcome, ending, state), "{}", case.name);
    }
}

#[test]
fn after_several_incidents_the_first_sentence_tells_the_last_state() {
    const ALL: usize = usize::MAX;

    // The recording, the number of its last lines, and the end of the first sentence.
    let cases = [
        ("consul-1.7.3-outages-then-shutdown", ALL, "the cluster is stopped"),
        ("consul-1.7.3-two-killed-in-turn", 20, "dugong-c found no leader"),
        ("consul-1.7.3-two-killed-in-turn", 5, "dugong-c found no leader"),
        (
            "consul-1.7.3-outages-then-all-restarted",
            60,
            "After 1 outage, the cluster has a leader at the end of the logs",
        ),
        ("etcd-3.5.30-follower-stays-dead-after-outage", ALL, "but the fault on lemur-prod remains"),
        ("etcd-3.5.30-first-start", 20, "the cluster has a leader"),
        ("etcd-3.5.30-quota-then-shutdown", ALL, "the cluster is stopped"),
    ];
    for (name, lines, end) in cases {
        let report = report(&cases::last_lines(&everyday_case(name).files, lines));
        assert!(report.state.ends_with(end), "{name}: {}", report.text());
    }
}

#[test]
fn a_server_that_runs_again_is_no_part_of_the_outage_that_lasts() {
    let report = everyday_case("etcd-3.5.30-one-is-back-after-shutdown").report();
    assert!(report.remedy.starts_with("Start lemur-prod and okapi-prod."), "{}", report.text());
    assert!(report.cause.text.starts_with("2 of 3") && !report.remedy.contains("crash"), "{}", report.text());
}

#[test]
fn each_incident_is_listed_once_and_begins_with_its_first_line() {
    let report = everyday_case("etcd-3.5.30-quota-then-shutdown").report();
    let with = |code| Vec::from_iter(report.incidents.iter().filter(|incident| incident.causes[0].code == code));

    let ([_], [alarm]) = (&with(Code::LeaderStalled)[..], &with(Code::Quota)[..]) else {
        panic!("{}", report.full_text())
    };
    assert_eq!(alarm.from, Some(alarm.causes[0].lines[0].at));
}

#[test]
fn requests_that_fail_before_the_first_election_alarm_nobody() {
    let case = everyday_case("consul-1.7.3-start-without-first-lines");
    let log = String::from_utf8_lossy(&case.files[0].1);
    let election = log.find("heartbeat timeout reached").expect("an election");
    let start = log[..election].rfind('\n').map_or(0, |end| end + 1);

    let time = log[start..].split_whitespace().next().expect("a time");
    let refusal =
        format!("{time} [ERROR] agent.anti_entropy: failed to sync remote state: error=\"No cluster leader\"\n");
    let report = report(&[("a.log".to_owned(), [&log[..start], &refusal, &log[start..]].concat().into_bytes())]);

    assert_eq!((report.outcome(), report.cause.code), (Outcome::Worked, Code::NoFault), "{}", report.text());
    assert_eq!(report.headline, "At the end of the logs, the cluster has a leader");
}

#[test]
fn an_old_stop_is_one_line_beside_the_outage_that_lasts() {
    let report = everyday_case("etcd-3.5.30-old-stop-then-majority-killed").report();
    let [old, lasting] = &report.incidents[..] else { panic!("{}", report.full_text()) };

    assert!(lasting.lasts && !old.lasts && report.cause.text == lasting.causes[0].text, "{}", report.text());
    assert!(report.text().lines().any(|line| line.contains(&old.headline)), "{}", report.text());
    assert!(old.causes[0].lines.iter().all(|line| !line.text.contains("skipped")), "{:?}", old.causes[0].lines);
}
