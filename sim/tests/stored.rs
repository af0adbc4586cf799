//! The check in links and files, which tells whether this version plays a run differently.

use core::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::share::trace;
use raftarium_sim::swarm::{self, Profile};
use raftarium_sim::{
    BranchId, ClientId, Command, Comparison, Likeness, Op, RUN_END, Run, RunCheck, Setup, Shared, Stored, Timed,
    Timeline,
};
use serde_json::{Value, json};

use crate::fixture::put;

const END: Instant = Instant::from_millis(2_000);

/// Returns a run with a write, the crash of the leader, and a read.
fn run(value: &str) -> Run {
    let get = Command::Request { client: ClientId(2), server: None, op: Op::Get { key: "x".into() } };
    let commands = [(500, put(1, value)), (800, Command::Crash { server: NodeId(1) }), (1_500, get)];
    let commands = commands.map(|(at, command)| Timed { at: Instant::from_millis(at), command });
    Run { setup: Setup::default(), commands: commands.into() }
}

fn played(run: Run, until: Instant) -> Stored {
    Stored::played(run.into(), until).expect("a valid run")
}

fn compared(file: &Value) -> Comparison {
    Stored::from_json(&file.to_string()).expect("a valid file").compare(RUN_END).expect("a valid run")
}

fn trace_of(run: &Run, until: Instant) -> Value {
    let mut text = String::new();
    trace::write(run, until, |piece| text.push_str(piece)).expect("a valid run");
    serde_json::from_str(&text).expect("JSON")
}

/// If this fails, every saved check calls its run different.
#[test]
fn the_check_of_a_run_never_changes() {
    assert_eq!(played(run("1"), END).check().map(String::from).as_deref(), Some("2000:8752d657"));
}

#[test]
fn links_and_files_keep_their_check() {
    let stored = played(run("1"), END);
    let (link, json) = (stored.to_link().expect("it is short"), stored.to_json());
    for again in [Stored::from_link(&link), Stored::from_link(&format!("<{link}>.")), Stored::from_json(&json)] {
        let comparison = again.expect("just written").compare(RUN_END).expect("a valid run");
        assert_eq!((comparison.likeness, comparison.warns), (Likeness::Same, false));
    }
    // Programs without checks read the same run.
    assert_eq!([Shared::from_link(&link), Shared::from_json(&json)], [Ok(run("1").into()), Ok(run("1").into())]);
}

#[test]
fn other_elections_and_answers_are_different() {
    let saved = played(run("1"), END);
    let other_leader = Run { setup: Setup { seed: 43, ..Setup::default() }, ..run("1") };
    for other in [run("2"), other_leader] {
        let link = Stored::new(other.into(), saved.check()).to_link().expect("it is short");
        let comparison = Stored::from_link(&link).expect("just written").compare(RUN_END).expect("a valid run");
        assert_eq!((comparison.likeness, comparison.warns), (Likeness::Different, true));
        assert_eq!(
            comparison.words,
            "This version plays the run differently. Its elections, entries or answers up to 2.000 s are not the saved ones."
        );
    }
}

#[test]
fn later_commands_and_mere_records_change_no_check() {
    let mut stored = played(run("1"), END);
    stored.shared.run.commands.insert(0, Timed { at: Instant::from_millis(100), command: Command::HealAll });
    stored.shared.run.commands.push(Timed { at: END + Duration::from_micros(1), command: put(1, "2") });
    assert_eq!(stored.compare(RUN_END).expect("a valid run").likeness, Likeness::Same);
}

#[test]
fn a_run_without_a_readable_check_is_never_the_same() {
    let with = |found: Value| compared(&json!({ "world": {}, "commands": [], "found": found }));
    for found in [Value::Null, json!("a note"), json!({ "rule": "Election Safety" }), json!({ "check": 7 })] {
        let comparison = with(found);
        assert_eq!((comparison.likeness, comparison.warns), (Likeness::Unknown, false));
    }
    for check in ["", "2.1000:12345678", "1000:1234567", "1000:+1234567", "86400001:12345678", "v2 1000"] {
        let comparison = with(json!({ "check": check }));
        assert_eq!((comparison.likeness, comparison.warns), (Likeness::Unknown, true), "{check}");
    }
    let too_long = played(run("1"), END).compare(Instant::from_millis(1_999)).expect("a valid run");
    assert_eq!((too_long.likeness, too_long.warns), (Likeness::Unknown, true));
}

