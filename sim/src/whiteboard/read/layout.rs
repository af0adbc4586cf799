//! Finds the lines that are logs, indexes and commands, and marks them. All other lines stay open.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::cell::{Cell, Numbers};
use super::cells::{LonePair, first_of_consecutive};
use super::clean::{LineKind, Plain};
use super::commands::command;
use super::facts::{Facts, LoneTerm, spelled_terms};
use super::head::{Head, is_index_name};
use super::roster::{Judgement, Roster};
use super::row::{Habits, Row};
use super::servers::Written;
use super::tables::{self, Source};
use super::unread::Doubt;
use super::words::BARS;
use super::{ReadError, arrays, brackets, csv, prose, several};

/// The logs of a text.
#[derive(Debug, Default)]
pub(super) struct Layout {
    pub(super) servers: Vec<Written>,
    pub(super) indexes: Option<Indexes>,
    pub(super) readings: Vec<String>,
    /// Whether the servers have names. Otherwise each row of numbers is a server.
    has_names: bool,
    /// Whether the previous row belongs to the logs.
    follows_logs: bool,
}

/// A row of indexes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Indexes {
    line: usize,
    pub(super) first: u64,
}

/// Returns the lines that no pass has claimed. The end of a broken sentence counts as a blank line.
pub(super) fn open_lines(lines: &[Plain]) -> Vec<Source> {
    let mut open = Vec::new();
    for (place, line) in lines.iter().enumerate() {
        if line.kind == LineKind::Open {
            let is_prose = place > 0 && prose::ends_wrapped_sentence(&lines[place - 1].words, &line.words);
            open.push(Source {
                place,
                words: if is_prose { String::new() } else { line.words.clone() },
                is_certain: false,
            });
        }
    }
    open
}

/// Returns the open lines, rewritten so that each has at most one server.
pub(super) fn sources(lines: &[Plain]) -> Vec<Source> {
    let whole = open_lines(lines);
    let mut whole = arrays::with_rows(&whole).unwrap_or(whole);
    tables::rewrite(&mut whole);

    let mut sources = Vec::new();
    for source in whole {
        if let Some(several) = several::split(&source.words) {
            let place = source.place;
            sources.extend(several.rows.into_iter().map(|words| Source { place, words, is_certain: true }));
        } else {
            sources.push(Source { words: csv::with_bars(&source.words).unwrap_or(source.words), ..source });
        }
    }
    sources
}

impl Layout {
    pub(super) fn read(lines: &mut [Plain]) -> Result<Self, ReadError> {
        let sources = sources(lines);
        let mut rows = read_rows(&sources);
        let mut readings = Vec::new();
        if let Some(header) = find_header(&rows, &sources, lines)
            && let Some(row) = &mut rows[header]
        {
            readings.extend(row.name().map(|name| format!("The row “{name}” has the indexes, and is not a server.")));
            row.head = Head::Indexes;
        }

        let roster = Roster::new(&rows);
        let has_names = (0..rows.len()).any(|at| sources[at].is_certain || roster.judge(at) == Judgement::Server);
        let mut layout = Self { readings, has_names, ..Self::default() };

        // A line without a source, such as the headings of a table, has gone into other rows.
        for line in lines.iter_mut().filter(|line| line.kind == LineKind::Open) {
            line.kind = LineKind::Log;
        }

        for (at, (source, row)) in sources.iter().zip(&rows).enumerate() {
            let line = &mut lines[source.place];
            line.kind = match row {
                Some(row) => layout.add_row(line, source, row, &roster, at)?,
                None => LineKind::Open,
            };
            layout.follows_logs = line.has_logs();
        }
        Ok(layout)
    }

