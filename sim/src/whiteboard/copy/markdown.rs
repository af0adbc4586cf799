//! An answer for a forum, or for a terminal. It is useful without a link, and the reader takes it back.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write;

use raftarium_core::{EntryId, LogIndex};

use crate::model::text::list;
use crate::outlook::Fate;
use crate::whiteboard::answer::{Answer, EntryAnswer, Outcome, Role, ServerAnswer, StepAnswer};
use crate::whiteboard::{Whiteboard, read};

/// The part of the answers that a text contains besides the steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Topic {
    /// All three answers.
    #[default]
    All,
    /// Who can win.
    Elections,
    /// The fate of one entry, with the steps that prove it.
    Entry(EntryId),
    /// Whether the logs can arise.
    Origin,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Markdown,
    Plain,
}

struct Page {
    form: Form,
    text: String,
}

impl Whiteboard {
    /// Returns the logs, the steps up to the current one, and the reasons, as Markdown. [`read`] takes this text back. `link` is
    /// the address of the board on a page.
    #[must_use]
    pub fn to_markdown(&self, topic: Topic, link: Option<&str>) -> String {
        let mut page = self.page(Form::Markdown, topic);
        if let Some(link) = link {
            _ = writeln!(page.text, "[Play it in Raftarium](<{}>)", link.replace(['<', '>', '\n', '\r'], ""));
        }
        format!("{}\n", page.text.trim_end())
    }

    /// Returns the same answer as plain text, with one line for each paragraph.
    #[must_use]
    pub fn to_text(&self, topic: Topic) -> String {
        format!("{}\n", self.page(Form::Plain, topic).text.trim_end())
    }

    fn page(&self, form: Form, topic: Topic) -> Page {
        let (mut page, answer) = (Page { form, text: String::new() }, self.answer());
        let (mut board, told) = (self.board.clone(), self.told_steps());
        board.lines.truncate(told);
        let has_steps = board.lines.iter().any(|line| line.step.is_some());
        page.block("raft", &format!("{board}"));

        if has_steps {
            page.heading("Steps");
            page.steps(&answer.steps[..told]);
            page.paragraph("The logs afterwards:");
            page.block("text", &logs(&answer));
        }
        match topic {
            // The other answers mean little if the logs can't arise.
            Topic::All if answer.possible == Some(false) => {
                page.origin(&answer, false);
                page.elections(&answer.servers);
                page.entries(&answer.entries);
            }
            Topic::All => {
                page.elections(&answer.servers);
                page.entries(&answer.entries);
                if answer.origin.history.is_some() || answer.possible.is_none() {
                    page.origin(&answer, !has_steps);
                }
            }
            Topic::Elections => page.elections(&answer.servers),
            Topic::Entry(id) => {
                let entry = answer.entries.iter().filter(|entry| (entry.index, entry.term) == (id.index, id.term));
                entry.for_each(|entry| page.entry(entry, &self.logs_and_steps()));
            }
            Topic::Origin => page.origin(&answer, true),
        }

        let assumptions = Vec::from_iter(answer.assumptions.iter().map(|assumption| assumption.text.as_str()));
        page.paragraph(&format!(
            "Assumed at the start: {} The sections are those of the Raft paper.",
            assumptions.join(" ")
        ));
        page
    }

    /// Returns the text of the board up to the current step.
    fn logs_and_steps(&self) -> String {
        let mut board = self.board.clone();
        board.lines.truncate(self.step);
        format!("{board}")
    }
}

impl Page {
    fn escaped(&self, text: &str) -> String {
        let mut escaped = String::new();
        for letter in text.replace("->", "→").chars() {
            if self.form == Form::Markdown && "\\`*_[]<>|#&~$@".contains(letter) {
                escaped.push('\\');
            }
            escaped.push(letter);
        }
        escaped
    }

    fn strong(&self, text: &str) -> String {
        let mark = if self.form == Form::Markdown && !text.is_empty() { "**" } else { "" };
        format!("{mark}{}{mark}", self.escaped(text))
    }

    fn heading(&mut self, title: &str) {
        let mark = if self.form == Form::Markdown { "### " } else { "" };
        _ = writeln!(self.text, "{mark}{}\n", self.escaped(title));
    }

    fn paragraph(&mut self, text: &str) {
        _ = writeln!(self.text, "{}\n", self.escaped(text));
    }

    /// No line of a board begins with a backtick, so none can end the block.
    fn block(&mut self, language: &str, text: &str) {
        _ = match self.form {
            Form::Markdown => writeln!(self.text, "```{language}\n{text}```\n"),
            Form::Plain => writeln!(self.text, "{text}"),
        };
    }

