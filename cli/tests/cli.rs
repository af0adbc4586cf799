//! Tests the built program as people and scripts call it.

use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::Command;

use raftarium_kit::{Folder, Part, test_in_two_parts};
use serde_json::Value;

use crate::program::{Ended, command, raftarium, sample};

fn fuzz(folder: &Path, arguments: &[&str]) -> (Option<i32>, Vec<Value>) {
    let output = raftarium(folder, &[&["fuzz", "--json"], arguments].concat());
    (output.code, output.objects())
}

/// Writes a run whose disks are so slow that no vote is durable before the next election. It never has a leader.
fn hopeless(folder: &Path) -> PathBuf {
    use std::time::Duration;

    use raftarium_sim::swarm::{self, Profile};
    use raftarium_sim::{Demand, Ending, Trial};
    let mut trial = swarm::trial(3, Profile::Crashes, Duration::from_secs(3));
    trial.run.setup.clients = 5;
    trial.run.setup.raft.backoff_doublings_max = 0;
    trial.run.setup.disk.write_min = Duration::from_secs(5);
    trial.run.setup.disk.write_max = Duration::from_secs(5);
    let ending = Ending { demand: Demand::Probes, ..trial.ending.expect("a swarm ends its faults") };
    let trial = Trial::ending_with(trial.run, ending);
    let path = folder.join("hopeless.json");
    fs::write(&path, raftarium_sim::Shared::from(trial).to_json()).expect("our folder");
    path
}

fn plain(folder: &Path) -> PathBuf {
    let run = raftarium_sim::Run { setup: raftarium_sim::Setup::default(), commands: Vec::new() };
    let path = folder.join("plain.json");
    fs::write(&path, serde_json::to_string_pretty(&run).expect("plain data")).expect("our folder");
    path
}

#[test]
fn fuzz_prints_a_summary_and_exits_with_0_if_no_rule_is_broken() {
    let folder = Folder::new("fuzz");
    let (code, lines) = fuzz(&folder, &["--seeds", "0..20", "--time", "2s"]);
    assert_eq!(code, Some(0));
    let [summary] = &lines[..] else { panic!("one line: {lines:?}") };
    assert_eq!((&summary["type"], &summary["done"], &summary["findings"]), (&"summary".into(), &20.into(), &0.into()));
    assert!(
        summary["simulated_seconds"].as_f64() > Some(40.0) && summary["met"]["a leader was elected"].as_u64() > Some(9)
    );
    assert!(fs::read_dir(&folder).expect("our folder").next().is_none(), "nothing was found, nothing is written");

    let output = raftarium(&folder, &["fuzz", "--seeds", "0..5", "--time", "1s", "--profile", "calm"]);
    let text = output.stdout;
    assert!(text.contains("5 of 5 seeds of 0..5, shard 1/1, profile calm: 0 failures."), "{text}");
    assert!(text.contains("simulated seconds per second"), "{text}");
}

fn the_number_of_jobs_does_not_change_the_traces(part: Part) {
    let folder = Folder::new("jobs");
    let Range { start, end } = part.range(100..140, 8);
    let (seeds, next_seeds) = (format!("{start}..{end}"), format!("{}..{}", start + 1, end + 1));
    let hash = |jobs: &str| fuzz(&folder, &["--seeds", &seeds, "--time", "2s", "--jobs", jobs]).1[0]["hash"].clone();
    let one = hash("1");
    assert!(one.is_string());
    assert_eq!([hash("2"), hash("7")], [one.clone(), one.clone()]);
    assert_ne!(fuzz(&folder, &["--seeds", &next_seeds, "--time", "2s"]).1[0]["hash"], one);
}
test_in_two_parts!(the_number_of_jobs_does_not_change_the_traces);

#[test]
fn each_seed_belongs_to_exactly_one_shard() {
    let folder = Folder::new("shards");
    let part = |shard: &str, seeds: &str| {
        let (_, lines) = fuzz(&folder, &["--seeds", seeds, "--time", "1s", "--shard", shard]);
        let hash = u64::from_str_radix(lines[0]["hash"].as_str().expect("a hash"), 16).expect("16 digits");
        (lines[0]["done"].as_u64().expect("a count"), hash)
    };
    // The total hash equals the sum of the shards' hashes only if each seed belongs to exactly one shard.
    let sum = |parts: &[(u64, u64)]| parts.iter().fold((0, 0_u64), |(n, h), (m, g)| (n + m, h.wrapping_add(*g)));
    for (seeds, sizes) in [("7..18", [4, 4, 3]), ("7..9", [1, 1, 0])] {
        let parts = ["1/3", "2/3", "3/3"].map(|shard| part(shard, seeds));
        assert_eq!(parts.map(|(count, _)| count), sizes);
        assert_eq!(sum(&parts), part("1/1", seeds));
    }
}

