//! Headings, paragraphs and lists, in Markdown or as plain text. Everything that is written here stays text.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write;

use crate::whiteboard::answer::{Answer, Outcome, StepAnswer};

/// The notation of a copied answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form<'a> {
    /// Plain text, with one line for each paragraph.
    Plain,
    /// Markdown, which [`read`](crate::whiteboard::read()) takes back.
    Markdown {
        /// The address of the board on a page. The text then ends with a link.
        link: Option<&'a str>,
    },
}

pub(super) struct Page<'a> {
    form: Form<'a>,
    text: String,
}

impl<'a> Page<'a> {
    /// Begins a page with its verdict. Only the unread lines come earlier, because they can make the verdict useless.
    pub(super) fn new(form: Form<'a>, verdict: &str, answer: &Answer) -> Self {
        let mut page = Self { form, text: String::new() };
        for unread in &answer.unread {
            let mut text = format!("Line {} was not understood, and is left out: “{}”.", unread.line, unread.text);
            _ = match &unread.nearest {
                Some(nearest) => write!(text, " Did you mean “{nearest}”?"),
                None => write!(text, " {}", unread.reason),
            };
            page.paragraph(&text);
        }

        page.heading(verdict);
        if !answer.unused.is_empty() {
            let unused = Vec::from_iter(answer.unused.iter().map(|unused| format!("“{}”", unused.text)));
            page.paragraph(&format!("Not used: {}", unused.join(" ")));
        }
        page
    }

    pub(super) fn finish(mut self) -> String {
        if let Form::Markdown { link: Some(link) } = self.form {
            _ = writeln!(self.text, "[Play it in Raftarium](<{}>)", link.replace(['<', '>', '\n', '\r'], ""));
        }
        format!("{}\n", self.text.trim_end())
    }

    fn escaped(&self, text: &str) -> String {
        let mut escaped = String::new();
        for letter in text.replace("->", "→").chars() {
            if self.form != Form::Plain && "\\`*_[]<>|#&~$@".contains(letter) {
                escaped.push('\\');
            }
            escaped.push(letter);
        }
        escaped
    }

    fn strong(&self, text: &str) -> String {
        let mark = if self.form != Form::Plain && !text.is_empty() { "**" } else { "" };
        format!("{mark}{}{mark}", self.escaped(text))
    }

    pub(super) fn heading(&mut self, title: &str) {
        let mark = if self.form != Form::Plain { "### " } else { "" };
        _ = writeln!(self.text, "{mark}{}\n", self.escaped(title));
    }

    pub(super) fn paragraph(&mut self, text: &str) {
        if !text.is_empty() {
            _ = writeln!(self.text, "{}\n", self.escaped(text));
        }
    }

    /// Writes a paragraph from parts, of which some may be empty.
    pub(super) fn sentences(&mut self, parts: &[&str]) {
        self.paragraph(&Vec::from_iter(parts.iter().copied().filter(|part| !part.is_empty())).join(" "));
    }

    /// No line of a board begins with a backtick, so none can end the block.
    pub(super) fn block(&mut self, language: &str, text: &str) {
        _ = match self.form {
            Form::Markdown { .. } => writeln!(self.text, "```{language}\n{text}```\n"),
            Form::Plain => writeln!(self.text, "{text}"),
        };
    }

    pub(super) fn item(&mut self, marker: &str, title: &str, text: &str) {
        let item = format!("{marker} {} {}", self.strong(title), self.escaped(text));
        _ = writeln!(self.text, "{}", Vec::from_iter(item.split_whitespace()).join(" "));
    }

    pub(super) fn steps(&mut self, steps: &[StepAnswer]) {
        for (number, step) in (1..).zip(steps) {
            let title = match (step.text.as_str(), step.outcome) {
                _ if step.is_unread => String::new(),
                ("", _) => "Note:".into(),
                (text, Outcome::Impossible) => format!("{text}: impossible."),
                // The author of the board may have typed a full stop after the step.
                (text, _) => format!("{}.", text.trim_end_matches('.')),
            };
            let note = if step.note.is_empty() || step.text.is_empty() {
                step.note.clone()
            } else {
                format!("Note: {}", step.note)
            };
            self.item(&format!("{number}."), &title, &format!("{} {note}", step.sentences.join(" ")));
        }
        self.end_list();
    }

    pub(super) fn end_list(&mut self) {
        if !self.text.ends_with("\n\n") {
            self.text.push('\n');
        }
    }
}