    /// Adds the row at a position of the roster, and returns the kind of its line.
    fn add_row(
        &mut self,
        line: &Plain,
        source: &Source,
        row: &Row,
        roster: &Roster<'_>,
        at: usize,
    ) -> Result<LineKind, ReadError> {
        let is_used = match (&row.head, &row.stray_word) {
            (Head::Name(name), None) => {
                let judgement = if source.is_certain { Judgement::Server } else { roster.judge(at) };
                return self.add_named(line, row, name, judgement);
            }
            // A drawn table can have the commands in a second line of each cell.
            (_, Some(_)) if source.words.starts_with('|') && self.add_commands(&source.words) => true,
            (Head::Commands, _) => self.add_commands(&row.body),
            (Head::Name(name), Some(word)) if source.is_certain || roster.is_damaged_log(at, row, name) => {
                let problem = format!(
                    "“{word:.30}” is no entry of {name}. Write the term of each entry, as in “S1: 1 1 2” or \
                     “S1: 1(x=1) 2(y=2)”, and # before a remark."
                );
                return Err(ReadError::at(line.number, problem));
            }
            (Head::None, Some(word)) if self.has_names => self.add_labelled_indexes(line, word)?,
            (Head::Name(_), Some(_)) => false,
            _ if row.cells.is_empty() => false,
            (Head::Indexes, _) => self.add_named_indexes(line.number, row)?,
            (Head::Terms | Head::None, _) => self.add_unnamed(line.number, row)?,
        };
        Ok(if is_used { LineKind::Log } else { LineKind::Open })
    }

    fn add_named(&mut self, line: &Plain, row: &Row, name: &str, judgement: Judgement) -> Result<LineKind, ReadError> {
        Ok(match judgement {
            Judgement::Server => {
                Written::of_row(line.number, name.into(), row).add_to(&mut self.servers)?;
                let is_sentence = several::split(&line.words).is_some_and(|several| several.is_sentence);
                if is_sentence { LineKind::SentenceWithLogs } else { LineKind::Log }
            }
            Judgement::Quantity => {
                let reason =
                    format!("“{name}” is not a server. Write a fact after its server's log: “S1: 1 2 commit 1”.");
                let nearest = match (self.servers.last(), Facts::of_phrase(&line.words)) {
                    (Some(above), Some(facts)) if facts.commit <= Some(above.cells.len() as u64) => {
                        Some(format!("{} has {}", above.name, line.words))
                    }
                    _ => None,
                };
                LineKind::Doubtful(Doubt { reason, nearest })
            }
            Judgement::Stranger => stranger(line, name),
            Judgement::Other => LineKind::Open,
        })
    }

    /// Adds a row of numbers without the name of a server. Returns whether it belongs to the logs.
    fn add_unnamed(&mut self, line: usize, row: &Row) -> Result<bool, ReadError> {
        // The name can stand in a line of its own, above the log.
        if let Some(server) = self.servers.last_mut().filter(|server| server.awaits_log) {
            server.cells.clone_from(&row.cells);
            server.awaits_log = false;
            return Ok(true);
        }

        // "Term 2" is a heading.
        if row.head == Head::Terms && !row.is_marked {
            return Ok(false);
        }
        if !self.has_names {
            Written::of_row(line, format!("S{}", self.servers.len() + 1), row).add_to(&mut self.servers)?;
            return Ok(true);
        }

        match first_of_consecutive(&row.cells) {
            _ if row.cells.len() == 1 && !self.servers.is_empty() => Ok(false),
            Some(first) if row.head == Head::None => self.add_indexes(Indexes { line, first }, &row.cells),
            _ if row.cells.len() == 1 => Ok(false),
            _ => {
                let problem =
                    "These numbers have no name, and are no row of indexes. Put the name of their server before them.";
                Err(ReadError::at(line, problem.into()))
            }
        }
    }

    /// Adds a row such as `index: 10 11 12`.
    fn add_named_indexes(&mut self, line: usize, row: &Row) -> Result<bool, ReadError> {
        match first_of_consecutive(&row.cells) {
            // "entry 2" begins a sentence.
            Some(_) if row.cells.len() == 1 && !row.is_marked => Ok(false),
            Some(first) => {
                // In `server,,2,3`, the empty cell is the column of index 1.
                let empty = row.cells.iter().take_while(|cell| cell.numbers == Numbers::Gap).count() as u64;
                self.add_indexes(Indexes { line, first: if first > empty { first - empty } else { first } }, &row.cells)
            }
            None if row.is_marked && row.cells.len() > 1 => {
                Err(ReadError::at(line, "These indexes don't count up by one.".into()))
            }
            None => Ok(false),
        }
    }

