//! Explains the logs of known outages.
//!
//! `outages` contains the logs of clusters, with the known answer. The incidents are from public threads, but the lines are
//! written anew, with other names and times. The logs in `recorded-…` come from real clusters. `RAFTARIUM_OUTAGES` can name
//! a folder with more cases.

use std::path::{Path, PathBuf};
use std::{env, fs};

use raftarium_kit::{Random, skip};
use raftarium_observe::{Log, Moment, Report, explain};
use serde_json::Value;

/// The allowed difference between times, in seconds, unless a case has its own.
const TOLERANCE: f64 = 1.5;

fn cases(folder: &Path) -> Vec<PathBuf> {
    let mut cases: Vec<PathBuf> = fs::read_dir(folder)
        .unwrap_or_else(|error| panic!("{}: {error}", folder.display()))
        .map(|entry| entry.expect("readable").path())
        .filter(|path| path.join("expected.json").exists())
        .collect();
    cases.sort();
    cases
}

fn read(case: &Path) -> Vec<Log> {
    read_as(case, |bytes| bytes)
}

/// Reads the logs of a case after a change of their bytes.
fn read_as(case: &Path, change: impl Fn(Vec<u8>) -> Vec<u8>) -> Vec<Log> {
    let mut files: Vec<PathBuf> =
        fs::read_dir(case).expect("a folder").map(|entry| entry.expect("readable").path()).collect();
    files.retain(|file| file.extension().is_some_and(|end| end == "log"));
    files.sort();
    let read = |file: &PathBuf| {
        let mut log = Log::new(file.file_name().expect("a name").to_string_lossy());
        log.read(&change(fs::read(file).expect("readable")));
        log
    };
    files.iter().map(read).collect()
}

/// Returns the seconds of a time. Years don't count, because some logs have none.
fn seconds(time: &str) -> f64 {
    let number =
        |range| time.get(range).and_then(|part: &str| part.parse::<f64>().ok()).unwrap_or_else(|| panic!("{time}"));
    let day = number(5..7) * 31.0 + number(8..10);
    ((day * 24.0 + number(11..13)) * 60.0 + number(14..16)) * 60.0 + number(17..time.len().min(26))
}

fn is_close(wanted: &Value, found: Option<Moment>, tolerance: f64) -> bool {
    let Some(wanted) = wanted.as_str() else { return true };
    found.is_some_and(|found| (seconds(wanted) - seconds(&found.to_string())).abs() <= tolerance)
}

/// Returns what is wrong with an answer.
fn mistakes(expected: &Value, report: &Report) -> Vec<String> {
    let code = serde_json::to_value(report.cause.code).expect("a name");
    let accepted = || expected["also_accept"].as_array().into_iter().flatten().chain([&expected["cause"]["code"]]);
    let mut wrong = Vec::new();
    if !accepted().any(|one| *one == code) {
        wrong.push(format!("the cause is {code}, not {}", expected["cause"]["code"]));
    }
    let mut left = report.gaps.clone();
    for gap in expected["gaps"].as_array().expect("a list") {
        let tolerance = gap["tolerance_s"].as_f64().unwrap_or(TOLERANCE);
        let same = left.iter().position(|found| {
            is_close(&gap["from"], found.from, tolerance)
                && is_close(&gap["to"], found.to, tolerance)
                && (!gap["to"].is_null() || found.to.is_none())
        });
        match same {
            Some(place) => _ = left.remove(place),
            None if gap["optional"] == true => {}
            None => wrong.push(format!("no gap from {} to {}", gap["from"], gap["to"])),
        }
    }
    // Elections of milliseconds don't matter.
    let matters =
        |gap: &&raftarium_observe::Outage| gap.from.zip(gap.to).is_none_or(|(from, to)| to.0 - from.0 >= 100_000);
    wrong.extend(left.iter().filter(matters).map(|gap| format!("invented {gap:?}")));
    wrong
}

