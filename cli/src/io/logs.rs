//! Opens the files and folders that contain logs.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

use raftarium_observe::{BadFile, Files};

use super::input;
use crate::error::Error;

/// Reads a log, an archive, or a folder with all folders in it.
///
/// # Errors
///
/// If a file or folder cannot be read.
pub(crate) fn read(path: &Path) -> Result<Files, Error> {
    let mut files = Files::default();
    if input::is_stdin(path) {
        files.read("stdin", input::stdin()).map_err(refused)?;
    } else if path.is_dir() {
        folder(path, &mut files, &mut BTreeSet::new())?;
    } else {
        let file = File::open(path).map_err(failed(path))?;
        #[cfg(unix)]
        refuse_device(path, &file)?;
        files.read(&name(path), file).map_err(refused)?;
    }
    Ok(files)
}

/// A log can have any length, because it is read as a stream. But a device such as `/dev/zero` never ends.
#[cfg(unix)]
fn refuse_device(path: &Path, file: &File) -> Result<(), Error> {
    use std::io::IsTerminal as _;
    use std::os::unix::fs::FileTypeExt as _;

    if file.metadata().map_err(failed(path))?.file_type().is_char_device() && !file.is_terminal() {
        return Err(Error::Malformed { given: name(path), reason: "this is a device, and no log".to_owned() });
    }
    Ok(())
}

/// Reads a folder. Links can form a loop, so `seen` has the real paths so far.
fn folder(path: &Path, files: &mut Files, seen: &mut BTreeSet<PathBuf>) -> Result<(), Error> {
    seen.insert(path.canonicalize().map_err(failed(path))?);
    let members = fs::read_dir(path).and_then(|members| members.map(|member| Ok(member?.path())).collect());
    let members: BTreeSet<PathBuf> = members.map_err(failed(path))?;
    for member in members {
        let reason = match member.canonicalize() {
            Ok(real) if !seen.insert(real.clone()) => "a link leads to it twice",
            Ok(real) if real.is_dir() => {
                folder(&member, files, seen)?;
                continue;
            }
            Ok(real) if real.is_file() => {
                files.read_member(&name(&member), File::open(&member).map_err(failed(&member))?).map_err(refused)?;
                continue;
            }
            // Opening a pipe would wait for ever.
            Ok(_) => "it is a pipe, a socket or a device",
            Err(_) if member.is_symlink() => "its link leads nowhere",
            Err(error) => return Err(failed(&member)(error)),
        };
        super::say::note(format!("Skipped {}, because {reason}.", member.display()));
        files.skip();
    }
    Ok(())
}

fn name(path: &Path) -> String {
    path.to_string_lossy().replace(MAIN_SEPARATOR, "/")
}

fn failed(path: &Path) -> impl Fn(io::Error) -> Error {
    |source| Error::File { doing: "reading", path: path.into(), source }
}

fn refused(bad: BadFile) -> Error {
    Error::Malformed { given: bad.file, reason: bad.reason }
}