#[test]
fn a_run_without_commands_has_a_check_only_on_request() {
    let plain = played(Run { commands: Vec::new(), ..run("1") }, END);
    assert_eq!(plain.to_link().as_deref(), Ok("#seed=42&servers=5"));
    let shared = Stored::from_link(&plain.to_checked_link().expect("it is short")).expect("just written");
    assert_eq!(shared.compare(RUN_END).expect("a valid run").likeness, Likeness::Same);
}

#[test]
fn a_timeline_knows_the_check_of_each_branch_without_a_replay() {
    let replayed = |run: Run, check: Option<RunCheck>| played(run, check.expect("the run has begun").until()).check();
    let mut timeline = Timeline::new(Setup::default()).expect("a valid setup");
    assert_eq!(timeline.check(), None);
    // A step can end in the middle of a moment.
    for _ in 0..2 {
        timeline.schedule(Instant::from_millis(50), Command::TimeOut { server: NodeId(2) }).expect("S2 exists");
    }
    for _ in 0..100 {
        timeline.step_forward();
        assert_eq!(timeline.check(), replayed(timeline.run(), timeline.check()));
    }
    timeline.seek(END);
    timeline.seek(Instant::from_millis(400));
    assert_eq!(timeline.check().map(RunCheck::until), Some(END), "looking back removes nothing");
    timeline.schedule(Instant::from_millis(900), put(1, "1")).expect("a valid command");
    assert_eq!(timeline.check().map(RunCheck::until), Some(Instant::from_micros(899_999)));
    timeline.dispatch(put(1, "2")).expect("a valid command");
    timeline.advance(Duration::from_millis(700));
    for branch in [0, 1, 2].map(BranchId) {
        let check = timeline.check_of(branch).expect("it exists");
        assert_eq!(check, replayed(timeline.run_of(branch).expect("it exists"), check), "{branch}");
    }
}

#[test]
fn random_runs_are_the_same_as_their_traces_and_links() {
    for (seed, profile) in (0..).zip(Profile::ALL) {
        let trial = swarm::trial(seed, profile, Duration::from_millis(700));
        let until = Instant::from_millis(900);
        assert_eq!(compared(&trace_of(&trial.run, until)).likeness, Likeness::Same, "seed {seed}");
        let link = Stored::played(trial.into(), until).expect("a valid run").to_link().expect("it is short");
        let comparison = Stored::from_link(&link).expect("just written").compare(RUN_END).expect("a valid run");
        assert_eq!(comparison.likeness, Likeness::Same, "seed {seed}");
    }
}

#[test]
fn a_trace_is_compared_with_its_own_records() {
    let whole = trace_of(&run("1"), END);
    let without = |word: &str| {
        let mut file = whole.clone();
        file["records"].as_array_mut().expect("a list").retain(|record| !record.to_string().contains(word));
        file["hash"] = json!("0123456789abcdef");
        compared(&file).likeness
    };
    assert_eq!(without("WriteBegan"), Likeness::Same, "an earlier version recorded less");
    assert_eq!(without("BecameLeader"), Likeness::Different);
    assert_eq!(without("no record has this text"), Likeness::Unknown);

    let mut later = whole.clone();
    later["records"][7]["what"] = json!({ "Flew": 3 });
    assert_eq!(compared(&later).first_missing.map(|id| id.0), Some(7));
    let stored = Stored::from_json(&later.to_string()).expect("a trace");
    let records = stored.records().expect("a trace");
    assert_eq!(Some(records.len()), whole["records"].as_array().map(Vec::len));
    assert_eq!(raftarium_sim::story::sentence(&records[7], records), r#"An unknown event: {"Flew":3}"#);
}
