//! The standard libraries for wasm, from rustup.

use std::path::Path;
use std::process::Command;
use std::sync::Mutex;

use crate::error::{Error, Result};
use crate::{process, say};

/// The target of the page and the npm package.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";
/// A target without `std`, to check `no_std` crates.
pub(crate) const BARE: &str = "wasm32v1-none";

/// Installs the standard libraries for both targets if they are missing.
pub(super) fn find_or_install() -> Result<()> {
    /// Two calls of rustup would write the same files.
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock();
    let sysroot = process::output(Command::new("rustc").args(["--print", "sysroot"]))?;
    let libraries = Path::new(sysroot.trim()).join("lib/rustlib");
    if [WASM, BARE].iter().all(|target| libraries.join(target).join("lib").is_dir()) {
        return Ok(());
    }
    say::note("getting the standard library for wasm from rustup, under a minute");
    process::run(Command::new("rustup").args(["target", "add", WASM, BARE])).map_err(|error| Error::Missing {
        what: format!("The standard libraries for {WASM} and {BARE} are not on this machine. {error}"),
        remedy: "Install Rust with rustup (https://rustup.rs), or both libraries with your system's packages."
            .to_owned(),
    })
}
