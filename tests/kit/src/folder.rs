//! Temporary folders.

use std::ops::Deref;
use std::path::Path;
use std::{fs, thread};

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

/// Copies a folder of samples, because servers change their files.
pub fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder for the copy");
    for entry in fs::read_dir(from).expect("the sample") {
        let path = entry.expect("a file").path();
        let to = to.join(path.file_name().expect("a name"));
        if path.is_dir() { copy(&path, &to) } else { _ = fs::copy(&path, to).expect("a copy") }
    }
}