#[test]
fn a_run_file_and_its_link_produce_the_same_trace() {
    let folder = Folder::new("run");
    let file = plain(&folder).display().to_string();
    let run = raftarium(&folder, &["run", &file, "--time", "3s", "--json"]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let replay = raftarium(&folder, &["replay", "https://example.org/#seed=42&servers=5", "--time", "3s", "--json"]);
    assert_eq!(replay.objects(), run.objects());
    assert_eq!(run.objects()[0]["until_us"], 3_000_000);

    let text = raftarium(&folder, &["run", &file]).stdout;
    assert!(text.starts_with("10.000 simulated seconds, "), "{text}");
    assert!(text.contains("No rule was broken"), "{text}");
}

#[test]
#[ignore = "slow"]
fn replay_explains_a_broken_rule_and_exits_with_1() {
    let folder = Folder::new("story");
    let output = raftarium(&folder, &["replay", &hopeless(&folder).display().to_string()]);
    assert_eq!(output.code, Some(1));
    let text = output.stdout;
    let parts = [
        "Liveness: a leader",
        "The faults ended at 3.000",
        "there is still no leader",
        "Causes, and all faults before them:",
        "Commands:",
    ];
    for part in parts {
        assert!(text.contains(part), "{part} is missing: {text}");
    }
}

#[test]
fn run_leaves_out_a_missing_chapter_and_introduction() {
    let folder = Folder::new("plain-scenario");
    let scenario = r#"{ "version": 1, "title": "Mine", "steps": [{ "at": 1, "do": [{ "time_out": "S1" }] }] }"#;
    fs::write(folder.join("plain.json"), scenario).expect("our folder");

    let text = raftarium(&folder, &["run", "plain.json"]).stdout;

    assert!(text.starts_with("Mine\n\n  0.001 s"), "{text}");
}

#[test]
fn run_plays_a_scenario_and_reports_its_result() {
    let folder = Folder::new("scenario");
    fs::write(folder.join("good.json"), sample("static/scenarios/17-disjoint-majorities.json")).expect("our folder");
    let output = raftarium(&folder, &["run", "good.json"]);
    assert_eq!(output.code, Some(0), "{}", output.stderr);
    let text = output.stdout;
    let parts = [
        "17. Disjoint majorities (§6 of the paper",
        "0.072 s  Election Safety is broken: S1 and S5 were both elected in term 2",
        "The scenario succeeded: 2 steps, 0.072 s, trace ",
    ];
    for part in parts {
        assert!(text.contains(part), "{part} is missing: {text}");
    }
    let output = raftarium(&folder, &["run", "good.json", "--json"]);
    let report = &output.objects()[0];
    assert_eq!(
        (&report["type"], &report["number"], &report["came_out"]),
        (&"scenario".into(), &17.into(), &true.into())
    );
    assert_eq!((&report["broken"], &report["failure"]), (&serde_json::json!(["Election Safety"]), &Value::Null));
    let mistake = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/mistakes/05-match-what-was-sent.json");
    for file in ["good.json", mistake] {
        let output = raftarium(&folder, &["run", file, "--time", "1s"]);
        assert_eq!(output.code, Some(2));
        assert!(output.stderr.contains("--time is only for runs"), "{}", output.stderr);
    }
    let output = raftarium(&folder, &["shrink", "good.json", "--json"]);
    assert_eq!(output.objects()[0]["found"]["rule"], "Election Safety", "{}", output.stderr);
}

#[test]
fn a_run_converted_to_a_scenario_produces_the_same_trace() {
    let folder = Folder::new("as-scenario");
    let file = plain(&folder).display().to_string();
    let told = raftarium(&folder, &["scenario", &file, "--time", "3s"]);
    assert_eq!(told.code, Some(0), "{}", told.stderr);
    assert!(told.stdout.contains("{ \"at\": 3000 }\n"), "{}", told.stdout);
    fs::write(folder.join("told.json"), &told.stdout).expect("our folder");
    let played = raftarium(&folder, &["run", "told.json", "--json"]);
    assert_eq!(played.code, Some(0), "{}", played.stdout);
    let run = raftarium(&folder, &["run", &file, "--time", "3s", "--json"]);
    for part in ["hash", "until_us"] {
        assert_eq!(played.objects()[0][part], run.objects()[0][part], "{part}");
    }

    for (given, reason) in [
        ("told.json", "told.json: the file is already a scenario."),
        ("nothing.json", "reading nothing.json: "),
        ("seed=1&servers=60", "60"),
    ] {
        let output = raftarium(&folder, &["scenario", given]);
        assert_eq!(output.code, Some(3), "{given}");
        assert!(output.stderr.contains(reason), "{given}: {}", output.stderr);
    }
    let output = raftarium(&folder, &["scenario", "seed=1&servers=3", "--time", "2h"]);
    assert!(output.stderr.contains("a scenario can last only 3600 s"), "{}", output.stderr);
}

#[test]
fn a_failed_scenario_exits_with_1_and_lists_every_failed_expectation() {
    let folder = Folder::new("scenario-fails");
    let text = sample("static/scenarios/01-first-election.json");
    let line = |text: &str, part: &str| text.lines().position(|line| line.contains(part)).expect("it is there") + 1;
    let wrong = text
        .replace(r#"{ "leaders": 1 }"#, r#"{ "leaders": 2 }"#)
        .replace(r#""what": "election_started", "is": 1"#, r#""what": "election_started", "is": 7"#);
    fs::write(folder.join("wrong.json"), &wrong).expect("our folder");
    let output = raftarium(&folder, &["run", "wrong.json"]);
    assert_eq!(output.code, Some(1), "{}", output.stderr);
    let told = output.stdout;
    let (end, both) = (line(&wrong, "\"end\""), r#"this must be true, but is not: {"leaders":2}; {"count":"#);
    assert!(told.contains(&format!("wrong.json, line {end}: the end, at ")) && told.contains(both), "{told}");
    let report = &raftarium(&folder, &["run", "wrong.json", "--json"]).objects()[0];
    assert_eq!((&report["came_out"], &report["failure"]["line"]), (&false.into(), &end.into()));
    assert!(report["failure"]["reason"].as_str().is_some_and(|reason| reason.contains(both)), "{report}");

    let unknown = text.replace(r#""look":"#, r#""loook":"#);
    fs::write(folder.join("unknown.json"), &unknown).expect("our folder");
    let output = raftarium(&folder, &["run", "unknown.json"]);
    assert_eq!(output.code, Some(3));
    let place = format!("unknown.json: line {}, column ", line(&unknown, "loook"));
    assert!(output.stderr.contains(&place) && output.stderr.contains("unknown field `loook`"), "{}", output.stderr);
}

#[test]
#[ignore = "slow"]
fn a_failure_report_ends_with_a_replay_command_and_a_link() {
    let folder = Folder::new("story-link");
    let file = hopeless(&folder).display().to_string();
    let too_long = raftarium(&folder, &["replay", &file]).stdout;
    assert!(too_long.contains("too long for a link. Make it shorter with `raftarium shrink`"), "{too_long}");
    let page = "https://example.org/raft/";
    let text = raftarium(&folder, &["shrink", &file, "--page", page]).stdout;
    let last = |start: &str| text.lines().find_map(|line| line.strip_prefix(start)).expect(start);
    let link = last("See it:      ");
    assert!(link.starts_with("https://example.org/raft/#run=1.") && link.contains("&at="), "{link}");
    assert_eq!(last("Replay it:   "), format!("raftarium replay '{link}'"));
    for variable in ["RAFTARIUM_PAGE", "RAFTARIUM_ADDRESS"] {
        let mut replay = command(&folder, &["replay", link]);
        let text = Ended::of(replay.env(variable, "https://example.org/other/")).stdout;
        assert!(text.contains("https://example.org/other/#run=1."), "{variable}: {text}");
    }
    let small = shlex::split(last("From a file: raftarium replay ")).expect("all quotes end").concat();
    let from_file = raftarium(&folder, &["replay", &small, "--json"]);
    let (_, bare) = link.split_once('#').expect("there is one");
    for given in [link, bare, &format!("#{bare}")] {
        let replay = raftarium(&folder, &["replay", given, "--json"]);
        assert_eq!((replay.code, replay.objects()), (Some(1), from_file.objects()), "{given}");
    }
}

#[test]
#[ignore = "slow"]
fn a_shrunk_run_breaks_the_same_rule() {
    let folder = Folder::new("shrink");
    let output = raftarium(&folder, &["shrink", &hopeless(&folder).display().to_string(), "--out", "small", "--json"]);
    assert_eq!(output.code, Some(1), "{}", output.stderr);
    let report = &output.objects()[0];
    assert!(report["commands"].as_u64() < report["commands_before"].as_u64(), "{report}");
    assert_eq!(report["servers"], 1);
    let small = report["file"].as_str().expect("a file");
    assert!(small.starts_with("small"), "{small}");
    let replay = raftarium(&folder, &["replay", small, "--json"]);
    assert_eq!((replay.code, &replay.objects()[0]["found"]["rule"]), (Some(1), &report["found"]["rule"]));
    assert_eq!(replay.objects()[0]["hash"], report["found"]["hash"]);
}

#[test]
fn shrink_refuses_a_run_that_breaks_no_rule() {
    let folder = Folder::new("fine");
    let output = raftarium(&folder, &["shrink", &plain(&folder).display().to_string()]);
    assert_eq!(output.code, Some(3));
    assert!(output.stderr.contains("the run breaks no rule"), "{}", output.stderr);
}

#[test]
fn an_invalid_command_line_exits_with_2_and_a_reason() {
    let folder = Folder::new("usage");
    for (arguments, reason) in [
        (
            &["dance"][..],
            "there is no command `dance`; the commands are advise, ask, attack, bench, check, completions, explain, fuzz, help, join, rehearse, replay, run, scenario, shrink and when",
        ),
        (&["fuzz", "--shard", "3/2"], "--shard is `3/2`, but must be I/N with I between 1 and N"),
        (&["fuzz", "--profile", "mad"], "--profile is `mad`, but must be calm, lossy, partitions"),
        (&["fuzz", "--mistake", "all", "--profile", "calm"], "--mistake chooses its own faults"),
        (&["fuzz", "--jobs"], "--jobs needs a value.\nRun `raftarium fuzz --help` for all options.\n"),
        (&["replay"], "`raftarium replay` needs a file or a link"),
    ] {
        let output = raftarium(&folder, arguments);
        assert_eq!(output.code, Some(2), "{arguments:?}");
        assert!(output.stderr.contains(reason), "{arguments:?}: {}", output.stderr);
        assert_eq!(output.stdout, "");
    }
}

#[test]
fn invalid_files_and_links_exit_with_3_and_a_reason() {
    let folder = Folder::new("files");
    let good = fs::read_to_string(plain(&folder)).expect("just written");
    let setup = good.lines().position(|line| line.contains("\"seed\": 42")).expect("the seed has a line") + 1;
    for (name, text, reason) in [
        ("broken.json", "{ \"setup\": ".to_owned(), "line 1 column"),
        ("other.json", "{}".to_owned(), "expected a run with `world` and `commands`"),
        ("field.json", good.replacen("\"seed\": 42", "\"sea\": 42", 1), "unknown field `sea`"),
        ("field.json", good.replacen("\"seed\": 42", "\"sea\": 42", 1), &format!("line {setup} column")),
        ("value.json", good.replace("\"servers\": 5", "\"servers\": 0"), "servers is 0, but must be between 1 and 51"),
    ] {
        fs::write(folder.join(name), text).expect("our folder");
        let output = raftarium(&folder, &["run", name]);
        assert_eq!(output.code, Some(3), "{name}");
        assert!(output.stderr.contains(name) && output.stderr.contains(reason), "{name}: {}", output.stderr);
    }
    let missing = format!("missing.json: {}", fs::read(folder.join("missing.json")).expect_err("it is missing"));
    for (source, reason) in [
        ("missing.json", missing.as_str()),
        ("#seed=x", "`x` is not a seed; a seed is a whole number from 0 to 18446744073709551615"),
        ("#servers=99", "the number of servers is `99`, but must be between 1 and 51"),
        ("#speed=1", "`speed=1` is unknown; a link can have seed=…, servers=…, run=…, with=… and at=…"),
    ] {
        let output = raftarium(&folder, &["replay", source]);
        assert_eq!(output.code, Some(3), "{source}");
        assert!(output.stderr.contains(reason), "{source}: {}", output.stderr);
    }
}

#[test]
fn help_names_every_command_and_profile() {
    let output = raftarium(&Folder::new("help"), &["help", "--all"]);
    assert_eq!(output.code, Some(0));
    let profiles = raftarium_sim::swarm::Profile::ALL.map(|profile| profile.name());
    for word in ["attack", "fuzz", "run", "replay", "scenario", "shrink", "130"].into_iter().chain(profiles) {
        assert!(output.stdout.contains(word), "{word}");
    }
}

#[test]
fn fuzz_stops_at_its_time_budget_and_reports_its_progress() {
    let done = |budget| {
        let (code, lines) =
            fuzz(&Folder::new("budget"), &["--seeds", "0..100000000", "--time", "2s", "--budget", budget]);
        let summary = &lines[0];
        assert_eq!((code, &summary["interrupted"], &summary["seeds"]), (Some(0), &false.into(), &100_000_000.into()));
        summary["done"].as_u64().expect("a count")
    };
    assert_eq!(done("0s"), 0);
    // On a busy machine, a short budget can end before the first seed starts.
    let done = ["100ms", "2s", "60s"].into_iter().map(done).find(|done| *done > 0);
    assert!(matches!(done, Some(1..100_000_000)), "{done:?}");
}

#[test]
fn options_can_repeat_and_stand_anywhere_and_have_any_value() {
    let folder = Folder::new("forms");
    fs::rename(plain(&folder), folder.join("-run.json")).expect("our folder");
    let run = |line: &str| raftarium(&folder, &line.split(' ').collect::<Vec<_>>());
    let expected = run("run ./-run.json --time 2s --json").objects();
    assert_eq!(expected[0]["until_us"], 2_000_000);
    for line in [
        "run --json --time=2 ./-run.json",
        "run --time 9s --json ./-run.json --json --time 2000ms",
        "run --time 2s --page --time --json -- -run.json",
        "run --time 2s --page= --page -- --json ./-run.json",
    ] {
        assert_eq!(run(line).objects(), expected, "{line}");
    }
    assert_eq!(run("-- run -run.json").stdout, run("run ./-run.json").stdout);
    let advice = |options: &str| run(&format!("advise --json {options}")).objects().remove(0);
    assert_eq!(advice("--voters 1 --voters 2,3 --replace 1 --replace 2"), advice("--voters 1,2,3 --replace 1,2"));
}

#[test]
fn each_seed_produces_a_different_trace() {
    let folder = Folder::new("mixes");
    let met = |seed: u64| {
        let (_, lines) = fuzz(&folder, &["--seeds", &format!("{seed}..{}", seed + 1), "--time", "3s"]);
        lines[0]["hash"].as_str().expect("a hash").to_owned()
    };
    assert_eq!((0..5).map(met).collect::<BTreeSet<_>>().len(), 5);
}

#[test]
fn advise_tells_what_a_cluster_can_lose_and_how_to_replace_a_server() {
    let folder = Folder::new("advise");
    let cluster = ["advise", "--voters", "1,2,3,4,5", "--down", "5", "--zone", "a=1,2", "--zone", "b=3,4"];
    let output = raftarium(&folder, &cluster);
    let expected = "The cluster has 5 voters (S1, S2, S3, S4 and S5).\n\
                    You can lose any one server. You can't lose any of the zones a, b.\n";
    assert_eq!((output.code, output.stdout.as_str()), (Some(0), expected));
    let output = raftarium(&folder, &[&cluster[..], &["--want", "1,2,3,4,6", "--json"]].concat());
    let steps = ["remove S5", "add S6 as a learner", "wait until S6 has the log", "make S6 a voter"];
    assert_eq!(output.objects()[0]["steps"], serde_json::json!(steps));
    for (arguments, code, words) in [
        (&["advise", "--voters", "1,2,3", "--down", "1,2", "--want", "3"][..], 1, "1. Restart S1 and S2. "),
        (&["advise"], 2, "--voters is missing, and no list of members is piped in"),
        (&["advise", "--voters", "1;2"], 2, "--voters is `1;2`, but must be numbers with commas, such as 1,2,3"),
    ] {
        let output = raftarium(&folder, arguments);
        let said = output.text();
        assert!(output.code == Some(code) && said.contains(words), "{arguments:?}: {said}");
    }
}

#[test]
fn bench_measures_the_time_without_a_leader() {
    let folder = Folder::new("bench");
    let output = raftarium(&folder, &["bench", "elections", "--timeout", "150ms..300ms", "--crashes", "20", "--json"]);
    let row = &output.objects()[0];
    let times: Vec<u64> = row["times_us"].as_array().expect("a list").iter().filter_map(Value::as_u64).collect();
    assert_eq!((output.code, times.len(), &row["needless_elections"]), (Some(0), 20, &Value::from(0)));
    assert!(times.is_sorted() && times[0] > 50_000 && times[10] < 400_000, "{times:?}");
    for (arguments, words) in [
        (["--timeout", "150ms"], "--timeout is `150ms`, but must be A..B, such as 150ms..300ms"),
        (["--timeout", "300ms..150ms"], "election_timeout_max"),
        (["--servers", "52"], "51"),
        (["--crashes", "0"], "from 1 to 1000000"),
    ] {
        let output = raftarium(&folder, &[&["bench", "elections"][..], &arguments].concat());
        assert!(output.code == Some(2) && output.stderr.contains(words), "{}", output.stderr);
    }
}

#[test]
#[ignore = "slow"]
fn when_finds_the_event_that_caused_an_outage() {
    let folder = Folder::new("when");
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/scenarios/16-half-broken-switch-plain.json");
    let output = raftarium(&folder, &["when", scenario, "--tries", "10", "--json"]);
    let report = &output.objects()[0];
    assert_eq!((output.code, &report["outcome"]), (Some(1), &"For 5 s, no leader lasted for 1 s".into()));
    assert_eq!(report["turns"][0]["events"][0], "The link between S1 and S3 is cut.", "{report}");
    let output = raftarium(&folder, &["when", scenario, "--tries", "9"]);
    assert!(output.stderr.contains("--tries is 9, but must be between 10 and 10000"));
}

#[test]
fn rehearse_measures_a_replacement_while_a_server_crashes() {
    let folder = Folder::new("rehearse");
    let plan = ["rehearse", "--voters", "1,2,3,4,5", "--down", "5", "--want", "1,2,3,4,6", "--runs", "20", "--json"];
    let output = raftarium(&folder, &plan);
    let report = &output.objects()[0];
    assert_eq!((output.code, &report["stopped"], &report["runs"]), (Some(0), &0.into(), &20.into()));
    assert_eq!(report["steps"][0]["step"], "remove S5", "{report}");
    let many: Vec<_> = (1..=51).map(|id| id.to_string()).collect();
    let output = raftarium(&folder, &["rehearse", "--voters", &many.join(","), "--replace", "1=99"]);
    assert!(output.code == Some(2) && output.stderr.contains("51"), "{}", output.stderr);
}

#[test]
#[ignore = "slow"]
fn bench_measures_writes_and_saves_charts() {
    let folder = Folder::new("load");
    let output = raftarium(&folder, &["bench", "load", "--servers", "3", "--charts", "charts", "--json"]);
    let rate = |name: &str| {
        let rows = output.objects().into_iter().filter(|row| row["name"] == name && row["clients"] == 64);
        rows.filter_map(|row| row["per_second"].as_u64()).next().expect("a row")
    };
    assert!(rate("batching and pipelining") > 5 * rate("neither"), "{}", output.stdout);
    for name in ["load.svg", "load.csv", "latency.svg", "latency.csv"] {
        let chart = fs::read_to_string(folder.join("charts").join(name)).expect(name);
        assert!(chart.contains("messages") || chart.contains("only batching"), "{chart}");
    }
}

/// Runs the scripts for Kubernetes and Slurm as three machines would, and joins their results.
#[test]
#[ignore = "slow"]
fn shards_of_a_fleet_join_to_the_result_of_one_machine() {
    if !raftarium_kit::has_shell("the scripts for Kubernetes and Slurm") {
        return;
    }

    let read = |name| sample(&format!("examples/fleet/{name}"));
    let yaml = read("kubernetes.yaml");
    let job = yaml.split_once("- |\n").and_then(|(_, rest)| rest.split_once("volumeMounts")).expect("a script").0;
    let program = Path::new(env!("CARGO_BIN_EXE_raftarium")).parent().expect("a folder").display();
    let path = format!("{program}:{}", std::env::var("PATH").expect("it is set"));
    for (name, script, first, index) in
        [("kubernetes", job, 0, "JOB_COMPLETION_INDEX"), ("slurm", &read("slurm.sh"), 1, "SLURM_ARRAY_TASK_ID")]
    {
        let folder = Folder::new(name);
        for number in first..first + 3 {
            let mut shell = Command::new("sh");
            shell.args(["-c", script]).current_dir(&folder).env("PATH", &path).env("RUNS", "30");
            // Slurm counts the tasks of one call, and here each call repeats one task.
            shell.env(index, number.to_string()).env("SHARDS", "3").env("SLURM_ARRAY_TASK_COUNT", "1");
            let output = Ended::of(&mut shell);
            assert_eq!(output.code, Some(0), "{name}, shard {number}: {}", output.stderr);
        }
        let joined = raftarium(&folder, &["join", "results/1.json", "results/2.json", "results/3.json"]);
        let plan = ["rehearse", "--voters", "1,2,3,4,5", "--want", "1,2,3,4,6", "--crashes", "2", "--runs", "30"];
        let expected = raftarium(&folder, &plan);
        let sorted = |output: &Ended| {
            // The steps are in the order of their first appearance, which depends on the shards.
            let mut lines: Vec<String> = output.stdout.lines().map(str::to_owned).collect();
            lines.sort();
            lines
        };
        assert_eq!(sorted(&joined), sorted(&expected));
    }
}

#[test]
fn attack_finds_the_shortest_attack_and_tries_random_ones() {
    let folder = Folder::new("attack");
    let level = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static/attacks/01-make-it-lie.json");
    let level = level.to_str().expect("a path in UTF-8");
    let attack = || raftarium(&folder, &["attack", level, "--tries", "20", "--seed", "7"]);
    let output = attack();
    assert_eq!(output.code, Some(0), "{}", output.stderr);
    let text = output.stdout;
    assert!(text.contains("The solution in the file works: 100-cut-1\n"), "{text}");
    assert!(text.contains("The shortest attack has 1 move: "), "{text}");
    assert!(text.ends_with("With all rules on, no promise is broken in 20 random attacks.\n"), "{text}");
    assert_eq!(attack().stdout, text, "the same seed repeats the same attacks");

    let wrong = folder.join("wrong.json");
    let text = fs::read_to_string(level).expect("a level").replace("100-cut-1", "100-crash-2");
    fs::write(&wrong, text).expect("our folder");
    let output = raftarium(&folder, &["attack", "wrong.json"]);
    assert_eq!(output.code, Some(1));
    assert_eq!(output.stdout, "The solution in the file does not work: 100-crash-2\n");

    fs::write(&wrong, "{}").expect("our folder");
    for (arguments, code, reason) in [
        (&["attack", "wrong.json"][..], 3, "missing field"),
        (&["attack", "missing.json"], 3, "reading missing.json"),
        (&["attack"], 2, "`raftarium attack` needs a file"),
        (&["attack", "wrong.json", "--moves", "0"], 2, "--moves is `0`, but must be a whole number from 1 to 6"),
        (&["attack", "wrong.json", "--tries", "many"], 2, "--tries is `many`, but must be a whole number"),
    ] {
        let output = raftarium(&folder, arguments);
        assert_eq!(output.code, Some(code), "{arguments:?}");
        assert!(output.stderr.contains(reason), "{arguments:?}: {}", output.stderr);
    }
}

#[test]
fn logs_of_a_real_cluster_are_explained() {
    let folder = Folder::new("explain");
    let known = Path::new(env!("CARGO_MANIFEST_DIR")).join("../observe/tests/outages");
    let file = |case: &str, name: &str| known.join(case).join(name).display().to_string();
    let outage = ["a.log", "c.log"].map(|name| file("recorded-one-of-two-is-back", name));

    let output = raftarium(&folder, &["explain", &outage[0], &outage[1]]);
    assert_eq!(output.code, Some(1), "{}", output.stderr);
    assert!(
        output.stdout.starts_with("After 1 outage") && output.stdout.contains("\nNo leader for 19.2 s. "),
        "{}",
        output.stdout
    );
    assert!(output.stdout.lines().count() < 24, "{}", output.stdout);

    let all = raftarium(&folder, &["explain", "--all", &outage[0], &outage[1]]);
    let drawn = all.stdout.lines().filter(|line| line.starts_with("node-")).count();
    assert_eq!(drawn, 2, "a lane for each server: {}", all.stdout);
    let rest = "harmless or explained";
    assert!(all.code == Some(1) && all.stdout.contains(rest) && !output.stdout.contains(rest), "{}", all.stdout);

    let log = fs::read_to_string(&outage[0]).expect("a log");
    let start = log.split_inclusive('\n').take_while(|line| !line.contains("became"));
    fs::write(folder.join("start.log"), String::from_iter(start)).expect("a writable folder");
    let silent = raftarium(&folder, &["explain", "start.log"]);
    assert_eq!(silent.code, Some(4), "neither a leader nor a fault: {}", silent.stdout);

    let hidden = raftarium(&folder, &["explain", "--hide-names", &outage[0], &outage[1]]);
    assert!(!hidden.stdout.contains("node-a"), "{}", hidden.stdout);

    let output = raftarium(&folder, &["explain", "--json", &outage[0]]);
    let report = &output.objects()[0];
    assert_eq!((&report["cause"]["code"], &report["gaps"][0]["from"].is_string()), (&"no_majority".into(), &true));

    let names = ["a.log", "b.log", "c.log"];
    let whole = names.map(|name| file("recorded-healthy-hour", name));
    let output = raftarium(&folder, &["explain", &whole[0], &whole[1], &whole[2]]);
    assert_eq!(output.code, Some(1), "the healthy hour ends with a shutdown: {}", output.stdout);

    for (name, path) in names.iter().zip(&whole) {
        let log = fs::read_to_string(path).expect("a log");
        let running = log.split_inclusive('\n').take_while(|line| !line.contains("20:27:04"));
        fs::write(folder.join(name), String::from_iter(running)).expect("a writable folder");
    }
    let output = raftarium(&folder, &["explain", names[0], names[1], names[2]]);
    assert_eq!(output.code, Some(0), "{}", output.stdout);
}

#[test]
#[cfg(unix)]
fn a_folder_is_explained_despite_loops_and_sockets() {
    let folder = Folder::new("logs");
    for server in ["a", "b"] {
        fs::create_dir(folder.join(server)).expect("our folder");
        let line = "2025-08-15T03:44:31.486Z [INFO]  core: vault is unsealed\n";
        fs::write(folder.join(server).join("vault.log"), line).expect("our folder");
    }
    std::os::unix::fs::symlink("..", folder.join("a/up")).expect("our folder");
    std::os::unix::net::UnixListener::bind(folder.join("a/socket")).expect("our folder");
    let output = raftarium(&folder, &["explain", "--json", "."]);
    let files = &output.objects()[0]["files"];
    assert_eq!([&files[0]["file"], &files[1]["file"]], ["a/vault.log", "b/vault.log"]);
    assert_eq!(files[0]["skipped"], 2);
    assert!(output.stderr.contains("a/up, because a link") && output.stderr.contains("a socket"), "{}", output.stderr);
}

#[test]
fn other_texts_are_no_logs() {
    let folder = Folder::new("no-log");
    fs::write(folder.join("letter.txt"), "Dear \u{1b}[31mlandlord\n").expect("our folder");
    fs::write(folder.join("a.log.xz"), b"\xfd7zXZ\0\0\0").expect("our folder");
    for (name, reason) in
        [("letter.txt", "It begins with\n    Dear landlord"), ("a.log.xz", "xzcat"), ("none.log", "reading none.log")]
    {
        let output = raftarium(&folder, &["explain", name]);
        assert_eq!((output.code, output.stdout.as_str()), (Some(3), ""), "{name}");
        assert!(output.stderr.contains(reason), "{name}: {}", output.stderr);
    }
    for (name, code) in [("letter.txt", "unknown_logs"), ("none.log", "unreadable")] {
        let output = raftarium(&folder, &["explain", "--json", name]);
        assert_eq!((output.code, &output.objects()[0]["error"]["code"]), (Some(3), &code.into()), "{name}");
    }
    fs::write(folder.join("db7.txt"), "A note about db7.example.com\n").expect("a writable folder");
    for name in ["db7.txt", "db7-missing.log"] {
        let hidden = raftarium(&folder, &["explain", "--json", "--hide-names", name]);
        assert_eq!(hidden.code, Some(3));
        assert!(!(hidden.stdout + &hidden.stderr).contains("db7"), "{name}");
    }

    let output = raftarium(&folder, &["explain"]);
    assert_eq!(output.code, Some(2), "{}", output.stderr);
}
