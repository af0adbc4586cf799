//! Finds the program's lines in a file, and the server that wrote each of them.
//!
//! `files` opens archives, within a `budget`. `rows` splits the bytes, with `table` and `document` for exports. `pager`
//! repairs copies from a screen. `peel` searches each row for one of the `forms`, and reads the text before it as an
//! `envelope`. `entries` orders the lines and gives them times from the `clock`. `writers` finds their servers, and
//! `together` relates the files. `spread` uses several cores.
//!
//! Only Raft's own lines are evidence. `program` knows them, and a file or one of its `sections` needs one to count at
//! all. Within the program, `components` sets aside the lines that can't concern Raft.
//!
//! `systems` turns each line into facts, with `scan` and the `catalogue` of messages. `records` folds repeated facts,
//! and `warnings` groups the warnings by their text. Both need only bounded memory.

mod budget;
pub(crate) mod catalogue;
mod clock;
mod components;
mod document;
mod entries;
mod envelope;
mod fields;
mod files;
mod forms;
mod json;
pub(crate) mod levels;
pub(crate) mod line;
pub(crate) mod lists;
mod log;
pub(crate) mod message;
mod names;
mod pager;
mod peel;
mod program;
mod quote;
mod records;
mod rows;
pub(crate) mod scan;
mod sections;
mod spread;
pub(crate) mod systems;
mod table;
mod together;
mod traces;
pub(crate) mod warnings;
mod writers;

pub use files::{BadFile, Files};
pub use log::Log;
pub(crate) use log::Writer;
pub(crate) use program::keep_one_program;
use serde::ser::SerializeStruct;
pub(crate) use together::settle;

use crate::encoding::MissingMark;
use crate::explain::model::system::System;

/// How well a file was understood. As JSON, it also has the field `doubt`.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Reading {
    /// The name of the file.
    pub file: String,
    /// The number of lines that aren't empty. A wrapped line, or a record of an export, counts once.
    pub lines: u64,
    /// The number of lines that have a level, or are from a known program. Banners and stack traces are among the others.
    pub understood: u64,
    /// The number of lines whose end is missing.
    pub cut: u64,
    /// The number of understood lines that can be of any server.
    pub without_server: u64,
    /// The number of files in archives and folders that are no logs. The first log counts them.
    pub skipped: u64,
    /// The number of sections, hosts or containers in this log that have no line of Raft's program.
    pub other_sections: u64,
    /// The number of lines in this log that other programs wrote: those of such sections, of other services in a
    /// journal, or of a start script.
    pub other_lines: u64,
    /// Whether the last line is cut.
    ends_early: bool,
    /// Whether warnings or facts are among the lines without a server.
    hides_writers: bool,
    /// The number of lines in the form of a logging library.
    logged: u64,
    /// The number of a program's messages in an export that lack this form.
    stripped: u64,
    /// The number of other lines that look like pieces of JSON.
    pieces: u64,
    /// Whether the file has no times, while others have.
    lacks_times: bool,
    /// Whether the file is in UTF-16 without a byte-order mark.
    lacks_mark: bool,
    /// Whether the oldest facts were dropped.
    is_too_long: bool,
    /// A skipped member that may be a log, in a format that only another program unpacks.
    packed: Option<String>,
    /// The program of a log that was left out, because the others are those of another program.
    foreign: Option<System>,
}

impl Reading {
    /// Returns why this file could hide or distort something, as a sentence. Then no answer is proved.
    pub fn doubt(&self) -> Option<String> {
        let file = &self.file;
        let lines = |count: u64| if count == 1 { "1 line".to_owned() } else { format!("{count} lines") };
        Some(if let Some(packed) = &self.packed {
            format!("{packed} is compressed in another way, and was skipped. Unpack it, if it is a log.")
        } else if self.lacks_mark {
            format!("{file} was left out: {MissingMark}.")
        } else if let Some(system) = self.foreign {
            format!(
                "{file} was left out, because it is a log of {system}. Explain the logs of each program separately."
            )
        } else if self.understood == 0 && self.pieces == 0 {
            return None;
        } else if self.cut > u64::from(self.ends_early) {
            format!("The end of {} in {file} is missing. Save the log to a file, without a pager.", lines(self.cut))
        } else if self.hides_writers {
            let count = lines(self.without_server);
            format!(
                "{file} doesn't show which server wrote {count}. Use one file per server, or a name before each line."
            )
        } else if self.pieces > 1 {
            format!("{file} has {} with only a piece of JSON. Save the log to a file again.", lines(self.pieces))
        } else if self.stripped > self.logged {
            format!("{file} has only the messages, without their fields. Export the whole lines.")
        } else if self.is_too_long {
            format!("{file} has too many events, so only the latest ones count. Cut it to the time of the outage.")
        } else if self.lacks_times {
            format!("{file} has no times, so its lines are placed at the end of the other logs.")
        } else {
            return None;
        })
    }

    /// Changes each text that can contain a name.
    pub(crate) fn hide(&mut self, hide: &dyn Fn(&mut String)) {
        hide(&mut self.file);
        // No other part of the report has this name.
        if let Some(packed) = &mut self.packed {
            *packed = "A file".to_owned();
        }
    }
}

impl serde::Serialize for Reading {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut fields = serializer.serialize_struct("Reading", 9)?;
        fields.serialize_field("file", &self.file)?;
        fields.serialize_field("lines", &self.lines)?;
        fields.serialize_field("understood", &self.understood)?;
        fields.serialize_field("cut", &self.cut)?;
        fields.serialize_field("without_server", &self.without_server)?;
        fields.serialize_field("skipped", &self.skipped)?;
        fields.serialize_field("other_sections", &self.other_sections)?;
        fields.serialize_field("other_lines", &self.other_lines)?;
        fields.serialize_field("doubt", &self.doubt())?;
        fields.end()
    }
}

impl Log {
    pub(crate) fn reading(&self) -> Reading {
        Reading { file: self.name.clone(), ..self.reading.clone() }
    }
}
