//! `tests/outages/answers.txt` has the answer for each case, also the wrong ones. A change of the rules shows as its
//! diff. No test demands a score, because that would reward rules that fit a single case.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::LazyLock;
use std::{env, fs, thread};

use raftarium_kit::{Part, skip, test_in_two_parts};
use raftarium_observe::Certainty;
use serde_json::{Value, json};

use crate::cases::{self, Case, OUTAGES};
use crate::judge::{self, Judgement};

const COLUMNS: [&str; 6] = ["name", "truth", "answer", "certainty", "judgement", "remarks"];
const CERTAINTIES: [&str; 3] = ["proved", "likely", "unknown"];

static UNPACKED: LazyLock<Vec<Case>> =
    LazyLock::new(|| cases::known().into_iter().chain([cases::names_swapped()]).chain(cases::everyday()).collect());

/// Returns the cases in the variable's folder.
fn in_variable(variable: &str) -> Vec<Case> {
    env::var_os(variable).into_iter().flat_map(cases::in_folder).collect()
}

/// Returns the cases of the repository.
fn stored() -> Vec<&'static Case> {
    let new = BTreeSet::from_iter(in_variable("RAFTARIUM_NEW_OUTAGES").into_iter().map(|case| case.name));
    cases::recorded().iter().filter(|case| !new.contains(&case.name)).chain(&*UNPACKED).collect()
}

/// The widths are fixed, so that a new line changes no other one.
fn aligned([name, truth, answer, certainty, judgement, remarks]: [&str; 6]) -> String {
    format!("{name:64} | {truth:17} | {answer:17} | {certainty:9} | {judgement:9} | {remarks}").trim_end().to_owned()
}

fn row(case: &Case) -> String {
    let word = |value: &Value| value.as_str().expect("a word").to_owned();
    let cause = &case.report().cause;
    aligned([
        &case.name,
        &word(&case.expected["cause"]["code"]),
        &word(&json!(cause.code)),
        &word(&json!(cause.certainty)),
        Judgement::of(case).word(),
        &judge::remarks(case).join(", "),
    ])
}

/// Returns the rows of these cases, and uses all cores.
fn rows(cases: &[&Case]) -> Vec<String> {
    // Each case keeps its report.
    let cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        for core in 0..cores {
            scope.spawn(move || cases.iter().skip(core).step_by(cores).for_each(|case| _ = case.report()));
        }
    });
    cases.iter().map(|case| row(case)).collect()
}

fn cell<'r>(row: &'r str, column: &str) -> &'r str {
    let place = COLUMNS.iter().position(|name| *name == column).expect("a column");
    row.split('|').nth(place).expect("a cell").trim()
}

/// Returns the whole file: the totals, and then the rows.
fn table(rows: &[String]) -> String {
    let mut text = format!("{} cases. README.md describes the columns.\n\n", rows.len());
    for judgement in Judgement::ALL.map(Judgement::word) {
        let judged = Vec::from_iter(rows.iter().filter(|row| cell(row, "judgement") == judgement));
        let count = |certainty| judged.iter().filter(|row| cell(row, "certainty") == certainty).count();
        let counts = CERTAINTIES.map(|certainty| format!("{} {certainty}", count(certainty)));
        text += &format!("{judgement}: {} ({})\n", judged.len(), counts.join(", "));
    }

    let remarks = rows.iter().filter(|row| !cell(row, "remarks").is_empty()).count();
    format!("{text}with remarks: {remarks}\n\n{}\n{}\n", aligned(COLUMNS), rows.join("\n"))
}

fn generated_file_has_the_answer_for_each_case(part: Part) {
    /// The quick part compares one in so many rows.
    const STEP: usize = 16;
    let (path, cases) = (Path::new(OUTAGES).join("answers.txt"), stored());

    if raftarium_kit::should_update() {
        if part == Part::Quick {
            fs::write(path, table(&rows(&cases))).expect("a writable file");
        }
        return;
    }

    let advice = "Write answers.txt anew with `cargo xtask generate`, and read its diff";
    let text = fs::read_to_string(path).expect("the answers").replace("\r\n", "\n");
    let rows = Vec::from_iter(text.lines().filter(|line| line.contains('|')).skip(1).map(str::to_owned));
    let names = rows.iter().map(|row| cell(row, "name"));
    assert!(names.eq(cases.iter().map(|case| &case.name)), "The cases differ. {advice}");
    assert!(text == table(&rows), "The totals differ. {advice}");

    let mut changes = String::new();
    for (case, old) in part.sample(cases.into_iter().zip(rows), STEP) {
        let new = row(case);
        if new != old {
            changes += &format!("- {old}\n+ {new}\n");
        }
    }
    assert!(changes.is_empty(), "{changes}{advice}");
}
test_in_two_parts!(generated_file_has_the_answer_for_each_case);

#[test]
fn no_wrong_cause_is_proved_in_other_folders() {
    let cases = Vec::from_iter(["RAFTARIUM_OUTAGES", "RAFTARIUM_NEW_OUTAGES"].into_iter().flat_map(in_variable));
    if cases.is_empty() {
        return skip("the outages in another folder", "RAFTARIUM_OUTAGES names no cases");
    }
    println!("{}", table(&Vec::from_iter(cases.iter().map(row))));

    for case in &cases {
        let is_proved = case.report().cause.certainty == Certainty::Proved;
        assert!(!is_proved || Judgement::of(case) != Judgement::Wrong, "{}", row(case));
    }
}
