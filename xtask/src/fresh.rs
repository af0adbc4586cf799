//! Skips a build whose sources and results are unchanged. Trunk and `wasm-opt` would otherwise work for a minute each time.

use std::env;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::error::{Error, Result};
use crate::{process, say, workspace};

/// The variables that change a build begin with these words.
const VARIABLES: [&str; 4] = ["RAFTARIUM_ADDRESS", "RUSTFLAGS", "CARGO_PROFILE_", "TRUNK_"];

/// Runs `build`, unless it has made today's `results` from today's sources and `options`.
///
/// All files of the repository outside `tests` count as sources, so no list of them can be incomplete. Without git,
/// `build` always runs.
pub(crate) fn unless_fresh(
    name: &str,
    options: impl Hash,
    results: &[&str],
    build: impl FnOnce() -> Result<()>,
) -> Result<()> {
    let mut git = Command::new("git");
    git.args(["ls-files", "-z", "--cached", "--others", "--exclude-standard", ":!tests"]);
    let Some(files) = process::probe(&mut git).filter(|files| !files.is_empty()) else { return build() };
    let compiler = process::probe(Command::new("rustc").arg("--version"));
    let is_relevant = |name: &str| VARIABLES.iter().any(|start| name.starts_with(start));
    let variables: Vec<_> = env::vars_os().filter(|(name, _)| is_relevant(&name.to_string_lossy())).collect();
    let sources = (options, compiler, variables, state_of(files.split_terminator('\0')));
    if build_if_changed(&workspace::scratch().join(format!("{name}.built")), sources, results, build)? {
        return Ok(());
    }
    say::note(format_args!("the {name} is up to date"));
    Ok(())
}

/// Returns whether it ran `build`. The file `stamp` remembers the last success.
fn build_if_changed(
    stamp: &Path,
    sources: impl Hash,
    results: &[impl AsRef<Path>],
    build: impl FnOnce() -> Result<()>,
) -> Result<bool> {
    let now = || {
        let mut hasher = DefaultHasher::new();
        (&sources, state_of(results)).hash(&mut hasher);
        hasher.finish().to_string()
    };
    if fs::read_to_string(stamp).is_ok_and(|last| last == now()) {
        return Ok(false);
    }
    build()?;
    let written = stamp.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(stamp, now()));
    written.map(|()| true).map_err(Error::file(format!("writing {}", stamp.display())))
}

/// Returns the names, sizes and times of these files, and of all files in these folders.
fn state_of(paths: impl IntoIterator<Item = impl AsRef<Path>>) -> impl Hash {
    let mut open: Vec<PathBuf> = paths.into_iter().map(|path| path.as_ref().to_owned()).collect();
    let mut files = Vec::new();
    while let Some(path) = open.pop() {
        match fs::read_dir(&path) {
            Ok(entries) => open.extend(entries.flatten().map(|entry| entry.path())),
            Err(_) => files.push((path.metadata().ok().map(|data| (data.len(), data.modified().ok())), path)),
        }
    }
    files.sort();
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_build_runs_again_after_any_change_or_failure() {
        let folder = tempfile::tempdir().unwrap();
        let [stamp, result] = ["stamp", "dist/page"].map(|name| folder.path().join(name));
        let dist = [folder.path().join("dist")];
        let build =
            || fs::create_dir_all(&dist[0]).and_then(|()| fs::write(&result, "page")).map_err(Error::file("building"));
        let builds = |sources: &str| build_if_changed(&stamp, sources, &dist, build).unwrap();
        assert_eq!([builds("a"), builds("a"), builds("b"), builds("b")], [true, false, true, false]);

        fs::write(&result, "another page").unwrap();
        assert!(builds("b"));
        fs::remove_file(&result).unwrap();
        assert!(builds("b"));
        assert!(build_if_changed(&stamp, "c", &dist, || Err(Error::Steps(1))).is_err());
        assert!(builds("c"));
    }
}
