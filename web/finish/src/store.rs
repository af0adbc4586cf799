//! Adds the scripts of the store, which keeps people's work, to the page.
//!
//! They are not bundled, because a debug build must work without Node. The name of their folder changes with them, so
//! that no cache combines the page with the scripts of another version.

use std::path::Path;
use std::{fs, io};

use crate::files::{files, fingerprint, replace_in};

const SOURCE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../store");

/// Writes the scripts into the page in `folder`, and updates their address in the page.
pub(crate) fn add_store(folder: &Path) -> io::Result<()> {
    let source = Path::new(SOURCE);
    let mut scripts = files(source)?;
    scripts.retain(|file| Path::new(file).extension().is_some_and(|extension| extension == "js"));
    let place = format!("store/{}", fingerprint(source, &scripts)?);

    // Without preloading, each level of imports would delay the start by a round trip.
    let mut preloads = Vec::new();
    for script in &scripts {
        let target = folder.join(&place).join(script);
        fs::create_dir_all(target.parent().unwrap_or(folder))?;
        // macOS can report `fs::copy` as a change of the source, which Trunk watches.
        fs::write(target, fs::read(source.join(script))?)?;
        preloads.push(format!("<link rel=\"modulepreload\" href=\"{place}/{script}\">"));
    }

    let page = folder.join("index.html");
    replace_in(&page, "\"store/page.js\"", &format!("\"{place}/page.js\""))?;
    replace_in(&page, "</head>", &format!("{}</head>", preloads.concat()))
}
