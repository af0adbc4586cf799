//! The folder for installed tools.

use std::env;
use std::fmt::Write as _;
use std::fs;
use std::path::{self, Path, PathBuf};
use std::process;
use std::time::Duration;

use crate::error::{Error, Result};
use crate::say;

/// Older unfinished installations were interrupted. No installation takes this long.
const UNFINISHED_AGE_MAX: Duration = Duration::from_secs(6 * 60 * 60);

/// The start of the name of a folder in which an installation is under way.
const UNFINISHED: &str = ".raftarium-unfinished-";
/// The first line of our `env.sh`.
const ENV_HEADER: &str = "# Source this file to use the tools of `cargo xtask` in your shell.\n";

/// The tools' folder of a user. Each tool has a folder in it, named with its version.
///
/// The user may keep other files there, so xtask removes and replaces only files that it recognises as its own.
#[derive(Debug, Clone)]
pub(super) struct Folder {
    root: PathBuf,
}

impl Folder {
    /// Opens the folder `RAFTARIUM_TOOLS`, or a folder in the user's cache.
    pub(super) fn open() -> Result<Self> {
        let root = folder_from(&|name| env::var_os(name).map(PathBuf::from)).ok_or_else(|| Error::Missing {
            what: "There is no home folder for the tools".to_owned(),
            remedy: "Set RAFTARIUM_TOOLS to a writable folder.".to_owned(),
        })?;
        fs::create_dir_all(&root).map_err(Error::file(format!("creating {}", root.display())))?;
        // Programs that run in another folder need absolute paths.
        let root = path::absolute(&root).map_err(Error::file(format!("finding {}", root.display())))?;
        say::note(format_args!("the tools are in {}", root.display()));
        let folder = Self { root };
        folder.sweep();
        Ok(folder)
    }

    /// Returns the folder of `tool` if its installation is complete.
    pub(super) fn installed(&self, tool: &str) -> Option<PathBuf> {
        let folder = self.root.join(tool);
        folder.is_dir().then_some(folder)
    }

    /// Installs `tool`. `fill` writes to a temporary folder, which gets its final name on success. So an interrupted
    /// installation never looks complete, and parallel installations do not disturb each other.
    pub(super) fn install(&self, tool: &str, fill: impl FnOnce(&Path) -> Result<()>) -> Result<PathBuf> {
        let unfinished = self.root.join(format!("{UNFINISHED}{tool}-{}", process::id()));
        let finished = self.root.join(tool);
        fs::create_dir_all(&unfinished).map_err(Error::file(format!("creating {}", unfinished.display())))?;
        let outcome = fill(&unfinished).and_then(|()| {
            let renamed = fs::rename(&unfinished, &finished);
            // Another process may have finished first, which is fine.
            renamed
                .or_else(|error| if finished.is_dir() { Ok(()) } else { Err(error) })
                .map_err(Error::file(format!("naming {}", finished.display())))
        });
        if unfinished.is_dir() {
            // A leftover folder only costs disk space.
            let _ = fs::remove_dir_all(&unfinished);
        }
        outcome.map(|()| finished)
    }

    /// Removes the leftovers of old interrupted installations. Ignores errors, because leftovers only cost disk space.
    fn sweep(&self) {
        let Ok(entries) = fs::read_dir(&self.root) else {
            return;
        };
        for entry in entries.flatten() {
            let is_unfinished = entry.file_name().to_string_lossy().starts_with(UNFINISHED);
            let age = entry.metadata().and_then(|data| data.modified());
            let age = age.ok().and_then(|time| time.elapsed().ok());
            if is_unfinished && age.is_some_and(|age| age > UNFINISHED_AGE_MAX) {
                let _ = fs::remove_dir_all(entry.path());
            }
        }
    }

