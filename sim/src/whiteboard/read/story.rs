//! Gives each line that isn't a log its place: in the text around the logs, among the steps, or among the unread lines.
//!
//! Prose beside the steps becomes a note, so that it counts as one line of the story whether or not it has a `#`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::clean::{LineKind, Plain};
use super::cluster::WrittenCluster;
use super::facts::Facts;
use super::head::is_id;
use super::prose::{self, Zone};
use super::row::{Habits, Row};
use super::servers::{Written, add_facts};
use super::steps::{self, StepError};
use super::unread::{Doubt, Unread, Unused};
use super::words::{is_digit, is_one_of};
use super::{LINE_MAX, ReadError, nearest};
use crate::whiteboard::board::{LINES_MAX, Line};
use crate::whiteboard::names::Names;
use crate::whiteboard::step::Step;

const NO_LOG: &str = "This is not a log such as “S1: 1 1 2”, a fact about a server, or a change of a rule. A question ends \
                      with “?”, and a note begins with “#”.";

/// The text around the logs.
#[derive(Default)]
pub(super) struct Story {
    pub(super) question: Vec<String>,
    pub(super) lines: Vec<Line>,
    pub(super) unread: Vec<Unread>,
    pub(super) unused: Vec<Unused>,
    /// The names of the servers at the start, and then those that steps add.
    pub(super) names: Names,
    /// The first lines of a sentence that goes on.
    wrapped: Option<Unused>,
    /// The number of the line in which a sentence below the logs goes on. That line needs no form of its own.
    continued: usize,
    has_steps: bool,
    /// Whether the lines so far end with a question or its instructions.
    is_asking: bool,
}

impl Story {
    /// Reads the remaining lines. Sentences with facts, such as "S1 is the leader", change the servers.
    pub(super) fn read(lines: &[Plain], cluster: &mut WrittenCluster, names: Names) -> Result<Self, ReadError> {
        let zones = zones(lines, &cluster.logs, names.clone());
        let mut story = Self { names, ..Self::default() };

        for (position, (line, zone)) in lines.iter().zip(zones).enumerate() {
            let next = lines.get(position + 1);
            if position < cluster.logs.end {
                story.add_upper(line, next, zone, &mut cluster.servers);
            } else {
                story.add_lower(line, next, zone, &mut cluster.servers);
            }

            if story.lines.len().max(story.unread.len()) > LINES_MAX {
                return Err(ReadError::at(line.number, format!("The text has more than {LINES_MAX} steps and notes.")));
            }
        }
        story.end_sentence();
        Ok(story)
    }

    /// Adds a line above or among the logs.
    fn add_upper(&mut self, line: &Plain, next: Option<&Plain>, zone: Zone, servers: &mut [Written]) {
        match &line.kind {
            LineKind::Members | LineKind::Size | LineKind::Change | LineKind::Log => {}
            LineKind::SentenceWithLogs => {
                // Each log has one of these signs after its name. The other sentences of the line are prose.
                let mut sentences = prose::sentences(&line.written);
                sentences.retain(|sentence| !sentence.contains([':', '=', '[', '：']));
                self.add_unused(line.number, &sentences.join(" "));
                self.question.push(line.written.clone());
            }
            LineKind::Doubtful(_) if zone == Zone::AboveLogs && prose::is_numbered_title(line) => {
                self.add_text(line.number, line.written.clone());
            }
            LineKind::Doubtful(doubt) => self.report(line, doubt.clone()),
            LineKind::Open if line.written.is_empty() || add_facts(&line.words, &self.names, servers) => {}
            LineKind::Open if is_heading(line) || is_one_of(&line.words, "logs,logs:") => {}
            LineKind::Open
                if prose::is_question(line, &self.names) || prose::is_prose(line, next, zone, &self.names) =>
            {
                return self.add_prose(line, next);
            }
            LineKind::Open if steps::is_step(&line.words, &self.names) => {
                self.report(line, Doubt::because("This step stands above a log. Move it below the logs."));
            }
            LineKind::Open => self.report(line, Doubt::because(NO_LOG)),
        }

        // A remark or a note leaves its row, so it needs the name of the server.
        let mut in_row = servers.iter().filter(|server| server.line == line.number);
        for server in in_row.clone().filter(|server| !server.remark.is_empty()) {
            self.add_text(line.number, format!("{}: {}", server.name, server.remark));
        }
        match in_row.next() {
            Some(server) if line.kind == LineKind::Log && !line.note.is_empty() => {
                self.add_text(line.number, format!("{}: {}", server.name, line.note));
            }
            _ => self.add_text(line.number, line.note.clone()),
        }
    }