fn check(folder: &Path) {
    let mut failures = Vec::new();
    let cases = cases(folder);
    assert!(!cases.is_empty(), "{} has no cases", folder.display());
    for case in cases {
        let expected = fs::read_to_string(case.join("expected.json")).expect("readable");
        let expected = serde_json::from_str(&expected).expect("JSON");
        let name = case.file_name().expect("a name").to_string_lossy().into_owned();
        match explain(read(&case)) {
            Ok(report) => {
                failures.extend(mistakes(&expected, &report).into_iter().map(|wrong| format!("{name}: {wrong}")))
            }
            Err(error) => failures.push(format!("{name}: {error}")),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn known_outages_get_the_right_answer() {
    check(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/outages"));
}

#[test]
fn outages_in_another_folder_get_the_right_answer() {
    match env::var_os("RAFTARIUM_OUTAGES") {
        Some(folder) => check(Path::new(&folder)),
        None => skip("the outages in another folder", "RAFTARIUM_OUTAGES is not set"),
    }
}

#[test]
fn advice_after_an_outage_is_about_the_servers_that_are_still_away() {
    let case = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/outages/recorded-one-of-two-is-back");
    let report = explain(read(&case)).expect("a known log");
    assert_eq!(report.remedy, "The cluster has a leader again. Also start node-b, before another server fails.");
    let start = report.events.iter().find(|event| (&*event.line.file, event.line.line) == ("c.log", 74));
    assert_eq!(start.expect("the start of node-c").line.at.clock(), "19:31:06.896");
}

#[test]
fn a_hidden_report_names_no_server_file_or_address() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/outages/recorded-one-of-two-is-back");
    let names = [("a.log", "node-a.example.com.log"), ("c.log", "node-c.example.com.log")];
    let logs = names.map(|(file, name)| {
        let mut log = Log::new(name);
        log.read(&fs::read(folder.join(file)).expect("readable"));
        log
    });
    let mut letter = Log::new("letter to example.com.txt");
    letter.read(b"Dear landlord\n");
    let report = explain(logs.into_iter().chain([letter]).collect()).expect("a known log");
    assert!(report.text().contains("Nothing about Raft is in letter to example.com.txt."), "{}", report.text());
    let text = report.without_names().text();
    assert!(text.contains("log-1:86"), "{text}");
    for secret in ["node-", "example", "127.0.0.1", "landlord", "2601944baba3aaba"] {
        assert!(!text.contains(secret), "{secret}: {text}");
    }
}

#[test]
fn the_order_and_the_number_of_files_do_not_matter() {
    for case in cases(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/outages")) {
        let report = explain(read(&case)).expect("a known log");
        let mut logs = read(&case);
        logs.reverse();
        let again = explain(logs).expect("a known log");
        assert_eq!(report.cause.code, again.cause.code, "{}: reversed", case.display());
        let twice = explain(read(&case).into_iter().chain(read(&case)).collect()).expect("a known log");
        assert_eq!((report.cause.code, report.gaps), (twice.cause.code, twice.gaps), "{}: twice", case.display());
    }
}

#[test]
fn logs_from_windows_get_the_same_answer() {
    for case in cases(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/outages")) {
        let saved = read_as(&case, |bytes| {
            let text = String::from_utf8_lossy(&bytes).replace('\n', "\r\n");
            format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
        });
        let (report, again) = (explain(read(&case)).expect("known"), explain(saved).expect("known"));
        assert_eq!((report.cause.text, report.gaps), (again.cause.text, again.gaps), "{}", case.display());
    }
}

#[test]
#[ignore = "slow"]
fn damaged_logs_are_read_without_a_panic() {
    for (seed, case) in cases(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/outages")).iter().enumerate() {
        let mut random = Random::new(seed as u64);
        for _ in 0..10 {
            let files = fs::read_dir(case).expect("a folder").map(|entry| fs::read(entry.expect("readable").path()));
            let damaged = files.map(|bytes| {
                let mut bytes = bytes.expect("readable");
                for _ in 0..random.index(40) {
                    let at = random.index(bytes.len().max(1));
                    if bytes.is_empty() {
                        break;
                    }
                    match random.index(3) {
                        0 => bytes[at] = random.index(256) as u8,
                        1 => _ = bytes.drain(at..(at + random.index(200)).min(bytes.len())),
                        _ => bytes.insert(at, b'\n'),
                    }
                }
                let mut log = Log::new("damaged");
                // The pieces don't end with the lines.
                bytes.chunks(1 + random.index(300)).for_each(|piece| log.read(piece));
                log
            });
            if let Ok(report) = explain(damaged.collect()) {
                assert!(!report.text().contains('\u{1b}'), "seed {seed}");
                let _hidden = report.without_names().text();
            }
        }
    }
}
