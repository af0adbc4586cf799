//! Changes to files and folders that survive a power cut.

use std::io::{self, ErrorKind};
use std::path::Path;

use crate::sys::{File, system};

/// The users that may read and write a new file, before the `umask` of the process.
pub(crate) const ALL: u32 = 0o666;
pub(crate) const OWNER: u32 = 0o600;

/// Creates an empty file for these users.
pub(crate) fn create(path: &Path, users: u32) -> io::Result<Box<dyn File>> {
    // After a crash, this name can belong to a file that was renamed, and is in use under its new name. So the old file
    // must not be overwritten.
    match system().remove(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(error),
        _ => system().create(path, users),
    }
}

/// Makes new, changed and removed names in the folder of `path` durable.
pub(crate) fn sync_folder(path: &Path) -> io::Result<()> {
    system().sync_folder(path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new(".")))
}

/// Replaces a file, or creates it. When this returns, the file is durable. A crash leaves the old file or the new one.
pub(crate) fn replace(path: &Path, users: u32, content: &[u8]) -> io::Result<Box<dyn File>> {
    let new = path.with_extension("new");
    let file = create(&new, users)?;
    file.append(content)?;
    file.sync()?;
    system().rename(&new, path)?;
    sync_folder(path)?;
    Ok(file)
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