    /// Writes `env.sh`, which puts the tools on the PATH of a user's shell, for example for `trunk serve`.
    pub(super) fn write_env(&self, path: &[PathBuf]) -> Result<()> {
        let file = self.root.join("env.sh");
        if fs::read(&file).is_ok_and(|text| !text.starts_with(ENV_HEADER.as_bytes())) {
            say::note(format_args!("{} is not from xtask, so it stays as it is", file.display()));
            return Ok(());
        }

        let mut text = String::from(ENV_HEADER);
        for folder in path {
            let quoted = folder.display().to_string().replace('\'', r"'\''");
            // Writing to a string cannot fail.
            let _ = writeln!(text, "export PATH='{quoted}':\"$PATH\"");
        }
        text += "# Trunk 0.21 refuses the usual value 1.\nif [ -n \"${NO_COLOR:-}\" ]; then export NO_COLOR=true; fi\n";
        fs::write(&file, text).map_err(Error::file(format!("writing {}", file.display())))
    }
}

fn folder_from(variable: &dyn Fn(&str) -> Option<PathBuf>) -> Option<PathBuf> {
    let cache = || {
        let home = || variable("HOME").or_else(|| variable("USERPROFILE"));
        variable("XDG_CACHE_HOME")
            .or_else(|| variable("LOCALAPPDATA"))
            .or_else(|| home().map(|home| home.join(".cache")))
    };
    variable("RAFTARIUM_TOOLS").or_else(|| cache().map(|cache| cache.join("raftarium")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with(set: &'static [(&str, &str)]) -> Option<PathBuf> {
        folder_from(&|name| set.iter().find(|(key, _)| *key == name).map(|(_, value)| PathBuf::from(value)))
    }

    #[test]
    fn the_tools_folder_is_in_the_cache_by_default() {
        for (set, expected) in [
            (&[("RAFTARIUM_TOOLS", "/t"), ("HOME", "/h")][..], Some("/t")),
            (&[("XDG_CACHE_HOME", "/c"), ("HOME", "/h")], Some("/c/raftarium")),
            (&[("HOME", "/h")], Some("/h/.cache/raftarium")),
            (&[], None),
        ] {
            assert_eq!(with(set), expected.map(PathBuf::from));
        }
    }

    #[test]
    #[cfg(unix)]
    fn only_our_own_old_leftovers_are_removed() {
        let root = tempfile::tempdir().unwrap();
        let (old, running) = (format!("{UNFINISHED}trunk-1"), format!("{UNFINISHED}trunk-2"));
        let long_ago = std::time::SystemTime::now() - 2 * UNFINISHED_AGE_MAX;
        for name in [".git", ".ssh", ".trunk-0.21.14-7", &old] {
            fs::create_dir(root.path().join(name)).unwrap();
            fs::File::open(root.path().join(name)).unwrap().set_modified(long_ago).unwrap();
        }
        fs::create_dir(root.path().join(&running)).unwrap();

        Folder { root: root.path().to_owned() }.sweep();

        let mut left: Vec<_> = fs::read_dir(&root).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        left.sort();
        assert_eq!(left, [".git", &running, ".ssh", ".trunk-0.21.14-7"]);
    }

    #[test]
    fn only_our_own_env_file_is_replaced() {
        let root = tempfile::tempdir().unwrap();
        let (folder, file) = (Folder { root: root.path().to_owned() }, root.path().join("env.sh"));
        folder.write_env(&["old".into()]).unwrap();
        folder.write_env(&["new".into()]).unwrap();
        assert!(fs::read_to_string(&file).unwrap().contains("'new'"));

        fs::write(&file, "export SECRET=1").unwrap();
        folder.write_env(&[]).unwrap();
        assert_eq!(fs::read_to_string(&file).unwrap(), "export SECRET=1");
    }

    #[test]
    fn a_failed_installation_leaves_nothing() {
        let root = tempfile::tempdir().unwrap();
        let folder = Folder { root: root.path().to_owned() };
        let failed = folder.install("tool-1", |place| {
            fs::write(place.join("half"), "").unwrap();
            Err(Error::Steps(1))
        });
        assert!(failed.is_err());
        assert_eq!(folder.installed("tool-1"), None);

        let whole =
            folder.install("tool-1", |place| fs::write(place.join("whole"), "").map_err(Error::file("writing")));
        assert!(whole.unwrap().join("whole").is_file());
        assert_eq!(fs::read_dir(&root).unwrap().count(), 1);
    }
}
