//! Temporary folders.

use std::ops::Deref;
use std::path::Path;
use std::thread;

use tempfile::TempDir;

/// A temporary folder that is removed on drop. A failing test keeps the folder and prints its path.
///
/// Declare it before the variables that use it, or as the last field of a struct, so that it is dropped last.
#[derive(Debug)]
pub struct Folder(TempDir);

impl Folder {
    /// Creates an empty folder with a unique name that contains `name`.
    #[must_use]
    pub fn new(name: &str) -> Self {
        Self::inside(&std::env::temp_dir(), name)
    }

    /// Creates such a folder in `parent`.
    #[must_use]
    pub fn inside(parent: &Path, name: &str) -> Self {
        let folder = TempDir::with_prefix_in(format!("raftarium-{name}-"), parent);
        Self(folder.unwrap_or_else(|error| panic!("no folder can be created in {}: {error}", parent.display())))
    }
}

impl Deref for Folder {
    type Target = Path;

    fn deref(&self) -> &Path {
        self.0.path()
    }
}

impl AsRef<Path> for Folder {
    fn as_ref(&self) -> &Path {
        self.0.path()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        if thread::panicking() {
            self.0.disable_cleanup(true);
            eprintln!("The files are kept in {}", self.display());
        }
    }
}
