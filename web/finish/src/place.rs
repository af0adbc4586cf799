//! Adds the place "Build" to the page. Node bundles its scripts.

use std::path::Path;
use std::process::Command;
use std::{fs, io};

use crate::Profile;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../build/bundle.mjs");
const MISSING: &str = "\"Build\" is missing. It needs Node 26 or newer, with npm, while the page is built";

/// Writes the folder `build` into `folder`. If that fails, a debug build gets a note in its place, so `trunk serve` works.
pub(crate) fn add_build(folder: &Path, profile: Profile) -> io::Result<()> {
    let failure = match Command::new("node").arg(SCRIPT).arg(folder).status() {
        Ok(status) if status.success() => return Ok(()),
        Ok(status) => format!("bundle.mjs has ended with {status}"),
        Err(error) => format!("node could not be started: {error}"),
    };
    if profile == Profile::Release {
        return Err(io::Error::other(format!("{MISSING} ({failure})")));
    }

    eprintln!("warning: {MISSING} ({failure})");
    let note = format!(
        "<!doctype html><head><meta charset=\"utf-8\"><title>Build</title></head><p>{MISSING}. <a href=\"../\">Back</a>"
    );
    fs::create_dir_all(folder.join("build"))?;
    fs::write(folder.join("build/index.html"), note)
}
