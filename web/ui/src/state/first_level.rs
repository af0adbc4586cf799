//! The first level of "Make it lie", with which a first visit begins.
//!
//! The page starts before the reader of levels has arrived, so this module knows the run of the level, and takes the texts
//! from its file.

use std::time::Duration;

use raftarium_sim::core::{Instant, Mistake, Mistakes, NodeId};
use raftarium_sim::levels::{Level, Moves, RuleOff, Shows, Tools};
use raftarium_sim::scenario::{Ms, World};
use raftarium_sim::{ClientId, Command, Op, Pace, Retries, Run, Timed};

/// The file name of the first level, without `.json`.
pub(crate) const NAME: &str = "01-make-it-lie";
const FILE: &str = include_str!("../../../../static/attacks/01-make-it-lie.json");

/// The times at which S1 starts an election, the client starts to write, and people take over.
const ELECTION: Instant = Instant::from_micros(20_001);
const WRITES: Instant = Instant::from_micros(42_002);
const BEGINS: Instant = Instant::from_micros(84_002);
const WRITES_MAX: u32 = 400;

/// Returns the text after `"name": "`. The texts of this level contain no escaped characters.
fn text(name: &str) -> String {
    let after = FILE.split_once(&format!("\"{name}\": \"")).map_or("", |(_, after)| after);
    after.split('"').next().unwrap_or_default().to_owned()
}

fn run() -> Run {
    let world = World {
        clients: 1,
        mistakes: Mistakes::NONE.with(Mistake::CommitWithoutMajority),
        request_timeout: Ms(Duration::from_millis(150)),
        retries: Retries::Session,
        initial: Some(Vec::new()),
        ..World::default()
    };
    let setup = world.setup().unwrap_or_default();
    let write = |number: u32| Op::Put { key: "x".to_owned(), value: number.to_string() };
    let ops = (1..=WRITES_MAX).map(write).collect();
    let commands = vec![
        Timed { at: ELECTION, command: Command::TimeOut { server: NodeId(1) } },
        Timed {
            at: WRITES,
            command: Command::Requests { client: ClientId(1), server: None, ops, pace: Pace::Answered },
        },
    ];
    Run { setup, commands }
}

/// Returns the first level. The hints and the solution follow with its file.
pub(crate) fn first_level() -> Level {
    Level {
        number: 1,
        title: text("title"),
        off: Some(RuleOff { says: text("says"), name: text("name"), reason: text("reason"), chapter: text("chapter") }),
        task: text("task"),
        hints: Vec::new(),
        tools: Tools { cut: None, crash: Some(0), lose: Some(0) },
        shows: Shows::Newest,
        solution: Moves::default(),
        run: run(),
        begins: BEGINS,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_visit_shows_the_first_level() {
        let level = Level::read(FILE).expect("a valid level");
        let (hints, solution) = (Vec::new(), Moves::default());
        assert!(level.hints.len() > 1 && !level.solution.0.is_empty());
        let (ours, times) = (first_level(), |level: &Level| {
            let times: Vec<Instant> = level.run.commands.iter().map(|timed| timed.at).collect();
            (times, level.begins)
        });
        assert_eq!(times(&ours), times(&level));
        assert_eq!(ours.run.setup, level.run.setup);
        assert!(ours == Level { hints, solution, ..level }, "the texts or the writes differ");
    }
}
