//! Finds the files of this repository, and the versions that it pins.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use crate::error::{Error, Result};

/// The kind of a build for wasm.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Profile {
    /// Quick to build, as for `cargo xtask serve`.
    Debug,
    /// Small to download.
    Release,
}

impl Profile {
    /// Returns the name in Cargo.toml.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Debug => "serve",
            Self::Release => "wasm",
        }
    }
}

/// Returns the folder of the workspace.
pub(crate) fn root() -> &'static Path {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
    manifest.parent().unwrap_or(manifest)
}

/// Changes the current folder to the workspace, so that paths in commands and messages are short.
pub(crate) fn enter() -> Result<()> {
    env::set_current_dir(root()).map_err(Error::file(format!("entering {}", root().display())))
}

/// Whether the variable `CI` is set. Only there, a lint, a size or a missing browser fails the tests.
pub(crate) fn is_ci() -> bool {
    env::var_os("CI").is_some_and(|value| !value.is_empty())
}

/// Reads a text file of the workspace.
pub(crate) fn read(path: &str) -> Result<String> {
    fs::read_to_string(root().join(path)).map_err(Error::file(format!("reading {path}")))
}

/// Returns the folder for build output and temporary files.
pub(crate) fn scratch() -> PathBuf {
    root().join("target")
}

/// Returns the folder that cargo builds into.
pub(crate) fn build_folder() -> PathBuf {
    let named = env::var_os("CARGO_TARGET_DIR").or_else(|| env::var_os("CARGO_BUILD_TARGET_DIR"));
    named.map_or_else(scratch, PathBuf::from)
}

/// Returns the version of `package` in Cargo.lock.
pub(crate) fn locked_version(package: &str) -> Result<String> {
    version_in_lock(&read("Cargo.lock")?, package)
        .map(str::to_owned)
        .ok_or_else(|| Error::Repository(format!("Cargo.lock names no package `{package}`")))
}

/// Returns the string value of `key` in the TOML file at `path`. The key must have a line of its own.
pub(crate) fn pinned(path: &str, key: &str) -> Result<String> {
    string_in_toml(&read(path)?, key)
        .map(str::to_owned)
        .ok_or_else(|| Error::Repository(format!("{path} has no `{key}`")))
}

fn version_in_lock<'a>(lock: &'a str, package: &str) -> Option<&'a str> {
    lock.split("[[package]]")
        .find(|block| string_in_toml(block, "name") == Some(package))
        .and_then(|block| string_in_toml(block, "version"))
}

fn string_in_toml<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    text.lines().find_map(|line| {
        let (name, value) = line.split_once('=')?;
        let value = value.trim().strip_prefix('"')?.strip_suffix('"')?;
        (name.trim() == key).then_some(value)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOCK: &str = r#"
version = 4

[[package]]
name = "wasm-bindgen-futures"
version = "0.4.9"

[[package]]
name = "wasm-bindgen"
version = "0.2.130"
dependencies = [
 "wasm-bindgen-macro",
]
"#;

    #[test]
    fn a_locked_package_is_found_only_by_its_complete_name() {
        assert_eq!(version_in_lock(LOCK, "wasm-bindgen"), Some("0.2.130"));
        assert_eq!(version_in_lock(LOCK, "wasm-bindgen-macro"), None);
    }

    #[test]
    fn a_key_is_found_only_by_its_complete_name() {
        let toml = "# wasm_opt = \"no\"\n[tools]\nwasm_opt = \"version_132\"\n";
        assert_eq!(string_in_toml(toml, "wasm_opt"), Some("version_132"));
        assert_eq!(string_in_toml(toml, "opt"), None);
    }

    #[test]
    fn this_repository_pins_all_required_versions() {
        assert!(locked_version("wasm-bindgen").is_ok());
        assert!(pinned("Trunk.toml", "wasm_opt").is_ok());
    }
}
