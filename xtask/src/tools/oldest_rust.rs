//! The oldest Rust that the manifests promise: from rustup, or else from conda-forge.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::folder::Folder;
use crate::{process, say};

/// Returns a command for the cargo of `version`, or `None` if no source has it.
pub(super) fn find_or_install(folder: &Folder, version: &str) -> Option<Command> {
    let name = format!("rust-{version}");
    let place = folder.installed(&name).or_else(|| {
        say::note(format_args!("installing Rust {version}, about a minute, once"));
        let from = |source: fn(&str, &Path) -> Command| {
            folder.install(&name, |place| process::run(&mut source(version, place))).ok()
        };
        from(rustup).or_else(|| from(conda))
    })?;
    let programs = programs_in(&place)?;
    let mut cargo = Command::new(programs.join(format!("cargo{EXE_SUFFIX}")));
    cargo.env("RUSTC", programs.join(format!("rustc{EXE_SUFFIX}")));
    Some(cargo)
}

/// With a home of its own, rustup leaves the user's toolchains as they are.
fn rustup(version: &str, place: &Path) -> Command {
    let mut rustup = Command::new("rustup");
    rustup.args(["toolchain", "install", version, "--profile", "minimal", "--no-self-update"]);
    rustup.env("RUSTUP_HOME", place);
    rustup
}

fn conda(version: &str, place: &Path) -> Command {
    let mut micromamba = Command::new("micromamba");
    micromamba.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    micromamba.arg(place.join("toolchains/conda")).arg(format!("rust={version}"));
    micromamba
}

fn programs_in(place: &Path) -> Option<PathBuf> {
    Some(fs::read_dir(place.join("toolchains")).ok()?.next()?.ok()?.path().join("bin"))
}
