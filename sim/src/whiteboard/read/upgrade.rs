//! Rewrites a stored text of an earlier version, so that it keeps its notes, its steps and their numbers.
//!
//! Version 1 took most unknown lines as notes, and any words after "appends" as a command. It had no partitions and no
//! changed rules, so a line such as `heal` was a note too. An array of arrays was one log, and not a cluster.
//!
//! In version 2, the three lines `without saving …` meant that a server replies before its write has ended, and a
//! sentence above the logs needed no mark.
//!
//! Up to version 3, `replicates` resumed after the entries that were lost on the way, which is now `with pipelining`.
//!
//! Only this file knows these rules.

use alloc::format;
use alloc::string::String;

use raftarium_core::{Mistake, Mistakes, Persistent};

use super::arrays::Array;
use super::clean::{self, LineKind, Plain, RAFT_FENCE};
use super::cluster::WrittenCluster;
use super::commands::command;
use super::layout::{self, Layout};
use super::row::{Habits, Row};
use super::servers::{self, Written};
use super::settings::Settings;
use super::steps::{self, StepError};
use super::unread::{as_note, with_words};
use super::{lines_within_limits, read_lines, series, several, story};
use crate::whiteboard::changes;
use crate::whiteboard::names::{Names, after_any, after_word};
use crate::whiteboard::step::{PIPELINED, Resume, Step};

/// In version 1, a line with more words was a sentence, and not a mistyped step.
const STEP_WORDS_MAX: usize = 6;

/// Returns a text that means today what `text` meant in a version of the notation. Each line keeps its number.
#[must_use]
pub fn upgrade_from(version: u32, text: &str) -> String {
    match version {
        1 => upgrade(text),
        2 => name_pipelining(&name_early_replies(&mark_sentences(text))),
        3 => name_pipelining(text),
        _ => text.into(),
    }
}

/// Adds `with pipelining` to each replication of a board without the consistency check, so that the steps keep their run.
/// With the check, both kinds of replication have the same result.
fn name_pipelining(text: &str) -> String {
    let Ok(board) = lines_within_limits(text).and_then(read_lines) else { return text.into() };
    if !board.changes.has(Mistake::SkipPreviousEntry) {
        return text.into();
    }

    let mut raw = clean::raw_lines(text);
    for line in &board.lines {
        if let Some(Ok(Step::Replicates { resume: Resume::AtNextIndex, .. })) = line.step {
            let words = format!("{} {PIPELINED}", line.text.trim_end_matches(['.', ';', ' ']));
            let plain = clean::plain(line.number, &raw[line.number - 1]);
            raw[line.number - 1] = with_words(&plain, &words);
        }
    }
    if raw == clean::raw_lines(text) { text.into() } else { raw.join("\n") }
}

/// Marks the sentences above the first log, step or changed rule as notes, because version 2 needs no mark there.
fn mark_sentences(text: &str) -> String {
    let Ok(board) = lines_within_limits(text).and_then(read_lines) else { return text.into() };
    let mut lines = clean::lines(text);
    let settings = Settings::read(&mut lines);
    let end = WrittenCluster::read(&mut lines, &settings).map_or(0, |cluster| cluster.logs.start);

    let names = board.names();
    let mut marked = String::from(text);
    for line in &lines[..end] {
        if matches!(line.kind, LineKind::Change | LineKind::Doubtful(_)) || steps::is_step(&line.words, &names) {
            break;
        }
        if let Some(unread) = board.unread.iter().find(|unread| unread.line == line.number) {
            marked = unread.make_note(&marked);
        }
    }
    marked
}

/// Replaces each line `without saving …` of version 2 by the line for its bug, so that the steps keep their run.
///
/// A board without steps has no run to keep. Its lines stay, because the search for harm doesn't know these bugs.
fn name_early_replies(text: &str) -> String {
    let board = lines_within_limits(text).and_then(read_lines);
    if !board.is_ok_and(|board| board.lines.iter().any(|line| matches!(line.step, Some(Ok(_))))) {
        return text.into();
    }

    let mut raw = clean::raw_lines(text);
    for line in clean::lines(text) {
        let Some(Ok(change)) = changes::read(&line.words, Mistakes::NONE) else { continue };
        let bug = match Persistent::ALL.into_iter().find(|part| change.forgets(*part)) {
            Some(Persistent::Term) => Mistake::AcknowledgeBeforeTermDurable,
            Some(Persistent::Vote) => Mistake::VoteBeforeDurable,
            Some(Persistent::Log) => Mistake::AcknowledgeBeforeFsync,
            None => continue,
        };
        raw[line.number - 1] = with_words(&line, &changes::lines(bug.into()).concat());
    }
    if raw == clean::raw_lines(text) { text.into() } else { raw.join("\n") }
}

/// Returns a text that means today what `text` meant in version 1 of the notation. Each line keeps its number.
///
/// Notes get their `#`, commands their quotes, and a log such as `[[1,1],[2,1]]` the word `log:`. A mistyped step stays
/// as it is, and so does a text that version 1 refused.
#[must_use]
pub fn upgrade(text: &str) -> String {
    let mut raw = clean::raw_lines(text);
    let is_changed = rewrite(text, &mut raw).is_some() && raw != clean::raw_lines(text);
    if is_changed { raw.join("\n") } else { text.into() }
}

