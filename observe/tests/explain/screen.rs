//! The printed answer: its length, its parts, and its outcome.

use std::sync::LazyLock;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_observe::{Code, Effect, Outcome, Report, Step};

use crate::cases::{self, Case, File, flat, report};

static EVERYDAY: LazyLock<Vec<Case>> = LazyLock::new(cases::everyday);

pub(crate) fn recordings(part: Part) -> impl Iterator<Item = &'static Case> {
    cases::sweep(part).chain(&*EVERYDAY)
}

/// Explains only the lines of a file that have one of these phrases.
fn excerpt((name, bytes): &File, phrases: &[&str]) -> Report {
    let text = String::from_utf8_lossy(bytes);
    let lines = text.split_inclusive('\n').filter(|line| phrases.iter().any(|phrase| line.contains(phrase)));
    report(&[(name.clone(), String::from_iter(lines).into_bytes())])
}

fn each_answer_fits_one_screen(part: Part) {
    for case in recordings(part) {
        let (report, text) = (case.report(), case.report().text());
        let steps = report.incidents.iter().flat_map(|incident| &incident.causes).flat_map(|cause| &cause.steps);
        let to_copy = Vec::from_iter(steps.flat_map(|step| step.commands.iter().chain([&step.text])));
        let is_to_copy = |line: &str| line.starts_with("raftarium ") || to_copy.iter().any(|text| text.contains(line));
        let fits = |line: &str| line.chars().count() <= 100 || is_to_copy(line.trim());

        // A planned stop that still lasts also has a step.
        let height = match report.cause.code {
            Code::NoFault if report.main_incident().is_some_and(|main| main.lasts) => 23,
            Code::NoFault => 20,
            _ => 30,
        };
        assert!(text.lines().count() <= height && text.lines().all(fits), "{}:\n{text}", case.name);
    }

    let too_high = recordings(part).filter(|case| case.report().text().lines().count() > 23).count();
    assert!(too_high * 10 < recordings(part).count(), "{too_high} answers need more than 24 rows with the prompt");
}
test_in_two_parts!(each_answer_fits_one_screen);

fn the_first_step_is_whole_and_a_cut_plan_says_so(part: Part) {
    for case in recordings(part).filter(|case| !matches!(case.report().cause.code, Code::NoFault | Code::NotInLog)) {
        let (text, full_text) = (flat(&case.report().text()), flat(&case.report().full_text()));
        let causes = &case.report().main_incident().expect("an incident").causes;
        let steps =
            Vec::from_iter(causes.iter().filter(|cause| cause.code != Code::NoFault).flat_map(|one| &one.steps));

        for (place, step) in steps.into_iter().enumerate() {
            let is_in = |text: &str| step.commands.iter().chain([&step.text]).all(|words| text.contains(&flat(words)));
            assert!(place > 0 || !step.untried || text.contains(Step::UNTRIED), "{}", case.name);
            assert!(is_in(&full_text), "{}: {full_text}", case.name);
            assert!(is_in(&text) || place > 0 && text.contains("more step"), "{}: {text}", case.name);
        }
    }
}
test_in_two_parts!(the_first_step_is_whole_and_a_cut_plan_says_so);

fn a_screen_that_starts_vault_also_unseals_it(part: Part) {
    for case in recordings(part).filter(|case| case.report().system.starts_with("Vault")) {
        let text = flat(&case.report().text());
        let starts = text.contains("1. Start ") || text.contains("1. Restart ");
        assert!(!starts || text.contains("unseal"), "{}: {text}", case.name);
    }
}
test_in_two_parts!(a_screen_that_starts_vault_also_unseals_it);

#[test]
fn a_quotation_shows_why_it_is_there() {
    let text = |name| flat(&cases::everyday_case(name).report().text());
    assert!(text("etcd-3.5.30-two-clusters").contains("starting local member cluster-id=88ff810dce71ca11"));
    assert!(text("vault-2.0.1-recovered-quick-rejoin").contains("A new start, shown by “proxy environment"));
    assert!(text("vault-2.0.1-recovered-quick-rejoin").contains("(“Nonvoter” can be out of date)"));
}

