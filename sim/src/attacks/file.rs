//! Reads the file of a level.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::time::Duration;

use serde::{Deserialize, Serialize};

use super::reserve::hold;
use super::torn::receipt;
use super::{Level, Moves, RuleOff, Shows, Tools};
use crate::files::scenario::{Group, Scenario, Step, World};
use crate::model::address::ClientId;
use crate::model::command::{Command, Pace};
use crate::model::op::{Op, ReadBy};
use crate::timeline::Timeline;

/// The supported version of the format.
const VERSION: u32 = 1;
/// The number of requests that each client sends, one after the other.
const REQUESTS: u32 = 400;
/// The longest wait for the first confirmed write.
const FIRST_WRITE: Duration = Duration::from_secs(5);
/// The interval of the search for it.
const STEP: Duration = Duration::from_millis(1);

/// The text of a level.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    version: u32,
    #[serde(default)]
    number: u32,
    title: String,
    #[serde(default)]
    rule: Option<RuleOff>,
    task: String,
    #[serde(default)]
    hints: Vec<String>,
    #[serde(default)]
    tools: Tools,
    #[serde(default)]
    shows: Shows,
    #[serde(default)]
    solution: Moves,
    #[serde(default)]
    world: World,
    steps: Vec<Step>,
    #[serde(default)]
    clients: Vec<Habit>,
    #[serde(default)]
    writes: Vec<Vec<String>>,
    #[serde(default)]
    first_edition: Option<FirstEdition>,
}

/// The cluster with which a level was first published. Links from that time need it, because they hold only moves.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FirstEdition {
    world: World,
    steps: Vec<Step>,
    clients: Vec<Habit>,
}

/// The requests that a client repeats by itself. The value is the key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Habit {
    /// Writes 1, 2, 3 and so on.
    Write(String),
    /// Adds 1.
    Add(String),
    /// Reads, after the leader has asked a majority whether it still leads.
    Read(String),
    /// Reads by the leader's lease.
    ReadByLease(String),
}

impl Habit {
    fn ops(&self) -> Vec<Op> {
        let op = |number: u32| match self {
            Self::Write(key) => Op::Put { key: key.clone(), value: number.to_string() },
            Self::Add(key) => Op::Increment { key: key.clone(), by: 1 },
            Self::Read(key) => Op::Read { key: key.clone(), by: ReadBy::Index },
            Self::ReadByLease(key) => Op::Read { key: key.clone(), by: ReadBy::Lease },
        };
        (1..=REQUESTS).map(op).collect()
    }
}

/// The error for a text that is not a valid level.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{reason}")]
pub struct LevelError {
    /// The reason, with its position if it is known.
    pub reason: String,
}

fn wrong(error: impl ToString) -> LevelError {
    LevelError { reason: error.to_string() }
}

impl Level {
    /// Whether a text looks like a level. It may still contain errors.
    #[must_use]
    pub fn is_level(text: &str) -> bool {
        #[derive(Deserialize)]
        struct Top {
            #[serde(rename = "task")]
            _task: String,
        }
        serde_json::from_str::<Top>(text).is_ok()
    }

    /// Reads a level, and plays it until people take over.
    ///
    /// # Errors
    ///
    /// If the text is not a level, or its steps do not lead to a confirmed write.
    pub fn read(text: &str) -> Result<Self, LevelError> {
        Self::of_file(serde_json::from_str(text).map_err(wrong)?)
    }

    /// Reads the level as it was first published. `None` if its run has never changed.
    ///
    /// # Errors
    ///
    /// As for [`Level::read`].
    pub fn read_first_edition(text: &str) -> Result<Option<Self>, LevelError> {
        let mut file: File = serde_json::from_str(text).map_err(wrong)?;
        let Some(FirstEdition { world, steps, clients }) = file.first_edition.take() else { return Ok(None) };
        Self::of_file(File { world, steps, clients, writes: Vec::new(), ..file }).map(Some)
    }

    fn of_file(file: File) -> Result<Self, LevelError> {
        if file.version != VERSION {
            return Err(wrong(format!("version is {}, but must be {VERSION}", file.version)));
        }
        if file.rule.is_some() == file.world.mistakes.is_empty() {
            return Err(wrong("a level has both a `rule` that is off and `mistakes` in its `world`, or neither"));
        }
        let scenario = Scenario {
            version: VERSION,
            number: file.number,
            title: file.title,
            group: Group::Course,
            chapter: String::new(),
            look: String::new(),
            world: file.world,
            steps: file.steps,
            end: Vec::new(),
            broken: Vec::new(),
            ending: None,
            missing: None,
            lesson: 0,
        };
        let mut timeline = scenario.begin().map_err(wrong)?.timeline;
        for (client, habit) in (1..).map(ClientId).zip(&file.clients) {
            let command = Command::Requests { client, server: None, ops: habit.ops(), pace: Pace::Answered };
            timeline.dispatch(command).map_err(wrong)?;
        }
        wait_for_receipt(&mut timeline)?;

        for group in &file.writes {
            let held = hold(group)?;
            timeline.schedule(held.at, held.command).map_err(wrong)?;
        }
        Ok(Self {
            number: file.number,
            title: scenario.title,
            off: file.rule,
            task: file.task,
            hints: file.hints,
            tools: file.tools,
            shows: file.shows,
            solution: file.solution,
            begins: timeline.now(),
            run: timeline.run(),
        })
    }
}

fn wait_for_receipt(timeline: &mut Timeline) -> Result<(), LevelError> {
    let limit = timeline.now() + FIRST_WRITE;
    while receipt(&timeline.view()).is_none() {
        if timeline.now() >= limit {
            return Err(wrong("no client gets a write saved within 5 seconds after the steps"));
        }
        timeline.seek(timeline.now() + STEP);
    }
    Ok(())
}
