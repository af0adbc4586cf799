//! A run as data, which can be shared, replayed and kept as a test.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::model::command::{Command, Timed};
use crate::model::command_error::CommandError;
use crate::model::setup::{Setup, SetupError};
use raftarium_core::{Instant, Mistakes};

/// A setup with its seed, and the commands with their times. The same run produces the same trace on every machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    /// The setup of the world.
    #[serde(rename = "world")]
    pub setup: Setup,
    /// The commands, ordered by time.
    pub commands: Vec<Timed>,
}

impl Run {
    /// Returns the same run with correct servers.
    #[must_use]
    pub fn without_mistakes(&self) -> Self {
        let mut run = self.clone();
        run.setup.raft.mistakes = Mistakes::NONE;
        for Timed { command, .. } in &mut run.commands {
            if let Command::Configure { settings, .. } = command {
                settings.mistakes = Mistakes::NONE;
            } else if let Command::MakeMistakes { mistakes, .. } = command {
                *mistakes = Mistakes::NONE;
            }
        }
        run
    }
}

/// The reason why a [`Run`] cannot be replayed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[non_exhaustive]
pub enum RunError {
    /// The setup is invalid.
    #[error("{0}")]
    Setup(SetupError),
    /// A command is invalid.
    #[error("command {position}: {error}")]
    Command {
        /// The command's position in the list, counted from 0.
        position: usize,
        /// The reason.
        error: CommandError,
    },
}

impl From<SetupError> for RunError {
    fn from(error: SetupError) -> Self {
        Self::Setup(error)
    }
}

/// The last moment of a run, after one day.
pub const RUN_END: Instant = Instant::from_millis(24 * 60 * 60 * 1_000);
