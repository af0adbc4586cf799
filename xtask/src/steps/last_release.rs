//! Builds the example projects of the last release with today's libraries, and runs them.
//!
//! They are too large for a copy in `tests/released/programs`, so they come from the history of Git.

use std::fs;
use std::process::Command;

use super::rust::cargo;
use crate::error::{Error, Result};
use crate::{process, workspace};

/// The release's own tests that use the projects as their users do. The others also test private formats.
const USERS_TESTS: &str = "crashes:: members:: http:: a_backup_has_all_locks";

/// Returns the commit of the last release, which this clone must have.
pub(super) fn commit() -> Result<String> {
    let commit = workspace::read("tests/released/programs/commit.txt")?.trim().to_owned();
    match process::probe(Command::new("git").args(["cat-file", "-e", &commit])) {
        Some(_) => Ok(commit),
        None => Err(Error::Missing {
            what: format!("This step needs the commit {commit} of the last release"),
            remedy: "Use a clone with its history, or run `git fetch --unshallow`.".to_owned(),
        }),
    }
}

pub(super) fn projects() -> Result<()> {
    let folder = workspace::scratch().join("last-release");
    if folder.is_dir() {
        fs::remove_dir_all(&folder).map_err(Error::file("emptying target/last-release"))?;
    }
    fs::create_dir_all(&folder).map_err(Error::file("creating target/last-release"))?;

    let mut archive = Command::new("git");
    archive.args(["archive", "--output"]).arg(folder.join("release.tar"));
    process::run(archive.args([&commit()?, "Cargo.toml", "examples", "tests/kit"]))?;
    process::run(Command::new("tar").args(["-xf", "release.tar"]).current_dir(&folder))?;

    let manifest = folder.join("Cargo.toml");
    let released = fs::read_to_string(&manifest).map_err(Error::file("reading the release's manifest"))?;
    fs::write(&manifest, with_todays_libraries(&released)).map_err(Error::file("writing the release's manifest"))?;
    fs::copy("Cargo.lock", folder.join("Cargo.lock")).map_err(Error::file("copying Cargo.lock"))?;

    // In a shared folder, these programs would replace today's programs of the same names.
    let mut test = cargo("test --workspace --exclude raftarium-kit --tests --no-fail-fast --target-dir");
    test.arg(workspace::root().join(workspace::build_folder()).join("last-release-build"));
    process::run(test.arg("--").args(USERS_TESTS.split(' ')).current_dir(&folder))
}

/// Returns the release's manifest with only the projects as members, and with paths that lead back into this repository.
fn with_todays_libraries(manifest: &str) -> String {
    let mut lines = Vec::new();
    for line in manifest.lines() {
        let key = line.split(' ').next().unwrap_or_default();
        let path = line.split('"').nth(1).unwrap_or_default();
        match key {
            "members" => lines.push(r#"members = ["examples/cluster", "examples/locks"]"#.to_owned()),
            "default-members" => {}
            // The helpers of the tests are no part of the promise, so the release keeps its own.
            "raftarium-kit" => lines.push(line.to_owned()),
            _ if key.starts_with("raftarium") => lines.push(format!(r#"{key} = {{ path = "../../{path}" }}"#)),
            _ => lines.push(line.to_owned()),
        }
    }
    lines.join("\n")
}
