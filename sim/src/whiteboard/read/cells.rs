//! Divides a log into its cells, as in `1 1 2`, `[t1, t2]`, `| 1 x=1 | 2 y=2 |` or `(1,1) (2,3)`.
//!
//! Bars divide first, and then spaces and commas. A word that is neither a cell nor a command is the error.

use alloc::string::String;
use alloc::vec::Vec;

use super::brackets::{self, OPENING};
use super::cell::{Cell, GAPS, Numbers, bare_command};
use super::commands::{command, joined};
use super::words::{BARS, is_number};

/// The deepest nesting of lists. It bounds the recursion.
const DEPTH_MAX: usize = 3;
/// The most letters of a command without brackets or signs, such as `add`. Longer words belong to sentences.
const BARE_COMMAND_MAX: usize = 3;
const FILLERS: [&str; 7] = ["->", "→", "=>", "<-", "←", "and", "="];

/// The meaning of a log such as `(1,2)`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum LonePair {
    #[default]
    TwoTerms,
    /// Other rows have several such pairs.
    OneEntry,
}

/// Returns the cells of a log, or the first word that isn't a cell.
pub(super) fn read(log: &str, lone_pair: LonePair) -> Result<Vec<Cell>, String> {
    let log = with_round_brackets(log);
    let columns = brackets::split(log.trim_matches(' ').trim_start_matches(BARS), &BARS);

    let mut cells = Vec::new();
    for column in &columns {
        if column.is_empty() {
            cells.push(Numbers::Gap.into());
        } else if columns.len() > 1
            && !is_list(column)
            && let Some(cell) = Cell::read(column)
        {
            cells.push(cell);
        } else {
            cells.extend(read_list(column, lone_pair, 0)?);
        }
    }

    if let Some(cell) = cells.iter().find(|cell| cell.is_blank() && !cell.command.is_empty()) {
        return Err(cell.command.clone());
    }

    // A table pads its short logs.
    while cells.last().is_some_and(Cell::is_blank) {
        cells.pop();
    }
    Ok(cells)
}

/// Reads a list of short commands without terms, such as `[X, Y, _]`.
pub(super) fn commands_alone(log: &str) -> Option<Vec<Cell>> {
    let mut words = words(log.trim().strip_prefix('[')?.strip_suffix(']')?);
    while words.last().is_some_and(|last| GAPS.contains(&last.as_str())) {
        words.pop();
    }

    let mut cells = Vec::new();
    for word in &words {
        if !word.starts_with(char::is_alphabetic) || !is_command(word) || Cell::read(word).is_some() {
            return None;
        }
        cells.push(Cell { numbers: Numbers::Missing, command: command(word) });
    }
    Some(cells)
}

/// Returns the first number if the cells count up by one, as indexes do.
pub(super) fn first_of_consecutive(cells: &[Cell]) -> Option<u64> {
    let mut filled = cells.iter().filter(|cell| !cell.is_blank());
    let Numbers::Term(first) = filled.next()?.numbers else { return None };

    for (distance, cell) in (1..).zip(filled) {
        if cell.numbers != Numbers::Term(first.saturating_add(distance)) {
            return None;
        }
    }
    Some(first)
}

/// Replaces the brackets of `<1,2>`, but no arrows.
fn with_round_brackets(log: &str) -> String {
    let has_arrows = log.contains("->") || log.contains("<-");
    let are_closed = log.split('<').skip(1).all(|rest| rest.contains('>'));
    if are_closed && !has_arrows { log.replace('<', "(").replace('>', ")") } else { log.into() }
}

/// Whether one column of a table has a whole log, as in `S1 | 1 2`.
fn is_list(column: &str) -> bool {
    column.starts_with('[') || column.split([' ', ',']).all(|word| word.is_empty() || is_number(word))
}

/// Reads cells that are separated by spaces or commas.
fn read_list(text: &str, lone_pair: LonePair, depth: usize) -> Result<Vec<Cell>, String> {
    let words = words(text);
    let Some(first) = words.first() else { return Ok(Vec::new()) };

    // `[1,2]` alone is a log with two entries. Beside other words, it is one entry.
    let is_enclosed = depth == 0 && words.len() == 1 && brackets::inside(first).is_some();
    let is_whole_log = is_enclosed && (lone_pair == LonePair::TwoTerms || first.starts_with('['));

    // In `x=1 (t1)`, the command waits for its term.
    let commands_come_first = !first.starts_with(OPENING) && Cell::read(first).is_none();
    let mut waiting_command = None;

    let mut cells: Vec<Cell> = Vec::new();
    for word in &words {
        let inner = brackets::inside(word);
        let contents = inner.unwrap_or(word);

        if !is_whole_log && let Some(mut cell) = Cell::read(contents) {
            cell.command = waiting_command.take().unwrap_or(cell.command);
            cells.push(cell);
        } else if inner.is_some()
            && depth < DEPTH_MAX
            && let Ok(nested) = read_list(&contents.replace('|', " "), lone_pair, depth + 1)
        {
            cells.extend(nested);
        } else if is_whole_log && let Some(cell) = lone_entry(contents) {
            cells.push(cell);
        } else if inner.is_none() && !is_command(word) {
            return Err(word.clone());
        } else if commands_come_first && waiting_command.is_none() {
            waiting_command = Some(bare_command(contents));
        } else {
            match cells.last_mut() {
                Some(last) if last.command.is_empty() => last.command = bare_command(contents),
                _ => return Err(word.clone()),
            }
        }
    }
    waiting_command.map_or(Ok(cells), Err)
}

/// Reads the contents of `[1:set x=1]`, which are no list because the command has a space.
fn lone_entry(text: &str) -> Option<Cell> {
    let (term, command) = text.split_once(':')?;
    if is_number(term) && !command.contains([':', ',']) { Cell::read(text) } else { None }
}

/// Splits a list into words. `term 1` and `x = 1` stay together, and `(1,1)(2,1)` comes apart.
fn words(text: &str) -> Vec<String> {
    let mut text = joined(text).replace(")(", ") (").replace("][", "] [").replace("}{", "} {");

    // An arrow separates the entries of `1->2`, but belongs to the command `x->2`.
    if !text.contains(char::is_alphabetic) {
        text = text.replace("->", " ").replace('→', " ");
    }

    let mut words: Vec<String> = Vec::new();
    for word in brackets::split(&text, &[' ', ',', ';']) {
        let is_blank = word.chars().all(|letter| "()[]{},;: ".contains(letter));
        match words.last_mut() {
            Some(last) if last.eq_ignore_ascii_case("term") => last.push_str(word),
            _ if is_blank || FILLERS.contains(&word) => {}
            _ => words.push(word.into()),
        }
    }
    words
}

/// "or" is no command, because `4 6 or 4 5` shows two logs side by side.
fn is_command(word: &str) -> bool {
    let is_short = word.chars().count() <= BARE_COMMAND_MAX && word != "or";
    is_short || word.contains(['=', '←', '(', ':', '+']) || word.contains("<-")
}
