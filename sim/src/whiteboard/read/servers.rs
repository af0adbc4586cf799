//! Collects what the text says about each server, and checks it.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{LogIndex, NodeId, Term};

use super::ReadError;
use super::cell::Cell;
use super::facts::Facts;
use super::head::{implies_leader, is_same_name};
use super::logs::Numbering;
use super::row::{Row, is_name};
use crate::model::address::position;
use crate::model::text::list;
use crate::whiteboard::board::{SERVERS_MAX, Server, Status, TERM_MAX};
use crate::whiteboard::names::{Names, after_any, after_word, take_number};

const NOBODY: [&str; 6] = ["none", "nobody", "null", "nil", "-1", "-"];

/// A server, as the text has it.
#[derive(Clone, Debug, Default)]
pub(super) struct Written {
    pub(super) line: usize,
    pub(super) name: String,
    pub(super) facts: Facts,
    pub(super) cells: Vec<Cell>,
    /// Other words after its log.
    pub(super) remark: String,
    /// Whether its row has only a name, so that the log can follow in another line.
    pub(super) awaits_log: bool,
    pub(super) is_unknown: bool,
}

impl Written {
    pub(super) fn of_row(line: usize, name: String, row: &Row) -> Self {
        Self {
            line,
            name,
            facts: row.facts.clone(),
            cells: row.cells.clone(),
            remark: row.remark.clone(),
            awaits_log: !row.has_log(),
            is_unknown: row.is_unknown,
        }
    }

    pub(super) fn add_to(self, servers: &mut Vec<Self>) -> Result<(), ReadError> {
        check_count(servers.len() + 1, self.line)?;
        servers.push(self);
        Ok(())
    }

    pub(super) fn status(&self) -> Status {
        let by_name = if implies_leader(&self.name) { Status::Leader } else { Status::Follower };
        self.facts.status.unwrap_or(by_name)
    }

    pub(super) fn to_server(&self, numbering: &Numbering, names: &Names) -> Result<Server, ReadError> {
        let Self { name, facts, .. } = self;
        let log = numbering.log(&self.cells);

        let term = facts.term.map(|term| Term(term.saturating_add(numbering.term_shift)));
        if let Some(term) = term.filter(|term| term.0 > TERM_MAX) {
            return Err(self.error(format!("{name} has term {term}, and the limit is {TERM_MAX}.")));
        }

        let commit = facts.commit.map(|commit| LogIndex(commit.saturating_add(numbering.index_shift)));
        if let Some(commit) = commit.filter(|commit| commit.0 > log.len() as u64) {
            return Err(self.error(format!("{name} has committed index {commit}, but its log ends at {}.", log.len())));
        }

        let words = facts.vote.as_deref().unwrap_or_default();
        let Some((vote, rest)) = take_vote(words, names) else {
            let servers = list(names.all());
            return Err(self.error(format!("{name} has voted for “{words:.30}”, but the servers are {servers}.")));
        };

        // Without a comma, the role in "voted for S1 crashed" has stayed with the name.
        let later = Facts::of_phrase(rest).unwrap_or_default();
        let status = later.status.unwrap_or_else(|| self.status());
        let has_led = status == Status::Down && later.leads.or(facts.leads).unwrap_or_else(|| implies_leader(name));
        Ok(Server { name: name.clone(), log, term, vote, commit, status, is_unknown: self.is_unknown, has_led })
    }

    pub(super) const fn error(&self, problem: String) -> ReadError {
        ReadError::at(self.line, problem)
    }
}

pub(super) fn check_count(servers: usize, line: usize) -> Result<(), ReadError> {
    if servers > SERVERS_MAX {
        return Err(ReadError::at(line, format!("The text has more than {SERVERS_MAX} servers.")));
    }
    Ok(())
}

/// Reads `S2`, `2` or `nobody` at the start of a text. Also returns the rest.
fn take_vote<'a>(text: &'a str, names: &Names) -> Option<(Option<NodeId>, &'a str)> {
    if text.is_empty() {
        return Some((None, text));
    }
    if let Some(rest) = after_any(text, &NOBODY) {
        return Some((None, rest));
    }
    if let Some((candidate, rest)) = names.take(text) {
        return Some((Some(candidate), rest));
    }

    let (number, rest) = take_number(text)?;
    let (candidate, _) = names.take(&format!("S{number}"))?;
    Some((Some(candidate), rest))
}

/// Numbers the servers that are all called "follower", and refuses other repeated names.
pub(super) fn settle_names(servers: &mut [Written]) -> Result<Names, ReadError> {
    let followers = Vec::from_iter(servers.iter_mut().filter(|server| is_same_name(&server.name, "follower")));
    if followers.len() > 1 {
        for (number, server) in (1..).zip(followers) {
            server.name = format!("{} {number}", server.name);
        }
    }

    for (place, server) in servers.iter().enumerate() {
        let name = &server.name;
        if !is_name(name) {
            return Err(server.error(format!(
                "“{name}” may be a name, or a part of a log. Write a short name and a colon, as in “S1: 1 1 2”."
            )));
        }
        if let Some(Written { line, .. }) = servers[..place].iter().find(|earlier| is_same_name(&earlier.name, name)) {
            let problem = format!("{name} already has a log in line {line}. Paste the logs of one moment only.");
            return Err(server.error(problem));
        }
    }
    Ok(Names::new(servers.iter().map(|server| server.name.clone()).collect()))
}

/// Reads a sentence such as "S1 is the leader of term 4" or "Leader: S1". Returns whether all of it was understood.
pub(super) fn add_facts(line: &str, names: &Names, servers: &mut [Written]) -> bool {
    let announced = after_word(line, "leader").and_then(|rest| after_any(rest, &[":", "=", "is"]));
    let (server, facts) = match (announced.and_then(|rest| names.take(rest)), names.take(line)) {
        (Some((server, rest)), _) => (server, Facts::of_phrase(&format!("leader {rest}"))),
        (None, Some((server, rest))) => (server, Facts::of_phrase(rest)),
        (None, None) => return false,
    };
    let (Some(server), Some(facts)) = (servers.get_mut(position(server)), facts) else { return false };

    // Only a row gives the log. "in" remains from "voted for S2 in term 3".
    let changes_log = facts.has_last_entry() || facts.is_empty && !server.cells.is_empty();
    let vote = take_vote(facts.vote.as_deref().unwrap_or_default(), names);
    if changes_log || !matches!(vote, Some((_, "" | "." | "in" | "and"))) {
        return false;
    }

    server.facts.add(facts);
    true
}
