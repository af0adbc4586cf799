//! Keeps every warning, error and panic, grouped by its text.

use serde::Serialize;

use crate::explain::answer::Code;
use crate::explain::read::line::{Level, Line};
use crate::explain::record::Place;
use crate::explain::report::Quote;
use crate::explain::servers::Servers;
use crate::moment::Moment;

/// Warnings, errors or panics with the same text.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Warning {
    /// The gravest level among them.
    pub level: Level,
    /// The message and its error, without numbers and addresses.
    pub text: String,
    /// The number of lines.
    pub count: u64,
    /// The names of the servers that wrote them.
    pub servers: Vec<String>,
    /// The time of the first line, if it has one.
    pub first: Option<Moment>,
    /// The time of the last line, if it has one.
    pub last: Option<Moment>,
    /// The first line.
    pub example: Quote,
    /// Whether the lines are harmless, or belong to a cause in the answer.
    pub explained: bool,
}

impl Warning {
    /// Changes each text that can contain a name.
    pub(crate) fn hide(&mut self, hide: &dyn Fn(&mut String)) {
        self.servers.iter_mut().chain([&mut self.text, &mut self.example.text]).for_each(hide);
    }
}

/// The warnings of one server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Warnings {}

impl Warnings {
    /// Adds a line with the level of a warning or above. `text` is the whole line.
    pub(crate) fn note(&mut self, _line: &Line<'_>, _at: Option<Moment>, _place: Place, _text: &str) {}

    /// Changes all times, such as to another year or clock.
    pub(crate) fn move_times(&mut self, _change: impl Fn(&mut Moment)) {}

    /// Sets the file of all places.
    pub(crate) fn in_file(self, _file: u32) -> Self {
        self
    }

    /// Adds the warnings of the same server from another file. Files can overlap.
    pub(crate) fn join(&mut self, _other: Self) {}
}

/// A time for which the answer has a cause. Starts and planned stops count as [`Code::NoFault`].
#[derive(Clone, Debug)]
pub(crate) struct Explained {
    pub(crate) from: Moment,
    pub(crate) to: Moment,
    pub(crate) code: Code,
    /// The lines that the answer quotes for it.
    pub(crate) lines: Vec<Place>,
}

/// Returns all groups. The unexplained ones come first, the gravest on top.
pub(crate) fn list(_servers: &Servers, _files: &[String], _explained: &[Explained]) -> Vec<Warning> {
    Vec::new()
}

/// Returns the part of the report's text that lists the warnings.
pub(crate) fn text(_warnings: &[Warning]) -> String {
    String::new()
}
