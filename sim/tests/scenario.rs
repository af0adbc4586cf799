//! The parts of a scenario, in small examples.

use raftarium_sim::core::Instant;
use raftarium_sim::gallery::Lesson;
use raftarium_sim::scenario::{Place, Scenario};

/// A scenario with this world, these steps and this end.
fn scenario(world: &str, steps: &str, end: &str) -> Result<Scenario, String> {
    let text = format!(
        r#"{{ "version": 1, "number": 1, "title": "t", "group": "clients", "chapter": "c", "look": "l",
"world": {world},
"steps": [{steps}],
"end": [{end}] }}"#
    );
    Scenario::from_json(&text).map_err(|error| error.to_string())
}

fn comes_out(world: &str, steps: &str, end: &str) -> Result<(), String> {
    scenario(world, steps, end)?.play().map(|_| ()).map_err(|failure| failure.to_string())
}

/// Steps that elect S1.
const ELECT: &str = r#"{ "at": 50, "do": [{ "time_out": "S1" }] }, { "when": { "leads": "S1" } }"#;
const QUIET: &str = r#""election_timeout_min": 60000, "election_timeout_max": 60000"#;

/// Returns steps that send a request and wait for this result.
fn gives(act: &str, number: u32, result: &str) -> String {
    format!(
        r#", {{ "do": [{act}] }}, {{ "when": {{ "request": {{ "number": {number}, "is": "done", "result": {result} }} }}, "within": 200 }}"#
    )
}

