//! Reads the lines about the whole cluster: its size, its members and its changed rules. They can stand anywhere.

use alloc::format;
use alloc::string::String;

use raftarium_core::Mistakes;

use super::clean::{LineKind, Plain};
use super::nearest;
use super::unread::Doubt;
use super::words::{is_one_of, keyed};
use crate::whiteboard::board::Members;
use crate::whiteboard::changes;
use crate::whiteboard::names::{after_any, take_number};

#[derive(Default)]
pub(super) struct Settings {
    pub(super) members: Members,
    pub(super) size: Option<Size>,
    pub(super) changes: Mistakes,
}

/// A line such as `5 servers`.
#[derive(Clone, Copy)]
pub(super) struct Size {
    pub(super) line: usize,
    pub(super) servers: usize,
}

impl Settings {
    /// Reads and marks the lines with settings.
    pub(super) fn read(lines: &mut [Plain]) -> Self {
        let mut settings = Self::default();
        for line in lines {
            line.kind = settings.add(line);
        }
        settings
    }

    fn add(&mut self, line: &Plain) -> LineKind {
        if let Some(members) = members(&line.words) {
            if self.members != Members::Changing {
                self.members = members;
            }
            return LineKind::Members;
        }
        if let Some(servers) = size(&line.words) {
            self.size.get_or_insert(Size { line: line.number, servers });
            return LineKind::Size;
        }

        // "Without a leader, who commits?" changes no rule. In `without: 1 ?`, the question mark is an entry, and a row
        // with such a name would read as a rule once the board has written it.
        let has_unknown_entry = line.words.contains(':') && line.words.ends_with(" ?");
        if line.is_question() && !has_unknown_entry {
            return LineKind::Open;
        }
        let reason = match changes::read(&line.words, self.changes) {
            Some(Ok(changes)) => {
                self.changes = changes;
                return LineKind::Change;
            }
            // No rule has a comma, unlike "Without looking at the paper, tell who wins."
            Some(Err(_)) if line.words.contains(", ") && line.words.ends_with('.') => return LineKind::Open,
            Some(Err(reason)) => reason,
            None if nearest::change(&line.words).is_some() => "This is almost a change of a rule.".into(),
            None => return LineKind::Open,
        };
        LineKind::Doubtful(Doubt { reason, nearest: nearest::change(&line.words) })
    }

    /// Takes back the settings that don't fit the number of servers, and marks their lines.
    pub(super) fn check(&mut self, lines: &mut [Plain], servers: usize) {
        self.changes = Mistakes::default();
        for line in lines {
            if line.kind == LineKind::Size && size(&line.words) != Some(servers) {
                let reason = format!("The other lines describe a cluster of {servers}.");
                line.kind = LineKind::Doubtful(Doubt { reason, nearest: Some(format!("{servers} servers")) });
            }

            if line.kind == LineKind::Change
                && let Some(Ok(changes)) = changes::read(&line.words, self.changes)
            {
                match changes::check(changes, servers) {
                    Ok(()) => self.changes = changes,
                    Err(reason) => {
                        line.kind = LineKind::Doubtful(Doubt { reason, nearest: with_number(line, servers) })
                    }
                }
            }
        }
    }
}

fn with_number(line: &Plain, number: usize) -> Option<String> {
    let (rule, _) = line.words.split_once(':')?;
    Some(format!("{rule}: {number}"))
}

fn members(line: &str) -> Option<Members> {
    match after_any(line, &["members", "the members"])?.trim_end_matches('.') {
        "are changing" => Some(Members::Changing),
        "have changed" => Some(Members::Changed),
        _ => None,
    }
}

/// Reads `5 servers` or `servers: 5`.
fn size(line: &str) -> Option<usize> {
    let line = line.trim_end_matches(['.', ':', ',', ';', '!', '?']);
    let servers = match (take_number(line), keyed(line, &["servers", "nodes"])) {
        (Some((servers, noun)), _) if is_one_of(noun.trim(), "servers,server,nodes") => servers,
        (_, Some((servers, ""))) => servers,
        _ => return None,
    };
    (servers > 0).then(|| usize::try_from(servers).unwrap_or(usize::MAX))
}
