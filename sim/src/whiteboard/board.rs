//! The contents of a whiteboard: logs, facts about their servers, and lines with steps.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Write};

use raftarium_core::{EntryId, LogIndex, Mistakes, NodeId, Term};

use super::names::Names;
use super::read::{UNKNOWN, Unread, Unused, implies_leader, is_status, needs_role};
use super::step::Step;
use crate::outlook::log::Log;

/// The most servers on a board.
pub const SERVERS_MAX: usize = 15;
/// The highest index on a board. A history appends and sends each entry by itself.
pub const INDEX_MAX: u64 = 200;
/// The highest term on a board. A server needs one timeout for each term that it skips.
pub const TERM_MAX: u64 = 999;
/// The most lines with steps and notes.
pub const LINES_MAX: usize = 1_000;

/// A whiteboard as data. [`read`](super::read()) creates it from a text, and `to_string` returns a text with the same meaning.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Board {
    /// The sentences above the logs.
    pub question: Vec<String>,
    /// The first index that the text shows. All servers are assumed to have the same entries before it.
    pub first_index: u64,
    /// The servers. In runs, they are S1, S2 and so on.
    pub servers: Vec<Server>,
    /// The names of the servers that steps add. In runs, they come after `servers`.
    pub newcomers: Vec<String>,
    /// The changed rules, which hold from the first step on.
    pub changes: Mistakes,
    /// Whether the servers were always the same.
    pub members: Members,
    /// The steps and the notes.
    pub lines: Vec<Line>,
    /// The lines that were not understood. Those below the logs are also in `lines`.
    pub unread: Vec<Unread>,
    /// The prose around the logs that is no question, with the notes and remarks at the logs. To write the board as a
    /// text, `question` and `lines` have these words too.
    pub unused: Vec<Unused>,
    /// Whether the prose is known to agree with the logs, as in the library. The headlines then need no situation.
    #[doc(hidden)]
    pub is_prose_checked: bool,
    /// The numbers of the lines that change a rule, from 1.
    #[doc(hidden)]
    pub change_lines: Vec<usize>,
    /// The choices that the reader has made, as sentences.
    pub readings: Vec<String>,
}

/// A server on a board. Facts that are `None` get an assumption.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Server {
    /// The name.
    pub name: String,
    /// The log, from index 1 on.
    pub log: Vec<Entry>,
    /// `currentTerm`.
    pub term: Option<Term>,
    /// `votedFor`.
    pub vote: Option<NodeId>,
    /// `commitIndex`.
    pub commit: Option<LogIndex>,
    /// The role, or that it is down.
    pub status: Status,
    /// Whether the text counts this server, as in `5 servers`, but has no row for it. Its log is then an assumption.
    pub is_unknown: bool,
    /// Whether the server is [down](Status::Down), and led its term until it crashed.
    pub has_led: bool,
}

/// An entry of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entry {
    /// The term.
    pub term: Term,
    /// The command, such as `x=1`. It can be empty.
    pub command: String,
}

/// The state of a server at the start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    /// It runs, and doesn't lead.
    #[default]
    Follower,
    /// It leads its term.
    Leader,
    /// It has crashed.
    Down,
}

/// The history of the members.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Members {
    /// The servers were always the same.
    #[default]
    Fixed,
    /// An earlier change is complete. The history of the logs is then unknown.
    Changed,
    /// A change is under way, so the winners and the fates are unknown, too.
    Changing,
}

/// A step, a note, or both.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Line {
    /// The number of the line in the text, from 1.
    pub number: usize,
    /// The words of the step. Empty for a note alone.
    pub text: String,
    /// The text after `#`.
    pub note: String,
    /// The step, or the reason why the words were not understood.
    pub(super) step: Option<Result<Step, String>>,
}

impl Line {
    /// Whether the words of this line were not understood.
    #[must_use]
    pub const fn is_unread(&self) -> bool {
        matches!(self.step, Some(Err(_)))
    }
}

impl From<Term> for Entry {
    fn from(term: Term) -> Self {
        Self { term, command: String::new() }
    }
}

impl Server {
    /// Whether the text marks the server as the leader of its term. It may have crashed since.
    #[doc(hidden)]
    #[must_use]
    pub fn is_marked_leader(&self) -> bool {
        self.status == Status::Leader || self.status == Status::Down && self.has_led
    }

    /// Returns the text of an entry in this server's row.
    fn cell(&self, Entry { term, command }: &Entry) -> String {
        if command.is_empty() {
            // The reader takes `112` for three entries, and `1 2 3` of a server in term 1 for indexes.
            let is_ambiguous = term.0 > 99 || self.term.is_some_and(|own| own < *term);
            return if is_ambiguous { format!("t{term}") } else { term.to_string() };
        }

        let looks_like_fact = command.split(',').any(is_status) || command.to_ascii_lowercase().starts_with("term");
        if looks_like_fact { format!("{term}(\"{command}\")") } else { format!("{term}({command})") }
    }