#[test]
fn a_scenario_can_expect_the_result_of_every_operation() {
    let asked = [
        (r#"{ "get": { "client": 1, "key": "x" } }"#, r#"{ "value": null }"#),
        (r#"{ "put": { "client": 1, "key": "x", "value": "1" } }"#, r#""done""#),
        (r#"{ "increment": { "client": 2, "key": "x" } }"#, r#"{ "number": 2 }"#),
        (r#"{ "increment": { "client": 2, "key": "x", "by": -5 } }"#, r#"{ "number": -3 }"#),
        (
            r#"{ "compare_and_set": { "client": 3, "key": "x", "expected": "2", "value": "y" } }"#,
            r#"{ "swapped": false }"#,
        ),
        (
            r#"{ "compare_and_set": { "client": 3, "key": "x", "expected": "-3", "value": "y" } }"#,
            r#"{ "swapped": true }"#,
        ),
        (r#"{ "increment": { "client": 1, "key": "x" } }"#, r#""not_a_number""#),
        (r#"{ "read": { "client": 1, "key": "x", "by": "index" } }"#, r#"{ "value": "y" }"#),
        (r#"{ "read": { "client": 1, "key": "x", "by": "lease" } }"#, r#"{ "value": "y" }"#),
        (r#"{ "read": { "client": 1, "key": "x", "by": "nothing" } }"#, r#"{ "value": "y" }"#),
        (r#"{ "delete": { "client": 1, "key": "x" } }"#, r#""done""#),
        (r#"{ "compare_and_set": { "client": 3, "key": "x", "value": "z" } }"#, r#"{ "swapped": true }"#),
    ];
    let steps: String = (1..).zip(asked).map(|(number, (act, result))| gives(act, number, result)).collect();
    for (retries, sessions) in [("never", 0), ("plain", 0), ("session", 3)] {
        let world = format!(r#"{{ "retries": "{retries}", "raft": {{ "leases": true, "leader_stickiness": true }} }}"#);
        let end = format!(r#"{{ "value": {{ "key": "x", "is": "z" }} }}, {{ "sessions": {{ "is": {sessions} }} }}"#);
        let settled = format!(r#"{{ "when": {{ "leaders": 1 }} }}, {{ "after": 500 }}{steps}, {{ "after": 200 }}"#);
        comes_out(&world, &settled, &end).unwrap_or_else(|failure| panic!("{retries}: {failure}"));
    }
    let (act, _) = asked[2];
    let wrong = format!("{ELECT}{}", gives(act, 1, r#"{ "number": 2 }"#));
    let told = comes_out(&format!(r#"{{ "raft": {{ {QUIET} }} }}"#), &wrong, "").expect_err("1 is not 2");
    assert!(told.starts_with("step 4, at 0.") && told.contains("this did not happen by 0."), "{told}");
}

#[test]
fn the_linearizability_check_knows_the_initial_entries() {
    // Entry 1 is committed. Entry 2 is only on S1, so a read may or may not see it. Here it does.
    let world = format!(
        r#"{{ "raft": {{ {QUIET}, "no_op_on_election": true }}, "start": [
        {{ "servers": ["S2", "S3", "S4", "S5"], "log": [{{ "term": 1, "key": "x", "value": "1" }}], "commit": 1 }},
        {{ "servers": ["S1"], "log": [{{ "term": 1, "key": "x", "value": "1" }}, {{ "term": 2, "key": "x", "value": "2" }}], "commit": 1 }}
    ] }}"#
    );
    let before =
        gives(r#"{ "read": { "client": 1, "key": "x", "by": "nothing", "server": "S3" } }"#, 1, r#"{ "value": "1" }"#);
    let after = gives(r#"{ "get": { "client": 1, "key": "x" } }"#, 2, r#"{ "value": "2" }"#);
    let steps = format!(r#"{{ "at": 10 }}{before}, {{ "do": [{{ "time_out": "S1" }}] }}, {{ "after": 200 }}{after}"#);
    comes_out(&world, &steps, "").unwrap_or_else(|failure| panic!("{failure}"));
    // After a read has seen the entry, all later reads must see it.
    let again =
        gives(r#"{ "read": { "client": 1, "key": "x", "by": "nothing", "server": "S5" } }"#, 3, r#"{ "value": "1" }"#);
    let steps =
        steps.replace(r#"{ "time_out": "S1" }"#, r#"{ "cut": { "from": "S1", "to": "S5" } }, { "time_out": "S1" }"#);
    let failure = scenario(&world, &format!("{steps}{again}"), "").and_then(|scenario| {
        scenario.play().map(|_| ()).map_err(|failure| format!("{}: {}", failure.place, failure.problem))
    });
    let told = failure.expect_err("it is stale");
    assert!(told.starts_with("the end: expected broken rules: none, found: Linearizability"), "{told}");
}

#[test]
fn errors_about_mistakes_and_clocks_name_the_line_or_step() {
    let good = r#"{ "mistakes": ["commit-earlier-terms", "vote-before-durable"] }"#;
    comes_out(good, ELECT, "").unwrap_or_else(|failure| panic!("{failure}"));
    let acts = r#"{ "do": [{ "make_mistakes": { "server": "S2", "mistakes": ["trust-expired-lease"] } }, { "set_clock": { "server": "S1", "drift_ppm": -100 } }] }"#;
    comes_out("{}", acts, "").unwrap_or_else(|failure| panic!("{failure}"));
    let told = scenario(r#"{ "mistakes": ["commit-earlier-term"] }"#, "", "").expect_err("there is no such");
    assert!(told.starts_with("line 2, column ") && told.contains("unknown variant `commit-earlier-term`"), "{told}");
    let told = scenario("{}", r#"{ "do": [{ "read": { "client": 1, "key": "x", "by": "luck" } }] }"#, "");
    let told = told.expect_err("there is no such");
    assert!(
        told.starts_with("line 3, column ") && told.contains("expected one of `index`, `lease`, `nothing`"),
        "{told}"
    );
    let far = scenario("{}", r#"{ "do": [{ "set_clock": { "server": "S1", "drift_ppm": 600000 } }] }"#, "")
        .expect("it is read");
    let failure = far.play().expect_err("that much no clock drifts");
    assert_eq!(failure.place, Place::Step(1));
    assert!(failure.problem.to_string().contains("600000"), "{}", failure.problem);
}

#[test]
fn first_puts_a_step_before_other_events_and_try_allows_refusals() {
    let world = format!(r#"{{ "raft": {{ {QUIET} }} }}"#);
    let crash = r#"{ "crash": "S2" }, { "restart": "S2" }"#;
    // S1 requests votes at 50.001 ms, and the vote that it needs is granted and written by 71.001 ms. Until then, there
    // is no leader.
    for (moment, more) in [
        (r#""at": 60, "first": true"#, ""),
        (r#""after": 10, "first": true"#, r#", { "try": { "restart": "S2" } }, { "try": { "crash": "S3" } }"#),
    ] {
        let steps = format!(
            r#"{{ "at": 50, "do": [{{ "time_out": "S1" }}] }}, {{ {moment}, "expect": [{{ "leaders": 0 }}], "do": [{crash}{more}] }}, {{ "after": 0 }}"#
        );
        let played =
            scenario(&world, &steps, "").and_then(|scenario| scenario.play().map_err(|error| error.to_string()));
        let played = played.unwrap_or_else(|failure| panic!("{moment}: {failure}"));
        let at: Vec<u64> = played.timeline.run().commands.iter().map(|timed| timed.at.as_micros()).collect();
        let count = 2 + more.matches("try").count();
        assert_eq!(at[1..], vec![60_000; count][..], "{moment}");
        // A refused command is not listed as done.
        assert_eq!(played.reached[1].commands.len(), count - usize::from(count > 2), "{moment}");
    }
    let refused = comes_out(&world, r#"{ "at": 60, "first": true, "do": [{ "restart": "S2" }] }"#, "");
    assert!(refused.is_err_and(|told| told.starts_with("step 1, at ") && told.contains("{\"restart\":\"S2\"} failed")));
    let tried = r#"{ "at": 60, "do": [{ "try": { "restart": "S2" } }, { "try": { "crash": "S2" } }] }"#;
    comes_out(&world, tried, r#"{ "not": { "up": "S2" } }"#).unwrap_or_else(|failure| panic!("{failure}"));
    for (step, why) in [
        (r#"{ "first": true }"#, "a step with `first` also needs `at` or `after`"),
        (r#"{ "when": { "leaders": 0 }, "first": true }"#, "a step with `first`"),
    ] {
        let told = scenario(&world, step, "").expect_err(step);
        assert!(told.starts_with("line 3, column ") && told.contains(why), "{told}");
    }
    let unknown = comes_out(&world, r#"{ "at": 60, "do": [{ "try": { "crash": "S9" } }] }"#, "").expect_err("no S9");
    assert!(unknown.contains("S9"), "{unknown}");
    let twice = comes_out(&world, r#"{ "at": 60, "do": [{ "crash": "S2" }] }, { "at": 60, "first": true }"#, "");
    assert!(twice.is_err_and(|told| told.contains("0.060000 s is already in the past")));
}

#[test]
fn an_initial_field_leaves_unlisted_servers_empty() {
    let empty = r#"{ "log_length": { "is": 0 } }, { "term": { "is": 0 } }"#;
    comes_out(r#"{ "initial": [] }"#, "", empty).unwrap_or_else(|failure| panic!("{failure}"));
    let one = r#"{ "initial": [], "start": [{ "servers": ["S2"], "log": [1] }], "sessions_max": 7 }"#;
    let end = r#"{ "log_length": { "of": ["S1", "S3"], "is": 0 } }, { "log": { "of": ["S2"], "terms": [1] } }"#;
    comes_out(one, "", end).unwrap_or_else(|failure| panic!("{failure}"));
}

/// Returns the text of each beat, with its beginning, the moment of its text, and its end in milliseconds.
fn beats(group: &str, steps: &str) -> Vec<(String, [u64; 3])> {
    let text = format!(
        r#"{{ "version": 1, "title": "", "group": "{group}", "chapter": "", "look": "",
        "world": {{ "raft": {{ {QUIET} }} }}, "steps": [{steps}] }}"#
    );
    let path = Lesson::read(&text).expect("it is valid").path.expect("it is told in beats");
    let ms = |at: Instant| at.as_micros() / 1_000;
    path.beats.iter().map(|beat| (beat.says.clone(), [beat.from, beat.since, beat.until].map(ms))).collect()
}

#[test]
fn a_beat_stops_as_soon_as_its_text_is_true() {
    let steps = format!(
        r#"{ELECT},
        {{ "say": "S1 leads.", "do": [{{ "put": {{ "client": 1, "key": "x", "value": "1", "server": "S1" }} }}] }},
        {{ "when": {{ "request": {{ "number": 1, "is": "done" }} }} }},
        {{ "after": 500, "say": "Half a second later, S1 crashes.", "do": [{{ "crash": "S1" }}] }},
        {{ "after": 500, "say": "Half a second later, nobody leads." }},
        {{ "say": "The end." }}"#
    );
    let told = [
        ("S1 stops waiting for a leader and starts an election.", [0, 50, 72]),
        // The answer belongs to this beat, because its step has no text.
        ("S1 leads.", [72, 72, 113]),
        ("Half a second later, S1 crashes.", [113, 613, 673]),
        ("Half a second later, nobody leads.", [673, 1_113, 1_113]),
        ("The end.", [1_113, 1_113, 1_113]),
    ];
    assert_eq!(beats("basics", &steps), told.map(|(says, times)| (says.to_owned(), times)));

    // In the course, a beat lasts until the next one.
    let course: Vec<_> = beats("course", &steps).into_iter().map(|(_, times)| times).collect();
    assert_eq!(course, [[72, 72, 613], [613, 613, 1_113], [1_113, 1_113, 1_113], [1_113, 1_113, 1_113]]);
}

#[test]
fn every_scenario_ends_with_its_outcome() {
    let folder = "../static/scenarios";
    for file in std::fs::read_dir(folder).expect("the folder").map(|file| file.expect("a file").path()) {
        if file.extension().is_some_and(|extension| extension == "json") {
            let text = std::fs::read_to_string(&file).expect("text");
            let told = Scenario::from_json(&text)
                .expect("a scenario")
                .steps
                .into_iter()
                .rfind(|step| step.say.is_some() || !step.acts.is_empty());
            assert!(told.is_some_and(|step| step.say.is_some()), "{} ends with an action", file.display());
        }
    }
}

/// A search through the trace after each event would take hours here.
#[test]
fn conditions_about_the_past_cover_a_run_whose_first_records_are_dropped() {
    let past = r#"{ "count": { "what": "became_leader", "is": 1 } },
        { "count": { "what": "vote_granted", "since": "led", "is": 0 } },
        { "delivered": { "kind": "vote_request", "from": "S1", "is": 2 } },
        { "led": { "of": "S1", "terms": [2] } },
        { "granted": { "to": "S1", "term": 2, "by": ["S2", "S3"] } },
        { "refused": { "to": "S1", "term": 2, "by": [] } }"#;
    let steps = format!(
        r#"{ELECT}, {{ "after": 100, "name": "led" }}, {{ "after": 3000000, "never": [{{ "not": {{ "all": [{past}] }} }}] }}"#
    );

    let played = scenario(r#"{ "servers": 3 }"#, &steps, past).and_then(|it| it.play().map_err(|it| it.to_string()));
    assert!(played.expect("all counts stay").timeline.first_record().0 > 0);
}
