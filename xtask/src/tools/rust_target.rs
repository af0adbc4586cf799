//! The standard libraries for other targets, from rustup.

use std::path::Path;
use std::process::Command;
use std::sync::Mutex;

use crate::error::{Error, Result};
use crate::{process, say};

/// The target of the page and the npm package.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";
/// A target without `std`, to check `no_std` crates.
pub(crate) const BARE: &str = "x86_64-unknown-none";

/// Installs the standard library for `target` if it is missing.
pub(super) fn find_or_install(target: &str) -> Result<()> {
    /// Two calls of rustup would write the same files.
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock();

    let libraries = process::output(Command::new("rustc").args(["--print", "target-libdir", "--target", target]))?;
    if Path::new(libraries.trim()).is_dir() {
        return Ok(());
    }

    say::note(format_args!("getting the standard library for {target} from rustup, under a minute"));
    process::run(Command::new("rustup").args(["target", "add", target])).map_err(|error| Error::Missing {
        what: format!("Rust's target {target} is missing, and {}", error.to_string().trim_end_matches('.')),
        remedy: "Install Rust with rustup (https://rustup.rs), or this target with your system's packages.".to_owned(),
    })
}