/// Returns `None` if version 1 couldn't read the text.
fn rewrite(text: &str, raw: &mut [String]) -> Option<()> {
    let mut lines = lines_within_limits(text).ok()?;
    for line in lines.iter_mut().filter(|line| several::with_shared_log(&line.words).is_some()) {
        replace(line, as_note(line), raw);
    }
    keep_array_as_log(&mut lines, raw);
    keep_strangers(&mut lines, raw)?;

    let settings = Settings::read(&mut lines);
    let mut servers = Layout::read(&mut lines).ok()?.servers;
    let last_log = if servers.is_empty() {
        let size = settings.size?;
        let names = series::usual().into_iter().take(size.servers);
        servers.extend(names.map(|name| Written { name, ..Written::default() }));
        size.line
    } else {
        lines.iter().rfind(|line| line.has_logs())?.number
    };
    let names = servers::settle_names(&mut servers).ok()?;

    let mut has_steps = false;
    for line in &mut lines {
        let is_note = match line.kind {
            LineKind::Members | LineKind::Log | LineKind::SentenceWithLogs => false,
            LineKind::Size => line.number != last_log,
            LineKind::Change | LineKind::Doubtful(_) => true,
            LineKind::Open if line.number < last_log => steps::is_step(&line.words, &names),
            LineKind::Open if line.written.is_empty() || line.is_question() || story::is_heading(line) => false,
            LineKind::Open if !has_steps && servers::add_facts(&line.words, &names, &mut servers) => false,
            LineKind::Open => {
                quote_command(line, &names, raw);
                let is_step = was_step(line, &names);
                has_steps |= is_step;
                !is_step
            }
        };
        if is_note {
            replace(line, as_note(line), raw);
        }
    }

    // Sentences among the logs belonged to the question.
    let board = read_lines(clean::lines(&raw.join("\n"))).ok()?;
    for line in lines.iter_mut().filter(|line| line.number < last_log) {
        if board.unread.iter().any(|unread| unread.line == line.number) {
            replace(line, as_note(line), raw);
        }
    }
    Some(())
}

fn replace(line: &mut Plain, text: String, raw: &mut [String]) {
    *line = clean::plain(line.number, &text);
    raw[line.number - 1] = text;
}

/// Marks each line of an array that was a log, so that the array doesn't become a cluster.
///
/// The mark is `log:` instead of a name, because the line above can have the name, as in `Alice:`.
fn keep_array_as_log(lines: &mut [Plain], raw: &mut [String]) {
    let sources = layout::open_lines(lines);
    let Some(array) = Array::find(&sources) else { return };

    for source in &sources[array.lines] {
        if Row::read(&source.words, Habits::default()).is_some_and(|row| !row.cells.is_empty()) {
            let line = &mut lines[source.place];
            replace(line, with_words(line, &format!("log: {}", source.words)), raw);
        }
    }
}

/// States the role of each server whose name is unlike the others, so that it remains a server.
fn keep_strangers(lines: &mut [Plain], raw: &mut [String]) -> Option<()> {
    let mut judged = lines.to_vec();
    Settings::read(&mut judged);
    Layout::read(&mut judged).ok()?;

    for (line, judged) in lines.iter_mut().zip(judged) {
        if let LineKind::Doubtful(doubt) = judged.kind
            && let Some(nearest) = doubt.nearest
            && Row::read(&nearest, Habits::default()).is_some_and(|row| row.facts.status.is_some())
        {
            replace(line, with_words(line, &nearest), raw);
        }
    }
    Some(())
}

/// Whether version 1 took a line for a step, whether valid or mistyped.
fn was_step(line: &Plain, names: &Names) -> bool {
    let words = steps::without_then(&line.words);
    let is_sentence = words.split_whitespace().count() > STEP_WORDS_MAX || words.contains(':');

    match names.take(words) {
        None if !steps::handles_messages(words) => false,
        Some((_, rest)) if after_any(rest, &["reads", "adds", "removes", "is elected leader"]).is_some() => {
            !is_sentence
        }
        _ => match steps::read(words, &mut names.clone()) {
            Ok(_) => true,
            Err(StepError::UnknownServer(_)) => !is_sentence || !words.ends_with('.'),
            Err(StepError::Malformed(_) | StepError::NoSubject) => !is_sentence,
        },
    }
}

/// Puts the words after "appends" or "proposes" in quotes, if they need them.
fn quote_command(line: &mut Plain, names: &Names, raw: &mut [String]) {
    let words = steps::without_then(&line.words).trim_end_matches(['.', ';', ' ']);
    let Some((_, rest)) = names.take(words) else { return };
    let Some(rest) = after_any(rest, &["appends", "proposes"]) else { return };
    if steps::is_step(words, names) {
        return;
    }

    let start = words[..words.len() - rest.len()].trim_end();
    let quoted = format!("{start} \"{}\"", command(after_word(rest, "an entry").unwrap_or(rest)));
    replace(line, with_words(line, &quoted), raw);
}

/// Returns the version of an answer that an earlier version has copied as Markdown.
///
/// The frozen format of version 1 begins with its board, and ends with its assumptions. A later answer has a link with
/// its version below its board.
pub(super) fn version_of_answer(text: &str) -> Option<u32> {
    let after_board = || text.lines().skip_while(|line| *line != "```");
    if text.trim_start().starts_with(RAFT_FENCE) && after_board().any(|line| line.starts_with("Assumed")) {
        return Some(1);
    }
    [2, 3].into_iter().find(|version| after_board().any(|line| line.contains(&format!("#whiteboard={version}."))))
}