    fn item(&mut self, marker: &str, title: &str, text: &str) {
        let item = format!("{marker} {} {}", self.strong(title), self.escaped(text));
        _ = writeln!(self.text, "{}", Vec::from_iter(item.split_whitespace()).join(" "));
    }

    fn steps(&mut self, steps: &[StepAnswer]) {
        for (number, step) in (1..).zip(steps) {
            let title = match (step.text.as_str(), step.outcome) {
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
        self.text.push('\n');
    }

    /// Plays further steps after a board, and lists them with their effects.
    fn further_steps(&mut self, board: &str, steps: &[String]) {
        let Ok(board) = read(&format!("{board}\n{}", steps.join("\n"))) else { return };
        let played = Whiteboard::new(board).step_answers();
        self.steps(&played[played.len().saturating_sub(steps.len())..]);
    }

    fn elections(&mut self, servers: &[ServerAnswer]) {
        self.heading("Who can win?");
        servers.iter().for_each(|server| self.item("-", &server.headline, &server.reason));
        self.text.push('\n');
    }

    fn entries(&mut self, entries: &[EntryAnswer]) {
        if entries.is_empty() {
            return;
        }
        self.heading("Which entries can be lost?");

        let mut groups: Vec<Vec<&EntryAnswer>> = Vec::new();
        for entry in entries {
            let is_alike = |other: &EntryAnswer| {
                (&other.reason, other.committed, &other.holders) == (&entry.reason, entry.committed, &entry.holders)
            };
            match groups.iter_mut().find(|group| is_alike(group[0])) {
                Some(group) => group.push(entry),
                None => groups.push(Vec::from([entry])),
            }
        }
        for group in &groups {
            self.item("-", &group_title(group), &format!("On {}. {}", list(&group[0].holders), group[0].reason));
        }
        self.text.push('\n');

        self.paragraph(
            "Every later leader has a “safe” entry, and none has a “doomed” one. An “open” entry can go either way. An entry \
             is “committed” only when a leader has counted a majority for it or a later entry, of its own term (§5.4.2).",
        );
    }

    fn entry(&mut self, entry: &EntryAnswer, board: &str) {
        self.heading(&entry.headline);
        self.paragraph(&format!("It is on {}. {} {}", list(&entry.holders), entry.reason, entry.commitment));
        for (title, steps) in
            [("It is lost like this:", &entry.lost_by), ("It is committed like this:", &entry.committed_by)]
        {
            if !steps.is_empty() {
                self.paragraph(title);
                self.further_steps(board, steps);
            }
        }
    }

    fn origin(&mut self, answer: &Answer, shows_history: bool) {
        self.heading(&answer.origin.headline);
        self.paragraph(&answer.origin.reason);
        if let Some(board) = answer.origin.history.as_deref().filter(|_| shows_history).and_then(|text| read(text).ok())
        {
            self.steps(&Whiteboard::new(board).step_answers());
        }
    }
}

/// Returns `Entries 4 to 6 of term 2: open.`
fn group_title(group: &[&EntryAnswer]) -> String {
    let span = |same: &[&EntryAnswer]| match same {
        [first, .., last] => format!("entries {} to {} of term {}", first.index, last.index, first.term),
        _ => format!("entry {} of term {}", same[0].index, same[0].term),
    };
    let spans =
        Vec::from_iter(group.chunk_by(|one, next| (one.term, one.index.next()) == (next.term, next.index)).map(span));

    let fate = match group[0].fate {
        Fate::Safe if group[0].committed => "committed",
        Fate::Safe => "safe",
        Fate::Open => "open",
        Fate::Doomed => "doomed",
        Fate::Unknown => "can't tell",
    };
    format!("E{}: {fate}.", &list(&spans)[1..])
}

/// Returns one row for each server.
fn logs(answer: &Answer) -> String {
    let row = |server: &ServerAnswer| {
        let state = &server.state;
        let terms = Vec::from_iter(state.log.iter().filter(|cell| cell.index.0 >= answer.first_index).map(|cell| {
            if cell.command.is_empty() { format!("{}", cell.term) } else { format!("{}({})", cell.term, cell.command) }
        }));
        let role = match state.role {
            Role::Follower => "",
            Role::Candidate => "candidate, ",
            Role::Leader => "leader, ",
            Role::Down => "down, ",
        };
        let commit = if state.commit > LogIndex::ZERO { format!(", commit {}", state.commit) } else { String::new() };
        let log = if terms.is_empty() { "empty".into() } else { terms.join(" ") };
        format!("{}: {log}   {role}term {}{commit}\n", server.name, state.term)
    };
    answer.servers.iter().map(row).collect()
}
