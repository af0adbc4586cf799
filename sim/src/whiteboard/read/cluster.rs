//! Settles the servers of a text, and the lines that describe them.
//!
//! The servers come from the rows, from a line such as `5 servers`, or else from the names in the steps.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::clean::{self, LineKind, Plain};
use super::layout::{self, Layout};
use super::roster::Style;
use super::servers::{self, Written};
use super::settings::{Settings, Size};
use super::{ReadError, boundary, nearest, series, steps};
use crate::model::text::list;
use crate::whiteboard::names::Names;

/// The size of a cluster about which the text says nothing else. It is the smallest that survives a crash.
const USUAL_SIZE: usize = 3;

#[derive(Default)]
pub(super) struct WrittenCluster {
    pub(super) servers: Vec<Written>,
    /// The first index, if a row of indexes states it.
    pub(super) first_index: Option<u64>,
    /// The positions of the lines from the first log to the last. The question is above them, and the steps below.
    pub(super) logs: Range<usize>,
    pub(super) readings: Vec<String>,
}

/// Where the logs stand in a text.
pub(crate) struct Rows {
    /// The line of each server, from 1.
    pub(crate) of_servers: Vec<usize>,
    /// The number of lines up to the end of the logs.
    pub(crate) end: usize,
}

impl Rows {
    pub(crate) fn find(text: &str) -> Option<Self> {
        let mut lines = clean::lines(text);
        let settings = Settings::read(&mut lines);
        let WrittenCluster { servers, logs, .. } = WrittenCluster::read(&mut lines, &settings).ok()?;
        let end = lines[..logs.end].last().map_or(0, |last| last.number + usize::from(last.is_underlined));
        Some(Self { of_servers: servers.iter().map(|server| server.line).collect(), end })
    }
}

impl WrittenCluster {
    pub(super) fn read(lines: &mut [Plain], settings: &Settings) -> Result<Self, ReadError> {
        let end = boundary::end_of_logs(lines);
        let mut layout = Layout::read(&mut lines[..end])?;
        if let Some(size) = settings.size {
            servers::check_count(size.servers, size.line)?;
        }
        if settings.size.is_some() || lines.get(end).is_some_and(|step| !fits_rows(step, &layout)) {
            doubt_lone_word(&mut layout, lines);
        }

        if layout.servers.is_empty() {
            return Self::without_rows(lines, settings);
        }

        let first = lines.iter().position(Plain::has_logs).unwrap_or(0);
        let last = lines.iter().rposition(Plain::has_logs).unwrap_or(0);
        let mut cluster = Self {
            servers: layout.servers,
            first_index: layout.indexes.map(|indexes| indexes.first),
            logs: first..last + 1,
            readings: layout.readings,
        };
        if let Some(size) = settings.size {
            cluster.add_missing_rows(size);
        }
        cluster.tell_unknown_logs();
        Ok(cluster)
    }

    fn add_missing_rows(&mut self, size: Size) {
        let missing = size.servers.saturating_sub(self.servers.len());
        for name in series::after(&self.servers).into_iter().take(missing) {
            self.servers.push(Written { line: size.line, name, is_unknown: true, ..Written::default() });
        }
    }

    fn tell_unknown_logs(&mut self) {
        let unknown = self.servers.iter().filter(|server| server.is_unknown);
        let names: Vec<String> = unknown.map(|server| server.name.clone()).collect();
        if !names.is_empty() {
            self.readings.push(format!("The text has no log for {}. Such a log counts as empty.", list(&names)));
        }
    }

    /// Returns servers with empty logs.
    fn without_rows(lines: &mut [Plain], settings: &Settings) -> Result<Self, ReadError> {
        // Indexes without logs mean nothing.
        for line in lines.iter_mut().filter(|line| line.has_logs()) {
            line.kind = LineKind::Open;
        }

        let names = Names::new(series::of_steps(lines));
        let mut cluster = Self::default();
        let size = if let Some(size) = settings.size {
            let place = lines.partition_point(|line| line.number < size.line);
            cluster.logs = place..place + 1;
            size.servers
        } else {
            let size = assumed_size(lines, settings, &names).ok_or_else(|| ReadError::no_logs(lines))?;
            let first_step = lines.iter().position(|line| begins_steps(line, &names)).unwrap_or(lines.len());
            cluster.logs = first_step..first_step;
            cluster.readings.push(format!(
                "The text has no logs, so {size} servers begin with empty logs. A line such as “5 servers” sets their \
                 number."
            ));
            size
        };

        let line = settings.size.map_or(1, |size| size.line);
        for name in &names.all()[..size] {
            cluster.servers.push(Written { line, name: name.clone(), ..Written::default() });
        }
        Ok(cluster)
    }
}

/// Whether a step needs no other servers than those of the rows.
fn fits_rows(step: &Plain, layout: &Layout) -> bool {
    let names = Names::new(layout.servers.iter().map(|server| server.name.clone()).collect());
    steps::is_step(&step.words, &names)
}

/// Doubts the only row of a larger cluster if it is like `retries: 3`. The roster had nothing to compare it with.
fn doubt_lone_word(layout: &mut Layout, lines: &mut [Plain]) {
    if let [only] = layout.servers.as_slice()
        && Style::of(&only.name) < Style::Server
        && only.facts.status.is_none()
        && let Some(line) = lines.iter_mut().find(|line| line.number == only.line)
    {
        line.kind = layout::stranger(line, &only.name);
        layout.servers.clear();
    }
}

/// Returns the smallest usual cluster that fits the steps and the changed rules. `None` if the text has neither.
fn assumed_size(lines: &[Plain], settings: &Settings, names: &Names) -> Option<usize> {
    let for_steps = series::needed_by_steps(lines, names);
    let has_changes = lines.iter().any(|line| line.kind == LineKind::Change || nearest::change(&line.words).is_some());
    if for_steps.is_none() && !has_changes {
        return None;
    }

    let for_quorums = settings.changes.votes_to_win().max(settings.changes.copies_to_commit());
    for_steps.max(for_quorums).max(Some(USUAL_SIZE))
}

/// Whether a line is a step, or a mistyped one, which belongs among the steps too.
fn begins_steps(line: &Plain, names: &Names) -> bool {
    steps::is_step(&line.words, names) || nearest::step(&line.words, names).is_some()
}
