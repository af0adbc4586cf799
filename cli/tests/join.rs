//! `join`: results are never lost or mixed.

use std::fs;
use std::path::Path;

use raftarium_kit::Folder;
use serde_json::{Value, json};

use crate::program::raftarium;

/// Returns the times of elections without their settings, as raftarium 0.1.0 saved them.
fn elections(us: u64) -> String {
    let times: Vec<u64> = (0..10).map(|number| us + number).collect();
    let (min, max) = ("election_timeout_min_us", "election_timeout_max_us");
    json!({ "type": "elections", min: 100_000, max: 200_000, "needless_elections": 0, "times_us": times }).to_string()
}

fn load(name: &str, per_second: u64) -> String {
    let times = json!({ "half_us": 900, "percent_99_us": 9_000 });
    let mut load = json!({ "type": "load", "name": name, "clients": 1, "per_second": per_second, "parts": null });
    load.as_object_mut().expect("an object").extend(times.as_object().expect("an object").clone());
    load.to_string()
}

fn rehearsal(stopped: u32) -> String {
    let steps = json!([{ "step": "remove S3", "took_ms": [240, 40], "without_leader_ms": [0, stopped * 100] }]);
    let of = "From S1, S2 and S3 to S1, S2 and S4";
    json!({ "type": "rehearsal", "of": of, "runs": 100, "crashes": 1, "stopped": stopped, "steps": steps }).to_string()
}

fn write(folder: &Path, files: &[(&str, String)]) {
    for (name, text) in files {
        fs::write(folder.join(name), text.clone() + "\n").expect("our folder");
    }
}

#[test]
fn results_without_settings_stay_separate() {
    let folder = Folder::new("join-separate");
    write(&folder, &[("near.json", elections(112_500)), ("far.json", elections(275_300))]);
    write(&folder, &[("healthy.json", rehearsal(0)), ("down.json", rehearsal(5))]);
    let joined = raftarium(&folder, &["join", "near.json", "far.json"]);
    assert_eq!(joined.code, Some(0), "{}", joined.stderr);
    let (near, far) = joined.stdout.split_once("far.json:").expect("two clusters");
    assert!(near.starts_with("near.json:\n") && near.contains(" 112.5 ms"), "{near}");
    assert!(far.contains(" 275.3 ms"), "{far}");
    assert!(joined.stderr.contains("add --same-settings"), "{}", joined.stderr);
    let joined = raftarium(&folder, &["join", "healthy.json", "down.json"]);
    let losses = |text: &str| text.lines().filter(|line| line.contains("lost its majority")).count();
    assert_eq!((joined.code, losses(&joined.stdout)), (Some(1), 2), "{}", joined.stdout);
    assert!(joined.stdout.contains("in 0 of 100 ") && joined.stdout.contains("in 5 of 100 "), "{}", joined.stdout);

    let joined = raftarium(&folder, &["join", "healthy.json", "down.json", "--same-settings", "--json"]);
    let all = joined.objects();
    assert_eq!((all.len(), &all[0]["runs"], &all[0]["stopped"]), (1, &json!(200), &json!(5)), "{all:?}");
}

#[test]
fn the_same_results_count_once() {
    let folder = Folder::new("join-twice");
    write(&folder, &[("a.json", rehearsal(1)), ("again.json", rehearsal(1))]);
    let joined = raftarium(&folder, &["join", "a.json", "again.json", "--json"]);
    assert_eq!(joined.objects()[0]["runs"], 100);
    assert_eq!(joined.stderr, "again.json repeats the results of a.json. They count only once.\n");
}

#[test]
#[ignore = "slow"]
fn every_shard_counts_once_and_only_with_the_same_settings() {
    let folder = Folder::new("join-shards");
    let measure = |file: &str, more: &[&str]| {
        let bench = ["bench", "elections", "--timeout", "150ms..300ms", "--crashes", "6", "--json"];
        let output = raftarium(&folder, &[&bench, more].concat());
        assert_eq!(output.code, Some(0), "{}", output.stderr);
        fs::write(folder.join(file), &output.stdout).expect("our folder");
        output.objects().remove(0)
    };
    let whole = measure("whole.json", &[]);
    measure("1.json", &["--shard", "1/3"]);
    measure("2.json", &["--shard", "2/3"]);
    measure("3.json", &["--shard", "3/3", "--latency", "2ms"]);
    measure("far.json", &["--shard", "3/3", "--latency", "20ms"]);

    let joined = raftarium(&folder, &["join", "1.json", "3.json", "2.json", "--json"]);
    assert_eq!((joined.objects(), &*joined.stderr), (vec![whole.clone()], ""));
    let joined = raftarium(&folder, &["join", "1.json", "1.json", "2.json", "--json"]);
    assert_eq!(joined.objects()[0]["times_us"].as_array().map(Vec::len), Some(4));
    let notes = "1.json repeats the results of 1.json. They count only once.\nThese shards are missing: 3/3.\n";
    assert_eq!(joined.stderr, notes);
    // The whole measurement has everything that the shard has.
    let joined = raftarium(&folder, &["join", "1.json", "whole.json", "--json"]);
    assert_eq!(joined.objects(), [whole]);

    let joined = raftarium(&folder, &["join", "1.json", "2.json", "far.json"]);
    assert!(joined.stdout.starts_with("latency 2ms:\n"), "{}", joined.stdout);
    assert!(joined.stdout.contains("\nlatency 20ms:\n"), "{}", joined.stdout);
}

