//! Reads logs and steps as people write them, and admits what it didn't read.
//!
//! No line is passed over in silence. Each line is understood, is a question or a note, or is listed in
//! [`Board::unused`] or [`Board::unread`]. A damaged or ambiguous log is an error, because every answer would depend on it. The choices that
//! the reader makes are listed in [`Board::readings`].
//!
//! The reader works in passes, and each pass marks the lines that it has read:
//!
//! 1. `clean` removes decoration, and separates the notes.
//! 2. `settings` takes the size of the cluster, and the changed rules.
//! 3. `cluster` finds the servers. Its `layout` reads each line as a `row`, and asks the `roster` whether it fits.
//! 4. `logs` decides which numbers are terms, and which are indexes.
//! 5. `story` reads the `prose` and the `steps`, and reports all other lines with their `nearest` spelling.

mod arrays;
mod boundary;
mod brackets;
mod cell;
mod cells;
mod clean;
mod cluster;
mod commands;
mod csv;
mod facts;
mod head;
mod layout;
mod logs;
mod nearest;
mod prose;
mod remarks;
mod roster;
mod row;
mod series;
mod servers;
mod settings;
mod several;
mod steps;
mod story;
mod tables;
mod unread;
mod upgrade;
mod words;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

pub(super) use self::clean::raw_lines;
use self::clean::{LineKind, Plain};
pub(super) use self::cluster::Rows;
use self::cluster::WrittenCluster;
pub(super) use self::commands::{COMMAND_MAX, command, is_no_op, quoted};
pub(super) use self::facts::is_status;
pub(super) use self::head::implies_leader;
pub(super) use self::prose::{asks, sentences};
pub(super) use self::roster::needs_role;
pub(super) use self::row::UNKNOWN;
use self::settings::Settings;
use self::story::Story;
pub use self::unread::{Unread, Unused};
pub use self::upgrade::{upgrade, upgrade_from};
pub(super) use self::words::is_in_word;
use super::board::Board;

/// The longest text, in bytes.
pub const TEXT_MAX: usize = 100_000;
/// The longest line, in bytes. A row with the most entries and short commands fits.
const LINE_MAX: usize = 4_000;

/// The reason why a text is no whiteboard.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ReadError {
    /// The line, from 1. `None` if the problem is the whole text.
    pub line: Option<usize>,
    /// The problem and its remedy, in whole sentences.
    pub problem: String,
    #[serde(skip)]
    is_only_question: bool,
}

impl ReadError {
    const fn at(line: usize, problem: String) -> Self {
        Self { line: Some(line), problem, is_only_question: false }
    }

    pub(super) const fn of_all(problem: String) -> Self {
        Self { line: None, problem, is_only_question: false }
    }

    fn no_logs(lines: &[Plain]) -> Self {
        let problem = "The text has no whole logs. Write one line for each server, with the terms of all its entries: \
                       “S1: 1 1 2”. Or write steps, such as “S1 wins”.";
        let is_only_question = lines.iter().any(|line| !line.written.is_empty() || !line.note.is_empty());
        Self { line: None, problem: problem.into(), is_only_question }
    }

    /// Whether the text has only sentences, and no logs, steps or changed rules.
    #[doc(hidden)]
    #[must_use]
    pub const fn is_only_question(&self) -> bool {
        self.is_only_question
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "Line {line}: ")?;
        }
        f.write_str(&self.problem)
    }
}

impl core::error::Error for ReadError {}

/// Reads logs, facts about their servers, changed rules and steps.
///
/// A line that is not understood is not an error. Check [`Board::unread`] before you trust an answer.
///
/// ```
/// let board = raftarium_sim::whiteboard::read("S1 wins\nS1 crahses")?;
///
/// assert_eq!(board.unread[0].line, 2);
/// assert_eq!(board.unread[0].nearest.as_deref(), Some("S1 crashes"));
/// # Ok::<(), raftarium_sim::whiteboard::ReadError>(())
/// ```
///
/// # Errors
///
/// If the text is only a question, has a damaged or ambiguous log, or exceeds a limit.
pub fn read(text: &str) -> Result<Board, ReadError> {
    let lines = lines_within_limits(text)?;
    read_lines(upgrade::version_of_answer(text).map_or(lines, |version| clean::lines(&upgrade_from(version, text))))
}

fn read_lines(mut lines: Vec<Plain>) -> Result<Board, ReadError> {
    let mut settings = Settings::read(&mut lines);
    let mut cluster = WrittenCluster::read(&mut lines, &settings)?;
    settings.check(&mut lines, cluster.servers.len());

    let names = servers::settle_names(&mut cluster.servers)?;
    let numbering = logs::interpret(&mut cluster.servers, cluster.first_index, &mut cluster.readings)?;
    let story = Story::read(&lines, &mut cluster, names.clone())?;

    let mut servers = Vec::new();
    for server in &cluster.servers {
        servers.push(server.to_server(&numbering, &names)?);
    }
    Ok(Board {
        question: story.question,
        first_index: numbering.first_index,
        newcomers: story.names.all()[servers.len()..].to_vec(),
        servers,
        changes: settings.changes,
        members: settings.members,
        lines: story.lines,
        unread: story.unread,
        unused: story.unused,
        is_prose_checked: false,
        change_lines: lines.iter().filter(|line| line.kind == LineKind::Change).map(|line| line.number).collect(),
        readings: cluster.readings,
    })
}

fn lines_within_limits(text: &str) -> Result<Vec<Plain>, ReadError> {
    let bytes = text.len();
    if bytes > TEXT_MAX {
        return Err(ReadError::of_all(format!(
            "The text has {bytes} bytes, and the limit is {TEXT_MAX}. Paste only the logs and the steps."
        )));
    }

    // A copied answer has a long link, but only the lines in its block count.
    let lines = clean::lines(text);
    if let Some(line) = lines.iter().find(|line| line.written.len() > LINE_MAX) {
        let bytes = line.written.len();
        return Err(ReadError::at(line.number, format!("This line has {bytes} bytes, and the limit is {LINE_MAX}.")));
    }
    Ok(lines)
}
