//! Adds the place "Build" to the page. Node bundles its scripts.

use std::path::Path;
use std::process::Command;
use std::{fs, io};

use crate::Build;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../build/bundle.mjs");
const MISSING: &str = "\"Build\" needs Node 20.19 or newer, with npm, while the page is built";

/// Writes the folder `build` into `folder`. Without Node, a debug build gets a note in its place, so `trunk serve` works.
///
/// # Errors
///
/// If the script fails, or if a release lacks Node.
pub fn add_build(folder: &Path, build: Build) -> io::Result<()> {
    match Command::new("node").arg(SCRIPT).arg(folder).status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(io::Error::other(format!("{SCRIPT} has failed with {status}"))),
        Err(error) if build == Build::Release => Err(io::Error::other(format!("{MISSING}: {error}"))),
        Err(error) => {
            eprintln!("warning: {MISSING}: {error}");
            fs::create_dir_all(folder.join("build"))?;
            fs::write(folder.join("build/index.html"), format!("<!doctype html><title>Build</title><p>{MISSING}."))
        }
    }
}