#[test]
fn results_can_have_several_lines_or_be_in_a_list() {
    let folder = Folder::new("join-forms");
    let results: Vec<Value> =
        [load("a", 5), elections(1)].iter().map(|text| serde_json::from_str(text).expect("JSON")).collect();
    let pretty = |value: &Value| serde_json::to_string_pretty(value).expect("JSON");
    write(&folder, &[("plain.json", load("a", 5) + "\n" + &elections(1))]);
    write(&folder, &[("pretty.json", pretty(&results[0]) + "\n\n" + &pretty(&results[1]))]);
    write(&folder, &[("list.json", pretty(&results.into()))]);
    let expected = raftarium(&folder, &["join", "plain.json"]).stdout;
    for file in ["pretty.json", "list.json"] {
        assert_eq!(raftarium(&folder, &["join", file]).stdout, expected, "{file}");
    }
    for (text, reason) in [
        ("", "bad.json: the file is empty."),
        ("2 servers. A message takes", "Measure with --json to save results."),
        ("{\"type\": \"load\"}", "bad.json: no result of `bench`, `rehearse` or `when`: "),
    ] {
        fs::write(folder.join("bad.json"), text).expect("our folder");
        let output = raftarium(&folder, &["join", "plain.json", "bad.json"]);
        assert_eq!((output.code, &*output.stdout), (Some(3), ""));
        assert!(output.stderr.contains(reason), "{}", output.stderr);
    }
}

#[test]
fn charts_name_each_cluster() {
    let folder = Folder::new("join-charts");
    write(
        &folder,
        &[("near.json", load("batching", 90)), ("far.json", load("batching", 14)), ("r.json", rehearsal(5))],
    );
    let joined = raftarium(&folder, &["join", "near.json", "far.json", "r.json", "--charts", "charts"]);
    let rows = ["near.json:\n", "far.json:\n", "batching "];
    assert!(rows.iter().all(|row| joined.stdout.contains(row)), "{}", joined.stdout);
    let chart = |name: &str| fs::read_to_string(folder.join("charts").join(name)).expect(name);
    let csv = chart("load.csv");
    assert!(csv.contains("\"batching, near.json\",90,9000\n\"batching, far.json\",14,9000\n"), "{csv}");
    assert!(chart("rehearsal.csv").contains("\"remove S3\",500000,500000\n"), "{}", chart("rehearsal.csv"));
    assert!(chart("rehearsal.svg").contains("remove S3"));
}

#[test]
fn names_from_files_stay_text() {
    let folder = Folder::new("join-names");
    let names =
        ["=1+1", "+1", "-1+2", "@SUM(1)", "\t=1", "rack\u{1}2", "</text><script>", "\u{1b}[2Jred", "two\nlines"];
    let all: Vec<String> = names.iter().map(|name| load(name, 5)).collect();
    write(&folder, &[("load.json", all.join("\n"))]);
    let when = json!({
        "type": "when", "outcome": "\u{1b}[31mred", "outcome_at_us": 5, "faults": true,
        "odds": [{ "step": 1, "at_us": 1, "futures": 10, "bad": 1 }],
        "turns": [{ "step": 0, "at_us": 2, "events": ["x\n$ rm -rf /"], "link": "\u{9b}31m" }],
    });
    write(&folder, &[("when.json", when.to_string())]);
    let joined = raftarium(&folder, &["join", "load.json", "when.json", "--charts", "charts"]);
    let controls = |text: &str| text.chars().filter(|character| character.is_control() && *character != '\n').count();
    assert_eq!(controls(&joined.stdout), 0, "{}", joined.stdout);
    for visible in ["\\u{1b}[31mred.", "  x\\n$ rm -rf /\n", "two\\nlines "] {
        assert!(joined.stdout.contains(visible), "{visible}: {}", joined.stdout);
    }
    let chart = |name: &str| fs::read_to_string(folder.join("charts").join(name)).expect(name);
    let (csv, svg) = (chart("load.csv"), chart("load.svg"));
    let formula = |line: &&str| line.trim_start_matches('"').starts_with(['=', '+', '-', '@', '\t']);
    assert_eq!(csv.lines().find(formula), None);
    assert!(csv.contains("\"'=1+1\",5,9000\n"), "{csv}");
    assert!(!svg.contains("<script") && !svg.contains(['\u{1}', '\u{1b}']), "{svg}");
}
