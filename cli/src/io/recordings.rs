//! Reads the flight recordings of real servers.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use raftarium_sim::flight::Recording;

use super::input;
use crate::error::Error;

/// The content of a file, with its name.
pub(crate) type File = (String, bytes::Bytes);

/// Reads the recordings in these files and folders. Returns `None` for a single file with other content.
///
/// # Errors
///
/// If a file cannot be read, or only some of the files are recordings.
pub(crate) fn files(first: &Path, more: &[PathBuf]) -> Result<Option<Vec<File>>, Error> {
    let mut files = Vec::new();
    for path in [first].into_iter().chain(more.iter().map(PathBuf::as_path)) {
        let in_folder = if path.is_dir() { in_folder(path)? } else { vec![path.to_owned()] };
        for path in in_folder {
            if more.is_empty() && input::is_stdin(&path) && !Recording::is_one(&input::peek()?) {
                return Ok(None);
            }
            let bytes = input::bytes(&path)?;
            if !Recording::is_one(&bytes) {
                if path == first && more.is_empty() {
                    return Ok(None);
                }
                let reason = "this is no recording of a server. Replay files one by one".to_owned();
                return Err(Error::Malformed { given: input::name(&path), reason });
            }
            files.push((input::name(&path), bytes.into()));
        }
    }
    Ok(Some(files))
}

fn reading(path: &Path, source: std::io::Error) -> Error {
    Error::File { doing: "reading", path: path.to_owned(), source }
}

/// Returns the recordings in a folder.
fn in_folder(folder: &Path) -> Result<Vec<PathBuf>, Error> {
    let entries = fs::read_dir(folder).map_err(|source| reading(folder, source))?;
    let mut files = Vec::new();
    for entry in entries {
        let path = entry.map_err(|source| reading(folder, source))?.path();
        if path.extension() == Some(OsStr::new("flight")) {
            files.push(path);
        }
    }
    files.sort();
    if files.is_empty() {
        let reason = "the folder has no recordings. Their names end with .flight".to_owned();
        return Err(Error::Malformed { given: folder.display().to_string(), reason });
    }
    Ok(files)
}
