//! Reads a step. Each word of the line must belong to the step, or else the line is not understood.
//!
//! Whether Raft allows the step is not decided here. The stage finds that out when it plays the step.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{LogIndex, NodeId, Term};

use super::commands::{command, is_one_command};
use super::head::is_role;
use super::roster::{Style, are_related};
use super::row::is_name;
use super::words::is_in_word;
use crate::model::text::list;
use crate::whiteboard::board::{INDEX_MAX, SERVERS_MAX, TERM_MAX};
use crate::whiteboard::names::{Names, after_any, after_word, take_number};
use crate::whiteboard::step::{DEEDS, HANDLINGS, Messages, PIPELINED, Resume, Step};

const WINS: [&str; 4] = ["wins", "is elected leader", "is elected", "becomes leader"];
const OTHER_VERBS: [&str; 6] = ["appends", "replicates", "proposes", "reads", "adds", "removes"];
const OTHER_WORDS: [&str; 6] = ["partition", "heal", "with", "term", "alone", "entries"];
/// The highest place of a message on its link. No board gets near it.
const PLACE_MAX: u64 = 9_999;

/// The reason why a line is not a step.
pub(super) enum StepError {
    /// The line begins neither with a name nor with a verb.
    NoSubject,
    /// The line has the form of a step, up to this word, which should be a name.
    UnknownServer(String),
    /// The sentence for the author.
    Malformed(String),
}

impl StepError {
    pub(super) fn into_sentence(self, names: &Names) -> String {
        let servers = list(names.all());
        match self {
            Self::NoSubject => format!(
                "A step begins with the name of a server, or with partition, heal, deliver, drop, copy or delay. The \
                 servers are {servers}."
            ),
            Self::UnknownServer(word) if word.is_empty() => format!("A name is missing. The servers are {servers}."),
            Self::UnknownServer(word) => format!("“{word:.30}” is not a server. The servers are {servers}."),
            Self::Malformed(sentence) => sentence,
        }
    }
}

/// Reads a line. A step that adds a new server also adds its name.
pub(super) fn read(line: &str, names: &mut Names) -> Result<Step, StepError> {
    let mut parser = Parser { rest: without_then(line).trim_end_matches(['.', ';', ' ']), names };
    let step = parser.step()?;
    match parser.rest.trim() {
        "" => Ok(step),
        rest => Err(StepError::Malformed(format!("“{rest:.40}” doesn't belong to this step."))),
    }
}

pub(super) fn is_step(line: &str, names: &Names) -> bool {
    read(line, &mut names.clone()).is_ok()
}

pub(super) fn without_then(line: &str) -> &str {
    after_word(line, "then").unwrap_or(line).trim()
}

/// Whether a line has the verb of a step. It is then not a log, even if it looks like one, as `S1 appends x=1` does.
pub(super) fn has_verb(line: &str) -> bool {
    // "Partition 1: 1 2" can be a log.
    let is_about_network = after_any(without_then(line), &["partition", "heal"]).is_some() && !line.contains(':');
    if is_about_network || handles_messages(line) {
        return true;
    }

    // After one of these signs, a verb is part of a command or a remark.
    let start = line.trim_start_matches('(').split([':', '|', '(', '[']).next().unwrap_or_default();
    start.match_indices(' ').any(|(space, _)| begins_with_verb(&start[space..]))
}

/// Whether a line begins with a verb such as "deliver".
pub(super) fn handles_messages(line: &str) -> bool {
    HANDLINGS.iter().any(|(_, words)| after_any(line, words).is_some())
}

/// Returns the fixed words of all steps.
pub(super) fn keywords() -> impl Iterator<Item = &'static str> {
    let deeds = DEEDS.iter().flat_map(|(_, phrases)| *phrases);
    let handlings = HANDLINGS.iter().flat_map(|(_, words)| *words);
    let phrases = WINS.iter().chain(&OTHER_VERBS).chain(deeds).chain(handlings).chain(&OTHER_WORDS);
    phrases.flat_map(|phrase| phrase.split(' '))
}

pub(super) fn begins_with_verb(text: &str) -> bool {
    after_any(text, &WINS).is_some()
        || after_any(text, &OTHER_VERBS).is_some()
        || DEEDS.iter().any(|(_, words)| after_any(text, words).is_some())
}

