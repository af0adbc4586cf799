//! Runs, links, traces, scenarios, lessons, attacks and results.

use std::fs;
use std::process::Command;

use raftarium_sim::gallery::Lesson;
use raftarium_sim::levels::{Grid, Level, Moves, Search};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::whiteboard::{self, ServerAnswer, Whiteboard};
use raftarium_sim::{Record, Shared, share};
use serde::Deserialize;
use serde_json::{Value, from_str, json, to_value};

use super::{assert_whole, program, sample, samples, text};

/// A link, and the run that it opens.
#[derive(Deserialize)]
struct Link {
    link: String,
    opens: Value,
}

fn run(text: &str) -> String {
    Shared::from_json(text).expect("a run").to_json()
}

fn scenario(text: &str) -> String {
    Scenario::from_json(text).expect("a scenario").to_json()
}

#[test]
fn released_files_open_whole_and_play() {
    let kinds =
        [("data/runs/*", run as fn(&str) -> String), ("data/scenarios/*", scenario), ("data/lessons/*", scenario)];
    let files = kinds.map(|(pattern, write)| samples(pattern).into_iter().map(move |name| (name, write)));

    for (name, write) in files.into_iter().flatten() {
        let name = name.as_str();
        // A scenario keeps the text of `tell` as that of `say`.
        let mut then: Value = from_str(&text(name).replace("\"tell\":", "\"say\":")).expect(name);
        // Only people read this part of a replay file.
        then.as_object_mut().expect(name).remove("found");
        assert_whole(name, &then, &from_str(&write(&text(name))).expect(name));
        let lesson = Lesson::read(&text(name)).unwrap_or_else(|error| panic!("{name} does not play: {error}"));
        assert!(lesson.outcome.is_none_or(|outcome| outcome.expected), "{name} has another outcome");
    }
}

/// The page refuses a question with `candidate`, which only `<raft-cluster>` shows. `raftarium run` checks every pick.
#[test]
fn released_figures_open_whole_and_play() {
    for name in &samples("data/figures/*") {
        assert_whole(name, &from_str(&text(name)).expect(name), &from_str(&scenario(&text(name))).expect(name));
        let output = Command::new(program("raftarium")).arg("run").arg(sample(name)).output();
        let output = output.expect("the program starts");
        assert!(output.status.success(), "{name}: {output:?}");
    }
}

#[test]
fn released_links_open_the_same_runs() {
    let links =
        samples("data/run-links/*.json").into_iter().map(|name| from_str::<Vec<Link>>(&text(&name)).expect(&name));
    for Link { link, opens } in links.flatten() {
        let shared = Shared::from_link(&link).unwrap_or_else(|error| panic!("{link}: {error}"));
        assert_whole(&link, &opens, &from_str(&shared.to_json()).expect("just written"));
    }
}

#[test]
fn released_traces_open_with_all_their_events() {
    for name in &samples("data/traces/*") {
        let text = text(name);
        let then: Value = from_str(&text).expect("JSON");
        let records: Vec<Record> = serde_json::from_value(then["records"].clone()).expect("all events are known");
        assert_whole(name, &then["records"], &to_value(records).expect("plain data"));
        let shared = share::trace::read(&text).expect("it opens on the page");
        let now = json!({ "run": shared.run, "until": shared.at });
        assert_whole(name, &json!({ "run": then["run"], "until": then["until"] }), &now);
    }
}

#[test]
fn released_attacks_open_whole_and_their_solutions_work() {
    for name in &samples("data/attacks/0.1.1/*") {
        let level = Level::read(&text(name)).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut then: Value = from_str(&text(name)).expect(name);
        // The level keeps these fields only as a run. Without them, the solution would do no damage.
        then.as_object_mut().expect(name).retain(|field, _| !["version", "steps", "clients"].contains(&&**field));
        let mut world = to_value(&level.run).expect("plain data")["world"].take();
        // Files leave this setting out if it is off.
        world["raft"]["no_op_on_election"] = level.run.setup.raft.no_op_on_election.into();
        let now = json!({
            "number": level.number,
            "title": level.title,
            "rule": level.off,
            "task": level.task,
            "hints": level.hints,
            "tools": level.tools,
            "shows": level.shows,
            "solution": level.solution.to_string(),
            "world": world,
        });
        assert_whole(name, &then, &now);
        let search = Search::new(&level, Grid::default()).expect(name);
        assert!(search.damage(&level.solution).is_some(), "the solution of {name} no longer works");
    }
}

/// A link with `edition=2` has only the name of a level and the moves. `levels.rs` tests the links without an edition.
#[test]
fn attacks_of_the_second_edition_play_the_same_runs_and_win() {
    for file in fs::read_dir(sample("data/attacks/0.1.4")).expect("the samples") {
        let name = file.expect("readable").file_name().display().to_string();
        let released = Level::read(&text(&format!("data/attacks/0.1.4/{name}"))).expect(&name);
        assert_wins_as_released(&name, &released.solution);
    }
}

