//! Levels of "Make it lie": a cluster with one rule switched off, in which people try to lose a confirmed write.
//!
//! [`Level::read`] reads a level and plays it up to the moment at which people take over. Their [`Moves`] are cuts, crashes
//! and lost answers. [`torn`] says whether they have succeeded, and [`Decision`] shows why.

mod decision;
mod defence;
mod file;
mod moves;
mod receipts;
mod reserve;
mod search;
mod torn;

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::Instant;
use serde::{Deserialize, Serialize};

pub use crate::world::view::entry_at;
pub use decision::{Compared, Decision, Stake, simple_majority};
pub use defence::{Breach, Defence};
pub use file::{Habit, LevelError};
pub use moves::{Move, Moves, MovesError, TimedMove};
pub use receipts::{Receipt, fork, has_write, receipts};
pub use reserve::Reserve;
pub use search::{Grid, Position, SEARCH_SERVERS_MAX, Search};
pub use torn::{Torn, holds, is_confirmed, promise, torn};

use crate::model::run::Run;

/// A level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Level {
    /// The position in the list, from 1. 0 if the level is not in the list.
    pub number: u32,
    /// The title, such as "Who may win?".
    pub title: String,
    /// The rule that is off, in plain words. `None` if all rules are on.
    pub off: Option<RuleOff>,
    /// The task.
    pub task: String,
    /// The hints, one after the other.
    pub hints: Vec<String>,
    /// The tools.
    pub tools: Tools,
    /// The part of each log that the picture shows.
    pub shows: Shows,
    /// The shortest solution. Empty if nobody has found one.
    pub solution: Moves,
    /// The run until people take over. It also holds the writes that clients send afterwards.
    pub run: Run,
    /// The moment at which people take over.
    pub begins: Instant,
}

/// A rule that is off, with the explanation that people get after they have broken it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RuleOff {
    /// The rule in plain words.
    pub says: String,
    /// Its name.
    pub name: String,
    /// Its reason.
    pub reason: String,
    /// Its source, such as a section of the paper.
    pub chapter: String,
}

/// The part of a server's log that the picture shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Shows {
    /// The newest write.
    #[default]
    Newest,
    /// The values of the first three writes.
    First,
}

/// How often people may use each tool. `None` means without limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Tools {
    /// Cuts of the network.
    pub cut: Option<u32>,
    /// Crashes of a server.
    pub crash: Option<u32>,
    /// Lost answers to clients.
    pub lose: Option<u32>,
}

impl Default for Tools {
    fn default() -> Self {
        Self { cut: Some(0), crash: Some(0), lose: Some(0) }
    }
}

impl Tools {
    /// Returns the tools that are left after `moves`. Repairs need no tool.
    #[must_use]
    pub fn after(self, moves: &Moves) -> Self {
        let left = |tool: Option<u32>, is: fn(&Move) -> bool| {
            let used = moves.0.iter().filter(|timed| is(&timed.what)).count();
            tool.map(|count| count.saturating_sub(u32::try_from(used).unwrap_or(u32::MAX)))
        };
        Self {
            cut: left(self.cut, |what| matches!(what, Move::Cut(_))),
            crash: left(self.crash, |what| matches!(what, Move::Crash(_))),
            lose: left(self.lose, |what| matches!(what, Move::Lose)),
        }
    }

    /// Whether the tools allow this move.
    #[must_use]
    pub const fn allow(self, what: &Move) -> bool {
        let left = match what {
            Move::Cut(_) => self.cut,
            Move::Crash(_) => self.crash,
            Move::Lose => self.lose,
            Move::Heal | Move::Restart(_) => None,
        };
        !matches!(left, Some(0))
    }

    /// Whether no tool is left.
    #[must_use]
    pub fn are_used_up(self) -> bool {
        self == Self::default()
    }
}