fn an_answer_that_ends_without_a_leader_names_advise(part: Part) {
    for case in recordings(part) {
        let report = case.report();
        if report.incidents.iter().any(|incident| incident.effect == Effect::NoLeader && incident.to.is_none()) {
            let text = flat(&report.text());
            let needs_backup = text.contains("no server with intact data");
            assert!(text.contains("raftarium advise --voters") || needs_backup, "{}: {text}", case.name);
        }
    }
}
test_in_two_parts!(an_answer_that_ends_without_a_leader_names_advise);

fn only_the_headline_gives_the_length_of_an_outage(part: Part) {
    for case in recordings(part) {
        let text = case.report().text();
        let mut opening = text.lines().take_while(|line| !line.is_empty());
        assert!(!opening.any(|line| line.starts_with("  ") && line.ends_with(')')), "{}: {text}", case.name);
    }
}
test_in_two_parts!(only_the_headline_gives_the_length_of_an_outage);

fn a_quoted_line_is_never_also_unexplained(part: Part) {
    for case in recordings(part) {
        let report = case.report();
        let causes = report.main_incident().into_iter().flat_map(|main| &main.causes);
        let quotes = Vec::from_iter(causes.flat_map(|cause| &cause.lines).chain(&report.lines));

        for line in report.warnings.iter().filter(|group| !group.explained).map(|group| &group.example) {
            let is_quoted = quotes.iter().any(|quote| quote.file == line.file && quote.line == line.line);
            assert!(!is_quoted, "{}: {}", case.name, line.text);
        }
    }
}
test_in_two_parts!(a_quoted_line_is_never_also_unexplained);

#[test]
fn an_unknown_panic_beside_another_cause_is_on_the_screen() {
    let case = cases::in_folder("").into_iter().find(|case| case.name == "recorded-slow-disk");
    let mut files = case.expect("a recording").files;
    let panic = r#"{"level":"fatal","ts":"2026-12-21T19:33:32.000Z","caller":"etcdserver/new.go:1","msg":"no luck"}"#;
    files[0].1.extend(format!("{panic}\n").bytes());

    let text = report(&files).text();
    assert!(text.contains("no luck"), "{text}");
}

#[test]
fn servers_that_cannot_start_have_failed() {
    for name in ["etcd-3.4.16-port-taken-on-all", "nomad-1.11.3-port-taken-single"] {
        let report = cases::everyday_case(name).report();
        assert_eq!(report.outcome(), Outcome::Failed, "{}", report.text());
    }
}

#[test]
fn a_failed_election_or_request_rules_out_a_reassuring_start() {
    for name in ["vault-2.0.1-peers-gone-excerpt", "consul-1.7.3-returning-server-excerpt"] {
        let report = cases::everyday_case(name).report();
        assert!(!report.state.contains("has a leader"), "{}", report.text());
        assert_eq!(report.outcome(), Outcome::Failed, "{}", report.text());
    }
}

#[test]
fn only_a_line_that_shows_a_leader_gives_a_good_outcome() {
    let healthy = cases::everyday_case("etcd-3.4.16-first-start-of-five");
    assert_eq!(healthy.report().outcome(), Outcome::Worked);

    let silent = excerpt(&healthy.files[0], &["etcd Version", "starting server", "starting member"]);
    assert_eq!(silent.outcome(), Outcome::Unknown, "{}", silent.text());
    assert!(silent.state.contains("don't show whether"), "{}", silent.text());
}

#[test]
fn other_files_are_counted_in_one_sentence() {
    let report = cases::everyday_case("etcd-3.4.23-support-bundle").report();
    assert!(report.text().contains("left out: 6 files") && !report.text().contains("kube-"), "{}", report.text());
    assert!(report.full_text().contains("kube-scheduler.log"), "{}", report.full_text());
}
