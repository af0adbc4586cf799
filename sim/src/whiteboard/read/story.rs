//! Gives each line that isn't a log its place: in the question, among the steps, or among the unread lines.
//!
//! A line must be understood, be a question, or be marked as a note by `#`. An introduction above the logs and an
//! instruction below a question need no mark, as long as they can't describe the cluster.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::clean::{LineKind, Plain};
use super::cluster::WrittenCluster;
use super::facts::Facts;
use super::head::is_id;
use super::row::{Habits, Row};
use super::servers::{Written, add_facts};
use super::steps::{self, StepError};
use super::unread::{Doubt, Unread};
use super::words::is_one_of;
use super::{ReadError, nearest, prose};
use crate::whiteboard::board::{LINES_MAX, Line};
use crate::whiteboard::names::Names;
use crate::whiteboard::step::Step;

const NO_LOG: &str = "This is not a log such as “S1: 1 1 2”, a fact about a server, or a change of a rule. A question ends \
                      with “?”, and a note begins with “#”.";

/// The text around the logs.
pub(super) struct Story {
    pub(super) question: Vec<String>,
    pub(super) lines: Vec<Line>,
    pub(super) unread: Vec<Unread>,
    /// The names of the servers at the start, and then those that steps add.
    pub(super) names: Names,
    has_steps: bool,
    /// Whether the lines so far end with a question or its instructions.
    is_asking: bool,
}

impl Story {
    /// Reads the remaining lines. Sentences with facts, such as "S1 is the leader", change the servers.
    pub(super) fn read(lines: &[Plain], cluster: &mut WrittenCluster, names: Names) -> Result<Self, ReadError> {
        let mut story = Self {
            question: Vec::new(),
            lines: Vec::new(),
            unread: Vec::new(),
            names,
            has_steps: false,
            is_asking: false,
        };

        let (upper, lower) = lines.split_at(cluster.logs.end);
        for (position, line) in upper.iter().enumerate() {
            let is_introduction = position < cluster.logs.start && story.is_aside(line);
            if is_introduction {
                story.question.extend([line.written.clone(), line.note.clone()]);
            } else {
                story.add_upper(line, &mut cluster.servers);
            }
            story.check_length(line)?;
        }
        for server in cluster.servers.iter().filter(|server| !server.remark.is_empty()) {
            story.question.push(format!("{}: {}", server.name, server.remark));
        }

        for line in lower {
            story.add_lower(line, &mut cluster.servers);
            story.check_length(line)?;
        }
        story.question.retain(|sentence| !sentence.is_empty());
        Ok(story)
    }

    /// Whether a line is a sentence that says nothing about the cluster. A bare heading is not worth keeping.
    fn is_aside(&self, line: &Plain) -> bool {
        line.kind == LineKind::Open
            && !is_heading(line)
            && !is_heading_of_logs(line)
            && prose::is_aside(line, &self.names)
    }

    fn check_length(&self, line: &Plain) -> Result<(), ReadError> {
        if self.lines.len().max(self.unread.len()) > LINES_MAX {
            return Err(ReadError::at(line.number, format!("The text has more than {LINES_MAX} steps and notes.")));
        }
        Ok(())
    }

    /// Adds a line above or among the logs.
    fn add_upper(&mut self, line: &Plain, servers: &mut [Written]) {
        match &line.kind {
            LineKind::Members | LineKind::Size | LineKind::Change | LineKind::Log => {}
            LineKind::SentenceWithLogs => self.question.push(line.written.clone()),
            LineKind::Doubtful(doubt) => self.report(line, doubt.clone()),
            LineKind::Open if line.written.is_empty() || add_facts(&line.words, &self.names, servers) => {}
            LineKind::Open if prose::is_question(line, &self.names) => self.question.push(line.written.clone()),
            LineKind::Open if steps::is_step(&line.words, &self.names) => {
                self.report(line, Doubt::because("This step stands above a log. Move it below the logs."));
            }
            LineKind::Open if is_heading(line) || is_heading_of_logs(line) => {}
            LineKind::Open => self.report(line, Doubt::because(NO_LOG)),
        }

        // The note leaves its row, so it needs the name of the server.
        match servers.iter().find(|server| server.line == line.number) {
            Some(server) if line.kind == LineKind::Log && !line.note.is_empty() => {
                self.question.push(format!("{}: {}", server.name, line.note));
            }
            _ => self.question.push(line.note.clone()),
        }
    }

    /// Adds a line below the logs.
    fn add_lower(&mut self, line: &Plain, servers: &mut [Written]) {
        if let LineKind::Doubtful(doubt) = &line.kind {
            return self.add_unread(line, doubt.clone());
        }

        let is_question = prose::is_question(line, &self.names) || self.is_asking && self.is_aside(line);
        if !line.written.is_empty() {
            self.is_asking = is_question;
        }

        let is_setting = line.kind != LineKind::Open;
        if is_setting || is_heading(line) || !self.has_steps && add_facts(&line.words, &self.names, servers) {
            self.question.push(line.note.clone());
        } else if is_question && !self.has_steps {
            self.question.extend([line.written.clone(), line.note.clone()]);
        } else if is_question || line.written.is_empty() {
            self.add_note(line);
        } else {
            match steps::read(&line.words, &mut self.names) {
                Ok(step) => self.add_step(line, step),
                Err(error) => self.add_unread(line, self.explain(&line.words, error)),
            }
        }
    }

    fn add_note(&mut self, line: &Plain) {
        let note = String::from(format!("{} {}", line.written, line.note).trim());
        if !note.is_empty() {
            self.lines.push(Line { number: line.number, text: String::new(), note, step: None });
        }
    }

    fn add_step(&mut self, line: &Plain, step: Step) {
        self.has_steps = true;
        let text = steps::without_then(&line.words).replace('\t', " ");
        self.lines.push(Line { number: line.number, text, note: line.note.clone(), step: Some(Ok(step)) });
    }

    /// Reports a line, and keeps its place among the steps.
    fn add_unread(&mut self, line: &Plain, doubt: Doubt) {
        let step = Some(Err(doubt.reason.clone()));
        self.report(line, doubt);
        self.lines.push(Line { number: line.number, text: line.written.clone(), note: line.note.clone(), step });
    }

    fn report(&mut self, line: &Plain, Doubt { reason, nearest }: Doubt) {
        let step = self.lines.len();
        self.unread.push(Unread { line: line.number, text: line.written.clone(), reason, nearest, step });
    }

    /// Says why a line below the logs is not a step, and what may be meant.
    fn explain(&self, words: &str, error: StepError) -> Doubt {
        let is_log =
            Row::read(words, Habits::default()).is_some_and(|row| row.has_log() && row.name().is_some_and(is_id));
        let is_fact = self.names.take(words).is_some_and(|(_, rest)| Facts::of_phrase(rest).is_some());
        let reason = if self.has_steps && (is_log || is_fact) {
            "Logs and facts describe the start, so they belong above the first step.".into()
        } else {
            error.into_sentence(&self.names)
        };
        Doubt { reason, nearest: nearest::step(words, &self.names) }
    }
}

/// Whether a line only announces the steps.
pub(super) fn is_heading(line: &Plain) -> bool {
    is_one_of(line.words.trim_end_matches([':', ',', '.', ' ']), "then,steps")
}

fn is_heading_of_logs(line: &Plain) -> bool {
    is_one_of(&line.words, "logs,logs:")
}