    /// Adds a row such as `10 11 12 <- index`. Other numbers before words are refused, because they may be a log.
    fn add_labelled_indexes(&mut self, line: &Plain, stray_word: &str) -> Result<bool, ReadError> {
        let mut cells: Vec<Cell> = Vec::new();
        for word in line.words.split([' ', ',', '|', '\t']).filter(|word| !word.is_empty()) {
            let Ok(number) = word.parse() else { break };
            cells.push(Numbers::Term(number).into());
        }
        if cells.len() < 2 {
            return Ok(false);
        }

        let has_label = line.words.split(|letter: char| !letter.is_alphabetic()).any(is_index_name);
        if has_label && let Some(first) = first_of_consecutive(&cells) {
            return self.add_indexes(Indexes { line: line.number, first }, &cells);
        }
        let problem =
            format!("“{stray_word:.30}” is no entry, and this row has no name. Begin it with “index:”, a name or #.");
        Err(ReadError::at(line.number, problem))
    }

    fn add_indexes(&mut self, indexes: Indexes, cells: &[Cell]) -> Result<bool, ReadError> {
        // Indexes below a log number all of its entries, unless they repeat the known indexes for the next log.
        let is_repeated = self.indexes.is_some_and(|known| known.first == indexes.first);
        if !is_repeated && self.servers.last().is_some_and(|above| above.cells.len() > cells.len()) {
            return Ok(false);
        }

        if !is_repeated && let Some(Indexes { line, first }) = self.indexes {
            let problem = format!("These indexes begin at {}, and those in line {line} at {first}.", indexes.first);
            return Err(ReadError::at(indexes.line, problem));
        }
        self.indexes = Some(indexes);
        Ok(true)
    }

    /// Gives the log directly above a row its commands. Returns whether there is one for each entry.
    fn add_commands(&mut self, row: &str) -> bool {
        let separators = if row.contains(BARS) { BARS } else { [' ', ','] };
        let mut commands = brackets::split(brackets::inside(row.trim()).unwrap_or(row), &separators);
        commands.retain(|command| !command.is_empty());

        let Some(server) = self.servers.last_mut() else { return false };
        if !self.follows_logs || server.cells.len() != commands.len() {
            return false;
        }
        for (cell, words) in server.cells.iter_mut().zip(commands) {
            cell.command = command(words);
        }
        true
    }
}

/// Doubts that a row is a server, and offers the row with a role.
pub(super) fn stranger(line: &Plain, name: &str) -> LineKind {
    let reason = format!("“{name}” is unlike the names of the other servers. If it is a server, add its role.");
    let nearest = line.words.split_once(name).map(|(before, after)| format!("{before}{name} (follower){after}"));
    LineKind::Doubtful(Doubt { reason, nearest })
}

/// Reads all rows with the habits that the longer rows show.
fn read_rows(sources: &[Source]) -> Vec<Option<Row>> {
    let mut habits = Habits::default();
    if sources.iter().any(|source| spells_its_terms(&source.words)) {
        habits.lone_term = LoneTerm::Entry;
    }

    let rows = rows_with(sources, habits);
    if rows.iter().flatten().flat_map(|row| &row.cells).all(|cell| cell.pair().is_none()) {
        return rows;
    }
    rows_with(sources, Habits { lone_pair: LonePair::OneEntry, ..habits })
}

pub(super) fn rows_with(sources: &[Source], habits: Habits) -> Vec<Option<Row>> {
    sources.iter().map(|source| Row::read(&source.words, habits)).collect()
}

/// Whether a line is a log such as `S1: term 1, term 2`.
fn spells_its_terms(line: &str) -> bool {
    line.contains([':', '[', '|'])
        && spelled_terms(line).len() > 1
        && Row::read(line, Habits::default()).is_some_and(|row| row.has_log())
}

/// Finds a first row that has the indexes after an unusual heading, as in `| Process | 1 | 2 | 3 |`.
fn find_header(rows: &[Option<Row>], sources: &[Source], lines: &[Plain]) -> Option<usize> {
    let first = rows.iter().position(|row| row.as_ref().is_some_and(Row::has_log))?;
    let row = rows[first].as_ref()?;
    let roster = Roster::new(rows);
    if !roster.may_be_header(row) || sources[first].words.contains([':', '=']) {
        return None;
    }

    // Markdown underlines only the headings, while a drawn table has a border below each row.
    let next = sources.get(first + 1)?;
    let is_set_apart = lines[sources[first].place].is_underlined && !lines[next.place].is_underlined;
    (is_set_apart || roster.is_corner(row.name()?)).then_some(first)
}
