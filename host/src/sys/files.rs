//! Changes to files and folders that survive a power cut.

use std::io::{self, ErrorKind};
use std::path::Path;
use std::time::Duration;

use crate::sys::{File, NO_HANDLES, system};

/// The users that may read and write a new file, before the `umask` of the process.
pub(crate) const ALL: u32 = 0o666;
pub(crate) const OWNER: u32 = 0o600;

/// Creates an empty file for these users.
pub(crate) fn create(path: &Path, users: u32) -> io::Result<Box<dyn File>> {
    // After a crash, this name can belong to a file that was renamed, and is in use under its new name. So the old file
    // must not be overwritten.
    match system().remove(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(error),
        _ => patiently(|| system().create(path, users)),
    }
}

pub(crate) fn open(path: &Path) -> io::Result<Box<dyn File>> {
    patiently(|| system().open(path))
}

pub(crate) fn read(path: &Path) -> io::Result<Vec<u8>> {
    patiently(|| system().read(path))
}

/// Reads a file that can be missing.
pub(crate) fn read_if_any(path: &Path) -> io::Result<Option<Vec<u8>>> {
    match read(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        read => read.map(Some).map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", path.display()))),
    }
}

/// Tries again for half a minute while the process has too many open files. A flood of connections can cause that.
fn patiently<T>(open: impl Fn() -> io::Result<T>) -> io::Result<T> {
    for _ in 0..600 {
        match open() {
            Err(error) if error.raw_os_error().is_some_and(|code| NO_HANDLES.contains(&code)) => {
                system().sleep(Duration::from_millis(50));
            }
            result => return result,
        }
    }
    open()
}

/// Makes new, changed and removed names in the folder of `path` durable.
pub(crate) fn sync_folder(path: &Path) -> io::Result<()> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    patiently(|| system().sync_folder(folder))
}

/// Replaces a file, or creates it. When this returns, the file is durable. A crash leaves the old file or the new one.
pub(crate) fn replace(path: &Path, users: u32, content: &[u8]) -> io::Result<Box<dyn File>> {
    let new = path.with_extension("new");
    fill(create(&new, users)?, &new, path, content)
}

/// Like [`replace`], in a folder of the user. It touches no other file there.
pub(crate) fn save(path: &Path, content: &[u8]) -> io::Result<()> {
    let mut new = path.as_os_str().to_owned();
    new.push(format!(".{:x}.new", xxhash_rust::xxh3::xxh3_64(&system().random()?)));
    let new = Path::new(&new);
    fill(system().create(new, OWNER)?, new, path, content).map(drop)
}

/// Writes a new file, and gives it its final name.
fn fill(file: Box<dyn File>, new: &Path, path: &Path, content: &[u8]) -> io::Result<Box<dyn File>> {
    let renamed = file.append(content).and_then(|()| file.sync()).and_then(|()| system().rename(new, path));
    // On a full disk, the incomplete file would take the last space.
    renamed.inspect_err(|_| _ = system().remove(new))?;
    sync_folder(path)?;
    Ok(file)
}

/// Gives a file a second durable name. If the file system has no hard links, this is a copy.
pub(crate) fn duplicate(from: &Path, to: &Path) -> io::Result<()> {
    match system().link(from, to) {
        Ok(()) => sync_folder(to),
        Err(_) => replace(to, OWNER, &read(from)?).map(drop),
    }
}

pub(crate) fn list(folder: &Path) -> io::Result<Vec<std::path::PathBuf>> {
    patiently(|| system().list(folder))
}

/// Creates a folder and its parents, if they are missing. When this returns, they are durable.
pub(crate) fn create_folder(path: &Path) -> io::Result<()> {
    let is_new = !system().exists(path);
    if is_new {
        if let Some(parent) = path.parent().filter(|parent| !parent.as_os_str().is_empty()) {
            create_folder(parent)?;
        }
        system().create_folder(path)?;
    }
    match sync_folder(path) {
        // Somebody else has created this folder, in one that is closed to us.
        Err(error) if !is_new && error.kind() == ErrorKind::PermissionDenied => Ok(()),
        synced => synced,
    }
}