/// The moves in these links have the times of real clicks. The levels of 0.1.5 play the same runs as the samples of 0.1.4.
#[test]
fn released_links_of_won_attacks_play_the_same_runs_and_win() {
    for attack in from_str::<Vec<Value>>(&text("data/page-links/0.1.5-attacks.json")).expect("JSON") {
        let link = attack["link"].as_str().expect("a link");
        let value = |name| link.split(['#', '&']).find_map(|part| part.strip_prefix(name)).expect(link);
        let moves = value("moves=").parse().expect(link);
        assert_wins_as_released(&format!("{}.json", value("attack=")), &moves);
    }
}

/// Asserts that the moves give the same run in today's level as in the level of the second edition, and that they win.
fn assert_wins_as_released(file: &str, moves: &Moves) {
    let released = Level::read(&text(&format!("data/attacks/0.1.4/{file}"))).expect(file);
    let linked = Level::read(&text(&format!("../../static/attacks/{file}"))).expect(file);

    assert_eq!(linked.attacked(moves).expect(file), released.attacked(moves).expect(file), "{file}: {moves}");
    assert!(Search::new(&linked, Grid::default()).expect(file).damage(moves).is_some(), "{file}: {moves}");
}

#[test]
fn released_results_join() {
    for folder in samples("data/results/*") {
        let names = ["simulated", "real"].map(|kind| format!("{folder}/{kind}.json"));
        let names = names.each_ref().map(String::as_str);
        let output = Command::new(program("raftarium")).args(["join", "--json"]).args(names.map(sample)).output();
        let joined = String::from_utf8(output.expect("the program starts").stdout).expect("text");
        let then = names.map(text).concat();
        assert_eq!(joined.lines().count(), then.lines().count());
        for (then, now) in then.lines().zip(joined.lines()) {
            assert_whole("result", &from_str(then).expect("a result"), &from_str(now).expect("a result"));
        }
    }
}

/// Links to the page name these files.
#[test]
fn all_released_lessons_still_have_their_names() {
    for line in text("interfaces/names.txt").lines() {
        let (kind, name) = line.split_once('=').expect("a kind and a name");
        let path = sample("../..").join(format!("static/{kind}s/{name}.json"));
        assert!(path.is_file(), "the page no longer opens #{line}");
    }
}

/// A link names a question by its ID, and a run by its position.
#[test]
fn all_released_questions_still_have_their_ids_and_runs() {
    // The only links that open another run than in their release. Both runs answer the same question, and 0.1.5 has
    // released the new run at the same address.
    const REPLACED: [(&str, &str); 2] = [
        ("repair scenario=06-figure-7", "repair board"),
        ("find-leader scenario=40-repeated-message", "find-leader scenario=44-forwarded-write"),
    ];

    let files = fs::read_dir(sample("../../static/questions")).expect("the library");
    let mut entries = Vec::new();
    for path in files.map(|file| file.expect("readable").path()) {
        if path.extension().is_some_and(|extension| extension == "json") {
            let group: Value = from_str(&fs::read_to_string(path).expect("a text")).expect("JSON");
            entries.extend(group["entries"].as_array().cloned().unwrap_or_default());
        }
    }

    let releases = Vec::from_iter(samples("data/question-links/*").iter().map(|name| text(name)));
    let (first, later) = (&releases[0], releases[1..].concat());
    let first = first.lines().map(|line| REPLACED.iter().find(|(old, _)| *old == line).map_or(line, |(_, new)| new));

    for line in first.chain(later.lines()) {
        let (id, sources) = line.split_once(' ').expect("an ID and its runs");
        let entry = entries.iter().find(|entry| entry["id"] == id).unwrap_or_else(|| panic!("#question={id} is gone"));
        for (position, source) in sources.split(' ').enumerate() {
            let run = &entry["runs"][position];
            let is_same = match source.split_once('=') {
                Some((kind, name)) => run[kind] == name,
                None => run.get(source).is_some(),
            };
            assert!(is_same, "#question={id}&run={} no longer opens {source}", position + 1);
        }
    }
}

#[test]
fn a_copied_answer_of_the_whiteboard_plays_as_it_did() {
    let board = whiteboard::read(&text("data/whiteboards/0.1.3-early.txt")).expect("a board");
    let answer = Whiteboard::new(board).answer();

    let log = |server: &ServerAnswer| Vec::from_iter(server.state.log.iter().map(|cell| cell.term.0));
    let logs = Vec::from_iter(answer.servers.iter().map(|server| (server.name.as_str(), log(server))));
    let winner = vec![1, 1, 1, 2, 5, 5, 5];
    assert_eq!(logs, [("Node A", vec![1, 1, 1, 2, 2]), ("(b)", winner.clone()), ("C", winner)]);
    assert_eq!((answer.step, answer.first_index, answer.steps[1].note.as_str()), (17, 3, "Its messages wait."));
}
