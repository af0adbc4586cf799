use std::fs;
use std::path::{Path, PathBuf};

use super::*;
use crate::explain::read::line::Line;
use crate::explain::read::warnings::{BURSTS, TEXTS, Warnings, words};
use crate::explain::report::warnings::text;
use crate::moment::Duration;

const REFUSED: &str = r#"{"level":"warn","msg":"prober detected unhealthy status","error":"dial tcp 127.0.0.1:2380: connect: connection refused"}"#;
const TOKEN: &str = r#"{"level":"warn","msg":"simple token is not cryptographically signed"}"#;
const STOPPED: &str = r#"{"level":"warn","msg":"stopped TCP streaming connection with remote peer"}"#;
const SLOW: &str = r#"{"level":"warn","msg":"apply request took too long","took":"2.0s"}"#;
const QUOTA: &str = r#"{"level":"warn","msg":"alarm raised","alarm":"NOSPACE"}"#;
const UNKNOWN: &str = r#"{"level":"error","msg":"Validation on configuration change failed"}"#;
const FATAL: &str = r#"{"level":"fatal","msg":"failed to commit tx","error":"no space left on device"}"#;

fn at(second: i64) -> Moment {
    Moment::ZERO + Duration::seconds(second)
}

/// Returns the warnings of a file with these lines at these seconds.
fn noted<T: AsRef<str>>(lines: impl IntoIterator<Item = (i64, T)>) -> Warnings {
    let mut warnings = Warnings::default();
    for (line, (second, text)) in (1..).zip(lines) {
        let text = text.as_ref();
        let read = Line::read(text);
        warnings.note(
            &read,
            Key::of(&read, crate::explain::read::catalogue::entry(&read)),
            Some(at(second)),
            Place { file: 0, line },
        );
    }
    warnings
}

fn listed(warnings: Warnings, explained: &[Explained]) -> Vec<Warning> {
    let mut servers = Servers::default();
    servers.all.push(Server { label: "a".into(), warnings, ..Server::default() });
    list(&servers, &["a.log".into(), "a.log.1".into()], explained)
}

fn time(code: Code, from: i64, to: i64) -> Explained {
    Explained { span: Span { start: at(from), end: at(to) }, code, lines: Vec::new(), is_election: false }
}

