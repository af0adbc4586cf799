//! Finishes the page that Trunk has built: adds "Build" and the lists of the library, and makes the page work offline.

mod files;
mod library;
mod offline;
mod place;
mod readers;
mod store;

use std::io;
use std::path::Path;

pub use library::list;

/// The kind of build.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// A build with `--release`, which must be complete.
    Release,
    /// Any other build. It works without Node, and then lacks "Build".
    Debug,
}

/// Finishes the page in `folder`.
///
/// # Errors
///
/// If a file cannot be read or written, or if a release can't get "Build".
pub fn finish(folder: &Path, profile: Profile) -> io::Result<()> {
    place::add_build(folder, profile)?;
    readers::move_readers(folder)?;
    store::add_store(folder)?;
    library::add_lists(folder)?;
    offline::add_service_worker(folder)
}
