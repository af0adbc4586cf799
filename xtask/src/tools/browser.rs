//! Chromium, for the browser tests.

use std::env;
use std::path::{Path, PathBuf};

use crate::error::{Error, Result};
use crate::process;

/// The names to search on PATH, and the usual paths on other systems.
const NAMES: [&str; 5] = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"];
const PLACES: [&str; 3] = [
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "C:/Program Files/Google/Chrome/Application/chrome.exe",
];

/// Tells how to get a browser. Without a font, the page shows no text.
pub(crate) const BROWSER_REMEDY: &str = "Install Chromium or Chrome (on Debian: `sudo apt-get install chromium \
    chromium-headless-shell fonts-dejavu-core`), or set RAFTARIUM_CHROME to its program file.";

/// Returns the program file of the browser, or `None` if this machine has none.
pub(super) fn find() -> Result<Option<PathBuf>> {
    if let Some(named) = env::var_os("RAFTARIUM_CHROME").map(PathBuf::from) {
        if named.is_file() {
            return Ok(Some(named));
        }
        return Err(Error::Missing {
            what: format!("RAFTARIUM_CHROME is {}, which does not exist", named.display()),
            remedy: "Set it to the program file of Chromium or Chrome.".to_owned(),
        });
    }

    let places = PLACES.iter().map(Path::new).filter(|path| path.is_file());
    Ok(NAMES.iter().find_map(|name| process::find(name)).or_else(|| places.map(Path::to_owned).next()))
}
