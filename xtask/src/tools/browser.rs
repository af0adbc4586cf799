//! Chromium, for the browser tests.

use std::env;
use std::path::{Path, PathBuf};

use super::debian;
use crate::error::{Error, Result};
use crate::process;

/// The names to search on PATH, and the usual paths on other systems.
const NAMES: [&str; 5] = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"];
const PLACES: [&str; 3] = [
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "C:/Program Files/Google/Chrome/Application/chrome.exe",
];
/// Debian's packages. Without a font, the page shows no text. The headless shell makes the tests faster.
const PACKAGES: [&str; 3] = ["chromium", "fonts-dejavu-core", "chromium-headless-shell"];

pub(super) fn find_or_install() -> Result<PathBuf> {
    if let Some(named) = env::var_os("RAFTARIUM_CHROME").map(PathBuf::from) {
        if named.is_file() {
            return Ok(named);
        }
        return Err(Error::Missing {
            what: format!("RAFTARIUM_CHROME is {}, which does not exist", named.display()),
            remedy: "Set it to the program file of Chromium or Chrome.".to_owned(),
        });
    }
    // Not every relative of Debian has the headless shell.
    for packages in [&PACKAGES[..], &PACKAGES[..2]] {
        if find().is_none() {
            debian::install(packages, "for the browser tests");
        }
    }
    find().ok_or_else(|| Error::Missing {
        what: "There is no Chromium or Chrome on this machine, and it could not be installed".to_owned(),
        remedy: "Install one (`apt-get install chromium` on Debian), or set RAFTARIUM_CHROME to its program file."
            .to_owned(),
    })
}

fn find() -> Option<PathBuf> {
    let places = PLACES.iter().map(Path::new).filter(|path| path.is_file());
    NAMES.iter().find_map(|name| process::find(name)).or_else(|| places.map(Path::to_owned).next())
}
