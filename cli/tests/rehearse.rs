//! Tests the tools for operators: rehearsals, measurements, and the causes of an outage.

use serde_json::Value;

use crate::program::{self, Ended, here};

/// A scenario that ends without a majority: S1 is the last of two voters.
/// A relative path, because the arguments are split at spaces.
const AUTOPILOT: &str = "../static/scenarios/35-autopilot.json";

fn raftarium(arguments: &str) -> Ended {
    program::raftarium(here(), &arguments.split_whitespace().collect::<Vec<_>>())
}

/// Returns the JSON objects that the program prints, one per line.
fn objects(arguments: &str) -> Vec<Value> {
    raftarium(&format!("{arguments} --json")).objects()
}

/// Returns the number of rehearsals in which the cluster lost its majority.
fn stopped(arguments: &str) -> u64 {
    objects(&format!("rehearse {arguments}"))[0]["stopped"].as_u64().expect("a number")
}

#[test]
fn a_crash_of_the_last_server_is_fatal() {
    // S2 is needed, too, until it is removed.
    let crashed_once = stopped("--voters 1,2 --want 1 --runs 40");
    assert!(crashed_once >= 20, "{crashed_once}");
    assert_eq!(stopped("--voters 1,2 --want 1 --runs 10 --crashes 100"), 10);
}

#[test]
#[ignore = "slow"]
fn the_number_of_a_new_server_does_not_change_the_risk() {
    let plan = |new: u32| stopped(&format!("--voters 1,2,3 --down 3 --want 1,2,{new} --runs 30"));
    let with_s4 = plan(4);
    // A crash of S1 or S2 stops the cluster until S4 votes. A crash of S4 does not.
    assert!((10..30).contains(&with_s4), "{with_s4}");
    assert_eq!((plan(40), plan(4_000_000)), (with_s4, with_s4));
}

#[test]
fn an_outage_that_ends_counts_too() {
    // If a server crashes while another one restarts, no majority is left until that one is back.
    let report = &objects("rehearse --voters 1,2,3 --restart 1,2,3 --runs 40")[0];
    let [stopped, recovered] = ["stopped", "recovered"].map(|name| report[name].as_u64().expect("a number"));
    assert!(recovered > 0 && recovered <= stopped && stopped < 40, "{stopped}, {recovered}");
}

#[test]
fn the_steps_keep_the_order_of_the_plan_although_crashes_change_it() {
    // In the first rehearsal, S3 crashes, and so it is removed before S4 votes.
    let plan = &objects("advise --voters 1,2,3 --replace 3")[0]["steps"];
    let report = &objects("rehearse --voters 1,2,3 --replace 3 --runs 4")[0];

    let steps = report["steps"].as_array().expect("a list").iter().map(|times| times["step"].clone());
    assert_eq!(&Value::from_iter(steps.take(4)), plan);
}

#[test]
fn a_new_server_needs_time_for_the_log() {
    let report = &objects("rehearse --voters infra1,infra2,infra3 --replace infra3=infra4 --runs 3 --crashes 0")[0];
    let steps = report["steps"].as_array().expect("a list");
    let wait = steps.iter().find(|step| step["step"] == "wait until infra4 has the log").expect("a step");
    assert!(wait["took_ms"][0].as_u64() > Some(3_000), "{wait}");
}

#[test]
#[ignore = "slow"]
fn a_step_counts_once_in_each_rehearsal() {
    let report = &objects("rehearse --voters 1,2,3,4,5 --want 1,3,5,6,7 --runs 20")[0];
    let runs = report["steps"].as_array().expect("a list").iter().map(|step| step["took_ms"].as_array().map(Vec::len));
    assert_eq!(runs.max(), Some(Some(20)));
}

#[test]
#[ignore = "slow"]
fn a_run_that_ends_without_a_majority_is_reported() {
    assert_eq!(stopped(&format!("{AUTOPILOT} --runs 10 --crashes 0")), 10);
    let found = &objects(&format!("when {AUTOPILOT} --tries 20"))[0];
    assert_eq!(found["outcome"], "At the end, no majority of the voters is reachable");
    let turns = found["turns"].as_array().expect("a list");
    let words = turns.last().expect("a cause")["events"][0].as_str().expect("text");
    assert!(words.starts_with("S2 loses power"), "{found}");
}

#[test]
fn a_plan_that_would_stop_writes_is_refused() {
    for (arguments, code, words) in [
        ("rehearse --voters 1,2 --restart 1,2", 1, "There is no safe plan: "),
        ("rehearse --voters 1,2,3 --want 1,2,4 --down 5", 2, "--down names `5`, which is not in the cluster"),
        ("rehearse --voters 1,2,3 --restart 1,9", 2, "--restart names `9`, which is not in the cluster"),
        ("bench elections --servers 1", 2, "no other server can lead"),
        ("bench elections --latency 2", 2, "--latency is `2`, but needs a unit, such as 2ms"),
        ("bench elections --write 5", 2, "--write is `5`, but needs a unit, such as 5ms"),
        ("bench load --bandwidth 5", 2, "--bandwidth is `5`, but must be a whole number with a unit"),
    ] {
        let output = raftarium(arguments);
        let said = output.text();
        assert!(output.code == Some(code) && said.contains(words), "{arguments}: {said}");
    }
}

#[test]
#[ignore = "slow"]
fn etcd_accepts_the_advised_timeouts() {
    let output = raftarium("bench elections --timeout 90ms..180ms --crashes 1");
    let advice = output.stdout;
    assert!(advice.contains("heartbeats every 18ms, election timeouts from 90ms"), "{advice}");
}

/// Returns a row of `bench load` with batching and pipelining.
fn load(rows: &[Value], clients: u64) -> &Value {
    let is_it = |row: &&Value| row["name"] == "batching and pipelining" && row["clients"] == clients;
    rows.iter().find(is_it).expect("a row")
}

#[test]
#[ignore = "slow"]
fn the_time_of_messages_contains_no_waiting() {
    for row in objects("bench load --servers 3 --latency 1ms --write 20ms") {
        let part = |name: &str| row["parts"][name].as_u64().expect("a number");
        assert!(part("network_us") <= 4_000 && part("disk_us") <= 20_000, "{row}");
    }
}

#[test]
#[ignore = "slow"]
fn processors_and_lines_limit_the_writes() {
    let rate = |arguments: &str| {
        let rows = objects(&format!("bench load --servers 3 --latency 200us --write 200us {arguments}"));
        load(&rows, 256)["per_second"].as_u64().expect("a number")
    };
    let usual = rate("");
    // The leader gets one message for each write, and a few more.
    let slow = rate("--processor 100us");
    assert!((5_000..=10_000).contains(&slow) && slow < usual, "{slow} {usual}");
    // Two followers get 10 kB for each write, over 12.5 MB/s.
    let narrow = rate("--bandwidth 100Mbit --value 10000");
    assert!((500..=625).contains(&narrow), "{narrow}");
}
