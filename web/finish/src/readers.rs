//! Gives the readers of logs and recordings an address that changes with them.
//!
//! Trunk does this only for the page's own module. A page can't decode the results of another version's reader.

use std::path::Path;
use std::{fs, io};

use crate::files::{fingerprint, replace_in};

/// The script of the worker, and the modules that it loads from its own folder.
const FILES: [&str; 5] = [
    "reader.js",
    "raftarium-check-js.js",
    "raftarium-check-js_bg.wasm",
    "raftarium-explain-js.js",
    "raftarium-explain-js_bg.wasm",
];

/// Moves the readers of the page in `folder`, and updates their address in the page.
pub(crate) fn move_readers(folder: &Path) -> io::Result<()> {
    let place = format!("readers/{}", fingerprint(folder, &FILES)?);
    fs::create_dir_all(folder.join(&place))?;
    for file in FILES {
        fs::rename(folder.join(file), folder.join(&place).join(file))?;
    }

    replace_in(&folder.join("index.html"), "\"reader.js\"", &format!("\"{place}/reader.js\""))
}