/// Returns a warning whose text no other number has.
fn unique(number: i64) -> String {
    let word: String = number.to_string().bytes().map(|digit| char::from(digit - b'0' + b'g')).collect();
    format!(r#"{{"level":"warn","msg":"odd {word}"}}"#)
}

#[test]
fn values_do_not_split_a_group() {
    for (line, text) in [
        (REFUSED, "prober detected unhealthy status: dial tcp …: connect: connection refused"),
        (
            r#"2026-12-25T18:40:01.100Z [ERROR] nomad.raft: failed to heartbeat to: peer=127.0.0.1:4647 backoff time=10ms error="read tcp 127.0.0.1:1->127.0.0.1:2: i/o timeout""#,
            "failed to heartbeat to: read tcp …: i/o timeout",
        ),
        (
            r#"{"@level":"error","@message":"failed to heartbeat to","peer":"b:1","error":"read tcp 10.0.0.1:5->10.0.0.2:6: i/o timeout"}"#,
            "failed to heartbeat to: read tcp …: i/o timeout",
        ),
        (
            r#"{"level":"fatal","msg":"failed to commit tx","error":"write /var/lib/etcd/member/snap/db: input/output error"}"#,
            "failed to commit tx: write …: input/output error",
        ),
        (
            r#"{"level":"warn","msg":"rejected connection","error":"x509: certificate is valid for a.example, b.example, not \"c\""}"#,
            r#"rejected connection: x509: certificate is valid for …, not "…""#,
        ),
        (r#"{"level":"warn","msg":"deadbeefcafe took -1.5µs \u001b"}"#, "… took …  "),
    ] {
        assert_eq!(words::general(&Line::read(line)), text);
    }
}

#[test]
fn a_cause_explains_only_its_own_lines_and_their_effects() {
    let all = [TOKEN, STOPPED, REFUSED, SLOW, QUOTA, UNKNOWN, FATAL];
    for (times, wanted) in [
        (vec![], &[TOKEN][..]),
        (vec![time(Code::Quota, 6, 9)], &[TOKEN]),
        (vec![time(Code::NotInLog, 0, 9)], &[TOKEN, STOPPED]),
        (vec![time(Code::NoFault, 0, 9)], &[TOKEN, STOPPED, REFUSED]),
        (vec![time(Code::Network, 0, 9)], &[TOKEN, STOPPED, REFUSED, SLOW]),
        (vec![time(Code::Quota, 0, 9)], &[TOKEN, STOPPED, REFUSED, SLOW, QUOTA]),
        (vec![time(Code::DiskFull, 0, 9)], &[TOKEN, STOPPED, REFUSED, SLOW, FATAL]),
    ] {
        let list = listed(noted(all.map(|line| (5, line))), &times);
        let is_explained = |line: &&str| list.iter().any(|one| one.explained && one.example.text == *line);
        assert_eq!(all.into_iter().filter(is_explained).collect::<Vec<_>>(), wanted, "{times:?}");
    }
}

#[test]
fn a_quoted_line_explains_its_group_only_for_a_real_cause() {
    for (code, wanted) in [(Code::Network, 2), (Code::NotInLog, 0), (Code::NoFault, 0)] {
        let quoting = Explained { lines: vec![Place { file: 0, line: 2 }], ..time(code, 0, 9) };
        let list = listed(noted([1, 2, 20].map(|second| (second, UNKNOWN))), &[quoting]);
        assert_eq!(list.iter().filter(|one| one.explained).map(|one| one.count).sum::<u64>(), wanted, "{code:?}");
    }
}

#[test]
fn lines_outside_of_the_cause_are_an_entry_of_their_own() {
    let seconds = (0..20_000).chain([90_000, 90_001]);
    let times = [time(Code::Network, 0, 9_000), time(Code::SlowDisk, 8_000, 20_000)];
    let list = listed(noted(seconds.map(|second| (second, REFUSED))), &times);
    let found: Vec<_> = list.iter().map(|one| (one.explained, one.count, one.example.line, one.last)).collect();

    assert_eq!(found, [(false, 2, 20_001, Some(at(90_001))), (true, 20_000, 1, Some(at(19_999)))]);
}

#[test]
fn a_flood_is_counted_in_bounded_memory_and_hides_no_fatal_line() {
    let warnings = noted((0..10_000).map(|number| (number, unique(number))).chain([(10_000, FATAL.to_owned())]));
    assert!(warnings.groups().map(|(_, bursts)| bursts.len()).sum::<usize>() <= BURSTS);
    let list = listed(warnings, &[]);
    assert_eq!((list.len(), list.iter().map(|one| one.count).sum::<u64>()), (TEXTS + 2, 10_001));
    assert_eq!((list[0].example.text.as_str(), list[TEXTS + 1].text.as_str()), (FATAL, REST));
}

#[test]
fn overlapping_files_count_each_line_once() {
    for (one, two, count) in [(0..9, 0..9, 9), (0..9, 5..12, 12), (0..9, 9..12, 12), (0..5000, 0..5000, 5000)] {
        // Each second has two lines.
        let file = |seconds: std::ops::Range<i64>| noted(seconds.flat_map(|second| [(second, REFUSED); 2]));
        let mut warnings = file(one);
        warnings.join(file(two).in_file(1));
        assert_eq!(listed(warnings, &[])[0].count, 2 * count);
    }
}

#[test]
fn the_first_line_is_the_oldest_also_if_the_newest_is_on_top() {
    let list = listed(noted((0..5000).rev().map(|second| (second, REFUSED))), &[]);
    assert_eq!((list[0].first, list[0].example.line, list[0].count), (Some(Moment::ZERO), 5000, 5000));
}

#[test]
fn the_text_has_the_gravest_lines_first_and_fits_a_terminal() {
    let lines = [(1, REFUSED), (2, REFUSED), (3, TOKEN), (4, QUOTA), (5, FATAL)];
    let wanted = r#"
Warnings and errors that this answer doesn't explain:
  FATAL once on a, 00:00:05 (a.log:5)
      failed to commit tx: error="no space left on device"
  WARN once on a, 00:00:04 (a.log:4)
      alarm raised: alarm=NOSPACE
  WARN 2 times on a, 00:00:01 to 00:00:02 (a.log:1)
      prober detected unhealthy status: error="dial tcp 127.0.0.1:2380: connect:
      connection refused"

1 other warning is harmless or explained. See --json.
"#;
    assert_eq!(text(&listed(noted(lines), &[])), wanted);
    assert_eq!(text(&[]), "");

    let long = format!(r#"{{"level":"error","msg":"{}\u001b[2J"}}"#, "ö".repeat(150));
    let text = text(&listed(noted((0..20).map(|number| (number, unique(number))).chain([(0, long)])), &[]));
    assert!(text.lines().all(|line| line.chars().count() <= 80 && !line.contains(char::is_control)), "{text}");
    assert_eq!(text.matches(" once on a").count(), 21, "{text}");
}

/// Returns the cases that were recorded from real clusters, with the name and the text of each log.
pub(crate) fn recorded() -> Vec<Vec<(String, String)>> {
    let inside = |folder: &Path| fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("readable").path());
    let cases = inside(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/outages"))
        .filter(|case| case.file_name().is_some_and(|name| name.to_string_lossy().starts_with("recorded-")));
    let logs = |case: PathBuf| {
        let logs = inside(&case).filter(|file| file.extension().is_some_and(|end| end == "log"));
        logs.map(|file| (file.display().to_string(), fs::read_to_string(file).expect("text"))).collect()
    };
    cases.map(logs).collect()
}

#[test]
fn the_counts_add_up_to_the_lines_that_grep_finds() {
    let marks: [(Level, &[&str]); 2] = [
        (Level::Warning, &["level\":\"warn\"", "[WARN]", "WARNING", " W | ", " WARN: "]),
        (Level::Error, &["level\":\"error\"", "[ERROR]", "[ERR]", " E | ", " ERROR: "]),
    ];
    let mut total = 0;
    for case in recorded() {
        let read = |(name, text): &(String, String)| {
            let mut log = crate::Log::new(name);
            log.read(text.as_bytes());
            log
        };
        let report = crate::explain(case.iter().map(read).collect()).expect("known logs");
        for (level, marks) in marks {
            let lines = case.iter().flat_map(|(_, text)| text.lines());
            // Libraries write the word in many forms, and it is a level only in some.
            let lines = lines.filter(|line| !line.contains("WARNING") || Line::read(line).level == Some(level));
            let wanted = lines.filter(|line| marks.iter().any(|mark| line.contains(mark))).count() as u64;
            let counted: u64 = report.warnings.iter().filter(|one| one.level == level).map(|one| one.count).sum();
            assert_eq!(counted, wanted, "{level:?} in {}", case[0].0);
            total += counted;
        }
    }
    assert!(total > 500, "{total}");
}