/// Each method reads its part from the start of `rest`, and removes it.
struct Parser<'a> {
    rest: &'a str,
    names: &'a mut Names,
}

impl Parser<'_> {
    fn step(&mut self) -> Result<Step, StepError> {
        for (how, words) in HANDLINGS {
            if self.accept(words) {
                return Ok(Step::Handles { how, messages: self.messages()? });
            }
        }

        if let Ok(server) = self.server() {
            self.step_of(server)
        } else if self.accept(&["partition"]) {
            self.partition()
        } else if self.accept(&["heal"]) {
            Ok(Step::Heals)
        } else {
            Err(StepError::NoSubject)
        }
    }

    fn step_of(&mut self, server: NodeId) -> Result<Step, StepError> {
        for (what, words) in DEEDS {
            if self.accept(words) {
                return Ok(Step::Does { server, what });
            }
        }

        if self.accept(&WINS) {
            self.election(server)
        } else if self.accept(&["appends"]) {
            self.entries(server)
        } else if self.accept(&["replicates"]) {
            self.replication(server)
        } else if self.accept(&["proposes"]) {
            Ok(Step::Proposes { server, command: self.command()? })
        } else if self.accept(&["reads"]) {
            Ok(Step::Reads { server, key: self.key() })
        } else if self.accept(&["adds"]) {
            Ok(Step::Adds { server, member: self.new_member()? })
        } else if self.accept(&["removes"]) {
            Ok(Step::Removes { server, member: self.server()? })
        } else {
            let sentence = "After the name of a server comes one of these: wins, appends, replicates, reads, adds, \
                            removes, proposes, times out, sends heartbeats, crashes, restarts, takes a snapshot, \
                            stops saving, saves, loses its disk. For the network, write “partition” with the servers \
                            of one side, or “heal”.";
            Err(StepError::Malformed(sentence.into()))
        }
    }

    /// `term 3 with S2 S3`
    fn election(&mut self, server: NodeId) -> Result<Step, StepError> {
        let has_term = self.accept(&["term", "in term", "of term", "for term"]);
        let term = if has_term { Some(Term(self.number("term", TERM_MAX)?)) } else { None };

        let voters = if self.accept(&["with the votes of", "with votes from", "with", "by"]) {
            self.servers_or_all()?
        } else {
            self.accept(&["alone"]).then(Vec::new)
        };
        Ok(Step::Wins { server, term, voters })
    }

    /// `3 entries` or `x=1`
    fn entries(&mut self, server: NodeId) -> Result<Step, StepError> {
        const NOUNS: [&str; 2] = ["entries", "entry"];

        if take_number(self.rest).is_some_and(|(_, noun)| after_any(noun, &NOUNS).is_some()) {
            let entries = self.number("number of entries", INDEX_MAX)?;
            self.accept(&NOUNS);
            return Ok(Step::Appends { server, entries, command: String::new() });
        }
        Ok(Step::Appends { server, entries: 1, command: self.command()? })
    }

    /// `to S2 S3 up to 2`
    fn replication(&mut self, server: NodeId) -> Result<Step, StepError> {
        let followers = if self.accept(&["to"]) { self.servers_or_all()? } else { None };

        let has_end = self.accept(&["up to index", "up to entry", "up to"]);
        let through = if has_end { Some(LogIndex(self.number("index", INDEX_MAX)?)) } else { None };
        let resume = if self.accept(&[PIPELINED]) { Resume::Pipelined } else { Resume::AtNextIndex };
        Ok(Step::Replicates { server, followers, through, resume })
    }

    /// `S1 S2 | S3`
    fn partition(&mut self) -> Result<Step, StepError> {
        let mut groups = Vec::from([self.servers()?]);
        while self.accept(&["|"]) {
            let group = self.servers()?;
            if let Some(twice) = groups.iter().flatten().find(|server| group.contains(server)) {
                let name = self.names.of(*twice);
                return Err(StepError::Malformed(format!("{name} can be on only one side of a partition.")));
            }
            groups.push(group);
        }
        Ok(Step::Partitions { groups })
    }

    /// `all`, `S1 -> all` or `S1 -> S2 (2)`
    fn messages(&mut self) -> Result<Messages, StepError> {
        let from = self.server_or_all()?;
        if from.is_none() && self.rest.is_empty() {
            return Ok(Messages::All { from: None, to: None });
        }

        if !self.accept(&["->", "→", "to"]) {
            let sentence = "Name a sender and a receiver, as in “deliver S1 -> S2”, or write “all”.";
            return Err(StepError::Malformed(sentence.into()));
        }
        let to = self.server_or_all()?;
        let (Some(from), Some(to)) = (from, to) else { return Ok(Messages::All { from, to }) };

        self.rest = self.rest.trim_matches(['(', ')', ' ']);
        let place = if self.rest.is_empty() { 1 } else { self.number("place of the message", PLACE_MAX)? };
        Ok(Messages::One { from, to, place: place as usize })
    }

    fn command(&mut self) -> Result<String, StepError> {
        self.accept(&["an entry"]);
        let words = core::mem::take(&mut self.rest);
        if !is_one_command(words) {
            return Err(StepError::Malformed(format!(
                "“{words:.40}” is not one command. Write each step in its own line, and put a command with spaces in \
                 quotes."
            )));
        }
        Ok(command(words))
    }

    fn key(&mut self) -> String {
        let rest = self.rest.trim_start_matches(is_in_word);
        let key = command(&self.rest[..self.rest.len() - rest.len()]);
        self.rest = rest;
        key
    }

    /// Reads a known name, or a new name that ends the line.
    fn new_member(&mut self) -> Result<NodeId, StepError> {
        if let Ok(server) = self.server() {
            return Ok(server);
        }

        // "S1 adds entries" names no server.
        let name = core::mem::take(&mut self.rest);
        let known = self.names.all();
        let is_like_others = !name.contains(' ') && known.iter().any(|other| are_related(name, other));
        if !is_name(name) || is_role(name) || !(is_like_others || Style::of(name) == Style::Server) {
            let example = known.len() + 1;
            return Err(StepError::Malformed(format!(
                "After “adds” comes the name of one server, such as S{example}."
            )));
        }
        if known.len() >= SERVERS_MAX {
            return Err(StepError::Malformed(format!("A whiteboard has at most {SERVERS_MAX} servers.")));
        }
        Ok(self.names.add(name))
    }

    fn servers_or_all(&mut self) -> Result<Option<Vec<NodeId>>, StepError> {
        if self.accept(&["all", "everyone"]) { Ok(None) } else { self.servers().map(Some) }
    }

    /// `S2 S3` or `S2, S3 and S4`
    fn servers(&mut self) -> Result<Vec<NodeId>, StepError> {
        let mut servers = Vec::new();
        loop {
            let server = self.server()?;
            if !servers.contains(&server) {
                servers.push(server);
            }

            self.rest = self.rest.trim_start_matches([',', ' ']);
            self.accept(&["and", "&"]);
            if self.rest.is_empty() || after_any(self.rest, &["up to", PIPELINED, "|"]).is_some() {
                return Ok(servers);
            }
        }
    }

    fn server_or_all(&mut self) -> Result<Option<NodeId>, StepError> {
        if self.accept(&["all"]) { Ok(None) } else { self.server().map(Some) }
    }

    fn server(&mut self) -> Result<NodeId, StepError> {
        let Some((server, rest)) = self.names.take(self.rest) else {
            let word = self.rest.split_whitespace().next().unwrap_or_default();
            return Err(StepError::UnknownServer(word.into()));
        };
        self.rest = rest;
        Ok(server)
    }

    fn number(&mut self, name: &str, max: u64) -> Result<u64, StepError> {
        if let Some((number, rest)) = take_number(self.rest)
            && (1..=max).contains(&number)
        {
            self.rest = rest;
            return Ok(number);
        }
        let given = self.rest.trim();
        Err(StepError::Malformed(format!("The {name} is “{given:.20}”, but must be a number from 1 to {max}.")))
    }

    /// Removes the first of these phrases with which the rest begins. Returns whether there is one.
    fn accept(&mut self, phrases: &[&str]) -> bool {
        let Some(rest) = after_any(self.rest, phrases) else { return false };
        self.rest = rest;
        true
    }
}
