//! The files about entries at which the state machine has failed: `failed`, `skip-request` and `skipped`.

use std::collections::BTreeMap;
use std::path::Path;

use raftarium_core::LogIndex;

use super::SKIPPED;
use crate::error::Result;
use crate::state::Skip;
use crate::sys::files;

/// The reason why an entry can't be skipped, with the remedy.
pub(crate) const TOO_LATE: &str = "A server has applied it before, so its client may have an answer. Start the earlier program, \
                                   or a corrected one. If there is none, copy the folders, and restore a backup in new ones";

/// The word after the number of an entry. The last one fits every line.
const SUFFIXES: [(Skip, &str); 3] =
    [(Skip::Unreadable, " unreadable"), (Skip::Agreed, " agreed"), (Skip::Panicked, "")];

pub(crate) fn line(index: LogIndex, skip: Skip) -> String {
    let suffix = SUFFIXES.iter().find(|(kind, _)| *kind == skip).map_or("", |(_, suffix)| suffix);
    format!("{index}{suffix}")
}

fn parse(line: &str) -> Option<(LogIndex, Skip)> {
    let (index, skip) = SUFFIXES.iter().find_map(|(skip, suffix)| Some((line.strip_suffix(suffix)?, *skip)))?;
    Some((LogIndex(index.parse().ok()?), skip))
}

/// Returns the entry in the file `failed` or `skip-request`.
pub(crate) fn entry_in(path: &Path) -> Result<Option<LogIndex>> {
    let line = files::read_if_any(path)?.unwrap_or_default();
    Ok(parse(String::from_utf8_lossy(&line).trim()).map(|(index, _)| index))
}

/// Returns the content of the file `skipped`.
pub(crate) fn file(skipped: &BTreeMap<LogIndex, Skip>) -> String {
    skipped.iter().map(|(index, skip)| line(*index, *skip) + "\n").collect()
}

pub(crate) fn skipped(folder: &Path) -> Result<BTreeMap<LogIndex, Skip>> {
    let path = folder.join(SKIPPED);
    let text = files::read_if_any(&path)?.unwrap_or_default();
    let entry = |line: &str| {
        parse(line).ok_or_else(|| format!("{}: `{}` is no entry", path.display(), line.escape_debug()).into())
    };
    String::from_utf8_lossy(&text).lines().map(str::trim).filter(|line| !line.is_empty()).map(entry).collect()
}
