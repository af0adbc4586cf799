//! Collects the results of a class from the text in the teacher's field.
//!
//! Nothing vanishes silently: each file, mail and link either gives a result or is named as unread. A dropped file
//! stands in the same field between two marker lines, so the teacher can correct or delete it like pasted text.
//!
//! A name doesn't identify a student. Two results with one name become one row only if that loses no answer, and the
//! teacher is told about both cases.

use super::Sent;
use super::search::{Found, LinkContent, search};
use crate::mails::{self, Section};

/// The line before a file is `[File: name]`.
const FILE_START: &str = "[File: ";
const FILE_END: &str = "[End of file]";

/// The results in a text.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Class {
    pub(crate) results: Vec<Sent>,
    pub(crate) unread: Vec<Unread>,
}

/// Something that is not counted, and where it is.
#[derive(Debug, PartialEq)]
pub(crate) struct Unread {
    pub(crate) file: Option<String>,
    /// The sender, if it is in a mail.
    pub(crate) sender: Option<String>,
    /// The line in the file, or else in the field, from 1. For a mail, it is the first line.
    pub(crate) line: usize,
    pub(crate) reason: Reason,
}

#[derive(Debug, PartialEq)]
pub(crate) enum Reason {
    NoResult,
    OtherLink,
    Damaged,
    /// The same result of the student with this name is already counted.
    Repeats(String),
    /// Of this result and an earlier one with this name, only the result that includes the other is counted.
    Overlaps(String),
}

/// A dropped file, or the pasted text between two files.
#[derive(Default)]
struct Source {
    file: Option<String>,
    /// The number of lines before pasted text. The lines of a file count from its own start.
    offset: usize,
    text: String,
}

/// Returns the text that stands for a file in the field.
pub(crate) fn file_as_text(name: &str, content: &str) -> String {
    format!("{FILE_START}{name}]\n{}\n{FILE_END}", content.trim_end())
}

fn sources(text: &str) -> Vec<Source> {
    let mut sources = vec![Source::default()];
    for (number, line) in (1..).zip(text.lines()) {
        if let Some(name) = line.strip_prefix(FILE_START).and_then(|rest| rest.strip_suffix(']')) {
            sources.push(Source { file: Some(name.to_owned()), ..Source::default() });
        } else if line == FILE_END {
            sources.push(Source { offset: number, ..Source::default() });
        } else if let Some(source) = sources.last_mut() {
            source.text.push_str(line);
            source.text.push('\n');
        }
    }
    sources
}

impl Class {
    /// Reads any mix of links, mails, files, and lines with the JSON of an exam.
    pub(crate) fn read(text: &str) -> Self {
        let mut class = Self::default();
        for source in sources(text) {
            let sections = mails::split(&source.text);
            if sections.is_empty() && source.file.is_some() {
                class.report(&source, &Section::default(), 1, Reason::NoResult);
            }
            for section in &sections {
                class.read_section(&source, section);
            }
        }
        class
    }

    fn read_section(&mut self, source: &Source, section: &Section) {
        let is_mail = section.sender.is_some();
        let mut found = search(&section.text);

        // Signatures have links, too. But if the end of a mail is unknown, a link may have been pasted after the mail.
        let has_result = found.iter().any(|found| !matches!(found.content, LinkContent::OtherLink));
        if is_mail && (section.has_end || source.file.is_some() || !has_result) {
            found.retain(|found| !matches!(found.content, LinkContent::OtherLink));
        }
        if found.is_empty() {
            self.report(source, section, 1, Reason::NoResult);
        }

        let mut seen = Vec::new();
        for Found { line, content } in found {
            match content {
                LinkContent::OtherLink => self.report(source, section, line, Reason::OtherLink),
                LinkContent::Damaged => self.report(source, section, line, Reason::Damaged),
                LinkContent::Result(sent) if sent.name.is_empty() => self.results.push(sent),
                // A mail has its link once as text, and up to twice more as HTML.
                LinkContent::Result(sent) if is_mail && seen.contains(&sent) => {}
                LinkContent::Result(sent) => {
                    seen.push(sent.clone());
                    if let Some(reason) = self.add(sent) {
                        self.report(source, section, line, reason);
                    }
                }
            }
        }
    }

    /// Counts a result that has a name. Returns the reason if it gets no further row.
    fn add(&mut self, sent: Sent) -> Option<Reason> {
        if self.results.contains(&sent) {
            return Some(Reason::Repeats(sent.name));
        }
        if self.results.iter().any(|earlier| earlier.includes(&sent)) {
            return Some(Reason::Overlaps(sent.name));
        }

        let replaced = self.results.iter().position(|earlier| sent.includes(earlier));
        let reason = replaced.map(|_| Reason::Overlaps(sent.name.clone()));
        self.results.retain(|earlier| !sent.includes(earlier));
        self.results.insert(replaced.unwrap_or(self.results.len()), sent);
        reason
    }

    /// Notes a problem in a line of `section`.
    fn report(&mut self, source: &Source, section: &Section, line: usize, reason: Reason) {
        // The decoded lines of a mail aren't the lines that the teacher sees.
        let line = source.offset + section.offset + if section.sender.is_some() { 1 } else { line };
        let unread = Unread { file: source.file.clone(), sender: section.sender.clone(), line, reason };
        if self.unread.last() != Some(&unread) {
            self.unread.push(unread);
        }
    }
}
