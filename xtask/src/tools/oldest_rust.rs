//! The oldest Rust that the manifests promise.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::process::Command;

use super::folder::Folder;
use crate::{process, say};

/// Returns a command for the cargo of `version`, or `None` if rustup can't install it.
pub(super) fn find_or_install(folder: &Folder, version: &str) -> Option<Command> {
    let name = format!("rust-{version}");
    let place = folder.installed(&name).or_else(|| {
        say::note(format_args!("installing Rust {version}, under a minute, once"));
        let mut rustup = Command::new("rustup");
        rustup.args(["toolchain", "install", version, "--profile", "minimal", "--no-self-update"]);
        // With a home of its own, rustup leaves the user's toolchains as they are.
        folder.install(&name, |place| process::run(rustup.env("RUSTUP_HOME", place))).ok()
    })?;
    let programs = fs::read_dir(place.join("toolchains")).ok()?.next()?.ok()?.path().join("bin");
    let mut cargo = Command::new(programs.join(format!("cargo{EXE_SUFFIX}")));
    cargo.env("RUSTC", programs.join(format!("rustc{EXE_SUFFIX}")));
    Some(cargo)
}
