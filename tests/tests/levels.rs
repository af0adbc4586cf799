//! The levels of "Make it lie": the solution of each one is the shortest, and no attack succeeds while all rules are on.

use std::fs;
use std::path::Path;
use std::thread;
use std::time::Duration;

use raftarium_sim::Timeline;
use raftarium_sim::levels::{Defence, Grid, Level, Search, torn};

use crate::released::sample;
use raftarium_tests::{numbered_files, read_static};

/// The number of random attacks on each level. `raftarium attack` tries more.
const ATTACKS: u64 = 200;

fn levels() -> Vec<(String, Level)> {
    let read = |(name, text): (String, String)| {
        let level = Level::read(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        (name, level)
    };
    numbered_files("attacks").into_iter().map(read).collect()
}

/// Calls `check` for each level, on all cores.
fn each_level(check: impl Fn(&str, &Level) + Sync) {
    thread::scope(|scope| {
        for (name, level) in levels() {
            let check = &check;
            scope.spawn(move || check(&name, &level));
        }
    });
}

/// Returns a grid that is coarse enough for a test. With three moves, it has two moments.
fn coarse(moves: usize) -> Grid {
    let last = if moves < 3 { 900 } else { 300 };
    Grid { step: Duration::from_millis(300), last: Duration::from_millis(last), ..Grid::default() }
}

#[test]
fn each_solution_works() {
    for (name, level) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        let run = level.attacked(&level.solution).expect("possible moves");
        let mut timeline = Timeline::replay(run).expect("a valid run");
        timeline.seek(level.at(level.solution.last()));
        let works = (0..200).any(|_| {
            timeline.advance(Duration::from_millis(10));
            torn(&timeline.view()).is_some()
        });
        assert!(works, "{name}");
    }
}

#[test]
fn most_solutions_work_with_imprecise_moves() {
    each_level(|name, level| {
        if level.off.is_some() {
            let search = Search::new(level, Grid::default()).expect("a small level");
            let (work, all) = search.variants(&level.solution);
            assert!(work * 2 > all, "{name}: {work} of {all}");
        }
    });
}

#[test]
fn no_attack_with_fewer_moves_succeeds() {
    each_level(|name, level| {
        if let Some(fewer) = level.solution.0.len().checked_sub(1) {
            let search = Search::new(level, coarse(level.solution.0.len())).expect("a small level");
            assert_eq!(search.shortest(fewer).map(|moves| moves.to_string()), None, "{name}");
        }
    });
}

#[test]
#[ignore = "slow"]
fn no_attack_succeeds_while_all_rules_are_on() {
    each_level(|name, level| {
        let defence = Defence::new(level).expect("a small level");
        assert_eq!(defence.meet(&level.solution), None, "{name}: the solution");
        assert_eq!((0..ATTACKS).find_map(|seed| defence.meet_random(seed)), None, "{name}");
    });
}

#[test]
fn the_levels_are_numbered_and_have_hints() {
    for (at, (name, level)) in levels().iter().enumerate() {
        assert_eq!(level.number as usize, at + 1, "{name}");
        assert!((2..=3).contains(&level.hints.len()), "{name}: the hints");
    }
}

#[test]
fn a_solution_has_at_most_three_writes_however_long_people_read() {
    for (name, level) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        let mut late = level.solution.clone();
        for timed in &mut late.0 {
            timed.after += Duration::from_secs(3);
        }

        for moves in [&level.solution, &late] {
            let mut timeline = Timeline::replay(level.attacked(moves).expect("possible moves")).expect("a valid run");
            timeline.seek(level.at(moves.last()) + Duration::from_secs(1));
            assert!((2..=3).contains(&timeline.view().requests.len()), "{name}: {moves}");
        }
    }
}

#[test]
fn released_links_play_the_runs_of_their_release_and_win() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    for (name, current) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        let text = |folder: &Path| fs::read_to_string(folder.join(format!("{name}.json"))).expect("a text");
        let released = Level::read(&text(&sample("data/attacks/0.1.3"))).expect("a valid level");
        let linked =
            Level::read_first_edition(&text(&root.join("static/attacks"))).expect("a valid level").unwrap_or(current);

        assert!(linked.run == released.run && linked.begins == released.begins, "{name}");
        let search = Search::new(&linked, Grid::default()).expect("a small level");
        assert!(search.damage(&released.solution).is_some(), "{name}");
    }
}

#[test]
fn wrong_files_are_refused_with_a_reason() {
    let text = read_static("attacks/04-who-may-win.json");
    let without_steps = text.split("\"steps\"").next().expect("a part").trim_end().trim_end_matches(',').to_owned();
    for (wrong, reason) in [
        (text.replace("\"title\"", "\"titel\""), "unknown field `titel`"),
        (without_steps + "}", "missing field `steps`"),
        (text.replace("\"version\": 1", "\"version\": 2"), "version is 2, but must be 1"),
        (text.replace("\"time_out\": \"S1\"", "\"time_out\": \"S9\""), "S9"),
        (text.replace("-heal", "-mend"), "is not a move"),
        (text.replace("[\"skip-up-to-date-check\"]", "[]"), "a level has both a `rule` that is off and `mistakes`"),
        (text.replace("\"server\": \"S1\"", "\"server\": \"S2\""), "no client gets a write saved"),
        (text.replace("[\"x=3\"]", "[\"x\"]"), "“x” is not a write"),
        (text.replace("[\"x=3\"]", "[]"), "needs at least one write"),
    ] {
        assert_ne!(wrong, text, "{reason}");
        let error = Level::read(&wrong).expect_err(reason).to_string();
        assert!(error.contains(reason), "{error}\n  does not say: {reason}");
    }
    let level = Level::read(&text.replace("\"clients\": 1", "\"servers\": 9, \"clients\": 1")).expect("a valid level");
    let error = Search::new(&level, Grid::default()).expect_err("too many servers").to_string();
    assert_eq!(error, "the level has 9 servers, but a search can handle at most 8");

    let level = Level::read(&text).expect("a valid level");
    assert!(level.attacked(&"5-crash-9".parse().expect("a move")).is_err(), "there is no S9");
}
