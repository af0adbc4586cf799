//! Without a cause, the answer begins with the symptom, and quotes its line whole.

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_observe::Code;

use crate::cases::{self, everyday_case, flat, report};

fn an_answer_without_a_cause_has_its_first_line_whole_on_the_screen(part: Part) {
    for case in cases::sweep_all(part).filter(|case| case.report().cause.code == Code::NotInLog) {
        let report = case.report();
        let Some(line) = report.lines.first() else { continue };

        let without_spaces = |text: &str| text.replace(char::is_whitespace, "");
        assert!(without_spaces(&report.text()).contains(&without_spaces(&report.said(line))), "{}", report.text());
        assert!(!report.cause.text.starts_with("These logs don't"), "{}: {}", case.name, report.text());
    }
}
test_in_two_parts!(an_answer_without_a_cause_has_its_first_line_whole_on_the_screen);

#[test]
fn a_failed_lookup_is_the_symptom_and_not_the_cause() {
    let report = everyday_case("vault-2.0.1-peers-gone-both-names-too").report();

    assert_eq!(report.cause.code, Code::NotInLog);
    assert!(report.cause.text.starts_with("vault-0 couldn't resolve the name of"), "{}", report.text());
    assert!(report.lines[0].text.contains("lookup"), "{}", report.text());
}

#[test]
fn the_middle_of_a_long_error_is_quoted() {
    let hosts = Vec::from_iter((0..12).map(|number| format!("vault-{number}.vault-internal.shop.svc"))).join(", ");
    let error = format!(
        "Put \"https://10.0.0.1:8200/v1/sys/storage/raft/bootstrap/challenge\": x509: certificate is valid for {hosts}, not vault"
    );
    let line = format!("2027-01-01T14:39:05.542Z [WARN]  core: join attempt failed: error=\"{error}\"\n");

    let report = report(&[("stdin".to_owned(), line.into_bytes())]);
    assert!(report.cause.text.starts_with("This server reported “join attempt failed”"), "{}", report.text());
    assert!(flat(&report.text()).contains(&error), "{}", report.text());
}