    /// Adds a line below the logs.
    fn add_lower(&mut self, line: &Plain, next: Option<&Plain>, zone: Zone, servers: &mut [Written]) {
        if let LineKind::Doubtful(doubt) = &line.kind {
            return self.add_unread(line, doubt.clone());
        }
        let is_setting = line.kind != LineKind::Open;
        if is_setting || is_heading(line) || !self.has_steps && add_facts(&line.words, &self.names, servers) {
            return self.add_text(line.number, line.note.clone());
        }
        if line.written.is_empty() {
            return self.add_note(line);
        }

        // Between steps, only the instructions after a question are prose.
        let is_question = prose::is_question(line, &self.names);
        let judged_as = if self.continued == line.number { Zone::AboveLogs } else { zone };
        let is_prose = (zone != Zone::BetweenSteps || self.is_asking)
            && !self.is_late_fact(&line.words)
            && prose::is_prose(line, next, judged_as, &self.names);
        if is_prose && prose::is_wrapped(line, next, &self.names) {
            self.continued = line.number + 1;
        }
        self.is_asking = is_question || self.is_asking && is_prose;

        if !is_question && !is_prose {
            match steps::read(&line.words, &mut self.names) {
                Ok(step) => self.add_step(line, step),
                Err(error) => self.add_unread(line, self.explain(&line.words, error)),
            }
        } else if zone == Zone::BelowLogs || self.is_asking && !self.has_steps {
            self.add_prose(line, next);
        } else {
            self.add_unused(line.number, &line.written);
            self.add_note(line);
        }
    }

    fn add_prose(&mut self, line: &Plain, next: Option<&Plain>) {
        let passage = self.wrapped.get_or_insert(Unused { line: line.number, text: String::new() });
        passage.text = format!("{} {}", passage.text, line.written).trim().into();

        // The board writes the whole passage as one line, which must stay within the limit.
        let has_room = passage.text.len() + next.map_or(0, |next| next.written.len()) < LINE_MAX / 2;
        if !has_room || !prose::is_wrapped(line, next, &self.names) {
            self.add_text(line.number, line.note.clone());
        }
    }

    fn end_sentence(&mut self) {
        if let Some(Unused { line, text }) = self.wrapped.take() {
            self.add_text(line, text);
        }
    }

    fn add_text(&mut self, line: usize, text: String) {
        self.end_sentence();
        if !text.is_empty() {
            self.add_unused(line, &text);
            self.question.push(text);
        }
    }

    fn add_unused(&mut self, line: usize, text: &str) {
        let mut sentences = prose::sentences(text);
        sentences.retain(|sentence| !prose::asks(sentence));
        if !sentences.is_empty() {
            self.unused.push(Unused { line, text: sentences.join(" ") });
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
        self.end_sentence();
        let step = self.lines.len();
        self.unread.push(Unread { line: line.number, text: line.written.clone(), reason, nearest, step });
    }

    /// Whether a line after a step is a log or a fact.
    fn is_late_fact(&self, words: &str) -> bool {
        let is_log =
            Row::read(words, Habits::default()).is_some_and(|row| row.has_log() && row.name().is_some_and(is_id));
        let is_fact = self.names.take(words).is_some_and(|(_, rest)| Facts::of_phrase(rest).is_some());
        self.has_steps && (is_log || is_fact)
    }

    /// Says why a line below the logs is not a step, and what may be meant.
    fn explain(&self, words: &str, error: StepError) -> Doubt {
        let reason = if self.is_late_fact(words) {
            "Logs and facts describe the start, so they belong above the first step.".into()
        } else {
            error.into_sentence(&self.names)
        };
        Doubt { reason, nearest: nearest::step(words, &self.names) }
    }
}

/// Returns the zone of each line. `logs` has the positions of the logs.
fn zones(lines: &[Plain], logs: &Range<usize>, mut names: Names) -> Vec<Zone> {
    let is_step = |at: &usize| !lines[*at].is_question() && steps::read(&lines[*at].words, &mut names).is_ok();
    let steps = Vec::from_iter((logs.end..lines.len()).filter(is_step));
    let (first, last) = (steps.first().copied().unwrap_or(lines.len()), steps.last().copied().unwrap_or(0));
    let is_blank = |line: &Plain| line.written.is_empty() && line.note.is_empty();
    let paragraph = if steps.is_empty() { first } else { lines[..first].iter().rposition(is_blank).unwrap_or(0) };

    let zone = |at: usize| match at {
        // Without logs, the first line may be a step already.
        _ if at < logs.start && logs.is_empty() => Zone::BelowLogs,
        // Words on top of the rows may be the headings of a table, unless they have the number or the colon of a title.
        _ if at + 1 == logs.start && !lines[at].words.contains(|sign| is_digit(sign) || sign == ':') => Zone::AmongLogs,
        _ if at < logs.start => Zone::AboveLogs,
        _ if at < logs.end => Zone::AmongLogs,
        _ if at < paragraph => Zone::BelowLogs,
        _ if (first..last).contains(&at) => Zone::BetweenSteps,
        _ => Zone::BesideSteps,
    };
    (0..lines.len()).map(zone).collect()
}

/// Whether a line only announces the steps.
pub(super) fn is_heading(line: &Plain) -> bool {
    is_one_of(line.words.trim_end_matches([':', ',', '.', ' ']), "then,steps")
}
