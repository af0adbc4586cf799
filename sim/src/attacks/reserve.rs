//! The writes that a client holds back until the attacker moves.
//!
//! A client that writes all the time fills the logs while people read the task. With a reserve, each cut or crash
//! releases the next group of writes, so an attack has the same few writes whenever it begins.
//!
//! The run of a level has its reserve as commands at [`RUN_END`], which no attack reaches. A move gives one of these
//! commands earlier. The requests in the view tell which command is next, so a search needs no further state.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::Instant;

use super::{Level, LevelError, Move};
use crate::model::address::ClientId;
use crate::model::command::{Command, Pace, Timed};
use crate::model::op::Op;
use crate::model::run::RUN_END;
use crate::world::view::View;

/// The client that sends the writes.
const CLIENT: ClientId = ClientId(1);

/// The writes that the moves on a level release.
#[derive(Clone, Debug)]
pub struct Reserve {
    groups: Vec<Vec<Op>>,
    begins: Instant,
}

impl Reserve {
    /// Returns the reserve of a level. It is empty if the level's file has no `writes`.
    #[must_use]
    pub fn of(level: &Level) -> Self {
        let mut groups = Vec::new();
        for timed in &level.run.commands {
            if let (RUN_END, Command::Requests { ops, .. }) = (timed.at, &timed.command) {
                groups.push(ops.clone());
            }
        }
        Self { groups, begins: level.begins }
    }

    /// Returns the commands of a move, followed by the commands for the writes that it releases.
    #[must_use]
    pub fn commands(&self, what: &Move, view: &View) -> Vec<Command> {
        let mut commands = what.commands(view);
        if let (Move::Cut(_) | Move::Crash(_), Some(ops)) = (what, self.next_group(view)) {
            // A client that still waits for an answer would refuse new work.
            commands.extend([Command::GiveUp { client: CLIENT }, send(ops.to_vec())]);
        }
        commands
    }

    /// Whether no move makes the client write.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// Whether the level had writes in reserve, and the moves have released all of them.
    #[must_use]
    pub fn is_used_up(&self, view: &View) -> bool {
        !self.is_empty() && self.next_group(view).is_none()
    }

    /// Returns the first group that the client hasn't begun.
    fn next_group(&self, view: &View) -> Option<&[Op]> {
        let mut groups = self.groups.iter().map(Vec::as_slice).peekable();
        for request in view.requests.iter().filter(|request| request.asked >= self.begins) {
            groups.next_if(|ops| ops.first() == Some(&request.op));
        }
        groups.next()
    }
}

/// Reads a group of writes such as `x=2`, and returns the command that holds it in a run.
pub(super) fn hold(group: &[String]) -> Result<Timed, LevelError> {
    if group.is_empty() {
        return Err(LevelError { reason: "each list in `writes` needs at least one write".into() });
    }

    let mut ops = Vec::new();
    for write in group {
        let Some((key, value)) = write.split_once('=') else {
            return Err(LevelError { reason: format!("“{write}” is not a write; a write looks like x=2") });
        };
        ops.push(Op::Put { key: key.into(), value: value.into() });
    }
    Ok(Timed { at: RUN_END, command: send(ops) })
}

const fn send(ops: Vec<Op>) -> Command {
    Command::Requests { client: CLIENT, server: None, ops, pace: Pace::Answered }
}