    pub(super) fn terms(&self) -> Log {
        self.log.iter().map(|entry| entry.term).collect()
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = (EntryId, &Entry)> {
        (1..).zip(&self.log).map(|(index, entry)| (EntryId::new(LogIndex(index), entry.term), entry))
    }

    /// Returns the last entry. Unlike a [`Log`], it is right even if the terms decrease.
    pub(super) fn last(&self) -> EntryId {
        self.entries().last().map_or(EntryId::ZERO, |(id, _)| id)
    }
}

/// Returns the ID of the server at a position.
pub(crate) const fn id_of(position: usize) -> NodeId {
    NodeId(position as u64 + 1)
}

#[doc(hidden)]
impl Board {
    /// Adds a server without entries of its own, unless the board is full.
    pub fn add_server(&mut self) {
        let names = self.names();
        let is_free = |name: &String| names.all().iter().all(|other| !other.eq_ignore_ascii_case(name));
        let name = (self.servers.len() + 1..).map(|number| format!("S{number}")).find(is_free).unwrap_or_default();
        if names.all().len() < SERVERS_MAX {
            let shared = self.servers.first().map_or(&[][..], |first| &first.log[..self.hidden().min(first.log.len())]);
            self.servers.push(Server { name, log: shared.into(), ..Server::default() });
        }
    }

    /// Returns the question and the logs, without the steps.
    #[must_use]
    pub fn logs_text(&self) -> String {
        let mut text = String::new();
        self.question.iter().for_each(|sentence| _ = writeln!(text, "# {sentence}"));
        match self.members {
            Members::Fixed => {}
            Members::Changed => text.push_str("members have changed\n"),
            Members::Changing => text.push_str("members are changing\n"),
        }

        if self.first_index > 1 {
            let last = self.servers.iter().map(|server| server.log.len() as u64).max().unwrap_or(0);
            let indexes = (self.first_index..=last.max(self.first_index)).map(|index| index.to_string());
            _ = writeln!(text, "index: {}", Vec::from_iter(indexes).join(" "));
        }

        // Above the logs, a line that was not understood could pass for a title, and below them for a step.
        let mut rows = Vec::from_iter(self.servers.iter().map(|server| self.row(server)));
        let last_row = rows.pop();
        rows.extend(self.unread_among_logs().chain(last_row).chain(super::changes::lines(self.changes)));
        for row in rows {
            _ = writeln!(text, "{row}");
        }
        text
    }

    /// Returns the steps and the notes.
    #[must_use]
    pub fn steps_text(&self) -> String {
        self.lines.iter().map(|line| format!("{line}\n")).collect()
    }

    fn unread_among_logs(&self) -> impl Iterator<Item = String> {
        let first_step = self.lines.first().map_or(usize::MAX, |line| line.number);
        let among_logs = self.unread.iter().filter(move |unread| unread.step == 0 && unread.line < first_step);
        among_logs.map(|unread| unread.text.clone())
    }

    fn row(&self, server: &Server) -> String {
        let cells = Vec::from_iter(server.log.iter().skip(self.hidden()).map(|entry| server.cell(entry)));
        let names = Vec::from_iter(self.servers.iter().map(|server| server.name.as_str()));

        let status = match server.status {
            Status::Leader => Some("leader"),
            Status::Down if server.has_led => Some("leader, crashed"),
            Status::Down if implies_leader(&server.name) => Some("follower, crashed"),
            Status::Down => Some("crashed"),
            Status::Follower => needs_role(&server.name, &names).then_some("follower"),
        };
        let facts = [
            status.map(String::from),
            server.term.map(|term| format!("currentTerm {term}")),
            server.vote.map(|vote| format!("voted for {}", self.names().of(vote))),
            server.commit.map(|commit| format!("commit {commit}")),
        ];
        let facts = Vec::from_iter(facts.into_iter().flatten()).join(", ");

        let log = match cells.as_slice() {
            [] if server.is_unknown => UNKNOWN.into(),
            [] => "empty".into(),
            cells => cells.join(" "),
        };
        format!("{}: {log}   {facts}", server.name).trim_end().into()
    }

    /// Returns the number of entries before the first one that the text shows.
    pub(super) const fn hidden(&self) -> usize {
        self.first_index.saturating_sub(1) as usize
    }

    pub(super) fn names(&self) -> Names {
        Names::new(self.servers.iter().map(|server| server.name.clone()).chain(self.newcomers.clone()).collect())
    }

    pub(super) fn logs(&self) -> Vec<Log> {
        self.servers.iter().map(Server::terms).collect()
    }

    /// Returns the command of an entry, from the first log that has one.
    pub(super) fn command(&self, id: EntryId) -> &str {
        let copies = self.servers.iter().filter_map(|server| server.log.get((id.index.0 as usize).checked_sub(1)?));
        let mut commands = copies.filter(|entry| entry.term == id.term).map(|entry| entry.command.as_str());
        commands.find(|command| !command.is_empty()).unwrap_or_default()
    }
}

impl fmt::Display for Board {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.logs_text())?;
        if self.lines.is_empty() { Ok(()) } else { write!(f, "\n{}", self.steps_text()) }
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.text.as_str(), self.note.as_str()) {
            (text, "") => f.write_str(text),
            ("", note) => write!(f, "# {note}"),
            (text, note) => write!(f, "{text}   # {note}"),
        }
    }
}
